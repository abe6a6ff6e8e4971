"""What pages call an application, and what else the owner may: `jellyfin` for `attic-media-jellyfin`.

Pages only use a short name if it names known software. So `ballot-portal` stays whole, although `portal` is accepted
in links and options. If a template's fixed words have an alias, the rest is all that a public page can show.

The names of an application's places are taken off both ends of its name. Its places are its cluster, its namespace,
and its groups: the project, the object that generates it, and the folders above its own. The fixed words of an
ApplicationSet's name template go too. Clusters rarely state their name, so a word that begins or ends most names
counts as one too.

Owners have written these names into their files, so the rules that find them must go on finding them all.
The rest has to identify the application:

- It contains the name of the application's own folder, software, chart, image or workload. So `home-assistant` in
  the namespace `home` stays whole.
- It keeps the product's name, as in `rook-ceph-operator`, and is neither a word like `api` nor another product's name.
- No other application could be called the same. Hidden and unpublished applications have no say in that.

Pages also leave out a last word that only names the deployer's object, as in the HelmRelease `wiki-release`.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import filterfalse, pairwise

from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import parse_image
from kubefolio.facts.kinship import (
    ALIASED,
    is_accessory,
    is_collection,
    is_companion,
    is_component,
    is_layout,
    is_similar_name,
    list_runs,
    name_folder,
)
from kubefolio.facts.merge import seen
from kubefolio.facts.software import find_known
from kubefolio.facts.stages import HOMES, PRODUCTION, STAGES
from kubefolio.model.application_type import Application
from kubefolio.model.unlisted import UnlistedSoftware

_MIN_SHARING = 3
"""Fewer names that begin with one word are no convention."""
_MOST = 0.5
_BEFORE_PRODUCTION = frozenset[str]().union(*STAGES[:PRODUCTION])
"""Without its last word, `wiki-staging` would pass for the real wiki."""
_DEPLOYER_SUFFIX = re.compile(
    r"(?P<rest>.+?)-(?P<suffix>(?:helm-?)?(?:release|chart)|helm|hr|kustomization|ks|application|app)"
)
"""Owners add these to the name of a HelmRelease, a Kustomization or an Application."""


def add_short_names(
    every: Sequence[Application], renamed: Collection[str], stems: Mapping[str, str] | None = None
) -> Iterator[Application]:
    """Yield the applications with their short names, like `jellyfin` for `attic-media-jellyfin`.

    The names in `renamed` are the owner's, and stay whole. `stems` has the names that ApplicationSets generate, each
    with what's left without the template's fixed words.
    """
    stems = stems or {}
    published = [each for each in every if not (each.is_hidden or ALIASED.search(each.name))]
    from_git = [each for each in published if each.gitops or each.declared]
    full_names = {each.name for each in from_git or published}
    cluster_words = _find_cluster_words(full_names)
    candidates = {each: _list_candidates(each, cluster_words) for each in published if each.name not in renamed}
    for application in every:
        if application.name in stems and application.name not in renamed and not application.is_hidden:
            candidates.setdefault(application, set()).add(stems[application.name])
    shortened = _shorten_all(every, published, candidates)
    yield from _drop_suffixes(list(shortened), renamed)


def _shorten_all(
    every: Sequence[Application], published: Iterable[Application], candidates: Mapping[Application, set[str]]
) -> Iterator[Application]:
    ambiguous = _find_ambiguous_names(published, candidates)
    for application in every:
        names = tuple(sorted(candidates.get(application, ()), key=lambda name: (len(name), name)))
        if not names:
            yield application
            continue
        unique = [name for name in names if name not in ambiguous]
        shortest = next(iter(unique), "")
        shown = next((name for name in unique if _may_show(name, application)), "")
        yield replace(application, shortened=shown, abbreviations=names, shortest=shortest)


def _drop_suffixes(every: Sequence[Application], renamed: Collection[str]) -> Iterator[Application]:
    """Yield the applications, with `wiki` shown for `wiki-release` if no other one can be called that.

    The other short names come first, since owners may have written them into their files.
    """
    published = [each for each in every if not (each.is_hidden or ALIASED.search(each.name))]
    bare_names = {each: _strip_suffix(each) for each in published if each.name not in renamed}
    spellings = {each: {*each.abbreviations, bare_names.get(each, "")} for each in published}
    ambiguous = _find_ambiguous_names(published, spellings)
    for application in every:
        bare = bare_names.get(application)
        if bare and bare not in ambiguous:
            abbreviations = tuple(dict.fromkeys((bare, *application.abbreviations)))
            yield replace(application, shortened=bare, abbreviations=abbreviations)
        else:
            yield application


def _strip_suffix(application: Application) -> str:
    """Return the shown name without a last word for the object that deploys it; empty if it has none."""
    name = application.plain_name
    match = _DEPLOYER_SUFFIX.fullmatch(name)
    if match is None or find_known(name) or not (application.deployed_by or application.declared):
        return ""
    images = [parse_image(image).name for image in application.images]
    if name in images:  # the program itself is called `press-release`
        return ""
    rest = match["rest"]
    is_release = application.deployed_by in ("Flux", "Helm") and match["suffix"].endswith("release")
    programs = {*images, *(chart.name for chart in application.charts)}
    is_its_software = application.software is not None and application.software == find_known(rest)
    return rest if is_release or is_its_software or rest in programs else ""


def _may_show(name: str, application: Application) -> bool:
    """Return whether a short name says what an application is, as `loki-stack` does, or more than its alias."""
    if find_known(name) or ALIASED.search(application.name):
        return True
    runs = application.software
    if runs is None or isinstance(runs, UnlistedSoftware):  # it may be named after an image like `ballot/portal`
        return False
    return name.startswith(f"{runs.id}-")


def _find_ambiguous_names(published: Iterable[Application], candidates: Mapping[Application, set[str]]) -> set[str]:
    """Return the full, former and short names that could mean applications with different full names."""
    claimants = defaultdict[str, set[str]](set)
    for application in (*published, *candidates):
        for name in (application.name, *application.former_names, *candidates.get(application, ())):
            claimants[name].add(application.name)
    return {name for name, full_names in claimants.items() if len(full_names) > 1}


def index_affixes(facts: FactSet) -> dict[str, Sequence[str]]:
    """Return the fixed words of each ApplicationSet's name template that has some."""
    affixes: dict[str, Sequence[str]] = {}
    affixes.update((each.name, each.affixes) for each in seen(facts.declared_application_sets) if each.affixes)
    affixes.update((each.name, each.affixes) for each in seen(facts.application_sets) if each.affixes)
    return affixes


