"""Read what a GitOps repository declares, without a cluster, and without running anything in it."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from itertools import chain
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, NamedTuple

import msgspec

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.dependencies import Connection
from kubefolio.facts.grouping.corrections import Split
from kubefolio.facts.kind_names import list_full_names, split_entry
from kubefolio.facts.named_kinds import NamedKind
from kubefolio.facts.problems import describe_failure
from kubefolio.facts.repository import (
    OTHER_REPOSITORY,
    ApplicationVersions,
    CommitHistory,
    DeclaredApplication,
    DeclaredApplicationSet,
    DeclaredDocument,
    DocumentProblem,
    IgnoredApplication,
    Repository,
    Unread,
    WaveStep,
    list_controllers,
)
from kubefolio.facts.stages import PRODUCTION, production, promotion, stage
from kubefolio.facts.urls import strip_credentials
from kubefolio.facts.values import text
from kubefolio.sources.gitops.describe.by_hand import assign_environments, list_applied_paths
from kubefolio.sources.gitops.describe.connections import connect_applications, forget_mentions
from kubefolio.sources.gitops.describe.declaration import application_set, declared
from kubefolio.sources.gitops.describe.ignored import name_ignored
from kubefolio.sources.gitops.describe.inventory import list_applications
from kubefolio.sources.gitops.describe.readmes import add_readmes
from kubefolio.sources.gitops.describe.standalone import read_applied_by_hand, read_standalone
from kubefolio.sources.gitops.describe.undeployed import find_undeployed, list_read_paths
from kubefolio.sources.gitops.describe.unread import (
    GITOPS_SETS,
    find_dead_ends,
    find_invalid,
    find_other_tools,
    find_stray_routes,
    find_unreached,
)
from kubefolio.sources.gitops.describe.waves import rolling_sync, steps
from kubefolio.sources.gitops.files import checkout
from kubefolio.sources.gitops.files.checkout import OwnRepository
from kubefolio.sources.gitops.files.git import NOT_THERE, cache_name
from kubefolio.sources.gitops.files.history import read_history
from kubefolio.sources.gitops.files.log_cache import LogCache
from kubefolio.sources.gitops.files.remote_charts import RemoteCharts
from kubefolio.sources.gitops.files.repository import NO_JSONNET, NO_PATH, BlobCache, Obj, Repo
from kubefolio.sources.gitops.files.revisions import PastRevisions, Revisions
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.follow import environments, flux
from kubefolio.sources.gitops.follow.delivery import DeliveryNode, DeliveryTree, without_archives
from kubefolio.sources.gitops.follow.environments import Start
from kubefolio.sources.gitops.follow.roots import Roots, find_retired, named_paths
from kubefolio.support.errors import GitopsError
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore

if TYPE_CHECKING:
    from kubefolio.sources.gitops.describe.named_kinds import CustomCounts

__all__ = ["GitopsFacts", "open_past", "read"]

MAX_PASSES = 5
"""How often to read the repository at most, since a chart that Helm renders may deploy further charts."""


class GitopsFacts(msgspec.Struct, frozen=True, kw_only=True):
    """Everything that's read from a repository. All tuples are sorted."""

    repository: Repository
    declared: tuple[DeclaredApplication, ...]
    """Applications that are deployed."""
    sets: tuple[DeclaredApplicationSet, ...]
    """All ApplicationSets, deployed or not."""
    retired: tuple[DeclaredApplication, ...] = ()
    """Applications in the repository that nothing deploys."""
    documents: tuple[DeclaredDocument, ...] = ()
    problems: tuple[DocumentProblem, ...] = ()
    versions: tuple[ApplicationVersions, ...] = ()
    """Each application's version in each environment; empty if there's only one environment."""
    order: tuple[WaveStep, ...] = ()
    """The sync waves or `dependsOn` steps in which each parent deploys its applications, if there are several."""
    history: CommitHistory | None = None
    """The commit history; None for a plain folder, or if Git's log can't be read, which `problems` then says."""
    named_kinds: tuple[NamedKind, ...] = ()
    """Their origins lack the path and the time."""


