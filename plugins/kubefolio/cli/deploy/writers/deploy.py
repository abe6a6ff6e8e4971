"""Add the files of `kubefolio init --deploy` to a site, or upgrade them without losing the owner's changes."""

from __future__ import annotations

import re
from dataclasses import field, replace
from pathlib import Path

from kubefolio.cli.deploy.writers import layout, vendor
from kubefolio.cli.deploy.writers.packages import (
    REQUIREMENTS,
    find_requirements,
    list_own_package_files,
    read_lock,
    refuse_unfit_requirements,
    render_requirements,
)
from kubefolio.cli.deploy.writers.pipelines import render_pipelines
from kubefolio.cli.deploy.writers.record import RECORD, Record, digest_of, encode_record, read_record
from kubefolio.cli.deploy.writers.release import choose_image, name_release
from kubefolio.cli.deploy.writers.repository import find_repository, name_image, to_https
from kubefolio.cli.deploy.writers.values import DeployTarget, render_settings
from kubefolio.cli.setup.writers.starter import read_support_files
from kubefolio.config.load import load_settings
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.support.files import write_together
from kubefolio.support.frozen import frozen
from kubefolio.support.programs import run

WITH_CHART = ("argocd", "image")
"""The ways in which our chart runs the site."""
_NO_ACCOUNT = "your-name"
_ATTRIBUTES = "vendor/.gitattributes"
_KEEP_LF = """# kubefolio's script and chart need LF, whatever core.autocrlf says.
/kubefolio* text=auto eol=lf
/kubefolio/** text=auto eol=lf
/requirements.txt text=auto eol=lf
"""


@frozen
class Changes:
    """What became of the files outside `vendor/`."""

    added: list[str] = field(default_factory=list)
    refreshed: list[str] = field(default_factory=list)
    edited: list[str] = field(default_factory=list)
    """Kept, because they match no recorded version, so the owner may have changed them."""
    unrelated: list[str] = field(default_factory=list)
    """Kept, because they were there before kubefolio."""
    repository: str = ""
    """The Git remote, if it replaced the URL in `deploy/`."""


def build_files(way: str, target: DeployTarget, snapshot: str = "", *, collects: bool = False) -> dict[str, bytes]:
    """Return the files that deploy the site in this folder, with kubefolio itself in `vendor/`.

    `collects` adds what a collector needs, apart from its own values and Application.
    """
    layout.refuse_other_encodings()
    repository = find_repository()
    repository = replace(repository, url=repository.url or _guess_remote(repository.root))
    wheel_path, wheel = vendor.pack_wheel()
    refuse_unfit_requirements(for_image=collects or way in WITH_CHART)

    texts = render_pipelines(way, repository, load_settings(Path("mkdocs.yml")), snapshot, collects=collects)
    requirements = render_requirements(wheel_path, wheel)
    gitlab_ci = (repository.root / layout.GITLAB_CI).as_posix()
    if (collects or way != "own") and repository.is_gitlab and not Path(gitlab_ci).exists():
        texts.setdefault(gitlab_ci, f"include:\n  - {repository.locate(layout.find_pipeline(repository, way))}\n")
    if Path(".schemas").is_dir() or Path("hooks/macro_errors.py").exists():  # other sites have hooks of their own
        texts |= {path: text for path, text in read_support_files().items() if Path(path).parent.is_dir()}
    texts[find_requirements()] = requirements
    if not Path(_ATTRIBUTES).exists():  # vendor/ may have the owner's files too
        texts[_ATTRIBUTES] = _KEEP_LF
    if way in WITH_CHART:
        target = replace(target, image=target.image or choose_image(repository))
        texts |= render_settings(target, name_release(target.facts), repository.url, repository.folder, way)

    files = {path: text.encode() for path, text in texts.items()}
    files[wheel_path] = wheel
    if collects or way in WITH_CHART or Path(vendor.CHART).exists():
        files |= vendor.copy_chart(wheel + requirements.encode() + _read_own_packages() + _foresee_dockerfile(files))
    return files


def _read_own_packages() -> bytes:
    """Return the owner's requirements, as the builder's image installs them."""
    return "".join(map(layout.read_if_there, list_own_package_files(only_site_folder=True))).encode()


def _foresee_dockerfile(files: dict[str, bytes]) -> bytes:
    """Return what the builder's Dockerfile will be once these files are written."""
    path = layout.find_builder_dockerfile()
    current = layout.read_if_there(path).encode()
    is_edited = current and digest_of(current) not in read_record().digests
    return current if is_edited else files.get(path, current)


