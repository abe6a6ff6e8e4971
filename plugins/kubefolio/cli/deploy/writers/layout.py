"""Where the deployment's files are. If the owner has a file of the usual name, ours has another."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar
from pathlib import Path

from kubefolio.cli.deploy.writers.repository import SiteRepository
from kubefolio.support.errors import SettingsError
from kubefolio.support.text import decode_as, naming, to_text

GITLAB_CI = ".gitlab-ci.yml"
_OUR_SETTINGS = re.compile(r"vendor/kubefolio|chart: kubefolio|^mode: (live|image|collector)\b", re.MULTILINE)
_OUR_FILE = re.compile(
    r"^# Written by `kubefolio init"
    # Before 1.2.0, they had no such line.
    r"|^# Publishes the site on Git(Hub|Lab) Pages after"
    r"|vendor/kubefolio/Chart\.yaml"
    r'|^ENTRYPOINT \["kubefolio"\](?!.*^FROM)',
    re.MULTILINE | re.DOTALL,
)
_CLONES_SITE = re.compile(r"""[\s{,]site: +["']?[^\s"'#]""")
_COLLECTOR = "collector"
_subfolder = ContextVar("subfolder", default="")


def read_if_there(path: str | Path) -> str:
    """Return the text of a file, to search it; empty if there's none."""
    file = Path(path)
    if not file.is_file():
        return ""
    return to_text(file.read_bytes(), "replace").replace("\r\n", "\n").replace("\r", "\n")


def refuse_other_encodings() -> None:
    """Raise SettingsError unless the values and the Application are UTF-8, which Helm and CI's script need."""
    for file in filter(Path.is_file, (Path(find_values()), Path(find_application()))):
        with naming(file):
            decode_as(file.read_bytes())


def find_values() -> str:
    """Return the path of the chart's values."""
    return f"{_find_settings_folder()}{_subfolder.get()}/values.yaml"


def find_application() -> str:
    """Return the path of the Argo CD Application."""
    return f"{_find_settings_folder()}{_subfolder.get()}/application.yaml"


def first_release() -> AbstractContextManager[None]:
    """Inside the block, the values and the Application are those of the site itself, even within another's block."""
    return _use_subfolder("")


def second_release() -> AbstractContextManager[None]:
    """Inside the block, the values and the Application are those of the private site beside the public one."""
    return _use_subfolder("/private")


def collector_release() -> AbstractContextManager[None]:
    """Inside the block, the values and the Application are those of the site's collector."""
    return _use_subfolder(f"/{_COLLECTOR}")


@contextmanager
def _use_subfolder(subfolder: str) -> Iterator[None]:
    before = _subfolder.set(subfolder)
    try:
        yield
    finally:
        _subfolder.reset(before)


def has_second_release() -> bool:
    """Return whether the private site is deployed beside the public one."""
    with second_release():
        return Path(find_values()).exists() or Path(find_application()).exists()


def has_collector() -> bool:
    """Return whether the site has a collector that clones it. One that the owner wrote may have the same path."""
    with collector_release():
        return _are_our_settings(find_values()) and bool(_CLONES_SITE.search(read_if_there(find_values())))


def _are_our_settings(*files: str | Path) -> bool:
    return any(_OUR_SETTINGS.search(read_if_there(file)) for file in files)


def _find_settings_folder() -> str:
    """Return `deploy`, unless that has only the owner's files: Argo CD may apply everything in it."""
    usual = Path("deploy")
    other = Path("kubefolio-deploy")
    settings = (usual / "values.yaml", usual / "application.yaml", usual / _COLLECTOR / "values.yaml")
    is_used = usual.is_file() or any(usual.glob("[!.]*"))
    is_taken = is_used and not _are_our_settings(*settings)
    return other.name if is_taken or other.exists() else usual.name


def is_ours(path: str | Path) -> bool:
    """Return whether kubefolio wrote a Dockerfile or a pipeline, even if the owner has changed it since."""
    return bool(_OUR_FILE.search(read_if_there(path)))


def find_builder_dockerfile() -> str:
    """Return the path of the Dockerfile for the image that runs kubefolio."""
    return _choose(Path("Dockerfile"), Path("kubefolio.Dockerfile"))


def find_site_dockerfile() -> str:
    """Return the path of the Dockerfile for nginx with the site in it."""
    return _choose(Path("site.Dockerfile"), Path("kubefolio-site.Dockerfile"))


def find_pipeline(repository: SiteRepository, name: str) -> str:
    """Return the path of a workflow, such as `image`. On GitLab, one file has all of a site's jobs."""
    root = repository.root
    workflows = root / ".github/workflows"
    if repository.is_gitlab and repository.slug:
        return _choose(root / f".gitlab/kubefolio-{repository.slug}.yml")
    if repository.is_gitlab:
        return _choose(root / GITLAB_CI, root / ".gitlab/kubefolio.yml")
    if repository.slug:
        return _choose(workflows / f"kubefolio-{repository.slug}-{name}.yml")
    return _choose(workflows / f"{name}.yml", workflows / f"kubefolio-{name}.yml")


def list_own_pipelines(repository: SiteRepository) -> list[Path]:
    """Return the owner's workflows, and their `.gitlab-ci.yml`."""
    files = [*repository.root.glob(".github/workflows/*.y*ml"), *repository.root.glob(GITLAB_CI)]
    return sorted(file for file in files if not is_ours(file))


def _choose(*candidates: Path) -> str:
    """Return the path that has our file, else the first free one."""
    ours = [path for path in candidates if is_ours(path)]
    free = [path for path in candidates if not path.exists()]
    if not ours and not free:
        raise SettingsError(f"{candidates[-1]} isn't kubefolio's, which needs that name. Rename the file")
    return (ours or free)[0].as_posix()
