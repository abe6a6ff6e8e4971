"""The plugin of `make test`, `test-slow` and `test-servers`: it says which of them runs a test.

A stage only imports the files that can have its tests. Some stage imports every file, and fails if a test in it
belongs to a stage that wouldn't find it.
"""

from functools import cache
from pathlib import Path

import pytest

_MARKERS = {"test": "main_job", "test-servers": "real", "test-slow": "slow"}
"""The first of these markers that a test has decides its stage. Without any, it's `test`."""
_SERVER_FOLDERS = (Path(__file__).with_name("real"), Path(__file__).with_name("isolated"))


def _find_stage(item):
    return next((stage for stage, marker in _MARKERS.items() if item.get_closest_marker(marker)), "test")


@cache
def _is_imported(file, stage):
    """Return whether a file is in the stage's folders, or names its marker."""
    usual_stage = "test-servers" if any(map(file.is_relative_to, _SERVER_FOLDERS)) else "test"
    return stage == usual_stage or f"mark.{_MARKERS[stage]}" in file.read_text("utf-8")


def pytest_addoption(parser):
    parser.addoption("--stage", choices=list(_MARKERS), default="test", help="run the tests of this target of make")


def pytest_ignore_collect(collection_path, config):
    if collection_path.match("test_*.py") and not _is_imported(collection_path, config.option.stage):
        return True
    return None


@pytest.hookimpl(trylast=True)  # after the folders have added their markers
def pytest_collection_modifyitems(config, items):
    stages = {item: _find_stage(item) for item in items}
    for item, stage in stages.items():
        if not _is_imported(item.path, stage):
            message = f"make {stage} wouldn't find {item.nodeid}. Write pytest.mark.{_MARKERS[stage]} in its file"
            report = pytest.CollectReport(item.parent.nodeid, "failed", message, None)
            config.hook.pytest_collectreport(report=report)
    config.hook.pytest_deselected(items=[item for item in items if stages[item] != config.option.stage])
    items[:] = [item for item in items if stages[item] == config.option.stage]
