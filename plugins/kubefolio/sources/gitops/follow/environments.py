"""The environments in a repository, and each application's version in them."""

import posixpath
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Container, Iterable, Mapping, Sequence
from datetime import UTC, datetime
from itertools import chain, pairwise
from pathlib import Path
from typing import NamedTuple

import msgspec

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.rendered import OBJECT_FIELDS, Rendered
from kubefolio.facts.repository import ApplicationVersions, Chart, DeclaredApplication, EnvironmentVersion
from kubefolio.facts.stages import HOMES, production, promotion, stage
from kubefolio.facts.values import Body, dotted, mapping, string, strings
from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.checkout import join
from kubefolio.sources.gitops.files.log_cache import NO_CACHE, LogCache, LogStart
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, Repo
from kubefolio.sources.gitops.follow.argocd import set_values, sources_of
from kubefolio.sources.gitops.render.images import split_image

SHARED = frozenset({"all", "base", "common", "core", "global", "shared"})
TEMPORARY = re.compile(r"(^|[-_.])(ephemeral|preview|pr)($|[-_.])")
VALUES_FILE = re.compile(
    r"(?:values[-_.](?P<after>[^/]+)|(?P<before>[^/]+)[-_.]values"
    r"|(?:values|clusters|environments|envs?)/(?P<inner>[^/]+)(?:/values)?)\.ya?ml"
)
_NO_ENVIRONMENT = re.compile(r"secret|sops|enc\b|example|sample|schema|default|override|template|seed|bootstrap|^ci$")
PARAMETER = re.compile(r"\.Values\.(\w+(?:\.\w+)*)")
_MAY_DIFFER = frozenset({"file", "line", "paths", "parent", "object_names", "environments", "connections", "backends"})
"""The fields in which an application's copies in several clusters may differ, and still be listed as one."""


class Start(NamedTuple):
    obj: Obj
    place: str
    """The file or folder that somebody applied by hand to create this root object."""
    environment: str = ""
    """The environment that this root object belongs to; empty if it belongs to all."""


def labelled(starts: Sequence[Start]) -> list[Start]:
    """Return the root objects with their environments set from their paths: `prod` for `clusters/prod/apps.yaml`."""
    environment_of = label_places([start.place for start in starts], _find_homes(starts))
    named = [start._replace(environment=start.environment or environment_of[start.place]) for start in starts]
    by_environment = defaultdict(list)
    for start in named:
        by_environment[start.environment].append(start)
    clusters = {name: _find_clusters(own) for name, own in by_environment.items() if name}
    return [each for start in named for each in _assign(start, clusters.get(start.environment, []))]


def _find_clusters(starts: Sequence[Start]) -> list[tuple[str, str]]:
    """Return (parent, name) of the folders that are clusters within an environment, like `prod/east`, `prod/west`.

    Folders count as clusters if they define the same root object with different specs.
    """
    versions: dict[tuple[str, tuple[str, ...]], dict[str, Body]] = defaultdict(dict)
    for start in starts:
        for parent, name in segments(start.place):
            is_inside = start.environment in parent.split("/")
            if is_inside and name not in (*SHARED, "flux-system") and not _NO_ENVIRONMENT.search(name):
                versions[parent, start.obj.identity][name] = start.obj.spec
    clusters = set()
    for (parent, _), by_name in versions.items():
        first, *others = by_name.values()
        if any(other != first for other in others):
            clusters |= {(parent, name) for name in by_name}
    return sorted(clusters)


def _assign(start: Start, clusters: Sequence[tuple[str, str]]) -> list[Start]:
    """Set a root object's environment to its cluster, like `prod-east`; one outside their folders is copied to each."""
    if not clusters:
        return [start]
    own = [name for parent, name in segments(start.place) if (parent, name) in clusters]
    if own:
        return [start._replace(environment="-".join((start.environment, *own)))]
    return [start._replace(environment=f"{start.environment}-{name}") for _, name in clusters]


