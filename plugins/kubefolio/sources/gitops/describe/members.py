"""Describe rendered workloads as `Member`s: the input of the rules that group workloads into applications."""

import posixpath
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace

from kubefolio.facts.grouping.members import RELEASE_KINDS, WORKLOADS, Member, MemberKey, describe_workload
from kubefolio.facts.kinship import is_collection, is_store, name_folder
from kubefolio.facts.values import dotted, mapping, mappings, string
from kubefolio.integrations.shared.mentions import find_mentions, list_services_meant
from kubefolio.sources.gitops.describe import network
from kubefolio.sources.gitops.files.folders import find_own_folder
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, UnrenderedChart
from kubefolio.sources.gitops.render.images import pod_specs, read_image
from kubefolio.sources.gitops.render.operated import find_operator

_FLUX_ITSELF = "gotk-components.yaml"


def is_workload(obj: Obj) -> bool:
    """Return whether an object is a workload, apart from Flux's controllers in `gotk-components.yaml`."""
    return obj.kind in WORKLOADS and not obj.file.endswith(_FLUX_ITSELF)


def read_pod_labels(obj: Obj) -> dict[str, str]:
    """Return the labels of a workload's pods."""
    spec = mapping(dotted(obj.spec, "jobTemplate.spec")) or obj.spec
    return {label: string(value) for label, value in mapping(dotted(spec, "template.metadata.labels")).items()}


class Members:
    """The workloads, releases and unrendered charts in a build, described for grouping into applications."""

    def __init__(self, build: RenderedFolder, namespace: str) -> None:
        """Take rendered manifests, and the default namespace for objects that set none."""
        self.by_key: dict[MemberKey, Member] = {}
        self.objects = defaultdict[MemberKey, list[Obj]](list)
        self.charts = defaultdict[MemberKey, list[UnrenderedChart]](list)
        self.others: list[Obj] = []
        """The objects that run no pods, such as Services, routes and ConfigMaps."""
        self._namespace = namespace
        self._in_folder: dict[str, str] = {}
        for obj in build.objects:
            if obj.namespace and not is_collection(name_folder(_find_folder(obj))):
                self._in_folder.setdefault(_find_folder(obj), obj.namespace)
        for obj in build.objects:
            if member := self._describe(obj):
                self.by_key[member.key] = replace(member, folder=_find_folder(obj), file=obj.file)
                self.objects[member.key].append(obj)
            elif not obj.is_delivery:
                self.others.append(obj)
        for chart in build.unrendered:
            self._add_chart(chart)
        self.selected = self._index_selected()
        """The workloads that each Service selects, by the Service's namespace and name."""
        if len(self.by_key) > 1:
            self._link()

    def find_namespace(self, obj: Obj) -> str:
        """Return an object's namespace; if nothing sets it, the namespace of other objects in its folder."""
        return obj.namespace or self._namespace or self._in_folder.get(_find_folder(obj), "")

    def _describe(self, obj: Obj) -> Member | None:
        if obj.is_delivery and obj.kind in RELEASE_KINDS:
            return _describe_release(obj)
        key = MemberKey(obj.kind, self.find_namespace(obj), obj.name)
        if operated := find_operator(obj):
            return Member(key, obj.name, images=(operated.image,), is_store=bool(operated.store))
        if not is_workload(obj):
            return None
        images: list[str] = []
        for spec in pod_specs(obj):
            images += [read_image(container.get("image")) for container in mappings(spec.get("containers"))]
        part_of = string(mapping(obj.metadata.get("labels")).get("app.kubernetes.io/part-of"))
        return describe_workload(key, read_pod_labels(obj), part_of, tuple(images))

    def _add_chart(self, chart: UnrenderedChart) -> None:
        folder = find_own_folder(posixpath.dirname(chart.file))
        default = self._namespace if chart.release else ""  # a remote base brings its own
        namespace = chart.namespace or default or self._in_folder.get(folder, "")
        key = MemberKey("Chart", namespace, chart.full_name)
        title = chart.release or chart.name
        self.by_key[key] = Member(key, title, chart.release, is_store=is_store(chart.name), folder=folder)
        self.charts[key].append(chart)

    def _index_selected(self) -> dict[tuple[str, str], set[MemberKey]]:
        selected: dict[tuple[str, str], set[MemberKey]] = {}
        by_label = defaultdict[tuple[str, str, str], set[MemberKey]](set)
        for key, (obj, *_) in self.objects.items():
            for label, value in read_pod_labels(obj).items():
                by_label[key.namespace, label, value].add(key)
            if operated := find_operator(obj):
                selected |= {(key.namespace, service.format(obj.name)): {key} for service in operated.services}
        for obj in self.others:
            if obj.kind == "Service" and (selector := mapping(obj.spec.get("selector"))):
                namespace = self.find_namespace(obj)
                matches = [by_label[namespace, label, string(value)] for label, value in selector.items()]
                selected[namespace, obj.name] = set.intersection(*sorted(matches, key=len))
        return selected

    def _link(self) -> None:
        """Give each workload the hosts that route to it, and the workloads whose Services its pod spec names."""
        hosts = defaultdict[MemberKey, set[str]](set)
        for obj in self.others:
            for service, names in self.list_served(obj):
                for key in self.selected.get(service, ()):
                    hosts[key].update(names)
        for key, objects in self.objects.items():
            uses = frozenset(self._list_used(objects[0], key.namespace))
            self.by_key[key] = replace(self.by_key[key], hosts=frozenset(hosts[key]), uses=uses)

    def list_served(self, obj: Obj) -> Iterator[tuple[tuple[str, str], Sequence[str]]]:
        """Yield ((namespace, Service), hosts) for each backend of a route; nothing if the object isn't a route."""
        if obj.kind in network.KINDS:
            for route in network.routes([obj], (), network.ReleaseName("", self.find_namespace(obj))):
                yield from route.list_served()

    def _list_used(self, obj: Obj, namespace: str) -> Iterator[MemberKey]:
        for mention in find_mentions(list(pod_specs(obj)), namespace):
            for service in list_services_meant(mention):
                yield from self.selected.get(service, ())


def _describe_release(release: Obj) -> Member:
    if release.kind == "Application":
        namespace = string(dotted(release.spec, "destination.namespace"))
    else:
        namespace = string(release.spec.get("targetNamespace")) or release.namespace
    charts = (string(dotted(release.spec, key)) for key in ("chart.spec.chart", "chartRef.name", "source.chart"))
    key = MemberKey(release.kind, namespace, release.name)
    return Member(key, release.name, release.name, is_application=True, is_store=any(map(is_store, charts)))


def _find_folder(obj: Obj) -> str:
    """Return the folder of an object's application: `immich` for the object `immich-ml` in `immich/ml`."""
    folder = find_own_folder(posixpath.dirname(obj.file))
    parent = posixpath.dirname(folder)
    parent_name = name_folder(parent)
    if obj.name.startswith(f"{parent_name}-") and not is_collection(parent_name):
        return parent
    return folder
