"""`init` is answered in every combination, for seeded layouts of gateways. No page may contradict an answer."""

import re
from itertools import product
from random import Random

import pytest
import yaml

from kubefolio.cli.advice.exposure import ask_exposure, can_ask
from kubefolio.facts.exposure import StatedExposure
from kubefolio.model.applications import applications
from kubefolio.model.zones import state_exposure
from tests.model.manifests import deployment, service, thing
from tests.model.reach import API, HOME, TUNNEL, balancer, cluster, gateway, ingress
from tests.model.reach.test_git import application, read
from tests.privacy import public
from tests.rendering.single_cluster import render
from tests.scenarios import SITE
from tests.sources.gitops.conftest import write

NAMES = ("gitea", "immich", "jellyfin")
ENTRANCES = (
    "class/traefik",
    "class/nginx",
    "entrypoint/websecure",
    "entrypoint/street",
    "gateway/edge/external",
    "gateway/edge/internal",
)
OF_CHART = "gateway/traefik/traefik-gateway"


def expose(name, entrance, section="websecure"):
    """Return an application's objects, with a route at an entrance."""
    kind, *place = entrance.split("/")
    host = f"{name}.example.org"
    if kind == "class":
        route = ingress(place[0], "", place=f"{name}/{name}", hosts={host: name})
    elif kind == "entrypoint":
        spec = {"entryPoints": place, "routes": [{"match": f"Host(`{host}`)", "services": [{"name": name}]}]}
        route = thing("traefik.io/v1alpha1", "IngressRoute", f"{name}/{name}", spec)
    else:
        parent = {"namespace": place[0], "name": place[1], "sectionName": section if entrance == OF_CHART else "https"}
        spec = {"parentRefs": [parent], "hostnames": [host], "rules": [{"backendRefs": [{"name": name}]}]}
        route = thing(API, "HTTPRoute", f"{name}/{name}", spec)
    return [deployment(f"{name}/{name}"), service(f"{name}/{name}"), route]


def read_from_git(folder, objects_by_name):
    files = {f"{name}/all.yaml": objects for name, objects in objects_by_name.items()}
    files["argocd/all.yaml"] = list(map(application, objects_by_name))
    return read(write(folder / "infra", {name: yaml.safe_dump_all(objects) for name, objects in files.items()}))


def answer(facts, answers, capsys):
    """Return the facts after these answers by entrance, and all that was said."""
    said = []

    def ask(*_):
        said.append(capsys.readouterr().err)
        return answers.get(re.findall(r"Does the internet reach .*?(\S+)\?", said[-1])[-1], "")

    facts = state_exposure(facts, ask_exposure(facts, ask))
    return facts, "".join([*said, capsys.readouterr().err])


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_no_page_contradicts_an_answer(seed, tmp_path, capsys):
    dice = Random(seed)  # noqa: S311
    is_git = seed % 2
    layout = dict(zip(NAMES, dice.sample([*ENTRANCES, *[OF_CHART] * is_git], 3), strict=True))
    objects = {name: expose(name, entrance, dice.choice(("websecure", "street"))) for name, entrance in layout.items()}
    objects["edge"] = [
        gateway(address=f"10.0.0.{at}", name=name) for at, name in enumerate(("external", "internal"), 1)
    ]
    objects["edge"] += dice.choice(([], [TUNNEL]))
    objects["edge"] += dice.choice(([], [balancer("traefik/traefik", HOME, ports={"websecure": 443, "street": 8444})]))
    every = [each for group in objects.values() for each in group]
    unanswered = read_from_git(tmp_path, objects) if is_git else cluster(*every)
    for number, words in enumerate(product(("yes", "no", "", "*.example.org"), repeat=3)):
        answers = dict(zip(layout.values(), words, strict=True))
        facts, said = answer(unanswered, answers, capsys)
        zones = {each.name: each.zone for each in applications(facts)}
        pages = {file.path: file.content for file in render(public(facts), SITE)} if (number + seed) % 7 == 0 else {}
        for name, entrance in layout.items():
            assert f"through {entrance}?" in said
            assert zones[name] == {"": zones[name], "no": "network"}.get(answers[entrance], "internet"), answers
            if pages and not answers[entrance] and "*.example.org" not in words:
                assert "Stated by the owner" not in str(pages[f"applications/{name}/index.md"]), answers


