"""Find the volume claims that manifests, operators' objects and Helm values ask for."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile
from typing import Any, NamedTuple

from msgspec.structs import replace

from kubefolio.facts.grouping.members import RELEASE_KINDS, WORKLOADS
from kubefolio.facts.storage import Namer, VolumeClaim
from kubefolio.facts.stores import STORES
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string
from kubefolio.integrations import KINDS
from kubefolio.integrations.kubernetes.storage import OLDER_CLASS
from kubefolio.sources.gitops.describe.guesses import app_template
from kubefolio.sources.gitops.describe.guesses.unused_volumes import is_unused
from kubefolio.sources.gitops.describe.network import ReleaseName, parse_declared
from kubefolio.sources.gitops.files.documents import is_object
from kubefolio.sources.gitops.files.repository import Obj, UnrenderedChart
from kubefolio.sources.gitops.render.known_charts import find_chart
from kubefolio.sources.gitops.render.operated import find_operator, read_own_pod
from kubefolio.support.go_yaml import Plain

_KIND = next(kind for kind in KINDS if kind.field == "volume_claims")
_MAX_REPLICAS = 32
_STORAGE_KEY = re.compile(r"persist|storage(spec|_requirements)?$|pvc|volumeclaim|volume$", re.IGNORECASE)
_CLAIM_KEY = re.compile(r"persistence|persistentvolume(claim)?|pvc|datastorage|volumeclaimtemplate", re.IGNORECASE)
"""Keys in Helm values, like `persistence`, that create a PVC when enabled, even without a size."""
_OTHER_KEY = re.compile(
    r"ephemeral|workvolume|emptydir|^(resources|env|config[mM]aps?|annotations|storages)$", re.IGNORECASE
)
_SIZES = (
    "resources.requests.storage",
    "requests.storage",
    "size",
    "Size",
    "storageSize",
    "volumeSize",
    "storage",
    "requestedSize",
    "storageRequest",
    "dataStorage",
    "capacity",
)
_SIZE = re.compile(r"[\d.]+[KMGTP]i?|\$\{.*")
_CLASSES = ("storageClassName", "storageClass", "storageclass", "className", "class")
_GLOBAL_CLASSES = ("global.storageClass", "global.defaultStorageClass")
_CLAIM_KINDS = ("pvc", "persistentvolumeclaim", "persistent-claim")
_CLAIM_TYPES = (*_CLAIM_KINDS, "", "statefulset", "sts", "dynamic")
_OTHER_TYPES = ("configmap", "emptydir", "hostpath", "nfs", "secret")
_EXISTING = ("existingClaim", "existingClaimName", "existingVolume", "useExisting", "hostPath")
_WRAPPERS = ("spec", "pvcTemplate", "volumeClaimTemplate")
_POD_PARTS = ("spec", "volumeSpec", "statefulset", "dataDirs", "jetstream", "fileStore")
"""Keys that may lie between a pod's settings and its volume's in Helm values, and don't start another pod."""
_COUNTS = ("replicas", "replicaCount", "count", "servers", "deployment.replicaCount", "statefulset.replicas")
_QUORUM = 3
"""The default number of replicas in charts whose servers elect a leader, such as Vault and NATS."""
_STATEFUL_CHARTS = "|".join(chart for store in STORES for chart in store.stateful_charts)
_STATEFUL = re.compile(
    rf"\b({_STATEFUL_CHARTS}|statefulset|sts|volumeclaimtemplates?|pools)\b"
    r"(?!.*\b(backup|dashboards|disasterrecovery|grafana|snapshots|vmselect)\b"
    r"|-(commander|connect|exporter|insight|operator|secrets|ui)\b)"
)
"""Names of charts, keys and kinds that mean a StatefulSet, with one PVC per pod, such as `postgresql`."""
_NOT_AN_OWNER = re.compile(
    r"Template|Polic(y|ies)|Backup|Restore|Snapshot|Schedule|Replication(Source|Destination)|Composition|Machine|Helm"
    r"|Autoscaler|Trigger"
    r"|(Class|Claim|Config|Definition|Job|Profile|Quota|Repository|Run|Release|Pipeline|Task|Workflow|Sensor)$"
)
"""Custom kinds whose volume settings create no lasting PVC for them, such as backups, templates and jobs."""
_CLAIM_WORDS = re.compile(r"persist|pvc|claim", re.IGNORECASE)
_MONITORS = {
    "Prometheus": ("prometheus", "db"),
    "Alertmanager": ("alertmanager", "db"),
    "ThanosRuler": ("thanos-ruler", "data"),
}
"""For each Prometheus operator kind, the prefix of its StatefulSet's name and the suffix of its volume's."""
_KUBEVIRT = ("kubevirt.io", "cdi.kubevirt.io")
_CLAIM_NAME = re.compile(r"[a-z0-9][a-z0-9.-]*|[^$]*\$\{.*")
"""Matches a valid PVC name, or a name with a `${variable}`. Anything else is taken for a placeholder."""
_MOUNT_KEY = re.compile(r"persist|storage|pvc|volume|mount|existing", re.IGNORECASE)
"""Keys below which `claimName` means a PVC. Elsewhere, it may mean a claim in an OIDC token."""


