"""Follow Applications, Kustomizations and HelmReleases from the roots down: that's what is deployed."""

import hashlib
from collections import ChainMap, Counter, deque
from collections.abc import Container, Iterable, Mapping, Sequence
from copy import copy
from dataclasses import dataclass
from functools import partial
from itertools import pairwise

import msgspec

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.delivery import IN_CLUSTER, REMOTE, parse_wave
from kubefolio.facts.grouping.members import WORKLOADS
from kubefolio.facts.repository import DeclaredApplication, DeclaredApplicationSet, DeclaredSource, WaveStep
from kubefolio.facts.teams import find_team
from kubefolio.facts.urls import strip_credentials
from kubefolio.integrations.argocd import cluster, name_generators
from kubefolio.sources.gitops import applicationset, flux, network, storage, volumes
from kubefolio.sources.gitops.applicationset import selected
from kubefolio.sources.gitops.argocd import ArgoCD, chart_name, sources_of
from kubefolio.sources.gitops.budget import take_assured
from kubefolio.sources.gitops.checkout import OwnRepository, join
from kubefolio.sources.gitops.classes import list_classes
from kubefolio.sources.gitops.clusters import OWN_CLUSTER, Cluster, list_clusters, selects_clusters
from kubefolio.sources.gitops.documents import Plain, is_object
from kubefolio.sources.gitops.entrances import read_network
from kubefolio.sources.gitops.environments import SHARED
from kubefolio.sources.gitops.flux import Flux, instance_as_kustomization
from kubefolio.sources.gitops.flux_artifacts import list_artifacts, list_origins
from kubefolio.sources.gitops.folders import HOMES, is_retired_path
from kubefolio.sources.gitops.helm import Helm
from kubefolio.sources.gitops.images import of_build
from kubefolio.sources.gitops.k3s import install_helm_charts
from kubefolio.sources.gitops.keda import follow_interceptor
from kubefolio.sources.gitops.kustomize import Kustomize
from kubefolio.sources.gitops.main_images import find_main_images, find_release_tag, has_only_jobs
from kubefolio.sources.gitops.mentions import (
    SettingsUse,
    list_copied,
    list_mentions,
    list_referenced,
    list_settings_uses,
)
from kubefolio.sources.gitops.offers import list_offers
from kubefolio.sources.gitops.operated import expand_database_charts
from kubefolio.sources.gitops.patches import apply_merge
from kubefolio.sources.gitops.remote_bases import list_remote_software, with_remote_sources
from kubefolio.sources.gitops.repository import (
    FLUX_SOURCE,
    HOLDERS,
    Body,
    Build,
    Obj,
    Repo,
    dotted,
    mapping,
    mappings,
    nested,
    string,
    text,
)
from kubefolio.sources.gitops.uncertain import UNREAD_REVISION, forget_versions
from kubefolio.sources.gitops.value_routes import read_route_values
from kubefolio.sources.gitops.volume_traits import find_volume_traits

MAX_NODES = 20_000
_MAX_WALKS = 4
"""A ConfigMap that one walk finds may have variables from another that the next one finds."""
SOURCE_KINDS = frozenset(
    {"GitRepository", "OCIRepository", "HelmRepository", "HelmChart", "Bucket", "ConfigMap", "Secret"}
)
_COPIERS = frozenset({"ExternalSecret", "SecretStore", "ClusterSecretStore"})
_KEPT_WITH_FLUX = frozenset({FLUX_SOURCE, "image.toolkit.fluxcd.io", "notification.toolkit.fluxcd.io"})
"""Groups whose objects are often in Flux's namespace, wherever their application runs."""

_Index = dict[tuple[str, str, str], Obj]
"""Objects by kind, namespace and name."""
_Found = dict[tuple[str, str, str], Obj | None]


@dataclass(slots=True)
class Node:
    obj: Obj
    build: Build
    children: list[Obj]
    """The delivery objects in the build, or an ApplicationSet's Applications."""
    missing: str = ""
    """Why an ApplicationSet may have more Applications."""
    parent: str = ""
    unit: Obj | None = None
    """What applies it, if it's only a part of a build."""


