"""Render Flux Kustomizations, HelmReleases and ResourceSets."""

from __future__ import annotations

import posixpath
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import cache, partial
from itertools import accumulate
from typing import NamedTuple

from kubefolio.facts.repository import Chart
from kubefolio.facts.values import Body, dotted, mapping, mappings, string, strings
from kubefolio.sources.gitops.files import documents, globs
from kubefolio.sources.gitops.files.budget import (
    LimitError,
    spend_on_top_level,
)
from kubefolio.sources.gitops.files.checkout import OwnRepository, join
from kubefolio.sources.gitops.files.documents import is_object
from kubefolio.sources.gitops.files.folders import is_retired_path
from kubefolio.sources.gitops.files.remote_charts import Archive
from kubefolio.sources.gitops.files.repository import (
    FLUX_KUSTOMIZE,
    NO_INPUTS,
    NO_PATH,
    SOURCE_IGNORE,
    YAML,
    Obj,
    RenderedFolder,
    Repo,
    chart,
)
from kubefolio.sources.gitops.follow.flux_artifacts import artifact_folder, list_origins
from kubefolio.sources.gitops.follow.flux_ignore import IgnoreRules
from kubefolio.sources.gitops.follow.flux_variables import substituted
from kubefolio.sources.gitops.render.gotemplate import TemplateLimitError, render
from kubefolio.sources.gitops.render.helm import Helm, ReleaseToRender
from kubefolio.sources.gitops.render.kustomize import Kustomize
from kubefolio.sources.gitops.render.template_functions import GoTemplateError
from kubefolio.sources.gitops.render.uncertain import forget_versions
from kubefolio.sources.gitops.render.values import Values, as_nulls, parse_parameter
from kubefolio.support.go_yaml import Plain, YamlError
from kubefolio.support.versions import parse_semver

BOOTSTRAPPED = "flux-system"
"""The name of the GitRepository that `flux bootstrap` creates, which points to the cluster's main repository."""
UNKNOWN = re.compile(r"\$\{([_a-zA-Z][_a-zA-Z0-9]*)\}")
_FILLED_IN_LATER = re.compile(r"\$\{|\b__[A-Z]\w*__\b")
"""Finds a placeholder in a path: a variable like `${CLUSTER}`, or a mark like `__ENV__` that an overlay replaces."""


Find = Callable[[Body, str], Obj | None]
"""Finds the object that a reference in a namespace points to."""
_IsIgnored = Callable[[str], bool]
"""Tells whether a source's artifact lacks a file of the repository."""


class ChartSource(NamedTuple):
    chart: Chart
    folder: str | None = None
    """The chart's folder if the chart is in this repository; else None."""
    known: bool = True
    """False if the HelmRepository or other source that the HelmRelease names isn't in this repository."""
    file: str = ""
    """The file of the source object, if that pins the chart's version, as an OCIRepository does."""
    archive: Archive | None = None
    """Where Helm can pull the chart from; None if it isn't in a chart repository or registry."""
    revision: str = ""
    """The branch, tag or commit at which to read the chart's `folder`."""
    values_files: tuple[str, ...] = ()
    """Files of the source that replace the chart's values.yaml."""
    tag: str = ""
    """The tag that the source is pinned to, if the chart is in another Git repository."""


