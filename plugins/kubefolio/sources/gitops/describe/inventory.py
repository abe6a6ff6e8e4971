"""Turn what Argo CD and Flux apply into applications, dividing a Kustomization or Application that holds several."""

import dataclasses
import posixpath
import re
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from kubefolio.facts.grouping import members as rules
from kubefolio.facts.grouping.corrections import Split
from kubefolio.facts.kinship import is_collection, is_product, name_folder
from kubefolio.facts.repository import OTHER_REPOSITORY, Chart, DeclaredApplication, DeclaredSource
from kubefolio.facts.software import find_known
from kubefolio.facts.values import mapping, string, text
from kubefolio.sources.gitops.describe.declaration import declared
from kubefolio.sources.gitops.describe.grouping import Division, ObjectGroup, distribute, number_division
from kubefolio.sources.gitops.describe.members import Members, is_workload
from kubefolio.sources.gitops.describe.shared_stores import Services, find_shared_stores, group_apart
from kubefolio.sources.gitops.describe.unread import is_remote
from kubefolio.sources.gitops.files.repository import NO_PATH, Obj, RenderedFolder, UnrenderedChart
from kubefolio.sources.gitops.follow.delivery import DeliveryNode, DeliveryTree
from kubefolio.sources.gitops.follow.repeats import without_repeats
from kubefolio.sources.gitops.render.conventions import APPLICATION_CHARTS
from kubefolio.sources.gitops.render.operated import is_lasting_program

_CARRIERS = APPLICATION_CHARTS | {"raw", "common"}
"""Charts that only create other objects from their values, and run no software."""
_DEFINITIONS = re.compile(r"\bcrds?\b|-api$")
_PRIVATE = re.compile(r"\bprivate\b")
"""In a name like `private-apps`, it only says which repository the applications are in."""


def list_applications(nodes: Sequence[DeliveryNode], delivery: DeliveryTree) -> tuple[DeclaredApplication, ...]:
    """Return one environment's applications, and the unlisted Argo CD and Flux objects that only deploy others."""
    applications = _divide_all(nodes, delivery, ())
    if shared_stores := find_shared_stores(applications):
        return _divide_all(nodes, delivery, shared_stores)
    return applications


def _divide_all(
    nodes: Sequence[DeliveryNode], delivery: DeliveryTree, shared_stores: Services
) -> tuple[DeclaredApplication, ...]:
    companions: dict[bytes, ObjectGroup] = {}
    applications: list[DeclaredApplication] = []
    for node in without_repeats(nodes, delivery):
        if node.obj.kind != "ApplicationSet":
            applications += _divide(node, companions, delivery, shared_stores)
    return tuple(applications)


def _divide(
    node: DeliveryNode, companions: dict[bytes, ObjectGroup], delivery: DeliveryTree, shared_stores: Services
) -> Iterator[DeclaredApplication]:
    """Yield an Application, Kustomization or HelmRelease as an application, then the applications split off from it.

    Objects that belong with a child release, such as its database, are put into `companions` for that release.
    """
    from_parent = companions.get(delivery.key_of(node.obj)) or ObjectGroup("", "", "")
    build = dataclasses.replace(node.build, objects=node.build.objects + from_parent.objects)
    whole = _with_origin(declared(dataclasses.replace(node, build=build), delivery), from_parent)
    groups, ungrouped = _recall_groups(node, build, whole, delivery, shared_stores)
    # The group that the Argo CD or Flux object itself stands for. A Kustomization like `apps` has none.
    own = next((group for group in groups if group.is_unit), None)
    if own and whole.role != "app":  # a Kustomization or an app of apps
        is_plain_workload = len(own.former_names) <= 1 and any(map(is_workload, own.objects))
        if not is_plain_workload:  # record why its objects count as one application
            whole = _with_origin(whole, own)
    split_off = [group for group in groups if group is not own]
    if not split_off:
        yield replace(whole, listed=own is not None or _is_application(node, whole))
        return

    if own:
        own.objects += ungrouped
        kept = declared(dataclasses.replace(node, build=_narrow(build, own)), delivery)
        yield replace(kept, listed=True, paths=whole.paths, former_names=whole.former_names)
    else:
        # It only deploys others, so it isn't listed, but it keeps the routes and PVCs that belong to none of them.
        rest = declared(dataclasses.replace(node, build=RenderedFolder(ungrouped)), delivery)
        yield replace(
            whole, listed=False, routes=rest.routes, network=rest.network, claims=rest.claims, details=rest.details
        )
    is_in_one_place = len({group.namespace for group in groups}) == 1 and not node.children
    for group in split_off:
        if group.release:
            companions[delivery.key_of(group.release)] = group
        else:
            _inherit_name(group, whole, is_in_one_place=is_in_one_place)
            yield _declare_part(group, dataclasses.replace(node, build=build), whole, delivery)


