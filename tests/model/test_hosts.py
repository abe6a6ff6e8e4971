"""The hosts that don't come from a route straight to an application."""

import json

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.integrations import KINDS
from kubefolio.model.applications import applications, list_units
from kubefolio.model.reach.suggestions import name_exactly
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.model.manifests import thing
from tests.model.programs import program, route, summarise
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder, of_chart

HOST = "a.example.org"
BY_DNS = {"external-dns.alpha.kubernetes.io/hostname": f"{HOST}., b.example.org"}
ON_TAILNET = {"tailscale.com/hostname": "a", "tailscale.com/expose": "true"}
ROUTE = {"enabled": True, "hostnames": [HOST], "parentRefs": [{"name": "b"}]}
PROXY = {"virtualhost": {"fqdn": HOST}, "routes": [{"services": [{"name": "notes", "port": 80}]}]}


@pytest.fixture
def declare(tmp_path):
    """Return a function that reads Applications, each with a list of manifests or the text of a source."""

    def read_applications(exposure=None, **units):
        for name, content in units.items():
            is_source = isinstance(content, str)
            files = {f"argo/{name}.yaml": application(name, content if is_source else in_folder(name))}
            write(tmp_path, files if is_source else files | {f"{name}/all.yaml": yaml.safe_dump_all(content)})
        declared = found(*read(GitopsSettings(url=str(tmp_path)), None).declared, source="gitops")
        return list_units(FactSet(declared_applications=declared, exposure=exposure))

    return read_applications


def list_hosts(known):
    return {name: hosts for name, (_, hosts, _) in summarise(known).items()}


def with_service(annotations, **spec):
    workload, service = program("web/notes", "notes:1")
    service["metadata"]["annotations"] = annotations
    service["spec"] |= spec
    return [workload, service]


@pytest.mark.parametrize(
    ("annotations", "service_type", "hosts"),
    [
        (BY_DNS, "LoadBalancer", "a b"),
        (BY_DNS, "NodePort", "a b"),
        (BY_DNS, "ClusterIP", ""),
        (BY_DNS | {"external-dns.alpha.kubernetes.io/controller": "none"}, "LoadBalancer", ""),
        (BY_DNS | {"external-dns.kubernetes.io/controller": "dns-controller"}, "LoadBalancer", "a b"),
        (BY_DNS | ON_TAILNET, "ClusterIP", "a"),
        ({"tailscale.com/hostname": "a"}, "LoadBalancer", ""),
        ({"load-balancer.hetzner.cloud/hostname": HOST}, "LoadBalancer", ""),
    ],
)
def test_a_service_has_the_same_hosts_in_git_and_in_a_cluster(declare, annotations, service_type, hosts):
    manifests = with_service(annotations, type=service_type)
    assert list_hosts(declare(notes=manifests)) == {"notes": hosts}
    assert list_hosts(applications(read_objects(manifests))) == {"web": hosts}


@pytest.mark.parametrize(
    ("selector", "hosts"), [({"workload": "notes"}, "a"), ({"k8s-app": "kube-apiserver"}, ""), ({}, "")]
)
def test_any_dns_prefix_names_a_host_unless_the_service_leads_elsewhere(declare, selector, hosts):
    manifests = with_service({"dns.example.org/hostname": HOST}, type="LoadBalancer", selector=selector)
    assert list_hosts(declare(notes=manifests)) == {"notes": hosts}


@pytest.mark.parametrize(("others", "hosts"), [([], "a"), ([thing("v1", "Endpoints", "web/notes", {})], "")])
def test_a_tailnet_name_needs_no_selector_unless_endpoints_lead_elsewhere(declare, others, hosts):
    manifests = with_service(ON_TAILNET, type="LoadBalancer", loadBalancerClass="tailscale", selector={})
    assert list_hosts(declare(notes=[*manifests, *others])) == {"notes": hosts}


def test_an_ingress_controller_has_its_own_name_on_a_tailnet(declare):
    workload, service = program("web/ingress-nginx-controller", "ingress-nginx/controller:1")
    service["metadata"]["annotations"] = ON_TAILNET
    notes = program("web/notes", "notes:1", host="b")
    notes[-1]["spec"]["ingressClassName"] = "nginx"
    assert list_hosts(declare(nginx=[workload, service], notes=notes)) == {"nginx": "a", "notes": "b"}


def test_an_address_left_to_dhcp_tells_no_zone(declare):
    (notes,) = declare(notes=with_service({}, type="LoadBalancer", loadBalancerIP="0.0.0.0"))
    assert notes.zone == "unknown"


