"""The objects that the reference lists, with the application and the file of each: from a cluster, or else from Git."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain
from typing import Any, NamedTuple

from msgspec.structs import replace

from kubefolio.facts.backups import DeclaredSchedule
from kubefolio.facts.base import Missing, Reading, attempt
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import ROUTE_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.facts.named_kinds import NamedKind, NamedObject
from kubefolio.facts.network import DeclaredNetwork, Route
from kubefolio.facts.reference import ApplicationId, Audience
from kubefolio.facts.rendered import OBJECT_FIELDS, Rendered
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.workloads import Tracked
from kubefolio.model.applications import Application, index_units, list_units
from kubefolio.model.declared import group_by_cluster, list_comparable
from kubefolio.model.draft import Draft
from kubefolio.model.grouping.gathering import find_drafts
from kubefolio.model.ownership import Key, identify, key_of
from kubefolio.model.reference.runners import Runner, list_runners
from kubefolio.model.zones import has_only_git, locate

CLAIM = "PersistentVolumeClaim"
GATEWAY_KINDS = {
    "gateways": "Gateway",
    "istio_gateways": "Gateway",
    "listener_sets": "ListenerSet",
    "experimental_listener_sets": "XListenerSet",
}
"""The kinds with listeners, by their field of FactSet."""


class Subject(NamedTuple):
    """The object that a row is about."""

    namespace: str
    name: str
    applications: tuple[ApplicationId, ...]
    file: str
    audience: Audience = "public"
    rank: int = 0


def identify_application(application: Application) -> ApplicationId:
    """Return names that tell an application from its namesakes, both before and after they get aliases."""
    if application.gitops:
        return (application.namespace, application.name, application.gitops.namespace)
    file = application.declared.application.file if application.declared and not application.is_local else ""
    return (application.namespace, application.name, file, *application.environments)


def index_listed(facts: FactSet) -> dict[ApplicationId, Application]:
    """Return the applications that aren't hidden. Recorded rows may have a name from before the owner changed it."""
    units = attempt(lambda: index_units(facts))
    old_names: dict[str, str] = {correction.name: correction.application[1] for correction in facts.corrections}
    current = {}
    renamed = {}
    for unit, application in () if isinstance(units, Missing) else units.items():
        if not application.is_hidden:
            namespace, name, *rest = identify_application(unit)
            current[namespace, name, *rest] = application
            renamed[namespace, old_names.get(name, name), *rest] = application
    return renamed | current


