"""A hook of `guide/mkdocs.yml` that adds the project's address, its version and the JSON schemas."""

from __future__ import annotations

from importlib import resources
from importlib.metadata import metadata
from urllib.parse import urlsplit

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files

_PLACEHOLDER = "example/kubefolio"
"""What the manual calls the project's repository until it's built."""
_ABOUT = metadata("kubefolio")
_ADDRESS = next(one for one in _ABOUT.get_all("Project-URL", ()) if one.startswith("Source")).partition(", ")[2]


def on_config(config: MkDocsConfig) -> MkDocsConfig:
    """Link the project from a published manual. A local one has no link, for which Material would contact GitHub."""
    if urlsplit(config.site_url or "").hostname != "127.0.0.1":
        config.repo_url = _ADDRESS
        config.repo_name = "GitHub"
    return config


def on_page_markdown(markdown: str, **_: object) -> str:
    """Name the project's repository and version."""
    repository = urlsplit(_ADDRESS).path.strip("/")
    return markdown.replace(_PLACEHOLDER, repository).replace("v2.0.0", f"v{_ABOUT['Version']}")


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add the JSON schemas to the manual."""
    for schema in (resources.files("kubefolio") / "assets/starter/.schemas").iterdir():
        files.append(File.generated(config, f"schemas/{schema.name}", content=schema.read_text("utf-8")))
    return files
