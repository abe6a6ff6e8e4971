"""Read the names and charts of a helmfile's releases. Its values, templates and environments aren't evaluated."""

import posixpath
import re
from collections.abc import Iterator

from kubefolio.facts.values import Body, mappings, string
from kubefolio.sources.gitops.files.repository import RenderedFolder, Repo, UnrenderedChart, chart
from kubefolio.sources.gitops.render.helm import ReleaseToRender

PATH = r"(^|/)helmfile[^/]*(/[^/]+)?\.(ya?ml|gotmpl)$"
CONTENT = r"^(releases|helmfiles):"
RELEASE = r"^ {0,4}- name: *(?:&\S+ )?(\S+)$(?!\s+url:)"
"""These three patterns find a helmfile, and the names of its releases."""
_NOT_EVALUATED = "helmfile's values aren't read"


def is_helmfile(repo: Repo, file: str) -> bool:
    """Return whether a file is a helmfile with releases."""
    return bool(re.search(PATH, file) and re.search(CONTENT, repo.text(file), re.MULTILINE))


def list_releases(repo: Repo, file: str) -> Iterator[tuple[ReleaseToRender, RenderedFolder]]:
    """Yield each release that's installed and has a plain name, with its chart. A file that isn't YAML has none."""
    sections = [document.body for document in repo.documents(file)]
    urls: dict[str, str] = {}
    for section in sections:
        urls |= {_read(item, "name"): _read(item, "url") for item in mappings(section.get("repositories"))}
    for section in sections:
        for item in mappings(section.get("releases")):
            release = ReleaseToRender(_read(item, "name"), _read(item, "namespace"))
            if release.name and item.get("installed", True) is True and "condition" not in item:
                yield release, _describe(item, release, urls, file)


def _describe(item: Body, release: ReleaseToRender, urls: dict[str, str], file: str) -> RenderedFolder:
    repository, name = posixpath.split(_read(item, "chart"))
    url = repository if "://" in repository else urls.get(repository, "")
    unrendered = UnrenderedChart(name or release.name, release=release.name, namespace=release.namespace, file=file)
    charts = [chart(name, _read(item, "version"), url)] if url else []
    return RenderedFolder(charts=charts, paths={file}, unknown=[_NOT_EVALUATED], unrendered=[unrendered])


def _read(item: Body, key: str) -> str:
    """Return a field as text; empty if it's a template."""
    value = string(item.get(key))
    return "" if "{{" in value else value
