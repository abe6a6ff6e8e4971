"""Split DNS, where the public gateway sends an application's host to a proxy, and the private one straight to it."""

import cProfile

import pytest
import yaml

from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.merge import seen
from kubefolio.model.zones import locate, state_exposure
from tests.editions import answered
from tests.model.manifests import deployment, service
from tests.model.reach import HOME, HOST, OPEN, PUBLIC, cluster, gateway, route, shop
from tests.model.reach.test_git import application, read, read_folder
from tests.privacy import public
from tests.sources.gitops.conftest import write

OUTPOST = "ak-outpost-door"
STATED = StatedExposure(("gateway/edge/external",), ("gateway/edge/internal",))


def split(proxy, public_path="/", private_path="/"):
    """Return a route from the external gateway to a proxy, and one from the internal gateway to the shop."""
    outer = route(place="auth/shop", name="external")
    outer["spec"]["rules"] = [{"matches": [{"path": {"value": public_path}}], "backendRefs": [{"name": proxy}]}]
    own = route(name="internal")
    own["spec"]["rules"][0]["matches"] = [{"path": {"value": private_path}}]
    return [outer, own]


def run_split(proxy, address=PUBLIC, stated=None, **paths):
    gateways = [gateway(address=address, name="external"), gateway(address=HOME, name="internal")]
    running = [deployment(f"auth/{proxy}"), service(f"auth/{proxy}")]
    return state_exposure(cluster(*gateways, *running, *split(proxy, **paths)), stated)


@pytest.mark.parametrize(
    ("proxy", "paths", "zone"),
    [
        (OUTPOST, {}, "internet"),
        ("shop-oauth2-proxy", {}, "internet"),
        ("anubis", {}, "unknown"),
        (OUTPOST, {"public_path": "/outpost.goauthentik.io"}, "network"),
        (OUTPOST, {"private_path": "/admin"}, "unknown"),
    ],
)
def test_a_host_that_is_public_through_another_service_is_not_private(proxy, paths, zone):
    facts = answered(run_split(proxy, **paths))
    assert shop(facts).zone == zone
    assert shop(public(facts, names=OPEN)).zone == zone


@pytest.mark.parametrize(("changed", "zones"), [(0, ["unknown"]), (1, [])])
def test_only_the_services_that_get_the_root_path_count(changed, zones):
    routes = split(OUTPOST)
    (rule,) = routes[changed]["spec"]["rules"]
    rule["matches"] = [{"path": {"value": "/part"}}]
    routes[changed]["spec"]["rules"].append({"backendRefs": [{"name": "landing"}]})
    gateways = [gateway(name="external"), gateway(address=HOME, name="internal")]
    others = [service(place) for place in (f"auth/{OUTPOST}", "auth/landing", "shop/landing")]
    pods = [deployment(place) for place in (f"auth/{OUTPOST}", "auth/landing", "shop/landing")]
    located = locate(cluster(*gateways, *routes, *others, *pods))
    (own,) = (each for each in seen(located.services) if each.name == "shop")
    assert [way.zone for way in own.ways] == zones


@pytest.mark.parametrize(("proxy", "path"), [(OUTPOST, "/shop"), ("anubis", "/")])
def test_a_listed_host_still_opens_what_no_proxy_is_known_to_reach(proxy, path):
    facts = run_split(proxy, "192.168.1.11", StatedExposure((HOST,), STATED.network), private_path=path)
    assert shop(facts).zone == "internet"


def test_the_private_route_stays_private_and_so_does_its_traffic():
    zones = {each.namespace: each.zone for each in seen(locate(answered(run_split(OUTPOST))).http_routes)}
    assert zones == {"auth": "internet", "shop": "network"}


@pytest.mark.parametrize(("listed", "zone"), [("internet", "internet"), ("network", "network")])
def test_the_suggested_entry_settles_whether_a_service_passes_requests_on(listed, zone):
    assert 'unknown: ["service/shop/shop"]' in shop(answered(run_split("anubis"))).exposure.setting
    assert shop(answered(run_split("anubis", stated=StatedExposure(**{listed: ("service/shop/shop",)})))).zone == zone