def list_meant(name: str, known: Collection[str]) -> list[str]:
    """Return the environments that a name stands for: itself, or its clusters, as `prod` does for `prod-east`."""
    return [name] if name in known else [other for other in known if other.startswith(f"{name}-")]


def _find_homes(starts: Sequence[Start]) -> set[str]:
    """Return folders like `clusters` whose entries are environments, since each defines one root object differently."""
    roots: dict[str, dict[str, dict[tuple[str, ...], Body]]] = defaultdict(lambda: defaultdict(dict))
    for start in starts:
        for parent, name in segments(start.place):
            if name not in SHARED:
                roots[parent][name][start.obj.identity] = start.obj.spec
    homes = set()
    for parent, by_name in roots.items():
        first, *others = by_name.values()
        for identity, spec in first.items():
            if others and all(other.get(identity, spec) != spec for other in others):
                homes.add(parent)
    return homes


def label_places(places: Sequence[str], homes: Container[str] = ()) -> dict[str, str]:
    """Return each path's environment, like `dev` for `overlays/dev` beside `overlays/prod`; empty if it's for all.

    The entries of the folders in `homes` are environments, whatever their names.
    """
    siblings: dict[str, set[str]] = defaultdict(set)
    for place in places:
        for parent, name in segments(place):
            siblings[parent].add(name)
    environments = {}
    for parent, entries in siblings.items():
        names = entries - SHARED
        is_home = parent in homes or posixpath.basename(parent) in HOMES
        if len(names) > 1 and (is_home or all(stage(name) is not None for name in names)):
            environments[parent] = names

    def find_environment(place: str) -> str:
        return next((name for parent, name in segments(place) if name in environments.get(parent, ())), "")

    return {place: find_environment(place) for place in places}


def segments(path: str) -> list[tuple[str, str]]:
    """Return parent folder and name for each part of a path, without the file extension."""
    parts = re.sub(r"\.(ya?ml|json)$", "", path).split("/")
    return [("/".join(parts[:depth]), part) for depth, part in enumerate(parts)]


def of_chart(repo: Repo, folder: str, render: Callable[[str, list[Body]], RenderedFolder]) -> dict[str, list[Body]]:
    """Return the layers of Helm values by environment for a hand-installed chart: `values-prod.yaml` for `prod`."""
    choices = parameters(repo, folder, render)
    files = list_values_files(repo, folder, set[str]().union(*choices.values()))
    names_environments = len(files) > 1 or production(files)
    is_needed = names_environments or (files and not _try_values(repo, folder, [], render).objects)
    values = {name: [body] for name, body in files.items()} if is_needed else {}
    for key, names in choices.items():
        for name in names:
            values.setdefault(name, []).append(set_values([{"name": key, "value": name}]))
    return values


def _try_values(
    repo: Repo, folder: str, values: list[Body], render: Callable[[str, list[Body]], RenderedFolder]
) -> RenderedFolder:
    """Render a chart with trial values, without reporting failed templates as problems of the repository."""
    before = set(repo.problems)
    built = render(folder, values)
    repo.problems -= {item for item in repo.problems - before if item.kind_of_problem == "template"}
    return built


def list_values_files(repo: Repo, folder: str, known: Container[str] = ()) -> dict[str, Body]:
    """Return a chart's values files by environment: `prod` for `values-prod.yaml`.

    An unusual name, as in `values-home.yaml`, counts if another such file sets one of the same top-level keys.
    """
    files: dict[str, Body] = {}
    for path in repo.tree.under(folder):
        if match := VALUES_FILE.fullmatch(posixpath.relpath(path, folder or ".")):
            files[match["after"] or match["before"] or match["inner"]] = repo.value(path)
    named = {repo.settings.environment, *repo.settings.environments}
    certain = {name for name in files if stage(name) is not None or name in known or name in named}
    possible = {
        name for name in files if not (name in SHARED or TEMPORARY.search(name) or _NO_ENVIRONMENT.search(name))
    }
    setters: Counter[str] = Counter()
    for name in possible:
        setters.update(files[name].keys())
    alternatives = {name for name in possible if any(setters[key] > 1 for key in files[name])}
    return {name: body for name, body in files.items() if name in certain | alternatives}


