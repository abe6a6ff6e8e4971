"""The parsed files of a repository, and the Kubernetes objects in them."""

from __future__ import annotations

import contextlib
import posixpath
from collections import Counter
from collections.abc import Callable, Container, Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

import msgspec

from kubefolio.facts.base import Untrusted
from kubefolio.facts.grouping.corrections import Split
from kubefolio.facts.kinship import GENERAL_CHARTS
from kubefolio.facts.repository import MISSING_PATH, Chart, DocumentProblem, ProblemKind
from kubefolio.facts.urls import strip_credentials
from kubefolio.facts.values import Body, dotted, mapping, nested, string, text
from kubefolio.sources.gitops.files.budget import (
    MAX_FILE_BYTES,
    LimitError,
    SharedWork,
    current_budget,
    spend,
    spend_characters,
    spend_on_values,
)
from kubefolio.sources.gitops.files.checkout import Tree
from kubefolio.sources.gitops.files.documents import ParsedFile, YamlDocument, is_object, parse_file, refuse_file
from kubefolio.sources.gitops.files.git import NOT_READ
from kubefolio.sources.gitops.files.remote_charts import RemoteCharts
from kubefolio.sources.gitops.files.revisions import Revisions
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.support.cache import Results, read_cached, write_cached
from kubefolio.support.errors import GitopsError
from kubefolio.support.go_yaml import Plain, decode
from kubefolio.support.progress import Ticker

ARGO = "argoproj.io"
FLUX_KUSTOMIZE = "kustomize.toolkit.fluxcd.io"
FLUX_HELM = "helm.toolkit.fluxcd.io"
FLUX_SOURCE = "source.toolkit.fluxcd.io"
DELIVERY = frozenset(
    {(ARGO, "Application"), (ARGO, "ApplicationSet"), (FLUX_KUSTOMIZE, "Kustomization"), (FLUX_HELM, "HelmRelease")}
)
HOLDERS = frozenset({"ConfigMap", "Secret"})
"""ConfigMap and Secret: the kinds that kustomize generates, and that other objects take settings from."""
MAX_GROWTH = 8_000_000
"""The most characters that YAML aliases may add to all files of a repository together."""
TOO_LARGE = f"larger than {MAX_FILE_BYTES} bytes"


class Obj:
    """A Kubernetes object and where it's defined. The body is shared: never change it."""

    def __init__(self, body: Body, file: str, line: int) -> None:
        self.body = body
        self.file = file
        self.line = line
        self.kind = str(body.get("kind") or "")
        self.group = str(body.get("apiVersion") or "").rpartition("/")[0]
        self.metadata = mapping(body.get("metadata"))
        self.name, self.namespace = string(self.metadata.get("name")), string(self.metadata.get("namespace"))
        self.annotations = mapping(self.metadata.get("annotations"))
        self.spec = mapping(body.get("spec"))
        self.identity = (self.group, self.kind, self.namespace, self.name)
        self.place = (file, line)
        self.is_delivery = (self.group, self.kind) in DELIVERY
        self.former_names: tuple[tuple[str, str], ...] = ()
        """The object's namespace and name before each renaming; kustomize's patches may use any of them."""
        self.is_hashed = False
        """Whether kustomize adds a hash to the name, so that only objects built with this one can refer to it."""
        self.is_partial = False
        """Whether the object stands in for one in a remote base, and only has the fields that patches set."""

    def with_body(self, body: Body) -> Obj:
        changed = Obj(body, self.file, self.line)
        changed.former_names = self.former_names
        changed.is_hashed = self.is_hashed
        changed.is_partial = self.is_partial
        if changed.identity != self.identity:
            changed.former_names += ((self.namespace, self.name),)
        return changed

    def with_metadata(self, **fields: Plain) -> Obj:
        return self.with_body({**self.body, "metadata": {**self.metadata, **fields}})


MAX_OBJECTS = 20_000
WORK_PER_OBJECT = 8
TOO_MANY = f"it renders to more than {MAX_OBJECTS} objects. The rest is left out"
NO_PATH = MISSING_PATH
NO_RESOURCE = "a resource isn't in the repository"
FOREIGN_BASE = "a remote base belongs to another repository"
NO_INPUTS = "its inputs aren't in Git"
NO_JSONNET = "Jsonnet isn't supported"
NOT_RENDERED = "Helm template could not be rendered"
AT_LIMIT = "rendering stopped at a limit"
HIDING_OBJECTS = (TOO_MANY, NO_PATH, NO_JSONNET, NOT_RENDERED, AT_LIMIT)
"""The beginnings of the messages in `RenderedFolder.unknown` which mean that some objects weren't rendered."""


