"""Applications that a proxy reaches by its own settings, without a route to them."""

import pytest
import yaml

from kubefolio.cli.advice.exposure import examine_exposure
from kubefolio.facts.exposure import StatedExposure
from kubefolio.measures import measure_all
from kubefolio.model.applications import applications
from kubefolio.model.reach.upstreams import BEHIND_PRIVATE_PROXY, BEHIND_PROXY, UNREAD_UPSTREAMS
from kubefolio.model.zones import locate, state_exposure
from tests.cli.ticking import tick, type_lines
from tests.model.manifests import deployment, service
from tests.model.reach import HOME, HOST, OPEN, PUBLIC, balancer, cluster, gateway, ingress, route, shop
from tests.model.reach.test_controllers import running
from tests.model.reach.test_git import application, read, write
from tests.privacy import public

OAUTH2_PROXY = "quay.io/oauth2-proxy/oauth2-proxy:v7.12.0"
OUTPOST = "ghcr.io/goauthentik/proxy:2026.2"
AUTHENTIK = "ghcr.io/goauthentik/server:2026.2"
NGINX = "registry.k8s.io/ingress-nginx/controller:v1.14.0"
BLOG = deployment("blog/blog"), service("blog/blog")
STREAMS = "--tcp-services-configmap=edge/tcp-services"
TO_SHOP = "--upstream=http://shop.shop.svc:80"


def program(place, image, *arguments, **container):
    workload = deployment(place, image)
    workload["spec"]["template"]["spec"]["containers"][0].update(args=list(arguments), **container)
    return workload


def at_root(place, host, name, address=PUBLIC, path="/"):
    entrance = ingress(address=address, place=place, hosts={host: name})
    entrance["spec"]["rules"][0]["http"]["paths"][0] |= {"path": path, "pathType": "Prefix"}
    return entrance


def proxy(image, *arguments, name="door", host=HOST, address=PUBLIC, **container):
    entrance = at_root("auth/door", host, name, address)
    return program(f"auth/{name}", image, *arguments, **container), service(f"auth/{name}"), entrance


def nginx(*arguments, **ports):
    name = "edge/ingress-nginx-controller"
    return program(name, NGINX, *arguments), balancer(name, PUBLIC, ports={"http": 80, "https": 443, **ports})


def route_to_blog(**rule):
    attached = route(place="blog/blog")
    attached["spec"]["rules"] = [{"backendRefs": [{"name": "blog"}]} | rule]
    return gateway(), attached


def zones(facts):
    return {each.name: each.zone for each in applications(facts)}


