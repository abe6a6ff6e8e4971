"""Envoy Gateway: sign-in and allow lists in SecurityPolicies."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from ipaddress import IPv4Network, IPv6Network, collapse_addresses, ip_network

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Clients
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Gateway, ListenerSet, Route
from kubefolio.facts.routing import ParentRef, SecurityPolicy, TargetSelector
from kubefolio.facts.selector import Selector, SelectorIndex
from kubefolio.integrations.envoy_metrics import describe_metrics
from kubefolio.integrations.listeners import index_gateways
from kubefolio.integrations.shared.addresses import classify_clients
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import ConditionWire, Kind, SelectorWire, selector
from kubefolio.integrations.shared.decode import Text, Wire, convert
from kubefolio.integrations.shared.entrances import Attachment, Guard
from kubefolio.integrations.shared.routes import BASIC_AUTH, NAMESPACE, NamedWire, name_external_auth, read_status
from kubefolio.support.arithmetic import exact_sum

_Network = IPv4Network | IPv6Network
_HTTP_KINDS = ("HTTPRoute", "GRPCRoute")
_ROUTE_KINDS = (*_HTTP_KINDS, "TCPRoute", "TLSRoute")
_EVERYBODY = ("0.0.0.0/0", "::/0")
_MAY_APPLY = Missing("a SecurityPolicy may apply to it, but is invalid, contested or needs a grant", "undecidable")
_BY_VERSION = Missing("only some versions of Envoy Gateway apply a Gateway's allow list to TCP", "undecidable")
_MAX_BLOCKED_SHARE = 1 / 256
"""A block list of up to a /8 of public addresses leaves a route open to the internet."""


class _TargetWire(Wire):
    kind: str = ""
    name: str = ""
    section_name: str = ""


class _NamespacesWire(Wire, rename={"scope": "from"}):
    scope: str = "Same"


class _TargetSelectorWire(SelectorWire):
    kind: str = ""
    namespaces: _NamespacesWire | None = None


class _JwtWire(Wire):
    optional: bool = False
    fail_open: bool = False


class _AuthServiceWire(Wire):
    backend_refs: list[NamedWire] | None = None


class _ExternalAuthWire(Wire):
    http: _AuthServiceWire | None = None
    grpc: _AuthServiceWire | None = None
    fail_open: bool = False


class _PrincipalWire(Wire, rename={"ranges": "clientCIDRs", "places": "clientIPGeoLocations", "cert": "clientCert"}):
    ranges: list[str] | None = None
    places: list[Wire] | None = None
    headers: list[Wire] | None = None
    jwt: Wire | None = None
    cert: Wire | None = None


class _RuleWire(Wire):
    action: str = ""
    principal: _PrincipalWire | None = None
    operation: Wire | None = None
    cel: str | None = None


class _AuthorizationWire(Wire):
    default_action: str | None = None
    rules: list[_RuleWire] | None = None


def _read_targets(
    namespace: str | None, several: list[_TargetWire] | None, single: _TargetWire | None
) -> tuple[ParentRef, ...]:
    return tuple(
        ParentRef(Text(namespace or ""), Text(target.name), Text(target.kind), Text(target.section_name))
        for target in (*(several or ()), single)
        if target
    )


def _read_selectors(selectors: list[_TargetSelectorWire] | None) -> tuple[TargetSelector, ...]:
    return tuple(map(_read_selector, selectors or ()))


def _read_selector(wire: _TargetSelectorWire) -> TargetSelector:
    scope = (wire.namespaces or _NamespacesWire()).scope
    return TargetSelector(Text(wire.kind), selector(wire), crosses_namespaces=scope != "Same")


def _read_sign_in(
    oidc: Wire | None, basic: Wire | None, jwt: _JwtWire | None, external: _ExternalAuthWire | None
) -> str:
    if oidc:
        return "OIDC"
    if basic:
        return BASIC_AUTH
    if jwt and not (jwt.optional or jwt.fail_open):
        return "JWT"
    if external and not external.fail_open and (service := external.http or external.grpc):
        return name_external_auth(" ".join(backend.name for backend in service.backend_refs or ()))
    return ""


def _read_clients(authorization: _AuthorizationWire | None, merge_type: str | None) -> Clients:
    if authorization is None or (merge_type and not _has_authorization(authorization)):
        return "any"
    return _admit(authorization, authorization.default_action or "Deny")


def _read_clients_by_default(authorization: _AuthorizationWire | None) -> tuple[Clients, Clients] | None:
    if authorization is None or not authorization.rules:
        return None
    return _admit(authorization, "Deny"), _admit(authorization, "Allow")


def _read_default_action(authorization: _AuthorizationWire | None) -> str:
    return (authorization or _AuthorizationWire()).default_action or ""


def _admit(authorization: _AuthorizationWire, default_action: str) -> Clients:
    default = _RuleWire(action=default_action)
    try:
        return _apply_rules([*(authorization.rules or ()), default])
    except ValueError:  # a range in Git can be a variable
        return "listed"


def _apply_rules(rules: Iterable[_RuleWire]) -> Clients:
    """Return whom the rules admit. The first rule whose conditions all hold decides a request."""
    denied: list[_Network] = []
    maybe_denied: list[_Network] = []
    allowed: list[str] = []
    maybe_allowed: list[str] = []
    for rule in rules:
        principal = rule.principal or _PrincipalWire()
        networks = [ip_network(text.strip(), strict=False) for text in principal.ranges or _EVERYBODY]
        hides_ranges = bool(principal.places or rule.cel)
        tests_request = bool(rule.operation or principal.headers or principal.jwt or principal.cert)
        if rule.action != "Allow":
            maybe_denied += networks
            if not hides_ranges and not tests_request:
                denied = _join([*denied, *networks])
            continue
        remaining = [str(network) for network in networks if not _is_within(network, denied)]
        maybe_allowed += remaining
        if not hides_ranges and _is_short_block_list(maybe_denied):
            allowed += remaining
        if allowed and classify_clients(allowed) == "any":
            return "any"
    return "private" if classify_clients(maybe_allowed) == "private" else "listed"


def _join(networks: Sequence[_Network]) -> list[_Network]:
    ipv4 = collapse_addresses(network for network in networks if isinstance(network, IPv4Network))
    ipv6 = collapse_addresses(network for network in networks if isinstance(network, IPv6Network))
    return [*ipv4, *ipv6]


def _is_within(network: _Network, others: Iterable[_Network]) -> bool:
    return any(network[0] in other and network[-1] in other for other in others)


def _is_short_block_list(networks: Sequence[_Network]) -> bool:
    public = [network for network in _join(networks) if classify_clients([str(network)]) != "private"]
    share = exact_sum(0.5**network.prefixlen for network in public)
    return share <= _MAX_BLOCKED_SHARE


def _has_authorization(authorization: _AuthorizationWire | None) -> bool:
    return bool(authorization and (authorization.default_action or authorization.rules))


def _is_refused(conditions: list[ConditionWire]) -> bool:
    return read_status(conditions, "Accepted") is False


def list_guards(facts: FactSet, attachment: Attachment) -> Iterator[Guard]:
    """Yield the policies in effect: a route's replaces its listener's, which replaces the Gateway's."""
    route = attachment.route
    entrance = attachment.entrance
    if entrance.is_exact or entrance.product not in ("", "envoy") or route.kind not in _ROUTE_KINDS:
        return
    gateway = index_gateways(facts).get(entrance.name)
    if unread := facts.security_policies.gap(route.namespace):
        yield Guard(unread=unread)
        return
    if gateway and (unread := facts.security_policies.gap(gateway.namespace)):
        yield Guard(unread=unread)
    try:
        yield _find_guard(facts, attachment, gateway)
    except _UnclearError:
        yield Guard(unread=_MAY_APPLY)


