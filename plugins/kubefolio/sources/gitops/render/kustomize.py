"""Build kustomizations, as far as they decide what's deployed, where, and in which version."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import product
from urllib.parse import parse_qsl

from kubefolio.facts.image import repository_path
from kubefolio.facts.kinship import name_with_maker
from kubefolio.facts.repository import UNREAD_BASE
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string, strings
from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.budget import (
    spend,
    spend_on_values,
)
from kubefolio.sources.gitops.files.checkout import OwnRepository, join
from kubefolio.sources.gitops.files.documents import is_object
from kubefolio.sources.gitops.files.remote_charts import Archive
from kubefolio.sources.gitops.files.repository import FOREIGN_BASE, NO_RESOURCE, Obj, RenderedFolder, Repo, chart
from kubefolio.sources.gitops.files.submodules import locate_in_submodule
from kubefolio.sources.gitops.render import patches
from kubefolio.sources.gitops.render.field_specs import OPTIONS, edit_fields, set_replicas
from kubefolio.sources.gitops.render.helm import Helm, ReleaseToRender
from kubefolio.sources.gitops.render.images import apply_rules
from kubefolio.sources.gitops.render.name_references import follow_renamed, list_references
from kubefolio.sources.gitops.render.remote_bases import describe_remote_base, drop_vague_outlines, outline_patched
from kubefolio.sources.gitops.render.transformers import as_kustomization, edit_kustomization
from kubefolio.sources.gitops.render.uncertain import forget_tags, forget_unrendered_images
from kubefolio.sources.gitops.render.values import Values
from kubefolio.support.go_yaml import Plain, YamlError

REMOTE = re.compile(
    r"^(\w+://|[\w.-]+@[\w.-]+[:/]|git::|github\.com[/:]|gitlab\.com[/:]|bitbucket\.org[/:])|\?(ref|version)=|\.git(/|$)"
)
ENV_LINE = re.compile(r"^[ \t]*([\w.-]+)=(.*)$", re.MULTILINE)
MAX_DEPTH = 30
WORK_PER_OVERLAY = 400
CLUSTER_SCOPED = frozenset(
    {"Namespace", "CustomResourceDefinition", "ClusterRole", "ClusterRoleBinding", "StorageClass", "PersistentVolume"}
    | {"PriorityClass", "IngressClass", "GatewayClass", "ClusterIssuer", "APIService", "RuntimeClass"}
)
UNNAMED = frozenset({"Namespace", "CustomResourceDefinition", "APIService"})
NOT_EVALUATED = ("vars", "validators")
EDITED = ("images", "patches", "components", "namePrefix", "nameSuffix", "replicas")
"""The fields that Argo CD and Flux must write into the kustomization itself, as an overlay would differ."""


class Kustomize:
    def __init__(self, repo: Repo, helm: Helm, own: OwnRepository | None = None) -> None:
        self.repo = repo
        self.helm = helm
        self._own = own
        self._by_repo = {repo: self}
        self.built: dict[str, RenderedFolder] = {}
        self.building: set[str] = set()

    def at(self, revision: str) -> Kustomize | None:
        """Return the builder for a branch, tag or commit; None if that can't be read."""
        repo = self.repo.at(revision)
        if repo is None:
            return None
        if repo not in self._by_repo:
            self._by_repo[repo] = Kustomize(repo, Helm(repo))
        return self._by_repo[repo]

    def build_edited(self, folder: str, file: str, edits: Body) -> RenderedFolder:
        """Build a kustomization with the edits, like `images`, of the Application or Flux Kustomization in `file`."""
        build = RenderedFolder()
        if any(edits.get(key) for key in EDITED):
            build = self.overlay(folder, build, (), edits)
        else:
            build.add(self.build(folder))
        metadata = {key: edits.get(key) for key in ("namespace", "commonLabels", "commonAnnotations")}
        return self.transform(folder, file, metadata, build)

    def build(self, folder: str) -> RenderedFolder:
        """Build a folder like `kustomize build`, without remote resources."""
        if folder in self.building or len(self.building) > MAX_DEPTH:
            file = self.repo.kustomization(folder) or folder
            self.repo.problem(file, 0, "broken", "includes itself, or is nested too deep")
            return RenderedFolder()
        if folder not in self.built:
            self.building.add(folder)
            file = self.repo.kustomization(folder) or folder
            try:
                self.built[folder] = self.repo.build_within_budget(
                    file, 0, lambda: self.overlay(folder, RenderedFolder(), ())
                )
            finally:
                self.building.discard(folder)
        return self.built[folder]

    def overlay(
        self, folder: str, base: RenderedFolder, stack: tuple[str, ...], edits: Body | None = None
    ) -> RenderedFolder:
        file = self.repo.kustomization(folder)
        if file is None or folder in stack or len(stack) > MAX_DEPTH:
            reason = "has no kustomization file" if file is None else "includes itself"
            above = self.repo.kustomization(stack[-1]) if stack else None
            self.repo.problem(above or folder, 0, "not-found", f"{reason}: {folder}")
            return base
        spec = self.repo.value(file)
        if edits:
            spec = edit_kustomization(spec, edits)
        spend(WORK_PER_OVERLAY)
        spend_on_values(spec)
        build = RenderedFolder()
        build.add(base)
        build.paths |= {folder or ".", file}
        for entry in [*strings(spec.get("resources")), *strings(spec.get("bases"))]:
            build.add(self.resource(folder, file, entry, (*stack, folder)))
        self.generate(folder, file, spec, build)
        build = self.add_components(folder, file, spec, build, (*stack, folder))
        return self.transform(folder, file, spec, build)

    def add_components(
        self, folder: str, file: str, spec: Body, build: RenderedFolder, stack: tuple[str, ...]
    ) -> RenderedFolder:
        for entry in strings(spec.get("components")):
            target = self.repo.tree.folder(folder, entry)
            if target is None:
                self.elsewhere(file, entry, build)
            else:
                build = self.overlay(target, build, stack)
        return build

    def apply_overrides(self, folder: str, file: str, spec: Body, build: RenderedFolder) -> RenderedFolder:
        """Return a build with the overrides of an Application or Flux Kustomization, like `images`, applied."""
        return self.transform(folder, file, spec, self.add_components(folder, file, spec, build, (folder,)))

    def resource(self, folder: str, file: str, entry: str, stack: tuple[str, ...]) -> RenderedFolder:
        build = RenderedFolder()
        if file_of := self.repo.tree.file(folder, entry):
            build.objects += self.repo.objects(file_of)
            build.paths.add(file_of)
        elif (target := self.repo.tree.folder(folder, entry)) is not None:
            if target in stack or self.repo.kustomization(target) is None:
                return self.overlay(target, build, stack)
            build.add(self.build(target))
        elif base := self._build_own_base(entry):
            build.add(base)
        else:
            self.elsewhere(file, entry, build)
        return build

    def _build_own_base(self, url: str) -> RenderedFolder | None:
        """Build a remote base whose URL points to this repository; None for another, or an unreadable revision."""
        folder = self._own.find_base(url) if self._own else None
        if folder is None:
            return None
        options = dict(parse_qsl(url.partition("?")[2]))
        builder = self.at(options.get("ref") or options.get("version") or "HEAD")
        return builder.build(folder) if builder and builder.repo.kustomization(folder) else None

    def elsewhere(self, file: str, entry: str, build: RenderedFolder) -> None:
        entry = locate_in_submodule(self.repo, file, entry) or entry
        if REMOTE.search(entry):
            shown = repository_path(entry)
            self.repo.problem(file, 0, "not-read", f"{FOREIGN_BASE}: {shown}")
            build.unknown.append(f"{UNREAD_BASE}: {shown}")
            maker, _, path = shown.partition("/")
            project = name_with_maker(maker, path.partition("/")[0].removesuffix(".git"))
            build.unrendered.append(describe_remote_base(entry, project, file))
        elif not entry.endswith((".enc.yaml", ".sops.yaml")):
            self.repo.problem(file, 0, "not-found", f"{NO_RESOURCE}: {entry}")

    def generate(self, folder: str, file: str, spec: Body, build: RenderedFolder) -> None:
        for item in mappings(spec.get("configMapGenerator")):
            _add_generated(build, Obj(self.config_map(folder, item, build), file, 0), item, spec)
        for item in mappings(spec.get("secretGenerator")):
            _add_generated(build, Obj(_describe_generated("Secret", item), file, 0), item, spec)
        home = string(mapping(spec.get("helmGlobals")).get("chartHome")) or "charts"
        for item in mappings(spec.get("helmCharts")):
            self.inflate(folder, home, item, build, file)
        for entry in strings(spec.get("generators")):
            for obj in self.resource(folder, file, entry, (folder,)).objects:
                if obj.kind == "HelmChartInflationGenerator":
                    self.inflate(folder, string(obj.body.get("chartHome")) or home, obj.body, build, obj.file)

    def config_map(self, folder: str, item: Body, build: RenderedFolder) -> Body:
        """Generate a ConfigMap, without a hash in its name."""
        data: dict[str, str] = {}
        for entry in strings(item.get("envs")):
            if target := self.repo.tree.file(folder, entry):
                data.update(ENV_LINE.findall(self.repo.text(target)))
                build.paths.add(target)
        for literal in strings(item.get("literals")):
            key, _, value = literal.partition("=")
            is_quoted = value[:1] in ("'", '"') and value[1:].endswith(value[0])
            data[key] = value[1:-1] if is_quoted else value
        for entry in strings(item.get("files")):
            key, _, path = entry.rpartition("=")
            if target := self.repo.tree.file(folder, path):
                data[key or posixpath.basename(path)] = self.repo.text(target)
                build.paths.add(target)
        return _describe_generated("ConfigMap", item) | {"data": data}

    def inflate(self, folder: str, home: str, item: Body, build: RenderedFolder, file: str) -> None:
        """Add the chart of a `helmCharts` entry to a build, preferring a copy in the repository to the remote chart."""
        values = Values.of(self.helm_values(folder, item, build))
        if "://" in string(item.get("valuesFile")):
            values.certain = values.known
        remote = chart(item.get("name"), item.get("version"), item.get("repo"))
        release = ReleaseToRender.configured(item, remote.name, "")
        if remote.repository and remote.version:
            home = posixpath.join(home, f"{remote.name}-{remote.version}")
        local = join(folder, posixpath.join(home, remote.name))
        if local is not None and local in self.repo.charts:
            build.add(self.helm.install(local, values, release))
            return
        build.places.append(release.namespace)
        build.add(self.helm.install_remote(Archive(remote), values, release, (file, 0)))

    def helm_values(self, folder: str, item: Body, build: RenderedFolder) -> list[Body]:
        """Return the values of a `helmCharts` entry in layers, lowest precedence first, following `valuesMerge`."""

        def read(name: str) -> Body:
            target = self.repo.tree.file(folder, name)
            if not target:
                return {}
            build.paths.add(target)
            return self.repo.value(target)

        inline = mapping(item.get("valuesInline"))
        layers = [read(string(item.get("valuesFile"))), inline]
        if item.get("valuesMerge") == "merge":
            layers.reverse()
        elif item.get("valuesMerge") == "replace" and inline:
            layers = [inline]
        return [*layers, *map(read, strings(item.get("additionalValuesFiles")))]

    def transform(self, folder: str, file: str, spec: Body, build: RenderedFolder) -> RenderedFolder:
        """Apply a kustomization's changes in kustomize's order."""
        self._apply_patches(folder, file, spec | {"patchesJson6902": []}, build)
        self._read_configurations(folder, spec, build)
        build.objects = _edit_metadata(spec, build)
        if namespace := string(spec.get("namespace")):
            build.unrendered = [replace(chart, namespace=namespace) for chart in build.unrendered]
        if spec.get("namePrefix") or spec.get("nameSuffix"):
            build.unrendered = [replace(chart, has_affix=True) for chart in build.unrendered]
        self._apply_patches(folder, file, {"patches": spec.get("patchesJson6902")}, build)
        build.objects = drop_vague_outlines(build.objects, has_replacements=bool(spec.get("replacements")))
        for rule in mappings(spec.get("replicas")):
            build.objects = set_replicas(build.objects, rule)
        if rules := mappings(spec.get("images")) + mappings(spec.get("imageTags")):
            apply_rules(build, rules, mappings(spec.get("imageFields", build.image_fields)))
        for item in self.replacements(folder, spec, build):
            try:
                build.objects = patches.replace(build.objects, item)
            except patches.PatchError as error:
                self.repo.problem(file, 0, "broken", str(error))
        for entry in strings(spec.get("transformers")):
            self._apply_transformers(folder, file, entry, build)
        build.objects = follow_renamed(build)
        for key in NOT_EVALUATED:
            if spec.get(key) and any(obj.is_delivery for obj in build.objects):
                self.repo.problem(file, 0, "unsupported", f"{key} aren't supported")
        return build

    def _read_configurations(self, folder: str, spec: Body, build: RenderedFolder) -> None:
        for entry in strings(spec.get("configurations")):
            configuration = self.repo.value(self.repo.tree.file(folder, entry))
            spend_on_values(configuration)
            build.image_fields += mappings(configuration.get("images"))
            build.field_specs += list_references(configuration)
            for option in OPTIONS:
                build.field_specs += [(option, field) for field in mappings(configuration.get(option))]

    def _apply_patches(self, folder: str, file: str, spec: Body, build: RenderedFolder) -> None:
        for patch, target in self.patches(folder, spec, build):
            if is_object(patch) and not target:
                _add_outline(build, Obj(patch, file, 0))
            before = build.objects
            build.objects = self.patched(before, patch, target, file)
            if build.unrendered and build.objects == before:
                _note_unrendered_patch(build, patch)

    def _apply_transformers(self, folder: str, file: str, entry: str, build: RenderedFolder) -> None:
        """Apply one entry of `transformers`: a file, a folder or YAML."""
        if "\n" in entry:
            bodies = mappings(self.patch_documents(folder, {"patch": entry}, build))
            configured = RenderedFolder([Obj(body, file, 0) for body in bodies])
        else:
            configured = self.resource(folder, file, entry, (folder,))
        build.paths |= configured.paths
        specs = [as_kustomization(transformer) for transformer in configured.objects]
        for spec in specs or [None]:
            if spec is None:
                self.repo.problem(file, 0, "unsupported", "transformers that are plugins or remote aren't supported")
                build.unknown.append("a transformer that wasn't run may change its images")
                forget_tags(build)
            else:
                self.transform(folder, file, spec, build)

    def replacements(self, folder: str, spec: Body, build: RenderedFolder) -> Iterator[Body]:
        for item in mappings(spec.get("replacements")):
            for body in self.patch_documents(folder, item, build) if item.get("path") else [item]:
                yield from mappings(body if isinstance(body, list) else [body])

    def patches(self, folder: str, spec: Body, build: RenderedFolder) -> Iterator[tuple[Plain, Body]]:
        for entry in strings(spec.get("patchesStrategicMerge")):
            yield from ((body, {}) for body in self.patch_documents(folder, {"path": entry}, build))
        for item in [*mappings(spec.get("patches")), *mappings(spec.get("patchesJson6902"))]:
            for body in self.patch_documents(folder, item, build):
                yield body, mapping(item.get("target"))
                name = string(dotted(body, "metadata.name"))
                if name and dotted(item, "options.allowNameChange") is True:
                    yield [{"op": "replace", "path": "/metadata/name", "value": name}], mapping(item.get("target"))

    def patch_documents(self, folder: str, item: Body, build: RenderedFolder) -> list[Plain]:
        path = string(item.get("path"))
        if target := self.repo.tree.file(folder, path):
            build.paths.add(target)
            return [document.body for document in self.repo.file(target).documents]
        if isinstance(item.get("patch"), dict | list):  # as in older versions of Flux's API
            return [item["patch"]]
        inline = string(item.get("patch")) or (path if "\n" in path else "")
        try:
            bodies = [documents.parse(document.text) for document in documents.split(inline)]
        except YamlError:
            return []
        return [body for body in bodies if isinstance(body, dict | list)]

    def patched(self, objects: list[Obj], patch: Plain, target: Body, origin: str) -> list[Obj]:
        if isinstance(patch, dict) and not target:  # it names its object itself
            target = _find_own_target(Obj(patch, origin, 0), objects)
        if not target:
            return objects
        result: list[Obj] = []
        for obj in objects:
            changed: Obj | None = obj
            if patches.is_target(obj, target):
                try:
                    changed = apply(obj, patch)
                except patches.PatchError as error:
                    if obj.is_partial:  # the patch may be right, and change what's known of it
                        continue
                    self.repo.problem(origin, 0, "broken", str(error))
            result += [changed] if changed is not None else []
        return result