class Delivery:
    def __init__(self, repo: Repo, own: OwnRepository) -> None:
        self.repo = repo
        self.own = own
        self.helm = Helm(repo)
        self.kustomize = Kustomize(repo, self.helm, own)
        self.argocd = ArgoCD(repo, own, self.kustomize, self.helm)
        self.flux = Flux(repo, own, self.kustomize, self.helm, self.find)
        self.nodes: dict[bytes, Node] = {}
        self.keys: dict[int, tuple[Obj, bytes]] = {}
        self.deployed: _Index = {}
        self._built_by: dict[bytes, _Index] = {}
        """The ConfigMaps and Secrets that each delivery object applies."""
        self._built_with: dict[bytes, _Index] = {}
        """Those that are applied together with it."""
        self._deployed_here: _Index = {}
        """What's deployed, except to other clusters through a `kubeConfig`."""
        self._deployed_later: _Index = {}
        """What the previous walk from the same roots ended with."""
        self._guesses: _Found = {}
        """What this walk took for the objects that weren't deployed yet."""
        self._rendered_with: dict[bytes, _Found] = {}
        self._patch_files: Container[str] = ()
        self.providers: list[Obj] = []
        self.written: dict[tuple[str, str], list[Obj]] = {}
        self._root_folders: set[str] = set()
        self._clusters: list[Cluster] = []
        """Those that the current walk has registered."""

    def learn(self, objects: Iterable[Obj], patch_files: Container[str] = ()) -> None:
        """Index sources and ConfigMaps as written, in case no deployed one matches a reference."""
        self._patch_files = patch_files
        objects = list(objects)
        current = without_archives(objects, self.repo.settings.path)
        self.providers = [obj for obj in current if obj.kind == "ResourceSetInputProvider"]
        for obj in objects:
            if obj.kind == "ArtifactGenerator":
                for artifact in list_artifacts(obj):
                    self.written.setdefault((artifact.kind, artifact.name), []).append(artifact)
            if obj.kind in SOURCE_KINDS and obj.group in ("", FLUX_SOURCE):
                self.written.setdefault((obj.kind, obj.name), []).append(obj)
        for obj in deliveries(current):
            source = mapping(obj.spec.get("sourceRef"))
            if obj.kind == "Kustomization" and source.get("kind") != "GitRepository":
                self._note_applied(source, string(obj.spec.get("path")), obj.namespace)

    def _note_applied(self, ref: Body, path: str, namespace: str) -> None:
        """Note a path that a source must have, which helps to find the folder that it was made from."""
        artifact = self.find(ref, namespace) if ref.get("kind") == "ExternalArtifact" else None
        for source, origin in list_origins(artifact, path) if artifact else [(ref, path)]:
            self.flux.applied[string(source.get("name"))].add(origin)

    def list_visible(self, obj: Obj) -> Mapping[tuple[str, str, str], Obj]:
        """Return what a delivery object and its manifests can refer to. Of namesakes, their own comes first."""
        key = self.key_of(obj)
        return ChainMap(self._built_by.get(key, {}), self._built_with.get(key, {}), self.deployed)

    def find(self, ref: Body, namespace: str, referrer: Obj | None = None) -> Obj | None:
        """Return the referenced source or ConfigMap: the deployed one, else the best match in the repository."""
        kind = string(ref.get("kind"))
        name = string(ref.get("name"))
        namespace = string(ref.get("namespace")) or namespace
        found = self._resolve((kind, namespace, name), referrer)
        if referrer:
            self._rendered_with.setdefault(self.key_of(referrer), {})[kind, namespace, name] = found
        return found

    def _resolve(self, reference: tuple[str, str, str], referrer: Obj | None) -> Obj | None:
        visible = self.list_visible(referrer) if referrer else self.deployed
        if deployed := visible.get(reference):
            return deployed
        guess = self._deployed_later.get(reference) or self._find_written(*reference)
        self._guesses[reference] = guess
        return guess

    def _find_written(self, kind: str, namespace: str, name: str) -> Obj | None:
        """Return the best match in the repository. A patch only counts together with what it changes."""

        def rank(obj: Obj) -> tuple[bool, bool, int, bool]:
            nearness = len(self._root_folders.intersection(obj.file.split("/")))
            return is_retired_path(obj.file), obj.namespace not in (namespace, ""), -nearness, not obj.namespace

        matches = sorted(self.written.get((kind, name), []), key=rank)
        matches = [obj for obj in matches if not self._is_patch_of_other_cluster(obj.file)]
        whole = next((obj for obj in matches if obj.file not in self._patch_files), None)
        if whole is None or whole is matches[0]:
            return whole
        return apply_merge(whole, matches[0].body)

    def _is_patch_of_other_cluster(self, file: str) -> bool:
        """Return whether it's a patch in a folder such as `clusters/staging`, beside that of the roots."""
        if file not in self._patch_files:
            return False
        homes = self._root_folders.intersection(HOMES)
        clusters = {name for parent, name in pairwise(file.split("/")[:-1]) if parent in homes}
        return bool(clusters.difference(self._root_folders, SHARED))

    def start_from(self, roots: Iterable[Obj]) -> None:
        """Prefer the sources in folders named like those of these roots: each cluster may have its own."""
        self._root_folders = set()
        for root in roots:
            self._root_folders.update(root.file.split("/"))

    def key_of(self, obj: Obj) -> bytes:
        known = self.keys.get(id(obj))
        if known is None:
            head = repr((*obj.identity, *obj.place)).encode()
            digest = hashlib.blake2b(head + msgspec.json.encode(obj.body), digest_size=16).digest()
            known = self.keys[id(obj)] = (obj, digest)
        return known[1]

    def forget(self) -> None:
        """Forget deployed sources, and what Flux rendered from them; the same for clusters and Argo CD."""
        self._forget_deployed()
        self._rendered_with = {}
        self.nodes = {
            key: node
            for key, node in self.nodes.items()
            if node.obj.kind in ARGO_KINDS and not selects_clusters(node.obj)
        }

    def _forget_deployed(self) -> None:
        self.deployed = {}
        self._deployed_here = {}
        self._built_by = {}
        self._built_with = {}
        self._guesses = {}
        self._clusters = []

    def node(self, obj: Obj) -> Node:
        key = self.key_of(obj)
        if key not in self.nodes:
            self.nodes[key] = self.expand(obj)
        return self.nodes[key]

    def expand(self, obj: Obj) -> Node:
        """Render a delivery object within its budget."""
        build = self.repo.build_within_budget(obj.file, obj.line, lambda: self._render(obj))
        missing = "; ".join(build.unknown)
        if revision := string(obj.annotations.get(UNREAD_REVISION)):
            forget_versions(build, revision)
        if obj.kind == "ApplicationSet":
            return Node(obj, Build(), build.objects, missing)
        return Node(obj, build, deliveries(build.objects))

    def _render(self, obj: Obj) -> Build:
        if obj.kind == "ApplicationSet":
            clusters = (self._clusters or [OWN_CLUSTER]) if selects_clusters(obj) else []
            applications, missing = applicationset.Generator(obj, self.repo, self.own, clusters).applications()
            return Build(applications, unknown=[missing] if missing else [])
        if obj.kind == "Application":
            build = self.argocd.build(obj)
        elif obj.kind == "HelmRelease":
            build = self._flux_for(obj).release(obj)
        else:
            build = self._flux_for(obj).build(obj)
        build.objects = flux.expanded(build.objects, self.providers, self.repo)
        return install_helm_charts(build, self.helm)

    def _flux_for(self, obj: Obj) -> Flux:
        """Return a renderer that resolves references as this object does."""
        renderer = copy(self.flux)
        renderer.find = partial(self.find, referrer=obj)
        return renderer

    def _register(self, node: Node) -> None:
        """Note what a node applies that others refer to."""
        holders: _Index = {}
        destination = string(dotted(node.obj.spec, "destination.namespace"))
        for source in node.build.objects:
            if (source.kind in SOURCE_KINDS and source.group in ("", FLUX_SOURCE)) or source.kind in _COPIERS:
                scope = "" if source.kind == "ClusterSecretStore" else source.namespace or destination
                if source.kind in HOLDERS:
                    holders[source.kind, scope, source.name] = source
                if not source.is_hashed:
                    self.deployed[source.kind, scope, source.name] = source
                if not source.is_hashed and not node.obj.spec.get("kubeConfig"):
                    self._deployed_here[source.kind, scope, source.name] = source
        self._built_by[self.key_of(node.obj)] = holders
        for child in node.children:
            self._built_with.setdefault(self.key_of(child), holders)

    def walk(self, roots: Iterable[Obj]) -> list[Node]:
        """Return everything that's reachable from the roots, parents first.

        Flux retries until what an object refers to is there, so the order doesn't matter: what was rendered too early
        is rendered again.
        """
        roots = list(roots)
        self.start_from(roots)
        nodes = self._walk_once(roots)
        for _ in range(_MAX_WALKS - 1):
            deployed = self._deployed_here
            if all(_is_same(guess, deployed.get(reference, guess)) for reference, guess in self._guesses.items()):
                break
            self._deployed_later = deployed
            self._forget_deployed()
            nodes = self._walk_once(roots)
        self._deployed_later = {}
        return nodes

    def _forget_if_outdated(self, obj: Obj) -> None:
        """Forget a node if its references now lead to something else."""
        key = self.key_of(obj)
        used = self._rendered_with.get(key, {})
        if not all(_is_same(found, self._resolve(reference, obj)) for reference, found in used.items()):
            self.nodes.pop(key, None)
            del self._rendered_with[key]

    def _walk_once(self, roots: list[Obj]) -> list[Node]:
        queue = deque((root, "bootstrap") for root in roots)
        seen: dict[bytes, Node] = {}
        postponed: deque[tuple[Obj, str]] = deque()  # until all others have registered their clusters
        while (queue or postponed) and len(seen) < MAX_NODES:
            is_last = not queue
            obj, parent = (queue or postponed).popleft()
            key = self.key_of(obj)
            if key in seen:
                continue
            if not is_last and selects_clusters(obj):
                postponed.append((obj, parent))
                continue
            self._forget_if_outdated(obj)
            node = self.node(obj)
            node.parent = parent
            seen[key] = node
            self._register(node)
            if name_destination(obj) in ("", IN_CLUSTER):  # another cluster has its own Argo CD
                self._clusters += list_clusters(node.build)
            queue.extend((child, f"{obj.kind}/{obj.name}") for child in node.children)
        return list(seen.values())


