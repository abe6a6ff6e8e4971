"""The measures that a page names, in links and macros. An example in code names none."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from kubefolio.authoring.written import split_front
from kubefolio.config.mkdocs_yml import list_plugins
from kubefolio.measures.part_and_total import list_names
from kubefolio.support.page_text import BEFORE_TARGET, CONTAINERS, blank_code, blank_todos, list_macros

_NAME = r"""(?::\s*|\(\s*["'])(?P<name>[a-z][\w./@-]*\w)"""
_IN_MACRO = re.compile(rf"\bmeasure{_NAME}")
_IN_PROSE = re.compile(rf"(?:{BEFORE_TARGET}|(?P<label>\[[^][]+\]):\s*<?)measure{_NAME}")
"""A link, the target of a reference, or a macro, which works in prose without the plugin too."""


def find_measures(
    page: str, config: Mapping[str, Any] | None = None, engine: str = "mkdocs", front: Mapping[str, Any] | None = None
) -> list[str]:
    """Return the names of the measures that a page's Markdown has, in links, front matter or macros.

    `config` is the site's configuration, which says what counts as code and whether macros run. Without it, macros and
    all Markdown extensions count as enabled. With `front`, the page comes without its front matter.
    """
    if "measure" not in page and not front:
        return []
    front, body = split_front(page) if front is None else (front, page)
    text = blank_todos("".join(f"\n\n<!-- -->\n\n{part}" for part in (*_list_texts(front), body)))
    prose = blank_code(text, extensions=CONTAINERS if config is None else _list_extensions(config, engine))
    names = [link["name"] for link in _IN_PROSE.finditer(prose) if _is_used(link["label"], prose)]
    if config is None or runs_macros(config, front):
        names += _IN_MACRO.findall(" ".join(list_macros(text)))
    return list(dict.fromkeys(names))


def _is_used(label: str | None, prose: str) -> bool:
    """Return whether a link shows on the page. One without a label is inline, and always does.

    A definition like `[label]: measure:x` only shows if the text has its label a second time.
    """
    return not label or prose.lower().count(label.lower()) > 1


def _list_texts(value: object, key: object = None) -> Iterator[str]:
    """Yield all strings in front matter, at any depth. The value of a `measure` key comes as links to its measures."""
    if isinstance(value, str) and key == "measure":
        yield from (f"[](measure:{name})" for name in list_names(value))
    elif isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for inner_key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _list_texts(inner, inner_key)


def _list_extensions(config: Mapping[str, Any], engine: str) -> list[str]:
    """Return the site's extensions that turn indented lines into text. Zensical has them all by default."""
    listed = re.findall(r"\w+", str(config.get("markdown_extensions", "")))
    if engine == "zensical" and set(listed) <= {"kubefolio", "guard"}:
        return list(CONTAINERS)
    if "extra" in listed:
        listed += ["footnotes", "def_list"]
    return [name for name in CONTAINERS if name.removeprefix("pymdownx.") in listed]


def runs_macros(config: Mapping[str, Any], front: Mapping[str, Any]) -> bool:
    """Return whether a site runs macros in the page with this front matter, which can override the site's default."""
    plugins = list_plugins(config)
    if "macros" not in plugins and "macros" not in str(config.get("markdown_extensions")):
        return False
    return bool(front.get("render_macros", (plugins.get("macros") or {}).get("render_by_default", True)))
