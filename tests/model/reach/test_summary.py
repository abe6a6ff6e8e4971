"""The line on exposure that `kubefolio try` prints."""

import re

from kubefolio.cli.try_ import show_exposure
from kubefolio.model.applications import applications
from tests.model.manifests import deployment, service
from tests.model.reach import TRAEFIK, TUNNEL, cluster, ingress
from tests.rendering.single_cluster import render
from tests.scenarios import SITE, without


def test_unread_routes_are_not_reported_as_no_address(capsys):
    show_exposure(applications(without(cluster(TRAEFIK), "ingresses")))
    assert "1 application, exposure not known." in capsys.readouterr().out


def test_the_columns_are_the_areas_of_the_map(capsys):
    others = deployment("blog/blog"), service("blog/blog"), deployment("job/worker")
    facts = cluster(TUNNEL, ingress(address=""), *others)
    show_exposure(applications(facts))
    headings, counts, *rows = capsys.readouterr().out.splitlines()[-5:]
    assert re.search("With a route or open port +No exposure found", headings)
    assert re.search("1 application +3 applications", counts)
    assert {row.rindex(" ") + 1 for row in rows} == {headings.index("No exposure")}
    areas = re.findall(r'<h3>([^<]*)<span class="vh">.*?<b>(.)</b>', str(render(facts, SITE)))
    assert set(areas) == {("With a route or open port", "1"), ("No exposure found", "3")}
