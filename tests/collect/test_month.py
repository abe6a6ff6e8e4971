"""Two laptops and CI share a site for a month, with the usual mishaps. Nothing is lost, and nothing private is in Git.

The seed chooses who records when, how they pull, and the day of each mishap.
"""

import os
import re
import shutil
from contextlib import chdir, contextmanager
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from random import Random

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.collect.recording.history import read_history
from tests.collect.clones import git
from tests.model.backup_objects import volume
from tests.model.manifests import deployment, service, thing
from tests.privacy.twins.sources import answer_with_objects
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeconfig import CONTEXT, write_kubeconfig

SEEDS = (0, *(pytest.param(seed, marks=pytest.mark.nightly) for seed in range(1, 7)))
START = datetime(2026, 10, 15, tzinfo=UTC)
DAYS = 30
BACKUPS_LAST = timedelta(days=7)
"""Velero then deletes them, so only the history knows the whole month."""

APPLICATION = "quillfeather"
NODE = "marrowgate-node"
HOST = "ledger.thistlewick.net"
PRIVATE = (APPLICATION, "marrowgate", "thistlewick")
"""These are too long to appear in Base64 by chance."""
HIDDEN_TOTALS = re.compile(r'"(scorecard\.|backups[".]|checks")')


class Cluster:
    """A cluster with a right clock. It has a new version each day, and a backup each night."""

    def __init__(self, chance):
        """Choose the night whose backup fails."""
        self.now = START
        self._failed_night = START + timedelta(days=chance.randrange(DAYS - 1), hours=2)

    def answer(self, request):
        """Answer as the API server does."""
        answer = answer_with_objects([*self._list_workloads(), *self._list_backups()])(request)
        return Answer(answer.status, answer.body, (("Date", format_datetime(self.now, usegmt=True)),))

    def list_nights(self):
        """Return whether each backup so far has completed, by its time."""
        nights = (START + timedelta(days=number, hours=2) for number in range(DAYS + 1))
        return {night: night != self._failed_night for night in nights if night < self.now}

    def _list_workloads(self):
        yield thing("v1", "Namespace", "/kube-system", uid="0b9d6f0e-5c1a-4c57-9a51-7d1f3f6f2a10")
        yield thing("v1", "Node", f"/{NODE}", status={"conditions": [{"type": "Ready", "status": "True"}]})
        day = (self.now - START).days
        grafana = deployment("shop/grafana", f"grafana/grafana:11.{day}.0")
        if day % 3:  # so the audit's totals change too
            grafana["spec"]["template"]["spec"]["containers"][0]["resources"] = {"limits": {"memory": "1Gi"}}
        yield grafana
        yield from volume()
        place = f"{APPLICATION}/{APPLICATION}"
        yield deployment(place)
        yield service(place, APPLICATION)
        paths = [{"path": "/", "backend": {"service": {"name": APPLICATION}}}]
        yield thing("networking.k8s.io/v1", "Ingress", place, {"rules": [{"host": HOST, "http": {"paths": paths}}]})

    def _list_backups(self):
        for night, is_complete in self.list_nights().items():
            if self.now < night + BACKUPS_LAST:
                name = f"nightly-{night:%Y%m%d}"
                status = {
                    "phase": "Completed" if is_complete else "Failed",
                    "startTimestamp": night.isoformat(),
                    "completionTimestamp": night.isoformat(),
                    "expiration": (night + BACKUPS_LAST).isoformat(),
                }
                parts = {
                    "status": status,
                    "labels": {"velero.io/schedule-name": "nightly", "velero.io/backup-name": name},
                }
                yield thing("velero.io/v1", "Backup", f"velero/{name}", {"ttl": "168h0m0s"}, **parts)
                source = {"sourceNamespace": "shop", "sourcePVC": "orders-1"}
                yield thing("velero.io/v2alpha1", "DataUpload", f"velero/{name}", source, **parts)


