"""Which pods are the runs of a CronJob."""

from collections.abc import Mapping

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod
from kubefolio.model.ownership import Key, key_of
from kubefolio.model.selection import index_pods


@once
def index_pods_with_runs(facts: FactSet) -> Mapping[Key, tuple[Pod, ...]]:
    """Return the pods by owner. The pods of a CronJob's Jobs are also listed under the CronJob."""
    by_owner = dict(index_pods(facts))
    for job in seen(facts.jobs):
        if job.owner and job.owner.kind == "CronJob":
            cron_job = ("CronJob", job.namespace, job.owner.name)
            by_owner[cron_job] = by_owner.get(cron_job, ()) + by_owner.get(key_of(job), ())
    return by_owner
