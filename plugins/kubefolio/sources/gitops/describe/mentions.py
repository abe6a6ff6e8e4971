"""Find the Services that an application's manifests and Helm values name."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.dependencies import Mention
from kubefolio.facts.grouping.operated import OPERATED
from kubefolio.facts.kinship import is_store
from kubefolio.facts.network import Route
from kubefolio.facts.software import find_known
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string
from kubefolio.integrations.shared.mentions import find_mentions
from kubefolio.sources.gitops.describe.guards import DEFINED, MIDDLEWARE, list_guards
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.describe.offers import POSTGRES, REFLECTOR, is_plain_custom
from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.budget import spend_on_values
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.render.images import POD_PARENTS
from kubefolio.sources.gitops.render.operated import describes_program
from kubefolio.support.go_yaml import Plain, YamlError

_ALIAS = re.compile(r"(?<=[\s\[{,:])\*[\w-]+")
_UNUSED_BLOCK = re.compile(r"enabled: false|job_name:|conditions:|(http|icmp|ssh|tcp|tls)_?check")
"""Marks an embedded config file that must be parsed, since parts of it are off or only list probe targets."""
_DATA_SOURCE_KINDS = ("GrafanaDatasource", "GrafanaDataSource")
_CLIENT_KINDS = frozenset(
    {"AlertmanagerConfig", *_DATA_SOURCE_KINDS, "Instrumentation", "VMAgent", "VMAlert", "VMAuth"}
    | {"BackupStorageLocation", "ClusterSecretStore", "ObjectStore", "SecretStore", "VaultConnection"}
    | {"ClusterWorkflowTemplate", "CronWorkflow", "ScaledJob", "ScaledObject", "WorkflowTemplate"}
    | {"MCPOIDCConfig", "Pomerium", "Provider", "RemoteMCPServer", "VirtualMCPServer"}
)
"""Custom resources with the addresses that a program connects to."""
_CLIENT_SECTIONS = {"ClusterIssuer": "vault", "Issuer": "vault", "Middleware": "plugin"}
"""For further kinds, the key of the spec under which they have an address that they connect to."""
_CONFIG_MAP_KEY = re.compile(r"configMap(Name)?|existing\w{0,30}Config\w{0,30}")
_PART_KIND = re.compile(r"(Database|User|Grant|Bucket|Key|Queue)$")
"""Endings of custom kinds that ask for something inside a server, such as a KafkaUser or a Database."""
_SERVER_REFERENCE = re.compile(r"cluster|\w{0,30}(?i:cluster|db|server|instance)Ref(erence)?")
_REFERENCE_SUFFIX = re.compile(r"Ref(erence)?$")
_COPYING_KIND = re.compile(r"Backup|Restore|Snapshot")
"""Kinds like Backup, whose reference to a server doesn't mean that the declaring application uses that server."""
_OWN_STORE_VARIABLE = re.compile(r"([a-z0-9]{1,30})_{1,2}(db|database|postgres|mysql|redis)", re.IGNORECASE)
_COPY_MARKS = (f"{REFLECTOR}/reflects", "replicator.v1.mittwald.de/replicate-from")
_BLUEPRINT = re.compile(r"^[ -]*model: *[\"']?(?P<software>authentik)_providers_(?P<type>proxy|oauth2)\.", re.MULTILINE)
BUCKET_CLASS = "bucket:"
"""The prefix of a reference to a bucket's storage class, as an ObjectBucketClaim makes."""


def list_mentions(build: RenderedFolder, routes: Sequence[Route], place: ReleaseName) -> tuple[Mention, ...]:
    """Return the Services and hosts that an application's settings name, and the sign-in services of its routes."""
    mentions = set(list_guards(build, routes, place))
    has_grafana = _has_grafana(build)
    unused = _list_unused(build)
    for obj in build.objects:
        namespace = place.of(obj).namespace
        named = list(find_mentions(_prepare(_read_settings(obj), place), namespace))
        if obj.kind == "Middleware":
            mentions.update(replace(mention, middleware=f"{MIDDLEWARE}{namespace}-{obj.name}") for mention in named)
        if _is_data_source(obj) and not has_grafana:
            mentions.update(replace(mention, caller="grafana") for mention in named)
        elif obj not in unused:
            mentions.update(named)
        mentions.update(_list_other_calls(obj, place.of(obj)))
        mentions.update(_list_servers(obj, namespace))
        mentions.update(_list_identity_providers(obj))
    for chart in build.unrendered:
        values = chart.values
        release = place.of_chart(chart)
        mentions.update(find_mentions(_prepare([values, *chart.patched], release), release.namespace))
        if not routes:
            mentions.update(_list_ingress_classes(mapping(values.get("ingress"))))
    for chart in build.rendered:  # it may write its settings into a Secret, which isn't kept
        release = place.of_chart(chart)
        mentions.update(find_mentions(_prepare([chart.values], release), release.namespace))
    return tuple(sorted(mentions))


