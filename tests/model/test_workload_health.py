"""Which of several signs decides the state of a workload, a Job or a CronJob."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.model.status.workload_health import judge_cron_job, judge_job, judge_pod, judge_replicas
from tests.scenarios.moments import LONG_AGO, NOW
from tests.scenarios.objects import found, node, owned_by, pod, workload

NEW = NOW - timedelta(minutes=9)
READY = {"ready": True, "phase": "Running", "reason": ""}
WAITS = {"ready": False, "phase": "Pending", "reason": "", "started_at": NEW}
STUCK = WAITS | {"started_at": NOW - timedelta(minutes=10)}
CRASHES = READY | {"ready": False, "reason": "CrashLoopBackOff"}
FAILED = READY | {"ready": False, "phase": "Failed", "reason": "Error"}
LOST = READY | {"node": "cellar"}


def cluster(kind, name, *pods):
    plain = {"owner": owned_by(kind, name), "node": "attic", "started_at": LONG_AGO}
    built = [pod(f"{name}-{at}", **plain | fields) for at, fields in enumerate(pods)]
    return replace(FactSet(), pods=found(*built), nodes=found(node("attic"), node("cellar", ready=False)))


@pytest.mark.parametrize(
    ("fields", "state", "explains"),
    [
        (READY, "healthy", False),
        (LOST, "node-down", True),
        (WAITS, "starting", False),
        (STUCK, "unavailable", True),
        (WAITS | {"reason": "Unschedulable"}, "starting", False),
        (STUCK | {"reason": "Unschedulable"}, "unschedulable", True),
        (WAITS | {"reason": "Unheard"}, "unavailable", True),
        (CRASHES | {"is_terminating": True}, "starting", False),
        (FAILED, "run-failed", True),
        (FAILED | {"phase": "Succeeded"}, "completed", False),
    ],
)
def test_a_pod_has_ten_minutes_to_start(fields, state, explains):
    facts = cluster("Other", "web", fields)
    part = judge_pod(facts.pods.known[0], facts)
    assert (part.state, part.pod is not None) == (state, explains)


@pytest.mark.parametrize(
    ("desired", "ready", "progress", "pods", "state"),
    [
        (0, 0, "done", [], "stopped"),
        (0, 0, "done", [CRASHES], "crashing"),
        (1, 1, "paused", [READY], "paused"),
        (1, 1, "failed", [READY, CRASHES], "update-failed"),
        (1, 0, "failed", [], "update-failed"),
        (1, 0, "failed", [CRASHES], "crashing"),
        (2, 1, "failed", [READY, LOST], "node-down"),
        (2, 1, "updating", [READY, WAITS], "updating"),
        (1, 0, "updating", [], "starting"),
        (2, 1, "done", [READY, WAITS], "starting"),
        (2, 1, "done", [READY], "unavailable"),
        (2, 1, "unreported", [READY, READY], "healthy"),
        (2, 1, "done", [READY, READY], "unavailable"),
        (2, 2, "unreported", [READY], "healthy"),
        (1, 1, "done", [READY, LOST | {"is_terminating": True}, FAILED], "healthy"),
        (2, 1, "done", [READY, LOST | {"is_terminating": True}], "node-down"),
    ],
)
def test_replicas_and_their_pods(desired, ready, progress, pods, state):
    owner = workload("StatefulSet", "web", "db", desired=desired, ready=ready, progress=progress)
    assert judge_replicas(owner, cluster("StatefulSet", "db", *pods)).state == state


def test_the_pod_with_the_most_restarts_explains_a_failure():
    facts = cluster("StatefulSet", "db", *(CRASHES | {"restarts": count} for count in (3, 9, 1)))
    assert judge_replicas(workload("StatefulSet", "web", "db", ready=0), facts).pod.restarts == 9


def job(name="run", progress="updating", **fields):
    return workload("Job", "web", name, **{"ready": 0, "progress": progress} | fields)


@pytest.mark.parametrize(
    ("fields", "pods", "state", "culprit"),
    [
        ({"progress": "failed"}, [FAILED | {"started_at": NEW}, FAILED], "run-failed", "run-0"),
        ({"progress": "failed"}, [FAILED, WAITS | {"started_at": None}], "run-failed", "run-0"),
        ({"progress": "failed"}, [READY], "run-failed", None),
        ({"progress": "done"}, [FAILED], "completed", None),
        ({"ready": 1}, [FAILED], "completed", None),
        ({"suspended": True}, [], "suspended", None),
        ({"progress": "paused"}, [], "suspended", None),
        ({}, [FAILED], "running", None),
        ({"progress": "unreported"}, [FAILED], "run-failed", "run-0"),
        ({}, [STUCK], "unavailable", "run-0"),
        ({}, [STUCK | {"phase": "Running"}], "running", None),
        ({}, [WAITS], "running", None),
        ({}, [CRASHES], "crashing", "run-0"),
    ],
)
def test_a_job_may_try_again(fields, pods, state, culprit):
    part = judge_job(job(**fields), cluster("Job", "run", *pods))
    assert (part.state, part.pod and part.pod.name, part.subject.kind) == (state, culprit, "Job")


@pytest.mark.parametrize(
    ("fields", "runs", "owner", "state"),
    [
        ({"suspended": True}, ["failed"], "", "suspended"),
        ({"progress": "done"}, ["failed"], "", "completed"),
        ({"progress": "failed"}, [], "", "run-failed"),
        ({}, ["done", "failed", "updating"], "", "run-failed"),
        ({}, ["failed", "done", "paused"], "", "completed"),
        ({}, [], "night-29", "run-failed"),
        ({}, [], "night-shift-29", "scheduled"),
        ({}, ["updating"], "night-29", "scheduled"),
    ],
)
def test_a_cron_job_is_as_good_as_its_last_run_that_ended(fields, runs, owner, state):
    jobs = [job(f"run{at}", progress, created_at=NEW + timedelta(minutes=at)) for at, progress in enumerate(runs)]
    facts = cluster("Job", owner, FAILED)
    part = judge_cron_job(workload("CronJob", "web", "night", **fields), jobs, facts.pods.known, facts)
    assert (part.state, part.subject.kind) == (state, "CronJob")
