"""The network inside the namespace of `tests/isolated/enter`: addresses, host names, and a stand-in for pods."""

from __future__ import annotations

import os
import threading
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from tests.real.servers.errors import ServerFailed

INTERNET = "198.51.100.7"
"""The address of a visitor from the internet."""
PRIVATE = "192.168.7.50"
"""The address of a visitor from the nodes' network."""


def is_isolated() -> bool:
    """Return whether this process is inside the namespace."""
    namespace = os.environ.get("KUBEFOLIO_TEST_NETWORK")
    return namespace is not None and namespace == str(Path("/proc/self/ns/net").readlink())


def require_isolation(what: str) -> None:
    """Raise `ServerFailed` outside the namespace."""
    if not is_isolated():
        raise ServerFailed(f"{what} needs the tests' network namespace: move the test to tests/isolated")


def add_host(name: str, address: str) -> None:
    """Let a name resolve to this address alone. A running Go program notices within five seconds."""
    require_isolation("A host name")
    hosts = Path("/etc/hosts")
    others = [line for line in hosts.read_text().splitlines() if line.split()[1:] != [name]]
    hosts.write_text("\n".join([*others, f"{address} {name}\n"]))


@contextmanager
def playing_pods(ports: Iterable[int], status_at: Callable[[str], int] = lambda _: 200) -> Iterator[None]:
    """Answer on these ports of every address. The body is the address that was asked, which tells the pod."""
    require_isolation("A server on every address")

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            address = self.connection.getsockname()[0]
            self.send_response_only(status_at(address))
            self.end_headers()
            self.wfile.write(address.encode())

    with ExitStack() as stack:
        for port in ports:
            server = stack.enter_context(ThreadingHTTPServer(("", port), Handler))
            threading.Thread(target=server.serve_forever, daemon=True).start()
            stack.callback(server.shutdown)
        yield
