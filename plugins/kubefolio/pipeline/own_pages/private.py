"""Which files in docs/ only the private site has: private pages, their copies, and the files that only they use."""

import os
import posixpath
import re
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path, PurePosixPath
from urllib.parse import urlsplit

from pathspec import GitIgnoreSpec

from kubefolio.config.mkdocs_yml import LANGUAGES_PLUGIN, PLUGIN, list_plugins, read_config, read_options
from kubefolio.core.errors import SettingsError
from kubefolio.core.page_text import blank_code
from kubefolio.core.text import TextError
from kubefolio.facts.values import mappings
from kubefolio.pipeline.own_pages.file_uses import FileUses, links_by_name
from kubefolio.pipeline.own_pages.page_files import PAGE_SUFFIXES, list_docs, name_original, read_leniently
from kubefolio.pipeline.own_pages.private_mark import read_private_mark

_PAGE_OR_COPY = re.compile(rf"(.*\.(?:{'|'.join(suffix[1:] for suffix in PAGE_SUFFIXES)}|bak))\b[^/]*", re.IGNORECASE)
"""Also `a.md~`, `a.md.orig` and `a.MD`, which engines publish as they are."""
_WHOLE_PAGE = re.compile(r"\A---|^# ", re.MULTILINE)
_FOUND_BY_NAME = {"index.md", "CNAME", "robots.txt", "favicon.ico", "_headers", "_redirects"}
"""Files that a site uses without a link."""