@pytest.mark.parametrize("name", ["authentik", "oauth2-proxy"])
def test_a_sign_in_proxy_does_not_get_the_hosts_that_it_guards(declare, name):
    notes = [*program("web/notes", "notes:1", host="a"), route("web/callback", a=name)]
    known = declare(notes=notes, **{name: program(f"web/{name}", f"{name}:1", host="id")})
    assert list_hosts(known) == {"notes": "a", name: "id"}
    assert [len(each.ways) for each in known if each.name == name] == [2]


def test_authentik_keeps_its_host_if_another_application_serves_a_path_there(declare):
    finger = [*program("web/finger", "nginx:1"), route("web/finger", id="finger")]
    known = declare(finger=finger, authentik=program("web/authentik", "authentik:1", host="id"))
    assert list_hosts(known) == {"finger": "id", "authentik": "id"}


def test_a_service_with_a_host_is_stated_by_its_name(declare):
    (notes,) = declare(notes=with_service(BY_DNS, type="LoadBalancer"))
    assert [name_exactly(way) for way in notes.ways] == [["service/web/notes"]]


@pytest.mark.parametrize(
    ("chart", "values", "hosts"),
    [
        ("notes", {"service": {"type": "LoadBalancer", "annotations": BY_DNS}}, "a b"),
        ("notes", {"service": {"annotations": BY_DNS | ON_TAILNET}}, "a"),
        ("notes", {"api": {"host": HOST, "ingress": {"enabled": True}}}, "a"),
        ("notes", {"api": {"host": "0.0.0.0", "ingress": {"enabled": True}}}, ""),
        ("notes", {"database": {"host": HOST}, "ingress": {"enabled": True}}, ""),
        ("notes", {"hostname": HOST}, ""),
        ("notes", {"ingress": {"enabled": True, "url": HOST}}, "a"),
        ("notes", {"ingress": {"enabled": True, "url": f"https://{HOST}/notes"}}, "a"),
        ("notes", {"ingress": {"enabled": True, "url": f"{HOST}:8443/notes"}}, "a"),
        ("notes", {"ingress": {"enabled": True, "url": "http://localhost:8080"}}, ""),
        ("notes", {"ingress": {"enabled": True, "url": "http://notes.web.svc"}}, ""),
        ("notes", {"ingress": {"enabled": False, "url": HOST}}, ""),
        ("notes", {"ingress": {"enabled": True, "auth": {"url": f"https://{HOST}"}}}, ""),
        ("notes", {"web": {"httpRoute": {"enabled": True, "host": HOST, "gatewayName": "b"}}}, "a"),
        ("notes", {"web": {"httpRoute": {"hostnames": [HOST], "gateway": {"name": "b"}}}}, "a"),
        ("notes", {"ingress": {"enabled": True, "httpRoute": ROUTE}}, "a"),
        ("notes", {"ingress": {"httpRoute": ROUTE | {"enabled": False}}}, ""),
        ("notes", {"httpRoute": {"enabled": True, "backend": {"host": HOST}}}, ""),
        ("gitlab", {"global": {"hosts": {"domain": "example.org"}, "ingress": {"class": "b"}}}, "gitlab"),
        ("gitlab", {"global": {"hosts": {"domain": "example.org"}, "ingress": {"class": "b", "enabled": False}}}, ""),
        ("gitlab", {"global": {"hosts": {"domain": {"a": "b"}}, "ingress": {"class": "b"}}}, ""),
        ("argo-cd", {"global": {"domain": "b.example"}, "server": {"route": {"enabled": True, "hostname": HOST}}}, "a"),
        ("notes", {"externalUrl": f"https://{HOST}", "httpRoute": {"parentRefs": [{"name": "b"}]}}, "a"),
        ("notes", {"externalUrl": f"https://{HOST}", "metricsIngress": {"enabled": True}}, ""),
        ("notes", {"ingress": {"hosts": [{"host": HOST, "enabled": False}]}}, ""),
        ("notes", {"ingress": {"hosts": {HOST: "/notes"}}}, ""),
        ("notes", {"ingress": {"hosts": f"{HOST},b.example"}}, ""),
        ("rancher", {"hostname": HOST}, "a"),
        ("rancher", {"hostname": HOST, "ingress": {"enabled": False}}, ""),
        ("harbor", {"expose": {"ingress": {"hosts": {"core": HOST}}}}, "a"),
        ("harbor", {"expose": {"type": "route", "route": {"hosts": [HOST], "parentRefs": [{"name": "b"}]}}}, "a"),
        ("shop", {"expose": {"type": "Ingress", "ingress": {"enabled": True, "hosts": [HOST]}}}, "a"),
        ("shop", {"expose": {"enabled": False, "ingress": {"enabled": True, "hosts": [HOST]}}}, ""),
        ("harbor", {"expose": {"type": "clusterIP", "ingress": {"hosts": {"core": HOST}}}}, ""),
    ],
)
def test_hosts_in_values(declare, chart, values, hosts):
    source = of_chart(chart, more=f", helm: {{valuesObject: {json.dumps(values)}}}")
    assert list_hosts(declare(notes=source)) == {"notes": hosts}


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("HTTPScaledObject", {"hosts": [HOST], "scaleTargetRef": {"service": "notes"}}),
        ("InterceptorRoute", {"rules": [{"hosts": [HOST]}], "target": {"service": "notes"}}),
    ],
)
def test_a_host_belongs_to_what_is_behind_the_interceptor_of_keda(declare, kind, spec):
    scaled = [thing("http.keda.sh/v1alpha1", kind, "web/notes", spec), route("web/notes", a="keda-interceptor-proxy")]
    known = declare(
        notes=[*program("web/notes", "notes:1"), *scaled], keda=program("web/keda-interceptor-proxy", "k:1")
    )
    assert list_hosts(known) == {"notes": "a", "keda": ""}


