"""Check that the site's volume suits the cluster's storage, its existing claim and the number of replicas."""

from collections.abc import Iterator
from contextlib import suppress
from math import inf
from typing import Any

import yaml

from kubefolio.cli.deploy.argocd import SiteApplication
from kubefolio.cli.deploy.edition import find_edition
from kubefolio.cli.deploy.writers.layout import find_values
from kubefolio.cli.deploy.writers.placement import Placement, describe_claim, find_claim, plan_placement
from kubefolio.cli.deploy.writers.values import read_section
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.quantity import parse_quantity
from kubefolio.facts.storage import VolumeClaim
from kubefolio.sources.kubernetes.client import KubernetesSettings


def check_volume(
    values: dict[str, Any], site: SiteApplication, facts: FactSet, cluster: KubernetesSettings | None
) -> Iterator[ResultLine]:
    """Yield what's wrong with the volume of a site that's built in its pods, or the values that would add one."""
    persistence = read_section(values, "persistence")
    claim = find_claim(facts, site.name, site.namespace)
    has_replicas = str(values.get("replicaCount")) not in ("0", "1")  # Argo CD's parameters are strings
    may_spread = has_replicas and len(seen(facts.nodes)) > 1
    if values.get("history"):
        for own in seen(facts.volume_claims):
            if (own.namespace, own.name) == (site.namespace, values["history"]):
                yield from _check_own_claim(persistence, own, may_spread=may_spread)
        return
    if claim and persistence.get("enabled"):
        yield from _check_unchanged(persistence, claim)
    is_tied = may_spread and persistence.get("accessMode") != "ReadWriteMany"
    if is_tied or not persistence.get("enabled"):
        placement = plan_placement(facts, claim, cluster, is_private=find_edition(values) == "private")
        yield from _advise_placement(persistence, placement)


def _advise_placement(persistence: dict[str, Any], placement: Placement) -> Iterator[ResultLine]:
    """Yield the values that a new site would get. The owner's class only gives way to one that nodes can share."""
    problem = "the volume ties all replicas to one node" if persistence.get("enabled") else "has no volume"
    if persistence.get("enabled") and placement.persistence.get("accessMode") != "ReadWriteMany":
        yield ResultLine("warning", f"{problem}. Set replicaCount to 1", file=find_values())
    elif placement.persistence:
        advised = {
            "persistence": persistence | placement.persistence | {"enabled": True},
            "replicaCount": placement.replicas,
            "separateNodes": placement.has_separate_nodes,
        }
        lines = yaml.safe_dump(advised, default_flow_style=None, width=inf).rstrip()
        yield ResultLine("warning", f"{problem}. These values suit the cluster:\n{lines}", file=find_values())
    if placement.warning:
        yield ResultLine("warning", f"after that change, {placement.warning}", file=find_values())


def _check_own_claim(persistence: dict[str, Any], claim: VolumeClaim, *, may_spread: bool) -> Iterator[ResultLine]:
    """Yield a warning for each value that doesn't suit the access mode of the owner's claim."""
    if isinstance(claim.access_modes, Missing):
        return
    mode = describe_claim(claim)["accessMode"]
    if may_spread and mode != "ReadWriteMany":
        text = f"only one node can mount the claim {claim.name}. Set replicaCount to 1, or use a ReadWriteMany claim"
        yield ResultLine("warning", text, file=find_values())
    if (persistence.get("accessMode") or mode) != mode:
        text = f"the claim {claim.name} has another access mode. Set persistence.accessMode to {mode}"
        yield ResultLine("warning", text, file=find_values())


def _check_unchanged(persistence: dict[str, Any], claim: VolumeClaim) -> Iterator[ResultLine]:
    """Yield an error for each value that Kubernetes would refuse to change in an existing claim."""
    existing = describe_claim(claim)
    defaults = {"accessMode": "ReadWriteOnce", "storageClass": claim.storage_class}
    changed = [key for key, default in defaults.items() if (persistence.get(key) or default) != existing[key]]
    with suppress(ValueError):  # Kubernetes names a size that's no quantity
        if parse_quantity(str(persistence.get("size", "1Gi"))) < parse_quantity(existing.get("size", "0")):
            changed.append("size")
    for key in changed:
        step = f"Set persistence.{key} to '{existing[key]}'" if claim.has_volume else "It has no volume, so delete it"
        yield ResultLine("error", f"the claim {claim.name} exists, and can't change. {step}", file=find_values())
