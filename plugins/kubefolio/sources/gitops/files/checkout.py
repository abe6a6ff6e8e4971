"""Read the files of a repository: of a commit, or of a folder on disk."""

import bisect
import hashlib
import os
import posixpath
import re
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.repository import DocumentProblem, ProblemKind, Repository
from kubefolio.facts.urls import split_git_url
from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.budget import MAX_FILE_BYTES
from kubefolio.sources.gitops.files.git import NOT_READ
from kubefolio.sources.gitops.files.settings import GitopsSettings, is_git_url
from kubefolio.sources.options import read_secret
from kubefolio.support.errors import GitopsError

LINK = "120000"
SUBMODULE = "160000"
_LONGEST_LOCK_S = 1
"""How old a lock file must be to count as stale. A running Git holds its locks for milliseconds."""
MAX_LINK_BYTES = 4_096
MAX_ENTRIES = 500_000
_MAX_URL_PARTS = 25


class Tree:
    """The files of a repository by their path from the root, which is `""`."""

    def __init__(self, files: dict[str, str], links: dict[str, str], read: Callable[[str, str], bytes]) -> None:
        """Take files with their blob IDs (empty if unknown), and symbolic links with their targets."""
        self.problems: list[DocumentProblem] = []
        self.algorithm = "sha1"
        self.aliases: dict[str, str] = {}
        for path, target in sorted(links.items()):
            goal = None if target.startswith("/") else join(posixpath.dirname(path), target)
            if goal in files:
                self.aliases[path] = goal
            else:
                self.refuse(path, "a symbolic link that leads out of the repository, to a folder or to nothing")
        self.files = files | {path: files[goal] for path, goal in self.aliases.items()}
        self.folders = {""}
        self._read, self._sorted = read, sorted(self.files)
        for path in self._sorted:
            folder = posixpath.dirname(path)
            while folder not in self.folders:
                self.folders.add(folder)
                folder = posixpath.dirname(folder)

    def file(self, folder: str, path: str) -> str:
        """Return the path from the repository's root for a path relative to `folder`; empty if it's no file."""
        target = join(folder, path) if path else None
        return target if target is not None and target in self.files else ""

    def folder(self, folder: str, path: str) -> str | None:
        target = join(folder, path)
        return target if target in self.folders else None

    def read(self, path: str) -> bytes:
        return self._read(self.aliases.get(path, path), self.files[path])

    def blob_id(self, path: str) -> str:
        if not self.files[path]:
            data = self.read(path)
            blob = b"blob %d\0" % len(data) + data
            self.files[path] = hashlib.new(self.algorithm, blob, usedforsecurity=False).hexdigest()
        return self.files[path]

    def under(self, folder: str) -> list[str]:
        if not folder:
            return list(self._sorted)
        start = bisect.bisect_left(self._sorted, f"{folder}/")
        return self._sorted[start : bisect.bisect_left(self._sorted, f"{folder}0", start)]

    def refuse(self, path: str, message: str, kind: ProblemKind = "refused") -> None:
        self.problems.append(DocumentProblem(Untrusted(path), 0, kind, Untrusted(message)))


def join(folder: str, path: str) -> str | None:
    """Resolve a path relative to a folder; None if it leaves the repository."""
    if path.startswith("/"):
        path = path.lstrip("/")
        folder = ""
    joined = posixpath.normpath(posixpath.join(folder, path or "."))
    if joined == ".." or joined.startswith("../"):
        return None
    return "" if joined == "." else joined


def commit_tree(repository: Path, commit: str, blobs: git.Blobs) -> Tree:
    listing = git.run(repository, ["ls-tree", "-r", "-z", "--full-tree", commit])
    by_mode: dict[str, dict[str, str]] = {"": {}, LINK: {}, SUBMODULE: {}}
    if listing.count(b"\0") > MAX_ENTRIES:
        detail = f"the commit has more than {MAX_ENTRIES} files. Choose a smaller repository"
        raise GitopsError(detail, f"{NOT_READ}: it has more than {MAX_ENTRIES} files")
    for entry in filter(None, listing.split(b"\0")):
        head, _, name = entry.partition(b"\t")
        mode, _, blob = head.decode().split()
        by_mode.get(mode, by_mode[""])[name.decode(errors="replace")] = blob
    links = {path: blobs.read(blob)[:MAX_LINK_BYTES].decode(errors="replace") for path, blob in by_mode[LINK].items()}
    tree = Tree(by_mode[""], links, lambda _, blob: blobs.read(blob))
    for path in by_mode[SUBMODULE]:
        tree.refuse(path, "a Git submodule", "not-read")
    return tree