class _Request(NamedTuple):
    """A PVC that Helm values or a custom resource ask for."""

    words: tuple[str, ...]
    """The keys that distinguish this PVC from the chart's others, such as `primary`; used to guess its name."""
    spec: Body
    replicas: int
    path: tuple[str, ...]
    settings: Body
    pod: Body
    """The section of the values that configures the pods which mount this PVC."""
    named_by: Namer = ""


class ChartVolume(NamedTuple):
    """A PVC in a chart's values or a custom resource, with the settings of the volume and of its pods."""

    claim: str
    name: str
    """The volume's probable name in the pod spec; empty if the chart decides."""
    settings: Body
    component: Body
    """The section of the values for the chart's component that mounts the volume."""


def claims(
    objects: Iterable[Obj], values: Iterable[Any], place: ReleaseName, chart_name: str = "", chart_version: str = ""
) -> tuple[VolumeClaim, ...]:
    """Return the PVCs that an application's manifests and Helm values ask for.

    Guessed names are marked by `named_by`.
    """
    declared: list[VolumeClaim] = []
    for obj in objects:
        declared += [_parse(name, spec, place.of(obj), _find_namer(obj)) for name, spec in _list_of_object(obj)]
    for chart_values in values:
        for name, request in _list_of_chart(chart_values, chart_name, chart_version, place.name):
            declared.append(_parse(name, request.spec, place, request.named_by))
    return tuple(dict.fromkeys(declared))


def list_unrendered(asked_for: Iterable[VolumeClaim], rendered: Sequence[VolumeClaim]) -> Iterator[VolumeClaim]:
    """Yield the PVCs guessed from Helm values that weren't rendered: each rendered PVC cancels a guess of its size."""
    sizes = Counter(claim.requested_bytes for claim in rendered)
    endings = {claim.name.rpartition("-")[2] for claim in rendered}
    for claim in sorted(asked_for, key=lambda claim: claim.name.rpartition("-")[2] not in endings):
        sizes[claim.requested_bytes] -= 1
        if sizes[claim.requested_bytes] < 0:
            yield claim


def list_mounts(objects: Iterable[Obj], charts: Iterable[UnrenderedChart]) -> set[str]:
    """Return the names of the claims that workloads, releases and charts mount."""
    names: set[str] = set()
    for obj in objects:
        if obj.kind in (*WORKLOADS, *RELEASE_KINDS) or read_own_pod(obj) or _may_own_volumes(obj):
            names.update({name for name, _ in _find_mounts(obj.spec)} - _list_replaced(obj))
    for chart in charts:
        for name, path in _find_mounts(chart.values):
            is_in_pod_spec = path[-1:] == ("persistentVolumeClaim",)  # charts pass those on as they are
            if is_in_pod_spec or not is_unused(chart.name, chart.values, path, chart.version):
                names.add(ReleaseName(chart.release, chart.namespace).fill(name) if chart.release else name)
    return names


def _list_replaced(obj: Obj) -> set[str]:
    """Return the PVCs in a StatefulSet's `volumes` that a `volumeClaimTemplates` entry of the same name overrides."""
    templates = {string(dotted(one, "metadata.name")) for one in mappings(obj.spec.get("volumeClaimTemplates"))}
    replaced = (
        one for one in mappings(dotted(obj.spec, "template.spec.volumes")) if string(one.get("name")) in templates
    )
    return {string(dotted(volume, "persistentVolumeClaim.claimName")) for volume in replaced}


