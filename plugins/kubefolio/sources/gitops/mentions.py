"""Find the Services that an application's manifests and Helm values name, and those that it offers."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.dependencies import Mention, Offer
from kubefolio.facts.network import Route
from kubefolio.integrations.mentions import find_mentions, list_url_hosts
from kubefolio.integrations.routes import name_external_auth
from kubefolio.sources.gitops import documents
from kubefolio.sources.gitops.budget import spend_on_values
from kubefolio.sources.gitops.classes import list_with_embedded
from kubefolio.sources.gitops.documents import Plain
from kubefolio.sources.gitops.images import POD_PARENTS
from kubefolio.sources.gitops.network import Place
from kubefolio.sources.gitops.operated import describes_program, find_operator
from kubefolio.sources.gitops.other_routes import list_tunnel_mentions
from kubefolio.sources.gitops.repository import (
    Body,
    Build,
    Obj,
    dotted,
    mapping,
    mappings,
    nested,
    string,
    strings,
)

_ALIAS = re.compile(r"(?<=[\s\[{,:])\*[\w-]+")
_UNUSED_BLOCK = re.compile(r"enabled: false|job_name:|conditions:|(http|icmp|ssh|tcp|tls)_?check")
"""Shows that a file may have a block that's turned off, or that lists what's probed or scraped."""
_POSTGRES = "postgresql.cnpg.io"
_AUTH_URL = "nginx.ingress.kubernetes.io/auth-url"
_CLIENT_KINDS = frozenset(
    {"AlertmanagerConfig", "GrafanaDatasource", "Instrumentation", "VMAgent", "VMAlert", "VMAuth"}
    | {"BackupStorageLocation", "ClusterSecretStore", "ObjectStore", "SecretStore", "VaultConnection"}
    | {"ClusterWorkflowTemplate", "CronWorkflow", "ScaledJob", "ScaledObject", "WorkflowTemplate"}
    | {"MCPOIDCConfig", "Pomerium", "Provider", "RemoteMCPServer", "VirtualMCPServer"}
)
"""Custom resources with the addresses that a program connects to."""
_NO_CLIENT = re.compile(
    r"k8s\.io|istio|cilium|calico|traefik|nginx|cert-manager|fluxcd|kyverno|gatekeeper|apiextensions"
    r"|Probe|Scrape|Monitor|Check|Canary|Test|Chaos|Rule|Dashboard|Polic|Firewall|Route|Ingress|Gateway"
    r"|Certificate|DNS|Dns|Record|Secret|Realm|Definition|Application|Binding"
)
"""In the groups and kinds of custom resources whose addresses are watched, allowed, routed to or meant for others."""
_CLIENT_SECTIONS = {"ClusterIssuer": "vault", "Issuer": "vault", "Middleware": "plugin"}
"""Where other kinds have such an address."""
_CONFIG_MAP_KEY = re.compile(r"configMap(Name)?|existing\w{0,30}Config\w{0,30}")
_SERVER_KIND = re.compile(
    r"(Cluster|Server|Service|Instance|Installation|Single|Agent|Alert|Alertmanager|Auth|EventSource)$"
)
_SERVER_KEYS = frozenset({"replicas", "replicaCount", "resources"})
_PART_KIND = re.compile(r"(Database|User|Grant|Bucket|Key|Queue)$")
"""What an operator creates within a server."""
_SERVER_REFERENCE = re.compile(r"cluster|\w{0,30}(?i:cluster|db|server|instance)Ref(erence)?")
_REFLECTOR = "reflector.v1.k8s.emberstack.com"
_COPY_MARKS = (f"{_REFLECTOR}/reflects", "replicator.v1.mittwald.de/replicate-from")
_BLUEPRINT = re.compile(r"^[ -]*model: *[\"']?(?P<software>authentik)_providers_(?P<type>proxy|oauth2)\.", re.MULTILINE)
DEFINED = "defined:"
"""What a mention's name begins with if another object has the address: Istio's mesh, or a Composition of Crossplane."""
BUCKET_CLASS = "bucket:"
"""What it begins with if it's the storage class of a bucket."""
_SERVICES_BY_CHART = {
    "kube-prometheus-stack": {"prometheus": "prometheus-operated", "alertmanager": "alertmanager-operated"},
    "tenant": {"tenant": "minio"},
    "rook-ceph-cluster": {"cephObjectStores": "rook-ceph-rgw", "cephClusterSpec": "rook-ceph-mgr"},
    "cilium": {"hubble": "hubble"},
    "flux-instance": {"instance": "webhook-receiver"},
    "connect": {"connect": "onepassword-connect"},
    "external-secrets": {"bitwarden-sdk-server": "bitwarden-sdk-server"},
}
"""What a chart's Services begin with if it isn't the release's name, by the section of its values."""


