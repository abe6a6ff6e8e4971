"""DORA metrics from commits, Argo CD's history and outages in a real Prometheus."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from math import inf
from pathlib import Path

import msgspec
import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.collect.read import read_example, read_live
from kubefolio.collect.recording.states import take_state
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.delivery import Deployed
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.history import History, State
from kubefolio.facts.past.history_file import decode_lines, encode_lines
from kubefolio.facts.repository import ApplicationHistory, Commit
from kubefolio.facts.repository import CommitHistory as GitHistory
from kubefolio.facts.uptime import clip, minute_of
from kubefolio.measures import Measurement, measure_all
from kubefolio.measures.availability import OBJECTIVES
from kubefolio.measures.base import take
from kubefolio.measures.delivery import build_measures
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.support.files import package_path
from tests.model.manifests import thing
from tests.scenarios.objects import U, found
from tests.sources.gitops.conftest import GitFolder

EXAMPLE = read_example()
"""Everything was down on 8 November from 03:10 to 03:40."""
COVERS = "not counting rollbacks or hotfixes, only failed rollouts and outages right after one"
PIPELINE = re.search(r"user.email=(\S+)", package_path("assets/deploy/ci.sh.j2").read_text())[1]
SHOP = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://git.example/shop, path: shop, targetRevision: main}
  destination: {server: https://kubernetes.default.svc, namespace: shop}
"""


def at(day: int, time: str) -> datetime:
    return datetime.fromisoformat(f"2026-11-{day:02}T{time}:00Z")


def deployed(*times: datetime, versions: str = "abcdefghijkl") -> FactSet:
    """Return the example with a single application, deployed at these times."""
    history = tuple(Deployed(U(version * 40), time) for version, time in zip(versions, times, strict=False))
    shop = msgspec.structs.replace(EXAMPLE.argocd_applications.known[0], name=U("shop"), history=history)
    return msgspec.structs.replace(EXAMPLE, argocd_applications=found(shop))


def metrics(facts: FactSet) -> dict[str, str]:
    taken = {name: one for name, one in measure_all(facts).items() if name.startswith("delivery.")}
    return {
        name.partition(".")[2]: str(one.value.missing) if isinstance(one.value, Missing) else one.text
        for name, one in taken.items()
    }


def test_commits_deployments_and_outages_give_the_four_metrics(tmp_path: Path) -> None:
    repository = GitFolder(tmp_path)
    files = {"apps/shop.yaml": SHOP, "shop/page.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: page}\n"}
    repository.commit(files, "Open the shop", "2026-09-01T12:00:00Z")
    for number, date in enumerate(("2026-11-08T03:01:00Z", "2026-11-12T09:00:00Z", "2026-11-21T10:00:00Z")):
        repository.commit({"shop/page.yaml": f"{files['shop/page.yaml']}data: {{n: '{number}'}}\n"}, "Change it", date)
    repository.commit({"shop/tag.txt": "site-7"}, "Deploy site-7 [skip ci]", "2026-11-13T01:00:00Z")
    repository.git("commit", "--amend", "--no-edit", f"--author=kubefolio <{PIPELINE}>", date="2026-11-13T01:00:00Z")
    read = read_live(
        Settings(sources=SourcesSettings(gitops=GitopsSettings(url=str(repository.root)))), at(22, "12:00")
    )
    facts = deployed(at(1, "12:00"), at(8, "03:05"), at(12, "09:20"), at(13, "08:00"))
    assert metrics(msgspec.structs.replace(facts, history=read.history)) == {
        "deployments": "4",
        "lead_time": "12\u00a0min for the 2 commits observed",  # 4 and 20 minutes; the owner's last changed nothing
        "failure_rate": f"25% {COVERS}",
        "recovery_time": "30\u00a0min",
    }


def test_undecidable_metrics_are_never_zero() -> None:
    quiet = metrics(deployed(at(1, "12:00"), at(20, "12:00")))
    assert quiet["failure_rate"] == f"0% {COVERS}"
    assert quiet["recovery_time"] == "no deployment by Argo CD or Flux was followed by an outage"
    assert quiet["lead_time"] == "no commit in Git belongs to a deployment of these 30 days"
    blind = metrics(msgspec.structs.replace(deployed(at(8, "03:05")), queries=FactSet().queries))
    assert blind["failure_rate"] == blind["recovery_time"] == "Prometheus isn't connected"
    assert blind["deployments"] == "1"
    assert set(metrics(deployed()).values()) == {"neither Argo CD nor Flux says what it deployed"}


def test_the_same_version_again_is_not_a_deployment() -> None:
    assert metrics(deployed(at(1, "12:00"), at(2, "12:00"), at(3, "12:00"), versions="aab"))["deployments"] == "2"