def _has_grafana(build: RenderedFolder) -> bool:
    """Return whether an application runs Grafana, by a Grafana custom resource or a chart's `grafana` section."""
    sections = (mapping(chart.values.get("grafana")) for chart in build.unrendered)
    is_in_chart = any(section and section.get("enabled") is not False for section in sections)
    return is_in_chart or any(obj.kind == "Grafana" for obj in build.objects)


def _is_data_source(obj: Obj) -> bool:
    return obj.kind in _DATA_SOURCE_KINDS or "grafana_datasource" in mapping(obj.metadata.get("labels"))


def _list_unused(build: RenderedFolder) -> set[Obj]:
    """Return the ConfigMaps and ExternalSecrets that nothing refers to, if the application has no pods."""
    if build.unrendered or build.unknown or any(obj.kind in POD_PARENTS for obj in build.objects):
        return set()
    holders = {obj for obj in build.objects if obj.kind in ("ConfigMap", "ExternalSecret")}
    sections = nested([obj.spec for obj in build.objects if obj not in holders])
    names = {string(value) for section in sections for value in section.values()}
    return {obj for obj in holders if _name_settings(obj) not in names}


def _list_other_calls(obj: Obj, place: ReleaseName) -> Iterator[Mention]:
    """Yield the `….svc` addresses in a custom resource of an unknown kind, or in a Crossplane Composition."""
    if obj.kind == "Composition":
        composite = mapping(obj.spec.get("compositeTypeRef"))
        kind = Obj(composite, obj.file, 0)
        for mention in _list_full_names(obj.spec, place):
            yield replace(mention, middleware=f"{DEFINED}{kind.group}/{kind.kind.removeprefix('X')}")
    elif is_plain_custom(obj) and not _read_settings(obj):
        yield from _list_full_names(obj.spec, place)
        yield Mention("address", place.namespace, f"{DEFINED}{obj.group}/{obj.kind.removeprefix('X')}")


def _list_full_names(settings: Body, place: ReleaseName) -> Iterator[Mention]:
    mentions = find_mentions(_prepare(settings, place), place.namespace)
    return (mention for mention in mentions if ".svc" in mention.name)


def _list_ingress_classes(ingress: Body) -> Iterator[Mention]:
    """Yield a reference to the ingress class in a chart's enabled `ingress` values, for when no host is set."""
    name = string(ingress.get("className") or ingress.get("ingressClassName"))
    if name and ingress.get("enabled") is True:
        yield Mention("gateway", "", name)


def _list_servers(obj: Obj, namespace: str) -> Iterator[Mention]:
    """Yield a reference to each server that an object uses, like the PostgreSQL Cluster that a Database is created in.

    For a Secret that's copied from another, such as `shop-db-app`, yield the servers that the original's name mentions.
    """
    if obj.kind == "Secret":
        for mark in _COPY_MARKS:
            origin, _, name = string(obj.annotations.get(mark)).rpartition("/")
            yield from find_mentions(name, origin or namespace, "secret")
    elif obj.kind == "ObjectBucketClaim":
        yield Mention("address", "", BUCKET_CLASS + string(obj.spec.get("storageClassName")))
    elif _PART_KIND.search(obj.kind):
        for key in filter(_SERVER_REFERENCE.fullmatch, obj.spec):
            server = mapping(obj.spec[key])
            service = string(server.get("name")) + ("-rw" if obj.group == POSTGRES else "")
            if server.get("name") and not string(server.get("kind")).startswith("External"):
                yield Mention("address", string(server.get("namespace")) or namespace, service)
    elif is_plain_custom(obj) and not _COPYING_KIND.search(obj.kind):
        yield from _list_sibling_servers(obj, namespace)


def _list_sibling_servers(obj: Obj, namespace: str) -> Iterator[Mention]:
    """Yield the servers of the same operator that a custom resource refers to by kind, as in `kafka: {name: a}`."""
    references = {_REFERENCE_SUFFIX.sub("", key).lower(): mapping(value) for key, value in obj.spec.items()}
    for (group, kind), operated in OPERATED.items():
        server = references.get(kind.lower(), {})
        is_sibling = group.split(".")[-2:] == obj.group.split(".")[-2:]
        if is_sibling and server.get("name") and server.get("kind") in (None, kind):
            service = operated.services[0].format(string(server["name"]))
            yield Mention("address", string(server.get("namespace")) or namespace, service)