def _describe_generated(kind: str, item: Body) -> Body:
    """Return the ConfigMap or Secret that a kustomize generator makes, without its data."""
    metadata = {key: string(item[key]) for key in ("name", "namespace") if key in item}
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata, "data": {}}


def _add_generated(build: RenderedFolder, generated: Obj, item: Body, spec: Body) -> None:
    """Add a generated ConfigMap or Secret to a build; with `behavior`, merge it into a base's or replace that."""
    options = mappings([item.get("options"), spec.get("generatorOptions")])
    generated.is_hashed = not any(given.get("disableNameSuffixHash") is True for given in options)
    behavior = item.get("behavior")
    if behavior in ("merge", "replace"):
        target = _find_own_target(generated, build.objects)
        for position, obj in enumerate(build.objects):
            if target and patches.is_target(obj, target):
                kept = mapping(obj.body.get("data")) if behavior == "merge" else {}
                changed = obj.with_body(obj.body | {"data": kept | generated.body["data"]})
                changed.is_hashed = obj.is_hashed and generated.is_hashed
                build.objects[position] = changed
                return
    build.objects.append(generated)


def _find_own_target(patch: Obj, objects: list[Obj]) -> Body:
    """Return a `target` for a patch that has none: its kind and name, and its namespace if an object there matches."""
    if not patch.name or not patch.kind:
        return {}
    target = patches.literal({"name": patch.name, "kind": patch.kind, "group": patch.group})
    exact = target | patches.literal({"namespace": patch.namespace})
    return exact if any(patches.is_target(obj, exact) for obj in objects) else target


