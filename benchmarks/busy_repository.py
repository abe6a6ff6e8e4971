"""A Flux repository with 20,000 commits, in the shape of a company's.

The numbers are those of hmcts/sds-flux-config and its last 20,000 commits: about 1,700 YAML files, 135 releases of
25 teams, and eight environments with two clusters each. It has no merges. Flux's image automation makes 85% of the
commits, a commit changes three files on average, and the ten busiest files get a quarter of the changes.
"""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from random import Random

COMMITS = 20_000
_SECONDS_APART = 3000
_RELEASES = 135
_TEAMS = 25
_ENVIRONMENTS = {"dev": 0.2, "sandbox": 0.3, "test": 0.6, "qa": 0.4, "uat": 0.5, "demo": 0.6, "staging": 0.8, "prod": 1}
"""The share of the releases that each has a patch for."""
_CLUSTERS = ("00", "01")
_BY_FLUX = 0.85
_PEOPLE = 110
_FILES_IN_A_COMMIT = {1: 56, 2: 9, 3: 14, 4: 8, 5: 3, 6: 5, 13: 3, 30: 2}
"""How many of a hundred commits change so many files."""

_RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: {name}
spec:
  releaseName: {name}
  values:
    service:
      image: registry.example.org/{team}/{name}:{tag} # {{"$imagepolicy": "flux-system:{name}"}}
      replicas: {replicas}
      ingressHost: {name}.{environment}.example.org
      environment:
{settings}
"""
_CHART = """\
  chart:
    spec:
      chart: {name}
      sourceRef: {{kind: HelmRepository, name: charts, namespace: flux-system}}
"""
_IMAGE_OBJECT = """\
apiVersion: image.toolkit.fluxcd.io/v1
kind: {kind}
metadata:
  name: {name}
spec:
  {spec}
"""
_FLUX_KUSTOMIZATION = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: {name}
  namespace: flux-system
spec:
  path: ./{path}
  sourceRef: {{kind: GitRepository, name: flux-system}}
  postBuild:
    substitute: {{ENVIRONMENT: {environment}, CLUSTER: "{cluster}"}}
"""
_DEFAULTS = """\
  patches:
    - target: {kind: HelmRelease}
      patch: |-
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: any}
        spec:
          interval: 5m
          install: {remediation: {retries: 3}}
          upgrade: {remediation: {retries: 3}}
          values:
            global: {environment: "${ENVIRONMENT}", cluster: "${ENVIRONMENT}-${CLUSTER}"}
"""


@dataclass
class _ReleaseFile:
    """A release, or its patch for one environment."""

    team: str
    name: str
    environment: str
    tag: str = "prod-0000000"
    replicas: int = 1

    @property
    def path(self) -> str:
        return f"apps/{self.team}/{self.name}/{self.environment or self.name}.yaml"

    def write(self) -> str:
        settings = "\n".join(f"        SETTING_{number}: {self.name}-{number}" for number in range(12))
        text = _RELEASE.format(settings=settings, **vars(self) | {"environment": self.environment or "internal"})
        return text if self.environment else text + _CHART.format(name=self.name)


def create_busy_repository(root: Path) -> Path:
    """Create the repository, packed as after a clone. Its last commit is from today."""
    git = ["git", "-C", str(root)]
    root.mkdir()
    subprocess.run([*git, "init", "--quiet", "--initial-branch=main"], check=True)
    subprocess.run([*git, "fast-import", "--quiet"], input="".join(_list_commits()).encode(), check=True)
    subprocess.run([*git, "repack", "-adfq"], check=True)
    subprocess.run([*git, "reset", "--quiet", "--hard"], check=True)
    return root


