"""Find backups and NFS shares in manifests and Helm values."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from msgspec import structs

from kubefolio.facts.backups import DeclaredBackup
from kubefolio.facts.repository import Chart
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.evidence import Manifest
from kubefolio.sources.gitops.network import Place
from kubefolio.sources.gitops.operated import find_operator
from kubefolio.sources.gitops.repository import Body, Obj, dotted, mapping, mappings, nested, string, strings, text

_LONG_RUNNING = ("Deployment", "StatefulSet", "Rollout")
_DUMP = re.compile(
    r"(?<![\w.-])(pg_dump(?:all)?|pg_basebackup|mysqldump|mariadb-dump|mongodump|sqlite3(?=.{0,200}\.backup))\s"
)
_COMMENT = re.compile(r"(?:^|\s)#.*")


def find_backups(
    objects: Sequence[Obj], values: Sequence[Any], charts: Iterable[Chart], place: Place
) -> tuple[DeclaredBackup, ...]:
    """Return the backups that an application declares."""
    manifests = [to_manifest(obj, place) for obj in objects if "." in obj.group]
    for chart in charts:
        manifests.extend(Manifest("", chart.name, text(place.namespace), text(place.name), part) for part in values)
    backups: list[DeclaredBackup] = []
    for manifest in manifests:
        for integration in INTEGRATIONS:
            declared = integration.declare_backups(manifest)
            backups.extend(structs.replace(backup, namespace=manifest.namespace) for backup in declared)
    has_program = values or any(obj.kind in _LONG_RUNNING or find_operator(obj) for obj in objects)
    if has_program:  # a job on its own saves another application's data
        backups.extend(_list_dumps(objects))
    return tuple(dict.fromkeys(backups))


def _list_dumps(objects: Sequence[Obj]) -> Iterator[DeclaredBackup]:
    """Yield the CronJobs that dump a database, by their command or by a script that it names."""
    scripts = {obj.name: mapping(obj.body.get("data")) for obj in objects if obj.kind == "ConfigMap"}
    for job in objects:
        if job.kind != "CronJob" or job.spec.get("suspend") is True:
            continue
        sections = list(nested(job.spec))
        code = "\n".join(word for part in sections for key in ("command", "args") for word in strings(part.get(key)))
        for section in sections:
            files = scripts.get(string(dotted(section, "configMap.name")), {})
            code += "".join(f"\n{string(script)}" for name, script in files.items() if name in code)
        for program in _DUMP.findall(_COMMENT.sub("", f"{code}\n")):
            yield DeclaredBackup(program, text(job.kind), text(job.name))


def to_manifest(obj: Obj, place: Place) -> Manifest:
    """Return an object as integrations see it."""
    spec = obj.body if obj.kind == "StorageClass" else obj.spec
    manifest = Manifest(obj.group, text(obj.kind), text(place.of(obj).namespace), text(place.fill(obj.name)), spec)
    return add_metadata(manifest, obj.metadata)


def add_metadata(manifest: Manifest, metadata: Body) -> Manifest:
    """Return a manifest with more labels and annotations."""
    labels = {**manifest.labels, **_read_texts(metadata, "labels")}
    annotations = {**manifest.annotations, **_read_texts(metadata, "annotations")}
    return replace(manifest, labels=labels, annotations=annotations)


def _read_texts(metadata: Body, field: str) -> dict[str, str]:
    return {string(key): string(value) for key, value in mapping(metadata.get(field)).items()}


def count_nfs_mounts(objects: Iterable[Obj], values: Iterable[Any]) -> int:
    """Return how many NFS shares an application's pods mount without a claim."""
    count = 0
    for obj in objects:
        for path in ("template.spec.volumes", "jobTemplate.spec.template.spec.volumes"):
            count += sum("nfs" in volume for volume in mappings(dotted(obj.spec, path)))
    volumes = {}
    for chart_values in values:
        for section in nested(chart_values):
            volumes.update(mapping(section.get("persistence")))
    for volume in map(mapping, volumes.values()):
        if volume.get("type") == "nfs" and volume.get("enabled") is not False:
            count += 1
    return count