def _add_outline(build: RenderedFolder, patch: Obj) -> None:
    """Add a stand-in for a PVC or Ingress that a patch names and the build lacks, so must be in a remote base."""
    if outline := outline_patched(patch, build.unrendered):
        target = _find_own_target(patch, build.objects)
        if not any(patches.is_target(obj, target) for obj in build.objects):
            build.objects = build.objects + outline


def _note_unrendered_patch(build: RenderedFolder, patch: Plain) -> None:
    """Record a patch to an unrendered chart or base: save its `env` or ConfigMap data; forget images if it sets one."""
    if _changes_container_image(patch):
        forget_unrendered_images(build)
    settings = [section["env"] for section in nested(patch) if "env" in section]
    if mapping(patch).get("kind") == "ConfigMap":
        settings = [patch.get("data")]
    if settings and len({chart.name for chart in build.unrendered}) == 1:
        first, *others = build.unrendered
        build.unrendered = [replace(first, patched=(*first.patched, *settings)), *others]


def _changes_container_image(patch: Plain) -> bool:
    """Return whether a patch may replace the image of an existing container."""
    spend_on_values(patch)
    for section in nested(patch):
        if re.search(r"/containers/\d+/image$", string(section.get("path"))):
            return True
        if any("image" in container for container in mappings(section.get("containers"))):
            return True
    return False


