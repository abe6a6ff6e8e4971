"""List the applications of a cluster or of Git, and apply the owner's corrections."""

from collections import defaultdict
from collections.abc import Sequence

from msgspec.structs import replace

from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction
from kubefolio.facts.kinship import ALIASED
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route
from kubefolio.model.declared import check_unread, index_declared, list_declared_applications
from kubefolio.model.draft import ENGINES, Draft
from kubefolio.model.gathering import gather
from kubefolio.model.zones import has_only_git

_OBJECTS = ("workloads", "pods", "services", "routes", "claims", "ways", "scheduled_jobs", "pod_owners", "loose_pods")


def list_drafts(facts: FactSet) -> list[Draft]:
    """Return every application with its objects."""
    drafts = _draft_declared(facts) if has_only_git(facts) else gather(facts, index_declared(facts))
    return _correct(drafts, facts.corrections)


def _draft_declared(facts: FactSet) -> list[Draft]:
    listed = list(list_declared_applications(facts))
    check_unread(facts, len(listed))
    drafts = []
    by_backend: dict[tuple[object, Backend], Draft] = {}
    declarers: dict[int, Draft] = {}
    for declared, parts in listed:
        application = declared.application
        draft = Draft(application.name, application.runs_in or application.namespace, ENGINES[application.engine])
        draft.declare(declared)
        if not declared.is_part:
            draft.bonds.add("unit")
        for part in parts:
            draft.ways += part.ways
            draft.claims += part.claims
            declarers[id(part)] = draft
        by_backend |= {(application.cluster, backend): draft for backend in application.backends}
        drafts.append(draft)

    for application in seen(facts.declared_applications):
        declarer = declarers.get(id(application))
        is_hidden = application.listed and "hidden" in ALIASED.findall(f"{application.namespace}/{application.name}")
        for route in application.routes:
            reached = defaultdict[Draft | None, set[Backend]](set)
            for backend in () if is_hidden else route.backends:
                reached[by_backend.get((application.cluster, backend), declarer)].add(backend)
            for owner, backends in reached.items() or [(declarer, set())]:
                if owner:
                    owner.routes.append(_narrow(route, backends) if len(reached) > 1 else route)
    return drafts


def _narrow(route: Route, backends: set[Backend]) -> Route:
    """Return the part of a route that leads to these Services."""
    ways = tuple(way for way in route.ways if not way.backends or backends.intersection(way.backends))
    hosts = tuple(host for host in route.hosts if any(host in way.hosts for way in ways))
    return replace(route, ways=ways or route.ways, hosts=hosts)


def _correct(drafts: list[Draft], corrections: Sequence[Correction]) -> list[Draft]:
    by_place = defaultdict[tuple[str, str], list[Draft]](list)
    for draft in drafts:
        by_place[draft.namespace, draft.name].append(draft)
    gone = set()
    for correction in corrections:
        for draft in by_place[correction.application][:1]:
            for place in correction.merged:
                for other in by_place.pop(place, ()):
                    _merge(draft, other)
                    gone.add(other)
            draft.version_image = correction.image
            draft.stated_name = correction.name
    return [draft for draft in drafts if draft not in gone]


def _merge(draft: Draft, other: Draft) -> None:
    for field in _OBJECTS:
        setattr(draft, field, list(dict.fromkeys(getattr(draft, field) + getattr(other, field))))
    draft.former += [(other.namespace, other.name), *other.former]
    draft.bonds.add("stated")
    draft.merged.append(other)
