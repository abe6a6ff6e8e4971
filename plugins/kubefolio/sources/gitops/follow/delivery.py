"""Follow Applications, Kustomizations and HelmReleases from the roots down: that's what is deployed."""

import hashlib
from collections import ChainMap, Counter, deque
from collections.abc import Container, Iterable, Mapping
from copy import copy
from dataclasses import dataclass, replace
from functools import partial
from itertools import pairwise, product

import msgspec

from kubefolio.facts.base import Untrusted
from kubefolio.facts.delivery import IN_CLUSTER
from kubefolio.facts.stages import HOMES
from kubefolio.facts.values import Body, dotted, mapping, string, text
from kubefolio.integrations.argocd import cluster
from kubefolio.sources.gitops.files.checkout import OwnRepository, join
from kubefolio.sources.gitops.files.folders import is_retired_path
from kubefolio.sources.gitops.files.repository import FLUX_SOURCE, HOLDERS, Obj, RenderedFolder, Repo
from kubefolio.sources.gitops.follow import applicationset, flux
from kubefolio.sources.gitops.follow.argocd import ArgoCD, without_skipped
from kubefolio.sources.gitops.follow.clusters import OWN_CLUSTER, RegisteredCluster, list_clusters, selects_clusters
from kubefolio.sources.gitops.follow.environments import SHARED
from kubefolio.sources.gitops.follow.flux import Flux, instance_as_kustomization
from kubefolio.sources.gitops.follow.flux_artifacts import list_artifacts, list_origins
from kubefolio.sources.gitops.follow.k3s import install_helm_charts
from kubefolio.sources.gitops.follow.validity import without_invalid
from kubefolio.sources.gitops.render.helm import Helm
from kubefolio.sources.gitops.render.kustomize import Kustomize
from kubefolio.sources.gitops.render.patches import apply_merge
from kubefolio.sources.gitops.render.uncertain import UNREAD_REVISION, forget_versions

MAX_NODES = 20_000
_MAX_WALKS = 4
"""How often to follow the roots again, since a ConfigMap found in one pass can change what the next finds."""
SOURCE_KINDS = frozenset(
    {"GitRepository", "OCIRepository", "HelmRepository", "HelmChart", "Bucket", "ConfigMap", "Secret"}
)
ARGO_KINDS = frozenset({"Application", "ApplicationSet"})
_COPIERS = frozenset({"ExternalSecret", "SecretStore", "ClusterSecretStore"})
_GATEWAY_SETTINGS = frozenset({"GatewayClass", "EnvoyProxy"})

_Index = dict[tuple[str, str, str], Obj]
"""Objects by kind, namespace and name."""
_Found = dict[tuple[str, str, str], Obj | None]


@dataclass(slots=True)
class DeliveryNode:
    obj: Obj
    build: RenderedFolder
    children: list[Obj]
    """The Applications, Kustomizations and HelmReleases that this object deploys or generates."""
    missing: str = ""
    """Why an ApplicationSet may generate more Applications than were found; empty if all are known."""
    parent: str = ""
    unit: Obj | None = None
    """The Application or Kustomization that applies these manifests, if they're only a part of what it applies."""