MIRROR = {"type": "RequestMirror", "requestMirror": {"backendRef": {"namespace": "shop", "name": "shop"}}}
FALLBACK = {"nginx.ingress.kubernetes.io/default-backend": "shop"}
CADDY = "caddy:2", "reverse-proxy", "--to", "shop.shop.svc:8080"
CERTAIN = {
    "oauth2-proxy's argument": proxy(OAUTH2_PROXY, TO_SHOP),
    "an argument in two words": proxy(OAUTH2_PROXY, "--upstream", "http://shop.shop:80", host="buy.example.com"),
    "a variable": proxy(OAUTH2_PROXY, env=[{"name": "OAUTH2_PROXY_UPSTREAMS", "value": "http://shop.shop/"}]),
    "an upstream that's also the provider": proxy(OAUTH2_PROXY, TO_SHOP, "--redeem-url=http://shop.shop.svc/token"),
    "Anubis": proxy("ghcr.io/techarohq/anubis:v1", env=[{"name": "TARGET", "value": "http://shop.shop.svc"}]),
}
NAMED = {
    "only a path of a host": (*proxy(OAUTH2_PROXY, TO_SHOP)[:2], at_root("auth/door", HOST, "door", path="/oauth2")),
    "a file, and the host's name": proxy(OAUTH2_PROXY, "--config=/etc/oauth2_proxy/oauth2_proxy.cfg"),
    "an outpost, and the host's name": proxy(OUTPOST, name="ak-outpost-door"),
    "an outpost that names its own server": (
        *proxy(
            OUTPOST, name="ak-outpost-door", env=[{"name": "AUTHENTIK_HOST", "value": "http://authentik-server.auth"}]
        ),
        program("auth/authentik-server", AUTHENTIK),
        service("auth/authentik-server"),
    ),
    "Caddy": proxy(*CADDY),
    "an address that isn't the upstream": proxy(
        OAUTH2_PROXY, "--upstream=http://127.0.0.1:8080", "--profile-url=http://shop.shop.svc/api/v1/user"
    ),
    "a collector of traces": proxy(
        OAUTH2_PROXY, "--config=/a.cfg", env=[{"name": "OTEL_EXPORTER_OTLP_ENDPOINT", "value": "http://shop.shop:4318"}]
    ),
    "two proxies": (
        *proxy("ghcr.io/techarohq/anubis:v1", env=[{"name": "TARGET", "value": "http://inner.auth.svc"}]),
        program("auth/inner", OAUTH2_PROXY, TO_SHOP),
        service("auth/inner"),
    ),
    "the controller's default backend": nginx("--default-backend-service=shop/shop"),
    "a mirror": route_to_blog(filters=[MIRROR]),
}
UNREAD = {
    "an outpost": proxy(OUTPOST, name="ak-outpost-door", host="buy.example.com"),
    "Traefik's file provider": running("--providers.file.directory=/dynamic"),
    "a Traefik with no other provider": proxy("traefik:v3.5", "--providers.file.directory=/dynamic"),
    "Traefik's configuration in a file": running("--configfile=/config/traefik.yaml"),
    "a TCP port of the chart": nginx(STREAMS, **{"2222-tcp": 2222}),
    "a port that was added by hand": nginx(STREAMS, ssh=22),
    "a port, and arguments that aren't shown": nginx(ssh=22),
    "oauth2-proxy's file": proxy(OAUTH2_PROXY, "--config=/etc/oauth2_proxy.cfg", host="gate.example.com"),
    "a file that wins over a variable": proxy(
        OAUTH2_PROXY,
        "--alpha-config=/a.yaml",
        env=[{"name": "OAUTH2_PROXY_UPSTREAMS", "value": "static://202"}],
        host="gate.example.com",
    ),
    "an upstream from a Secret": proxy(
        OAUTH2_PROXY, "--upstream=static://202", "--upstream=$(TARGET)", host="gate.example.com"
    ),
    "Envoy Gateway's Backend": route_to_blog(
        backendRefs=[{"group": "gateway.envoyproxy.io", "kind": "Backend", "name": "till"}]
    ),
}
UNUSED = {
    "a login page": proxy(OAUTH2_PROXY, "--upstream=static://202", host="auth.example.com"),
    "authentik's own host": proxy(AUTHENTIK, name="authentik-server", host="ak.example.com"),
    "authentik's own host under two domains": (
        *proxy(AUTHENTIK, name="authentik-server", host="ak.example.com"),
        at_root("auth/lan", "ak.home.arpa", "authentik-server"),
    ),
    "a web server": proxy("nginx:1.29"),
    "an identity provider": proxy(
        OAUTH2_PROXY, "--upstream=http://blog.blog.svc", "--oidc-issuer-url=http://shop.shop.svc/realms/home"
    ),
    "a provider without discovery": proxy(
        OAUTH2_PROXY, "--upstream=http://blog.blog.svc", "--redeem-url=http://shop.shop.svc/login/oauth/access_token"
    ),
    "a proxy without a route": proxy(OAUTH2_PROXY, TO_SHOP)[:2],
    "a program that calls it": proxy("example/app:1", TO_SHOP),
    "Traefik": running(),
    "ingress-nginx": nginx(STREAMS, metrics=10254),
    "ingress-nginx with a port, but no ConfigMap for it": nginx("--ingress-class=nginx", stats=9913),
    "a login page under any name": proxy(OAUTH2_PROXY, "--config=/a.cfg", "--upstream=static://202"),
    "a login page by a variable": proxy(
        OAUTH2_PROXY, env=[{"name": "OAUTH2_PROXY_UPSTREAMS", "value": "file:///dev/null"}], host="gate.example.com"
    ),
    "a route to a Service": route_to_blog(),
}


@pytest.mark.parametrize("name", NAMED)
def test_what_a_proxy_names_is_not_inside_only(name):
    facts = cluster(*NAMED[name], *BLOG, internet=[])
    assert shop(facts).exposure.reason == shop(public(facts, names=OPEN)).exposure.reason == BEHIND_PROXY
    assert zones(facts)["blog"] != "unknown"
    assert shop(cluster(*NAMED[name], *BLOG, internet=["service/shop/shop"])).zone == "internet"


@pytest.mark.parametrize("name", UNREAD)
def test_any_service_may_be_behind_rules_that_are_not_read(name):
    facts = cluster(*UNREAD[name], *BLOG, internet=[])
    assert shop(facts).exposure.reason == shop(public(facts, names=OPEN)).exposure.reason == UNREAD_UPSTREAMS
    assert 'unknown: ["*"]' in shop(facts).exposure.setting
    settled = cluster(*UNREAD[name], *BLOG, internet=[], network=["*"])
    assert shop(settled).zone == "inside"
    assert "no route or entrance matches" not in str(list(examine_exposure(settled, "")))


@pytest.mark.parametrize("name", UNUSED)
def test_a_proxy_that_passes_nothing_on_raises_no_doubt(name):
    assert shop(cluster(*UNUSED[name], *BLOG, internet=[])).zone == "inside"


def test_the_default_backend_of_an_ingress_gets_some_of_its_requests():
    objects = deployment("shop/web"), service("shop/web"), ingress(annotations=FALLBACK, hosts={HOST: "web"})
    services = locate(cluster(*objects, internet=[])).services.known
    assert {each.name: [way.reason for way in each.ways] for each in services} == {"shop": [BEHIND_PROXY], "web": []}


