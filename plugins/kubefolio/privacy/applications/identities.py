"""Record software and versions before redaction, which may change names, but no answer."""

from collections import Counter
from collections.abc import Callable, Iterator

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import parse_image
from kubefolio.facts.recognised import Identity
from kubefolio.model.applications import Application
from kubefolio.model.layers import LAYER_OF
from kubefolio.model.software import our_software
from kubefolio.model.unlisted import UnlistedSoftware
from kubefolio.model.verdict import Shown
from kubefolio.privacy.applications.belongings import list_applications

_Show = Callable[[str], str]


def record_identities(facts: FactSet, show_name: _Show, show_image: _Show) -> tuple[Identity, ...]:
    """Return the identities of the applications whose names are public, without software that the owner withholds."""
    recorded = facts.identities if facts.edition == "public" else _list_identities(facts, show_name, show_image)
    identities = []
    for identity in recorded:
        is_image_private = our_software().of_image(identity.image) and not our_software().of_image(
            show_image(identity.image)
        )
        is_name_private = identity.software and show_name(identity.software) != identity.software
        if show_name(identity.name) == identity.name:
            is_private = is_image_private or is_name_private
            identities.append(replace(identity, software=None, unlisted_group=None) if is_private else identity)
    return tuple(identities)


def _list_identities(facts: FactSet, show_name: _Show, show_image: _Show) -> Iterator[Identity]:
    """Yield one for each application that public facts wouldn't identify, as with aliases, unless it has a namesake."""
    every = list(list_applications([facts]))
    places = Counter((each.namespace, each.name, each.environments) for each in every)
    for application in every:
        names = [application.namespace, *application.former_names]
        names += [workload.name for workload in application.workloads]
        names += [chart.name for chart in application.charts]
        has_alias = any(show_name(name) != name for name in names)
        has_alias = has_alias or any(show_image(image) != image for image in application.images)
        is_unique = places[application.namespace, application.name, application.environments] == 1
        if is_unique and (has_alias or _has_chart_of_peer(application)):
            yield _identify(application)


def _has_chart_of_peer(application: Application) -> bool:
    """Return whether a chart suggests other software of its layer. Public facts lack the workloads that decided."""
    software = application.software
    if software is None or software.id not in LAYER_OF:
        return False
    others = filter(None, map(our_software().of_remote_chart, application.charts))
    return any(other.id != software.id and LAYER_OF.get(other.id) == LAYER_OF[software.id] for other in others)


def _identify(application: Application) -> Identity:
    software = application.software
    verdict = application.version_verdict
    number, source = (verdict.value.number, verdict.value.image) if isinstance(verdict, Shown) else ("", "")
    tagged = [image for image in application.images if number and parse_image(image).tag == number]
    image = source if source in tagged else next(iter(tagged), "")
    return Identity(
        application.namespace,
        application.name,
        application.environments,
        software=software.id if software else "",
        unlisted_group=software.group if isinstance(software, UnlistedSoftware) else None,
        image=image,
        version="" if image else number,
    )
