"""Our usage numbers, from a Prometheus that scrapes a real kubelet and node exporter. It needs no image of ours."""

import os
import time
from typing import NamedTuple

import pytest

from tests.node.cluster import KIND, run
from tests.node.monitoring import PROMETHEUS, ask_prometheus, monitoring_after_rollout
from tests.node.owner import KUBEFOLIO
from tests.real.exporter_judges import Span, judge
from tests.real.published_usage import NUMBERS, find_disagreement, publish_usage

pytestmark = pytest.mark.skipif(bool(KIND), reason="kind's node has no Prometheus and no node exporter")

MIB = 2**20


class Outcome(NamedTuple):
    """What kubefolio, the judges and Prometheus said about the same moment."""

    texts: dict[str, str]
    truth: dict[str, Span]
    series_of_rolled: list[dict]


@pytest.fixture(scope="module")
def outcome(empty_cluster):
    folder = empty_cluster.folder / "usage"
    folder.mkdir()
    # The node has an environment of its own. With PYTHONPATH, another version of kubefolio can be judged.
    kubefolio = (*empty_cluster.client, "env", f"PYTHONPATH={os.environ.get('PYTHONPATH', '')}", KUBEFOLIO)
    with monitoring_after_rollout(empty_cluster) as readings:
        asked_at = time.time()
        run(*kubefolio, "snapshot", "-C", folder, "--from=-", f"--prometheus={PROMETHEUS}", "--private")
        series = ask_prometheus(empty_cluster, 'container_memory_working_set_bytes{namespace="rolled",container!=""}')
    return Outcome(publish_usage(folder / "private.json"), judge(readings, asked_at), series)


@pytest.mark.parametrize("place", NUMBERS)
def test_a_number_agrees_with_the_judges(outcome, place):
    disagreement = find_disagreement(place, outcome.texts, outcome.truth)
    assert not disagreement


@pytest.mark.parametrize(("application", "cores", "mib"), [("twins", 0.1, 96), ("rolled", 0.1, 64), ("stored", 0, 32)])
def test_the_judges_find_the_load_of_the_manifests(outcome, application, cores, mib):
    # On a busy machine, a loop gets less than its limit. The shells take a little memory.
    assert outcome.truth[f"cores of {application}"].overlaps(Span(cores / 10, cores + 0.005))
    assert outcome.truth[f"memory of {application}"].overlaps(Span(mib * MIB, (mib + 4) * MIB))


def test_prometheus_still_has_the_replaced_pod_and_has_the_new_one_twice(outcome):
    sources = {(series["metric"]["pod"], series["metric"]["metrics_path"]) for series in outcome.series_of_rolled}
    assert len({pod for pod, _ in sources}) == 2
    assert len(sources) >= 3
