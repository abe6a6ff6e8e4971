"""What Traefik's middlewares put in front of a route."""

import re
from collections.abc import Iterable, Iterator, Mapping
from graphlib import CycleError, TopologicalSorter

from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route
from kubefolio.facts.routing import Middleware
from kubefolio.integrations.shared.addresses import split_list
from kubefolio.integrations.shared.decode import Text
from kubefolio.integrations.shared.entrances import Attachment, Guard

OF_CRD = "@kubernetescrd"
OF_INGRESS = "@kubernetes"
"""Traefik adds this to a name without a provider in an Ingress, and that provider has no middlewares."""
_IN_FILE = Missing("a middleware in front of it isn't a Kubernetes object, and can't be read", "undecidable")
_PLUGIN = Missing("a plugin in front of it may turn requests away", "undecidable")
_NOT_UNDERSTOOD = Missing("its route has settings that kubefolio doesn't read, which may block requests", "undecidable")
_OPEN_PLUGIN = re.compile(
    r"crowdsec|bouncer|fail2ban|geo|modsec|coraza|real-?ip|warp|sablier|rewrite|theme|oidc|openid|auth"
)
"""Plugins that let ordinary visitors through, or ask them to sign in."""
_OIDC_PLUGIN = re.compile(r"oidc|openid", re.IGNORECASE)
_WIDE_BYPASS = re.compile(r"Host|!|Regexp|Method\(`GET|PathPrefix\(`/`\)")
"""In a rule of traefik-oidc-auth that may let a visitor see all of a host's pages."""
_PUNCTUATION = re.compile(r"[.-]+")

Chain = Mapping[str, Middleware | None]
"""Middlewares by the names that lead to them; None for one that wasn't found."""


def split_middlewares(annotation: str | None) -> tuple[Text, ...]:
    """Return the middlewares of an Ingress or an entry point, named as in `RouteRule`."""
    names = split_list(annotation)
    return tuple(Text(name.removesuffix(OF_CRD) if "@" in name else name + OF_INGRESS) for name in names)


def name_middleware(name: str, namespace: str | None) -> Text:
    """Return a middleware of an IngressRoute or a chain, named as in `RouteRule`."""
    return Text(name.removesuffix(OF_CRD) if "@" in name else f"{namespace}-{name}")


def asks_for_oidc(plugin: str, settings: object) -> bool:
    """Return whether a plugin sends visitors to an OpenID provider, and doesn't let them in without."""
    if not _OIDC_PLUGIN.search(plugin) or not isinstance(settings, dict):
        return False
    options = {key.lower(): value for key, value in settings.items()}  # as Traefik matches them
    is_optional = options.get("unauthenticatedbehavior", options.get("unauthorizedbehavior")) == "Forward"
    excluded = options.get("excludedurls")
    excludes_all = isinstance(excluded, list) and "/" in excluded
    return not (is_optional or excludes_all or _WIDE_BYPASS.search(str(options.get("bypassauthenticationrule"))))


def choose_reading(facts: FactSet, route: Route) -> Reading[Middleware]:
    """Return the kind of middlewares that a route can name."""
    return facts.tcp_middlewares if route.kind == "IngressRouteTCP" else facts.middlewares


def index_middlewares(middlewares: Iterable[Middleware]) -> dict[str, Middleware]:
    """Return middlewares by Traefik's names for them."""
    return {name: entry for entry in middlewares for name in list_names(entry)}


def list_names(middleware: Middleware) -> tuple[str, str]:
    """Return Traefik's name for a middleware without `safeNaming`, and with it."""
    normalized = _PUNCTUATION.sub("-", f"{middleware.namespace}-{middleware.name}")
    return normalized, f"{middleware.namespace}_{middleware.name}"


@once
def _index_both_kinds(facts: FactSet) -> tuple[dict[str, Middleware], dict[str, Middleware]]:
    return index_middlewares(seen(facts.middlewares)), index_middlewares(seen(facts.tcp_middlewares))


def follow_chains(names: Iterable[str], index: Mapping[str, Middleware]) -> Chain:
    """Return some middlewares, and those in their chains."""
    chain: dict[str, Middleware | None] = {}
    waiting = list(names)
    for name in waiting:  # grows by the chains
        if name not in chain:
            middleware = index.get(name) or index.get(_PUNCTUATION.sub("-", name))
            chain[name] = middleware
            waiting.extend(middleware.chain if middleware else ())
    return chain


def find_chain(facts: FactSet, route: Route, names: Iterable[str]) -> Chain:
    """Return all middlewares that these names put in front of a route."""
    of_http, of_tcp = _index_both_kinds(facts)
    return follow_chains(names, of_tcp if route.kind == "IngressRouteTCP" else of_http)


def asks_for_https(chain: Chain) -> bool:
    """Return whether a middleware redirects plain requests."""
    return any(entry.redirects_to_https for entry in chain.values() if entry)


def has_circle(chain: Chain) -> bool:
    """Return whether a chain contains itself."""
    try:
        TopologicalSorter[str]({name: entry.chain for name, entry in chain.items() if entry}).prepare()
    except CycleError:
        return True
    return False


def list_guards(facts: FactSet, attachment: Attachment) -> Iterator[Guard]:
    """Yield the middlewares of a rule, with those in their chains."""
    entrance = attachment.entrance
    if not entrance.is_exact and ("nginx" in entrance.class_name or entrance.product not in ("", "traefik")):
        return
    if not attachment.rule.is_understood:
        yield Guard(unread=_NOT_UNDERSTOOD)
    for name, middleware in find_chain(facts, attachment.route, attachment.rule.middlewares).items():
        if middleware is None:
            yield Guard(unread=_IN_FILE if "@" in name else choose_reading(facts, attachment.route).gap())
        elif all(map(_OPEN_PLUGIN.search, middleware.plugins)):
            yield Guard(middleware.sign_in, middleware.clients)
        else:
            yield Guard(unread=_PLUGIN)
