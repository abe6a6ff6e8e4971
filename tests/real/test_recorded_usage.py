"""Our usage numbers, from recorded scrapes of a real kubelet and node exporter, soon after a roll-out.

The series are all that Prometheus had, at their own times. Only the names of the machine were replaced.
To record them again, where `make node-test` runs: `.venv/bin/python -m tests.node.record_usage`.
"""

import json
import lzma
from datetime import UTC, datetime
from pathlib import Path

import pytest

from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus import PrometheusSettings
from tests.real.conftest import skip_or_fail_without_server
from tests.real.exporter_judges import Reading, judge
from tests.real.published_usage import NUMBERS, find_disagreement, publish_usage
from tests.real.servers.prometheus import running_prometheus

RECORDING = Path(__file__).with_name("recorded_usage.json.xz")


def format_openmetrics(all_series):
    """Return the samples in an answer of Prometheus, as promtool reads them."""
    lines = []
    for series in all_series:
        labels = dict(series["metric"])
        name = labels.pop("__name__")
        pairs = ",".join(f"{label}={json.dumps(value)}" for label, value in labels.items())
        lines.extend(f"{name}{{{pairs}}} {value} {at}\n" for at, value in series["values"])
    return "".join(lines) + "# EOF\n"


@pytest.fixture(scope="module")
def recording():
    return json.loads(lzma.decompress(RECORDING.read_bytes()))


@pytest.fixture(scope="module")
def truth(recording):
    readings = [Reading(**reading) for reading in recording["readings"]]
    return judge(readings, recording["asked_at"])


@pytest.fixture(scope="module")
def texts(recording, tmp_path_factory):
    """Return the numbers that kubefolio publishes if it reads the cluster at the moment of the recording."""
    dump = tmp_path_factory.mktemp("dump")
    for resource, objects in recording["lists"].items():
        (dump / f"{resource}.json").write_text(json.dumps(objects))
    samples = format_openmetrics(recording["series"])
    with skip_or_fail_without_server(), running_prometheus(tmp_path_factory.mktemp("store"), samples) as server:
        sources = SourcesSettings(
            kubernetes=KubernetesSettings(dump=str(dump)),
            prometheus=PrometheusSettings(url=server.url),
        )
        facts = read_live(Settings(sources=sources), datetime.fromtimestamp(recording["asked_at"], UTC))
    snapshot = tmp_path_factory.mktemp("site") / "private.json"
    write_snapshot(facts, snapshot)
    return publish_usage(snapshot)


@pytest.mark.parametrize("place", NUMBERS)
def test_a_number_agrees_with_the_recorded_judges(texts, truth, place):
    disagreement = find_disagreement(place, texts, truth)
    assert not disagreement


def test_the_recording_is_small():
    assert RECORDING.stat().st_size < 100_000
