"""The line that's suggested for what isn't known, and what an answer leaves open."""

import pytest
import yaml

from kubefolio.facts.exposure import Way
from kubefolio.model.reach.statements import format_option, name_entry
from tests.model.manifests import service
from tests.model.reach import (
    HOME,
    HOST,
    PUBLIC,
    TRAEFIK,
    TUNNEL,
    cluster,
    gateway,
    ingress,
    ingress_route,
    route,
    shop,
)

BLOG = "blog.example.com"
TO_BLOG = [{"hostname": BLOG, "service": "https://traefik.traefik"}]


def blog(class_name, address=""):
    return ingress(class_name, address, place="blog/blog", hosts={BLOG: "blog"})


CASES = {
    "class without an address": (["class/nginx"], [ingress("nginx", "")], ()),
    "no class": (["class/default"], [ingress("", "")], ()),
    "class with a private name": (["class/internal"], [ingress("internal", "")], ()),
    "private neighbour": (["class/lan"], [ingress("lan", ""), blog("lan", HOME)], ()),
    "public neighbour": (["class/lan"], [ingress("lan", ""), blog("lan", PUBLIC)], ()),
    "Gateway that may be forwarded": (
        ["class/nginx", "gateway/edge/public"],
        [ingress("nginx", ""), gateway(address=HOME, name="public"), route(name="public")],
        (),
    ),
    "hidden tunnel": (["entrypoint/websecure"], [TUNNEL, TRAEFIK, ingress_route()], ()),
    "hidden tunnel, and another's route": (
        ["class/caddy", "class/nginx"],
        [TUNNEL, ingress("nginx", HOME), blog("caddy", HOME)],
        (),
    ),
    "hidden tunnel, and no route": (["service/NAMESPACE/NAME"], [TUNNEL], ()),
    "hidden tunnel, and a node port": (
        ["service/shop/open"],
        [TUNNEL, service("shop/open", to="shop", type="NodePort")],
        (),
    ),
    "tunnel for another host": ([HOST], [ingress("traefik", ""), blog("traefik")], TO_BLOG),
}


@pytest.mark.parametrize("name", CASES)
def test_the_suggested_line_names_what_is_open_to_question_and_states_nothing(name):
    expected, objects, rules = CASES[name]
    before = shop(cluster(*objects, rules=rules)).exposure
    assert yaml.safe_load(before.setting) == {"exposure": {"unknown": expected}}
    assert shop(cluster(*objects, rules=rules, unknown=expected)).exposure == before


def test_the_suggested_line_keeps_what_the_owner_stated():
    stated = {"internet": [BLOG], "network": ["nodes"]}
    line = shop(cluster(ingress("nginx", ""), blog("caddy"), **stated)).exposure.setting
    assert yaml.safe_load(line)["exposure"] == stated | {"unknown": ["class/nginx"]}


@pytest.mark.parametrize(
    ("through", "entrance", "entry"),
    [
        ("", "", ""),
        ("nodes", "", "nodes"),
        ("tunnel", "shop/web", "service/shop/web"),
        ("tailnet", "shop/web", "service/shop/web"),
        ("gateway", "edge/main", "gateway/edge/main"),
        ("class", "", "class/default"),
    ],
)
def test_a_way_is_named_as_the_option_takes_it(through, entrance, entry):
    assert name_entry(Way("unknown", through, entrance)) == entry


def test_an_empty_list_for_the_internet_is_a_statement():
    assert [format_option([]), format_option(None, ["*"])] == [
        "exposure: {internet: []}",
        'exposure: {network: ["*"]}',
    ]
