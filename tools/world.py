"""Load Kubernetes objects into a real API server and save the snapshot that kubefolio takes of it: `make world`."""

from __future__ import annotations

import json
import tempfile
from base64 import b64encode
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from uuid import NAMESPACE_URL, uuid5

import click
import urllib3
import yaml

from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.factset import FactSet
from kubefolio.facts.problems import list_problems
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.integrations import KINDS
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.crds import install_crds
from tests.real.servers.definitions import build_crd, is_custom, plural
from tests.real.servers.faults import Answer, reply
from tests.real.servers.faulty import faulty_proxy
from tests.real.servers.kubeclient import ApiServer

Obj = dict[str, Any]
WORLDS = Path(__file__).parents[1] / ".cache/worlds"
READ = {(group, kind.resource) for kind in KINDS for group in kind.groups} - {("metrics.k8s.io", "nodes")}
KEYS = {"ingresses": "ingress", "nodes": "minions", "services": "services/specs"}
"""Resource → its name in etcd's keys, if that differs."""
DEFINITION = "CustomResourceDefinition"


def read_objects(paths: Iterable[Path]) -> list[Obj]:
    """Return the objects in YAML and JSON files and folders, if kubefolio reads their kind."""
    files = [file for path in paths for file in (sorted(path.rglob("*")) if path.is_dir() else [path])]
    found = [
        item
        for file in files
        if file.suffix in (".json", ".yaml", ".yml")
        for document in yaml.load_all(file.read_text("utf-8"), yaml.CSafeLoader)
        for item in _items(document)
    ]
    return [item for item in found if (_group(item), plural(item["kind"])) in READ]


def _items(document: object) -> Iterator[Obj]:
    """Yield the objects of a document or a list; a typed list only has their kind once."""
    if isinstance(document, dict) and isinstance(items := document.get("items"), list):
        kind = {"apiVersion": document.get("apiVersion"), "kind": str(document.get("kind")).removesuffix("List")}
        yield from (found for item in items for found in _items(kind | item))
    elif isinstance(document, dict) and document.get("kind") and document.get("metadata", {}).get("name"):
        yield document


def _group(item: Obj) -> str:
    return str(item["apiVersion"]).rpartition("/")[0]


def load_objects(server: ApiServer, objects: Iterable[Obj]) -> None:
    """Write objects to etcd unchanged: an API server would replace their age and owners."""
    loaded = [dict(server.as_served(item)) for item in objects]
    install_crds(server, _definitions(loaded))
    stored = {_key(item): item for item in loaded if item["kind"] != DEFINITION}
    for place in sorted({item["metadata"].get("namespace") or "default" for item in stored.values()}):
        item = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": place}}
        stored.setdefault(_key(item), item)
    with urllib3.PoolManager(retries=False, timeout=30.0) as pool:
        for key, item in stored.items():
            own = {"uid": str(uuid5(NAMESPACE_URL, key)), "creationTimestamp": f"{datetime.now(UTC):%FT%TZ}"}
            value = json.dumps(item | {"metadata": own | item["metadata"]}, default=_as_time)
            pair = {"key": b64encode(key.encode()).decode(), "value": b64encode(value.encode()).decode()}
            if pool.request("POST", f"{server.etcd_url}/v3/kv/put", json=pair).status >= 400:  # noqa: PLR2004
                raise click.ClickException(f"etcd refused {key}")


def _as_time(value: object) -> str:
    """Return a time parsed by YAML in Kubernetes' format."""
    if isinstance(value, datetime):
        return f"{value.astimezone(UTC):%FT%TZ}"
    raise TypeError(value)


def _key(item: Obj) -> str:
    """Return the etcd key of an object."""
    group = _group(item)
    resource = plural(item["kind"])
    folder = f"{group}/{resource}" if is_custom(group) else KEYS.get(resource, resource)
    return "/".join(filter(None, ("/registry", folder, item["metadata"].get("namespace"), item["metadata"]["name"])))


def _definitions(objects: Iterable[Obj]) -> list[Obj]:
    """Return a CRD that accepts any fields for each custom kind, named like the cluster's own."""
    definitions: dict[tuple[str, str], Obj] = {}
    for item in objects:
        if item["kind"] == DEFINITION:
            spec = item["spec"]
            key = (spec["group"], spec["names"]["kind"])
            versions = [version["name"] for version in spec["versions"]]
            definitions[key] = build_crd(*key, versions, resource=spec["names"]["plural"], scope=spec["scope"])
        elif is_custom(_group(item)):
            key = (_group(item), item["kind"])
            versions = [item["apiVersion"].rpartition("/")[2]]
            scope = "Namespaced" if "namespace" in item["metadata"] else "Cluster"
            definitions.setdefault(key, build_crd(*key, versions, scope=scope))
    return list(definitions.values())


def collect_loaded(server: ApiServer, now: datetime) -> FactSet:
    """Return the facts, with the Kubernetes version of the loaded nodes instead of the server's."""
    with faulty_proxy(server) as proxy:
        nodes = json.loads(server.raw("GET", "/api/v1/nodes"))["items"]
        versions = [one["status"].get("nodeInfo", {}).get("kubeletVersion") for one in nodes]
        if version := next(filter(None, versions), None):
            answer = {"gitVersion": version, "platform": "linux/amd64"}
            proxy.faults.set("^/version$", reply(Answer(200, json.dumps(answer).encode())))
        source = KubernetesSettings(kubeconfig=str(proxy.kubeconfig))
        return read_live(Settings(sources=SourcesSettings(kubernetes=source)), now)


@click.command()
@click.argument("objects", nargs=-1, required=True, type=click.Path(exists=True, path_type=Path))
@click.option("--output", "-o", type=click.Path(dir_okay=False, path_type=Path), help="Where the snapshot goes.")
def main(objects: tuple[Path, ...], output: Path | None) -> None:
    """Save a snapshot of the cluster that OBJECTS, files or folders, were read from."""
    target = output or WORLDS / f"{objects[0].stem}.json"
    found = read_objects(objects)
    with (
        tempfile.TemporaryDirectory(prefix="world-") as folder,
        running_apiserver(Path(folder) / "apiserver", audit=False) as server,
    ):
        load_objects(server, found)
        facts = collect_loaded(server, datetime.now(UTC))
    for problem in list_problems(facts):
        click.echo(problem, err=True)
    target.parent.mkdir(parents=True, exist_ok=True)
    write_snapshot(facts, target)
    click.echo(f"Saved {len(found)} objects as {target}. Next: make serve SNAPSHOT={target}")


if __name__ == "__main__":
    main()
