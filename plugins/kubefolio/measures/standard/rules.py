"""The checks for applications. To add one, add its function, and its row to RULES."""

from collections.abc import Callable, Iterable, Mapping
from functools import cached_property, partial
from typing import Literal

from kubefolio.facts.base import Cause, Missing, attempt, need
from kubefolio.facts.cluster import Resources
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import ROUTE_FIELDS, check_read
from kubefolio.facts.network import Monitor, Route, Service
from kubefolio.facts.workloads import Container, Workload
from kubefolio.measures.standard.settings import Thresholds
from kubefolio.model.applications import Application
from kubefolio.model.security.monitors import find_missing_labels
from kubefolio.model.security.pod_groups import list_pod_groups
from kubefolio.model.security.workload_security import Protection
from kubefolio.model.system_namespaces import name_of_default_namespace
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark, tr, trn

Outcome = Literal["pass", "fail", "exempt", "unknown", "none"]
"""unknown: it needs something that wasn't read; none: there's nothing to check."""

LONG_RUNNING = frozenset({"Deployment", "StatefulSet", "DaemonSet", "Rollout"})
SYSTEM = frozenset({"default", "kube-public", "kube-node-lease"})
"""Namespaces for no application in particular."""
ENTRANCES = frozenset({"Gateway", "GatewayClass", "IngressClass"})
"""An application with such an object is a way into the cluster."""
ENCRYPTED = frozenset({"HTTPS", "TLS"})
UNENFORCED = Missing("the policies are written, but nothing was seen that enforces them", "undecidable")
NO_WORKLOAD = mark("it runs no workload")
NO_SERVICE = mark("it runs nothing all the time")


@frozen
class Finding:
    outcome: Outcome
    detail: str = ""
    """Which workloads fail, why it's unknown, or the reason for the exemption."""
    cause: Cause | None = None


PASS = Finding("pass")


@frozen
class Context:
    facts: FactSet
    protection: Protection
    tenants: Mapping[str, frozenset[str]]
    """Applications by namespace."""

    @cached_property
    def first_tenants(self) -> Mapping[str, frozenset[str]]:
        """The first four of each namespace by name: enough to show three besides any one."""
        return {namespace: frozenset(sorted(names)[:4]) for namespace, names in self.tenants.items()}

    @cached_property
    def listeners(self) -> Mapping[str, tuple[str, ...]]:
        """Protocols of each Gateway's listeners, by `namespace/name`."""
        gateways = self.facts.gateways.if_installed
        return {
            f"{gateway.namespace}/{gateway.name}": tuple(str(listener.protocol) for listener in gateway.listeners)
            for gateway in gateways
        }


@frozen
class Subject:
    """An application that's being checked."""

    application: Application
    context: Context
    thresholds: Thresholds

    @cached_property
    def workloads(self) -> tuple[Workload, ...]:
        """Return its workloads, and the pods that operators run for it."""
        return list_pod_groups(self.context.facts, self.application.workloads, self.application.pods)

    @property
    def long_running(self) -> tuple[Workload, ...]:
        """Return what runs all the time, and isn't scaled to zero."""
        workloads = self.application.workloads
        return tuple(workload for workload in workloads if workload.kind in LONG_RUNNING and workload.desired)


@frozen
class Rule:
    """A check with its texts."""

    id: str
    title: str
    why: str
    checked: str
    """What exactly is checked."""
    fix: str
    """How to pass it."""
    check: Callable[[Subject], Finding]
    """Raises NotReadError if it needs something that wasn't read."""
    thresholds: frozenset[str] = frozenset()
    """Thresholds that it uses."""


def judge(failing: Iterable[str], looked_at: Iterable[object], nothing: str) -> Finding:
    """Return the result: `none` if there's nothing to check, else whether something fails."""
    if not tuple(looked_at):
        return Finding("none", nothing)
    offenders = sorted(set(failing))
    return Finding("fail", ", ".join(offenders)) if offenders else PASS