def read(
    settings: GitopsSettings,
    cache_dir: Path | None,
    report: ReportProblems = ignore,
    splits: tuple[Split, ...] = (),
    named: Sequence[str] = (),
    report_of_named: ReportProblems = ignore,
) -> GitopsFacts:
    """Read a repository, or raise GitopsError.

    `cache_dir` keeps fetched objects, parsed files, charts and what the log said between runs.
    `report` gets what Helm says when it fails.
    `named` is the option `kinds`, and `report_of_named` gets a line for each entry that Git lacks.
    """
    with ExitStack() as stack:
        opened = stack.enter_context(checkout.opened(settings, cache_dir))
        revisions = stack.enter_context(Revisions(opened, settings))
        cache = BlobCache(cache_dir, cache_name(settings.url))
        charts = None
        if settings.pull_charts:
            folder = cache_dir or Path(stack.enter_context(TemporaryDirectory(prefix="kubefolio-")))
            charts = RemoteCharts(
                folder / "charts",
                settings.chart_timeout_s,
                report,
                pull_s=settings.timeout_s,
                render_s=settings.max_render_s,
            )
        for _ in range(MAX_PASSES):
            repo = Repo(opened.tree, cache, settings, revisions, charts)
            repo.splits = splits
            repo.named_groups = frozenset(split_entry(name)[1] for name in list_full_names(named))
            files = list(repo.list_paths())
            facts = _read_deployed(repo, files, opened)
            if not (charts and charts.render_missing(repo.helm_requests)):
                break
        for path in settings.applied_by_hand or ():
            if not _find_paths(repo, [path]):
                mistake = f"gitops: the repository has no folder {path}. Correct sources.gitops.applied_by_hand"
                report([Problem(Severity.ADVICE, mistake)])
        if repo.work.has_run_out:
            problem = f"rendering takes more than {settings.max_work} units of work, so some applications are left out"
            report(
                [describe_failure("gitops", "chart", f"{problem}. Raise sources.gitops.max_work (for try: --max-work)")]
            )
        if named:
            facts = _add_named_kinds(facts, named, list(chain.from_iterable(map(repo.objects, files))), report_of_named)
        documents = tuple(
            DeclaredDocument(
                Untrusted(obj.file),
                obj.line,
                text(obj.kind),
                text(obj.namespace),
                text(obj.name),
                text(obj.body.get("apiVersion")),
            )
            for file in files
            for obj in repo.objects(file)
        )
        repo.cache.save()
        history = None
        versions = facts.versions
        if opened.store and (commit := opened.repository.commit):
            logs = LogCache(cache_dir, settings.ref)
            try:
                history = read_history(opened.store, commit, facts.declared, logs)
                versions = environments.dated(versions, repo, opened.store, commit, logs)
            except GitopsError as error:
                repo.problem("", 0, "not-read", f"the commit log can't be read: {error.reason}")
        return msgspec.structs.replace(
            facts,
            repository=msgspec.structs.replace(facts.repository, files=len(files), documents=len(documents)),
            documents=tuple(sorted(documents)),
            versions=versions,
            history=history,
            problems=tuple(sorted(repo.problems)),
        )


def _add_named_kinds(
    facts: GitopsFacts, named: Sequence[str], written: list[Obj], report: ReportProblems
) -> GitopsFacts:
    from kubefolio.sources.gitops.describe import named_kinds  # noqa: PLC0415  # few sites need it

    deployed = named_kinds.DeployedObjects(facts.repository, facts.declared, facts.sets)
    return msgspec.structs.replace(
        facts,
        named_kinds=named_kinds.read_named_kinds(named, deployed, written, report),
        declared=named_kinds.forget_manifests(facts.declared),
        retired=named_kinds.forget_manifests(facts.retired),
    )


class _CustomGroups:
    """Contains every API group that may have CRDs."""

    def __contains__(self, group: object) -> bool:
        return "." in str(group)


def count_custom(settings: GitopsSettings, cache_dir: Path | None) -> CustomCounts:
    """Return the custom resources of every kind that a repository deploys, after `read` has rendered its charts.

    It doesn't save the cache of parsed files, which must stay without the objects of named kinds.
    """
    from kubefolio.sources.gitops.describe import named_kinds  # noqa: PLC0415  # few sites need it

    with checkout.opened(settings, cache_dir) as opened, Revisions(opened, settings) as revisions:
        charts = None
        if settings.pull_charts and cache_dir:
            charts = RemoteCharts(cache_dir / "charts", settings.chart_timeout_s, lambda _: None)
        repo = Repo(opened.tree, BlobCache(cache_dir, cache_name(settings.url)), settings, revisions, charts)
        repo.named_groups = _CustomGroups()
        files = list(repo.list_paths())
        facts = _read_deployed(repo, files, opened)
        written = list(chain.from_iterable(map(repo.objects, files)))
        return named_kinds.count_manifests(
            named_kinds.DeployedObjects(facts.repository, facts.declared, facts.sets), written
        )


