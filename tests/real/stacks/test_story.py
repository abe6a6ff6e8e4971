"""The simulation is possible, and has the traps that the other tests rely on."""

from itertools import pairwise

from tests.real.stacks.exporters import list_node_exporter
from tests.real.stacks.pages import OUTSIDE_PODS
from tests.real.stacks.parts import MINUTE
from tests.real.stacks.samples import HISTORY
from tests.real.stacks.story import CLUSTER, CLUSTER_WITH_CACHED_FILES
from tests.real.stacks.truth import find_truths, rank_applications


def test_no_node_uses_more_than_it_has():
    for node in CLUSTER.nodes:
        for series in list_node_exporter(CLUSTER, node, sees_volumes=False):
            times = filter(series.span.has, range(HISTORY.start, HISTORY.end, MINUTE))
            if series.labels.get("mode") == "idle":
                assert all(series.value(earlier) < series.value(later) for earlier, later in pairwise(times)), node.name
            elif series.metric == "node_memory_MemAvailable_bytes":
                assert min(map(series.value, times)) > 0, node.name


def test_the_same_applications_are_ranked_whenever_the_cluster_is_read():
    clusters = (CLUSTER, CLUSTER_WITH_CACHED_FILES)
    rankings = {tuple(rank_applications(cluster, now)) for cluster in clusters for now in (0, HISTORY.end)}
    assert len(rankings) == 1


def test_only_cached_files_make_the_pods_larger_than_their_nodes():
    outside = f"ranking/{OUTSIDE_PODS}/memory"
    assert find_truths(CLUSTER, 0)[outside].value > 0
    assert find_truths(CLUSTER_WITH_CACHED_FILES, 0)[outside].value is None
