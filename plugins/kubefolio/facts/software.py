"""Software that's known by name."""

import re
from collections.abc import Iterable
from functools import cache
from typing import Literal

import msgspec

from kubefolio.facts.editions import Public
from kubefolio.facts.image import parse_image
from kubefolio.support.files import package_path

TABLE = package_path("assets/software.tsv")
ONLY_DEFINITIONS = "custom-resource-definitions"
"""The ID for what only installs CRDs."""
_PUNCTUATION = re.compile(r"[^a-z0-9]+")
PARTS = re.compile(
    "api|app|backend|cache|cron|database|db|front|frontend|gateway|proxy|queue|scheduler|server|service|site|store|ui"
    "|web|website|worker"
)
"""Words for a part of an application: `web` and `worker` are one, called after their namespace."""
Group = Literal["people", "data", "delivery", "observability", "security", "platform"]
"""people: what people use."""


class Software(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A row of the software catalogue: ours, or one that the owner adds."""

    id: Public[str]
    """As in `home-assistant`; the owner's rows replace ours."""
    name: Public[str] = ""
    aliases: Public[tuple[str, ...]] = ()
    images: Public[tuple[str, ...]] = ()
    """Ends of image repositories."""
    group: Public[Group] = "people"
    what: Public[str] = ""
    """What it's for, in English."""
    que: Public[str] = ""
    """The same in Spanish."""
    icon: Public[str] = ""
    """Its name in Simple Icons."""


def plain(name: str) -> str:
    """Return a name in lowercase, without spaces and punctuation."""
    word = name.lower().replace("-", "")
    return word if word.isascii() and word.isalnum() else _PUNCTUATION.sub("", word)  # most need no search


@cache
def read_rows() -> tuple[Software, ...]:
    """Return the rows of the catalogue that comes with kubefolio."""
    return tuple(software for software, _ in _read_table())


@cache
def list_discreet() -> frozenset[Software]:
    """Return that catalogue's software for torrents, Usenet, activation and adult content, and the *arr programs."""
    return frozenset(software for software, is_discreet in _read_table() if is_discreet)


@cache
def _read_table() -> list[tuple[Software, bool]]:
    """Return each row with its column `discreet`. That's no field of `Software`, which snapshots store."""
    head, *lines = TABLE.read_text(encoding="utf-8").splitlines()
    rows = []
    for line in lines:
        cells = dict(zip(head.split("\t"), line.split("\t"), strict=True))
        is_discreet = cells.pop("discreet") == "yes"
        several = {name: tuple(filter(None, cells.pop(name).split(","))) for name in ("aliases", "images")}
        rows.append((Software(**cells, **several), is_discreet))  # type: ignore[arg-type]  # a test checks the groups
    return rows


@cache
def list_known_names() -> frozenset[str]:
    """Return all names of that catalogue's software, made plain."""
    return frozenset(_index_by_name())


@cache
def list_publishers() -> frozenset[str]:
    """Return the accounts that publish that catalogue's images."""
    return frozenset(image.partition("/")[0] for row in read_rows() for image in row.images if "/" in image)


@cache
def _index_by_name() -> dict[str, Software]:
    by_name: dict[str, Software] = {}
    for row in read_rows():
        for name in (row.id, row.name, *row.aliases):
            by_name.setdefault(plain(name), row)
    return by_name


def find_known(name: str, images: Iterable[str] = ()) -> Software | None:
    """Return that catalogue's software of this name, else the one that an image is named after."""
    for candidate in (name, *(parse_image(image).name for image in images)):
        if software := _index_by_name().get(plain(candidate)):
            return software
    return None
