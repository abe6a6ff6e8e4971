"""The images, charts and version of an application."""

import posixpath
import re
from collections.abc import Sequence

from kubefolio.facts.base import Missing, Untrusted, need
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.image import is_image_of, list_origins, parse_image
from kubefolio.facts.kinship import (
    GENERAL_CHARTS,
    STORE_IMAGES,
    is_accessory,
    is_collection,
    is_companion,
    is_same_name,
    is_similar_name,
)
from kubefolio.facts.programs import is_own_image
from kubefolio.facts.recognised import Identity
from kubefolio.facts.repository import Chart, DeclaredApplication
from kubefolio.facts.software import Software, find_known
from kubefolio.integrations.shared.evidence import Reference
from kubefolio.integrations.shared.maker_labels import ADD_ON, DISTRIBUTION
from kubefolio.model.draft import Draft, RunningImage
from kubefolio.model.images import has_only_jobs, list_side_images
from kubefolio.model.ownership import identify
from kubefolio.model.software import GENERAL, MIN_LETTERS, SoftwareCatalogue, name_chart, our_software, plain
from kubefolio.model.verdict import NotKnown, Shown
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark

CHART = re.compile(r"(.+?)-(v?\d+\.\d.*)")
COMMIT = re.compile(r"(?:[a-z]+-)?(?=[0-9]*[a-f])[0-9a-f]{7,64}")
_SHORT_COMMIT = 7
_CONCEALED_COMMIT = re.compile(r"(?:[a-z]+-)?value-[b-z2-9]{7,}")
"""What the public edition has in place of a private application's commit."""
_PLACEHOLDER = re.compile(r"(?i).*(?:placeholder|(?:change|replace)[-_]?me|replaced?[-_]by).*|(?:image[-_]?)?tag")
"""An image tag that a CI pipeline is meant to overwrite, such as `changeme` or `IMAGE_TAG`."""
MOVING = frozenset({"", "latest", "main", "master", "edge", "nightly", "dev", "develop", "stable", "release"})
"""Image tags that move from one build to the next, and so name no version."""
EXACT = re.compile(r"v?\d+\.\d+\.\d+([-+_].*)?")
"""An exact chart version; any other text is a range."""
_GENERAL_WORDS = frozenset({"generic", "universal", "template", "library", "monochart", "microservice"})
"""Words in the names of charts that install anything."""
_FRONTEND = re.compile(r"\b(?:frontend|ui)$")
_UNSET_CHART = "0.1.0"
_UNSET_LABEL = "1.16.0"
"""The `appVersion` that `helm create` writes. Few people change it, so it says nothing about the software."""
SUITES = frozenset({"flux"})
"""Software whose images each have a version of their own, so that only a label tells the version of the whole."""
NO_VERSION = NotKnown(Missing(mark("no image, label or chart names its version"), "not-reported"))


@frozen
class Version:
    """The version of an application."""

    number: str
    image: str = ""
    """The image whose tag is the version; empty if the version comes from a label or a chart."""
    coming: str = ""
    """The version of an update that hasn't replaced all pods."""
    is_pending: bool = False
    """Whether no pod with this version has started yet."""
    unread: Missing | None = None
    """Why some of the application's pods or workloads may be missing from the verdict."""


def list_images(draft: Draft) -> tuple[str, ...]:
    """Return the images that an application runs, else the images that its GitOps controller or Git names."""
    images = [running.image for running in draft.images]
    if not images:
        if draft.gitops and not draft.is_part:
            images.extend(draft.gitops.images)
        elif draft.declared:
            images.extend(draft.declared.application.images)
    return tuple(dict.fromkeys(images))


def list_program_images(draft: Draft) -> tuple[str, ...]:
    """Return an application's images without those of its helpers, as far as the cluster tells them apart."""
    if not draft.images:
        return list_images(draft)
    return tuple(dict.fromkeys(running.image for running in draft.deciding_images))


def list_telling_images(draft: Draft) -> tuple[str, ...]:
    """Return the images that identify an application's software; from Git alone, only its main images."""
    if stated := _find_stated_image(draft):
        return (stated,)
    if declared := _find_sole_declaration(draft):
        return need(declared.main_images)
    images = list_program_images(draft)
    makers = sorted({workload.tracking.made_by for workload in draft.workloads} - {"", ADD_ON, DISTRIBUTION})
    operators = tuple(image for image in images if makers and is_image_of(image, *makers))
    return operators or images  # an operator tells more than what it has created


def list_all_images(draft: Draft) -> tuple[str, ...]:
    """Return all images of an application, including sidecars and the applications that were merged into it."""
    images: list[str] = []
    for part in (draft, *draft.merged):
        images += list_images(part)
    return tuple(dict.fromkeys((*images, *list_side_images(draft))))