class _UnclearError(Exception):
    """It can't be told which policy is in effect, or what it does."""


def _find_guard(facts: FactSet, attachment: Attachment, gateway: Gateway | None) -> Guard:
    route = attachment.route
    of_route = _find_policies(facts, route.kind, route)
    if of_rules := [_choose(rivals) for section, rivals in of_route.items() if section]:
        is_restricted = all(policy and policy.clients != "any" for policy in of_rules)
        return Guard(clients="listed" if is_restricted else "any")  # whether it has other rules isn't read
    own = _choose(of_route.get("", ()))
    if own and not own.is_merged:
        return _combine(own, None)
    of_gateway = _find_policies(facts, "Gateway", gateway) if gateway else {}
    listener_set = attachment.listener_set
    of_parent = _find_policies(facts, "ListenerSet", listener_set) if listener_set else of_gateway
    guards = []
    for listener in attachment.listeners or ("",):
        rivals = of_parent.get(listener) or of_parent.get("") or of_gateway.get("", ())
        guards.append(_combine(own, _choose(rivals)))
    weakest = _find_weakest(guards)
    if route.kind in _HTTP_KINDS:
        return weakest
    return Guard(clients=weakest.clients) if own or weakest.clients == "any" else Guard(unread=_BY_VERSION)


def _choose(rivals: Sequence[SecurityPolicy]) -> SecurityPolicy | None:
    """Return the policy in effect. The oldest wins, which only a status tells; an invalid one may answer 500."""
    accepted = [policy for policy in rivals if not policy.is_refused]
    if rivals and len({(policy.sign_in, policy.clients) for policy in accepted}) != 1:
        raise _UnclearError
    return next(iter(accepted), None)


