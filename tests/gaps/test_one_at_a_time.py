"""A gap takes away only what it hides. It's named, never reads as a removal, and never improves a result."""

import json
import re
from datetime import UTC, datetime, timedelta
from functools import reduce
from operator import getitem

import pytest
import yaml
from click.testing import CliRunner
from msgspec.structs import replace

from benchmarks.facts import CORE, read_objects
from kubefolio.cli import main
from kubefolio.collect.read import read_live
from kubefolio.collect.recording.history import read_history, write_history
from kubefolio.collect.recording.states import take_state
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.history import History, State
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.integrations import KINDS
from kubefolio.measures import measure_all
from kubefolio.measures.standard.score import SCORER
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.kubernetes.dump import read_dump
from tests.gaps.lab import NEW, OLD, URL, argo_application, draw_cluster, draw_repository
from tests.model.manifests import deployment, labels, service, thing
from tests.model.reach import HOST, ingress, ingress_route
from tests.model.reach.test_controllers import running
from tests.rendering.pages.test_troubles import pod
from tests.rendering.single_cluster import render
from tests.scenarios import without
from tests.sources.gitops.conftest import GitFolder

pytestmark = pytest.mark.slow

START = datetime(2025, 3, 1, tzinfo=UTC)
SEEDS = [1, *(pytest.param(seed, marks=pytest.mark.nightly) for seed in (2, 3, 4))]
FIELDS = ["deployments", "stateful_sets", "daemon_sets", "cron_jobs", "jobs", "rollouts", "pods", "nodes"]
FIELDS += ["argocd_applications", "services", "ingresses", "network_policies"]
WAYS = ["not-dumped", "forbidden", "damaged", "failed"]
FALSE_NEWS = re.compile(r"Removed|Added|Downgraded|\*\*Check|No changes")


def read_cluster(folder, objects, day, field="", way=""):
    """Return the facts of a dump with a file for each kind, of which one is taken away."""
    folder = folder / f"dump-{day}"
    folder.mkdir()
    for kind in KINDS:
        items = [item for item in objects if item["kind"] == kind.name]
        text = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
        is_served = not {*CORE, "argoproj.io"}.isdisjoint(kind.groups) or kind.field == "custom_resource_definitions"
        if is_served and (kind.field, way) != (field, "not-dumped"):
            is_damaged = (kind.field, way) == (field, "damaged")
            (folder / f"{kind.resource}.json").write_text(text[:-9] if is_damaged else text)
    facts = FactSet(**read_dump(folder, KINDS, START + timedelta(days=day)))
    return without(facts, field, cause=way) if way in ("forbidden", "failed") else facts


def diff(folder, *sides):
    arguments = ["diff", "-C", str(folder), "-o", "markdown", *sides]
    return CliRunner().invoke(main, arguments, catch_exceptions=False).output


def diff_facts(folder, before, after):
    write_snapshot(before, folder / "a.json")
    write_snapshot(after, folder / "b.json")
    return diff(folder, str(folder / "a.json"), str(folder / "b.json"))


def record(folder, *days):
    """Return the day, kind, name and new version of each change in the history of these facts."""
    for facts in days:
        write_history(folder / "history.jsonl", facts)
    changes = read_history(folder / "history.jsonl").changes
    return sorted(((change.at - START).days, change.kind, change.name.lower(), change.after) for change in changes)


def list_outcomes(facts):
    scores = SCORER(facts).scores
    return {(score.application.name, rule): each.outcome for score in scores for rule, each in score.findings.items()}


