"""Read what's applied without Argo CD or Flux: kustomizations, charts and plain manifests."""

import posixpath
import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple, get_args

import msgspec

from kubefolio.facts.dependencies import ClassKind
from kubefolio.facts.kinship import is_collection, name_folder
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.stages import production, promotion
from kubefolio.facts.values import Body, string, strings
from kubefolio.sources.gitops.describe.grouping import ObjectGroup, divide
from kubefolio.sources.gitops.describe.inventory import declare_group, declare_manifests
from kubefolio.sources.gitops.describe.members import is_workload
from kubefolio.sources.gitops.describe.shared_stores import find_shared_stores
from kubefolio.sources.gitops.files.folders import find_own_folder, is_retired_path, is_within, list_parents
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.follow import environments
from kubefolio.sources.gitops.follow.delivery import DeliveryTree
from kubefolio.sources.gitops.follow.helmfile import is_helmfile, list_releases
from kubefolio.sources.gitops.follow.k3s import install_helm_charts
from kubefolio.sources.gitops.follow.roots import PLACEHOLDER
from kubefolio.sources.gitops.follow.validity import without_invalid
from kubefolio.sources.gitops.render.conventions import APPLICATION_CHARTS
from kubefolio.sources.gitops.render.helm import ReleaseToRender
from kubefolio.sources.gitops.render.kustomize import REMOTE

_EXAMPLE_HOST = re.compile(r"(.+\.)?example\.com|chart-example\.local")


class _Unit(NamedTuple):
    """The applications that one `kubectl apply` or `helm install` deploys, and their environment."""

    environment: str
    applications: list[DeclaredApplication]


def read_standalone(delivery: DeliveryTree, written: Sequence[Obj], top: str) -> dict[str, list[DeclaredApplication]]:
    """Return the applications below the folder `top` that are applied by hand, by environment ("" if there's one)."""
    return _by_environment(list(_Reader(delivery, top).list_units(written)))


def read_applied_by_hand(
    delivery: DeliveryTree, written: Sequence[Obj], path: str, deployed: Collection[str]
) -> dict[str, list[DeclaredApplication]]:
    """Return the applications in a file or folder of `applied_by_hand`, apart from the `deployed` files and folders."""
    units = []
    for unit in _Reader(delivery, path, deployed, is_stated=True).list_units(written):
        stated = [msgspec.structs.replace(application, is_applied_by_hand=True) for application in unit.applications]
        units.append(unit._replace(applications=stated))
    return _by_environment(units)


def _by_environment(units: list[_Unit]) -> dict[str, list[DeclaredApplication]]:
    names = {unit.environment for unit in units if any(each.listed for each in unit.applications)} - {""}
    if len(names) <= 1:
        units = [unit._replace(environment="") for unit in units]
        names = {""}
    by_environment: dict[str, list[DeclaredApplication]] = {name: [] for name in sorted(names, key=promotion)}
    for unit in units:
        for name, applications in by_environment.items():
            if unit.environment in ("", name):
                applications.extend(unit.applications)
    return by_environment


