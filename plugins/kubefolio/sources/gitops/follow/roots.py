"""Find the roots: the Applications, Kustomizations and HelmReleases that somebody applied by hand.

1. With an entry point, only the objects in it are roots.
2. An object that another one leads to isn't a root; of a cycle, the first object is.
3. A patch, an object without a source or with placeholders, and everything in a folder that's named as retired, an
   example or a catalogue isn't a root.
4. If a deployed source reads an object's folder but skips the object, the object is retired, unless it leads to that
   source. So is what a kustomization comments out, or doesn't list beside other Argo CD or Flux objects or most
   folders like its own, and what's in a folder `backup` beside that of an app-of-apps, unless that's about backups.
5. Flux needs a Kustomization to apply a HelmRelease, so a HelmRelease is only a root if none applies a folder of this
   repository. If `flux bootstrap` or Flux Operator created one, nothing else of Flux is a root, except in another
   cluster's folder, or what that one depends on.
6. A chart or a kustomization that renders Applications is a root if nothing refers to it.
7. What's in a folder of demos or experiments is only a root if there's no other, or if that folder is one
   of the applications or clusters.
8. An Application that was exported from a cluster, with its status, is no root if its file has several, or if the
   repository has it without a status too. That's unless all are exports.
9. A folder of loose Applications is an old copy if an app of apps in the same environment deploys most of them under
   the same name and to the same cluster. Only one of each can exist, and Argo CD would overwrite the loose one.
"""

import posixpath
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from functools import cached_property, partial
from itertools import chain
from typing import NamedTuple

from kubefolio.facts.delivery import REMOTE
from kubefolio.facts.grouping.members import WORKLOADS
from kubefolio.facts.software import plain
from kubefolio.facts.stages import HOMES
from kubefolio.facts.values import Body, dotted, mapping, mappings, string, strings
from kubefolio.sources.gitops.files.checkout import join
from kubefolio.sources.gitops.files.folders import is_retired_path, is_trial_path, is_within, list_parents
from kubefolio.sources.gitops.files.repository import ARGO, YAML, Obj, RenderedFolder, Repo
from kubefolio.sources.gitops.follow import environments
from kubefolio.sources.gitops.follow.argocd import sources_of
from kubefolio.sources.gitops.follow.delivery import DeliveryNode, DeliveryTree, deliveries, name_destination
from kubefolio.sources.gitops.follow.environments import TEMPORARY, Start
from kubefolio.sources.gitops.follow.flux import BOOTSTRAPPED
from kubefolio.sources.gitops.follow.flux_instances import list_synced
from kubefolio.sources.gitops.render.conventions import APPLICATION_CHARTS
from kubefolio.sources.gitops.render.helm import ReleaseToRender, embedded_objects
from kubefolio.support.go_yaml import Plain


def named_paths(written: list[Obj]) -> Iterator[tuple[str, str]]:
    """Yield the (repository URL, path) pairs in manifests, from which this repository's URL is inferred."""
    repositories = {obj.name: string(obj.spec.get("url")) for obj in written if obj.kind == "GitRepository"}
    pointers = _find_pointers(written)
    for obj in written:
        if obj.group == ARGO:
            yield from addresses(obj.spec, "")
            yield from _list_values_files(obj)
        elif obj.kind in ("FluxInstance", "HelmRelease"):
            sync = mapping(obj.spec.get("sync") or dotted(obj.spec, "values.instance.sync"))
            yield string(sync.get("url")), string(sync.get("path"))
        elif obj.kind == "Kustomization" and obj.is_delivery and obj.place not in pointers:
            name = string(mapping(obj.spec.get("sourceRef")).get("name"))
            yield from [(repositories.get(name, ""), string(obj.spec.get("path")))] * (2 if name == BOOTSTRAPPED else 1)


