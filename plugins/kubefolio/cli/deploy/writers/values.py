"""Write `deploy/values.yaml` and `deploy/application.yaml` for the cluster that will run the site."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import field
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import jinja2
import yaml

from kubefolio.authoring.published_url import is_loopback
from kubefolio.cli.deploy.writers import cluster
from kubefolio.cli.deploy.writers.data_repository import choose_data_repository
from kubefolio.cli.deploy.writers.layout import find_application, find_values
from kubefolio.cli.deploy.writers.pipelines import keeps_cache
from kubefolio.cli.deploy.writers.placement import Placement, find_claim, plan_placement, plan_replicas
from kubefolio.cli.deploy.writers.repository import SiteRepository, find_remote, name_image, to_https
from kubefolio.cli.deploy.writers.routing import Routing
from kubefolio.collect.reading.collected import name_collector
from kubefolio.config.settings import SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.urls import strip_credentials
from kubefolio.model.reach.wiring import Wiring
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.support.errors import SettingsError
from kubefolio.support.files import package_path
from kubefolio.support.frozen import frozen

NO_TAG = "not-built-yet"
"""The tag of a site's image until CI commits one."""
PLACEHOLDER_ADDRESS = "portfolio.example.net"
_HTTP = ("https://", "http://")


@frozen
class DeployTarget:
    """Where a site will run, and what it reads."""

    address: str
    facts: FactSet
    routing: Routing = field(default_factory=Routing)
    sources: SourcesSettings = field(default_factory=SourcesSettings)
    image: str = ""
    """Where CI pushes; empty to name it after the repository."""
    is_private: bool = False
    placement: Placement | None = None
    """None to choose it from the facts alone."""


def render_settings(
    target: DeployTarget, name: str, repository: str, folder: str = ".", way: str = "argocd"
) -> dict[str, str]:
    """Return the Application and the values of a release by path. `folder` is the site's in its repository."""
    is_live = way != "image"
    is_collector = way == "collector"
    reads_prometheus = target.sources.prometheus if is_collector else is_live  # a collector reads what the site does
    prometheus = choose_prometheus(target.sources, target.facts) if reads_prometheus else ""
    tunnels = target.sources.kubernetes.tunnels if is_live and target.sources.kubernetes else ()
    istio = _choose_istio(target, prometheus, tunnels)
    labels = {"pod-security.kubernetes.io/enforce": "restricted", **target.routing.namespace_labels}
    if istio:
        labels["istio.io/dataplane-mode"] = "ambient"
    gitops = choose_gitops(target.sources)
    context = {
        "application": find_application(),
        "values": find_values(),
        "locate": SiteRepository(repository, folder).locate,
        "is_live": is_live,
        "is_private": target.is_private,
        "collector": name_collector(folder) if is_collector else "",
        "no_tag": NO_TAG,
        "keeps_cache": keeps_cache(),
        "tunnels": tunnels,
        "name": name,
        "repository": repository,
        "data_repository": choose_data_repository(SiteRepository(repository, folder)) if is_collector else "",
        "image": target.image or name_image(repository),
        "address": target.address or PLACEHOLDER_ADDRESS,
        "argocd_namespace": cluster.find_argocd_namespace(target.facts),
        "namespace_labels": labels,
        "routing": target.routing.values,
        "gitops": gitops,
        "prometheus": prometheus,
        "has_operator": not isinstance(target.facts.pod_monitors.value, Missing),
        "monitoring_release": cluster.find_monitoring_release(target.facts),
        "istio": istio,
        "placement": target.placement or choose_placement(target, way, name, name),
    }
    templates = jinja2.Environment(  # noqa: S701  # YAML, not HTML
        loader=jinja2.FileSystemLoader(package_path("assets/deploy")),
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        keep_trailing_newline=True,
    )
    templates.filters["yaml"] = _to_yaml
    kinds = {find_application(): "application", find_values(): "collector" if is_collector else "values"}
    return {path: templates.get_template(f"{kind}.yaml.j2").render(context) for path, kind in kinds.items()}


