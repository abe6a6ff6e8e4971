"""Which hosts are public: well-known ones, and those that the owner publishes."""

import re
from functools import cached_property

import msgspec

from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.decisions import Decisions
from kubefolio.support.files import package_path

ASSETS = package_path("assets")


LISTS = {
    name: tuple(re.sub(r"^#.*", "", text, flags=re.MULTILINE).split())
    for name, text in re.findall(r"^\[(\w+)\]\n([^\[]*)", (ASSETS / "names.txt").read_text("utf-8"), re.MULTILINE)
}
"""Well-known names and domains, by category."""
WELL_KNOWN = frozenset(LISTS["registries"] + LISTS["git"] + LISTS["charts"] + LISTS["everywhere"])
SHARED_SUFFIX = re.compile(r"(?:co|com|org|net|ac|gov|edu)\.[a-z]{2}|" + "|".join(map(re.escape, LISTS["home"])))
"""Domains that anybody can register a name in."""

IMAGE = re.compile(
    r"(?P<head>)(?P<host>[^/\s@]+\.[^/\s:@]+|[^/\s:@]+(?=:\d+/)|localhost)(?P<rest>(?::\d+)?/.*)", re.DOTALL
)
"""An image with a registry, whose name has a dot or a port."""

URL = re.compile(
    r"(?P<head>[a-zA-Z][a-zA-Z0-9+.-]*://|[^/@:\s]+@(?=[^/@:\s]+:)|)"
    r"(?:[^/?#\s]*@)?"
    r"(?P<host>\[[0-9a-fA-F:.]+\]|[^/:?#@\s\[\]]+)"
    r"(?P<rest>.*)",
    re.DOTALL,
)
"""`scheme://user:password@host:port/path`, `git@host:path` or `host/path`."""


class Publisher(msgspec.Struct, frozen=True, dict=True):
    """Decides what's public."""

    decisions: Decisions = Decisions()

    @cached_property
    def _domains(self) -> frozenset[str]:
        return WELL_KNOWN | {plain(domain).removeprefix("*.") for domain in self.decisions.domains.publish}

    @cached_property
    def _names(self) -> frozenset[str]:
        return frozenset(self.decisions.names.publish)

    def shows(self, text: str) -> bool:
        """Return whether a text is an alias, or the owner says it's harmless."""
        return text in self._names or bool(ALIAS.fullmatch(text))

    def is_public(self, host: str) -> bool:
        """Return whether a host or a domain above it is published or well known."""
        return self.decisions.domains.others == "publish" or self._is_listed(host)

    def shows_host(self, host: str) -> bool:
        """Return whether public facts may have a host. Unlike in the owner's pages, `others` covers no tailnet."""
        return self._is_listed(host) if is_on_tailnet(host) else self.is_public(host)

    def _is_listed(self, host: str) -> bool:
        return self.shows(host) or not self._domains.isdisjoint(list_domains(host))


def is_on_tailnet(host: str) -> bool:
    """Return whether a host has the name of a tailnet in it."""
    return plain(host).endswith(".ts.net")


def list_domains(host: str) -> list[str]:
    """Return a host and every domain above it."""
    labels = plain(host).split(".")
    return [".".join(labels[start:]) for start in range(len(labels))]


def plain(host: str) -> str:
    return host.lower().rstrip(".")


def image_host(image: str) -> str:
    """Return the host of an image's registry, without port; empty if it has none."""
    match = IMAGE.fullmatch(image)
    return match["host"] if match else ""


def url_host(url: str) -> str:
    """Return the host of a repository's URL, without port; empty for a plain name or path."""
    match = URL.fullmatch(url)
    return match["host"].strip("[]") if match and is_address_of_host(match) else ""


def is_address_of_host(match: re.Match[str]) -> bool:
    """Return whether URL matched a host: after a scheme or user, or with a dot and a path."""
    return bool(match["head"]) or ("." in match["host"].strip(".") and match["rest"].startswith(("/", ":")))