class Flux:
    def __init__(self, repo: Repo, own: OwnRepository, kustomize: Kustomize, helm: Helm, find: Find) -> None:
        self.repo = repo
        self.own = own
        self.kustomize = kustomize
        self.helm = helm
        self.find = find
        self.applied: defaultdict[str, set[str]] = defaultdict(set)
        """The paths that Kustomizations apply from each OCI artifact or bucket, by the source's name."""
        self.applies_ignored = False
        """Whether only the repository's top `.sourceignore` counts, to learn what the other rules leave out."""

    def build(self, obj: Obj) -> RenderedFolder:
        """Render a Kustomization at the revision that its source pins."""
        source = self.find(mapping(obj.spec.get("sourceRef")), obj.namespace)
        revision = _pinned_revision(source) if self.folder(obj) is not None else ""
        return self._at_revision(revision, lambda flux: flux.build_folder(obj))

    def _at_revision(self, revision: str, render: Callable[[Flux], RenderedFolder]) -> RenderedFolder:
        pinned = self.kustomize.at(revision)
        if pinned is None:
            build = render(self)
            forget_versions(build, revision)
            return build
        flux = Flux(pinned.repo, self.own, pinned, pinned.helm, self.find)
        flux.applied = self.applied
        flux.applies_ignored = self.applies_ignored
        return render(flux)

    def build_folder(self, obj: Obj) -> RenderedFolder:
        """Render a Flux Kustomization from this renderer's files, ignoring the revision that its source pins."""
        folder = self.folder(obj)
        if folder is None:
            return RenderedFolder(unknown=["its source is another repository"])
        if folder not in self.repo.tree.folders:
            message = f"{NO_PATH}: Kustomization {obj.name}, {string(obj.spec.get('path'))}"
            self.repo.problem(obj.file, obj.line, "not-found", message)
            return RenderedFolder(unknown=[NO_PATH])
        if self.applies_ignored:
            return self.substituted(obj, self._build_files(obj, folder, None))
        is_ignored = cache(self._read_ignore_rules(obj, folder).ignores)
        return self.substituted(obj, _without_ignored(self._build_files(obj, folder, is_ignored), is_ignored))

    def _build_files(self, obj: Obj, folder: str, is_ignored: _IsIgnored | None) -> RenderedFolder:
        file = self.repo.kustomization(folder)
        if file and not (is_ignored and is_ignored(file)):
            return self.kustomize.build_edited(folder, obj.file, _list_edits(obj))
        return self.overridden(obj, folder, self.generated(folder, is_ignored))

    def _read_ignore_rules(self, obj: Obj, folder: str) -> IgnoreRules:
        """Return the rules of the source that a Kustomization's folder comes from."""
        path = string(obj.spec.get("path"))
        source = self.find(mapping(obj.spec.get("sourceRef")), obj.namespace)
        if source is not None and source.kind == "ExternalArtifact":
            origins = (origin for origin in list_origins(source, path) if self._locate(*origin) == folder)
            ref, path = next(origins)
            source = self.find(ref, "")
        root = folder.removesuffix(join("", path) or "").rstrip("/")
        return IgnoreRules(self.repo, source.spec if source else {}, root)

    def folder(self, obj: Obj) -> str | None:
        """Return the folder that a Kustomization applies; None if it's in another repository."""
        ref = mapping(obj.spec.get("sourceRef"))
        path = string(obj.spec.get("path")) or "."
        source = self.find(ref, obj.namespace)
        if source is not None and source.kind == "ExternalArtifact":
            return artifact_folder(source, path, self.repo.tree, self._locate)
        return self._locate({"namespace": obj.namespace} | ref, path)

    def _locate(self, ref: Body, path: str) -> str | None:
        """Return this repository's folder for a path in a Flux source; None if the source is another repository."""
        source = self.find(ref, "")
        url = string(source.spec.get("url")) if source is not None else ""
        if source is not None and self._builds_on_this_repository(source):
            return None
        if ref.get("kind") == "GitRepository":
            return join("", path) if not url or "${" in url or self.own.is_own(url, path) else None
        root = self.artifact_root(string(ref.get("name")), url, path)
        if root is None and not self.own.exists(path):
            return None
        return join(root or "", path.lstrip("/"))

    def _builds_on_this_repository(self, source: Obj) -> bool:
        """Return whether a GitRepository is another one that includes this one. Its folders often have our names."""
        names = (dotted(entry, "repository.name") for entry in mappings(source.spec.get("include")))
        included = filter(None, (self.find({"kind": source.kind, "name": name}, source.namespace) for name in names))
        includes_this = any(self.own.is_remote(string(other.spec.get("url"))) for other in included)
        return includes_this and not self.own.is_remote(string(source.spec.get("url")))

    def artifact_root(self, name: str, url: str, wanted: str = "") -> str | None:
        """Return the folder that an OCI artifact was built from: the one holding most paths that Flux applies from it.

        A URL that ends in the repository's name and a folder, like `oci://ghcr.io/me/infra/deploy`, comes first.
        """
        for own_name in sorted(self.own.names):
            below = url.rstrip("/").rpartition(f"/{own_name}/")[2]
            if below and below in self.repo.tree.folders:
                return below
        written = [path for path in self.applied[name] if not _FILLED_IN_LATER.search(path)]
        paths = {path for applied in written or [wanted] if (path := join("", applied))}
        roots: Counter[str] = Counter()
        for folder in self.repo.tree.folders:
            parts = folder.split("/")
            roots.update("/".join(parts[:depth]) for depth in range(len(parts)) if "/".join(parts[depth:]) in paths)
        is_own = name == BOOTSTRAPPED or (bool(url) and self.own.is_own(url))
        needed = max(len(paths) / 2, 1 if is_own else 2)
        likely = [root for root, count in roots.items() if count >= needed and not is_retired_path(f"{root}/")]
        return min(likely, key=lambda root: (-roots[root], root.count("/"), root), default=None)

    def generated(self, folder: str, is_ignored: _IsIgnored | None = None) -> RenderedFolder:
        """Render a folder without a kustomization as Flux does: its manifests, and subfolders with a kustomization.

        Without a source's rules, those of the repository's top `.sourceignore` apply.
        """
        build = RenderedFolder(paths={folder or "."})
        is_ignored = is_ignored or partial(globs.ignored, rules=globs.ignore_rules(self.repo.text(SOURCE_IGNORE)))

        def has_kustomization(candidate: str) -> bool:
            file = self.repo.kustomization(candidate)
            return file is not None and not is_ignored(file)

        built: list[str] = []
        for path in self.repo.tree.under(folder):
            if any(path.startswith(f"{done}/") for done in built):
                continue
            if is_ignored(path):
                build.ignored += [path] if self._has_manifests(path) else []
                continue
            parents = posixpath.dirname(path).removeprefix(folder).strip("/").split("/")
            candidates = (posixpath.join(folder, *parts) for parts in accumulate([part] for part in parents if part))
            inner = next(filter(has_kustomization, candidates), None)
            if inner is not None:
                built.append(inner)
                build.add(self.kustomize.build(inner))
            elif path.endswith(YAML) and not self.repo.is_chart_template(path):
                build.objects += self.repo.objects(path)
        return build

    def _has_manifests(self, path: str) -> bool:
        if path == self.repo.kustomization(posixpath.dirname(path)):
            return True
        return path.endswith(YAML) and not self.repo.is_chart_template(path) and bool(self.repo.objects(path))

    def overridden(self, obj: Obj, folder: str, build: RenderedFolder) -> RenderedFolder:
        """Apply a Flux Kustomization's patches, images, namespace and labels to the rendered objects."""
        return self.kustomize.apply_overrides(folder, obj.file, _list_edits(obj), build)

    def substituted(self, obj: Obj, build: RenderedFolder) -> RenderedFolder:
        """Substitute a Flux Kustomization's `postBuild` variables in the rendered objects."""
        post = mapping(obj.spec.get("postBuild"))
        if not post:
            return build
        variables: dict[str, str] = {}
        complete = True
        for item in mappings(post.get("substituteFrom")):
            source = self.find(item, obj.namespace) or self._find_external_secret(item, obj.namespace)
            data = _read_variables(source) if source is not None else {}
            variables |= data
            is_known = bool(data) or (source is None and _may_be_absent(item))
            complete = complete and is_known
        variables |= {key: string(value) for key, value in mapping(post.get("substitute")).items()}
        variables |= {key: f"${{{key}}}" for key, value in variables.items() if value == documents.NOT_KEPT}
        filled = (substituted(item, variables, complete=complete) for item in build.objects)
        build.objects = [item for item in filled if item.name]  # an unset variable can leave it without one
        return build

    def _find_external_secret(self, reference: Body, namespace: str) -> Obj | None:
        """Return the deployed ExternalSecret that makes the referenced Secret, if it has the same name."""
        if reference.get("kind") != "Secret":
            return None
        secret = self.find(reference | {"kind": "ExternalSecret"}, namespace)
        return secret if secret and dotted(secret.spec, "target.name") in (None, secret.name) else None

    def release(self, obj: Obj) -> RenderedFolder:
        """Render a HelmRelease, and apply its post-renderers."""
        source = self.chart_source(obj)
        build = self._at_revision(source.revision, lambda flux: flux.install(obj, source))
        for renderer in mappings(obj.spec.get("postRenderers")):
            options = mapping(renderer.get("kustomize"))
            edits = {"patches": _list_patches(options), "images": options.get("images")}
            build = self.kustomize.transform("", obj.file, edits, build)
        return build

    def install(self, obj: Obj, source: ChartSource) -> RenderedFolder:
        """Render the chart of a HelmRelease with its values."""
        build = RenderedFolder()
        values = self._read_values(obj, source, build)
        release = ReleaseToRender(release_name(obj), destination(obj))
        if source.folder is not None and source.folder in self.repo.charts:
            build.add(self.helm.install(source.folder, values, release))
            return build
        archive = source.archive or Archive(source.chart, is_packaged=False)
        build.add(self.helm.install_remote(archive, values, release, obj.place))
        build.paths |= {source.file} - {""}
        if not source.known:
            build.unknown.append("the source of its chart isn't in the repository")
        return build

    def _read_values(self, obj: Obj, source: ChartSource, build: RenderedFolder) -> Values:
        """Merge `valuesFiles`, `valuesFrom` and `values`; an entry with a `targetPath` overrides them all."""
        values = Values()
        if source.values_files and source.folder is not None:
            values.add(as_nulls(self.repo.value(posixpath.join(source.folder, "values.yaml"))))
        for name in source.values_files:
            if source.folder is not None and (path := self.repo.tree.file("", name)):
                values.add(self.repo.value(path))
                build.paths.add(path)
            elif source.folder is None and join("", name) != "values.yaml":
                values.add_unread()
                build.unknown.append(f"a values file isn't in the repository: {name[:200]}")
        by_path = {}
        for reference in mappings(obj.spec.get("valuesFrom")):
            content = self._read_reference(reference, obj.namespace, build)
            if content is None:
                continue
            name = f"{string(reference.get('kind'))} {string(reference.get('name'))}"[:200]
            if target := string(reference.get("targetPath")):
                by_path[target] = content
            elif content == documents.NOT_KEPT:
                values.add_unread()
                build.unknown.append(f"some of its values weren't read: {name}")
            else:
                values.add_yaml(content, name, build.unknown)
        values.add(mapping(obj.spec.get("values")))
        for target, content in by_path.items():
            unquoted = content.strip("'\"")
            values.set(target, parse_parameter(unquoted, is_text=unquoted != content))
        return values

    def _read_reference(self, reference: Body, namespace: str, build: RenderedFolder) -> str | None:
        """Return the text of a `valuesFrom` entry: `NOT_KEPT` if it can't be read, None if it may be left out."""
        holder = self.find(reference, namespace)
        if holder is None:
            return None if _may_be_absent(reference) else documents.NOT_KEPT
        build.paths.add(holder.file)
        key = string(reference.get("valuesKey")) or "values.yaml"
        return string(mapping(holder.body.get("data")).get(key)) or documents.NOT_KEPT

    def chart_source(self, obj: Obj) -> ChartSource:
        """Return the chart of a HelmRelease or HelmChart."""
        ref = mapping(obj.spec.get("chartRef"))
        if not ref or obj.kind == "HelmChart":
            spec = mapping(dotted(obj.spec, "chart.spec")) or obj.spec
            files = strings([spec.get("valuesFile")]) + strings(spec.get("valuesFiles"))
            return self._read_chart_spec(spec, obj.namespace)._replace(values_files=tuple(files))
        source = self.find(ref, obj.namespace)
        if source is None:
            return ChartSource(chart(ref.get("name"), "", ""), known=False)
        if source.kind == "HelmChart":
            return self.chart_source(source)._replace(file=source.file)
        if source.kind == "ExternalArtifact":
            return ChartSource(chart(source.name, "", ""), artifact_folder(source, ".", self.repo.tree, self._locate))
        return _read_oci_chart(source)

    def _read_chart_spec(self, spec: Body, namespace: str) -> ChartSource:
        ref = mapping(spec.get("sourceRef"))
        source = self.find(ref, namespace)
        options = source.spec if source else {}
        url = string(options.get("url"))
        if ref.get("kind") not in ("GitRepository", "Bucket"):
            remote = chart(spec.get("chart"), spec.get("version"), url)
            archive = Archive(remote, is_insecure=options.get("insecure") is True)
            return ChartSource(remote, known=source is not None, archive=archive)
        path = string(spec.get("chart"))
        unpackaged = chart(posixpath.basename(path.rstrip("/")), "", url)  # Flux ignores `version` for a folder
        file = source.file if source else ""
        if ref.get("kind") == "GitRepository" and (not url or self.own.is_own(url)):
            return ChartSource(unpackaged, join("", path), file=file, revision=_pinned_revision(source))
        return ChartSource(unpackaged, known=source is not None, file=file, tag=find_tag(source))


