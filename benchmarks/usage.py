"""What a builder's rounds cost Prometheus, compared with those of an earlier commit, and whether they time out."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path
from statistics import fmean

import msgspec

from benchmarks.costs import measure
from benchmarks.earlier import BASELINE, export_commit
from benchmarks.figures import Figure
from benchmarks.manifests import DAY_S, NOW_S
from benchmarks.metrics import list_series
from benchmarks.own_site import environment_of
from benchmarks.query_costs import Server
from benchmarks.read_usage import ROUND_S, Round
from benchmarks.remote_write import serving_series
from benchmarks.table import Line, Report, share
from kubefolio.sources.prometheus import PrometheusSettings
from tests.installing import ROOT

ROUNDS_IN_A_DAY = DAY_S // ROUND_S


def measure_usage(report: Report, commit: str, applications: int, folder: Path, later_rounds: int) -> None:
    """Let both versions read one Prometheus: first with an empty cache, and then every 15 minutes."""
    earlier = export_commit(commit, folder / "source")
    series = list_series(applications, until=NOW_S + later_rounds * ROUND_S)
    with serving_series(folder / "prometheus", series) as server:
        our_first, *ours = _require_answers(
            "This checkout", run_rounds(ROOT, server, applications, later_rounds, folder)
        )
        their_first, *theirs = _require_answers(commit, run_rounds(earlier, server, applications, later_rounds, folder))
    report.say(_describe("This checkout, with an empty cache", [our_first]))
    report.say(_describe("This checkout, later", ours))
    report.say(_describe(f"`{commit}`, with an empty cache", [their_first]))
    report.say(_describe(f"`{commit}`, later", theirs))

    round_aim, query_aim = (10, 20) if commit == BASELINE else (100, 100)
    samples = 100 * _average_samples(ours) / _average_samples(theirs)
    largest = 100 * our_first.most_samples / their_first.most_samples
    what = f"Query {applications} applications"
    average = f"for a round, averaged over {later_rounds * ROUND_S / 3600:g} hours"
    against = f"against our commit `{commit}`"
    report.add_cost(f"{what}: samples with an empty cache", Figure((our_first.samples,)), "")
    report.add_cost(f"{what}: Prometheus' CPU with an empty cache", _average_cpu_s([our_first]), "s")
    report.add_cost(f"{what}: samples {average}", Figure((_average_samples(ours),)), "")
    report.add_cost(f"{what}: Prometheus' CPU {average}", _average_cpu_s(ours), "s")
    report.hold(
        Line(f"{what}: samples {average}, {against}", round_aim, samples, "%"),
        Line(f"{what}: samples of the largest query with an empty cache, {against}", query_aim, largest, "%"),
        share(f"{what}: Prometheus' CPU {average}, {against}", 100, _average_cpu_s(ours), _average_cpu_s(theirs)),
    )


def measure_timeout(report: Report, applications: int, folder: Path) -> None:
    """Read a large cluster's Prometheus once. A query that only succeeds when it's repeated counts as failed."""
    with serving_series(folder / "prometheus", list_series(applications)) as server:
        default_s = PrometheusSettings(url=server.url).timeout_s
        (first,) = run_rounds(ROOT, server._replace(timeout_s=default_s), applications, 0, folder)
    what = f"Query {applications} applications with an empty cache"
    slowest_s = Figure((max(query.wall_s for query in first.queries),))
    errors = sum(bool(query.error) for query in first.queries)
    report.say("\n".join([_describe(what, [first]), *first.faults]))
    report.hold(
        Line(f"{what}: slowest query", default_s, slowest_s, "s"),
        Line(f"{what}: failed", 0, len(first.faults) or errors, "queries"),
    )


def run_rounds(source: Path, server: Server, applications: int, later_rounds: int, folder: Path) -> list[Round]:
    """Return the cost of each round of the version in a checkout, which starts without a cache or a history."""
    own = Path(tempfile.mkdtemp(prefix="builder-", dir=folder))
    result = own / "rounds.json"
    arguments = map(str, (*server, applications, later_rounds, result))
    env = environment_of(own) | {"PYTHONPATH": str(source / "plugins")}
    try:
        measure([sys.executable, "-m", "benchmarks.read_usage", *arguments], ROOT, env)
    except SystemExit as error:
        raise SystemExit(f"The version in {source} couldn't read the usage:\n{error}") from error
    return msgspec.json.decode(result.read_bytes(), type=list[Round])


def _require_answers(version: str, rounds: list[Round]) -> list[Round]:
    """Return the rounds, or exit if an answer was lacking, which would make them look cheap."""
    if faults := rounds[-1].faults:
        raise SystemExit("\n".join([f"{version} couldn't read the usage:", *faults]))
    return rounds


def _average_samples(rounds: list[Round]) -> float:
    return fmean(one.samples for one in rounds)


def _average_cpu_s(rounds: list[Round]) -> Figure:
    return Figure((fmean(one.cpu_s for one in rounds),))


def _describe(title: str, rounds: list[Round]) -> str:
    queries = fmean(len(one.queries) for one in rounds)
    cost = f"{_average_samples(rounds):,.0f} samples and {_average_cpu_s(rounds).show('s')} of Prometheus' CPU"
    largest = max(one.most_samples for one in rounds)
    return f"{title}: a round has {queries:.0f} queries, for {cost}. The largest query has {largest:,} samples."