def _find_pointers(written: list[Obj]) -> set[tuple[str, int]]:
    """Return file and line of Flux Kustomizations whose `path` probably means another repository, though it exists.

    The path is either the Kustomization's own folder with nothing else to deploy, or a folder with Flux's bootstrap.
    """
    paths: dict[FileAndLine, str | None] = {}
    own_folders: dict[FileAndLine, str | None] = {}
    with_contents: set[str] = set()
    with_bootstrap: set[str] = set()
    for obj in written:
        path = join("", string(obj.spec.get("path")))
        if obj.kind == "Kustomization" and dotted(obj.spec, "sourceRef.name") != BOOTSTRAPPED:
            paths[obj.place] = path
        elif obj.kind == "Kustomization" and obj.name == BOOTSTRAPPED:
            with_bootstrap.update(filter(None, list_parents(obj.file)))
        if obj.place in paths and path == posixpath.dirname(obj.file):
            own_folders[obj.place] = path
        elif obj.is_delivery or obj.kind in WORKLOADS:
            with_contents.update(list_parents(obj.file))
    pointers = {place for place, path in paths.items() if path in with_bootstrap}
    return pointers | {place for place, folder in own_folders.items() if folder not in with_contents}


def _list_values_files(application: Obj) -> Iterator[tuple[str, str]]:
    """Yield URL and path of the values files that come from another source, as in `$values/notes.yaml`."""
    sources = sources_of(application) or mappings(dotted(application.spec, "template.spec.sources"))
    urls = {f"${string(source.get('ref'))}": string(source.get("repoURL")) for source in sources}
    for source in sources:
        for file in strings(dotted(source, "helm.valueFiles")):
            ref, _, path = file.partition("/")
            yield urls.get(ref, ""), path


def addresses(value: Plain, url: str) -> Iterator[tuple[str, str]]:
    """Yield (URL, path) for each `path` in an Argo CD spec, with the nearest enclosing `repoURL`."""
    if isinstance(value, dict):
        url = string(value.get("repoURL")) or url
        yield from [(url, string(value.get("path")))] if "repoURL" in value or "path" in value else []
        url = "" if value.get("chart") and value.get("repoURL") else url  # paths in its values aren't in its repository
    for child in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from addresses(child, url)


CATALOGUE = re.compile(r"(catalog(?:ue)?s?)/([^/]+)/")
PLACEHOLDER = re.compile(r"\{\{|\$\{|<[\w -]+>")
UNFILLED = re.compile(r"\$\{\{|<[\w -]+>")
_FLUX_SUFFIX = re.compile(r"-\$\{\w+\}$")
"""A variable that only tells the copies of a release apart, as in `notes-${cluster}`."""
APPLICATION_TEMPLATE = re.compile(r"^\s*kind:\s*[\"']?Application(Set)?[\"']?\s*$", re.MULTILINE)
_BACKUP_FOLDER = re.compile(r"_?(backups?|bak)", re.IGNORECASE)
_ABOUT_BACKUPS = re.compile(r"backup|snap|dump|velero|volsync|k8up|kopia|restic|borg|barman|k10|stash", re.IGNORECASE)
_WRITTEN_BY_ARGO = frozenset({"reconciledAt", "history", "operationState", "conditions"})
"""Keys of a status that only a running Argo CD writes."""

_ARGO_CHARTS = (*APPLICATION_CHARTS, "argo-cd")
"""Charts that make Applications from their values."""

FileAndLine = tuple[str, int]


class RootReach(NamedTuple):
    """The Argo CD and Flux objects (by file and line) and the paths that one possible root leads to."""

    places: set[FileAndLine]
    paths: set[str]


class _Candidates(NamedTuple):
    """The Argo CD and Flux objects that may be roots."""

    manifests: list[Obj]
    synced: list[Obj]
    """Those of `manifests` that no file has, since Flux Operator creates them."""
    from_charts: list[Start]

    @property
    def objects(self) -> list[Obj]:
        return [*self.manifests, *(start.obj for start in self.from_charts)]

    def without_demos(self) -> _Candidates:
        return _Candidates(
            [obj for obj in self.manifests if not is_trial_path(obj.file)],
            [obj for obj in self.synced if not is_trial_path(obj.file)],
            [start for start in self.from_charts if not is_trial_path(start.obj.file)],
        )


