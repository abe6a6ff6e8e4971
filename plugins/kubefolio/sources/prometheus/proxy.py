"""Reach a Service from outside its cluster, through the API server's proxy."""

import re
from contextlib import suppress
from dataclasses import replace

from urllib3 import HTTPHeaderDict

from kubefolio.sources.http import FetchError, ServerConnection
from kubefolio.sources.kubernetes import client as kubernetes_client
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus.client import PrometheusSettings, connect
from kubefolio.sources.prometheus.silence import Silence, is_unanswered, recall_silence
from kubefolio.support.errors import SourceError
from kubefolio.support.language import Message
from kubefolio.support.threads import wait_for

_SERVICE_URL = re.compile(
    r"(?P<scheme>https?)://(?P<name>[a-z0-9-]+)\.(?P<namespace>[a-z0-9-]+)\.svc(\.cluster\.local\.?)?"
    r"(:(?P<port>[0-9]+))?(?P<prefix>(/[A-Za-z0-9_:-]+)*)/?"
)
"""The prefix has no dots or escapes, so that no request leaves the proxy's path."""
_DEFAULT_PORTS = {"http": "80", "https": "443"}
_PING = "query?query=vector%281%29"


def reach(settings: PrometheusSettings, kubernetes: KubernetesSettings | None) -> ServerConnection:
    """Return a connection on which the server answers, or raise FetchError."""
    silence = find_silence(settings, kubernetes)
    if silence.of_server:
        raise silence.of_server
    try:
        return _reach_either_way(settings, kubernetes)
    except FetchError as error:
        if is_unanswered(error):
            silence.of_server = error
        raise


def find_silence(settings: PrometheusSettings, kubernetes: KubernetesSettings | None) -> Silence:
    """Return what this command has given up on at a server. A Service's URL means another server in each cluster."""
    proxy = kubernetes if kubernetes and uses_proxy(settings, kubernetes) else None
    return recall_silence((settings.url.rstrip("/"), settings.ca_file, repr(proxy)))


def _reach_either_way(settings: PrometheusSettings, kubernetes: KubernetesSettings | None) -> ServerConnection:
    direct = connect(settings)
    if kubernetes is None or not uses_proxy(settings, kubernetes):
        return _ping(direct)
    try:
        return reach_through_proxy(settings, kubernetes)
    except ProxyError:
        with suppress(FetchError):  # a VPN may lead to Services, too
            return _ping(direct)
        raise


def uses_proxy(settings: PrometheusSettings, kubernetes: KubernetesSettings) -> bool:
    """Return whether the server is first looked for behind the API server."""
    # The proxy passes no credentials on, and checks no certificate.
    is_secured = "Authorization" in connect(settings).headers or settings.ca_file
    is_service = bool(_SERVICE_URL.fullmatch(settings.url))
    return is_service and not is_secured and not kubernetes_client.is_in_cluster(kubernetes)


class ProxyError(FetchError):
    """A Service can't be reached through the API server."""


def reach_through_proxy(settings: PrometheusSettings, kubernetes: KubernetesSettings) -> ServerConnection:
    """Return a connection on which the server answers, or raise ProxyError."""
    url = _SERVICE_URL.fullmatch(settings.url)
    if url is None:
        raise ProxyError(Message("the URL isn't that of a Service"))
    service = f"{url['name']}:{url['port'] or _DEFAULT_PORTS[url['scheme']]}"
    if url["scheme"] == "https":
        service = f"https:{service}"
    try:
        api = kubernetes_client.connect(kubernetes)
        headers = HTTPHeaderDict(api.headers) | connect(settings).headers
        base = f"{api.base}/api/v1/namespaces/{url['namespace']}/services/{service}/proxy{url['prefix']}/api/v1/"
        return _ping(replace(api, base=base, headers=headers, limits=settings.limits(settings.timeout_s)))
    except SourceError as error:
        raise ProxyError(error.reason) from error
    except FetchError as error:
        reason = Message("{failure}, through the API server's proxy", failure=error.reason)
        raise ProxyError(reason, error.status) from error


def _ping(connection: ServerConnection) -> ServerConnection:
    wait_for("connecting to Prometheus", lambda: connection.get(_PING))
    return connection
