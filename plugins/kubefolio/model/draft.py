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
from kubefolio.integrations.shared.evidence import Reference
from kubefolio.integrations.shared.running import PodOwner
from kubefolio.model.declared import Declared
from kubefolio.support.frozen import frozen

Deployer = Literal["Argo CD", "Flux", "Helm", ""]
ENGINES: Mapping[str, Deployer] = {"argocd": "Argo CD", "flux": "Flux", "none": ""}


@frozen
class RunningImage:
    """The image that a container runs, and the one that its pod template asks for."""

    image: str
    asked: str
    """The image in the pod template."""
    subject: Reference
    is_pending: bool = False
    """Whether the workload has pods, but none has started."""
    is_sidecar: bool = False
    """Whether it comes after another container in its workload."""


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
    """The network paths to the application that Git shows apart from its routes, such as a LoadBalancer Service."""
    scheduled_jobs: list[Workload] = field(default_factory=list)
    """The Jobs that the application's CronJobs started, and the Jobs that it created as an operator."""
    pod_owners: list[PodOwner] = field(default_factory=list)
    loose_pods: list[Pod] = field(default_factory=list)
    """The application's pods that have no owner, or whose owner wasn't read."""
    images: tuple[RunningImage, ...] = ()
    deciding_images: tuple[RunningImage, ...] = ()
    """The images that may say what it is, including those that an operator runs: not those of its helpers."""
    bonds: set[Bond] = field(default_factory=set)
    former: list[tuple[str, str]] = field(default_factory=list)
    """Namespace and name of each application that these objects belonged to before they were split off or merged."""
    is_part: bool = False
    """Whether the application shares its Argo CD Application or Flux Kustomization with other applications."""
    is_divided: bool = False
    """Whether workloads of this application were split off into other applications."""
    merged: list[Draft] = field(default_factory=list)
    """The applications that `mkdocs.yml` merges into this one, as they were before the merge."""
    stated_name: str = ""
    version_image: str = ""
    """The image whose tag is the application's version, if `mkdocs.yml` names one."""
    environments: tuple[str, ...] = ()
    """The environments that deploy the application, such as `prod`, if a site built from Git alone shows several."""
    runs_nothing: bool = False
    serves: Draft | None = None
    """The application that it belongs to, if it runs nothing."""
    has_page: bool = True
    """False for a Flux Kustomization without workloads, which is no application even if it may run something."""

    def declare(self, declared: Declared | None) -> None:
        """Attach the application's declaration in Git, with the grouping reasons and former names found there."""
        if declared:
            self.declared = declared
            self.is_part = declared.is_part
            self.bonds.update(declared.application.bonds)
            self.former += [(self.namespace, name) for name in declared.application.former_names]

    def make_part(self, name: str, namespace: str) -> Draft:
        """Return a new, empty application for objects that are split off from this one."""
        former = [(self.namespace, self.name), *self.former]
        return Draft(name, namespace, self.deployed_by, self.gitops, former=former, is_part=True)

    def make_declared_part(self, declared: Declared) -> Draft:
        """Return a new, empty application to split off from this one, named after its declaration in Git."""
        part = Draft(declared.application.name, declared.application.namespace, self.deployed_by, self.gitops)
        part.declare(declared)
        return part

    @property
    def is_step(self) -> bool:
        """Return whether this only deploys other applications or their settings, like a Kustomization without pods."""
        if self.is_divided:
            return not self.pod_owners and all(workload.kind == "Job" for workload in self.workloads)
        if self.is_part or self.gitops is None or self.gitops.kind != "Kustomization":
            return False
        return not (self.workloads or self.pods or self.pod_owners)

    @property
    def is_leftover(self) -> bool:
        """Return whether the application was applied by hand and has no Service and no PVC, like a debugging pod."""
        is_managed = self.gitops or self.deployed_by or self.is_part
        return not (is_managed or self.services or self.claims)