def _read_variables(source: Obj) -> dict[str, str]:
    """Return a ConfigMap's data as `postBuild` variables; a Secret's keys stay `${KEY}`. Empty if they aren't known."""
    if source.kind == "ConfigMap":
        return {key: string(value) for key, value in mapping(source.body.get("data")).items()}
    keys = _read_template(source) if source.kind == "ExternalSecret" else mapping(source.body.get("keys"))
    return {key: f"${{{key}}}" for key in keys}


def _without_ignored(build: RenderedFolder, is_ignored: _IsIgnored) -> RenderedFolder:
    """Return a build without what a kustomization takes from ignored files. Flux can't apply that."""
    files = {obj.file for obj in build.objects} | {base.file for base in build.unrendered}
    ignored = {file for file in files if is_ignored(file)}
    if not ignored:
        return build
    return replace(
        build,
        objects=[obj for obj in build.objects if obj.file not in ignored],
        unrendered=[base for base in build.unrendered if base.file not in ignored],
        paths=build.paths - ignored,
        ignored=[*build.ignored, *sorted(ignored)],
    )


def _read_template(external_secret: Obj) -> Body:
    """Return the data template of an ExternalSecret's Secret; empty if the Secret may have other keys too."""
    target = mapping(external_secret.spec.get("target"))
    template = mapping(target.get("template"))
    makes_secret = target.get("creationPolicy") in (None, "Owner", "Orphan") and "manifest" not in target
    has_only_data = template.get("mergePolicy") in (None, "Replace") and not template.get("templateFrom")
    return mapping(template.get("data")) if makes_secret and has_only_data else {}


