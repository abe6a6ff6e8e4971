"""Apply the `backups` option, in which the site's owner states which PVCs are backed up."""

from collections.abc import Sequence
from fnmatch import fnmatchcase

from msgspec.structs import replace

from kubefolio.facts.backups import StatedBackups
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.storage import VolumeClaim


def state_backups(facts: FactSet, stated: StatedBackups) -> FactSet:
    """Return the facts with a mark on each PVC that the `backups` option names. Call it before names are redacted.

    In a public snapshot, the option can't match the PVCs' aliases, so earlier marks stay unless the option is empty.
    """
    if isinstance(facts.volume_claims.value, Missing):
        return facts
    is_public = facts.edition == "public"
    claims = tuple(
        replace(
            claim,
            stated_backup=_is_named(claim, stated.backed_up, before=is_public and claim.stated_backup),
            stated_off_cluster=_is_named(claim, stated.off_cluster, before=is_public and claim.stated_off_cluster),
        )
        for claim in facts.volume_claims.value
    )
    if claims == facts.volume_claims.value:
        return facts
    return replace(facts, volume_claims=replace(facts.volume_claims, value=claims))


def list_unmatched(facts: FactSet, stated: StatedBackups) -> list[str]:
    """Return the entries of the `backups` option that match no PVC; none unless all PVCs were read."""
    claims = facts.volume_claims.value
    if isinstance(claims, Missing) or facts.volume_claims.gap():
        return []
    entries = dict.fromkeys((*stated.backed_up, *stated.off_cluster))
    return [entry for entry in entries if not any(_is_named(claim, [entry], before=False) for claim in claims)]


def _is_named(claim: VolumeClaim, patterns: Sequence[str], *, before: bool) -> bool:
    if before and patterns:
        return True
    for pattern in patterns:
        namespace, _, name = pattern.partition("/")
        if fnmatchcase(claim.namespace, namespace) and fnmatchcase(claim.name, name or "*"):
            return True
    return False
