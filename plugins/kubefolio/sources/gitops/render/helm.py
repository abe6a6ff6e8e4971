"""Render Helm charts: local ones with the built-in template engine, remote ones with Helm if `pull_charts` is on.

Unlike Helm, the built-in engine still renders a template that lacks a `required` value. A remote dependency's helper,
such as `app.fullname`, is assumed to be the one that `helm create` writes. Test hooks are left out.
"""

from __future__ import annotations

import hashlib
import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import filterfalse
from typing import NamedTuple

from kubefolio.facts.grouping.idle import is_package_of_definitions
from kubefolio.facts.repository import Chart
from kubefolio.facts.values import Body, dotted, mapping, mappings, sequence, string, strings
from kubefolio.sources.gitops.files import documents, globs
from kubefolio.sources.gitops.files.budget import (
    spend,
    spend_characters,
    spend_on_values,
)
from kubefolio.sources.gitops.files.checkout import join
from kubefolio.sources.gitops.files.documents import cut, is_list, is_object
from kubefolio.sources.gitops.files.remote_charts import PINNED, Archive, RenderedManifest, Request, hash_inputs
from kubefolio.sources.gitops.files.repository import (
    AT_LIMIT,
    NOT_RENDERED,
    WORK_PER_OBJECT,
    YAML,
    Obj,
    RenderedFolder,
    Repo,
    UnrenderedChart,
    ValueImage,
)
from kubefolio.sources.gitops.files.repository import chart as remote_chart
from kubefolio.sources.gitops.render import conventions
from kubefolio.sources.gitops.render.gotemplate import Library, Parsed, TemplateLimitError, render
from kubefolio.sources.gitops.render.images import find_in_values
from kubefolio.sources.gitops.render.template_functions import (
    FUNCTIONS,
    GoTemplateError,
    map_strings,
    merged,
    to_yaml,
)
from kubefolio.sources.gitops.render.uncertain import forget_tags
from kubefolio.sources.gitops.render.values import Values
from kubefolio.support.go_yaml import Plain, YamlError

APPS_CHART = {"applications": "Application", "applicationsets": "ApplicationSet"}
ADDITIONAL = {"additionalApplications": "Application", "additionalApplicationSets": "ApplicationSet"}
METADATA = ("annotations", "labels", "namespace", "finalizers")
_METADATA_KEYS = {key: key for key in METADATA} | {"additionalAnnotations": "annotations", "additionalLabels": "labels"}


def embedded_objects(chart: str, values: list[Body], file: str, line: int) -> list[Obj]:
    """Return the Applications and HelmReleases that the values of a chart contain.

    argocd-apps creates Applications from `applications`, argo-cd once did from `server.additionalApplications`, and
    many charts have a value such as `extraObjects`.
    """
    bodies: list[Body] = []
    spend_on_values(*values)
    for value in values:
        bodies += _EMBEDDED_BY_CHART.get(chart, _list_extra_objects)(value)
    return [obj for body in bodies if (obj := Obj(body, file, line)).is_delivery]


def _list_extra_objects(values: Body) -> list[Body]:
    return whole(values | {"itemTemplates": None})


def _list_named(section: Body, kinds: Mapping[str, str]) -> list[Body]:
    return [body for key, kind in kinds.items() for body in named(section.get(key), kind)]


def _read_argo_cd(values: Body) -> list[Body]:
    extra = _list_extra_objects(conventions.render_extra_objects(values))
    return extra + _list_named(mapping(values.get("server")), ADDITIONAL)


def _read_argocd_apps(values: Body) -> list[Body]:
    return [*_list_extra_objects(values), *_list_named(values, APPS_CHART), *conventions.list_templated_items(values)]


def _read_app_of_app(values: Body) -> list[Body]:
    return _list_extra_objects(values) + named(conventions.read_app_of_app(values), "Application")


_EMBEDDED_BY_CHART = {
    "argo-cd": _read_argo_cd,
    "argocd-apps": _read_argocd_apps,
    "argocd-app-of-app": _read_app_of_app,
}
"""For each chart that creates Applications, a function that finds their manifests in its values."""


def whole(value: Plain) -> list[Body]:
    """Return the Kubernetes objects nested anywhere in Helm values, but not objects within those objects."""
    if is_object(value):
        return [value]
    children = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return [body for child in children if isinstance(child, dict | list) for body in whole(child)]


