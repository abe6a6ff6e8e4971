"""Names of the mesh and of the Checks page that the product no longer calls."""

from markupsafe import Markup

from kubefolio.facts.workloads import Workload
from kubefolio.model.safeguards.coverage import judge_coverage
from kubefolio.rendering.pages.checks.proof import Proof
from kubefolio.rendering.pages.parts import Note

MESHES = {"ambient": "Istio ambient", "istio-proxy": "Istio sidecar", "linkerd-proxy": "Linkerd"}


def runs(workload: Workload, repository: str) -> bool:
    """Return whether a workload runs an image such as `istio/pilot`."""
    return workload.runs(repository)


def judge_share(part: int, whole: int, how: Markup, by: str = "", step: Note | None = None) -> Proof:
    """Return the state of a protection that was seen to work for a part of what it should cover."""
    return Proof.of(judge_coverage(part, whole, tools=[by]), how, step)