class Scope:
    """The objects of one cluster. From Git alone, `facts` has the rendered manifests in the fields of a cluster."""

    def __init__(self, facts: FactSet, routes: Iterable[Route], *, git: FactSet | None = None) -> None:
        self.facts = facts
        self.git = git
        """The facts as they were read, if there's no cluster."""
        self.routes = tuple(routes)
        self.cluster: object = None
        """One of `DeclaredApplication.clusters`, if there's only Git."""
        self.environments: tuple[str, ...] = ()
        self.applications: dict[ApplicationId, Application] = {}
        self.files: dict[Key, str] = {}
        self.hashed: set[Key] = set()
        """The objects whose names in Git lack the hash that kustomize adds."""
        self.schedules: list[DeclaredSchedule] = []
        self.manifests: list[Rendered] = []
        """What Git has for each application, if there's no cluster."""
        self._owners: dict[Key, dict[ApplicationId, None]] = defaultdict(dict)

    def assign(self, owned: Mapping[Application, Iterable[Key]]) -> None:
        """Give applications their objects. An object that an earlier call assigned keeps its applications."""
        taken = set(self._owners)
        for application, keys in owned.items():
            identity = identify_application(application)
            self.applications[identity] = application
            for key in keys:
                if key not in taken:
                    self._owners[key][identity] = None

    def find_owners(self, *keys: Key) -> tuple[ApplicationId, ...]:
        """Return the applications that have one of these objects."""
        owners: dict[ApplicationId, None] = {}
        for key in keys:
            owners |= self._owners.get(key, {})
        return tuple(owners)

    def list_deployed(self, chosen: Iterable[Application] | None = None) -> list[Key]:
        """Return the objects of these applications; by default, also all others that Git, Argo CD or Flux list."""
        if chosen is not None:
            identities = set(map(identify_application, chosen))
            return [key for key, owners in self._owners.items() if not identities.isdisjoint(owners)]
        keys = list(self.files)
        for unit in seen(self.facts.argocd_applications, self.facts.flux_kustomizations):
            if unit.is_local:
                keys += [(child.kind, child.namespace, child.name) for child in unit.objects]
        return keys

    def describe(self, key: Key, users: Iterable[Key] = (), audience: Audience = "public") -> Subject:
        """Return the subject of an object's row. It goes to the applications of its users, or else to its own."""
        _, namespace, name = key
        owners = self.find_owners(*users) or self.find_owners(key)
        return Subject(namespace, name, owners, self.files.get(key, ""), audience)

    def describe_custom(self, kind: NamedKind, objects: Sequence[NamedObject]) -> Iterator[Subject]:
        """Yield the subject of each object of a named kind. In a cluster, grouping finds its application."""
        deployed = [self.describe(self._find_key(kind, row))._replace(namespace=row.namespace) for row in objects]
        drafts = attempt(lambda: find_drafts(self.facts, kind)) if objects and not self.git else {}
        has_inventories = bool(seen(self.facts.argocd_applications, self.facts.flux_kustomizations))
        for subject in deployed:
            draft = None if isinstance(drafts, Missing) else drafts.get((subject.namespace, subject.name))
            if draft:
                yield subject._replace(applications=self._identify_draft(draft))
            elif has_inventories:  # they'd list it, so what Git has under its key is of another API group
                yield subject._replace(applications=(), file="")
            else:
                yield subject

    def _find_key(self, kind: NamedKind, row: NamedObject) -> Key:
        """Return an object's key in Git, which gives its application's namespace even to a kind that has none."""
        candidates = () if row.namespace else self._keys_by_name.get((kind.kind, row.name), ())
        in_its_file = (key for key in candidates if row.file in ("", self.files[key]))
        return next(in_its_file, (kind.kind, row.namespace, row.name))

    @cached_property
    def _keys_by_name(self) -> Mapping[tuple[str, str], Sequence[Key]]:
        keys = defaultdict[tuple[str, str], list[Key]](list)
        for kind, namespace, name in self.files:
            keys[kind, name].append((kind, namespace, name))
        return keys

    def _identify_draft(self, draft: Draft) -> tuple[ApplicationId, ...]:
        """Return the application that a draft became, after the owner's corrections; none if it isn't listed."""
        namesakes = self._by_draft_name.get((draft.namespace, draft.name), {})
        if len(namesakes) > 1 and draft.gitops:
            unit = identify(draft.gitops)
            return tuple(key for key, each in namesakes.items() if each.gitops and identify(each.gitops) == unit)
        return tuple(namesakes)

    @cached_property
    def _by_draft_name(self) -> Mapping[tuple[str, str], Mapping[ApplicationId, Application]]:
        """The applications by namespace and name, also by those from before they were renamed or merged."""
        named = defaultdict[tuple[str, str], dict[ApplicationId, Application]](dict)
        for identity, application in self.applications.items():
            named[application.namespace, application.name][identity] = application
        for correction in self.facts.corrections:
            namespace, name = correction.application
            corrected = named[namespace, correction.name or name]
            named |= dict.fromkeys((correction.application, *correction.merged), corrected)
        return named

    def list_declared(self) -> Iterator[tuple[Subject, Application]]:
        """From Git alone, yield each application, with the subject for a row that no manifest backs."""
        for identity, application in self.applications.items():
            if self.git and application.declared:
                file = application.declared.application.file
                yield Subject(application.namespace, application.name, (identity,), file), application

    @cached_property
    def runners(self) -> list[Runner]:
        """The workloads, and the pods that none describes."""
        return list(list_runners(self.facts))


def list_scopes(facts: FactSet) -> list[Scope]:
    """Return the cluster that was read; without one, each cluster that Git deploys to."""
    found = attempt(lambda: list_units(facts))  # a row of a hidden folder mustn't be recorded as another's
    known = () if isinstance(found, Missing) else found
    located = locate(facts)
    if not has_only_git(facts):
        return [_open_cluster(located, known)]
    return [_open_git(located, known, cluster, members) for cluster, members in group_by_cluster(located).items()]


