"""A site that `mkdocs serve` or `kubefolio serve` shows, with a terminal."""

import contextlib
import os
import pty
import subprocess
import tempfile
import time
import urllib.request
from dataclasses import dataclass
from pathlib import Path
from urllib.error import HTTPError

from tests.forking import forked
from tests.real.servers.ports import LOOPBACK, free_port

_TIMEOUT_S = 90


def read_page(url, timeout_s=5):
    """Return the HTML at an address; empty while there's none."""
    try:
        with urllib.request.urlopen(url, timeout=timeout_s) as answer:
            return answer.read().decode()
    except HTTPError as refusal:
        refusal.close()  # it holds the connection
    except OSError:
        pass
    return ""


@dataclass
class Preview:
    """A running preview."""

    folder: Path
    url: str
    log: Path
    terminal: int

    def read(self, page):
        """Return the HTML of a page; empty while there's none."""
        return read_page(self.url + page)

    def wait_until(self, is_true):
        """Wait for a condition, or fail with the log."""
        end = time.monotonic() + _TIMEOUT_S
        while not is_true():
            assert time.monotonic() < end, self.log.read_text()
            time.sleep(0.2)

    def wait_for(self, text, page=""):
        """Wait until a page has a text."""
        self.wait_until(lambda: text in self.read(page))

    def wait_for_message(self, text):
        """Wait until the log has a text."""
        self.wait_until(lambda: text in " ".join(self.log.read_text().split()))


@contextlib.contextmanager
def serve(folder, module, *command, engine="mkdocs", host=LOOPBACK):
    """Run a command such as `mkdocs serve` in a folder. Only name another host inside a network namespace."""
    address = f"{host}:{free_port()}"
    terminal, keys = pty.openpty()
    with tempfile.NamedTemporaryFile() as log:
        arguments = [*forked(module, engine), *command, "-a", address]
        with subprocess.Popen(arguments, cwd=folder, stdin=keys, stdout=log, stderr=log) as server:
            try:
                preview = Preview(folder, f"http://{address}/", Path(log.name), terminal)
                preview.wait_until(lambda: server.poll() is not None or preview.read(""))
                assert server.poll() is None, preview.log.read_text()
                yield preview
                _, traceback, details = preview.log.read_text().partition("Traceback")
                assert not traceback, details
            finally:
                server.terminate()
                os.close(keys)
                os.close(terminal)