def is_complete(obj: Obj) -> bool:
    """Return whether an Argo CD or Flux object can be applied: it has a source, and no placeholder like `<name>`."""
    unfilled = any(
        UNFILLED.search(string(source.get(key))) for source in sources_of(obj) for key in ("repoURL", "path")
    )
    name = _FLUX_SUFFIX.sub("", obj.name) if obj.kind == "HelmRelease" else obj.name
    if not name or unfilled or PLACEHOLDER.search(name):
        return False
    needed = {
        "Application": ("source", "sources", "sourceHydrator"),
        "ApplicationSet": ("generators",),
        "HelmRelease": ("chart", "chartRef"),
        "Kustomization": ("sourceRef",),
    }
    return any(obj.spec.get(key) for key in needed.get(obj.kind, ()))


def _is_exported(obj: Obj) -> bool:
    return obj.group == ARGO and not _WRITTEN_BY_ARGO.isdisjoint(mapping(obj.body.get("status")))


def _find_dumps(objects: list[Obj], others: list[Obj]) -> set[str]:
    """Return the files of Applications exported with their status: several in one file, or copies of ones in Git."""
    originals = {(obj.kind, obj.name) for obj in (*objects, *others) if not _is_exported(obj)}
    exports = list(filter(_is_exported, objects)) if originals else []
    counts = Counter(obj.file for obj in exports)
    return {obj.file for obj in exports if counts[obj.file] > 1 or (obj.kind, obj.name) in originals}


def neighbours(obj: Obj) -> list[tuple[str, ...]]:
    """Return two keys for finding similar objects: kind and folder, and kind and a pattern like `apps/*/app.yaml`."""
    folder, name = posixpath.split(obj.file)
    return [(obj.kind, folder), (obj.kind, posixpath.dirname(folder), name)]


def _find_cluster_folder(path: str) -> str:
    """Return the cluster's folder in a path: `clusters/home` for `clusters/home/apps.yaml`; empty if there's none."""
    for parent, name in environments.segments(path):
        if posixpath.basename(parent) in HOMES and name not in environments.SHARED:
            return f"{parent}/{name}"
    return ""


def _read_values_file(file: str, values: Body) -> RenderedFolder:
    chart = "argo-cd" if "server" in values else "argocd-apps"
    return RenderedFolder(embedded_objects(chart, [values], file, 1))


def _find_child_folders(by_folder: dict[str, list[Start]]) -> set[str | None]:
    """Return the folders that another folder's Applications deploy, unless the two deploy each other."""
    deploys: set[tuple[str, str | None]] = set()
    for folder, starts in by_folder.items():
        for start in starts:
            deploys.update((folder, join("", string(source.get("path")))) for source in sources_of(start.obj))
    return {child for parent, child in deploys if child != parent and (child, parent) not in deploys}


def _identify_in(environment: str, obj: Obj) -> tuple[str, ...]:
    """Return what's equal for Applications of which only one can exist."""
    server = string(dotted(obj.spec, "destination.server"))
    destination = name_destination(obj)
    cluster = server if destination == REMOTE else destination
    return environment, _find_cluster_folder(obj.file), cluster, *obj.identity


