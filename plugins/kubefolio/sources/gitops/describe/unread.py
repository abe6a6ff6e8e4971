"""Find what may deploy applications that weren't read: other tools, other repositories, and unreferenced folders.

Applications may be missing in these cases:

- The repository uses a tool that isn't read, such as helmfile, Terraform or Jsonnet.
- The repository has no Argo CD or Flux objects, but has submodules or Helm values without a chart.
- An entry point leads to another repository, a missing path, a generator that needs a cluster, or an app-of-apps chart
  that wasn't pulled.
- A file is invalid, fails to render or exceeds a limit. Not every field is validated.
- A route leads to a Service that no application has, or most workloads have no entry point.
- An environment that isn't shown may be production too, like `cloud` beside `prod-eu` and `prod-us`.
  `sources.gitops.reader` finds this case.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.dependencies import SIGN_IN_PROXIES
from kubefolio.facts.network import Backend, DeclaredNetwork
from kubefolio.facts.repository import (
    FLUX_ITSELF,
    OTHER_REPOSITORY,
    UNREAD_BASE,
    DeclaredApplication,
    DeclaredApplicationSet,
    Unread,
    UnreadKind,
)
from kubefolio.facts.software import plain
from kubefolio.facts.values import text
from kubefolio.sources.gitops.describe.members import is_workload
from kubefolio.sources.gitops.describe.undeployed import list_read_paths
from kubefolio.sources.gitops.files.checkout import join
from kubefolio.sources.gitops.files.folders import (
    find_own_folder,
    is_retired_path,
    is_trial_path,
    is_within,
    list_parents,
)
from kubefolio.sources.gitops.files.repository import (
    FOREIGN_BASE,
    HIDING_OBJECTS,
    NO_INPUTS,
    NO_PATH,
    NO_RESOURCE,
    NOT_RENDERED,
    Obj,
    Repo,
)
from kubefolio.sources.gitops.files.submodules import list_submodules
from kubefolio.sources.gitops.follow import helmfile
from kubefolio.sources.gitops.follow.applicationset import NEEDS_CLUSTERS
from kubefolio.sources.gitops.follow.delivery import DeliveryNode
from kubefolio.sources.gitops.follow.flux_instances import NO_SYNC_PATH
from kubefolio.sources.gitops.follow.validity import INVALID
from kubefolio.sources.gitops.render.conventions import APPLICATION_CHARTS
from kubefolio.support.go_yaml import decode

GITOPS_SETS = "GitOpsSets"
_DEFINITIONS = re.compile(r"\bcrds?\b|gateway-api")
_FLUX_MANIFESTS = re.compile(r"\bfluxcd/(flux2|flux-manifests|flux-operator-manifests)(\.git)?(/|$)")
_SECRET_FILE = re.compile(r"secret[^/]*\.ya?ml$")
_MAKES_APPLICATIONS = re.compile(r"apps?-of-apps?|argo-?(cd)?-app(s|lications?)?$|app(lication)?-?sets?$")
_UNIT = re.compile(
    r"^(kind: (Application|ApplicationSet|HelmRelease)\b|apiVersion: kustomize\.toolkit\.)", re.MULTILINE
)
_MIN_UNREACHED = 3
_END_OF_LIMIT = re.compile(r"[.,:] ")
"""Where a problem goes on from the limit to its consequence, or to names."""


class _Tool(NamedTuple):
    """A tool that deploys to Kubernetes, with regular expressions that find its files."""

    name: str
    path: str
    content: str = ""
    release: str = ""
    """A pattern for the names of the tool's releases. If Argo CD or Flux has them all, the tool only bootstraps."""


