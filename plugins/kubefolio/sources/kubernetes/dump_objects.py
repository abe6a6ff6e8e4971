"""Look through the whole objects of a dump, for details that its facts don't have."""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from kubefolio.facts.values import mapping, string
from kubefolio.sources.kubernetes.dump_files import DumpFile, open_dump
from kubefolio.sources.kubernetes.dump_limits import Allowance
from kubefolio.sources.kubernetes.dump_text import decode_item, list_batches
from kubefolio.support.errors import KubernetesError

_MARKS_OF_APPLYING = (
    "kubectl.kubernetes.io/last-applied-configuration",
    "argocd.argoproj.io/tracking-id",
    "argocd.argoproj.io/instance",
    "kustomize.toolkit.fluxcd.io/name",
    "meta.helm.sh/release-name",
    "app.kubernetes.io/instance",
)
"""The labels and annotations that kubectl, Argo CD, Flux and Helm put on what they apply."""


def list_applied(path: Path, max_work: float) -> Iterator[tuple[str, str, str, str]]:
    """Yield the API group, Kind, namespace and name of each object that somebody applied, and no controller made."""
    allowance = Allowance(max_work)
    with open_dump(path, allowance) as files:
        for file in files:
            for body in _list_objects(file, allowance):
                metadata = mapping(body.get("metadata"))
                marks = {*mapping(metadata.get("labels")), *mapping(metadata.get("annotations"))}
                if marks.intersection(_MARKS_OF_APPLYING) and not metadata.get("ownerReferences"):
                    group = string(body["apiVersion"]).rpartition("/")[0]
                    yield group, string(body["kind"]), string(metadata.get("namespace")), string(metadata.get("name"))


def find_dumped(path: Path, group: str, kind: str, namespace: str, name: str) -> dict[str, Any]:
    """Return an object of a dump; empty if it isn't there."""
    allowance = Allowance()
    with open_dump(path, allowance) as files:
        for file in files:
            for body in _list_objects(file, allowance):
                metadata = mapping(body.get("metadata"))
                is_of_kind = body["kind"] == kind and str(body["apiVersion"]).startswith(f"{group}/")
                if is_of_kind and (metadata.get("namespace") or "", metadata.get("name")) == (namespace, name):
                    return body
    return {}


def _list_objects(file: DumpFile, allowance: Allowance) -> Iterator[dict[str, Any]]:
    with suppress(KubernetesError):  # reading the facts has warned of a damaged file
        for batch in list_batches(str(file.path), file.read(allowance), allowance):
            for item in batch.items:
                yield {"apiVersion": batch.api_version, "kind": batch.kind} | decode_item(str(file.path), item)
