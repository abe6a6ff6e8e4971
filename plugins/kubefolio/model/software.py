"""The software catalogue: recognizes software by name, chart and image."""

import re
from collections.abc import Iterable, Sequence
from functools import cache

from kubefolio.core.language import current_language
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.image import flatten, list_origins, parse_image
from kubefolio.facts.kinship import RUNTIMES, is_store
from kubefolio.facts.software import PARTS, TABLE, Software, plain, read_rows

__all__ = [
    "GENERAL",
    "MIN_LETTERS",
    "MIRRORED",
    "TABLE",
    "SoftwareCatalogue",
    "describe",
    "our_software",
    "plain",
    "read_rows",
    "software_catalogue",
]

GENERAL = frozenset({"apptemplate", "common", "base", "raw", "generic"})
"""Charts that can install anything."""
MIRRORED = "mirrored-"
"""Rancher mirrors `coredns/coredns` as `rancher/mirrored-coredns-coredns`."""
MIN_LETTERS = 4
"""The first words of a name must have this many letters to tell its software."""
_STORES = frozenset({"postgresql", "mysql", "mariadb", "mongodb", "redis", "valkey", "memcached"})
_STORE_IMAGES = {
    **{name: name for name in (*_STORES, "dragonfly")},
    **dict.fromkeys(("postgres", "postgis", "pgvector", "pgvecto-rs", "cloudnative-vectorchord"), "postgresql"),
    "mongo": "mongodb",
}
"""The catalogue doesn't list these: beside an application, they don't say what it is."""
_OF_A_STORE = re.compile(
    r"sql|postgres|^pg|db\b|database|redis|valkey|cache|exporter|backup|busybox|alpine|shell|proxy"
)
"""Names of databases, and of the helpers that run beside them."""
_PART = re.compile(f"{PARTS.pattern}|agent|chart|cluster|configs?|controller|core|crds?|helm|manager|operator|stack")
"""Last words of the charts and images in which a product comes."""
_ABOUT = frozenset({"alerts", "backup", "backups", "dashboards", "monitoring", "observability", "rules", "secrets"})
"""Words for what's kept beside a product, and isn't that product."""


def _is_store(software: Software | None) -> bool:
    return software is not None and software.id in _STORES


def _tells_software(name: str, software: Software) -> bool:
    """Return whether an image's name is enough without its maker. Owners call their own software `notes`, too."""
    is_infrastructure = software.group != "people"
    return is_infrastructure and plain(name).startswith(plain(software.id))


def describe(software: Software | None) -> str:
    """Return what software is for, in the current language."""
    if software is None:
        return ""
    return software.que if current_language().code.startswith("es") and software.que else software.what


