"""A choice is about an application with all that it owns: in a review, in redaction and in the owner's charts."""

import re

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW
from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.metrics import Query, Series
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.decisions import Choice
from kubefolio.privacy.review import list_groups
from tests.model.manifests import thing
from tests.privacy import public, redactor
from tests.privacy.releases import DOMAIN, read_releases, release

_NODE = thing("v1", "Node", "/samwise", status={"addresses": [{"type": "InternalIP", "address": "192.168.7.1"}]})
FACTS = read_releases(
    release("quill", host="diary", wordpress="docker.io/library/wordpress:6.8.1-fpm", mariadb="mariadb:11.4.2"),
    release("grafana", host="graphs", server="grafana/grafana:12.0.0"),
    [_NODE],
)
HIDDEN = {"names": Choice(hide=("quill",)), "domains": Choice(publish=(DOMAIN,)), "objects": "publish"}


def list_names(facts):
    return [application.name for application in applications(facts) if not application.is_hidden]


def test_a_review_offers_each_release_by_its_name():
    groups = {group.kind: group.answers for group in list_groups(redactor(FACTS).names)}
    assert list(groups["names"]) == ["quill"]
    assert "grafana" in groups["software"]


@pytest.mark.parametrize(
    "name",
    [
        "quill",
        "qui*",
        "quill-wordpress",
        "apps/quill",
        "wordpress*",
        "wordpress",
        "library/wordpress",
        "wordpress:6.8.1-fpm",
    ],
)
@pytest.mark.parametrize("published", [(), ("*",)])
def test_each_of_its_names_hides_an_application(name, published):
    shown = public(FACTS, **HIDDEN | {"names": Choice(published, hide=(name,))})
    assert list_names(shown) == ["grafana"]
    assert not re.search(rb"quill|wordpress|diary|6\.8\.1", encode_snapshot(shown))


@pytest.mark.parametrize("name", ["quill", "quill-*"])
def test_a_release_is_published_with_its_workloads(name):
    assert list_names(public(FACTS, names=Choice(publish=(name,), hide=("mariadb",)))) == ["grafana", "quill"]


def test_another_workload_publishes_no_release():
    facts = read_releases(release("wilma", server="wordpress:6.8.1"), release("ask-wilma"), release("wilma-fans"))
    assert "wilma" not in list_names(public(facts, names=Choice(publish=("ask-wilma", "wilma-fans"))))


def test_a_release_stays_public_for_an_owner_who_publishes_all_objects():
    assert "quill" in list_names(public(FACTS, objects="publish", names=Choice(others="alias")))


def test_hiding_software_hides_no_other_application():
    facts = read_releases(release("media", server="jellyfin/jellyfin:10.11.0"), release("immich", "media"))
    made = redactor(facts, names=Choice(hide=("jellyfin",)))
    assert "immich" in list_names(made.redact(facts))
    assert made.names.partly_hidden == {"media"}


def test_the_scan_looks_for_an_application_that_is_hidden_by_its_software():
    assert "quill" in {known.value for known in redactor(FACTS, names=Choice(hide=("wordpress",))).known_values}


def show_result(label, value, promql="up"):
    result = Query("owner/mine/chart", promql).answered((Series(((label, value),), ()),))
    shown = public(replace(FACTS, queries=Reading((result,), Origin("prometheus", "", NOW))), **HIDDEN)
    assert public(shown, **HIDDEN).queries == shown.queries
    return shown.queries.value[0]


@pytest.mark.parametrize(
    ("label", "value"),
    [
        ("instance", f"https://diary.{DOMAIN}/health"),
        ("phase", f"diary.{DOMAIN}"),
        ("key", "home_diary"),
        ("job", "wordpress-exporter"),
        ("name", "WordPress"),
        ("alertname", "WordpressDown"),
        ("service", "apps-quill-wordpress-80@kubernetes"),
        ("envoy_cluster_name", "httproute/apps/quill-wordpress/rule/0"),
        ("image", "docker.io/library/mariadb:11.4.2"),
        ("version", "6.8.1"),
        ("version", "v6.8.1"),
    ],
)
@pytest.mark.slow
def test_a_chart_has_no_series_of_a_hidden_application(label, value):
    assert show_result(label, value).series == ()


@pytest.mark.parametrize(
    ("label", "value", "shown"),
    [
        ("instance", "attichost:9100", "host:9100"),
        ("instance", "truenas", "host"),
        ("instance", "192.168.7.1:9100", "node:9100"),
        ("instance", "samwise", "node"),
        ("node", "samwise", "node"),
        ("instance", f"https://graphs.{DOMAIN}", f"https://graphs.{DOMAIN}"),
        ("instance", f"https://graphs.{DOMAIN}/wilma", f"https://graphs.{DOMAIN}/value"),
        ("device", "attichost:/tank/wilma", "host:/value"),
        ("device", "//attichost/wilma", "//host/value"),
        ("sysName", "Attichost", "value"),
        ("device", "eth0_wilma", "value"),
        ("type", "4915112345678", "value"),
        ("customer", "123456", "value"),
        ("handler", "/users/555-123-4567", "value"),
        ("le", "1048576.0", "1048576.0"),
        ("type", "wilma", "value"),
        ("job", "grafana", "grafana"),
        *(("device", device, device) for device in ("sda", "/dev/nvme0n1p2", "enp3s0")),
        *(
            ("status", status, status)
            for status in ("200", "5xx", "iowait", "GET", "OOMKilled", "+Inf", "12:30", "0.99")
        ),
        ("alertname", "KubePodCrashLooping", "KubePodCrashLooping"),
    ],
)
def test_a_label_is_private_unless_it_is_known(label, value, shown):
    (series,) = show_result(label, value).series
    assert ALIAS.sub(lambda alias: alias[0].partition("-")[0], series.labels[0][1]) == shown


@pytest.mark.slow
@pytest.mark.parametrize(
    ("promql", "shown"),
    [
        ('up{instance=~"(attichost:.*|diary.*)", code=~"5.."}', 'up{instance=~"(…|…)", code=~"5.."}'),
        ('up{instance=~"192.168.7.*", mode!="idle"}', 'up{instance=~"…", mode!="idle"}'),
        ('label_replace(up, "x", "attichost", "instance", "(.*)")', 'label_replace(up, "x", "…", "instance", "(.*)")'),
        ("rate(wordpress_posts_total[5m:1m])", "rate(…[5m:1m])"),
    ],
)
def test_a_query_names_no_more_than_its_labels(promql, shown):
    assert ALIAS.sub("…", show_result("mode", "user", promql).promql) == shown
