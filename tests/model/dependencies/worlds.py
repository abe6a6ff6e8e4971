"""Applications that use each other, as a cluster or as a repository."""

from datetime import UTC, datetime

from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.model.dependencies import find_dependencies
from kubefolio.sources.gitops.files.settings import GitopsSettings
from tests.yaml_text import dump_documents, dump_yaml


def manifest(version, kind, place, **body):
    namespace, _, name = place.rpartition("/")
    metadata = {"name": name, "namespace": namespace, "labels": {"app.kubernetes.io/name": name}}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **body}


def application(place, container=(), **variables):
    """Return a Deployment with these variables, and its Service."""
    labels = {"app": place.rpartition("/")[2]}
    env = [{"name": name, "value": value} for name, value in variables.items()]
    containers = [{"name": "main", "image": "example/app:1.0", "env": env, **dict(container)}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers}}
    return [
        manifest("apps/v1", "Deployment", place, spec={"selector": {"matchLabels": labels}, "template": template}),
        manifest("v1", "Service", place, spec={"type": "ClusterIP", "selector": labels, "ports": [{"port": 80}]}),
    ]


def route(place, host):
    rules = [{"backendRefs": [{"name": place.rpartition("/")[2]}]}]
    return manifest("gateway.networking.k8s.io/v1", "HTTPRoute", place, spec={"hostnames": [host], "rules": rules})


def kustomization(name, *needs):
    source = {"kind": "GitRepository", "name": "flux-system"}
    spec = {"path": f"./apps/{name}", "sourceRef": source, "dependsOn": [{"name": need} for need in needs]}
    return manifest("kustomize.toolkit.fluxcd.io/v1", "Kustomization", f"flux-system/{name}", spec=spec)


def read_repository(folder, *applications, **needs):
    """Return the facts of a Flux repository with a folder for each list of manifests."""
    steps = []
    for manifests in applications:
        name = manifests[0]["metadata"]["name"]
        (folder / "apps" / name).mkdir(parents=True)
        (folder / "apps" / name / "all.yaml").write_text(dump_documents(manifests))
        steps.append(kustomization(name, *needs.get(name, ())))
    (folder / "steps.yaml").write_text(dump_documents(steps))
    return _read_folder(folder)


def remote_release(cluster, path):
    """Return a HelmRelease that installs the chart of its name in another cluster."""
    namespace, name = path.split("/")
    chart = {"spec": {"chart": name, "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}
    spec = {"chart": chart, "releaseName": name, "targetNamespace": namespace}
    spec["kubeConfig"] = {"secretRef": {"name": cluster}}
    return [manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", f"{cluster}/{name}", spec=spec)]


def read_folders(root, manifests_by_folder):
    """Return the facts of a Flux repository with a step for each of these folders."""
    for folder, manifests in manifests_by_folder.items():
        (root / folder).mkdir(parents=True)
        (root / folder / "all.yaml").write_text(dump_documents(manifests))
        step = kustomization(folder.replace("/", "-"))
        step["spec"]["path"] = folder
        (root / f"{folder}.yaml").write_text(dump_yaml(step))
    return _read_folder(root)


def _read_folder(folder):
    sources = SourcesSettings(gitops=GitopsSettings(url=str(folder)))
    return read_live(Settings(sources=sources), datetime(2026, 11, 20, tzinfo=UTC))


def edges(facts):
    return {(edge.user.name, edge.used.name, edge.kind) for edge in find_dependencies(facts).edges}
