"""A plugin that runs the tests and mistakes in `order.json`, and writes `result.json`."""

import builtins
import json
from collections import defaultdict
from pathlib import Path

ORDER = json.loads(Path("order.json").read_bytes())
_touched = set()
_result = {"failed": [], "seconds": defaultdict(float), "touched": {}}


def is_mistaken(number):
    _touched.add(number)
    return number in ORDER["mistakes"]


builtins.is_mistaken = is_mistaken


def pytest_collection_modifyitems(items):
    if wanted := set(ORDER["tests"]):
        items[:] = [item for item in items if item.nodeid in wanted or item.nodeid.partition("::")[0] in wanted]


def pytest_collectreport(report):
    if report.failed:
        _result["failed"].append(report.nodeid)


def pytest_runtest_logreport(report):
    pytest_collectreport(report)
    _result["seconds"][report.nodeid] += report.duration
    if report.when == "teardown":
        _result["touched"][report.nodeid] = sorted(_touched)
        _touched.clear()


def pytest_sessionfinish(session):
    (session.config.rootpath / "result.json").write_text(json.dumps(_result))
