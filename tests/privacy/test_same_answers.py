"""Redaction changes names, never answers: a published application is the same on both sites."""

from random import Random

import pytest

from benchmarks.facts import NOW, read_objects
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.decisions import Choice
from tests.privacy import public
from tests.privacy.releases import read_releases, release
from tests.real.lopsided.clusters import LopsidedCluster

_PARTS = ("abacus", "api", "db", "marmot", "server", "ui", "worker", "zither")
_IMAGES = (
    *("ghcr.io/open-webui/open-webui", "jellyfin/jellyfin", "grafana/grafana", "postgres", "redis", "nginx"),
    *("ghcr.io/ada/{part}", "ghcr.io/ada/{name}-{part}", "registry.attic.net/{name}box", "ghcr.io/ada/{part}-exporter"),
    "registry.attic.net/mirror/jellyfin/jellyfin",
)


def invent_cluster(seed):
    random = Random(seed)  # noqa: S311  # no secret
    if seed % 10 == 9:
        return read_objects(LopsidedCluster(seed, NOW.timestamp()).objects)
    releases = []
    for name in ("assistant", "cinema", "grafana", "ledger", "tulip", "wiki"):
        parts = random.sample(_PARTS, random.randint(1, 3))
        images = {part: random.choice(_IMAGES).format(name=name, part=part) for part in parts}
        tagged = {part: f"{image}:{random.randint(1, 9)}.{random.randint(0, 9)}.0" for part, image in images.items()}
        objects = release(name, random.choice(["apps", "cottage", name]), name, **tagged)
        objects[0]["status"]["readyReplicas"] = random.randint(0, 1)
        releases.append(sorted(objects, key=lambda each: each["metadata"]["name"]))  # as every source sorts them
    return read_releases(*releases)


def describe(application):
    containers = [container for workload in application.workloads for container in workload.containers]
    return {
        "software": application.software and application.software.id,
        "version": application.version,
        "health": application.health,
        "zone": application.zone,
        "counts": [len(getattr(application, part)) for part in ("workloads", "pods", "services", "routes", "claims")],
        "requests": sorted(str(container.requests.memory_bytes) for container in containers),
    }


def compare_editions(facts, seed):
    """Yield the name of each application that a seeded choice publishes, and its answers on both sites."""
    random = Random(seed)  # noqa: S311  # no secret
    names = sorted({application.name for application in applications(facts)})
    answers = {name: random.choice(["publish"] * 4 + ["alias", "hide"]) for name in names}
    choice = Choice(*(tuple(name for name in names if answers[name] == each) for each in ("publish", "alias", "hide")))
    saved = decode_snapshot(encode_snapshot(public(facts, names=choice)))
    private = {application.name: application for application in applications(facts)}
    for application in applications(public(saved, names=choice)):
        if application.name in choice.publish and not application.is_hidden:
            expected = describe(private[application.name])
            shown = describe(application)
            if answers.get(expected["software"], "publish") != "publish":  # its name is private
                expected["software"] = shown["software"]
            if ALIAS.search(shown["version"]):  # so is a word in its tag
                expected["version"] = shown["version"]
            yield application.name, expected, shown


@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=() if seed < 9 else pytest.mark.nightly) for seed in range(40)]
)
def test_a_published_application_has_the_same_answers_on_both_sites(seed):
    for name, expected, shown in compare_editions(invent_cluster(seed), seed):
        assert shown == expected, name


def test_an_own_image_beside_the_program_takes_no_version_away():
    facts = read_releases(release("assistant", ui="ghcr.io/open-webui/open-webui:v0.9.4", zither="ada/zither:1.8.2"))
    (application,) = applications(public(facts, names=Choice(publish=("assistant",))))
    assert (application.software.name, application.version) == ("Open WebUI", "v0.9.4")


@pytest.mark.parametrize("choice", [{"software": "alias"}, {"names": Choice(("cinema",), alias=("jellyfin",))}])
@pytest.mark.parametrize("is_saved", [False, True])
def test_software_that_the_owner_keeps_private_is_not_recorded(choice, is_saved):
    facts = read_releases(release("cinema", server="jellyfin/jellyfin:10.11.0", zither="ada/zither:1.8.2"))
    published = {"names": Choice(publish=("cinema",))}
    source = public(facts, **published) if is_saved else facts
    assert b"jellyfin" not in encode_snapshot(public(source, **published | choice))
