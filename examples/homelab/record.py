"""Record the example's snapshot from real servers: `python -m examples.homelab.record [--output FILE]`.

A real etcd, kube-apiserver and Prometheus are started on loopback, the invented world is loaded into them, and what
kubefolio then reads, as it would from any cluster, is the snapshot.
"""

from __future__ import annotations

import json
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

import click
import msgspec

from examples.homelab.loading import commit_repository, count_kinds, count_with_kubectl, load_world
from examples.homelab.world.definitions import build_definitions
from examples.homelab.world.inventory import load_cluster
from examples.homelab.world.metrics import write_metrics
from examples.homelab.world.names import NOW
from kubefolio.collect.read import read_live
from kubefolio.collect.reading.track_record import add_track_record
from kubefolio.collect.wanted import Wanted
from kubefolio.config.settings import Settings, SourcesSettings, TrackRecordSettings
from kubefolio.facts.base import Reading
from kubefolio.facts.cluster import Namespace, ServerVersion
from kubefolio.facts.snapshot import answer_for_example, write_snapshot
from kubefolio.measures import load_catalogue
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus import PrometheusSettings
from kubefolio.support.problems import ignore
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.faults import Answer, reply
from tests.real.servers.faulty import faulty_proxy
from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.prometheus import running_prometheus

SNAPSHOT = Path(__file__).parent / "snapshot.json"
MEASURES = Path(__file__).parents[2] / "measures.yml"
_KINDS = ("clusterpolicies.kyverno.io",)
"""As in the demo's `mkdocs.yml`."""


@dataclass(frozen=True)
class Stage:
    """The running servers with the example's cluster."""

    server: ApiServer
    repository: Path
    """The GitOps repository, committed on the branch `main`."""
    revision: str
    """Its commit."""
    prometheus_url: str
    """Empty without Prometheus."""
    now: datetime
    """The time for reading the cluster."""
    version: str
    """The Kubernetes version of the example."""
    objects: dict[str, int]
    """Number of loaded objects by `Kind.group`."""


@contextmanager
def running_stage(directory: Path, *, days: int = 90) -> Iterator[Stage]:
    """Run the servers with the example's cluster.

    Args:
        directory: An empty folder for the repository and for all that the servers write.
        days: How many days of samples Prometheus has; with 0 it is not started.

    Raises:
        ServerNotFound: A server's program is not on this machine.
    """
    revision = commit_repository(directory / "repository")
    with ExitStack() as stack:
        server = stack.enter_context(running_apiserver(directory / "apiserver", audit=False, crds=build_definitions()))
        objects = count_kinds(load_world(server, revision, server.etcd_url))
        url = stack.enter_context(_prometheus(directory, days)) if days else ""
        version = load_cluster().software["kubeletVersion"]
        yield Stage(server, directory / "repository", revision, url, NOW, version, objects)


@contextmanager
def _prometheus(directory: Path, days: int) -> Iterator[str]:
    samples = directory / "samples.om"
    write_metrics(samples, days)
    with running_prometheus(directory / "prometheus", samples) as prometheus:
        samples.unlink()
        yield prometheus.url


def record_facts(stage: Stage, output: Path) -> None:
    """Read the servers like any cluster, at the example's time, and write the snapshot.

    The one thing that is not asked of the real API server is its version: it differs from the invented cluster's, so a
    proxy in front of it answers `/version` as the world says.
    """
    with faulty_proxy(stage.server) as proxy:
        version = {"gitVersion": stage.version, "platform": "linux/amd64"}
        proxy.faults.set("^/version$", reply(Answer(200, json.dumps(version).encode())))
        sources = SourcesSettings(
            kubernetes=KubernetesSettings(kubeconfig=str(proxy.kubeconfig), read_timeout_s=300.0, timeout_s=600.0),
            gitops=GitopsSettings(url=str(stage.repository), ref="main"),
            prometheus=PrometheusSettings(url=stage.prometheus_url),
        )
        settings = Settings(sources=sources, kinds=_KINDS, track_record=TrackRecordSettings(timeout_s=600.0))
        facts = read_live(settings, stage.now, Wanted(load_catalogue(str(MEASURES))))
    facts = add_track_record(facts, settings, stage.now, ignore, reads_past=True)
    facts = msgspec.structs.replace(
        facts, namespaces=_unnamed(facts.namespaces), version=without_endpoint(facts.version)
    )
    write_snapshot(answer_for_example(msgspec.structs.replace(facts, example=True)), output)


def without_endpoint(version: Reading[ServerVersion]) -> Reading[ServerVersion]:
    """Return the version without the API server's URL, since each recording has another port."""
    return Reading(tuple(ServerVersion(each.git_version, each.platform) for each in version.known), version.origin)


def _unnamed(namespaces: Reading[Namespace]) -> Reading[Namespace]:
    """Return the namespaces without their cluster ID, since each recording has a new API server."""
    value = tuple(msgspec.structs.replace(one, cluster="") for one in namespaces.known)
    return Reading(value, namespaces.origin)


@click.command()
@click.option("--output", type=click.Path(path_type=Path, dir_okay=False), default=SNAPSHOT, show_default=True)
@click.option("--load-only", is_flag=True, help="Load everything, print what kubectl counts of each kind, and stop.")
def main(output: Path, *, load_only: bool) -> None:
    """Record the snapshot of the example cluster from real servers."""
    with (
        tempfile.TemporaryDirectory(prefix="homelab-") as folder,
        running_stage(Path(folder), days=0 if load_only else 90) as stage,
    ):
        if load_only:
            for kind, count in count_with_kubectl(stage.server, stage.objects).items():
                click.echo(f"{count:5}  {kind}")
            return
        record_facts(stage, output)
        click.echo(f"recorded {output}")


if __name__ == "__main__":
    main()