_TOOLS = (
    _Tool("helmfile", helmfile.PATH, helmfile.CONTENT, helmfile.RELEASE),
    _Tool(
        "Terraform",
        r"\.(tf|tofu)$",
        r'^resource "(helm_release|argocd_application|kubernetes_(deployment|stateful_set|daemon_?set))',
        r'^resource "(?:helm_release|argocd_application|kubernetes_(?:deployment|stateful|daemon))\w*" "([\w-]+)"',
    ),
    _Tool("Terragrunt", r"(^|/)terragrunt[^/]*\.hcl$", r'\bkind"?\s*=\s*"Application(Set)?"'),
    _Tool(
        "Ansible",
        r"(^|/)(tasks|playbooks?)/[^/]+\.ya?ml$",
        r"\b(kubernetes\.core|community\.kubernetes)\.helm:",
        r"chart_ref: (?:\S*/)?(\S+)",
    ),
    _Tool("Jsonnet", r"\.jsonnet$", r"apiVersion|k\.libsonnet|kausal|kube|tanka"),
    _Tool("Fleet", r"(^|/)fleet\.ya?ml$", r"^(helm|kustomize|targetCustomizations):"),
    _Tool("Helmsman", r"\.dsf\.(ya?ml|toml)$|(^|/)helmsman[^/]*\.(ya?ml|toml)$"),
    _Tool("Helmwave", r"(^|/)helmwave\.ya?ml(\.tpl)?$"),
    _Tool("Pulumi", r"(^|/)Pulumi\.ya?ml$"),
    _Tool("cdk8s", r"(^|/)cdk8s\.ya?ml$"),
    _Tool("CUE", r"(^|/)(cue\.mod/module|timoni|bundle)\.cue$"),
    _Tool("KCL", r"(^|/)kcl\.mod$"),
    _Tool("Kluctl", r"(^|/)\.kluctl\.ya?ml$"),
    _Tool("Nix", r"(^|/)flake\.nix$", "nixidy|kubenix"),
    _Tool(
        "Jinja",
        r"\.(ya?ml\.j2|j2\.ya?ml)$",
        r"^kind: (Deployment|StatefulSet|HelmRelease|HelmChart|Application)$",
        r"^  name: (\S+)",
    ),
)
_CONTROLLERS = {
    ("helm.cattle.io", "HelmChart"): "K3s HelmChart",
    ("helm.fluxcd.io", "HelmRelease"): "Flux v1",
    ("fleet.cattle.io", "GitRepo"): "Fleet",
    ("kappctrl.k14s.io", "App"): "Carvel",
    ("packaging.carvel.dev", "PackageInstall"): "Carvel",
    ("helm.crossplane.io", "Release"): "Crossplane",
    ("config.projectsveltos.io", "ClusterProfile"): "Sveltos",
    ("core.oam.dev", "Application"): "KubeVela",
    ("templates.weave.works", "GitOpsSet"): GITOPS_SETS,
    ("sets.gitops.pro", "GitOpsSet"): GITOPS_SETS,
    ("serving.knative.dev", "Service"): "Knative",
    ("kubevirt.io", "VirtualMachine"): "KubeVirt",
}


def is_remote(application: DeclaredApplication) -> bool:
    """Return whether an application applies manifests from another repository, other than just CRDs."""
    about = " ".join([application.name, *(source.path for source in application.sources)])
    reasons = [reason for reason in application.unknown if reason.startswith((OTHER_REPOSITORY, UNREAD_BASE))]
    return any(not _DEFINITIONS.search(f"{about} {reason}") for reason in reasons)


def _lacks_only_flux(application: DeclaredApplication) -> bool:
    """Return whether all that wasn't read of an application are the manifests that Flux publishes of itself."""
    lacking = [reason for reason in application.unknown if reason.startswith((UNREAD_BASE, *HIDING_OBJECTS))]
    if OTHER_REPOSITORY in application.unknown:
        lacking += (source.repository for source in application.sources)
    return bool(lacking) and all(map(_FLUX_MANIFESTS.search, lacking))


def _is_lost_root(application: DeclaredApplication) -> bool:
    """Return whether an object that should deploy other applications has a path that isn't in the repository."""
    return application.listed is False and any(reason.startswith(NO_PATH) for reason in application.unknown)


