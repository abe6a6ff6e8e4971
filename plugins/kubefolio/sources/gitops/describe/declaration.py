"""Describe the application that an Application, a Kustomization or a HelmRelease deploys, from its manifests."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import filterfalse

import msgspec

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.delivery import REMOTE, parse_wave
from kubefolio.facts.grouping.idle import is_setting
from kubefolio.facts.grouping.members import WORKLOADS
from kubefolio.facts.links import find_links
from kubefolio.facts.network import Route
from kubefolio.facts.repository import OTHER_REPOSITORY, DeclaredApplication, DeclaredApplicationSet, DeclaredSource
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.teams import find_team
from kubefolio.facts.urls import strip_credentials
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string, text
from kubefolio.integrations.argocd import list_affixes, name_generators
from kubefolio.integrations.cilium import is_configured_without_policies
from kubefolio.integrations.shared.entrances import hop
from kubefolio.sources.gitops.describe import network, storage, volumes
from kubefolio.sources.gitops.describe.classes import list_classes
from kubefolio.sources.gitops.describe.entrances import read_network
from kubefolio.sources.gitops.describe.guesses.value_routes import read_route_values
from kubefolio.sources.gitops.describe.keda import follow_interceptor
from kubefolio.sources.gitops.describe.main_images import (
    add_release_tag,
    confirm_guessed_tag,
    find_main_images,
    has_only_jobs,
)
from kubefolio.sources.gitops.describe.mentions import (
    SettingsUse,
    list_copied,
    list_mentions,
    list_referenced,
    list_settings_uses,
)
from kubefolio.sources.gitops.describe.offers import list_offers
from kubefolio.sources.gitops.describe.rendered import list_custom, read_rendered
from kubefolio.sources.gitops.describe.start_secrets import (
    list_chart_secrets,
    list_flux_secrets,
    list_repository_secrets,
)
from kubefolio.sources.gitops.describe.unread import has_unread_files
from kubefolio.sources.gitops.describe.volume_traits import find_volume_traits
from kubefolio.sources.gitops.files.budget import take_assured
from kubefolio.sources.gitops.files.documents import is_object
from kubefolio.sources.gitops.files.folders import is_within
from kubefolio.sources.gitops.files.repository import FLUX_SOURCE, Obj, RenderedFolder, UnrenderedChart
from kubefolio.sources.gitops.follow import flux
from kubefolio.sources.gitops.follow.argocd import HOOK, chart_name, sources_of
from kubefolio.sources.gitops.follow.delivery import ARGO_KINDS, DeliveryNode, DeliveryTree, name_destination
from kubefolio.sources.gitops.render.images import of_build, of_objects, read_image
from kubefolio.sources.gitops.render.known_charts import as_release, find_chart
from kubefolio.sources.gitops.render.operated import expand_database_charts, name_written_image
from kubefolio.sources.gitops.render.remote_bases import (
    lacks_only_definitions,
    list_remote_software,
    with_remote_sources,
)
from kubefolio.support.go_yaml import Plain

WAVE = "argocd.argoproj.io/sync-wave"
_KEPT_WITH_FLUX = frozenset({FLUX_SOURCE, "image.toolkit.fluxcd.io", "notification.toolkit.fluxcd.io"})
"""Flux's API groups whose objects often live in `flux-system`, and so don't tell an application's namespace."""


def find_home(build: RenderedFolder, destination: str) -> str:
    """Return the namespace that an application really uses, if its manifests override `destination`; else ""."""
    namespaces = _count_namespaces(build, destination)
    if not namespaces:  # no object names one, so go by the Namespaces that it creates
        namespaces = Counter(obj.name for obj in build.objects if obj.kind == "Namespace")
    elif destination and any(obj.kind in WORKLOADS and not obj.namespace for obj in build.objects):
        return ""  # a workload without a namespace runs in the destination
    if not namespaces or destination in namespaces:
        return ""
    is_ambiguous = not destination and len(namespaces) > 1
    return "" if is_ambiguous else namespaces.most_common(1)[0][0]


