"""`check` knows which files a site must have, without rendering them."""

from __future__ import annotations

from dataclasses import replace

import pytest
from msgspec import structs

from kubefolio.claims import NO_CLAIMS
from kubefolio.facts.fleet import Cluster
from kubefolio.pipeline.generate import list_paths, measure_each, render
from kubefolio.rendering.components.links import Places
from tests.engines.sites import SmallSite
from tests.rendering.pages.rendered import private_files
from tests.rendering.pages.test_environments import world_of
from tests.scenarios import SHARES_HOSTILE, SITE, scenario

pytestmark = SHARES_HOSTILE


def with_a_team():
    facts = scenario("healthy")
    owned = tuple(structs.replace(application, team="Shop") for application in facts.argocd_applications.known)
    return structs.replace(facts, argocd_applications=structs.replace(facts.argocd_applications, value=owned))


def list_both(clusters, site, files):
    paths = list_paths(clusters, site, NO_CLAIMS, measure_each(clusters))
    assert paths == [file.path for file in files]
    return paths


@pytest.mark.slow
@pytest.mark.parametrize("name", ["healthy", "empty", "missing", "hostile"])
def test_paths_are_those_of_the_rendered_files(name):
    cluster = Cluster("", scenario(name), SITE.max_age, past=SITE.past)
    assert "facts.json" in list_both((cluster,), SITE, private_files(name))


@pytest.mark.parametrize("places", [Places(), Places("k8s/", ("applications", "environments"))])
def test_paths_include_clusters_teams_and_environments(places):
    clusters = (Cluster("a", with_a_team()), Cluster("b", world_of({"web": ("v2", "v2", "v1")}).facts))
    site = replace(SITE, places=places)
    paths = list_both(clusters, site, render(clusters, site))
    assert f"{places.folder}clusters/b/environments/index.md" in paths
    assert any("/teams/" in path for path in paths)


@pytest.mark.slow
@pytest.mark.parametrize("look", [True, False])
def test_check_accepts_a_site_below_a_prefix_until_a_page_is_gone(tmp_path, look):
    site = SmallSite(tmp_path)
    site.configure(prefix="cluster/", look=look)
    site.succeed("build")
    assert "nothing private found" in site.succeed("check")
    (tmp_path / "site/cluster/data/index.html").unlink()
    assert "cluster/data/index.html" in site.refuse("check")