def _is_same(first: Obj | None, second: Obj | None) -> bool:
    """Return whether two sources or ConfigMaps have the same contents."""
    if first is None or second is None:
        return first is second
    return first.body | {"metadata": None} == second.body | {"metadata": None}


def without_archives(objects: list[Obj], entry_point: str | None) -> list[Obj]:
    """Return the objects outside of archives and examples, unless the owner's entry point is in one."""
    if entry_point and is_retired_path(f"{join('', entry_point)}/"):
        return objects
    return [obj for obj in objects if not is_retired_path(obj.file)]


def deliveries(objects: Iterable[Obj]) -> list[Obj]:
    """Return the delivery objects; a FluxInstance counts as the Kustomization it creates."""
    deliveries: list[Obj] = []
    for obj in objects:
        if obj.kind == "FluxInstance" and isinstance(obj.spec.get("sync"), dict):
            deliveries.append(instance_as_kustomization(obj))
        elif obj.is_delivery:
            deliveries.append(obj)
    return deliveries


def find_home(build: Build, destination: str) -> str:
    """Return the namespace of most manifests, if nothing is in the destination; else, or if it's unclear, empty."""
    of_charts = [chart.namespace for chart in build.unrendered if chart.namespace == destination]
    has_workloads = any(obj.kind in WORKLOADS for obj in build.objects)
    placed = (obj for obj in build.objects if not (has_workloads and obj.group in _KEPT_WITH_FLUX))
    namespace_counts = Counter(filter(None, (*(obj.namespace for obj in placed), *build.places, *of_charts)))
    if destination and namespace_counts and any(obj.kind in WORKLOADS and not obj.namespace for obj in build.objects):
        return ""  # it runs in the destination
    namespace_counts = namespace_counts or Counter(obj.name for obj in build.objects if obj.kind == "Namespace")
    is_clear = destination not in namespace_counts and (destination or len(namespace_counts) == 1)
    return namespace_counts.most_common(1)[0][0] if namespace_counts and is_clear else ""