def parameters(repo: Repo, folder: str, render: Callable[[str, list[Body]], RenderedFolder]) -> dict[str, set[str]]:
    """Map each value that a chart puts into file paths to its choices, as found in the repository.

    For `values-{{ .Values.env }}.yaml` with a file for `dev` and for `prod`, that's `{"env": {"dev", "prod"}}`.
    """
    chart_values = repo.value(posixpath.join(folder, "values.yaml"))
    templates = "".join(repo.text(path) for path in repo.tree.under(posixpath.join(folder, "templates")))
    # Sorted, since the marks for `image` and `image.tag` overwrite each other, and every run must agree.
    defaults = {key: dotted(chart_values, key) for key in sorted(set(PARAMETER.findall(templates)))}
    # Render with a mark like `__env__` for each string, to see which ones end up in the Applications' paths.
    marks = {key: f"__{key}__" for key, value in defaults.items() if value is None or isinstance(value, str)}
    marked_values = set_values([{"name": key, "value": mark} for key, mark in marks.items()])
    built = _try_values(repo, folder, [marked_values], render)
    source_paths = {path for obj in built.objects for source in sources_of(obj) for path in files_of(source)}
    choices: dict[str, set[str]] = {}
    for key, mark in marks.items():
        names = _find_substitutes(repo, source_paths, mark)
        if defaults[key]:  # for a value with a default, only names like `dev` or `prod` count
            names = {name for name in names if stage(name) is not None}
        if len(names) > 1:
            choices[key] = names
    return choices


def _find_substitutes(repo: Repo, paths: Iterable[str], mark: str) -> set[str]:
    """Return the names that, in place of `mark`, turn one of the paths into a file or folder of the repository."""
    marked = [path for path in paths if mark in path and path != mark]  # a bare mark would match every top folder
    patterns = [re.escape(path).replace(re.escape(mark), "([^/]+)", 1) for path in marked]
    existing = [*repo.tree.files, *repo.tree.folders] if patterns else []
    return {match[1] for pattern in patterns for path in existing if (match := re.fullmatch(pattern, path))}


def files_of(source: Body) -> list[str]:
    folder = string(source.get("path"))
    names = strings(mapping(source.get("helm")).get("valueFiles"))
    return [path for path in (join("", folder), *(join(folder, name) for name in names)) if path]


def common(found: Mapping[str, Sequence[DeclaredApplication]]) -> list[DeclaredApplication]:
    """Return the applications of all environments, each once, with the charts and images that are the same in all.

    Clusters that aren't named like stages, such as `home` and `cloud`, keep separate applications.
    """
    if all(stage(name) is None for name in found):
        return [application for applications in found.values() for application in applications]
    same: dict[tuple[object, ...], list[DeclaredApplication]] = defaultdict(list)
    for applications in found.values():
        for declared in applications:
            same[_identify_across_stages(declared)].append(declared)
    return [merge(several) if len(several) > 1 else several[0] for several in same.values()]


def select(shown: Iterable[DeclaredApplication], own: Iterable[DeclaredApplication]) -> list[DeclaredApplication]:
    """Return those of the merged applications in `shown` that have a copy in `own`, the list of one environment."""
    identities = set(map(_identify_across_stages, own))
    return [application for application in shown if _identify_across_stages(application) in identities]


def _identify_across_stages(application: DeclaredApplication) -> tuple[object, ...]:
    """Return a key that an application's copies in `dev` and `prod` must share to be listed once; not the version."""
    place = (application.kind, application.namespace, application.name, application.own_namespace)
    return *place, application.routes, application.claims, application.backups


def group_alike(copies: Iterable[DeclaredApplication], *, is_shared: bool) -> list[list[DeclaredApplication]]:
    """Group the equal copies of an application in several clusters, so that each group is listed once.

    A copy with volumes stays alone, since each cluster has its own data, unless `is_shared` says that all copies come
    from one root object outside the clusters' folders.
    """
    groups: list[list[DeclaredApplication]] = []
    for copy in copies:
        has_own_data = (copy.claims or copy.mounts) and not is_shared
        group = next((group for group in groups if _is_alike(group[0], copy)), None)
        if group and not has_own_data:
            group.append(copy)
        else:
            groups.append([copy])
    return groups


