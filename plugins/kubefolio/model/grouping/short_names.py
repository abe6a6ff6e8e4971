"""What pages call an application: `jellyfin` for `attic-media-jellyfin`.

The names of an application's places are taken off both ends of its name. Its places are its cluster, its namespace,
and its groups: the project, the object that generates it, and the folders above its own. Clusters rarely state their
name, so a word that begins or ends most names counts as one too.

The rest has to identify the application:

- It contains the name of the application's own folder, software, chart, image or workload. So `home-assistant` in
  the namespace `home` stays whole.
- It keeps the product's name, as in `rook-ceph-operator`, and is more than a general word such as `api`.
- No other application could be called the same. Hidden and unpublished applications have no say in that.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from itertools import filterfalse, pairwise
from typing import TYPE_CHECKING

from kubefolio.facts.image import parse_image
from kubefolio.facts.kinship import ALIASED, is_collection, is_component, is_layout, name_folder
from kubefolio.facts.software import find_known
from kubefolio.facts.stages import HOMES, STAGES

if TYPE_CHECKING:
    from kubefolio.model.applications import Application

_MIN_SHARING = 3
"""Fewer names that begin with one word are no convention."""


def shorten_names(every: Iterable[Application], renamed: Collection[str]) -> dict[Application, str]:
    """Return the short name of each application that has one. The names in `renamed` are the owner's, and stay."""
    named = [each for each in every if not (each.is_hidden or ALIASED.search(each.name))]
    cluster_words = _find_cluster_words({each.name for each in named if each.gitops or each.declared})
    candidates = {each: _list_candidates(each, cluster_words) for each in named if each.name not in renamed}
    claimants = defaultdict[str, set[str]](set)
    for application in named:
        for name in (application.name, *application.former_names, *candidates.get(application, ())):
            claimants[name].add(application.name)
    short_names = {}
    for application, names in candidates.items():
        if unique := [name for name in names if len(claimants[name]) == 1]:
            short_names[application] = min(unique, key=lambda name: (len(name), name))
    return short_names


def _find_cluster_words(names: Collection[str]) -> set[str]:
    """Return the runs of words that begin or end more than half of the names."""
    counts = Counter[str]()
    for name in names:
        counts.update({end for end, _ in _list_cuts(name)})
    return {end for end, count in counts.items() if count >= _MIN_SHARING and count > len(names) / 2}


def _list_cuts(name: str) -> Iterator[tuple[str, str]]:
    """Yield each beginning and each ending of a name, with the rest."""
    for at, character in enumerate(name):
        if character in "-.":
            yield name[:at], name[at + 1 :]
            yield name[at + 1 :], name[:at]


def _list_candidates(application: Application, cluster_words: set[str]) -> set[str]:
    """Return each shorter name that would identify an application, if there were no others."""
    (*upper_folders, own_folder), environments = _split_path(application)
    places = {*cluster_words, *upper_folders, *environments, *_list_places(application)}
    rests = _strip_places(application.name, places)
    if not rests:
        return rests
    parts = _list_part_names(application)
    nearest = {application.namespace, *set(upper_folders[-1:]) - cluster_words}  # a cluster may be named like software
    products = set()
    for place in filterfalse(is_collection, places):
        product = place.removesuffix("-system")
        is_product = any(_contains(part, product) for part in parts) or (place in nearest and find_known(product))
        if is_product and _contains(application.name, product):
            products.add(product)
    own_names = {own_folder, *parts, *products}
    candidates = set()
    for rest in rests:
        is_general = rest in cluster_words or is_component(rest) or (rest.isalnum() and is_collection(rest))
        keeps_products = all(_contains(rest, product) for product in products)
        if keeps_products and not is_general and any(_contains(rest, name) for name in own_names):
            candidates.add(rest)
    return candidates


def _strip_places(name: str, places: Collection[str]) -> set[str]:
    """Return all that can be left of a name when places are taken off its ends. Known software's name isn't cut."""
    rests = set()
    uncut = [name]
    while uncut:
        longer = uncut.pop()
        for end, rest in _list_cuts(longer):
            if end in places and rest not in rests and not find_known(longer):
                rests.add(rest)
                uncut.append(rest)
    return rests


def _list_places(application: Application) -> Iterator[str]:
    """Yield an application's namespace, clusters and project, and the object that generates it."""
    yield application.namespace
    yield from application.environments
    if gitops := application.gitops:
        yield from (gitops.destination_cluster, gitops.project, gitops.owner)
    if application.declared:
        declared = application.declared.application
        yield declared.parent.rpartition("/")[2]
        yield from (place for place in (declared.destination, declared.project) if isinstance(place, str))


def _split_path(application: Application) -> tuple[list[str], list[str]]:
    """Return the folders down to an application's own, and those of environments, like `prod` in `apps/wiki/prod`."""
    paths = [application.declared.application.folder] if application.declared else []
    paths += [source.path for source in application.gitops.sources] if application.gitops else []
    folders = map(name_folder, next(filter(None, paths), "").strip("/").split("/"))
    nested = [""]
    environments = []
    for parent, folder in pairwise(["", *folders]):
        if parent in HOMES or any(folder in names for names in STAGES):
            environments.append(folder)
        elif not (is_layout(folder) or folder in HOMES):
            nested.append(folder)
    return nested, environments


def _list_part_names(application: Application) -> set[str]:
    """Return the names of an application's software, charts, images and workloads, unless they repeat its own."""
    names = {parse_image(image).name for image in application.images}
    names.update(chart.name for chart in application.charts)
    names.update(workload.name for workload in application.workloads)
    if application.software:
        names.add(application.software.id)
    return {name for name in names if application.name not in name}


def _contains(name: str, words: str) -> bool:
    return f"-{words}-".replace(".", "-") in f"-{name}-".replace(".", "-")
