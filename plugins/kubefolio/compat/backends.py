"""The check of a route's ports up to 1.5.0, which `model.reach.dead_ends` has replaced."""

from collections.abc import Iterator
from dataclasses import replace

from msgspec import structs

from kubefolio.facts.factset import FactSet
from kubefolio.integrations.shared.backends import NO_PORT, index_services, lacks_port
from kubefolio.integrations.shared.entrances import Attachment, Detachment


def drop_wrong_ports(facts: FactSet, attachment: Attachment) -> Iterator[Attachment | Detachment]:
    """Yield an attachment without the Services that lack its port. The others still get their share."""
    route = attachment.route
    working = set()
    wrong = {}
    for target in attachment.rule.targets if facts.deployments.was_asked else ():  # Git may have variables
        service = index_services(facts).get(target.backend)
        if service and lacks_port(service, target.port, route.kind):
            wrong[target.backend] = target.port
        else:
            working.add(target.backend)
    lost = sorted(wrong.keys() - working)
    for backend in lost:
        yield Detachment(route, NO_PORT, (backend,), f"{backend.service}:{wrong[backend]}")
    if not lost:
        yield attachment
    elif kept := tuple(backend for backend in attachment.rule.backends if backend not in lost):
        yield replace(attachment, rule=structs.replace(attachment.rule, backends=kept))