def _count_namespaces(build: RenderedFolder, destination: str) -> Counter[str]:
    """Count an application's objects by namespace; only its unrendered charts, if it has no other workloads."""
    has_workloads = any(obj.kind in WORKLOADS for obj in build.objects)
    of_releases = Counter(filter(None, (chart.namespace or destination for chart in build.unrendered if chart.release)))
    if of_releases and not has_workloads:  # all its pods are the charts'
        return of_releases
    # Flux's sources and alerts often live in `flux-system`, wherever the workloads run.
    of_manifests = (obj.namespace for obj in build.objects if not (has_workloads and obj.group in _KEPT_WITH_FLUX))
    of_charts = (chart.namespace for chart in build.unrendered if chart.namespace == destination)
    return Counter(filter(None, (*of_manifests, *build.places, *of_charts)))


def declared(node: DeliveryNode, delivery: DeliveryTree) -> DeclaredApplication:
    """Return the application that a rendered Application, Kustomization or HelmRelease declares."""
    obj = node.obj
    specific = argocd_fields(node, delivery) if obj.kind == "Application" else flux_fields(obj, delivery)
    has_gateway = any(item.kind in ("Gateway", "GatewayClass") for item in node.build.objects)
    gateway_settings = tuple(delivery.gateway_settings.values()) if has_gateway else ()
    application, uses = delivery.repo.cache.results.recall(
        _declare, obj, node.build.without_paths(), specific, gateway_settings
    )
    # The file of an ApplicationSet is all its children's, so no one's own.
    own_file = set() if node.parent.startswith("ApplicationSet/") and obj.file in delivery.shared_files else {obj.file}
    home = network.ReleaseName(obj.name, application.runs_in or application.namespace)
    referenced = take_assured(list_referenced(uses, delivery.list_visible(node.unit or obj)))
    copied = take_assured(list_copied(node.build, home, delivery.deployed))
    start_secrets = (
        *list_flux_secrets(obj, delivery),
        *list_chart_secrets(node.build, home),
        *list_repository_secrets(node.build, home),
    )
    groups = delivery.repo.named_groups
    place = network.ReleaseName(obj.name, application.namespace)
    custom = tuple(list_custom(obj, node.build, place, groups)) if groups else ()
    return msgspec.structs.replace(
        application,
        details=(msgspec.structs.replace(application.details[0], start_secrets=start_secrets, custom=custom),),
        mentions=(*application.mentions, *referenced, *copied),
        team=Untrusted(find_team(mapping(obj.metadata.get("labels")), obj.annotations, delivery.repo.settings.team)),
        runs_nothing=not application.images and _runs_nothing(node, application.sources, delivery),
        parent=Untrusted(node.parent),
        paths=tuple(map(Untrusted, sorted(node.build.paths | own_file))),
    )


def _skips_policies(build: RenderedFolder) -> bool:
    """Return whether a chart's values or a ConfigMap tell the network plugin not to enforce policies."""
    if any(find_chart(chart.name).skips_policies(as_release(chart, "")) for chart in build.unrendered):
        return True
    return any(is_configured_without_policies(obj.body) for obj in build.objects if obj.kind == "ConfigMap")


def _runs_nothing(node: DeliveryNode, sources: Sequence[DeclaredSource], delivery: DeliveryTree) -> bool:
    """Return whether none of a unit's objects can start a pod, and all that wasn't read is CRDs."""
    build = replace(node.build, unrendered=list(filterfalse(_is_empty, node.build.unrendered)))
    may_print_more = any(_may_print_more(source, delivery) for source in sources_of(node.obj))
    if may_print_more or not all(is_setting(item.group, item.kind) for item in build.objects):
        return False
    folders = [source for source in sources if not source.chart and (source.path or not source.ref)]
    if build.unrendered and sources and not folders:  # it only has charts, so unread values change nothing
        return all(chart.is_definitions for chart in build.unrendered)
    foreign = folders if OTHER_REPOSITORY in build.unknown else []
    if len(foreign) > 1:
        foreign = [source for source in foreign if not delivery.own.is_own(source.repository, source.path)]
    return lacks_only_definitions(build, foreign) and not has_unread_files(delivery.repo, build.paths)


def _is_empty(chart: UnrenderedChart) -> bool:
    """Return whether app-template is told to make nothing, as when an ApplicationSet gives it to every folder."""
    sections = {key: value for key, value in chart.values.items() if key not in ("global", "defaultPodOptions")}
    return chart.name == "app-template" and sections == {"controllers": {}}


