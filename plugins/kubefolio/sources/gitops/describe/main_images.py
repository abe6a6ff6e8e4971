"""Tell an application's main images from the images of its databases, sidecars and jobs."""

import posixpath
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from kubefolio.facts.base import Untrusted
from kubefolio.facts.image import is_image_of, parse_image
from kubefolio.facts.kinship import (
    GENERAL_CHARTS,
    RUNTIMES,
    STORE_IMAGES,
    is_accessory,
    is_companion,
    is_product,
    is_same_name,
    is_similar_name,
    is_store,
    list_prefixes,
    list_runs,
)
from kubefolio.facts.programs import is_in_name, list_upstream_images, select_deciding
from kubefolio.facts.repository import OTHER_REPOSITORY, DeclaredSource
from kubefolio.facts.software import find_known, list_publishers, plain
from kubefolio.facts.values import string
from kubefolio.sources.gitops.describe.container_choice import (
    choose_images,
    is_named_exactly,
    is_similar_image,
)
from kubefolio.sources.gitops.describe.guesses.value_images import find_bare_tag, list_value_containers
from kubefolio.sources.gitops.files.remote_charts import NOT_PACKAGED
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, UnrenderedChart
from kubefolio.sources.gitops.render.containers import (
    LONG_RUNNING,
    SHORT_LIVED,
    DeclaredContainer,
    has_lasting_workloads,
    list_containers,
    list_operated_containers,
    name_subject,
)
from kubefolio.sources.gitops.render.images import of_objects, read_image
from kubefolio.sources.gitops.render.operated import (
    describes_program,
    find_operator,
    name_written_image,
)
from kubefolio.sources.gitops.render.remote_bases import describe_source, without_definitions
from kubefolio.sources.gitops.render.subscriptions import find_subscribed, is_subscription


class MainImages(NamedTuple):
    """An application's main images, or just their tag, from which its version is read."""

    images: tuple[Untrusted, ...] = ()
    tag: Untrusted = Untrusted("")
    """The main image's tag if only that is known, as when Helm values set `image.tag` but no repository."""
    tag_of: Untrusted = Untrusted("")
    """The chart, or the known project of a remote base, to which `tag` belongs."""


def find_main_images(name: str, build: RenderedFolder) -> MainImages:
    """Return an application's main images; none if they're in a chart or base that wasn't rendered."""
    build = without_definitions(build)
    chart_names = _name_own_charts(name, build)
    own_charts = [chart for chart in build.unrendered if chart.name in chart_names]
    names = [name, *sorted(chart_names - GENERAL_CHARTS)]
    if build.unrendered and not chart_names:
        names += list_prefixes(name)[1:]  # `n8n-service` beside a remote base

    containers = _list_deciding(names, build)
    # OLM installs an operator from a Subscription, so Git has at most its version, and no image.
    subscribed = find_subscribed(name, build.objects)
    if subscribed and not own_charts and not _has_similar_image(containers, names):
        return MainImages(tag=Untrusted(subscribed.version))

    containers = _without_bystanders(containers, build, names)
    may_be_unrendered = own_charts or not all(_is_helper(chart, name) for chart in build.unrendered)
    if may_be_unrendered:  # a container beside the chart is then a helper, unless it has the application's name
        containers = [container for container in containers if is_named_exactly(container, names)]
    elif not containers:
        containers = _list_own_jobs(build, names)

    # An application that's named after a product, but runs nothing except a database, is that database.
    is_named_after_product = is_product(name, ()) and not is_companion(name)
    if is_named_after_product and (databases := _list_sole_stores(containers)):
        return _find_in_values(own_charts, names) if _may_run_more(name, build) else MainImages(databases)
    return _choose(containers, names) if containers else _find_in_values(own_charts, names)


def _without_bystanders(
    containers: list[DeclaredContainer], build: RenderedFolder, names: Sequence[str]
) -> list[DeclaredContainer]:
    """Drop unrelated containers, like a collector, if a custom resource or a release runs the application's product."""
    for product in _list_products_run_by_others(names[0], build.objects):
        containers = [
            container
            for container in containers
            if product in plain(container.image) or is_named_exactly(container, names)
        ]
    return containers


def confirm_guessed_tag(name: str, main: MainImages, build: RenderedFolder) -> MainImages:
    """Return the main images with the tag that the values of a rendered chart suggest, if a container has it.

    A chart may run several images, of which only its values tell the main one.
    """
    if main.tag or not build.rendered:
        return main
    guess = find_main_images(name, replace(build, objects=[], unrendered=build.rendered))
    guessed_tags = {guess.tag, *(parse_image(image).tag for image in guess.images)} - {""}
    running_tags = {parse_image(image).tag for image in main.images or of_objects(build.objects)}
    if len(guessed_tags) == 1 and guessed_tags <= running_tags:
        return main._replace(tag=Untrusted(guessed_tags.pop()), tag_of=guess.tag_of)
    return main


