"""Which file a site's public snapshot is. It's encrypted, unless the site has or names a plain one."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from kubefolio.cli.deploy.writers.layout import find_pipeline, find_site_dockerfile
from kubefolio.cli.deploy.writers.own_build import list_own_files, read_code
from kubefolio.cli.deploy.writers.record import read_record
from kubefolio.cli.deploy.writers.repository import find_repository
from kubefolio.cli.options import CONFIG
from kubefolio.config.mkdocs_yml import read_options
from kubefolio.facts.snapshot import ENCRYPTED_FILE, PRIVATE_FILE, PUBLIC_FILE, check_replaceable, is_encrypted
from kubefolio.support.errors import KubefolioError


def name_snapshot() -> str:
    """Return the file for the public snapshot of this folder's site."""
    return find_snapshot_in_use() or ENCRYPTED_FILE


def find_snapshot_in_use() -> str:
    """Return the snapshot that `init` has recorded, that's there, or that the site names; empty if there's none."""
    if recorded := read_record().snapshot:
        return recorded
    for file in (PUBLIC_FILE, ENCRYPTED_FILE):
        if Path(file).exists():
            return file
    return _find_in_options() or _find_in_pipelines()


def _find_in_options() -> str:
    options = read_options(CONFIG)
    if isinstance(clusters := options.get("clusters"), Mapping):
        # The owner takes one cluster's file to its branch, from where the build expects the same kind.
        named = [cluster.get("snapshot") for cluster in clusters.values() if isinstance(cluster, Mapping)]
        are_encrypted = [is_encrypted(str(file)) for file in named if file]
        if are_encrypted and not any(are_encrypted):
            return PUBLIC_FILE

    file = Path(str(options.get("snapshot") or ""))
    if file == Path(PUBLIC_FILE):
        return PUBLIC_FILE
    sources = options.get("sources")
    is_fallback = isinstance(sources, Mapping) and any(sources.values())  # else it's the source itself
    is_in_site = bool(file.name) and file.expanduser().resolve().is_relative_to(Path.cwd().resolve())
    return file.as_posix() if is_fallback and is_in_site and _may_get_public_data(file) else ""


def _may_get_public_data(file: Path) -> bool:
    if file.is_file() and not is_encrypted(file):
        try:
            check_replaceable(file, "public")
        except KubefolioError:
            return False
    return file.name != PRIVATE_FILE


def _find_in_pipelines() -> str:
    """Return the plain file if a pipeline names it: the owner's, or ours from before `init` recorded the file."""
    repository = find_repository()
    ours = (find_pipeline(repository, "site"), find_pipeline(repository, "site-image"), find_site_dockerfile())
    files = (*map(Path, ours), *list_own_files(repository))
    return PUBLIC_FILE if any(PUBLIC_FILE in read_code(file) for file in files) else ""