def _may_print_more(source: Body, delivery: DeliveryTree) -> bool:
    """Return whether a source's plugin may print any object. With only a kustomization, it just fills in values."""
    if "plugin" not in source:
        return False
    repo = delivery.repo
    folder = repo.tree.folder("", string(source.get("path")))
    if folder is None or not repo.kustomization(folder):
        return True
    return any(is_within(chart, folder) for chart in repo.charts)


def _declare(
    obj: Obj, build: RenderedFolder, specific: dict[str, Plain], gateway_settings: Sequence[Obj]
) -> tuple[DeclaredApplication, list[SettingsUse]]:
    """Return the application that `obj` deploys as `build`, and its uses of ConfigMaps and Secrets.

    `specific` has the fields that Argo CD and Flux spell differently. The result is cached by the arguments.
    """
    spec = obj.spec
    is_rendered = not (build.unrendered or build.unknown)
    written_images = of_objects(build.objects)
    has_unrendered_chart = any(chart.release for chart in build.unrendered)
    place = network.ReleaseName(
        flux.release_name(obj) if obj.kind == "HelmRelease" else obj.name, specific["namespace"]
    )
    details = read_rendered(build, place)
    unrendered = build.unrendered

    # From here on, the build also has objects that are guessed from the values of database charts.
    build = expand_database_charts(build)
    images = of_build(build)
    installed = with_remote_sources(build, specific["sources"])
    main = confirm_guessed_tag(obj.name, find_main_images(obj.name, installed), installed)
    tagged = add_release_tag(obj.name, main, build, specific["sources"])
    in_custom_resources = {read_image(name_written_image(item)) for item in build.objects}
    images.update(image for image in main.images if image and image in in_custom_resources)

    runs_in = find_home(build, place.namespace)
    home = place._replace(namespace=runs_in or place.namespace)
    written_routes = network.routes(build.objects, (), place)
    written_claims = volumes.claims(build.objects, (), place)
    guessed_routes, guessed_claims = _guess_from_values(obj, build, place, written_claims)
    claims = written_claims + guessed_claims
    guessed_hops = {hop(route.kind, route) for route in guessed_routes}
    guessed_hops -= {hop(route.kind, route) for route in written_routes}
    declared_network = read_network(build.objects, unrendered, place, gateway_settings)
    routes = follow_interceptor(written_routes + guessed_routes, build.objects, place)
    mounts = _name_mounted_claims(build, place)
    destination = name_destination(obj)
    own_objects = (obj, *(item for item in build.objects if not item.is_delivery))
    application = DeclaredApplication(
        name=text(obj.name),
        runs_in=text(runs_in),
        own_namespace=text(obj.namespace),
        charts=tuple(dict.fromkeys(build.charts)) if obj.kind != "Kustomization" else (),
        local_charts=tuple(dict.fromkeys(build.local_charts)),
        images=tuple(sorted(images)),
        main_images=main.images,
        main_tag=tagged.tag,
        main_tag_of=tagged.tag_of,
        has_guessed_version=has_unrendered_chart and any(main) and written_images.isdisjoint(main.images),
        remote_software=list_remote_software(obj.name, installed),
        has_only_jobs=is_rendered and has_only_jobs(obj.name, build.objects),
        routes=tuple(dict.fromkeys(routes)),
        foreign_namespaces=_list_foreign_namespaces(build, routes, place) if is_rendered else (),
        mentions=list_mentions(build, routes, home),
        offers=tuple(list_offers(build, home)),
        classes=tuple(list_classes(build, home)),
        backups=storage.find_backups(build.objects, build.values, build.charts, place, build.unrendered),
        volume_traits=find_volume_traits(build, claims, place),
        nfs_mounts=storage.count_nfs_mounts(build.objects, build.values),
        claims=tuple(dict.fromkeys(claims)),
        mounts=tuple(sorted(text(place.fill(name)) for name in mounts)),
        is_rendered=is_rendered,
        skips_policies=_skips_policies(build),
        links=tuple(sorted({link for item in own_objects for link in find_links(item.annotations)})),
        tunnel=network.tunnel(images, build.objects, build.values, home),
        network=msgspec.structs.replace(
            declared_network, guessed=(*declared_network.guessed, *sorted(guessed_hops, key=str))
        ),
        sync_wave=parse_wave(string(obj.annotations.get(WAVE))),
        unknown=tuple(map(Untrusted, dict.fromkeys([*build.unknown, *_describe_unset_variables(obj)]))),
        file=Untrusted(obj.file),
        line=obj.line,
        automated=_is_automated(obj),
        suspended=spec.get("suspend") is True,
        project=text(spec.get("project")),
        destination=destination,
        server=string(mapping(spec.get("destination")).get("server")) if destination == REMOTE else "",
        details=(details,),
        **specific,
    )
    return application, list(list_settings_uses(build, home))