def _list_commits() -> Iterator[str]:
    """Yield the commits as `git fast-import` reads them."""
    random = Random(0)  # noqa: S311  # the same history in each run
    files = list(_list_release_files(random))
    at = int(time.time()) - COMMITS * _SECONDS_APART
    yield _write_commit("Person 0", at, "Add all applications", _write_tree(files))
    weights = [1 / (rank + 20) ** 2 for rank in range(len(files))]
    for _ in range(COMMITS - 1):
        at += _SECONDS_APART
        (count,) = random.choices(list(_FILES_IN_A_COMMIT), list(_FILES_IN_A_COMMIT.values()))
        (first,) = random.choices(range(len(files)), weights)
        changed = files[first : first + count]
        if random.random() < _BY_FLUX:
            tag = f"prod-{random.getrandbits(28):07x}-{at}"
            for file in changed:
                file.tag = tag
            author = "fluxcdbot"
            subject = f"registry.example.org/{changed[0].team}/{changed[0].name}:{tag}"
        else:
            for file in changed:
                file.replicas += 1
            author = f"Person {random.randrange(_PEOPLE)}"
            subject = f"Give {changed[0].name} more replicas"
        yield _write_commit(author, at, subject, {file.path: file.write() for file in changed})


def _list_release_files(random: Random) -> Iterator[_ReleaseFile]:
    for number in range(_RELEASES):
        team = f"team-{number % _TEAMS:02}"
        name = f"service-{number:03}"
        yield _ReleaseFile(team, name, "")
        for environment, share in _ENVIRONMENTS.items():
            if random.random() < share:
                yield _ReleaseFile(team, name, environment)


def _write_tree(files: list[_ReleaseFile]) -> dict[str, str]:
    """Return all files of the first commit."""
    tree = {file.path: file.write() for file in files}
    for release in (file for file in files if not file.environment):
        folder = f"apps/{release.team}/{release.name}"
        for file, kind, spec in (
            ("image-repo", "ImageRepository", f"image: registry.example.org/{release.team}/{release.name}"),
            ("image-policy", "ImagePolicy", f"imageRepositoryRef: {{name: {release.name}}}"),
        ):
            tree[f"{folder}/{file}.yaml"] = _IMAGE_OBJECT.format(kind=kind, name=release.name, spec=spec)
    for environment in _ENVIRONMENTS:
        patches = [file for file in files if file.environment == environment]
        teams = sorted({patch.team for patch in patches})
        for team in teams:
            tree |= _write_overlays(team, environment, [patch.name for patch in patches if patch.team == team])
        for cluster in _CLUSTERS:
            tree |= _write_cluster(environment, cluster, teams)
    return tree


def _write_overlays(team: str, environment: str, releases: list[str]) -> dict[str, str]:
    resources = "".join(f"  - ../../{name}/{name}.yaml\n" for name in releases)
    patches = "".join(f"  - path: ../../{name}/{environment}.yaml\n" for name in releases)
    folder = f"apps/{team}/{environment}"
    overlays = {f"{folder}/{cluster}/kustomization.yaml": "resources:\n  - ../base\n" for cluster in _CLUSTERS}
    overlays[f"{folder}/base/kustomization.yaml"] = f"namespace: {team}\nresources:\n{resources}patches:\n{patches}"
    return overlays


def _write_cluster(environment: str, cluster: str, teams: list[str]) -> dict[str, str]:
    folder = f"clusters/{environment}/{cluster}"
    place = {"environment": environment, "cluster": cluster}
    of_teams = [
        _FLUX_KUSTOMIZATION.format(name=team, path=f"apps/{team}/{environment}/{cluster}", **place) + _DEFAULTS
        for team in teams
    ]
    return {
        f"{folder}/flux-system/gotk-sync.yaml": _FLUX_KUSTOMIZATION.format(name="flux-system", path=folder, **place),
        f"{folder}/teams.yaml": "---\n".join(of_teams),
    }


def _write_commit(author: str, at: int, subject: str, files: dict[str, str]) -> str:
    address = f"{author.lower().replace(' ', '.')}@example.org"
    head = f"commit refs/heads/main\ncommitter {author} <{address}> {at} +0000\ndata {len(subject)}\n{subject}\n"
    return head + "".join(f"M 100644 inline {path}\ndata {len(text)}\n{text}\n" for path, text in files.items())