def folder_tree(root: Path, names: Iterable[str] | None) -> Tree:
    """Read a folder on disk, or only these files of it; never what's outside, even if a folder became a link."""
    base = os.path.realpath(root)

    @cache
    def is_inside(folder: str) -> bool:
        return Path(os.path.realpath(f"{base}/{folder}")).is_relative_to(base)

    def read(path: str, _: str) -> bytes:
        try:
            with open(f"{base}/{path}", "rb") as file:  # noqa: PTH123 - speed
                size = os.fstat(file.fileno()).st_size
                return file.read(min(size, MAX_FILE_BYTES + 1))
        except OSError as error:
            raise GitopsError(f"can't read {path} ({error.strerror})", NOT_READ) from None

    files: dict[str, str] = {}
    links: dict[str, str] = {}
    for path in names if names is not None else walk(root):
        place = f"{base}/{path}"
        if not is_inside(posixpath.dirname(path)):
            continue
        if os.path.islink(place):  # noqa: PTH114 - speed
            links[path] = os.readlink(place)  # noqa: PTH115 - speed
        elif os.path.isfile(place):  # noqa: PTH113 - speed
            files[path] = ""
        if len(files) > MAX_ENTRIES:
            detail = f"the folder has more than {MAX_ENTRIES} files. Choose a smaller one"
            raise GitopsError(detail, f"{NOT_READ}: it has more than {MAX_ENTRIES} files")
    return Tree(files, links, read)


def walk(root: Path) -> Iterable[str]:
    """Yield files and symbolic links below a folder, except in `.git`."""
    for folder, folders, names in os.walk(root, followlinks=False):
        folders[:] = sorted(name for name in folders if name != ".git")
        base = os.path.relpath(folder, root).replace(os.sep, "/")
        linked = [name for name in folders if (Path(folder) / name).is_symlink()]
        for name in [*names, *linked]:
            yield name if base == "." else f"{base}/{name}"


class Checkout(NamedTuple):
    tree: Tree
    repository: Repository
    store: Path | None
    """The path of the Git repository on disk; None for a plain folder."""
    own_urls: tuple[str, ...]
    """The URLs under which the repository is known: the configured URL, or the remotes of a local clone."""


@contextmanager
def opened(settings: GitopsSettings, cache_dir: Path | None) -> Iterator[Checkout]:
    """Open the repository in the settings, or raise GitopsError."""
    with ExitStack() as stack:
        local = Path(settings.url).expanduser()
        if not is_git_url(settings.url):
            if not local.is_dir():
                detail = f"there's no folder {local.name}. Write a Git URL or the path of a folder"
                raise GitopsError(detail, f"{NOT_READ}: there is none")
            yield open_local(settings, local, stack)
            return
        if cache_dir is None:
            store = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="kubefolio-")))
        else:
            store = locate_store(settings, cache_dir)
            _clear_leftovers(store, settings.timeout_s)
        token = read_secret("gitops.token", settings.token_file, settings.token_env)
        limits = {"timeout_s": settings.timeout_s, "max_bytes": settings.max_bytes}
        commit = git.fetch(git.parse_remote(settings.url, token), settings.ref, store, **limits)  # type: ignore[arg-type]
        yield open_commit(settings, store, commit, (settings.url,), stack)


def locate_store(settings: GitopsSettings, cache_dir: Path) -> Path:
    """Return where a repository's commits are: in its folder, or for a URL in the cache."""
    if is_git_url(settings.url):
        return cache_dir / "gitops" / f"{git.cache_name(settings.url)}.git"
    return Path(settings.url).expanduser()


