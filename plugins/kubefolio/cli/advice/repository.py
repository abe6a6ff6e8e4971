"""What `kubefolio doctor` says about the parts of a repository that the site leaves out."""

from collections.abc import Iterator

from kubefolio.cli.terminal.output import ResultLine
from kubefolio.facts.factset import FactSet
from kubefolio.model.declared import list_undeployed
from kubefolio.rendering.pages.undeployed import name_undeployed
from kubefolio.sources.gitops.files.settings import GitopsSettings


def examine_undeployed(facts: FactSet, source: GitopsSettings, area: str, *, can_ask: bool) -> Iterator[ResultLine]:
    """Yield the folders that nothing deploys. They're a warning until the owner says which are applied by hand."""
    folders = list_undeployed(facts)
    if not folders:
        return
    text = f"left out, because nothing was found that deploys them: {name_undeployed(folders)}"
    is_open = source.applied_by_hand is None and not all(folder.is_set_aside for folder in folders)
    if is_open and can_ask:
        yield ResultLine("warning", text, area, next="kubefolio init  # say which of them you apply by hand")
    else:
        advice = "If you apply one by hand, list it in sources.gitops.applied_by_hand"
        yield ResultLine("warning" if is_open else "skipped", f"{text}\n{advice}", area)