def _may_hide_applications(application: DeclaredApplication) -> bool:
    """Return whether an application has an unrendered chart named like `app-of-apps`, which may create Applications."""
    names = {posixpath.basename(chart.name) for chart in application.charts} - APPLICATION_CHARTS
    return application.role == "app" and not application.is_rendered and any(map(_MAKES_APPLICATIONS.search, names))


def _report(kind: UnreadKind, files: Iterable[str], tool: str = "", releases: int = 0) -> Iterator[Unread]:
    if places := sorted(set(files)):
        yield Unread(kind, tuple(map(text, places)), tool, releases)


def _find_top(repo: Repo) -> str:
    return join("", repo.settings.path or "") or ""


def _is_wanted(file: str, top: str) -> bool:
    return is_within(file, top) and not is_retired_path(f"{posixpath.dirname(file).removeprefix(top)}/")


def find_other_tools(repo: Repo, written: Sequence[Obj], known: Sequence[DeclaredApplication]) -> Iterator[Unread]:
    """Yield the files of deployment tools that kubefolio doesn't read, such as helmfile or Terraform."""
    names = {plain(application.name) for application in known}
    is_wanted = partial(_is_wanted, top=_find_top(repo))
    files = [file for file in repo.tree.files if is_wanted(file)]
    for tool in _TOOLS:
        candidates = filter(re.compile(tool.path).search, files)
        releases = {file: _count_other_releases(repo, file, tool, names) for file in candidates}
        yield from _report("tool", filter(releases.get, releases), tool.name, sum(releases.values()))
    foreign = [obj for obj in written if (obj.group, obj.kind) in _CONTROLLERS and plain(obj.name) not in names]
    for name in sorted(set(_CONTROLLERS.values())):
        declaring = (obj.file for obj in foreign if _CONTROLLERS[obj.group, obj.kind] == name)
        yield from _report("tool", filter(is_wanted, declaring), name)
    if all(application.engine == "none" for application in known) and not any(obj.is_delivery for obj in written):
        yield from _report("values", (file for file in files if _is_stray_values(repo, file)))
        submodules = (problem.file for problem in repo.tree.problems if problem.kind_of_problem == "not-read")
        yield from _report("repository", filter(is_wanted, (*submodules, *list_submodules(repo))))
        yield from _report("unrendered", filter(is_wanted, _list_broken_workloads(repo)))


def has_unread_files(repo: Repo, paths: set[str]) -> bool:
    """Return whether these files and folders have a file that couldn't be read, or that another tool renders."""
    for problem in repo.problems:
        is_gap = problem.kind_of_problem != "encrypted"  # only values are
        is_remote_base = problem.message.startswith(FOREIGN_BASE)  # a build lists its own
        if is_gap and not is_remote_base and not paths.isdisjoint((problem.file, *list_parents(problem.file))):
            return True
    files = [file for path in paths for file in repo.tree.under(path)]
    return any(re.search(tool.path, file) for tool in _TOOLS for file in files)


def _count_other_releases(repo: Repo, file: str, tool: _Tool, known: set[str]) -> int:
    """Return how many unknown releases a tool's file deploys; 1 if their names can't be told."""
    content = decode(repo.tree.read(file))
    if not re.search(tool.content, content, re.MULTILINE):
        return 0
    releases = re.findall(tool.release, content, re.MULTILINE) if tool.release else []
    releases = [name.removesuffix("-bootstrap") for name in releases]
    return sum(plain(name) not in known and not _DEFINITIONS.search(name) for name in releases) if releases else 1


def _is_stray_values(repo: Repo, file: str) -> bool:
    if not file.endswith(("values.yaml", "values.yml")):
        return False
    *folders, root = list_parents(file)
    if root in repo.charts or file in repo.text(repo.kustomization(root) or ""):
        return False
    return not any(folder in repo.charts or repo.kustomization(folder) for folder in folders)