class Computer:
    """A computer with its own key, cache and clone of the site."""

    def __init__(self, home, **environment):
        """Name its folders."""
        home.mkdir()
        self.home = home
        self.site = home / "site"
        self.key = home / "data/kubefolio/alias-key"
        self._environment = {
            "XDG_DATA_HOME": str(home / "data"),
            "XDG_CACHE_HOME": str(home / "cache"),
            "GIT_CONFIG_GLOBAL": os.devnull,
            **environment,
        }

    @contextmanager
    def _in_use(self):
        with pytest.MonkeyPatch.context() as patch, chdir(self.site if self.site.exists() else self.home):
            for name, value in self._environment.items():
                patch.setenv(name, value)
            yield

    def run(self, *arguments, code=0):
        """Run a command of kubefolio, and return its output in one line."""
        with self._in_use():
            result = CliRunner().invoke(main, arguments, catch_exceptions=False)
        assert result.exit_code == code, result.output
        return " ".join(result.output.split())

    def read_history(self):
        """Return the history as this computer's key opens it."""
        with self._in_use():
            return read_history("history.jsonl")

    def copy_key(self, other):
        """Get another computer's key."""
        self.key.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        shutil.copy(other.key, self.key)

    def clone(self, origin):
        """Replace the site's folder by a fresh clone."""
        shutil.rmtree(self.site, ignore_errors=True)
        git(self.home, "clone", origin, self.site)

    def commit(self):
        """Commit all that Git sees."""
        git(self.site, "add", "--all")
        git(self.site, "commit", "--allow-empty", "--message=Update the data")

    def pull(self, how):
        """Merge or rebase. A conflict in the snapshot is resolved as the manual says, and no other may occur."""
        result = git(self.site, "pull", f"--{how}", check=False)
        while result.returncode:
            conflicts = git(self.site, "diff", "--name-only", "--diff-filter=U").stdout.split()
            assert conflicts == ["snapshot.age"], result.stdout + result.stderr
            git(self.site, "checkout", "FETCH_HEAD", "--", "snapshot.age")
            result = git(self.site, "rebase" if how == "rebase" else "merge", "--continue", check=False)


class Month:
    """The owner's two laptops, their repository and its CI. It notes each state when it's recorded."""

    def __init__(self, folder, cluster, url, chance, time_machine):
        """Create a site with `init` on one laptop, and clone it on both."""
        self.cluster = cluster
        self.chance = chance
        self.recorded = {}
        self.origin = folder / "origin.git"
        self._set_clock = time_machine.move_to
        kubeconfig = str(write_kubeconfig(folder / "kubeconfig", url=url, token=""))
        self.laptops = [Computer(folder / name, KUBECONFIG=kubeconfig) for name in ("one", "two")]
        self.ci = Computer(folder / "ci", KUBECONFIG=os.devnull, CI="true")
        self.wait(timedelta(hours=3))

        first, second = self.laptops
        first.run("init", "site", "--from", CONTEXT, "--name", "Ada", "--deploy", "pages", "--yes")
        first.run("review", "--yes")
        first.commit()
        git(folder, "clone", "--bare", first.site, self.origin)
        for computer in (second, self.ci):
            computer.copy_key(first)
        for laptop in self.laptops:
            laptop.clone(self.origin)

    def wait(self, time):
        """Let time pass, and set all clocks right."""
        self.cluster.now += time
        self._set_clock(self.cluster.now, tick=False)

    def record(self, laptop, command="snapshot", clock_error=timedelta()):
        """Read the cluster an hour later, and commit."""
        self.wait(timedelta(hours=1))
        self._set_clock(self.cluster.now + clock_error, tick=False)
        output = laptop.run(command)
        self.wait(timedelta())
        state = laptop.read_history()[-1]
        assert state.at == self.cluster.now, output
        self.recorded[state.at.date()] = state
        laptop.commit()

    def share(self, laptop):
        """Pull and push."""
        laptop.pull(self.chance.choice(("rebase", "no-rebase")))
        git(laptop.site, "push")

    def build_in_ci(self):
        """Build what was pushed, without the cluster."""
        self.ci.clone(self.origin)
        self.ci.run("build", "--from", "snapshot.age")


