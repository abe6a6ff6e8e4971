"""Kustomize's field specs, which say where else a namespace, a prefix, a label or an annotation is written."""

import re
from collections.abc import Callable, Iterator, Sequence

from kubefolio.facts.values import Body, mapping, mappings, string
from kubefolio.sources.gitops.files.budget import spend, spend_on_top_level, spend_on_values
from kubefolio.sources.gitops.files.repository import Obj
from kubefolio.support.bounded_yaml import MAX_DEPTH
from kubefolio.support.go_yaml import Plain

_Change = Callable[[Plain], Plain]
_IDENTITY = ("group", "version", "kind", "path")
OPTIONS = ("namespace", "namePrefix", "nameSuffix", "commonLabels", "commonAnnotations")
"""The options of a kustomization that take field specs, besides `images`."""


def edit_fields(objects: list[Obj], options: Body, specs: Sequence[tuple[str, Body]]) -> list[Obj]:
    """Apply a kustomization's options, such as `namePrefix`, to the fields that (option, field spec) pairs name."""
    for spec, change in _list_changes(options, specs):
        spend(len(objects))
        objects = [edit_field(obj, spec, change) for obj in objects]
    return objects


def set_replicas(objects: list[Obj], rule: Body) -> list[Obj]:
    """Apply one entry of a kustomization's `replicas`, which may name a workload as it was called before."""
    spend(len(objects))
    count = string(rule.get("count"))  # Argo CD also takes a text
    replicas = int(count) if re.fullmatch("[0-9]{1,9}", count) else count
    scaled = []
    for obj in objects:
        is_named = rule.get("name") in (obj.name, *(name for _, name in obj.former_names))
        is_meant = is_named and obj.kind in ("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController")
        scaled.append(obj.with_body(obj.body | {"spec": obj.spec | {"replicas": replicas}}) if is_meant else obj)
    return scaled


def _list_changes(options: Body, specs: Sequence[tuple[str, Body]]) -> Iterator[tuple[Body, _Change]]:
    keeps_namespace = options.get("unsetOnly") is True
    changes: dict[str, _Change] = {
        "namespace": lambda old: old if old and keeps_namespace else options["namespace"],
        "namePrefix": lambda old: string(options["namePrefix"]) + string(old),
        "nameSuffix": lambda old: string(old) + string(options["nameSuffix"]),
        "commonLabels": _adding(options.get("commonLabels")),
        "commonAnnotations": _adding(options.get("commonAnnotations")),
    }
    spend(len(specs))
    unique = {(option, *(string(spec.get(key)) for key in _IDENTITY)): spec for option, spec in specs}
    for (option, *_), spec in unique.items():
        if options.get(option):
            yield spec, changes[option]
    for labels in mappings(options.get("labels")):
        for spec in mappings(labels.get("fields")):
            yield spec, _adding(labels.get("pairs"))


def _adding(pairs: Plain) -> _Change:
    return lambda old: mapping(old) | mapping(pairs)


def _selects(spec: Body, obj: Obj) -> bool:
    version = string(obj.body.get("apiVersion")).rpartition("/")[2]
    own = {"group": obj.group, "version": version, "kind": obj.kind}
    return all(spec.get(key) in (None, "", value) for key, value in own.items())


def edit_field(obj: Obj, spec: Body, change: _Change) -> Obj:
    """Return an object with `change` applied to the field that a kustomize field spec names, if the kind matches."""
    if not _selects(spec, obj):
        return obj
    path = string(spec.get("path")).strip("/")
    keys = [key.replace(r"\/", "/") for key in re.split(r"(?<!\\)/", path, maxsplit=MAX_DEPTH)]
    return obj.with_body(_edit_below(obj.body, keys, change, creates=spec.get("create") is True))


def _edit_below(value: Plain, keys: Sequence[str], change: _Change, *, creates: bool) -> Plain:
    if not keys:
        changed = change(value)
        spend_on_values(changed)
        return changed
    spend_on_top_level(value)
    if isinstance(value, list):
        return [_edit_below(item, keys, change, creates=creates) for item in value]
    key = keys[0].removesuffix("[]")
    may_create = creates and key == keys[0]  # never a list
    if not isinstance(value, dict) or (value.get(key) is None and not may_create):
        return value
    inner = value.get(key)
    if inner is None and keys[1:]:
        inner = {}
    return value | {key: _edit_below(inner, keys[1:], change, creates=creates)}
