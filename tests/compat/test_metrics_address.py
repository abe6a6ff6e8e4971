"""`metrics/` led to Reliability or was the owner's, before it became the Metrics page."""

import pytest
import yaml

from kubefolio.compat.addresses import upgrade_links
from tests.engines.sites import SmallSite
from tests.scenarios.small_example import SMALL, write_small_example


@pytest.mark.slow
@pytest.mark.parametrize(
    ("engine", "path"), [("mkdocs", "metrics.md"), ("mkdocs", "metrics/index.html"), ("zensical", "metrics/index.md")]
)
def test_the_owners_page_wins_and_reliability_keeps_the_charts(tmp_path, engine, path):
    site = SmallSite(tmp_path, engine)
    site.configure(**SMALL, only=["metrics", "reliability"])
    write_small_example(tmp_path, with_metrics=True)
    site.write(f"docs/{path}", "# My dashboards\n")
    site.succeed("build")
    assert "My dashboards" in site.read("site/metrics/index.html")
    assert "Node history" in site.read("site/reliability/index.html")


@pytest.mark.slow
def test_an_old_nav_builds_with_an_old_choice_of_pages(tmp_path):
    site = SmallSite(tmp_path, "mkdocs")
    site.configure(**SMALL, only=["reliability"], redirects=True)
    write_small_example(tmp_path, with_metrics=True)
    config = yaml.safe_load(site.read("mkdocs.yml")) | {"strict": True, "nav": ["index.md", "metrics/index.md"]}
    site.write("mkdocs.yml", yaml.safe_dump(config))
    site.succeed("build")
    assert "url=../reliability/" in site.read("site/metrics/index.html")


def test_an_old_anchor_leads_to_the_page_that_has_its_subject(tmp_path):
    links = "[a](metrics/index.md#nodes) [b](metrics/index.md#availability)"
    assert upgrade_links(links, "index.md", tmp_path) == "[a](metrics/index.md#nodes) [b](reliability/index.md)"


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_an_old_nav_and_old_anchors_build_strictly_with_the_metrics_page(tmp_path, engine):
    anchors = ("metrics", "cluster", "availability", "applications", "nodes", "volumes", "traffic", "more")
    site = SmallSite(tmp_path, engine)
    site.configure(**SMALL, only=["metrics", "reliability"], redirects=True)
    write_small_example(tmp_path, with_metrics=True)
    site.write("docs/index.md", "# Home\n\n" + " ".join(f"[a](metrics/index.md#{anchor})" for anchor in anchors))
    settings = {"strict": True, "nav": ["index.md", "metrics/index.md"], "validation": {"anchors": "warn"}}
    site.write("mkdocs.yml", yaml.safe_dump(yaml.safe_load(site.read("mkdocs.yml")) | settings))
    site.succeed("build")
    page = site.read("site/metrics/index.html")
    assert [anchor for anchor in anchors if f'id="{anchor}"' not in page] == []
    assert "Uptime and outages" in page
