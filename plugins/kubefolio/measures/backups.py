"""Measures of backups."""

from collections.abc import Callable
from functools import partial

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Partial, note_origins
from kubefolio.facts.factset import FactSet
from kubefolio.facts.storage import VolumeClaim
from kubefolio.measures.base import Measure
from kubefolio.model.data.backups import Backups, find_backups
from kubefolio.model.verdict import NotKnown, Shown, Verdict

STATED = Missing("some backups are only stated by the owner", "undecidable")


def _count(judge: Callable[[Backups, VolumeClaim], Verdict[bool]], facts: FactSet) -> int | Missing:
    """Count the volumes with evidence. If others may belong to them, the total is partial and meets no claim."""
    count = 0
    doubts = []
    for claim in facts.volume_claims.known:
        if not claim.holds_own_data:
            continue
        verdict = judge(find_backups(facts), claim)
        if isinstance(verdict, Shown):
            count += verdict.value
        else:
            doubts.append(verdict.reason if isinstance(verdict, NotKnown) else STATED)
    for doubt in doubts:
        if doubt.cause in ("forbidden", "failed"):
            return doubt
    if doubts and not count:
        return doubts[0]
    if doubts:
        note_origins(replace(facts.volume_claims.origin, partial=Partial(doubts[0])))
    return count


def _find_ceiling(judge: Callable[[Backups, VolumeClaim], Verdict[bool]], facts: FactSet) -> int | None:
    """Count the volumes that have a backup, or may have one; None if there may be more volumes."""
    claims = [claim for claim in facts.volume_claims.known if claim.holds_own_data]
    if facts.volume_claims.origin.partial:
        return None
    verdicts = (judge(find_backups(facts), claim) for claim in claims)
    return sum(isinstance(verdict, NotKnown) or verdict.value for verdict in verdicts)


MEASURES = (
    Measure(
        "storage.volumes",
        "Volumes with data",
        "Volume claims that can have a backup. Pending claims and the working copies of VolSync and Velero "
        "don't count.",
        lambda facts: sum(claim.holds_own_data for claim in facts.volume_claims.known),
        adds_up=True,
    ),
    Measure(
        "storage.backed_up",
        "Volumes backed up",
        "Volumes with a backup that isn't late, failing or unreachable. A snapshot on the volume's own disks doesn't "
        "count.",
        partial(_count, Backups.judge_working),
        adds_up=True,
        find_ceiling=partial(_find_ceiling, Backups.judge_working),
    ),
    Measure(
        "storage.off_cluster",
        "Volumes backed up off-cluster",
        "Volumes with a working backup that's known to be kept outside the cluster.",
        partial(_count, Backups.judge_working_off_cluster),
        adds_up=True,
        find_ceiling=partial(_find_ceiling, Backups.judge_working_off_cluster),
    ),
)