def _find_stated_image(draft: Draft) -> str:
    """Return the application's image, with its tag, whose repository the `applications` option names; else empty."""
    if not draft.version_image:
        return ""
    repository = parse_image(draft.version_image).repository
    return next((image for image in list_all_images(draft) if parse_image(image).repository == repository), "")


def _find_sole_declaration(draft: Draft) -> DeclaredApplication | None:
    """Return an application's declaration if only Git knows the application, and its main images were recorded."""
    if draft.images or draft.gitops or not draft.declared:
        return None
    declared = draft.declared.application
    return None if isinstance(declared.main_images, Missing) else declared


def list_charts(draft: Draft) -> tuple[Chart, ...]:
    """Return an application's charts, from its GitOps controller, else Git, else the labels of its workloads."""
    if draft.gitops and (deployed := _list_deployed_charts(draft.gitops)):
        return deployed
    if draft.declared and draft.declared.application.charts:
        return draft.declared.application.charts
    if tagged := _list_tagged_charts(draft):
        return tagged
    matches = (CHART.fullmatch(workload.tracking.chart) for workload in draft.workloads)
    labelled = sorted({match.groups() for match in matches if match})
    if draft.declared and not labelled:
        return draft.declared.application.local_charts
    return tuple(Chart(Untrusted(name), Untrusted(version), Untrusted("")) for name, version in labelled)


def _list_tagged_charts(draft: Draft) -> tuple[Chart, ...]:
    """Return the charts that an application takes from Git repositories at tags like chart-releaser's `name-1.2.3`."""
    if draft.declared is None or draft.declared.application.local_charts:
        return ()
    charts = []
    for source in draft.declared.application.sources:
        tag = CHART.fullmatch(source.revision)
        if tag and EXACT.fullmatch(tag[2]) and f"/{source.path.rstrip('/')}".endswith(f"/charts/{tag[1]}"):
            charts.append(Chart(Untrusted(tag[1]), Untrusted(tag[2]), source.repository))
    return tuple(charts)


def _list_deployed_charts(gitops: GitopsApplication) -> tuple[Chart, ...]:
    """Return the charts in the version of the last deployment: a source may name a range, or one that failed."""
    last = gitops.history[-1].revision if gitops.history else gitops.revision
    revisions = last.split(", ")
    if len(revisions) != len(gitops.sources):
        revisions = [""] * len(gitops.sources)
    charts = []
    for source, revision in zip(gitops.sources, revisions, strict=True):
        if source.chart:
            version = Untrusted(revision) if EXACT.fullmatch(revision) else source.revision
            charts.append(Chart(source.chart, version, source.repository))
    return tuple(charts)


def judge_version(
    draft: Draft, software: Software | None, catalogue: SoftwareCatalogue, identity: Identity | None = None
) -> Shown[Version] | NotKnown:
    """Return an application's version, with the objects that run or name that version."""
    if identity and not draft.version_image:
        number = parse_image(identity.image).tag if identity.image else identity.version
    else:
        number = find_version(draft, software, catalogue)
    if not number:
        return NO_VERSION
    tagged = _select_tagged(draft.deciding_images, number) or _select_tagged(draft.images, number)
    if not tagged:
        labelled = [workload for workload in draft.workloads if workload.tracking.version == number]
        evidence = [Reference.to(workload.kind, workload) for workload in labelled]
        if draft.gitops and not evidence:
            evidence.append(Reference(*identify(draft.gitops)))
        return Shown(Version(number, _find_stated_image(draft)), tuple(evidence))
    coming = {parse_image(running.asked).tag for running in tagged} - {number}
    is_pending = all(running.is_pending for running in tagged)
    if len({running.image for running in tagged}) > 1:
        named = _find_stated_image(draft) or (identity.image if identity else "")
        tagged = _sort_main_first(
            tagged, [named] if named else _find_main_images(draft, software, catalogue), draft.name
        )
    version = Version(number, tagged[0].image, min(coming, default=""), is_pending)
    return Shown(version, tuple(running.subject for running in tagged))


def _sort_main_first(tagged: Sequence[RunningImage], main: Sequence[str], name: str) -> list[RunningImage]:
    """Return images with one tag, first the one that the version was taken from. Its helpers are released with it."""
    return sorted(tagged, key=lambda running: (running.image not in main, not is_own_image(running.image, [name])))


def _select_tagged(images: Sequence[RunningImage], tag: str) -> list[RunningImage]:
    return [running for running in images if parse_image(running.image).tag == tag]


