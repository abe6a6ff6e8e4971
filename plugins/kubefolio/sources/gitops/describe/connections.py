"""Find dependencies in Git: match the hosts and Services in each application's settings with what others declare."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cached_property

from msgspec.structs import replace

from kubefolio.facts.dependencies import SIGN_IN_PROXIES, Connection, Mention, Offer, Rule, list_nearest
from kubefolio.facts.kinship import is_component, is_store, list_prefixes
from kubefolio.facts.network import Backend, DeclaredNetwork, Route
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.routing import Middleware
from kubefolio.facts.values import text
from kubefolio.integrations.shared.entrances import is_controller_of
from kubefolio.integrations.shared.mentions import list_services_meant
from kubefolio.integrations.traefik import DASHBOARD_SERVICES
from kubefolio.integrations.traefik.middlewares import follow_chains, index_middlewares
from kubefolio.sources.gitops.describe.classes import Classes
from kubefolio.sources.gitops.describe.guards import DEFINED, MIDDLEWARE
from kubefolio.sources.gitops.describe.mentions import BUCKET_CLASS
from kubefolio.sources.gitops.describe.security_policies import SecurityPolicies
from kubefolio.sources.gitops.describe.volume_traits import describe_default_class

_OPERATORS_PREFIX = re.compile(r"^v[mlt](single|select|insert|storage|agent|auth|alert|alertmanager)-")
"""The prefix, like `vmsingle-`, that VictoriaMetrics' operator adds to a custom resource's name for its Service."""
_MAX_LOADERS = 5
_Hosts = defaultdict[str, set[Connection]]


def connect_applications(applications: Sequence[DeclaredApplication]) -> tuple[DeclaredApplication, ...]:
    """Return the applications with the names in their settings (`mentions`) resolved to dependencies (`connections`).

    Names are resolved within one cluster. Only a route's host can lead to another environment.
    """
    hosts = defaultdict[object, _Hosts](lambda: defaultdict(set))
    directories: dict[object, _Directory] = {}
    placed = []
    for application in _without_common_settings(applications):
        cluster = (application.cluster, application.server)
        if cluster not in directories:
            directories[cluster] = _Directory(hosts[application.destination or "in-cluster", application.server])
        placed.append((application, directories[cluster]))
    for application, directory in placed:
        directory.add(application)
    for application, directory in placed:
        directory.add_routes(application)
        directory.add_mentions(application)
    for application, directory in placed:
        directory.add_tunnels(application)
    return tuple(forget_mentions(directory.connect(application)) for application, directory in placed)


def _without_common_settings(applications: Sequence[DeclaredApplication]) -> Iterator[DeclaredApplication]:
    """Leave out the names in settings that many applications load whole: Git doesn't tell which of them use one."""
    loaders = defaultdict[Mention, set[str]](set)
    for application in applications:
        for mention in application.mentions:
            if mention.loaded_from and not mention.caller:
                loaders[mention].add(application.name)
    for application in applications:
        kept = (mention for mention in application.mentions if len(loaders[mention]) <= _MAX_LOADERS)
        yield replace(application, mentions=tuple(kept))


def forget_mentions(application: DeclaredApplication) -> DeclaredApplication:
    """Return an application without the raw names from its settings, which only served to find dependencies."""
    return replace(application, mentions=(), offers=(), classes=(), server="")


def _as_target(application: DeclaredApplication) -> Connection:
    return Connection(application.runs_in or application.namespace, application.name, "address")


def _name_sign_in(service: str) -> str:
    """Return the sign-in software behind a proxy's Service, like `authentik` for `ak-outpost-…`; else ""."""
    return next((software for prefix, software in SIGN_IN_PROXIES.items() if service.startswith(prefix)), "")


def _abbreviates(word: str, kind: str) -> bool:
    """Return whether a word is short for a kind, as `el` is for EventListener."""
    letters = iter(kind.lower())
    return word[:1] == kind[:1].lower() and all(letter in letters for letter in word)