class ValueImage(NamedTuple):
    """An image in Helm values, which may leave its name or its tag to the chart."""

    path: tuple[str, ...]
    """The keys that lead to the image in the values, such as `("server", "image")`."""
    name: str
    tag: str = ""
    digest: str = ""

    @property
    def reference(self) -> str:
        """Return the image as `name:tag@digest`, without the parts that are empty."""
        tag = f":{self.tag}" if self.tag else ""
        digest = f"@{self.digest}" if self.digest else ""
        return self.name + tag + digest


@dataclass(frozen=True, slots=True)
class UnrenderedChart:
    """A chart or a remote base whose manifests we don't have."""

    name: str
    images: tuple[ValueImage, ...] = ()
    values: Body = field(default_factory=dict, compare=False)
    release: str = ""
    """The Helm release's name; empty for a remote base."""
    namespace: str = ""
    file: str = ""
    alias: str = ""
    """The key under which a parent chart has this chart as a dependency; empty if it's none."""
    patched: tuple[Plain, ...] = field(default=(), compare=False)
    """The `env` lists and ConfigMap data that kustomize patches add to the unrendered objects."""
    is_definitions: bool = False
    """Whether it only holds CRDs, going by its name or its URL."""
    has_affix: bool = field(default=False, compare=False)
    """Whether kustomize adds a `namePrefix` or `nameSuffix` to the unrendered objects."""
    version: str = ""

    @property
    def full_name(self) -> str:
        """Return the prefix of the chart's object names by Helm's `fullname` convention, such as `shop-redis`."""
        if override := string(self.values.get("fullnameOverride") or dotted(self.values, "global.fullnameOverride")):
            return override
        name = string(self.values.get("nameOverride")) or self.alias or self.name
        if self.release and (name in self.release or name in GENERAL_CHARTS):
            return self.release
        return f"{self.release}-{name}".lstrip("-")


@dataclass(slots=True)
class RenderedFolder:
    """The result of rendering a folder, kustomization or chart: objects, charts, files read, and what's unknown."""

    objects: list[Obj] = field(default_factory=list)
    charts: list[Chart] = field(default_factory=list)
    """The remote Helm charts that are installed, whether or not they were rendered."""
    values: list[Plain] = field(default_factory=list)
    """The merged values of each chart that wasn't rendered."""
    places: list[str] = field(default_factory=list)
    """Namespaces of charts that Kustomize installs."""
    paths: set[str] = field(default_factory=set)
    unknown: list[str] = field(default_factory=list)
    """What couldn't be read, one sentence each."""
    local_charts: list[Chart] = field(default_factory=list)
    unrendered: list[UnrenderedChart] = field(default_factory=list)
    image_fields: list[Body] = field(default_factory=list)
    """Field specs for where kustomize's `images` apply besides containers; overlays inherit them."""
    field_specs: list[tuple[str, Body]] = field(default_factory=list)
    """Field specs for kustomize's other options, each with the option's name or, in a name reference, the kind."""
    rendered: list[UnrenderedChart] = field(default_factory=list)
    """The remote charts that Helm rendered, as their values describe them."""
    helm_requests: list[str] = field(default_factory=list)
    """The hash of each release that wasn't in the cache of rendered charts."""
    ignored: list[str] = field(default_factory=list)
    """The files with manifests that Argo CD or Flux is told to ignore."""

    def without_paths(self) -> RenderedFolder:
        """Return a copy without `paths` to use as a cache key, since a set's order differs between runs."""
        return replace(self, paths=set())

    def add(self, other: RenderedFolder) -> None:
        """Append another build's objects, charts and paths, up to `MAX_OBJECTS`: overlays can multiply objects."""
        if len(self.objects) + len(other.objects) > MAX_OBJECTS and TOO_MANY not in self.unknown:
            self.unknown.insert(0, TOO_MANY)
        for name in self.__dataclass_fields__:
            own = getattr(self, name)
            if isinstance(own, list):
                room = max(0, MAX_OBJECTS - len(own))
                own.extend(getattr(other, name)[:room])
        self.paths |= other.paths


def chart(name: Plain, version: Plain, repository: Plain) -> Chart:
    return Chart(text(name), text(version), strip_credentials(string(repository)))