WAVE = "argocd.argoproj.io/sync-wave"
HOOK = "argocd.argoproj.io/hook"
ARGO_KINDS = frozenset({"Application", "ApplicationSet"})


def declared(node: Node, delivery: Delivery) -> DeclaredApplication:
    """Return the application that a node declares. Most of it only changes when its own manifests do."""
    obj = node.obj
    specific = argocd_fields(node, delivery) if obj.kind == "Application" else flux_fields(obj, delivery)
    application, uses = delivery.repo.cache.results.recall(_declare, obj, node.build.without_paths(), specific)
    # The file of an ApplicationSet is all its children's, so no one's own.
    own_file = set() if node.parent.startswith("ApplicationSet/") and obj.line != 1 else {obj.file}
    home = network.Place(obj.name, application.runs_in or application.namespace)
    referenced = take_assured(list_referenced(uses, delivery.list_visible(node.unit or obj)))
    copied = take_assured(list_copied(node.build, home, delivery.deployed))
    return msgspec.structs.replace(
        application,
        mentions=(*application.mentions, *referenced, *copied),
        team=Untrusted(find_team(mapping(obj.metadata.get("labels")), obj.annotations, delivery.repo.settings.team)),
        parent=Untrusted(node.parent),
        paths=tuple(map(Untrusted, sorted(node.build.paths | own_file))),
    )


