"""Pages that state the same fact about a seeded cluster agree, or give their numbers different labels."""

import re
from collections import Counter
from functools import cache
from random import Random

import pytest
from bs4 import BeautifulSoup

from benchmarks.facts import NOW, read_objects
from kubefolio.rendering.components.notice import Site
from kubefolio.rendering.diagram.views import draw_diagram
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.map.drawing import draw_map
from tests.model.manifests import deployment, service, thing
from tests.model.reach import HOME, NODE, balancer, gateway, route
from tests.rendering.pages.test_troubles import pod
from tests.rendering.single_cluster import render

PRIVATE = Site(edition="private")
SEEDS = [*range(8), *(pytest.param(seed, marks=pytest.mark.nightly) for seed in range(8, 40))]
IMAGES = {"cilium": "cilium/cilium", "grafana": "grafana/grafana", "shop": "example/shop", "wiki": "example/wiki"}
IMAGES |= {"jellyfin": "jellyfin/jellyfin", "redis": "library/redis", "notes": "example/notes"}
pytestmark = pytest.mark.parametrize("seed", SEEDS)


def claim(place, random, phase="Bound", **metadata):
    spec = {"resources": {"requests": {"storage": f"{random.randint(1, 90)}Gi"}}}
    return thing("v1", "PersistentVolumeClaim", place, spec, status={"phase": phase}, **metadata)


def list_parts(name, random):
    """Yield the objects of an application that may be broken, with up to three ways in."""
    place = f"{name}/{name}"
    trouble = random.choice(["", "", "", "crashing", "stopped", "selector"])
    workload = deployment(place, f"{IMAGES[name]}:1.0", ready=int(trouble in ("", "selector")))
    workload["spec"]["replicas"] = int(trouble != "stopped")
    yield workload
    if trouble == "crashing":
        container = {"name": name, "restartCount": 9, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}
        yield pod(place, conditions=[], containerStatuses=[container])
    yield service(place, "typo" if trouble == "selector" else name)
    if random.random() < 0.2:
        yield balancer(f"{place}-lan", "192.168.1.99", to=name)
    for parent in random.sample(["main", "home"], random.randint(0, 2)):
        way_in = route(place=f"{place}-{parent}", name=parent)
        way_in["spec"] |= {"hostnames": [f"{name}.{parent}.example.com"], "rules": [{"backendRefs": [{"name": name}]}]}
        yield way_in
    if name == "shop" or random.random() < 0.5:
        yield claim(place, random)


def list_objects(random):
    yield from (NODE, gateway(), gateway(name="home", address=HOME))
    for name in IMAGES:
        parts = list(list_parts(name, random))
        resources = [{"kind": part["kind"], "namespace": name, "name": part["metadata"]["name"]} for part in parts]
        spec = {"destination": {"server": "https://kubernetes.default.svc", "namespace": name}}
        status = {"resources": resources, "health": {"status": "Healthy"}, "reconciledAt": NOW.isoformat()}
        wave = {"argocd.argoproj.io/sync-wave": str(random.randint(-1, 1))}
        yield from parts
        yield thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec, status=status, annotations=wave)
    copier = [{"kind": "DataUpload", "name": "nightly", "controller": True}]
    strays = [claim("gone/data", random), claim("shop/waits", random, "Pending")]
    strays.append(claim("shop/copy", random, ownerReferences=copier))
    yield from random.sample(strays, random.randint(0, 3))


@cache
def build(seed):
    """Return the world of a seed, and its pages by address."""
    facts = read_objects(list_objects(Random(seed)))  # noqa: S311  # no secret
    world = World(facts, PRIVATE)
    pages = {file.path.removesuffix("/index.md"): file.content for file in render(facts, PRIVATE)}
    return world, pages | {"map": draw_map(world, "")}


@cache
def parse(seed, address):
    return BeautifulSoup(build(seed)[1][address], "html.parser")


def texts(element, selector):
    return [" ".join(match.get_text(" ").split()) for match in element.select(selector)]


def add_gib(page, selector):
    return sum(map(float, re.findall(r"([\d.]+) GiB", " ".join(texts(page, selector)))))


def count_on_map(seed):
    zones = parse(seed, "map").select(".zone")
    return Counter({zone["class"][1].removeprefix("z-"): int(zone.h3.b.text) for zone in zones})


@pytest.mark.slow
def test_the_bytes_without_a_backup_are_the_same_on_each_page(seed):
    on_map = add_gib(parse(seed, "map"), ".here figcaption")
    listed = add_gib(parse(seed, "architecture"), ".kf-todo span")
    lost = add_gib(parse(seed, "dependencies"), ".kf-rebuild td.is-bad")
    assert on_map == listed == lost > 0


def test_a_zone_has_as_many_applications_on_the_map_as_in_the_list_and_the_measure(seed):
    world, _ = build(seed)
    listed = Counter(row["data-zone"] for row in parse(seed, "applications").select("tr[data-zone]"))
    assert listed == count_on_map(seed)
    assert listed["internet"] == world.measured["applications.internet"].value


def test_the_stack_has_the_count_of_the_map_or_says_what_else_it_counts(seed):
    world, _ = build(seed)
    ends = [chain[-1] for chain in draw_diagram(world, "stack").chains if len(chain) > 1]
    assert ends
    for box in ends:
        count, *label = box.lines
        assert label or int(count.split()[0]) == count_on_map(seed)[box.style]


def test_an_application_has_one_state(seed):
    on_map = {name.a.text: name.small.text for name in parse(seed, "map").select(".path .name")}
    rows = parse(seed, "applications").select("tr[data-zone]")
    listed = {row.th.a.text: texts(row, ".kf-app__state")[0].removeprefix("Health ") for row in rows}
    assert listed == on_map
    for name in IMAGES:
        (heading,) = texts(parse(seed, f"applications/{name}"), "h1")
        assert heading.replace("isn't", "is not").endswith(f"{name} is {listed[name].lower()}")
    healthy = re.search(r"(\d+)( of \d+)? healthy", texts(parse(seed, "map"), "header p")[0])
    assert int(healthy[1]) == list(listed.values()).count("Healthy")


def test_delivery_only_advises_an_order_if_it_is_that_of_the_rebuild(seed):
    delivery = parse(seed, "delivery")
    steps = [texts(step, "a") for step in parse(seed, "dependencies").select(".kf-rebuild ol > li")]
    step_of = {name: number for number, names in enumerate(steps) for name in names}
    assert step_of.keys() == IMAGES.keys()
    order = []
    for wave in reversed(delivery.select(".kf-waves > li")):
        order += sorted(step_of[chip["href"].split("/")[-2]] for chip in wave.select("a"))
    advises_waves = re.search(r"should start first|applications from the ground up", delivery.text)
    assert order == sorted(order) or not advises_waves
