"""Find the main image in the values of a chart that wasn't rendered."""

from collections.abc import Iterator, Sequence

from kubefolio.facts.image import is_image_of, parse_image
from kubefolio.facts.kinship import GENERAL_CHARTS, is_companion
from kubefolio.facts.programs import is_own_image, list_upstream_images
from kubefolio.facts.software import plain
from kubefolio.facts.values import mapping
from kubefolio.sources.gitops.describe.container_choice import is_among
from kubefolio.sources.gitops.files.repository import UnrenderedChart, ValueImage
from kubefolio.sources.gitops.render.containers import DeclaredContainer

MAIN_SECTIONS = frozenset(
    {"global", "image", "images", "app", "main", "server", "controller", "controllerManager", "manager"}
    | {"deployment", "statefulset", "daemonset", "workload", "container"}
)
"""Keys in Helm values under which charts usually have their main image, besides the chart's name."""
_MAIN_KEYS = {"external-secrets": ("image",)}
"""For some charts, the only path in the values from which they read their main image."""


def find_bare_tag(chart: UnrenderedChart, names: Sequence[str]) -> str:
    """Return the main image's tag if a chart's values set only the tag, like `image: {tag: 1.2}`; else ""."""
    main = [
        image for image in _list_used_images(chart) if _is_in_main_section(image, names) or _is_main_container(image)
    ]
    specific = [image for image in main if "global" not in image.path and image.tag] or main
    tags = {image.tag for image in specific}
    if len(tags) != 1 or any(image.name for image in specific):
        return ""
    return tags.pop()


def list_value_containers(chart: UnrenderedChart, names: Sequence[str]) -> list[DeclaredContainer]:
    """Return the containers in a chart's values that may be the application."""
    return list(_list_main_containers(chart, names)) or _list_namesakes(chart, names) or _list_parts(chart, names)


def _list_used_images(chart: UnrenderedChart) -> list[ValueImage]:
    return [image for image in chart.images if image.path == _MAIN_KEYS.get(chart.name, image.path)]


def _is_in_main_section(image: ValueImage, names: Sequence[str]) -> bool:
    sections = [key for key in image.path if key not in MAIN_SECTIONS]
    return all(is_among(section, names) for section in sections)


def _is_main_container(image: ValueImage) -> bool:
    return image.path == ("controllers", "main", "containers", "main", "image")


def _list_main_containers(chart: UnrenderedChart, names: Sequence[str]) -> Iterator[DeclaredContainer]:
    for image in _list_used_images(chart):
        match image.path:
            case ("controllers" | "workload", workload, *_, "containers", container, "image"):
                is_complete = chart.name in GENERAL_CHARTS  # other charts have containers of their own
                if is_complete or is_own_image(image.name, names):
                    kind = mapping(mapping(chart.values.get("controllers")).get(workload)).get("type")
                    yield DeclaredContainer(image.reference, workload, container, is_job=kind in ("cronjob", "job"))
            case ("server", *_, "containers", "main", "image") if is_own_image(image.name, names):
                yield DeclaredContainer(image.reference)
            case _ if image.name and _is_in_main_section(image, names):
                yield DeclaredContainer(image.reference, workload="main" if image.path == ("image",) else "")


def _list_namesakes(chart: UnrenderedChart, names: Sequence[str]) -> list[DeclaredContainer]:
    """Return the images in a chart's values that match `names`: by the catalogue, or as `shop/api` does `shop-api`."""
    upstream = [image for name in names for image in list_upstream_images(name)]
    namesakes = []
    for image in _list_used_images(chart):
        *_, project, name = f"/{image.name}".split("/")
        is_named = image.path[1:] in ((), ("image",)) and (is_among(name, names) or is_among(project + name, names))
        is_in_own_section = [key for key in image.path if key not in MAIN_SECTIONS] == [name]
        is_in_top_section = image.path[1:] == ("image",)
        is_in_main_place = is_in_own_section or is_in_top_section
        if is_named or (is_in_main_place and is_image_of(image.name, *upstream)):
            namesakes.append(DeclaredContainer(image.reference))
    return namesakes


def _list_parts(chart: UnrenderedChart, names: Sequence[str]) -> list[DeclaredContainer]:
    """Return the images of a product's parts if there are several with one tag, like `shop/api:2` and `shop/web:2`."""
    images = [image for image in _list_used_images(chart) if not is_companion(parse_image(image.name).name, *names)]
    parts = [image for image in images if image.tag and any(plain(name) in plain(image.name) for name in names)]
    is_one_release = len({image.name for image in parts}) > 1 and len({image.tag for image in parts}) == 1
    return [DeclaredContainer(image.reference) for image in parts] if is_one_release else []
