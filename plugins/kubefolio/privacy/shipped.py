"""The texts, styles, scripts and icons that come with kubefolio and the themes. They're the same on every site."""

import re
from collections.abc import Iterator
from functools import cache
from importlib.util import find_spec
from pathlib import Path

from babel.dates import get_day_names, get_month_names

from kubefolio.model.software import our_software, plain, read_rows
from kubefolio.privacy.known import KnownIndex, KnownValue
from kubefolio.support.files import list_package_files, package_path
from kubefolio.support.language import list_languages

_THEMES = ("material", "zensical")
"""Packages whose templates frame our pages."""
_OF_COMMANDS = ("cli", "assets/deploy")
"""Folders that write to the terminal, or files that no site publishes."""
_DOCSTRING = re.compile(r'\n *"""[^"]*(?:"(?!""$)[^"]*)*"""$', re.MULTILINE)
_COMMENT = re.compile(r"# (?<![^\n ]# ).*")
_PATTERN = re.compile(r'compile(?:_later)?\((?:\s*r?f?"[^"\n]*")+')
"""All begin with a fixed text, which is ten times quicker to search for."""
_PAGE_IN_CODE = re.compile(r'= """\\\n(---\n.*?)"""', re.DOTALL)
_UNPUBLISHED_LINE = re.compile(r"^ *(?:# |TODO:).*", re.MULTILINE)


@cache
def read_our_text() -> str:
    """Return all that we or the theme can write on a page without a cluster."""
    return "\n".join(read_our_texts())


def read_our_texts() -> Iterator[str]:
    """Yield the same in parts, which takes less memory."""
    yield from (f"{row.what} {row.que}" for row in read_rows())
    yield from read_styles_and_scripts()
    yield from map(_read_source, _list_our_files(".py", ".j2", ".html", ".xml", in_commands=True))
    yield from read_page_sources()


def read_styles_and_scripts() -> Iterator[str]:
    """Yield our own style sheets and scripts."""
    return (path.read_text("utf-8", "replace") for path in _list_our_files(".css", ".js"))


def read_page_sources() -> Iterator[str]:
    """Yield what pages are made from, whatever a cluster runs. The catalogue and the styles aren't a part of that."""
    yield _read_page_texts()
    yield _read_code()


@cache
def is_on_our_pages(name: str) -> bool:
    """Return whether a page can have a name without any application of that name, so that finding it proves nothing.

    Our code names many programs in order to recognise them, so for those, only templates and messages count.
    """
    index = KnownIndex([KnownValue("name", name, "")])
    texts = [_read_page_texts()] if plain(name) in our_software().by_name else read_page_sources()
    return any(any(index.find(_encode_in_lowercase(text))) for text in texts)


@cache
def _encode_in_lowercase(text: str) -> bytes:
    return text.encode().lower()


@cache
def _read_page_texts() -> str:
    """Return the starter, the templates and the messages, in all languages."""
    texts = [f"{file}\n{_UNPUBLISHED_LINE.sub('', template)}" for file, template in read_starter().items()]
    texts += sorted(list_starter_lines())
    files = (*_list_our_files(".j2", ".html", ".xml", ".po"), *_list_theme_templates())
    texts += [path.read_text("utf-8", "replace") for path in files]
    for language in list_languages():
        texts += get_month_names(locale=language).values()
        texts += get_day_names(locale=language).values()
    return "\n".join(texts)


@cache
def _read_code() -> str:
    return "\n".join(map(_read_source, _list_our_files(".py")))


def _read_source(path: Path) -> str:
    text = path.read_text("utf-8", "replace")
    return _drop_unwritten(text) if path.suffix == ".py" else text


@cache
def read_starter() -> dict[str, str]:
    """Return the pages and settings that `kubefolio init` writes, by their paths in a site."""
    folder = package_path("assets/starter")
    files = (file for file in sorted(folder.rglob("*")) if file.suffix in (".md", ".yml", ".css"))
    return {file.relative_to(folder).as_posix(): file.read_text("utf-8") for file in files}


@cache
def list_starter_lines() -> frozenset[str]:
    """Return the lines of the pages that `kubefolio init` has in its code, such as a team's home page."""
    code = "\n".join(file.read_text("utf-8") for file in sorted(package_path("cli/setup/writers").rglob("*.py")))
    return frozenset(line.strip() for page in _PAGE_IN_CODE.findall(code) for line in page.splitlines())


def _drop_unwritten(code: str) -> str:
    """Return Python without docstrings, patterns and comments. The gate can't find a name that our texts have."""
    code = _DOCSTRING.sub("\n", f"\n{code}")
    code = _PATTERN.sub("", code)
    return _COMMENT.sub("", code)


def read_assets() -> Iterator[bytes]:
    """Yield name and content of each style sheet, script and icon as it's installed."""
    folders = [package_path(name) for name in ("assets/css", "assets/js", "assets/icons", "theme")]
    folders += [theme / "assets" for theme in list_theme_folders()]
    for folder in folders:
        for path in folder.rglob("*"):
            if path.is_file() and path.suffix != ".pyc":
                yield b"%b\n%b" % (path.name.encode(), path.read_bytes())


def _list_our_files(*suffixes: str, in_commands: bool = False) -> Iterator[Path]:
    """Yield the package's files of some types: those that only commands use, or all the others."""
    folders = tuple(str(package_path(folder)) for folder in _OF_COMMANDS)
    for file in list_package_files():
        if file.endswith(suffixes) and file.startswith(folders) == in_commands:
            yield Path(file)


def _list_theme_templates() -> Iterator[Path]:
    for templates in list_theme_folders():
        yield from templates.glob("*.html")
        yield from templates.glob("partials/**/*.html")


def list_theme_folders() -> Iterator[Path]:
    """Yield the folder with the templates and assets of each theme that's installed."""
    for theme in _THEMES:
        spec = find_spec(theme)
        if spec and spec.origin:
            yield Path(spec.origin).parent / "templates"
