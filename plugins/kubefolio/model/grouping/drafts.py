"""List the applications of a cluster or of Git, and apply the renames and merges from `mkdocs.yml`."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from itertools import product

from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction
from kubefolio.facts.kinship import has_hidden_alias
from kubefolio.model.declared import index_declared
from kubefolio.model.draft import Draft
from kubefolio.model.grouping.gathering import gather
from kubefolio.model.grouping.gathering_git import gather_declared
from kubefolio.model.grouping.idle_units import mark_idle_units
from kubefolio.model.grouping.sign_in_hosts import drop_guarded_hosts
from kubefolio.model.zones import has_only_git

_OBJECTS = ("workloads", "pods", "services", "routes", "claims", "ways", "scheduled_jobs", "pod_owners", "loose_pods")


def list_drafts_with_steps(facts: FactSet) -> list[Draft]:
    """Return every application with its objects, and the units and Flux Kustomizations that run nothing."""
    if has_only_git(facts):
        gathered = gather_declared(facts, with_steps=True)
    else:
        gathered = gather(facts, index_declared(facts), with_steps=True)
    mark_idle_units(gathered, facts)
    steps = [draft for draft in gathered if draft.runs_nothing and not draft.has_page]
    drafts = _correct([draft for draft in gathered if draft.has_page], facts.corrections)
    drop_guarded_hosts(drafts)
    if facts.edition == "public":
        for draft in drafts:
            _hide_heir(draft)
    return drafts + steps


def combine(application: Draft, units: Sequence[Draft]) -> Draft:
    """Return a copy of an application with the objects of the units that serve it."""
    whole = replace(application, former=list(application.former), merged=[*application.merged, *units])
    for unit in units:
        _add_objects(whole, unit)
    return whole


def _hide_heir(draft: Draft) -> None:
    """Hide an application that took over objects from a hidden one, by putting the hidden alias before its name."""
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
        copies = _list_copies(by_place[correction.application])
        for place in correction.merged:
            for draft, other in _pair(copies, by_place[place]):
                _merge(draft, other)
                gone.add(other)
            by_place[place] = [other for other in by_place[place] if other not in gone]
        for draft in copies:
            draft.version_image = correction.image
            draft.stated_name = correction.name
    return [draft for draft in drafts if draft not in gone]


def _list_copies(namesakes: Sequence[Draft]) -> list[Draft]:
    """Of applications with the same namespace and name, keep only the first in each environment."""
    copies: dict[tuple[str, ...], Draft] = {}
    for draft in namesakes:
        copies.setdefault(draft.environments, draft)
    return list(copies.values())


def _pair(copies: Sequence[Draft], others: Sequence[Draft]) -> list[tuple[Draft, Draft]]:
    """Pair applications from two lists for merging: those that share an environment, or every pair if none does."""
    pairs = list(product(copies, others))
    return [(draft, other) for draft, other in pairs if set(draft.environments) & set(other.environments)] or pairs


def _add_objects(draft: Draft, other: Draft) -> None:
    for field in _OBJECTS:
        setattr(draft, field, list(dict.fromkeys(getattr(draft, field) + getattr(other, field))))


def _merge(draft: Draft, other: Draft) -> None:
    _add_objects(draft, other)
    draft.former += [(other.namespace, other.name), *other.former]
    draft.bonds.add("stated")
    draft.merged.append(other)