def _declare(obj: Obj, build: Build, specific: dict[str, Plain]) -> tuple[DeclaredApplication, list[SettingsUse]]:
    spec = obj.spec
    is_rendered = not (build.unrendered or build.unknown)
    build = expand_database_charts(build)
    images = of_build(build)
    installed = with_remote_sources(build, specific["sources"])
    main = find_main_images(obj.name, installed)
    variables = flux.UNKNOWN.findall(str([obj.name, spec.get("destination"), spec.get("targetNamespace")]))
    said = [f"a variable is set outside of the repository: {name}" for name in sorted({*variables})]
    place = network.Place(flux.release_name(obj) if obj.kind == "HelmRelease" else obj.name, specific["namespace"])
    runs_in = find_home(build, place.namespace)
    home = place._replace(namespace=runs_in or place.namespace)
    routes = network.routes(build.objects, (), place)
    claims = rendered = volumes.claims(build.objects, (), place)
    written = {(claim.namespace, claim.name) for claim in claims}
    for chart in build.unrendered:
        extra = [obj.with_body(section) for section in nested(chart.values) if is_object(section)]
        routes += network.routes(extra, [read_route_values(chart)], place.of_chart(chart))
        of_chart = place.of_chart(chart)._replace(name=chart.full_name)
        asked_for = volumes.claims(extra, [chart.values], of_chart, chart.name, chart.version)
        if not chart.alias and any(local.name == chart.name for local in build.local_charts):  # partly rendered
            asked_for = tuple(volumes.list_unrendered(asked_for, rendered))
        claims += tuple(claim for claim in asked_for if (claim.namespace, claim.name) not in written)
    routes = follow_interceptor(routes, build.objects, place)
    mounts = volumes.list_mounts((item for item in build.objects if not item.is_delivery), build.unrendered)
    makers = (item for item in build.objects if item.kind != "PersistentVolumeClaim")
    mounts.update(claim.name for claim in volumes.claims(makers, (), place))
    destination = name_destination(obj)
    application = DeclaredApplication(
        name=text(obj.name),
        runs_in=text(runs_in),
        own_namespace=text(obj.namespace),
        charts=tuple(dict.fromkeys(build.charts)) if obj.kind != "Kustomization" else (),
        local_charts=tuple(dict.fromkeys(build.local_charts)),
        images=tuple(sorted(images)),
        main_images=main.images,
        main_tag=find_release_tag(obj.name, main, build, specific["sources"]),
        remote_software=list_remote_software(obj.name, installed),
        has_only_jobs=is_rendered and has_only_jobs(obj.name, build.objects),
        routes=tuple(dict.fromkeys(routes)),
        mentions=list_mentions(build, routes, home),
        offers=tuple(list_offers(build, home)),
        classes=tuple(list_classes(build, home)),
        backups=storage.find_backups(build.objects, build.values, build.charts, place, build.unrendered),
        volume_traits=find_volume_traits(build, claims, place),
        nfs_mounts=storage.count_nfs_mounts(build.objects, build.values),
        claims=tuple(dict.fromkeys(claims)),
        mounts=tuple(sorted(text(place.fill(name)) for name in mounts)),
        is_rendered=is_rendered,
        tunnel=network.tunnel(images, build.objects, build.values, place),
        network=read_network(build.objects, build.values, place),
        sync_wave=parse_wave(string(obj.annotations.get(WAVE))),
        unknown=tuple(map(Untrusted, dict.fromkeys([*build.unknown, *said]))),
        file=Untrusted(obj.file),
        line=obj.line,
        automated=_is_automated(obj),
        suspended=spec.get("suspend") is True,
        project=text(spec.get("project")),
        destination=destination,
        server=string(mapping(spec.get("destination")).get("server")) if destination == REMOTE else "",
        **specific,
    )
    return application, list(list_settings_uses(build, home))


