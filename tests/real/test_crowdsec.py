"""CrowdSec's counters, with upstream's names and labels, in a real Prometheus and a real VictoriaMetrics."""

import pytest

from kubefolio.claims import parse_ledger
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.measures.queries import BLOCKS
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.network import find_blocked_attackers
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, END, HOUR, NOW, series
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics

CLAIM = '- {id: blocking, says: daily threat blocking, measure: crowdsec.blocking_days, expect: ">= 7"}'
START = 8 * DAY
MATCHES = "cs_lapi_decisions_ok_total"
WORKER = "crowdsec_cloudflare_worker_bouncer_blocked_requests"


def hourly(minute):
    return (minute - END + START + 30) // HOUR


def list_samples():
    rising = {START: hourly}
    for job in ("old", "new"):
        yield series(MATCHES, rising, cluster="traefik", bouncer="traefik", instance="lapi", job=job)
    yield series(MATCHES, {START: hourly, 2 * DAY + HOUR: 200}, cluster="stopped")
    yield series(MATCHES, {2 * DAY: hourly}, cluster="young")
    yield series(MATCHES, {START: hourly, 2 * DAY: None}, cluster="gone")
    yield series("cs_lapi_decisions_ko_total", rising, cluster="quiet")
    yield series("cs_lapi_bouncer_requests_total", rising, cluster="stream", route="/v1/decisions/stream")
    yield series("cs_appsec_block_total", rising, cluster="appsec")
    yield series("cs_appsec_reqs_total", rising, cluster="stream-and-appsec")
    yield series("fw_bouncer_dropped_packets", rising, cluster="firewall", origin="CAPI", ip_type="ipv4")
    for action in ("ban", "captcha"):
        yield series("bouncer_requests_total", rising, cluster="both", action=action, instance="envoy")
    for action in ("ban", "captcha"):
        yield series(WORKER, rising, cluster="both", remediation=action, instance="worker")


@pytest.fixture(scope="module", params=[running_prometheus, running_victoria_metrics], ids=["prometheus", "victoria"])
def url(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("store")
    with skip_or_fail_without_server(), request.param(folder, "".join(list_samples()) + "# EOF\n") as server:
        yield server.url


def read_world(url, cluster):
    source = prometheus.PrometheusSettings(url=url, cluster=cluster)
    return PageData(
        FactSet(**prometheus.read(source, BLOCKS, NOW, ignore)), PageOptions(), parse_ledger(CLAIM, "claims.yml")
    )


@pytest.mark.parametrize(
    ("cluster", "measure", "count", "state", "claim"),
    [
        ("traefik", "matches", 24, "works", "holds"),
        ("appsec", "appsec_blocks", 24, "works", "holds"),
        ("firewall", "dropped_packets", 24, "works", "holds"),
        ("both", "blocked_requests", 48, "works", "holds"),
        ("stopped", "matches", 0, "written", "fails"),
        ("quiet", "matches", 0, "written", "fails"),
        ("young", "matches", 24, "works", "cannot-tell"),
    ],
)
def test_daily_threat_blocking(url, cluster, measure, count, state, claim):
    world = read_world(url, cluster)
    assert round(world.measured[f"crowdsec.{measure}"].value) == count
    assert find_blocked_attackers(world).state == state
    assert world.verdicts[0].outcome == claim


@pytest.mark.parametrize("cluster", ["stream", "stream-and-appsec", "gone"])
def test_without_a_counter_blocking_is_not_known(url, cluster):
    world = read_world(url, cluster)
    assert isinstance(world.measured["crowdsec.matches"].value, Missing)
    assert world.verdicts[0].outcome == "cannot-tell"
