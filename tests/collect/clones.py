"""Computers that record the history of one cluster, each in its own clone of one repository."""

import os
import subprocess
from contextlib import contextmanager
from functools import cache
from itertools import count

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.collect.recording.history import read_history, write_history
from kubefolio.facts.factset import readings
from tests.model.manifests import deployment, thing

_ENVIRONMENT = os.environ | {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_EDITOR": "true"}
STRONG_KEY = "0123456789abcdef" * 4
HIDDEN = "pods.total"
"""The measure that stands for the audit."""


class KilledError(BaseException):
    """Ends a run without a chance to handle it."""


@contextmanager
def failing_write(number, error):
    """Raise an error at the system's nth call that flushes or renames a file. Yield a list that then has it."""
    calls = count()
    raised = []

    def fail_in_turn(call):
        def call_or_fail(*arguments, **options):
            if next(calls) == number:
                raised.append(error)
                raise error
            return call(*arguments, **options)

        return call_or_fail

    with pytest.MonkeyPatch.context() as patch:
        for name in ("fsync", "replace"):
            patch.setattr(os, name, fail_in_turn(getattr(os, name)))
        yield raised


def _list_objects(nodes_ready, pods, version):
    """Return a cluster of three nodes."""
    conditions = ([{"type": "Ready", "status": str(number < nodes_ready)}] for number in range(3))
    nodes = [thing("v1", "Node", f"/n{at}", status={"conditions": ready}) for at, ready in enumerate(conditions)]
    running = [thing("v1", "Pod", f"kube-system/pod{number}", status={"phase": "Running"}) for number in range(pods)]
    return [*nodes, *running, thing("v1", "Namespace", "/kube-system"), deployment("web/grafana", f"grafana:{version}")]


@cache
def _read_cluster(seen):
    return read_objects(_list_objects(*seen))


def read_cluster(at, seen):
    """Return the facts of a cluster with so many ready nodes and pods, and with a version, at a time."""
    facts = _read_cluster(seen)
    dated = {name: replace(part, origin=replace(part.origin, observed_at=at)) for name, part in readings(facts)}
    return replace(facts, **{name: part for name, part in dated.items() if getattr(facts, name).was_asked})


def git(folder, *arguments, check=True, **environment):
    """Run Git without anybody's configuration."""
    command = ["git", "-C", folder, "-c", "user.name=A", "-c", "user.email=a@example.org", *arguments]
    done = subprocess.run(command, capture_output=True, text=True, check=False, env=_ENVIRONMENT | environment)
    assert not (check and done.returncode), done.stdout + done.stderr
    return done


class Clone:
    """A computer with a clone."""

    def __init__(self, folder, origin=None):
        """Clone another, or start a repository."""
        self.folder = folder
        self.history = folder / "history.jsonl"
        self.hides = False
        self.encrypts = False
        git(folder.parent, *(("clone", origin.folder) if origin else ("init", "--initial-branch=main")), folder)

    def record(self, at, seen):
        """Add a state to the history."""

        def is_public(_group, key):
            return not (self.hides and key == HIDDEN)

        write_history(self.history, read_cluster(at, seen), is_public=is_public, encrypts=self.encrypts)

    def commit(self):
        """Commit all that Git sees."""
        git(self.folder, "add", "--all")
        git(self.folder, "commit", "--allow-empty", "--message=data")

    def pull(self, other, *options, check=True):
        """Get another computer's commits."""
        return git(self.folder, "pull", *(options or ["--no-rebase"]), other.folder, "main", check=check)

    def read(self):
        """Return the ready nodes, the pods and the version at each time."""
        return {
            state.at: (state.measures["nodes.ready"], state.measures.get(HIDDEN), state.versions["Grafana"])
            for state in read_history(self.history)
        }