class DeliveryTree:
    def __init__(self, repo: Repo, own: OwnRepository) -> None:
        self.repo = repo
        self.own = own
        self.helm = Helm(repo)
        self.kustomize = Kustomize(repo, self.helm, own)
        self.argocd = ArgoCD(repo, own, self.kustomize, self.helm)
        self.flux = Flux(repo, own, self.kustomize, self.helm, self.find)
        self.nodes: dict[bytes, DeliveryNode] = {}
        self.keys: dict[int, tuple[Obj, bytes]] = {}
        self.deployed: _Index = {}
        self.gateway_settings: _Index = {}
        """The deployed GatewayClasses and EnvoyProxies, which are often applied apart from their Gateways."""
        self._built_by: dict[bytes, _Index] = {}
        """The ConfigMaps and Secrets that each Application, Kustomization or HelmRelease applies."""
        self._built_with: dict[bytes, _Index] = {}
        """For each Argo CD or Flux object, the ConfigMaps and Secrets that are applied along with that object."""
        self._deployed_here: _Index = {}
        """The deployed sources, ConfigMaps and Secrets, except what a `kubeConfig` sends to another cluster."""
        self._deployed_later: _Index = {}
        """The deployed sources, ConfigMaps and Secrets that the previous pass from the same roots found."""
        self._guesses: _Found = {}
        """For each reference to an object that this pass hadn't yet seen deployed, the object that it assumed."""
        self._rendered_with: dict[bytes, _Found] = {}
        self._patch_files: Container[str] = ()
        self.providers: list[Obj] = []
        self.written: dict[tuple[str, str], list[Obj]] = {}
        self._root_folders: set[str] = set()
        self._clusters: list[RegisteredCluster] = []
        """The clusters that the manifests followed so far have registered with Argo CD."""
        self._written_clusters: list[RegisteredCluster] = []
        self.shared_files: set[str] = set()
        """The files of ApplicationSets, and those from which one generates several Applications."""
        self._applies_ignored = False

    def with_ignored(self) -> DeliveryTree:
        """Return a copy that also follows the manifests that Argo CD or Flux is told to ignore."""
        tree = copy(self)
        tree.nodes = {}
        tree._applies_ignored = True  # noqa: SLF001
        return tree

    def learn(self, objects: Iterable[Obj], patch_files: Container[str] = ()) -> None:
        """Index the Flux sources and ConfigMaps in all files, for references that match nothing seen deployed."""
        self._patch_files = patch_files
        objects = list(objects)
        current = without_archives(objects, self.repo.settings.path)
        self._written_clusters = list(list_clusters(RenderedFolder(current)))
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
        """Record a path that is applied from an OCI artifact or bucket, which helps to find its folder in Git."""
        artifact = self.find(ref, namespace) if ref.get("kind") == "ExternalArtifact" else None
        for source, origin in list_origins(artifact, path) if artifact else [(ref, path)]:
            self.flux.applied[string(source.get("name"))].add(origin)

    def list_visible(self, obj: Obj) -> Mapping[tuple[str, str, str], Obj]:
        """Return the deployed sources, ConfigMaps and Secrets by key, preferring those rendered by or with `obj`."""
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
        """Return the source or ConfigMap in any file that best fits a reference; a patch is merged onto its base."""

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
        """Return whether a file is a patch for another cluster than the roots', as in `clusters/staging`."""
        if file not in self._patch_files:
            return False
        homes = self._root_folders.intersection(HOMES)
        clusters = {name for parent, name in pairwise(file.split("/")[:-1]) if parent in homes}
        return bool(clusters.difference(self._root_folders, SHARED))

    def start_from(self, roots: Iterable[Obj]) -> None:
        """Note the folder names of these root objects, so that sources in the same cluster's folder are preferred."""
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
        """Reset for another environment: drop the deployed sources and clusters, and what was rendered from them."""
        self._forget_deployed()
        self._rendered_with = {}
        self.nodes = {
            key: node
            for key, node in self.nodes.items()
            if node.obj.kind in ARGO_KINDS and not selects_clusters(node.obj)
        }

    def _forget_deployed(self) -> None:
        self.deployed = {}
        self.gateway_settings = {}
        self._deployed_here = {}
        self._built_by = {}
        self._built_with = {}
        self._guesses = {}
        self._clusters = []

    def node(self, obj: Obj) -> DeliveryNode:
        key = self.key_of(obj)
        if key not in self.nodes:
            self.nodes[key] = self.expand(obj)
        return self.nodes[key]

    def expand(self, obj: Obj) -> DeliveryNode:
        """Render an Argo CD or Flux object within the work limit, and find the further such objects that it deploys."""
        build = self.repo.build_within_budget(obj.file, obj.line, lambda: self._render(obj))
        missing = "; ".join(build.unknown)
        if revision := string(obj.annotations.get(UNREAD_REVISION)):
            forget_versions(build, revision)
        if not build.unknown:  # what wasn't read may complete them
            build = replace(build, objects=without_invalid(build.objects, self.repo))
        if obj.kind == "ApplicationSet":
            files = Counter(child.file for child in build.objects)
            self.shared_files.update([obj.file, *(file for file, count in files.items() if count > 1)])
            return DeliveryNode(obj, RenderedFolder(), build.objects, missing)
        return DeliveryNode(obj, build, deliveries(build.objects))

    def _render(self, obj: Obj) -> RenderedFolder:
        if obj.kind == "ApplicationSet":
            clusters = (self._clusters or [OWN_CLUSTER]) if selects_clusters(obj) else []
            return self._generate(obj, clusters)
        if obj.kind == "Application":
            build = self.argocd.build(obj)
            build = build if self._applies_ignored else without_skipped(build)
        elif obj.kind == "HelmRelease":
            build = self._flux_for(obj).release(obj)
        else:
            build = self._flux_for(obj).build(obj)
        build.objects = flux.expanded(build.objects, self.providers, self.repo)
        return install_helm_charts(build, self.helm)

    def _generate(self, obj: Obj, clusters: list[RegisteredCluster]) -> RenderedFolder:
        applications, missing = applicationset.Generator(obj, self.repo, self.own, clusters).applications()
        return RenderedFolder(applications, unknown=[missing] if missing else [])

    def _flux_for(self, obj: Obj) -> Flux:
        """Return a Flux renderer that looks up sources and ConfigMaps from this object's point of view."""
        renderer = copy(self.flux)
        renderer.find = partial(self.find, referrer=obj)
        renderer.applies_ignored = self._applies_ignored
        return renderer

    def _register(self, node: DeliveryNode) -> None:
        """Index the sources, ConfigMaps, Secrets and shared settings that a rendered Argo CD or Flux object deploys."""
        holders: _Index = {}
        destination = string(dotted(node.obj.spec, "destination.namespace"))
        for source in node.build.objects:
            if source.kind in _GATEWAY_SETTINGS:
                placed = source.with_metadata(namespace=source.namespace or destination)
                self.gateway_settings[source.kind, placed.namespace, source.name] = placed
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

    def walk(self, roots: Iterable[Obj]) -> list[DeliveryNode]:
        """Render the roots and all Argo CD and Flux objects that they lead to, and return them, parents first.

        Flux retries until a referenced object exists, so an object that was rendered too early is rendered again.
        """
        roots = without_invalid(roots, self.repo)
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
        """Drop an object's cached rendering if its references to sources or ConfigMaps now resolve differently."""
        key = self.key_of(obj)
        used = self._rendered_with.get(key, {})
        if not all(_is_same(found, self._resolve(reference, obj)) for reference, found in used.items()):
            self.nodes.pop(key, None)
            del self._rendered_with[key]

    def _find_own_cluster(self, sets: list[Obj]) -> list[RegisteredCluster]:
        """Return the cluster of an Argo CD that manages itself: one of the sets deploys that cluster's Secret to it."""
        registered = {cluster.name for cluster in self._clusters}
        unregistered = [cluster for cluster in self._written_clusters if cluster.name not in registered]
        for candidate, obj in product(unregistered, sets):
            generate = partial(self._generate, obj, [candidate])
            for application in self.repo.build_within_budget(obj.file, obj.line, generate).objects:
                deployed = list_clusters(self.node(application).build)
                if own := [cluster for cluster in deployed if cluster.name == candidate.name]:
                    return own
        return []

    def _walk_once(self, roots: list[Obj]) -> list[DeliveryNode]:
        queue = deque((root, "bootstrap") for root in roots)
        seen: dict[bytes, DeliveryNode] = {}
        postponed: deque[tuple[Obj, str]] = deque()  # until all others have registered their clusters
        has_looked_ahead = False
        while (queue or postponed) and len(seen) < MAX_NODES:
            is_last = not queue
            if is_last and not has_looked_ahead:
                self._clusters += self._find_own_cluster([obj for obj, _ in postponed])
                has_looked_ahead = True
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
        if unvisited := queue or postponed:
            obj, _ = unvisited[0]
            self.repo.problem(obj.file, obj.line, "limit", f"more than {MAX_NODES} applications. The rest is left out")
        return list(seen.values())


