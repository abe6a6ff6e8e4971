"""Names of container images, and paths of repositories."""

import re
from functools import cached_property, lru_cache
from itertools import filterfalse

from kubefolio.facts.urls import split_git_url
from kubefolio.support.frozen import frozen

_MANY = 16_384
"""Images to remember. A build goes through all in turn, so a cache that's too small never has one."""
COMMIT = re.compile(r"(?<![0-9a-f])(?:(?=\d*[a-f])[0-9a-f]{7,64}|\d{7})(?![0-9A-Za-z])")
"""A whole or a shortened commit. More than seven digits alone are a date or a counter."""


@frozen
class Image:
    registry: str
    repository: str
    """As in `cilium/cilium`."""
    tag: str
    digest: str

    @cached_property
    def name(self) -> str:
        return self.repository.rpartition("/")[2]

    @property
    def short(self) -> str:
        return f"{self.repository}:{self.tag}" if self.tag else self.repository


@lru_cache(maxsize=_MANY)
def parse_image(text: str) -> Image:
    """Split an image reference; a first part with a dot, a colon or `localhost` is a registry."""
    name, _, digest = text.partition("@")
    head, slash, rest = name.partition("/")
    registry = head if slash and ("." in head or ":" in head or head == "localhost") else ""
    path = rest if registry else name
    repository, colon, tag = path.rpartition(":")
    return Image(registry, repository if colon else path, tag if colon else "", digest)


_SEPARATORS = re.compile(r"[/_.-]+")
_REPACKAGED = re.compile(r"^(?:(?:mirrored|mirror|hardened|library|dhi)-)+")
_VARIANT = re.compile(
    r"(?:-(?:distroless|fips|ubi\d*|rhel\d*|alpine|debian|ubuntu|slim|debug|rootless|nonroot|unprivileged"
    r"|linux|amd64|arm64|arm|oss|enterprise|ce|ee)){1,3}$"
)
_COMMON_NAME = re.compile(
    "admin|agent|api|app|backend|client|controller|core|dashboard|driver|exporter|frontend|gateway|main|manager"
    "|node|operator|pilot|proxy|registry|router|runner|server|ui|web|webhook|worker"
)
"""Names that only tell the software together with its maker: `calico/node` isn't Node.js."""
_MAX_WORDS = 12


@lru_cache(maxsize=_MANY)
def flatten(repository: str) -> str:
    """Return a repository as a mirror without folders names it: `calico-node`."""
    return _SEPARATORS.sub("-", repository)


@lru_cache(maxsize=_MANY)
def list_origins(image: str) -> tuple[str, ...]:
    """Return the flattened repositories that an image may be a copy or a variant of, the closest first."""
    folder, _, name = parse_image(image).repository.rpartition("/")
    name = flatten(name)
    origins: list[str] = []
    for spelling in dict.fromkeys((name, _VARIANT.sub("", _REPACKAGED.sub("", name)))):
        words = flatten(f"{folder}/{spelling}").strip("-").split("-")[-_MAX_WORDS:]
        origins.extend("-".join(words[start:]) for start in range(len(words) - 1))
        origins.append(spelling)
    return tuple(origins)


def is_image_of(image: str, *repositories: str) -> bool:
    """Return whether an image is one of upstream's, such as `cilium/cilium`, under any registry, mirror or variant.

    An image can be given any name, so False means "not recognised". Alone, it never supports a negative verdict.
    """
    return not _list_spellings(repositories).isdisjoint(list_origins(image))


@lru_cache(maxsize=1024)
def _list_spellings(repositories: tuple[str, ...]) -> frozenset[str]:
    """Return the origins that tell these repositories."""
    names = (flatten(repository.rpartition("/")[2]) for repository in repositories)
    return frozenset((*map(flatten, repositories), *filterfalse(_COMMON_NAME.fullmatch, names)))


_BARE_HOST = re.compile(r"[^/@:]+:\d+(?:/|$)|(?=[^/:]*/)\.*[^/:.]+\.")
"""How a registry's address begins: `host:5000` or `example.org/`."""


def repository_path(url: str) -> str:
    """Return the path of a repository's URL without its host, which may be private."""
    return split_git_url(f"//{url}" if _BARE_HOST.match(url) else url).path.strip("/")
