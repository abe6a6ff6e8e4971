"""Start a command as a fork of a process that has its imports, which are most of the cost of a small build.

`forked("kubefolio")` stands for `[sys.executable, "-m", "kubefolio"]`. It names a small client, which hands its
streams, folder, variables and signals to the fork, and ends as that does.

Use a new Python for a test of imports, installing, hash seeds, process groups or namespaces: a fork has the server's.
"""

import atexit
import gc
import marshal
import os
import runpy
import select
import signal
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from functools import cache
from importlib import import_module
from importlib.machinery import PathFinder
from pathlib import Path

_CLIENT = Path(__file__).with_name("fork_client.py")
_PRELOADED = (
    *(f"kubefolio.cli.{command}" for command in ("build", "check", "doctor", "init", "review", "serve", "snapshot")),
    *(f"kubefolio.engines.mkdocs.{plugin}" for plugin in ("gate", "languages", "plugin")),
    "material.plugins.search.plugin",
    "mkdocs.commands.build",
    "mkdocs_macros.plugin",
)


def forked(module: str, engine: str = "mkdocs") -> list[str]:
    """Return the start of a command line that runs a module, in a site that `engine` builds."""
    # They must not find MkDocs imported.
    is_other_engine = module in ("properdocs", "zensical") or engine == "properdocs"
    if sys.platform != "linux" or is_other_engine:
        return [sys.executable, "-m", module]
    return [sys.executable, "-IS", str(_CLIENT), _start_server(), module]


@cache
def _start_server() -> str:
    """Return the path of a new server's socket. The server ends when its input is closed, so with this process."""
    # The socket comes first: `make quick` skips the test there, and would leave a folder behind.
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listener:
        folder = tempfile.TemporaryDirectory()
        address = f"{folder.name}/socket"
        listener.bind(address)
        listener.listen()
        command = [sys.executable, "-P", __file__, str(listener.fileno())]
        # Without the variables and the folder of whichever test comes first.
        variables = {"LC_ALL": "C.UTF-8", "HOME": folder.name, "NO_MKDOCS_2_WARNING": "1"}
        server = subprocess.Popen(
            command, cwd=folder.name, env=variables, stdin=subprocess.PIPE, pass_fds=[listener.fileno()]
        )
    atexit.register(folder.cleanup)
    atexit.register(server.communicate)
    return address


def _accept(listener: socket.socket) -> socket.socket:
    """Return each client's connection, in a process of its own."""
    while sys.stdin not in select.select([listener, sys.stdin], [], [])[0]:
        connection, _ = listener.accept()
        if os.fork() == 0:
            listener.close()
            return connection
        connection.close()
        _reap()
    _reap()
    os._exit(0)


def _reap() -> None:
    """Collect the forks that have ended. If the system did that, their CPU would be missing from that of the tests."""
    with suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass


def _supervise(connection: socket.socket, child: int) -> None:
    """Pass the client's signals to the command, and the command's exit code to the client."""

    def report(*_: object) -> None:
        has_ended, status = os.waitpid(child, os.WNOHANG)
        if has_ended:
            connection.send(b"%d" % os.waitstatus_to_exitcode(status))
            os._exit(0)

    signal.signal(signal.SIGCHLD, report)
    report()  # it may have ended already
    while number := connection.recv(8):
        os.kill(child, int(number))
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    os.kill(child, signal.SIGKILL)  # the client was killed
    os._exit(0)


def _run(request: bytes, streams: list[int]) -> None:
    """Become the process that `python -m` would be."""
    folder, variables, arguments = marshal.loads(request)  # noqa: S302  # only this user can reach the socket
    for number, stream in enumerate(streams):
        os.dup2(stream, number)
        os.close(stream)
    sys.stdin = open(0, encoding="utf-8", closefd=False)  # noqa: SIM115
    sys.stdout = open(1, "w", encoding="utf-8", closefd=False)  # noqa: SIM115
    sys.stderr = open(2, "w", 1, "utf-8", "backslashreplace", closefd=False)  # noqa: SIM115
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(variables)
    time.tzset()
    tempfile.tempdir = None
    added = [path for path in variables.get("PYTHONPATH", "").split(os.pathsep) if path]
    sys.path[:0] = [folder, *added]
    if customisation := PathFinder.find_spec("sitecustomize", added):
        runpy.run_path(customisation.origin)
    sys.argv = arguments
    runpy.run_module(arguments[0], run_name="__main__", alter_sys=True)


def _serve(listener: socket.socket) -> None:
    for module in _PRELOADED:
        import_module(module)
    gc.freeze()
    with _accept(listener) as connection:
        request, streams, _, _ = socket.recv_fds(connection, 1 << 20, 3)
        if child := os.fork():
            _supervise(connection, child)
    _run(request, streams)


if __name__ == "__main__":
    _serve(socket.socket(fileno=int(sys.argv[1])))
