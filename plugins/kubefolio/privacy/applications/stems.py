"""Let pages say `plex` for `attic-plex`, if an ApplicationSet's template added `attic`.

The full name keeps its alias, so the fixed word stays private, and URLs, the history and `public.yml` stay as they are.
"""

from collections import Counter
from collections.abc import Callable

from kubefolio.facts.factset import FactSet
from kubefolio.model.grouping.short_names import find_stems, index_affixes
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.applications.belongings import list_applications
from kubefolio.privacy.names import Names, list_key_runs


def list_stems(facts: FactSet) -> dict[str, str]:
    """Return the stem of each generated application's name."""
    return find_stems(list_applications([facts]) if index_affixes(facts) else (), facts)


def find_public_stems(facts: FactSet, names: Names, show: Callable[[str], str]) -> dict[str, str]:
    """Return the stems of published names, and of undecided ones if the stem alone would need no approval."""
    candidates = list_stems(facts)
    every = list_applications([facts]) if candidates else ()
    listed = {each.name for each in every if not names.hides(each.namespace, each.name, *each.former_names)}
    stems = {}
    for name, stem in candidates.items():
        needs_no_approval = names.is_common_name(stem) and not _is_alias_chosen(name, names, show)
        is_published = not ALIAS.search(show(name))
        if name in listed and show(stem) == stem and (needs_no_approval or is_published):
            stems[name] = stem
    claims = Counter((*stems.values(), *listed))  # namesakes can only be told apart by their full names
    return {name: stem for name, stem in stems.items() if claims[stem] == 1}


def _is_alias_chosen(name: str, names: Names, show: Callable[[str], str]) -> bool:
    """Return whether the owner conceals a name: with its group, in `private_values`, or in `names.alias`."""
    if "alias" in (names.decisions.names.others, names.decisions.software):
        return True
    if any(alias.startswith("value-") for alias in ALIAS.findall(show(name))):
        return True
    return any(map(names.is_kept_private, (name, *list_key_runs(name))))