@pytest.mark.parametrize(
    "manifest",
    [
        thing("projectcontour.io/v1", "HTTPProxy", "web/door", PROXY),
        thing("serving.knative.dev/v1beta1", "DomainMapping", f"web/{HOST}", {"ref": {"name": "notes"}}),
        thing("k8s.nginx.org/v1", "VirtualServer", "web/door", {"host": HOST, "upstreams": [{"service": "notes"}]}),
        thing(
            "k8s.nginx.org/v1", "VirtualServer", "edge/door", {"host": HOST, "upstreams": [{"service": "web/notes"}]}
        ),
        thing(
            "apisix.apache.org/v2",
            "ApisixRoute",
            "web/door",
            {"http": [{"match": {"hosts": [HOST]}, "backends": [{"serviceName": "notes"}]}]},
        ),
        thing("networking.cfargotunnel.com/v1alpha1", "TunnelBinding", "web/door", {})
        | {"subjects": [{"name": "notes", "spec": {"fqdn": HOST}}]},
    ],
    ids=lambda manifest: manifest["kind"],
)
def test_other_kinds_of_routes_give_a_host_but_no_exposure(declare, manifest):
    known = declare(notes=program("web/notes", "notes:1"), wiki=[*program("web/wiki", "wiki:1"), manifest])
    assert list_hosts(known) == {"notes": "a", "wiki": ""}
    assert known[0].zone == "unknown"
    if manifest["kind"] not in {kind.name for kind in KINDS}:  # else its proxy is known, and is suggested instead
        assert known[0].exposure.setting == f'exposure: {{unknown: ["{HOST}"]}}'


def test_the_owner_states_who_reaches_another_kind_of_route(declare):
    proxy = thing("projectcontour.io/v1", "HTTPProxy", "web/door", PROXY)
    (notes,) = declare(StatedExposure((HOST,)), notes=[*program("web/notes", "notes:1"), proxy])
    assert [(way.zone, way.is_stated) for way in notes.ways] == [("internet", True)]


def test_a_root_that_only_includes_other_namespaces_gives_no_host(declare):
    spec = {"virtualhost": {"fqdn": HOST}, "includes": [{"name": "blog", "namespace": "blog"}]}
    root = thing("projectcontour.io/v1", "HTTPProxy", "web/root", spec)
    assert list_hosts(declare(notes=[*program("web/notes", "notes:1"), root])) == {"notes": ""}


def test_an_apisix_route_out_of_the_cluster_gives_no_host(declare):
    spec = {"http": [{"match": {"hosts": [HOST]}, "upstreams": [{"name": "nas"}]}]}
    outward = thing("apisix.apache.org/v2", "ApisixRoute", "web/door", spec)
    assert list_hosts(declare(notes=[*program("web/notes", "notes:1"), outward])) == {"notes": ""}


