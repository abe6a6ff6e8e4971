"""What the log tells someone who has just added the plugin to their site."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from kubefolio.pipeline.build import Build


def list_hints(build: Build) -> Iterator[str]:
    """Yield what a new history is, and in a preview, how to see real names and how to add Prometheus."""
    is_serving = build.policy.is_serving
    names = build.edition.names
    if is_serving and names and names.refused:
        yield "this is the public site, so private names are replaced. To see the real ones: kubefolio serve"
    for cluster in build.edition.clusters:
        settings = build.settings.of_cluster(cluster.name) if cluster.name else build.settings
        if is_serving and settings.sources.kubernetes and not settings.sources.prometheus:
            yield "uptime and traffic need Prometheus: set sources.prometheus to its URL. To find it: kubefolio doctor"
        if names and cluster.is_live and not cluster.had_history and (is_serving or cluster.past):
            history = Path(settings.history).name
            yield f"`mkdocs build` records each day's numbers in {history}, for trends. Commit that file"
