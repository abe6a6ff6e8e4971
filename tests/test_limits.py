"""The guide has the right values for fixed limits, and configurable ones are applied."""

from __future__ import annotations

import re
from importlib import import_module
from pathlib import Path

import msgspec
import pytest

from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus import PrometheusSettings, connect

GUIDE = (Path(__file__).parents[1] / "guide/docs/reference/options.md").read_text("utf-8")
LIMITS = {
    "`history.jsonl`": "collect.recording.stored_history.MAX_HISTORY_BYTES",
    "`snapshot.age`, unpacked": "privacy.encryption.MAX_UNPACKED",
    "A dump": "sources.kubernetes.dump_limits.MAX_FILE_BYTES",
    "YAML in a dump": "sources.kubernetes.dump_limits.MAX_YAML_BYTES",
    "Objects in a dump": "sources.kubernetes.dump_limits.MAX_OBJECTS",
    "Files and folders in a repository": "sources.gitops.files.checkout.MAX_ENTRIES",
    "A YAML or JSON file in a repository": "sources.gitops.files.repository.MAX_FILE_BYTES",
    "Commits that are read": "sources.gitops.files.git.MAX_COMMITS",
    "Applications in a repository": "sources.gitops.follow.delivery.MAX_NODES",
    "Characters that a page shows of one text from the cluster": "rendering.components.encode.MAX_CHARACTERS",
}
UNITS = {"": 1, "MB": 10**6, "MiB": 2**20}


def test_the_limits_in_the_guide_have_their_real_values() -> None:
    table = GUIDE.partition("## Limits without an option")[2]
    rows = re.findall(r"^\| ([^|]+?) \| ([\d,]+) ?(\w*) \|$", table, re.MULTILINE)
    written = {what: int(number.replace(",", "")) * UNITS[unit] for what, number, unit in rows}
    assert written == {what: value_of(name) for what, name in LIMITS.items()}


def value_of(name: str) -> int:
    module, _, constant = name.rpartition(".")
    value: int = getattr(import_module(f"kubefolio.{module}"), constant)
    return value


def test_request_limits_can_be_configured() -> None:
    settings = PrometheusSettings(url="http://127.0.0.1:9", timeout_s=7, max_bytes=9)
    limits = connect(settings).limits
    assert (limits.total_s, limits.max_bytes) == (7, 9)


@pytest.mark.parametrize("option", ["read_timeout_s", "timeout_s", "max_bytes"])
def test_a_limit_of_zero_is_refused(option: str) -> None:
    with pytest.raises(msgspec.ValidationError, match=option):
        msgspec.convert({option: 0}, KubernetesSettings)