def _inherit_name(part: ObjectGroup, whole: DeclaredApplication, *, is_in_one_place: bool) -> None:
    """Give a split-off application its parent's name as a former one, if the parent could pass for one application.

    What the owner made private under that name then stays private.
    """
    is_split_by_owner = "stated" in part.bonds  # in mkdocs.yml
    if whole.role == "app" and not is_split_by_owner:
        part.former_names.clear()  # it has only ever had the name of the whole
    if whole.role == "app" or (is_in_one_place and not is_collection(whole.name)):
        part.former_names.add(whole.name)


def _is_application(node: DeliveryNode, unit: DeclaredApplication) -> bool:
    """Return whether to list an Argo CD or Flux object as an application although no workload was found in it.

    A Kustomization `…secrets` of another repository isn't one, unless that's a product's name.
    """
    if unit.role == "app":
        return not _is_unread_app_of_apps(unit)
    if node.children or is_collection(_PRIVATE.sub("", unit.name)):
        return False
    holds_secrets = unit.name.endswith("secrets") and not is_product(unit.name, ())
    has_program = bool(unit.images) or any(map(is_lasting_program, node.build.objects))
    return has_program or (is_remote(unit) and not holds_secrets)


def _is_unread_app_of_apps(application: DeclaredApplication) -> bool:
    """Return whether an Application like `root` or `apps` deploys an unreadable source to Argo CD's namespace."""
    is_named_so = is_collection(application.name) or "root" in application.name.split("-")
    is_beside_itself = bool(application.namespace) and application.namespace == application.own_namespace
    has_own_namespace = application.namespace == application.name  # Argo CD can watch any namespace
    is_unread = any(reason.startswith((OTHER_REPOSITORY, NO_PATH)) for reason in application.unknown)
    deploys_to_argo_cd = is_beside_itself and not has_own_namespace
    return is_named_so and deploys_to_argo_cd and is_unread


def _recall_groups(
    node: DeliveryNode,
    build: RenderedFolder,
    whole: DeclaredApplication,
    delivery: DeliveryTree,
    shared_stores: Services,
) -> tuple[list[ObjectGroup], list[Obj]]:
    """Return the applications among rendered objects, and the objects that belong to none. The result is cached."""
    contents = dataclasses.replace(node, build=build.without_paths())
    groups, rest = delivery.repo.cache.results.recall(
        _find_groups, contents, whole, delivery.repo.splits, shared_stores
    )
    return [group.fill(build) for group in groups], [build.objects[position] for position in rest]


def _find_groups(
    node: DeliveryNode, whole: DeclaredApplication, splits: tuple[Split, ...], shared_stores: Services
) -> Division:
    members = Members(node.build, whole.namespace)
    charts = [source for source in whole.sources if source.chart]
    is_release = whole.kind == "HelmRelease" or (whole.role == "app" and len(charts) == 1)
    if is_release or (whole.role == "app-of-apps" and _installs_software(node, whole)):
        found = [rules.Group(whole.name, whole.runs_in or whole.namespace, tuple(members.by_key), ("unit",))]
    else:
        running = [
            member for key, member in members.by_key.items() if not _is_carrier(members.charts.get(key, ()), node)
        ]
        found = group_apart(running, members, shared_stores, whole.name, is_step=whole.role != "app")
    return number_division(*distribute(found, members, whole.name, splits), node.build)


def _is_carrier(charts: Sequence[UnrenderedChart], node: DeliveryNode) -> bool:
    """Return whether unrendered charts or bases bring no software, only Applications or CRDs, like `argocd-apps`."""
    for chart in charts:
        is_local = any(local.name == chart.name for local in node.build.local_charts)
        may_only_carry = chart.name in _CARRIERS or is_local
        if chart.release and node.children and may_only_carry:
            return True
        is_software = is_product(chart.name, ()) and not _DEFINITIONS.search(f"{chart.file} {chart.name}")
        if not chart.release and not is_software:
            return True
        if not chart.release and node.children and not _is_installed_apart(charts, node):
            return True
    return False


