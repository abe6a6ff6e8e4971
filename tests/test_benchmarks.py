"""The benchmark tells a change from noise."""

import os
import random
import subprocess
import sys
from functools import partial

import pytest

from benchmarks.costs import choose_core, measure, share_core, take_turns
from benchmarks.earlier import find_last_release, resolve_commit
from benchmarks.figures import Figure
from benchmarks.metrics import list_series
from benchmarks.read_usage import list_faults, read_usage
from benchmarks.remote_write import serving_series
from benchmarks.table import BEGIN, END, Comparison, Line, Report
from benchmarks.usage import measure_readings
from benchmarks.world import build_world
from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query
from tests.installing import ROOT

NOW = 1_750_000_000


@pytest.mark.parametrize(("rounds", "ranks"), [(1, (1, 1)), (3, (1, 3)), (5, (1, 5)), (9, (2, 8)), (21, (7, 15))])
def test_spread_has_the_ranks_of_the_sign_test(rounds, ranks):
    assert Figure(tuple(range(rounds, 0, -1))).spread == ranks


@pytest.mark.parametrize("rounds", [5, 9, 21])
def test_spread_holds_the_true_median_nine_times_in_ten(rounds):
    dice = random.Random(1)  # noqa: S311  # the same noise every time
    spreads = [Figure(tuple(dice.lognormvariate(0, 0.2) for _ in range(rounds))).spread for _ in range(1000)]
    assert sum(low <= 1 <= high for low, high in spreads) >= 900


def test_a_slow_round_cancels_out():
    assert (Figure((3, 6, 3)) / Figure((2, 4, 2))).spread == (1.5, 1.5)


@pytest.mark.parametrize(
    ("measured", "verdict"),
    [
        (Figure((99, 101, 105)), "met"),
        (Figure((99, 101, 106)), "too noisy to tell"),
        (Figure((104, 120, 121)), "too noisy to tell"),
        (Figure((106, 107, 120)), "**missed**"),
        (Figure((106,)), "**missed** in a single run"),
        (106, "**missed**"),
    ],
)
def test_verdict_respects_the_spread(measured, verdict):
    assert Line("Build", 105, measured, "%").verdict == verdict


def test_commands_take_turns_and_keep_their_results():
    order = []

    def note(name):
        order.append(name)
        return len(order)

    assert take_turns([partial(note, "a"), partial(note, "b")], 3) == [[1, 4, 5], [2, 3, 6]]
    assert "".join(order) == "abbaab"


def test_commands_that_share_a_core_run_at_the_same_time(tmp_path):
    meet = f"""if 1:
        import os, sys, time
        assert os.sched_getaffinity(0) == {{{choose_core()}}}
        os.mkdir(sys.argv[1])
        for _ in range(1000):
            if len(os.listdir()) == 2:
                sys.exit()
            time.sleep(0.01)
        sys.exit("alone")
    """
    cores = os.sched_getaffinity(0)
    costs = share_core([partial(measure, [sys.executable, "-c", meet, name], tmp_path) for name in "ab"], rounds=1)
    assert [len(cost.cpu_s.values) for cost in costs] == [1, 1]
    assert os.sched_getaffinity(0) == cores


def test_users_get_costs_with_spreads_and_contributors_get_the_targets(tmp_path):
    pages = [tmp_path / "users.md", tmp_path / "contributors.md"]
    for page in pages:
        page.write_text(f"Before\n{BEGIN}\nstale\n{END}\nAfter\n")
    ours, theirs = Figure((3.0, 2.8, 3.2)), Figure((2.0, 2.0, 2.0))
    report = Report()
    report.compare(Comparison("Build", "MkDocs", 120, ours, theirs), Comparison("Build", "Zensical", None, ours, ours))
    report.hold(Line("Large page", 10, 12, "kB"))
    report.write(*pages)
    users, contributors = (page.read_text() for page in pages)
    assert "| Build | 3.0 s (2.8 to 3.2) | 2.0 s (2.0 to 2.0) | 3.0 s (2.8 to 3.2) |\n" in users
    assert "| Build, against MkDocs | 120 % | 150.0 % (140.0 to 160.0) | **missed** |" in contributors
    assert "| Large page | 10 kB | 12.0 kB | **missed** |" in contributors
    words = ("Before", "stale", "Zensical", "missed", "After")
    assert [word for word in words if word in users] == ["Before", "Zensical", "After"]
    assert [word for word in words if word in contributors] == ["Before", "missed", "After"]


