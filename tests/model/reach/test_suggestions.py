"""The line that's suggested for what isn't known, and what an answer leaves open."""

import pytest
import yaml

from kubefolio.facts.exposure import Way
from kubefolio.model.reach.statements import format_option, name_entry
from kubefolio.model.zones import survey_of
from tests.model.manifests import service
from tests.model.reach import (
    HOME,
    HOST,
    PUBLIC,
    TRAEFIK,
    TUNNEL,
    balancer,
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


def with_hosts(count):
    return ingress("nginx", HOME, hosts={f"{number}.example.com": "shop" for number in range(count)})


CASES = {
    "class without an address": ({"internet": ["class/nginx"]}, [ingress("nginx", "")], {}),
    "no class": ({"internet": ["class/default"]}, [ingress("", "")], {}),
    "class with a private name": ({"network": ["class/internal"]}, [ingress("internal", "")], {}),
    "private name, and a private neighbour": (
        {"network": ["class/lan"]},
        [ingress("lan", ""), blog("lan", HOME)],
        {},
    ),
    "private name, but a public neighbour": (
        {"internet": ["class/lan"]},
        [ingress("lan", ""), blog("lan", PUBLIC)],
        {},
    ),
    "Gateway that may be forwarded": (
        {"internet": ["gateway/edge/public", "class/nginx"]},
        [ingress("nginx", ""), gateway(address=HOME, name="public"), route(name="public")],
        {},
    ),
    "hidden tunnel": ({"internet": [HOST]}, [TUNNEL, TRAEFIK, ingress_route()], {}),
    "hidden tunnel, and another's route": (
        {"internet": [BLOG, HOST]},
        [TUNNEL, ingress("nginx", HOME), blog("nginx", HOME)],
        {},
    ),
    "hidden tunnel, and eight hosts": (
        {"internet": [f"{number}.example.com" for number in range(8)]},
        [TUNNEL, with_hosts(8)],
        {},
    ),
    "hidden tunnel, and nine hosts": ({"internet": ["class/nginx"]}, [TUNNEL, with_hosts(9)], {}),
    "hidden tunnel, and no route": ({"internet": ["service/NAMESPACE/NAME"]}, [TUNNEL], {}),
    "hidden tunnel, and a node port": (
        {"internet": ["service/NAMESPACE/NAME"]},
        [TUNNEL, service("shop/open", to="shop", type="NodePort")],
        {},
    ),
    "tunnel for another host": (
        {"network": [HOST]},
        [ingress("traefik", ""), blog("traefik")],
        {"rules": TO_BLOG},
    ),
    "what the owner stated stays": (
        {"internet": [BLOG, "class/nginx"], "network": ["nodes"]},
        [ingress("nginx", ""), blog("caddy")],
        {"internet": [BLOG], "network": ["nodes"]},
    ),
}


@pytest.mark.parametrize("name", CASES)
def test_the_suggested_line_closes_only_what_is_shown_or_named_as_private(name):
    expected, objects, options = CASES[name]
    assert yaml.safe_load(shop(cluster(*objects, **options)).exposure.setting) == {"exposure": expected}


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


@pytest.mark.parametrize(
    ("objects", "options", "expected"),
    [
        ([ingress("nginx", HOME)], {}, set()),
        ([ingress("nginx", PUBLIC)], {}, {"class/nginx", HOST}),
        ([ingress("nginx", HOME)], {"internet": [HOST]}, {"class/nginx", HOST}),
        (
            [ingress("nginx", PUBLIC, {"nginx.ingress.kubernetes.io/whitelist-source-range": HOME})],
            {},
            {"class/nginx"},
        ),
        (
            [balancer("lan/ingress-nginx", HOME), ingress("nginx", HOME), blog("caddy", PUBLIC)],
            {},
            {"class/caddy", BLOG},
        ),
    ],
)
def test_an_answer_must_not_close_the_entrance_or_host_of_an_open_route(objects, options, expected):
    assert survey_of(cluster(*objects, **options)).open_names == expected
