"""Read from Git's history which files were private at each commit."""

import posixpath
import re
import tomllib
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import NamedTuple

from kubefolio.authoring.page_files import PAGE_OR_COPY, PAGE_SUFFIXES, is_hidden
from kubefolio.authoring.unpublished.file_uses import FileUses, find_values
from kubefolio.authoring.unpublished.private import PrivateFiles, list_beside
from kubefolio.authoring.unpublished.private_mark import read_folder_mark, read_private_mark
from kubefolio.authoring.unpublished.private_patterns import OPTION, PrivatePatterns
from kubefolio.authoring.unpublished.private_trail import DocsState, ReadBlob, Trail
from kubefolio.config.mkdocs_yml import list_config_files, list_inherited, parse_config
from kubefolio.config.project import Project
from kubefolio.sources.gitops.files import git
from kubefolio.support.errors import SettingsError, SourceError
from kubefolio.support.text import TextError

_LOG = ("log", "--reverse", "--topo-order", "--parents", "--format=%H %P", "--diff-merges=first-parent")
_RAW = ("--raw", "--no-renames", "--no-abbrev", "-z")
_ENTRY = re.compile(r":\d+ (?P<mode>\d+) \w+ (?P<blob>\w+) \w\0(?P<path>[^\0]+)\0|(?P<commits>[\w ]+)\0")
"""A changed file, or a commit with its parents, in `git log --raw -z`."""
_KEY = re.compile(r"private\W{0,3}:")


def read_git(folder: Path, *arguments: str) -> str:
    """Return Git's output, whatever its user has configured, and whoever owns the clone; empty if it fails."""
    with suppress(SourceError):
        return git.run(folder, arguments).decode(errors="replace").strip()
    return ""


class _End(NamedTuple):
    """What the children of a commit start from."""

    tree: dict[str, str]
    """Each file's blob ID, by its path in the repository."""
    state: DocsState


