"""The Metrics page gives way to a page of the owner's at its address."""

import pytest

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
