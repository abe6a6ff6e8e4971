"""Proxies that are configured by their own settings and not by routes, such as oauth2-proxy."""

from collections.abc import Iterator, Sequence

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.dependencies import Mention
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.image import is_image_of
from kubefolio.facts.merge import seen
from kubefolio.facts.proxies import WithoutUpstreams, WithUpstreams
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.shared.arguments import Program, list_flags, read_variables
from kubefolio.integrations.shared.backends import index_pod_selectors, index_services
from kubefolio.integrations.shared.entrances import Upstream
from kubefolio.integrations.shared.mentions import list_services_meant, list_url_hosts
from kubefolio.integrations.shared.proxies import SIGN_IN_PROXY

_SIGN_IN_IMAGES = ("oauth2-proxy/oauth2-proxy", "goauthentik/proxy")
_UPSTREAM_SETTINGS = {
    "oauth2-proxy/oauth2-proxy": ("upstream", "OAUTH2_PROXY_UPSTREAMS"),
    "techarohq/anubis": ("target", "TARGET"),
}
"""The flag and the variable in which each image takes its upstreams."""
_IMAGES = (
    *_SIGN_IN_IMAGES,
    *("caddy", "haproxy", "nginx", "nginxinc/nginx-unprivileged", "envoyproxy/envoy"),
    *("ingress-nginx/controller", "pomerium/pomerium", "techarohq/anubis"),
)
_SESSION_STORE_PORTS = frozenset({6379, 26379})
_SESSION_STORE_WORDS = frozenset({"redis", "valkey"})
_STREAM_FLAGS = frozenset({"tcp-services-configmap", "udp-services-configmap"})
_OWN_ANSWERS = ("static://", "file://")


def read_upstreams(containers: Sequence[Program]) -> WithUpstreams | WithoutUpstreams | None:
    """Return what the settings of a pod that runs only a proxy show of its upstreams; None if they show nothing."""
    programs = [container for container in containers if "exporter" not in container.image]
    if len(programs) != 1:
        return None
    program = programs[0]
    if is_image_of(program.image, "ingress-nginx/controller"):
        flags = dict(list_flags(program))
        return WithoutUpstreams() if flags and _STREAM_FLAGS.isdisjoint(flags) else None
    for image, (flag, variable) in _UPSTREAM_SETTINGS.items():
        if is_image_of(program.image, image):
            return _read_setting(program, flag, variable)
    return None


def _read_setting(container: Program, flag: str, variable: str) -> WithUpstreams | WithoutUpstreams | None:
    """Return the upstreams in a flag, or else in a variable. Both win over a file, except oauth2-proxy's alpha one."""
    flags = list(list_flags(container))
    if "alpha-config" in dict(flags):
        return None
    from_flags = ",".join(value for name, value in flags if name == flag)
    upstreams = (from_flags or read_variables(container).get(variable, "")).split(",")
    others = [upstream for upstream in upstreams if not upstream.startswith(_OWN_ANSWERS)]
    if not others:
        return WithoutUpstreams()
    hosts = list_url_hosts(" ".join(others))
    return WithUpstreams(tuple(map(Untrusted, hosts))) if hosts else None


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
        if _runs_only(workload, _SIGN_IN_IMAGES) and proxy in list_without_upstreams(facts):  # a mere login page
            continue
        certain = _list_certain_upstreams(workload)
        issuers = {(used.namespace, used.name) for used in workload.connections if used.rule == "issuer"}
        for used in workload.connections:
            service = Backend(used.namespace, used.name)
            is_own_server = list_sign_in_services(facts) >= {proxy, service}  # as an outpost names authentik
            is_issuer = is_own_server or (used.namespace, used.name) in issuers
            is_helper = used.store or is_issuer or _keeps_sessions(facts, service)
            is_certain = service in certain
            if used.rule == "address" and service != proxy and (is_certain or not is_helper):
                yield Upstream(proxy, service, is_certain)


def _list_certain_upstreams(workload: Workload) -> set[Backend]:
    """Return the Services that a proxy's setting for upstreams may mean. It names others too, as for its traces."""
    hosts = workload.proxy.hosts if isinstance(workload.proxy, WithUpstreams) else ()
    mentions = (Mention("address", workload.namespace, host) for host in hosts)
    places = (place for mention in mentions for place in list_services_meant(mention))
    return {Backend(Untrusted(namespace), Untrusted(name)) for namespace, name in places}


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