@pytest.mark.parametrize(("section", "conflicts"), [("street", False), ("websecure", True)])
def test_only_answers_about_one_port_conflict(section, conflicts, tmp_path, capsys):
    objects = {"gitea": expose("gitea", OF_CHART, section), "immich": expose("immich", "entrypoint/websecure")}
    facts, said = answer(read_from_git(tmp_path, objects), {OF_CHART: "yes", "entrypoint/websecure": "no"}, capsys)
    assert [each.zone for each in applications(facts)] == ["internet", "network"]
    assert ("Two answers conflict" in said) == conflicts


def test_the_hosts_that_an_answer_leaves_out_stay_private(tmp_path, capsys):
    objects = {name: expose(name, OF_CHART if name == "gitea" else "entrypoint/websecure") for name in NAMES}
    answers = {OF_CHART: "yes", "entrypoint/websecure": "immich.example.org"}
    facts, said = answer(read_from_git(tmp_path, objects), answers, capsys)
    assert [each.zone for each in applications(facts)] == ["internet", "internet", "network"]
    assert "Your no is kept for jellyfin.example.org" in said


def test_a_host_that_was_typed_stays_public_and_init_says_so(tmp_path, capsys):
    objects = {"gitea": expose("gitea", "class/nginx"), "immich": expose("immich", "class/traefik")}
    answers = {"class/nginx": "gitea.example.org immich.example.org", "class/traefik": "no"}
    facts, said = answer(read_from_git(tmp_path, objects), answers, capsys)
    assert [each.zone for each in applications(facts)] == ["internet", "internet"]
    assert "Your yes is kept for immich.example.org" in said
    assert "Your no" not in said


@pytest.mark.parametrize("is_git", [False, True])
@pytest.mark.parametrize("tunnels", [[], [TUNNEL]])
@pytest.mark.parametrize("yes", ["yes", "gitea.example.org", "*.example.org"])
def test_the_private_gateway_of_a_public_host_stays_private(yes, tunnels, is_git, tmp_path, capsys):
    external, internal = ENTRANCES[-2:]
    objects = {"gitea": expose("gitea", external), "immich": expose("immich", internal)}
    objects["gitea"][-1]["spec"]["parentRefs"] += objects["immich"][-1]["spec"]["parentRefs"]
    objects["edge"] = [gateway(address="10.0.0.1", name="external"), gateway(address="10.0.0.2", name="internal")]
    objects["edge"] += tunnels
    every = [each for group in objects.values() for each in group]
    unanswered = read_from_git(tmp_path, objects) if is_git else cluster(*every)
    facts, _ = answer(unanswered, {external: yes, internal: "no"}, capsys)
    zones = {(each.name, way.entrance, way.zone) for each in applications(facts) for way in each.ways if way.hosts}
    assert zones == {
        ("gitea", "edge/external", "internet"),
        ("gitea", "edge/internal", "network"),
        ("immich", "edge/internal", "network"),
    }


def build_split_dns(external_address="10.0.0.1"):
    """Return a cluster in which Gitea has a route at two gateways, and Plex a load balancer."""
    gitea = expose("gitea", "gateway/edge/external")
    gitea[-1]["spec"]["parentRefs"].append({"namespace": "edge", "name": "internal"})
    gateways = [gateway(address=external_address, name="external"), gateway(address="10.0.0.2", name="internal")]
    return cluster(*gitea, *gateways, deployment("plex/plex"), balancer("plex/plex", HOME))