def _list_identity_providers(obj: Obj) -> Iterator[Mention]:
    """Yield the identity provider that an object registers the application with, as a PocketIDOIDCClient does."""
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
    """The key that the pod takes from the ConfigMap or Secret; empty if it takes all keys."""
    variable: str = ""


def list_settings_uses(build: RenderedFolder, place: ReleaseName) -> Iterator[SettingsUse]:
    """Yield each use of a ConfigMap or Secret by an application's pods.

    If the application declares that object itself, only uses of single keys are yielded.
    """
    own = {(obj.kind, place.of(obj).namespace, obj.name) for obj in build.objects}
    sources = [(obj.spec, place.of(obj)) for obj in build.objects if obj.kind in POD_PARENTS]
    sources += [(chart.values, place.of_chart(chart)) for chart in build.unrendered]
    for settings, (_, namespace) in sources:
        for section in _list_enabled_sections(settings):
            uses = _read_uses(section, namespace)
            yield from (use for use in uses if use.key or (use.kind, namespace, use.name) not in own)


def _list_enabled_sections(settings: Plain) -> Iterator[Body]:
    if isinstance(settings, list):
        for item in settings:
            yield from _list_enabled_sections(item)
    elif isinstance(settings, dict) and settings.get("enabled") is not False:
        yield settings
        yield from _list_enabled_sections(list(settings.values()))


def _read_uses(section: Body, namespace: str) -> Iterator[SettingsUse]:
    for kind, word in (("ConfigMap", "configMap"), ("ExternalSecret", "secret")):
        if reference := mapping(section.get(f"{word}Ref") or dotted(section, f"valueFrom.{word}KeyRef")):
            key = string(reference.get("key"))
            yield SettingsUse(kind, namespace, string(reference.get("name")), key, string(section.get("name")) or key)
    if section.get("type") == "configMap":  # a volume of app-template
        yield SettingsUse("ConfigMap", namespace, string(section.get("name")))
    for key in filter(_CONFIG_MAP_KEY.fullmatch, section):
        if name := string(section[key]) or string(dotted(section[key], "name")):
            files = [string(item.get("key")) for item in mappings(dotted(section[key], "items"))]
            yield from (SettingsUse("ConfigMap", namespace, name, file, file) for file in files or [""])


def list_referenced(uses: Iterable[SettingsUse], deployed: Mapping[tuple[str, str, str], Obj]) -> Iterator[Mention]:
    """Yield the Services and hosts named in the ConfigMaps and ExternalSecrets that pods use, wherever declared.

    The caller stops at `ASSURED_WORK`, which is about 600 kB of settings for one application.
    """
    for use in dict.fromkeys(uses):
        holder = deployed.get((use.kind, use.namespace, use.name))
        if holder and _name_settings(holder) == use.name:
            data = mapping(_read_settings(holder))
            settings = {use.variable: data.get(use.key)} if use.key else data
            spend_on_values(settings)
            loaded_from = "" if use.key else use.name
            by_caller: dict[str, dict[str, Plain]] = {}
            for variable, value in settings.items():
                caller = "" if use.key else _name_reader(variable, holder)
                by_caller.setdefault(caller, {})[variable] = value
            for caller, variables in by_caller.items():
                named = find_mentions(_prepare(variables, ReleaseName("", use.namespace)), use.namespace)
                yield from (replace(mention, caller=caller, loaded_from=loaded_from) for mention in named)


def _name_reader(variable: str, holder: Obj) -> str:
    """Return the software that a database variable is for: `sonarr` for `SONARR__POSTGRES__HOST` in `sonarr-secret`."""
    match = _OWN_STORE_VARIABLE.match(variable)
    prefix = match[1].lower() if match else ""
    software = find_known(prefix) if prefix in holder.name.split("-") and not is_store(prefix) else None
    return software.id if software else ""


def _name_settings(holder: Obj) -> str:
    """Return the name by which pods refer to a ConfigMap, or to an ExternalSecret's Secret."""
    return string(dotted(holder.spec, "target.name")) or holder.name


def list_copied(
    build: RenderedFolder, place: ReleaseName, deployed: Mapping[tuple[str, str, str], Obj]
) -> Iterator[Mention]:
    """Yield the Services that the names or contents of Secrets point to, if copied from another namespace.

    For example, an ExternalSecret that copies `postgres-app` from the namespace `db` suggests a database there.
    """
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


def _find_origin(secret: Obj, place: ReleaseName, deployed: Mapping[tuple[str, str, str], Obj]) -> str:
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


def _prepare(settings: Plain, place: ReleaseName) -> Plain:
    """Return settings with `{{ .Release.Name }}` filled in.

    An embedded config file is parsed if it has parts to skip, like `enabled: false` or a list of probe targets.
    """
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
    except YamlError:
        return content