class SoftwareCatalogue:
    """The software catalogue by name and image; the first match counts."""

    def __init__(self, rows: Iterable[Software]) -> None:
        self.by_name: dict[str, Software] = {}
        self._by_image: dict[str, Software] = {}
        self._stated: set[str] = set()
        ours = set(read_rows())
        for row in rows:
            for name in (row.id, row.name, *row.aliases):
                self.by_name.setdefault(plain(name), row)
                if row not in ours:
                    self._stated.add(plain(name))
            for image in row.images:
                self._by_image.setdefault(flatten(image), row)
                name = image.rpartition("/")[2]
                if _tells_software(name, row):
                    self._by_image.setdefault(flatten(name), row)

    def of_image(self, image: str) -> Software | None:
        """Return the software of an image, whatever registry or mirror it comes from."""
        for origin in list_origins(image):
            if software := self._by_image.get(origin):
                return software
        if mirrored := parse_image(image).name.partition(MIRRORED)[2]:
            return self.by_name.get(plain(mirrored.removeprefix("library-")))
        return None

    def find(self, name: str, charts: Iterable[str], images: Sequence[str], prefix: str = "") -> Software | None:
        """Return an application's software: by its name, its only chart, its images, or the first words of its name.

        `prefix` is the first word of its name, if many applications share it.
        """
        short_name = name.removeprefix(prefix)
        if self._has_more_than_a_store(name, images):
            charts = [chart for chart in charts if not _is_store(self.by_name.get(plain(chart)))]
            images = [image for image in images if not _is_store(self.of_image(image))]
        charts = list(charts)
        if plain(name) in self._stated:
            return self.by_name[plain(name)]
        return (
            self._find_by_only_image(charts, images)
            or self._find_by_name(name, charts)
            or self.by_name.get(plain(short_name))
            or self._find_by_chart(charts)
            or self._find_store(images)
            or self._find_by_images(name, images)
            or self._find_by_first_words(short_name, charts, images)
        )

    def _find_by_name(self, name: str, charts: Sequence[str]) -> Software | None:
        """Return the software of this name, unless it's named after its chart: `pihole-dns` may be Pi-hole itself."""
        software = self.by_name.get(plain(name))
        of_chart = self._find_by_chart(charts)
        if software is None or of_chart is None or software.id.startswith(of_chart.id):
            return software
        return of_chart if plain(name).startswith(plain(of_chart.id)) else software

    def _has_more_than_a_store(self, name: str, images: Sequence[str]) -> bool:
        """Return whether a database in an application only serves its other images."""
        others = (image for image in images if not _is_store(self.of_image(image)))
        return not _OF_A_STORE.search(name) and any(not _OF_A_STORE.search(parse_image(image).name) for image in others)

    def _find_by_only_image(self, charts: Sequence[str], images: Sequence[str]) -> Software | None:
        """Return the product that's all an application runs, whatever that is called."""
        names = {parse_image(image).name for image in images}
        if len(names) != 1 or names & RUNTIMES or set(map(plain, charts)) - GENERAL:
            return None
        software = self.of_image(images[0])
        return software if software and software.group == "people" else None

    def _find_store(self, images: Iterable[str]) -> Software | None:
        """Return the database that these images run, if the others only help it."""
        names = [parse_image(image).name for image in images]
        stores = {_STORE_IMAGES.get(name) for name in names if name in _STORE_IMAGES or not _OF_A_STORE.search(name)}
        return self.by_name.get(stores.pop() or "") if len(stores) == 1 else None

    def is_image_of(self, image: str, software: Software | None) -> bool:
        """Return whether an image is known to run this software."""
        return software is not None and software in (self.of_image(image), self._find_store([image]))

    def _find_by_chart(self, charts: Iterable[str]) -> Software | None:
        names = {plain(chart) for chart in charts} - GENERAL
        stacks = {name for name in names if name.endswith("stack")}
        candidates = stacks or names  # a stack is made of the others
        return self.by_name.get(candidates.pop()) if len(candidates) == 1 else None

    def _find_by_images(self, name: str, images: Iterable[str]) -> Software | None:
        recognised = []
        for image in images:
            software = self.of_image(image) or self._find_by_last_words(name, parse_image(image).name)
            if software is None and plain(name) in plain(parse_image(image).name):
                return None  # the owner's own software
            if software and software not in recognised:
                recognised.append(software)
        return recognised[0] if len(recognised) == 1 else None

    def _find_by_last_words(self, name: str, image_name: str) -> Software | None:
        """Return the infrastructure that both an image and the end of a name are called after."""
        software = self.by_name.get(plain(image_name))
        is_named = software and name.endswith(f"-{image_name}") and image_name not in RUNTIMES
        return software if software and is_named and _tells_software(image_name, software) else None

    def _find_by_first_words(self, name: str, charts: Sequence[str], images: Sequence[str]) -> Software | None:
        words = re.findall(r"[a-z0-9]+", name.lower())
        if words and is_store(words[-1]):  # `notes-db` isn't Notes
            return self._find_store(words[-1:])
        packages = (*charts, *(parse_image(image).name for image in images))
        has_own_package = any(plain(package).startswith(plain(name)) for package in packages)
        if has_own_package and words and not _PART.fullmatch(words[-1]):
            return None  # `drone-maps` with a chart of that name is a program of its own
        if not packages and _ABOUT.intersection(words[1:]):
            return None  # `velero-monitoring` only watches Velero
        for count in range(len(words), 0, -1):
            beginning = "".join(words[:count])
            if len(beginning) >= MIN_LETTERS and beginning in self.by_name:
                runs_it = not images or any(words[0] in plain(parse_image(image).repository) for image in images)
                return self.by_name[beginning] if runs_it else None  # `immich-backup` isn't Immich
        return None


@cache
def our_software() -> SoftwareCatalogue:
    """Return the catalogue without the owner's additions."""
    return SoftwareCatalogue(read_rows())


@once
def software_catalogue(facts: FactSet) -> SoftwareCatalogue:
    """Return our catalogue with the owner's additions."""
    return SoftwareCatalogue((*facts.software, *read_rows())) if facts.software else our_software()
