"""Where a cluster's Secrets come from: who waits for a secret store, and which Secrets have to be there before it.

In a rebuild on the private site, an application follows its secret store and that store's server. The first step names
the Secrets that Argo CD, Flux, secret stores, their servers and backups need.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import product
from typing import Literal, NamedTuple

from kubefolio.facts.dependencies import Mention
from kubefolio.facts.details import StartPurpose, StartSecret
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import find_gap
from kubefolio.facts.merge import seen
from kubefolio.facts.rendered import Rendered
from kubefolio.facts.security import SecretSource, SecretStore
from kubefolio.integrations.flux import list_sources
from kubefolio.integrations.secret_servers import SERVER_SOFTWARE, is_server_image
from kubefolio.integrations.shared.mentions import list_services_meant
from kubefolio.model.applications import Application
from kubefolio.model.data.backups import list_stores
from kubefolio.model.declared import list_comparable
from kubefolio.model.dependencies.edges import software_id
from kubefolio.model.ownership import Key
from kubefolio.model.reference.scope import Scope, list_scopes
from kubefolio.model.reference.secrets import index_makers, index_uses, list_store_logins, locate_store

_MAKES_NAMESAKE = re.compile(r"(?!External|Push)\w*Secret|OnePasswordItem|ObjectBucketClaim")
"""Kinds that stand for a Secret of their own name, such as a Secret in Git or a SopsSecret."""


class FirstSecret(NamedTuple):
    """A Secret that a rebuild needs."""

    namespace: str
    name: str
    purpose: StartPurpose | Literal["store", "backup"]

    @property
    def key(self) -> Key:
        """Return its kind, namespace and name."""
        return "Secret", self.namespace, self.name


class StoreAccess(NamedTuple):
    """How External Secrets reaches a store."""

    key: Key
    hosts: Sequence[str]
    logins: Sequence[FirstSecret]
    is_read: bool
    """False if only ExternalSecrets name it."""


class Supply:
    """The secret stores of one cluster, their servers, and the Secrets that they and Flux need."""

    def __init__(self, scope: Scope) -> None:
        self.scope = scope
        self._facts = scope.facts

    @cached_property
    def _manifests(self) -> list[Rendered]:
        """What Git has for this cluster."""
        if self.scope.git:
            return self.scope.manifests
        here = (each.application for each in list_comparable(self._facts))
        return [rendered for each in here if each.destination in ("", "in-cluster") for rendered in each.details[:1]]

    @cached_property
    def _makers(self) -> Mapping[Key, list[Key]]:
        """The objects that are known to make each Secret. A Secret that Git declares is its own maker."""
        makers = defaultdict(list, index_makers(self._facts))
        for kind, namespace, name in self.scope.list_deployed():
            if _MAKES_NAMESAKE.fullmatch(kind):
                makers["Secret", namespace, name].append((kind, namespace, name))
        return makers

    @cached_property
    def _sources(self) -> Mapping[Key, SecretSource]:
        sources = seen(self._facts.sealed_secrets, self._facts.external_secrets)
        return {(source.kind, source.namespace, source.name): source for source in sources}

    @cached_property
    def _stores(self) -> Mapping[Key, SecretStore]:
        """The stores of the cluster. Git stands in if they may not be listed."""
        readings = (self._facts.secret_stores, self._facts.cluster_secret_stores)
        stores: list[SecretStore] = []
        for rendered in self._manifests if find_gap(*readings) else ():
            stores += (*rendered.secret_stores, *rendered.cluster_secret_stores)
        return {(store.kind, store.namespace, store.name): store for store in (*stores, *seen(*readings))}

    @cached_property
    def _logins(self) -> Mapping[Key, list[FirstSecret]]:
        """The Secrets that each store signs in with, apart from certificates that cert-manager issues."""
        logins = defaultdict[Key, list[FirstSecret]](list)
        for store, secret in list_store_logins(self._facts, self._stores.values()):
            if all(kind != "Certificate" for kind, _, _ in self._makers[secret]):
                logins[store].append(FirstSecret(*secret[1:], "store"))
        return logins

    def list_access(self) -> Iterator[StoreAccess]:
        """Yield each store that exists or that an ExternalSecret names."""
        named = filter(None, map(locate_store, self._sources.values()))
        for key in sorted({*self._stores, *named}):
            store = self._stores.get(key)
            yield StoreAccess(key, store.hosts if store else (), self._logins[key], is_read=store is not None)

    def list_sealed(self) -> list[Key]:
        """Return the SealedSecrets."""
        return [key for key, source in self._sources.items() if source.kind == "SealedSecret"]

    def find_running(self, software: str) -> list[Application]:
        """Return the applications that are this software of the catalogue."""
        return [each for each in self.scope.applications.values() if software_id(each) == software]

    def _find_owners(self, *keys: Key) -> list[Application]:
        return [self.scope.applications[identity] for identity in self.scope.find_owners(*keys)]

    @cached_property
    def _servers(self) -> Mapping[Key, list[Application]]:
        """The applications in the cluster that each store calls."""
        servers = defaultdict[Key, list[Application]](list)
        operators = self.find_running("external-secrets")
        home = operators[0].namespace if operators else ""  # where a short name is looked up
        for key, store in self._stores.items():
            for host in store.hosts:
                servers[key] += self._find_routed(host)
                for namespace, service in list_services_meant(Mention("address", home, host)):
                    servers[key] += self._find_behind(namespace, service)
        return servers

    def _find_routed(self, host: str) -> list[Application]:
        """Return the applications behind a host; those of its routes if no entrance is known to serve it."""
        routes = ((route.kind, route.namespace, route.name) for route in self.scope.routes if host in route.hosts)
        return self._find_owners(("Host", "", host)) or self._find_owners(*routes)

    def _find_behind(self, namespace: str, service: str) -> list[Application]:
        """Return the applications with a Service. If Git lacks it, a secret server in that namespace counts."""
        if owners := self._find_owners(("Service", namespace, service)):
            return owners
        neighbours = (each for each in self.scope.applications.values() if each.namespace == namespace)
        return [each for each in neighbours if software_id(each) in SERVER_SOFTWARE or each.name == service]

    def list_waits(self) -> Iterator[tuple[Application, Application]]:
        """Yield each application with another that has to run before it gets its Secrets, the most binding first.

        Certificates come first: cert-manager runs without a secret store, even if one of its issuers needs that.
        """
        yield from self._list_certificate_waits()
        yield from self._list_store_waits()

    def _list_certificate_waits(self) -> Iterator[tuple[Application, Application]]:
        """Yield with cert-manager the applications whose pods take a certificate, and secret stores that have one."""
        issuers = self.find_running("cert-manager")
        if not issuers:
            return
        uses = index_uses(self.scope)
        of_stores = {*self.find_running("external-secrets"), *self._find_owners(*self._stores)}
        of_stores.update(*self._servers.values())
        for certificate in seen(self._facts.certificates):
            owners = self._find_owners(("Certificate", certificate.namespace, certificate.name))
            users = [owner for owner in owners if owner in of_stores]
            if certificate.details:
                named = uses.get(("Secret", certificate.namespace, certificate.details.secret), ())
                users += self._find_owners(*(user for user, use in named if use.purpose != "tls"))
            yield from product(users, issuers)

    def _list_store_waits(self) -> Iterator[tuple[Application, Application]]:
        """Yield the applications that wait for a secret store or for Sealed Secrets, the servers first."""
        if not self._sources:
            return
        uses = index_uses(self.scope)
        operators = self.find_running("external-secrets")
        unsealers = self.find_running("sealed-secrets")
        waits: dict[tuple[Application, Application], None] = {}
        for key, source in self._sources.items():
            readers = (user for user, _ in uses.get(("Secret", source.namespace, source.target), ()))
            suppliers = unsealers if source.kind == "SealedSecret" else operators
            if store := locate_store(source):
                suppliers = [*self._servers[store], *operators, *self._find_owners(store)]
            for user in self._find_owners(key, *readers):
                waits |= {(user, supplier): None for supplier in suppliers}
        for store in self._stores:
            waits |= {(owner, operator): None for owner in self._find_owners(store) for operator in operators}
        all_suppliers = {supplier for _, supplier in waits}
        yield from sorted(waits, key=lambda wait: wait[0] not in all_suppliers)

    @cached_property
    def _named_in_git(self) -> list[StartSecret]:
        return [secret for rendered in self._manifests for secret in rendered.start_secrets]

    @property
    def repository_secrets(self) -> list[FirstSecret]:
        """The Secrets with which Git registers repositories. Argo CD may need one before it can read that in Git."""
        return [_as_first(secret) for secret in self._named_in_git if secret.purpose == "repository"]

    @cached_property
    def start_secrets(self) -> list[FirstSecret]:
        """The Secrets that Argo CD, Flux and the secret servers name."""
        named = [secret for secret in self._named_in_git if secret.purpose != "repository"]
        named += [secret for _, secret in list_live_flux_secrets(self._facts)]
        return list(dict.fromkeys((*map(_as_first, named), *self._list_server_secrets())))

    def _list_server_secrets(self) -> Iterator[FirstSecret]:
        """Yield the Secrets in the pods of secret servers, unless an operator runs those pods."""
        for workload in seen(self._facts.deployments, self._facts.stateful_sets):
            is_server = workload.containers and is_server_image(workload.containers[0].image)  # not as a sidecar
            if is_server and workload.details and not workload.owner:
                for use in workload.details.uses:
                    if use.kind == "Secret":
                        yield FirstSecret(workload.namespace, use.name, "server")

    def list_unsupplied(self, of_roots: Sequence[StartSecret], root_namespaces: set[str]) -> Iterator[FirstSecret]:
        """Yield the Secrets that a rebuild needs, and that nothing we know of can make in time.

        What a root needs is always among them. So is a key of SOPS that Git has beside a root, because it's encrypted
        with itself, and a Secret that comes from a store which needs that Secret.
        """
        first = set(map(_as_first, of_roots))
        knows_makers = not find_gap(
            self._facts.sealed_secrets, self._facts.external_secrets, tolerate={"not-configured"}
        )
        for secret in self._list_needed():
            is_root_key = secret.purpose == "decryption" and secret.namespace in root_namespaces
            makers = [maker for maker in self._makers[secret.key] if not (is_root_key and maker == secret.key)]
            is_unmade = all(self._needs(maker, secret.key) for maker in makers)
            if secret in first or (knows_makers and is_unmade and not self._may_be_generated(secret)):
                yield secret

    def _list_needed(self) -> Iterator[FirstSecret]:
        yield from self.start_secrets
        for logins in list(self._logins.values()):
            yield from logins
        for owner, store in list_stores(self._facts):
            yield from (FirstSecret(*secret, "backup") for secret in store.locate_secrets(owner.namespace))

    def _needs(self, maker: Key, secret: Key) -> bool:
        """Return whether an object can't make a Secret before that exists, directly or by way of other stores."""
        waiting = [maker]
        visited = set()
        while waiting:
            source = self._sources.get(waiting.pop())
            store = source and locate_store(source)
            if not store or store in visited:
                continue
            visited.add(store)
            needed = {each.key for each in (*self._logins[store], *self._list_taken_by_server(store))}
            if secret in needed:
                return True
            for key in needed:
                waiting += self._makers[key]
        return False

    def _list_taken_by_server(self, store: Key) -> list[FirstSecret]:
        namespaces = {server.namespace for server in self._servers[store]}
        return [each for each in self.start_secrets if each.purpose == "server" and each.namespace in namespaces]

    def _may_be_generated(self, secret: FirstSecret) -> bool:
        """Return whether a server's Secret may be its database's or its route's, which operators make unseen."""
        if secret.purpose != "server":
            return False
        databases = (each for each in seen(self._facts.databases) if each.namespace == secret.namespace)
        if any(secret.name.startswith(f"{database.name}-") for database in databases):
            return True
        return any(use.purpose == "tls" for _, use in index_uses(self.scope).get(secret.key, ()))


def _as_first(secret: StartSecret) -> FirstSecret:
    return FirstSecret(secret.namespace, secret.name, secret.purpose)


def list_live_flux_secrets(facts: FactSet) -> Iterator[tuple[Key, StartSecret]]:
    """Yield each Kustomization and source in a cluster that names a Secret, with that Secret."""
    for unit in seen(facts.flux_kustomizations):
        if unit.decryption_secret:
            secret = StartSecret(unit.namespace, unit.decryption_secret, "decryption")
            yield (unit.kind, unit.namespace, unit.name), secret
        for name in unit.variable_secrets:
            yield (unit.kind, unit.namespace, unit.name), StartSecret(unit.namespace, name, "variables")
    for source in list_sources(facts):
        if source.secret:
            yield (source.kind, source.namespace, source.name), StartSecret(source.namespace, source.secret, "source")


@once
def list_supplies(facts: FactSet) -> list[Supply]:
    """Return each cluster's supply of Secrets; none for public facts, which mustn't tell who uses a secret store."""
    return [Supply(scope) for scope in list_scopes(facts)] if facts.edition == "private" else []
