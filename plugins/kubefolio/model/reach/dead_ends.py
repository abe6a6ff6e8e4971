"""Follow a route to its Services and their pods, whichever controller serves it."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from itertools import chain

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.exposure import Backend, Way
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import NEWER_KINDS, NOT_IN_DUMP, find_gap, pick
from kubefolio.facts.merge import ROUTE_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.facts.network import Route, Service
from kubefolio.facts.routing import RoutedTo, RouteRule
from kubefolio.facts.workloads import Pod
from kubefolio.integrations.shared.backends import NO_PORT, NO_SERVICE, index_pod_selectors, index_services, lacks_port
from kubefolio.integrations.shared.entrances import Attachment, Detachment
from kubefolio.model.ownership import Key, key_of
from kubefolio.model.reach.wiring import Wiring, place_of
from kubefolio.model.selection import index_pods, index_selected
from kubefolio.support.language import mark

NO_POD = Missing(mark("its Service selects no pod in this cluster"), "absent")
_NO_TARGET = Missing(mark("its Service names a target port that its pods lack"), "absent")
_SOME_PORTS = Missing(mark("one of the ports that the route names leads to no pod"), "absent")
DEAD_ENDS = (NO_SERVICE, NO_PORT, NO_POD, _NO_TARGET, _SOME_PORTS)
_TEMPLATE_FIELDS = tuple(field for field in WORKLOAD_FIELDS if field != "jobs")
_APPLICATION_LABELS = ("app", "app.kubernetes.io/name", "app.kubernetes.io/instance")


def find_dead_backends(facts: FactSet, attachment: Attachment, wiring: Wiring) -> dict[Backend, Detachment]:
    """Return the Services of a rule at which requests end before a pod, each with the reason."""
    if not facts.deployments.was_asked:  # Git lacks what charts and operators create
        return {}
    route = attachment.route
    ports = _index_ports(facts, attachment)
    named = [backend for backend in attachment.rule.backends if backend in ports or backend in wiring.relays]
    dead: dict[Backend, Detachment] = {}
    relays = _follow_requests(facts, attachment, named, wiring)
    for backend, targets in reversed(relays.items()):
        if targets:
            end = _judge_relay(targets, dead)
        else:
            end = _judge_service(facts, route, backend, ports.get(backend, [""]))
        if end:
            dead[backend] = Detachment(route, end.reason, (backend,), end.subject)
    return dead


def _judge_service(facts: FactSet, route: Route, backend: Backend, ports: Sequence[str]) -> Detachment | None:
    """Return the fault of a Service, if any of these ports leads to no pod."""
    faults = {port: reason for port in ports if (reason := check_service(facts, backend, port, route.kind))}
    if not faults:
        return None
    port = next(iter(faults))
    reason = faults[port] if faults.keys() == set(ports) else _SOME_PORTS
    subject = f"{backend.service}:{port}" if reason in (NO_PORT, _SOME_PORTS) else str(backend.service)
    return Detachment(route, reason, (backend,), subject)


def _judge_relay(targets: Sequence[Backend], dead: Mapping[Backend, Detachment]) -> Detachment | None:
    """Return the fault that stops a backend that only forwards: all of its targets are dead, or one doesn't exist."""
    ends = [dead[target] for target in targets if target in dead]
    if missing := [end for end in ends if end.reason == NO_SERVICE]:
        return missing[0]
    return ends[0] if len(ends) == len(targets) else None


def _follow_requests(
    facts: FactSet, attachment: Attachment, named: Sequence[Backend], wiring: Wiring
) -> dict[Backend, list[Backend]]:
    """Return each backend that a rule needs, with those that it forwards to. One with a weight of 0 must only exist."""
    reached = list(named)
    relays: dict[Backend, list[Backend]] = {}
    for backend in reached:  # grows by the relays
        idle = () if attachment.needs_idle_backends else _index_idle_backends(facts).get(backend, ())
        spared = [target for target in idle if target in wiring.relays or target in index_services(facts)]
        relays[backend] = [target for target in wiring.relays.get(backend, ()) if target not in spared]
        reached.extend(target for target in relays[backend] if target not in reached)
    return relays


