"""Load the example: its repository into Git, its objects into an API server."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections import Counter
from collections.abc import Iterable
from datetime import UTC, datetime, time, timedelta
from itertools import pairwise
from pathlib import Path

import yaml

from examples.homelab.backdate import backdate
from examples.homelab.world.delivery import deployed_at
from examples.homelab.world.inventory import load_apps, load_cluster
from examples.homelab.world.names import Obj, moment, parse_time
from examples.homelab.world.objects import build_world
from examples.homelab.world.repository import GITOPS, ROOT
from tests.real.servers.kubeclient import ApiServer

_NAMED = {
    "GIT_AUTHOR_NAME": "Homelab",
    "GIT_AUTHOR_EMAIL": "homelab@example.net",
    "GIT_COMMITTER_NAME": "Homelab",
    "GIT_COMMITTER_EMAIL": "homelab@example.net",
    "GIT_CONFIG_GLOBAL": os.devnull,
    "GIT_CONFIG_SYSTEM": os.devnull,
}
"""Author and committer, so that commit IDs are reproducible."""

_RETIRED = {
    "ingress-nginx": "https://kubernetes.github.io/ingress-nginx",
    "metallb": "https://metallb.github.io/metallb",
}
"""The chart repositories of the folders that were removed."""
_LAST_COMMIT = datetime(2026, 11, 21, 20, 30, tzinfo=UTC)


def commit_repository(directory: Path) -> str:
    """Commit the GitOps part of the example as a repository of its own in a new directory; return the last commit's id.

    Each application is a commit of its own, at a date that its name decides, and another one a few minutes before its
    last deployment. The platform's charts have the earlier versions of `world/platform.yaml`. The same files give the
    same id.
    """
    for folder in GITOPS:
        shutil.copytree(ROOT / folder, directory / folder)
    _git(directory, _LAST_COMMIT, "init", "--quiet", "--initial-branch=main")
    added, changed = _commits(), _changes()
    for _, folder in changed:
        with (directory / folder / "kustomization.yaml").open("a", encoding="utf-8") as file:
            file.write("# new\n")
    upgrades = _turn_back(directory)
    for date, folder in sorted((*added[:-1], *changed, *upgrades)) + added[-1:]:
        verb = "Update" if (date, folder) in changed else "Add"
        if verb == "Update":
            shutil.copy(ROOT / folder / "kustomization.yaml", directory / folder)
        elif (date, folder) in upgrades:
            verb = _upgrade(directory, folder, *upgrades[date, folder])
        _git(directory, date, "add", "--all", folder, "bootstrap")
        _git(directory, date, "commit", "--quiet", f"--message={verb} {Path(folder).name}")
    return _git(directory, _LAST_COMMIT, "rev-parse", "HEAD").strip()


def _load_platform() -> dict[str, dict[datetime, str | None]]:
    """Return the versions of each platform folder, by the time of their commit."""
    written = yaml.safe_load((ROOT / "world/platform.yaml").read_text(encoding="utf-8"))
    return {
        f"infrastructure/{name}": {datetime.combine(day, time(20), UTC): version for day, version in versions.items()}
        for name, versions in written.items()
    }


def _turn_back(directory: Path) -> dict[tuple[datetime, str], tuple[str | None, str | None]]:
    """Give the platform its first versions; return the old and new version of each later commit, by time and folder."""
    upgrades = {}
    for folder, versions in _load_platform().items():
        first = versions[min(versions)]
        last = versions[max(versions)]
        if last is None:
            name = Path(folder).name
            (directory / folder).mkdir()
            (directory / folder / "app.yaml").write_text(f'namespace: {name}\nwave: "0"\n', encoding="utf-8")
            chart = f"helmCharts: [{{name: {name}, repo: {_RETIRED[name]}, version: {first}}}]\n"
            (directory / folder / "kustomization.yaml").write_text(chart, encoding="utf-8")
        else:
            _upgrade(directory, folder, last, first)
        for (_, old), (date, new) in pairwise(versions.items()):
            upgrades[date, folder] = (old, new)
    return upgrades


def _upgrade(directory: Path, folder: str, old: str | None, new: str | None) -> str:
    """Change the version of a folder's chart, or remove the folder; return the verb for the commit."""
    if old is None or new is None:
        shutil.rmtree(directory / folder)
        return "Remove"
    application = directory / f"bootstrap/applications/{Path(folder).name}.yaml"
    file = application if application.exists() else directory / folder / "kustomization.yaml"
    file.write_text(file.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")
    return "Upgrade"


def _commits() -> list[tuple[datetime, str]]:
    """Return the folders of the repository in the order in which they were added, `bootstrap` first."""
    born = parse_time(load_cluster().born)
    folders = sorted(f"{top}/{one.name}" for top in GITOPS for one in (ROOT / top).iterdir() if one.is_dir())
    applications = (folder for folder in folders if not folder.startswith("bootstrap/"))
    days = {folder: moment(f"committed/{folder}", born, _LAST_COMMIT) for folder in applications}
    days |= {folder: min(versions) for folder, versions in _load_platform().items()}
    days["infrastructure/cloudflared"] = datetime(2026, 9, 14, tzinfo=UTC)  # as in the example's history
    dated = sorted((date, folder) for folder, date in days.items())
    return [(born, "bootstrap"), *dated[:-1], (_LAST_COMMIT, dated[-1][1])]


def _changes() -> list[tuple[datetime, str]]:
    """Return the folders of applications that were changed after they were added, and when."""
    born = {folder: date for date, folder in _commits()}
    apps = ((deployed_at(one) - timedelta(minutes=3 + len(one.name)), one.path) for one in load_apps() if one.path)
    return [(date, path) for date, path in apps if path in born and born[path] < date and path != _commits()[-1][1]]


def _git(directory: Path, date: datetime, *arguments: str) -> str:
    command = ["git", "-c", "core.autocrlf=false", "-c", "core.fileMode=false", *arguments]
    dates = {"GIT_AUTHOR_DATE": date.isoformat(), "GIT_COMMITTER_DATE": date.isoformat()}
    environment = {"PATH": os.environ["PATH"]} | _NAMED | dates
    done = subprocess.run(command, cwd=directory, check=True, capture_output=True, text=True, env=environment)
    return done.stdout


def load_world(server: ApiServer, revision: str, etcd_url: str = "") -> list[Obj]:
    """Load every object, with status, into an API server; return the objects.

    Args:
        server: An API server that serves `build_definitions()`, and has no controllers, so that all stays as
            it is loaded.
        revision: The commit that the applications say is deployed.
        etcd_url: Where the server keeps its objects as JSON, to give each the uid and the creation time of the world;
            "" leaves them those that the server gave.
    """
    objects = list(build_world(revision))
    server.create_many(map(_without_namespace_labels, objects))
    _label_namespaces(server, objects)
    if etcd_url:
        backdate(etcd_url, objects, otherwise=load_cluster().born)
    return objects


def _without_namespace_labels(item: Obj) -> Obj:
    """Keep Pod Security off while loading: invented pods have only the security settings that kubefolio reads."""
    if item["kind"] != "Namespace":
        return item
    return item | {"metadata": item["metadata"] | {"labels": {}}}


def _label_namespaces(server: ApiServer, objects: Iterable[Obj]) -> None:
    """Add the labels to the namespaces."""
    for item in objects:
        if item["kind"] == "Namespace":
            metadata = {"labels": item["metadata"]["labels"]}
            path = f"/api/v1/namespaces/{item['metadata']['name']}"
            server.raw("PATCH", path, {"metadata": metadata}, content_type="application/merge-patch+json")


def count_kinds(objects: Iterable[Obj]) -> dict[str, int]:
    """Return how many objects there are of each `Kind.group` (`Kind` alone in the core group), sorted."""
    names = (".".join(filter(None, (item["kind"], item["apiVersion"].rpartition("/")[0]))) for item in objects)
    return dict(sorted(Counter(names).items()))


def count_with_kubectl(server: ApiServer, kinds: Iterable[str]) -> dict[str, int]:
    """Return how many objects of each `Kind.group` kubectl sees in all namespaces."""
    listed = {kind: server.kubectl("get", kind, "--all-namespaces", "--output=name") for kind in kinds}
    return {kind: len(text.splitlines()) for kind, text in listed.items()}
