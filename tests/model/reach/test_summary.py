"""The line on exposure that `kubefolio try` prints."""

import re

import pytest

from kubefolio.cli.try_ import show_exposure
from tests.model.manifests import deployment, service
from tests.model.reach import TRAEFIK, TUNNEL, cluster, ingress
from tests.rendering.single_cluster import render
from tests.scenarios import SITE, without


def test_unread_routes_are_not_reported_as_no_address(capsys):
    show_exposure(without(cluster(TRAEFIK), "ingresses"))
    assert "1 application, exposure not known." in capsys.readouterr().out


def test_the_columns_are_the_areas_of_the_map(capsys):
    others = deployment("blog/blog"), service("blog/blog"), deployment("job/worker")
    facts = cluster(TUNNEL, ingress(address=""), *others)
    show_exposure(facts)
    headings, counts, *rows = capsys.readouterr().out.splitlines()[-5:]
    assert re.search("With a route or open port +No exposure found", headings)
    assert re.search("1 application +3 applications", counts)
    assert {row.rindex(" ") + 1 for row in rows} == {headings.index("No exposure")}
    areas = re.findall(r'<h3>([^<]*)<span class="vh">.*?<b>(.)</b>', str(render(facts, SITE)))
    assert set(areas) == {("With a route or open port", "1"), ("No exposure found", "3")}


@pytest.mark.parametrize(
    ("columns", "shown"), [("120", "a-long-name-of-thirty-letters\n"), ("20", "a-long-name-of-thirty-…\n")]
)
def test_a_long_name_is_whole_or_says_that_it_is_cut(capsys, monkeypatch, columns, shown):
    monkeypatch.setenv("COLUMNS", columns)
    show_exposure(cluster(deployment("a-long-name-of-thirty-letters/a-long-name-of-thirty-letters")))
    assert shown in capsys.readouterr().out