def list_mentions(build: Build, routes: Sequence[Route], place: Place) -> tuple[Mention, ...]:
    """Return the names in an application's settings, and in what guards its routes."""
    mentions: set[Mention] = set()
    has_grafana = _has_grafana(build)
    unused = _list_unused(build)
    for obj in build.objects:
        namespace = place.of(obj).namespace
        named = find_mentions(_prepare(_read_settings(obj), place), namespace)
        if _is_data_source(obj) and not has_grafana:
            mentions.update(replace(mention, caller="grafana") for mention in named)
        elif obj not in unused:
            mentions.update(named)
        mentions.update(_list_other_calls(obj, place.of(obj)))
        mentions.update(_list_guards(obj, routes, namespace))
        mentions.update(_list_servers(obj, namespace))
        mentions.update(_list_identity_providers(obj))
    for chart in build.unrendered:
        values = chart.values
        release = place.of_chart(chart)
        mentions.update(find_mentions(_prepare([values, *chart.patched], release), release.namespace))
        mentions.update(_list_istio_providers(mapping(values.get("meshConfig") or dotted(values, "istiod.meshConfig"))))
        for section in filter(documents.is_object, nested(values)):
            mentions.update(_list_guards(Obj(section, chart.file, 0), routes, release.namespace))
        if not routes:
            mentions.update(_list_ingress_classes(mapping(values.get("ingress"))))
        if any(route.sign_in for route in routes):
            for section in nested(values):
                mentions.update(_read_guard(section.get(_AUTH_URL), place.namespace))
    return tuple(sorted(mentions))


def _has_grafana(build: Build) -> bool:
    """Return whether an operator's object or a part of a chart runs Grafana."""
    sections = (mapping(chart.values.get("grafana")) for chart in build.unrendered)
    is_in_chart = any(section and section.get("enabled") is not False for section in sections)
    return is_in_chart or any(obj.kind == "Grafana" for obj in build.objects)


def _is_data_source(obj: Obj) -> bool:
    return obj.kind == "GrafanaDatasource" or "grafana_datasource" in mapping(obj.metadata.get("labels"))


def _list_unused(build: Build) -> set[Obj]:
    """Return the ConfigMaps and ExternalSecrets of an application without pods that none of its objects names."""
    if build.unrendered or build.unknown or any(obj.kind in POD_PARENTS for obj in build.objects):
        return set()
    holders = {obj for obj in build.objects if obj.kind in ("ConfigMap", "ExternalSecret")}
    sections = nested([obj.spec for obj in build.objects if obj not in holders])
    names = {string(value) for section in sections for value in section.values()}
    return {obj for obj in holders if _name_settings(obj) not in names}


def _list_other_calls(obj: Obj, place: Place) -> Iterator[Mention]:
    """Yield the full Service names in a custom resource of any other kind, or in the Composition for it."""
    if obj.kind == "Composition":
        composite = mapping(obj.spec.get("compositeTypeRef"))
        kind = Obj(composite, obj.file, 0)
        for mention in _list_full_names(obj.spec, place):
            yield replace(mention, middleware=f"{DEFINED}{kind.group}/{kind.kind.removeprefix('X')}")
    elif _is_plain_custom(obj) and not _read_settings(obj):
        yield from _list_full_names(obj.spec, place)
        yield Mention("address", place.namespace, f"{DEFINED}{obj.group}/{obj.kind.removeprefix('X')}")


def _is_plain_custom(obj: Obj) -> bool:
    return "." in obj.group and not obj.is_delivery and not _NO_CLIENT.search(f"{obj.group}/{obj.kind}")


