"""What `doctor` says about backups: the kinds to add, and the line that states those that no object shows."""

import json
from collections import Counter
from collections.abc import Collection, Iterator, Sequence

from kubefolio.cli.own_options import place_line
from kubefolio.cli.terminal.finding import ResultLine
from kubefolio.cli.terminal.output import count, shorten
from kubefolio.facts.backups import StatedBackups
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import find_gap
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import VolumeClaim
from kubefolio.integrations import INTEGRATIONS
from kubefolio.model.data.backups import find_backups
from kubefolio.model.data.stated_backups import list_unmatched
from kubefolio.model.kinds import FAILURE_FIELDS
from kubefolio.model.verdict import NotKnown

MAX_NAMED = 8
_REMEDIES = {
    "forbidden": "Let the role list {kind}: apply kubefolio doctor --rbac again, or upgrade the chart",
    "not-dumped": "Add {kind} to your kubectl get command",
}


def examine_backups(facts: FactSet, stated: StatedBackups, area: str) -> Iterator[ResultLine]:
    """Yield entries that match nothing, and the line that would settle what isn't known."""
    if facts.edition == "public" or facts.example:
        return
    if unmatched := list_unmatched(facts, stated):
        hint = "Write NAMESPACE or NAMESPACE/CLAIM, as in kubectl get pvc -A"
        yield ResultLine("warning", f"no volume matches {shorten(unmatched, MAX_NAMED)}.\n{hint}", area)

    yield from _examine_failed_runs(facts, area)
    backups = find_backups(facts)
    claims = [claim for claim in seen(facts.volume_claims) if claim.holds_own_data]
    unsettled: dict[VolumeClaim, str] = {}
    for claim in claims:
        for verdict in (backups.judge(claim), backups.judge_off_cluster(claim)):
            if isinstance(verdict, NotKnown) and verdict.setting:
                unsettled.setdefault(claim, verdict.reason.missing)
    if not unsettled:
        return
    without_evidence = {claim for claim in unsettled if isinstance(backups.judge(claim), NotKnown)}
    without_place = {claim for claim in unsettled if not claim.stated_off_cluster}
    line = _format_option(
        backed_up=[*stated.backed_up, *_name_claims(without_evidence, claims)],
        off_cluster=[*stated.off_cluster, *_name_claims(without_place, claims)],
    )
    reason, _ = Counter(unsettled.values()).most_common(1)[0]
    advice = f"Keep what's true, and put this line {place_line(line)}"
    yield ResultLine("warning", f"not known for {count(len(unsettled), 'volume')}: {reason}.\n{advice}", area)


def _examine_failed_runs(facts: FactSet, area: str) -> Iterator[ResultLine]:
    """Yield what to add to the role or the dump, for each tool in use whose failed runs weren't read."""
    for tool in INTEGRATIONS:
        for kind in (kind for kind in tool.kinds if kind.field in FAILURE_FIELDS):
            gap = find_gap(getattr(facts, kind.field))
            is_in_use = any(tool.list_backup_schedules(facts)) or any(tool.list_backups(facts))
            if gap and gap.cause in _REMEDIES and is_in_use:
                remedy = _REMEDIES[gap.cause].format(kind=f"{kind.resource}.{kind.groups[0]}")
                text = f"without {tool.name}'s failed runs, a backup only counts until the next is due.\n{remedy}"
                yield ResultLine("warning", text, area)


def _name_claims(chosen: Collection[VolumeClaim], claims: Sequence[VolumeClaim]) -> list[str]:
    """Return entries that match the chosen claims and no other."""
    mixed_namespaces = {claim.namespace for claim in claims if claim not in chosen}
    if chosen and not mixed_namespaces:
        return ["*"]
    entries = set()
    for claim in chosen:
        entries.add(f"{claim.namespace}/{claim.name}" if claim.namespace in mixed_namespaces else claim.namespace)
    return sorted(entries)


def _format_option(**lists: list[str]) -> str:
    parts = [f"{key}: {json.dumps(entries)}" for key, entries in lists.items() if entries]
    return f"backups: {{{', '.join(parts)}}}"
