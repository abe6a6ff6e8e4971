"""The rules of a tunnel, and the owner's word where they can't be seen."""

import pytest
import yaml

from kubefolio.cli.advice.exposure import examine_exposure
from kubefolio.cli.setup.writers.starter import Answers, build_starter
from kubefolio.collect.stated.stated_exposure import add_exposure
from kubefolio.config.load import load_settings, parse_settings
from kubefolio.model.applications import applications
from kubefolio.model.verdict import Stated
from kubefolio.support.errors import SettingsError
from tests.cli.ticking import tick
from tests.editions import answered
from tests.model.reach import (
    HOME,
    HOST,
    LAN_ONLY,
    TRAEFIK,
    TUNNEL,
    cluster,
    gateway,
    ingress,
    ingress_route,
    judge_shop,
    listener,
    route,
    shop,
)

TO_TRAEFIK = "https://traefik.traefik.svc.cluster.local"
NOT_FOUND = "http_status:404"
BEHIND_TRAEFIK = (TRAEFIK, ingress_route())


def rule(host, origin=TO_TRAEFIK, **more):
    return {"hostname": host, "service": origin, **more}


@pytest.mark.parametrize(
    ("rules", "expected"),
    [
        ([rule(HOST)], "internet"),
        ([rule("*.example.com", "http://traefik.traefik")], "internet"),
        ([rule(HOST, f"https://{HOME}")], "internet"),
        ([rule("")], "internet"),
        ([rule("blog.example.com"), rule("", NOT_FOUND)], "network"),
        ([rule(HOST, NOT_FOUND), rule("*.example.com")], "network"),
        ([rule(HOST, NOT_FOUND, path="/admin"), rule("*.example.com")], "internet"),
        ([rule("buy.example.org", originRequest={"httpHostHeader": HOST})], "internet"),
        ([rule("buy.example.org", "http://shop.shop:80")], "internet"),
        ([rule(HOST, "http://proxy.elsewhere")], "unknown"),
        ([rule(HOST, "https://guard.example.org", originRequest={"httpHostHeader": "guard.example.org"})], "unknown"),
        ([rule("*.${DOMAIN}")], "unknown"),
        ([rule("blog.example.com", "http://localhost:8080")], "unknown"),
    ],
)
def test_the_first_matching_rule_decides(rules, expected):
    assert judge_shop(cluster(*BEHIND_TRAEFIK, rules=rules)) == expected


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        ([ingress_route(match="Host(`shop.lan`)")], "network"),
        ([ingress_route(match="Host(`shop.localdomain`)")], "network"),
        ([ingress_route(match="HostRegexp(`.+`)")], "unknown"),
        ([ingress_route("lan"), LAN_ONLY], "unknown"),
        ([ingress("traefik", HOME, hosts={HOST: "blog", "shop.lan": "shop"})], "network"),
        ([gateway(address="192.168.1.11"), route()], "network"),
        ([], "inside"),
    ],
)
def test_a_rule_for_any_host_does_not_open_everything(objects, expected):
    assert shop(answered(cluster(TRAEFIK, *objects, rules=[rule("")]))).zone == expected


@pytest.mark.parametrize(
    ("stated", "expected"),
    [
        ({"internet": ["*.Example.com"]}, "internet"),
        ({"internet": ["class/traefik"]}, "internet"),
        ({"internet": ["service/shop/shop"]}, "internet"),
        ({"internet": ["*.example.com"], "network": [HOST]}, "network"),
        ({"network": ["entrypoint/websecure"]}, "network"),
        ({"internet": []}, "network"),
    ],
)
def test_one_line_settles_a_hidden_tunnel(stated, expected):
    assert shop(cluster(TUNNEL, *BEHIND_TRAEFIK, **stated)).exposure == Stated(expected, "exposure")


def test_a_hidden_tunnel_may_lead_to_its_own_pod():
    assert {application.zone for application in applications(cluster(TUNNEL))} == {"unknown"}


def test_the_owner_cannot_close_what_a_rule_names():
    assert shop(cluster(*BEHIND_TRAEFIK, rules=[rule(HOST)], network=[HOST])).zone == "internet"


def test_a_typo_settles_nothing_and_is_named():
    facts = cluster(TUNNEL, *BEHIND_TRAEFIK, internet=["class/treafik"])
    assert shop(facts).zone == "unknown"
    assert "matches class/treafik" in next(examine_exposure(facts, "")).text


def test_an_entry_without_a_kind_is_refused(tmp_path):
    file = tmp_path / "mkdocs.yml"
    file.write_text("plugins:\n  - kubefolio:\n      exposure: {internet: [external]}\n")
    with pytest.raises(SettingsError, match=r"mkdocs.yml:3.*'external' is neither an entrance nor a host"):
        load_settings(file)


@pytest.mark.parametrize("objects", [[TUNNEL, *BEHIND_TRAEFIK], [ingress("", "")], [TUNNEL, ingress("nginx", "")]])
@pytest.mark.parametrize("sorted_as", ["internet:", "internet: [], network:"])
def test_the_line_that_doctor_prints_settles_everything_once_it_is_sorted(objects, sorted_as, tmp_path):
    facts = cluster(*objects)
    (finding,) = examine_exposure(facts, "")
    line = finding.text.splitlines()[-1].replace("unknown:", sorted_as)
    settled = add_exposure(facts, parse_settings(yaml.safe_load(line), tmp_path))
    assert isinstance(shop(settled).exposure, Stated)
    assert list(examine_exposure(settled, "")) == []


def test_init_writes_the_answer_as_it_was_given(tmp_path):
    stated = tick(cluster(TUNNEL, *BEHIND_TRAEFIK), HOST).exposure
    file = tmp_path / "mkdocs.yml"
    file.write_text(build_starter(Answers("Robin", exposure=stated))["mkdocs.yml"])
    assert load_settings(file).exposure == stated


@pytest.mark.parametrize(
    ("section", "origin", "zone"),
    [
        ("http", f"https://{HOME}", "network"),
        ("http", f"http://{HOME}", "internet"),
        ("https", f"https://{HOME}", "internet"),
        ("https", f"http://{HOME}", "internet"),
    ],
)
def test_a_tunnel_to_the_https_listener_does_not_reach_a_route_on_port_80(section, origin, zone):
    both = gateway(listener("http", 80), listener(), address=HOME)
    assert shop(answered(cluster(both, route(sectionName=section), rules=[rule(HOST, origin)]))).zone == zone
