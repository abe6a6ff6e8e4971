"""Find each application's folder in the repository, and the README in it."""

import posixpath
from collections import Counter
from collections.abc import Sequence

from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.kinship import is_collection, name_folder
from kubefolio.facts.repository import DeclaredApplication, Readme
from kubefolio.facts.software import plain
from kubefolio.facts.urls import strip_credentials_in
from kubefolio.sources.gitops.files.checkout import Tree
from kubefolio.sources.gitops.files.folders import find_own_folder, is_within, list_parents
from kubefolio.sources.gitops.follow.environments import without_stage
from kubefolio.support.go_yaml import decode

MAX_CHARACTERS = 20_000
_NAMES = ("readme.md", "readme.markdown", "readme")


def add_readmes(applications: Sequence[DeclaredApplication], tree: Tree) -> tuple[DeclaredApplication, ...]:
    """Return the applications with their folders and READMEs. A README in a shared folder isn't used."""
    readmes = {}
    for file in sorted(tree.files):
        folder, name = posixpath.split(file)
        if name.lower() in _NAMES and file not in tree.aliases:  # a link could lead to a Secret
            readmes[folder] = file
    folders = [_list_folders(application, tree) if application.listed else [] for application in applications]
    users: Counter[str] = Counter()
    for candidates in folders:
        users.update(set(map(find_own_folder, candidates)))

    documented = []
    for application, candidates in zip(applications, folders, strict=True):
        named = [folder for folder in candidates if _is_named_after(folder, application)]
        own = named or [folder for folder in candidates[:1] if _is_unshared(folder, users)]
        file = _find_readme(own, readmes)
        folder = next(iter(own + candidates), "")
        documented.append(replace(application, folder=Untrusted(folder), readme=_read(tree, file) if file else None))
    return tuple(documented)


def _list_folders(application: DeclaredApplication, tree: Tree) -> list[str]:
    """Return an application's folders: of its sources, of its declaration, then of its other files."""
    sources = [posixpath.normpath(source.path).lstrip("/") for source in application.sources]
    paths = [path for path in sources if path in application.paths]
    paths += [application.file, *application.paths]
    return list(dict.fromkeys(path if path in tree.folders else posixpath.dirname(path) for path in paths))


def _is_named_after(folder: str, application: DeclaredApplication) -> bool:
    name = plain(name_folder(find_own_folder(folder)))
    return bool(name) and name in (plain(application.name), plain(without_stage(application.name)))


def _is_unshared(folder: str, users: Counter[str]) -> bool:
    own = find_own_folder(folder)
    return users[own] == 1 and not is_collection(name_folder(own))


def _find_readme(folders: Sequence[str], readmes: dict[str, str]) -> str:
    for folder in folders:
        for candidate in (folder, *list_parents(folder)):
            if candidate in readmes and is_within(candidate, find_own_folder(folder)):
                return readmes[candidate]
    return ""


def _read(tree: Tree, file: str) -> Readme:
    content = decode(tree.read(file))
    is_cut = len(content) > MAX_CHARACTERS
    if is_cut:  # at a paragraph: half of a credential wouldn't be recognised
        content = content[:MAX_CHARACTERS].rpartition("\n\n")[0]
    return Readme(Untrusted(file), strip_credentials_in(content), is_cut)
