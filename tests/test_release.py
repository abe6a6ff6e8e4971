"""The project's version and URL are set once."""

from __future__ import annotations

import re
import subprocess
from importlib.metadata import metadata, version
from pathlib import Path

import pytest
import yaml

from tests.deploy.rendered import containers_of, render, workloads_of

ROOT = Path(__file__).parents[1]
CHART = yaml.safe_load((ROOT / "deploy/chart/Chart.yaml").read_text("utf-8"))


def test_package_chart_image_and_changelog_have_one_version() -> None:
    assert CHART["version"] == CHART["appVersion"] == version("kubefolio")
    assert f"\n## {CHART['version']}\n" in (ROOT / "CHANGELOG.md").read_text("utf-8")
    (workload,) = workloads_of(render("live", image={"repository": "example.net/builder"}))
    image = f"example.net/builder:{CHART['version']}"
    assert image in {one["image"] for one in containers_of(workload)}


def test_the_projects_url_is_set_in_one_file() -> None:
    assert f"Source, {CHART['home']}" in metadata("kubefolio").get_all("Project-URL", ())
    named = CHART["home"].removeprefix("https://github.com/")
    listed = subprocess.run(["git", "grep", "-lF", named], cwd=ROOT, capture_output=True, text=True, check=False)
    if listed.returncode > 1:
        pytest.skip("not a git checkout")
    manual = re.compile(r"guide/.*")  # which has the right one when it's built
    assert [one for one in listed.stdout.splitlines() if not manual.fullmatch(one)] == ["deploy/chart/Chart.yaml"]
