"""An application while its objects are being collected."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.exposure import Way
from kubefolio.facts.grouping.members import Bond
from kubefolio.facts.network import Route, Service
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.integrations._shared.evidence import Reference
from kubefolio.integrations._shared.running import PodOwner
from kubefolio.model.declared import Declared

Deployer = Literal["Argo CD", "Flux", "Helm", ""]
ENGINES: Mapping[str, Deployer] = {"argocd": "Argo CD", "flux": "Flux", "none": ""}


@dataclass(frozen=True)
class RunningImage:
    """The image of a container."""

    image: str
    asked: str
    """The image in the pod template."""
    subject: Reference
    is_pending: bool = False
    """Whether there are pods, but none has started."""


@dataclass(eq=False)
class Draft:
    """An application whose objects are still being collected."""

    name: str
    namespace: str
    deployed_by: Deployer = ""
    gitops: GitopsApplication | None = None
    declared: Declared | None = None
    workloads: list[Workload] = field(default_factory=list)
    pods: list[Pod] = field(default_factory=list)
    services: list[Service] = field(default_factory=list)
    routes: list[Route] = field(default_factory=list)
    claims: list[VolumeClaim] = field(default_factory=list)
    ways: list[Way] = field(default_factory=list)
    """Those that Git shows apart from its routes."""
    scheduled_jobs: list[Workload] = field(default_factory=list)
    """The Jobs of its CronJobs, and those that it starts as an operator."""
    pod_owners: list[PodOwner] = field(default_factory=list)
    loose_pods: list[Pod] = field(default_factory=list)
    """Those of its pods whose owner wasn't read, or that have none."""
    images: tuple[RunningImage, ...] = ()
    bonds: set[Bond] = field(default_factory=set)
    former: list[tuple[str, str]] = field(default_factory=list)
    """Namespace and name of the applications that its objects are in without a division or a correction."""
    is_part: bool = False
    """Whether its unit applies other applications, too."""
    is_divided: bool = False
    """Whether other applications have taken what it runs."""
    merged: list["Draft"] = field(default_factory=list)
    """The applications that the owner has added to it, as they were."""
    stated_name: str = ""
    version_image: str = ""
    """The image that gives its version, by the owner's word."""
    environments: tuple[str, ...] = ()
    """Those that deploy it, if Git alone shows several together."""

    def declare(self, declared: Declared | None) -> None:
        """Add what Git says about it."""
        if declared:
            self.declared = declared
            self.is_part = declared.is_part
            self.bonds.update(declared.application.bonds)
            self.former += [(self.namespace, name) for name in declared.application.former_names]

    def make_part(self, name: str, namespace: str) -> "Draft":
        """Return a new application for some of its objects."""
        former = [(self.namespace, self.name), *self.former]
        return Draft(name, namespace, self.deployed_by, self.gitops, former=former, is_part=True)

    def make_declared_part(self, declared: Declared) -> "Draft":
        """Return a new application for those of its objects that are one in Git."""
        part = Draft(declared.application.name, declared.application.namespace, self.deployed_by, self.gitops)
        part.declare(declared)
        return part

    @property
    def is_step(self) -> bool:
        """Return whether it only applies other applications, or what they need."""
        if self.is_divided:
            return not self.pod_owners and all(workload.kind == "Job" for workload in self.workloads)
        if self.is_part or self.gitops is None or self.gitops.kind != "Kustomization":
            return False
        return not (self.workloads or self.pods or self.pod_owners)

    @property
    def is_leftover(self) -> bool:
        """Return whether it was applied by hand, and has no Service and no volume."""
        return not (self.gitops or self.deployed_by or self.services or self.claims or self.is_part)
