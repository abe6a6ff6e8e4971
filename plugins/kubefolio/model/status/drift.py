"""Whether an application runs as Git declares it. There's only a verdict if the two were actually compared."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Literal

from kubefolio.facts.base import Missing
from kubefolio.facts.delivery import ApplicationSet, FluxSource, GitopsApplication
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import find_gap, pick
from kubefolio.facts.image import parse_image
from kubefolio.facts.merge import APPLICATION_FIELDS, seen
from kubefolio.integrations.flux import list_sources
from kubefolio.integrations.shared.evidence import Reference
from kubefolio.model.declared import Declared
from kubefolio.model.draft import Draft
from kubefolio.model.ownership import identify, index_deliveries, key_of
from kubefolio.model.status.plain_manifests import find_manifests
from kubefolio.model.verdict import NotKnown, Shown
from kubefolio.model.version import EXACT, list_charts
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark

NO_CONTROLLER = NotKnown(Missing(mark("no GitOps controller was seen to deploy it"), "not-reported"))
_NO_TAG_IN_GIT = NotKnown(Missing(mark("Git names no version of its main image"), "not-reported"))
_UNSEEN = NotKnown(Missing(mark("it runs an image that its controller hasn't seen yet"), "not-reported"))


@frozen
class Mismatch:
    """A chart or an image that runs in another version than Git declares."""

    kind: Literal["chart", "image"]
    name: str
    declared: str
    observed: str


@frozen
class Comparison:
    """The result of comparing an application with Git."""

    is_same: bool
    by_controller: bool
    """Whether Argo CD or Flux gave the result. If not, only the versions of charts and images were compared."""
    mismatches: tuple[Mismatch, ...] = ()
    unread: Missing | None = None
    """Why some of the application's pods or workloads may be missing from the comparison."""
    ignores_fields: bool = False
    """Whether the GitOps controller is told to ignore some fields, as with Argo CD's `ignoreDifferences`."""


def compare_with_git(draft: Draft, facts: FactSet, main_image: str) -> Shown[Comparison] | NotKnown:
    """Return whether an application matches Git, by its GitOps controller's status and by the versions that run."""
    gitops = draft.gitops
    if manifests := find_manifests(draft, facts):
        return _compare_with_manifests(draft, manifests, main_image)
    if gitops is None:
        gap = find_gap(*pick(facts, APPLICATION_FIELDS), tolerate={"not-configured"})
        gap = gap or find_gap(facts.declared_applications)  # Git may have manifests that were applied by hand
        return NotKnown(gap) if gap else NO_CONTROLLER
    evidence = (Reference(*identify(gitops)),)
    declared = _index_declared_versions(draft.declared)
    wanted = declared
    if gitops.sync == "Synced":  # then the templates are as in Git, though the pods may lag behind
        wanted = _index_versions(running.asked for running in draft.images) | declared
    mismatches = (*_compare_charts(draft), *_compare_images(wanted, draft))
    if mismatches or gitops.sync == "OutOfSync":
        return Shown(
            Comparison(is_same=False, by_controller=gitops.sync == "OutOfSync", mismatches=mismatches), evidence
        )
    if gitops.sync == "Synced":
        same = Comparison(is_same=True, by_controller=True, ignores_fields=gitops.ignores_fields is True)
        return _UNSEEN if _runs_unseen_image(draft, gitops) else Shown(same, evidence)
    delivery = index_deliveries(facts)[identify(gitops)]
    compared = tuple(running.subject for running in draft.images if running.image == main_image)
    is_applied = gitops.last_sync == "succeeded" and gitops.automated and not delivery.is_faulty
    if is_applied and compared and parse_image(main_image).repository in declared:
        return Shown(Comparison(is_same=True, by_controller=False), (*evidence, *compared))
    return NotKnown(delivery.not_compared)


