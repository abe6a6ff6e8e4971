"""The pods that serve the site. A new one only gets ready through its first build, which thus sees it unready."""

import os
from datetime import datetime, timedelta

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod

_LONGEST_ROLLOUT = timedelta(minutes=10)
"""After this time, another replica that isn't ready has a problem of its own."""


def is_site_starting(facts: FactSet, now: datetime) -> bool:
    """Return whether this process runs in a pod that isn't ready yet, or whose replicas are being replaced."""
    pods = [pod for pod in seen(facts.pods) if _name_deployment(pod) and not pod.is_finished]
    own = next((pod for pod in pods if pod.name == os.environ.get("HOSTNAME")), None)
    if own is None:
        return False
    if not own.ready:
        return True
    replicas = [pod for pod in pods if _name_deployment(pod) == _name_deployment(own)]
    ages = [now - pod.created_at for pod in replicas if isinstance(pod.created_at, datetime)]
    is_settled = all(pod.ready and pod.owner == own.owner for pod in replicas)
    return not is_settled and any(age < _LONGEST_ROLLOUT for age in ages)


def _name_deployment(pod: Pod) -> str:
    """Return `namespace/name` of a pod's Deployment; empty if it has none."""
    if pod.owner is None or pod.owner.kind != "ReplicaSet":
        return ""
    return f"{pod.namespace}/{pod.owner.name.rpartition('-')[0]}"