def apply(obj: Obj, patch: Plain) -> Obj | None:
    """Return an object with a JSON patch (a list) or a strategic merge patch applied; None if the patch deletes it."""
    if isinstance(patch, list):
        body = patches.apply_json(obj.body, patch)
        return obj.with_body(body) if is_object(body) else obj
    return patches.apply_merge(obj, patch) if isinstance(patch, dict) else obj


def _edit_metadata(spec: Body, build: RenderedFolder) -> list[Obj]:
    """Return a build's objects with a kustomization's namespace, prefix, suffix, labels and annotations applied."""
    if "fieldSpecs" not in spec:
        further = [(option, field) for option, field in build.field_specs if field.get("path") != "metadata/name"]
        return edit_fields([renamed(obj, spec) for obj in build.objects], spec, further)
    own_namespace = {key: spec.get(key) for key in ("namespace", "unsetOnly")}  # it needs no field spec
    objects = [obj if obj.kind == "Namespace" else renamed(obj, own_namespace) for obj in build.objects]
    fields = [field for field in mappings(spec["fieldSpecs"]) if field.get("path") != "metadata/namespace"]
    edited = edit_fields(objects, spec, list(product(OPTIONS, fields)))
    if spec.get("namePrefix") or spec.get("nameSuffix"):
        return [old if old.kind in UNNAMED else new for old, new in zip(objects, edited, strict=True)]
    return edited


