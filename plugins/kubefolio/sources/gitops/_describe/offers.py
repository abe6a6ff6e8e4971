"""Find the Services that an application offers."""

import re
from collections.abc import Iterator

from kubefolio.facts.dependencies import Offer
from kubefolio.facts.kinship import GENERAL_CHARTS, is_store
from kubefolio.sources.gitops._describe.classes import list_with_embedded
from kubefolio.sources.gitops._describe.network import Place
from kubefolio.sources.gitops._files.repository import (
    Body,
    Build,
    Obj,
    UnrenderedChart,
    dotted,
    mapping,
    string,
    strings,
)
from kubefolio.sources.gitops._render.operated import describes_program, find_operator

POSTGRES = "postgresql.cnpg.io"
REFLECTOR = "reflector.v1.k8s.emberstack.com"
_NO_CLIENT = re.compile(
    r"k8s\.io|istio|cilium|calico|traefik|nginx|cert-manager|fluxcd|kyverno|gatekeeper|apiextensions"
    r"|Probe|Scrape|Monitor|Check|Canary|Test|Chaos|Rule|Dashboard|Polic|Firewall|Route|Ingress|Gateway"
    r"|Certificate|DNS|Dns|Record|Secret|Realm|Definition|Application|Binding"
    r"|Mapping|Upstream|Tunnel|HTTPProxy|(Endpoint|Resource|Client)$"
)
"""In the groups and kinds of custom resources whose addresses are watched, allowed, routed to or meant for others."""
_SERVER_KIND = re.compile(
    r"(Cluster|Server|Service|Instance|Installation|Single|Agent|Alertmanager|EventSource|VMAlert|VMAuth)$"
)
_SERVER_KEYS = frozenset({"replicas", "replicaCount", "resources"})
_SERVICES_BY_CHART = {
    "kube-prometheus-stack": {"prometheus": "prometheus-operated", "alertmanager": "alertmanager-operated"},
    "tenant": {"tenant": "minio"},
    "aistor-objectstore": {"objectStore": "minio"},
    "kiali-server": {"deployment": "kiali"},
    "longhorn": {"longhornUI": "longhorn-frontend"},
    "rook-ceph-cluster": {"cephObjectStores": "rook-ceph-rgw", "cephClusterSpec": "rook-ceph-mgr"},
    "cilium": {"hubble": "hubble"},
    "flux-instance": {"instance": "webhook-receiver"},
    "flux2": {"webhookReceiver": "webhook-receiver"},
    "connect": {"connect": "onepassword-connect"},
    "external-secrets": {"bitwarden-sdk-server": "bitwarden-sdk-server"},
}
"""What a chart's Services begin with if it isn't the release's name, by the section of its values."""
_RESOURCE_NAMES = {"tenant": "tenant.name", "aistor-objectstore": "objectStore.name"}
"""Where a chart's values have the name of the custom resource that an operator names Services after."""


def list_offers(build: Build, place: Place) -> Iterator[Offer]:
    """Yield an application's Services, with those that operators and charts create."""
    for obj, namespace in list_with_embedded(build, place):
        if obj.kind == "Service":
            yield Offer(namespace, place.fill(obj.name))
        elif obj.group == POSTGRES and obj.kind == "Pooler":
            yield Offer(namespace, obj.name, "database", string(dotted(obj.spec, "cluster.name")) or obj.name)
        elif operated := find_operator(obj):
            inherited = mapping(dotted(obj.spec, "inheritedMetadata.annotations"))
            is_reflected = string(inherited.get(f"{REFLECTOR}/reflection-auto-enabled")) == "true"
            for service in operated.services:
                yield Offer(namespace, service.format(obj.name), operated.store, obj.name, is_reflected=is_reflected)
        elif _may_have_service(obj):
            yield Offer(namespace, obj.name, is_prefix=True, kind=obj.kind)
    for chart in build.unrendered:
        yield from _list_chart_offers(chart, place.of_chart(chart).namespace)


def _list_chart_offers(chart: UnrenderedChart, namespace: str) -> Iterator[Offer]:
    names = {chart.full_name, chart.release or chart.name.replace("-", "")}
    for section, service in _SERVICES_BY_CHART.get(chart.name, {}).items():
        if dotted(chart.values, f"{section}.enabled") is not False:
            names.add(service)
    if path := _RESOURCE_NAMES.get(chart.name):
        names.update(strings([dotted(chart.values, path)]))
    for name in sorted(names):
        yield Offer(namespace, name, is_prefix=True)
    if chart.name == "kiali-operator" and dotted(chart.values, "cr.create") is True:
        yield _describe_kiali(chart.values, namespace)
    is_renamed = any(chart.values.get(key) for key in ("nameOverride", "fullnameOverride"))
    if not (is_renamed or chart.name in GENERAL_CHARTS or is_store(chart.name)):  # any chart may bring a `redis`
        yield Offer(namespace, chart.name, is_last_resort=True)


def _describe_kiali(values: Body, namespace: str) -> Offer:
    """Return the Service of the Kiali that its operator's chart asks for, which may be in another namespace."""
    deployment = mapping(dotted(values, "cr.spec.deployment"))
    home = deployment.get("namespace") or values.get("watchNamespace") or dotted(values, "cr.namespace")
    return Offer(string(home) or namespace, string(deployment.get("instance_name")) or "kiali")


def _may_have_service(obj: Obj) -> bool:
    """Return whether an operator seems to run a server for a custom resource."""
    is_like_server = bool(_SERVER_KIND.search(obj.kind) or obj.spec.keys() & _SERVER_KEYS)
    return describes_program(obj) or (is_plain_custom(obj) and is_like_server)


def is_plain_custom(obj: Obj) -> bool:
    """Return whether an object is a custom resource that doesn't deliver, route, allow or probe."""
    return "." in obj.group and not obj.is_delivery and not _NO_CLIENT.search(f"{obj.group}/{obj.kind}")