def named(value: Plain, kind: str) -> list[Body]:
    """Build Argo CD objects of a kind from chart values: a map by name, or a list of items with a `name`."""
    pairs = [(string(item.get("name")), item) for item in mappings(value)]
    pairs += [(key, item) for key, item in mapping(value).items() if isinstance(item, dict)]
    return [{
        "apiVersion": "argoproj.io/v1alpha1", "kind": kind,
        "metadata": {"name": name} | {_METADATA_KEYS[key]: item[key] for key in _METADATA_KEYS if key in item},
        "spec": {key: value for key, value in item.items() if key not in _METADATA_KEYS and key != "name"},
    } for name, item in pairs if name]  # fmt: skip


KUBE_VERSION = {"Version": "v1.35.0", "GitVersion": "v1.35.0", "Major": "1", "Minor": "35"}
TEMPLATES = (".yaml", ".yml", ".json", ".tpl")
NO_FILE = re.compile(r"(templates|charts)/|(Chart\.(yaml|lock)|values\.yaml|values\.schema\.json)\Z")
UNUSUAL_API = re.compile(r"openshift\.io|^(extensions|apps|batch|policy|autoscaling|networking\.k8s\.io)/v\dbeta")
_JOINED_MARKER = re.compile(r"^---(?=[A-Za-z#])", re.MULTILINE)
"""Finds a `---` whose line break `{{-` has removed. Helm still starts a new document there."""
_TEST_EVENTS = ("test", "test-success", "test-failure")
MAX_DEPTH = 6
MAX_RENDERED = 5_000
"""The most local charts to render in one run; a chart that's rendered twice counts twice."""


class ReleaseToRender(NamedTuple):
    """A Helm release's name and namespace, and the Kubernetes version and APIs to render it for."""

    name: str
    namespace: str
    kube_version: str = KUBE_VERSION["Version"]
    api_versions: tuple[str, ...] = ()
    """The API versions that the cluster has, for `.Capabilities`; empty if they aren't known."""

    @classmethod
    def configured(cls, options: Body, name: str, namespace: str) -> ReleaseToRender:
        """Return the release that an Argo CD `helm` section or a kustomize `helmCharts` entry describes."""
        return cls(
            string(options.get("releaseName")) or name,
            string(options.get("namespace")) or namespace,
            string(options.get("kubeVersion")) or KUBE_VERSION["Version"],
            tuple(strings(options.get("apiVersions"))),
        )


class LoadedChart(NamedTuple):
    folder: str
    path: str
    """The chart's path in template names, such as `web/charts/db`."""
    values: Body
    parts: list[LoadedChart]
    """The chart's dependencies that are in the repository."""