@contextmanager
def open_past(settings: GitopsSettings, cache_dir: Path, head: str) -> Iterator[Callable[[str], GitopsFacts]]:
    """Yield a function that returns what a past commit deployed, after `read` has fetched the repository.

    It pulls no charts, and leaves the cache of parsed files to today's commit.
    """
    store = checkout.locate_store(settings, cache_dir)
    own_urls = checkout.origin(store) or (settings.url,)
    settings = msgspec.structs.replace(settings, environments=())
    cache = BlobCache(cache_dir, cache_name(settings.url))
    with ExitStack() as stack:
        latest = checkout.open_commit(settings, store, head, own_urls, stack)
        revisions = stack.enter_context(PastRevisions(latest, settings))

        def read_commit(commit: str) -> GitopsFacts:
            cache.forget_unused()
            with ExitStack() as files:
                opened = checkout.open_commit(settings, store, commit, own_urls, files)
                revisions.go_back(opened)
                repo = Repo(opened.tree, cache, settings, revisions)
                facts = _read_deployed(repo, list(repo.list_paths()), opened)
                return msgspec.structs.replace(facts, problems=tuple(sorted(repo.problems)))

        yield read_commit


def _read_deployed(repo: Repo, files: list[str], opened: checkout.Checkout) -> GitopsFacts:
    written = list(chain.from_iterable(map(repo.objects, files)))
    written = flux.expanded(written, written, repo)
    own = OwnRepository(opened.tree, opened.own_urls, named_paths(without_archives(written, repo.settings.path)))
    return deployed(repo, own, written, opened.repository)


class Walk(NamedTuple):
    """The rendered Argo CD and Flux objects of one environment, with the applications and ApplicationSets in them."""

    nodes: list[DeliveryNode]
    applications: tuple[DeclaredApplication, ...]
    sets: tuple[DeclaredApplicationSet, ...]
    shared: tuple[DeclaredApplication, ...] = ()
    """The environment's applications that come from root objects which all environments share."""


def deployed(repo: Repo, own: OwnRepository, written: list[Obj], repository: Repository) -> GitopsFacts:
    """Return what a repository deploys, by following its root Argo CD and Flux objects in each environment."""
    settings = repo.settings
    delivery = DeliveryTree(repo, own)
    roots = Roots(repo, delivery, written)
    delivery.learn(written, roots.patch_files)
    starts = roots.entry(settings.path) if settings.path is not None else roots.find()
    if starts is None:
        raise GitopsError(f"the repository has no folder {settings.path}. Correct 'path'", NOT_THERE)
    walks, nodes = _follow_roots(delivery, starts)
    by_hand = _find_paths(repo, settings.applied_by_hand or ())
    if further := by_hand and roots.find_applied(by_hand, nodes):
        starts = [*starts, *further]
        walks, nodes = _follow_roots(delivery, starts)
    for node in nodes:
        repo.helm_requests.update(node.build.helm_requests)
    applied: set[str] = set()
    lacks_roots = _may_be_applied_by_hand(repo, nodes)
    if lacks_roots:
        standalone = read_standalone(delivery, written, checkout.join("", settings.path or "") or "")
        walks = _add_standalone(walks, standalone)
        applied = list_applied_paths(standalone)
    for path in by_hand:
        known = {name: walk.applications for name, walk in walks.items()}
        stated = read_applied_by_hand(delivery, written, path, applied | list_read_paths(nodes))
        for name, added in assign_environments(stated, path, known):
            walks[name] = walks[name]._replace(applications=(*known[name], *added))
        applied |= list_applied_paths(stated)
    unreached: list[Unread] = []
    if not lacks_roots and settings.path is None:  # with `path`, the other folders are left out on purpose
        unreached += find_unreached(repo, written, nodes, applied)

    choice = _choose_environment(walks, settings)
    applications = add_readmes(_connect(choice), repo.tree)
    deployed_sets = tuple(dict.fromkeys(chain.from_iterable(walk.sets for walk in choice.walks)))
    retired = [delivery.node(obj) for obj in find_retired(roots.written, nodes)]

    # Collect the reasons why the list of applications may be incomplete.
    _forget_found_paths(repo, nodes)
    dead_ends = list(find_dead_ends(repo, applications, deployed_sets))
    dead_ends += find_other_tools(repo, written, applications)
    if _has_unread_generators(dead_ends, nodes):
        unreached = []  # they may well deploy those folders
    dead_ends += find_invalid(repo)
    if not (unreached or dead_ends):  # else those explain why a route leads to no application
        dead_ends += find_stray_routes(applications)
    not_shown = [Unread("environment", tuple(map(text, choice.left_out)))] if choice.left_out else []
    return GitopsFacts(
        repository=msgspec.structs.replace(
            repository,
            environments=tuple(map(Untrusted, choice.compared)),
            environment=Untrusted(choice.environment),
            shown_environments=tuple(map(Untrusted, choice.names)),
            remote=strip_credentials(own.url),
            unread=(*unreached, *not_shown, *dead_ends),
            pulls_charts=settings.pull_charts,
            controllers=list_controllers(applications),
            undeployed=find_undeployed(roots, written, nodes, applied),
            ignored=_find_ignored(delivery, starts, walks) if any(node.build.ignored for node in nodes) else (),
        ),
        declared=applications,
        order=_list_steps(applications, choice.walks),
        retired=ordered(
            forget_mentions(declared(node, delivery)) for node in retired if node.obj.kind != "ApplicationSet"
        ),
        sets=deployed_sets + sets(retired, deployed=False),
        versions=environments.choose(choice.versions, choice.compared),
    )


