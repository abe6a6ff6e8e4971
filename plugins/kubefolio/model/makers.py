"""What created an object that no GitOps controller manages: an operator, the distribution, or a person."""

import re
from typing import Literal

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.image import parse_image
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Tracked, Workload
from kubefolio.integrations.maker_labels import DISTRIBUTION
from kubefolio.model.platform import platform

Maker = Literal["operator", "distribution", "person", "unknown"]

_INSTALLERS = re.compile(
    "helm|tiller|kustomize|kubectl|argo-?cd|flux|terraform|tofu|pulumi|ansible|skaffold|tanka|timoni|tilt|manual",
    re.IGNORECASE,
)
"""What people install with. Its name on an object doesn't mean that an operator created it."""
_CREATING_COMMANDS = ("kubectl", "kubectl-client-side-apply", "kubectl-create")
_CONTROLLER = re.compile("operator|controller|manager")
_ADD_ONS = frozenset({"coredns", "kube-dns", "kube-proxy", "konnectivity-agent"})
"""What most distributions put into kube-system, without a mark."""
_OWN_ADD_ONS = {
    "Talos Linux": "kube-system/kube-flannel|default/talos",
    "k3s": "kube-system/(traefik|local-path-provisioner|metrics-server)",
    "RKE2": "kube-system/rke2-.*",
    "kind": "kube-system/kindnet|local-path-storage/local-path-provisioner",
    "MicroK8s": "kube-system/calico-.*",
    "Amazon EKS": "kube-system/(aws-node|eks-.*)",
    "Google Kubernetes Engine": "(gke-managed-.*|(gke-)?gmp-system)/.*",
    "OpenShift": "openshift(-.*)?/.*|default/openshift",
}
"""What else comes with a distribution, as `namespace/name`."""


def judge_maker(facts: FactSet, item: Tracked) -> Maker:
    """Return what created an object, by its owner, its labels and its last field manager. A namespace isn't enough."""
    marks = item.tracking
    manager = item.last_change.manager if isinstance(item, Workload) and item.last_change else ""
    is_applied = manager in _CREATING_COMMANDS
    if _comes_with_distribution(facts, item, is_applied=is_applied):
        return "distribution"
    if item.owner or marks.made_by not in ("", DISTRIBUTION):
        return "operator"
    if is_applied or marks.helm_release or _INSTALLERS.search(marks.managed_by):
        return "person"
    if find_operator(facts, item):
        return "operator"
    is_of_controller = _CONTROLLER.search(manager) and not _INSTALLERS.search(manager)
    return "unknown" if marks.managed_by or marks.made_by or is_of_controller else "person"


def find_operator(facts: FactSet, item: Tracked) -> Workload | None:
    """Return the workload that an object's labels name as what created it."""
    name = item.tracking.made_by or item.tracking.managed_by
    if name in ("", DISTRIBUTION) or _INSTALLERS.search(name):
        return None
    return _index_operators(facts).find(name)


class _Operators:
    """Finds the workloads that labels name, and remembers them."""

    def __init__(self, facts: FactSet) -> None:
        workloads = seen(facts.deployments, facts.daemon_sets, facts.stateful_sets)
        self._workloads = [workload for workload in workloads if not workload.tracking.made_by]
        self._by_name: dict[str, Workload | None] = {}
        for workload in self._workloads:
            images = [parse_image(container.image).name for container in workload.containers]
            for name in {workload.name, workload.tracking.name, *images} - {workload.tracking.managed_by}:
                self._by_name.setdefault(name, workload)

    def find(self, name: str) -> Workload | None:
        """Return the workload of a name, or of an image such as `velero/velero`."""
        if "/" in name and name not in self._by_name:
            running = (workload for workload in self._workloads if workload.runs(name))
            self._by_name[name] = next(running, self._by_name.get(name.rpartition("/")[2]))
        return self._by_name.get(name)


_index_operators = once(_Operators)


def _comes_with_distribution(facts: FactSet, item: Tracked, *, is_applied: bool) -> bool:
    marks = item.tracking
    if item.namespace == "kube-system":
        is_usual = item.name in _ADD_ONS and not marks.helm_release
        if is_usual or marks.made_by == DISTRIBUTION or marks.managed_by == "EKS":
            return True
    elif is_applied and not marks.made_by:
        return False
    cluster = platform(facts)
    names = [reported.name for reported in (cluster.distribution, *cluster.systems) if reported]
    return any(re.fullmatch(_OWN_ADD_ONS.get(name, ""), f"{item.namespace}/{item.name}") for name in names)
