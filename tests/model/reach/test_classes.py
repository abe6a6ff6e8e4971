"""In Git, classes and entry points are names for controllers that can't be seen."""

import pytest
import yaml

from kubefolio.facts.exposure import StatedExposure
from kubefolio.model.applications import applications
from kubefolio.model.zones import state_exposure
from tests.cli.ticking import type_lines
from tests.model.manifests import deployment, service, thing
from tests.model.reach import API, HOST, TUNNEL, gateway, ingress, ingress_route, route, shop
from tests.model.reach.test_git import application, read
from tests.sources.gitops.conftest import write

EDGE = {"ingressClass": {"name": "edge"}}
EDGE_CLASS = thing("networking.k8s.io/v1", "IngressClass", "/edge", {"controller": "traefik.io/ingress-controller"})


def blog(class_name):
    return ingress(class_name, place="blog/blog", hosts={"blog.example.com": "blog"})


def repository(tmp_path, of_shop, of_blog, *others, **charts):
    """Return the facts of `shop` and `blog` with a route each, further objects, and charts with their values."""
    files = {"argocd/all.yaml": [application(name, **values) for name, values in ({"edge": {}} | charts).items()]}
    for name, own in {"shop": of_shop, "blog": of_blog}.items():
        files["argocd/all.yaml"].append(application(name))
        files[f"{name}/all.yaml"] = [deployment(f"{name}/{name}"), service(f"{name}/{name}"), own]
    files["edge/all.yaml"] = list(others)
    return read(write(tmp_path / "infra", {name: yaml.safe_dump_all(objects) for name, objects in files.items()}))


def answer(facts, line):
    return state_exposure(facts, StatedExposure((line,), ("*",)))


def tick_blogs_entrance(rows):
    return next(str(number - 1) for number, _, words in rows if words == "blog.example.com")


CASES = {
    "class in the values": ("internet", "class/edge", ingress_route(), blog("edge"), [], {"traefik": EDGE}),
    "entry point of that class": ("internet", "entrypoint/websecure", ingress("edge"), blog(""), [], {"traefik": EDGE}),
    "class as an object": ("internet", "class/edge", ingress_route(), blog("edge"), [EDGE_CLASS], {}),
    "class that Git lacks": ("unknown", "class/edge", ingress_route(), blog("edge"), [], {}),
    "one of two Traefiks": (
        "unknown",
        "class/traefik-wan",
        ingress_route(),
        blog("traefik-wan"),
        [],
        {"traefik-wan": {"ingressClass": {}}, "traefik-lan": {"ingressClass": {}}},
    ),
    "class of another product": ("network", "class/nginx", ingress_route(), blog("nginx"), [], {}),
    "two named classes": ("network", "class/external", ingress("internal"), blog("external"), [], {}),
    "no class, beside Traefik": ("internet", "class/traefik", ingress(""), blog("traefik"), [], {}),
    "no class, beside nginx": ("unknown", "class/nginx", ingress(""), blog("nginx"), [], {}),
}


@pytest.mark.parametrize("name", CASES)
def test_an_entry_opens_the_routes_of_its_controller_but_no_unticked_row(tmp_path, name):
    expected, line, of_shop, of_blog, others, charts = CASES[name]
    facts = repository(tmp_path, of_shop, of_blog, *others, **charts)
    assert shop(answer(facts, line)).zone == expected
    assert shop(type_lines(facts, tick_blogs_entrance, "")[0]).zone == "network"


@pytest.mark.parametrize(("charts", "expected"), [({"traefik": EDGE}, "internet"), ({}, "unknown")])
def test_a_tunnel_to_traefik_may_reach_a_class_of_any_name(tmp_path, charts, expected):
    rules = yaml.safe_dump({"ingress": [{"hostname": "*.example.com", "service": "https://traefik.traefik"}]})
    tunnel = TUNNEL, thing("v1", "ConfigMap", "tunnel/rules") | {"data": {"config.yaml": rules}}
    facts = repository(tmp_path, ingress_route(), blog("edge"), *tunnel, **charts)
    (own,) = (entry for entry in applications(facts) if entry.name == "blog")
    assert own.zone == expected
    assert "network" not in getattr(own.exposure, "setting", "")


@pytest.mark.parametrize(("is_merged", "expected"), [(True, "internet"), (False, "network")])
def test_merged_gateways_are_one_entrance(tmp_path, is_merged, expected):
    of_blog = route(place="blog/blog", name="wan")
    of_blog["spec"] |= {"hostnames": [f"blog.{HOST}"], "rules": []}
    facts = repository(
        tmp_path,
        route(),
        of_blog,
        gateway(),
        gateway(name="wan"),
        thing(API, "GatewayClass", "/envoy", {"parametersRef": {"name": "proxy"}}),
        thing("gateway.envoyproxy.io/v1alpha1", "EnvoyProxy", "edge/proxy", {"mergeGateways": is_merged}),
    )
    assert shop(answer(facts, "gateway/wan")).zone == expected
