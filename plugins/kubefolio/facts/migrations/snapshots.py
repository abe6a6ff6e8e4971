"""Migrate the JSON of an older snapshot.

A site that's built from an older snapshot differs in these ways:

- 1.6.0 or earlier, if public: pages can't find an application by its private name, even with the alias key.
- 1.4.0 or earlier: the cluster's charts are in percent, and an application's CPU is a 4-hour average.
- 1.1.0 or earlier: uptime is labelled "Monitored services", and Traefik's routes are assumed to be valid. The site
  usually can't show that Argo CD has stopped comparing an application with Git.
- 1.0.0 or earlier: the result of a node failure is "can't tell", and a ready HelmRelease counts as in sync with Git. If
  the snapshot is public, each application's exposure is shown as it was recorded.
"""

import re
from collections import Counter
from functools import partial
from typing import Any

from kubefolio.facts.merge import WORKLOAD_FIELDS
from kubefolio.facts.metrics import digest_of
from kubefolio.facts.migrations.exposure import add_networks, add_ways

Document = dict[str, Any]

OLDEST_SCHEMA = 2
"""0.1.0 and 1.0.0 both wrote this number, for different formats."""
DAY_S = 86400
_WINDOW_OF_DAYS = re.compile(r"\[(\d+)d:1m\]\)$")
_PER_WINDOW_QUERY = re.compile(r".+\.(days|days\.measured|measured\.\d+d)")


def migrate_snapshot(document: Document) -> None:
    """Change an older snapshot in place, so that today's types read it as it was meant."""
    is_first_release = document["schema"] == OLDEST_SCHEMA and "software" not in document
    if document["schema"] == OLDEST_SCHEMA:
        _list_applications(_list_facts(document, "declared_applications"))
    if is_first_release:
        _locate_services(document)
        _accept_closed_windows(document)
        for daemon_set in _list_facts(document, "daemon_sets"):
            if daemon_set.get("name") == "aws-node":  # its arguments decide, and weren't read
                daemon_set["enforces_policies"] = None
    for field in WORKLOAD_FIELDS:
        for workload in _list_facts(document, field):
            _add_pod_security(workload)
    add_networks(_list_facts(document, "declared_applications"))
    if document.get("edition") == "public":
        add_ways(partial(_list_facts, document))


def _list_facts(document: Document, kind: str) -> list[Document]:
    """Return the facts of a kind. What's malformed is skipped here, and reported when it's decoded."""
    reading = document.get(kind)
    if not isinstance(reading, dict) or not isinstance(reading.get("value"), list):
        return []
    return [fact for fact in reading["value"] if isinstance(fact, dict)]


def _add_pod_security(workload: Document) -> None:
    """Give a workload of 1.0.0 the results that the checks had then, from the few fields that were read."""
    containers = workload.get("containers")
    if isinstance(workload.get("host_access"), list) or not isinstance(containers, list):
        return
    containers = [container for container in containers if isinstance(container, dict)]
    fields = {
        "hostNetwork": workload.get("host_network"),
        "hostPID": workload.get("host_pid"),
        "privileged": any(container.get("privileged") for container in containers),
    }
    workload["host_access"] = [field for field, is_set in fields.items() if is_set]
    is_non_root = all(container.get("run_as_non_root") or container.get("run_as_user") for container in containers)
    workload["root_access"] = [] if is_non_root else ["runAsNonRoot"]


def _locate_services(document: Document) -> None:
    """Mark the Services that open no port of their own: 0.1.0 had no zones, and public data has no addresses."""
    for service in _list_facts(document, "services"):
        owner = service.get("owner")
        serves_gateway = isinstance(owner, dict) and owner.get("kind") == "Gateway"
        if serves_gateway or service.get("type") not in ("LoadBalancer", "NodePort"):
            service.setdefault("zone", "inside")


def _accept_closed_windows(document: Document) -> None:
    """Let `[30d:1m]` of 0.1.0 answer for `[2591999s:1m]`; they differ by one sample at most."""
    for result in _list_facts(document, "queries"):
        promql = str(result.get("promql"))
        window = _WINDOW_OF_DAYS.search(promql)
        if window and _PER_WINDOW_QUERY.fullmatch(str(result.get("id"))):
            seconds = int(window[1]) * DAY_S - 1
            result["digest"] = digest_of(f"{promql[: window.start()]}[{seconds}s:1m])")


def _list_applications(declared: list[Document]) -> None:
    """List the Kustomizations that only apply workloads, and give an only child the routes and claims beside it."""
    steps = {f"Kustomization/{item.get('name')}": item for item in declared if item.get("kind") == "Kustomization"}
    child_counts = Counter(str(item.get("parent")) for item in declared)
    for item in declared:
        if isinstance(item.get("listed"), bool):
            continue
        is_step = item.get("kind") == "Kustomization"
        if is_step and item.get("images") and not child_counts[f"Kustomization/{item.get('name')}"]:
            item["listed"] = True
        parent = str(item.get("parent"))
        if child_counts[parent] == 1 and parent in steps and (item.get("listed") is True or not is_step):
            for field in ("routes", "claims"):
                _move_items(steps[parent], item, field)


def _move_items(source: Document, target: Document, field: str) -> None:
    if isinstance(source.get(field), list) and isinstance(target.get(field, []), list):
        target[field] = target.get(field, []) + source.pop(field)