def _combine(own: SecurityPolicy | None, shared: SecurityPolicy | None) -> Guard:
    """Return what holds for a route. In a merge, its default action and its rules each replace the Gateway's."""
    if not (own and shared and own.is_merged):
        policy = own or shared
        return Guard(policy.sign_in, policy.clients) if policy else Guard()
    clients = own.clients if own.has_authorization is True or own.clients != "any" else shared.clients
    if by_default := own.clients_by_default or shared.clients_by_default:
        with_deny, with_allow = by_default
        clients = with_allow if (own.default_action or shared.default_action) == "Allow" else with_deny
    return Guard(own.sign_in or shared.sign_in, clients)


def _find_weakest(policies: Sequence[Guard]) -> Guard:
    """Return what holds whichever of their listeners a client picks."""
    methods = {policy.sign_in for policy in policies}
    widest = min(policies, key=lambda policy: ("any", "listed", "private").index(policy.clients))
    return Guard(methods.pop() if len(methods) == 1 else "", widest.clients)


def _find_policies(
    facts: FactSet, kind: str, target: Route | Gateway | ListenerSet
) -> Mapping[str, Sequence[SecurityPolicy]]:
    """Return the policies of an object by section; those for all of it have none."""
    by_section = defaultdict[str, list[SecurityPolicy]](list)
    for section, policy in _index_policies(facts).get((kind, target.namespace, target.name), ()):
        by_section[section].append(policy)
    labels = () if isinstance(target, ListenerSet) else target.labels
    for policy, choice in _index_selectors(facts).find(labels, target.namespace, "*"):
        if choice.kind != kind:
            continue
        if choice.crosses_namespaces or isinstance(target, ListenerSet):
            raise _UnclearError
        by_section[""].append(policy)
    return by_section


@once
def _index_policies(facts: FactSet) -> Mapping[tuple[str, str, str], list[tuple[str, SecurityPolicy]]]:
    """Return each policy after the section that it names, by its target's kind, namespace and name."""
    by_target = defaultdict[tuple[str, str, str], list[tuple[str, SecurityPolicy]]](list)
    for policy in seen(facts.security_policies):
        for target in policy.targets:
            by_target[target.kind, policy.namespace, target.name].append((target.section, policy))
    return by_target


@once
def _index_selectors(facts: FactSet) -> SelectorIndex[tuple[SecurityPolicy, TargetSelector]]:
    entries = []
    for policy in seen(facts.security_policies):
        for choice in policy.selectors:
            namespace = "*" if choice.crosses_namespaces else policy.namespace
            selector = Selector() if choice.kind == "ListenerSet" else choice.selector  # its labels aren't read
            entries.append((namespace, selector, (policy, choice)))
    return SelectorIndex(entries)


INTEGRATION = Integration(
    name="Envoy Gateway",
    understood="Sign-in and allow lists in the SecurityPolicy of a route, a listener, a ListenerSet or a Gateway.",
    kinds=(
        Kind(
            "security_policies",
            "gateway.envoyproxy.io/v1alpha1 SecurityPolicy",
            targets=convert(_read_targets, NAMESPACE, "spec.targetRefs", "spec.targetRef"),
            selectors=convert(_read_selectors, "spec.targetSelectors"),
            sign_in=convert(_read_sign_in, "spec.oidc", "spec.basicAuth", "spec.jwt", "spec.extAuth"),
            clients=convert(_read_clients, "spec.authorization", "spec.mergeType"),
            is_refused=convert(_is_refused, "status.ancestors[].conditions[]"),
            is_merged=convert(bool, "spec.mergeType", types=[str]),
            has_authorization=convert(_has_authorization, "spec.authorization"),
            default_action=convert(_read_default_action, "spec.authorization"),
            clients_by_default=convert(_read_clients_by_default, "spec.authorization"),
        ),
    ),
    list_guards=list_guards,
    describe_metrics=describe_metrics,
)