def _is_shared_store(offer: Offer, declarer: DeclaredApplication) -> bool:
    """Return whether a database or cache doesn't belong to the application that declares it, so others may share it.

    That holds if the declarer isn't listed on the site, or is only a component of a program, like `shop-worker`.
    """
    if declarer.listed is not True:
        return bool(offer.store)
    is_part = is_component(declarer.name.rpartition("-")[2]) and not is_store(declarer.name)
    is_part_of_program = is_part and bool(declarer.charts)
    return bool(offer.store) and is_part_of_program and not offer.store_name.startswith(declarer.name)


def _narrow(route: Route, service: tuple[str, str]) -> Route:
    """Return a route with only the rules that lead to this Service or have no backend."""
    rules = (rule for rule in route.rules if not rule.backends or Backend(*map(text, service)) in rule.backends)
    return replace(route, rules=tuple(rules))


class _Directory:
    """Looks up which application of one cluster is behind a Service name, a host or a class."""

    def __init__(self, all_hosts: _Hosts) -> None:
        self._all_hosts = all_hosts
        """The applications behind each route's host, in all environments that deploy to this destination."""
        self._services = defaultdict[tuple[str, str], set[Connection]](set)
        self._stores = defaultdict[tuple[str, str], set[Connection]](set)
        """The databases and caches that may belong to no application, by namespace and name of their Services."""
        self._releases = defaultdict[tuple[str, str], set[Connection]](set)
        self._charts = defaultdict[tuple[str, str], set[Connection]](set)
        self._operated = defaultdict[tuple[str, str], set[tuple[str, Connection]]](set)
        """Kind and declaring application of each custom resource that may get a Service, by namespace and name."""
        self._reflected = defaultdict[str, set[tuple[str, str]]](set)
        """The Services of databases whose Secrets are copied to other namespaces, by name."""
        self._hosts = defaultdict[str, set[Connection]](set)
        self._balanced = defaultdict[str, set[Connection]](set)
        """The applications by the DNS names and IP addresses of their LoadBalancer Services."""
        self._proxy_addresses = set[str]()
        """The load balancer addresses of ingress controllers, which identify no single application."""
        self._files: dict[tuple[str, str], str] = {}
        self._classes = Classes()
        self._routes = defaultdict[Connection, list[Route]](list)
        self._backends = defaultdict[Connection, set[Backend]](set)
        self._sign_in_by_host: dict[str, str] = {}
        """For each host with a path to a sign-in proxy, that proxy's software, such as authentik."""
        self._names_by_host = defaultdict[str, set[str]](set)
        """For each host, the names of the applications that its routes lead to, apart from sign-in proxies."""
        self._mentions = defaultdict[Connection, list[Mention]](list)
        """Addresses that one application declares for another to call, like a Grafana data source, by the caller."""
        self._definitions = defaultdict[str, dict[tuple[str, Connection], set[Mention]]](dict)
        """The addresses behind each named middleware, policy, auth provider or Composition, by file and application."""
        self._chains: dict[str, Middleware] = {}
        self._policies = SecurityPolicies()

    def add(self, application: DeclaredApplication) -> None:
        """Index the Services, classes, middlewares and policies that an application declares."""
        declarer = (application.file, _as_target(application))
        middlewares = (application.network or DeclaredNetwork()).middlewares
        for middleware in middlewares:
            self._definitions[f"{middleware.namespace}-{middleware.name}"].setdefault(declarer, set())
        for mention in application.mentions:
            if mention.middleware:
                self._definitions[mention.middleware].setdefault(declarer, set()).add(mention)
        self._chains |= index_middlewares(middlewares)
        self._policies.add(application)
        self._classes.add(application, _as_target(application) if application.listed is True else None)
        for offer in application.offers:
            if offer.is_reflected:
                self._reflected[offer.service].add((offer.namespace, offer.service))
            if _is_shared_store(offer, application):
                store = Connection(text(offer.namespace), text(offer.store_name), "address", offer.store)
                self._stores[offer.namespace, offer.service].add(store)
        if application.listed is not True:
            return
        target = _as_target(application)
        self._files[target.namespace, target.name] = application.file
        for offer in application.offers:
            self._add_offer(offer, application)
        if application.charts or not application.is_rendered:
            self._releases[target.namespace, target.name].add(target)
        self._add_balancers(application.network or DeclaredNetwork(), target)

    def _add_offer(self, offer: Offer, application: DeclaredApplication) -> None:
        target = _as_target(application)
        place = (offer.namespace, offer.service)
        index = self._releases if offer.is_prefix else self._services
        if offer.is_last_resort:
            self._charts[place].add(target)
        elif not _is_shared_store(offer, application):
            index[place].add(replace(target, store=offer.store))
        if offer.kind:
            self._operated[place].add((offer.kind, target))

    def _add_balancers(self, network: DeclaredNetwork, target: Connection) -> None:
        for service in network.services:
            addresses = service.requested_addresses or service.external_addresses
            if service.type != "LoadBalancer":
                addresses = ()
            elif self._classes.is_proxy(target):
                self._proxy_addresses.update(addresses)
            for host in (*service.dns_names, *addresses):
                self._balanced[host].add(target)

    def add_routes(self, declarer: DeclaredApplication) -> None:
        """Assign each declared route to the applications behind its backends, else to the declaring application."""
        for route in declarer.routes:
            for service, hosts in list(route.list_served()) or [(("", ""), route.hosts)]:
                if sign_in := _name_sign_in(service[1]):
                    self._sign_in_by_host |= dict.fromkeys(hosts, sign_in)
                is_dashboard = service[1] in DASHBOARD_SERVICES
                servers = self._find_traefik(route, declarer) if is_dashboard else self._find_servers(service, declarer)
                for target in servers:
                    self._backends[target].add(Backend(*map(text, service)))
                may_be_own = declarer.listed is True and (sign_in or declarer.may_serve(route, service[0]))
                for target in servers or ([_as_target(declarer)] if may_be_own else []):
                    self._routes[target].append(_narrow(route, service))
                    for host in hosts:
                        self._hosts[host].add(target)
                        self._all_hosts[host].add(target)
                        if not sign_in:
                            self._names_by_host[host].add(target.name)

    def add_mentions(self, declarer: DeclaredApplication) -> None:
        """Credit addresses to the application that calls them: a GrafanaDatasource's URL goes to Grafana."""
        for mention in declarer.mentions:
            callers = set(self._classes.list_runners(mention.caller) if mention.caller else ())
            callers = callers & {_as_target(declarer)} or callers
            if len(callers) == 1:
                self._mentions[callers.pop()].append(mention)

    def add_tunnels(self, declarer: DeclaredApplication) -> None:
        """Index each Service that a tunnel forwards to, and its host, under the application that has the Service."""
        for tunnel in (declarer.network or DeclaredNetwork()).tunnels:
            for rule in tunnel.rules:
                if rule.service and (target := self._find_behind_tunnel(rule.service.namespace, rule.service.service)):
                    self._backends[target].add(rule.service)
                    self._hosts[rule.host] = self._hosts[rule.host] or {target}

    def _find_behind_tunnel(self, namespace: str, service: str) -> Connection | None:
        if is_controller_of("", service) or self._classes.list_proxies(namespace, service):
            return None
        servers = self._services[namespace, service] or self._find_release(namespace, service)
        return replace(min(servers), store="") if len(servers) == 1 else None

    def _find_traefik(self, route: Route, declarer: DeclaredApplication) -> Collection[Connection]:
        """Return the Traefik application whose dashboard a route leads to; nothing if several are possible."""
        entrances = set[Connection]().union(*self._classes.list_entrances(route))
        traefiks = entrances.intersection(self._classes.list_runners("traefik"))
        traefiks = traefiks & {_as_target(declarer)} or traefiks
        return traefiks if len(traefiks) == 1 else ()

    def _find_servers(self, service: tuple[str, str], declarer: DeclaredApplication) -> Collection[Connection]:
        """Return the applications that declare a Service; if none does, the Helm release that it's named after."""
        own = {_as_target(declarer)} if declarer.listed is True else set()
        if targets := {replace(target, store="") for target in self._services[service]}:
            return targets & own or targets
        releases = self._find_release(*service)
        may_be_own = own and not declarer.is_rendered and service[0] == _as_target(declarer).namespace
        if releases and may_be_own and not self._releases[service]:
            return own
        return releases if len(releases) == 1 else ()

    def connect(self, application: DeclaredApplication) -> DeclaredApplication:
        """Return an application with its dependencies, its storage classes, and its Services that routes lead to."""
        if application.listed is not True:
            return replace(application, connections=())
        connections = tuple(sorted(set(self._list_connections(application))))
        backends = tuple(sorted(self._backends[_as_target(application)]))
        storage_classes = tuple(map(text, self._storage_classes.get(_as_target(application), ())))
        traits = application.volume_traits
        if "" in storage_classes:
            traits += tuple(describe_default_class(chart.name) for chart in application.charts)
        return replace(
            application,
            connections=connections,
            backends=backends,
            storage_classes=storage_classes,
            volume_traits=traits,
        )

    @cached_property
    def _storage_classes(self) -> Mapping[Connection, list[str]]:
        return self._classes.index_storage()

    def _list_connections(self, application: DeclaredApplication) -> Iterator[Connection]:
        """Yield what an application depends on: its routes' gateways and sign-in, and what its settings name."""
        target = _as_target(application)
        # An address counts for its user: a GrafanaDatasource's for Grafana, a middleware's for the routes behind it.
        mentions = [mention for mention in application.mentions if not (mention.middleware or mention.caller)]
        mentions += self._mentions[target]
        for route in self._routes[target]:
            for candidates in self._classes.list_entrances(route):
                yield from _choose(self._keep_nearest(candidates, application), "gateway", application)
            for class_name in self._classes.list_unserved(route, target):  # a GatewayClass with no controller in Git
                yield Connection(text(""), text(class_name), "gateway")
            mentions += self._list_guards(route, application)
        mentions += [call for mention in mentions for call in self._list_middleware_calls(mention, application)]
        # Tailscale's operator exposes a Service without any route.
        if any(service.on_tailnet for service in (application.network or DeclaredNetwork()).services):
            operators = self._classes.list_tailscale_operators()
            yield from _choose(self._keep_nearest(operators, application), "gateway", application)
        for mention in mentions:
            yield from _choose(self._find(mention, application), mention.rule, application)

    def _list_guards(self, route: Route, user: DeclaredApplication) -> Iterator[Mention]:
        """Yield what's in front of a route: a sign-in proxy, a tunnel, and what policies and middlewares call."""
        hosts = [host for _, served in route.list_served() for host in served] or route.hosts
        for host in hosts:
            # If applications share a host, a path to a sign-in proxy doesn't tell which of them it guards.
            if host in self._sign_in_by_host and len(self._names_by_host[host]) <= 1:
                yield Mention("guard", "", "", software=self._sign_in_by_host[host])
        # The hosts find the TunnelBindings of cloudflare-operator, which are indexed by host.
        guard_names = [*self._policies.list_inherited(route), *hosts]
        for rule in route.rules:
            guard_names += self._follow(rule.middlewares)
        for name in guard_names:
            yield from self._look_up(name, user)

    def _follow(self, references: Sequence[str]) -> Iterator[str]:
        """Yield the names in `_definitions` of some middlewares and of those in their chains."""
        for reference, middleware in follow_chains(references, self._chains).items():
            yield f"{middleware.namespace}-{middleware.name}" if middleware else reference

    def _look_up(self, name: str, user: DeclaredApplication) -> set[Mention]:
        """Return the addresses that a named middleware or policy calls; of namesakes, the nearest to `user` in Git."""
        definitions = self._definitions[name]
        own = (user.file, _as_target(user))
        nearest = [own] if own in definitions else list_nearest(user.file, {key: key[0] for key in definitions})
        return set.intersection(*(definitions[key] for key in nearest)) if nearest else set()

    def _list_middleware_calls(self, mention: Mention, user: DeclaredApplication) -> Iterator[Mention]:
        if mention.name.startswith(MIDDLEWARE):
            for name in self._follow([mention.name.removeprefix(MIDDLEWARE)]):
                yield from self._look_up(MIDDLEWARE + name, user)
                yield from (replace(guard, rule="address") for guard in self._look_up(name, user))

    def _keep_nearest(self, targets: Collection[Connection], user: DeclaredApplication) -> Collection[Connection]:
        """Return the candidate applications whose files are nearest to `user`'s, and so likely in its cluster."""
        if len(targets) <= 1:
            return targets
        return list_nearest(user.file, {each: self._files.get((each.namespace, each.name), "") for each in targets})

    def _find(self, mention: Mention, user: DeclaredApplication) -> Collection[Connection]:
        if mention.software:
            return self._keep_nearest(self._classes.list_runners(mention.software), user)
        if mention.rule == "gateway":
            return self._keep_nearest(self._classes.list_ingress_controllers(mention.name), user)
        if mention.name.startswith(BUCKET_CLASS):
            return self._keep_nearest(self._classes.list_drivers(mention.name.removeprefix(BUCKET_CLASS)), user)
        if mention.name.startswith(DEFINED):
            return {target for each in self._look_up(mention.name, user) for target in self._find(each, user)}
        return self._find_by_name(mention, user)

    def _find_by_name(self, mention: Mention, user: DeclaredApplication) -> Collection[Connection]:
        for place in self._list_places(mention):
            if targets := self._services[place] or self._stores[place]:
                return self._keep_nearest(targets, user)
            if mention.rule == "credentials":
                continue
            if guessed := self._find_release(*place) or self._classes.list_proxies(*place):
                return self._keep_nearest(guessed, user)
        if sign_in := _name_sign_in(mention.name):
            return self._classes.list_runners(sign_in)
        routed = self._hosts[mention.name] or self._all_hosts[mention.name]
        if routed and mention.rule in ("issuer", "guard", "endpoint"):
            return routed
        balanced = self._balanced[mention.name]
        is_proxy = mention.name in self._proxy_addresses or not self._hosts[mention.name] <= balanced
        return () if is_proxy else balanced

    def _list_places(self, mention: Mention) -> Iterator[tuple[str, str]]:
        yield from list_services_meant(mention)
        if mention.rule == "credentials" and len(originals := self._reflected[mention.name]) == 1:
            yield from originals

    def _find_release(self, namespace: str, service: str) -> Collection[Connection]:
        """Return the application that probably creates a Service: the release `shop` for `shop-web`.

        The longest matching release or custom resource wins. An operator may add a prefix for the kind, like `el-` for
        an EventListener. Failing both, a chart with exactly the Service's name counts.
        """
        for name in list_prefixes(service):
            if makers := self._releases[namespace, name]:
                return makers
        word, _, rest = service.partition("-")
        for name in list_prefixes(rest):
            operated = {maker for kind, maker in self._operated[namespace, name] if _abbreviates(word, kind)}
            if makers := self._releases[namespace, name] if _OPERATORS_PREFIX.match(service) else operated:
                return makers
        return self._charts[namespace, service]


def _choose(targets: Collection[Connection], rule: Rule, user: DeclaredApplication) -> Iterator[Connection]:
    """Yield `user`'s dependency on the target if there's exactly one. Only a Gateway can make it depend on itself."""
    if len(targets) == 1:
        (target,) = targets
        is_own = (target.namespace, target.name) == (user.runs_in or user.namespace, user.name)
        if not is_own or rule == "gateway":
            yield replace(target, rule=rule)