def clean(month, laptop, _other):
    month.record(laptop, "build")
    git(laptop.site, "clean", "-xfd")


def clone_afresh(month, laptop, _other):
    month.share(laptop)
    laptop.clone(month.origin)


def set_clock_ahead(month, laptop, _other):
    month.record(laptop, clock_error=timedelta(days=month.chance.choice((1, 40, 3650))))


def set_clock_back(month, laptop, _other):
    month.record(laptop, clock_error=-timedelta(days=month.chance.choice((1, 40, 3650))))


def mislay_key(month, laptop, other):
    month.wait(timedelta(hours=1))
    laptop.key.unlink()
    assert "lacks the alias key" in laptop.run("snapshot", code=2)
    assert "nothing is recorded" in laptop.run("build")
    assert not git(laptop.site, "status", "--porcelain").stdout
    laptop.copy_key(other)


def change_key(month, laptop, other):
    """The other laptop has days with the old key that it hasn't pushed yet."""
    month.record(other)
    month.share(laptop)
    old_key = laptop.key.rename(laptop.home / "old-key")
    laptop.run("review", "--old-key", str(old_key))
    month.record(laptop)
    month.share(laptop)
    for computer in (other, month.ci):
        computer.copy_key(laptop)
    month.share(other)
    month.build_in_ci()


MISHAPS = (clean, clone_afresh, set_clock_ahead, set_clock_back, mislay_key, change_key)


def play(month):
    """Record on each day on one of the laptops, which only sometimes pulls and pushes."""
    chance = month.chance
    mishap_by_day = dict(zip(chance.sample(range(1, DAYS), len(MISHAPS)), MISHAPS, strict=True))
    for day in range(DAYS):
        laptop, other = chance.sample(month.laptops, 2)
        if mishap := mishap_by_day.get(day):
            mishap(month, laptop, other)
        month.record(laptop)
        if chance.random() < 0.4:
            month.share(laptop)
        month.wait(START + timedelta(days=day + 1, hours=chance.randrange(3, 15)) - month.cluster.now)
    for laptop in month.laptops:
        month.share(laptop)
    month.record(laptop)
    month.share(laptop)
    month.build_in_ci()


def assert_nothing_is_lost(month):
    """CI's fresh clone has each day's last state as it was recorded, and each night's backup."""
    history = month.ci.read_history()
    kept = {state.at.date(): state for state in history}
    assert kept.keys() == month.recorded.keys()
    assert len({state.measures["scorecard.limits"] for state in history}) == 2
    for day, state in month.recorded.items():
        assert (kept[day].at, kept[day].measures, kept[day].checks) == (state.at, state.measures, state.checks)
        assert kept[day].versions["Grafana"] == state.versions["Grafana"]

    nights = month.cluster.list_nights()
    runs = {day: text for day, text in history[-1].backups.items() if re.fullmatch(r"[\d-]+", day)}
    assert runs == {f"{night:%F}": "1 0" if is_complete else "0 1" for night, is_complete in nights.items()}
    # An application that had its old alias on some days would seem to come and go.
    assert {(change.kind, change.name) for change in history.changes} == {("upgraded", "Grafana")}


def assert_nothing_private_is_committed(origin):
    """Look at every version of every file."""
    log = ("log", "--all", "--patch", "--diff-merges=separate")
    everything = git(origin, *log).stdout.lower()
    assert [name for name in PRIVATE if name in everything] == []
    # The other files name measures, but have no values.
    data = git(origin, *log, "--", ".", ":!.schemas", ":!*.yml", ":!*.md").stdout
    assert '"encrypted"' in data
    assert not HIDDEN_TOTALS.search(data)


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_a_month_loses_nothing_and_commits_nothing_private(seed, tmp_path, time_machine):
    chance = Random(seed)  # noqa: S311  # no secret
    cluster = Cluster(chance)
    with serving(cluster.answer, Faults()) as url:
        month = Month(tmp_path, cluster, url, chance, time_machine)
        play(month)
    assert_nothing_is_lost(month)
    assert_nothing_private_is_committed(month.origin)
