"""What created an object that no GitOps controller manages: an operator, the distribution, or a person."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Literal

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import pick
from kubefolio.facts.image import parse_image
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.workloads import Tracked, Workload
from kubefolio.integrations.shared.maker_labels import ADD_ON, DISTRIBUTION
from kubefolio.integrations.shared.recogniser import Recogniser
from kubefolio.model.platform import platform

Maker = Literal["operator", "distribution", "person", "unknown"]

_INSTALLERS = re.compile(
    r"\b(helm|helmfile|tiller|kustomize|kubectl|argo-?cd|flux(cd)?|terraform|terragrunt|(open)?tofu|pulumi|ansible"
    r"|skaffold|tanka|timoni|tilt|manual(ly)?)\b(?!.*operator)",
    re.IGNORECASE,
)
"""Names of tools that people deploy with. In a `managed-by` label, these don't mean that an operator is at work."""
_CREATING_COMMANDS = ("kubectl", "kubectl-client-side-apply", "kubectl-create", "kubectl-replace", "oc")
_SERVERS_FOLDER = "deploy@"
"""The field manager of k3s and RKE2 for the files in their folder of manifests."""
_CONTROLLER = re.compile("operator|controller|manager")
_ADD_ONS = frozenset({"coredns", "kube-dns", "kube-proxy", "konnectivity-agent"})
"""Names of add-ons that most distributions put into kube-system without an identifying label."""
_OWN_ADD_ONS = {
    "Talos Linux": "kube-system/kube-flannel|default/talos",
    "k3s": "kube-system/(local-path-provisioner|helm-install-(traefik|traefik-crd|gateway-api-crd))",
    "RKE2": "kube-system/(helm-install-)?rke2-.*|(kube-system|kube-public|default)/default-network-.*policy",
    "kind": "kube-system/kindnet|local-path-storage/local-path-provisioner",
    "MicroK8s": "kube-system/calico-.*",
    "Amazon EKS": "kube-system/(aws-node|eks-.*)",
}
"""For each distribution, a pattern for the `namespace/name` of further objects that come with it."""
_MARKED_ADD_ONS = {
    "k3s": "kube-system/metrics-server",
    "k0s": "kube-system/(kube-router|calico-.*|metrics-server)|k0s-system/.*",
    "Google Kubernetes Engine": "kube-system/.*",
    "Azure Kubernetes Service": "kube-system/.*",
}
"""For each distribution, the `namespace/name` of objects that come with it if they're labelled as add-ons."""
_OWN_NAMESPACES = {
    "Google Kubernetes Engine": "(gke-managed-.*|(gke-)?gmp-system)/.*",
    "OpenShift": "openshift(-.*)?/.*|default/openshift",
}
"""For each distribution, the `namespace/name` of objects that come with it unless kubectl created them."""
_OWN_RELEASES = {"RKE2": "kube-system/rke2-.*"}
"""The Helm releases of a distribution."""


def judge_maker(facts: FactSet, item: Tracked) -> Maker:
    """Return what created an object, by its owner, its labels and its last field manager. A namespace isn't enough."""
    marks = item.tracking
    manager = item.last_change.manager if isinstance(item, Workload) and item.last_change else ""
    is_applied = manager in _CREATING_COMMANDS
    if _comes_with_distribution(facts, item, is_applied=is_applied):
        return "distribution"
    is_hook = isinstance(item, Workload) and item.kind == "Job" and manager == "helm-controller"  # Flux marks none
    is_marked_by_operator = _name_marking_operator(item) and not is_applied
    if item.owner or is_hook or is_marked_by_operator:
        return "operator"
    if marks.flux_resource_set:  # a chart or another ResourceSet from Git may have made that one
        return "unknown"
    is_from_installer = marks.helm_release or manager.startswith(_SERVERS_FOLDER)
    if is_applied or is_from_installer or _INSTALLERS.search(marks.managed_by):
        return "person"
    if _index_operators(facts).has_maker_of(item):
        return "operator"
    is_of_controller = _CONTROLLER.search(manager) and not _INSTALLERS.search(manager)
    return "unknown" if marks.managed_by or marks.made_by or is_of_controller else "person"