class Helm:
    def __init__(self, repo: Repo) -> None:
        self.repo = repo
        self.rendered = 0
        self._texts: dict[str, str] = {}
        self._objects_by_digest: dict[bytes, list[Body]] = {}
        """Parsed objects by the hash of their rendered text, since releases of one chart print many equal documents."""
        self.parsed: dict[str, Parsed] = {}
        self._over_limit: dict[str, TemplateLimitError] = {}
        """The templates that hit a limit, by path, so that they aren't tried again for the next application."""

    def render(self, folder: str, values: list[Body], release: ReleaseToRender) -> RenderedFolder:
        """Render a chart with its dependencies; a template that fails is skipped."""
        file = posixpath.join(folder, "Chart.yaml")
        return self.repo.build_within_budget(file, 0, lambda: self._render(folder, values, release))

    def install(self, folder: str, values: Values, release: ReleaseToRender) -> RenderedFolder:
        """Render a chart in the repository, and drop the image tags that an unreadable values file may override."""
        build = self.render(folder, [values.known], release)
        if values.certain is not None:
            forget_tags(build, values.certain)
        return build

    def install_remote(
        self, archive: Archive, values: Values, release: ReleaseToRender, place: tuple[str, int]
    ) -> RenderedFolder:
        """Return a remote chart's manifests if Helm has rendered them, else a build with just chart and values."""
        build = RenderedFolder(charts=[archive.chart])
        manifests = self._find_rendered({"": archive}, {}, values.known, release, build) if values.are_valid else None
        name = posixpath.basename(archive.chart.name)
        self._add_unrendered(build, remote_chart(name, archive.chart.version, archive.chart.repository), values.known)
        _set_release(build, release, place[0])
        if manifests is None:
            build.objects = embedded_objects(name, build.values, *place)
        else:
            build = _as_rendered(build, [Obj(manifest.body, *place) for manifest in manifests])
        if values.certain is not None:
            forget_tags(build, values.certain)
        return build

    def _add_unrendered(self, build: RenderedFolder, chart: Chart, values: Body, alias: str = "") -> None:
        values = conventions.parse_extra_objects(values)
        spend_on_values(values)
        build.values.append(values)
        images = self.repo.cache.results.recall(_list_images, values)
        is_definitions = is_package_of_definitions(chart.name, chart.repository)
        build.unrendered.append(
            UnrenderedChart(
                str(chart.name), images, values, alias=alias, is_definitions=is_definitions, version=str(chart.version)
            )
        )

    def _find_rendered(
        self,
        archives: dict[str, Archive],
        files: dict[str, bytes],
        values: Body,
        release: ReleaseToRender,
        build: RenderedFolder,
    ) -> list[RenderedManifest] | None:
        if self.repo.remote_charts is None:
            return None
        spend_on_values(values)
        request = Request(archives=archives, files=files, values=values, **release._asdict())
        manifests = self.repo.remote_charts.find(request)
        if isinstance(manifests, str):
            build.unknown.append(manifests)
            build.helm_requests.append(hash_inputs(request))
            return None
        return manifests

    def _render(self, folder: str, values: list[Body], release: ReleaseToRender) -> RenderedFolder:
        metadata = self.metadata(folder)
        name = string(metadata.get("name")) or posixpath.basename(folder)
        build = RenderedFolder(local_charts=[remote_chart(name, metadata.get("version"), "")])
        chart = self.load(folder, name, values, build)
        if build.charts and self.repo.remote_charts:
            objects = self._render_by_helm(folder, Values.of(values).known, release, build)
            if objects is not None:
                _set_release(build, release, posixpath.join(folder, "values.yaml"))
                return _as_rendered(build, objects)
        printed = RenderedFolder()
        library = Library(self.parsed)
        for dependency in build.charts:
            library.parse(conventions.define_helpers(dependency.name))
        self.learn(chart, library, printed)
        self.print_chart(chart, library, release, printed)
        build.add(printed)
        has_crds = posixpath.join(folder, "crds") in self.repo.tree.folders and not self.dependencies(folder)
        lacks_templates = not (build.charts or has_crds or any(name.endswith(YAML) for name in library.defined))
        if printed.unknown or (lacks_templates and not printed.objects):  # they're in a library that we don't have
            all_values = under(self.repo.value(posixpath.join(folder, "values.yaml")), values)
            added = {dependency.alias for dependency in build.unrendered}
            own_values = {key: value for key, value in all_values.items() if key not in added}
            self._add_unrendered(build, remote_chart(name, "", ""), own_values)
        _set_release(build, release, posixpath.join(folder, "values.yaml"))
        return build

    def _render_by_helm(
        self, folder: str, values: Body, release: ReleaseToRender, build: RenderedFolder
    ) -> list[Obj] | None:
        """Return the objects that Helm rendered for a local chart with remote dependencies; None if it hasn't."""
        files: dict[str, bytes] = {}
        archives: dict[str, Archive] = {}
        self._pack(folder, "", files, archives)
        manifests = self._find_rendered(archives, files, values, release, build)
        if manifests is None:
            return None
        fallback = posixpath.join(folder, "values.yaml")
        return [
            Obj(manifest.body, self.repo.tree.file(folder, manifest.template) or fallback, 1) for manifest in manifests
        ]

    def _pack(self, folder: str, prefix: str, files: dict[str, bytes], archives: dict[str, Archive]) -> None:
        """Collect a chart's files and dependencies, at the paths where `helm dependency build` leaves them."""
        for path in self.repo.tree.under(folder):
            name = posixpath.relpath(path, folder or ".")
            if not name.startswith("charts/"):
                files[prefix + name] = self.repo.tree.read(path)
                spend_characters(len(files[prefix + name]))
        for position, item in enumerate(self.dependencies(folder)):
            target = f"{prefix}charts/{position}"
            local = self.local_chart(folder, item)
            if local is None:
                remote = remote_chart(item.get("name"), item.get("version"), item.get("repository"))
                archives[f"{target}.tgz"] = Archive(remote)
            elif prefix.count("charts/") < MAX_DEPTH:
                self._pack(local, f"{target}/", files, archives)

    def metadata(self, folder: str) -> Body:
        return self.repo.value(posixpath.join(folder, "Chart.yaml"))

    def load(self, folder: str, path: str, given: list[Body], build: RenderedFolder) -> LoadedChart:
        """Load a local chart with its values and local dependencies, and record its remote dependencies in `build`."""
        build.paths.add(folder or ".")
        defaults = self.repo.value(posixpath.join(folder, "values.yaml"))
        overrides = Values.of(given).known
        values = map_strings(under(defaults, [overrides]), str)  # a copy, which templates may change
        chart = LoadedChart(folder, path, values, [])
        self.rendered += 1
        if self.rendered > MAX_RENDERED:
            self.repo.problem(folder, 0, "limit", f"more than {MAX_RENDERED} charts. The rest is left out")
            return chart
        for item in self.dependencies(folder):
            key = string(item.get("alias")) or string(item.get("name"))
            local = self.local_chart(folder, item)
            its_defaults = {} if local is None else self.repo.value(posixpath.join(local, "values.yaml"))
            if is_disabled(item, merged({key: its_defaults}, values)):
                continue
            shared = mapping(values.get("global"))
            own = merged(mapping(defaults.get(key)), mapping(overrides.get(key)))  # with nulls, for its defaults
            inner = own | {"global": merged(mapping(own.get("global")), shared)}
            if local is not None and path.count("/charts/") < MAX_DEPTH:
                chart.parts.append(part := self.load(local, f"{path}/charts/{key}", [inner], build))
                values[key] = part.values
                _import_values(item, part, values)
            elif not string(item.get("repository")).startswith("file:") and item.get("repository"):
                build.charts.append(remote_chart(item.get("name"), item.get("version"), item.get("repository")))
                self._add_unrendered(build, build.charts[-1], inner, key)
                file = posixpath.join(folder, "values.yaml")
                build.objects += embedded_objects(string(item.get("name")), [inner], file, 1)
        return chart

    def dependencies(self, folder: str) -> list[Body]:
        """Return a chart's dependencies, including undeclared ones in its `charts` folder."""
        requirements = self.repo.value(posixpath.join(folder, "requirements.yaml"))
        declared = mappings(self.metadata(folder).get("dependencies")) or mappings(requirements.get("dependencies"))
        locked = mappings(self.repo.value(posixpath.join(folder, "Chart.lock")).get("dependencies"))
        declared = [_with_locked_version(item, locked) for item in declared]
        names = {string(item.get("name")) for item in declared}
        return declared + [{"name": name} for name in self._index_vendored(folder) if name not in names]

    def _index_vendored(self, folder: str) -> dict[str, str]:
        """Return the folders in a chart's `charts`, by the name in their Chart.yaml."""
        home = posixpath.join(folder, "charts")
        if home not in self.repo.tree.folders:
            return {}
        inner = sorted(chart for chart in self.repo.charts if posixpath.dirname(chart) == home)
        return {string(self.metadata(chart).get("name")) or posixpath.basename(chart): chart for chart in inner}

    def local_chart(self, folder: str, item: Body) -> str | None:
        repository = string(item.get("repository"))
        if not repository.startswith("file://"):
            return self._index_vendored(folder).get(string(item.get("name")))
        chart_folder = join(folder, repository.removeprefix("file://"))
        return chart_folder if chart_folder in self.repo.charts else None

    def templates(self, chart: LoadedChart) -> list[tuple[str, str]]:
        rules = globs.ignore_rules(self.repo.text(posixpath.join(chart.folder, ".helmignore")))
        paths = self.repo.tree.under(posixpath.join(chart.folder, "templates"))
        names = [(path, posixpath.relpath(path, chart.folder or ".")) for path in paths]
        return [(path, f"{chart.path}/{name}") for path, name in names if not globs.ignored(name, rules)]

    def learn(self, chart: LoadedChart, library: Library, build: RenderedFolder) -> None:
        """Parse a chart's and its dependencies' templates.

        For a name defined twice, the parent wins, then the first file.
        """
        for part in chart.parts:
            self.learn(part, library, build)
        for path, name in reversed(self.templates(chart)):
            try:
                library.defined[name] = library.parse(self._read_template(path))
            except GoTemplateError as error:
                self.unreadable(path, error, build)

    def print_chart(
        self, chart: LoadedChart, library: Library, release: ReleaseToRender, build: RenderedFolder
    ) -> None:
        """Render a chart's templates in Helm's order, deepest and last first, since templates can change the values."""
        pending = {}
        for part, context in _with_parts(chart, self.context(chart, release)):
            if context["Chart"].get("Type") == "library":
                continue
            for path, name in self.templates(part):
                is_manifest = path.endswith(TEMPLATES) and not posixpath.basename(path).startswith("_")
                if is_manifest and name in library.defined:
                    pending[name] = (path, context, f"{part.path}/templates")
        printed = {name: RenderedFolder() for name in pending}
        for name in sorted(pending, key=lambda name: (name.count("/"), name), reverse=True):
            path, context, base_path = pending[name]
            context["Template"] = {"Name": name, "BasePath": base_path}
            self.template(path, context, library, printed[name])
        for result in printed.values():
            build.add(result)

    def template(self, path: str, context: Body, library: Library, build: RenderedFolder) -> None:
        if path in self._over_limit:
            self.unreadable(path, self._over_limit[path], build)
            return
        try:
            printed = render(self._read_template(path), context, library=library)
        except GoTemplateError as error:
            self.unreadable(path, error, build)
            return
        for document in documents.split(_JOINED_MARKER.sub("---\n", printed.replace("<no value>", ""))):
            try:
                bodies = self._parse_objects(document.text)
            except YamlError as error:
                if error.kind == "limit":
                    self.unreadable(path, TemplateLimitError(str(error)), build)
                    return
                self.repo.problem(path, 0, "template", "doesn't render to valid YAML")
                build.unknown.append(f"a Helm template doesn't render to valid YAML: {path}")
                continue
            objects = (Obj(body, path, 1) for body in bodies)
            build.objects += filterfalse(_is_test, objects)

    def _read_template(self, path: str) -> str:
        if path not in self._texts:
            self._texts[path] = self.repo.text(path)
        return self._texts[path]

    def _parse_objects(self, document: str) -> list[Body]:
        digest = hashlib.blake2b(document.encode(errors="replace")).digest()
        if digest not in self._objects_by_digest:
            body = documents.parse(document)
            items = body["items"] if isinstance(body, dict) and is_list(body) else [body]
            self._objects_by_digest[digest] = [cut(item) for item in items if is_object(item)]
        spend(len(self._objects_by_digest[digest]) * WORK_PER_OBJECT)
        return self._objects_by_digest[digest]

    def unreadable(self, path: str, error: GoTemplateError, build: RenderedFolder) -> None:
        message = f"{NOT_RENDERED}: {error}"
        if isinstance(error, TemplateLimitError):
            self._over_limit[path] = TemplateLimitError(str(error))  # without the traceback, which holds its values
            self.repo.problem(path, 0, "limit", f"{AT_LIMIT} ({error})")
        else:
            self.repo.problem(path, 0, "template", message)
        build.unknown.append(f"{message}, in {path}")

    def context(self, chart: LoadedChart, release: ReleaseToRender) -> Body:
        """Return Helm's built-in objects for a chart's templates, such as `.Values`, `.Release` and `.Files`."""
        metadata = self.metadata(chart.folder) | {"name": posixpath.basename(chart.path)}
        fields = {key[:1].upper() + key[1:]: value for key, value in metadata.items()}
        return {
            "Values": chart.values,
            "Release": {
                "Name": release.name,
                "Namespace": release.namespace or "default",
                "Service": "Helm",
                "IsInstall": True,
                "IsUpgrade": False,
                "Revision": 1,
            },
            "Chart": {"AppVersion": "", "Annotations": {}, "IsRoot": "/" not in chart.path, **fields},
            "Capabilities": _describe_capabilities(release),
            "Files": Files(self.repo, chart.folder).methods(),
            "Subcharts": {posixpath.basename(part.path): self.context(part, release) for part in chart.parts},
        }