def _list_sole_stores(containers: Sequence[DeclaredContainer]) -> tuple[Untrusted, ...]:
    """Return the database images among containers, if all other containers are helpers such as exporters."""
    programs = {container.image: parse_image(container.image).name for container in containers}
    if not all(program in STORE_IMAGES or is_companion(program) for program in programs.values()):
        return ()
    return tuple(Untrusted(image) for image in sorted(programs) if programs[image] in STORE_IMAGES)


def _may_run_more(name: str, build: RenderedFolder) -> bool:
    """Return whether an application may run more than its databases: in a job, by an operator, or in an unread part."""
    containers = list_operated_containers(build.objects) + list_containers(build.objects, SHORT_LIVED)
    programs = {parse_image(container.image).name for container in containers} - RUNTIMES - STORE_IMAGES.keys()
    if build.unrendered or build.unknown or not all(map(is_companion, programs)):
        return True
    others = [obj for obj in build.objects if not find_operator(obj)]
    if any(is_similar_name(name, obj.kind) or name in obj.group.split(".") for obj in others if "." in obj.group):
        return True
    return any(obj.is_delivery or describes_program(obj) or is_subscription(obj) for obj in others)


def _list_deciding(names: Sequence[str], build: RenderedFolder) -> list[DeclaredContainer]:
    """Return the containers that say what an application is; none if nothing in its manifests runs all the time."""
    lasting = list_containers(build.objects, LONG_RUNNING) + _list_custom_programs(names[0], build.objects)
    operated = list_operated_containers(build.objects)
    if not (lasting or operated):
        return []
    jobs = [] if build.unrendered else list_containers(build.objects, SHORT_LIVED)
    other_images = filter(None, (string(obj.spec.get("image")) for obj in build.objects if not find_operator(obj)))
    has_unseen_program = bool(build.unrendered) or any(is_in_name(image, names[0]) for image in other_images)
    return select_deciding(names, lasting=lasting, operated=operated, jobs=jobs, has_unseen_program=has_unseen_program)


def _list_custom_programs(name: str, objects: Sequence[Obj]) -> list[DeclaredContainer]:
    """Return the images in custom resources of unknown operators that have the application's name."""
    custom = [obj for obj in objects if describes_program(obj) and not find_operator(obj)]
    containers = [DeclaredContainer(read_image(name_written_image(obj)), obj.name) for obj in custom]
    return [container for container in containers if is_same_name(parse_image(container.image).name, name)]


def _has_similar_image(containers: Sequence[DeclaredContainer], names: Sequence[str]) -> bool:
    return any(is_similar_image(container.image, names) for container in containers)


def _list_own_jobs(build: RenderedFolder, names: Sequence[str]) -> list[DeclaredContainer]:
    """Return the job containers with an image named like the application, else those of its one CronJob."""
    upstream = list_upstream_images(names[0])
    jobs = list_containers(build.objects, SHORT_LIVED)
    own = [job for job in jobs if is_similar_image(job.image, names) or is_image_of(job.image, *upstream)]
    return own or _list_sole_job(build, names[0])


def _list_sole_job(build: RenderedFolder, name: str) -> list[DeclaredContainer]:
    """Return an application's CronJob containers if it runs nothing else, and their one image is no general tool."""
    jobs = list_containers(build.objects, frozenset({"CronJob"}))
    has_unread_parts = build.unrendered or build.unknown
    if len({job.image for job in jobs}) != 1 or has_unread_parts or is_product(name, ()):
        return []
    image = parse_image(jobs[0].image)
    is_tool = image.name in RUNTIMES or is_store(image.name) or find_known(image.name)
    is_published = posixpath.basename(posixpath.dirname(image.repository)) in {"", "library", *list_publishers()}
    is_own = is_named_exactly(jobs[0], [name]) and not (is_tool or is_published)
    return jobs if is_own and has_only_jobs(name, build.objects) else []


def _find_in_values(charts: Sequence[UnrenderedChart], names: Sequence[str]) -> MainImages:
    """Return the main images or tag that the values of unrendered charts, or the URLs of remote bases, give."""
    charts = [chart for chart in charts if chart.release] or charts  # a base beside a chart may be another project
    releases = {find_bare_tag(base, names) for base in charts if not base.release} - {""}
    if len(releases) > 1:
        return MainImages()
    containers: list[DeclaredContainer] = []
    for chart in charts:
        if tag := find_bare_tag(chart, names):
            return _take_tag(tag, chart, names[0])
        containers += list_value_containers(chart, names)
    return _choose(containers, names)


