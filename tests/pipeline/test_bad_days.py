"""Whatever happens in whichever order, no unapproved name is published and no recorded day is lost."""

from __future__ import annotations

import json
import re
import shutil
import tempfile
from contextlib import ExitStack
from datetime import datetime, timedelta
from pathlib import Path

import msgspec
import pytest
from click.testing import CliRunner
from hypothesis import HealthCheck, Phase, note, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule, run_state_machine_as_test

from kubefolio.cli import main
from kubefolio.privacy.decisions import Choice, Decisions, read_decisions, write_decisions
from kubefolio.publish.record import read_record
from tests.privacy import KEY, redactor
from tests.real.servers.faults import Answer, Faults, status
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeconfig import CONTEXT, write_kubeconfig

APPLICATIONS = ("zebrabank", "zebrashop", "okapi-labs")
APPROVALS = (
    (Choice(others="publish"), APPLICATIONS),
    (Choice(("zebra*",)), APPLICATIONS[:2]),
    (Choice(("okapi-labs",)), APPLICATIONS[2:]),
)
"""Ways to publish, each with the names that it approves."""
NAMES = redactor().names
CONFIG = f"""
site_name: Bad days
site_url: https://site.example.org/
theme: {{name: material}}
plugins:
  - search
  - kubefolio: {{sources: {{kubernetes: {CONTEXT}}}, aliases: {{key_file: key}}}}
  - kubefolio/gate
"""
GROUPS = ("apps/v1", "batch/v1", "networking.k8s.io/v1")
SNAPSHOT = Path("snapshot.json")
HISTORY = Path("history.jsonl")
KEY_FILE = Path("key")


def describe_object(name, **metadata):
    return {"metadata": {"name": name, "uid": "1", "creationTimestamp": "2026-01-01T00:00:00Z", **metadata}}


def describe_deployment(name):
    containers = [
        {"name": "app", "image": f"harbor.example.com/library/{name}:1.0"},
        {"name": "proxy", "image": f"nginx:1.27-{name}"},
    ]
    pod = {"metadata": {"labels": {"app": name}}, "spec": {"containers": containers}}
    spec = {"replicas": 1, "selector": {"matchLabels": {"app": name}}, "template": pod}
    return describe_object(name, namespace=name) | {"spec": spec, "status": {"readyReplicas": 1}}


def describe_ingress(name):
    return describe_object(name, namespace=name) | {"spec": {"rules": [{"host": f"{name}.example.org"}]}}


def read_files(paths):
    return {path: path.read_bytes() for path in paths if path.is_file()}