def _is_alike(first: DeclaredApplication, other: DeclaredApplication) -> bool:
    first = _without_details(first)
    other = _without_details(other)
    compared = (field for field in DeclaredApplication.__struct_fields__ if field not in _MAY_DIFFER)
    return all(getattr(first, field) == getattr(other, field) for field in compared)


def _without_details(application: DeclaredApplication) -> DeclaredApplication:
    """Return an application without what only the reference lists show, which must not decide its page's address."""
    routes = []
    for route in application.routes:
        rules = tuple(msgspec.structs.replace(rule, paths=()) for rule in route.rules)
        routes.append(msgspec.structs.replace(route, rules=rules, paths=(), uses=None))
    network = application.network
    if network:
        gateways = tuple(msgspec.structs.replace(gateway, uses=None) for gateway in network.gateways)
        network = msgspec.structs.replace(network, gateways=gateways)
    return msgspec.structs.replace(application, routes=tuple(routes), network=network, details=())


def _keep_common_objects(copies: Sequence[DeclaredApplication]) -> tuple[Rendered, ...]:
    """Return the details of an application with only those objects that all its copies have alike."""
    each = [rendered for copy in copies for rendered in copy.details]
    if not each:
        return ()
    common_objects = {}
    for field in (*OBJECT_FIELDS, "schedules"):
        first, *others = (getattr(rendered, field) for rendered in each)
        common_objects[field] = tuple(fact for fact in first if all(fact in other for other in others))
    return (msgspec.structs.replace(each[0], **common_objects),)


def merge(several: Sequence[DeclaredApplication]) -> DeclaredApplication:
    """Merge an application's copies in several environments into one, without the versions that differ."""
    first = several[0]
    is_uniform = len({(application.main_images, application.main_tag) for application in several}) == 1
    charts = {(chart.name, chart.repository): chart for member in several for chart in member.charts}
    differing = {key for key, chart in charts.items() if any(chart not in member.charts for member in several)}
    return msgspec.structs.replace(
        first,
        sources=tuple(dict.fromkeys(source for member in several for source in member.sources)),
        charts=tuple(Chart(c.name, Untrusted("") if key in differing else c.version, c.repository)
                     for key, c in charts.items()),
        images=tuple(image for image in first.images if all(image in member.images for member in several)),
        main_images=first.main_images if is_uniform else tuple(Untrusted(name) for name, _, _ in _split_main(first)),
        main_tag=first.main_tag if is_uniform else Untrusted(""),
        paths=tuple(sorted({path for member in several for path in member.paths})),
        details=_keep_common_objects(several),
    )  # fmt: skip


def versions(
    found: Mapping[str, Sequence[DeclaredApplication]], name_of: Callable[[str], str]
) -> tuple[ApplicationVersions, ...]:
    rows: dict[tuple[str, str], dict[str, DeclaredApplication]] = defaultdict(dict)
    for environment, applications in found.items():
        for application in applications:
            if application.is_application:
                rows[name_of(application.name), without_stage(application.namespace)][environment] = application
    return tuple(sorted(
        ApplicationVersions(
            Untrusted(name),
            [*row.values()][-1].namespace,
            _list_versions(row),
        )
        for (name, _), row in rows.items()
    ))  # fmt: skip


def choose(found: Iterable[ApplicationVersions], names: Sequence[str]) -> tuple[ApplicationVersions, ...]:
    """Return each application's versions in only the environments `names`, in that order."""
    chosen = []
    for application in found:
        cells = {str(cell.environment): cell for cell in application.versions}
        if kept := tuple(cells[name] for name in names if name in cells):
            chosen.append(msgspec.structs.replace(application, versions=kept))
    return tuple(chosen)