def _find_mounts(section: Body, path: tuple[str, ...] = ()) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each PVC that a spec or Helm values mount, as by `existingClaim`, with the keys that lead to it."""
    kind = string(section.get("type")).lower()
    if section.get("enabled", section.get("enable")) is False or kind in _OTHER_TYPES:
        return
    names = [section.get("existingClaim"), section.get("existingClaimName")]
    if section.get("useExisting") is True and path[-1:] == ("persistence",):
        names.append(section.get("name"))
    if "claimName" in section and any(map(_MOUNT_KEY.search, (kind, *path))):
        names.append(section["claimName"])
    yield from ((name, path) for name in names if isinstance(name, str) and _is_claim_name(name))
    for key, value in section.items():
        for child in [value] if isinstance(value, dict) else mappings(value):
            yield from _find_mounts(child, (*path, key))


def _is_claim_name(name: str) -> bool:
    return bool(_CLAIM_NAME.fullmatch(ReleaseName("release", "namespace").fill(name)))


def list_chart_volumes(chart: UnrenderedChart) -> Iterator[ChartVolume]:
    """Yield the PVCs that an unrendered chart's values ask for, and each `existingClaim` in their `persistence`."""
    for claim, request in _list_of_chart(chart.values, chart.name, chart.version, chart.full_name):
        component = chart.values
        for key in takewhile(lambda key: not _STORAGE_KEY.search(key), request.path):
            component = mapping(component.get(key))
        name = "" if _STORAGE_KEY.search(request.path[-1]) else request.path[-1]
        if "persistentVolumeClaim" in request.path[:-1] and request.words:  # listed by the parts that mount them
            name = ""
            component = mapping(component.get(request.words[0])) or component
        yield ChartVolume(claim, name, request.settings, component)
    for component in nested(chart.values):
        persistence = mapping(component.get("persistence"))
        for name, settings in {"": persistence, **persistence}.items():
            if claim := string(mapping(settings).get("existingClaim")):
                yield ChartVolume(claim, name, settings, component)


def list_operator_volumes(obj: Obj) -> Iterator[ChartVolume]:
    """Yield the PVCs that an operator creates for a custom resource."""
    for claim, request in _list_of_operator(obj) if _may_own_volumes(obj) else ():
        yield ChartVolume(claim, "", request.settings, request.pod)


def _list_of_chart(values: Body, chart_name: str, version: str, prefix: str) -> Iterator[tuple[str, _Request]]:
    if isinstance(values.get("dataStorage"), str):  # the older form of Atlantis's `volumeClaim`
        values = {"volumeClaim": {key: values.get(key) for key in ("dataStorage", "storageClassName")}} | values
    template_version = version if chart_name == app_template.CHART else ""  # other charts use its library
    for request in _find_requests(values, (), 1, values):
        if is_unused(chart_name, values, request.path, version):
            continue
        is_numbered = False
        is_certain = chart_name == app_template.CHART
        match request.path:
            case ("controllers", controller, "statefulset", "volumeClaimTemplates", template):
                name = f"{template}-{app_template.name_controller(values, controller, prefix, template_version)}"
                is_numbered = True
            case ("persistence", key) if chart_name == app_template.CHART:
                name = app_template.name_claim(values, key, prefix, version)
            case _:
                written = _read_claim_name(request)
                is_certain = bool(written)
                name = written or "-".join((prefix, *request.words))
        count = _count_chart_claims(request, chart_name, is_part=request.pod is not values)
        named = request if is_certain and (count == 1 or is_numbered) else request._replace(named_by="chart")
        for number in range(count):
            yield (f"{name}-{number}" if count > 1 or is_numbered else name), named


def _read_claim_name(request: _Request) -> str:
    """Return the name that Helm values give a PVC, as by `claimName` or `pvc.name`; empty if they give none."""
    is_claim = any(key.lower() in ("pvc", "persistentvolumeclaims") for key in request.path[-2:])
    names = (request.settings.get("claimName"), request.settings.get("name") if is_claim else "")
    return next(filter(None, map(string, names)), "")