def renamed(obj: Obj, spec: Body) -> Obj:
    """Apply a kustomization's namespace, prefix, suffix, annotations and labels."""
    metadata = dict(obj.metadata)
    only_if_unset = spec.get("unsetOnly") is True
    keeps_namespace = only_if_unset and obj.namespace
    if spec.get("namespace") and obj.kind not in CLUSTER_SCOPED and not keeps_namespace:
        metadata["namespace"] = string(spec["namespace"])
    if spec.get("namespace") and obj.kind == "Namespace" and not only_if_unset:
        metadata["name"] = string(spec["namespace"])
    if obj.kind not in UNNAMED and (spec.get("namePrefix") or spec.get("nameSuffix")):
        metadata["name"] = string(spec.get("namePrefix")) + obj.name + string(spec.get("nameSuffix"))
    if mapping(spec.get("commonAnnotations")):
        metadata["annotations"] = {**obj.annotations, **mapping(spec["commonAnnotations"])}
    pairs = [mapping(spec.get("commonLabels")), *(mapping(item.get("pairs")) for item in mappings(spec.get("labels")))]
    labels = {key: value for pair in pairs for key, value in pair.items()}
    if labels:
        metadata["labels"] = {**mapping(obj.metadata.get("labels")), **labels}
    spend_on_values(metadata)
    return obj.with_body({**obj.body, "metadata": metadata}) if metadata != obj.metadata else obj
