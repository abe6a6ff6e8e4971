"""Proxies that are configured by their own settings and not by routes, such as oauth2-proxy."""

from collections.abc import Iterator, Sequence

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.image import is_image_of
from kubefolio.facts.merge import seen
from kubefolio.facts.proxies import WithoutUpstreams
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.shared.arguments import Program, list_flags, read_variables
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
_STREAM_FLAGS = frozenset({"tcp-services-configmap", "udp-services-configmap"})
_OWN_ANSWERS = ("static://", "file://")


def lacks_upstreams(containers: Sequence[Program]) -> bool:
    """Return whether a pod runs only a proxy, and its arguments show that no file can name an upstream."""
    programs = [container for container in containers if "exporter" not in container.image]
    if len(programs) != 1:
        return False
    if is_image_of(programs[0].image, "ingress-nginx/controller"):
        flags = dict(list_flags(programs[0]))
        return bool(flags) and _STREAM_FLAGS.isdisjoint(flags)
    return is_image_of(programs[0].image, "oauth2-proxy/oauth2-proxy") and _is_login_page(programs[0])


def _is_login_page(container: Program) -> bool:
    """Return whether oauth2-proxy answers every request itself. Flags and variables win over its file."""
    from_flags = ",".join(value for name, value in list_flags(container) if name == "upstream")
    upstreams = from_flags or read_variables(container).get("OAUTH2_PROXY_UPSTREAMS", "")
    return all(upstream.startswith(_OWN_ANSWERS) for upstream in upstreams.split(","))


@once
def list_without_upstreams(facts: FactSet) -> frozenset[Backend]:
    """Return the Services that only lead to proxies which are known to have no upstreams in a file."""
    proxies = _list_proxies(facts)
    others = {proxy for proxy, workload in proxies if not isinstance(workload.proxy, WithoutUpstreams)}
    return frozenset(proxy for proxy, _ in proxies if proxy not in others)


def list_upstreams(facts: FactSet) -> Iterator[Upstream]:
    """Yield the Services that each proxy's arguments and variables name, except its identity provider and stores."""
    for proxy, workload in _list_proxies(facts):
        if not _runs_only(workload, _IMAGES) or isinstance(workload.connections, Missing):
            continue
        is_certain = _runs_only(workload, _SINGLE_PURPOSE_IMAGES)
        if is_certain and proxy in list_without_upstreams(facts):
            continue
        issuers = {(used.namespace, used.name) for used in workload.connections if used.rule == "issuer"}
        for used in workload.connections:
            service = Backend(used.namespace, used.name)
            is_own_server = list_sign_in_services(facts) >= {proxy, service}  # as an outpost names authentik
            is_issuer = is_own_server or (used.namespace, used.name) in issuers
            is_helper = used.store or is_issuer or _keeps_sessions(facts, service)
            if used.rule == "address" and service != proxy and not is_helper:
                yield Upstream(proxy, service, is_certain)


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