def _is_automated(obj: Obj) -> bool:
    if obj.kind != "Application":
        return obj.spec.get("suspend") is not True
    automated = mapping(obj.spec.get("syncPolicy")).get("automated")
    return isinstance(automated, dict) and automated.get("enabled") is not False


def name_destination(obj: Obj) -> Untrusted:
    """Return the cluster that an Application deploys to; empty for what's Flux's."""
    target = mapping(obj.spec.get("destination"))
    return text(cluster(string(target.get("name")), string(target.get("server"))) if target else "")


def argocd_fields(node: Node, delivery: Delivery) -> dict[str, Plain]:
    sources = [(source, chart_name(source, delivery.own)) for source in sources_of(node.obj)]
    return {
        "engine": "argocd",
        "kind": "Application",
        "role": "app-of-apps" if any(child.kind in ARGO_KINDS for child in node.children) else "app",
        "namespace": text(mapping(node.obj.spec.get("destination")).get("namespace")),
        "hook": text(node.obj.annotations.get(HOOK)),
        "sources": tuple(
            DeclaredSource(
                strip_credentials(string(source.get("repoURL"))),
                text("" if chart else source.get("path")),
                text(chart),
                text(source.get("targetRevision") or source.get("targetBranch")),
                text(source.get("ref")),
            )
            for source, chart in sources
        ),
    }


def flux_fields(obj: Obj, delivery: Delivery) -> dict[str, Plain]:
    needs = (f"{string(i.get('namespace')) or obj.namespace}/{string(i.get('name'))}" for i in
             mappings(obj.spec.get("dependsOn")))  # fmt: skip
    if obj.kind == "HelmRelease":
        origin = delivery.flux.chart_source(obj)
        chart, folder, *_ = origin
        revision = chart.version or text(origin.tag)
        source = DeclaredSource(chart.repository, text(folder), text("" if folder else chart.name), revision, text(""))
    else:
        repository = delivery.find(mapping(obj.spec.get("sourceRef")), obj.namespace)
        url = strip_credentials(string(repository.spec.get("url"))) if repository is not None else text("")
        source = DeclaredSource(url, text(obj.spec.get("path")), text(""), text(flux.find_tag(repository)), text(""))
    return {
        "engine": "flux",
        "kind": obj.kind,
        "role": "app" if obj.kind == "HelmRelease" else "kustomization",
        "namespace": text(flux.destination(obj)),
        "depends_on": tuple(sorted(map(text, needs))),
        "sources": (source,),
    }


