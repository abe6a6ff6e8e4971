"""What the site has to fit in with: the cluster's Argo CD, Prometheus, mesh and storage."""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path
from statistics import mode
from typing import Any

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import StorageClass
from kubefolio.sources.http import FetchError
from kubefolio.sources.kubernetes.client import KubernetesSettings, connect
from kubefolio.sources.kubernetes.dump_objects import find_dumped
from kubefolio.sources.prometheus.discovery import list_candidates
from kubefolio.support.errors import SourceError

_RESOURCES = {
    "Gateway": ("gateway.networking.k8s.io", "v1", "gateways"),
    "HTTPRoute": ("gateway.networking.k8s.io", "v1", "httproutes"),
    "Ingress": ("networking.k8s.io", "v1", "ingresses"),
    "IngressRoute": ("traefik.io", "v1alpha1", "ingressroutes"),
    "StorageClass": ("storage.k8s.io", "v1", "storageclasses"),
}


def read_object(cluster: KubernetesSettings | None, kind: str, namespace: str, name: str) -> dict[str, Any]:
    """Return an object of the cluster; empty if it can't be read. It's taken from a list, as our role may only list."""
    if cluster is None:
        return {}
    group, version, resource = _RESOURCES[kind]
    scopes = ("", f"namespaces/{namespace}/") if namespace else ("",)  # as for the facts: rights may end at namespaces
    for scope in scopes:
        with suppress(FetchError, SourceError, LookupError, ValueError):
            if cluster.dump:
                return find_dumped(Path(cluster.dump).expanduser(), group, kind, namespace, name)
            path = f"/apis/{group}/{version}/{scope}{resource}?fieldSelector=metadata.name={name}"
            for item in json.loads(connect(cluster).get(path))["items"]:
                if (item["metadata"].get("namespace", ""), item["metadata"]["name"]) == (namespace, name):
                    return dict(item)
    return {}


def find_prometheus_url(facts: FactSet) -> str:
    """Return the URL at which pods reach the cluster's Prometheus; empty if there's none."""
    candidates = list_candidates(seen(facts.services))
    return candidates[0].url if candidates else ""


def find_monitoring_release(facts: FactSet) -> str:
    """Return the Helm release of kube-prometheus-stack, by which it selects monitors; empty if there's none."""
    for service in seen(facts.services):
        labels = dict[str, str](service.labels)
        if service.name.endswith("-prometheus") and "release" in labels:
            return labels["release"]
    return ""


def find_argocd_namespace(facts: FactSet) -> str:
    """Return the namespace of Argo CD. Projects have to be in it, while Applications may be elsewhere."""
    namespaces = [project.namespace for project in seen(facts.projects)]
    if not namespaces:
        namespaces = [application.namespace for application in seen(facts.argocd_applications)]
    return mode(namespaces) if namespaces else "argocd"


def is_ambient(facts: FactSet, namespace: str) -> bool:
    """Return whether a namespace, or one of its pods, is in Istio's ambient mesh."""
    labelled = {space.name for space in seen(facts.namespaces) if space.istio_dataplane == "ambient"}
    with_pods = {pod.namespace for pod in seen(facts.pods) if pod.proxy == "ambient"}
    return namespace in labelled | with_pods


def speaks_mtls(facts: FactSet, namespace: str) -> bool:
    """Return whether a namespace has running pods, and all of them are in Istio's mesh."""
    proxies = {pod.proxy for pod in seen(facts.pods) if pod.namespace == namespace and pod.phase == "Running"}
    return bool(proxies) and proxies <= {"ambient", "istio-proxy"}


def requires_mtls(facts: FactSet) -> bool:
    """Return whether the mesh may refuse plain connections."""
    return any(policy.mode == "STRICT" for policy in seen(facts.peer_authentications))


def find_storage_class(facts: FactSet) -> StorageClass | None:
    """Return a class that provisions volumes: the default one, else the one that most claims use."""
    classes = [
        storage_class
        for storage_class in seen(facts.storage_classes)
        if storage_class.provisioner != "kubernetes.io/no-provisioner"
    ]
    used = [claim.storage_class for claim in seen(facts.volume_claims)]
    return max(classes, key=lambda candidate: (candidate.default, used.count(candidate.name)), default=None)
