"""An entrance is a port of a controller. `tests/isolated/test_traefik.py` holds these rules against real Traefik."""

import pytest

from kubefolio.cli.advice.exposure import list_rejections
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.measures import measure_all
from kubefolio.model.applications import applications
from tests.editions import answered
from tests.model.manifests import service, thing
from tests.model.reach import (
    DNS_TARGET,
    HOME,
    HOST,
    LAN_ONLY,
    OPEN,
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
    traefik,
)
from tests.privacy import public
from tests.real.servers.traefik import build_traefik, list_usual_arguments
from tests.rendering.single_cluster import render
from tests.scenarios import SITE

CLASS = thing("networking.k8s.io/v1", "IngressClass", "/traefik", {"controller": "traefik.io/ingress-controller"})
WITH_PORT = service("shop/web", to="shop", ports=[{"port": 80, "targetPort": 8080}])
BLOG = ingress("traefik", HOME, place="blog/blog", hosts={"blog.example.com": "blog"}), service("blog/blog")


def running(*arguments, address=PUBLIC, replicas=1, **container):
    _, workload, proxy = build_traefik("traefik", arguments=[*list_usual_arguments("traefik"), *arguments])
    workload["spec"]["replicas"] = replicas
    workload["spec"]["template"]["spec"]["containers"][0].update(container)
    return CLASS, workload, proxy | {"status": {"loadBalancer": {"ingress": [{"ip": address}]}}}


