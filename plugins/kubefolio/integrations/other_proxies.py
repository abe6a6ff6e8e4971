"""Proxies that are configured by their own settings and not by routes, such as oauth2-proxy."""

from collections.abc import Iterator

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.image import is_image_of
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.shared.backends import index_pod_selectors, index_services
from kubefolio.integrations.shared.entrances import Upstream
from kubefolio.integrations.shared.proxies import SIGN_IN_PROXY

_SIGN_IN_IMAGES = ("oauth2-proxy/oauth2-proxy", "goauthentik/proxy")
_SINGLE_PURPOSE_IMAGES = ("oauth2-proxy/oauth2-proxy", "techarohq/anubis")
"""Apart from an identity provider and a store, their settings only name upstreams."""
_IMAGES = (
    *_SIGN_IN_IMAGES,
    *("caddy", "haproxy", "nginx", "nginxinc/nginx-unprivileged", "envoyproxy/envoy"),
    *("ingress-nginx/controller", "pomerium/pomerium", "techarohq/anubis"),
)
_SESSION_STORE_PORTS = frozenset({6379, 26379})
_SESSION_STORE_WORDS = frozenset({"redis", "valkey"})


def list_upstreams(facts: FactSet) -> Iterator[Upstream]:
    """Yield the Services that each proxy's arguments and variables name, except its identity provider and stores."""
    for proxy, workload in _list_proxies(facts):
        if not _runs_only(workload, _IMAGES) or isinstance(workload.connections, Missing):
            continue
        issuers = {(used.namespace, used.name) for used in workload.connections if used.rule == "issuer"}
        for used in workload.connections:
            service = Backend(used.namespace, used.name)
            is_own_server = list_sign_in_services(facts) >= {proxy, service}  # as an outpost names authentik
            is_issuer = is_own_server or (used.namespace, used.name) in issuers
            is_helper = used.store or is_issuer or _keeps_sessions(facts, service)
            if used.rule == "address" and service != proxy and not is_helper:
                yield Upstream(proxy, service, is_certain=_runs_only(workload, _SINGLE_PURPOSE_IMAGES))


def _keeps_sessions(facts: FactSet, name: Backend) -> bool:
    service = index_services(facts).get(name)
    if service and service.ports:
        return any(port.port in _SESSION_STORE_PORTS for port in service.ports)
    return not _SESSION_STORE_WORDS.isdisjoint(name.service.split("-"))


@once
def list_sign_in_services(facts: FactSet) -> frozenset[Backend]:
    """Return the Services of the proxies that sign users in for other workloads."""
    named = {service for service in index_services(facts) if SIGN_IN_PROXY.search(service.service)}
    for proxy, workload in _list_proxies(facts):
        if _runs_only(workload, _SIGN_IN_IMAGES):
            named.add(proxy)
        elif not _runs_only(workload, _IMAGES):  # a sidecar guards its own pod
            named.discard(proxy)
    return frozenset(named)


@once
def _list_proxies(facts: FactSet) -> list[tuple[Backend, Workload]]:
    """Return each workload that has a proxy among its containers, with each of its Services."""
    workloads = [
        workload
        for workload in seen(facts.deployments, facts.daemon_sets, facts.stateful_sets)
        if workload.desired and any(is_image_of(container.image, *_IMAGES) for container in workload.containers)
    ]
    if not workloads:
        return []
    selecting = index_pod_selectors(seen(facts.services))
    return [
        (Backend(service.namespace, service.name), workload)
        for workload in workloads
        for service in selecting.find(workload.labels, workload.namespace)
    ]


def _runs_only(workload: Workload, repositories: tuple[str, ...]) -> bool:
    """Return whether a workload has only these images and exporters. Otherwise, its settings may be its program's."""
    images = (container.image for container in workload.containers)
    return all(is_image_of(image, *repositories) or "exporter" in image for image in images)
