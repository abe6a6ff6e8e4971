"""Clusters around one application, `shop`, and the verdict on who can reach it."""

import msgspec

from benchmarks.facts import read_objects
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.network import DeclaredNetwork
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.routing import TunnelConfiguration
from kubefolio.integrations.cloudflare_tunnel import parse_rules
from kubefolio.model.applications import applications
from kubefolio.model.reach.statements import NOT_LISTED
from kubefolio.model.zones import state_exposure
from kubefolio.privacy.decisions import Choice
from tests.editions import answered
from tests.model.manifests import deployment, service, thing
from tests.scenarios.objects import found

API = "gateway.networking.k8s.io/v1"
PUBLIC = "203.0.113.10"
HOME = "192.168.1.10"
HOST = "shop.example.com"
TUNNEL = deployment("tunnel/cloudflared", "cloudflare/cloudflared:2026.1.1")
NODE = thing("v1", "Node", "/one", status={"addresses": [{"type": "InternalIP", "address": "192.168.1.2"}]})
DNS_TARGET = "external-dns.alpha.kubernetes.io/target"
OPEN = Choice(publish=("shop",))


def cluster(*objects, rules=(), **stated):
    """Return the facts; `rules` are those of a running tunnel in Git, and `stated` the owner's lists."""
    tunnel = [TUNNEL] if rules else []
    facts = read_objects([NODE, deployment("shop/shop"), service("shop/shop"), *tunnel, *objects])
    if rules:
        configuration = TunnelConfiguration("tunnel", "cloudflared", parse_rules({"ingress": rules}, "tunnel"))
        network = DeclaredNetwork(tunnels=(configuration,))
        declared = DeclaredApplication(
            name="cloudflared", namespace="tunnel", engine="argocd", kind="Application", network=network
        )
        facts = msgspec.structs.replace(facts, declared_applications=found(declared, source="gitops"))
    return state_exposure(facts, msgspec.convert(stated, StatedExposure) if stated else None)


def shop(facts):
    return next(application for application in applications(facts) if application.name == "shop")


def judge_shop(facts):
    """Return the shop's zone. Its owner only answers if nothing but a private address is in doubt."""
    reason = getattr(shop(facts).exposure, "reason", None)
    return shop(answered(facts) if reason == NOT_LISTED else facts).zone


def balancer(place, *addresses, ports=None, **spec):
    ports = [{"name": name, "port": port} for name, port in (ports or {"web": 80, "websecure": 443}).items()]
    status = {"loadBalancer": {"ingress": [{"ip": address} for address in addresses]}}
    return service(place, type="LoadBalancer", ports=ports, **spec) | {"status": status}


def listener(name="https", port=443, scope="All", **more):
    return {
        "name": name,
        "protocol": name.upper(),
        "port": port,
        "allowedRoutes": {"namespaces": {"from": scope}},
        **more,
    }


def gateway(*listeners, address=PUBLIC, name="main", **metadata):
    spec = {"gatewayClassName": "envoy", "listeners": list(listeners) or [listener()]}
    return thing(API, "Gateway", f"edge/{name}", spec, status={"addresses": [{"value": address}]}, **metadata)


def route(route_kind="HTTPRoute", place="shop/shop", condition=None, **parent):
    parent = {"namespace": "edge", "name": "main", **parent}
    spec = {
        "parentRefs": [parent],
        "hostnames": [HOST],
        "rules": [{"backendRefs": [{"namespace": "shop", "name": "shop"}]}],
    }
    status = {"parents": [{"parentRef": parent, "conditions": [condition]}]} if condition else {}
    return thing(API, route_kind, place, spec, status=status, labels={"tier": "web"})


def ingress(class_name="nginx", address=PUBLIC, annotations=None, place="shop/shop", hosts=None):
    rules = [
        {"host": host, "http": {"paths": [{"backend": {"service": {"name": name}}}]}}
        for host, name in (hosts or {HOST: "shop"}).items()
    ]
    spec = {"ingressClassName": class_name, "rules": rules}
    status = {"loadBalancer": {"ingress": [{"ip": address}]}}
    return thing("networking.k8s.io/v1", "Ingress", place, spec, status=status, annotations=annotations)


def traefik(kind, name, spec):
    return thing("traefik.io/v1alpha1", kind, f"shop/{name}", spec)


def ingress_route(*middlewares, entry_point="websecure", match=f"Host(`{HOST}`)", to="shop"):
    rule = {"match": match, "services": [{"name": to}], "middlewares": [{"name": name} for name in middlewares]}
    return traefik("IngressRoute", "shop", {"entryPoints": [entry_point], "routes": [rule]})


TRAEFIK = balancer("traefik/traefik", HOME)
PUBLIC_TRAEFIK = balancer("traefik/traefik", PUBLIC)
LAN_ONLY = traefik("Middleware", "lan", {"ipAllowList": {"sourceRange": ["192.168.0.0/16"]}})