class BlobCache:
    """A cache on disk of parsed files by Git blob ID, and of results derived from them. If damaged, it's empty."""

    def __init__(self, cache_dir: Path | None, repository: str) -> None:
        self.path = cache_dir / "gitops" / f"{repository}.documents" if cache_dir is not None else None
        self.results = Results(self.path and self.path.with_suffix(".applications"))
        self.kept: dict[str, msgspec.Raw] = {}
        if data := self.path and read_cached(self.path):
            self.kept = msgspec.msgpack.decode(data, type=dict[str, msgspec.Raw])
        self.used: dict[str, msgspec.Raw] = {}
        self.decoder = msgspec.msgpack.Decoder(ParsedFile)

    def get(self, blob_id: str) -> ParsedFile | None:
        raw = self.used.get(blob_id) or self.kept.get(blob_id)
        with contextlib.suppress(msgspec.DecodeError):
            parsed = self.decoder.decode(raw) if raw else None
            self.used |= {blob_id: raw} if raw else {}
            return parsed
        return None

    def put(self, blob_id: str, parsed: ParsedFile) -> None:
        if self.path is not None:
            self.used[blob_id] = msgspec.Raw(msgspec.msgpack.encode(parsed))

    def drop(self, blob_id: str) -> None:
        """Keep a file out of the cache, also if an earlier run has put it there."""
        self.used.pop(blob_id, None)

    def forget_unused(self) -> None:
        """Keep only the files that were used since the last call, before another commit is read."""
        self.kept = self.used or self.kept
        self.used = {}

    def save(self) -> None:
        if self.path is not None and self.used.keys() != self.kept.keys():
            write_cached(self.path, msgspec.msgpack.encode(self.used))
        self.results.save()


YAML = (".yaml", ".yml")
KUSTOMIZATION_FILES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
SOURCE_IGNORE = ".sourceignore"
EMPTY = ParsedFile([], [])


def _list_revisions(body: Body) -> Iterator[str]:
    if body.get("kind") == "GitRepository":
        yield string(dotted(body, "spec.ref.branch"))
    elif body.get("kind") in ("Application", "ApplicationSet"):
        for source in nested(body):
            if "repoURL" in source and "chart" not in source:
                yield string(source.get("targetRevision") or source.get("revision"))