def _follow_roots(delivery: DeliveryTree, starts: list[Start]) -> tuple[dict[str, Walk], list[DeliveryNode]]:
    """Return what each environment deploys, and the rendered Argo CD and Flux objects of all of them."""
    walks = follow_environments(delivery, environments.labelled(starts))
    walks = walks or {"": follow(delivery, [start.obj for start in starts])}
    return walks, list(chain.from_iterable(walk.nodes for walk in walks.values()))


def _find_ignored(
    delivery: DeliveryTree, starts: list[Start], walks: dict[str, Walk]
) -> tuple[IgnoredApplication, ...]:
    """Return the applications that the roots would also lead to, if Argo CD and Flux ignored nothing."""
    problems = set(delivery.repo.problems)
    possible, _ = _follow_roots(delivery.with_ignored(), starts)
    delivery.repo.problems.intersection_update(problems)  # what isn't deployed has none
    return name_ignored(
        chain.from_iterable(walk.applications for walk in possible.values()),
        chain.from_iterable(walk.applications for walk in walks.values()),
    )


def _find_paths(repo: Repo, paths: Iterable[str]) -> list[str]:
    """Return those of the owner's paths that exist, each once, without `./` or a slash at the end."""
    resolved = {checkout.join("", path) for path in paths}
    return sorted(
        path for path in resolved if path is not None and (path in repo.tree.files or path in repo.tree.folders)
    )


def _has_unread_generators(dead_ends: list[Unread], nodes: list[DeliveryNode]) -> bool:
    """Return whether generators or Jsonnet may create Argo CD or Flux objects that weren't read."""
    has_generators = any(part.kind in ("generator", "clusters") or part.tool == GITOPS_SETS for part in dead_ends)
    return has_generators or any(NO_JSONNET in node.build.unknown for node in nodes)


def _forget_found_paths(repo: Repo, nodes: list[DeliveryNode]) -> None:
    """Drop the "path not found" problems of Kustomizations whose path was found once their variables were known."""
    found = {node.obj.place for node in nodes if node.obj.kind == "Kustomization"}
    found -= {node.obj.place for node in nodes if NO_PATH in node.build.unknown}
    missing = [problem for problem in repo.problems if problem.message.startswith(NO_PATH)]
    repo.problems -= {problem for problem in missing if (problem.file, problem.line) in found}


def _may_be_applied_by_hand(repo: Repo, nodes: list[DeliveryNode]) -> bool:
    """Return whether the repository may be applied by hand, since Argo CD and Flux apply none of its folders."""
    for node in nodes:
        reads_folder = "." in node.build.paths or not node.build.paths.isdisjoint(repo.tree.folders)
        if reads_folder or node.missing or node.obj.kind == "Kustomization":
            return False
        if node.build.unknown and not node.build.charts and OTHER_REPOSITORY not in node.build.unknown:
            return False
    return True