def test_an_ongoing_outage_counts_with_its_time_so_far() -> None:
    facts = deployed(at(8, "03:05"))
    origin = msgspec.structs.replace(facts.queries.origin, observed_at=at(8, "03:40"))
    during = metrics(msgspec.structs.replace(facts, queries=msgspec.structs.replace(facts.queries, origin=origin)))
    assert during["failure_rate"] == f"100% {COVERS}"
    assert during["recovery_time"] == "at least 30\u00a0min"


def changed(facts: FactSet, **fields: object) -> FactSet:
    """Return facts whose only application has other fields."""
    return replace(facts, argocd_applications=found(replace(facts.argocd_applications.known[0], **fields)))


def keeping(count: int, facts: FactSet) -> FactSet:
    """Return facts in which Argo CD only lists so many deployments."""
    history = facts.argocd_applications.known[0].history[-count:]
    return changed(facts, history=tuple(replace(entry, is_first=False) for entry in history))


def with_commits(facts: FactSet, *times: datetime) -> FactSet:
    commits = tuple(Commit(U(""), time, U("")) for time in times)
    history = ApplicationHistory(U("shop"), U("argocd"), U("Application"), None, commits)
    return replace(facts, history=found(GitHistory((history,))))


def record(*collections: FactSet) -> State:
    """Return the last state after some collections, as it's read from the file."""
    state = None
    for facts in collections:
        state = take_state(facts, last=state)
    (line,) = decode_lines(encode_lines([state]), "history.jsonl")
    return line


def measure(name: str, facts: FactSet, *past: State) -> Measurement:
    measures = {one.id: one for one in build_measures(OBJECTIVES, History(past))}
    return take(measures[f"delivery.{name}"], facts)


@pytest.mark.parametrize(
    ("first_id", "count", "text"), [(190, 10, "at least 10"), (5, 3, "at least 3"), (0, 10, "10"), (None, 3, "3")]
)
def test_a_history_that_begins_inside_the_window_is_a_lower_bound(first_id, count, text) -> None:
    entries = [{"revision": str(day), "deployedAt": at(10 + day, "12:00").isoformat()} for day in range(count)]
    if first_id is not None:
        entries = [entry | {"id": first_id + number} for number, entry in enumerate(entries)]
    shop = thing("argoproj.io/v1alpha1", "Application", "argocd/shop", {}, status={"history": entries})
    facts = replace(EXAMPLE, argocd_applications=found(*read_objects([shop]).argocd_applications.known))
    taken = measure("deployments", facts)
    assert taken.text == text
    assert taken.decide(lambda value: value >= 30) is (None if "least" in text else False)


def test_the_history_keeps_what_argo_cd_forgets_and_no_name() -> None:
    times = (at(1, "12:00"), at(8, "03:05"), at(12, "12:00"), at(13, "12:00"))
    past = record(with_commits(deployed(*times[:3]), at(8, "03:01")))
    assert "shop" not in str(past.deployments)
    forgetful = keeping(2, deployed(*times))
    assert measure("deployments", forgetful, past).text == "4"
    assert measure("failure_rate", forgetful, past).text == f"25% {COVERS}"
    deleted = replace(EXAMPLE, argocd_applications=found())
    assert measure("recovery_time", deleted, past).value == 30
    assert measure("lead_time", deleted, past).value == 4


def test_deployments_between_two_collections_may_be_missing() -> None:
    times = (at(1, "12:00"), at(2, "12:00"), at(12, "12:00"))
    latest = keeping(1, deployed(*times))
    assert measure("deployments", latest, record(deployed(times[0]), latest)).text == "at least 2"


def test_a_repeated_revision_stays_no_deployment_once_it_is_the_oldest() -> None:
    facts = deployed(at(1, "12:00"), at(2, "12:00"), at(3, "12:00"), versions="aab")
    assert measure("deployments", keeping(2, facts), record(facts)).text == "2"


@pytest.mark.parametrize(("day", "is_met"), [("10-30", True), ("11-09", None)])
def test_an_outage_before_the_oldest_deployment_may_be_a_failure(day, is_met) -> None:
    taken = measure("failure_rate", keeping(2, deployed(datetime.fromisoformat(f"2026-{day}T12:00Z"), at(20, "12:00"))))
    assert taken.text == f"0% of the 2 deployments observed, {COVERS}"
    assert taken.decide(lambda value: value < 0.1) is is_met


