"""What's known before and after the owner has said what the internet reaches."""

import msgspec
import pytest
import yaml
from click.testing import CliRunner

from kubefolio import api
from kubefolio.cli import main
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.reference import Reach
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.model.exposure import NO_ANSWER
from kubefolio.model.reach.statements import NOT_LISTED
from kubefolio.model.reference import list_tables
from kubefolio.model.zones import state_exposure
from tests.model.manifests import deployment, service
from tests.model.reach import (
    HOME,
    HOST,
    LAN_ONLY,
    OPEN,
    TRAEFIK,
    balancer,
    cluster,
    gateway,
    ingress,
    ingress_route,
    route,
    shop,
)
from tests.privacy import public
from tests.rendering.single_cluster import render
from tests.scenarios import SITE

AT_HOME = ingress(address=HOME)
WAYS = {
    "class/nginx": [AT_HOME],
    HOST: [AT_HOME],
    "service/shop/shop": [AT_HOME],
    "gateway/main": [gateway(address=HOME), route()],
    "entrypoint/websecure": [TRAEFIK, LAN_ONLY, ingress_route("lan")],
    "service/shop/direct": [balancer("shop/direct", HOME, to="shop")],
    "nodes": [service("shop/direct", to="shop", type="NodePort")],
}


def count_public(facts):
    return api.measure_all(facts)["applications.internet"].value


def list_zones_of_hosts(facts):
    hosts = next(table for table in list_tables(facts) if table.key == "hosts")
    lines = (line for row in hosts.rows for cell in row.cells for line in cell)
    return [value.zone for line in lines for value in line.values if isinstance(value, Reach)]


def as_older_snapshot(facts, **decisions):
    """Return public facts as a release saved them that didn't record whether the owner had answered."""
    document = msgspec.json.decode(encode_snapshot(public(facts, names=OPEN, **decisions)))
    del document["is_exposure_complete"]
    return decode_snapshot(msgspec.json.encode(document | {"schema": 11}))


@pytest.mark.parametrize("entry", WAYS)
def test_a_private_address_proves_nothing_until_the_owner_answers_for_it(entry):
    for stated in ({}, {"network": ["class/other"]}, {"unknown": ["class/other"]}):
        facts = cluster(*WAYS[entry], **stated)
        assert shop(facts).exposure.reason == shop(public(facts, names=OPEN)).exposure.reason == NOT_LISTED
        assert count_public(facts) == NOT_LISTED
    for stated in ({"internet": []}, {"internet": ["other.example.net"]}, {"network": [entry]}, {"network": ["*"]}):
        facts = cluster(*WAYS[entry], **stated)
        assert shop(facts).zone == shop(public(facts, names=OPEN)).zone == "network"
        assert count_public(facts) == 0


def test_an_entry_that_is_left_under_unknown_stays_unknown():
    assert shop(cluster(AT_HOME, internet=[], unknown=["class/nginx"])).zone == "unknown"


def test_what_objects_show_needs_no_answer():
    assert shop(cluster(ingress())).zone == "internet"
    assert count_public(cluster(ingress())) == 1
    assert shop(cluster(ingress("tailscale", ""))).zone == "network"
    assert shop(cluster()).zone == "inside"


@pytest.mark.parametrize("objects", [[], [AT_HOME], [ingress("tailscale", "")]], ids=["no route", "LAN", "tailnet"])
@pytest.mark.parametrize("make_edition", [lambda facts: facts, public], ids=["private", "public"])
def test_only_the_owner_can_say_that_the_internet_reaches_nothing(objects, make_edition):
    unanswered = make_edition(cluster(*objects))
    assert count_public(unanswered) in (NO_ANSWER, NOT_LISTED)
    assert "none reachable" not in str(render(unanswered, SITE))
    answered = make_edition(cluster(*objects, internet=[]))
    assert count_public(answered) == 0
    assert "none reachable" in str(render(answered, SITE))


@pytest.mark.parametrize(
    ("stated", "zone"),
    [
        (None, "unknown"),
        (StatedExposure(internet=()), "network"),
        (StatedExposure(internet=(HOST,)), "unknown"),
        (StatedExposure(network=("class/other",)), "unknown"),
    ],
    ids=["no answer", "nothing is public", "an answer that came later", "an answer about something else"],
)
@pytest.mark.parametrize("decisions", [{}, {"reference": "publish"}], ids=["without lists", "with lists"])
def test_an_older_public_snapshot_needs_an_answer_that_fits_it(stated, zone, decisions):
    facts = state_exposure(as_older_snapshot(cluster(AT_HOME, internet=[]), **decisions), stated)
    assert shop(facts).zone == zone
    assert list_zones_of_hosts(facts) == [zone]


@pytest.mark.parametrize(
    "facts", [cluster(AT_HOME, network=[HOST]), cluster(ingress("tailscale", ""))], ids=["stated", "tailnet"]
)
def test_an_older_list_of_hosts_keeps_what_needs_no_answer(facts):
    older = as_older_snapshot(facts, reference="publish")
    assert list_zones_of_hosts(older) == [shop(older).zone] == ["network"]


@pytest.mark.usefixtures("own_cache")
def test_a_private_snapshot_gives_the_api_the_sites_answer(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    objects = [deployment("shop/shop"), service("shop/shop"), AT_HOME]
    (tmp_path / "dump.yaml").write_text(yaml.safe_dump_all(objects))
    options = {"sources": {"kubernetes": {"dump": "dump.yaml"}}, "exposure": {"internet": [HOST]}}
    (tmp_path / "docs").mkdir()
    (tmp_path / "mkdocs.yml").write_text(yaml.safe_dump({"site_name": "Lab", "plugins": [{"kubefolio": options}]}))
    result = CliRunner().invoke(main, ["snapshot", "--private"])
    assert result.exit_code == 0, result.output
    saved = api.read_snapshot("private.json")
    assert shop(saved).zone == "internet"
    assert shop(state_exposure(saved, StatedExposure(internet=()))).zone != "internet"
