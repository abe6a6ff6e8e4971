"""The HelmCharts of K3s."""

from __future__ import annotations

import pytest

from tests.sources.gitops.conftest import World
from tests.sources.gitops.manifests import DEPLOYMENT, application, in_folder

GITEA = """\
apiVersion: helm.cattle.io/v1
kind: HelmChart
metadata: {name: gitea, namespace: kube-system}
spec:
  repo: https://charts.example.org
  chart: gitea
  version: 1.2.3
  targetNamespace: git
  valuesContent: |
    image: {repository: gitea/gitea, tag: 1.0.0}
    ingress: {enabled: true, hosts: [git.example.org]}
"""
CONFIG = """\
---
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata: {name: gitea, namespace: kube-system}
spec: {valuesContent: 'image: {tag: 2.0.0}'}
"""


@pytest.mark.parametrize("root", [{}, {"root.yaml": application("gitea", in_folder("gitea"), namespace="git")}])
def test_a_helm_chart_is_an_application(world: World, root: dict[str, str]) -> None:
    facts = world({"gitea/chart.yaml": GITEA, "web/web.yaml": DEPLOYMENT} | root)
    (gitea,) = (item for item in facts.declared if item.name == "gitea")
    assert gitea.namespace == "git"
    assert [(chart.name, chart.version) for chart in gitea.charts] == [("gitea", "1.2.3")]
    assert [route.hosts for route in gitea.routes] == [("git.example.org",)]
    assert facts.repository.unread == ()


@pytest.mark.parametrize(
    ("more", "image"),
    [
        ("", "gitea/gitea:1.0.0"),
        (CONFIG, "gitea/gitea:2.0.0"),
        ("  set: {image.tag: 3.0.0}\n" + CONFIG, "gitea/gitea:3.0.0"),
        ("  set: {image.tag: '010'}\n", "gitea/gitea:010"),
    ],
)
def test_later_values_win(world: World, more: str, image: str) -> None:
    assert [item.images for item in world({"gitea/chart.yaml": GITEA + more}).declared if item.listed] == [(image,)]


def test_values_in_a_secret_may_change_the_tag(world: World) -> None:
    (gitea,) = world({"gitea/chart.yaml": GITEA + "  valuesSecrets: [{name: more, keys: [values]}]\n"}).declared
    assert "1.0.0" not in str((gitea.images, gitea.main_images, gitea.main_tag))


def test_invalid_values_count_as_unread(world: World) -> None:
    root = application("gitea", in_folder("gitea"), namespace="git")
    facts = world({"root.yaml": root, "gitea/chart.yaml": GITEA + CONFIG.replace("2.0.0}", "2.0.0")})
    (gitea,) = (item for item in facts.declared if item.listed)
    assert "its valuesContent isn't valid YAML" in gitea.unknown
    assert "1.0.0" not in str(gitea.images)


def test_a_chart_in_an_archive_stays_unread(world: World) -> None:
    facts = world({"gitea/chart.yaml": GITEA.replace("chart: gitea", "chart: https://example.org/gitea.tgz")})
    assert [part.tool for part in facts.repository.unread] == ["K3s HelmChart"]


@pytest.mark.parametrize("path", ["a" + ".a" * 2000, "a" + "[99999]" * 100], ids=["deep", "long"])
def test_a_helm_chart_that_is_applied_by_hand_has_a_budget(world: World, path: str) -> None:
    facts = world({"gitea/chart.yaml": f"{GITEA}  set:\n    ? {path}\n    : 1\n", "web/web.yaml": DEPLOYMENT})
    assert [problem.kind_of_problem for problem in facts.problems] == ["limit"]
    assert [item.name for item in facts.declared if item.listed] == ["web"]