def _count_chart_claims(request: _Request, chart_name: str, *, is_part: bool) -> int:
    """Return how many PVCs a volume in Helm values makes: one per replica for a StatefulSet, else usually one."""
    known = find_chart(chart_name)
    pod = request.pod
    kinds = (pod.get("kind"), pod.get("type"), dotted(pod, "deployment.kind"), request.settings.get("type"))
    modes = (pod.get("mode"), pod.get("architecture"))
    is_standalone = "standalone" in modes or (known.is_standalone and "replicaset" not in modes)
    description = " ".join((chart_name, *map(string, kinds), *request.path)).lower()
    is_stateful = "statefulSet" in modes or dotted(pod, "statefulSet.enabled") is True or _STATEFUL.search(description)
    is_deployment = "Deployment" in kinds or "deployment" in modes
    if is_deployment or is_standalone or not is_stateful:
        return 1
    if is_part and known.drops_empty_parts and _read_pods(pod) == 0:
        return 0
    if request.path[:1] != ("replica",):
        return _count_claims(pod, 1)
    if known.adds_primary and pod.get("enabled") and "replicaCount" not in pod:
        return _count(pod.get("replicas"), 2) + 1
    return _count_claims(pod, 1 if "enabled" in pod else known.default_replicas)


def _list_of_object(obj: Obj) -> Iterator[tuple[str, Body]]:
    if obj.kind == "PersistentVolumeClaim":
        yield obj.name, _read_claim(obj.body)
    elif obj.kind == "StatefulSet" or ("volumeClaimTemplates" in obj.spec and read_own_pod(obj)):
        count = _count(obj.spec.get("replicas"))
        suffixes = [f"-{number}" for number in range(count)] if obj.kind == "StatefulSet" or count > 1 else [""]
        for template in mappings(obj.spec.get("volumeClaimTemplates")):
            prefix = string(dotted(template, "metadata.name"))
            for suffix in suffixes:
                yield f"{prefix}-{obj.name}{suffix}", _read_claim(template)
    elif obj.kind in ("ClickHouseInstallation", "ClickHouseKeeperInstallation"):
        yield from _list_of_clickhouse(obj)
    elif obj.group in _KUBEVIRT:
        for disk in [obj.body] if obj.kind == "DataVolume" else mappings(obj.spec.get("dataVolumeTemplates")):
            yield (
                string(dotted(disk, "metadata.name")),
                mapping(dotted(disk, "spec.storage") or dotted(disk, "spec.pvc")),
            )
    elif obj.group == "monitoring.coreos.com" and obj.kind in _MONITORS:
        yield from _list_of_monitor(obj)
    elif _may_own_volumes(obj):
        yield from ((name, request.spec) for name, request in _list_of_operator(obj))


def _find_namer(obj: Obj) -> Namer:
    """Return a PVC's `named_by` for the object that asks for it: `operator` if the name is our guess, else ""."""
    is_written = obj.kind in ("PersistentVolumeClaim", "StatefulSet") or obj.group in _KUBEVIRT
    is_monitor = obj.group == "monitoring.coreos.com" and obj.kind in _MONITORS
    has_known_rule = is_monitor or (obj.kind in ("Cluster", "Grafana") and find_operator(obj))
    return "" if is_written or has_known_rule else "operator"


def _may_own_volumes(obj: Obj) -> bool:
    is_custom = "." in obj.group and not obj.is_delivery
    return bool(find_operator(obj)) or (is_custom and not _NOT_AN_OWNER.search(obj.kind))


def _list_of_clickhouse(obj: Obj) -> Iterator[tuple[str, Body]]:
    """Yield name and spec of a ClickHouse installation's PVCs: one per server for each claim template in use."""
    layouts = [mapping(cluster.get("layout")) for cluster in mappings(dotted(obj.spec, "configuration.clusters"))]
    servers = sum(_count(layout.get("shardsCount")) * _count(layout.get("replicasCount")) for layout in layouts)
    keys = ("dataVolumeClaimTemplate", "logVolumeClaimTemplate", "volumeClaimTemplate")
    used = {string(section.get(key)) for section in nested(obj.spec) for key in keys}
    used.update(string(section.get("name")) for section in nested(obj.spec) if "mountPath" in section)
    for template in mappings(dotted(obj.spec, "templates.volumeClaimTemplates")):
        if (name := string(template.get("name"))) in used:
            yield from ((f"{name}-{obj.name}-{number}", _read_claim(template)) for number in range(_count(servers)))


def _list_of_monitor(obj: Obj) -> Iterator[tuple[str, Body]]:
    template = mapping(dotted(obj.spec, "storage.volumeClaimTemplate"))
    is_overridden = any(dotted(obj.spec, f"storage.{key}") is not None for key in ("emptyDir", "ephemeral"))
    if not template or is_overridden:
        return
    prefix, ending = _MONITORS[obj.kind]
    volume = string(dotted(template, "metadata.name")) or f"{prefix}-{obj.name}-{ending}"
    for position in range(_count_claims(obj.spec, 1)):
        shard, number = divmod(position, _count(obj.spec.get("replicas")))
        stateful_set = f"{prefix}-{obj.name}-shard-{shard}" if shard else f"{prefix}-{obj.name}"
        yield f"{volume}-{stateful_set}-{number}", _read_claim(template)


