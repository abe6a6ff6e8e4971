"""Explain the kinds that a snapshot lacks because it's older than they are."""

import re
from collections.abc import Container, Sequence
from typing import Any

from msgspec import structs

from kubefolio.facts.base import NOT_RECORDED, Missing, Reading
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import seen
from kubefolio.support.language import Message

_WITHOUT_CRD = re.compile(r"[^.]*|(?!externaldns)([^.]+|rbac\.authorization|[^.]+\.(apiserver|metrics))\.k8s\.io")
"""Built-in and aggregated API groups, such as `apps`, `networking.k8s.io` and `metrics.k8s.io`."""
_ALIAS = re.compile(r"\b(domain|git|hidden|host|name|node|registry|value)-[a-z0-9]{7,}")


def fill_unrecorded_kinds(facts: FactSet, recorded: Container[str]) -> FactSet:
    """Mark each kind that the snapshot lacks: `absent` if it shows that it wasn't installed, else `not-recorded`."""
    asked = {reading.origin.source for _, reading in readings(facts) if reading.was_asked}
    changes = {}
    for field, reading in readings(facts):
        if field not in recorded and reading.origin.source in asked:
            changes[field] = Reading[Any](_explain(facts, field), reading.origin)
    return structs.replace(facts, **changes)


def _explain(facts: FactSet, field: str) -> Missing:
    from kubefolio.integrations import KINDS  # noqa: PLC0415  # it's built on this package

    kind = next((kind for kind in KINDS if kind.field == field), None)
    if kind is None or any(_may_have_served(facts, group, kind.resource) for group in kind.groups):
        return NOT_RECORDED
    return Missing(Message("the cluster does not serve {kind}", kind=kind.label), "absent")


def _may_have_served(facts: FactSet, group: str, resource: str) -> bool:
    if _WITHOUT_CRD.fullmatch(group):
        return True
    if group.endswith(".openshift.io"):  # OpenShift has an API server of its own
        nodes = seen(facts.nodes)
        return not nodes or any("openshift" in " ".join(node.marks) for node in nodes)
    definitions = facts.custom_resource_definitions.value
    if isinstance(definitions, Missing):
        return True
    names = [definition.name for definition in definitions]
    wanted = f"{resource}.{group}"
    if wanted in names or _has_alias_in_place_of(wanted, names):
        return True
    # Later snapshots sort the aliases themselves. A group with objects, but without a CRD by name, is among those.
    is_group_named = any(name.endswith(f".{group}") for name in names)
    return not is_group_named and any(map(_ALIAS.search, names)) and _has_objects_of(facts, group)


def _has_objects_of(facts: FactSet, group: str) -> bool:
    """Return whether the snapshot has an object of any kind in an API group."""
    from kubefolio.integrations import KINDS  # noqa: PLC0415  # it's built on this package

    return any(seen(getattr(facts, kind.field)) for kind in KINDS if group in kind.groups)


def _has_alias_in_place_of(wanted: str, names: Sequence[str]) -> bool:
    """Return whether an alias stands where a name would be: a public snapshot keeps the order of the real names."""
    follows_alias = False
    for name in names:
        is_alias = bool(_ALIAS.search(name))
        if not is_alias and name > wanted:
            break
        follows_alias = is_alias
    return follows_alias