def application_set(node: Node, *, deployed: bool = True) -> DeclaredApplicationSet:
    obj = node.obj
    names = tuple(sorted(text(child.name) for child in node.children))
    return DeclaredApplicationSet(
        name=text(obj.name),
        namespace=text(obj.namespace),
        children=Missing(node.missing, "undecidable") if node.missing else names,
        generators=name_generators(map(str, generator) for generator in mappings(obj.spec.get("generators"))),
        sync_wave=parse_wave(string(obj.annotations.get(WAVE))),
        deployed=deployed,
        parent=Untrusted(node.parent),
        file=Untrusted(obj.file),
        line=obj.line,
    )


Identity = tuple[str, str]
LAST = 1_000_000
MAX_CHAIN = 100
PHASES = ("PreSync", "Sync", "PostSync", "SyncFail", "PostDelete")


def steps(
    applications: Sequence[DeclaredApplication], rolling: Mapping[str, Mapping[str, int]]
) -> tuple[WaveStep, ...]:
    """Return the steps in which each parent deploys its applications.

    Argo CD orders the resources of one Application by phase and wave. It orders an ApplicationSet's Applications
    only with a RollingSync (`rolling`: step by name, for each set). Flux orders by dependencies.
    """
    known: dict[Identity, DeclaredApplication]
    known = {(a.kind, f"{a.own_namespace}/{a.name}"): a for a in applications if a.engine == "flux"}
    depths: dict[Identity, int] = {}
    groups: dict[tuple[str, str], dict[tuple[int, int, str], list[Untrusted]]] = {}
    for application in applications:
        if application.parent.startswith("ApplicationSet/"):
            at = rolling.get(application.parent, {}).get(application.name, LAST)
            step = (at, 0, "by hand" if at == LAST else f"step {at}")
        elif application.engine == "argocd":
            hooks = [PHASES.index(hook) for part in application.hook.split(",") if (hook := part.strip()) in PHASES]
            phase = min(hooks, default=PHASES.index("Sync"))
            wave = application.sync_wave or 0
            step = (phase, wave, f"wave {wave}" if PHASES[phase] == "Sync" else f"{PHASES[phase]}, wave {wave}")
        else:
            after = depth((application.kind, f"{application.own_namespace}/{application.name}"), known, depths, ())
            step = (after, 0, f"after {after} {'step' if after == 1 else 'steps'}" if after else "first")
        groups.setdefault((application.engine, application.parent), {}).setdefault(step, []).append(application.name)
    return tuple(sorted(
        WaveStep(Untrusted(parent), at, Untrusted(label), tuple(sorted(set(names))))
        for (_, parent), waves in groups.items() if len(waves) > 1
        for at, ((_, _, label), names) in enumerate(sorted(waves.items()))
    ))  # fmt: skip


def rolling_sync(applications: Sequence[Obj], spec: Body) -> dict[str, int]:
    """Return each Application's step in a RollingSync, without those that no step selects."""
    strategy = mapping(spec.get("strategy"))
    step_by_name: dict[str, int] = {}
    if strategy.get("type") == "RollingSync":
        for at, step in enumerate(mappings(mapping(strategy.get("rollingSync")).get("steps")), 1):
            for application in applications:
                if selected(
                    {"matchExpressions": step.get("matchExpressions")}, mapping(application.metadata.get("labels"))
                ):
                    step_by_name.setdefault(application.name, at)
    return step_by_name


def depth(
    name: Identity, known: dict[Identity, DeclaredApplication], depths: dict[Identity, int], above: tuple[Identity, ...]
) -> int:
    """Return the length of the longest chain of dependencies; cycles are cut."""
    if name not in depths:
        needs = [(name[0], need) for need in known[name].depends_on]
        needed = [need for need in needs if need in known and need not in (*above, name) and len(above) < MAX_CHAIN]
        depths[name] = max((depth(need, known, depths, (*above, name)) + 1 for need in needed), default=0)
    return depths[name]
