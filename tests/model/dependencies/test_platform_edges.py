"""Edges to storage, gateways and tunnels, and their marks on the map."""

import re
from html import unescape
from itertools import chain

import pytest

from benchmarks.facts import read_objects
from kubefolio.cli.deploy.writers.entrances import suggest_address
from kubefolio.collect.read import read_example
from kubefolio.model.applications import Application, applications
from kubefolio.model.dependencies import find_dependencies
from kubefolio.privacy.decisions import Choice
from tests.model.dependencies.worlds import application, edges, manifest, read_folders, read_repository, remote_release
from tests.model.manifests import deployment
from tests.model.programs import request
from tests.model.reach import HOST, TRAEFIK, cluster, gateway, ingress, ingress_route, listener, route, shop
from tests.privacy import public
from tests.rendering.single_cluster import render
from tests.scenarios import SITE

LONGHORN = application("longhorn-system/longhorn")
EDGE = manifest(
    "argoproj.io/v1alpha1",
    "Application",
    "argocd/edge",
    spec={"destination": {"name": "in-cluster", "namespace": "edge"}},
    status={
        "resources": [{"group": "gateway.networking.k8s.io", "kind": "Gateway", "namespace": "edge", "name": "main"}]
    },
)


def wiki(storage_class, **variables):
    workload, service = application("shop/wiki", **variables)
    workload["spec"]["template"]["spec"]["volumes"] = [{"persistentVolumeClaim": {"claimName": "wiki"}}]
    claim = manifest("v1", "PersistentVolumeClaim", "shop/wiki", spec={"storageClassName": storage_class})
    return [workload, service, claim]


def marks(facts):
    """Return the IDs that each entry of the map marks, by its own."""
    (page,) = (file.content for file in render(facts, SITE) if file.path == "architecture/index.md")
    entries = re.findall(r'\bid="(app-[^"]+)"(?:[^>]* data-u="([^"]*)")?', page)
    return {entry: used.split() for entry, used in entries}


@pytest.mark.parametrize(
    ("name", "provisioner", "used"),
    [
        ("fast", "driver.longhorn.io", "longhorn"),
        ("fast", "ebs.csi.aws.com", "fast"),
        ("was-longhorn", "disk.example.com", "was-longhorn"),
    ],
)
def test_a_volume_leads_to_the_application_of_its_driver_or_else_to_its_class(name, provisioner, used):
    storage_class = manifest("storage.k8s.io/v1", "StorageClass", name, provisioner=provisioner)
    assert edges(read_objects([*wiki(name), *LONGHORN, storage_class])) == {("wiki", used, "storage")}


@pytest.mark.parametrize(
    ("name", "used"), [("longhorn-ssd", ["longhorn"]), ("x-fast", ["x-fast"]), ("${CLASS}", []), ("-", []), ("", [])]
)
def test_in_git_the_name_of_the_class_tells_the_driver(tmp_path, name, used):
    assert edges(read_repository(tmp_path, wiki(name), LONGHORN)) == {("wiki", target, "storage") for target in used}


@pytest.mark.parametrize(
    ("objects", "used"),
    [
        ([gateway(), route()], ["main"]),
        ([gateway(listener(scope="Same")), route()], []),
        ([gateway()], []),
        ([ingress()], ["nginx"]),
        ([deployment("traefik/traefik"), TRAEFIK, ingress_route()], ["traefik"]),
        ([ingress_route()], ["traefik"]),
        ([deployment("edge/edge", "traefik:v3"), ingress("traefik")], ["edge"]),
        ([gateway(), route(), EDGE], ["edge"]),
    ],
)
def test_an_application_uses_the_gateway_that_accepts_its_route(objects, used):
    assert edges(cluster(*objects)) == {("shop", target, "gateway") for target in used}


def test_in_git_a_route_leads_to_the_application_that_declares_its_gateway(tmp_path):
    facts = read_repository(tmp_path, [*application("shop/shop"), route()], [*application("edge/proxy"), gateway()])
    assert edges(facts) == {("shop", "proxy", "gateway")}


