"""Time the first build with `pull_charts` against a shell loop of `helm template`.

Each release is of our own chart. To use another: `python -m benchmarks.charts CHART_FOLDER VALUES_FILE`.
"""

from __future__ import annotations

import os
import sys
import tempfile
from functools import partial
from pathlib import Path

import yaml

from benchmarks.costs import Cost, alternate, measure
from benchmarks.table import Report, share
from tests.installing import ROOT
from tests.real.servers import helm
from tests.real.servers.nginx import running_nginx
from tests.real.servers.programs import find_program

_RELEASES = 100
_CHART = ROOT / "deploy/chart"
_VALUES = """\
host: RELEASE.example.org
image: {repository: registry.example.org/RELEASE, tag: 1.2.3}
git: {repository: "https://git.example.org/RELEASE.git"}
ingress: {enabled: true}
"""
_SITE = """\
site_name: Charts
theme: {name: material}
plugins:
  - kubefolio: {sources: {gitops: ../infra}}
  - kubefolio/gate
"""
_LOOP = """\
for name in *; do
  helm template "$name" "$@" --namespace "$name" --values "$name" --skip-schema-validation || exit
done
"""
"""Like a build, it skips the chart's schema, which can make Helm fetch URLs."""


def measure_charts(report: Report, folder: Path, rounds: int, chart: Path = _CHART, values: str = _VALUES) -> None:
    """Measure whole builds with an empty cache, with and without Helm, and the loop. Both pull from loopback."""
    helm.run("package", chart, "--destination", folder / "published")
    helm.run("repo", "index", folder / "published")
    metadata = yaml.safe_load((chart / "Chart.yaml").read_text())
    with running_nginx(folder / "nginx", folder / "published") as nginx:
        source = {"repoURL": nginx.url, "chart": metadata["name"], "targetRevision": metadata["version"]}
        _write_inputs(folder, source, values)
        script = ["sh", "-c", _LOOP, "sh", metadata["name"], "--repo", nginx.url, "--version", metadata["version"]]
        commands = [
            partial(measure, script, folder / "values", _build_environment(folder / "cache")),
            partial(_build, folder, pulls=True),
            partial(_build, folder, pulls=False),
        ]
        loop, first, without_helm = alternate(commands, rounds)
    rows = [
        ("A loop of `helm template`", loop, None),
        ("The first build", first, loop),
        ("The first build without `pull_charts`", without_helm, loop),
    ]
    report.table(f"{_RELEASES} releases of a remote chart", rows)
    what = f"The first build of {_RELEASES} releases, against a loop of `helm template`"
    report.hold(share(what, 120, first.wall_s, loop.wall_s))


def _write_inputs(folder: Path, source: dict[str, str], values: str) -> None:
    for path in ("infra", "values", "site/docs"):
        (folder / path).mkdir(parents=True)
    (folder / "site/mkdocs.yml").write_text(_SITE)
    (folder / "site/docs/index.md").write_text("# Home\n")
    for number in range(_RELEASES):
        name = f"app-{number}"
        own_values = values.replace("RELEASE", name)
        application = {
            "apiVersion": "argoproj.io/v1alpha1",
            "kind": "Application",
            "metadata": {"name": name, "namespace": "argocd"},
            "spec": {
                "source": {**source, "helm": {"valuesObject": yaml.safe_load(own_values)}},
                "destination": {"name": "in-cluster", "namespace": name},
            },
        }
        (folder / "values" / name).write_text(own_values)
        (folder / "infra" / f"{name}.yaml").write_text(yaml.safe_dump(application))


def _build_environment(cache: Path) -> dict[str, str]:
    path = f"{find_program('helm').parent}{os.pathsep}{os.environ['PATH']}"
    return {"PATH": path, "KUBECONFIG": os.devnull, "XDG_CACHE_HOME": str(cache), "XDG_STATE_HOME": str(cache)}


def _build(folder: Path, *, pulls: bool) -> Cost:
    cache = Path(tempfile.mkdtemp(prefix="empty-", dir=folder))
    environment = _build_environment(cache) | {"KUBEFOLIO_PULL_CHARTS": str(pulls).lower()}
    command = [sys.executable, "-m", "kubefolio", "build", "--private", "-d", str(cache / "built")]
    cost = measure(command, folder / "site", environment)
    rendered = len(list(cache.glob("**/*.manifests")))
    if pulls and rendered != _RELEASES:
        raise SystemExit(f"the first build rendered {rendered} releases, not {_RELEASES}")
    return cost


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="kubefolio-benchmarks-") as temporary:
        if sys.argv[1:]:
            measure_charts(Report(), Path(temporary), 1, Path(sys.argv[1]), Path(sys.argv[2]).read_text())
        else:
            measure_charts(Report(), Path(temporary), 1)