@pytest.mark.parametrize("entry", ["gateway/edge/external", HOST])
def test_a_yes_opens_the_proxy_and_not_the_private_gateway(entry):
    facts = run_split(OUTPOST, "192.168.1.11", StatedExposure((entry,), STATED.network))
    zones = {way.entrance: way.zone for way in shop(facts).ways}
    assert zones == {"edge/external": "internet", "edge/internal": "network"}


def test_git_needs_no_service_of_the_proxy(tmp_path):
    assert shop(state_exposure(read_folder(tmp_path, *split(OUTPOST)), STATED)).zone == "internet"


def test_git_needs_no_service_of_an_unrendered_chart(tmp_path):
    files = {
        "argocd/shop.yaml": yaml.safe_dump(application("shop")),
        "shop/routes.yaml": yaml.safe_dump_all(split(OUTPOST)),
    }
    assert shop(state_exposure(read(write(tmp_path / "infra", files)), STATED)).zone == "internet"


def list_root_routes(count, gateway_name, backend):
    """Yield routes that each take `/` of the shop's host. `backend` may have a place for the route's number."""
    for number in range(count):
        each = route(place=f"shop/{gateway_name}-{number}", name=gateway_name)
        root = {"path": {"value": "/"}}
        each["spec"]["rules"] = [{"matches": [root], "backendRefs": [{"name": backend.format(number)}]}]
        yield each
        yield service(f"shop/{backend.format(number)}")
        yield deployment(f"shop/{backend.format(number)}")  # without pods, the route would be a dead end


def count_calls(objects, stated):
    gateways = [gateway(name="external"), gateway(address=HOME, name="internal")]
    distinct = {(each["kind"], each["metadata"]["name"]): each for each in objects}
    facts = cluster(*gateways, *distinct.values())
    with cProfile.Profile() as profile:
        locate(state_exposure(facts, stated))
    entries = profile.getstats()
    assert any("_pair_with_backends" in str(entry.code) for entry in entries)
    return sum(entry.callcount for entry in entries)


@pytest.mark.parametrize(
    ("public_backend", "private_backend", "stated"),
    [
        ("", "web-{}", None),
        ("web-{}", "", None),
        ("web", "web", None),
        ("proxy-{}", "web-{}", None),
        ("oauth2-proxy", "web-{}", None),
        ("oauth2-proxy", "web", None),
        ("anubis", "web", StatedExposure((HOST,), STATED.network)),
    ],
    ids=[
        "all private",
        "all public",
        "one Service",
        "half public",
        "one proxy for all",
        "sign-in proxy",
        "listed host",
    ],
)
def test_twice_as_many_routes_on_a_host_take_at_most_twice_the_calls(public_backend, private_backend, stated):
    calls = []
    for count in (1, 100, 200):  # the first run fills the caches of the process
        outer = list_root_routes(count, "external", public_backend) if public_backend else ()
        private = list_root_routes(count, "internal", private_backend) if private_backend else ()
        calls.append(count_calls([*outer, *private], stated))
    assert calls[2] < 2.02 * calls[1]


@pytest.mark.parametrize(
    ("proxies", "zone"), [(("a", "b"), "unknown"), (("a", OUTPOST), "internet"), ((OUTPOST, "z"), "internet")]
)
def test_among_several_public_routes_of_a_host_the_one_that_says_most_counts(proxies, zone):
    objects = [gateway(name="external"), gateway(address=HOME, name="internal"), route(name="internal")]
    for proxy in proxies:
        outer = route(place=f"auth/{proxy}", name="external")
        outer["spec"]["rules"] = [{"backendRefs": [{"name": proxy}]}]
        objects += [outer, deployment(f"auth/{proxy}"), service(f"auth/{proxy}")]
    assert shop(cluster(*objects)).zone == zone