def test_each_cost_is_published_once_in_its_tools_column(tmp_path):
    pages = [tmp_path / "users.md", tmp_path / "contributors.md"]
    for page in pages:
        page.write_text(BEGIN + END)
    report = Report()
    report.compare(
        Comparison("Build 30", "MkDocs", None, Figure((1,)), Figure((2,))),
        Comparison("Read 30", "kubectl", None, Figure((3,)), Figure((4,))),
        Comparison("Build 100", "Zensical", None, Figure((5,)), Figure((6,))),
    )
    report.hold(Line("Build 100", 4, 5, "s"))
    report.write(*pages)
    users, contributors = (page.read_text() for page in pages)
    assert [line for line in users.splitlines() if line.startswith("| ")] == [
        "| Task | kubefolio | MkDocs | Zensical |",
        "| Build 30 | 1.0 s | 2.0 s |  |",
        "| Build 100 | 5.0 s |  | 6.0 s |",
        "| Task | kubefolio | kubectl |",
        "| Read 30 | 3.0 s | 4.0 s |",
    ]
    assert "| Build 100 | 4 s | see [Benchmarks](../benchmarks.md) | **missed** |" in contributors


def test_a_failed_command_stops_the_benchmark_with_its_message():
    with pytest.raises(SystemExit, match=r"(?s)^no cluster\n.*ended with 1"):
        measure([sys.executable, "-c", "raise SystemExit('no cluster')"])


def test_last_release_is_known_by_its_commit():
    assert set(find_last_release()) <= set("0123456789abcdef")


def test_an_unknown_commit_gets_one_line():
    with pytest.raises(SystemExit, match=r"^This clone has no commit nowhere\. Fetch it"):
        resolve_commit("nowhere")


def test_series_are_about_the_pods_of_the_cluster_on_their_nodes():
    pods = [item for item in build_world(4, nodes=3) if item["kind"] == "Pod"]
    memory = [series.labels for series in list_series(4, NOW) if series.name == "container_memory_working_set_bytes"]
    places = [(pod["metadata"]["name"], pod["spec"]["nodeName"]) for pod in pods]
    assert sorted((labels["pod"], labels["node"]) for labels in memory) == sorted(places * 3)


def test_a_failed_query_is_a_fault_whatever_it_is_about():
    result = Query("alerts", "ALERTS").answered(Missing("timed out", "failed"))
    assert "The query alerts failed: timed out" in list_faults([result], 1, 1)


@pytest.mark.real
def test_reading_the_usage_costs_prometheus_cpu(tmp_path):
    (cpu_s,) = measure_readings([ROOT], 3, tmp_path, rounds=1)
    assert cpu_s.median > 0


@pytest.mark.real
@pytest.mark.parametrize(
    ("metric", "fault"),
    [
        ("kubelet_volume_stats_used_bytes", "volume.used has no series"),
        ("container_cpu_usage_seconds_total", "workload.cpu has 0 series instead of 3"),
    ],
)
def test_an_empty_answer_stops_the_benchmark(tmp_path, metric, fault):
    others = (series for series in list_series(3, NOW) if series.name != metric)
    with serving_series(tmp_path, others) as url, pytest.raises(SystemExit, match=fault):
        read_usage(url, NOW, applications=3, nodes=3)


@pytest.mark.slow
def test_site_is_created_without_the_helpers_of_tests():
    """Earlier versions run this module too, and those helpers import what only today's version has."""
    code = "import sys, benchmarks.own_site; sys.exit('tests' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], cwd=ROOT, check=False).returncode == 0
