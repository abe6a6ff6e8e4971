"""The process that stands for a command of `forking.py`: fork_client.py SOCKET MODULE [ARGUMENT]..."""

import marshal
import os
import signal
import socket
import sys

address, *arguments = sys.argv[1:]
with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as server:
    server.connect(address)
    request = marshal.dumps((os.getcwd(), dict(os.environ), arguments))  # noqa: PTH109  # pathlib is slow to import
    socket.send_fds(server, [request], [0, 1, 2])
    for stopping in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(stopping, lambda number, _frame: server.send(b"%d" % number))
    code = int(server.recv(8))
if code < 0:
    if -code != signal.SIGKILL:
        signal.signal(-code, signal.SIG_DFL)
    signal.raise_signal(-code)
sys.exit(code)
