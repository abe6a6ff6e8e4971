"""Free ports on loopback."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

LOOPBACK = "127.0.0.1"


def free_ports(count: int) -> tuple[int, ...]:
    """Return different free TCP ports.

    They are not reserved: another process may take one before the caller's server does, which then fails to start.
    """
    with ExitStack() as stack:
        sockets = [stack.enter_context(socket.socket()) for _ in range(count)]
        for each in sockets:
            each.bind((LOOPBACK, 0))
        return tuple(each.getsockname()[1] for each in sockets)


def free_port() -> int:
    """Return a free TCP port."""
    return free_ports(1)[0]


@contextmanager
def reserved_port() -> Iterator[int]:
    """Yield a port that the kernel gives to nobody else, for a server that starts late and sets SO_REUSEADDR."""
    with socket.socket() as holder:
        holder.bind((LOOPBACK, 0))
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        yield holder.getsockname()[1]
