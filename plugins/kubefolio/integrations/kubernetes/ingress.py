"""Which controller serves an Ingress, and where an ExternalName Service leads."""

from collections.abc import Iterator, Mapping
from itertools import chain

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route, Service
from kubefolio.integrations import cloudflare_tunnel, ingress_nginx, tailscale
from kubefolio.integrations.shared.addresses import find_service, zone_of
from kubefolio.integrations.shared.entrances import (
    Attachment,
    Detachment,
    Entrance,
    add_siblings,
    find_controllers,
    find_listening,
    is_controller_of,
    list_rules,
    name_product,
)
from kubefolio.integrations.shared.proxies import SHOWS_TLS
from kubefolio.integrations.traefik.assumed import (
    attach_ingress,
    list_class_aliases,
    may_add_tls,
    name_class,
    takes_classless,
)
from kubefolio.integrations.traefik.instances import list_instances, list_nginx_stand_ins
from kubefolio.integrations.traefik.routers import serve_ingress

_NO_STATUS = Missing("its controller has given an address to other Ingresses, but not to this one", "undecidable")
_NO_CLASS = Missing("its Ingress has neither an address nor a class that exists", "undecidable")
_ABSENT_CLASS = Missing("its Ingress names an IngressClass that doesn't exist", "absent")
_ONLY_REDIRECTS = Missing("the route only redirects to another address", "absent")
_TWIN = Missing("its IngressClass has the same controller as another, so both may serve it", "undecidable")


def list_entrances(facts: FactSet) -> Iterator[Entrance]:
    """Yield the Ingress controllers, whether or not they have a route."""
    for service in find_controllers(facts, ""):
        yield Entrance("class", "", services=(service,))


def list_attachments(facts: FactSet) -> Iterator[Attachment | Detachment]:
    """Yield what becomes of each rule of each Ingress at its controllers."""
    for ingress in seen(facts.ingresses):
        entrance = _find_entrance(facts, ingress)
        by_traefik = [] if entrance.zone else serve_ingress(facts, ingress)
        yield from by_traefik
        if by_traefik and not _has_second_controller(facts, ingress):
            continue
        stand_ins = list_nginx_stand_ins(facts, entrance.name)
        for stand_in in stand_ins:
            yield from (Attachment(ingress, rule, stand_in, ingress.tls or None) for rule in list_rules(ingress))
        if stand_ins and not _has_other_way(entrance, stand_ins):
            continue
        if ingress.redirects and entrance.product == "nginx":
            yield Detachment(ingress, _ONLY_REDIRECTS, is_mistake=False)
            continue
        if _names_absent_class(facts, ingress, entrance):
            yield Detachment(ingress, _ABSENT_CLASS)
            continue
        yield from _attach(facts, ingress, entrance)


def _has_other_way(entrance: Entrance, stand_ins: list[Entrance]) -> bool:
    """Return whether an Ingress that Traefik has taken over is also served elsewhere, as during a migration."""
    of_traefik = {service for stand_in in stand_ins for service in stand_in.services}
    if entrance.services:
        return not of_traefik.issuperset(entrance.services)
    return any(zone_of(address) != "network" for address in entrance.addresses) or not of_traefik


def _names_absent_class(facts: FactSet, ingress: Route, entrance: Entrance) -> bool:
    """Return whether nothing serves an Ingress, because its `ingressClassName` is no class and no controller's name.

    The older annotation needs no IngressClass, and Git doesn't show the classes that charts create.
    """
    if not (ingress.class_name and facts.deployments.was_asked) or facts.ingress_classes.gap():
        return False
    may_be_served = ingress.addresses or entrance.zone or entrance.services
    return not may_be_served and _explain_missing_address(facts, entrance) is _NO_CLASS


@once
def find_untaken_ingresses(facts: FactSet) -> Mapping[tuple[str, str, str], Missing]:
    """Return the Ingresses of a cluster that seem to have no controller, by kind, namespace and name, with the reason.

    That isn't proof, so they still count as ways in.
    """
    untaken: dict[tuple[str, str, str], Missing] = {}
    if not facts.deployments.was_asked:
        return untaken
    has_classes = facts.ingress_classes.gap() or seen(facts.ingress_classes)
    for ingress in seen(facts.ingresses):
        if ingress.has_address is not False:
            continue
        entrance = _find_entrance(facts, ingress)
        if entrance.zone or serve_ingress(facts, ingress):
            continue
        reason = _explain_missing_address(facts, entrance)
        if not (has_classes or entrance.services):
            reason = _NO_CLASS
        if reason:
            untaken[ingress.kind, ingress.namespace, ingress.name] = reason
    return untaken


