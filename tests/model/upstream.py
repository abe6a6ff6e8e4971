"""Objects in the shapes that upstream's charts and operators give them."""

from benchmarks.facts import read_objects
from kubefolio.measures.standard.score import SCORER
from tests.model.manifests import thing
from tests.model.running import JUST_NOW, conditions, owned_by

AMBIENT = {"ambient.istio.io/redirection": "enabled"}
HARDENED = {"runAsNonRoot": True, "readOnlyRootFilesystem": True}


def pod(place, owner, spec, node="attic", **metadata):
    status = {"phase": "Running", **conditions("Ready", "True")}
    spec = spec | {"nodeName": node}
    return thing("v1", "Pod", place, spec, status=status, ownerReferences=owned_by(owner), **metadata)


def pod_spec(image, name="main", context=None, **spec):
    return {"containers": [{"name": name, "image": image, "securityContext": context}], **spec}


def running(kind, place, spec, labels=None, pod_annotations=None, **metadata):
    """Return a workload and its one pod."""
    name = place.partition("/")[2]
    labels = {"app": name} if labels is None else labels
    counts = "replicas readyReplicas updatedReplicas availableReplicas"
    if kind == "DaemonSet":
        counts = "desiredNumberScheduled updatedNumberScheduled numberReady numberAvailable"
    status = dict.fromkeys(["observedGeneration", *counts.split()], 1)
    template = {"template": {"metadata": {"labels": labels}, "spec": spec}}
    workload = thing("apps/v1", kind, place, template, status=status, labels=labels, **metadata)
    owner = f"ReplicaSet/{name}-5d8f7c9b6d" if kind == "Deployment" else f"{kind}/{name}"
    return [workload, pod(f"{place}-1", owner, spec, labels=labels, annotations=pod_annotations)]


def synced(name, objects):
    """Return an Application that lists those of the objects that have no owner, and the objects."""
    resources = [
        {
            "group": item["apiVersion"].rpartition("/")[0],
            "kind": item["kind"],
            "namespace": item["metadata"]["namespace"],
            "name": item["metadata"]["name"],
        }
        for item in objects
        if not item["metadata"].get("ownerReferences")
    ]
    status = {"health": {"status": "Healthy"}, "sync": {"status": "Synced"}, "reconciledAt": JUST_NOW}
    spec = {"destination": {"namespace": resources[0]["namespace"]}}
    status["resources"] = resources
    return [thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec, status=status), *objects]


def cilium(image="quay.io/cilium/cilium:v1.19.6", labels=None):
    return running("DaemonSet", "kube-system/cilium", pod_spec(image, hostNetwork=True), labels)


def istio(hub="registry.istio.io/release/", namespace="istio-system", labels=None):
    return [
        *running("Deployment", f"{namespace}/istiod", pod_spec(f"{hub}pilot:1.30.4-distroless"), labels),
        *running("DaemonSet", f"{namespace}/ztunnel", pod_spec(f"{hub}ztunnel:1.30.4", "istio-proxy"), labels),
        thing("security.istio.io/v1", "PeerAuthentication", f"{namespace}/default", {"mtls": {"mode": "STRICT"}}),
    ]


def longhorn():
    made = {"longhorn.io/managed-by": "longhorn-manager"}
    manager = pod_spec("docker.io/longhornio/longhorn-manager:v1.11.3")
    engine = pod_spec("docker.io/longhornio/longhorn-engine:v1.11.3")
    owners = [{"kind": "EngineImage", "name": "ei-1a2b"}]
    return [
        *running("DaemonSet", "longhorn-system/longhorn-csi-plugin", manager, made),
        *synced("longhorn", running("DaemonSet", "longhorn-system/longhorn-manager", manager)),
        *running("Deployment", "longhorn-system/csi-attacher", pod_spec("longhornio/csi-attacher:v4.9.0"), made),
        *running("DaemonSet", "longhorn-system/engine-image-ei-1a2b", engine, made, ownerReferences=owners),
        thing("policy/v1", "PodDisruptionBudget", "longhorn-system/csi-attacher"),
    ]


def velero():
    spec = pod_spec("docker.io/velero/velero:v1.18.1")
    labels = {"velero.io/repo-name": "shop-default-kopia"}
    status = {"succeeded": 1, **conditions("Complete", "True")}
    name = "velero/shop-default-kopia-maintain-job-1790000000000"
    job = thing("batch/v1", "Job", name, {"template": {"spec": spec}}, labels=labels, status=status)
    return [*synced("velero", running("Deployment", "velero/velero", spec)), job]


def node(name="attic", *, is_server=False, kubelet="v1.34.6", system="Talos (v1.13.4)", **spec):
    labels = {"node-role.kubernetes.io/control-plane": ""} if is_server else {}
    status = {"nodeInfo": {"osImage": system, "kubeletVersion": kubelet}, **conditions("Ready", "True")}
    return thing("v1", "Node", f"/{name}", spec, labels=labels, status=status)


def shop(pod_annotations=None):
    spec = pod_spec("example.com/shop:1.0", context=HARDENED, serviceAccountName="shop")
    return running("Deployment", "shop/shop", spec, pod_annotations=pod_annotations)


def policy(*ingress, **selector):
    spec = {"podSelector": {"matchLabels": selector}, "policyTypes": ["Ingress"], "ingress": ingress}
    return thing("networking.k8s.io/v1", "NetworkPolicy", "shop/in", spec)


def check_shop(*objects):
    """Return the results of the checks of `shop`."""
    scores = SCORER(read_objects(objects)).scores
    return next(score.findings for score in scores if score.application.name == "shop")
