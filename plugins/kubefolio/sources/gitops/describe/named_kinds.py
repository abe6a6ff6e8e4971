"""List the kinds that the owner names from what a repository deploys. Git has neither conditions nor columns.

A manifest lacks the plural and the scope of its kind. They come from its CRD, if that's a file of the repository.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Origin, Partial, Reading, Untrusted
from kubefolio.facts.kind_names import list_full_names, split_entry
from kubefolio.facts.named_kinds import NamedKind, NamedObject
from kubefolio.facts.rendered import CustomManifest
from kubefolio.facts.repository import DeclaredApplication, DeclaredApplicationSet, Repository
from kubefolio.facts.values import Body, mapping, string, text
from kubefolio.integrations.shared.common import is_custom_group
from kubefolio.sources.gitops.files.repository import ARGO, Obj
from kubefolio.sources.named_kinds import KindTally, label, list_warnings, match_kind, spell_types
from kubefolio.support.language import Message
from kubefolio.support.problems import ReportProblems

_Cluster = tuple[int, Untrusted]
_IN_CLUSTER = Untrusted("in-cluster")


class DeployedObjects(NamedTuple):
    """What a repository deploys."""

    repository: Repository
    applications: Sequence[DeclaredApplication]
    sets: Sequence[DeclaredApplicationSet]


def read_named_kinds(
    entries: Sequence[str], deployed: DeployedObjects, written: Sequence[Obj], report: ReportProblems
) -> tuple[NamedKind, ...]:
    """Return the named kinds, and warn of each that Git lacks. `written` are the objects in all its files."""
    definitions = _index_definitions(written)
    kinds = {name: string(definition.get("kind")) for name, definition in definitions.items()}
    manifests = list(_list_manifests(deployed))
    types = {(manifest.group, manifest.kind) for _, manifest in manifests}
    undefined = types - {(split_entry(name)[1], kind) for name, kind in kinds.items()}
    named = []
    for name in list_full_names(entries):
        wanted = (split_entry(name)[1], kinds.get(name) or match_kind(name, undefined))
        own = [(cluster, manifest) for cluster, manifest in manifests if (manifest.group, manifest.kind) == wanted]
        named.append(_describe_kind(name, own, definitions.get(name, {}), is_whole=_is_whole(deployed)))
    custom_types = types | {(obj.group, obj.kind) for obj in written if is_custom_group(obj.group)}
    report(list_warnings(entries, named, spell_types(custom_types, kinds)))
    return tuple(named)


class CustomCounts(NamedTuple):
    """All custom resources that a repository deploys, by API group and Kind."""

    objects: dict[tuple[str, str], int]
    names: dict[tuple[str, str], str]
    """Of the kinds whose CRD is in the repository."""


def count_manifests(deployed: DeployedObjects, written: Sequence[Obj]) -> CustomCounts:
    """Return how many rows each kind would have if the owner named it."""
    definitions = _index_definitions(written)
    names = {(split_entry(name)[1], string(each.get("kind"))): name for name, each in definitions.items()}
    by_type = defaultdict[tuple[str, str], list[tuple[_Cluster, CustomManifest]]](list)
    for cluster, manifest in _list_manifests(deployed):
        by_type[manifest.group, manifest.kind].append((cluster, manifest))
    objects = {}
    for key, manifests in by_type.items():
        is_namespaced = _read_scope(definitions.get(names.get(key, ""), {}))
        objects[key] = len(list(_list_rows(manifests, is_namespaced=is_namespaced)))
    return CustomCounts(objects, names)


def _index_definitions(written: Sequence[Obj]) -> dict[str, Body]:
    return {obj.name: mapping(obj.body.get("defines")) for obj in written if "defines" in obj.body}


def _read_scope(definition: Body) -> bool | None:
    """Return whether a CRD's kind is namespaced; None without a CRD."""
    return {"Namespaced": True, "Cluster": False}.get(string(definition.get("scope")))


def _list_manifests(deployed: DeployedObjects) -> Iterator[tuple[_Cluster, CustomManifest]]:
    for application in deployed.applications:
        for number, rendered in zip(application.environments, application.details, strict=False):
            cluster = (number, Untrusted(str(application.destination or _IN_CLUSTER)))
            yield from ((cluster, manifest) for manifest in rendered.custom)
    for each in deployed.sets:  # one that's applied by hand is in no application
        if each.deployed is True:
            names = (each.namespace, each.name, each.file)
            yield (0, _IN_CLUSTER), CustomManifest(text(ARGO), text("ApplicationSet"), *names)


def _is_whole(deployed: DeployedObjects) -> bool:
    """Return whether nothing that wasn't read may deploy further objects."""
    has_unread = any(part.kind != "environment" for part in deployed.repository.unread)
    return not has_unread and all(application.is_rendered for application in deployed.applications)


def _describe_kind(
    name: str, manifests: Sequence[tuple[_Cluster, CustomManifest]], definition: Body, *, is_whole: bool
) -> NamedKind:
    origin = Origin("gitops", "")
    if not manifests:  # operators and people make objects too, so that's no 0
        reason = Missing(Message("no {kind} were found in what Git deploys", kind=label(name)), "undecidable")
        return NamedKind(name, Reading(reason, origin))
    if not is_whole:
        unread = Message("charts or other sources that weren't read may have more {kind}", kind=label(name))
        origin = replace(origin, partial=Partial(Missing(unread, "undecidable")))
    is_namespaced = _read_scope(definition)
    tally = KindTally()
    tally.add(_list_rows(manifests, is_namespaced=is_namespaced))
    return NamedKind(name, tally.read_counts(origin), manifests[0][1].kind, is_namespaced, rows=tally.list_rows())


def _list_rows(
    manifests: Sequence[tuple[_Cluster, CustomManifest]], *, is_namespaced: bool | None
) -> Iterable[NamedObject]:
    """Return each object once. Without a CRD, it only gets a namespace if a manifest of its kind has one."""
    has_namespaces = any(each.has_own_namespace for _, each in manifests) if is_namespaced is None else is_namespaced
    rows: dict[tuple[_Cluster, str, str], NamedObject] = {}
    for cluster, manifest in manifests:
        namespace = manifest.namespace if has_namespaces else Untrusted("")
        key = (cluster, "" if is_namespaced is False else manifest.namespace, manifest.name)
        rows.setdefault(key, NamedObject(namespace, manifest.name, file=manifest.file, cluster=cluster))
    return rows.values()


def forget_manifests(applications: Iterable[DeclaredApplication]) -> tuple[DeclaredApplication, ...]:
    """Return the applications without what `read_named_kinds` has used."""
    return tuple(
        replace(application, details=tuple(replace(rendered, custom=()) for rendered in application.details))
        for application in applications
    )
