"""The healthy scenario: a few objects of every kind."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import msgspec

from kubefolio.facts import routing
from kubefolio.facts.base import Reading
from kubefolio.facts.cluster import Namespace, NodeUsage, PodUsage, ServerVersion
from kubefolio.facts.delivery import ApplicationSet, AppProject, Deployed, FluxSource
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point, Query, QueryResult, Series
from kubefolio.facts.network import (
    Backend,
    Gateway,
    GatewayListener,
    IngressClass,
    IstioGateway,
    ListenerSet,
    NetworkPolicy,
    Route,
    Service,
)
from kubefolio.facts.network import ServicePort as Port
from kubefolio.facts.repository import (
    ApplicationHistory,
    Chart,
    Commit,
    CommitHistory,
    DeclaredApplication,
    DeclaredApplicationSet,
    DeclaredDocument,
    DeclaredSource,
    DocumentProblem,
    Repository,
    WaveStep,
)
from kubefolio.facts.storage import StorageClass, Volume
from kubefolio.facts.uptime import DAY_MIN, HostUptime, Span, Uptime, minute_of
from kubefolio.facts.workloads import Autoscaler, DisruptionBudget, Quota, Tracking
from kubefolio.integrations import KINDS
from kubefolio.measures import QUERIES
from tests.scenarios.healthy_platform import platform
from tests.scenarios.moments import NOW
from tests.scenarios.objects import U, application, claim, crd, found, managed, missing, node, owned_job, pod, workload

GIB = 1024**3
COMMIT = U("0123456789abcdef0123456789abcdef01234567")
WEB_OBJECTS = (
    managed("Deployment", "web", "web", "apps"),
    managed("Service", "web", "web"),
    managed("PersistentVolumeClaim", "web", "data"),
)


Fields = dict[str, Reading[Any]]


def build_healthy() -> FactSet:
    """Return the facts of a small cluster from all three sources."""
    parts = (_cluster(), _running(), _network(), _storage(), platform(), _delivery(), _repository(), _metrics())
    fields = {kind.field: missing(f"the cluster does not serve {kind.resource}", "absent") for kind in KINDS}
    for part in parts:
        fields |= part
    return msgspec.structs.replace(FactSet(), **fields)


def _cluster() -> Fields:
    return {
        "version": found(ServerVersion(U("v1.34.6")), locator="/version"),
        "nodes": found(*(node(f"node-{i}", "control-plane") for i in (1, 2, 3))),
        "namespaces": found(Namespace(U("web"), U("Active"), U("restricted"), U("ambient"), U(""))),
        "custom_resource_definitions": found(crd("applications", "argoproj.io")),
        "node_usage": found(*(NodeUsage(U(f"node-{i}"), 1.5, 8 * GIB) for i in (1, 2, 3))),
        "pod_usage": found(PodUsage(U("web"), U("web-1"), 0.1, GIB)),
    }


def _running() -> Fields:
    flux = Tracking(flux_helm_release=U("db/db"))
    return {
        "pods": found(
            pod("etcd-node-1", "kube-system", component=U("etcd")),
            pod("web-1", images=((U("nginx:1.29"), U("sha256:00")),), restarts=2),
            pod("web-2", node=U("node-2"), phase=U("Pending"), ready=False),
            pod("backup-1", node=U("node-3"), phase=U("Succeeded"), ready=False),
        ),
        "deployments": found(
            workload("Deployment", "web", "web", "docker.io/grafana/grafana:12.1.0", desired=2, ready=2)
        ),
        "stateful_sets": found(workload("StatefulSet", "db", "db", "qdrant/qdrant:v1.15", tracking=flux)),
        "daemon_sets": found(workload("DaemonSet", "kube-system", "cilium", "quay.io/cilium/cilium:v1.18.2")),
        "jobs": found(owned_job("backup-1", "backup")),
        "rollouts": found(),
        "cron_jobs": found(workload("CronJob", "web", "backup", desired=0, ready=0, schedule=U("0 3 * * *"))),
        "autoscalers": found(Autoscaler(U("web"), U("web"))),
        "disruption_budgets": found(DisruptionBudget(U("web"), U("web"), ((U("app"), U("web")),))),
        "quotas": found(Quota(U("web"), U("web"), ((U("pods"), U("10")),))),
    }


def _route(kind: str, name: str, *hosts: str) -> Route:
    to = (Backend(U("web"), U("web")),)
    return Route(U("web"), U(name), U(kind), tuple(U(host) for host in hosts), (U("web/edge"),), to, tls=True)


def _network() -> Fields:
    return {
        "services": found(Service(U("web"), U("web"), U("ClusterIP"), (), (Port(U("http"), 80, U("TCP")),))),
        "ingresses": found(_route("Ingress", "old", "web.example")),
        "http_routes": found(_route("HTTPRoute", "web", "web.example", "www.example")),
        "grpc_routes": found(),
        "tcp_routes": found(),
        "udp_routes": found(),
        "ingress_routes_udp": found(),
        "virtual_services": found(),
        "istio_gateways": found(IstioGateway(U("web"), U("mesh"), ((U("istio"), U("ingress")),), (), ())),
        "listener_sets": found(ListenerSet(U("web"), U("extra"), U("web/edge"), (), True)),
        "experimental_listener_sets": found(),
        "traefik_services": found(routing.TraefikService(U("web"), U("canary"), (Backend(U("web"), U("web")),))),
        "middlewares": found(routing.Middleware(U("web"), U("auth"), "Password", "any", ())),
        "tcp_middlewares": found(routing.Middleware(U("web"), U("lan"), "", "private", ())),
        "ingress_classes": found(IngressClass(U("nginx"), U("k8s.io/ingress-nginx"))),
        "security_policies": found(routing.SecurityPolicy(U("web"), U("auth"), (), (), "OIDC", "any", False, False)),
        "dns_endpoints": found(routing.DnsEndpoint(U("web"), U("dns"), ())),
        "target_group_bindings": found(routing.TargetGroupBinding(U("web"), U("web"), U("web"), True)),
        "eks_target_group_bindings": found(),
        "gateways": found(
            Gateway(U("web"), U("edge"), (GatewayListener(U("https"), U("HTTPS"), 443, U("*.example")),))
        ),
        "network_policies": found(
            NetworkPolicy(U("web"), U("deny"), (), (U("Ingress"),), False, False),
        ),
    }


def _storage() -> Fields:
    return {
        "storage_classes": found(StorageClass(U("longhorn"), U("driver.longhorn.io"), True, U("Delete"), True)),
        "volume_claims": found(claim("web", "data"), claim("db", "data")),
        "volumes": found(Volume(U("pvc-data"), 10 * GIB, U("driver.longhorn.io"))),
    }


def _delivery() -> Fields:
    history = tuple(Deployed(U(f"{i}" * 40), NOW - timedelta(days=9 - i)) for i in range(7))
    flux = {"engine": U("flux"), "kind": U("HelmRelease"), "namespace": U("db"), "project": U("")}
    return {
        "argocd_applications": found(
            application("root", [managed("Application", "argocd", "web", "argoproj.io")]),
            application("web", WEB_OBJECTS, history=history, owner=U("apps"), sync_wave=2),
        ),
        "application_sets": found(ApplicationSet(U("argocd"), U("apps"), (U("web"),), False)),
        "projects": found(AppProject(U("argocd"), U("default"))),
        "flux_helm_repositories": found(),
        "flux_oci_repositories": found(),
        "flux_buckets": found(),
        "flux_git_repositories": found(
            FluxSource(U("db"), U("db"), U("GitRepository"), U("https://github.com/fluxcd/flux2"))
        ),
        "flux_kustomizations": found(),
        "flux_helm_releases": found(application("db", sync=U("OutOfSync"), health=U("Degraded"), **flux)),
    }


def _repository() -> Fields:
    source = DeclaredSource(
        repository=U("https://git.example/me/infra.git"), path=U("apps/web"), chart=U(""), revision=U("main"), ref=U("")
    )
    web = DeclaredApplication(
        name=U("web"),
        namespace=U("web"),
        engine="argocd",
        connections=(),
        kind="Application",
        sources=(source,),
        charts=(Chart(U("grafana"), U("9.1.0"), U("https://charts.example")),),
        file=U("bootstrap/web.yaml"),
        line=3,
    )
    commit = Commit(COMMIT, NOW - timedelta(days=1), U("Update grafana"))
    changes = ApplicationHistory(U("web"), U("web"), U("Application"), NOW, (commit,))
    values = {
        "repository": (Repository(U("https://git.example/me/infra"), U("main"), COMMIT, NOW, 12, 34),),
        "declared_applications": (web,),
        "declared_application_sets": (
            DeclaredApplicationSet(name=U("apps"), namespace=U("argocd"), children=(U("web"),)),
        ),
        "retired_applications": (),
        "application_versions": (),
        "delivery_steps": (WaveStep(U("Application/root"), 0, U("wave 2"), (U("web"),)),),
        "history": (CommitHistory((changes,)),),
        "documents": (DeclaredDocument(U("bootstrap/web.yaml"), 3, U("Application"), U(""), U("web")),),
        "document_problems": (DocumentProblem(U("apps/x.yaml"), 7, "template", U("holds a Go template")),),
    }
    return {name: found(*facts, source="gitops", locator="/") for name, facts in values.items()}


def _metrics() -> Fields:
    queries = [query for query in QUERIES if not query.id.startswith("pod.")]  # its workloads have no pods
    return {"queries": found(*map(answer, queries), source="prometheus", locator="/api/v1/query")}


def answer(query: Query) -> QueryResult:
    """Return a query result: 50 % at every hour, with a gap of three hours."""
    hours = [hour for hour in range(24) if hour not in (10, 11, 12)] if query.step_s else [23]
    points = tuple(Point(NOW - timedelta(hours=23 - hour), 0.5 + hour / 100) for hour in hours)
    if query.watches:
        return QueryResult(query.id, query.promql, (Series((), points),), 0, 0, (), uptime=_uptime())
    names = {"nodename": "node-1", "model_name": "12th Gen Intel(R) Core(TM) i5-12400"}
    names |= {"namespace": "web", "workload": "web", "workload_type": "deployment"}
    if query.id == "container.restarts":
        names |= {"type": "", "reason": "highest"}
        points = (Point(NOW, 13.0),)
    kept = [label for label in query.labels if label not in ("instance", "node")]  # those only serve to find the node
    labels = tuple((U(label), U(names.get(label, label))) for label in kept)
    return query.answered((Series(labels, points),))


def _uptime() -> Uptime:
    """Return 40 days. Three days ago, it was down for an hour, and four hours have no data."""
    now = minute_of(NOW)
    outage = now - 3 * DAY_MIN
    spans = (Span(now - 40 * DAY_MIN, outage, 1.0), Span(outage, outage + 60, 0.0), Span(outage + 300, now, 1.0))
    return Uptime(NOW, spans, hosts=(HostUptime(U("web.example"), "", spans),), ignored=(U("printer"),))