def _with_locked_version(dependency: Body, locked: list[Body]) -> Body:
    """Return a dependency with the version that Chart.lock has for its range."""
    spend(len(locked))
    versions = {string(item.get("version")) for item in locked if item.get("name") == dependency.get("name")}
    if len(versions) != 1 or PINNED.fullmatch(string(dependency.get("version"))):
        return dependency
    return dependency | {"version": versions.pop()}


def _import_values(dependency: Body, part: LoadedChart, values: Body) -> None:
    """Copy what a dependency's `import-values` names into the parent's values, where the parent sets nothing."""
    for entry in sequence(dependency.get("import-values")):
        paths = entry if isinstance(entry, dict) else {"child": f"exports.{string(entry)}"}
        imported = map_strings(mapping(dotted(part.values, string(paths.get("child")))), str)
        for key in reversed(string(paths.get("parent")).split(".")):
            imported = {key: imported} if key else imported
        values.update(merged(imported, values))


def _is_test(obj: Obj) -> bool:
    """Return whether an object is only created by `helm test`."""
    events = string(obj.annotations.get("helm.sh/hook")).lower().split(",")
    return all(event.strip() in _TEST_EVENTS for event in events)


def _list_images(values: Body) -> tuple[ValueImage, ...]:
    return tuple(find_in_values(values))