class _BadDays(RuleBasedStateMachine):
    """An owner, a site, and a small API server. A file is judged by the decisions at the time it's written."""

    build_command = ("build", "--markdown", "site")

    def __init__(self):
        super().__init__()
        self.running = set(APPLICATIONS)
        self.unapproved = set(APPLICATIONS)
        self.recorded_days = 0
        self.is_failing = False
        self.faults = Faults()
        self.stack = ExitStack()
        folder = Path(self.stack.enter_context(tempfile.TemporaryDirectory()))
        url = self.stack.enter_context(serving(self.answer, self.faults))
        patch = self.stack.enter_context(pytest.MonkeyPatch.context())
        patch.chdir(folder)
        patch.setenv("XDG_DATA_HOME", str(folder / "home"))
        patch.setenv("KUBECONFIG", str(write_kubeconfig(folder / "kubeconfig", url=url, token="test")))
        Path("docs").mkdir()
        Path("docs/index.md").write_text("# Home\n")
        Path("mkdocs.yml").write_text(CONFIG)
        KEY_FILE.write_bytes(KEY)

    def teardown(self):
        self.stack.close()

    def answer(self, request):
        resource = request.path.partition("?")[0].rstrip("/").rpartition("/")[2]
        return Answer(body=json.dumps({"metadata": {}, "items": []} | self.list_bodies().get(resource, {})).encode())

    def list_bodies(self):
        return {
            "version": {"gitVersion": "v1.34.0"},
            "apis": {"groups": [{"versions": [{"groupVersion": group}]} for group in GROUPS]},
            "namespaces": {"items": [describe_object(name) for name in ("kube-system", *self.running)]},
            "deployments": {"items": [describe_deployment(name) for name in self.running]},
        }

    def has_key(self):
        return KEY_FILE.exists() and KEY_FILE.read_bytes() == KEY

    def run(self, *command, replaces=()):
        """Run a command, and search its output, all that it wrote, and the files that it should replace."""
        before = read_files((SNAPSHOT, HISTORY, *Path("site").rglob("*")))
        result = CliRunner().invoke(main, command, catch_exceptions=False)
        after = read_files((SNAPSHOT, HISTORY, *Path("site").rglob("*")))
        note(f"{command}: exit {result.exit_code}, key {self.has_key()}, failing {self.is_failing}, {self.unapproved}")
        if self.has_key() and not self.is_failing:
            assert result.exit_code == 0, result.output
        public = {"output": result.output.encode()}
        if result.exit_code:
            assert after == before, result.output
        else:
            public |= {path: data for path, data in after.items() if path in replaces or before.get(path) != data}
        for place, data in public.items():
            text = f"{place} {data.decode(errors='replace')}".lower()
            assert not [name for name in self.unapproved if name in text], place
        return result.output

    def read_history(self):
        return [json.loads(line) for line in HISTORY.read_text().splitlines()]

    @initialize(approval=st.sampled_from(APPROVALS))
    def publish(self, approval):
        choice, approved = approval
        write_decisions(Decisions(names=choice, key=NAMES.key), Path())
        self.unapproved -= set(approved)
        self.snapshot()
        assert all(name in HISTORY.read_text() for name in approved)

    @rule(chance=st.randoms(use_true_random=True))
    def pass_a_day(self, chance):
        """Let things happen, then run a command. As rules of their own, most events would never meet a command."""
        if chance.random() < 0.3:
            self.take_back(chance.choice(APPLICATIONS), chance.choice(["alias", "hide"]))
        if chance.random() < 0.1:
            self.running.discard(chance.choice(APPLICATIONS))
        if chance.random() < 0.3:
            KEY_FILE.unlink(missing_ok=True)
        elif chance.random() < 0.8:
            KEY_FILE.write_bytes(KEY)
        self.faults.clear()
        self.is_failing = chance.random() < 0.2
        if self.is_failing:
            self.faults.set(chance.choice(["/deployments", "/namespaces", "/api"]), status(chance.choice([401, 403])))
        chance.choice([self.snapshot, self.build, self.build_from_snapshot, self.review, self.diff])()

    def snapshot(self):
        self.run("snapshot", "snapshot.json", replaces=(SNAPSHOT, HISTORY))
        self.age_history()

    def age_history(self):
        """Move the history one day into the past."""
        lines = self.read_history()
        for line in lines:
            line["at"] = (datetime.fromisoformat(line["at"]) - timedelta(days=1)).isoformat()
        HISTORY.write_text("".join(f"{json.dumps(line)}\n" for line in lines))

    def build(self, *options):
        shutil.rmtree("site", ignore_errors=True)
        self.run(*self.build_command, *options)

    def build_from_snapshot(self):
        self.build("--from", str(SNAPSHOT))

    def review(self):
        self.run("review", "--yes")

    def diff(self):
        self.run("diff", self.read_history()[0]["at"][:10])

    def take_back(self, name, answer):
        """Take a name back, on a computer that has the first key."""
        decisions = read_decisions(Path())
        aliases = (*getattr(decisions.names, answer), NAMES.alias_of(name))
        names = msgspec.structs.replace(decisions.names, **{answer: aliases})
        write_decisions(msgspec.structs.replace(decisions, names=names, key=NAMES.key), Path())
        self.unapproved.add(name)

    @invariant()
    def no_day_is_gone(self):
        days = len({line["at"][:10] for line in self.read_history()})
        assert days >= self.recorded_days
        self.recorded_days = days


class _BadDaysOfAWholeSite(_BadDays):
    build_command = ("build",)