def list_zones(facts):
    return {way.entrance: way.zone for each in applications(facts) for way in each.ways if way.through}


@pytest.mark.parametrize("first", ["gateway/edge/external", "gateway/edge/internal", "these"])
def test_what_was_skipped_is_asked_again_and_no_answer_is_lost(first, capsys):
    answers = {"gateway/edge/external": "gitea.example.org", "gateway/edge/internal": "no", "these": "yes"}
    facts, _ = answer(build_split_dns(), {first: answers.pop(first)}, capsys)
    facts, said = answer(state_exposure(build_split_dns(), facts.exposure), answers, capsys)
    assert f"{first}?" not in said
    assert list_zones(facts) == {"edge/external": "internet", "edge/internal": "network", "plex/plex": "internet"}
    assert not facts.exposure.unknown


def test_a_later_pattern_does_not_undo_a_no(capsys):
    external, internal = ENTRANCES[-2:]
    gateways = [gateway(address="10.0.0.1", name="external"), gateway(address="10.0.0.2", name="internal")]
    facts = cluster(*expose("gitea", external), *expose("immich", internal), *gateways)
    facts, _ = answer(facts, {internal: "no"}, capsys)
    facts, said = answer(facts, {external: "*.example.org"}, capsys)
    assert list_zones(facts) == {"edge/external": "internet", "edge/internal": "network"}
    assert "Your no is kept for immich.example.org" in said


def test_a_host_that_one_answer_leaves_out_is_opened_by_a_later_yes(capsys):
    external = "gateway/edge/external"
    objects = [*expose("gitea", "class/nginx"), *expose("immich", "class/nginx"), expose("immich", external)[-1]]
    facts = cluster(*objects, gateway(address="10.0.0.1", name="external"))
    facts, _ = answer(facts, {"class/nginx": "gitea.example.org"}, capsys)
    facts, _ = answer(facts, {external: "yes"}, capsys)
    assert list_zones(facts)["edge/external"] == "internet"


def test_a_pattern_does_not_open_a_host_of_two_private_gateways(capsys):
    immich = expose("immich", "gateway/edge/internal")
    immich[-1]["spec"]["parentRefs"].append({"namespace": "edge", "name": "vpn"})
    gateways = [
        gateway(address=f"10.0.0.{at}", name=name) for at, name in enumerate(("external", "internal", "vpn"), 1)
    ]
    answers = {"gateway/edge/external": "*.example.org", "gateway/edge/internal": "no", "gateway/edge/vpn": "no"}
    facts, said = answer(cluster(*expose("gitea", "gateway/edge/external"), *immich, *gateways), answers, capsys)
    assert list_zones(facts) == {"edge/external": "internet", "edge/internal": "network", "edge/vpn": "network"}
    assert "Your no is kept for immich.example.org" in said


def test_a_public_host_opens_a_gateway_with_a_public_address():
    stated = StatedExposure(("gitea.example.org",), ("gateway/edge/external",))
    assert list_zones(state_exposure(build_split_dns("8.8.8.8"), stated))["edge/external"] == "internet"


def test_a_private_service_does_not_settle_a_skipped_gateway():
    stated = StatedExposure((), ("service/gitea/gitea",), ("gateway/edge/external",))
    assert list_zones(state_exposure(build_split_dns(), stated))["edge/external"] == "unknown"


@pytest.mark.parametrize(("word", "zone"), [("yes", "internet"), ("no", "network")])
def test_a_load_balancer_with_a_private_address_is_asked_about(word, zone, capsys):
    facts, said = answer(cluster(deployment("plex/plex"), balancer("plex/plex", HOME)), {"these": word}, capsys)
    assert "service/plex/plex" in said
    assert {each.name: each.zone for each in applications(facts)}["plex"] == zone


