"""Tell which volumes in its values a chart ignores, because their part is off or it has no such setting."""

import re

from kubefolio.facts.kinship import GENERAL_CHARTS
from kubefolio.sources.gitops._files.repository import Body, dotted, mapping, strings

_VOLUME_KEYS = {
    "kube-prometheus-stack": (
        r"grafana\.|(prometheus\.prometheusSpec\.storageSpec|(alertmanager|thanosRuler)\.\2Spec\.storage)"
        r"\.volumeClaimTemplate"
    ),
    "authentik": r"(?!redis\.)",
    "nats": r"(?!natsBox\.)",
    "redis": r"(?!primary\.)",
    "victoria-metrics-k8s-stack": r"grafana\.|\w+\.spec\.",
}
"""Where these charts read volumes. They ignore the keys of similar charts, which people often try."""
_WITH_OTHER_KEYS = re.compile(r"authentik (202[1-4]|2025\.[1-9])\.")
"""The versions for which that doesn't hold."""
_OFF_BY_DEFAULT = frozenset({"grafana", "nextcloud", "tempo", "traefik"})
"""Charts in which a size or an existing claim alone doesn't switch `persistence` on."""


def is_unused(chart_name: str, values: Body, path: tuple[str, ...], version: str = "") -> bool:
    """Return whether a chart is known to make no claim for the settings at a path."""
    is_read = re.match(_VOLUME_KEYS.get(chart_name, ""), ".".join(path))
    if not is_read and not _WITH_OTHER_KEYS.match(f"{chart_name} {version}"):
        return True
    if chart_name == "harbor" and "persistentVolumeClaim" in path:
        return not _list_harbor_parts_without_claim(values).isdisjoint(path)
    if chart_name in GENERAL_CHARTS:  # its keys are the owner's names
        return False
    owner = chart_name
    section = values
    for key in path:
        child = mapping(section.get(key))
        lacks_switch = ("size" in child or "existingClaim" in child) and "enabled" not in child
        if key == "persistence" and owner in _OFF_BY_DEFAULT and lacks_switch:
            return True
        if _is_left_out_of_database(key, section):
            return True
        owner = key
        section = child
    return False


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


def _is_left_out_of_database(part: str, database: Body) -> bool:
    """Return whether the architecture of one of Bitnami's databases lacks a part."""
    architecture = database.get("architecture")
    match part:
        case "readReplicas" | "secondary" if architecture or "primary" in database:
            return architecture in (None, "standalone") and dotted(database, "replication.enabled") is not True
        case "replica":
            return architecture == "standalone" or dotted(database, "replica.replicaCount") == 0
        case "master" | "primary":  # with Sentinel, all pods have the settings of replicas
            return (
                architecture != "standalone" and "replica" in database and dotted(database, "sentinel.enabled") is True
            )
    return False
