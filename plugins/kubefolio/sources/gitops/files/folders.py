"""What folder names tell: which are archives, which hold many applications, and which belong to one application."""

import posixpath
import re
from functools import lru_cache

from kubefolio.facts.kinship import is_collection, is_component, is_layout, name_folder
from kubefolio.facts.stages import HOMES

RETIRED = re.compile(
    r"(^|[-_.])(archived?|archives|disabled|depr[ae]ci?ated|retired|obsolete|unused|graveyard|attic|old)_*$"
    r"|^(archived?|disabled|depr[ae]ci?ated|retired|obsolete|unused)[-_.]"
    r"|^_?(examples?|samples?|skeletons?|testdata|fixtures|tests|docs|node_modules|vendor)$"
    r"|^\.(?!(k8s|kubernetes|deploy|helm|argocd|flux)$)"
    r"|^_*(decommissioned|deferred|inactive|parked|trash)$",
    re.IGNORECASE,
)
_TRIAL = re.compile(r"(^|/)(demos|experiments|[^/]*(stress|e2e)-tests?)/")


def is_retired_path(path: str) -> bool:
    """Return whether a part of a path is named like an archive, an example or a test, as in `archive/web.yaml`."""
    *folders, name = path.split("/")
    return any(map(_is_retired_name, (*folders, posixpath.splitext(name)[0])))


def is_trial_path(path: str) -> bool:
    """Return whether a path is in a folder of demos, like `demos/a.yaml`; `apps/demos/` is just an application."""
    match = _TRIAL.search(path)
    if match is None:
        return False
    parent = path[: match.start()]
    return not parent or not (posixpath.basename(parent) in HOMES or _holds_applications(parent))


@lru_cache(maxsize=4096)
def _is_retired_name(name: str) -> bool:
    return bool(RETIRED.search(name))


def is_within(path: str, folder: str) -> bool:
    """Return whether a path equals `folder` or lies below it."""
    return not folder or f"{path}/".startswith(f"{folder}/")


def list_parents(path: str) -> list[str]:
    """Return the folders above a path, the nearest first and the root last."""
    parents = []
    while path := posixpath.dirname(path).rstrip("/"):
        parents.append(path)
    return [*parents, ""]


@lru_cache(maxsize=4096)
def find_own_folder(folder: str) -> str:
    """Return the folder that's named after the application: `apps/notes` for `apps/notes/overlays/prod`."""
    while folder:
        parent = posixpath.dirname(folder)
        name = name_folder(folder).lower()
        is_environment = name in HOMES or posixpath.basename(parent) in HOMES
        is_part = is_component(name) and not _holds_applications(parent)
        if not (is_layout(name) or is_environment or is_part):
            break
        folder = parent
    return folder


def _holds_applications(folder: str) -> bool:
    return is_collection(name_folder(folder)) or name_folder(posixpath.dirname(folder)) in HOMES