def read_pages(facts):
    return "\n".join(map(str, render(facts, PageOptions())))


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("field", FIELDS)
def test_without_one_kind(seed, field, tmp_path):
    way = WAYS[(seed + FIELDS.index(field)) % len(WAYS)]
    kind = "StatefulSet" if field == "deployments" else "Deployment"
    before = read_cluster(tmp_path, draw_cluster(seed, OLD, kind), 0)
    partial = read_cluster(tmp_path, draw_cluster(seed, NEW, kind), 1, field, way)
    whole = read_cluster(tmp_path, draw_cluster(seed, NEW, kind), 2)
    cause = str(getattr(partial, field).gap().missing)

    assert record(tmp_path, before, partial, whole) == [(1, "upgraded", "jellyfin", NEW)]

    opening = diff_facts(tmp_path, before, partial)
    assert f"| {OLD} | {NEW} |" in opening
    assert not FALSE_NEWS.search(opening)
    assert cause in opening
    assert "|" not in diff_facts(tmp_path, partial, whole)

    outcomes = list_outcomes(partial)
    assert outcomes["jellyfin", "non-root"] == "pass"
    truth = list_outcomes(whole)
    assert [key for key in truth if outcomes.get(key, "unknown") not in ("unknown", truth[key])] == []

    measured = measure_all(partial)
    for name, complete in measure_all(whole).items():
        taken = measured[name]
        if isinstance(taken.value, int | float) and not (taken.gap or taken.bounds):
            assert taken.value == complete.value, name

    pages = read_pages(partial)
    assert NEW in pages
    assert cause in pages


@pytest.mark.parametrize(
    ("kind", "path", "value", "is_lost"),
    [
        ("Pod", "spec.priority", 2e9, False),
        ("Pod", "spec.priority", "high", True),
        ("Pod", "status.containerStatuses.0.restartCount", "0", False),
        ("Pod", "metadata.creationTimestamp", "yesterday", True),
        ("Deployment", "spec.replicas", 1.0, False),
        ("Deployment", "spec.template.metadata.labels.shard", 7, False),
        ("Pod", "spec.tolerations", [None], False),
        ("Pod", "spec.tolerations", "all", True),
        ("Deployment", "spec.template.spec.containers.0.env", [{"name": "DEBUG", "value": True}], False),
        ("Service", "spec.ports.0.port", 80.0, False),
    ],
)
def test_with_one_spoiled_field(kind, path, value, is_lost, tmp_path):
    before = read_cluster(tmp_path, draw_cluster(2, OLD, "Deployment"), 0)
    objects = draw_cluster(2, NEW, "Deployment")
    *parents, key = (int(step) if step.isdigit() else step for step in path.split("."))
    (item,) = (item for item in objects if (item["kind"], item["metadata"].get("namespace")) == (kind, "jellyfin"))
    reduce(getitem, parents, item)[key] = value
    spoiled = read_cluster(tmp_path, objects, 1)

    assert record(tmp_path, before, spoiled) == [(1, "upgraded", "jellyfin", NEW)]
    assert len(spoiled.pods.known) == len(before.pods.known)
    assert list_outcomes(spoiled) == list_outcomes(before)
    assert not FALSE_NEWS.search(diff_facts(tmp_path, before, spoiled))
    if is_lost:
        assert path in read_pages(spoiled)


def commit_days(folder, *days):
    """Commit each day's files, and return the facts of each commit."""
    repository = GitFolder(folder)
    repository.git("remote", "add", "origin", URL)
    settings = Settings(sources=SourcesSettings(gitops=GitopsSettings(url=str(folder))))
    facts = []
    for day, files in enumerate(days):
        for file in folder.rglob("*.yaml"):
            file.unlink()
        texts = {name: body if isinstance(body, str) else yaml.safe_dump(body) for name, body in files.items() if body}
        repository.commit(texts, f"Day {day}")
        facts.append(read_live(settings, START + timedelta(days=day)))
    return facts


