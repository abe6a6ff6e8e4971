"""Where an application's files are: links to the pages of the repository's host."""

from __future__ import annotations

import re
from collections.abc import Iterator
from urllib.parse import quote

from markupsafe import Markup

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import Repository
from kubefolio.facts.urls import split_git_url
from kubefolio.model.applications import Application
from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.components.encode import encode, fill
from kubefolio.rendering.pages.parts import Detail
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr

_WEB_URL = re.compile(r"https?://[\w.-]+(?::\d+)?/[\w.~%/-]+")
_NO_WEB_HOST = re.compile(r"^[^.]+$|\.svc\b|^git-codecommit\.")
_FORGEJO = re.compile("codeberg|gitea|forgejo")
_SLASH = encode("/")


@frozen
class Forge:
    """The web pages of a repository at one revision."""

    address: str
    """To be followed by a path; empty if there are no pages, or their address is private."""

    def link(self, path: str) -> str:
        """Return the URL of a file or folder; empty if it has none."""
        return f"{self.address}{quote(path)}" if self.address and not ALIAS.search(path) else ""


def find_forge(facts: FactSet) -> Forge:
    """Return the pages of the repository that was read."""
    addresses = map(_find_address, seen(facts.repository))
    return Forge(next((address for address in addresses if not ALIAS.search(address)), ""))


def _find_address(repository: Repository) -> str:
    address = repository.remote or repository.url
    url = split_git_url(address if ":" in address else f"ssh://{address}")  # as in `example.org/me/ops`
    if url.scheme == "ssh":  # what follows a colon is a port, or else a folder
        url = url._replace(scheme="https", netloc=re.sub(r"^ssh\.|:\d+$", "", url.netloc).replace(":", "/"))
    home = url.geturl()
    host = url.netloc.partition("/")[0]
    if not _WEB_URL.fullmatch(home) or _NO_WEB_HOST.search(host):
        return ""
    revision = quote(repository.ref or "HEAD")
    if host.endswith(("dev.azure.com", "visualstudio.com")):
        return f"{home}?path=/" if "/_git/" in home else ""
    if _FORGEJO.search(host):
        return f"{home}/src/commit/{quote(repository.commit)}/" if repository.commit else ""
    if host == "bitbucket.org":
        return f"{home}/src/{revision}/"
    return f"{home}/-/tree/{revision}/" if "gitlab" in host else f"{home}/tree/{revision}/"


def list_source_facts(facts: FactSet, application: Application) -> Iterator[Detail]:
    """Yield its folder in Git, as a link if that has a page."""
    declared = application.declared or application.manifests
    folder = declared.application.folder if declared else ""
    if not folder or ALIAS.search(folder):
        return
    link = find_forge(facts).link(folder)
    path = encode(folder).replace(_SLASH, _SLASH + Markup("<wbr>"))
    yield Detail(tr("In Git"), fill('<a href="{}">{}</a>', encode(link), path) if link else path)