def group_by_stage(applications: Sequence[DeclaredApplication]) -> dict[str, list[DeclaredApplication]]:
    """Return the applications that one cluster runs in several stages, by stage: `web-dev` under `dev`."""
    groups: dict[tuple[str, str], dict[str, DeclaredApplication]] = defaultdict(dict)
    for application in applications:
        word = stage_word(application.name) or stage_word(application.namespace)
        name = without_stage(application.name)
        if application.is_application and word and name:
            groups[name, without_stage(application.namespace)][word] = application
    by_stage: dict[str, list[DeclaredApplication]] = defaultdict(list)
    for group in groups.values():
        for word, application in group.items() if len(group) > 1 else ():
            by_stage[word].append(application)
    return {name: by_stage[name] for name in sorted(by_stage, key=promotion)}


def stage_word(name: str) -> str:
    """Return the last part of a name that's an environment, such as `prod` in `web-prod`."""
    return next((word for word in reversed(re.split(r"[-_.]", name)) if stage(word) is not None), "")


def without_stage(name: str) -> str:
    head, _, tail = name.rpartition(word) if (word := stage_word(name)) else ("", "", name)
    return "-".join(part.strip("-_.") for part in (head, tail) if part.strip("-_."))


def _list_versions(row: Mapping[str, DeclaredApplication]) -> tuple[EnvironmentVersion, ...]:
    """Return an application's image tag in each environment; chart versions if a tag is unknown or only they differ."""
    own = set(map(_find_own_version, row.values()))
    charts = {application.charts[:1] for application in row.values()}
    compares_charts = "" in own or (len(own) == 1 and len(charts) > 1)
    cells = []
    for environment, application in row.items():
        is_of_chart = compares_charts and bool(application.charts)
        number = application.charts[0].version if is_of_chart else version(application)
        cells.append(EnvironmentVersion(Untrusted(environment), number, is_of_chart=is_of_chart))
    return tuple(cells)


def version(one: DeclaredApplication) -> Untrusted:
    """Return the tag of an application's main image, else the Git tag or commit that it pins."""
    revisions = (source.revision for source in one.sources if not (source.ref or source.chart))
    pinned = (revision for revision in revisions if re.search(r"\d", revision))
    return _find_own_version(one) or next(pinned, Untrusted(""))


def _split_main(application: DeclaredApplication) -> list[tuple[str, str, str]]:
    images = application.images if isinstance(application.main_images, Missing) else application.main_images
    return [split_image(image) for image in images]


def _find_own_version(application: DeclaredApplication) -> Untrusted:
    tags = {tag for _, tag, _ in _split_main(application)}
    return Untrusted(tags.pop()) if len(tags) == 1 else application.main_tag


WORD = re.compile(r"[\w.+-]+")
FORMAT = "--format=\x1e%ct"
MAX_LINE = 500
_ANY_VERSION = "\n"
"""Stands for the version in a line, which can't have this character itself."""


Line = tuple[str, str]
"""A file and one of its lines."""
Change = tuple[datetime, str]
"""A commit's time, and the version that the commit set."""


def dated(
    versions: Sequence[ApplicationVersions], repo: Repo, store: Path, commit: str, cache: LogCache = NO_CACHE
) -> tuple[ApplicationVersions, ...]:
    """Return the table of versions with, for each version, when an environment first replaced it in Git's history."""
    wanted = {str(pinned.version) for application in versions for pinned in application.versions if pinned.version}
    if not wanted:
        return tuple(versions)
    lines = find_lines(repo, wanted)
    places = [_list_places(application, lines) for application in versions]
    all_places = sorted(set(chain.from_iterable(places)))
    changes_at = dict(zip(all_places, cache.recall(_read_changes, store, commit, all_places), strict=True))
    return tuple(
        with_dates(application, [changes_at[place] for place in own_places])
        for application, own_places in zip(versions, places, strict=True)
    )


