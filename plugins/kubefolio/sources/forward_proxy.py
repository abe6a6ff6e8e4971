"""Choose the proxy for a server from `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, as kubectl does."""

import os
from ipaddress import ip_address, ip_network
from typing import Any
from urllib.parse import SplitResult, unquote, urlsplit

import urllib3

from kubefolio.support.errors import SettingsError
from kubefolio.support.frozen import frozen


@frozen
class Proxy:
    """A proxy, as urllib3 takes it."""

    url: str
    headers: dict[str, str] | None = None


def find_proxy(server: str, address: str = "") -> Proxy | None:
    """Return the proxy at `address`, else the environment's for a server; raise ValueError for an unknown scheme."""
    address = address or _find_in_environment(urlsplit(server))
    if not address:
        return None
    parts = urlsplit(address)
    if parts.scheme in ("socks5", "socks5h"):
        return Proxy(parts._replace(scheme="socks5h").geturl())  # the proxy resolves the server's name
    if parts.scheme not in ("http", "https"):
        raise ValueError("the proxy's URL must begin with http://, https:// or socks5://")
    if not parts.username:
        return Proxy(address)
    login = f"{unquote(parts.username)}:{unquote(parts.password or '')}"
    return Proxy(address, urllib3.make_headers(proxy_basic_auth=login.encode().decode("latin-1")))


def create_pool(server: str, **options: Any) -> urllib3.PoolManager:  # noqa: ANN401  # urllib3's
    """Return a pool that reaches a server through the environment's proxy, if there is one."""
    parts = urlsplit(server)
    is_service = ".svc." in f"{parts.hostname}."  # only the cluster knows that name
    try:
        proxy = None if is_service else find_proxy(server)
    except ValueError as error:
        raise SettingsError(f"{parts.scheme.upper()}_PROXY: {error}") from error
    if proxy is None:
        return urllib3.PoolManager(**options)
    if proxy.url.startswith("socks"):
        from urllib3.contrib.socks import SOCKSProxyManager  # noqa: PLC0415  # rarely needed

        return SOCKSProxyManager(proxy.url, **options)
    return urllib3.ProxyManager(proxy.url, proxy_headers=proxy.headers, **options)


def _find_in_environment(server: SplitResult) -> str:
    address = _read_variable(f"{server.scheme.upper()}_PROXY")
    exempt = ["127.0.0.0/8", "::1", *_read_variable("NO_PROXY").lower().replace(",", " ").split()]
    if not address or server.hostname == "localhost" or any(_matches(server, entry) for entry in exempt):
        return ""
    return address if "://" in address else f"http://{address}"


def _read_variable(name: str) -> str:
    return os.environ.get(name) or os.environ.get(name.lower(), "")


def _matches(server: SplitResult, entry: str) -> bool:
    """Return whether an entry of `NO_PROXY` covers a server: a network, a domain with or without a port, or `*`."""
    host = server.hostname or ""
    try:
        return ip_address(host) in ip_network(entry, strict=False)
    except ValueError:
        domain = f".{entry.lstrip('*.')}"
        return entry == "*" or any(f".{name}".endswith(domain) for name in (host, server.netloc.lower()))
