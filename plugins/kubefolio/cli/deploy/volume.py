"""Check that the site's volume suits the cluster's storage, its existing claim and the number of replicas."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from kubefolio.cli.deploy.argocd import SiteApplication
from kubefolio.cli.deploy.edition import find_edition
from kubefolio.cli.terminal.output import Finding
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.quantity import parse_quantity
from kubefolio.facts.storage import VolumeClaim
from kubefolio.scaffold.layout import find_values
from kubefolio.scaffold.placement import describe_claim, find_claim, plan_placement
from kubefolio.scaffold.values import read_section
from kubefolio.sources.kubernetes.client import KubernetesSettings


def check_volume(
    values: dict[str, Any], site: SiteApplication, facts: FactSet, cluster: KubernetesSettings | None
) -> Iterator[Finding]:
    """Yield what's wrong with the volume of a site that's built in its pods, or the values that would add one."""
    persistence = read_section(values, "persistence")
    claim = find_claim(facts, site.name, site.namespace)
    may_spread = values.get("replicaCount") not in (0, 1) and len(seen(facts.nodes)) > 1
    if values.get("history"):
        if may_spread:
            yield from _check_own_claim(str(values["history"]), site.namespace, facts)
        return
    if claim and persistence.get("enabled"):
        yield from _check_unchanged(persistence, claim)
    is_tied = may_spread and persistence.get("accessMode") != "ReadWriteMany"
    if persistence.get("enabled") and not is_tied:
        return
    placement = plan_placement(facts, claim, cluster, is_private=find_edition(values) == "private")
    if placement.persistence:
        problem = "the volume ties all replicas to one node" if persistence.get("enabled") else "has no volume"
        options = ", ".join(f"{key}: '{value}'" for key, value in placement.persistence.items())
        lines = f"persistence: {{enabled: true, {options}}}\nreplicaCount: {placement.replicas}"
        yield Finding("warning", f"{problem}. These values suit the cluster:\n{lines}", file=find_values())


def _check_own_claim(name: str, namespace: str, facts: FactSet) -> Iterator[Finding]:
    """Yield a warning if replicas on several nodes can't share the owner's claim."""
    for claim in seen(facts.volume_claims):
        is_exclusive = not isinstance(claim.access_modes, Missing) and "ReadWriteMany" not in claim.access_modes
        if (claim.namespace, claim.name) == (namespace, name) and is_exclusive:
            text = f"only one node can mount the claim {name}. Set replicaCount to 1, or use a ReadWriteMany claim"
            yield Finding("warning", text, file=find_values())


def _check_unchanged(persistence: dict[str, Any], claim: VolumeClaim) -> Iterator[Finding]:
    """Yield an error for each value that Kubernetes would refuse to change in an existing claim."""
    existing = describe_claim(claim)
    defaults = {"accessMode": "ReadWriteOnce", "storageClass": claim.storage_class}
    changed = [key for key, default in defaults.items() if (persistence.get(key) or default) != existing[key]]
    with suppress(ValueError):  # Kubernetes names a size that's no quantity
        if parse_quantity(str(persistence.get("size", "1Gi"))) < parse_quantity(existing.get("size", "0")):
            changed.append("size")
    for key in changed:
        step = f"Set persistence.{key} to '{existing[key]}'" if claim.has_volume else "It has no volume, so delete it"
        yield Finding("error", f"the claim {claim.name} exists, and can't change. {step}", file=find_values())