def _list_full_names(settings: Body, place: Place) -> Iterator[Mention]:
    mentions = find_mentions(_prepare(settings, place), place.namespace)
    return (mention for mention in mentions if ".svc" in mention.name)


def _list_ingress_classes(ingress: Body) -> Iterator[Mention]:
    """Yield the class of a chart's Ingress, whose host may be the chart's default, or none."""
    name = string(ingress.get("className") or ingress.get("ingressClassName"))
    if name and ingress.get("enabled") is True:
        yield Mention("gateway", "", name)


def _list_servers(obj: Obj, namespace: str) -> Iterator[Mention]:
    """Yield the server in which an object asks for a database, a user or a bucket, or whose Secret it's a copy of."""
    if obj.kind == "Secret":
        for mark in _COPY_MARKS:
            origin, _, name = string(obj.annotations.get(mark)).rpartition("/")
            yield from find_mentions(name, origin or namespace, "secret")
    elif obj.kind == "ObjectBucketClaim":
        yield Mention("address", "", BUCKET_CLASS + string(obj.spec.get("storageClassName")))
    elif _PART_KIND.search(obj.kind):
        for key in filter(_SERVER_REFERENCE.fullmatch, obj.spec):
            server = mapping(obj.spec[key])
            service = string(server.get("name")) + ("-rw" if obj.group == _POSTGRES else "")
            if not string(server.get("kind")).startswith("External"):
                yield Mention("address", string(server.get("namespace")) or namespace, service)


def _list_identity_providers(obj: Obj) -> Iterator[Mention]:
    """Yield the product with which an object registers the application."""
    if obj.kind == "PocketIDOIDCClient":
        yield Mention("issuer", "", "", software="pocket-id")
    elif obj.kind == "ConfigMap":
        for content in map(string, mapping(obj.body.get("data")).values()):
            if "_providers_" in content and (blueprint := _BLUEPRINT.search(content)):
                yield Mention(
                    "guard" if blueprint["type"] == "proxy" else "issuer", "", "", software=blueprint["software"]
                )


class SettingsUse(NamedTuple):
    """Variables or files that a pod takes from a ConfigMap, or from the Secret of an ExternalSecret."""

    kind: str
    namespace: str
    name: str
    key: str = ""
    """Empty if it takes all."""
    variable: str = ""


def list_settings_uses(build: Build, place: Place) -> Iterator[SettingsUse]:
    """Yield the settings that an application's pods take, except for whole objects of its own."""
    own = {(obj.kind, place.of(obj).namespace, obj.name) for obj in build.objects}
    sources = [(obj.spec, place.of(obj)) for obj in build.objects if obj.kind in POD_PARENTS]
    sources += [(chart.values, place.of_chart(chart)) for chart in build.unrendered]
    for settings, (_, namespace) in sources:
        for section in nested(settings):
            uses = _read_uses(section, namespace)
            yield from (use for use in uses if use.key or (use.kind, namespace, use.name) not in own)


def _read_uses(section: Body, namespace: str) -> Iterator[SettingsUse]:
    if section.get("enabled") is False:
        return
    for kind, word in (("ConfigMap", "configMap"), ("ExternalSecret", "secret")):
        if reference := mapping(section.get(f"{word}Ref") or dotted(section, f"valueFrom.{word}KeyRef")):
            key = string(reference.get("key"))
            yield SettingsUse(kind, namespace, string(reference.get("name")), key, string(section.get("name")) or key)
    if section.get("type") == "configMap":  # a volume of app-template
        yield SettingsUse("ConfigMap", namespace, string(section.get("name")))
    for key in filter(_CONFIG_MAP_KEY.fullmatch, section):
        if name := string(section[key]) or string(dotted(section[key], "name")):
            yield SettingsUse("ConfigMap", namespace, name)


def list_referenced(uses: Iterable[SettingsUse], deployed: Mapping[tuple[str, str, str], Obj]) -> Iterator[Mention]:
    """Yield the names in the settings that pods take, whoever declares those."""
    for use in dict.fromkeys(uses):
        holder = deployed.get((use.kind, use.namespace, use.name))
        if holder and _name_settings(holder) == use.name:
            data = mapping(_read_settings(holder))
            settings = {use.variable: data.get(use.key)} if use.key else data
            spend_on_values(settings)
            yield from find_mentions(_prepare(settings, Place("", use.namespace)), use.namespace)


