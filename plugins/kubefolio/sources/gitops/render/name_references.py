"""Update references to an object that kustomize has given a prefix or suffix, as `nameReference` does."""

from collections import defaultdict
from collections.abc import Iterator
from functools import partial
from itertools import product

from kubefolio.facts.values import Body, mappings, string
from kubefolio.sources.gitops.files.budget import spend
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.render.field_specs import edit_field
from kubefolio.support.go_yaml import Plain

_POD_SPECS = {"Pod": "spec", "CronJob": "spec/jobTemplate/spec/template/spec"}
_POD_SPECS |= dict.fromkeys(("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job"), "spec/template/spec")
_CONTAINERS = ("containers", "initContainers")
_IN_POD = {
    "ConfigMap": (
        *(f"{containers}/envFrom/configMapRef/name" for containers in _CONTAINERS),
        *(f"{containers}/env/valueFrom/configMapKeyRef/name" for containers in _CONTAINERS),
        "volumes/configMap/name",
        "volumes/projected/sources/configMap/name",
    ),
    "Secret": (
        *(f"{containers}/envFrom/secretRef/name" for containers in _CONTAINERS),
        *(f"{containers}/env/valueFrom/secretKeyRef/name" for containers in _CONTAINERS),
        "volumes/secret/secretName",
        "volumes/projected/sources/secret/name",
        "imagePullSecrets/name",
    ),
    "PersistentVolumeClaim": ("volumes/persistentVolumeClaim/claimName",),
    "ServiceAccount": ("serviceAccountName",),
}
_REFERENCES = (
    *(
        (named, kind, f"{pod}/{path}")
        for named in _IN_POD
        for (kind, pod), path in product(_POD_SPECS.items(), _IN_POD[named])
    ),
    ("Secret", "Ingress", "spec/tls/secretName"),
    ("Secret", "ServiceAccount", "imagePullSecrets/name"),
    ("Service", "Ingress", "spec/rules/http/paths/backend/service/name"),
    ("Service", "Ingress", "spec/defaultBackend/service/name"),
    ("Service", "StatefulSet", "spec/serviceName"),
    ("PersistentVolume", "PersistentVolumeClaim", "spec/volumeName"),
    ("StorageClass", "PersistentVolume", "spec/storageClassName"),
    ("StorageClass", "PersistentVolumeClaim", "spec/storageClassName"),
    ("StorageClass", "StatefulSet", "spec/volumeClaimTemplates/spec/storageClassName"),
    ("Deployment", "HorizontalPodAutoscaler", "spec/scaleTargetRef/name"),
    ("StatefulSet", "HorizontalPodAutoscaler", "spec/scaleTargetRef/name"),
)
"""Those of kustomize's references that pages show: the kind that's named, and the kind and field that name it."""
_BUILT_IN = [(named, {"kind": kind, "path": path}) for named, kind, path in _REFERENCES]
_WITHOUT_NAMESPACE = ("PersistentVolume", "StorageClass")

_Names = dict[tuple[str, str, str], set[str]]
"""The current names of objects, by kind, namespace and former name."""


def list_references(configuration: Body) -> Iterator[tuple[str, Body]]:
    """Yield the field specs of a configuration's `nameReference`, each with the kind that it refers to."""
    for reference in mappings(configuration.get("nameReference")):
        for spec in mappings(reference.get("fieldSpecs")):
            yield string(reference.get("kind")), spec


def follow_renamed(build: RenderedFolder) -> list[Obj]:
    """Return a build's objects with their references to each other updated to the names that kustomize gave them."""
    names: _Names = defaultdict(set)
    for obj in build.objects:
        for _, former in obj.former_names:
            names[obj.kind, obj.namespace, former].add(obj.name)
    for obj in build.objects if names else ():
        names.pop((obj.kind, obj.namespace, obj.name), None)
    objects = build.objects
    renamed = {kind for kind, _, _ in names}
    present = {obj.kind for obj in objects} | {""}
    for kind, spec in (*_BUILT_IN, *build.field_specs) if names else ():
        if kind in renamed and string(spec.get("kind")) in present:
            spend(len(objects))
            objects = [edit_field(obj, spec, partial(_rename, names, kind, obj.namespace)) for obj in objects]
    return objects


def _rename(names: _Names, kind: str, namespace: str, name: Plain) -> Plain:
    present = names.get((kind, "" if kind in _WITHOUT_NAMESPACE else namespace, string(name)), set())
    return min(present) if len(present) == 1 else name
