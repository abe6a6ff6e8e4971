"""Say which parts of a repository weren't read, in the same words on pages and in the terminal."""

from markupsafe import Markup

from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import Unread, UnreadKind
from kubefolio.model.declared import list_unread
from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.components.encode import encode, fill
from kubefolio.support.language import mark, tr

MAX_PLACES = 2
_SENTENCES: dict[UnreadKind, str] = {
    "tool": mark("Not read: what's deployed with {tool}{places}."),
    "values": mark("Not read: Helm values that name no chart{places}."),
    "repository": mark("Not read: manifests in another repository{places}."),
    "generator": mark("Not read: generators that need more than Git, such as a list of clusters{places}."),
    "clusters": mark(
        "Not read: what ApplicationSets deploy to the clusters registered in Argo CD{places}. "
        "Git alone doesn't tell which clusters match."
    ),
    "unrendered": mark("Not read: manifests that are missing or can't be rendered{places}."),
    "unreached": mark("Most of this repository seems not to be deployed{places}."),
    "limit": mark("Not read: what exceeds a limit of kubefolio{places}: {tool}."),
    "invalid": mark("Not listed: objects that the API server would refuse{places}."),
    "route": mark("Some routes lead to no application that was found{places}."),
    "environment": mark("Not shown: the other clusters{places}."),
}
_ADVICE: dict[UnreadKind, str] = {
    "clusters": mark("To list it, add Argo CD's cluster as sources.kubernetes."),
    "unreached": mark("If it is, set sources.gitops.path to the folder that's applied first."),
    "environment": mark("Set sources.gitops.environment to choose one."),
}


def describe_unread(facts: FactSet, *, for_owner: bool = True) -> list[str]:
    """Return a sentence for each part that may deploy more applications, and for the owner, what to do."""
    lines = []
    for part in list_unread(facts):
        line = tr(_SENTENCES[part.kind], tool=part.tool, places=_format_places(part))
        lines.append(f"{line} {tr(_ADVICE[part.kind])}" if for_owner and part.kind in _ADVICE else line)
    return lines


def explain_no_applications(facts: FactSet) -> str:
    """Return why a repository may have given no applications, and what to do."""
    reasons = " ".join(describe_unread(facts)) or "Check 'url' and 'path' in sources.gitops."
    if any(part.kind == "clusters" for part in list_unread(facts)):
        return reasons.removesuffix(".")
    return f"{reasons} To see what runs, add the cluster as sources.kubernetes"


def _format_places(part: Unread) -> str:
    named = [place for place in part.places if not ALIAS.search(place)][:MAX_PLACES]
    if not named:
        return ""
    places = ", ".join(named)
    if more := len(part.places) - len(named):
        places = tr("{places} and {count} more", places=places, count=more)
    return f" ({places})"


def render_unread(facts: FactSet) -> Markup:
    """Return those sentences as a notice; empty if everything was read."""
    sentences = Markup("<br>").join(map(encode, describe_unread(facts, for_owner=facts.edition == "private")))
    return fill('<p class="kf-notice kf-unread">{}</p>', sentences) if sentences else Markup()
