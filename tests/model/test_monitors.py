"""The check "Metrics" only passes if something acts on the monitor."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.measures.standard.score import score_all
from kubefolio.measures.standard.settings import Standard
from tests.model.manifests import deployment, thing
from tests.privacy import public
from tests.scenarios import without

API = "monitoring.coreos.com/v1"
BY_RELEASE = {"matchLabels": {"release": "attic-stack"}}
BY_TEAM = {"matchExpressions": [{"key": "team", "operator": "In", "values": ["sales"]}]}
BY_NAME = {"matchLabels": {"kubernetes.io/metadata.name": "shop"}}
SHOP = (
    deployment("shop/shop"),
    thing("v1", "Service", "shop/shop", {"selector": {"app": "shop"}}, labels={"app": "shop"}),
)


def monitor(kind="ServiceMonitor", place="shop/shop", labels=None, **spec):
    return thing(API, kind, place, {"selector": {"matchLabels": {"app": "shop"}}, **spec}, labels=labels)


def prometheus(monitors, namespaces, of="ServiceMonitor", place="metrics/main", kind="Prometheus", **spec):
    prefix = of[0].lower() + of[1:]
    return thing(API, kind, place, {f"{prefix}Selector": monitors, f"{prefix}NamespaceSelector": namespaces, **spec})


def find(facts):
    """Return the shop's result. The public edition must have the same outcome."""
    findings = []
    for edition in (facts, public(facts)):
        scores = score_all(edition, Standard()).scores
        findings += [score.findings["metrics"] for score in scores if score.application.services]
    private, published = findings
    assert published.outcome == private.outcome
    assert "attic-stack" not in published.detail
    return private


def check(*objects):
    return find(read_objects([*SHOP, *objects]))


@pytest.mark.parametrize("kind", ["ServiceMonitor", "PodMonitor"])
@pytest.mark.parametrize(
    ("monitors", "namespaces", "settings", "outcome"),
    [
        ({}, {}, {}, "pass"),
        (None, {}, {}, "fail"),
        ({}, None, {}, "fail"),
        ({}, None, {"place": "shop/main"}, "pass"),
        (BY_RELEASE, {}, {}, "fail"),
        (BY_TEAM, {}, {}, "pass"),
        ({}, BY_TEAM, {}, "pass"),
        ({}, BY_RELEASE, {}, "fail"),
        ({}, BY_NAME, {}, "pass"),
        ({}, {}, {"replicas": 0}, "fail"),
        ({}, {}, {"kind": "PrometheusAgent"}, "pass"),
    ],
)
def test_a_prometheus_must_select_the_monitor_and_its_namespace(kind, monitors, namespaces, settings, outcome):
    namespace = thing("v1", "Namespace", "/shop", labels={"team": "sales"})
    scraper = prometheus(monitors, namespaces, kind, **settings)
    assert check(namespace, monitor(kind, labels={"team": "sales"}), scraper).outcome == outcome


def test_a_failure_names_the_missing_label():
    finding = check(monitor(labels={"release": "shop"}), prometheus(BY_RELEASE, {}))
    assert finding.detail == "ServiceMonitor shop (Prometheus only selects it with release: attic-stack)"
    assert check(monitor(), prometheus(BY_RELEASE, None)).detail == "ServiceMonitor shop (no Prometheus selects it)"


def test_the_selector_of_one_kind_does_not_select_the_other():
    assert check(monitor("PodMonitor"), prometheus({}, {})).outcome == "fail"


def test_one_prometheus_and_one_monitor_are_enough():
    assert check(monitor(), prometheus(BY_RELEASE, {}), prometheus({}, {}, place="other/main")).outcome == "pass"
    labelled = monitor(place="shop/second", labels=BY_RELEASE["matchLabels"])
    assert check(monitor(), labelled, prometheus(BY_RELEASE, {})).outcome == "pass"


@pytest.mark.parametrize(
    ("image", "outcome"),
    [
        ("victoriametrics/operator:v0.66.0", "unknown"),
        ("mirror.example/grafana/alloy:v1.12", "unknown"),
        ("cilium/operator:v1", "fail"),
    ],
)
def test_another_collector_may_read_an_ignored_monitor(image, outcome):
    assert check(monitor(), prometheus(BY_RELEASE, {}), deployment("metrics/collector", image)).outcome == outcome


def test_what_was_not_read_gives_no_result():
    assert check(monitor()).outcome == "unknown"
    assert check(monitor(), prometheus({}, BY_TEAM)).outcome == "unknown"
    ignored = read_objects([*SHOP, monitor(), prometheus(BY_RELEASE, {})])
    assert find(without(ignored, "prometheuses")).outcome == "unknown"
    assert find(without(ignored, "prometheus_agents")).outcome == "unknown"
    selected = read_objects([*SHOP, monitor(), prometheus({}, {})])
    assert find(without(selected, "prometheus_agents")).outcome == "pass"
    assert find(without(selected, "prometheuses", "prometheus_agents", cause="not-recorded")).outcome == "pass"


def test_a_prometheus_can_keep_monitors_to_their_own_namespace():
    confining = prometheus({}, {}, ignoreNamespaceSelectors=True)
    assert check(monitor(), confining).outcome == "pass"
    assert check(monitor(place="metrics/shop", namespaceSelector={"any": True}), confining).outcome == "unknown"


@pytest.mark.parametrize(
    ("scrapers", "outcome"),
    [
        ([], "pass"),
        ([prometheus({}, {})], "unknown"),
        ([prometheus({}, {}, additionalScrapeConfigs={"name": "jobs"})], "pass"),
    ],
)
def test_the_operator_ignores_the_annotation_without_a_job_for_it(scrapers, outcome):
    annotated = thing(
        "v1", "Service", "shop/metrics", {"selector": {"app": "shop"}}, annotations={"prometheus.io/scrape": "true"}
    )
    assert check(annotated, *scrapers).outcome == outcome