def _open_cluster(facts: FactSet, known: Sequence[Application]) -> Scope:
    scope = Scope(facts, seen(*pick(facts, ROUTE_FIELDS)))
    here = [application for application in known if not application.gitops or application.is_local]
    scope.assign({application: _list_members(application) for application in here})
    scope.assign({application: _list_deployed(application) for application in here})
    for declared in list_comparable(facts):
        if declared.application.destination in ("", "in-cluster"):
            for rendered in declared.application.details[:1]:
                scope.files |= _index_files(rendered)
    for application in here if seen(facts.declared_applications) else ():
        for key, member in _list_objects(application):
            scope.files.setdefault(key, _find_origin(member, application, scope.files))
    return scope


def _find_origin(member: Tracked, application: Application, files: Mapping[Key, str]) -> str:
    """Return the file behind an object that Git lacks: that of its owner, or the one that installs its chart."""
    if member.owner:
        return files.get((member.owner.kind, member.namespace, member.owner.name), "")
    declared = application.declared.application if application.declared else None
    is_of_chart = member.tracking.chart or member.tracking.helm_release
    return declared.file if declared and is_of_chart and any(source.chart for source in declared.sources) else ""


def _list_objects(application: Application) -> Iterator[tuple[Key, Tracked]]:
    yield from ((key_of(workload), workload) for workload in application.workloads)
    yield from ((("Service", service.namespace, service.name), service) for service in application.services)
    yield from (((route.kind, route.namespace, route.name), route) for route in application.routes)
    yield from (((CLAIM, claim.namespace, claim.name), claim) for claim in application.claims)


def _list_members(application: Application) -> Iterator[Key]:
    yield "Namespace", "", application.namespace
    yield from (("Host", "", host) for way in application.ways for host in way.hosts)
    yield from (key for key, _ in _list_objects(application))
    for pod in (*application.pods, *application.finished_pods):
        yield "Pod", pod.namespace, pod.name
        if pod.owner:
            yield pod.owner.kind, pod.namespace, pod.owner.name


def _list_deployed(application: Application) -> Iterator[Key]:
    if application.gitops and not application.is_part:
        yield from ((child.kind, child.namespace, child.name) for child in application.gitops.objects)
    for declared in application.declarations:
        for rendered in declared.application.details:
            yield from _index_files(rendered)


def _index_files(rendered: Rendered) -> dict[Key, str]:
    return {(kind, namespace, name): file for kind, namespace, name, file in rendered.files}


def _open_git(
    facts: FactSet, known: Sequence[Application], cluster: object, members: Sequence[DeclaredApplication]
) -> Scope:
    rendered = [member.details[member.clusters.index(cluster)] for member in members if member.details]
    networks = [member.network or DeclaredNetwork() for member in members]

    def gather(parts: Iterable[object], field: str) -> Reading[Any]:
        objects = chain.from_iterable(getattr(part, field) for part in parts)
        return Reading(tuple(dict.fromkeys(objects)), facts.declared_applications.origin)

    readings = {field: gather(rendered, field) for field in OBJECT_FIELDS}
    readings |= {field: gather(networks, field) for field in GATEWAY_KINDS}
    scope = Scope(replace(facts, **readings), gather(members, "routes").known, git=facts)
    here = [each for each in known if any(cluster in part.application.clusters for part in each.declarations)]
    scope.assign({application: _list_members(application) for application in here})
    scope.assign({application: _list_deployed(application) for application in here})
    scope.cluster = cluster
    scope.manifests = rendered
    for manifests in rendered:
        scope.files |= _index_files(manifests)
        scope.hashed.update(manifests.hashed)
        scope.schedules += manifests.schedules
    number = members[0].environments[members[0].clusters.index(cluster)]
    for repository in seen(facts.repository):
        scope.environments = repository.shown_environments[number : number + 1]
    return scope


@once
def lacks_details(facts: FactSet) -> bool:
    """Return whether facts are from a snapshot that's older than the lists, or that was saved without them."""
    if has_only_git(facts):
        return not all(application.details for application in seen(facts.declared_applications))
    return any(fact.details is None for fact in seen(*pick(facts, (*WORKLOAD_FIELDS, "certificates"))))


def count_unrendered(facts: FactSet) -> int:
    """Return how many charts and remote bases a site from Git alone lacks the objects of."""
    declared = seen(facts.declared_applications) if has_only_git(facts) else ()
    return sum(application.details[0].unrendered for application in declared if application.details)
