"""Recognise the software of each application, also by comparing it with the cluster's other applications."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import parse_image, repository_path
from kubefolio.facts.kinship import (
    STORE_IMAGES,
    has_hidden_alias,
    is_bundle,
    is_collection,
    is_companion,
    is_similar_name,
    list_prefixes,
    list_runs,
    name_with_maker,
)
from kubefolio.facts.merge import seen
from kubefolio.facts.recognised import Identity
from kubefolio.facts.software import ONLY_DEFINITIONS, Software, find_known
from kubefolio.model.draft import Draft
from kubefolio.model.layers import LAYER_OF
from kubefolio.model.publisher import find_publisher
from kubefolio.model.selection import selects
from kubefolio.model.software import SoftwareCatalogue, name_chart, plain, software_catalogue
from kubefolio.model.unlisted import UnlistedSoftware, name_unlisted, name_web_server
from kubefolio.model.version import list_charts, list_telling_images

SHARED_BY = 4
"""If this many application names share a prefix, such as `home-`, it's a naming habit and no product's name."""
_CRDS = re.compile(r"-crds?$")
_IS_DEFINITIONS = re.compile("[Dd]efinitions")


def recognise_software(drafts: Sequence[Draft], facts: FactSet) -> list[Software | None]:
    """Return the software that each application runs, in the same order; None where it isn't recognised."""
    catalogue = software_catalogue(facts)
    shared = _find_shared_prefixes(drafts)
    found = [_find_listed(draft, facts, shared) for draft in drafts]
    for position in _list_namesakes(drafts, found, catalogue):
        found[position] = catalogue.find("", _list_packages(drafts[position]), list_telling_images(drafts[position]))
    unknown = {position: drafts[position] for position, software in enumerate(found) if software is None}
    unlisted = name_unlisted(unknown, facts)
    for position in _list_accessories(drafts, found, catalogue):
        found[position] = None
    for position, draft in unknown.items():
        found[position] = unlisted.get(position) or name_web_server(draft)
    return [_name_definitions(draft, software, catalogue) for draft, software in zip(drafts, found, strict=True)]


def recall_software(identity: Identity, found: Software | None, catalogue: SoftwareCatalogue) -> Software | None:
    """Return the software that was recognised before redaction; `found` is what the names with aliases suggest."""
    if identity.software is None or (found and found.id == identity.software):
        return found
    if identity.unlisted_group:
        return UnlistedSoftware(identity.software, identity.software, group=identity.unlisted_group)
    return catalogue.by_name.get(plain(identity.software), found) if identity.software else None


def _name_definitions(draft: Draft, software: Software | None, catalogue: SoftwareCatalogue) -> Software | None:
    """Return "Traefik definitions" for what only installs the CRDs of Traefik; any other software as it is."""
    if software is None or isinstance(software, UnlistedSoftware) or catalogue.is_stated(draft.name):
        return software
    packages = [str(chart.name) for chart in list_charts(draft)] or [draft.name]
    has_only_crds = all(map(_CRDS.search, packages)) and not (list_telling_images(draft) or draft.workloads)
    if not has_only_crds or _IS_DEFINITIONS.search(f"{software.name} {software.what}"):
        return software
    definitions = catalogue.by_name[plain(ONLY_DEFINITIONS)]
    name = f"{software.name or software.id} definitions"
    return replace(definitions, id=f"{software.id}-crds", name=name, group=software.group, icon=software.icon)


def _list_accessories(
    drafts: Sequence[Draft], found: Sequence[Software | None], catalogue: SoftwareCatalogue
) -> list[int]:
    """Return the indexes of applications that only configure software, like `cilium-config` beside `cilium`.

    Such an application runs no pods. It has a chart, or another application runs the same software.
    """
    idle = [position for position, draft in enumerate(drafts) if _runs_nothing(draft)]
    others = [(draft, software) for draft, software in zip(drafts, found, strict=True) if not _runs_nothing(draft)]
    operators = {name for draft in drafts for name in _list_operators(draft)} if idle else set()
    accessories = []
    for position in idle:
        draft = drafts[position]
        software = found[position]
        if software is None or catalogue.is_stated(draft.name):
            continue
        if any(plain(software.id) in name for name in operators):
            continue  # its custom resources may be what runs
        installers = (its == software or catalogue.is_chart_of(other.name, software) for other, its in others)
        if list_charts(draft) or any(installers):
            accessories.append(position)
    return accessories