def _list_broken_workloads(repo: Repo) -> Iterator[str]:
    for file, parsed in repo.parsed.items():
        is_broken = any(flaw.kind != "encrypted" for flaw in parsed.flaws)
        if is_broken and re.search(rb"kind: (Deployment|StatefulSet|DaemonSet)", repo.tree.read(file)):
            yield file


def _list_broken_units(repo: Repo, applications: Sequence[DeclaredApplication]) -> list[str]:
    """Return the broken files and templates that seem to declare an Application, Kustomization or HelmRelease."""
    top = _find_top(repo)
    broken = {
        problem.file
        for problem in repo.problems
        if (problem.kind_of_problem == "broken" and not problem.message.startswith(INVALID))
        or problem.message.startswith(NOT_RENDERED)
    }
    wanted = {file for file in broken if _is_wanted(file, top) and not is_trial_path(file)}
    reached = {path for application in applications for path in application.paths}
    wanted.update(file for file in broken if not reached.isdisjoint((file, posixpath.dirname(file))))
    return [file for file in wanted if _UNIT.search(repo.text(file))]


def _is_applied_by_hand(repo: Repo, file: str, applications: Sequence[DeclaredApplication]) -> bool:
    is_wanted = _is_wanted(file, _find_top(repo)) and not is_trial_path(file)
    return is_wanted and all(application.engine == "none" for application in applications)


def _list_unclaimed_bases(repo: Repo, applications: Sequence[DeclaredApplication]) -> Iterator[str]:
    """Yield the kustomizations that are applied by hand, and have a remote base that no application stands for."""
    claimed = {reason.partition(": ")[2] for application in applications for reason in application.unknown}
    for problem in repo.problems:
        what, _, base = problem.message.partition(": ")
        is_unclaimed = what.startswith("a remote base") and base not in claimed and not _DEFINITIONS.search(base)
        if is_unclaimed and _is_applied_by_hand(repo, problem.file, applications):
            yield problem.file


def _list_lacking_resources(repo: Repo, applications: Sequence[DeclaredApplication]) -> Iterator[str]:
    """Yield the deployed kustomizations that name a missing resource. A Secret's file is left out on purpose."""
    reached = {path for application in applications for path in application.paths}
    for problem in repo.problems:
        if problem.message.startswith(NO_RESOURCE) and not _SECRET_FILE.search(problem.message):
            is_reached = not reached.isdisjoint((problem.file, posixpath.dirname(problem.file) or "."))
            if is_reached or _is_applied_by_hand(repo, problem.file, applications):
                yield problem.file


def find_dead_ends(
    repo: Repo, applications: Sequence[DeclaredApplication], sets: Sequence[DeclaredApplicationSet]
) -> Iterator[Unread]:
    """Yield where following Argo CD and Flux had to stop, such as at another repository or a live generator."""
    yield from _find_unread_sources(repo, applications)

    # Git alone doesn't tell which Applications these ApplicationSets generate.
    undecided = {
        appset: appset.children for appset in sets if appset.deployed is True and isinstance(appset.children, Missing)
    }
    need_clusters = [appset for appset, why in undecided.items() if why.missing.startswith(NEEDS_CLUSTERS)]
    yield from _report("clusters", (appset.file for appset in need_clusters))
    limits = list(_find_limits(repo, applications, sets))
    yield from limits

    # A generator is only blamed if neither the unknown clusters nor a limit on reading explain the gap.
    at_limit = {file for limit in limits for file in limit.places}
    generators = [appset.file for appset in undecided if appset not in need_clusters and appset.file not in at_limit]
    resource_sets = (problem.file for problem in repo.problems if problem.message.startswith(NO_INPUTS))
    generators += [file for file in resource_sets if not is_retired_path(file)]
    yield from _report("generator", generators)


