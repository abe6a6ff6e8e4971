"""The chart's alerts, as promtool evaluates them."""

import subprocess

import pytest
import yaml

from kubefolio.publish.loop import Metrics
from tests.deploy.rendered import NAME, render
from tests.real.conftest import skip_or_fail_without_server
from tests.real.servers.programs import find_program

GOOD = f'kubefolio_builds_total{{namespace="{NAME}",result="good"}}'
FAILED = f'kubefolio_builds_total{{namespace="{NAME}",result="failed"}}'
CLAIMS = f'kubefolio_claims_failed{{namespace="{NAME}"}}'
SOURCES = f'kubefolio_sources_failed{{namespace="{NAME}"}}'
PROBLEMS = f'kubefolio_build_problems{{namespace="{NAME}"}}'
OBSERVED = f'kubefolio_data_timestamp_seconds{{namespace="{NAME}"}}'
MAX_AGE = f'kubefolio_data_max_age_seconds{{namespace="{NAME}"}}'
HEALTHY = {
    GOOD: "0+1x400",
    FAILED: "0x400",
    CLAIMS: "0x400",
    SOURCES: "0x400",
    PROBLEMS: "0x400",
    OBSERVED: "0+60x400",
    MAX_AGE: "3600x400",
}
"""A sample for each minute, in promtool's notation."""
CASES = {
    "all is well": ({}, []),
    "one failed build among good ones": ({FAILED: "0x350 1x50"}, []),
    "only failed builds": ({GOOD: "5x400", FAILED: "0+1x400"}, ["KubefolioBuildsFail"]),
    "a missed claim": ({CLAIMS: "0x350 1x50"}, ["KubefolioClaimMissed"]),
    "a source that stays down": ({SOURCES: "0x350 1x50"}, ["KubefolioSourceFails"]),
    "a source that fails for one build": ({SOURCES: "0x384 1x16"}, []),
    "a problem that stays": ({PROBLEMS: "1x400"}, ["KubefolioBuildProblems"]),
    "old data": ({OBSERVED: "0x400"}, ["KubefolioDataOld"]),
    "another site's claim": ({CLAIMS.replace(NAME, "other"): "1x400"}, []),
}


@pytest.fixture(scope="module")
def rules():
    return next(manifest["spec"] for manifest in render("live") if manifest["kind"] == "PrometheusRule")


@pytest.mark.slow
@pytest.mark.parametrize(("series", "alerts"), CASES.values(), ids=CASES)
def test_exactly_these_alerts_fire(rules, series, alerts, tmp_path):
    with skip_or_fail_without_server():
        promtool = find_program("promtool")
    firing = {
        "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
        "eval_time": "400m",
        "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": 1} for alert in alerts],
    }
    samples = [{"series": name, "values": values} for name, values in (HEALTHY | series).items()]
    case = {"interval": "1m", "input_series": samples, "promql_expr_test": [firing]}
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules))
    (tmp_path / "test.yml").write_text(yaml.safe_dump({"rule_files": ["rules.yml"], "tests": [case]}))

    result = subprocess.run([promtool, "test", "rules", tmp_path / "test.yml"], capture_output=True, check=False)

    assert result.returncode == 0, result.stdout + result.stderr


def test_the_builder_exports_what_the_alerts_read():
    exported = {metric.samples[0].name for metric in Metrics().registry.collect()}
    assert {series.partition("{")[0] for series in HEALTHY} <= exported