def _list_operators(draft: Draft) -> list[str]:
    """Return the names with `operator` among an application's name, charts, images and paths, without punctuation."""
    paths = draft.declared.application.paths if draft.declared else ()
    names = (draft.name, *_list_packages(draft), *list_telling_images(draft), *paths)
    return [plain(name) for name in names if "operator" in name]


def _runs_nothing(draft: Draft) -> bool:
    """Return whether an application's manifests were all rendered, and it has no image, chart, pod or PVC."""
    has_pods = draft.workloads or draft.pods or draft.pod_owners
    if draft.declared is None or has_pods or draft.claims:
        return False
    application = draft.declared.application
    return application.is_rendered is True and not (application.images or application.charts)


def _list_namesakes(
    drafts: Sequence[Draft], found: Sequence[Software | None], catalogue: SoftwareCatalogue
) -> list[int]:
    """Return the indexes of applications that are named after software which a neighbour really installs.

    For example, `grafana` only runs a backup image, and another application in its namespace has Grafana's chart.
    """
    installed: set[tuple[str, str]] = set()
    only_named: dict[int, tuple[str, str]] = {}
    for position, (draft, software) in enumerate(zip(drafts, found, strict=True)):
        if software is None or catalogue.is_stated(draft.name):
            continue
        images = list_telling_images(draft)
        if catalogue.is_installed(software, draft.name, _list_packages(draft), images):
            installed.add((draft.namespace, software.id))
        elif images:
            only_named[position] = (draft.namespace, software.id)
    return [position for position, claimed in only_named.items() if claimed in installed]


def _list_packages(draft: Draft) -> list[str]:
    remote = draft.declared.application.remote_software if draft.declared else ()
    charts = [chart for chart in list_charts(draft) if not _serves_own_program(chart.name, draft)]
    if remote:
        charts = [chart for chart in charts if not is_bundle(chart.name)]
    return [*(name_with_maker(find_publisher(chart), name_chart(chart)) for chart in charts), *remote]


def _list_main_programs(draft: Draft) -> set[str]:
    """Return the short names of an application's main images in Git: `grafana` for `grafana/grafana:11`."""
    images = draft.declared.application.main_images if draft.declared else ()
    return set() if isinstance(images, Missing) else {parse_image(image).name for image in images}


def _serves_own_program(chart: str, draft: Draft) -> bool:
    """Return whether a chart is just a helper, like `oauth2-proxy`, beside a main image in the same application."""
    if not is_companion(chart, draft.name):
        return False
    its_own = (is_companion(name) or is_similar_name(name, chart) for name in _list_main_programs(draft))
    return not all(its_own)


def _find_listed(draft: Draft, facts: FactSet, shared_prefixes: set[str]) -> Software | None:
    catalogue = software_catalogue(facts)
    images = () if _awaits_its_program(draft) else list_telling_images(draft)
    has_evidence = images or list_charts(draft) or catalogue.is_stated(draft.name)
    if not has_evidence and _is_in_owners_other_repository(draft, facts):
        return None  # it may as well hold the settings for software that runs elsewhere
    prefix = next((f"{words}-" for words in list_prefixes(draft.name)[1:] if words in shared_prefixes), "")
    software = catalogue.find(draft.name, _list_packages(draft), images, prefix, is_ordered=bool(draft.workloads))
    is_confirmed = images or catalogue.is_stated(draft.name)
    if software and not is_confirmed and _has_only_other_jobs(draft, software, catalogue):
        return None
    if software and not catalogue.is_stated(draft.name):
        return _find_served_instead(draft, software, catalogue) or software
    return software


