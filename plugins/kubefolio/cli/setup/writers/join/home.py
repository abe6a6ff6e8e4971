"""Add the picture of the stack to the home page of a site that exists."""

from __future__ import annotations

import re
from pathlib import Path

from kubefolio.authoring.written import read_written, split_front
from kubefolio.cli.setup.writers.join import Edit, yaml_file
from kubefolio.config.mkdocs_yml import list_config_files, list_plugins, read_config_file
from kubefolio.support.page_text import FRONT_MATTER, blank_code

_STACK = '{{ portfolio("diagram", view="stack") }}'
_JINJA = re.compile(r"\{[{%#]")
_SECTION = re.compile(r"^(?:## |<h2\b)", re.MULTILINE)


def plan_stack(folder: Path, engine: str) -> list[Edit]:
    """Return the edits that add the stack; none if the page has a block of ours, or if macros could harm it."""
    file = list_config_files(folder)[-1 if engine == "zensical" else 0]
    config = read_config_file(file)
    docs = folder / str(config.get("docs_dir") or "docs")
    page = next((page for page in (docs / "index.md", docs / "README.md") if page.is_file()), None)
    if page is None:
        return []
    text = read_written(page)
    front, _ = split_front(text)
    has_macros = "macros" in list_plugins(config)
    macros = list_plugins(config).get("macros") or {}
    is_rendered = has_macros and front.get("render_macros", macros.get("render_by_default", True))
    has_own_syntax = any(option.startswith(("j2_", "enabled")) for option in macros)
    if "portfolio(" in text or "template" in front or has_own_syntax:
        return []
    if not is_rendered and ("render_macros" in front or _JINJA.search(text)):
        return []
    text = _insert_stack(text)
    edits = [Edit.keeping_form(page, text if is_rendered else _switch_macros_on(text))]
    if has_macros:
        return edits
    if file.suffix == ".toml" or (folder / "main.py").exists():  # the plugin would run that file
        return []
    holder = yaml_file.find_holder(file, "plugins")
    plugins = yaml_file.append(
        read_written(holder).removesuffix("\n") + "\n", "plugins", {"macros": {"render_by_default": False}}, holder
    )
    return [*edits, Edit.keeping_form(holder, plugins)]


def _insert_stack(text: str) -> str:
    """Return a page with the stack above its first section that's in no box of HTML, or else at its end."""
    prose = blank_code(text)
    front = FRONT_MATTER.match(text)
    for section in _SECTION.finditer(prose, front.end() if front else 0):
        above = prose[: section.start()]
        if all(above.count(f"<{tag}") == above.count(f"</{tag}") for tag in ("div", "section")):
            return f"{text[: section.start()].rstrip()}\n\n{_STACK}\n\n{text[section.start() :]}"
    return f"{text.rstrip()}\n\n{_STACK}\n"


def _switch_macros_on(text: str) -> str:
    if FRONT_MATTER.match(text):
        return text.replace("\n", "\nrender_macros: true\n", 1)
    return f"---\nrender_macros: true\n---\n\n{text}"