def _has_second_controller(facts: FactSet, ingress: Route) -> bool:
    """Return whether something else than Traefik has taken an Ingress without a class."""
    services = set(find_listening(facts, ingress.addresses))
    for instance in list_instances(facts) or ():
        services.difference_update(instance.services)
    return bool(services) and not ingress.parents


def _attach(facts: FactSet, ingress: Route, entrance: Entrance) -> Iterator[Attachment]:
    is_traefiks = "traefik" in entrance.class_name or may_add_tls(entrance)
    may_be_traefik = entrance.product in ("", "traefik") and "nginx" not in entrance.class_name
    names_entry_points = ingress.entry_points and may_be_traefik
    knows_traefik = list_instances(facts) is not None and not facts.ingress_classes.gap()
    if (is_traefiks or names_entry_points) and not entrance.zone and not knows_traefik:
        yield from attach_ingress(facts, ingress, entrance)
        return
    doubt = None if ingress.addresses or entrance.zone else _explain_missing_address(facts, entrance)
    rules = ingress_nginx.add_aliases(facts, ingress) if ingress_nginx.may_run(entrance) else list_rules(ingress)
    for rule in rules:
        yield Attachment(ingress, rule, entrance, _has_tls(ingress, entrance), doubt=doubt)
        for twin in _list_twins(facts, entrance):
            yield Attachment(ingress, rule, twin, _has_tls(ingress, twin), doubt=_TWIN)


def _explain_missing_address(facts: FactSet, entrance: Entrance) -> Missing | None:
    """Return why an Ingress without an address may not be served at all."""
    if not _list_publishing(facts).isdisjoint(entrance.services):
        return _NO_STATUS
    classes = [entry.name for entry in seen(facts.ingress_classes)]
    return _NO_CLASS if classes and entrance.name not in ("", *classes) else None


@once
def _list_publishing(facts: FactSet) -> set[Service]:
    """Return the Services of the controllers that write their address into the Ingresses that they take."""
    addresses = chain.from_iterable(ingress.addresses for ingress in seen(facts.ingresses))
    return set(find_listening(facts, set(addresses)))


def _has_tls(ingress: Route, entrance: Entrance) -> bool | None:
    if ingress.tls or entrance.zone:  # Tailscale and Cloudflare bring their certificates
        return True
    names = " ".join([entrance.class_name, *(service.name for service in entrance.services)])
    return False if SHOWS_TLS.search(names) else None


def _find_entrance(facts: FactSet, ingress: Route) -> Entrance:
    written = "".join(ingress.parents)
    class_name = "traefik" if not written and takes_classless(facts) else name_class(facts, written)
    services = add_siblings(facts, find_listening(facts, ingress.addresses)) or find_controllers(facts, class_name)
    product = name_product(_index_controllers(facts).get(written, ""), class_name, services)
    aliases = list_class_aliases(facts, class_name)
    if product == "traefik" and class_name == "nginx" and not aliases:  # only its address shows who has taken over
        aliases = (("class", "traefik"),)
    return Entrance(
        "class",
        written,
        addresses=ingress.addresses,
        services=services,
        could_have=lambda target: is_controller_of(class_name, target.service),
        class_name=class_name,
        scheme=ingress.scheme,
        zone="internet" if class_name == cloudflare_tunnel.INGRESS_CLASS else tailscale.find_zone(ingress),
        aliases=aliases,
        product=product,
    )


@once
def _index_controllers(facts: FactSet) -> Mapping[str, str]:
    return {entry.name: entry.controller for entry in seen(facts.ingress_classes)}


def _list_twins(facts: FactSet, entrance: Entrance) -> Iterator[Entrance]:
    """Yield the other ingress-nginx that take a class. Each goes by `spec.controller`, not by the class's name."""
    controllers = _index_controllers(facts)
    if entrance.product == "nginx" and entrance.name in controllers:
        for other in _list_used_entrances(facts):
            is_twin = other.name != entrance.name and controllers.get(other.name) == controllers[entrance.name]
            if is_twin and set(other.services) != set(entrance.services):
                yield other


@once
def _list_used_entrances(facts: FactSet) -> list[Entrance]:
    samples = {(ingress.parents, ingress.addresses): ingress for ingress in seen(facts.ingresses)}
    return [_find_entrance(facts, ingress) for ingress in samples.values()]


def list_relays(facts: FactSet) -> Iterator[tuple[Backend, Backend]]:
    """Yield each ExternalName Service that stands for another Service."""
    for service in seen(facts.services):
        for host in service.external_addresses:
            if ".svc" in host and (target := find_service(host, service.namespace)):
                yield Backend(service.namespace, service.name), target