def _add_standalone(walks: dict[str, Walk], standalone: dict[str, list[DeclaredApplication]]) -> dict[str, Walk]:
    """Return each environment's `Walk` with the hand-applied applications added; those under "" are the fallback."""
    joined = {}
    for name in sorted({*walks, *standalone} - {""}, key=promotion) or [""]:
        walk = walks.get(name) or walks.get("") or Walk([], (), ())
        delivered = {application.name for application in walk.applications}
        by_hand = standalone.get(name) or standalone.get("", [])
        added = [application for application in by_hand if application.name not in delivered]
        joined[name] = walk._replace(applications=(*walk.applications, *added))
    return joined


class _Choice(NamedTuple):
    """The environment that the site shows, and the environments whose versions are compared."""

    environment: str
    clusters: list[list[DeclaredApplication]]
    """The applications that are shown, for each cluster."""
    names: list[str]
    """The names of the clusters that are shown; empty if there's only one."""
    compared: tuple[str, ...]
    versions: tuple[ApplicationVersions, ...]
    walks: list[Walk]
    left_out: list[str]
    """The clusters that aren't shown although they may be production, since their names tell no stage, like `home`."""


def _connect(choice: _Choice) -> tuple[DeclaredApplication, ...]:
    """Return the applications with their dependencies, resolved within each cluster, and with equal copies merged."""
    numbered: list[DeclaredApplication] = []
    for number, cluster in enumerate(choice.clusters):
        numbered += (msgspec.structs.replace(each, environments=(number,)) for each in ordered(cluster))
    connected = connect_applications(numbered)
    copies = defaultdict[tuple[object, ...], list[DeclaredApplication]](list)
    for application in connected:
        copies[_identify(application)].append(application)
    shared = {_identify(application) for walk in choice.walks for application in walk.shared}
    listed = []
    for key in sorted(copies):
        for alike in environments.group_alike(copies[key], is_shared=key in shared):
            is_shared = key in shared and len(alike) == len(choice.names)
            listed.append(msgspec.structs.replace(_merge_connections(alike), is_shared=is_shared))
    return tuple(listed)


def _merge_connections(copies: list[DeclaredApplication]) -> DeclaredApplication:
    """Return one application with the dependencies of all its copies in several clusters."""
    connections = set[Connection]()
    for copy in copies:
        if not isinstance(copy.connections, Missing):
            connections.update(copy.connections)
    return msgspec.structs.replace(
        copies[0],
        connections=tuple(sorted(connections)),
        backends=tuple(sorted(set(chain.from_iterable(copy.backends for copy in copies)))),
        object_names=tuple(sorted(set(chain.from_iterable(copy.object_names for copy in copies)))),
        details=tuple(chain.from_iterable(copy.details for copy in copies)),
        environments=tuple(chain.from_iterable(copy.environments for copy in copies)),
    )


def _choose_environment(walks: dict[str, Walk], settings: GitopsSettings) -> _Choice:
    """Choose the environments to show: that of the `environment` option, else those most likely to be production."""
    if "" in walks:  # the root objects name no environments, so this is the only walk
        return _choose_stage(walks[""], settings)
    chosen = settings.environment or production(walks)
    by_environment = {name: list(walk.applications) for name, walk in walks.items()}
    versions = environments.versions(by_environment, str)
    in_production = [name for name in walks if stage(name) == PRODUCTION]
    without_stage = [name for name in walks if stage(name) is None]  # like `home`, which may be production too
    by_default = in_production or without_stage or list(walks)
    # One name may mean several clusters, as `prod` does `prod-east` and `prod-west`.
    shown = environments.list_meant(chosen, walks) or by_default

    applications = by_environment.get(chosen) or environments.common({name: by_environment[name] for name in shown})
    left_out = []
    if not applications:  # fall back to all environments, so that the site isn't empty
        applications = environments.common(by_environment)
    elif not chosen:  # the site then names the clusters that may be production but aren't shown
        left_out = [name for name in without_stage if name not in shown and by_environment[name]]
    compared = _list_compared(by_environment, chosen, settings)
    clusters = _divide_by_cluster(applications, {name: walks[name] for name in shown})
    cluster_names = shown if len(clusters) > 1 else []
    return _Choice(chosen, clusters, cluster_names, compared, versions, [walks[name] for name in shown], left_out)