def _take_tag(tag: str, package: UnrenderedChart, name: str) -> MainImages:
    """Return a tag with the chart or the project that it belongs to, so that it's never given to other software."""
    if package.release or find_known(package.name):
        return MainImages(tag=Untrusted(tag), tag_of=Untrusted(package.name))
    # The name of an unknown project may be private, so it isn't recorded.
    is_beside_product = is_product(name, ()) and not is_similar_name(package.name, name)
    return MainImages() if is_beside_product else MainImages(tag=Untrusted(tag), tag_of=Untrusted(name))


def _choose(containers: list[DeclaredContainer], names: Sequence[str]) -> MainImages:
    return MainImages(tuple(map(Untrusted, sorted(choose_images(containers, names)))))


def add_release_tag(
    name: str, main: MainImages, build: RenderedFolder, sources: Sequence[DeclaredSource]
) -> MainImages:
    """Return the main images; if no tag is set, with the Git tag at which the application deploys its upstream."""
    if main.tag or any(parse_image(image).tag or parse_image(image).digest for image in main.images):
        return main
    bases = [describe_source(source) for source in sources if source.path or not source.ref]
    is_all = len(bases) == len(build.unrendered) == 1 and not has_lasting_workloads(build)
    is_in_git = not any(chart.version for chart in build.charts)
    are_values_read = set(build.unknown) <= {OTHER_REPOSITORY, NOT_PACKAGED}
    source_decides = is_all and is_in_git and are_values_read
    if source_decides and bases[0].images and is_similar_name(bases[0].name, name):
        return _take_tag(bases[0].images[0].tag, bases[0], name)._replace(images=main.images)
    return main


def has_only_jobs(name: str, objects: Sequence[Obj]) -> bool:
    """Return whether an application has Jobs or CronJobs, and nothing that may run its software permanently."""
    may_last = any(obj.kind in LONG_RUNNING or describes_program(obj) or is_subscription(obj) for obj in objects)
    has_jobs = any(obj.kind in SHORT_LIVED for obj in objects)
    return has_jobs and not may_last and not _list_products_run_by_others(name, objects)


def _list_products_run_by_others(name: str, objects: Sequence[Obj]) -> set[str]:
    """Return the products in an application's name that it delegates, like `neo4j` to a Neo4jCluster or HelmRelease."""
    products = {plain(run) for run in list_runs(name) if is_product(run, ())}
    subjects = {plain(obj.name.partition("-")[0]) if obj.is_delivery else name_subject(obj) for obj in objects}
    return products & subjects


def _name_own_charts(name: str, build: RenderedFolder) -> set[str]:
    """Return the names of the charts that install the application itself, and not something like its database."""
    charts = {str(chart.name) for chart in build.charts} | {chart.name for chart in build.unrendered}
    is_alone = len(charts) == 1 and not (build.unrendered and has_lasting_workloads(build))
    if is_alone and not (is_companion(min(charts), name) and _may_serve_objects(min(charts), build)):
        return charts
    same = {chart for chart in charts if is_same_name(chart, name)}
    similar = {chart for chart in charts if is_similar_name(chart, name) and not is_companion(chart, name)}
    return same or similar | (charts & GENERAL_CHARTS) or _name_own_bases(name, build)


def _may_serve_objects(chart: str, build: RenderedFolder) -> bool:
    """Return whether a chart like `redis` may just support a program among the application's other manifests."""
    may_run = any(obj.kind in LONG_RUNNING or obj.is_delivery or describes_program(obj) for obj in build.objects)
    return may_run or bool(build.objects and is_store(chart))


def _name_own_bases(name: str, build: RenderedFolder) -> set[str]:
    """Return the names of versioned remote bases that install what the application is named after, like `keda`.

    Empty if the application has a chart or a long-running workload.
    """
    if has_lasting_workloads(build) or build.charts:
        return set()
    named = set(filter(None, map(find_known, list_runs(name))))
    return {base.name for base in build.unrendered if base.images and find_known(base.name) in named}


def _is_helper(chart: UnrenderedChart, name: str) -> bool:
    """Return whether a chart only supports the application, as `redis` does for `shop`, or runs nothing."""
    return is_companion(chart.name, name) or (is_accessory(chart.name, name) and not find_known(chart.name))