@pytest.mark.parametrize(("word", "zone"), [("yes", "internet"), ("no", "network")])
def test_the_other_entrances_of_a_public_application_are_asked_about(word, zone, tmp_path, capsys):
    gitea = expose("gitea", "gateway/edge/external")
    gitea[-1]["spec"]["parentRefs"].append({"namespace": "edge", "name": "internal"})
    gitea.append(service("gitea/ssh", to="gitea", type="NodePort"))
    unanswered = state_exposure(read_from_git(tmp_path, {"gitea": gitea}), StatedExposure(("gateway/edge/external",)))
    facts, _ = answer(unanswered, {"gateway/edge/internal": word, "these": word}, capsys)
    assert list_zones(facts) == {"edge/external": "internet", "edge/internal": zone, "gitea/ssh": zone}
    assert not can_ask(facts)


def test_a_class_that_the_internet_is_known_to_reach_needs_no_question():
    assert not can_ask(cluster(ingress(), ingress(address="", place="shop/all", hosts={"*.example.org": "shop"})))


@pytest.mark.parametrize(("word", "zone"), [("no", "network"), ("yes", "internet")])
def test_another_host_at_an_open_class_is_asked_about_by_name(word, zone, capsys):
    admin = ingress(address="", place="shop/admin", hosts={"admin.example.com": "shop"})
    facts, said = answer(cluster(ingress(), admin), {"these": word}, capsys)
    assert "admin.example.com" in said
    assert "class/nginx" not in said
    zones = {way.hosts: way.zone for each in applications(facts) for way in each.ways}
    assert zones == {("shop.example.com",): "internet", ("admin.example.com",): zone}


def test_an_allow_list_at_an_open_class_brings_no_question_about_the_class(capsys):
    admin = ingress(address="", place="shop/admin", hosts={"admin.example.com": "shop"})
    allowed = {"nginx.ingress.kubernetes.io/whitelist-source-range": "198.51.100.78"}
    blog = ingress(annotations=allowed, place="blog/blog", hosts={"blog.example.org": "blog"})
    facts = cluster(ingress(), admin, deployment("blog/blog"), service("blog/blog"), blog)
    facts, said = answer(facts, {"these": "no"}, capsys)
    assert "class/nginx" not in said
    assert "admin.example.com" in facts.exposure.network


def test_an_open_class_has_one_question_if_another_application_is_in_doubt(capsys):
    admin = ingress(address="", place="shop/admin", hosts={"admin.example.com": "shop"})
    facts, said = answer(cluster(ingress(), admin, *expose("blog", "class/nginx")), {"class/nginx": "no"}, capsys)
    assert said.count("Does the internet reach") == 1
    assert facts.exposure.network == ("admin.example.com", "blog.example.org")


@pytest.mark.parametrize(("word", "is_stated"), [("yes", True), ("gitea.example.org", False)])
def test_a_public_host_is_no_statement_about_its_proxy(word, is_stated, capsys):
    proxy = [deployment("traefik/traefik"), balancer("traefik/traefik", HOME, ports={"websecure": 443})]
    unanswered = cluster(*proxy, *expose("gitea", "entrypoint/websecure"))
    facts, _ = answer(unanswered, {"entrypoint/websecure": word}, capsys)
    assert {each.name for each in applications(facts) if each.zone == "internet"} == {"gitea", "traefik"}
    pages = {file.path: str(file.content) for file in render(public(facts), SITE)}
    assert ("Stated by the owner" in pages["applications/traefik/index.md"]) == is_stated


def test_a_guessed_route_without_a_gateway_is_not_known(tmp_path):
    values = {"enabled": True, "hostnames": ["gitea.example.org"], "gatewayRef": {"name": "porch"}}
    facts = read(write(tmp_path / "infra", {"gitea.yaml": yaml.safe_dump(application("gitea", gatewayApi=values))}))
    ((way,),) = (each.ways for each in applications(facts))
    assert (way.zone, way.is_rejected) == ("unknown", False)