def _name_settings(holder: Obj) -> str:
    """Return the name by which pods refer to a ConfigMap, or to an ExternalSecret's Secret."""
    return string(dotted(holder.spec, "target.name")) or holder.name


def list_copied(build: Build, place: Place, deployed: Mapping[tuple[str, str, str], Obj]) -> Iterator[Mention]:
    """Yield the names in the Secrets that ExternalSecrets copy from another namespace of the cluster."""
    copied_whole = set[tuple[str, str]]()
    for obj in build.objects:
        if obj.kind == "ExternalSecret" and (namespace := _find_origin(obj, place, deployed)):
            for entry in mappings(obj.spec.get("data")):
                yield from find_mentions(dotted(entry, "remoteRef.key"), namespace, "secret")
            for entry in mappings(obj.spec.get("dataFrom")):
                copied_whole.add((namespace, string(dotted(entry, "extract.key"))))
    for namespace, name in sorted(copied_whole):
        yield from find_mentions(name, namespace, "secret")
        if original := deployed.get(("ExternalSecret", namespace, name)):
            spend_on_values(original.spec)
            yield from find_mentions(_read_settings(original), namespace)


def _find_origin(secret: Obj, place: Place, deployed: Mapping[tuple[str, str, str], Obj]) -> str:
    """Return the namespace that an ExternalSecret copies from; empty if its store may be outside the cluster."""
    kind = string(dotted(secret.spec, "secretStoreRef.kind")) or "SecretStore"
    home = place.of(secret).namespace if kind == "SecretStore" else ""
    store = deployed.get((kind, home, string(dotted(secret.spec, "secretStoreRef.name"))))
    provider = mapping(dotted(store.spec, "provider.kubernetes")) if store else {}
    server = string(dotted(provider, "server.url"))
    has_kubeconfig = bool(provider.get("authRef"))
    if has_kubeconfig or (server and "kubernetes.default" not in server):
        return ""
    return string(provider.get("remoteNamespace"))


def _read_settings(obj: Obj) -> Plain:
    if obj.kind == "ConfigMap" and "grafana_dashboard" not in mapping(obj.metadata.get("labels")):
        files = mapping(obj.body.get("data"))
        return {name: content for name, content in files.items() if "values" not in name}  # those are a release's
    if obj.kind == "ExternalSecret":
        return dotted(obj.spec, "target.template.data")
    if obj.kind == "Service":
        return obj.spec.get("externalName")
    if section := _CLIENT_SECTIONS.get(obj.kind):
        return obj.spec.get(section)
    return obj.spec if obj.kind in POD_PARENTS or obj.kind in _CLIENT_KINDS or describes_program(obj) else None


def _prepare(settings: Plain, place: Place) -> Plain:
    """Fill in the release's name, and parse embedded files in which a block may not count."""
    if isinstance(settings, dict):
        return {key: _prepare(value, place) for key, value in settings.items()}
    if isinstance(settings, list):
        return [_prepare(item, place) for item in settings]
    if not isinstance(settings, str):
        return settings
    content = place.fill(settings)
    if not _UNUSED_BLOCK.search(content):
        return content
    try:
        return documents.parse(_ALIAS.sub("{}", content))  # aliases could make it grow
    except documents.YamlError:
        return content


def _list_guards(obj: Obj, routes: Sequence[Route], namespace: str) -> Iterator[Mention]:
    if obj.kind == "Ingress":
        yield from _read_guard(obj.annotations.get(_AUTH_URL), namespace)
    elif obj.kind == "HTTPRoute":
        for section in nested(obj.spec):
            yield from _list_backend_guards(section.get("externalAuth"), namespace)
    elif obj.kind == "Middleware":
        for mention in _read_guard(dotted(obj.spec, "forwardAuth.address"), namespace):
            yield replace(mention, middleware=f"{namespace}-{obj.name}")
    elif obj.kind == "SecurityPolicy":
        issuers = _read_guard(dotted(obj.spec, "oidc.provider.issuer"), namespace)
        for mention in (*issuers, *_list_backend_guards(obj.spec.get("extAuth"), namespace)):
            yield replace(mention, middleware=f"{namespace}/{obj.name}")
            if _targets_any(obj.spec, routes):
                yield mention
    elif obj.kind == "TunnelBinding":
        yield from list_tunnel_mentions(obj, namespace)
    elif obj.kind == "IstioOperator":
        yield from _list_istio_providers(mapping(obj.spec.get("meshConfig")))
    elif obj.kind == "AuthorizationPolicy" and obj.spec.get("action") == "CUSTOM" and _may_guard(obj.spec, routes):
        yield Mention("guard", namespace, DEFINED + string(dotted(obj.spec, "provider.name")))


