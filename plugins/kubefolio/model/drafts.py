"""List the applications of a cluster or of Git, and apply the owner's corrections."""

from collections import defaultdict
from collections.abc import Sequence

from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction
from kubefolio.facts.kinship import has_hidden_alias
from kubefolio.model.callbacks import drop_guarded_hosts
from kubefolio.model.declared import index_declared
from kubefolio.model.draft import Draft
from kubefolio.model.gathering import gather
from kubefolio.model.gathering_git import gather_declared
from kubefolio.model.zones import has_only_git

_OBJECTS = ("workloads", "pods", "services", "routes", "claims", "ways", "scheduled_jobs", "pod_owners", "loose_pods")


def list_drafts(facts: FactSet) -> list[Draft]:
    """Return every application with its objects."""
    drafts = gather_declared(facts) if has_only_git(facts) else gather(facts, index_declared(facts))
    drafts = _correct(drafts, facts.corrections)
    drop_guarded_hosts(drafts)
    if facts.edition == "public":
        for draft in drafts:
            _hide_heir(draft)
    return drafts


def _hide_heir(draft: Draft) -> None:
    """Name what has objects of a hidden application after that. Its own name stays public if others have it, too."""
    name = draft.stated_name or draft.name
    hidden = [former for _, former in draft.former if has_hidden_alias(former)]
    if hidden and not has_hidden_alias(f"{draft.namespace}/{name}"):
        draft.stated_name = f"{hidden[0]}-{name}"


def _correct(drafts: list[Draft], corrections: Sequence[Correction]) -> list[Draft]:
    by_place = defaultdict[tuple[str, str], list[Draft]](list)
    for draft in drafts:
        by_place[draft.namespace, draft.name].append(draft)
    gone = set()
    for correction in corrections:
        first_in = {draft.environments: draft for draft in reversed(by_place[correction.application])}
        for environments, draft in first_in.items():
            for place in correction.merged:
                for other in by_place[place]:
                    if not environments or set(environments) & set(other.environments):
                        _merge(draft, other)
                        gone.add(other)
            draft.version_image = correction.image
            draft.stated_name = correction.name
        for place in correction.merged:
            by_place[place] = [other for other in by_place[place] if other not in gone]
    return [draft for draft in drafts if draft not in gone]


def _merge(draft: Draft, other: Draft) -> None:
    for field in _OBJECTS:
        setattr(draft, field, list(dict.fromkeys(getattr(draft, field) + getattr(other, field))))
    draft.former += [(other.namespace, other.name), *other.former]
    draft.bonds.add("stated")
    draft.merged.append(other)
