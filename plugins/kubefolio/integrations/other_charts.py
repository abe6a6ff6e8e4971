"""Charts whose values differ from the conventions, for software that has no integration of its own."""

from collections.abc import Iterator

from kubefolio.facts.dependencies import Offer
from kubefolio.facts.values import Body, dotted, mapping, string, strings
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.charts import KnownChart, Release


def _list_gitlab_hosts(values: Body) -> list[str]:
    """Return the host of GitLab itself, and that of its registry if `global.hosts` names it."""
    hosts = mapping(dotted(values, "global.hosts"))
    domain = string(hosts.get("domain"))
    if not domain:
        return []
    label = "-".join(filter(None, ("gitlab", string(hosts.get("hostSuffix")))))
    gitlab = string(dotted(hosts, "gitlab.name")) or f"{label}.{domain}"
    return strings([gitlab, dotted(hosts, "registry.name")])


def _list_harbor_parts_without_claim(values: Body) -> set[str]:
    loggers = strings(dotted(values, "jobservice.jobLoggers")) or ["file"]
    has_claim = {
        "registry": dotted(values, "persistence.imageChartStorage.type") in (None, "filesystem"),
        "jobservice": "file" in loggers,
        "chartmuseum": dotted(values, "chartmuseum.enabled") is True,  # Harbor 2.8 removed it
        "scanDataExports": False,  # only Harbor 2.7.0 had it
        "database": dotted(values, "database.type") != "external",
        "redis": dotted(values, "redis.type") != "external",
        "trivy": dotted(values, "trivy.enabled") is not False,
    }
    return {part for part, is_made in has_claim.items() if not is_made}


def _list_kiali_offers(release: Release) -> Iterator[Offer]:
    """Yield the Service of the Kiali that its operator's chart asks for, which may be in another namespace."""
    values = release.values
    if dotted(values, "cr.create") is True:
        deployment = mapping(dotted(values, "cr.spec.deployment"))
        namespace = deployment.get("namespace") or values.get("watchNamespace") or dotted(values, "cr.namespace")
        yield Offer(string(namespace) or release.namespace, string(deployment.get("instance_name")) or "kiali")


_CHARTS = (
    KnownChart(name="aistor-objectstore", services={"objectStore": "minio"}, resource_name_at="objectStore.name"),
    KnownChart(name="authentik", volume_keys=r"(?!redis\.)", other_volume_keys_in=r"(202[1-4]|2025\.[1-9])\."),
    KnownChart(name="gitlab", list_shared_hosts=_list_gitlab_hosts),
    KnownChart(name="grafana", is_persistence_off=True),
    KnownChart(name="harbor", list_parts_without_claim=_list_harbor_parts_without_claim),
    KnownChart(name="kiali-operator", list_offers=_list_kiali_offers),
    KnownChart(name="kiali-server", services={"deployment": "kiali"}),
    KnownChart(name="loki", drops_empty_parts=True),
    KnownChart(name="mongodb", is_standalone=True),
    KnownChart(name="nats", volume_keys=r"(?!natsBox\.)"),
    KnownChart(name="nextcloud", is_persistence_off=True),
    KnownChart(name="rancher", has_ingress_by_default=True),
    KnownChart(name="redis", volume_keys=r"(?!primary\.)", default_replicas=3),
    KnownChart(name="tempo", is_persistence_off=True),
    KnownChart(name="tenant", services={"tenant": "minio"}, resource_name_at="tenant.name"),
    KnownChart(name="valkey", default_replicas=3, adds_primary=True),
    KnownChart(name="victoria-metrics-k8s-stack", volume_keys=r"grafana\.|\w+\.spec\."),
)

INTEGRATION = Integration(
    name="Other charts",
    understood="The volumes, Services and hosts of some popular Helm charts, without rendering them.",
    charts=_CHARTS,
)