def test_a_failed_sync_counts_once_and_stays_after_the_fix() -> None:
    failing = changed(deployed(at(1, "12:00")), last_sync="failed", sync=U("OutOfSync"))
    assert measure("failure_rate", failing).value == 1 / 2
    fixed = deployed(at(1, "12:00"), at(20, "12:00"))
    assert measure("failure_rate", fixed, record(failing, failing)).value == 1 / 3


def test_a_degraded_application_may_have_been_broken_by_its_last_change() -> None:
    times = (at(1, "12:00"), at(12, "12:00"), at(13, "12:00"))
    healthy = deployed(*times, versions="abb")
    assert measure("failure_rate", healthy).decide(lambda value: value < 0.1) is True
    degraded = changed(healthy, health=U("Degraded"))
    assert measure("failure_rate", degraded).bounds == (0, 1 / 2)
    fixed = deployed(*times, at(20, "12:00"), versions="abbc")
    assert measure("failure_rate", fixed, record(degraded)).bounds == (0, 1 / 3)


@pytest.mark.parametrize("minutes_ago", [20, 200])
def test_a_degraded_application_improves_neither_failure_rate_nor_recovery_time(minutes_ago: int) -> None:
    healthy = deployed(at(1, "12:00"), at(8, "03:05"), EXAMPLE.observed_at - timedelta(minutes=minutes_ago))
    degraded = changed(healthy, health=U("Degraded"))
    before = measure("failure_rate", healthy)
    after = measure("failure_rate", degraded)
    assert after.value == after.bounds.low == before.value
    assert after.bounds.high == 2 / 3
    assert measure("recovery_time", degraded).text == measure("recovery_time", healthy).text


def test_a_commit_that_waits_counts_in_the_lead_time() -> None:
    facts = with_commits(
        deployed(at(1, "12:00"), at(2, "12:00")), at(2, "11:50"), EXAMPLE.observed_at - timedelta(days=1)
    )
    assert measure("lead_time", changed(facts, sync=U("OutOfSync"))).bounds == ((10 + 1440) / 2, inf)


@pytest.mark.parametrize(
    ("status", "text"),
    [({}, "10 min"), ({"is_unhydrated": True}, "at least 10 min"), ({"sync": U("Unknown")}, "at least 10 min")],
)
def test_without_a_comparison_a_later_commit_may_wait_or_have_changed_nothing(status, text) -> None:
    facts = with_commits(deployed(at(1, "12:00"), at(2, "12:00")), at(2, "11:50"), at(3, "12:00"))
    assert measure("lead_time", changed(facts, **status)).text.replace("\xa0", " ").startswith(text)


def with_outage(facts: FactSet, start: datetime, minutes: int) -> FactSet:
    """Return facts in which everything was down for some minutes."""
    first = minute_of(start)
    results = []
    for result in facts.queries.known:
        if not result.uptime:
            results.append(result)
            continue
        spans = result.uptime.spans
        down = [replace(span, share=0) for span in clip(spans, first, first + minutes)]
        spans = (*clip(spans, 0, first), *down, *clip(spans, first + minutes, minute_of(result.uptime.until)))
        results.append(replace(result, uptime=replace(result.uptime, spans=spans)))
    return replace(facts, queries=replace(found(*results), origin=facts.queries.origin))


def unobserved(facts: FactSet, start: datetime, end: datetime) -> FactSet:
    """Return facts without data about uptime between two times."""
    results = []
    for result in facts.queries.known:
        if not result.uptime:
            results.append(result)
            continue
        before = clip(result.uptime.spans, 0, minute_of(start))
        after = clip(result.uptime.spans, minute_of(end), minute_of(result.uptime.until))
        results.append(replace(result, uptime=replace(result.uptime, spans=(*before, *after))))
    return replace(facts, queries=replace(found(*results), origin=facts.queries.origin))


def test_short_outages_do_not_hide_a_long_one() -> None:
    facts = deployed(at(8, "03:05"), at(10, "12:00"), at(11, "12:00"))
    for day, minutes in ((10, 4), (11, 6)):
        facts = with_outage(facts, at(day, "12:10"), minutes)
    assert measure("recovery_time", facts).text.replace("\xa0", " ") == "6 min (the longest took 30 min)"


def test_a_deployment_before_a_monitoring_gap_is_not_a_good_one() -> None:
    facts = unobserved(deployed(at(1, "12:00"), at(8, "03:05")), at(8, "03:06"), at(8, "06:00"))
    assert measure("failure_rate", facts).bounds == (0, 0.5)


def test_an_outage_that_ends_in_a_monitoring_gap_may_have_gone_on() -> None:
    facts = unobserved(deployed(at(8, "03:05")), at(8, "03:20"), at(8, "06:00"))
    assert measure("recovery_time", facts).text == "at least 10\u00a0min"
