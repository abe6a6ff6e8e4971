"""Units that run nothing, such as a folder with only a route, a Secret or documents."""

import re

import msgspec

from kubefolio.facts.editions import Name, Public
from kubefolio.facts.software import find_known

_WITH_PODS = frozenset({"Pod", "ReplicationController"})
_BUILT_IN_GROUPS = frozenset({"", "autoscaling", "policy"})
_GROUPS_OF_SETTINGS = re.compile(
    r"(?:^|\.)(?:k8s\.io|traefik\.io|traefik\.containo\.us|(?:networking|security|telemetry)\.istio\.io|cilium\.io"
    r"|cert-manager\.io|bitnami\.com|kyverno\.io|(?:source|image|notification)\.toolkit\.fluxcd\.io)$"
)
_KINDS_OF_SETTINGS = re.compile(
    r"(?:Route|HTTPProxy|(?<!Cluster)Policy|Secret|SecretStore|AppProject|IPAddressPool|Advertisement"
    r"|(?:Service|Pod)(?:Monitor|Scrape)|(?:Prometheus|VM)Rule|GrafanaDashboard"
    r"|AlertmanagerConfig|ScrapeConfig|^(?:VM)?Probe)$"
)
"""Endings of kinds. Operators run pods for NVIDIA's ClusterPolicy, and for Kepler's PowerMonitor."""
_NAMED_AFTER_CRDS = re.compile(r"(?:^|[-_./])(?<!with-)(?<!without-)(?<!no-)(?<!and-)crds?$")
"""Only the end counts: `crd-schema-publisher` is a program."""


def is_package_of_definitions(name: str, repository: str = "") -> bool:
    """Return whether a chart or a project is known to have only CRDs, and settings that go with them."""
    if name == "base":
        return "istio" in repository
    software = find_known(name)
    return bool(_NAMED_AFTER_CRDS.search(name) or (software and software.what.startswith("Definitions ")))


def is_setting(group: str, kind: str) -> bool:
    """Return whether objects of a kind are known to start no pods. An operator may run any other custom resource."""
    if "." not in group:
        return group in _BUILT_IN_GROUPS and kind not in _WITH_PODS
    return bool(_GROUPS_OF_SETTINGS.search(group) or _KINDS_OF_SETTINGS.search(kind))


class UnitName(msgspec.Struct, frozen=True):
    """Names that tell a unit from its namesakes, both before and after they get aliases."""

    kind: Public[str]
    namespace: Name[str]
    name: Name[str]
    origin: Name[str]
    """The namespace of its Argo CD or Flux object; without a cluster, the file."""
    environments: Name[tuple[str, ...]]


class IdleUnit(UnitName, frozen=True):
    """A unit that runs nothing, recorded for the public edition, which lacks the evidence."""

    serves: Public[UnitName | None] = None
    """The application that it belongs to; None if it's listed apart."""
