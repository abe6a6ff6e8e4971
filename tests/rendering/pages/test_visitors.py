"""What a visitor reads: nothing that addresses the owner, and nothing that another page contradicts."""

import re
from dataclasses import replace
from functools import cache

import msgspec
import pytest

from benchmarks.facts import NOW, read_objects
from kubefolio.collect.read import read_example
from kubefolio.facts.base import Reading
from kubefolio.rendering.components.links import Places
from kubefolio.rendering.components.notice import PageOptions
from tests.model.manifests import deployment
from tests.rendering.components.inert import take_apart
from tests.rendering.single_cluster import render
from tests.scenarios import scenario

ADDRESS = "https://docs.example.org/"
PUBLIC = PageOptions(now=NOW, has_private_audit=True, address=ADDRESS)
PRIVATE = replace(PUBLIC, edition="private")


def show(facts, site):
    pages = (file for file in render(facts, site) if file.path.endswith(".md"))
    return {page.path.removesuffix("/index.md"): take_apart(page.content).text for page in pages}


@cache
def show_dump(site):
    idle = deployment("idle/idle", ready=0)
    idle["spec"]["replicas"] = 0
    return show(read_objects([deployment("shop/shop"), idle]), site)


@pytest.mark.parametrize(
    ("page", "advice"),
    [
        ("data", "kubefolio doctor"),
        ("data", "Not connected"),
        ("data", "Not installed"),
        ("measures", 'measure("name")'),
        ("measures", "your README"),
        ("measures", "change the address"),
        ("measures", "isn't connected"),
        ("measures", "cluster.age"),
    ],
)
def test_only_the_owner_reads_what_could_still_be_set_up(page, advice):
    assert advice in show_dump(PRIVATE)[page]
    assert advice not in show_dump(PUBLIC)[page]


@pytest.mark.slow
def test_only_the_owner_reads_what_prometheus_lacks():
    example = read_example()
    empty = (msgspec.structs.replace(result, series=(), uptime=None, traffic=None) for result in example.queries.known)
    facts = msgspec.structs.replace(example, queries=Reading(tuple(empty), example.queries.origin))
    diagnosis = re.compile("no such series|needs the kubelet")
    assert len({*diagnosis.findall(show(facts, PRIVATE)["metrics"])}) == 2
    assert [path for path, text in show(facts, PUBLIC).items() if diagnosis.search(text)] == []


def test_a_measure_that_the_owner_shows_stays_listed_without_a_value():
    assert "cluster.age" in show_dump(replace(PUBLIC, shown=("cluster.age",)))["measures"]


def test_a_stopped_application_does_not_read_as_an_unhealthy_one():
    pages = show_dump(PUBLIC)
    assert "1 healthy, 1 stopped." in pages["architecture"]
    assert "1 of 2 healthy" not in pages["architecture"]
    assert "2 applications: 1 healthy, 1 stopped." in pages["applications"]


def test_badges_below_a_prefix_have_its_address_and_link_to_the_home_page():
    pages = show_dump(replace(PUBLIC, places=Places(folder="cluster/")))
    (text,) = (text for path, text in pages.items() if path.endswith("measures"))
    assert f"({ADDRESS}cluster/badges/flat-square/applications.healthy.svg)]({ADDRESS})" in text
    assert "cluster.age.svg" not in text


def test_the_rebuild_plan_does_not_say_what_the_owner_has_tested():
    text = show_dump(PUBLIC)["dependencies"]
    assert "This order is calculated" in text
    assert "tested" not in text


def test_the_map_and_the_table_of_nodes_write_a_size_alike():
    text = show(scenario("healthy"), PUBLIC)["architecture"]
    sizes = re.findall(r"CPU, ([\d.]+)\sGiB", text)
    assert sizes
    assert not [size for size in sizes if size.endswith(".0")]
