"""Keep the folders that nothing deploys out of public facts, whatever their names are."""

from collections.abc import Callable

from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet
from kubefolio.model.declared import list_undeployed
from kubefolio.privacy.transform import Step, Transform

_FIELDS = ("documents", "document_problems", "retired_applications", "repository.unread")
"""The facts that name files whether or not they're deployed."""


def withhold_undeployed(facts: FactSet, conceal: Callable[[str], str]) -> FactSet:
    """Return the facts with an alias for each path in such a folder. Its manifests and problems still count."""
    folders = tuple(f"{folder.path}/" for folder in list_undeployed(facts))
    if not folders:
        return facts

    def show(path: str) -> str:
        return conceal(path) if f"{path.removeprefix('./')}/".startswith(folders) else path

    def choose(mark: Mark, place: str) -> Step | None:
        return show if mark is Mark.NAME and place.startswith(_FIELDS) else None

    change = Transform(choose, hides=False).compile(FactSet)
    return change(facts) if change else facts
