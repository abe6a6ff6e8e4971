"""Find the images in manifests and Helm values, and change them as kustomize does."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from kubefolio.facts.base import Untrusted
from kubefolio.facts.image import parse_image
from kubefolio.facts.kinship import is_same_name, is_similar_name
from kubefolio.facts.values import Body, dotted, mapping, mappings, string, text
from kubefolio.sources.gitops.files.budget import spend, spend_on_values
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, UnrenderedChart, ValueImage
from kubefolio.sources.gitops.render.operated import name_operated_image, read_own_pod
from kubefolio.support.go_yaml import Plain

CONTAINERS = ("containers", "initContainers", "ephemeralContainers")
POD_PARENTS = frozenset(
    {"Pod", "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob", "Rollout", "PodTemplate"}
    | {"ReplicationController"}
)
REFERENCE = re.compile(r"[a-zA-Z0-9][\w.\-/:]*(@sha256:[0-9a-f]{64})?\Z")
TAG = re.compile(r"\w[\w.+-]*")
DIGEST = re.compile(r"sha256:[0-9a-f]{64}")
_VALUE = re.compile(r"\{\{ ?\.Values\.([\w.]{1,200}) ?\}\}")
_MAX_TAG = 128

Change = Callable[[str], str]
"""A function that takes an image reference and returns its replacement."""


def split_image(image: str) -> tuple[str, str, str]:
    """Return an image's name, tag and digest."""
    bare, _, digest = image.partition("@")
    name, colon, tag = bare.rpartition(":")
    return (name, tag, digest) if colon and "/" not in tag else (bare, "", digest)


def join_image(name: str, tag: str, digest: str) -> str:
    """Return an image as `name:tag@digest`."""
    return ValueImage((), name, tag, digest).reference


def is_reference(value: Plain) -> bool:
    """Return whether a value can be an image, not a template or a sentence."""
    return isinstance(value, str) and bool(REFERENCE.match(value))


def read_image(value: Plain) -> str:
    """Return an image reference, without its tag if that's a placeholder like `${TAG}`; empty if its name is one."""
    image = string(value)
    if is_reference(image):
        return text(image.removesuffix(":"))
    name = split_image(image)[0]
    return text(name) if is_reference(name) else ""


def pod_specs(obj: Obj) -> Iterator[Body]:
    """Yield the specification of a workload's pods."""
    if obj.kind not in POD_PARENTS:
        yield from filter(None, [read_own_pod(obj)])
        return
    for path in ("spec", "template.spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"):
        spec = mapping(dotted(obj.body, path))
        if any(key in spec for key in CONTAINERS):
            yield spec


def of_objects(objects: Iterable[Obj]) -> set[Untrusted]:
    """Return the images of all containers."""
    images: set[str] = set()
    for obj in objects:
        if ":" in (operated := name_operated_image(obj)):
            images.add(read_image(operated))
        for spec in pod_specs(obj):
            for key in CONTAINERS:
                images.update(read_image(container.get("image")) for container in mappings(spec.get(key)))
    return {Untrusted(image) for image in images if image}


def of_build(build: RenderedFolder) -> set[Untrusted]:
    """Return the images in manifests, and those that values pin for charts that weren't rendered."""
    return of_objects(build.objects).union(*(list_pinned(chart.images) for chart in build.unrendered))


def list_pinned(images: Iterable[ValueImage]) -> set[Untrusted]:
    """Return the references of the images in Helm values that have a name, and a tag or a digest."""
    return {text(image.reference) for image in images if image.name and (image.tag or image.digest)}


def find_in_values(values: Plain, path: tuple[str, ...] = (), root: Body | None = None) -> Iterator[ValueImage]:
    """Yield the images in Helm values under usual keys like `image.repository`, except below `enabled: false`."""
    root = mapping(values) if root is None else root
    if isinstance(values, list):
        for item in mappings(values):
            yield from find_in_values(item, (*path, "[]"), root)
    section = mapping(values)
    if path and section.get("enabled") is False:
        return
    if image := _read_section(_with_filled_tag(section, root), path):
        yield image
    for key, value in section.items():
        if isinstance(value, dict | list):
            yield from find_in_values(value, (*path, key), root)


def _with_filled_tag(section: Body, root: Body) -> Body:
    """Return a section of Helm values with `{{ .Values.x }}` in its `tag` replaced by that value."""
    tag = string(section.get("tag"))
    reference = _VALUE.search(tag)
    value = dotted(root, reference[1]) if reference else None
    if reference and isinstance(value, str) and 0 < len(value) <= _MAX_TAG:
        return section | {"tag": tag.replace(reference[0], value, 1)}
    return section


def _read_section(section: Body, path: tuple[str, ...]) -> ValueImage | None:
    """Return the image that the section of Helm values at `path` sets; None if it sets neither a name nor a tag."""
    is_about_image = bool(path) and path[-1].lower().endswith("image")
    has_image_key = "repository" in section or "image" in section or "imageTag" in section
    if not (is_about_image or has_image_key):
        return None
    repository = string(section.get("repository"))
    name = string(section.get("image"))
    if is_about_image:  # outside of a section like `image` or `initImage`, these keys may mean anything
        repository = repository or string(section.get("repo"))
        name = name or string(section.get("name"))
    written = "/".join(filter(None, (repository, name)))
    if "://" in written:  # a URL, as of a Git or Helm repository
        return None
    may_be_bare_tag = is_about_image or "imageTag" in section  # the chart's defaults then have the name
    if not written and not may_be_bare_tag:
        return None
    image = _complete_image(written, section, path)
    return image if image.name or image.tag else None