class PrivateFiles:
    """The private files of a site. A page whose mark is unclear counts as private."""

    def __init__(self, config_file: Path, unpublished: Collection[str], patterns: str = "") -> None:
        """Take `mkdocs.yml`, the drafts and excluded pages, and patterns besides those of its `private_docs`."""
        self._base = config_file.parent
        self.config = read_config(config_file)
        self._plugins = {name.removeprefix("material/"): each for name, each in list_plugins(self.config).items()}
        self._locales = [each.get("locale") for each in mappings((self._plugins.get("i18n") or {}).get("languages"))]
        self.docs = self._base / str(self.config.get("docs_dir") or "docs")
        self._files = set(list_docs(self.docs))
        self._unpublished = unpublished
        self._links_by_name = links_by_name(self.config)
        options = self._plugins.get(PLUGIN) or read_options(config_file)  # zensical.toml may leave them to mkdocs.yml
        self._patterns = f"{patterns}\n{options.get('private_docs') or ''}".splitlines()
        self.mistakes = set[str]()
        """Why no site may be built, each with its place."""
        self.paths = self._match(self._patterns) | set(filter(self._is_marked, self._files))
        if self.paths:
            self.paths |= set(self._find_copies())
            self.paths |= self._find_used()

    def _match(self, patterns: list[str]) -> set[str]:
        try:
            spec = GitIgnoreSpec.from_lines(re.sub(r"\s+#.*", "", line).strip() for line in patterns)
        except ValueError as error:
            raise SettingsError(f"private_docs: {error}. Write a pattern on each line, as in .gitignore") from error
        return set(filter(spec.match_file, self._files)) if any(patterns) else set()

    def list_advice(self) -> Iterator[str]:
        """Yield a line for each pattern that matches no file, and one if the home page is private.

        Raises:
            SettingsError: a pattern would match without a common slip, so its files were meant to be private.
        """
        for pattern in map(str.strip, self._patterns):
            if not pattern or pattern.startswith(("#", "!")) or self._match([pattern]):
                continue
            problem = f"private_docs: '{pattern}' matches no file"
            words = re.split(r"[\s,\"']+", pattern.partition("#")[0].replace("\\", "/"))
            for meant in (word.removeprefix("./").removeprefix(f"{self.docs.name}/") for word in words):
                if self._match([meant]):
                    raise SettingsError(f"{problem}. Write {meant} on a line of its own, below 'private_docs: |'")
            yield f"{problem}. Correct it, or remove it"
        if "index.md" in self.paths:
            yield "docs/index.md is private, so the public site has no home page"

    def list_addresses(self, generated: Iterable[str]) -> set[str]:
        """Return the other ways to link to private files: the URLs of pages, and folders with nothing public."""
        public = (path for path in (*(self._files - self.paths), *generated) if self.paths and "/." not in path)
        private_addresses = {address for path in self.paths for address in self._spell_links(path)}
        return private_addresses.difference(*map(self._spell_links, public), ["."])

    def _spell_links(self, path: str) -> list[str]:
        """Return a file's addresses, also in each language. `*/a.md` stands for a link that only has its name."""
        addresses = _spell_addresses(path)
        ours = (self._plugins.get(LANGUAGES_PLUGIN) or {}).get("also") or ()
        untranslated = self._untranslate(path)
        fallbacks = [untranslated, *_spell_addresses(untranslated)] if untranslated != path else []
        translated = [f"{code}/{address}" for code in (*ours, *self._locales) for address in fallbacks or addresses]
        addresses += (path, *fallbacks, *translated)
        site_url = str(self.config.get("site_url") or "")
        roots = filter(None, (site_url, urlsplit(site_url).path.strip("/")))
        absolute = [posixpath.normpath(f"{root}/{address}") for root in roots for address in addresses]
        by_name = [f"*/{posixpath.basename(path)}"] if self._links_by_name else []
        return [*addresses, *absolute, *by_name]

    def _untranslate(self, path: str) -> str:
        """Return a path without a language of the i18n plugin: `a.png` for `a.es.png` and `es/a.png`."""
        stem, suffix = posixpath.splitext(path)
        for code in self._locales:
            stem = stem.removeprefix(f"{code}/").removesuffix(f".{code}")
        return stem + suffix

    def _is_marked(self, path: str) -> bool:
        """Return whether a file is private by its front matter, or else by the nearest `.meta.yml` that says."""
        meta_file = (self._plugins.get("meta") or {}).get("meta_file", ".meta.yml")
        sources = [path] if _PAGE_OR_COPY.fullmatch(path) else []
        folder = path
        while folder:
            folder = posixpath.dirname(folder)
            sources.append(posixpath.join(folder, meta_file))
        for source in (source for source in sources if source in self._files):
            is_meta = source.endswith(meta_file)
            text = read_leniently(self.docs / source)
            try:
                mark = read_private_mark(f"---\n{text.removeprefix('---')}\n---\n" if is_meta else text)
            except TextError as error:
                if path.endswith(PAGE_SUFFIXES) and path not in self._unpublished:
                    self.mistakes.update(f"docs/{source}:{line - is_meta}: {why}" for line, why in error.mistakes)
                return True
            if mark is not None:
                return mark
        return False

    def _find_copies(self) -> Iterator[str]:
        """Yield the translations and backups of private pages, and the symbolic links to private files."""
        real_files = {os.path.realpath(self.docs / path) for path in self.paths}
        for path in self._files - self.paths:
            page = _PAGE_OR_COPY.fullmatch(path.removesuffix(".bak"))
            originals = self._list_originals(page[1]) if page else ()
            if self.paths.intersection(originals) or os.path.realpath(self.docs / path) in real_files:
                yield path

    def _list_originals(self, path: str) -> Iterator[str]:
        """Yield the paths that a page's original can have. With the i18n plugin, `a.en.md` and `en/a.md` too."""
        original = name_original(path)
        yield from (path, original)
        languages = (self._plugins.get("i18n") or {}).get("languages") or ()
        is_default = {each.get("locale"): each.get("default") for each in languages if isinstance(each, dict)}
        folder, _, rest = path.partition("/")
        for code in filter(is_default.get, is_default):
            yield f"{original.removesuffix('.md')}.{code}.md"
            if folder in is_default:
                yield from (rest, f"{code}/{rest}")

    def _find_used(self) -> set[str]:
        """Return the files that only private pages use, and note each private file that a public page includes."""
        uses = FileUses(self._base, self.docs, self.config, self._files)
        others = self._files.difference(self.paths, self._unpublished, _FOUND_BY_NAME)
        included = uses.list_included(self.paths)
        used = {path for path in others.intersection(included) if not self._is_whole_page(path)}
        assets = {path for path in others if not path.endswith(PAGE_SUFFIXES)}
        used |= uses.list_linked({*self.paths, *included}, assets, are_private=True)

        public = self._files.difference(self.paths, self._unpublished, used)
        public.update(self._list_templates(), uses.appended)
        public.update(set(uses.find_links(str(self.config), "", map(posixpath.basename, used))) & used)
        public |= uses.list_linked(public, used)
        included = uses.list_included(public)
        for path in self.paths.intersection([*included, *uses.appended]):
            source = posixpath.normpath(f"docs/{included[path]}") if path in included else "auto_append"
            self.mistakes.add(f"{source}: includes docs/{path}, which is private. Link to it instead")
        used = used.difference(public, included, uses.list_linked(included, used))
        originals = set(map(self._untranslate, used))
        translations = {path for path in assets - used if self._untranslate(path) in originals}
        return used | (translations - uses.list_linked(public - translations, translations))

    def _is_whole_page(self, path: str) -> bool:
        """Return whether a file has front matter or a title, unlike a fragment that's only there to be included."""
        return path.endswith(PAGE_SUFFIXES) and bool(_WHOLE_PAGE.search(blank_code(read_leniently(self.docs / path))))

    def _list_templates(self) -> list[str]:
        theme = self.config.get("theme")
        if not isinstance(theme, dict) or not theme.get("custom_dir"):
            return []
        folder = self._base / str(theme["custom_dir"])
        return [os.path.relpath(folder / path, self.docs) for path in list_docs(folder)]


def _spell_addresses(path: str) -> list[str]:
    """Return the URLs of a page, and its folders with a slash, as menus name them."""
    if not path.endswith(PAGE_SUFFIXES):
        return [path]
    page = PurePosixPath(path).with_suffix("")
    address = page.parent if page.name in ("index", "README") else page
    return [str(address), f"{page}.html", str(address / "index.html"), *(f"{folder}/" for folder in page.parents)]