def _may_be_absent(reference: Body) -> bool:
    """Return whether a reference that Git lacks counts as empty: an optional ConfigMap does, a Secret never."""
    return reference.get("optional") is True and reference.get("kind") == "ConfigMap"


def _list_edits(obj: Obj) -> Body:
    """Return a Flux Kustomization's overrides, like `patches` and `targetNamespace`, as kustomization.yaml fields."""
    metadata = mapping(obj.spec.get("commonMetadata"))
    return {
        **{key: obj.spec.get(key) for key in ("components", "images", "namePrefix", "nameSuffix")},
        "patches": _list_patches(obj.spec),
        "namespace": string(obj.spec.get("targetNamespace")),
        "commonAnnotations": mapping(metadata.get("annotations")),
        "commonLabels": mapping(metadata.get("labels")),
    }


def _list_patches(spec: Body) -> list[Body]:
    """Return the patches of a Kustomization or a post-renderer, with those in the fields of older API versions."""
    merge_patches = [{"patch": patch} for patch in mappings(spec.get("patchesStrategicMerge"))]
    return [*merge_patches, *mappings(spec.get("patches")), *mappings(spec.get("patchesJson6902"))]


def _pinned_revision(source: Obj | None) -> str:
    """Return the commit, tag, range or branch that a Flux source pins. An OCI tag only counts if it's a version."""
    if source is None:
        return ""
    ref = mapping(source.spec.get("ref"))
    if source.kind == "OCIRepository":
        tag = string(ref.get("tag"))
        return string(ref.get("digest")) or (tag if parse_semver(tag) and not ref.get("semver") else "")
    return next((string(ref[key]) for key in ("commit", "name", "semver", "tag", "branch") if ref.get(key)), "")