def test_a_store_of_sessions_is_no_upstream():
    cache = deployment("sessions/sessions"), service("sessions/sessions", ports=[{"port": 6379}])
    objects = proxy(OAUTH2_PROXY, TO_SHOP, "--redis-connection-url=redis://sessions.sessions.svc:6379")
    assert zones(cluster(*objects, *cache, internet=[]))["sessions"] == "inside"


def test_a_private_proxy_leaves_the_count_of_public_applications_known():
    facts = cluster(*proxy(*CADDY, address=HOME), internet=[])
    assert shop(facts).exposure.reason == BEHIND_PRIVATE_PROXY
    assert measure_all(facts)["applications.internet"].value == 0
    assert measure_all(cluster(*proxy(*CADDY)))["applications.internet"].bounds == (1, 2)


def test_the_list_asks_about_the_service_behind_a_proxy():
    assert shop(tick(cluster(*proxy(*CADDY)), "shop/shop")).zone == "internet"


@pytest.mark.parametrize("name", CERTAIN)
@pytest.mark.parametrize("answer", [{}, {"network": ["service/shop/shop"], "others": "unknown"}])
def test_an_upstream_is_as_public_as_its_proxy(name, answer):
    facts = cluster(*CERTAIN[name], *BLOG, internet=[], **answer)
    assert shop(facts).zone == shop(public(facts, names=OPEN)).zone == "internet"
    assert zones(facts)["blog"] == "inside"


@pytest.mark.parametrize(("ticked", "zone"), [((HOST,), "internet"), ((), "network")])
def test_an_upstream_follows_the_tick_of_its_proxy_and_has_no_row(ticked, zone):
    facts = cluster(*proxy(OAUTH2_PROXY, TO_SHOP, address=HOME))
    assert "shop/shop" not in type_lines(facts, "ok")[1]
    assert shop(tick(facts, *ticked)).zone == zone


@pytest.mark.parametrize("arguments", [CADDY, (OAUTH2_PROXY, "--config=/etc/oauth2_proxy.cfg")])
def test_an_unticked_row_makes_nothing_private_behind_a_public_proxy(arguments):
    unanswered = cluster(*proxy(*arguments, address=HOME))
    for facts in (tick(unanswered, HOST), tick(tick(unanswered), HOST)):
        assert "service/shop/shop" not in facts.exposure.network
        assert shop(facts).exposure.reason == BEHIND_PROXY


def test_an_unticked_load_balancer_does_not_answer_for_a_public_proxy():
    objects = *proxy("caddy:2", "--to", "blog.blog.svc:80"), deployment("blog/blog"), balancer("blog/blog", HOME)
    facts = tick(cluster(*objects))
    assert "service/blog/blog" in facts.exposure.network
    assert zones(facts)["blog"] == "unknown"


def test_the_list_keeps_the_owners_own_word_on_a_likely_upstream():
    facts = tick(cluster(*proxy(*CADDY), internet=[], network=["service/shop/shop"]))
    assert shop(facts).zone == "network"


def test_doctor_names_the_service_behind_a_proxy_and_blames_no_tunnel():
    tunnel = program("edge/cloudflared", "cloudflare/cloudflared:2026.9.1", "tunnel", "run")
    (finding,) = examine_exposure(cluster(*proxy(*CADDY), tunnel, internet=[HOST]), "")
    assert "may also reach these Services: shop/shop." in finding.text
    assert "tunnel" not in finding.text


@pytest.mark.parametrize("address", [HOME, "192.168.1.99", ""], ids=["Traefik's address", "a stale one", "none"])
@pytest.mark.parametrize(("listed", "zone"), [("internet", "internet"), ("network", "network")])
def test_the_class_that_traefik_takes_over_from_nginx_is_the_same_way_in(address, listed, zone):
    traefik = running("--providers.kubernetesIngressNGINX", address=HOME)
    assert shop(cluster(*traefik, ingress("nginx", address), **{listed: ["class/traefik"]})).zone == zone


def test_an_nginx_that_still_runs_keeps_its_own_way_in():
    traefik = running("--providers.kubernetesIngressNGINX", address=HOME)
    assert shop(cluster(*traefik, *nginx(), ingress("nginx"), network=["class/traefik"])).zone == "internet"


def test_traefiks_values_show_that_it_serves_the_class_nginx(tmp_path):
    traefik = application("traefik", providers={"kubernetesIngressNGINX": {"enabled": True}})
    files = {"argocd/all.yaml": [application("shop"), traefik], "shop/route.yaml": [ingress("nginx", "")]}
    facts = read(write(tmp_path / "infra", {name: yaml.safe_dump_all(objects) for name, objects in files.items()}))
    assert shop(state_exposure(facts, StatedExposure(internet=("class/traefik",)))).zone == "internet"