class Roots:
    """Finds the roots: the Argo CD and Flux objects that were applied by hand, and that deploy everything else."""

    def __init__(self, repo: Repo, delivery: DeliveryTree, written: list[Obj]) -> None:
        self.repo = repo
        self.delivery = delivery
        self._bootstrapped_clusters: set[str] = set()
        self._awaited: set[str] = set()
        """The names of the Kustomizations that a bootstrap Kustomization has in its `dependsOn`."""
        self.commented_out = defaultdict[str, set[str]](set)
        """For each file or folder, the folders whose kustomizations comment it out."""
        self.patch_files = self.fragments()
        self.written = [obj for obj in deliveries(written) if obj.file not in self.patch_files and is_complete(obj)]
        self._instances = {obj.place for obj in written if obj.kind == "FluxInstance"}
        self.reaches: dict[FileAndLine, RootReach] = {}
        self.bootstraps: set[FileAndLine] = set()
        self.picked: dict[tuple[str, ...], dict[str, set[FileAndLine]]] = {}
        """For each group of sibling Argo CD or Flux objects, which of them each kustomization includes."""
        self.held: dict[FileAndLine, list[tuple[str, Obj]]] | None = None

    def fragments(self) -> set[str]:
        """Return the files that kustomizations use as patches, and note the resources that they comment out."""
        patch_files: set[str] = set()
        for folder in list(self.repo.tree.folders):
            file = self.repo.kustomization(folder)
            spec = self.repo.value(file) if file else {}
            names = strings(spec.get("patchesStrategicMerge"))
            for item in [*mappings(spec.get("patches")), *mappings(spec.get("patchesJson6902"))]:
                names.append(string(item.get("path")))
            patches = {target for name in names if name and (target := join(folder, name))}
            if is_retired_path(f"{folder}/"):
                patch_files.update(filter(is_retired_path, patches))
                continue
            patch_files |= patches
            entries = self.repo.file(file).commented_out if file else []
            for name in entries:
                if (target := join(folder, name)) and target != folder:
                    self.commented_out[target].add(folder)
        return patch_files

    def entry(self, path: str) -> list[Start] | None:
        """Return the Argo CD and Flux objects in the file or folder of the `path` option; None if it doesn't exist."""
        target = join("", path)
        if target is not None and target in self.repo.tree.files:
            return [Start(obj, target) for obj in deliveries(self.repo.objects(target))]
        if target is None or target not in self.repo.tree.folders:
            return None
        if self.repo.kustomization(target):
            return [Start(obj, target) for obj in deliveries(self.delivery.kustomize.build(target).objects)]
        if target in self.repo.charts:
            return self.installed(target)
        return [Start(obj, obj.file) for obj in deliveries(self.delivery.flux.generated(target).objects)]

    def find_applied(self, paths: Iterable[str], nodes: Iterable[DeliveryNode]) -> list[Start]:
        """Return the further roots in files and folders that are applied by hand, given what's deployed already."""
        followed = {node.obj.place for node in nodes}
        starts = [start for path in paths for start in self.entry(path) or ()]
        starts = [start for start in starts if start.obj.place not in followed and is_complete(start.obj)]
        for start in starts:
            self.reaches[start.obj.place] = self.reach([start.obj])
        tops = {obj.place for obj in self.topmost([start.obj for start in starts])}
        return [start for start in starts if start.obj.place in tops]

    def installed(self, folder: str) -> list[Start]:
        """Return the Argo CD and Flux objects that a hand-installed chart renders, for each of its environments."""
        values = environments.of_chart(self.repo, folder, self.rendered) or {"": []}
        built = {name: deliveries(self.rendered(folder, given).objects) for name, given in values.items()}
        starts: list[Start] = []
        for name, objects in built.items():
            starts += self._start(objects, folder, name)
        return starts

    def _start(self, rendered: list[Obj], place: str, environment: str = "") -> list[Start]:
        """Return rendered Argo CD or Flux objects as roots, and learn this repository's URL from them, as in a fork."""
        if self.delivery.own.learn(named_paths(rendered)):
            self.delivery.nodes.clear()
        return [Start(obj, place, environment) for obj in rendered]

    def rendered(self, folder: str, values: list[Body]) -> RenderedFolder:
        return self.delivery.helm.render(folder, values, ReleaseToRender(posixpath.basename(folder), "argocd"))

    def find(self) -> list[Start]:
        """Return the Argo CD and Flux objects in the whole repository that must have been applied by hand."""
        manifests = self._list_outside_archives()
        applied_folders = {self.delivery.flux.folder(obj) for obj in manifests if obj.kind == "Kustomization"}
        # Flux Operator creates its root Kustomization in the cluster, so `file` is the folder that it syncs.
        of_operator = list_synced(self.repo, self.delivery.kustomize)
        candidates = self._list_candidates(manifests, [obj for obj in of_operator if obj.file not in applied_folders])

        # A root is a candidate that no other deploys, and that isn't retired, as by being commented out.
        # A place is a file and a line. A chart may render it several times: in a loop, or for each environment.
        by_place: dict[FileAndLine, list[Obj]] = {}
        for obj in candidates.objects:
            by_place.setdefault(obj.place, []).append(obj)
        self.reaches = {place: self.reach(objects) for place, objects in by_place.items()}
        tops = self.topmost([objects[-1] for objects in by_place.values()])
        self._note_bootstraps(tops, candidates.synced)
        readers = self.readers(tops)
        root_places = [obj.place for obj in tops if obj in candidates.synced or not self.is_left_out(obj, readers)]

        # A repository may have one cluster from `flux bootstrap`, and another one that Flux Operator runs.
        of_other_clusters = self._find_unapplied_syncs(tops, root_places)
        in_charts = {start.obj.place for start in candidates.from_charts}
        by_hand = (self.as_applied(place, by_place[place]) for place in root_places if place not in in_charts)
        starts = [
            *chain.from_iterable(by_hand),
            *(start for start in candidates.from_charts if start.obj.place in root_places),
            *(Start(obj, obj.file) for obj in of_operator if obj.file in of_other_clusters),
        ]
        old_copies = self._find_old_copies(starts)
        return [start for start in starts if start.obj.place not in old_copies]

    def _find_old_copies(self, starts: list[Start]) -> set[FileAndLine]:
        """Return the loose Applications of step 9."""
        loose = defaultdict[tuple[str, str], list[Obj]](list)
        managed: set[tuple[str, ...]] = set()
        for start in environments.labelled(starts):
            if start.obj.kind != "Application":
                continue
            children = self.delivery.node(start.obj).children
            managed.update(_identify_in(start.environment, child) for child in children)
            if not children:
                loose[start.environment, posixpath.dirname(start.obj.file)].append(start.obj)
        old_copies: set[FileAndLine] = set()
        for (environment, _), applications in loose.items():
            copies = [obj for obj in applications if _identify_in(environment, obj) in managed]
            if len(copies) > 1 and len(copies) > len(applications) - len(copies):
                old_copies.update(obj.place for obj in applications)
        return old_copies

    def _list_outside_archives(self) -> list[Obj]:
        """Return the Argo CD and Flux objects that are neither in a retired folder nor in a catalogue to pick from."""
        entries = {match[0] for obj in self.written if (match := CATALOGUE.match(obj.file))}
        catalogue = tuple(entries) if len(entries) > 1 else ()  # with one entry, it's an application of that name
        return [obj for obj in self.written if not is_retired_path(obj.file) and not obj.file.startswith(catalogue)]

    def _list_candidates(self, in_files: list[Obj], synced: list[Obj]) -> _Candidates:
        """Return what may have been applied by hand, among these objects and those that local charts render."""
        manifests = in_files + synced
        from_charts = self.chart_roots()
        # An Application saved with `kubectl get` may be a root, but not in a list of them, or beside its original.
        dumps = _find_dumps(manifests, [start.obj for start in from_charts])
        manifests = [obj for obj in manifests if not (obj.file in dumps and _is_exported(obj))]
        if not manifests and not from_charts:
            from_charts = self._find_in_values_files()
        candidates = _Candidates(manifests, synced, from_charts)
        # Demos and experiments only count in a repository that has nothing else.
        if not all(is_trial_path(obj.file) for obj in candidates.objects):
            candidates = candidates.without_demos()
        # Where Kustomizations apply this repository, a HelmRelease that none includes counts as retired.
        if any(map(self._may_apply_own_folder, candidates.manifests)):
            return candidates._replace(manifests=[obj for obj in candidates.manifests if obj.kind != "HelmRelease"])
        return candidates

    def _note_bootstraps(self, tops: list[Obj], synced: list[Obj]) -> None:
        """Note the Kustomizations that Flux starts from, their clusters, and what they depend on."""
        kustomizations = {obj.place for obj in tops if obj.kind == "Kustomization"}
        # The Kustomization that `flux bootstrap` commits applies its own file.
        self.bootstraps = {place for place in kustomizations if place in self.reaches[place].places}
        self.bootstraps |= {obj.place for obj in synced}
        bootstraps = [obj for obj in tops if obj.place in self.bootstraps]
        self._bootstrapped_clusters = {_find_cluster_folder(self.delivery.flux.folder(obj) or "") for obj in bootstraps}
        for obj in bootstraps:
            self._awaited.update(string(item.get("name")) for item in mappings(obj.spec.get("dependsOn")))

    def _find_unapplied_syncs(self, tops: list[Obj], kept: list[FileAndLine]) -> set[str | None]:
        """Return the folders that a FluxInstance syncs but no root in `kept` applies; each is another cluster's."""
        instances = [obj for obj in tops if obj.place in self._instances and not self._is_commented_out(obj)]
        if not instances or not self.bootstraps:
            return set()
        applied = set(chain.from_iterable(self.reaches[place].paths for place in kept))
        above_bootstraps = {parent for file, _ in self.bootstraps for parent in list_parents(file)}
        return set(map(self.delivery.flux.folder, instances)) - applied - above_bootstraps

    def _is_commented_out(self, obj: Obj) -> bool:
        """Return whether a kustomization comments an object out, and doesn't include it by another line."""
        for path, folders in self.commented_out.items():
            if f"{obj.file}/".startswith(f"{path}/") and not all(self._includes(folder, obj) for folder in folders):
                return True
        return False

    def _includes(self, folder: str, obj: Obj) -> bool:
        return any(built.place == obj.place for built in self.delivery.kustomize.build(folder).objects)

    def _may_apply_own_folder(self, obj: Obj) -> bool:
        """Return whether an object is a Flux Kustomization that may apply a folder of this repository."""
        if obj.kind != "Kustomization":
            return False
        return dotted(obj.spec, "sourceRef.kind") != "GitRepository" or self.delivery.flux.folder(obj) is not None

    def reach(self, objects: Iterable[Obj]) -> RootReach:
        reached = RootReach(set(), set())
        queue = list(objects)
        self.delivery.start_from(queue)
        seen: set[bytes] = set()
        while queue:
            current = queue.pop()
            if (key := self.delivery.key_of(current)) not in seen:
                seen.add(key)
                node = self.delivery.node(current)
                reached.paths.update(node.build.paths)
                reached.places.update(child.place for child in node.children if current.kind != "ApplicationSet")
                queue += node.children
        return reached

    def topmost(self, starts: list[Obj]) -> list[Obj]:
        """Return the Argo CD and Flux objects that no other of these deploys; of a cycle, the first."""
        leading: dict[FileAndLine, list[Obj]] = {}
        for other in starts:
            for place in self.reaches[other.place].places - {other.place}:
                leading.setdefault(place, []).append(other)
        by_place: dict[FileAndLine, Obj] = {}
        for obj in starts:
            own = self.reaches[obj.place].places
            others = leading.get(obj.place, [])
            if all(other.place in own and other.place not in by_place for other in others):
                by_place[obj.place] = obj
        return list(by_place.values())

    def readers(self, tops: list[Obj]) -> dict[str, list[Obj]]:
        readers: dict[str, list[Obj]] = {}
        for top in tops:
            for path in self.reaches[top.place].paths:
                if path in self.repo.tree.folders:
                    readers.setdefault(path, []).append(top)
        return readers

    def is_left_out(self, obj: Obj, readers: dict[str, list[Obj]]) -> bool:
        """Return whether a possible root is retired, as when a kustomization skips it or comments it out."""
        own = self.reaches[obj.place]
        folder = posixpath.dirname(obj.file)
        if not own.places and self.is_unlisted(obj, folder):
            return True
        if self._is_put_aside(folder, readers):
            return True
        if self._is_commented_out(obj) or self.is_passed_over(obj):
            return True
        is_other_cluster = _find_cluster_folder(obj.file) not in {"", *self._bootstrapped_clusters}
        is_needed = is_other_cluster or obj.name in self._awaited
        is_outside_bootstraps = self.bootstraps and not own.places & self.bootstraps
        if is_outside_bootstraps and obj.group != ARGO and not is_needed:
            return True
        while folder:
            others = readers.get(folder, []) if folder not in own.paths else []
            if any(o.place not in own.places and obj.place not in self.reaches[o.place].places for o in others):
                return True
            folder = posixpath.dirname(folder)
        return False

    @cached_property
    def _files_about_backups(self) -> set[str]:
        return {obj.file for obj in self.written if _ABOUT_BACKUPS.search(f"{obj.name} {obj.spec}")}

    def _is_put_aside(self, folder: str, readers: dict[str, list[Obj]]) -> bool:
        """Return whether a folder like `argocd/backup` holds retired Applications, beside a deployed `argocd/apps`."""
        parent, name = posixpath.split(folder)
        if not _BACKUP_FOLDER.fullmatch(name) or folder in readers:
            return False
        if any(is_within(file, folder) for file in self._files_about_backups):
            return False
        roots = (top for tops in readers.values() for top in tops if not is_within(top.file, folder))
        folders = {posixpath.dirname(file) for top in roots for file, _ in self.reaches[top.place].places}
        return any(other and posixpath.dirname(other) == parent for other in folders)

    def is_unlisted(self, obj: Obj, folder: str) -> bool:
        """Return whether a folder's kustomization includes other Argo CD or Flux objects, but not this one."""
        if not self.repo.kustomization(folder):
            return False
        listed = deliveries(self.delivery.kustomize.build(folder).objects)
        return bool(listed) and all(other.place != obj.place for other in listed)

    def is_passed_over(self, obj: Obj) -> bool:
        """Return whether a kustomization skips an Argo CD or Flux object.

        It must include several of the object's siblings, or most of the folders beside the object's folder.
        """
        holders = {folder for folder, _ in self.holders().get(obj.place, [])}
        if holders:
            return holders == {posixpath.dirname(obj.file)} and self._is_folder_passed_over(obj)
        picked = [places for key in neighbours(obj) for places in self.picked.get(key, {}).values()]
        return any(len(places) > 1 and not places & self.reaches[obj.place].places for places in picked)

    def _is_folder_passed_over(self, obj: Obj) -> bool:
        """Return whether one kustomization includes most folders like `apps/*`, but not the folder of this object."""
        is_cluster = _find_cluster_folder(obj.file) == posixpath.dirname(obj.file)
        if is_cluster or self.reaches[obj.place].places or plain(obj.name) == "argocd":
            return False  # these are what people apply by hand
        _, in_sibling_folders = neighbours(obj)
        selections = [{file for file, _ in places} for places in self.picked[in_sibling_folders].values()]
        gathered = max(selections, key=len)
        others = set().union(*selections) - gathered
        return obj.file in others and len(gathered) > len(others)

    def as_applied(self, place: FileAndLine, written: list[Obj]) -> list[Start]:
        """Return the root objects at a file and line, with the edits of any kustomizations that include them."""
        holding = self.holders().get(place, [])
        inner = {
            path for folder, _ in holding for path in self.delivery.kustomize.build(folder).paths if path != folder
        }
        return [Start(built, folder) for folder, built in holding if folder not in inner] or [
            Start(obj, obj.file) for obj in written
        ]

    def holders(self) -> dict[FileAndLine, list[tuple[str, Obj]]]:
        """Return the kustomizations that include each Argo CD or Flux object, with the object as they render it."""
        if self.held is None:
            self.held = {}
            for folder in sorted(self.repo.tree.folders):
                file = self.repo.kustomization(folder)
                if not file or is_retired_path(f"{folder}/") or self.repo.value(file).get("kind") == "Component":
                    continue  # a Component is nothing by itself
                for built in deliveries(self.delivery.kustomize.build(folder).objects):
                    self.held.setdefault(built.place, []).append((folder, built))
                    for key in neighbours(built):
                        self.picked.setdefault(key, {}).setdefault(folder, set()).add(built.place)
        return self.held

    def chart_roots(self) -> list[Start]:
        """Return the Argo CD and Flux objects rendered from charts that nothing deploys, so were installed by hand."""
        charts = [folder for folder in sorted(self.repo.charts) if self._may_declare_applications(folder)]
        chart_names = {*_ARGO_CHARTS, *map(posixpath.basename, charts)}
        # A kustomization inflates a chart by listing it under `helmCharts`.
        inflating = [folder for folder in sorted(self.repo.tree.folders) if self._inflates(folder, chart_names)]
        if not charts and not inflating:
            return []
        deployed = self.reach(obj for obj in self.written if not is_retired_path(obj.file)).paths
        self.delivery.forget()  # that walk mixed the sources of all clusters
        inflated = {path for folder in inflating for path in self.delivery.kustomize.build(folder).paths}
        by_folder = {folder: self.installed(folder) for folder in charts if folder not in deployed | inflated}
        for folder in sorted(set(inflating) - deployed):
            by_folder[folder] = self._start(self._list_inflated(folder, charts), folder)
        # One app-of-apps chart may deploy another, which then wasn't installed by hand.
        children = _find_child_folders(by_folder)
        return list(chain.from_iterable(starts for folder, starts in by_folder.items() if folder not in children))

    def _list_inflated(self, folder: str, charts: list[str]) -> list[Obj]:
        """Return the Argo CD and Flux objects that come from a kustomization's `helmCharts`, not its `resources`."""
        objects = deliveries(self.delivery.kustomize.build(folder).objects)
        origins = [self.repo.kustomization(folder) or folder, *charts]
        return [obj for obj in objects if any(is_within(obj.file, origin) for origin in origins)]

    def _may_declare_applications(self, chart: str) -> bool:
        is_part = any(chart.startswith(f"{other}/charts/") for other in self.repo.charts)
        if is_part or is_retired_path(f"{chart}/") or TEMPORARY.search(chart):
            return False
        if any(item.get("name") in _ARGO_CHARTS for item in self.delivery.helm.dependencies(chart)):
            return True
        templates = (path for path in self.repo.tree.under(chart) if path.endswith((*YAML, ".tpl")))
        return any(APPLICATION_TEMPLATE.search(self.repo.text(path)) for path in templates)

    def _inflates(self, folder: str, charts: set[str]) -> bool:
        file = self.repo.kustomization(folder)
        if not file or is_retired_path(file):
            return False
        return any(string(item.get("name")) in charts for item in mappings(self.repo.value(file).get("helmCharts")))

    def _find_in_values_files(self) -> list[Start]:
        """Return the Applications in values that a script or Terraform gives to Argo CD's charts."""
        starts: list[Start] = []
        for file in sorted(self.repo.parsed):
            values = self.repo.value(file)
            if "kind" not in values and not is_retired_path(file):
                objects = self.repo.build_within_budget(file, 1, partial(_read_values_file, file, values)).objects
                starts += self._start(
                    [obj for obj in objects if is_complete(obj) and any(addresses(obj.spec, ""))], file
                )
        return starts


def find_retired(written: list[Obj], nodes: list[DeliveryNode]) -> list[Obj]:
    places = {node.obj.place for node in nodes} | {child.place for node in nodes for child in node.children}
    return [obj for obj in written if obj.place not in places and mapping(obj.body.get("metadata"))]