def _list_foreign_namespaces(
    build: RenderedFolder, routes: Sequence[Route], place: network.ReleaseName
) -> tuple[Untrusted, ...]:
    """Return the namespaces of its routes' Services in which an application has nothing that could answer."""
    running = [obj for obj in build.objects if not (obj.is_delivery or is_setting(obj.group, obj.kind))]
    serving = {place.of(obj).namespace for obj in running if obj.kind not in ("Job", "CronJob")}
    if not running or "" in serving:  # what runs nothing keeps its routes, since it's listed apart with them
        return ()
    reached = {backend.namespace for route in routes for backend in route.backends}
    return tuple(sorted(filter(None, reached - serving)))


def _guess_from_values(
    obj: Obj, build: RenderedFolder, place: network.ReleaseName, written_claims: tuple[VolumeClaim, ...]
) -> tuple[tuple[Route, ...], tuple[VolumeClaim, ...]]:
    """Return the routes and the further PVCs that the values of unrendered charts ask for."""
    routes: list[Route] = []
    claims: list[VolumeClaim] = []
    written_names = {(claim.namespace, claim.name) for claim in written_claims}
    for chart in build.unrendered:
        release = place.of_chart(chart)
        # Values like `extraObjects` hold whole manifests.
        extra = [obj.with_body(section) for section in nested(chart.values) if is_object(section)]
        routes += network.routes(extra, [read_route_values(chart)], release)
        claim_owner = release._replace(name=chart.full_name)
        asked_for = volumes.claims(extra, [chart.values], claim_owner, chart.name, chart.version)
        is_partly_rendered = not chart.alias and any(local.name == chart.name for local in build.local_charts)
        if is_partly_rendered:
            asked_for = tuple(volumes.list_unrendered(asked_for, written_claims))
        claims += (claim for claim in asked_for if (claim.namespace, claim.name) not in written_names)
    return tuple(routes), tuple(claims)


def _name_mounted_claims(build: RenderedFolder, place: network.ReleaseName) -> set[str]:
    """Return the PVCs that an application mounts by name, or that its objects create, as a StatefulSet does."""
    names = volumes.list_mounts((obj for obj in build.objects if not obj.is_delivery), build.unrendered)
    creators = (obj for obj in build.objects if obj.kind != "PersistentVolumeClaim")
    names.update(claim.name for claim in volumes.claims(creators, (), place))
    return names


def _describe_unset_variables(obj: Obj) -> list[str]:
    """Return a message for each of Flux's variables that's left in an object's name or destination."""
    variables = flux.UNKNOWN.findall(str([obj.name, obj.spec.get("destination"), obj.spec.get("targetNamespace")]))
    return [f"a variable is set outside of the repository: {name}" for name in sorted({*variables})]


def _is_automated(obj: Obj) -> bool:
    if obj.kind != "Application":
        return obj.spec.get("suspend") is not True
    automated = mapping(obj.spec.get("syncPolicy")).get("automated")
    return isinstance(automated, dict) and automated.get("enabled") is not False


def argocd_fields(node: DeliveryNode, delivery: DeliveryTree) -> dict[str, Plain]:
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


def flux_fields(obj: Obj, delivery: DeliveryTree) -> dict[str, Plain]:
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


def application_set(node: DeliveryNode, *, deployed: bool = True) -> DeclaredApplicationSet:
    obj = node.obj
    names = tuple(sorted(text(child.name) for child in node.children))
    return DeclaredApplicationSet(
        name=text(obj.name),
        namespace=text(obj.namespace),
        children=Missing(node.missing, "undecidable") if node.missing else names,
        generators=name_generators(map(str, generator) for generator in mappings(obj.spec.get("generators"))),
        sync_wave=parse_wave(string(obj.annotations.get(WAVE))),
        deployed=deployed,
        affixes=list_affixes(string(dotted(obj.spec, "template.metadata.name"))),
        parent=Untrusted(node.parent),
        file=Untrusted(obj.file),
        line=obj.line,
    )