def _list_istio_providers(mesh: Body) -> Iterator[Mention]:
    for provider in mappings(mesh.get("extensionProviders")):
        service = string(dotted(provider, "envoyExtAuthzHttp.service") or dotted(provider, "envoyExtAuthzGrpc.service"))
        for mention in _read_guard(f"http://{service.rpartition('/')[2]}", ""):
            yield replace(mention, middleware=DEFINED + string(provider.get("name")))


def _may_guard(policy: Body, routes: Sequence[Route]) -> bool:
    """Return whether an AuthorizationPolicy names a host of these routes, or none at all."""
    hosts = {host for section in nested(policy.get("rules")) for host in strings(section.get("hosts"))}
    return not hosts or any(hosts.intersection(route.hosts) for route in routes)


def _list_backend_guards(settings: Plain, namespace: str) -> Iterator[Mention]:
    for section in nested(settings):
        for backend in nested([section.get("backendRefs"), section.get("backendRef")]):
            host = f"{string(backend.get('name'))}.{string(backend.get('namespace')) or namespace}.svc"
            yield from _read_guard(f"http://{host}", namespace)


def _read_guard(url: Plain, namespace: str) -> Iterator[Mention]:
    if name_external_auth(string(url)):
        for host in list_url_hosts(string(url))[:1]:
            yield Mention("guard", namespace, host)


def _targets_any(policy: Body, routes: Sequence[Route]) -> bool:
    """Return whether a SecurityPolicy aims at one of these routes; a chart may add a suffix to their names."""
    for target in (*mappings(policy.get("targetRefs")), mapping(policy.get("targetRef"))):
        prefixes = tuple(f"{route.name}-" for route in routes if route.kind == target.get("kind"))
        if f"{string(target.get('name'))}-".startswith(prefixes):
            return True
    return False


def _may_have_service(obj: Obj) -> bool:
    """Return whether an operator seems to run a server for a custom resource."""
    is_like_server = bool(_SERVER_KIND.search(obj.kind) or obj.spec.keys() & _SERVER_KEYS)
    return describes_program(obj) or (_is_plain_custom(obj) and (is_like_server))


def list_offers(build: Build, place: Place) -> Iterator[Offer]:
    """Yield an application's Services, with those that operators and charts create."""
    for obj, namespace in list_with_embedded(build, place):
        if obj.kind == "Service":
            yield Offer(namespace, place.fill(obj.name))
        elif obj.group == _POSTGRES and obj.kind == "Pooler":
            yield Offer(namespace, obj.name, "database", string(dotted(obj.spec, "cluster.name")) or obj.name)
        elif operated := find_operator(obj):
            inherited = mapping(dotted(obj.spec, "inheritedMetadata.annotations"))
            is_reflected = string(inherited.get(f"{_REFLECTOR}/reflection-auto-enabled")) == "true"
            for service in operated.services:
                yield Offer(namespace, service.format(obj.name), operated.store, obj.name, is_reflected=is_reflected)
        elif _may_have_service(obj):
            yield Offer(namespace, obj.name, is_operated=True)
    for chart in build.unrendered:
        namespace = place.of_chart(chart).namespace
        names = {chart.full_name, chart.release or chart.name.replace("-", "")}
        for section, service in _SERVICES_BY_CHART.get(chart.name, {}).items():
            if dotted(chart.values, f"{section}.enabled") is not False:
                names.add(service)
        for name in sorted(names):
            yield Offer(namespace, name, is_prefix=True)