def _set_release(build: RenderedFolder, release: ReleaseToRender, file: str) -> None:
    build.unrendered = [
        replace(chart, release=release.name, namespace=release.namespace, file=file) for chart in build.unrendered
    ]


def _as_rendered(build: RenderedFolder, objects: list[Obj]) -> RenderedFolder:
    """Return a build with the objects that Helm rendered in place of the guesses from its values."""
    return RenderedFolder(
        objects, build.charts, paths=build.paths, local_charts=build.local_charts, rendered=build.unrendered
    )


def _with_parts(chart: LoadedChart, context: Body) -> Iterator[tuple[LoadedChart, Body]]:
    """Yield a chart and its local dependencies, each with the built-in objects of its templates."""
    yield chart, context
    for part in chart.parts:
        yield from _with_parts(part, context["Subcharts"][posixpath.basename(part.path)])


def _describe_capabilities(release: ReleaseToRender) -> Body:
    version = release.kube_version.removeprefix("v")
    major, _, rest = version.partition(".")
    numbers = {"Major": major, "Minor": rest.partition(".")[0]}

    def has_api(name: str) -> bool:
        """Implement `.Capabilities.APIVersions.Has` for a current cluster with every CRD, that isn't OpenShift."""
        return name in release.api_versions or not UNUSUAL_API.search(name)

    return {
        "KubeVersion": {"Version": f"v{version}", "GitVersion": f"v{version}", **numbers},
        "APIVersions": {"Has": has_api},
        "HelmVersion": {"Version": "v3.18.0"},
    }