def test_an_application_uses_the_tunnel_that_leads_to_it_and_not_the_reverse(tmp_path):
    rules = f"ingress:\n- hostname: {HOST}\n  service: http://shop.shop.svc:80\n"
    settings = manifest("v1", "ConfigMap", "tunnel/cloudflared", data={"config.yaml": rules})
    tunnel = application("tunnel/cloudflared", {"image": "cloudflare/cloudflared:2026.1.1"})
    facts = read_repository(tmp_path, application("shop/shop"), application("shop/blog"), [*tunnel, settings])
    (edge,) = find_dependencies(facts).edges
    assert (edge.user.name, edge.used.name, edge.reason) == ("shop", "cloudflared", "tunnel")


def test_the_map_tells_namesakes_apart_by_their_namespaces():
    user = application("shop/wiki", A="http://runner.east", B="http://runner.west")
    facts = read_objects([*user, *application("east/runner"), *application("west/runner")])
    assert any("east/runner, west/runner" in unescape(str(file.content)) for file in render(facts, SITE))


def test_a_tunnel_to_a_gateway_is_used_by_the_applications_behind_it():
    users = {user for user, used, _ in edges(read_example()) if used == "cloudflared"}
    assert users == {"ai-chat", "authentik", "forgejo", "podinfo", "portfolio"}


def test_the_map_marks_what_an_application_uses_unless_it_is_hidden():
    facts = read_objects([*wiki("longhorn", URL="http://burns"), *LONGHORN, *application("shop/burns")])
    assert marks(facts) == {"app-wiki": ["app-burns", "app-longhorn"], "app-burns": [], "app-longhorn": []}
    published = public(facts, names=Choice(hide=("burns",), others="publish"))
    assert marks(published) == {"app-wiki": ["app-longhorn"], "app-longhorn": []}


