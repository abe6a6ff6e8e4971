"""Measure the facts of each cluster, and render all generated files."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING

from kubefolio.claims import NO_CLAIMS, Ledger
from kubefolio.facts.fleet import Fleet
from kubefolio.measures import CATALOGUE, Catalogue, Measurement, measure_all
from kubefolio.measures.fleet import Taken, measure_fleet
from kubefolio.rendering.components.labels import Labels
from kubefolio.support.language import use_language

if TYPE_CHECKING:
    from kubefolio.rendering.components.notice import PageOptions
    from kubefolio.rendering.pages.base import File


def measure_each(clusters: Fleet, catalogue: Catalogue = CATALOGUE) -> dict[str, dict[str, Measurement]]:
    """Return the measurements of each cluster, by the cluster's name."""
    return {cluster.name: measure_all(cluster.facts, catalogue, cluster.past) for cluster in clusters}


def render(
    clusters: Fleet, site: PageOptions, ledger: Ledger = NO_CLAIMS, taken: Mapping[str, Taken] | None = None
) -> tuple[File, ...]:
    """Return all generated files, sorted by path. The same input gives the same bytes.

    `taken` is the result of `measure_each`, if it's known.

    Raises:
        LedgerError: a claim has an unknown measure, or an expectation that doesn't fit its unit.
    """
    from kubefolio.rendering.pages.layout import build_page_data, render_cluster, render_overview, render_shared  # noqa: PLC0415  # slow to import

    site = replace(site, labels=Labels(*clusters))
    with use_language(site.language):
        taken = taken or measure_each(clusters, site.catalogue)
        data_by_cluster = {
            cluster.name: build_page_data(cluster, site, ledger, taken[cluster.name]) for cluster in clusters
        }
        files: list[File] = []
        for cluster in clusters:
            files += render_cluster(cluster, data_by_cluster[cluster.name])
        if clusters[0].name:
            files += render_overview(clusters, data_by_cluster, site, ledger, measure_fleet(taken))
        return tuple(sorted((*files, *render_shared(site)), key=lambda file: file.path))


def list_paths(clusters: Fleet, site: PageOptions, ledger: Ledger, taken: Mapping[str, Taken]) -> list[str]:
    """Return the paths of the files that `render` returns, without rendering the pages of any cluster."""
    from kubefolio.rendering.pages import layout  # noqa: PLC0415  # slow to import

    with use_language(site.language):
        data_by_cluster = {
            cluster.name: layout.build_page_data(cluster, site, ledger, taken[cluster.name]) for cluster in clusters
        }
        paths = [file.path for file in layout.render_shared(site)]
        for cluster in clusters:
            paths += layout.list_cluster_paths(cluster, data_by_cluster[cluster.name])
        if clusters[0].name:  # only a site with several clusters names them, and has an overview
            overview = layout.render_overview(clusters, data_by_cluster, site, ledger, measure_fleet(taken))
            paths += (file.path for file in overview)
        return sorted(paths)