def _is_installed_apart(bases: Sequence[UnrenderedChart], node: DeliveryNode) -> bool:
    """Return whether a versioned remote base is in a folder named after it, like `keda/`, that has no Applications."""
    for base in bases:
        folder = posixpath.dirname(base.file)
        is_own_folder = find_known(name_folder(folder)) is find_known(base.name)
        if base.images and is_own_folder and not any(child.file.startswith(f"{folder}/") for child in node.children):
            return True
    return False


def _with_origin(application: DeclaredApplication, group: ObjectGroup) -> DeclaredApplication:
    """Return an application with the reasons for its grouping, its former names and its objects' names."""
    names = {obj.name for obj in group.objects if "Secret" not in obj.kind}
    names.update(chart.release for chart in group.charts if chart.release)
    return replace(
        application,
        bonds=group.bonds,
        former_names=tuple(map(text, sorted(group.former_names - {application.name}))),
        object_names=tuple(map(text, sorted(names))),
    )


def _narrow(build: RenderedFolder, group: ObjectGroup) -> RenderedFolder:
    """Return the objects, charts and paths of a build that belong to one application's group."""
    names = {chart.name for chart in group.charts}
    labels = {string(mapping(obj.metadata.get("labels")).get("helm.sh/chart")) for obj in group.objects}

    def is_own(chart: Chart) -> bool:
        return posixpath.basename(chart.name) in names or f"{chart.name}-{chart.version}" in labels

    paths = {obj.file for obj in group.objects} | {chart.file for chart in group.charts}
    if name_folder(group.folder) in (group.name, *group.former_names):
        paths.add(group.folder)
    return RenderedFolder(
        group.objects,
        charts=list(filter(is_own, build.charts)),
        local_charts=list(filter(is_own, build.local_charts)),
        values=[chart.values for chart in group.charts],
        unrendered=group.charts,
        rendered=[chart for chart in build.rendered if chart.release == group.name],
        paths=paths,
        unknown=build.unknown if group.is_unit else [],
    )


def _installs_software(node: DeliveryNode, application: DeclaredApplication) -> bool:
    """Return whether an app-of-apps is an application too, like an Argo CD that manages itself."""
    if any(chart.repository and chart.name not in _CARRIERS for chart in application.charts):
        return True
    bases = [base.name for base in node.build.unrendered if not base.release]
    if "argo-cd" in bases and "argo" in application.name:
        return True
    declares_its_parent = any(f"{child.kind}/{child.name}" == node.parent for child in node.children)
    has_namesake = any(child.name == application.name for child in node.children)
    may_install = declares_its_parent or is_remote(application)
    return may_install and is_product(application.name, ()) and not has_namesake


def _declare_part(
    group: ObjectGroup, node: DeliveryNode, unit: DeclaredApplication, delivery: DeliveryTree
) -> DeclaredApplication:
    part = declare_group(group, delivery, node.build, node.obj)
    return replace(
        part,
        engine=unit.engine,
        parent=text(f"{unit.kind}/{unit.name}"),
        team=part.team or unit.team,
        automated=unit.automated,
        suspended=unit.suspended,
        sync_wave=unit.sync_wave,
        project=unit.project,
        destination=unit.destination,
        server=unit.server,
    )


def declare_group(
    group: ObjectGroup, delivery: DeliveryTree, build: RenderedFolder | None = None, unit: Obj | None = None
) -> DeclaredApplication:
    """Return the application for a group of objects in `build`; `unit` is the Argo CD or Flux object applying it."""
    if group.charts:
        first = Obj({}, group.charts[0].file, 0)
    else:
        first = min(group.objects, key=lambda obj: (not is_workload(obj), obj.name != group.name))
    head = first.with_metadata(name=group.name, namespace=group.namespace)
    return _with_origin(declare_manifests(head, _narrow(build or RenderedFolder(), group), delivery, unit=unit), group)


def declare_manifests(
    head: Obj, build: RenderedFolder, delivery: DeliveryTree, *, listed: bool = True, unit: Obj | None = None
) -> DeclaredApplication:
    """Return an application for manifests that have no Argo CD or Flux object, with the name and file of `head`."""
    destination = {"namespace": head.namespace}
    stand_in = head.with_body({"kind": "Application", "metadata": head.metadata, "spec": {"destination": destination}})
    return replace(
        declared(DeliveryNode(stand_in, build, [], unit=unit), delivery),
        engine="none",
        kind="Manifests",
        role="manifests",
        listed=listed,
        own_namespace=text(""),
        destination=text(""),
        sync_wave=None,
        sources=(DeclaredSource(text(""), text(head.file), text(""), text(""), text("")),),
    )
