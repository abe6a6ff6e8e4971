"""The styles, scripts and icons that come with kubefolio and the themes. They're the same on every site."""

import re
from collections.abc import Iterator
from importlib.util import find_spec
from pathlib import Path

from kubefolio.core.files import package_path

THEMES = ("material", "zensical")
"""Packages whose templates frame our pages."""
_ASSET = re.compile(r"(?:.*/)?assets/(?:icons/.*|.*\.(?:css|js|map)|.*/LICENSE.*)")


def is_asset(file: str) -> bool:
    """Return whether a file of a site is where such files go. The owner's may be there too."""
    return bool(_ASSET.fullmatch(file))


def list_theme_folders() -> Iterator[Path]:
    """Yield the folder with the templates and assets of each theme that's installed."""
    for theme in THEMES:
        spec = find_spec(theme)
        if spec and spec.origin:
            yield Path(spec.origin).parent / "templates"


def read_shipped() -> Iterator[bytes]:
    """Yield name and content of each file as it's installed."""
    folders = [package_path(f"assets/{name}") for name in ("css", "js", "icons")]
    folders += [theme / "assets" for theme in list_theme_folders()]
    for folder in folders:
        for path in folder.rglob("*"):
            if path.is_file():
                yield path.name.encode()
                yield path.read_bytes()
