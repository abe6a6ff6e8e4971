"""Real monitoring on our own node: Prometheus scrapes the kubelet and the node exporter, while `usage.yaml` runs."""

from __future__ import annotations

import json
import signal
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from threading import Event
from typing import Any

from tests.node.cluster import PATIENCE_S, Cluster, run, wait_for
from tests.real.exporter_judges import APPLICATIONS, VOLUME, Reading
from tests.real.servers.errors import ServerFailed
from tests.real.servers.process import Child, running

PROMETHEUS = "http://127.0.0.1:9090"
"""Its address on the node."""
_EXPORTER = "http://127.0.0.1:9100"
_WITHOUT_SERIAL_NUMBERS = ("--no-collector.dmi", "--no-collector.nvme")
_READING_PAUSE_S = 2
_TIMEOUT = f"--timeout={PATIENCE_S}s"
_MANIFESTS = Path(__file__).with_name("usage.yaml")


@contextmanager
def monitoring_after_rollout(cluster: Cluster) -> Iterator[list[Reading]]:
    """Run the applications and their monitoring, and enter the block soon after `rolled` was rolled out.

    Yields:
        The judges' readings, from the last one before the exporter's first scrape. They grow until the block ends.
    """
    config = f"--config.file={cluster.folder}/state/prometheus.yml"
    with (
        _running_applications(cluster),
        _running_server(cluster, _EXPORTER, "prometheus-node-exporter", *_WITHOUT_SERIAL_NUMBERS),
        _taking_readings(cluster) as readings,
        _running_server(cluster, f"{PROMETHEUS}/-/ready", "prometheus", config, "--storage.tsdb.path=/var/lib/tsdb"),
    ):
        first_scrape_at = _wait_for_first_scrape(cluster)
        _wait_for_samples(cluster, 2)
        cluster.kubectl("rollout", "restart", "--namespace=rolled", "deployment/rolled")
        _wait_for_rollout(cluster, "rolled")
        _wait_for_samples(cluster, 3)
        while readings[1].at < first_scrape_at:
            del readings[0]
        yield readings


def ask_prometheus(cluster: Cluster, promql: str) -> list[dict[str, Any]]:
    """Return the series that the node's Prometheus has for an instant query."""
    answer = _fetch(cluster, f"{PROMETHEUS}/api/v1/query", "--data-urlencode", f"query={promql}")
    return json.loads(answer)["data"]["result"]


@contextmanager
def _running_applications(cluster: Cluster) -> Iterator[None]:
    """Run the applications of `usage.yaml` until the block ends."""
    run(*cluster.node, "mkdir", VOLUME)
    run(*cluster.node, "mount", "--types=tmpfs", "--options=size=64M", "tmpfs", VOLUME)
    run(*cluster.node, "fallocate", "--length=24M", f"{VOLUME}/data")
    # If a pod comes before its claim is bound, the scheduler may take five minutes to try it again.
    cluster.kubectl("apply", "--selector=apply=first", "--filename=-", stdin=_MANIFESTS)
    cluster.kubectl("wait", "--namespace=stored", "pvc/data", "--for=jsonpath={.status.phase}=Bound", _TIMEOUT)
    cluster.kubectl("apply", "--filename=-", stdin=_MANIFESTS)
    try:
        for application in APPLICATIONS:
            _wait_for_rollout(cluster, application)
        # The kubelet only looks at volumes about once a minute.
        wait_for(lambda: "pvcRef" in _fetch_summary(cluster), "the kubelet has measured the volume")
        yield
    finally:
        cluster.kubectl("delete", "--wait=false", "--ignore-not-found", "--filename=-", stdin=_MANIFESTS)


def _wait_for_rollout(cluster: Cluster, namespace: str) -> None:
    """Wait until the workload of a namespace has its new pods, and the old ones are gone."""

    def has_old_pods() -> bool:
        return any("deletionTimestamp" in pod["metadata"] for pod in cluster.list_pods(namespace))

    cluster.kubectl("rollout", "status", f"--namespace={namespace}", "deployments,statefulsets", _TIMEOUT)
    wait_for(lambda: not has_old_pods(), f"the old pods of {namespace} are gone")


def _wait_for_first_scrape(cluster: Cluster) -> float:
    """Wait until Prometheus has scraped the node exporter, and return when it first did."""
    promql = "node_uname_info[15m]"
    wait_for(lambda: ask_prometheus(cluster, promql), "the node exporter has been scraped")
    (series,) = ask_prometheus(cluster, promql)
    first_scrape_at, _ = series["values"][0]
    return first_scrape_at


def _wait_for_samples(cluster: Cluster, count: int) -> None:
    """Wait until Prometheus has this many of cAdvisor's samples for the pod of `rolled`. One takes 10 to 20 s."""
    (pod,) = cluster.list_pods("rolled")
    labels = f'pod="{pod["metadata"]["name"]}", container="main", metrics_path="/metrics/cadvisor"'
    promql = f"count_over_time(container_cpu_usage_seconds_total{{{labels}}}[15m]) >= {count}"
    wait_for(lambda: ask_prometheus(cluster, promql), f"Prometheus has {count} samples of the pod")


def _running_server(cluster: Cluster, url: str, program: str, *options: str) -> AbstractContextManager[Child]:
    """Run a program on the node. It's ready when the URL answers."""

    def is_ready() -> bool:
        try:
            _fetch(cluster, url)
        except ServerFailed:
            return False
        return True

    log = cluster.folder / f"state/log/{program}.log"
    command = (*cluster.node, program, *options)
    return running(command, name=program, log=log, ready=is_ready, stop_signal=signal.SIGKILL)


@contextmanager
def _taking_readings(cluster: Cluster) -> Iterator[list[Reading]]:
    """Take a reading now, again and again while the block runs, and when it has ended."""
    readings = [_take_reading(cluster)]
    has_ended = Event()

    def keep_reading() -> None:
        while not has_ended.wait(_READING_PAUSE_S):
            readings.append(_take_reading(cluster))

    with ThreadPoolExecutor(1) as pool:
        reader = pool.submit(keep_reading)
        try:
            yield readings
        finally:
            has_ended.set()
        reader.result()
    readings.append(_take_reading(cluster))


def _take_reading(cluster: Cluster) -> Reading:
    """Ask the kernel, df and the kubelet what's in use. The node shares its kernel with the machine."""
    writable_disks = ("--options=rw", "--types=ext4,xfs,btrfs")
    mounts = run(*cluster.node, "findmnt", "--list", "--noheadings", "--output=TARGET", *writable_disks).splitlines()
    return Reading(
        at=time.time(),
        stat=Path("/proc/stat").read_text().partition("\nintr")[0],
        meminfo=Path("/proc/meminfo").read_text(),
        df=run(*cluster.node, "df", "--block-size=1", "--output=source,used,avail,target", VOLUME, *mounts),
        summary=json.loads(_fetch_summary(cluster)),
    )


def _fetch_summary(cluster: Cluster) -> str:
    """Return the kubelet's `/stats/summary`."""
    state = cluster.folder / "state"
    certificates = ("--cacert", "/var/lib/kubelet/pki/kubelet.crt", "--cert", state / "client.crt")
    return _fetch(cluster, "https://node-1:10250/stats/summary", *certificates, "--key", state / "client.key")


def _fetch(cluster: Cluster, url: str, *options: str | Path) -> str:
    """Return what a URL on the node answers."""
    return run(*cluster.node, "curl", "--silent", "--show-error", "--fail", *options, url)