def has_uncommitted_manifests(settings: GitopsSettings, cache_dir: Path) -> bool:
    """Return whether a work tree's YAML differs from its commit. `git status` would run the repository's filters."""
    if settings.ref is not None or not (locate_store(settings, cache_dir) / ".git").exists():
        return False
    with opened(settings, cache_dir) as work, opened(replace(settings, ref="HEAD"), cache_dir) as committed:
        return _index_manifests(work.tree) != _index_manifests(committed.tree)


def _index_manifests(tree: Tree) -> dict[str, str]:
    return {path: tree.blob_id(path) for path in tree.files if path.endswith((".yaml", ".yml"))}


def _clear_leftovers(store: Path, timeout_s: float) -> None:
    """Delete the stale locks and partial packs that a killed `git fetch` left in the cached repository."""
    locks = [*store.glob("*.lock"), *store.glob("ref*/**/*.lock")]  # refs/ or reftable/
    if locks:
        time.sleep(_LONGEST_LOCK_S)
    for files, longest_s in ((locks, _LONGEST_LOCK_S), (store.glob("objects/*/tmp_*"), timeout_s)):
        for file in files:
            with suppress(OSError):  # it was in use, and is gone
                if abs(time.time() - file.stat().st_mtime) >= longest_s:
                    file.unlink()


def open_local(settings: GitopsSettings, folder: Path, stack: ExitStack) -> Checkout:
    """Open a local folder: a commit if `ref` is set or the repository is bare, else the work tree."""
    bare = not (folder / ".git").exists() and (folder / "HEAD").is_file() and (folder / "objects").is_dir()
    if not bare and not (folder / ".git").exists():
        if settings.ref is not None:
            detail = f"the folder {folder.resolve().name} isn't a Git repository. Remove 'ref'"
            raise GitopsError(detail, f"{NOT_READ}: it has no Git history")
        return Checkout(folder_tree(folder, None), described(settings, "", None), None, ())
    own = origin(folder)
    if settings.ref is None and not bare:
        return open_files(settings, folder, own)
    return open_commit(settings, folder, resolve(folder, settings.ref or "HEAD"), own, stack)


def resolve(folder: Path, ref: str) -> str:
    for name in (ref, f"refs/remotes/origin/{ref}"):
        arguments = ["rev-parse", "--verify", "--quiet", "--end-of-options", f"{name}^{{commit}}"]
        with suppress(GitopsError):
            return git.run(folder, arguments).decode().strip()
    detail = f"{folder.resolve().name} has no branch, tag or commit {ref!r}"
    raise GitopsError(detail, f"{NOT_READ}: it has no such branch, tag or commit", "unknown-ref")


def open_files(settings: GitopsSettings, folder: Path, own: tuple[str, ...]) -> Checkout:
    """Open a work tree with uncommitted changes, without ignored files."""
    listing = git.run(folder, ["ls-files", "-z", "--cached", "--others", "--exclude-standard"])
    names = sorted({name.decode(errors="replace") for name in listing.split(b"\0") if name})
    commit = ""
    store = None
    with suppress(GitopsError):
        commit = resolve(folder, "HEAD")
        store = folder
    tree = folder_tree(folder, names)
    tree.algorithm = git.name_hash(commit)
    return Checkout(tree, described(settings, commit, store), store, own)


def open_commit(settings: GitopsSettings, store: Path, commit: str, own: tuple[str, ...], stack: ExitStack) -> Checkout:
    blobs = git.Blobs(store)
    stack.callback(blobs.close)
    tree = commit_tree(store, commit, blobs)
    return Checkout(tree, described(settings, commit, store), store, own)


def described(settings: GitopsSettings, commit: str, store: Path | None) -> Repository:
    committed_at = None
    if store is not None:
        seconds = git.run(store, ["log", "--max-count=1", "--format=%ct", commit, "--"])
        committed_at = datetime.fromtimestamp(int(seconds), UTC)
    ref = Untrusted(settings.ref or "")
    return Repository(git.strip_url(settings.url), ref, Untrusted(commit), committed_at, 0, 0)