def _read_claim(claim: Body) -> Body:
    older_class = mapping(dotted(claim, "metadata.annotations")).get(OLDER_CLASS)
    return mapping(claim.get("spec")) | ({"storageClassName": older_class} if older_class else {})


def _list_of_operator(obj: Obj) -> Iterator[tuple[str, _Request]]:
    operated = find_operator(obj)
    is_cloudnative_pg = operated and obj.kind == "Cluster"
    replicas = _count(obj.spec.get(operated.replicas)) if operated else 1
    for request in _find_requests(obj.spec, (), replicas, obj.spec):
        if not operated and not _is_surely_claim(request):
            continue
        ending = ["tbs" if word == "tablespaces" else word.replace("_", "-") for word in request.words]
        for number in range(request.replicas):
            words = (str(number + 1), *ending) if is_cloudnative_pg else (*request.words, str(number))
            yield "-".join((obj.name, *(("pvc",) if obj.kind == "Grafana" else words))), request


def _is_surely_claim(request: _Request) -> bool:
    """Return whether a custom resource's volume is clearly a PVC, as with a storage class.

    A size alone isn't enough.
    """
    words = " ".join((*request.path, string(request.settings.get("type"))))
    return bool(_names_class(request.spec) or "resources" in request.settings or _CLAIM_WORDS.search(words))


def _count(replicas: Plain, default: int = 1) -> int:
    """Return how many PVCs a replica count means: at least 1, as data outlives scaling to zero, and at most 32."""
    return min(max(replicas, 1), _MAX_REPLICAS) if isinstance(replicas, int) else default


def _read_pods(section: Body) -> Plain:
    """Return the replica count in a section of Helm values or a custom resource; None if it sets none."""
    if (
        dotted(section, "ha.enabled") is True and dotted(section, "ha.raft.enabled") is True
    ):  # the charts of Vault and OpenBao
        return dotted(section, "ha.replicas") or _QUORUM
    if "jetstream" in section and dotted(section, "cluster.enabled") is True:  # NATS
        return dotted(section, "cluster.replicas") or _QUORUM
    counts = [dotted(section, key) for key in _COUNTS]
    if "volumeSpec" in section or "persistence" in section:
        counts.append(section.get("size"))  # Percona's word
    return next((count for count in counts if isinstance(count, int)), None)


def _count_claims(section: Body, inherited: int) -> int:
    pods = _count(_read_pods(section), inherited)
    return _count(pods * _count(section.get("volumesPerServer") or section.get("shards")))


def _find_requests(
    section: Body, path: tuple[str, ...], replicas: int, pod: Body, usual_class: str = ""
) -> Iterator[_Request]:
    """Yield the PVCs that the section at `path` of Helm values or a custom resource asks for, at any depth.

    A section inherits `replicas`, the settings of its `pod` and the storage class from those around it.
    """
    if section.get("type") == "jbod":  # Strimzi's word for several disks
        section = {f"disk{number}": disk for number, disk in enumerate(mappings(section.get("volumes")))}
    is_volume = _is_about_storage(path) or (bool(path) and _looks_like_volume(section))
    needs_no_new_claim = is_volume and not _makes_claim(section)  # as with `existingClaim` or `type: emptyDir`
    is_switched_off = path and section.get("enabled") is False
    if needs_no_new_claim or is_switched_off or is_object(section):  # a manifest among values is read as an object
        return

    replicas = _count_claims(section, replicas)
    is_component = path and not is_volume and path[-1] not in _POD_PARTS  # like `primary`, which has its own pods
    if _read_pods(section) is not None or is_component:
        pod = section
    spec = _read_spec(section)
    if spec["storageClassName"] is None:
        spec["storageClassName"] = usual_class or None
    has_size = bool(spec["resources"])
    if is_volume and has_size:
        yield _Request(_name_path(path), spec, replicas, path, section, pod)
        return

    own_class = string(spec["storageClassName"]) if is_volume else ""
    inner_class = own_class or _read_global_class(section) or usual_class
    inner: list[_Request] = []
    for keys, child in _list_children(section):
        inner += _find_requests(child, (*path, *keys), replicas, pod, inner_class)
    yield from inner
    # `persistence: {enabled: true}` gives a PVC of the chart's default size, unless it only groups other volumes.
    is_innermost = path and not inner
    if is_innermost and _asks_without_size(section, path) and not _has_existing_part(section):
        yield _Request(_name_path(path), spec, replicas, path, section, pod)


