"""Which way is better for each measure. That decides whether a target like `3` is a minimum or a maximum."""

import re
from typing import Literal

from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures.base import Measure
from kubefolio.measures.named_kinds import find_counted_kind
from kubefolio.measures.power import is_from_sensor

Direction = Literal["minimum", "maximum"]
"""What a number without an operator is in a target."""

_LESS_IS_BETTER = {
    "alerts": "firing",
    "applications": "degraded internet out_of_sync",
    "backups": "longest_gap recovery_point",
    "cpu": "requested requested_share usage used",
    "databases": "recovery_point replication_lag",
    "delivery": "failure_rate lead_time recovery_time",
    "dependencies": "circles",
    "disk": "usage",
    "failure": "applications_down critical_nodes critical_zones",
    "gitops": "strays unmanaged",
    "memory": "requested requested_share usage used",
    "pods": "failed pending restarts startup_time",
    "prometheus": "query_time",
    "restarts": "24h",
    "restores": "age duration",
    "storage": "latency",
    "traffic": "response_time",
    "upgrades": "with_outage",
}
_AT_LEAST = {
    "application_sets": "total",
    "applications": "active automated healthy parents synced total",
    "argocd": "version",
    "backups": "success_rate",
    "cluster": "age uptime version",
    "cpu": "allocatable capacity",
    "crds": "total",
    "crowdsec": "appsec_blocks blocked_requests blocking_days decisions detections dropped_packets matches",
    "databases": "availability",
    "delivery": "deployments",
    "etcd": "failures_tolerated members",
    "flux": "version",
    "git": "applications documents",
    "gitops": "owned share",
    "memory": "allocatable capacity",
    "mesh": "encrypted mutual_tls pod_share",
    "namespaces": "total",
    "network_policies": "namespaces refused total",
    "nodes": "container_runtime control_plane kernel kubelet os ready total workers",
    "pods": "running total",
    "prometheus": "scrape_success",
    "routes": "hosts total",
    "scorecard": "applications",
    "services": "total",
    "storage": "backed_up bound claims off_cluster requested volumes",
    "talos": "version",
    "traffic": "requests success_rate",
    "upgrades": "total",
    "workloads": "available cron_jobs daemon_sets deployments stateful_sets total",
}
"""More is better, or it's a size or a version. What a protection blocked counts here, since that shows it working."""
_OF_OBJECTIVE = re.compile(r"(availability|error_budget)\.\d+d")


def find_direction(measure: Measure) -> Direction | None:
    """Return what a number alone is in a target for this measure; None if only its owner knows."""
    if measure.is_owners:  # even with the ID of one of ours, it may count the opposite
        return "maximum" if is_from_sensor(measure) else None
    id_ = parse_measure_name(measure.id).id
    group, _, name = id_.partition(".")
    if name in _LESS_IS_BETTER.get(group, "").split():
        return "maximum"
    if name in _AT_LEAST.get(group, "").split():
        return "minimum"
    is_share_of_checks = group == "scorecard" and measure.unit == "ratio"
    if id_ == "version" or is_share_of_checks or _OF_OBJECTIVE.fullmatch(name) or find_counted_kind(id_):
        return "minimum"
    return None
