"""Measures of nodes, workloads, network and storage."""

from collections import Counter
from collections.abc import Callable, Iterable
from operator import attrgetter

from kubefolio.facts.base import Missing, NotReadError, need
from kubefolio.facts.cluster import Node, PodUsage
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import permitted
from kubefolio.facts.image import parse_image
from kubefolio.facts.merge import known_routes, seen
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.measures.base import Measure, Unit, Value, share
from kubefolio.model.applications import Application
from kubefolio.model.data.shares import SizeCounter
from kubefolio.model.etcd import find_etcd_members
from kubefolio.model.platform import platform
from kubefolio.model.software import software_catalogue
from kubefolio.model.status.workload_health import list_nodes_down
from kubefolio.model.system_namespaces import name_of_system_namespace
from kubefolio.model.usage.nodes import add_up_sizes
from kubefolio.support.arithmetic import exact_sum

FINISHED = frozenset({"Succeeded", "Failed"})
"""These pods don't use resources any more."""


def distinct(values: Iterable[str]) -> Value:
    """Return the distinct values, most frequent first, with their number if they differ."""
    counts = sorted(Counter(value for value in values if value).items(), key=lambda item: (-item[1], item[0]))
    if not counts:
        return Missing("no node reports it", "not-reported")
    return counts[0][0] if len(counts) == 1 else ", ".join(f"{value} ({number})" for value, number in counts)


def _etcd_members(facts: FactSet) -> list[bool]:
    """Return whether each etcd member is healthy, by its pod or its node."""
    members = list(find_etcd_members(facts).values())
    if not members:
        raise NotReadError(
            Missing("neither pods of etcd nor nodes with its role are visible: it may be elsewhere", "undecidable")
        )
    return members


def _control_plane(facts: FactSet) -> Value:
    nodes = facts.nodes.known
    if platform(facts).is_managed:
        return Missing("the provider runs the control plane", "undecidable")
    return sum(node.is_control_plane for node in nodes)


def _version(facts: FactSet) -> Value:
    versions = facts.version.known
    return str(versions[0].git_version) if versions else Missing("the API server does not say", "not-reported")


def _talos(facts: FactSet) -> Value:
    nodes = facts.nodes.known
    versions = [system.version for system in platform(facts).systems if "Talos" in system.name]
    return f"v{versions[0]}" if nodes and versions else Missing("no node runs Talos", "absent")


def _controller(id_: str, name: str) -> Measure:
    """Return the version of a GitOps controller; the images of Flux have other versions than Flux itself."""

    def version(facts: FactSet) -> Value:
        known = software_catalogue(facts)
        images = (
            (deployment, container.image)
            for deployment in facts.deployments.known
            for container in deployment.containers
        )
        controllers = [
            (deployment, image) for deployment, image in images if (it := known.of_image(image)) and it.id == id_
        ]
        tags = [
            deployment.tracking.version if id_ == "flux" else parse_image(image).tag
            for deployment, image in controllers
        ]
        return distinct(tags) if controllers else Missing("it wasn't found", "absent")

    definition = f"The version of {name} that runs in the cluster."
    return Measure(f"{id_.replace('-', '')}.version", f"{name} version", definition, version, "text")


def _age(facts: FactSet) -> Value:
    now = facts.observed_at
    born = [
        namespace.created_at
        for namespace in facts.namespaces.known
        if namespace.name == name_of_system_namespace(facts)
    ]
    ages_in_days = [(now - created_at).total_seconds() / 86400 for created_at in born if created_at and now]
    return ages_in_days[0] if ages_in_days else Missing("the namespace kube-system doesn't say", "not-reported")


def _node_text(name: str, title: str, what: str, field: str) -> Measure:
    definition = f"{what} of the nodes."
    return Measure(
        f"nodes.{name}", title, definition, lambda f: distinct(getattr(node, field) for node in f.nodes.known), "text"
    )