def is_up_to_date(wheel: Path) -> bool:
    """Return whether `vendor/` is from after the last change to the site's plugins, and to its builder's image."""
    content = wheel.read_bytes()
    requirements = layout.read_if_there(find_requirements())
    if requirements != render_requirements(wheel.as_posix(), content):
        return False
    dockerfile = layout.read_if_there(layout.find_builder_dockerfile())
    chart = layout.read_if_there(f"{vendor.CHART}/Chart.yaml")
    if not (chart and dockerfile and _is_built_in_pod()):
        return True
    return vendor.name_contents(content + requirements.encode() + _read_own_packages() + dockerfile.encode()) in chart


def _is_built_in_pod() -> bool:
    """Return whether the builder's image builds a site. A collector runs it too, but needs none of the owner's pins."""
    values = read_config(Path(layout.find_values()))
    return layout.has_second_release() or (bool(values) and values.get("mode", "live") == "live")


def _guess_remote(root: Path) -> str:
    """Return the URL that `gh repo create` will give a folder."""
    account = run("gh", "api", "user", "--jq", ".login") or _NO_ACCOUNT
    name = re.sub(r"[^A-Za-z0-9._-]+", "-", root.resolve().name)
    return f"https://github.com/{account}/{name}"


def update_site(files: dict[str, bytes], *, snapshot: str = "", has_own_pipeline: bool = False) -> Changes:
    """Replace `vendor/`, add missing files, and refresh those that the owner didn't change."""
    record = read_record()
    vendored = [path for path in files if path.startswith("vendor/")]
    others = {path: content for path, content in files.items() if path not in vendored}
    changes = _compare(others, record)
    written = {Path(path): files[path] for path in (*vendored, *changes.added, *changes.refreshed)}
    application = Path(layout.find_application())
    followed = _follow_remote(written)
    written |= followed
    url = _find_url(written.get(application, b"").decode()) or record.repository
    if not url and _is_remote(current := _find_url(layout.read_if_there(application))):
        url = current  # an earlier release wrote it

    merged = {layout.find_application(), layout.find_values(), REQUIREMENTS}
    digests = {digest_of(others[path]) for path in others.keys() - merged}
    requirements = tuple(line.requirement for line in read_lock())
    all_digests = tuple(sorted(digests.union(record.digests)))
    written[RECORD] = encode_record(
        Record(all_digests, requirements, url, snapshot or record.snapshot, has_own_pipeline)
    )
    write_together(written)
    vendor.remove_stale(files)
    return replace(changes, repository=url) if followed else changes


def _compare(files: dict[str, bytes], record: Record) -> Changes:
    """Return what to do with each file. The Application and the values are the owner's settings, and always stay."""
    changes = Changes()
    support_files = read_support_files()
    settings = (layout.find_application(), layout.find_values())
    for path, content in files.items():
        if not Path(path).exists():
            changes.added.append(path)
            continue
        current = Path(path).read_bytes()
        if path in settings or digest_of(current) == digest_of(content):
            continue
        if b"kubefolio" not in current and path not in support_files:
            changes.unrelated.append(path)
        elif path == REQUIREMENTS or digest_of(current) in record.digests:
            changes.refreshed.append(path)
        else:
            changes.edited.append(path)
    return changes


def _find_url(application: str) -> str:
    """Return the repository in the text of an Application; empty unless it has exactly one."""
    urls = re.findall(r"repoURL: [\"']?([^\s\"']+)", application)
    return urls[0] if len(urls) == 1 else ""


def _is_remote(url: str) -> bool:
    return to_https(url) == to_https(find_repository().url)


def is_owners_url(url: str) -> bool:
    """Return whether the owner put this repository into the Application, perhaps because a pod needs another."""
    is_placeholder = url.startswith(f"https://github.com/{_NO_ACCOUNT}/")
    return not is_placeholder and to_https(url) != to_https(read_record().repository)


def _follow_remote(written: dict[Path, bytes]) -> dict[Path, bytes]:
    """Return the files of `deploy/` with this folder's Git remote, if that's newer than the URL that we wrote."""
    repository = find_repository()
    files = []
    for release in (layout.first_release, layout.second_release, layout.collector_release):
        with release():
            files += [Path(layout.find_application()), Path(layout.find_values())]
    url = _find_url(next(filter(None, map(layout.read_if_there, files[::2])), ""))
    if not (url and repository.has_web_address):
        return {}
    lacks_suffix = repository.is_gitlab and f"{url}.git" == repository.url
    if not lacks_suffix and (_is_remote(url) or is_owners_url(url)):
        return {}
    replacements = {
        rf"{re.escape(url)}(?![\w./-])": repository.url,
        rf"(?<!/){re.escape(name_image(url))}(?![\w.-])": name_image(repository.url),
    }
    followed = {}
    for file in files:
        if file.exists() and file not in written:
            text = file.read_text("utf-8")
            for old, new in replacements.items():
                text = re.sub(old, new.replace("\\", r"\\"), text)
            followed[file] = text.encode()
    return followed
