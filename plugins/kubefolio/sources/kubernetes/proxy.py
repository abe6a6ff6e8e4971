"""Choose the proxy for an API server as kubectl does."""

from typing import Any

from kubefolio.sources.forward_proxy import find_proxy
from kubefolio.sources.kubernetes.kubeconfig import KubeconfigError


def set_proxy(configuration: Any, proxy_url: str) -> None:  # noqa: ANN401  # the client has no types
    """Give the client's configuration the kubeconfig's `proxy-url`, else the proxy that the environment names."""
    try:
        proxy = find_proxy(configuration.host, proxy_url)
    except ValueError as error:
        raise KubeconfigError(str(error)) from error
    configuration.no_proxy = ""  # it doesn't apply to proxy-url
    configuration.proxy = proxy and proxy.url
    configuration.proxy_headers = proxy and proxy.headers