def _choose_stage(walk: Walk, settings: GitopsSettings) -> _Choice:
    """Choose among stages that share their roots, like `shop-dev` and `shop-prod`. By default, all are shown."""
    chosen = settings.environment or ""
    by_stage = environments.group_by_stage(walk.applications)
    versions = environments.versions(by_stage, environments.without_stage)
    of_other_stages = set(chain.from_iterable(by_stage[name] for name in by_stage if chosen and name != chosen))
    applications = [application for application in walk.applications if application not in of_other_stages]
    compared = _list_compared(by_stage, chosen, settings)
    return _Choice(chosen, [applications], names=[], compared=compared, versions=versions, walks=[walk], left_out=[])


def _list_compared(existing: Collection[str], chosen: str, settings: GitopsSettings) -> tuple[str, ...]:
    """Return the environments whose versions are compared; raise GitopsError if an option names an unknown one."""
    for name in (*settings.environments, chosen):
        if name and not environments.list_meant(name, existing):
            known = f"It has {', '.join(existing)}" if existing else "It has only one"
            raise GitopsError(f"unknown environment {name!r}. {known}", NOT_THERE)
    asked_for = tuple(chain.from_iterable(environments.list_meant(name, existing) for name in settings.environments))
    return asked_for or tuple(existing)


def _divide_by_cluster(merged: list[DeclaredApplication], shown: dict[str, Walk]) -> list[list[DeclaredApplication]]:
    """Return each shown cluster's applications: its own if all clusters are of one stage, else its part of `merged`."""
    if len(shown) == 1 or not any(walk.applications for walk in shown.values()):
        return [merged]
    if len(set(map(stage, shown))) == 1:
        return [list(walk.applications) for walk in shown.values()]
    return [environments.select(merged, walk.applications) for walk in shown.values()]


def _list_steps(applications: Iterable[DeclaredApplication], walks: Iterable[Walk]) -> tuple[WaveStep, ...]:
    rolling = {}
    for node in chain.from_iterable(walk.nodes for walk in walks):
        if node.obj.kind == "ApplicationSet":
            rolling[f"ApplicationSet/{node.obj.name}"] = rolling_sync(node.children, node.obj.spec)
    return steps([application for application in applications if application.role != "manifests"], rolling)


def follow_environments(delivery: DeliveryTree, starts: list[Start]) -> dict[str, Walk]:
    """Return what each environment deploys, by name; empty if the repository seems to describe just one cluster.

    That's so with fewer than two environments. Unless the `environment` option picks one, it's also so if no two
    environments define the same Argo CD or Flux object.
    """
    names = sorted({start.environment for start in starts} - {""}, key=promotion)
    if len(names) < 2:  # noqa: PLR2004 - one environment is no choice
        return {}
    walks = {name: follow(delivery, [s.obj for s in starts if s.environment in ("", name)]) for name in names}
    chosen = delivery.repo.settings.environment or ""
    if chosen in walks and not environments.group_by_stage([*chain(*(walk.applications for walk in walks.values()))]):
        return walks
    of_all = follow(delivery, [s.obj for s in starts if not s.environment])
    walks = {name: walk._replace(shared=of_all.applications) for name, walk in walks.items()}
    shared = {node.obj.identity for node in of_all.nodes}
    seen = Counter(
        identity for walk in walks.values() for identity in {node.obj.identity for node in walk.nodes} - shared
    )
    return walks if max(seen.values(), default=0) > 1 else {}


def follow(delivery: DeliveryTree, starts: list[Obj]) -> Walk:
    delivery.forget()
    nodes = delivery.walk(starts)
    return Walk(nodes, list_applications(nodes, delivery), sets(nodes))


def ordered(applications: Iterable[DeclaredApplication]) -> tuple[DeclaredApplication, ...]:
    unique = {_identify(application): application for application in reversed(tuple(applications))}
    return tuple(unique[key] for key in sorted(unique))


def _identify(application: DeclaredApplication) -> tuple[object, ...]:
    return application.namespace, application.name, application.kind, application.own_namespace, application.sources


def sets(nodes: list[DeliveryNode], *, deployed: bool = True) -> tuple[DeclaredApplicationSet, ...]:
    application_sets = [application_set(node, deployed=deployed) for node in nodes if node.obj.kind == "ApplicationSet"]
    return tuple(sorted(application_sets, key=lambda item: (item.namespace, item.name, item.file, item.line)))