def find_tag(source: Obj | None) -> str:
    """Return the version that a GitRepository is pinned to; empty for a branch, a commit or a range."""
    tag = _pinned_revision(source).removeprefix("refs/tags/") if source and source.kind == "GitRepository" else ""
    return tag if parse_semver(tag) else ""


def _read_oci_chart(source: Obj) -> ChartSource:
    """Return the chart of an OCIRepository. As in Flux, `digest` wins over `semver`, and `semver` over `tag`."""
    ref = mapping(source.spec.get("ref"))
    tag, _, digest = string(ref.get("tag")).partition("@")
    digest = string(ref.get("digest")) or digest
    version = (tag or digest) if digest else (ref.get("semver") or tag)  # beside a digest, the tag is its label
    url = string(source.spec.get("url"))
    remote = chart(posixpath.basename(url.rstrip("/")), version, url)
    archive = Archive(remote, remote.repository.rstrip("/"), digest, source.spec.get("insecure") is True)
    return ChartSource(remote, file=source.file, archive=archive)


def release_name(obj: Obj) -> str:
    """Return the name that a HelmRelease has in Helm."""
    default = "-".join(filter(None, (string(obj.spec.get("targetNamespace")), obj.name)))
    return string(obj.spec.get("releaseName")) or default


def destination(obj: Obj) -> str:
    return string(obj.spec.get("targetNamespace")) or obj.namespace


