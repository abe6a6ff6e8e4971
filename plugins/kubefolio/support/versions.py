"""The order of versions: that of Semantic Versioning, for any count of numbers."""

import re
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

Direction = Literal["upgraded", "downgraded", "changed"]

_SEMVER = re.compile(r"v?(\d{1,20}(?:\.\d{1,20}){0,2})(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?", re.ASCII)
_TAG = re.compile(
    r"(?P<prefix>\D*?)v?(?P<numbers>\d+(?:\.\d+)*)"
    r"(?:[-._]?(?P<stage>alpha|beta|rc|pre|preview|dev|snapshot|nightly|canary|(?<=\d)[ab](?=\d))(?![a-z])"
    r"[-.]?(?P<serial>\d*))?(?P<suffix>.*)",
    re.ASCII,
)
_STAGES = {"a": "alpha", "b": "beta", "dev": "0", "snapshot": "0", "nightly": "0", "canary": "0"}
"""Stages that the alphabet would put in the wrong place."""
_HASH = re.compile(r"@?sha256:\w+|\bg?(?=\d*[a-f])[0-9a-f]{7,}\b|(?<![\w.])\d{7}(?![\w.])|\bname-\w{7}\b")
"""A digest, a commit, or the alias that stands for one on a public site."""
_DIGITS = re.compile(r"\d+", re.ASCII)
_RELEASE = re.compile(r"v?(?!0\.0(?!\d))(\d{1,6}\.\d{1,6})(?!\d)", re.ASCII)
_MAX_CHARACTERS = 256


@dataclass(frozen=True, order=True)
class VersionNumber:
    """A version. 1.2 is 1.2.0, and a pre-release comes before its release."""

    numbers: tuple[int, ...] = field(compare=False)
    prerelease: str = field(default="", compare=False)
    _rank: tuple[object, ...] = field(init=False, repr=False)

    def __post_init__(self) -> None:
        """Compute what versions are compared by."""
        numbers = list(self.numbers)
        while numbers and not numbers[-1]:
            numbers.pop()
        identifiers = tuple(map(_rank_identifier, self.prerelease.split(".")))
        object.__setattr__(self, "_rank", (tuple(numbers), not self.prerelease, identifiers))

    def first(self, count: int) -> tuple[int, ...]:
        """Return so many of its numbers; those that it lacks are 0."""
        return (self.numbers + (0,) * count)[:count]


def _rank_identifier(identifier: str) -> tuple[bool, int | str]:
    return (False, int(identifier)) if identifier.isdigit() else (True, identifier)


def parse_semver(text: str) -> VersionNumber | None:
    """Return a version as Helm, Argo CD and Flux read it: whatever follows a `-` is a pre-release."""
    match = _SEMVER.fullmatch(text)
    if match is None or len(text) > _MAX_CHARACTERS:
        return None
    return VersionNumber(_list_numbers(match[1]), match[2] or "")


class Tag(NamedTuple):
    """A version as images and nodes have it, such as `version-12.0.0-rc.1-alpine3.22`."""

    prefix: str
    version: VersionNumber
    suffix: str
    """A variant or a build, such as `-alpine3.22` or `+k3s1`."""


def parse_tag(text: str) -> Tag | None:
    """Return the parts of a tag; None if it has no number but in a hash."""
    match = _TAG.fullmatch(_HASH.sub("", text[:_MAX_CHARACTERS].lower()))
    if match is None:
        return None
    prerelease = ""
    if stage := match["stage"]:
        prerelease = f"{_STAGES.get(stage, stage)}.{match['serial'] or 0}"
    return Tag(match["prefix"], VersionNumber(_list_numbers(match["numbers"]), prerelease), match["suffix"])


def find_direction(before: str, after: str) -> Direction:
    """Return which way a tag moved; `changed` if the two have no order."""
    old = parse_tag(before)
    new = parse_tag(after)
    if old is None or new is None or old.prefix != new.prefix or _is_same_line(old.version, new.version):
        return "changed"
    if old.version != new.version:
        return "upgraded" if new.version > old.version else "downgraded"
    old_build = _list_numbers(old.suffix)
    new_build = _list_numbers(new.suffix)
    is_same_variant = _DIGITS.split(old.suffix) == _DIGITS.split(new.suffix)
    if not is_same_variant or old_build == new_build:
        return "changed"
    return "upgraded" if new_build > old_build else "downgraded"


def shorten_version(*versions: str) -> str:
    """Return the release that all versions belong to, like `1.30`; nothing if they differ, or one has none.

    0.0.31 has none: there was no release 0.0.
    """
    releases = {match[1] if (match := _RELEASE.match(version)) else "" for version in versions}
    return releases.pop() if len(releases) == 1 else ""


def _is_same_line(old: VersionNumber, new: VersionNumber) -> bool:
    """Return whether one tag may follow the releases of the other's line, as `16` does those of `16.4`."""
    shorter, longer = sorted((old.numbers, new.numbers), key=len)
    return shorter != longer and shorter == longer[: len(shorter)]


def _list_numbers(text: str) -> tuple[int, ...]:
    return tuple(map(int, _DIGITS.findall(text)))
