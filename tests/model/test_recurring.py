"""Healthy isn't a lucky moment: crashes, evictions and missed schedules count while they recur."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.facts.base import NOT_RECORDED
from kubefolio.model.status.workload_health import judge_pod
from tests.model.running import conditions, judge, owned_by, pod, release, workload
from tests.model.test_health import read_page

HOUR = 60
DAY = 24 * HOUR


def ago(minutes):
    return (NOW - timedelta(minutes=minutes)).isoformat()


def find_state(*objects):
    return judge(release(), *objects).health_verdict.value.state


def restarted(*, restarts=7, lasted=1.5, since=5, code=1, reason="Error", state="running", of="containerStatuses"):
    stop = {"reason": reason, "exitCode": code, "startedAt": ago(since + lasted), "finishedAt": ago(since)}
    container = {"name": "main", "restartCount": restarts, "lastState": {"terminated": stop}, "state": {state: {}}}
    return pod(status={of: [container]})


@pytest.mark.parametrize(
    ("history", "state"),
    [
        ({}, "crashing"),
        ({"code": 0, "reason": "Completed"}, "crashing"),
        ({"lasted": 20, "since": 19}, "crashing"),
        ({"of": "initContainerStatuses"}, "crashing"),
        ({"since": 12}, "healthy"),
        ({"restarts": 2}, "healthy"),
        ({"lasted": 9 * DAY}, "healthy"),
        ({"lasted": 20, "code": 0, "reason": "Completed"}, "healthy"),
        ({"code": 255, "reason": "Unknown"}, "healthy"),
        ({"of": "initContainerStatuses", "state": "terminated"}, "healthy"),
    ],
    ids=str,
)
def test_a_ready_container_is_crashing_until_it_outlasts_its_short_runs(history, state):
    assert find_state(workload(), restarted(**history)) == state


@pytest.mark.parametrize(("earlier_code", "state"), [(0, "crashing"), (1, "healthy")])
def test_a_container_that_has_just_completed_is_crashing_if_that_restarted_it_before(earlier_code, state):
    ended = restarted(code=earlier_code)
    (container,) = ended["status"]["containerStatuses"]
    stop = {"reason": "Completed", "exitCode": 0, "startedAt": ago(2), "finishedAt": ago(1)}
    container["state"] = {"terminated": stop}
    assert find_state(workload(), ended) == state


def test_the_page_of_a_crash_loop_counts_the_restarts():
    assert "7 restarts" in read_page([workload(), restarted()])


def test_a_snapshot_without_the_length_of_the_run_keeps_its_answer():
    facts = read_objects([restarted()])
    (new,) = facts.pods.known
    old = replace(new, last_stop=replace(new.last_stop, started_at=NOT_RECORDED, restarts=NOT_RECORDED))
    assert (judge_pod(new, facts).state, judge_pod(old, facts).state) == ("crashing", "healthy")


@pytest.mark.parametrize(
    ("evicted", "current", "state"),
    [
        ([130, 90, 50], [10], "evicted"),
        ([90, 50], [10], "healthy"),
        ([302, 301, 300], [299], "healthy"),
        ([9 * DAY, 6 * DAY, 3 * DAY], [10], "healthy"),
        ([50, 50, 50], [10, 10, 10], "healthy"),
    ],
    ids=["again and again", "twice", "a burst that's over", "rarely", "all replicas at once"],
)
def test_evictions_count_while_they_recur(evicted, current, state):
    gone = {"phase": "Failed", "reason": "Evicted", "conditions": []}
    statuses = [gone | {"startTime": ago(age)} for age in evicted] + [{"startTime": ago(age)} for age in current]
    pods = [pod(name=f"shop-{number}", status=status) for number, status in enumerate(statuses)]
    assert find_state(workload(), *pods) == state


def cron_job(schedule, succeeded, *, suspend=False, **status):
    template = workload()["spec"]["template"]
    if succeeded:
        status |= {"lastScheduleTime": ago(succeeded), "lastSuccessfulTime": ago(succeeded)}
    spec = {"schedule": schedule, "suspend": suspend, "jobTemplate": {"spec": {"template": template}}}
    return workload("CronJob", spec=spec, status=status)


def run(**status):
    return workload("Job", "by-hand", status=status, ownerReferences=owned_by("CronJob/shop"), creationTimestamp=ago(9))


@pytest.mark.parametrize(
    ("schedule", "in_time", "too_long"),
    [
        ("* * * * *", 50, 2 * HOUR),
        ("*/15 * * * *", 100, 2 * HOUR),
        ("@hourly", 3 * HOUR, 5 * HOUR),
        ("0 */6 * * *", 18 * HOUR, DAY),
        ("*/5 9-17 * * *", 16 * HOUR, DAY),
        ("CRON_TZ=UTC 0 3 * * *", 2 * DAY, 4 * DAY),
        ("0 3 * * mon-fri", 4 * DAY, 22 * DAY),
        ("0 0 31 * *", 180 * DAY, 185 * DAY),
    ],
)
def test_a_cron_job_is_overdue_after_several_schedules(schedule, in_time, too_long):
    assert find_state(cron_job(schedule, in_time)) == "completed"
    assert find_state(cron_job(schedule, too_long)) == "overdue"


@pytest.mark.parametrize(
    ("objects", "state"),
    [
        ([cron_job("@daily", 22 * DAY, active=[{}]), run(startTime=ago(9))], "overdue"),
        ([cron_job("@daily", None, lastScheduleTime=ago(9))], "overdue"),
        ([cron_job("@daily", None, lastScheduleTime=ago(9)), run(succeeded=1)], "completed"),
        ([cron_job("@daily", 22 * DAY, active=[{}]), run(**conditions("Failed", "True"))], "run-failed"),
        ([cron_job("@daily", 22 * DAY, suspend=True)], "suspended"),
        ([cron_job("@daily", None)], "scheduled"),
        ([cron_job("0 0 31 2 *", 900 * DAY)], "completed"),
        ([cron_job("whenever", 900 * DAY)], "completed"),
    ],
    ids=["stuck", "never succeeded", "its Job did", "failed", "suspended", "never ran", "never due", "unreadable"],
)
def test_only_an_unexplained_wait_is_overdue(objects, state):
    assert find_state(*objects) == state


def test_the_pod_of_a_run_stands_for_its_cron_job_on_the_page():
    stuck = pod(owner="Job/by-hand", status={"conditions": []})
    page = read_page([cron_job("@daily", 22 * DAY, active=[{}]), run(startTime=ago(9)), stuck])
    assert "has a job that's overdue" in page
    assert "No pod now" not in page