def find_version(draft: Draft, software: Software | None, catalogue: SoftwareCatalogue) -> str:
    """Return an application's version, by the first of these that tells one. Tags like `main` come last.

    The image that the owner names; Git's declaration, if only Git knows it; its main image's tag; labels or Flux.
    """
    if stated := _find_stated_image(draft):
        return parse_image(stated).tag
    if software and software.id in SUITES and _find_main_images(draft, software, catalogue):
        return next(filter(_is_version, _list_reported_versions(draft, software, catalogue)), "")
    if declared := _find_sole_declaration(draft):
        tags = (_find_package_tag(declared, software, catalogue), _find_declared_tag(draft, software, catalogue))
        return next(filter(_is_version, tags), "")
    candidates = [parse_image(image).tag for image in _find_main_images(draft, software, catalogue)]
    reported = _list_reported_versions(draft, software, catalogue)
    remote_charts = (chart.name for chart in list_charts(draft) if chart.repository)
    if any(candidates) or not any(catalogue.is_chart_of(chart, software) for chart in remote_charts):
        reported = [version for version in reported if version != _UNSET_LABEL]
    candidates += reported
    versions = list(filter(_is_version, candidates))
    for version in versions:
        if version not in MOVING:
            return version
    return versions[0] if versions else ""


def find_commit_tag(draft: Draft, software: Software | None, catalogue: SoftwareCatalogue) -> str:
    """Return the tag that an application's main images share if it's a commit, shortened as in `sha-4f2a1bc`."""
    if declared := _find_sole_declaration(draft):
        tags = {_find_package_tag(declared, software, catalogue) or _find_declared_tag(draft, software, catalogue)}
    else:
        images = set(_find_main_images(draft, software, catalogue))
        if draft.images:
            images &= {running.image for running in draft.deciding_images if not running.is_pending}
        tags = {parse_image(image).tag for image in images}
    if len(tags) != 1 or not COMMIT.fullmatch(tag := tags.pop()):
        return ""
    prefix, dash, commit = tag.rpartition("-")
    return f"{prefix}{dash}{commit[:_SHORT_COMMIT]}"


def _find_package_tag(declared: DeclaredApplication, software: Software | None, catalogue: SoftwareCatalogue) -> str:
    """Return the tag that Git gives a chart's main image or a remote base, unless that's another project's."""
    charts = {chart.name: name_chart(chart) for chart in declared.charts}
    package = charts.get(declared.main_tag_of, declared.main_tag_of)
    if not package or catalogue.is_chart_of(package, software):
        return declared.main_tag
    others = [chart for chart in charts.values() if chart != package]
    if any(catalogue.is_chart_of(chart, software) for chart in others):
        return ""
    return "" if _is_other_product(package, software, catalogue) else declared.main_tag


def _is_other_product(package: str, software: Software | None, catalogue: SoftwareCatalogue) -> bool:
    """Return whether a chart or a project is known as other software than the application's."""
    if software is None or plain(package) in GENERAL or catalogue.is_chart_of(package, software):
        return False
    return catalogue.of_certain_name(package) is not None


def _list_reported_versions(draft: Draft, software: Software | None, catalogue: SoftwareCatalogue) -> list[str]:
    """Return the versions that labels and Flux report for the software; none during a rollout, when both are ahead."""
    if any(running.image != running.asked for running in draft.images):
        return []
    versions = [_find_version_label(draft, software, catalogue)]
    is_of_other_chart = any(_is_other_product(name_chart(chart), software, catalogue) for chart in list_charts(draft))
    if draft.gitops and not is_of_other_chart:
        versions.append(draft.gitops.app_version)
    return versions


def _find_version_label(draft: Draft, software: Software | None, catalogue: SoftwareCatalogue) -> str:
    """Return the version label that the workloads of an application's software share; never that of a helper."""
    images = _find_main_images(draft, software, catalogue)
    images = images or [image for image in list_program_images(draft) if parse_image(image).name not in STORE_IMAGES]
    labelled = {Reference.to(each.kind, each): each.tracking for each in draft.workloads if each.tracking.version}
    versions = set()
    is_about_software = False
    for running in draft.deciding_images:
        if running.image in images and (labels := labelled.get(running.subject)):
            versions.add(labels.version)
            chart = CHART.fullmatch(labels.chart)
            has_its_chart = chart is not None and catalogue.is_chart_of(chart[1], software)
            is_about_software |= has_its_chart or catalogue.may_run(running.image, software, draft.name)
    return versions.pop() if len(versions) == 1 and is_about_software else ""


def _is_version(tag: str) -> bool:
    return bool(tag) and not any(form.fullmatch(tag) for form in (COMMIT, _CONCEALED_COMMIT, _PLACEHOLDER))