def _is_same(first: Obj | None, second: Obj | None) -> bool:
    """Return whether two sources or ConfigMaps have the same contents."""
    if first is None or second is None:
        return first is second
    return first.body | {"metadata": None} == second.body | {"metadata": None}


def without_archives(objects: list[Obj], entry_point: str | None) -> list[Obj]:
    """Return the objects outside of folders like `archive` or `examples`; all, if the `path` option is in one."""
    if entry_point and is_retired_path(f"{join('', entry_point)}/"):
        return objects
    return [obj for obj in objects if not is_retired_path(obj.file)]


def deliveries(objects: Iterable[Obj]) -> list[Obj]:
    """Return the Argo CD and Flux objects that deploy something; a FluxInstance as the Kustomization it creates."""
    deliveries: list[Obj] = []
    for obj in objects:
        if obj.kind == "FluxInstance" and isinstance(obj.spec.get("sync"), dict):
            deliveries.append(instance_as_kustomization(obj))
        elif obj.is_delivery:
            deliveries.append(obj)
    return deliveries


def name_destination(obj: Obj) -> Untrusted:
    """Return the name of the cluster that an Argo CD Application deploys to; empty for a Flux object."""
    target = mapping(obj.spec.get("destination"))
    return text(cluster(string(target.get("name")), string(target.get("server"))) if target else "")
