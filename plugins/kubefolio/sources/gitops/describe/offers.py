"""Find the Services that an application offers."""

import re
from collections.abc import Iterator

from kubefolio.facts.dependencies import Offer
from kubefolio.facts.kinship import GENERAL_CHARTS, is_store
from kubefolio.facts.network import Route
from kubefolio.facts.values import dotted, mapping, string, strings
from kubefolio.integrations import KINDS
from kubefolio.sources.gitops.describe.classes import list_with_embedded
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.describe.other_routes import ROUTES_IN_GIT
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, UnrenderedChart
from kubefolio.sources.gitops.render.known_charts import as_release, find_chart
from kubefolio.sources.gitops.render.operated import describes_program, find_operator

POSTGRES = "postgresql.cnpg.io"
REFLECTOR = "reflector.v1.k8s.emberstack.com"
_ROUTES = {*ROUTES_IN_GIT, *((group, kind.name) for kind in KINDS if kind.fact is Route for group in kind.groups)}
"""Group and kind of every route that an integration reads."""
_NO_CLIENT = re.compile(
    r"k8s\.io|istio|cilium|calico|traefik|nginx|cert-manager|fluxcd|kyverno|gatekeeper|apiextensions"
    r"|Probe|Scrape|Monitor|Check|Canary|Test|Chaos|Rule|Dashboard|Polic|Firewall|Route|Ingress|Gateway"
    r"|Certificate|DNS|Dns|Record|Secret|Realm|Definition|Application|Binding"
    r"|Mapping|Upstream|Tunnel|(Endpoint|Resource|Client)$"
)
"""Matches groups and kinds whose addresses are probed, allowed or routed to, like Probe, and so are no dependency."""
_SERVER_KIND = re.compile(
    r"(Cluster|Server|Service|Instance|Installation|Single|Agent|Alertmanager|EventSource|VMAlert|VMAuth)$"
)
_SERVER_KEYS = frozenset({"replicas", "replicaCount", "resources"})


def list_offers(build: RenderedFolder, place: ReleaseName) -> Iterator[Offer]:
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
    known = find_chart(chart.name)
    names = {chart.full_name, chart.release or chart.name.replace("-", "")}
    for section, service in known.services.items():
        if dotted(chart.values, f"{section}.enabled") is not False:
            names.add(service)
    if known.resource_name_at:
        names.update(strings([dotted(chart.values, known.resource_name_at)]))
    for name in sorted(names):
        yield Offer(namespace, name, is_prefix=True)
    yield from known.list_offers(as_release(chart, namespace))
    is_renamed = any(chart.values.get(key) for key in ("nameOverride", "fullnameOverride"))
    if not (is_renamed or chart.name in GENERAL_CHARTS or is_store(chart.name)):  # any chart may bring a `redis`
        yield Offer(namespace, chart.name, is_last_resort=True)


def _may_have_service(obj: Obj) -> bool:
    """Return whether an operator seems to run a server for a custom resource."""
    is_like_server = bool(_SERVER_KIND.search(obj.kind) or obj.spec.keys() & _SERVER_KEYS)
    return describes_program(obj) or (is_plain_custom(obj) and is_like_server)


def is_plain_custom(obj: Obj) -> bool:
    """Return whether an object is a custom resource that isn't for GitOps, routing, policies or monitoring."""
    is_route = (obj.group, obj.kind) in _ROUTES
    is_custom = "." in obj.group and not obj.is_delivery
    return is_custom and not is_route and not _NO_CLIENT.search(f"{obj.group}/{obj.kind}")
