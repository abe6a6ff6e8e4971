"""Find the folders with a chart, a workload or a way in that nothing deploys.

1. A file counts if it has a workload, an operator's resource, a Helm release, a Gateway or a route, or if it's a
   `Chart.yaml`, a helmfile, or a kustomization with charts or remote bases. Patches, libraries and subcharts don't.
2. It's left out if no Argo CD or Flux object of any environment reads it, and it isn't read as applied by hand.
3. If kustomizations include it, the outermost one stands for it, since that's what somebody would apply.
   One that also includes what's deployed, like another cluster's overlay, doesn't.
4. It's named by the widest of these that has nothing deployed, and no other entry: the archive that it's in, its
   application's folder, its own folder, the file.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from kubefolio.facts.kinship import is_collection, name_folder
from kubefolio.facts.repository import UndeployedFolder
from kubefolio.facts.values import mappings, nested, string, strings, text
from kubefolio.sources.gitops.describe import network
from kubefolio.sources.gitops.describe.members import is_workload
from kubefolio.sources.gitops.files.budget import take_assured
from kubefolio.sources.gitops.files.checkout import join
from kubefolio.sources.gitops.files.folders import find_own_folder, is_retired_path, is_trial_path, list_parents
from kubefolio.sources.gitops.files.globs import file_pattern
from kubefolio.sources.gitops.files.repository import YAML, Obj
from kubefolio.sources.gitops.follow.argocd import sources_of
from kubefolio.sources.gitops.follow.delivery import DeliveryNode
from kubefolio.sources.gitops.follow.helmfile import is_helmfile
from kubefolio.sources.gitops.follow.roots import APPLICATION_TEMPLATE, PLACEHOLDER, Roots, is_complete
from kubefolio.sources.gitops.render.conventions import APPLICATION_CHARTS
from kubefolio.sources.gitops.render.images import of_objects
from kubefolio.sources.gitops.render.kustomize import REMOTE
from kubefolio.sources.gitops.render.operated import describes_program
from kubefolio.sources.gitops.render.remote_bases import describe_remote_base

_WORKLOAD_TEMPLATE = re.compile(r"^kind:\s*[\"']?(Deployment|StatefulSet|DaemonSet|CronJob)\b", re.MULTILINE)


def list_read_paths(nodes: Iterable[DeliveryNode]) -> set[str]:
    """Return the files and folders that these Argo CD and Flux objects read; the top folder is `.`."""
    paths: set[str] = set()
    for node in nodes:
        paths.update(node.build.paths)
        paths.update(obj.file for obj in node.build.objects)
    return paths


def find_undeployed(
    roots: Roots, written: Sequence[Obj], nodes: Sequence[DeliveryNode], applied: Collection[str]
) -> tuple[UndeployedFolder, ...]:
    """Return what nothing deploys. `applied` are the files and folders that were read as applied by hand."""
    finder = _Finder(roots, nodes, applied)
    left_out = finder.list_left_out(written)
    return finder.name_folders(left_out) if left_out else ()


class _Finder:
    def __init__(self, roots: Roots, nodes: Sequence[DeliveryNode], applied: Collection[str]) -> None:
        self._repo = roots.repo
        self._helm = roots.delivery.helm
        self._patch_files = roots.patch_files
        self._read = list_read_paths(nodes) | set(applied)
        self._followed = {node.obj.place for node in nodes}
        self._sets = [node.obj for node in nodes if node.obj.kind == "ApplicationSet"]
        self._ignored = {file for node in nodes for file in node.build.ignored}
        self._opaque: set[str] = set()
        """The folders that are deployed in a way that we can't render, such as by a plugin."""
        for node in nodes:
            if node.build.unknown and not (node.build.objects or node.build.unrendered):
                self._opaque.update(node.build.paths)

    def list_left_out(self, written: Sequence[Obj]) -> list[str]:
        """Return the files of step 1 that nothing deploys."""
        candidates: set[str] = set()
        for obj in written:
            is_deployed = obj.file in self._read or obj.place in self._followed
            if not is_deployed and obj.file not in self._patch_files and _is_worth_naming(obj):
                candidates.add(obj.file)
        for file in filter(None, map(self._repo.kustomization, self._repo.tree.folders)):
            if file not in self._read and self._installs_software(file):
                candidates.add(file)
        candidates.update(self._list_unused_charts())
        candidates.update(file for file in self._repo.tree.files if "helmfile" in file and self._is_own_helmfile(file))
        return sorted(filter(self._stands_alone, candidates))

    def _is_own_helmfile(self, file: str) -> bool:
        return file not in self._read and is_helmfile(self._repo, file)

    def _installs_software(self, kustomization: str) -> bool:
        spec = self._repo.value(kustomization)
        charts = {string(item.get("name")) for item in mappings(spec.get("helmCharts"))}
        if charts - APPLICATION_CHARTS:
            return True
        urls = filter(REMOTE.search, (*strings(spec.get("resources")), *strings(spec.get("bases"))))
        return any(not describe_remote_base(url, "", kustomization).is_definitions for url in urls)

    def _list_unused_charts(self) -> Iterator[str]:
        """Yield the `Chart.yaml` of each chart that's neither deployed nor a dependency of another one."""
        unused = {folder for folder in self._repo.charts if (folder or ".") not in self._read}
        for folder in self._repo.charts if unused else ():
            unused -= {self._helm.local_chart(folder, item) for item in self._helm.dependencies(folder)}
        for folder in unused:
            if self._helm.metadata(folder).get("type") != "library" and not self._only_makes_applications(folder):
                yield posixpath.join(folder, "Chart.yaml")

    def _only_makes_applications(self, chart: str) -> bool:
        dependencies = {string(item.get("name")) for item in self._helm.dependencies(chart)}
        if dependencies - APPLICATION_CHARTS:
            return False
        files = self._repo.tree.under(posixpath.join(chart, "templates"))
        templates = "\n".join(self._repo.text(file) for file in files if file.endswith(YAML))
        makes_applications = bool(dependencies or APPLICATION_TEMPLATE.search(templates))
        return makes_applications and not _WORKLOAD_TEMPLATE.search(templates)

    def _stands_alone(self, file: str) -> bool:
        """Return whether a file is no part of a chart, or of a folder that's deployed but wasn't rendered."""
        parents = list_parents(file)[:-1]
        if not self._opaque.isdisjoint(parents):
            return False
        is_chart = posixpath.basename(file) == "Chart.yaml"
        return self._repo.charts.isdisjoint(parents[1:] if is_chart else parents)

    def name_folders(self, left_out: Sequence[str]) -> tuple[UndeployedFolder, ...]:
        """Return the folders that stand for these files, by steps 3 and 4."""
        by_entry = self._group_by_entry(left_out)
        with_deployed = set(self._read)
        for path in self._read:
            with_deployed.update(list_parents(path))
        crowded = set(with_deployed)
        for entry in by_entry:
            crowded.update(list_parents(find_own_folder(posixpath.dirname(entry))))

        contents = defaultdict[str, set[str]](set)
        for entry, files in by_entry.items():
            archive = _find_archive(entry)
            place = archive if archive and archive not in with_deployed else self._widen(entry, crowded)
            contents[place].update(name_folder(find_own_folder(posixpath.dirname(file))) for file in files)
        excluded = set(take_assured(self._list_excluded(contents)))
        return tuple(self._describe(place, contents[place], excluded) for place in sorted(contents))

    def _list_excluded(self, places: Collection[str]) -> Iterator[str]:
        for file in self._ignored:
            yield from (place for place in (file, *list_parents(file)) if place in places)
        for application_set in self._sets:
            for rule in nested(application_set.spec.get("generators")):
                if rule.get("exclude") is True:
                    yield from filter(file_pattern(string(rule.get("path"))).match, places)

    def _describe(self, place: str, names: set[str], excluded: Collection[str]) -> UndeployedFolder:
        own_names = set(map(name_folder, (place, *list_parents(place))))
        contents = sorted(name for name in names - own_names if not is_collection(name))
        is_archived = place != "." and (is_retired_path(place) or is_trial_path(f"{place}/"))
        is_skipped = place in self._repo.tree.files and self._repo.kustomization(posixpath.dirname(place)) in self._read
        return UndeployedFolder(
            text(place),
            tuple(map(text, contents)),
            is_set_aside=is_archived or is_skipped,
            is_excluded=place in excluded,
        )

    def _widen(self, file: str, crowded: Collection[str]) -> str:
        folder = posixpath.dirname(file)
        for wider in (find_own_folder(folder), folder):
            if wider and wider not in crowded:
                return wider
        is_whole_folder = file == self._repo.kustomization(folder) or posixpath.basename(file) == "Chart.yaml"
        return (folder or ".") if is_whole_folder else file

    def _group_by_entry(self, left_out: Sequence[str]) -> dict[str, list[str]]:
        """Return the files by what somebody would apply: the outermost kustomizations above each, or else itself."""
        includers = self._index_includers()
        shared: set[str] = set()
        for file in self._read.intersection(includers):
            shared |= _list_above(file, includers)
        by_entry = defaultdict[str, list[str]](list)
        for file in left_out:
            above = _list_above(file, includers) - shared
            if not _find_archive(file):  # an old overlay or a test doesn't retire what it includes
                above = {other for other in above if not _find_archive(other)}
            outermost = [other for other in above if above.isdisjoint(includers.get(other, ()))]
            for entry in outermost or [file]:
                by_entry[entry].append(file)
        return by_entry

    def _index_includers(self) -> dict[str, set[str]]:
        """Return, for each file, the undeployed kustomizations that name it or its folder."""
        includers = defaultdict[str, set[str]](set)
        for folder in self._repo.tree.folders:
            file = self._repo.kustomization(folder)
            if not file or file in self._read:
                continue
            spec = self._repo.value(file)
            for name in (*strings(spec.get("resources")), *strings(spec.get("bases"))):
                if target := join(folder, name):
                    includers[self._repo.kustomization(target) or target].add(file)
        return includers


def _is_worth_naming(obj: Obj) -> bool:
    if PLACEHOLDER.search(obj.name):
        return False
    if obj.is_delivery:
        has_chart = obj.kind == "HelmRelease" or any(source.get("chart") for source in sources_of(obj))
        return has_chart and is_complete(obj)
    if is_workload(obj):
        return bool(of_objects([obj]))  # without an image, it's a patch
    is_way_in = obj.kind == "Gateway" or obj.kind in network.KINDS
    return is_way_in or (obj.group, obj.kind) == ("helm.cattle.io", "HelmChart") or describes_program(obj)


def _list_above(file: str, includers: dict[str, set[str]]) -> set[str]:
    """Return the kustomizations that include a file, directly or through others."""
    above: set[str] = set()
    queue = [file]
    while queue:
        new = includers.get(queue.pop(), set()) - above
        above |= new
        queue += new
    return above


def _find_archive(file: str) -> str:
    """Return the topmost folder above a file that's named like an archive, a test or a demo; empty if none is."""
    for folder in reversed(list_parents(file)[:-1]):
        if is_retired_path(f"{folder}/") or is_trial_path(f"{folder}/"):
            return folder
    return ""
