"""The row of "How we know" that says why an application's objects are one."""

from collections.abc import Iterator, Mapping

from kubefolio.facts.grouping.members import Bond
from kubefolio.model.applications import Application
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.pages.application.grounds import MAX_OBJECTS, Grounds
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import format_more
from kubefolio.support.language import mark, tr, tr_known

_BONDS: Mapping[Bond, str] = {
    "stated": mark("Grouped by the owner"),
    "unit": mark("Synced together"),
    "release": mark("One Helm release"),
    "label": mark("Shared labels"),
    "name": mark("Related names"),
    "folder": mark("Kept together in Git"),
    "use": mark("A helper that only this application uses"),
    "namespace": mark("Parts in a namespace of their own"),
}


def explain_grouping(_page_data: PageData, application: Application) -> Iterator[Grounds]:
    """Yield why these objects are one application, the strongest reason first."""
    reasons = [tr_known(words) for bond, words in _BONDS.items() if bond in application.bonds]
    answer, *others = reasons or [tr("Its workloads, and what leads to them")]
    notes = [f"{reason}." for reason in others]
    objects = [f"{workload.kind} {workload.name}" for workload in application.workloads]
    unit = _name_unit(application)
    if unit and application.is_part and not is_hidden(unit):
        notes.append(tr("It's a part of what {unit} applies.", unit=unit))
    elif unit:
        objects.insert(0, unit)
    objects = [name for name in objects if not is_hidden(name)]
    if len(objects) > MAX_OBJECTS:
        objects[MAX_OBJECTS:] = [format_more(len(objects) - MAX_OBJECTS)]
    yield Grounds(tr("Grouping"), answer, " ".join(notes), tuple(objects))


def _name_unit(application: Application) -> str:
    if application.gitops:
        return f"{application.gitops.kind} {application.gitops.name}"
    if application.declared is None:
        return ""
    declared = application.declared.application
    return declared.parent.replace("/", " ") if application.is_part else f"{declared.kind} {declared.name}"
