"""Choose an application's main containers by the names of their images, containers and workloads."""

from collections.abc import Sequence

from kubefolio.facts.image import is_image_of, parse_image
from kubefolio.facts.kinship import (
    RUNTIMES,
    VPN_SIDECARS,
    is_companion,
    is_product,
    is_same_name,
    is_similar_name,
    is_store,
    list_prefixes,
)
from kubefolio.facts.programs import is_client, is_own_image, list_upstream_images
from kubefolio.sources.gitops.render.containers import DeclaredContainer

MAIN_CONTAINERS = ("app", "main")


def choose_images(containers: list[DeclaredContainer], names: Sequence[str]) -> set[str]:
    """Return an application's main images. `names` has the application's name first, then its charts' names."""
    chosen = _narrow(_without_vpn(containers, names[0]), names)
    return {container.image for container in chosen if not (container.is_job and is_client(container.image, names[0]))}


def is_among(word: str, names: Sequence[str]) -> bool:
    """Return whether a word is one of the names, apart from case and punctuation."""
    return any(is_same_name(word, name) for name in names)


def is_similar_image(image: str, names: Sequence[str]) -> bool:
    """Return whether an image's name contains one of the names, or the other way round."""
    return any(is_similar_name(parse_image(image).name, name) for name in names)


def is_named_exactly(container: DeclaredContainer, names: Sequence[str]) -> bool:
    """Return whether a container's workload or image has one of the names."""
    return is_among(container.workload, names) or is_own_image(container.image, names)


def _without_vpn(containers: list[DeclaredContainer], name: str) -> list[DeclaredContainer]:
    """Drop a VPN sidecar like Gluetun if the application is named after another container, as `qbittorrent-vpn` is."""
    others = [container for container in containers if _name_product(container) not in VPN_SIDECARS]
    is_sidecar = any(_name_product(container) in name.split("-") for container in others)
    return others if is_sidecar else containers


def _name_product(container: DeclaredContainer) -> str:
    return parse_image(container.image).name.partition("-")[0]


def _narrow(containers: list[DeclaredContainer], names: Sequence[str]) -> list[DeclaredContainer]:
    """Return the containers most likely to be the application: by image name, else by workload and container name."""
    for name in names:
        if same := [container for container in containers if is_same_name(parse_image(container.image).name, name)]:
            return _prefer_main_place(same, names)
    # Known software may publish its image under another name, which the catalogue lists.
    upstream = list_upstream_images(names[0])
    if listed := [container for container in containers if is_image_of(container.image, *upstream)]:
        return _prefer_main_place(listed, names)
    candidates = _without_companions(containers, names)
    similar = [container for container in candidates if is_similar_image(container.image, names)]
    preferred = _prefer_main_place(similar or candidates, names)
    return _without_additions([container for container in preferred if container.image])


def _without_companions(containers: list[DeclaredContainer], names: Sequence[str]) -> list[DeclaredContainer]:
    """Drop helpers such as databases and exporters. If all are helpers, keep those that may be the application."""
    if own := [container for container in containers if not is_companion(parse_image(container.image).name, *names)]:
        return own
    if in_main_workload := [container for container in containers if is_among(container.workload, (*names, "main"))]:
        return in_main_workload  # a database may be called anything
    if not is_store(names[0]) and is_product(names[0], ()):
        return []  # none of these is the product that the application is named after
    if len({container.image for container in containers}) == 1:
        return containers  # there's nothing else that it could help
    return [container for container in containers if is_store(parse_image(container.image).name)]


def _without_additions(containers: list[DeclaredContainer]) -> list[DeclaredContainer]:
    """Drop containers whose image extends another image's name, like `headscale-ui` beside `headscale`."""
    programs = {parse_image(container.image).name for container in containers} - RUNTIMES
    additions = {program for program in programs if programs.intersection(list_prefixes(program)[1:])}
    return [container for container in containers if parse_image(container.image).name not in additions]


def _prefer_main_place(containers: list[DeclaredContainer], names: Sequence[str]) -> list[DeclaredContainer]:
    main_names = (*names, *MAIN_CONTAINERS)
    containers = [container for container in containers if is_among(container.workload, main_names)] or containers
    containers = [container for container in containers if is_among(container.name, main_names)] or containers
    led = {container.workload for container in containers if _names_its_workload(container)}
    return [container for container in containers if container.workload not in led or _names_its_workload(container)]


def _names_its_workload(container: DeclaredContainer) -> bool:
    """Return whether a container's name ends its workload's, like `server` in `shop-server`, as a main one's does."""
    return bool(container.name) and f"-{container.workload}".endswith(f"-{container.name}")