GAPS_IN_GIT = {
    "repository": ("argo/more.yaml", argo_application("more", "apps", URL.replace("infra", "more")), "another repo"),
    "folder": ("argo/more.yaml", argo_application("more", "lost"), "argo/more.yaml"),
    "application": ("more/{}.yaml", "apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec: [", "more/{}.yaml"),
    "workload": ("apps/{}/workload.yaml", "apiVersion: apps/v1\nkind: Deployment\nspec: [", "apps/{}/workload.yaml"),
    "tool": ("helmfile.yaml", "releases:\n- name: wiki\n  chart: acme/wiki\n", "helmfile"),
}


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("gap", GAPS_IN_GIT)
def test_without_one_part_of_a_repository(seed, gap, tmp_path):
    old, name = draw_repository(seed, OLD)
    new, _ = draw_repository(seed, NEW)
    file, content, cause = GAPS_IN_GIT[gap]
    days = commit_days(tmp_path, old, new | {file.format(name): content}, new)

    opening = diff(tmp_path, "HEAD~2", "HEAD~1")
    assert f"ellyfin | {OLD} | {NEW} |" in opening
    assert not FALSE_NEWS.search(opening)
    assert cause.format(name) in opening
    assert not FALSE_NEWS.search(diff(tmp_path, "HEAD~1", "HEAD"))

    changes = record(tmp_path, *days)
    assert (1, "upgraded", "jellyfin", NEW) in changes
    assert [kind for _, kind, *_ in changes] == ["upgraded"] * (3 if seed % 2 else 4)
    assert NEW in read_pages(days[1])


@pytest.mark.parametrize("gap", ["repository", "tool"])
def test_a_removal_beside_a_lasting_gap_is_told_once(gap, tmp_path):
    files, _ = draw_repository(2, OLD)
    file, content, _ = GAPS_IN_GIT[gap]
    fewer = files | {"argo/jellyfin.yaml": None}
    days = commit_days(tmp_path, files, files | {file: content}, fewer | {file: content}, fewer)
    assert "| Removed | jellyfin |" in diff(tmp_path, "HEAD~2", "HEAD~1")
    assert record(tmp_path, *days) == [(2, "removed", "jellyfin", "")]


def test_an_application_that_moves_into_a_helmfile_is_not_removed(tmp_path):
    files, _ = draw_repository(2, OLD)
    file, content, _ = GAPS_IN_GIT["tool"]
    moved = {"argo/jellyfin.yaml": None, file: f"{content}- name: jellyfin\n  chart: acme/jellyfin\n"}
    days = commit_days(tmp_path, files | {file: content}, files | moved)
    assert not FALSE_NEWS.search(diff(tmp_path, "HEAD~1", "HEAD"))
    assert record(tmp_path, *days) == []


def test_two_broken_files_are_not_the_same_gap(tmp_path):
    files = {"argo/all.yaml": argo_application("all", "apps")}
    files |= {f"apps/{name}.yaml": deployment(f"{name}/{name}") for name in ("ledger", "orchard", "pantry", "quill")}
    _, broken, _ = GAPS_IN_GIT["workload"]
    days = commit_days(tmp_path, files | {"apps/ledger.yaml": broken}, files | {"apps/quill.yaml": broken})
    assert record(tmp_path, *days) == []


def test_the_version_of_another_application_is_no_upgrade():
    before = State(START, versions={"Redis": "6.0"}, owners={"Redis": "ledger"})
    after = State(START, versions={"Redis": "7.0"}, owners={"Redis": "quill"}, gaps={"stateful_sets": "all"})
    assert History((before, after)).changes == ()


def test_a_gap_that_comes_back_replays_no_change():
    whole = State(START, applications={"ledger": "Healthy", "quill": "Healthy"})
    january = replace(whole, gaps={"stateful_sets": "all"})
    june = replace(january, applications={"ledger": "Healthy"})
    assert History((january, whole, june)).changes == ()


def test_a_new_public_host_is_told_beside_a_new_gap(tmp_path):
    objects = draw_cluster(2, OLD, "Deployment")
    more = [*objects, deployment("shop/shop"), service("shop/shop"), ingress()]
    text = diff_facts(tmp_path, read_cluster(tmp_path, objects, 0), read_cluster(tmp_path, more, 1, "jobs", "failed"))
    assert HOST in text


@pytest.mark.parametrize("field", ["ingresses", "services", "pods"])
def test_a_gap_does_not_mend_a_broken_service(field, tmp_path):
    facts = read_cluster(tmp_path, [deployment("shop/shop"), service("shop/shop", "typo"), ingress()], 0)
    assert "Better" not in diff_facts(tmp_path, facts, without(facts, field, cause="forbidden"))


