"""Tell applications with the same label apart: `cloudflared (edge)` and `cloudflared (media)`.

The first thing in which all of them differ is added: the namespace, the environments, the cluster, or the folder.
An alias is never added, since its label would depend on other private names. If nothing is left, they're numbered.
Hidden applications have no say.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from kubefolio.facts.kinship import ALIASED
from kubefolio.model.application_type import Application


def find_qualifiers(listed: Iterable[Application]) -> dict[Application, str]:
    """Return what to add to the label of each application that has a namesake. One of them may get nothing."""
    by_label = defaultdict[str, list[Application]](list)
    for application in listed:
        if not application.is_hidden:
            by_label[application.plain_name].append(application)
    qualifiers: dict[Application, str] = {}
    for namesakes in by_label.values():
        if len(namesakes) > 1:
            qualifiers.update(zip(namesakes, _tell_apart(namesakes), strict=True))
    return qualifiers


def _tell_apart(namesakes: Sequence[Application]) -> list[str]:
    for read_trait in (_read_namespace, _read_environments, _read_cluster, _read_place, _read_folder):
        traits = ["" if ALIASED.search(trait) else trait for trait in map(read_trait, namesakes)]
        if len(set(traits)) == len(traits):
            return traits
    return [str(number) for number in range(1, len(namesakes) + 1)]


def _read_namespace(application: Application) -> str:
    return application.namespace


def _read_environments(application: Application) -> str:
    return ", ".join(application.environments)


def _read_cluster(application: Application) -> str:
    if application.gitops:
        return application.gitops.destination_cluster
    destination = application.declared.application.destination if application.declared else ""
    return destination if isinstance(destination, str) else ""


def _read_place(application: Application) -> str:
    """Return the namespace with the environments, for copies that differ in one or the other."""
    return ", ".join(filter(None, (application.namespace, *application.environments)))


def _read_folder(application: Application) -> str:
    return application.declared.application.folder if application.declared else ""