def _find_served_instead(draft: Draft, software: Software, catalogue: SoftwareCatalogue) -> Software | None:
    """Return the product behind an application's routes, if only a chart beside it speaks for `software`.

    So `dns` is the Pi-hole that it serves, although it has the chart of ExternalDNS too. Both must be in one layer of
    the platform: a test page beside Traefik's chart doesn't say what `ingress` is.
    """
    layer = LAYER_OF.get(software.id)
    if not (layer and draft.routes) or software.id.endswith("stack"):
        return None
    if not any(catalogue.is_chart_of(chart.name, software) for chart in list_charts(draft)):
        return None
    if any(catalogue.by_name.get(plain(run)) is software for run in list_runs(draft.name)):
        return None
    served = {catalogue.of_image(image) for image in _list_served_images(draft)}
    product = served.pop() if len(served) == 1 else None
    return product if product and LAYER_OF.get(product.id) == layer else None


def _list_served_images(draft: Draft) -> Iterator[str]:
    """Yield the images that an application's routes lead to, among the workloads that Git has outside of charts."""
    details = draft.declared.application.details if draft.declared else ()
    backends = {backend for route in draft.routes for backend in route.backends}
    for manifests in details:
        services = [each for each in manifests.services if Backend(each.namespace, each.name) in backends]
        for workload in (*manifests.deployments, *manifests.stateful_sets):
            if not workload.tracking.chart and any(selects(service, workload) for service in services):
                yield from (container.image for container in workload.containers)


def _awaits_its_program(draft: Draft) -> bool:
    """Return whether an application's main program seems to be missing, as when `shop` only runs `postgres`."""
    running = {parse_image(image).name for image in list_telling_images(draft)}
    declared = _list_main_programs(draft)
    is_meant = not declared.isdisjoint(STORE_IMAGES) or is_companion(draft.name) or bool(draft.version_image)
    if is_meant or not running <= STORE_IMAGES.keys():
        return False
    if not all(map(is_companion, declared)) or _lacks_workload(draft):
        return True
    if not find_known(draft.name):
        return False
    children = draft.gitops.objects if draft.gitops else ()
    has_own_kind = any("." in child.group and is_similar_name(draft.name, child.kind) for child in children)
    has_idle_chart = bool(list_charts(draft)) and not draft.workloads
    return draft.declared is not None or has_own_kind or has_idle_chart


def _lacks_workload(draft: Draft) -> bool:
    """Return whether Argo CD or Flux lists a workload that wasn't found in the cluster; helpers like Redis aside."""
    if draft.gitops is None or draft.is_part or draft.is_divided:
        return False
    listed = {child.name for child in draft.gitops.objects if child.group == "apps"}
    absent = listed - {workload.name for workload in draft.workloads}
    return not all(map(is_companion, absent))


def _has_only_other_jobs(draft: Draft, software: Software, catalogue: SoftwareCatalogue) -> bool:
    """Return whether an application only runs Jobs of other software, like `keycloak` with just a Terraform Job."""
    if draft.declared is None or not draft.declared.application.has_only_jobs:
        return False
    if software.id.endswith("-backup"):  # any tool may do that
        return False
    images = draft.declared.application.images
    is_listed = any(catalogue.is_image_of(image, software) for image in images)
    is_similar = any(is_similar_name(parse_image(image).name, software.id) for image in images)
    return bool(images) and not is_listed and not is_similar


def _find_shared_prefixes(drafts: Sequence[Draft]) -> set[str]:
    """Return the prefixes that many application names share: a word, a group like `my-apps`, or a cluster's name."""
    names = [draft.name for draft in drafts if not has_hidden_alias(f"{draft.namespace}/{draft.name}")]
    counts = Counter(prefix for name in names for prefix in list_prefixes(name)[1:])
    clusters = {draft.declared.application.destination for draft in drafts if draft.declared}
    clusters.update(draft.gitops.destination_cluster for draft in drafts if draft.gitops)
    shared = (prefix for prefix, count in counts.items() if count >= SHARED_BY)
    return {prefix for prefix in shared if "-" not in prefix or is_collection(prefix) or prefix in clusters}


def _is_in_owners_other_repository(draft: Draft, facts: FactSet) -> bool:
    """Return whether all of an application's sources are other repositories of the GitOps repository's account."""
    sources = draft.declared.application.sources if draft.declared else ()
    paths = {repository_path(source.repository).lower() for source in sources}
    for repository in seen(facts.repository):
        account, _, name = repository_path(repository.remote).lower().partition("/")
        if (
            account
            and paths
            and all(path.startswith(f"{account}/") and f"/{name}/" not in f"{path}/" for path in paths)
        ):
            return True
    return False
