"""The plugin of `make quick`: only short tests that stay within their process.

Only a slow test needs a marker. Any other is skipped at the moment when it would start a program or use a socket.
"""

import sys
from pathlib import Path

import pytest

_WITH_SERVERS = ("real", "isolated", "image", "deploy")
_WITH_WHOLE_SITES = ("engines", "cli/writers", "examples")
_LEFT_OUT = {Path(__file__).parent / folder for folder in (*_WITH_SERVERS, *_WITH_WHOLE_SITES)}
_WAYS_OUT = frozenset({"subprocess.Popen", "os.fork", "os.forkpty", "socket.__new__"})
_running = []


def _skip_at_way_out(event, _arguments):
    if event in _WAYS_OUT and _running:
        pytest.skip("needs another process")


def pytest_configure(config):
    sys.addaudithook(_skip_at_way_out)
    config.option.markexpr = "not (real or slow or nightly or comparison)"


def pytest_ignore_collect(collection_path):
    return collection_path in _LEFT_OUT or None


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    _running.append(item)
    try:
        return (yield)
    finally:
        _running.clear()