def list_own_words():
    """Return the words of the built site's styles and markup, alone and in pairs, that need an approval as a name."""
    files = (
        "assets/kubefolio.css",
        "assets/kubefolio.js",
        "applications/index.html",
        "checks/index.html",
        "architecture/index.html",
    )
    text = re.sub(r"kf-icon--.*", "", "".join(Path("site", file).read_text() for file in files))
    words = {*re.findall(r"\b[a-z]{4,}\b", text), *re.findall(r"\b[a-z]+-[a-z0-9]+\b", text)}
    return sorted(word for word in words if NAMES.has_unknown_part(word) and not re.search("zebra|okapi|labs", word))


class _Unattended(_BadDays):
    """Only the cluster changes. Each day has one build, as `--every` runs it."""

    def __init__(self):
        super().__init__()
        self.node = "thorin"
        self.renamed = "grafana"
        self.routed = set(APPLICATIONS)
        self.rebuilds = 0
        self.day = 0
        self.advice = ""

    def list_bodies(self):
        bodies = super().list_bodies()
        bodies["version"] = {"gitVersion": f"v1.34.{self.day}"}
        bodies["namespaces"]["items"][0]["metadata"]["uid"] = f"cluster-{self.rebuilds}"
        bodies["deployments"]["items"].append(describe_deployment(self.renamed))
        bodies["nodes"] = {"items": [describe_object(self.node)]}
        bodies["ingresses"] = {"items": [describe_ingress(name) for name in self.routed]}
        return bodies

    def configure(self, option=""):
        options = f"dependencies: {{add: {{grafana: [grafana]}}}}, {option} aliases:"
        Path("mkdocs.yml").write_text(CONFIG.replace("aliases:", options))

    @initialize()
    def publish(self):
        write_decisions(Decisions(names=Choice(("zebra*",)), domains=Choice(("example.org",))), Path())
        self.unapproved = {"okapi-labs", "thorin"}
        self.configure()
        self.run("build")
        self.words = list_own_words()

    @rule(chance=st.randoms(use_true_random=True))
    def pass_a_day(self, chance):
        self.day += 1
        self.age_history()
        self.node, self.renamed = chance.sample(self.words, 2)
        self.routed ^= {chance.choice(APPLICATIONS)}
        is_continued = self.advice and chance.random() < 0.7
        is_rebuilt = self.day == 2 or chance.random() < 0.2
        if is_continued:
            self.configure(f"{self.advice},")
        self.rebuilds += is_rebuilt
        note(f"node {self.node}, application {self.renamed}")
        output = self.run("build", "--no-strict")

        version = f"1.34.{self.day}"
        assert version in Path("site/facts.json").read_text()
        assert "unknown application 'grafana'" in output
        assert Path("site/applications", NAMES.alias_of(self.renamed)).exists()
        assert "Worker 1" in Path("site/architecture/index.html").read_text()
        assert not any(self.renamed in line.get("applications", ()) for line in self.read_history())

        is_recorded = bool(is_continued) or not (is_rebuilt or self.advice)
        self.advice = "".join(re.findall(r'rebuilt_from:\s+\["\w+"\](?!\. To see its)', output))
        assert (version in HISTORY.read_text(), not self.advice) == (is_recorded, is_recorded)
        assert read_record(Path("site")).problems == (1 if is_recorded else 2)


def explore(machine, examples, steps=12):
    limits = settings(
        max_examples=examples,
        stateful_step_count=steps,
        deadline=None,
        database=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(seed(1)(machine), settings=limits)


@pytest.mark.slow
def test_nothing_leaks_and_no_day_is_lost():
    explore(_BadDays, examples=5)


@pytest.mark.slow
@pytest.mark.parametrize(("examples", "steps"), [(2, 5), pytest.param(6, 12, marks=pytest.mark.nightly)])
def test_nothing_in_the_cluster_freezes_the_site_or_silently_ends_its_history(examples, steps):
    explore(_Unattended, examples, steps)


@pytest.mark.nightly
def test_nothing_leaks_from_a_whole_site():
    explore(_BadDaysOfAWholeSite, examples=10)
