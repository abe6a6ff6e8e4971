"""What the macros of a page show, read from its Markdown before any page is rendered."""

import re
import sys
from collections.abc import Iterator
from itertools import product
from pathlib import Path

from kubefolio.config.mkdocs_yml import list_plugins
from kubefolio.config.project import Project
from kubefolio.support.page_text import blank_code, blank_todos, list_macros

_BLOCK = re.compile(r"""\bportfolio\(\s*["'](?P<kind>\w+)["'](?P<arguments>[^()]*)\)""")
_ARGUMENT = re.compile(r"""(\w+)\s*=\s*(["'][^"']+["']|\[[^]]*\])""")
_WITHOUT_DATA = re.compile(r"\{\{-?\s*(?:config|page)?\.[\w.]+\s*-?\}\}")
"""A setting, or a Go template in a command."""
_WAY_TO_DATA = re.compile(r"\b(?:facts|clusters|measure|claim|portfolio|kubefolio|render|context|macros_info)\b")
"""One of our names, or a function of the macros plugin that reaches all variables."""
_OTHER_TEMPLATE = re.compile(r"\b(?:include|import|extends)\b")
_IMPORT = re.compile(r"^\s*(?:from\s+(\S+)\s+import\b|import\s+(.+))", re.MULTILINE)


def list_blocks(markdown: str) -> Iterator[tuple[str, dict[str, list[str]]]]:
    """Yield the kind of each block in a page, with the names in each of its options."""
    if "portfolio(" not in markdown:
        return
    for block in _BLOCK.finditer(" ".join(list_macros(blank_code(blank_todos(markdown))))):
        options = {key: re.findall(r"[\w./-]+", value) for key, value in _ARGUMENT.findall(block["arguments"])}
        yield block["kind"], options


def list_shown_applications(markdown: str) -> list[str]:
    """Return the applications whose blocks a page shows, each as `NAME`, after its cluster and namespace if given."""
    if "application" not in markdown:
        return []
    names: list[str] = []
    for kind, options in list_blocks(markdown):
        places = [options[key] for key in ("cluster", "namespace") if options.get(key)]
        shown = options.get("name" if kind == "application" else "application", [])
        names += map("/".join, product(*places, shown))
    return names


def may_print_facts(markdown: str) -> bool:
    """Return whether a page has a macro that can print cluster data as plain text."""
    return "{" in markdown and not all(map(_WITHOUT_DATA.fullmatch, list_macros(blank_todos(markdown))))


def may_name_facts(markdown: str) -> bool:
    """Return whether a page's macros can reach cluster data without the help of the owner's Python."""
    macros = " ".join(list_macros(blank_todos(markdown))) if "{" in markdown else ""
    return bool(_WAY_TO_DATA.search(macros) or _OTHER_TEMPLATE.search(macros))


def may_own_macros_read_facts(project: Project) -> bool:
    """Return whether the owner's macros may read cluster data. They may if some of their code is in other files."""
    plugins = list_plugins(project.config)
    options = plugins.get("macros") or {}
    module = project.folder / str(options.get("module_name") or "main")
    if "macros" not in plugins or project.config.get("hooks") or options.get("modules") or module.is_dir():
        return True
    file = Path(f"{module}.py")
    code = file.read_text("utf-8", errors="replace") if file.is_file() else ""
    imported = (name for match in _IMPORT.finditer(code) for name in (match[1] or match[2]).split(","))
    packages = {re.split(r"[.\s]", name.strip())[0] for name in imported}
    return bool(_WAY_TO_DATA.search(code) or packages - sys.stdlib_module_names)
