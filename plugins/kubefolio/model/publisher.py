"""Tell who publishes a Helm chart from the address of its repository."""

import re

from kubefolio.facts.kinship import ALIASED, is_similar_name
from kubefolio.facts.repository import Chart
from kubefolio.facts.software import list_publishers
from kubefolio.integrations.shared.addresses import LOCAL_DOMAINS

OPEN_REGISTRIES = frozenset(
    {"", "docker.io", "registry-1.docker.io", "ghcr.io", "quay.io", "lscr.io", "public.ecr.aws", "registry.k8s.io"}
    | {"mirror.gcr.io"}
)
"""Public registries in which the first part of an image's path is the publisher's account."""
_CHART_HOST = re.compile(r"(?:(?P<purpose>charts?|helm)\.|(?:[^.]+\.)*)(?P<maker>[^.]+)\.[a-z]{2,4}")
_PAGES_HOST = re.compile(r"(?P<account>[^.]+)\.git(?:hub|lab)\.io")
_STORE_HOST = re.compile(r"(?:^|\.)(?:git(?:ea|hub|lab)?|forgejo|registry|harbor|nexus|artifactory)\.")
"""Hosts for private charts, such as `harbor.example.com`, whose domain doesn't name the software's maker."""


def find_publisher(chart: Chart) -> str:
    """Return who publishes a chart: `acme` for `https://acme.github.io/charts`; empty if it may be private."""
    host, _, path = chart.repository.rpartition("://")[2].partition("/")
    account = ""
    if host in OPEN_REGISTRIES or host == "raw.githubusercontent.com":
        account = path.partition("/")[0]
    elif pages := _PAGES_HOST.fullmatch(host):
        account = pages["account"]
    elif (site := _CHART_HOST.fullmatch(host)) and not (_STORE_HOST.search(host) or host.endswith(LOCAL_DOMAINS)):
        is_project = site["maker"] in list_publishers() or is_similar_name(site["maker"], chart.name)
        account = site["maker"] if site["purpose"] or is_project else ""
    return "" if ALIASED.search(account) else account