def find_operator(facts: FactSet, item: Tracked) -> Workload | None:
    """Return the operator that created an object, if the object's labels name a workload in the same namespace."""
    operators = _index_operators(facts)
    if operator := operators.find(item):
        return operator
    neighbours = operators.by_namespace[item.namespace] if _name_marking_operator(item) else ()
    known = _MARKING.find(facts) if neighbours else ()
    return next((each for each in neighbours if (each.kind, each.namespace, each.name) in known), None)


def _list_marking_operators(facts: FactSet) -> Iterator[tuple[str, str, str]]:
    for workload in seen(*pick(facts, WORKLOAD_FIELDS)):
        if _name_marking_operator(workload) and (operator := _index_operators(facts).find(workload)):
            yield operator.kind, operator.namespace, operator.name


_MARKING = Recogniser("operator", _list_marking_operators)
RECOGNISERS = (_MARKING,)


def _name_marking_operator(item: Tracked) -> str:
    return "" if item.tracking.made_by in (DISTRIBUTION, ADD_ON) else item.tracking.made_by


class _Operators:
    """Finds, with a cache, the operator's workload that a label such as `managed-by` names."""

    def __init__(self, facts: FactSet) -> None:
        self.by_namespace = defaultdict[str, list[Workload]](list)
        self._by_name = defaultdict[str, dict[str, Workload | None]](dict)
        """Possible operators by workload name or image name, and then by namespace."""
        for workload in seen(facts.deployments, facts.daemon_sets, facts.stateful_sets):
            if _name_marking_operator(workload):
                continue
            self.by_namespace[workload.namespace].append(workload)
            images = [parse_image(container.image).name for container in workload.containers]
            for name in {workload.name, workload.tracking.name, *images} - {workload.tracking.managed_by}:
                self._by_name[name].setdefault(workload.namespace, workload)

    def find(self, item: Tracked) -> Workload | None:
        """Return the operator in an object's namespace: the workload whose image or name the object's labels give."""
        if image := _name_marking_operator(item):
            if item.namespace not in self._by_name[image]:
                running = (workload for workload in self.by_namespace[item.namespace] if workload.runs(image))
                namesake = self._by_name[image.rpartition("/")[2]].get(item.namespace)
                self._by_name[image][item.namespace] = next(running, namesake)
            return self._by_name[image][item.namespace]
        name = item.tracking.managed_by
        return self._by_name[name].get(item.namespace) if name and not _INSTALLERS.search(name) else None

    def has_maker_of(self, item: Tracked) -> bool:
        """Return whether the operator that an object's labels name is running.

        In another namespace, only a name with `operator`, `controller` or `manager` counts, such as `redis-operator`.
        """
        name = item.tracking.managed_by
        return bool(self.find(item) or (_CONTROLLER.search(name) and self._by_name[name]))


_index_operators = once(_Operators)


def _comes_with_distribution(facts: FactSet, item: Tracked, *, is_applied: bool) -> bool:
    marks = item.tracking
    place = f"{item.namespace}/{item.name}"
    is_in_system = item.namespace == "kube-system"
    if marks.made_by == DISTRIBUTION or marks.managed_by == "EKS":
        return is_in_system or not is_applied
    if is_in_system and not is_applied and _is_repackaged_for_k3s(facts, item):
        return True
    if marks.helm_release:
        return _is_listed(facts, _OWN_RELEASES, marks.helm_release)
    if marks.made_by == ADD_ON and _is_listed(facts, _MARKED_ADD_ONS, place):
        return True
    if not is_applied and _is_listed(facts, _OWN_NAMESPACES, place):
        return True
    return (is_in_system and item.name in _ADD_ONS) or _is_listed(facts, _OWN_ADD_ONS, place)


def _is_repackaged_for_k3s(facts: FactSet, item: Tracked) -> bool:
    """Return whether an object is of the Traefik or metrics-server that k3s bundles, and not of an upstream install."""
    if not _is_listed(facts, {"k3s": "traefik|metrics-server"}, item.name):
        return False
    images = [container.image for container in item.containers] if isinstance(item, Workload) else []
    return "_up" in item.tracking.chart or any("rancher/mirrored-" in image for image in images)


def _is_listed(facts: FactSet, patterns: Mapping[str, str], place: str) -> bool:
    cluster = platform(facts)
    names = [reported.name for reported in (cluster.distribution, *cluster.systems) if reported]
    return any(re.fullmatch(patterns[name], place) for name in names if name in patterns)