@once
def _index_idle_backends(facts: FactSet) -> Mapping[Backend, Sequence[Backend]]:
    return {Backend(relay.namespace, relay.name): relay.idle_backends for relay in seen(facts.traefik_services)}


def drop_dead_ends(facts: FactSet, attachment: Attachment, dead: Mapping[Backend, Detachment]) -> RouteRule:
    """Return a rule without the Services that are dead ends, and without the paths to a dead port of the others."""
    rule = attachment.rule
    if not dead:
        return rule
    route = attachment.route
    partly = {backend for backend, end in dead.items() if end.reason == _SOME_PORTS}

    def is_dead(target: RoutedTo) -> bool:
        if target.backend not in partly:
            return target.backend in dead
        return bool(check_service(facts, target.backend, target.port, route.kind))

    if partly:
        paths = (path for path in rule.paths or route.paths if not (path.targets and all(map(is_dead, path.targets))))
        rule = replace(rule, paths=tuple(paths))
    working = [backend for backend in rule.backends if backend not in dead or backend in partly]
    targets = _list_targets(attachment)
    idle = {target.backend for target in targets} - {target.backend for target in targets if not target.is_idle}
    if attachment.needs_idle_backends or idle.issuperset(working):
        working = []
    return replace(rule, backends=tuple(working))


def _list_targets(attachment: Attachment) -> list[RoutedTo]:
    of_paths = (target for path in attachment.route.paths for target in path.targets)
    return [*attachment.rule.targets, *of_paths]


def _index_ports(facts: FactSet, attachment: Attachment) -> dict[Backend, list[str]]:
    """Return the backends that are known to be Services, with the ports that the route names."""
    if not (attachment.route.rules or attachment.route.paths):  # the kinds of its backends weren't read
        return {backend: [""] for backend in attachment.rule.backends if backend in index_services(facts)}
    ports: dict[Backend, list[str]] = {}
    for target in _list_targets(attachment):
        is_aws_action = target.port == "use-annotation"
        is_needed = attachment.needs_idle_backends or not target.is_idle
        if is_needed and not is_aws_action:
            ports.setdefault(target.backend, []).append(target.port)
    return ports


def check_service(facts: FactSet, backend: Backend, port: str = "", route_kind: str = "") -> Missing | None:
    """Return why a port of a Service leads to no pod; without a port, why none of its ports does."""
    service = index_services(facts).get(backend)
    if service is None:
        may_exist = "@" in backend.service or facts.services.gap(backend.namespace)
        return None if may_exist else NO_SERVICE
    if lacks_port(service, port, route_kind):
        return NO_PORT
    if not service.selector or service.type == "ExternalName" or facts.pods.gap(service.namespace):
        return None
    by_service = _index_pods(facts)
    pods = chain(by_service.get((service.namespace, service.name), ()), by_service.get((service.namespace, None), ()))
    targets = [own.target for own in service.ports if not port or port in (str(own.port), own.name)]
    reason = NO_POD if backend in _find_without_workload(facts) else None
    for pod in pods:
        if not targets or any(_may_listen(pod, target) for target in targets):
            return None
        reason = _NO_TARGET
    workloads = _index_workloads(facts)[service.namespace, service.name]
    return reason if _find_without_pods(facts).isdisjoint(workloads) else None  # the port may be theirs


@once
def _find_without_pods(facts: FactSet) -> frozenset[Key]:
    """Return the workloads that could serve requests, but have no pod at the moment."""
    workloads = seen(facts.deployments, facts.stateful_sets, facts.daemon_sets, facts.rollouts)
    templates = {("Deployment", rollout.namespace, str(rollout.template_from)) for rollout in seen(facts.rollouts)}
    keys = set(map(key_of, workloads)) - templates
    return frozenset(key for key in keys if all(pod.is_finished for pod in index_pods(facts).get(key, ())))


