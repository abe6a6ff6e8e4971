"""ingress-nginx: sign-in and allow lists in the annotations of an Ingress."""

import re
from collections.abc import Iterator

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Clients
from kubefolio.facts.factset import FactSet
from kubefolio.integrations import aws_load_balancer
from kubefolio.integrations.addresses import classify_clients, split_list
from kubefolio.integrations.base import Integration
from kubefolio.integrations.decode import convert
from kubefolio.integrations.entrances import Attachment, Guard
from kubefolio.integrations.routes import BASIC_AUTH, name_external_auth

_ANNOTATION = "metadata.annotations[nginx.ingress.kubernetes.io/{}]"
_OTHER_CONTROLLERS = ("traefik", "cilium", "haproxy", "kong", "istio", "tailscale", "cloudflare", "gce", "contour")
"""They ignore these annotations, which often stay behind after a migration."""
_DENIES_ALL = re.compile(r"\bdeny\s+all\b|\$remote_addr\s+!|0\.0\.0\.0/[01]\b")
_DENIALS = ("denylist-source-range", "configuration-snippet", "server-snippet")
_BYPASSES = tuple(map(_ANNOTATION.format, ("ssl-passthrough", "canary")))
"""With one of these, the Ingress's own allow list and sign-in may not apply."""
_IMITATED = Missing("Traefik serves it in place of ingress-nginx, and may ignore its allow list", "undecidable")


def _read_sign_in(url: str | None, auth_type: str | None, passthrough: str | None, canary: str | None) -> str:
    if "true" in (passthrough, canary):
        return ""
    return BASIC_AUTH if auth_type in ("basic", "digest") else name_external_auth(url)


def read_clients(
    ranges: str | None,
    older_name: str | None,
    satisfy: str | None,
    url: str | None,
    auth_type: str | None,
    *denials: str | None,
) -> Clients:
    """Return whom an Ingress admits. With `satisfy: any`, its ranges only say who needn't sign in."""
    if satisfy == "any" and (url or auth_type):
        return "any"
    clients = classify_clients(split_list(ranges, older_name))
    may_deny_all = any(map(_DENIES_ALL.search, filter(None, denials)))
    return "listed" if clients == "any" and may_deny_all else clients


def read_effective_clients(passthrough: str | None, canary: str | None, *annotations: str | None) -> Clients:
    """Return whom an Ingress admits, from the values at `CLIENT_PATHS`."""
    clients = read_clients(*annotations)
    return "listed" if clients == "private" and "true" in (passthrough, canary) else clients


SIGN_IN = convert(_read_sign_in, _ANNOTATION.format("auth-url"), _ANNOTATION.format("auth-type"), *_BYPASSES)
CLIENT_PATHS = _BYPASSES + tuple(
    map(
        _ANNOTATION.format,
        ("allowlist-source-range", "whitelist-source-range", "satisfy", "auth-url", "auth-type", *_DENIALS),
    )
)


def list_guards(_facts: FactSet, attachment: Attachment) -> Iterator[Guard]:
    """Yield what the annotations of an Ingress put in front of it."""
    if attachment.entrance.is_exact or aws_load_balancer.is_own_class(attachment.entrance.class_name):
        return
    route = attachment.route
    names = [attachment.entrance.class_name, *(service.name for service in attachment.entrance.services)]
    if route.kind == "Ingress" and not any(name.startswith(_OTHER_CONTROLLERS) for name in names):
        yield Guard(route.sign_in, route.clients or "any")
    elif "nginx" in attachment.entrance.class_name and route.clients in ("private", "listed"):
        yield Guard(unread=_IMITATED)


INTEGRATION = Integration(
    name="ingress-nginx",
    understood="Sign-in and allow lists in annotations, but not its ConfigMaps, such as that for TCP services.",
    list_guards=list_guards,
)
