"""Small clusters in which the node `attic` fails."""

from itertools import chain

from benchmarks.facts import read_objects
from tests.model.manifests import thing
from tests.model.running import conditions, owned_by
from tests.real.random_clusters import HOST, REQUIRED
from tests.real.servers.control_plane import build_node


def cluster(*parts):
    """Return the facts of these lists of objects."""
    return read_objects(chain(*parts))


def node(name, *, memory="8Gi", ready="True", cordoned=False, **options):
    built = build_node(name, memory=memory, **options)
    built["status"] |= conditions("Ready", ready)
    built["spec"]["unschedulable"] = cordoned
    return [built]


def app(name, *nodes, kind="Deployment", memory="1Gi", image="example/app:1", **rules):
    """Return a workload in a namespace of the same name, with a ready pod on each of these nodes."""
    container = {"name": "main", "image": image, "resources": {"requests": {"memory": memory}}}
    spec = {"containers": [container], **rules}
    template = {"metadata": {"labels": {"app": name}}, "spec": spec}
    objects = [thing("apps/v1", kind, f"{name}/{name}", {"replicas": len(nodes), "template": template})]
    common = {
        "ownerReferences": owned_by(f"ReplicaSet/{name}-5d8f7c9b64" if kind == "Deployment" else f"{kind}/{name}"),
        "labels": {"app": name},
        "status": {"phase": "Running", **conditions("Ready", "True")},
    }
    for number, place in enumerate(nodes):
        objects.append(thing("v1", "Pod", f"{name}/{name}-{number}", spec | {"nodeName": place}, **common))
    return objects


def stored_app(name, place, driver, *, mode="ReadWriteOnce", replicas=(), **options):
    """Return an application with a volume, which may have Longhorn replicas on some nodes."""
    objects = [
        *app(name, place, volumes=[{"persistentVolumeClaim": {"claimName": "data"}}], **options),
        thing("v1", "PersistentVolumeClaim", f"{name}/data", {"volumeName": name, "accessModes": [mode]}),
        thing("v1", "PersistentVolume", f"/{name}", {"csi": {"driver": driver}, "capacity": {"storage": "1Gi"}}),
    ]
    for number, holder in enumerate(replicas):
        spec = {"volumeName": name, "nodeID": holder, "healthyAt": "2026-01-01T00:00:00Z"}
        objects.append(thing("longhorn.io/v1beta2", "Replica", f"longhorn-system/{name}-{number}", spec))
    return objects


def avoiding(name, key=HOST, **options):
    """Return an anti-affinity to the pods of an application."""
    return {"podAntiAffinity": {REQUIRED: [_select(name, key) | options]}}


def joining(*names, key=HOST):
    """Return an affinity with a term for each application."""
    return {"podAffinity": {REQUIRED: [_select(name, key) for name in names]}}


def _select(name, key):
    return {"labelSelector": {"matchLabels": {"app": name}}, "topologyKey": key, "namespaces": [name]}


def requesting(host_port=None, **requests):
    """Return the containers of a pod."""
    return [{"name": "main", "resources": {"requests": requests}, "ports": [{"hostPort": host_port}]}]


def with_pod(objects, **changes):
    """Change the `metadata`, `spec` or `status` of an application's first pod."""
    for part, fields in changes.items():
        objects[1][part] = objects[1][part] | fields
    return objects


def served(name, *nodes, uses=(), **options):
    """Return an application with a Service, whose settings name those of others."""
    objects = app(name, *nodes, **options)
    settings = [{"name": f"{used}_URL", "value": f"http://{used}.{used}.svc"} for used in uses]
    objects[0]["spec"]["template"]["spec"]["containers"][0]["env"] = settings
    return [*objects, thing("v1", "Service", f"{name}/{name}", {"selector": {"app": name}, "ports": [{"port": 80}]})]


def coredns(*nodes, **options):
    objects = app("coredns", *nodes, image="registry.k8s.io/coredns/coredns:v1.12.4", **options)
    for item in objects:
        item["metadata"]["namespace"] = "kube-system"
    return objects


def part_of(name, *applications):
    """Return the workloads of these applications as one, in a namespace of that name."""
    objects = list(chain(*applications))
    for item in objects:
        item["metadata"]["namespace"] = name
        item["metadata"].setdefault("labels", {})["app.kubernetes.io/instance"] = name
    return objects


def deletion_policy(value):
    return [thing("longhorn.io/v1beta2", "Setting", "longhorn-system/node-down-pod-deletion-policy") | {"value": value}]


def spread_among(name, **options):
    """Return topology spread constraints over nodes, which count the pods of an application."""
    term = {"labelSelector": {"matchLabels": {"app": name}}, "topologyKey": HOST}
    return [{"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", **term, **options}]