def find_stems(every: Iterable[Application], facts: FactSet) -> dict[str, str]:
    """Return the names of generated applications, each with what's left without its template's fixed words."""
    affixes = index_affixes(facts)
    stems = dict(facts.stems)
    for application in every:
        parent = application.declared.application.parent if application.declared else ""
        owner = application.gitops.owner if application.gitops else parent.partition("ApplicationSet/")[2]
        fixed = {affix for affix in affixes.get(owner, ()) if not _tells_apart(affix, application)}
        if fixed and (candidates := _list_candidates(application, fixed)):
            stems[application.name] = min(sorted(candidates), key=len)
    return stems


def _tells_apart(affix: str, application: Application) -> bool:
    """Return whether fixed words say that it's not the real thing: `staging-plex`, or a `plex-backup` without Plex."""
    if not _BEFORE_PRODUCTION.isdisjoint(list_runs(affix)):
        return True
    images = [parse_image(image).name for image in application.images]
    runs_other_software = bool(images) and not any(is_similar_name(image, application.name) for image in images)
    return runs_other_software and application.name.endswith(affix) and (is_component(affix) or is_companion(affix))


def shorten_recorded(name: str, present: Sequence[Application]) -> str:
    """Return the short name of an application that's gone: known software's name, in the pattern of a present one."""
    products = () if find_known(name) else filter(find_known, list_runs(name))
    for product in filterfalse(is_component, products):
        prefix, _, suffix = name.rpartition(product)
        if any(other.name == f"{prefix}{other.shortened}{suffix}" for other in present):
            is_taken = any(product == other.name or product in other.abbreviations for other in present)
            return name if is_taken else product
    return name


def _find_cluster_words(names: Collection[str]) -> set[str]:
    """Return the runs of words that begin or end most names."""
    counts = Counter[str]()
    for name in names:
        counts.update({end for end, _ in _list_cuts(name)})
    return {end for end, count in counts.items() if count >= _MIN_SHARING and count > _MOST * len(names)}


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
    places -= (_BEFORE_PRODUCTION & {application.name.rpartition("-")[2]}) - cluster_words
    rests = _strip_places(application.name, places)
    if not rests:
        return rests
    own_names = _list_own_names(application, own_folder)
    # Only the nearest places can be products by their names alone: a cluster may be named like software too.
    start = upper_folders.index(application.namespace) if application.namespace in upper_folders else -1
    nearest = {application.namespace, *set(upper_folders[start:]) - cluster_words}
    products = {own_folder, application.software.id if application.software else ""} & own_names
    products.update(_list_products(places, nearest, own_names))
    products = {product for product in products if _contains(application.name, product)}
    candidates = set()
    for rest in rests - cluster_words:
        keeps_products = all(_contains(rest, product) for product in products)
        has_own_name = any(_contains(rest, name) for name in own_names | products)
        if keeps_products and has_own_name and not _would_mislead(rest, application):
            candidates.add(rest)
    return candidates


def _list_products(places: set[str], nearest: set[str], own_names: set[str]) -> Iterator[str]:
    """Yield the products that an application's places are named after, like `longhorn` for `longhorn-system`."""
    for place in filterfalse(is_collection, places):
        product = place.removesuffix("-system")
        if any(_contains(name, product) for name in own_names) or (place in nearest and find_known(product)):
            yield product


def _would_mislead(name: str, application: Application) -> bool:
    """Return whether a name is only a general word, or is that of software which the application doesn't run."""
    if name.isalnum() and (is_component(name) or is_collection(name) or is_accessory(name)):
        return True
    named = find_known(name)
    runs = application.software
    return bool(named and runs and named.id != runs.id and not is_similar_name(name, runs.id))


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


def _list_own_names(application: Application, folder: str) -> set[str]:
    """Return the names of an application's folder, software, charts, images and workloads, without its full name."""
    names = {folder, *(parse_image(image).name for image in application.images)}
    names.update(chart.name for chart in application.charts)
    names.update(workload.name for workload in application.workloads)
    if application.software:
        names.add(application.software.id)
    return {name for name in names if application.name not in name}


def _contains(name: str, words: str) -> bool:
    return f"-{words}-".replace(".", "-") in f"-{name}-".replace(".", "-")
