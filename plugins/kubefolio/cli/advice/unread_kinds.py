"""Name the most numerous custom resources that applications deploy and the site doesn't read, for the option `kinds`.

The objects are those in the inventories of Argo CD and Flux, and those in a dump that somebody applied. If there are
none, they're those that Git deploys. A kind's name comes from its CRD, or else from the API server's discovery. Without
either, it's made from the Kind, and the hint says so.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from kubefolio.cli.own_options import place_line
from kubefolio.cli.terminal.output import ResultLine, count, shorten
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import FactSet
from kubefolio.facts.kind_names import BUILT_IN_GROUP, is_full_name, split_entry
from kubefolio.facts.merge import seen
from kubefolio.integrations import KINDS
from kubefolio.integrations.shared.common import plural
from kubefolio.sources.http import UNREADABLE, FetchError
from kubefolio.sources.kubernetes.client import connect
from kubefolio.sources.kubernetes.lists import Lister, list_api_versions
from kubefolio.support.errors import SourceError
from kubefolio.support.files import cache_folder

_MAX_KINDS = 5

_Type = tuple[str, str]
"""An API group and a Kind."""


def suggest_kinds(facts: FactSet, settings: Settings, area: str) -> Iterator[ResultLine]:
    """Yield a hint with the line for `kinds`, if one cluster's applications deploy kinds that aren't read."""
    in_cluster = _count_in_cluster(facts, settings)
    deployed, defined = (in_cluster, {}) if in_cluster else _count_in_git(facts, settings)
    counts = _drop_read(deployed, facts)
    if not counts:
        return
    names = _ask_cluster(counts, facts, settings)
    guessed: dict[_Type, str] = {}
    if names is None:
        guessed = {(group, kind): f"{plural(kind)}.{group}" for group, kind in counts if (group, kind) not in defined}
        names = guessed | defined
    names = {kind: name for kind, name in names.items() if is_full_name(name)}
    unread = [kind for kind in counts if kind in names and names[kind] not in settings.kinds]
    unread.sort(key=lambda kind: (-counts[kind], names[kind]))
    chosen = unread[:_MAX_KINDS]
    if not chosen:
        return
    summary = ", ".join(f"{counts[group, kind]} {kind}" for group, kind in chosen)
    if others := unread[_MAX_KINDS:]:
        summary += f" and {count(len(others), 'other kind')}"
    lines = [f"not listed yet: {summary}."]
    if unsure := [kind for group, kind in chosen if (group, kind) in guessed]:
        which = "these" if len(unsure) == len(chosen) else shorten(unsure, _MAX_KINDS)
        lines.append(f"No CRD was found for {which}, so compare the plurals with: kubectl get crds")
    kept = filter(is_full_name, settings.kinds)  # a short name reads nothing, and has got a warning
    option = ", ".join([*kept, *(names[kind] for kind in chosen)])
    cluster = next(iter(settings.cluster_names), "")
    lines.append(f"To list and count them, put this line {place_line(f'kinds: [{option}]', cluster)}")
    yield ResultLine("skipped", "\n".join(lines), area)


def _count_in_cluster(facts: FactSet, settings: Settings) -> Counter[_Type]:
    from kubefolio.sources.kubernetes.dump_objects import list_applied  # noqa: PLC0415  # slow to import

    cluster = settings.sources.kubernetes
    if cluster is None:
        return Counter()
    objects = set[tuple[str, str, str, str]]()
    for application in seen(facts.argocd_applications, facts.flux_kustomizations, facts.flux_helm_releases):
        if application.is_local:
            objects.update((each.group, each.kind, each.namespace, each.name) for each in application.objects)
    if cluster.dump:
        with suppress(SourceError):  # doctor has said so already
            objects.update(list_applied(Path(cluster.dump).expanduser(), cluster.max_work))
    return Counter((group, kind) for group, kind, _, _ in objects)


def _count_in_git(facts: FactSet, settings: Settings) -> tuple[Mapping[_Type, int], dict[_Type, str]]:
    """Return the number of objects of each kind, and the names of the kinds whose CRD is in the repository."""
    if settings.sources.gitops and seen(facts.declared_applications):
        from kubefolio.sources.gitops.reader import count_custom  # noqa: PLC0415  # slow to import

        with suppress(SourceError):
            return count_custom(settings.sources.gitops, cache_folder())
    return {}, {}


def _drop_read(counts: Mapping[_Type, int], facts: FactSet) -> dict[_Type, int]:
    """Return the counts without the kinds that are built in, or that the site reads."""
    read = {(group, kind.name) for kind in KINDS for group in kind.groups}
    read.update((split_entry(named.name)[1], named.kind) for named in facts.named_kinds)
    unread = {}
    for (group, kind), number in counts.items():
        is_built_in = not group or BUILT_IN_GROUP.fullmatch(group)
        if not is_built_in and (group, kind) not in read:
            unread[group, kind] = number
    return unread


def _ask_cluster(kinds: Collection[_Type], facts: FactSet, settings: Settings) -> dict[_Type, str] | None:
    """Return the names of the cluster's custom kinds; None if neither its CRDs nor its discovery can be read."""
    from kubefolio.sources.kubernetes.named_tables import discover_names  # noqa: PLC0415  # few sites need it

    definitions = facts.custom_resource_definitions
    if seen(definitions):
        return {(str(each.group), str(each.kind)): each.name for each in seen(definitions)}
    cluster = settings.sources.kubernetes
    if cluster and not cluster.dump and seen(facts.version) and not facts.version.origin.failure:
        with suppress(SourceError, FetchError, *UNREADABLE):
            connection = connect(cluster)
            lister = Lister(connection, list_api_versions(connection), cluster)
            return discover_names(lister, definitions, {group for group, _ in kinds})
    return None