def _compare_with_manifests(draft: Draft, manifests: Declared, main_image: str) -> Shown[Comparison] | NotKnown:
    """Return whether an application that was applied by hand runs the images of its manifests."""
    wanted = _index_declared_versions(manifests)
    mismatches = tuple(_compare_images(wanted, draft))
    if not mismatches and parse_image(main_image).repository not in wanted:
        return _NO_TAG_IN_GIT
    evidence = tuple(dict.fromkeys(running.subject for running in draft.images))
    return Shown(Comparison(is_same=not mismatches, by_controller=False, mismatches=mismatches), evidence)


def _index_declared_versions(declared: Declared | None) -> dict[str, set[str]]:
    versions = _index_versions(declared.application.images if declared else ())
    return {name: tags for name, tags in versions.items() if "" not in tags}  # Git may not tell the tag


def list_uncompared(facts: FactSet) -> dict[Missing, list[GitopsApplication]]:
    """Return the Argo CD and Flux objects that their controller fails to compare with Git, grouped by the reason."""
    by_reason = defaultdict(list)
    for delivery in index_deliveries(facts).values():
        if delivery.is_faulty and delivery.application.sync != "OutOfSync":
            by_reason[delivery.not_compared].append(delivery.application)
    return by_reason


def list_generators(facts: FactSet) -> Sequence[ApplicationSet]:
    """Return the cluster's ApplicationSets."""
    return seen(facts.application_sets)


def list_failing_sources(facts: FactSet) -> list[FluxSource]:
    """Return the sources that Flux tries to fetch, and can't."""
    return [source for source in list_sources(facts) if source.fault == "failing"]


def _runs_unseen_image(draft: Draft, gitops: GitopsApplication) -> bool:
    """Return whether a workload has rolled out an image tag that the GitOps controller's status doesn't list yet."""
    listed = _index_versions(gitops.images)
    children = {(str(child.kind), child.namespace, child.name) for child in gitops.objects}
    for workload in draft.workloads:
        is_rolled_out = workload.kind not in ("Job", "CronJob") and workload.progress == "done" and workload.ready
        if is_rolled_out and key_of(workload) in children:
            running = _index_versions(container.image for container in workload.containers)
            if any(name in listed and tags - listed[name] for name, tags in running.items()):
                return True
    return False


def _compare_charts(draft: Draft) -> Iterator[Mismatch]:
    if not draft.declared or not draft.gitops:
        return
    labels = {str(workload.tracking.chart) for workload in draft.workloads}
    deployed = {str(chart.name): str(chart.version) for chart in list_charts(draft)}
    declared = {str(chart.name): str(chart.version) for chart in draft.declared.application.charts}
    for name, wanted in sorted(declared.items()):
        labelled = {label.removeprefix(f"{name}-") for label in labels if label.startswith(f"{name}-")}
        observed = sorted(filter(EXACT.fullmatch, labelled or [deployed.get(name, "")]))
        if EXACT.fullmatch(wanted) and not all(_is_same_chart(wanted, version) for version in observed):
            yield Mismatch("chart", name, wanted, ", ".join(observed))


def _is_same_chart(wanted: str, observed: str) -> bool:
    """Return whether two chart versions match. `1.2.0` matches `1.2.0_ab12` from a label and Flux's `1.2.0+ab12`."""
    observed = observed.removeprefix("v").replace("_", "+")
    return wanted.removeprefix("v").replace("_", "+") in (observed, observed.partition("+")[0])


def _compare_images(wanted: dict[str, set[str]], draft: Draft) -> Iterator[Mismatch]:
    """Yield a `Mismatch` for each running image whose tag isn't among the `wanted` tags for that image's name."""
    in_pods = [running.image for running in draft.images]
    in_templates = [running.asked for running in draft.images]
    observed = _index_versions(in_pods + in_templates)
    for name in sorted(wanted.keys() & observed.keys()):
        if unwanted := observed[name] - wanted[name]:
            yield Mismatch("image", name, ", ".join(sorted(wanted[name])), ", ".join(sorted(unwanted)))


def _index_versions(images: Iterable[str]) -> dict[str, set[str]]:
    """Return the tags of each image by its name; without a tag, the digest."""
    versions: dict[str, set[str]] = {}
    for image in map(parse_image, images):
        versions.setdefault(image.repository, set()).add(image.tag or image.digest)
    return versions