class CommitReader:
    """Replays the commits that changed docs/ or the site's configuration."""

    def __init__(self, project: Project, files: PrivateFiles, blobs: git.Blobs) -> None:
        """Read from Git's log which files each commit changed. Take the site, today's files, and a reader of blobs."""
        self._files = files
        self._blobs = blobs
        top = Path(read_git(files.docs, "rev-parse", "--show-toplevel"))
        self._prefix = read_git(files.docs, "rev-parse", "--show-prefix")
        """The path of docs/ in the repository."""
        config_files = {project.config_file, *list_config_files(project.folder), *list_inherited(project.config_file)}
        configs = map(Path.resolve, config_files)
        paths = [file.relative_to(top).as_posix() for file in configs if file.is_relative_to(top)]
        self._configs = sorted(paths)
        log = git.run(top, [*_LOG, *_RAW, "--", self._prefix or ".", *paths]).decode(errors="replace")
        self._changes: dict[str, dict[str, str]] = {}
        """The new blob ID of each changed path, by commit, oldest first. The ID is empty if the file is gone."""
        self._parents: dict[str, list[str]] = {}
        for entry in _ENTRY.finditer(log):
            if entry["commits"]:
                commit, *parents = entry["commits"].split()
                self._parents[commit] = parents
                changed = self._changes.setdefault(commit, {})
            else:  # it has no blob if it's deleted, a symbolic link or a submodule
                changed[entry["path"]] = entry["blob"] if entry["mode"].startswith("100") else ""
        self._ever = {path.removeprefix(self._prefix) for each in self._changes.values() for path in each}
        """Every path that a commit changed. Those in docs/ are relative to it."""
        pages = sorted(filter(PAGE_OR_COPY.fullmatch, self._ever))
        self._originals = [(page, other) for page in pages for other in files.list_originals(page) if other != page]
        """Each page that may be a translation, paired with each path that its original can have."""
        assets = (path for path in self._ever if not path.endswith(PAGE_SUFFIXES))
        self._uses = FileUses(project.folder, files.docs, files.config, assets)
        self._find_mark = cache(self._read_mark)
        self._find_option = cache(self._read_option)
        self._match = cache(self._match_patterns)
        self._list_used = cache(self._read_used)

    def follow(self, read: ReadBlob) -> Trail:
        """Replay all commits, oldest first, and return the trail of what was private in them.

        Each is compared with its first parent, also on a branch. `read` returns a blob's scrambled text.
        """
        trail = Trail()
        ends: dict[str, _End] = {}
        last_children = {parent: commit for commit, parents in self._parents.items() for parent in parents}
        for commit, changes in self._changes.items():
            parents = [ends[parent] for parent in self._parents[commit] if parent in ends]
            first = parents[0] if parents else _End({}, DocsState())
            tree = {file: blob for file, blob in (first.tree | changes).items() if blob}
            trail.state = first.state
            trail.advance(self._describe(tree), read)
            # Forget the commits that have no child left to replay, since each holds a whole tree.
            ends = {parent: end for parent, end in ends.items() if last_children.get(parent) != commit}
            ends[commit] = _End(tree, trail.state)
        return trail

    def _describe(self, tree: dict[str, str]) -> DocsState:
        """Return which files in docs/ were private or published at a commit. `tree` has each path's blob ID."""
        blobs = {file.removeprefix(self._prefix): blob for file, blob in tree.items() if file not in self._configs}
        marks = self._resolve_marks(blobs, tree)
        private = {path for path, is_private in marks.items() if is_private}
        private_pages = [path for path in private if path.endswith(PAGE_SUFFIXES) and not is_hidden(path)]
        for page in private_pages:  # their attachments and included fragments are private with them
            private.update(used for used in self._list_used(page, blobs[page]) if used in blobs)
        # A page may use a file of its folder in a way that we can't parse.
        beside = list_beside(private_pages, blobs) - private
        published = {path for path in marks.keys() - private if path.endswith(PAGE_SUFFIXES)}
        return DocsState(blobs, private | beside, beside, published)

    def _resolve_marks(self, blobs: dict[str, str], tree: dict[str, str]) -> dict[str, bool]:
        """Return whether each file is private, if anything says so or denies it.

        `private_docs` wins over a file's own mark, and that over the nearest `.meta.yml`. As in a build, the
        translation of a private page is private whatever its own mark says.
        """
        own_marks = {path: mark for path, blob in blobs.items() if (mark := self._find_mark(path, blob)) is not None}
        patterns = "\n".join(self._find_option(file, tree[file]) for file in self._configs if file in tree)
        meta_files = [path for path in own_marks if not path.endswith(PAGE_SUFFIXES)]
        marks: dict[str, bool] = {}
        for meta_file in sorted(meta_files, key=len):
            folder = meta_file.removesuffix(self._files.meta_name)
            marks |= {path: own_marks[meta_file] for path in blobs if path.startswith(folder)}
        marks |= own_marks
        marks |= dict.fromkeys(self._match(patterns) & blobs.keys(), True)
        for translation, original in self._originals:
            if translation in blobs and original in marks:
                marks[translation] = marks[original] or marks.get(translation, False)
        return marks

    def _read(self, blob: str) -> str:
        """Return the text of the blob with this ID."""
        return self._blobs.read(blob).decode("utf-8-sig", "replace")

    def _read_used(self, page: str, blob: str) -> set[str]:
        """Return the files that one version of a page names, and the fragments that it includes."""
        text = self._read(blob)
        fragments = (path for path in self._uses.find_included(text, page) if not self._files.is_whole_page(path))
        return {*self._uses.find_meant(text, page), *fragments}

    def _read_mark(self, path: str, blob: str) -> bool | None:
        """Return what one version of a page or a `.meta.yml` says under `private:`; None unless that is clear."""
        is_meta = posixpath.basename(path) == self._files.meta_name
        text = self._read(blob) if is_meta or path.endswith(PAGE_SUFFIXES) else ""
        if _KEY.search(text.lower()):
            with suppress(TextError):  # an unclear mark stopped that commit's build
                return read_folder_mark(text) if is_meta else read_private_mark(text)
        return None

    def _read_option(self, file: str, blob: str) -> str:
        """Return the patterns of `private_docs` in one version of a configuration file; empty if it has none."""
        text = self._read(blob)
        if OPTION not in text:
            return ""
        try:
            config = tomllib.loads(text) if file.endswith(".toml") else parse_config(text)
        except TextError, tomllib.TOMLDecodeError:  # that commit couldn't be built
            return ""
        return "\n".join(find_values(config, OPTION))

    def _match_patterns(self, text: str) -> set[str]:
        """Return which of the paths that Git ever had match a value of `private_docs`; none if it's invalid."""
        with suppress(SettingsError):  # that commit couldn't be built
            return PrivatePatterns(text, self._files.docs, self._ever).private
        return set()