def ingress_to(port, class_name="nginx"):
    manifest = ingress(class_name, hosts={HOST: "web"})
    manifest["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["port"] = {"number": port}
    return WITH_PORT, manifest


def route_to(port):
    manifest = route()
    manifest["spec"]["rules"] = [{"backendRefs": [{"name": "web", "port": port}]}]
    return WITH_PORT, manifest


def plugin(name):
    return traefik("Middleware", "plugin", {"plugin": {name: {}}}), ingress_route("plugin")


TWO_HOSTS = ingress_route(match=f"Host(`{HOST}`, `www.{HOST}`)")
REDIRECT = (
    traefik("Middleware", "https", {"redirectScheme": {"scheme": "https"}}),
    ingress_route("https", entry_point="web"),
)
NGINX = balancer("nginx/ingress-nginx", PUBLIC, ports={"http": 80})
LAN_FOR_NGINX = {"nginx.ingress.kubernetes.io/whitelist-source-range": HOME}
LAN_FOR_TRAEFIK = {"traefik.ingress.kubernetes.io/router.middlewares": "shop-lan@kubernetescrd"}


def ingress_class(name, controller="k8s.io/ingress-nginx"):
    return thing("networking.k8s.io/v1", "IngressClass", f"/{name}", {"controller": controller})


def two_nginx(second_controller):
    classes = ingress_class("nginx"), ingress_class("lan", second_controller)
    second = balancer("lan/ingress-nginx", HOME, ports={"http": 80})
    return *classes, NGINX, second, ingress(place="blog/blog"), ingress("lan", HOME)


PATHS = {
    "served": ("internet", *running(), ingress_route()),
    "no replicas": ("inside", *running(replicas=0), ingress_route()),
    "missing middleware": ("inside", *running(), ingress_route("gone")),
    "under another image name": ("inside", *running(image="acme/edge:7"), ingress_route("gone")),
    "middleware in a file": ("unknown", *running("--providers.file.directory=/etc"), ingress_route("lan@file")),
    "no file provider": ("inside", *running(), ingress_route("lan@file")),
    "allow list on the entry point": (
        "network",
        *running("--entrypoints.websecure.http.middlewares", "shop-lan@kubernetescrd"),
        LAN_ONLY,
        ingress_route(),
    ),
    "configuration in a file": ("unknown", *running("--configFile=/traefik.yml"), ingress_route()),
    "file, and a second Service": (
        "unknown",
        *running("--configFile=/traefik.yml", address=HOME),
        balancer("traefik/wan", PUBLIC, ports={"tls": 444}, selector=running()[2]["spec"]["selector"]),
        ingress("traefik", HOME),
    ),
    "file at the default place": ("unknown", *running(volumeMounts=[{"mountPath": "/etc/traefik"}]), ingress_route()),
    "filter in a variable": ("unknown", *running("--providers.kubernetescrd.namespaces=$(OWN)"), ingress_route()),
    "other namespaces": ("inside", *running("--providers.kubernetescrd.namespaces=blog"), ingress_route()),
    "other labels": ("inside", *running("--providers.kubernetescrd.labelSelector=edge"), ingress_route()),
    "class of nobody": ("inside", *running(), ingress("gone")),
    "class of another controller": ("network", *running(), ingress("caddy", HOME)),
    "two hosts in v3": ("inside", *running(), TWO_HOSTS),
    "two hosts in v2": ("internet", *running(image="traefik:2.11.2"), TWO_HOSTS),
    "two hosts in any version": ("unknown", *running(image="traefik:latest"), TWO_HOSTS),
    "unfinished rule": ("unknown", *running(), ingress_route(match="(" * 2000)),
    "dot in a reference": (
        "inside",
        *running(),
        traefik("Middleware", "a.b", {}),
        ingress("traefik", annotations={"traefik.ingress.kubernetes.io/router.middlewares": "shop-a.b@kubernetescrd"}),
    ),
    "providers in a file": ("unknown", *running(args=["--log.level=INFO"]), ingress_route()),
    "allow list by a header": (
        "unknown",
        *running(),
        traefik("Middleware", "lan", {"ipAllowList": {"sourceRange": [HOME], "ipStrategy": {"depth": 1}}}),
        ingress_route("lan"),
    ),
    "bouncer": ("internet", *running("--experimental.plugins.bouncer.version=v1"), *plugin("bouncer")),
    "other plugin": ("unknown", *running("--experimental.plugins.ddns.version=v1"), *plugin("ddns")),
    "plugin that isn't loaded": ("inside", *running(), *plugin("bouncer")),
    "only a redirect": ("inside", *running(), *REDIRECT),
    "redirect behind a proxy": ("unknown", *running("--entryPoints.web.forwardedHeaders.insecure"), *REDIRECT),
    "target port in Traefik": ("unknown", *running(), *ingress_to(8080, "traefik")),
    "target port in nginx": ("internet", *ingress_to(8080)),
    "wrong port in nginx": ("internet", *ingress_to(81)),
    "nginx's second Service": (
        "internet",
        NGINX,
        balancer("nginx/lan", HOME, to="ingress-nginx"),
        ingress(address=HOME),
    ),
    "passed over by nginx": ("unknown", NGINX, ingress(place="blog/blog"), ingress(address="")),
    "nginx's snippet": ("unknown", ingress(annotations={"nginx.ingress.kubernetes.io/server-snippet": "deny all;"})),
    "nginx's redirect": ("inside", ingress(annotations={"nginx.ingress.kubernetes.io/permanent-redirect": "/a"})),
    "two nginx with one controller name": ("unknown", *two_nginx("k8s.io/ingress-nginx")),
    "two nginx with their own": ("network", *two_nginx("k8s.io/lan")),
    "nginx's port for TCP": ("unknown", WITH_PORT, balancer("nginx/ingress-nginx", PUBLIC, ports={"80-tcp": 80})),
    "nginx's allow list in F5's": (
        "internet",
        ingress_class("nginx", "nginx.org/ingress-controller"),
        ingress(annotations=LAN_FOR_NGINX),
    ),
    "nginx's allow list in HAProxy": (
        "internet",
        ingress_class("edge", "haproxy.org/ingress-controller"),
        ingress("edge", annotations=LAN_FOR_NGINX),
    ),
    "Traefik's allow list in nginx": (
        "internet",
        ingress_class("edge"),
        LAN_ONLY,
        ingress("edge", annotations=LAN_FOR_TRAEFIK),
    ),
    "right port in Envoy": ("internet", gateway(), *route_to(80)),
    "wrong port in Envoy": ("internet", gateway(), *route_to(8080)),
    "Envoy's second Service": (
        "internet",
        gateway(address=HOME),
        balancer("edge/envoy", HOME),
        balancer("edge/wan", PUBLIC, to="envoy"),
        route(),
    ),
    "record of a stopped tunnel": (
        "network",
        TUNNEL | {"spec": TUNNEL["spec"] | {"replicas": 0}},
        ingress(address=HOME, annotations={DNS_TARGET: "1234.cfargotunnel.com"}),
    ),
}


@pytest.mark.parametrize("name", PATHS)
def test_a_path_has_its_zone(name):
    expected, *objects = PATHS[name]
    assert shop(answered(cluster(*objects))).zone == expected


@pytest.mark.parametrize("controller", [running(address=HOME), [TRAEFIK], []], ids=["arguments", "Service", "nothing"])
@pytest.mark.parametrize("served", [ingress_route(), ingress("traefik", "")], ids=["IngressRoute", "Ingress"])
@pytest.mark.parametrize(
    "names", [("entrypoint/websecure", "class/traefik"), ("class/traefik", "entrypoint/websecure")]
)
def test_any_name_opens_a_port_and_no_other_closes_it(controller, served, names):
    assert shop(cluster(TUNNEL, *controller, served, internet=names[:1], network=names[1:])).zone == "internet"


@pytest.mark.parametrize(
    ("class_name", "alias", "expected"),
    [
        ("nginx", "a.example.org,buy.example.org", "internet"),
        ("nginx", "*.example.org", "internet"),
        ("nginx", "~^buy", "unknown"),
        ("nginx", "a.example.org", "network"),
        ("cilium", "buy.example.org", "network"),
    ],
)
@pytest.mark.parametrize("place", ["shop/shop", "blog/blog"], ids=["own", "of another Ingress"])
def test_an_alias_is_a_name_for_the_whole_host(class_name, alias, expected, place):
    aliased = ingress(class_name, HOME, {"nginx.ingress.kubernetes.io/server-alias": alias}, f"{place}-alias")
    objects = [aliased] if place == "shop/shop" else [aliased, ingress(class_name, HOME)]
    controller = balancer(f"edge/{class_name}-ingress", HOME, ports={"https": 443})
    rules = [{"hostname": "buy.example.org", "service": f"https://{HOME}"}]
    facts = answered(cluster(controller, *objects, rules=rules))
    assert shop(facts).zone == expected
    assert b"example.org" not in encode_snapshot(public(facts, names=OPEN))


def test_the_owner_learns_what_lies_in_another_namespace():
    foreign = ingress_route()
    foreign["spec"]["routes"][0]["middlewares"] = [{"name": "auth", "namespace": "traefik"}]
    middleware = thing("traefik.io/v1alpha1", "Middleware", "traefik/auth", {})
    (finding,) = list_rejections(cluster(*running(), middleware, foreign))
    assert finding.text.startswith("Not served: IngressRoute shop/shop (Middleware traefik/auth)\n")


def test_gateways_of_one_proxy_are_one_entrance():
    gateways = gateway(address=HOME), gateway(address=HOME, name="wan"), route(), route(place="blog/blog", name="wan")
    gateways[-1]["spec"]["rules"] = []
    assert shop(cluster(*gateways, balancer("edge/envoy", HOME), internet=["gateway/wan"])).zone == "internet"
    assert shop(cluster(*gateways, internet=["gateway/wan"])).zone == "network"


@pytest.mark.parametrize(
    ("match", "entry", "expected"),
    [
        ("PathPrefix(`/admin`)", "*.example.com", "internet"),
        ("Host(`shop.lan`) || PathPrefix(`/admin`)", "*.example.com", "internet"),
        ("PathPrefix(`/admin`)", "blog.example.com", "unknown"),
        (r"HostRegexp(`^.+\.dev\.example\.com$`)", "*.example.com", "internet"),
        (r"HostRegexp(`^(a|b)\.example\.org$`)", "*.example.com", "network"),
        (r"HostRegexp(`^a\.example\.com|b\.example\.org$`)", "*.example.com", "unknown"),
    ],
)
def test_a_rule_without_an_exact_host_matches_stated_hosts(match, entry, expected):
    assert (
        shop(cluster(TUNNEL, *running(address=HOME), *BLOG, ingress_route(match=match), internet=[entry])).zone
        == expected
    )


@pytest.mark.parametrize(
    ("tunnels", "entry", "expected"),
    [([], "class/traefik", "network"), ([TUNNEL], "class/traefik", "unknown"), ([TUNNEL], HOST, "internet")],
)
def test_an_allow_list_holds_behind_a_stated_entrance(tunnels, entry, expected):
    assert (
        shop(cluster(*tunnels, *running(address=HOME), LAN_ONLY, ingress_route("lan"), internet=[entry])).zone
        == expected
    )


@pytest.mark.parametrize(
    ("origin", "expected"),
    [
        ("https://traefik.traefik", "internet"),
        ("http://traefik.traefik", "network"),
        ("http://traefik.traefik:443", "network"),
        ("https://192.168.1.2:30443", "internet"),
    ],
)
def test_a_tunnel_reaches_only_the_port_that_it_names(origin, expected):
    *objects, proxy = running(address=HOME)
    proxy["spec"]["ports"][1]["nodePort"] = 30443
    assert (
        shop(answered(cluster(*objects, proxy, ingress_route(), rules=[{"hostname": HOST, "service": origin}]))).zone
        == expected
    )


@pytest.mark.parametrize(("address", "zone"), [(PUBLIC, "internet"), (HOME, "network")])
def test_a_controller_has_the_zone_of_its_address_and_is_not_counted(address, zone):
    facts = answered(cluster(*running(address=address)))
    assert {application.name: application.zone for application in applications(facts)} == {
        "shop": "inside",
        "traefik": zone,
    }
    assert measure_all(facts)["applications.internet"].value == 0


def test_only_the_owner_learns_which_middleware_is_missing():
    facts = cluster(
        *running("--providers.kubernetesingress.ingressClass=planted", "--hub.token=unkept"), ingress_route("planted")
    )
    (finding,) = list_rejections(facts)
    assert finding.text.startswith("Not served: IngressRoute shop/shop (shop-planted)\nReason: Traefik can't find")
    assert b"unkept" not in encode_snapshot(facts)
    shown = public(facts, names=OPEN)
    assert "planted" not in encode_snapshot(shown).decode() + str(render(shown, SITE))


@pytest.mark.parametrize(
    ("is_safe", "reference", "zone"),
    [
        (False, "shop-lan-only", "network"),
        (False, "shop_lan.only", "inside"),
        (True, "shop_lan.only", "network"),
        (True, "shop_lan-only", "inside"),
        (True, "shop-lan-only", "inside"),
    ],
)
def test_a_reference_to_a_middleware_must_fit_safe_naming(is_safe, reference, zone):
    middleware = traefik("Middleware", "lan.only", LAN_ONLY["spec"])
    naming = f"--providers.kubernetescrd.safeNaming={str(is_safe).lower()}"
    service, manifest = ingress_to(80, "traefik")
    manifest["metadata"]["annotations"] = {
        "traefik.ingress.kubernetes.io/router.middlewares": f"{reference}@kubernetescrd"
    }
    assert shop(answered(cluster(*running(naming), middleware, service, manifest))).zone == zone

    own = ingress_route("lan.only", to="web")
    assert shop(answered(cluster(*running(naming), middleware, service, own))).zone == "network"
    at_entry_point = f"--entrypoints.websecure.http.middlewares={reference}@kubernetescrd"
    assert (
        shop(answered(cluster(*running(naming, at_entry_point), middleware, service, ingress_route(to="web")))).zone
        == zone
    )


def test_the_owner_learns_what_to_compare_if_traefik_ignores_a_route():
    facts = cluster(*running("--providers.kubernetescrd.namespaces=blog"), ingress_route())
    (finding,) = list_rejections(facts)
    assert "Reason: no running Traefik picks up the route. Compare its class, namespace and labels" in finding.text