class _Reader:
    def __init__(
        self, delivery: DeliveryTree, top: str, deployed: Collection[str] = (), *, is_stated: bool = False
    ) -> None:
        self._delivery = delivery
        self._repo = delivery.repo
        self._top = top
        self._deployed = deployed
        self._is_stated = is_stated
        """Whether the owner says that `top` is applied by hand. Otherwise, that's only likely."""
        self._builds = {folder: delivery.kustomize.build(folder) for folder in self._list_kustomizations()}
        self._included: set[str] = set()
        for folder, build in self._builds.items():
            self._included |= build.paths - {folder}

    def _is_wanted(self, path: str) -> bool:
        """Return whether a path is below the folder being read, and not in an archive folder or inside a chart."""
        if not is_within(path, self._top) or is_retired_path(path.removeprefix(self._top)):
            return False
        if (path or ".") in self._deployed and (path in self._repo.charts or path in self._repo.tree.files):
            return False
        return not path or self._repo.charts.isdisjoint(list_parents(path))

    def _list_kustomizations(self) -> list[str]:
        is_named = self._is_stated or self._repo.settings.path is not None
        if is_named and self._repo.kustomization(self._top):
            folders = [self._top]
        else:
            folders = list(filter(self._is_wanted, filter(self._repo.kustomization, sorted(self._repo.tree.folders))))
        return [folder for folder in folders if self._repo.kustomization(folder) not in self._deployed]

    def list_units(self, written: Sequence[Obj]) -> Iterator[_Unit]:
        """Yield what's applied by hand: each outermost kustomization, and the charts and manifests outside them."""
        outermost = [folder for folder in self._builds if self._is_outermost(folder)]
        loose = [obj for obj in written if self._is_loose(obj)]
        environment_of = environments.label_places([*outermost, *(obj.file for obj in loose)])
        for folder in outermost:
            yield _Unit(environment_of[folder], list(self._read_kustomization(folder)))
        by_environment = defaultdict(list)
        for obj in loose:
            by_environment[environment_of[obj.file]].append(obj)
        for environment, objects in by_environment.items():
            yield _Unit(environment, self._divide(objects))
        for folder in sorted(self._repo.charts - self._included):
            if self._is_wanted(folder) and not self._is_inflated_in_place(folder):
                yield from self._read_chart(folder)
        if self._is_stated:
            yield _Unit("", list(self._read_helmfiles()))

    def _read_helmfiles(self) -> Iterator[DeclaredApplication]:
        for file in sorted(self._repo.tree.files):
            if self._is_wanted(file) and is_helmfile(self._repo, file):
                for release, build in list_releases(self._repo, file):
                    head = Obj({"metadata": {"name": release.name, "namespace": release.namespace}}, file, 0)
                    yield declare_manifests(head, build, self._delivery)

    def _is_inflated_in_place(self, folder: str) -> bool:
        """Return whether a chart's folder has a kustomization that renders it."""
        name = self._delivery.helm.metadata(folder).get("name")
        return any(chart.name == name for chart in self._builds.get(folder, RenderedFolder()).local_charts)

    def _is_outermost(self, folder: str) -> bool:
        """Return whether a kustomization is applied directly: nothing includes it, and its parent doesn't skip it."""
        spec = self._repo.value(self._repo.kustomization(folder) or "")
        if folder in self._included or spec.get("kind") == "Component":
            return False
        parent = posixpath.dirname(folder)
        if not folder or parent not in self._builds:
            return True
        return not any(path in self._builds and path != parent for path in self._builds[parent].paths)

    def _is_loose(self, obj: Obj) -> bool:
        if obj.file in self._included or PLACEHOLDER.search(obj.name) or not self._is_wanted(obj.file):
            return False
        if obj.file == self._top:
            return True
        folders = list_parents(obj.file)
        if self._is_stated:  # what a deployed kustomization skips is retired
            return not any(self._repo.kustomization(folder) for folder in folders if is_within(folder, self._top))
        return self._builds.keys().isdisjoint(folders)

    def _divide(self, objects: Sequence[Obj]) -> list[DeclaredApplication]:
        build = install_helm_charts(RenderedFolder(without_invalid(objects, self._repo)), self._delivery.helm)
        self._repo.helm_requests.update(build.helm_requests)
        groups, rest = divide(build.objects, splits=self._repo.splits, charts=build.unrendered)
        applications = [self._declare(group, build) for group in groups if group.release is None]
        if shared_stores := find_shared_stores(applications):
            groups, rest = divide(build.objects, "", self._repo.splits, build.unrendered, shared_stores)
            applications = [self._declare(group, build) for group in groups if group.release is None]
        if self._is_stated:  # a release is followed like any other, but doesn't bring the routes beside it
            rest += (obj for group in groups if group.release for obj in group.objects)
        elif not applications:  # other folders use classes, and a named kind lists objects without an application too
            rest = [obj for obj in rest if obj.kind in get_args(ClassKind) or obj.group in self._repo.named_groups]
        if rest:
            shared = Obj({"metadata": {"name": "shared"}}, *rest[0].place)
            leftovers = RenderedFolder(rest, paths={obj.file for obj in rest})
            applications.append(declare_manifests(shared, leftovers, self._delivery, listed=False))
        return applications

    def _declare(self, group: ObjectGroup, build: RenderedFolder) -> DeclaredApplication:
        is_named_after_folder = group.name == name_folder(group.folder)
        if is_named_after_folder and self._top in self._repo.tree.files:  # the folder is about something else
            group.name = next((obj.name for obj in group.objects if is_workload(obj)), group.name)
        return declare_group(group, self._delivery, build)

    def _read_kustomization(self, folder: str) -> Iterator[DeclaredApplication]:
        """Yield a kustomization's applications: one per chart or remote base it installs, then its other manifests'."""
        build = self._builds[folder]
        installers = [path for path in sorted(build.paths | {folder}) if self._installs(path)]
        is_aggregate = is_collection(name_folder(find_own_folder(folder)))
        if not is_aggregate and {self._name(path) for path in installers} == {self._name(folder)}:
            installers = [folder]  # an overlay of one application
        taken: set[str] = set()
        for installer in reversed(installers):  # inner ones first
            part = self._delivery.kustomize.build(installer)
            self._repo.helm_requests.update(part.helm_requests)
            own = [obj for obj in part.objects if obj.file not in taken]
            if is_collection(name_folder(find_own_folder(installer))):
                _other_applications, own = divide(own)
            taken.update(obj.file for obj in own)
            file = self._repo.kustomization(installer) or installer
            metadata = {"name": self._name(installer), "namespace": self._repo.value(file).get("namespace")}
            yield declare_manifests(Obj({"metadata": metadata}, file, 0), replace(part, objects=own), self._delivery)
        yield from self._divide([obj for obj in build.objects if obj.file not in taken])

    def _installs(self, path: str) -> bool:
        if path not in self._repo.tree.folders or not (file := self._repo.kustomization(path)):
            return False
        spec = self._repo.value(file)
        has_remote_base = any(map(REMOTE.search, strings(spec.get("resources"))))
        return bool(self._name(path)) and (has_remote_base or bool(spec.get("helmCharts")))

    def _name(self, folder: str) -> str:
        """Return an application name for a kustomization: its folder's, or its chart's for a folder like `apps`."""
        name = name_folder(find_own_folder(folder))
        if not is_collection(name):
            return name
        build = self._delivery.kustomize.build(folder)
        if not build.charts:
            return ""
        if len(build.charts) == 1:
            return build.charts[0].name
        return name or build.charts[0].name

    def _read_chart(self, folder: str) -> Iterator[_Unit]:
        metadata = self._delivery.helm.metadata(folder)
        if metadata.get("type") == "library":
            return
        name = name_folder(folder)
        if is_collection(name):
            name = string(metadata.get("name")) or name
        head = Obj({"metadata": {"name": name}}, posixpath.join(folder, "Chart.yaml"), 0)
        values = environments.list_values_files(self._repo, folder)
        if len(values) <= 1:
            values = {"": values.get(production(values), {})}
        for environment, given in values.items():
            build = self._delivery.helm.render(folder, [given], ReleaseToRender(name, ""))
            build.objects = [_without_default_namespace(obj) for obj in build.objects]
            is_root = any(obj.is_delivery for obj in build.objects)
            if is_root and self._is_stated:  # like Argo CD's chart, it may install software too
                charts = {chart.name for chart in build.charts} - APPLICATION_CHARTS
                is_root = not (charts or any(map(is_workload, build.objects)))
            may_deploy = build.objects or build.charts or build.unknown
            if may_deploy and not is_root:
                self._repo.helm_requests.update(build.helm_requests)
                application = declare_manifests(head, build, self._delivery)
                yield _Unit(environment, [_without_example_routes(application, given)])


def _without_example_routes(application: DeclaredApplication, given: Body) -> DeclaredApplication:
    """Return an application without the routes that only have a chart's default host, such as `chart-example.local`."""
    stated = str(given)

    def is_placeholder(host: str) -> bool:
        return bool(_EXAMPLE_HOST.fullmatch(host)) and host not in stated

    routes = (route for route in application.routes if not (route.hosts and all(map(is_placeholder, route.hosts))))
    return msgspec.structs.replace(application, routes=tuple(routes))


def _without_default_namespace(obj: Obj) -> Obj:
    """Return an object without the namespace `default`, which Helm fills in when Git doesn't tell the real one."""
    return obj.with_metadata(namespace="") if obj.namespace == "default" else obj
