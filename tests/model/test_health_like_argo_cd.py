"""Health agrees with what Argo CD's own tests expect of their fixtures, except where a reason is given."""

import json
from datetime import datetime

import pytest
import yaml
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.model.applications import applications
from kubefolio.model.status.health import Health
from kubefolio.model.status.workload_health import judge_pod
from tests.comparisons import CASES

FIXTURES = (
    *(
        f"gitops-engine/pkg/health/testdata/{kind}*"
        for kind in ("daemonset", "deployment", "job", "pod", "statefulset")
    ),
    *(
        f"resource_customizations/{kind}/testdata/**/*.yaml"
        for kind in (
            "argoproj.io/Rollout",
            "batch/CronJob",
            "postgresql.cnpg.io/Cluster",
            "helm.toolkit.fluxcd.io/HelmRelease",
            "kustomize.toolkit.fluxcd.io/Kustomization",
        )
    ),
)
EXPECTED = {
    "Healthy": ("healthy", "succeeded", "ondelete", "statefulset", "restart-always", "never-scheduled"),
    "Degraded": ("degraded", "failed", "crashloop", "error", "backoff"),
    "Suspended": ("suspended",),
    "Progressing": ("progressing", "running", "pending", "deletion", "WithoutStatus"),
}
"""Argo CD's verdict, by a part of the file's name. The one name without such a part is of a healthy CronJob."""
DIFFERENCES = {
    # Argo CD takes a pod without `restartPolicy: Always` for a hook, which is Progressing until it ends.
    "pod-running-restart-never": "Healthy",  # it's ready
    "pod-running-restart-onfailure": "Degraded",  # its container keeps failing
}


def expect(name):
    return next((status for status, words in EXPECTED.items() if any(word in name for word in words)), "Healthy")


def judge_fixture(file):
    """Return the health of an object just after it was created or last ran: fixtures don't say when they were taken."""
    document = json.loads(json.dumps(yaml.safe_load(file.read_text()), default=datetime.isoformat))
    document["metadata"]["namespace"] = "shop"
    if (document.get("status") or {}).get("conditions") == {}:  # no server would return this
        del document["status"]["conditions"]
    facts = read_objects([document])
    last_run = (document.get("status") or {}).get("lastScheduleTime")
    if created := last_run or document["metadata"].get("creationTimestamp"):
        origin = replace(facts.pods.origin, observed_at=datetime.fromisoformat(created))
        facts = replace(facts, pods=replace(facts.pods, origin=origin))
        facts = replace(facts, cron_jobs=replace(facts.cron_jobs, origin=origin))
    if document["kind"] == "Pod":
        return Health((judge_pod(facts.pods.known[0], facts),)).status
    if document["kind"] == "Kustomization":  # without workloads, it's no application
        return facts.flux_kustomizations.known[0].health
    return applications(facts)[0].health


@pytest.mark.comparison
@pytest.mark.slow
def test_health_agrees_with_argo_cd():
    files = []
    for pattern in FIXTURES:
        files.extend((CASES / "live/argoproj+argo-cd").glob(pattern))
    files = [file for file in files if "ignore-annotation" not in file.name]  # about a setting of Argo CD's own
    ours = {file: judge_fixture(file) for file in files}
    differing = {file.stem: health for file, health in ours.items() if health != expect(file.stem)}
    assert len(files) > 55
    assert differing == DIFFERENCES
