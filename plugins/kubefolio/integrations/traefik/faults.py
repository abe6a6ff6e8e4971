"""Why a Traefik drops a router that's meant for it."""

from collections.abc import Iterator
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route, Service
from kubefolio.facts.routing import Middleware, RouteRule
from kubefolio.integrations.shared.backends import NO_PORT, NO_SERVICE, index_services, lacks_port
from kubefolio.integrations.traefik.instances import CRD, INGRESS, Instance, selects, watches
from kubefolio.integrations.traefik.matchers import SYNTAXES
from kubefolio.integrations.traefik.middlewares import OF_INGRESS, Chain, choose_reading, find_chain, has_circle

_INVALID_RULE = Missing("the route's rule isn't valid in this version of Traefik", "absent")
_OTHER_NAMESPACE = Missing("the route refers to another namespace, and Traefik lacks allowCrossNamespace", "absent")
_EXTERNAL_NAME = Missing("the route leads to an ExternalName, and Traefik lacks allowExternalNameServices", "absent")
_GATEWAY_EXTERNAL_NAME = Missing("Traefik follows no ExternalName from a Gateway's route", "absent")
_NO_MIDDLEWARE = Missing("Traefik can't find a middleware of the route", "absent")
_NO_PROVIDER = Missing("the name of a middleware lacks its provider, such as @kubernetescrd", "absent")
_NO_PLUGIN = Missing("a middleware of the route needs a plugin that Traefik doesn't load", "absent")
_CIRCLE = Missing("a chain of middlewares contains itself", "absent")
_BY_VERSION = Missing("only some versions of Traefik accept its route", "undecidable")
_CHECKS_CHAINS = (3, 7)
"""From this version on, a chain needs `allowCrossNamespace` too. Earlier ones differ by their patch level."""


class Fault(NamedTuple):
    """A reason to drop a router."""

    reason: Missing
    subject: str = ""

    @property
    def is_certain(self) -> bool:
        """Return whether the router is known to be dropped."""
        return self.reason.cause == "absent"


def list_faults(facts: FactSet, instance: Instance, route: Route, rule: RouteRule, chain: Chain) -> Iterator[Fault]:
    """Yield what's wrong with a rule, its Services and its middlewares."""
    syntax = instance.settings.rule_syntax
    if syntax in rule.invalid_in or rule.invalid_in == SYNTAXES:
        yield Fault(_INVALID_RULE)
    elif "v3" in rule.invalid_in and not syntax:
        yield Fault(_BY_VERSION)
    used = [target.backend for target in rule.targets if not target.is_idle]
    if route.kind.startswith("Ingress"):
        yield from _check_references(facts, instance, route, rule)
    elif used and all(_is_external_name(facts, backend) for backend in used):
        yield Fault(_GATEWAY_EXTERNAL_NAME)
    yield from (Fault(_NO_MIDDLEWARE, name) for name in rule.middlewares if _is_misspelt(instance, route, name))
    for name, middleware in chain.items():
        if middleware:
            yield from _check_middleware(instance, middleware)
        elif name.endswith(OF_INGRESS):
            yield Fault(_NO_PROVIDER, name.removesuffix(OF_INGRESS))
        elif not _may_be_unread(facts, instance, route, name):
            yield Fault(_BY_VERSION if _may_use_old_group(facts, instance) else _NO_MIDDLEWARE, name)
    if has_circle(chain):
        yield Fault(_CIRCLE)


def _is_misspelt(instance: Instance, route: Route, name: str) -> bool:
    """Return whether a reference to a Middleware has a form that this Traefik gives to none."""
    if "@" in name or CRD not in instance.providers:
        return False
    if instance.providers[CRD].has_safe_names:
        is_of_entry_point = any(name in point.middlewares for point in instance.settings.entry_points)
        return "_" not in name and (route.kind == "Ingress" or is_of_entry_point)  # it builds other references itself
    keeps_dots = not route.kind.startswith("IngressRoute")
    return "_" in name or ("." in name and keeps_dots)


def _is_external_name(facts: FactSet, backend: Backend) -> bool:
    service = index_services(facts).get(backend)
    return service is not None and service.type == "ExternalName"


def _may_be_unread(facts: FactSet, instance: Instance, route: Route, middleware: str) -> bool:
    _, _, provider = middleware.partition("@")
    if provider:
        return provider in ("internal", *instance.providers) or provider.startswith("plugin")
    return bool(choose_reading(facts, route).gap())


def _may_use_old_group(facts: FactSet, instance: Instance) -> bool:
    """Return whether a middleware may be in an API group that Traefik 2 reads beside the one that we do."""
    names = {definition.name for definition in seen(facts.custom_resource_definitions)}
    return instance.settings.version < (3,) and names >= {"middlewares.traefik.io", "middlewares.traefik.containo.us"}


def _check_references(facts: FactSet, instance: Instance, route: Route, rule: RouteRule) -> Iterator[Fault]:
    provider = instance.providers[INGRESS if route.kind == "Ingress" else CRD]
    if rule.crosses_namespaces and not provider.crosses_namespaces:
        yield Fault(_OTHER_NAMESPACE, next(_list_foreign(facts, route, rule), ""))
    for target in rule.targets:
        namespace = target.backend.namespace
        service = index_services(facts).get(target.backend)
        if not watches(provider, namespace) or not (service or facts.services.gap(namespace)):
            yield Fault(NO_SERVICE, target.backend.service)
        elif service and service.type == "ExternalName" and not provider.allows_external_names:
            yield Fault(_EXTERNAL_NAME, service.name)
        elif service and _lacks_port(route, service, target.port):
            yield Fault(NO_PORT, f"{service.name}:{target.port}")


def _list_foreign(facts: FactSet, route: Route, rule: RouteRule) -> Iterator[str]:
    """Yield what a rule names in other namespaces."""
    chain = find_chain(facts, route, rule.middlewares)
    for middleware in filter(None, map(chain.get, rule.middlewares)):
        if middleware.namespace != route.namespace:
            yield f"Middleware {middleware.namespace}/{middleware.name}"
    for backend in rule.backends:
        if backend.namespace != route.namespace:
            yield f"Service {backend.namespace}/{backend.service}"


def _lacks_port(route: Route, service: Service, port: str) -> bool:
    if route.kind == "Ingress" and service.type == "ExternalName":  # only its own kinds take any number there
        return not any(port in (str(own.port), own.name) for own in service.ports)
    return lacks_port(service, port)


def _check_middleware(instance: Instance, middleware: Middleware) -> Iterator[Fault]:
    name = f"{middleware.namespace}/{middleware.name}"
    provider = instance.providers.get(CRD)
    if provider is None or not watches(provider, middleware.namespace) or not selects(provider, middleware.labels):
        yield Fault(_NO_MIDDLEWARE, name)
    elif middleware.crosses_namespaces and not provider.crosses_namespaces:
        yield Fault(_OTHER_NAMESPACE if instance.settings.version >= _CHECKS_CHAINS else _BY_VERSION, name)
    loaded = instance.settings.plugins
    if loaded is not None and not set(middleware.plugins) <= set(loaded):
        yield Fault(_NO_PLUGIN, name)