def instance_as_kustomization(obj: Obj) -> Obj:
    sync = mapping(obj.spec.get("sync"))
    name = string(sync.get("name")) or obj.namespace or "flux-system"
    source = {"kind": string(sync.get("kind")) or "GitRepository", "name": name}
    # No file has the source that the operator creates, so its Secret is kept here.
    spec = {"path": sync.get("path"), "sourceRef": source, "pullSecret": sync.get("pullSecret")}
    metadata = {"name": name, "namespace": obj.namespace}
    return obj.with_body(
        {"apiVersion": f"{FLUX_KUSTOMIZE}/v1", "kind": "Kustomization", "metadata": metadata, "spec": spec}
    )


ACTION = re.compile(r"<<(.*?)>>", re.DOTALL)
GROUP = "fluxcd.controlplane.io"
QUOTED = re.compile(r"\n|: |:$| #|^[\s\-?:,\[\]{}#&*!|>'\"%@`]")
"""Strings that need quotes in YAML."""
INPUTS = re.compile(r"(?<![.$\w])inputs\b")


def expanded(objects: list[Obj], written: Iterable[Obj], repo: Repo) -> list[Obj]:
    """Return the objects, plus the objects that Flux Operator's ResourceSets among them generate."""
    sets = [obj for obj in objects if obj.kind == "ResourceSet" and obj.group == GROUP]
    providers = [obj for obj in written if obj.kind == "ResourceSetInputProvider"] if sets else []
    generated: list[Obj] = []
    for obj in sets:
        generated += _build_set(obj, providers, repo).objects
    return objects + generated


def _build_set(obj: Obj, providers: list[Obj], repo: Repo) -> RenderedFolder:
    return repo.build_within_budget(obj.file, obj.line, lambda: RenderedFolder(list(resources(obj, providers, repo))))


def resources(obj: Obj, providers: list[Obj], repo: Repo) -> Iterator[Obj]:
    given = mappings(obj.spec.get("inputs"))
    for provider in chosen(obj, providers):
        if provider.spec.get("type") == "Static":
            given.append(mapping(provider.spec.get("defaultValues")))
        else:
            kind = string(provider.spec.get("type")) or "inputsFrom"
            repo.problem(obj.file, obj.line, "undecidable", f"{NO_INPUTS}: ResourceSet {obj.name}, {kind}")
    for inputs in given or ([] if obj.spec.get("inputsFrom") else [{}]):
        try:
            bodies = [instantiated(item, inputs) for item in mappings(obj.spec.get("resources"))]
            printed = filled(string(obj.spec.get("resourcesTemplate")), inputs)
            bodies += [mapping(documents.parse(document.text)) for document in documents.split(printed)]
        except TemplateLimitError as error:
            raise LimitError(str(error)) from None
        except GoTemplateError, YamlError:
            message = f"a template can't be rendered: ResourceSet {obj.name}"
            repo.problem(obj.file, obj.line, "template", message)
            return
        generated = [obj.with_body(body) for body in bodies if is_object(body)]
        generated = [
            resource if resource.namespace else resource.with_metadata(namespace=obj.namespace)
            for resource in generated
        ]
        yield from (resource for resource in generated if resource.annotations.get(f"{GROUP}/reconcile") != "disabled")


def chosen(obj: Obj, providers: list[Obj]) -> Iterator[Obj]:
    """Yield the input providers that a ResourceSet selects, with an empty stand-in for any that Git lacks."""
    by_name: dict[str, Obj] = {}
    for item in mappings(obj.spec.get("inputsFrom")):
        labels = mapping(mapping(item.get("selector")).get("matchLabels"))
        named = [provider for provider in providers if provider.name == item.get("name")
                 or (labels and labels.items() <= mapping(provider.metadata.get("labels")).items())]  # fmt: skip
        by_name |= {provider.name: provider for provider in named or [Obj({}, obj.file, obj.line)]}
    yield from by_name.values()


def instantiated(value: Plain, inputs: Body) -> Plain:
    """Fill `<< inputs.x >>` into a ResourceSet's resource. Unquoted values are then parsed as YAML again."""
    spend_on_top_level(value)
    if isinstance(value, dict):
        return {filled(key, inputs): instantiated(item, inputs) for key, item in value.items()}
    if isinstance(value, list):
        return [instantiated(item, inputs) for item in value]
    if not isinstance(value, str) or "<<" not in value:
        return value
    text = filled(value, inputs)
    return text if QUOTED.search(value) else documents.parse(text)


def filled(template: str, inputs: Body) -> str:
    if "<<" not in template:
        return template
    head, end, tail = template.rpartition(">>")  # each << in the tail would be followed to its end
    converted = ACTION.sub(lambda action: "{{" + INPUTS.sub("$.inputs", action[1]) + "}}", head + end)
    return render(converted + tail, {"inputs": inputs})