@once
def _index_workloads(facts: FactSet) -> Mapping[tuple[str, str], Sequence[Key]]:
    return index_selected(seen(facts.services), seen(*pick(facts, _TEMPLATE_FIELDS)))


@once
def _index_pods(facts: FactSet) -> Mapping[tuple[str, str | None], Sequence[Pod]]:
    """Return the unfinished pods by namespace and Service. Those whose labels weren't recorded are under None."""
    services = index_pod_selectors(seen(facts.services))
    by_service = defaultdict[tuple[str, str | None], list[Pod]](list)
    for pod in seen(facts.pods):
        if pod.is_finished:
            continue
        if pod.rules is None:
            by_service[pod.namespace, None].append(pod)
        else:
            for service in services.find(pod.rules.labels, pod.namespace):
                by_service[pod.namespace, service.name].append(pod)
    return by_service


@once
def _find_without_workload(facts: FactSet) -> frozenset[Backend]:
    """Return the Services that select no pod template. A workload, even an unread one, may be scaled to zero."""
    readings = pick(facts, _TEMPLATE_FIELDS)
    selected = _index_workloads(facts)
    unmatched = (service for service in seen(facts.services) if not selected[service.namespace, service.name])
    return frozenset(
        place_of(service)
        for service in unmatched
        if not find_gap(*readings, namespace=service.namespace, tolerate=NEWER_KINDS) or _has_own_pods(facts, service)
    )


def _has_own_pods(facts: FactSet, service: Service) -> bool:
    """Return whether a Service's application runs: a pod shares its label, or a pod's workload has its name."""
    labels = {(key, value) for key, value in (*service.labels, *service.selector) if key in _APPLICATION_LABELS}
    if any((service.namespace, label) in _find_running_labels(facts) for label in labels):
        return True
    own: list[Pod] = []
    for kind in ("Deployment", "StatefulSet", "DaemonSet", "Rollout"):
        own += index_pods(facts).get((kind, service.namespace, service.name), ())
    return any(pod.phase == "Running" for pod in own)


@once
def _find_running_labels(facts: FactSet) -> set[tuple[str, tuple[str, str]]]:
    """Return the labels of the running pods, each with its namespace."""
    running = (pod for pod in seen(facts.pods) if pod.phase == "Running")
    return {(pod.namespace, label) for pod in running if pod.rules for label in pod.rules.labels}


def find_route_gap(facts: FactSet, namespace: str, ways: Sequence[Way]) -> Missing | None:
    """Return why an application with these ways in may have a dead end that wasn't seen."""
    gap = find_gap(facts.services, *_list_incomplete_routes(facts), namespace=namespace, tolerate=NEWER_KINDS)
    if not gap and any(way.through for way in ways):
        return find_gap(facts.pods, namespace=namespace, tolerate=NEWER_KINDS)
    return gap


@once
def _list_incomplete_routes(facts: FactSet) -> list[Reading[object]]:
    """Return the readings of routes that have a gap, without the custom kinds of which a dump shows no sign."""
    incomplete = []
    for reading in pick(facts, (*ROUTE_FIELDS, "traefik_services")):
        is_optional = reading is not facts.ingresses and facts.custom_resource_definitions.gap()
        gap = reading.gap()
        if gap and not (is_optional and gap.code == NOT_IN_DUMP):
            incomplete.append(reading)
    return incomplete


def _may_listen(pod: Pod, target: str) -> bool:
    """Return whether a pod may have a target port. Only a named one has to be declared."""
    return not target or target.isdigit() or pod.port_names is None or target in pod.port_names


def is_cut_off(ways: Sequence[Way]) -> bool:
    """Return whether there are ways in, and none of them reaches a pod."""
    has_fault = any(way.reason in DEAD_ENDS for way in ways)
    return has_fault and all(way.is_dead_end for way in ways if way.through)


def lacks_service(way: Way) -> bool:
    """Return whether a way in leads to a Service that doesn't exist."""
    return way.reason == NO_SERVICE
