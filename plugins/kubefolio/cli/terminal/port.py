"""The port of a preview. It's held from the start, so that no other program takes it during the build."""

from __future__ import annotations

import os
import socket
from contextlib import suppress

import click

from kubefolio.support.errors import SettingsError

HOST = "127.0.0.1"
PORT = 8000


def _parse_port(_ctx: click.Context, _param: click.Parameter, address: str | None) -> int | None:
    """Return the port of an address on this computer."""
    if address is None:
        return None
    host, _, port = address.rpartition(":")
    if host not in ("", HOST, "localhost"):
        raise click.BadParameter(f"a preview may show private data, so it only listens on {HOST}. Use {HOST}:{port}")
    if not port.removeprefix("-").isdecimal():
        raise click.BadParameter(f"write a port or an address, as in {PORT} or {HOST}:{PORT}")
    return int(click.IntRange(0, 65535)(port))


port_option = click.option(
    "--port",
    "--dev-addr",
    "-a",
    callback=_parse_port,
    metavar="[localhost:]PORT",
    help=f"Serve on this port instead of the first free one from {PORT}; 0 for any.",
)


def hold_port(port: int | None) -> socket.socket:
    """Return a socket that listens on this port, or without one on the first that's free."""
    if port is None:
        for candidate in range(PORT, PORT + 100):
            with suppress(OSError):
                return socket.create_server((HOST, candidate))
    try:
        return socket.create_server((HOST, port or 0))
    except OSError as error:
        reason = os.strerror(error.errno or 0).lower()
        raise SettingsError(f"can't serve on port {port}: {reason}. Choose another one, or leave out --port") from error