def _read_global_class(values: Body) -> str:
    """Return the storage class that Helm values set for a chart and all its subcharts; else ""."""
    return next(filter(None, (string(dotted(values, key)) for key in _GLOBAL_CLASSES)), "")


def _looks_like_volume(section: Body) -> bool:
    """Return whether a section of values is a volume whatever its key, as with `type: pvc`, or a size and a class."""
    if string(section.get("type")).lower() in _CLAIM_KINDS or section.keys() >= {"volumesPerServer", "size"}:
        return True
    has_size = "storageSize" in section or ("size" in section and section.get("enabled") is True)
    return has_size and _names_class(section)


def _names_class(section: Body) -> bool:
    """Return whether a section of values names a Kubernetes storage class, and not a bucket's like `STANDARD`."""
    return any(_CLAIM_NAME.fullmatch(string(section.get(key))) for key in ("storageClass", "storageClassName"))


def _asks_without_size(volume: Body, path: tuple[str, ...]) -> bool:
    is_on = volume.get("enabled") is True
    if _CLAIM_KEY.fullmatch(path[-1]):
        return bool(is_on or _read_spec(volume)["storageClassName"] or volume.get("selector"))
    is_persistence_entry = is_on and path[-2:-1] == ("persistence",)
    is_volume = is_persistence_entry or (path[-1] == "storage" and "global" not in path)
    is_listed_claim = "persistentVolumeClaim" in path[-3:-1]
    return (is_volume or is_listed_claim) and _names_class(volume)


def _has_existing_part(volume: Body) -> bool:
    return any(part.get("existingClaim") and part.get("enabled") is not False for part in nested(volume))


def _list_children(section: Body) -> Iterator[tuple[tuple[str, ...], Body]]:
    for key, value in section.items():
        if isinstance(value, dict) and not _OTHER_KEY.search(key):
            yield (key,), value
        for item in mappings(value):
            yield (key, string(item.get("name") or dotted(item, "metadata.name"))), item


def _is_about_storage(path: tuple[str, ...]) -> bool:
    """Return whether a path in Helm values leads to a volume, like `persistence` or `persistence.data`."""
    return any(map(_STORAGE_KEY.search, path[-2:])) or "persistentVolumeClaim" in path[-3:]


def _makes_claim(volume: Body) -> bool:
    is_existing = any(volume.get(key) for key in _EXISTING) or volume.get("create") is False
    return not is_existing and string(volume.get("type")).lower() in _CLAIM_TYPES


def _read_spec(volume: Body) -> Body:
    for wrapper in _WRAPPERS:
        volume = mapping(volume.get(wrapper)) | volume
    sizes = (string(dotted(volume, key)) for key in _SIZES)
    size = next(filter(_SIZE.fullmatch, sizes), "")
    if not size and isinstance(volume.get("size"), str):
        size = volume["size"]  # a placeholder
    classes = (string(volume.get(key)) for key in _CLASSES)
    resources = {"requests": {"storage": size}} if size else None
    unnamed = "" if volume.get("storageClassName") == "" and "resources" in volume else None  # as in a manifest
    return {
        "resources": resources,
        "storageClassName": next(filter(None, classes), unnamed),
        "volumeName": string(volume.get("volumeName")),
    }


def _name_path(path: tuple[str, ...]) -> tuple[str, ...]:
    words = (key.removesuffix("Storage").removesuffix("Spec").lower() for key in path)
    return tuple(dict.fromkeys(word for word in words if word not in ("", "spec") and not _STORAGE_KEY.search(word)))


def _parse(name: str, spec: Body, place: ReleaseName, named_by: Namer) -> VolumeClaim:
    if spec.get("storageClassName") == "":
        spec = spec | {"storageClassName": "-"}  # Helm's word for none: without one, it would get the default
    try:
        claim = parse_declared(_KIND, {"name": name}, spec, place)
    except ValueError:  # the size is a placeholder
        claim = parse_declared(_KIND, {"name": name}, {**spec, "resources": None}, place)
    named: VolumeClaim = replace(claim, named_by=named_by)
    return named
