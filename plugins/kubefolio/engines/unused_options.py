"""Material's options that our look doesn't use."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from kubefolio.support.files import package_path

UNUSED = "not used by kubefolio's pages. Remove it, or set 'look: false' to keep Material's"
_SUPPORTED = {"content.action.edit", "content.code.copy", "search.highlight"}
"""Features of Material that our theme has too."""
_DEFAULT_FONT = {"text": "Roboto", "code": "Roboto Mono"}
_EXTRA: dict[str, type] = {"social": list, "homepage": str, "generator": bool}
"""With another type, as in `version: 1.2`, it's a variable for the owner's macros."""
_EXTRA |= dict.fromkeys(("analytics", "annotate", "consent", "status", "tags", "version"), dict)
_BLOCK = re.compile(r"\{%[-+]?\s*block\s+(outdated|hero|tabs|site_nav|config)\b")
"""The blocks of Material's `base.html` that ours lacks."""
_COMPONENT = re.compile(r'<\w+ (?:[^<>]* )?class="(?:[^"]* )?(md-button|grid cards|annotate)[ "]')
_SCRIPT_NAME = re.compile(r"\b(?:location|target|keyboard|viewport|tablet|screen|print|alert|component)\$(?=\s*\.)")
"""What Material gives to scripts, apart from `document$`."""


def name_unused(
    theme: Mapping[str, Any], extra: Mapping[str, Any], custom_dir: Path | None, scripts: Iterable[Path] = ()
) -> str:
    """Return the options and templates that only Material's own theme supports; empty if none is set."""
    unused = []
    features = theme.get("features") or ()
    if others := [feature for feature in features if feature not in _SUPPORTED]:
        unused.append("theme.features" if len(others) == len(features) else f"theme.features ({', '.join(others)})")
    if theme.get("palette"):
        unused.append("theme.palette")
    if theme.get("font") and theme["font"] != _DEFAULT_FONT:
        unused.append("theme.font")
    unused += [f"theme.icon.{name}" for name in theme.get("icon") or () if name != "logo"]
    unused += [f"extra.{name}" for name, kind in _EXTRA.items() if isinstance(extra.get(name), kind)]
    if isinstance(polyfills := extra.get("polyfills"), list):
        unused.append("the offline plugin" if "iframe-worker" in str(polyfills) else "extra.polyfills")
    if "pagefind" in str(extra.get("search_config")):  # MaterialX sets it
        unused.append("the search with Pagefind")
    if custom_dir:
        unused += _list_unused_overrides(custom_dir)
    for script in filter(Path.is_file, scripts):
        unused += [f"{name} in {script.name}" for name in _SCRIPT_NAME.findall(script.read_text("utf-8", "replace"))]
    return ", ".join(dict.fromkeys(unused))


def _list_unused_overrides(custom_dir: Path) -> Iterator[str]:
    """Yield the owner's partials that no template includes, and the blocks that our templates lack."""
    own = _read_templates(custom_dir)
    all_templates = "".join((*own.values(), *_read_templates(package_path("theme")).values()))
    for name, text in own.items():
        is_included = name in all_templates or name.startswith("partials/languages/")
        if name.startswith("partials/") and not is_included:
            yield f"{custom_dir.name}/{name}"
        elif "base.html" not in own:
            yield from (f"the {block} block in {custom_dir.name}/{name}" for block in _BLOCK.findall(text))


def _read_templates(folder: Path) -> dict[str, str]:
    files = filter(Path.is_file, sorted(folder.rglob("*.html")))
    return {file.relative_to(folder).as_posix(): file.read_text("utf-8", "replace") for file in files}


def name_unstyled(pages: Mapping[str, str]) -> str:
    """Return Material's components that our look lacks, each with the first page that has it, given HTML by path."""
    first_page: dict[str, str] = {}
    for path, html in pages.items():
        for name in _COMPONENT.findall(html):
            first_page.setdefault(name, path)
    return ", ".join(f"the class '{name}' in docs/{path}" for name, path in first_page.items())


def name_unused_metadata(pages: Mapping[str, Mapping[str, Any]]) -> str:
    """Return the keys that only Material shows, each with the first page that has it, given front matter by path."""
    first_page: dict[str, str] = {}
    for path, front in pages.items():
        if front.get("status") in ("new", "deprecated"):
            first_page.setdefault("status", path)
        if front.get("links") and front.get("template") == "blog-post.html":
            first_page.setdefault("links", path)
    return ", ".join(f"'{key}' in the front matter of docs/{path}" for key, path in first_page.items())
