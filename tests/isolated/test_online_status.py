"""`doctor --deploy` believes what the online site says about itself."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from kubefolio.cli.deploy.online import check_online
from kubefolio.cli.deploy.writers.values import DeployTarget, render_settings
from kubefolio.facts.factset import FactSet
from tests.cli.writers.conftest import site  # noqa: F401  # a fixture
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving

LOGS = "kubectl -n me logs -l app.kubernetes.io/instance=me -c builder --tail=50"


def write_deployment(folder, way):
    (folder / "deploy").mkdir()
    for path, text in render_settings(DeployTarget("", FactSet()), "me", "https://example.net/me", way=way).items():
        (folder / path).write_text(text)


@pytest.mark.parametrize(
    ("way", "status", "level", "step"),
    [
        ("argocd", {}, "ok", ""),
        ("argocd", {"problems": 1}, "warning", LOGS),
        ("argocd", {"latest": None}, "warning", LOGS),
        ("argocd", {"oldest": "2020-01-01T00:00:00Z"}, "warning", LOGS),
        ("argocd", {"oldest": "2020-01-01T00:00:00Z", "max_age_s": 10**10}, "ok", ""),
        ("argocd", {"edition": "private"}, "error", ""),
        ("argocd", {"latest": "v2"}, "error", ""),
        ("image", {"problems": 2}, "warning", "kubefolio snapshot"),
    ],
)
def test_a_problem_comes_with_the_command_that_shows_why(site, way, status, level, step):  # noqa: F811
    write_deployment(site, way)
    body = json.dumps({"latest": datetime.now(UTC).isoformat()} | status).encode()
    with serving(lambda _: Answer(body=body), Faults()) as url:
        _, finding = check_online(f"{url}/", "", FactSet())
    assert (finding.level, finding.next.partition("  #")[0]) == (level, step)


@pytest.mark.parametrize("way", ["argocd", "image"])
def test_a_bad_gateway_comes_with_the_command_that_shows_the_pods(site, way):  # noqa: F811
    write_deployment(site, way)
    with serving(lambda _: Answer(status=502), Faults()) as url:
        _, finding = check_online(f"{url}/", "", FactSet())
    assert (finding.level, finding.next.partition("  #")[0]) == ("error", "kubectl -n me get pods,endpointslices")


@pytest.mark.parametrize(("days", "level"), [(2, "ok"), (8, "warning")])
def test_a_cluster_may_allow_older_data_than_the_site(site, days, level):  # noqa: F811
    options = {"clusters": {"edge": {"snapshot": "edge.json", "max_age": "7d"}}}
    (site / "mkdocs.yml").write_text(json.dumps({"site_name": "Me", "plugins": [{"kubefolio": options}]}))
    status = {"latest": (datetime.now(UTC) - timedelta(days=days)).isoformat(), "max_age_s": 86400}
    with serving(lambda _: Answer(body=json.dumps(status).encode()), Faults()) as url:
        _, finding = check_online(f"{url}/", "", FactSet())
    assert finding.level == level