def _list_places(application: ApplicationVersions, lines: Mapping[str, list[Line]]) -> list[Line]:
    """Return the lines that set an application's versions, without the versions, so an edit of one changes none."""
    places = []
    for pinned in application.versions:
        if line := source_line(application.name, pinned, lines[pinned.version]):
            file, text = line
            places.append((file, text.replace(pinned.version, _ANY_VERSION, 1)))
    return places


def _read_changes(start: LogStart, places: Sequence[Line]) -> list[list[Change]]:
    """Return the versions that each line has had, the newest first."""
    logs = read_log(Path(start.store), start.commit, {file for file, _ in places})
    return [changes(place, _ANY_VERSION, logs) for place in places]


def find_lines(repo: Repo, wanted: set[str]) -> dict[str, list[Line]]:
    version_lines: dict[str, list[Line]] = defaultdict(list)
    for path in repo.tree.files:
        text = repo.text(path)
        for version in wanted.intersection(WORD.findall(text)):
            lines = (line for line in text.splitlines() if len(line) < MAX_LINE)
            version_lines[version] += [(path, line) for line in lines if version in WORD.findall(line)]
    return version_lines


def source_line(name: str, one: EnvironmentVersion, lines: Iterable[Line]) -> Line | None:
    """Return the one of `lines` whose path and text best match an application's name and environment; None on a tie."""
    ranked: dict[tuple[bool, ...], list[Line]] = defaultdict(list)
    for line in lines:
        *folders, file = posixpath.splitext(line[0])[0].split("/")
        named = [any(alike(name, word) for word in words) for words in ([file], folders, WORD.findall(line[1]))]
        if any(named):
            is_its_own = name in (file, *folders)
            ranked[one.environment in re.split(r"[/._-]", line[0]), is_its_own, *named].append(line)
    best = ranked[max(ranked)] if ranked else []
    return best[0] if len(best) == 1 else None


def alike(name: str, word: str) -> bool:
    """Return whether one name contains the other, ignoring punctuation."""
    a, b = (re.sub(r"[\W_]", "", text).lower() for text in (name, word))
    return len(b) > 2 and (a in b or b in a)  # noqa: PLR2004 - shorter words are in everything


def read_log(store: Path, commit: str, files: set[str]) -> dict[str, list[tuple[datetime, str]]]:
    by_file: dict[str, list[tuple[datetime, str]]] = defaultdict(list)
    if not files:
        return by_file
    arguments = ["log", "-p", "-U0", "--no-renames", "--no-color", "--no-ext-diff", FORMAT]
    arguments += ["--text", "--no-textconv", "--dst-prefix=b/"]  # whatever .gitattributes and the clone's settings say
    arguments += [f"--max-count={git.MAX_COMMITS}", commit, "--", *(f":(literal){file}" for file in files)]
    printed = git.run(store, arguments).decode(errors="replace")
    for record in f"\n{printed}".split("\n\x1e")[1:]:
        seconds, _, patch = record.partition("\n")
        at = datetime.fromtimestamp(int(seconds), UTC)
        file = ""
        for line in patch.splitlines():
            if line.startswith("+++ "):
                file = line.removeprefix("+++ b/")
            elif line.startswith("+"):
                by_file[file].append((at, line[1:]))
    return by_file


def changes(line: Line | None, version: str, logs: dict[str, list[tuple[datetime, str]]]) -> list[Change]:
    if line is None:
        return []
    file, text = line
    pattern = re.compile(re.escape(text).replace(re.escape(version), f"({WORD.pattern})", 1))
    return [(at, match[1]) for at, text in logs[file] if (match := pattern.fullmatch(text))]


def with_dates(one: ApplicationVersions, histories: Iterable[Sequence[Change]]) -> ApplicationVersions:
    """Return an application's versions, each with the time when an environment first replaced that version."""
    moves = [(older, at) for history in histories for (at, newer), (_, older) in pairwise(history) if newer != older]
    times = (min((at for older, at in moves if older == cell.version), default=None) for cell in one.versions)
    dated = (msgspec.structs.replace(cell, superseded_at=at) for cell, at in zip(one.versions, times, strict=True))
    return msgspec.structs.replace(one, versions=tuple(dated))