def _find_unread_sources(repo: Repo, applications: Sequence[DeclaredApplication]) -> Iterator[Unread]:
    """Yield the files that may deploy more applications, from another repository or from what wasn't rendered."""
    remote = list(_list_unclaimed_bases(repo, applications))
    of_flux: list[str] = []
    unrendered = list(_list_lacking_resources(repo, applications))
    for application in applications:
        only_deploys_others = application.listed is False and application.role != "app"
        may_lack_children = only_deploys_others and any(why.startswith(HIDING_OBJECTS) for why in application.unknown)
        if is_remote(application) and (only_deploys_others or OTHER_REPOSITORY in application.unknown):
            files = of_flux if _lacks_only_flux(application) else remote
            files.append(application.file)
        elif may_lack_children or _is_lost_root(application) or _may_hide_applications(application):
            unrendered.append(application.file)
    yield from _report("repository", remote)
    yield from _report("repository", of_flux, FLUX_ITSELF)
    unrendered += (problem.file for problem in repo.problems if problem.message == NO_SYNC_PATH)
    unrendered += _list_broken_units(repo, applications)
    yield from _report("unrendered", unrendered)


def _find_limits(
    repo: Repo, applications: Sequence[DeclaredApplication], sets: Sequence[DeclaredApplicationSet]
) -> Iterator[Unread]:
    """Yield each limit at which reading stopped, with the files. An application that's listed anyway doesn't count."""
    listed = {path for application in applications if application.listed is True for path in application.paths}
    listed -= {application_set.file for application_set in sets}
    top = _find_top(repo)
    files = defaultdict[str, list[str]](list)
    for problem in sorted(repo.problems):
        is_in_application = not listed.isdisjoint((problem.file, posixpath.dirname(problem.file)))
        if problem.kind_of_problem == "limit" and _is_wanted(problem.file, top) and not is_in_application:
            files[_END_OF_LIMIT.split(problem.message)[0]].append(problem.file)
    for limit in files:
        yield from _report("limit", files[limit], limit)


def find_invalid(repo: Repo) -> Iterator[Unread]:
    """Yield the files of objects that the API server would refuse: an older version of them may still run."""
    files = (problem.file for problem in repo.problems if problem.message.startswith(INVALID))
    yield from _report("invalid", (file for file in files if _is_wanted(file, "") and not is_trial_path(file)))


def find_stray_routes(applications: Sequence[DeclaredApplication]) -> Iterator[Unread]:
    """Yield the files of routes that lead to no application that was found, so that one is probably missing."""
    served = {backend for application in applications for backend in application.backends}
    for application in applications:
        services = (application.network or DeclaredNetwork()).services
        served.update(Backend(service.namespace, service.name) for service in services if not service.selector)
    files = []
    for declarer in applications:
        for route in declarer.routes:
            unserved = [backend for backend in route.backends if backend not in served and _may_be_workload(backend)]
            if any(not (declarer.is_application and declarer.may_serve(route, each.namespace)) for each in unserved):
                files.append(declarer.file)
    yield from _report("route", files)


def _may_be_workload(backend: Backend) -> bool:
    """Return whether a backend is neither one of Traefik's own, like `api@internal`, nor a sign-in proxy."""
    return "@" not in backend.service and not backend.service.startswith(tuple(SIGN_IN_PROXIES))


def find_unreached(
    repo: Repo, written: Sequence[Obj], nodes: Sequence[DeliveryNode], applied: Collection[str] = ()
) -> Iterator[Unread]:
    """Yield the application folders that nothing deploys, if they're the majority: then a root was probably missed."""
    reached = {node.obj.file for node in nodes} | list_read_paths(nodes) | set(applied)
    reached.update([posixpath.join(path, "Chart.yaml") for path in reached & repo.charts])
    files = {obj.file for obj in written if is_workload(obj) or obj.kind in ("HelmRelease", "Application")}
    files.update(posixpath.join(folder, "Chart.yaml") for folder in repo.charts)
    files.difference_update(*(node.build.ignored for node in nodes))
    unreached = {file for file in files - reached if not (is_retired_path(file) or is_trial_path(file))}
    if len(unreached) >= _MIN_UNREACHED and len(unreached) > len(files & reached):
        yield from _report("unreached", (find_own_folder(posixpath.dirname(file)) or file for file in unreached))