def test_a_gap_does_not_open_a_route_that_traefik_drops(tmp_path):
    dropped = ingress_route()
    dropped["spec"]["routes"][0]["middlewares"] = [{"name": "headers", "namespace": "traefik"}]
    workload = deployment("shop/shop") | {"kind": "StatefulSet"}
    facts = read_objects([workload, service("shop/shop"), *running(), dropped])
    partial = without(facts, "deployments", cause="forbidden")
    (tmp_path / "mkdocs.yml").write_text(f"site_name: Lab\nplugins: [kubefolio: {{exposure: {{internet: [{HOST}]}}}}]")
    for sides in ((facts, partial), (partial, facts)):
        assert "| shop |" not in diff_facts(tmp_path, *sides)
    mended = read_objects([workload, service("shop/shop"), *running(), ingress_route()])
    assert "This opens shop" in diff_facts(tmp_path, facts, without(mended, "volume_claims", cause="forbidden"))


@pytest.mark.parametrize("way", ["not-dumped", "forbidden", "failed"])
def test_unread_pods_of_an_operator_improve_no_share_of_checks(way, tmp_path):
    spec = {"containers": [{"name": "postgres", "image": "postgres:17.2"}]}
    owner = {"kind": "Cluster", "name": "postgres", "controller": True}
    database = thing("v1", "Pod", "data/postgres-1", spec, ownerReferences=[owner], status={"phase": "Running"})
    objects = [*draw_cluster(2, OLD, "Deployment"), database]
    whole = read_cluster(tmp_path, objects, 0)
    partial = read_cluster(tmp_path, objects, 1, "pods", way)
    taken = measure_all(partial)["scorecard.non_root"]
    assert taken.value > measure_all(whole)["scorecard.non_root"].value
    assert taken.gap == partial.pods.gap()
    assert "Better" not in diff_facts(tmp_path, whole, partial)


def test_the_corrected_version_of_flux_is_no_upgrade(tmp_path):
    marks = labels(instance="flux-system", part_of="flux", version="v2.5.1")
    flux = deployment("flux-system/kustomize-controller", "ghcr.io/fluxcd/kustomize-controller:v1.5.1", labels=marks)
    corrected = take_state(read_cluster(tmp_path, [flux], 0))
    released = replace(corrected, versions={"Flux": "v1.5.1"}, regrouped={})
    upgraded = replace(corrected, versions={"Flux": "v2.6.0"})
    assert [change.after for change in History((released, corrected, upgraded)).changes] == ["v2.6.0"]


@pytest.mark.parametrize("containers", ["containerStatuses", "initContainerStatuses"])
@pytest.mark.parametrize(
    ("key", "state", "time"), [("state", "running", "startedAt"), ("lastState", "terminated", "finishedAt")]
)
def test_a_dump_without_nodes_is_no_older_than_its_containers(containers, key, state, time, tmp_path):
    status = {
        "startTime": "2025-02-01T00:00:00Z",
        containers: [{"name": "shop", key: {state: {time: START.isoformat()}}}],
    }
    facts = read_cluster(tmp_path, [thing("v1", "Pod", "shop/shop", {"containers": []}, status=status)], 9)
    assert facts.pods.origin.observed_at == START


def test_an_old_restart_is_no_new_crash_in_a_dump_without_nodes(tmp_path):
    stop = {"exitCode": 1, "startedAt": "2025-02-28T13:05:00Z", "finishedAt": "2025-02-28T13:06:00Z"}
    container = {"name": "shop", "restartCount": 4, "lastState": {"terminated": stop}}
    heartbeat = {"type": "Ready", "status": "True", "lastHeartbeatTime": START.isoformat()}
    node = thing("v1", "Node", "/one", status={"conditions": [heartbeat]})
    objects = [node, deployment("shop/shop"), pod("shop/shop", containerStatuses=[container])]
    partial = read_cluster(tmp_path, objects, 1, "nodes", "not-dumped")
    assert "crashing" not in diff_facts(tmp_path, read_cluster(tmp_path, objects, 0), partial)