def _find_main_images(draft: Draft, software: Software | None, catalogue: SoftwareCatalogue) -> list[str]:
    """Return the images whose tag may be an application's version; none if no image stands out.

    These are its software's images by the catalogue, else those named like it, else its only program or release.
    """
    # The version of `velero-plugin-for-aws` isn't Velero's.
    images = [image for image in list_program_images(draft) if "-plugin" not in image or "plugin" in draft.name]
    if catalogued := _select_catalogued(images, software, catalogue):
        return _without_frontend(catalogued)
    # The version of Grafana isn't that of a bundle which contains it.
    candidates = [image for image in images if catalogue.may_run(image, software, draft.name)]
    if namesakes := _select_named_like(draft.name, candidates):
        programs = [image for image in namesakes if not is_companion(parse_image(image).name, draft.name)]
        return _without_frontend(programs or namesakes)
    if software and has_only_jobs(draft):  # `keycloak` may have nothing but a Job that sets it up
        return []
    is_one_program = len({parse_image(image).repository for image in images}) == 1
    is_one_release = candidates == images and _share_maker_and_tag(images)
    return candidates if is_one_program or is_one_release else []


def _select_catalogued(images: Sequence[str], software: Software | None, catalogue: SoftwareCatalogue) -> list[str]:
    """Return the images that run this software, going by the catalogue."""
    if recognised := [image for image in images if catalogue.is_image_of(image, software)]:
        return recognised
    # The software is known here, so a name such as `pilot` needs no maker.
    upstream_names = {parse_image(image).name for image in software.images} if software else set()
    return [image for image in images if upstream_names.intersection(list_origins(image))]


def _select_named_like(name: str, images: Sequence[str]) -> list[str]:
    """Return the images that are named after an application, else those that it's named after."""
    plain_name = plain(name)
    named_after_it = [image for image in images if plain_name in plain(parse_image(image).repository)]
    return named_after_it or [image for image in images if _is_in_name(image, plain_name)]


def _share_maker_and_tag(images: Sequence[str]) -> bool:
    return len({(_name_maker(image), parse_image(image).tag) for image in images}) == 1


def _without_frontend(images: list[str]) -> list[str]:
    """Drop a frontend image beside its maker's server, like `acme/ui` beside `acme/api`: their versions may differ."""
    frontends = {image for image in images if _FRONTEND.search(parse_image(image).name)}
    servers = [image for image in images if image not in frontends and not is_companion(parse_image(image).name)]
    makers = set(map(_name_maker, servers))
    return [image for image in images if image not in frontends or _name_maker(image) not in makers]


def _name_maker(image: str) -> str:
    return posixpath.dirname(parse_image(image).repository)


def _is_in_name(image: str, name: str) -> bool:
    image_name = plain(parse_image(image).name)
    return len(image_name) >= MIN_LETTERS and image_name in name


def _find_declared_tag(draft: Draft, software: Software | None, catalogue: SoftwareCatalogue) -> str:
    """Return the tag of an application's main images in Git; empty unless they all have the same."""
    name = draft.name
    images = list_telling_images(draft)
    own = [image for image in images if catalogue.is_image_of(image, software)]
    if not own:
        own = [image for image in images if catalogue.may_run(image, software, name)]
        has_others = len(own) < len(images) if software else any(map(catalogue.of_image, images))
        if has_others:  # among other products, it's just one more part
            own = [
                image for image in own if is_similar_name(parse_image(image).name, software.id if software else name)
            ]
        if software is None:
            own = [image for image in own if plain(name) in plain(parse_image(image).repository)] or own
    tags = {parse_image(image).tag for image in _without_frontend(own)}
    return tags.pop() if len(tags) == 1 else ""


def find_own_chart(
    name: str, charts: Sequence[Chart], software: Software | None, images: Sequence[str] = ()
) -> Chart | None:
    """Return the chart that installs an application itself, not its database or a general one like `app-template`."""
    own = [chart for chart in charts if our_software().is_chart_of(name_chart(chart), software)]
    own = own or [chart for chart in charts if is_same_name(chart.name, name)]
    if not own and len(charts) == 1 and not _is_other_program(charts[0], name, software, images):
        own = list(charts)
    own = [chart for chart in own if "crd" not in chart.name] or own
    own = [chart for chart in own if chart.repository or chart.version != _UNSET_CHART]
    return own[0] if len({chart.version for chart in own}) == 1 else None


def _is_other_program(chart: Chart, name: str, software: Software | None, images: Sequence[str]) -> bool:
    product = software.id if software else ""
    if chart.name in GENERAL_CHARTS or is_collection(chart.name):
        return not product.endswith(f"-{chart.name}")  # Istio's is called `base`
    if not (chart.repository or is_similar_name(chart.name, name)):
        return True  # the owner's chart for many programs
    if is_accessory(chart.name, name, product) or _GENERAL_WORDS.intersection(chart.name.split("-")):
        return True
    programs = filter(None, (name, product, *(parse_image(image).name for image in images)))
    if images and not any(is_similar_name(chart.name, program) for program in programs):
        return True  # nothing says that it installs these images
    return is_companion(chart.name, name, product) or (software is not None and find_known(chart.name) is not None)
