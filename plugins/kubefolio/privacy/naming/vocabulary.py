"""The first question about a name: does a word say anything about the owner?"""

import re
from collections.abc import Callable, Collection, Mapping
from functools import cache, cached_property

from kubefolio.facts.image import parse_image
from kubefolio.facts.software import list_publishers
from kubefolio.model.software import our_software, plain
from kubefolio.privacy.hosts import LISTS, WELL_KNOWN
from kubefolio.privacy.naming.keys import key_of, remember_recent, split_key
from kubefolio.support.files import package_path
from kubefolio.support.frozen import frozen

GENERATED = ("pods.name", "jobs.name")
"""The fields whose names Kubernetes makes up."""
LONGEST = 6
"""Parts of an image's path that are looked up together."""

_RANDOM = re.compile(r"[b-df-hj-np-tv-xz0-9]{5,15}")
"""What Kubernetes appends to a name. In a pod's long name, hash and suffix run together."""
_UID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_HASH = r"(?:(?=[a-f]*\d)[0-9a-f]{7,}|[a-f]{40})"
"""A short one needs a digit, or it could be a word."""
_COUNTER = re.compile(rf"[a-z]|v?\d+[a-z]?|ei-[0-9a-f]+|(?:{_HASH}|{_UID}(?:-[a-z])?)(?:-{_RANDOM.pattern})?")
"""What tells the copies of something apart: `mon-a`, `postgres-17`, Longhorn's `ei-1a2b`, or a hash or UID."""
_VALUE = re.compile(rf"{_COUNTER.pattern}|\d+-[a-z]\d+|\d+(?:[kmgtpe]i|t\d+)|v\d+(?:alpha|beta)\d+")
"""Also releases such as `3-r0`, quantities, times and versions of APIs."""
_API_VERSION = re.compile(r"v\d")


@frozen
class Vocabulary:
    """The words that anybody's cluster could have.

    Rule: ordinary words, public software and counters say nothing about the owner. All other words may.

    Example: `redis-cache-2` is generic. In the image `ghcr.io/acme/redis`, only `acme` is the owner's.
    """

    has_software: bool
    """False with `software: alias`, which makes the names of public software the owner's."""
    suffixes: frozenset[str]
    """The random words that end the names of this cluster's pods and Jobs."""
    owner_accounts: frozenset[str] = frozenset()
    """The accounts that have the GitOps repositories. Their owner may also publish software that we know."""

    def is_generic(self, key: str, known: Collection[str] = ()) -> bool:
        """Return whether a name that somebody chose has only known names and common words, perhaps with counters."""

        def is_word(part: str) -> bool:
            return part in known or self._is_common_word(part)

        parts = split_key(key, lambda part: is_word(part) or bool(_COUNTER.fullmatch(part)))
        return any(map(is_word, parts))

    @cached_property
    def says_nothing(self) -> Callable[[str], bool]:
        """Tells whether a part of any text, even a generated one, says nothing about the owner."""
        return remember_recent(self._is_common)

    def _is_common(self, part: str) -> bool:
        return part in self.suffixes or bool(_VALUE.fullmatch(part)) or self._is_common_word(part)

    @cached_property
    def _is_common_word(self) -> Callable[[str], bool]:
        return remember_recent(self._is_ordinary_or_software)

    def _is_ordinary_or_software(self, part: str) -> bool:
        """Return whether a part is an ordinary word or public software, perhaps with a number as in `redis7`."""
        word = plain(part)
        software = our_software().by_name if self.has_software else ()
        if word in software or word in ordinary():
            return True
        stem = word.rstrip("0123456789")
        is_attached = not part.rpartition("-")[2].isdigit()
        return is_attached and len(stem) > 1 and (stem in software or stem in ordinary())

    def is_publisher(self, part: str) -> bool:
        """Return whether a part of an image's path is somebody else's account that publishes public software."""
        return self.has_software and part in publishers() and part not in self.owner_accounts

    def list_own_parts(self, image: str) -> tuple[str, ...]:
        """Return the keys of the parts of an image's path that don't belong to public software."""
        parsed = parse_image(image)
        own, _ = self.split_path(parsed.repository, parsed.registry)
        keys = [key_of(part) for part in own if not self.is_publisher(part)]
        keys = [key for key in keys if key and not _API_VERSION.fullmatch(key)]
        if self.is_generic("-".join(keys)):
            return ()
        return tuple(key for key in keys if not self.is_generic(key))

    def split_path(self, path: str, host: str) -> tuple[list[str], list[str]]:
        """Split an image's path before the part that belongs to public software."""
        parts = path.split("/")
        if not self.has_software:
            return parts, []
        if is_well_known(host):
            for start, part in enumerate(parts[:-1]):
                if self.is_publisher(part):
                    return parts[:start], parts[start:]
                if part.strip(":"):  # only the first part is an account
                    break
        for start in reversed(range(max(len(parts) - LONGEST, 0), len(parts))):
            if our_software().of_image("/".join(parts[start:])):
                return parts[:start], parts[start:]
        return parts, []


@cache
def ordinary() -> frozenset[str]:
    return frozenset(map(plain, LISTS["ordinary"]))


@cache
def everyday_namespaces() -> frozenset[str]:
    """Return the names that many owners give to a namespace. Unlike ordinary words, they explain no other name."""
    lines = package_path("assets/namespaces.txt").read_text("utf-8").splitlines()
    return frozenset(line.partition(" ")[0] for line in lines if not line.startswith("#"))


@cache
def publishers() -> frozenset[str]:
    """Return the accounts that publish the images of public software."""
    return frozenset(LISTS["publishers"]) | list_publishers()


def is_well_known(host: str) -> bool:
    """Return whether everybody uses this registry or Git server. Only there, `library/` is who it seems to be."""
    return not host or host.lower() in WELL_KNOWN


def is_api_group(name: str) -> bool:
    """Return whether a name ends with the API group of public software, such as `cert-manager.io`."""
    head, _, top = name.lower().rpartition(".")
    if not head:
        return False
    domain = head.rpartition(".")[2]
    known = plain(f"{domain}{top}") in ordinary() or (top == "io" and plain(domain) in our_software().by_name)
    return known and ".storageclass." not in name  # in quotas, after the name of a class


def list_suffixes(objects: Mapping[str, str]) -> frozenset[str]:
    """Return the random words that end the names of pods and Jobs, given the field of each object's name."""
    suffixes: set[str] = set()
    for name, place in objects.items():
        if place in GENERATED:
            _, *last_words = name.rsplit("-", 2)
            suffixes.update(filter(_RANDOM.fullmatch, last_words))
    return frozenset(suffixes)
