"""The chart's alerts, as promtool evaluates them."""

import subprocess
from collections import Counter

import pytest
import yaml

from kubefolio.publish.loop import Metrics
from tests.deploy.rendered import NAME, render
from tests.real.conftest import skip_or_fail_without_server
from tests.real.servers.programs import find_program

GOOD = f'kubefolio_builds_total{{namespace="{NAME}",result="good"}}'
FAILED = f'kubefolio_builds_total{{namespace="{NAME}",result="failed"}}'
CLAIM = f'kubefolio_alert{{namespace="{NAME}",kind="claim",subject="nodes"}}'
TARGET = CLAIM.replace("nodes", "uptime")
BACKUP = f'kubefolio_alert{{namespace="{NAME}",kind="backup",subject="shop/orders"}}'
OLD_CLUSTER = f'kubefolio_alert{{namespace="{NAME}",kind="data",cluster="edge"}}'
SOURCES = f'kubefolio_sources_failed{{namespace="{NAME}"}}'
PROBLEMS = f'kubefolio_build_problems{{namespace="{NAME}"}}'
OBSERVED = f'kubefolio_data_timestamp_seconds{{namespace="{NAME}"}}'
MAX_AGE = f'kubefolio_data_max_age_seconds{{namespace="{NAME}"}}'
HEALTHY = {
    GOOD: "0+1x400",
    FAILED: "0x400",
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
    "a missed claim": ({CLAIM: "_x350 1x50"}, ["KubefolioClaimMissed"]),
    "a claim that's met again": ({CLAIM: "1x350 stale"}, []),
    "a second miss during the first": ({CLAIM: "1x400", TARGET: "_x350 1x50"}, ["KubefolioClaimMissed"] * 2),
    "a failing backup": ({BACKUP: "_x350 1x50"}, ["KubefolioBackupFails"]),
    "old data of one cluster": ({OLD_CLUSTER: "_x350 1x50"}, ["KubefolioDataOld"]),
    "a source that stays down": ({SOURCES: "0x350 1x50"}, ["KubefolioSourceFails"]),
    "a source that fails for one build": ({SOURCES: "0x384 1x16"}, []),
    "a problem that stays": ({PROBLEMS: "1x400"}, ["KubefolioBuildProblems"]),
    "old data": ({OBSERVED: "0x400"}, ["KubefolioDataOld"]),
    "another site's claim": ({CLAIM.replace(NAME, "other"): "1x400"}, []),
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
        "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": n} for alert, n in Counter(alerts).items()],
    }
    samples = [{"series": name, "values": values} for name, values in (HEALTHY | series).items()]
    case = {"interval": "1m", "input_series": samples, "promql_expr_test": [firing]}
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules))
    (tmp_path / "test.yml").write_text(yaml.safe_dump({"rule_files": ["rules.yml"], "tests": [case]}))

    result = subprocess.run([promtool, "test", "rules", tmp_path / "test.yml"], capture_output=True, check=False)

    assert result.returncode == 0, result.stdout + result.stderr


def test_the_builder_exports_what_the_alerts_read():
    exported = {metric.samples[0].name if metric.samples else metric.name for metric in Metrics().registry.collect()}
    assert {series.partition("{")[0] for series in (*HEALTHY, CLAIM)} <= exported