@pytest.mark.parametrize(
    ("chart", "values", "service", "owner"),
    [
        ("notes", "{}", "web/notes", "main"),
        ("notes", "{}", "other/notes", "routes"),
        ("notes", "{}", "web/notes-old", "routes"),
        ("notes", "{fullnameOverride: a}", "web/notes", "routes"),
        ("redis", "{}", "web/redis", "routes"),
        ("app-template", "{}", "web/app-template", "routes"),
        ("longhorn", "{}", "web/longhorn-frontend", "main"),
        ("aistor-objectstore", "{objectStore: {name: files}}", "web/minio", "main"),
        ("aistor-objectstore", "{objectStore: {name: files}}", "web/files-console", "main"),
        ("aistor-objectstore", "{objectStore: {name: files}}", "web/other-console", "routes"),
        ("kiali-operator", "{cr: {create: true, namespace: mesh}}", "mesh/kiali", "main"),
        ("kiali-operator", "{cr: {create: true, namespace: mesh}}", "web/kiali", "routes"),
        ("kiali-operator", "{cr: {namespace: mesh}}", "mesh/kiali", "routes"),
    ],
)
def test_a_route_leads_to_a_service_that_is_not_named_after_its_release(declare, chart, values, service, owner):
    namespace, name = service.split("/")
    source = of_chart(chart, more=f", helm: {{valuesObject: {values}}}")
    known = declare(main=source, routes=[route(f"{namespace}/routes", a=name)])
    assert list_hosts(known) == {"main": "", "routes": ""} | {owner: "a"}


@pytest.mark.parametrize(("second", "owner"), [("notes", "notes"), ("spare", "routes")])
def test_a_chart_s_name_only_counts_if_nothing_else_may_have_the_service(declare, second, owner):
    known = declare(main=of_chart("notes"), routes=[route("web/routes", a="notes")], **{second: of_chart("notes")})
    assert [name for name, hosts in list_hosts(known).items() if hosts] == [owner]


@pytest.mark.parametrize(
    ("service", "proxies", "owners"),
    [("api@internal", ["edge"], ["edge"]), ("noop@internal", ["edge"], []), ("api@internal", ["edge", "inner"], [])],
)
def test_the_dashboard_belongs_to_the_only_traefik_in_git_and_in_a_cluster(declare, service, proxies, owners):
    rules = [{"match": f"Host(`{HOST}`)", "services": [{"kind": "TraefikService", "name": service}]}]
    dashboard = thing("traefik.io/v1alpha1", "IngressRoute", "web/dashboard", {"routes": rules})
    units = {name: program(f"{name}/{name}", "traefik:v3.1") for name in proxies}
    in_git = declare(routes=[dashboard], **units)
    in_cluster = applications(read_objects([dashboard, *(manifest for unit in units.values() for manifest in unit)]))
    for known in (in_git, in_cluster):
        assert [each.namespace for each in known if each.routes and each.namespace in proxies] == owners


@pytest.mark.parametrize(
    ("services", "hosts"),
    [
        ([{"name": "search"}], {"notes": "", "search": "a"}),
        ([{"identifier": "app"}, {"name": "search"}], {"notes": "a", "search": "a"}),
        ([{"name": "notes-app"}, {"name": "search"}], {"notes": "a", "search": "a"}),
        ([{"name": "app"}], {"notes": "a", "search": ""}),
        ([{"name": "unknown"}], {"notes": "a", "search": ""}),
    ],
)
def test_a_path_in_values_leads_to_the_service_that_it_names(declare, services, hosts):
    paths = [{"path": f"/{position}", "service": service} for position, service in enumerate(services)]
    values = {"service": {"app": {}}, "ingress": {"main": {"hosts": [{"host": HOST, "paths": paths}]}}}
    source = of_chart("app-template", more=f", helm: {{valuesObject: {json.dumps(values)}}}")
    assert list_hosts(declare(notes=source, search=of_chart("search"), app=of_chart("app"))) == hosts | {"app": ""}


@pytest.mark.parametrize(("service_type", "hosts"), [("LoadBalancer", "a b"), ("ClusterIP", "")])
def test_an_operator_s_template_for_a_service_gives_its_hosts(declare, service_type, hosts):
    template = {"metadata": {"annotations": BY_DNS}, "spec": {"type": service_type}}
    spec = {"image": "broker:1", "listenersServiceTemplate": template}
    (broker,) = declare(broker=[thing("example.org/v1", "Broker", "web/broker", spec)])
    assert list_hosts([broker]) == {"broker": hosts}
    assert [way.entrance for way in broker.ways] == (["web/broker-listeners"] if hosts else [])