def choose_placement(
    target: DeployTarget, way: str, release: str, namespace: str, connection: KubernetesSettings | None = None
) -> Placement:
    """Return the volume and the replicas of a release. `connection` is asked for details that facts don't have."""
    if way == "image":
        return plan_replicas(target.facts)
    claim = find_claim(target.facts, release, namespace)
    return plan_placement(target.facts, claim, connection, is_private=target.is_private)


def _to_yaml(value: object) -> str:
    return yaml.safe_dump(value, sort_keys=False).removesuffix("...\n").rstrip()


def choose_prometheus(sources: SourcesSettings, facts: FactSet) -> str:
    """Return the URL of Prometheus for a pod: that of `mkdocs.yml` if a pod can use it, else the cluster's."""
    url = sources.prometheus.url if sources.prometheus else ""
    if url.startswith(_HTTP) and not is_loopback(url):
        return strip_credentials(url)
    return cluster.find_prometheus_url(facts)


def can_pod_read(gitops: str) -> bool:
    """Return whether a pod can read a GitOps repository. It has the site's own folder, and no SSH key."""
    if gitops.startswith(_HTTP):
        return True
    path = Path(gitops)
    return path.is_dir() and not path.is_absolute() and ".." not in path.parts


def choose_gitops(sources: SourcesSettings) -> str:
    """Return the URL that a pod needs instead of the folder or SSH URL in `mkdocs.yml`; empty if there's none."""
    if not sources.gitops or can_pod_read(sources.gitops.url):
        return ""
    url = find_remote(Path(sources.gitops.url)) or to_https(sources.gitops.url)
    return url if url.startswith(_HTTP) else ""


def namespace_of(url: str) -> str:
    """Return the namespace in the URL of a Service; empty for other URLs."""
    labels = (urlsplit(url).hostname or "").split(".")
    if "svc" in labels:
        return labels[labels.index("svc") - 1]
    match labels:
        case [_, namespace]:
            return namespace
        case _:
            return ""


def _find_proxy_namespaces(target: DeployTarget) -> set[str]:
    """Return where the proxy runs that takes the site's route; empty if that isn't known."""
    model = target.routing.model
    if model is None:
        gateway = target.routing.values.get("gateway")
        return {gateway["namespace"]} if gateway else set()
    namespaces = set[str]()
    for attachment in Wiring(target.facts).attachments:
        route = attachment.route
        if (route.kind, route.namespace, route.name) == (model.kind, model.namespace, model.name):
            namespaces.update(service.namespace for service in attachment.entrance.services)
    return namespaces


def _choose_istio(target: DeployTarget, prometheus: str, tunnels: Sequence[str]) -> dict[str, Any]:
    """Return the values for the mesh; empty if nothing that the site talks to is in it."""
    callers = _find_proxy_namespaces(target) or {""}  # an unknown proxy counts as outside the mesh
    called = {namespace_of(url) for url in (prometheus, *tunnels) if url}
    if not any(cluster.is_ambient(target.facts, namespace) for namespace in callers | called):
        return {}
    if prometheus and not isinstance(target.facts.pod_monitors.value, Missing):
        callers.add(namespace_of(prometheus))  # it scrapes the site
    has_plain_peer = not all(cluster.speaks_mtls(target.facts, namespace) for namespace in callers)
    admits_plain_peer = has_plain_peer and not target.is_private
    return {"ambient": True, "permissive": admits_plain_peer and cluster.requires_mtls(target.facts)}


def read_section(values: dict[str, Any], key: str) -> dict[str, Any]:
    """Return a section of the owner's values; empty if it isn't there."""
    section = values.get(key) or {}
    if not isinstance(section, dict):
        raise SettingsError(f"{find_values()}: {key}: write its values as 'key: value'")
    return section