def origin(folder: Path) -> tuple[str, ...]:
    try:
        printed = git.run(folder, ["config", "--local", "--get-regexp", r"^remote\..*\.url$"])
    except GitopsError:
        return ()
    return tuple(line.split(maxsplit=1)[1] for line in printed.decode(errors="replace").splitlines() if " " in line)


def normal(url: str) -> str:
    """Return host and path of a Git URL, whatever its protocol, user or port."""
    parts = split_git_url(url)
    return f"{parts.hostname or ''}{parts.path}".lower()


def repository_name(normalised: str) -> str:
    return normalised.rstrip("/").rpartition("/")[2]


class OwnRepository:
    """Decides whether a URL in a manifest means the repository that's being read.

    Besides the Git remote, a URL counts if all paths used with it exist here and two are nested, like `apps/web`. If
    none counts, as in a fork, the URL with the most existing paths does. A mirror of the same name counts if the path
    exists.
    """

    def __init__(self, tree: Tree, urls: Iterable[str], named: Iterable[tuple[str, str]]) -> None:
        """Take the known URLs, and (URL, path) pairs from the manifests."""
        self.tree = tree
        self._urls = {normal(url): url for url in urls}
        self._paths: dict[str, list[str]] = defaultdict(list)
        self._remotes = frozenset(self._urls)
        self.own = set(self._urls)
        self.names: set[str] = set()
        self.learn(named)

    def learn(self, named: Iterable[tuple[str, str]]) -> bool:
        """Take more (URL, path) pairs from manifests, and return whether they reveal another URL of this repository."""
        for url, path in named:
            if url and "{{" not in url:
                self._urls.setdefault(normal(url), url)
                self._paths[normal(url)].append(path)
        own = self.own | {url for url, paths in self._paths.items() if self._are_telling(set(paths) - {""})}
        if own.isdisjoint(self._paths):
            votes = {url: sum(map(self.exists, paths)) for url, paths in self._paths.items()}
            best = max(votes.values(), default=0)
            own |= {url for url, count in votes.items() if count and count == best}
        is_new = own != self.own
        self.own = own
        self.names = {repository_name(url) for url in own}
        return is_new

    def _are_telling(self, paths: set[str]) -> bool:
        specific = [path for path in paths if "/" in path.strip("./")]
        return len(specific) > 1 and all(map(self.exists, paths))

    @property
    def url(self) -> str:
        """Return the repository's remote, else the URL by which its manifests refer to it; empty if unknown."""
        urls = (url for address, url in self._urls.items() if address in self.own)
        return next((url for url in urls if split_git_url(url).scheme in ("https", "http", "ssh")), "")

    def exists(self, path: str) -> bool:
        """Return whether a path is in the repository. Of `apps/*` or `apps/{{name}}`, only `apps` is checked."""
        fixed = re.split(r"[*?\[{]", path, maxsplit=1)[0]
        fixed = fixed if fixed == path else fixed.rpartition("/")[0]
        target = join("", fixed)
        if not target:
            return False
        return target in self.tree.folders or target in self.tree.files

    def find_base(self, url: str) -> str | None:
        """Return `apps/web` for a remote base like `github.com/me/infra//apps/web`; None if it's another repository."""
        parts = url.removeprefix("git::").partition("?")[0].split("/")
        for end in range(1, min(len(parts), _MAX_URL_PARTS) + 1):
            if normal("/".join(parts[:end])) in self.own:
                return join("", "/".join(parts[end:]))
        return None

    def is_remote(self, url: str) -> bool:
        """Return whether a URL is known to be this repository's, and not only guessed from the paths used with it."""
        return normal(url) in self._remotes

    def is_own(self, url: str, path: str = "") -> bool:
        """Return whether a URL means the repository being read; if no URL is known, whether `path` exists in it."""
        address = normal(url)
        if not self.own:
            return self.exists(path)
        if address in self.own:
            return True
        return repository_name(address) in self.names and (self.exists(path) or not path)