class Repo:
    """The parsed files of a repository, and the problems found in them."""

    def __init__(
        self,
        tree: Tree,
        cache: BlobCache,
        settings: GitopsSettings,
        revisions: Revisions | None = None,
        remote_charts: RemoteCharts | None = None,
    ) -> None:
        self.tree = tree
        self.cache = cache
        self.settings = settings
        self.remote_charts = remote_charts
        """The cache of charts that Helm has rendered; None unless the `pull_charts` option is on."""
        self.helm_requests: set[str] = set()
        """The `helm_requests` of the builds that are deployed. Many others are only made to find the roots."""
        self.splits: tuple[Split, ...] = ()
        self.named_groups: Container[str] = frozenset()
        """The API groups of the kinds that the owner names. A file with such an object isn't cached."""
        self._revisions = revisions
        self._by_tree = {tree: self}
        self.parsed: dict[str, ParsedFile] = {}
        self.kustomizations: dict[str, str | None] = {}
        self.problems: set[DocumentProblem] = set(tree.problems)
        self.charts = frozenset(posixpath.dirname(p) for p in tree.files if posixpath.basename(p) == "Chart.yaml")
        self._growth = 0
        self.work = SharedWork(settings.max_work)
        self.progress = Ticker("following the repository's manifests")

    def at(self, revision: str) -> Repo | None:
        """Return the repository at the branch, tag or commit that a manifest names; None if that can't be read."""
        tree = self._revisions.find_tree(revision) if self._revisions else self.tree
        if tree is None:
            return self if revision == self._usual_branch else None
        if tree not in self._by_tree:
            self._by_tree[tree] = Repo(tree, self.cache, self.settings, remote_charts=self.remote_charts)
            self._by_tree[tree].work = self.work
            self._by_tree[tree].progress = self.progress
            self._by_tree[tree].named_groups = self.named_groups
            self._by_tree[tree].problems = self.problems
        return self._by_tree[tree]

    @cached_property
    def _usual_branch(self) -> str:
        """Return the branch that most manifests deploy from; empty if that looks like a version or a range."""
        branches: Counter[str] = Counter()
        for parsed in self.parsed.values():
            for document in parsed.documents:
                branches.update(_list_revisions(mapping(document.body)))
        usual = max(branches, key=branches.__getitem__, default="")
        return "" if any(map(str.isdigit, usual)) or "*" in usual else usual

    @cached_property
    def folders_with_source_ignore(self) -> list[str]:
        """The folders that have a `.sourceignore`, each before its subfolders."""
        files = (path for path in self.tree.files if f"/{path}".endswith(f"/{SOURCE_IGNORE}"))
        return sorted(map(posixpath.dirname, files))

    def build_within_budget(self, file: str, line: int, render: Callable[[], RenderedFolder]) -> RenderedFolder:
        """Call `render` within an application's work limit. Past it, report a problem and return an empty build."""
        self.progress.tick()
        if current_budget():  # it's a part of something that has one
            return render()
        with self.work.for_application():
            try:
                build = render()
                spend_on_values(*(obj.body for obj in build.objects), *build.values)  # others will walk through them
            except (LimitError, RecursionError) as error:
                excess = error if isinstance(error, LimitError) else "nested too deep"
                message = f"{AT_LIMIT} ({excess})"
                self.problem(file, line, "limit", message)
                build = RenderedFolder(unknown=[message])
            else:
                return build
        charts = self.remote_charts
        if charts is None:
            return build
        self.remote_charts = None  # the values still tell what they did before Helm rendered the charts
        try:
            return self.build_within_budget(file, line, render)
        finally:
            self.remote_charts = charts

    def problem(self, file: str, line: int, kind: ProblemKind, message: str) -> None:
        self.problems.add(DocumentProblem(Untrusted(file), line, kind, Untrusted(message)))

    def file(self, path: str) -> ParsedFile:
        if path not in self.parsed:
            self.parsed[path] = self.load(path)
            for flaw in self.parsed[path].flaws:
                self.problem(path, flaw.line, flaw.kind, flaw.message)
        return self.parsed[path]

    def load(self, path: str) -> ParsedFile:
        if path not in self.tree.files:
            return EMPTY
        self.progress.tick()
        blob_id = self.tree.blob_id(path)
        known = self.cache.get(blob_id)
        parsed = known or self._parse(path)
        if self._growth + parsed.growth > MAX_GROWTH:
            return refuse_file(f"aliases add more than {MAX_GROWTH} characters to the repository")
        self._growth += parsed.growth
        if self.named_groups and any(map(self._is_of_named_group, parsed.documents)):
            self.cache.drop(blob_id)
        elif known is None:
            self.cache.put(blob_id, parsed)
        return parsed

    def _is_of_named_group(self, document: YamlDocument) -> bool:
        return string(mapping(document.body).get("apiVersion")).rpartition("/")[0] in self.named_groups

    def _parse(self, path: str) -> ParsedFile:
        data = self.tree.read(path)
        return refuse_file(TOO_LARGE) if len(data) > MAX_FILE_BYTES else parse_file(data)

    def documents(self, path: str) -> list[YamlDocument]:
        spend(len(self.file(path).documents) * WORK_PER_OBJECT)
        return [document for document in self.file(path).documents if isinstance(document.body, dict)]

    def objects(self, path: str) -> list[Obj]:
        return [Obj(d.body, path, d.line) for d in self.documents(path) if is_object(d.body)]

    def value(self, path: str) -> dict[str, Plain]:
        """Return the first document of a file, such as values.yaml; empty if there's none."""
        documents = self.documents(path)
        return documents[0].body if documents else {}

    def text(self, path: str) -> str:
        """Return a file as text; empty if it's missing or too large."""
        if path not in self.tree.files:
            return ""
        self.progress.tick()
        data = self.tree.read(path)
        spend_characters(min(len(data), MAX_FILE_BYTES))
        if len(data) > MAX_FILE_BYTES:
            self.problem(path, 0, "limit", f"{TOO_LARGE}, so it wasn't read")
            return ""
        return decode(data)

    def kustomization(self, folder: str) -> str | None:
        """Return a folder's kustomization file; a Flux Kustomization with that file name isn't one."""
        if folder not in self.kustomizations:
            names = (posixpath.join(folder, name) for name in KUSTOMIZATION_FILES)
            file = next((name for name in names if name in self.tree.files), None)
            flux = file is not None and string(self.value(file).get("apiVersion")).startswith(FLUX_KUSTOMIZE)
            self.kustomizations[folder] = None if flux else file
        return self.kustomizations[folder]

    def is_chart_template(self, path: str) -> bool:
        folder = posixpath.dirname(path)
        while folder:
            parent = posixpath.dirname(folder)
            if posixpath.basename(folder) == "templates" and parent in self.charts:
                return True
            folder = parent
        return False

    def list_paths(self) -> Iterator[str]:
        """Yield the paths of YAML files, and of JSON files with Kubernetes objects."""
        count = 0
        for path in sorted(self.tree.files):
            if not path.endswith((*YAML, ".json")) or self.is_chart_template(path):
                continue
            count += 1
            if count > self.settings.max_files:
                detail = f"more than {self.settings.max_files} YAML and JSON files. Set 'path' or 'max_files'"
                raise GitopsError(detail, f"{NOT_READ}: it has more than {self.settings.max_files} files (max_files)")
            if path.endswith(YAML) or self.contains_object(path):
                yield path

    def contains_object(self, path: str) -> bool:
        known = self.cache.get(self.tree.blob_id(path))
        if known is not None:
            return any(is_object(document.body) for document in known.documents)
        data = self.tree.read(path)
        return len(data) <= MAX_FILE_BYTES and b'"apiVersion"' in data and b'"kind"' in data