NODES = (
    Measure(
        "cluster.version",
        "Kubernetes version",
        "The version that the API server reports about itself.",
        _version,
        "text",
    ),
    Measure("cluster.age", "Cluster age", "Time since the namespace kube-system was created.", _age, "days"),
    Measure("talos.version", "Talos version", "The version of Talos that the nodes report.", _talos, "text"),
    _controller("argo-cd", "Argo CD"),
    _controller("flux", "Flux"),
    Measure("nodes.total", "Nodes", "All Node objects.", lambda f: len(f.nodes.known), adds_up=True),
    Measure(
        "nodes.ready",
        "Nodes ready",
        "Nodes whose Ready condition is True, cordoned ones included.",
        lambda facts: sum(node.ready is True for node in facts.nodes.known),
        adds_up=True,
    ),
    Measure(
        "nodes.control_plane",
        "Control-plane nodes",
        "Nodes with the label node-role.kubernetes.io/control-plane (or its former name, master).",
        _control_plane,
        adds_up=True,
    ),
    Measure(
        "nodes.workers",
        "Worker nodes",
        "Nodes that are not control-plane nodes.",
        lambda facts: sum(not node.is_control_plane for node in facts.nodes.known),
        adds_up=True,
    ),
    _node_text("os", "Operating system", "Operating system images", "os_image"),
    _node_text("kernel", "Kernel", "Kernel versions", "kernel_version"),
    _node_text("kubelet", "Kubelet", "Kubelet versions", "kubelet_version"),
    _node_text("container_runtime", "Container runtime", "Container runtimes", "container_runtime"),
    Measure(
        "etcd.members",
        "etcd members",
        "Pods labelled component=etcd in kube-system. Without them, nodes with the role etcd (k3s, RKE2) or Talos's "
        "control-plane nodes. An external etcd isn't visible.",
        lambda facts: len(_etcd_members(facts)),
    ),
    Measure(
        "etcd.failures_tolerated",
        "Control-plane failures tolerated",
        "How many more etcd members can fail before etcd loses its quorum.",
        lambda facts: max(sum(members := _etcd_members(facts)) - len(members) // 2 - 1, 0),
    ),
)


def _list_pods(facts: FactSet, application: Application) -> tuple[Pod, ...]:
    """Return all pods of an application, or raise NotReadError."""
    if not (facts.pods.known and application.is_local):
        raise NotReadError(Missing("it doesn't run in the cluster that was read", "undecidable"))
    return (*application.pods, *application.finished_pods)


def _list_real_nodes(facts: FactSet) -> list[Node]:
    """Return the nodes that aren't virtual, or raise NotReadError if all are."""
    nodes = [node for node in facts.nodes.known if not node.is_virtual]
    if facts.nodes.known and not nodes:
        raise NotReadError(Missing("all nodes are virtual", "undecidable"))
    return nodes


def _capacity(resource: str, title: str, unit: Unit) -> tuple[Measure, ...]:
    suffix = f"{resource}_{unit}"
    request: Callable[[Pod], float] = attrgetter(f"{resource}_request_{unit}")

    def of_nodes(field: str) -> Callable[[FactSet], float]:
        read: Callable[[Node], float | Missing] = attrgetter(f"{field}.{suffix}")
        return lambda facts: add_up_sizes(
            (need(read(node)), node.is_container) for node in _list_real_nodes(facts) if node.adds_capacity
        )

    def requested(facts: FactSet) -> float:
        left_out = {"", *(node.name for node in seen(facts.nodes) if not node.adds_capacity)}
        pods = (pod for pod in facts.pods.known if pod.node not in left_out and pod.phase not in FINISHED)
        return exact_sum(map(request, pods))

    def used(facts: FactSet) -> float:
        by_node: dict[str, float | Missing] = {usage.name: getattr(usage, suffix) for usage in facts.node_usage.known}
        if not by_node:
            raise NotReadError(Missing("metrics-server has measured no node yet", "not-reported"))
        nodes = _list_real_nodes(facts)
        if any(node.name not in by_node or node.is_down for node in nodes):
            raise NotReadError(Missing("metrics-server has not measured every node", "not-reported"))
        return exact_sum(need(by_node[node.name]) for node in nodes)

    def used_by(facts: FactSet, application: Application) -> float:
        read: Callable[[PodUsage], float] = attrgetter(suffix)
        by_pod = {(usage.namespace, usage.name): read(usage) for usage in facts.pod_usage.known}
        running = [(pod.namespace, pod.name) for pod in _list_pods(facts, application) if pod.phase == "Running"]
        if any(pod not in by_pod for pod in running):
            raise NotReadError(Missing("metrics-server has not measured every pod", "not-reported"))
        return exact_sum(by_pod[pod] for pod in running)

    capacity = of_nodes("capacity")
    allocatable = of_nodes("allocatable")
    noun = title if title.isupper() else title.lower()
    shared = "Nodes that are containers share their host, which counts once."
    threads = " Hardware threads, not physical cores." if resource == "cpu" else ""
    return (
        Measure(
            f"{resource}.capacity",
            f"{title} capacity",
            f"Sum of status.capacity.{resource} over the nodes that are ready and not virtual. {shared}{threads}",
            capacity,
            unit,
            adds_up=True,
        ),
        Measure(
            f"{resource}.allocatable",
            f"{title} allocatable",
            f"Sum of status.allocatable.{resource} over the nodes that are ready and not virtual: what pods may "
            f"request. {shared}",
            allocatable,
            unit,
            adds_up=True,
        ),
        Measure(
            f"{resource}.requested",
            f"{title} requested",
            f"Sum of the {resource} requests of the unfinished pods on nodes that are ready and not virtual, as the "
            "scheduler counts them.",
            requested,
            unit,
            adds_up=True,
        ),
        Measure(
            f"{resource}.requested_share",
            f"{title} requested of allocatable",
            f"The share of the nodes' allocatable {noun} that pods request.",
            lambda facts: share(requested(facts), allocatable(facts)),
            "ratio",
        ),
        Measure(
            f"{resource}.used",
            f"{title} used now",
            f"{title} that all nodes, or one application's pods, use now, from metrics-server.",
            used,
            unit,
            adds_up=True,
            per_application=used_by,
        ),
    )


def _running(facts: FactSet) -> tuple[Workload, ...]:
    built_in = (*facts.deployments.known, *facts.stateful_sets.known, *facts.daemon_sets.known)
    return (*built_in, *permitted(facts.rollouts))


def _total(id_: str, title: str, field: str, definition: str = "") -> Measure:
    definition = definition or f"All {title.removesuffix('s')} objects."
    return Measure(id_, title, definition, lambda facts: len(getattr(facts, field).known), adds_up=True)


def _pods(phase: str) -> Measure:
    is_running = phase == "Running"

    def count(facts: FactSet, pods: Iterable[Pod]) -> int:
        # A pod on a dead node keeps its phase beside its replacement, so an outage would raise the count.
        down = list_nodes_down(facts) if is_running else frozenset()
        return sum(pod.phase == phase and pod.node not in down for pod in pods)

    return Measure(
        f"pods.{phase.lower()}",
        f"Pods {phase.lower()}",
        "Pods whose phase is Running, unless their node is down." if is_running else f"Pods whose phase is {phase}.",
        lambda facts: count(facts, facts.pods.known),
        adds_up=True,
        per_application=lambda facts, application: count(facts, _list_pods(facts, application)),
    )


WORKLOADS = (
    _total(
        "namespaces.total", "Namespaces", "namespaces", "All Namespace objects, those of Kubernetes itself included."
    ),
    Measure(
        "workloads.total",
        "Workloads",
        "Deployments, StatefulSets, DaemonSets and Rollouts; Jobs and CronJobs are not counted.",
        lambda facts: len(_running(facts)),
        adds_up=True,
    ),
    Measure(
        "workloads.available",
        "Workloads available",
        "Deployments, StatefulSets, DaemonSets and Rollouts with as many ready pods as they want.",
        lambda facts: sum(workload.ready >= workload.desired for workload in _running(facts)),
        adds_up=True,
    ),
    _total("workloads.deployments", "Deployments", "deployments"),
    _total("workloads.stateful_sets", "StatefulSets", "stateful_sets"),
    _total("workloads.daemon_sets", "DaemonSets", "daemon_sets"),
    _total("workloads.cron_jobs", "CronJobs", "cron_jobs"),
    _total("pods.total", "Pods", "pods", "All Pod objects, in any phase."),
    *map(_pods, ("Running", "Pending", "Failed")),
    Measure(
        "pods.restarts",
        "Container restarts",
        "Restarts of the pods that exist now, as kubectl counts them; deleted pods don't count.",
        lambda facts: sum(pod.restarts for pod in facts.pods.known),
        adds_up=True,
        per_application=lambda facts, application: sum(pod.restarts for pod in _list_pods(facts, application)),
    ),
    Measure(
        "crds.total",
        "Custom resource definitions",
        "All CustomResourceDefinition objects.",
        lambda facts: len(facts.custom_resource_definitions.known),
    ),
)


def _add_requested_storage(facts: FactSet) -> int:
    counter = SizeCounter(facts)
    return sum(need(counter.count(claim, claim.requested_bytes)) for claim in facts.volume_claims.known)


NETWORK_AND_STORAGE = (
    _total("services.total", "Services", "services"),
    Measure(
        "routes.total",
        "Routes",
        "Ingresses, and the routes of the Gateway API, Traefik, Istio and OpenShift.",
        lambda facts: len(known_routes(facts)),
        adds_up=True,
    ),
    Measure(
        "routes.hosts",
        "Host names",
        "Distinct host names that routes answer to; a route for any host adds none.",
        lambda facts: len({host for route in known_routes(facts) for host in route.hosts}),
    ),
    _total(
        "network_policies.total",
        "Network policies",
        "network_policies",
        "All NetworkPolicy objects; Cilium's own kinds are not counted.",
    ),
    Measure(
        "network_policies.namespaces",
        "Namespaces with a network policy",
        "Namespaces that hold at least one NetworkPolicy object.",
        lambda facts: len({policy.namespace for policy in facts.network_policies.known}),
    ),
    _total("storage.claims", "Volume claims", "volume_claims", "All PersistentVolumeClaim objects."),
    Measure(
        "storage.bound",
        "Volume claims bound",
        "PersistentVolumeClaims whose phase is Bound.",
        lambda facts: sum(claim.phase == "Bound" for claim in facts.volume_claims.known),
        adds_up=True,
    ),
    Measure(
        "storage.requested",
        "Storage requested",
        "Sum of what all PersistentVolumeClaims request, without replicas. Shared storage counts once.",
        _add_requested_storage,
        "bytes",
        adds_up=True,
    ),
)

MEASURES = (
    *NODES,
    *_capacity("cpu", "CPU", "cores"),
    *_capacity("memory", "Memory", "bytes"),
    *WORKLOADS,
    *NETWORK_AND_STORAGE,
)
