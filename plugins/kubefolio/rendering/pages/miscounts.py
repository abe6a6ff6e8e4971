"""Tell the owner where the count of applications in Git may be wrong, on a page and in the terminal."""

from collections.abc import Iterator

from markupsafe import Markup

from kubefolio.facts.factset import FactSet
from kubefolio.model.grouping.miscounts import list_rival_folders, list_undecided, list_without_folder
from kubefolio.rendering.components.encode import encode, fill
from kubefolio.rendering.pages.parts import name_first
from kubefolio.support.language import tr

_MAX_NAMED = 14


def describe_overcounts(facts: FactSet) -> Iterator[str]:
    """Yield a sentence about each kind of Application that's counted but may not exist, with what to do."""
    if folders := list_rival_folders(facts):
        yield tr(
            "Counted twice: Applications of the same name in {folders}. "
            "Set sources.gitops.path to the folder or file that you apply first.",
            folders=name_first(folders, _MAX_NAMED),
        )
    if names := list_without_folder(facts):
        yield tr(
            "Counted, although their path isn't in the repository: {names}. "
            "Correct the path, or delete the Application.",
            names=name_first(names, _MAX_NAMED),
        )


def describe_undecided(facts: FactSet) -> list[str]:
    """Return a sentence about the Kustomizations that may run something; none if there are none."""
    names = list_undecided(facts)
    if not names:
        return []
    text = tr(
        "Not counted, because Git doesn't show whether their custom resources run pods: {names}.",
        names=name_first(names, _MAX_NAMED),
    )
    return [text]


def render_miscounts(facts: FactSet) -> Markup:
    """Return those sentences as a notice of the private site; empty without any."""
    if facts.edition != "private":
        return Markup()
    sentences = Markup("<br>").join(map(encode, (*describe_overcounts(facts), *describe_undecided(facts))))
    return fill('<p class="kf-notice kf-unread">{}</p>', sentences) if sentences else Markup()