def _judge_containers(subject: Subject, is_good: Callable[[Workload, Container], bool]) -> Finding:
    failing = [
        workload.name
        for workload in subject.workloads
        if not all(is_good(workload, container) for container in workload.all_containers)
    ]
    return judge(failing, subject.workloads, NO_WORKLOAD)


def check_own_namespace(subject: Subject) -> Finding:
    places = {str(workload.namespace) for workload in subject.workloads}
    shared = [
        tr("{namespace} (with {names})", namespace=namespace, names=names)
        for namespace in sorted(places)
        if (names := _name_neighbours(subject, namespace))
    ]
    for_nobody = places & {*SYSTEM, name_of_default_namespace(subject.context.facts)}
    system = [tr("{namespace} isn't part of an application", namespace=namespace) for namespace in sorted(for_nobody)]
    return judge([*shared, *system], places, NO_WORKLOAD)


def _name_neighbours(subject: Subject, namespace: str) -> str:
    """Return the other applications in a namespace, which may have thousands."""
    own = subject.application.name
    tenants = subject.context.tenants.get(namespace, frozenset())
    first = subject.context.first_tenants.get(namespace, frozenset())
    return _shorten(first - {own}, total=len(tenants) - (own in tenants))


def _shorten(names: Iterable[str], total: int = 0) -> str:
    """Return up to three names, and how many more there are; of a `total`, if these are only the first."""
    distinct = sorted(set(names))
    rest = (total or len(distinct)) - 3
    shown = ", ".join(distinct[:3])
    return tr("{names} and {count} more", names=shown, count=rest) if rest > 0 else shown


def check_service_account(subject: Subject) -> Finding:
    default = name_of_default_namespace(subject.context.facts)
    shared = (workload for workload in subject.workloads if workload.service_account in ("", default))
    failing = (str(workload.name) for workload in shared if subject.context.protection.mounts_token(workload))
    return judge(failing, subject.workloads, NO_WORKLOAD)


def check_network_policy(subject: Subject) -> Finding:
    isolations = [
        (str(workload.name), subject.context.protection.isolation(workload, direction))
        for workload in subject.workloads
        for direction in subject.thresholds.directions or ("Ingress",)
    ]
    if isolations and all(isolation.is_closed and not isolation.enforced for _, isolation in isolations):
        if isolations[0][1].enforced is None:
            return Finding("unknown", UNENFORCED.missing, UNENFORCED.cause)
        return Finding("fail", tr("nothing in this cluster enforces network policies"))
    failing = []
    for name, isolation in isolations:
        if isolation.is_open_to_mesh:
            failing.append(tr("{name} (port 15008 admits the whole mesh)", name=name))
        elif not isolation.is_closed:
            failing.append(name)
    return judge(failing, subject.workloads, NO_WORKLOAD)


def check_disruption_budget(subject: Subject) -> Finding:
    least = subject.thresholds.min_replicas or 2
    several = [
        workload for workload in subject.long_running if workload.kind != "DaemonSet" and workload.desired >= least
    ]
    failing = (str(workload.name) for workload in several if not subject.context.protection.budgets(workload))
    nothing = trn(
        "none of its workloads has {count} replica or more", "none of its workloads has {count} replicas or more", least
    )
    return judge(failing, several, nothing)


def _check_amounts(subject: Subject, usual: set[str], kind: Literal["requests", "limits"]) -> Finding:
    """Check the requests or limits of each container, or the defaults of its LimitRange."""
    wanted = set[str](subject.thresholds.resources or usual)

    def is_good(workload: Workload, container: Container) -> bool:
        lacking = wanted - _stated(getattr(container, kind)) - _stated(container.limits)
        for amounts in (getattr(workload, f"pod_{kind}"), workload.pod_limits):
            if isinstance(amounts, Resources):
                lacking -= _stated(amounts)
        return not lacking or lacking <= subject.context.protection.defaults(workload.namespace, kind)

    return _judge_containers(subject, is_good)


