"""The plugin of `make quick`: only tests that stay within their process.

No test needs a marker for that. It's skipped at the moment when it would start a program or use a socket.
"""

import sys
from pathlib import Path

import pytest

_FOLDERS_WITH_SERVERS = {Path(__file__).with_name(name) for name in ("real", "isolated", "image", "deploy")}
_WAYS_OUT = frozenset({"subprocess.Popen", "os.fork", "os.forkpty", "socket.__new__"})
_running = []


def _skip_at_way_out(event, _arguments):
    if event in _WAYS_OUT and _running:
        pytest.skip("needs another process")


def pytest_configure(config):
    sys.addaudithook(_skip_at_way_out)
    config.option.markexpr = "not (real or nightly or comparison)"


def pytest_ignore_collect(collection_path):
    return collection_path in _FOLDERS_WITH_SERVERS or None


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    _running.append(item)
    try:
        return (yield)
    finally:
        _running.clear()
