"""What's down before any node fails. It counts in every simulated failure, so that an outage improves no forecast."""

from collections.abc import Iterator
from typing import NamedTuple

from kubefolio.facts.factset import FactSet, once
from kubefolio.model.applications import Application, applications
from kubefolio.model.ownership import Key
from kubefolio.model.status.health import Health
from kubefolio.model.status.other_workloads import list_other_failures
from kubefolio.model.status.workload_health import PartHealth
from kubefolio.model.verdict import Shown


class AlreadyDown(NamedTuple):
    """The workloads that have failed and have no pod that serves, and their applications."""

    workloads: frozenset[Key] = frozenset()
    applications: tuple[Application, ...] = ()


@once
def find_already_down(facts: FactSet) -> AlreadyDown:
    """Return what's down now; raise NotReadError if the applications aren't known."""
    parts = [part for health in list_other_failures(facts) for part in _list_down(health)]
    down = []
    for application in applications(facts):
        if not isinstance(application.health_verdict, Shown):
            continue
        health = application.health_verdict.value
        own = list(_list_down(health))
        if own or _has_lost_its_only_pods(health):
            parts += own
            down.append(application)
    return AlreadyDown(frozenset(map(_name_workload, parts)), tuple(down))


def _list_down(health: Health) -> Iterator[PartHealth]:
    """Yield the failed parts that should keep pods running. A Job or a controller's report is none."""
    return (part for part in health.failures if part.desired or part.state == "missing")


def _has_lost_its_only_pods(health: Health) -> bool:
    """Return whether an application has pods without a workload, and they've all failed."""
    pods = [part for part in health.parts if part.subject.kind == "Pod"]
    return bool(pods) and all(part in health.failures and part.state != "run-failed" for part in pods)


def _name_workload(part: PartHealth) -> Key:
    """Return the key under which `group_replicas` has a workload."""
    subject = part.subject
    return ("Deployment" if subject.kind == "Rollout" else subject.kind, subject.namespace, subject.name)