def _stated(amounts: Resources) -> set[str]:
    names = {"cpu_cores": "cpu", "memory_bytes": "memory", "ephemeral_storage_bytes": "ephemeral-storage"}
    return {name for field, name in names.items() if not isinstance(getattr(amounts, field), Missing)}


def check_quota(subject: Subject) -> Finding:
    places = {str(workload.namespace) for workload in subject.workloads}
    failing = (place for place in places if not subject.context.protection.has_quota(place))
    return judge(failing, places, NO_WORKLOAD)


def check_probes(subject: Subject) -> Finding:
    wanted = subject.thresholds.probes or ("readiness", "liveness")
    failing = (
        str(workload.name)
        for workload in subject.long_running
        if not all(any(getattr(container, f"{probe}_probe") for container in workload.containers) for probe in wanted)
    )
    return judge(failing, subject.long_running, NO_SERVICE)


def check_route(subject: Subject) -> Finding:
    facts = subject.context.facts
    check_read(facts.services, facts.gateways)
    for field in ROUTE_FIELDS:
        _ = getattr(facts, field).if_recorded
    own = subject.application.gitops
    if own and ENTRANCES & {str(resource.kind) for resource in own.objects} and not subject.application.routes:
        return Finding("none", mark("it is itself a way into the cluster"))
    with_ports = filter(_has_own_port, subject.application.exposed)
    exposed = [f"Service {service.name} ({service.type})" for service in with_ports]
    attached = filter(_is_attached, subject.application.routes)
    routes = {f"{route.kind} {route.name}": _is_encrypted(subject, route) for route in attached}
    if subject.thresholds.tls is False:
        routes = dict.fromkeys(routes, True)
    plain = [tr("{name} without TLS", name=name) for name, encrypted in routes.items() if encrypted is False]
    for encrypted in routes.values() if not exposed and not plain else ():
        need(encrypted)
    return judge([*exposed, *plain], (*routes, *exposed), mark("it has no route, load balancer or node port"))


def _has_own_port(service: Service) -> bool:
    return not service.ways or any(way.through == "service" for way in service.ways)


def _is_attached(route: Route) -> bool:
    """Return whether a route serves requests; one without a backend on a plain listener only redirects them."""
    if route.kind == "HTTPRoute" and not route.backends and {way.tls for way in route.ways} == {False}:
        return False
    return not route.ways or any(way.through for way in route.ways)


def _is_encrypted(subject: Subject, route: Route) -> bool | Missing:
    """Return whether a route uses TLS, or the listeners of its Gateway do."""
    by_way = {way.tls for way in route.ways if way.through}
    if route.tls or True in by_way:
        return True
    if by_way == {False} or (route.kind == "Ingress" and not by_way):
        return False
    if route.kind.startswith("Ingress"):
        return Missing("its controller may add TLS by settings that aren't read", "undecidable")
    listeners = subject.context.listeners
    near = [protocol for parent in route.parents for protocol in listeners.get(str(parent), ())]
    return bool(ENCRYPTED & {*near}) if near else Missing("the gateway that its route names is not there", "absent")


def check_metrics(subject: Subject) -> Finding:
    services = subject.long_running
    answers = [attempt(partial(subject.context.protection.is_scraped, service)) for service in services]
    if True in answers:
        return PASS
    for is_scraped in answers:
        need(is_scraped)
    ignored = [monitor for service in services for monitor in subject.context.protection.monitors(service)]
    failing = [_describe_ignored(monitor, subject.context.facts) for monitor in ignored]
    return judge(failing or [_shorten(str(service.name) for service in services)], services, NO_SERVICE)


def _describe_ignored(monitor: Monitor, facts: FactSet) -> str:
    name = f"{monitor.kind} {monitor.name}"
    if labels := find_missing_labels(monitor, facts):
        return tr("{name} (Prometheus only selects it with {labels})", name=name, labels=", ".join(labels))
    return tr("{name} (no Prometheus selects it)", name=name)


