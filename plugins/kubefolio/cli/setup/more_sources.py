"""The sources that a cluster leads to: its Prometheus, and the repository that Argo CD or Flux deploys from."""

from __future__ import annotations

import re
import shlex
from collections import Counter
from collections.abc import Iterator
from contextlib import chdir, contextmanager
from tempfile import TemporaryDirectory

import click

from kubefolio.cli.advice.metrics import discover
from kubefolio.cli.deploy.writers.vendor import CHART
from kubefolio.cli.site import open_site
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.config.environment import find_source
from kubefolio.config.overrides import override
from kubefolio.config.settings import SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.integrations.flux import list_deliveries
from kubefolio.sources.kubernetes import list_services
from kubefolio.support.errors import KubefolioError

_GIT_URL = re.compile(r"(https?://|ssh://|git://|git@)\w[\w.-]*[:/][\w.:/~%+-]+", re.ASCII)
"""What a cluster may name. A path on this computer is no such thing."""


@contextmanager
def reading_only(words: list[str]) -> Iterator[None]:
    """Use these sources without the site in this folder, which in a clone of kubefolio is the demo."""
    sources = [find_source(word, {})[1] for word in words]
    with TemporaryDirectory() as empty, chdir(empty), override(sources=sources):
        yield


def find_more_sources(facts: FactSet, known: SourcesSettings, *, asks: bool) -> tuple[dict[str, str], list[ResultLine]]:
    """Return the URLs that a site with the `known` sources lacks, by their option, and what to say of them."""
    cluster = known.kubernetes
    urls = {}
    findings: list[ResultLine] = []
    if cluster and not cluster.dump and not known.prometheus:
        discovery = discover(seen(facts.services) if facts.observed_at else list_services(cluster), cluster)
        urls["prometheus"] = discovery.url
        findings += discovery.findings
    if cluster and not known.gitops and (repository := _find_repository(facts)):
        urls["gitops"], finding = _offer_repository(repository, asks=asks)
        findings.append(finding)
    return {option: url for option, url in urls.items() if url}, findings


def _find_repository(facts: FactSet) -> str:
    """Return the Git repository that most applications come from, without credentials; empty if there's none."""
    deployed = [*seen(facts.argocd_applications), *(delivery.application for delivery in list_deliveries(facts))]
    urls = Counter(
        source.repository
        for application in deployed
        for source in application.sources
        if not source.chart and not source.path.endswith(CHART) and _GIT_URL.fullmatch(source.repository)
    )
    return next((url.replace("ssh://", "ssh://git@") for url, _ in urls.most_common(1)), "")  # facts keep no user


def _offer_repository(url: str, *, asks: bool) -> tuple[str, ResultLine]:
    """Return the URL if the owner wants it and it can be read, and what to say. Only a yes contacts its server."""
    later = f"type in the site's folder: kubefolio init --from {shlex.quote(url)}"
    if not (asks and click.confirm(f"\n  Your cluster deploys from {url}.\n  Read that repository too?")):
        return "", ResultLine("skipped", f"Your GitOps repository isn't connected. To add it, {later}")
    try:
        with reading_only([url]), override(edition="private", prometheus=""):
            repository = open_site().edition.facts.repository.value
        problem = repository.missing if isinstance(repository, Missing) else ""
    except KubefolioError as error:
        problem = str(error)
    if problem:
        step = "Clone it yourself, then type in the site's folder: kubefolio init --from FOLDER"
        return "", ResultLine("warning", f"{url} isn't connected: {problem}.\n{step}")
    return url, ResultLine("ok", f"Using {url}")