def release(place, chart, **values):
    source = {"kind": "HelmRepository", "name": "charts"}
    spec = {"chart": {"spec": {"chart": chart, "sourceRef": source}}, "values": values}
    return [manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", place, spec=spec)]


def routed(**values):
    return release("shop/wiki", "wiki", **values)


def of_class(name):
    return routed(ingress={"host": HOST, "className": name})


def at_gateway(namespace, name):
    return routed(route={"hostnames": [HOST], "parentRefs": [{"namespace": namespace, "name": name}]})


def gateway_of(controller):
    version = "gateway.networking.k8s.io/v1"
    return [
        manifest(version, "Gateway", "net/main", spec={"gatewayClassName": "ours", "listeners": [listener()]}),
        manifest(version, "GatewayClass", "ours", spec={"controllerName": controller}),
    ]


def through_istio():
    version = "networking.istio.io/v1"
    rules = [{"route": [{"destination": {"host": "wiki"}}]}]
    spec = {"hosts": [HOST], "gateways": ["net/main"], "http": rules}
    return [*application("shop/wiki"), manifest(version, "VirtualService", "shop/wiki", spec=spec)]


ISTIO_GATEWAY = manifest("networking.istio.io/v1", "Gateway", "net/main", spec={"servers": [{"hosts": ["*"]}]})
OWN_GATEWAY = manifest("gateway.networking.k8s.io/v1", "Gateway", "shop/wiki", spec={"gatewayClassName": "cilium"})
RBD = manifest("storage.k8s.io/v1", "StorageClass", "fast", provisioner="rbd.csi.ceph.com")
PROXY = release("net/edge", "traefik", providers={"kubernetesGateway": {"enabled": True}})
ANY_HOST = {"ingressClassName": "nginx", "defaultBackend": {"service": {"name": "wiki"}}}
AUTH_URL = "nginx.ingress.kubernetes.io/auth-url"
DISKS = release("disks/disks", "longhorn")
NAS = release("disks/nas", "nfs-subdir-external-provisioner", storageClass={"defaultClass": True})


@pytest.mark.parametrize(
    ("user", "others", "used"),
    [
        (of_class("edge-traefik"), [PROXY], "edge"),
        (of_class(None), [PROXY], "edge"),
        (of_class(None), [release("net/edge", "ingress-nginx")], None),
        (of_class("alb"), [PROXY, release("net/balancer", "aws-load-balancer-controller")], "balancer"),
        (
            of_class("nginx"),
            [release("net/edge", "ingress-nginx", controller={"ingressClassResource": {"name": "lan"}})],
            "nginx",
        ),
        (of_class("tailscale"), [release("net/vpn", "tailscale-operator")], "vpn"),
        (at_gateway("net", "traefik-gateway"), [PROXY], "edge"),
        (
            at_gateway("net", "main"),
            [PROXY, gateway_of("io.cilium/gateway-controller"), release("net/cni", "cilium")],
            "cni",
        ),
        (at_gateway("net", "main"), [PROXY, gateway_of("example.org/other")], "main"),
        ([*at_gateway("shop", "wiki"), OWN_GATEWAY], [], "cilium"),
        ([*at_gateway("shop", "wiki"), OWN_GATEWAY], [release("net/cni", "cilium")], "cni"),
        (routed(url="http://files.data"), [release("data/wrapper", "raw", resources=application("files"))], "wrapper"),
        (through_istio(), [[ISTIO_GATEWAY], release("net/mesh", "istiod")], "mesh"),
        (
            routed(url="http://cilium-gateway-main.net.svc"),
            [gateway_of("io.cilium/gateway-controller"), release("net/cni", "cilium")],
            "cni",
        ),
        (routed(endpoint="minio.s3.svc:80"), [release("s3/buckets", "tenant")], "buckets"),
        (routed(persistence={"storageClass": "kadalu.pool"}), [release("disks/gluster", "kadalu")], "gluster"),
        (routed(url="http://prometheus-operated.ops:9090"), [release("ops/stack", "kube-prometheus-stack")], "stack"),
        (
            routed(url="http://alertmanager-operated.ops:9093"),
            [release("ops/stack", "kube-prometheus-stack", alertmanager={"enabled": False})],
            None,
        ),
        (
            routed(persistence={"storageClass": "fast"}),
            [[RBD], release("disks/rbd", "ceph-csi-rbd"), release("disks/cephfs", "ceph-csi-cephfs")],
            "rbd",
        ),
        (routed(persistence={"size": "1Gi"}), [NAS], "nas"),
        (routed(persistence={"storageClass": "ceph-rbd"}), [release("disks/rbd", "ceph-csi-rbd")], "rbd"),
        (
            routed(persistence={"storageClass": "fast"}),
            [release("disks/rbd", "ceph-csi-rbd", storageClass={"create": True, "name": "fast"})],
            "rbd",
        ),
        (routed(persistence={"size": "1Gi"}), [DISKS], "disks"),
        (routed(persistence={"size": "1Gi"}), [DISKS, NAS], None),
        (routed(persistence={"spec": request(1) | {"storageClassName": ""}}), [DISKS], None),
        (
            routed(ingress={"host": HOST, "annotations": {AUTH_URL: "http://ak-outpost-a.sso.svc:9000/auth/nginx"}}),
            [release("sso/login", "authentik")],
            "login",
        ),
        (routed(persistence={"storageClass": "nfs-client"}), [DISKS, NAS], "nas"),
        (routed(persistence={"size": "1Gi"}), [release("disks/ceph", "rook-ceph-cluster")], "ceph"),
        (routed(persistence={"size": "1Gi"}), [release("disks/ceph", "rook-ceph-cluster", cephBlockPools=[])], None),
        (routed(ingress={"host": HOST, "className": "disabled"}), [], None),
        (routed(ingress={"enabled": True, "className": "nginx"}), [release("net/proxy", "ingress-nginx")], "proxy"),
        (routed(ingress={"className": "nginx"}), [release("net/proxy", "ingress-nginx")], None),
        (
            [*application("shop/wiki"), manifest("networking.k8s.io/v1", "Ingress", "shop/wiki", spec=ANY_HOST)],
            [release("net/proxy", "ingress-nginx")],
            "proxy",
        ),
        (at_gateway("net", "${GATEWAY}"), [], None),
        (at_gateway("net", "${GATEWAY}"), [gateway_of("io.cilium/gateway"), release("net/cni", "cilium")], "cni"),
        (
            routed(ingressRoute={"enabled": True, "host": "wiki.lan"}),
            [release("net/proxy", "traefik")],
            "proxy",
        ),
        (
            routed(persistence={"storageClass": "fast"}),
            [DISKS, NAS, [manifest("storage.k8s.io/v1", "StorageClass", "fast", provisioner="driver.longhorn.io")]],
            "disks",
        ),
    ],
)
def test_git_alone_tells_the_application_behind_a_class_or_a_gateway(tmp_path, user, others, used):
    assert [name for _, name, _ in edges(read_repository(tmp_path, user, *others))] == ([used] if used else [])


@pytest.mark.parametrize(("target", "users"), [("envoy-external", {"shop"}), ("unheard-of", set())])
def test_a_tunnel_is_only_used_where_it_is_known_to_lead(tmp_path, target, users):
    rules = f"ingress:\n- hostname: '*.example.com'\n  service: http://{target}.edge.svc:80\n"
    settings = manifest("v1", "ConfigMap", "tunnel/cloudflared", data={"config.yaml": rules})
    tunnel = application("tunnel/cloudflared", {"image": "cloudflare/cloudflared:2026.1.1"})
    http = {"name": "http", "port": 80, "protocol": "HTTP", "allowedRoutes": {"namespaces": {"from": "All"}}}
    version = "gateway.networking.k8s.io/v1"
    folders = [[*tunnel, settings]]
    for name, parent in (("shop", "external"), ("wiki", "internal")):
        spec = {"hostnames": [f"{name}.example.com"], "parentRefs": [{"namespace": "edge", "name": parent}]}
        spec["rules"] = [{"backendRefs": [{"name": name, "port": 80}]}]
        folders.append([*application(f"shop/{name}"), manifest(version, "HTTPRoute", f"shop/{name}", spec=spec)])
        folders.append(
            [manifest(version, "Gateway", f"edge/{parent}", spec={"gatewayClassName": "eg", "listeners": [http]})]
        )
    assert {user for user, used, _ in edges(read_repository(tmp_path, *folders)) if used == "cloudflared"} == users


def storage_class(provisioner):
    return [manifest("storage.k8s.io/v1", "StorageClass", "fast", provisioner=provisioner)]


@pytest.mark.parametrize(
    ("others", "used"),
    [
        ([storage_class("csi.vault.example"), release("disks/driver", "vault-csi"), application("a/vault")], "driver"),
        ([storage_class("mirror.example.org"), release("disks/disks", "mirror")], "disks"),
        ([storage_class("rancher.io/other"), release("tools/rancher", "rancher")], "fast"),
        ([storage_class("shares"), application("disks/nas", PROVISIONER_NAME="shares")], "nas"),
        ([release("disks/nas", "nas-csi-driver", storageClasses=[{"name": "fast"}])], "nas"),
        ([release("tools/report", "report", storageClass={"name": "fast"})], "fast"),
        (
            [
                storage_class("linstor.csi.linbit.com"),
                release("a/piraeus", "piraeus"),
                release("a/a-cluster", "linstor"),
            ],
            "a-cluster",
        ),
    ],
)
def test_a_driver_is_found_by_the_name_of_its_provisioner_or_by_its_values(tmp_path, others, used):
    assert edges(read_repository(tmp_path, wiki("fast"), *others)) == {("wiki", used, "storage")}


@pytest.mark.parametrize(
    ("service", "other", "is_used"),
    [
        ("vmselect-metrics", release("ops/metrics", "victoria-metrics-k8s-stack"), True),
        ("vmselect-other", release("ops/metrics", "victoria-metrics-k8s-stack"), False),
        (
            "vmauth-read",
            [*application("ops/metrics"), manifest("operator.victoriametrics.com/v1beta1", "VMAuth", "ops/read")],
            True,
        ),
    ],
)
def test_victoria_metrics_operator_puts_the_kind_before_the_name(tmp_path, service, other, is_used):
    facts = read_repository(tmp_path, routed(url=f"http://{service}.ops:8427"), other)
    assert edges(facts) == ({("wiki", "metrics", "application")} if is_used else set())


def cloudflared(*rules, image="cloudflare/cloudflared:2026.1.1"):
    file = "".join(f"\n- {{hostname: {host}, service: 'http://{service}'}}" for host, service in rules)
    settings = manifest("v1", "ConfigMap", "tunnel/cloudflared", data={"config.yaml": f"ingress:{file}"})
    return [*application("tunnel/cloudflared", {"image": image}), *([settings] if rules else [])]


@pytest.mark.parametrize("image", ["cloudflare/cloudflared:2026.1.1", "example/cloudflared-with-dns:1"])
def test_a_tunnel_gives_its_host_to_the_chart_whose_service_it_names(tmp_path, image):
    provider = release("sso/login", "keycloak", fullnameOverride="accounts")
    tunnel = cloudflared(("id.example.com", "accounts-http.sso:80"), image=image)
    facts = read_repository(tmp_path, routed(issuer="https://id.example.com"), provider, tunnel)
    assert edges(facts) == {("login", "cloudflared", "gateway"), ("wiki", "login", "sign-in")}
    hosts = {each.name: [host for way in each.ways for host in way.hosts] for each in applications(facts)}
    assert hosts == {"cloudflared": [], "login": ["id.example.com"], "wiki": []}


@pytest.mark.parametrize("source", ["cluster", "git"])
@pytest.mark.parametrize(("target", "users"), [("1234.cfargotunnel.com", {"shop"}), ("home.example.org", set())])
def test_a_dns_record_leads_to_a_tunnel_whose_rules_are_elsewhere(tmp_path, source, target, users):
    entrance = gateway(address="10.0.0.5")
    entrance["metadata"]["annotations"] = {"external-dns.alpha.kubernetes.io/target": "edge.example.com"}
    spec = {"endpoints": [{"dnsName": "edge.example.com", "recordType": "CNAME", "targets": [target]}]}
    record = manifest("externaldns.k8s.io/v1alpha1", "DNSEndpoint", "tunnel/cloudflared", spec=spec)
    folders = [[*application("shop/shop"), route()], [entrance], [*cloudflared(), record]]
    facts = read_repository(tmp_path, *folders) if source == "git" else read_objects(chain(*folders))
    assert {user for user, used, _ in edges(facts) if used == "cloudflared"} == users


@pytest.mark.parametrize(
    ("host", "target", "users"),
    [
        (HOST, "https://traefik.edge.svc.cluster.local:443", {"shop"}),
        ("other.example.org", "https://traefik.edge.svc.cluster.local:443", set()),
        ("other.example.org", "http://shop.shop.svc:8080", {"shop"}),
        (HOST, "https://192.0.2.1", set()),
    ],
)
def test_a_tunnel_binding_leads_to_its_operator(tmp_path, host, target, users):
    binding = manifest("networking.cfargotunnel.com/v1alpha1", "TunnelBinding", "edge/door")
    binding["subjects"] = [{"name": "door", "spec": {"fqdn": host, "target": target}}]
    operator = release("edge/cloudflare-operator", "cloudflare-operator")
    facts = read_repository(tmp_path, [*application("shop/shop"), route()], [binding], operator)
    assert {user for user, used, _ in edges(facts) if used == "cloudflare-operator"} == users


PROXY = {"virtualhost": {"fqdn": HOST}, "routes": [{"services": [{"name": "shop"}]}]}
APISIX_ROUTE = {"http": [{"match": {"hosts": [HOST]}, "backends": [{"serviceName": "shop"}]}]}
SERVER = {"host": HOST, "upstreams": [{"service": "shop"}]}


@pytest.mark.parametrize(
    ("version", "kind", "spec", "chart", "is_used"),
    [
        ("projectcontour.io/v1", "HTTPProxy", PROXY, "contour", True),
        ("projectcontour.io/v1", "HTTPProxy", PROXY | {"ingressClassName": "other"}, "contour", False),
        ("apisix.apache.org/v2", "ApisixRoute", APISIX_ROUTE, "apisix", True),
        ("k8s.nginx.org/v1", "VirtualServer", SERVER, "nginx-ingress", True),
        ("k8s.nginx.org/v1", "VirtualServer", SERVER, "ingress-nginx", False),
    ],
)
def test_a_route_of_a_proxys_own_kind_leads_to_it(tmp_path, version, kind, spec, chart, is_used):
    door = manifest(version, kind, "shop/door", spec=spec)
    facts = read_repository(tmp_path, [*application("shop/shop"), door], release(f"edge/{chart}", chart))
    assert (("shop", chart) in {(user, used) for user, used, _ in edges(facts)}) is is_used


ENVOY_GATEWAY = {"gatewayClassName": "envoy", "listeners": [{"name": "web", "protocol": "HTTP", "port": 80}]}


def policy(place, kind, target, **settings):
    spec = {"targetRefs": [{"kind": kind, "name": target}], **settings}
    return manifest("gateway.envoyproxy.io/v1alpha1", "SecurityPolicy", place, spec=spec)


@pytest.mark.parametrize(
    ("parent", "exempt", "users"),
    [
        ("main", None, {"wiki", "blog"}),
        ("main", "wiki-app", {"blog"}),
        ("main", "unheard-of", set()),
        ("other", None, set()),
    ],
)
def test_a_route_inherits_the_sign_in_of_its_gateway_unless_it_may_have_a_policy(tmp_path, parent, exempt, users):
    guard = {"http": {"backendRefs": [{"name": "login", "namespace": "sso"}]}}
    policies = [policy("net/all", "Gateway", parent, extAuth=guard)]
    policies += [policy("shop/open", "HTTPRoute", exempt)] if exempt else []
    blog = release(
        "shop/blog", "blog", route={"hostnames": [HOST], "parentRefs": [{"namespace": "net", "name": "main"}]}
    )
    facts = read_repository(tmp_path, at_gateway("net", "main"), blog, application("sso/login"), policies)
    assert {user for user, _, kind in edges(facts) if kind == "sign-in"} == users


@pytest.mark.parametrize(
    ("keys", "target", "guarded"),
    [
        (["outer"], "blog", ["outer"]),
        (["outer"], "blog-outer", []),
        (["outer", "inner"], "blog", []),
        (["outer", "inner"], "blog-inner", ["inner"]),
        (["blog", "inner"], "blog", ["blog"]),
    ],
)
def test_a_policy_only_guards_the_route_of_app_template_that_it_names(tmp_path, keys, target, guarded):
    routes = {key: {"hostnames": [f"{key}.example.org"], "parentRefs": [{"name": "main"}]} for key in keys}
    guard = policy("shop/guard", "HTTPRoute", target, extAuth={"http": {"backendRefs": [{"name": "login"}]}})
    gateway = manifest("gateway.networking.k8s.io/v1", "Gateway", "shop/main", spec=ENVOY_GATEWAY)
    blog = release("shop/blog", "app-template", route=routes)
    blog[0]["spec"]["chart"]["spec"]["version"] = "4.1.1"
    facts = read_repository(tmp_path, [*blog, guard], [gateway], application("shop/login"))
    (ways,) = [one.ways for one in applications(facts) if one.name == "blog"]
    assert [way.hosts[0].partition(".")[0] for way in ways if way.sign_in] == guarded
    assert (("blog", "login", "sign-in") in edges(facts)) == bool(guarded)


@pytest.mark.parametrize(
    ("forced", "name"), [("{{ .Release.Name }}-web", "blog-web"), ("{{ .Release.Name | lower }}", "blog")]
)
def test_the_forced_name_of_a_route_may_be_a_template(tmp_path, forced, name):
    blog = release("shop/blog", "app-template", route={"main": {"hostnames": [HOST], "forceRename": forced}})
    (listed,) = applications(read_repository(tmp_path, blog))
    assert [route.name for route in listed.routes] == [name]


def test_authentik_keeps_the_host_of_its_main_route_in_app_template(tmp_path):
    routes = {"main": {"hostnames": [HOST]}, "outpost": {"hostnames": ["blog.example.org"]}}
    blog = release("shop/blog", "blog", route={"hostnames": [HOST, "blog.example.org"]})
    facts = read_repository(tmp_path, release("sso/authentik", "app-template", route=routes), blog)
    (authentik,) = [one for one in applications(facts) if one.name == "authentik"]
    assert [host for route in authentik.routes for host in route.hosts] == [HOST]


def test_a_charts_ingress_route_may_have_a_rule(tmp_path):
    (wiki,) = applications(read_repository(tmp_path, routed(ingressRoute={"create": True, "rule": f"Host(`{HOST}`)"})))
    assert [route.hosts for route in wiki.routes] == [(HOST,)]


@pytest.mark.parametrize("source", ["cluster", "git"])
@pytest.mark.parametrize(("class_name", "hosts"), [("tailscale", ["diary"]), ("nginx", [])])
def test_tailscale_takes_the_host_from_the_certificate(tmp_path, source, class_name, hosts):
    backend = {"service": {"name": "shop", "port": {"number": 80}}}
    spec = {"ingressClassName": class_name, "tls": [{"hosts": ["diary"]}], "defaultBackend": backend}
    entrance = manifest("networking.k8s.io/v1", "Ingress", "shop/shop", spec=spec)
    entrance["metadata"]["annotations"] = {"tailscale.com/funnel": "true"}
    objects = [*application("shop/shop"), entrance]
    facts = read_repository(tmp_path, objects) if source == "git" else read_objects(objects)
    (shop,) = applications(facts)
    assert [host for way in shop.ways for host in way.hosts] == hosts
    assert [file.path for file in render(public(facts), SITE) if "diary" in file.content] == []
    assert suggest_address(facts) == ""


@pytest.mark.parametrize(("chart", "used"), [("tailscale-operator", {"vpn"}), ("tailscale-subnet-router", set())])
@pytest.mark.parametrize(
    "service", [{"loadBalancerClass": "tailscale"}, {"annotations": {"tailscale.com/expose": "true"}}]
)
def test_a_service_on_a_tailnet_uses_the_operator(tmp_path, service, chart, used):
    facts = read_repository(tmp_path, routed(service=service), release("net/vpn", chart))
    assert {name for _, name, _ in edges(facts)} == used


@pytest.mark.parametrize(("host", "used"), [(HOST, {("wiki", "login", "sign-in")}), ("other.example.com", set())])
def test_a_path_to_an_outpost_tells_that_its_host_uses_authentik(tmp_path, host, used):
    callback = {"hostnames": [host], "rules": [{"backendRefs": [{"name": "ak-outpost-proxy", "port": 9000}]}]}
    login = release("sso/login", "authentik", route=callback)
    assert edges(read_repository(tmp_path, routed(route={"hostnames": [HOST]}), login)) == used


@pytest.mark.parametrize(
    ("access", "used"),
    [
        ({}, {"data"}),
        ({"server": {"url": "https://elsewhere.example.com"}}, set()),
        ({"authRef": {"name": "kubeconfig"}}, set()),
    ],
)
@pytest.mark.parametrize("copied", ["data-app", "tenant"])
def test_a_secret_copied_from_another_namespace_leads_to_its_database(tmp_path, copied, access, used):
    version = "external-secrets.io/v1"
    provider = {"kubernetes": {"remoteNamespace": "db", **access}}
    database = [
        manifest("postgresql.cnpg.io/v1", "Cluster", "db/data", spec={"instances": 1}),
        manifest(version, "ClusterSecretStore", "copier", spec={"provider": provider}),
        manifest(version, "ExternalSecret", "db/tenant", spec={"target": {"template": {"data": {"host": "data-rw"}}}}),
    ]
    spec = {"secretStoreRef": {"kind": "ClusterSecretStore", "name": "copier"}}
    copy = manifest(version, "ExternalSecret", "shop/wiki", spec=spec | {"dataFrom": [{"extract": {"key": copied}}]})
    assert {name for _, name, _ in edges(read_repository(tmp_path, [*routed(), copy], database))} == used


def test_rules_that_ask_for_a_host_give_each_application_only_its_own(tmp_path):
    version = "gateway.networking.k8s.io/v1"
    hosts = {name: f"{name}.example.com" for name in ("shop", "wiki")}
    rules = [
        {"matches": [{"headers": [{"name": "host", "value": host}]}], "backendRefs": [{"name": name, "port": 80}]}
        for name, host in hosts.items()
    ]
    spec = {"hostnames": list(hosts.values()), "parentRefs": [{"name": "edge"}], "rules": rules}
    edge = [
        manifest(version, "Gateway", "web/edge", spec={"listeners": [{"name": "a", "port": 80, "protocol": "HTTP"}]}),
        manifest(version, "HTTPRoute", "web/both", spec=spec),
    ]
    facts = read_repository(tmp_path, edge, application("web/shop"), application("web/wiki"))
    found = {each.name: {host for way in each.ways for host in way.hosts} for each in applications(facts)}
    assert found == {name: {host} for name, host in hosts.items()}


@pytest.mark.parametrize(
    ("listening", "header", "served"),
    [
        ("*.example.com", {"value": "shop.example.com"}, {"shop.example.com"}),
        ("wiki.example.com", {"value": "shop.example.com"}, set()),
        ("", {"value": "shop.example.com", "type": "RegularExpression"}, {"*.example.com", "shop.example.com"}),
    ],
)
def test_a_rule_that_asks_for_a_host_beside_a_wildcard_is_served(listening, header, served):
    asking = route()
    asking["spec"]["hostnames"] = ["*.example.com", "shop.example.com"]
    asking["spec"]["rules"][0]["matches"] = [{"headers": [{"name": "host", **header}]}]
    ways = shop(cluster(gateway(listener(hostname=listening)), asking)).ways
    assert {host for way in ways if way.zone == "internet" for host in way.hosts} == served


def test_an_outpost_on_a_shared_host_does_not_tell_which_application_it_guards(tmp_path):
    callback = {"hostnames": [HOST], "rules": [{"backendRefs": [{"name": "ak-outpost-proxy", "port": 9000}]}]}
    blog = release("shop/blog", "blog", route={"hostnames": [HOST]})
    login = release("sso/login", "authentik", route=callback)
    assert edges(read_repository(tmp_path, routed(route={"hostnames": [HOST]}), blog, login)) == set()


@pytest.mark.parametrize(("namespace", "hosts"), [("edge", {"own", "other"}), ("elsewhere", {"own"})])
def test_a_shared_route_keeps_no_host_of_a_service_in_another_namespace(tmp_path, namespace, hosts):
    rules = [
        {"match": "Host(`own`)", "services": [{"name": "status", "port": 80}]},
        {"match": "Host(`other`)", "services": [{"name": "absent", "namespace": namespace, "port": 80}]},
    ]
    shared = manifest("traefik.io/v1alpha1", "IngressRoute", "edge/shared", spec={"routes": rules})
    (status,) = applications(read_repository(tmp_path, [*application("edge/status"), shared]))
    assert {host for route in status.routes for host in route.hosts} == hosts


def test_a_controller_is_known_by_its_image_whatever_it_is_called(tmp_path):
    proxy = application("edge/front", {"image": "registry.k8s.io/ingress-nginx/controller:v1.11.2"})
    assert edges(read_repository(tmp_path, [*application("shop/shop"), ingress()], proxy)) == {
        ("shop", "front", "gateway")
    }


@pytest.mark.parametrize(
    ("server", "service"),
    [
        (release("net/relay", "cilium"), "hubble-relay"),
        (release("net/relay", "connect"), "onepassword-connect"),
        ([*application("net/relay"), manifest("a.example/v1", "Proxy", "net/llm", spec={"image": "a:1"})], "llm-http"),
        ([manifest("monitoring.coreos.com/v1", "Prometheus", "net/relay", spec={})], "prometheus-relay"),
    ],
)
def test_a_service_that_git_lacks_leads_to_what_makes_it(tmp_path, server, service):
    facts = read_repository(tmp_path, application("shop/wiki", URL=f"http://{service}.net"), server)
    assert {used for _, used, _ in edges(facts)} == {"relay"}


@pytest.mark.parametrize(
    ("folder", "expected"),
    [
        ("all/wiki", "all/net/all.yaml"),
        ("all/cloudtools", "all/net/all.yaml"),
        ("all/cloud/wiki", "all/cloud/net/all.yaml"),
        ("more/cloud/wiki", None),
    ],
)
def test_a_second_cluster_within_the_firsts_folder_keeps_its_controller(tmp_path, folder, expected):
    proxy = release("net/ingress-nginx", "ingress-nginx")
    wiki = routed(ingress={"host": HOST, "className": "nginx"})
    facts = read_folders(
        tmp_path, {"all/net": proxy, "all/cloud/net": remote_release("cloud", "net/ingress-nginx"), folder: wiki}
    )
    (edge,) = find_dependencies(facts).edges
    assert (edge.used.declared.application.file if isinstance(edge.used, Application) else None) == expected
