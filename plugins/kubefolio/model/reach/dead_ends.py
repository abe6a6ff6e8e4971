"""Follow a route to its Services and their pods, whichever controller serves it."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from kubefolio.core.language import mark
from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend, Way
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import find_gap, pick
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.network import Service
from kubefolio.facts.workloads import Pod
from kubefolio.integrations.shared.backends import NO_PORT, NO_SERVICE, index_services, lacks_port
from kubefolio.integrations.shared.entrances import Attachment
from kubefolio.model.selection import index_selected

NO_POD = Missing(mark("its Service selects no pod"), "absent")
DEAD_ENDS = (NO_SERVICE, NO_PORT, NO_POD)


def find_dead_ends(
    facts: FactSet, attachment: Attachment, relays: Mapping[Backend, Sequence[Backend]]
) -> dict[Backend, Missing]:
    """Return the Services of a rule that no request gets through, each with the reason."""
    if not facts.deployments.was_asked:  # Git lacks what charts and operators create
        return {}
    ports = _index_ports(facts, attachment)
    reached = [backend for backend in attachment.rule.backends if backend in ports or backend in relays]
    for backend in reached:  # grows by the relays
        reached.extend(target for target in relays.get(backend, ()) if target not in reached)
    dead: dict[Backend, Missing] = {}
    for backend in reversed(reached):
        if targets := relays.get(backend):
            if dead.keys() >= set(targets):
                dead[backend] = dead[targets[0]]
        elif reason := _check_service(facts, backend, ports.get(backend, [""])):
            dead[backend] = reason
    return dead


def _index_ports(facts: FactSet, attachment: Attachment) -> dict[Backend, list[str]]:
    """Return the backends that are known to be Services, with the ports that `drop_wrong_ports` hasn't checked."""
    if not (attachment.route.rules or attachment.route.paths):  # the kinds of its backends weren't read
        return {backend: [""] for backend in attachment.rule.backends if backend in index_services(facts)}
    ports = {target.backend: [""] for target in attachment.rule.targets if target.port != "use-annotation"}
    for path in attachment.route.paths:
        for target in path.targets:
            ports.setdefault(target.backend, []).append(target.port)
    return ports


def _check_service(facts: FactSet, backend: Backend, ports: Sequence[str]) -> Missing | None:
    service = index_services(facts).get(backend)
    if service is None:
        may_exist = "@" in backend.service or facts.services.gap(backend.namespace)
        return None if may_exist else NO_SERVICE
    if all(lacks_port(service, port) for port in ports):
        return NO_PORT
    return NO_POD if backend in find_empty_services(facts) else None


@once
def find_empty_services(facts: FactSet) -> frozenset[Backend]:
    """Return the Services that select neither a pod nor a pod template. A workload may be scaled to zero on purpose."""
    pods = defaultdict[str, list[Pod]](list)
    for pod in seen(facts.pods):
        pods[pod.namespace].append(pod)
    empty = set()
    for service in _list_without_workload(facts):
        gap = find_gap(facts.pods, facts.deployments, facts.stateful_sets, namespace=service.namespace)
        if not gap and not any(_may_select(service, pod) for pod in pods[service.namespace]):
            empty.add(Backend(service.namespace, service.name))
    return frozenset(empty)


def _list_without_workload(facts: FactSet) -> Iterator[Service]:
    services = [service for service in seen(facts.services) if service.selector and service.type != "ExternalName"]
    workloads = (workload for workload in seen(*pick(facts, WORKLOAD_FIELDS)) if workload.kind != "Job")
    selected = index_selected(services, workloads)
    return (service for service in services if not selected[service.namespace, service.name])


def _may_select(service: Service, pod: Pod) -> bool:
    """Return whether a Service selects a pod, or the pod's labels weren't recorded."""
    return not pod.is_finished and (pod.rules is None or set(service.selector) <= set(pod.rules.labels))


def lacks_service(way: Way) -> bool:
    """Return whether a way in leads to a Service that doesn't exist."""
    return way.reason == NO_SERVICE