def check_host(subject: Subject) -> Finding:
    """Check the baseline Pod Security Standard."""
    return _judge_fields(subject, lambda workload: workload.host_access)


def check_non_root(subject: Subject) -> Finding:
    """Check the two controls of the restricted Pod Security Standard that are about the user."""
    return _judge_fields(subject, lambda workload: workload.root_access)


def _judge_fields(subject: Subject, find: Callable[[Workload], Iterable[str] | Missing]) -> Finding:
    failing = []
    for workload in subject.workloads:
        fields = ", ".join(need(find(workload)))
        if fields:
            failing.append(f"{workload.name} ({fields})")
    return judge(failing, subject.workloads, NO_WORKLOAD)


RULES: tuple[Rule, ...] = (
    Rule(
        id="own-namespace",
        title="Own namespace",
        why="Applications in one namespace share its quotas, policies and permissions, and are deleted with it.",
        checked="The application has its namespaces to itself, and doesn't run in default, kube-public or "
        "kube-node-lease.",
        fix="Give it a destination namespace of its own. Its volume claims won't move with it, so save their data "
        "first. If sharing is intended, as in kube-system or a monitoring stack, exempt it and say why.",
        check=check_own_namespace,
    ),
    Rule(
        id="service-account",
        title="Own service account",
        why="If you give the default service account a permission, every pod that uses it gets it too.",
        checked="No workload mounts the token of the default service account.",
        fix="If a workload never calls the API server, set automountServiceAccountToken: false. Otherwise, create a "
        "ServiceAccount with the permissions that it needs, and set the pod's serviceAccountName.",
        check=check_service_account,
    ),
    Rule(
        id="network-policy",
        title="Default-deny network policy",
        why="Without a policy, an attacker in one pod can connect to every other pod.",
        checked="A Kubernetes or Cilium policy denies ingress to each workload by default, and no policy allows all "
        "ingress. The cluster must enforce policies. Pods on the host network fail, because policies don't "
        "apply to them.",
        fix="Use a network plugin that enforces policies. Add a policy for each connection that you allow. Then deny "
        "the rest with podSelector: {} and policyTypes: [Ingress]. Avoid empty rules (- {}), which allow "
        "everything.",
        check=check_network_policy,
        thresholds=frozenset({"directions"}),
    ),
    Rule(
        id="disruption-budget",
        title="Disruption budget",
        why="Draining a node evicts its pods. With a budget, Kubernetes first waits until enough replicas run "
        "elsewhere.",
        checked="A PodDisruptionBudget selects each Deployment, StatefulSet and Rollout with two or more replicas. "
        "A budget can't protect a single replica; it would only block the drain.",
        fix="Add a PodDisruptionBudget with the workload's selector and maxUnavailable: 1. If only one node can run "
        "its pods, exempt it instead: the budget would block the drain.",
        check=check_disruption_budget,
        thresholds=frozenset({"min_replicas"}),
    ),
    Rule(
        id="requests",
        title="Resource requests",
        why="A pod without requests can be scheduled on a full node, and it's the first to be evicted.",
        checked="Each container and init container requests CPU and memory. Limits, pod-level resources and the "
        "defaults of a LimitRange count too.",
        fix="Set resources.requests for each container. Start with what it used over the last week.",
        check=lambda subject: _check_amounts(subject, {"cpu", "memory"}, "requests"),
        thresholds=frozenset({"resources"}),
    ),
    Rule(
        id="limits",
        title="Memory limits",
        why="A container without a memory limit can use up its node's memory. CPU needs no limit, because requests "
        "share it fairly.",
        checked="Each container and init container has a memory limit: its own, its pod's or that of a LimitRange.",
        fix="Set resources.limits.memory for each container.",
        check=lambda subject: _check_amounts(subject, {"memory"}, "limits"),
        thresholds=frozenset({"resources"}),
    ),
    Rule(
        id="quota",
        title="Resource quota",
        why="A quota keeps one namespace from using up the cluster, for example when a controller creates pods in a "
        "loop.",
        checked="Every namespace that the application runs in has a ResourceQuota.",
        fix="Add a ResourceQuota to the namespace, with some room above its requests. Set requests for every "
        "container first: a quota on CPU or memory rejects pods without them.",
        check=check_quota,
    ),
    Rule(
        id="probes",
        title="Health probes",
        why="Without a readiness probe, traffic reaches pods that can't answer yet. Without a liveness probe, a pod "
        "that hangs isn't restarted.",
        checked="Each Deployment, StatefulSet, DaemonSet and Rollout has a container with a readiness probe and one "
        "with a liveness probe. Workloads that are scaled to zero are left out.",
        fix="Add readinessProbe and livenessProbe to the container that serves. The liveness probe should check the "
        "process itself, not what it depends on.",
        check=check_probes,
        thresholds=frozenset({"probes"}),
    ),
    Rule(
        id="route",
        title="Exposed through a route",
        why="A gateway or Ingress controller handles host names, certificates and filters. A NodePort or a "
        "separate load balancer bypasses it.",
        checked="All its Ingresses and routes use TLS, and it has no Service of type NodePort or LoadBalancer. TLS at "
        "the gateway is enough. The check ignores redirects, rejected routes, host ports, and the gateways "
        "and Ingress controllers themselves.",
        fix="Change the Service to ClusterIP, and add an Ingress with TLS, or an HTTPRoute to an HTTPS listener. "
        "If it doesn't serve HTTP, as with DNS or a game server, exempt it and say why.",
        check=check_route,
        thresholds=frozenset({"tls"}),
    ),
    Rule(
        id="metrics",
        title="Metrics",
        why="Without metrics, you can't get alerts, or find out when a problem began.",
        checked="Prometheus selects a ServiceMonitor or PodMonitor for one of its long-running workloads. The "
        "annotation prometheus.io/scrape counts too, unless the Prometheus operator would ignore it.",
        fix="With the Prometheus operator, add a ServiceMonitor or PodMonitor for the port that serves metrics. "
        "If the application has no metrics, add an exporter or exempt it.",
        check=check_metrics,
    ),
    Rule(
        id="non-root",
        title="Runs as non-root",
        why="If a process that runs as root escapes its container, it's root on the node.",
        checked="Each container or its pod sets runAsNonRoot: true, and none sets runAsUser: 0, as the restricted "
        "Pod Security Standard requires. A user ID alone doesn't count. A pod with hostUsers: false passes.",
        fix="Set securityContext.runAsNonRoot: true for the pod. "
        "If the image's user is root or isn't a number, set runAsUser too. If the image needs root, exempt it.",
        check=check_non_root,
    ),
    Rule(
        id="read-only-root",
        title="Read-only root filesystem",
        why="Attackers can't change the program, and it can't write data where it would be lost.",
        checked="Each container and init container sets readOnlyRootFilesystem: true.",
        fix="Set securityContext.readOnlyRootFilesystem: true, and mount an emptyDir for temporary files. "
        "Data that has to last needs a persistent volume.",
        check=lambda subject: _judge_containers(subject, lambda _, container: container.read_only_root),
    ),
    Rule(
        id="no-host-access",
        title="No host access",
        why="A container that's privileged, or that shares the host's network or processes, can take over the node.",
        checked="Each workload meets the baseline Pod Security Standard: no privileged containers, host namespaces, "
        "hostPath volumes, host ports, extra capabilities, unsafe sysctls or unconfined profiles.",
        fix="Remove the fields that the check names. If the application needs them, as network and storage "
        "drivers do, exempt it and say why.",
        check=check_host,
    ),
)
"""In the order of the table."""

KNOWN = {rule.id: rule.thresholds for rule in RULES}
"""Each check with its thresholds."""
