"""Look up one whole object in a dump, for details that its facts don't have."""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from kubefolio.core.errors import SourceError
from kubefolio.facts.values import mapping
from kubefolio.sources.kubernetes.dump_files import DumpFile, open_dump
from kubefolio.sources.kubernetes.dump_limits import Allowance
from kubefolio.sources.kubernetes.dump_text import decode_item, list_batches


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
    with suppress(SourceError):  # reading the facts has warned of a damaged file
        for batch in list_batches(str(file.path), file.read(allowance), allowance):
            for item in batch.items:
                yield {"apiVersion": batch.api_version, "kind": batch.kind} | decode_item(str(file.path), item)