class Files(dict[str, str]):
    """A chart's `.Files`, with Helm's methods."""

    def __init__(self, repo: Repo, folder: str, names: Iterable[str] = ()) -> None:
        self.repo = repo
        self.folder = folder
        super().__init__({name: self.read(name) for name in names})

    def get(self, key: str, default: Plain = None) -> Plain:
        return self.methods().get(key) or super().get(key, default)

    def methods(self) -> Body:
        return {
            "Get": self.read, "GetBytes": self.read, "Glob": self.glob,
            "Lines": lambda name: text.removesuffix("\n").split("\n") if (text := self.read(name)) else [],
            "AsConfig": lambda: self.as_data(str), "AsSecrets": lambda: self.as_data(FUNCTIONS["b64enc"]),
        }  # fmt: skip

    def as_data(self, encode: Callable[[str], str]) -> str:
        return to_yaml({posixpath.basename(name): encode(text) for name, text in self.items()}) if self else ""

    def read(self, name: str) -> str:
        path = join(self.folder, string(name))
        inside = path is not None and (not self.folder or path.startswith(f"{self.folder}/"))
        return self.repo.text(path) if path is not None and inside else ""

    def glob(self, pattern: str) -> Files:
        paths = (posixpath.relpath(path, self.folder or ".") for path in self.repo.tree.under(self.folder))
        spend(len(self.repo.tree.under(self.folder)) * 4)
        wanted = globs.chart_pattern(pattern)
        return Files(self.repo, self.folder, [p for p in paths if wanted.match(p) and not NO_FILE.match(p)])


def under(own: Body, values: list[Body]) -> Body:
    """Return a chart's defaults (`own`) with layers of values merged over them; later ones win, null removes a key."""
    for value in values:
        own = without_nulls(merged(own, value), value)
    return own


def without_nulls(result: Body, value: Body) -> Body:
    return {
        key: without_nulls(item, value[key]) if isinstance(item, dict) and isinstance(value.get(key), dict) else item
        for key, item in result.items() if key not in value or value[key] is not None
    }  # fmt: skip


def is_disabled(item: Body, values: Body) -> bool:
    """Return whether a dependency's condition or tags disable it."""
    for path in filter(None, (part.strip() for part in string(item.get("condition")).split(","))):
        if isinstance(is_enabled := dotted(values, path), bool):
            return not is_enabled
    tags = [mapping(values.get("tags")).get(string(tag)) for tag in item.get("tags") or [] if isinstance(tag, str)]
    return bool(tags) and all(tag is False for tag in tags)