def _complete_image(written: str, section: Body, path: tuple[str, ...]) -> ValueImage:
    """Return an image with its section's tag, digest and registry. An invalid part, like a template, is left empty."""
    name, tag, digest = split_image(written)
    if own_tag := string(section.get("tag") or section.get("imageTag")):
        tag, _, digest = own_tag.partition("@")
    digest = digest or string(section.get("digest"))
    registry = string(section.get("registry"))
    if name and registry and not name.startswith(f"{registry}/"):
        name = f"{registry}/{name}"
    return ValueImage(
        path,
        name if is_reference(name) else "",
        tag if TAG.fullmatch(tag) else "",
        digest if DIGEST.fullmatch(digest) else "",
    )


def compose(values: Body) -> str:
    """Return the image that values like `registry`, `repository` and `tag` make; empty without a name or version."""
    image = _read_section(values, ())
    return min(list_pinned([image] if image else []), default="")


def change_images(build: RenderedFolder, change_image: Change) -> None:
    """Apply `change_image` to each image in rendered containers, and in the values of unrendered charts."""
    spend_on_values(*(obj.body for obj in build.objects))
    build.objects = [obj.with_body(_change_containers(obj.body, change_image)) for obj in build.objects]
    build.unrendered = [_change_chart(chart, change_image) for chart in build.unrendered]


def _change_chart(chart: UnrenderedChart, change_image: Change) -> UnrenderedChart:
    spend(len(chart.images))
    images = (ValueImage(image.path, *split_image(change_image(image.reference))) for image in chart.images)
    return replace(chart, images=tuple(images))


def _change_containers(value: Plain, change_image: Change) -> Plain:
    if isinstance(value, list):
        return [_change_containers(item, change_image) for item in value]
    if not isinstance(value, dict):
        return value
    result = {key: _change_containers(item, change_image) for key, item in value.items()}
    for key in CONTAINERS:
        if isinstance(result.get(key), list):
            result[key] = _change_field(result[key], ["image"], change_image)
    return result


def _change_field(value: Plain, keys: Sequence[str], change_image: Change) -> Plain:
    if isinstance(value, list):
        return [_change_field(item, keys, change_image) for item in value]
    if not keys:
        return change_image(value) if isinstance(value, str) else value
    if keys[0] not in mapping(value):
        return value
    return value | {keys[0]: _change_field(value[keys[0]], keys[1:], change_image)}


def apply_rules(build: RenderedFolder, rules: list[Body], fields: list[Body]) -> None:
    """Apply a kustomization's `images` to all containers, and to the further fields that it configures."""
    change_image = partial(_follow_rules, rules)
    build.unrendered = [_name_main_image(chart, rules) for chart in build.unrendered]
    change_images(build, change_image)
    for field in fields:
        keys = string(field.get("path")).replace("[]", "").strip("/").split("/")
        spend_on_values(*(obj.body for obj in build.objects))
        for position, obj in enumerate(build.objects):
            if field.get("kind") in (None, obj.kind):
                build.objects[position] = obj.with_body(_change_field(obj.body, keys, change_image))


def _name_main_image(chart: UnrenderedChart, rules: list[Body]) -> UnrenderedChart:
    """Return an unrendered chart with its main image guessed from kustomize's `images`: `acme/notes` for `notes`.

    If a rule retags an image that the values don't name, the values' bare tags are dropped, as it may override them.
    """
    spend(len(rules) + len(chart.images))
    named = tuple(image for image in chart.images if image.name)
    targets = {string(rule.get("name")) for rule in rules if rule.get("newTag") or rule.get("digest")}
    others = sorted(filter(is_reference, targets - {name for one in named for name in (one.name, one.reference)}))
    for target in others:
        if is_same_name(parse_image(target).name, chart.name):
            rest = (image for image in named if not is_same_name(parse_image(image.name).name, chart.name))
            return replace(chart, images=(*rest, ValueImage(("image",), target)))
    for target in others:
        program = parse_image(target).name
        if not chart.release and is_similar_name(program, chart.name):  # `acme/notes` in the base `docker-notes`
            named += (ValueImage((program,), target),)
    return replace(chart, images=named) if others else chart


def _follow_rules(rules: list[Body], image: str) -> str:
    spend(len(rules))
    name, tag, digest = split_image(image)
    for rule in rules:
        if not name or rule.get("name") not in (name, f"{name}:{tag}"):
            continue
        name = string(rule.get("newName")) or name
        if rule.get("newTag") or rule.get("digest"):
            tag = string(rule.get("newTag"))
            digest = string(rule.get("digest"))
        elif rule.get("tagSuffix"):
            tag = ""  # kustomize adds the suffix once or twice, depending on its version
            digest = ""
    return join_image(name, tag, digest)


def replaced(objects: list[Obj], rules: list[Body]) -> list[Obj]:
    """Return the objects with a kustomization's `images` rules applied."""
    build = RenderedFolder(objects)
    apply_rules(build, rules, [])
    return build.objects


def change(value: Plain, rules: dict[str, Body]) -> Plain:
    """Return a manifest with its containers' images changed by kustomize `images` rules, given by image name."""
    return _change_containers(value, _by_name(rules))


def _by_name(rules: dict[str, Body]) -> Change:
    return partial(_follow_rules, [rule | {"name": name} for name, rule in rules.items()])
