"""Which parts of a name, an image or a host give the owner away."""

import re
from collections import defaultdict

import pytest

from kubefolio.privacy.aliases import ALIAS, Aliases
from kubefolio.privacy.decisions import Choice, Decisions
from kubefolio.privacy.names import Names, is_api_group, name_repository
from tests.privacy import KEY

OWN = ("zorg", "zorg-labs", "quux7", "42", "x")


def decide(*, lineage=(), own=OWN, workloads=(), images=(), **decisions):
    texts = {"names": own, "workloads": workloads, "images": images}
    found = defaultdict(dict, {group: dict.fromkeys(names, "") for group, names in texts.items()})
    found["objects"] = {"web-7d9f8c6b5-x2x7z": "pods.name", "web-bcdfg": "services.name"}
    return Names(Decisions(**decisions), Aliases(KEY, {}), found, lineage=lineage)


def blur(text):
    """Return a text with `?` for each alias, and `!` for a hidden one."""
    return re.sub(ALIAS, lambda alias: "!" if alias[0].startswith("hidden") else "?", text)


@pytest.mark.parametrize(
    ("decisions", "shown"),
    [
        ({}, {"zorg-labs": "?", "data-zorg-labs-0": "data-?-0", "Zorg_redis.zorg": "?_redis.?", "zorg-wibble": "?"}),
        ({}, {"redis-x2x7z": "redis-x2x7z", "redis-bcdfg": "?", "redis7": "redis7", "v1.2.3": "v1.2.3"}),
        ({}, {"Application/zorg": "Application/?", "wibble.cert-manager.io": "wibble.cert-manager.io"}),
        ({"objects": "publish"}, {"wibble": "wibble", "wibble-zorg-labs-zorg": "wibble-?-?"}),
        ({"names": Choice(publish=("zorg*",))}, {"data-zorg-labs": "data-zorg-labs", "zorg-quux7": "zorg-?"}),
        ({"names": Choice(others="publish")}, {"wibble-zorg": "wibble-zorg"}),
        ({"names": Choice(others="publish", alias=("zorg",))}, {"wibble-zorg": "wibble-?", "quux7": "quux7"}),
        ({"names": Choice(publish=("*",), hide=("quux*",))}, {"redis-quux7": "redis-!", "zorg": "zorg"}),
        ({"names": Choice(publish=("zorg-labs",), alias=("zorg",))}, {"zorg-labs": "zorg-labs", "zorg": "?"}),
        ({"names": Choice(alias=("redis",))}, {"redis": "?", "data-redis-0": "data-?-0"}),
        ({"software": "alias"}, {"immich": "?", "data": "data"}),
    ],
)
def test_only_the_private_parts_of_a_name_are_replaced(decisions, shown):
    names = decide(**decisions)
    assert {text: blur(names.show(text)) for text in shown} == shown


def test_among_public_words_only_a_telling_name_is_replaced():
    names = decide()
    assert blur(names.mask("1.42-x-Zorg-Labs-wibble-quux7")) == "1.42-x-?-wibble-?"
    assert [blur(names.mask_host(f"{label}.acme.dev")) for label in ("quux7", "www")] == ["?.acme.dev", "www.acme.dev"]
    assert decide(domains=Choice(publish=("zorg.dev",))).mask_host("zorg.acme.dev") == "zorg.acme.dev"


@pytest.mark.parametrize(
    ("image", "parts"),
    [
        ("ghcr.io/zorg/wibble:1", ("zorg", "wibble")),
        ("ghcr.io/zorg/v2/backup", ("zorg",)),
        ("docker.io/bitnami/wibble", ()),
        ("registry.acme.dev/bitnami/wibble", ("wibble",)),
        ("ghcr.io/zorg/bitnami/wibble", ("zorg", "wibble")),
        ("registry.acme.dev/zorg/grafana/grafana", ("zorg",)),
    ],
)
def test_an_image_is_the_owners_up_to_its_public_software(image, parts):
    assert decide().own_parts(image) == parts


def test_an_image_in_a_public_snapshot_needs_no_second_review():
    images = ("registry-t5bgs8p.example/name-283c4xs:1.0", "ghcr.io/zorg/wibble:2")
    assert decide(own=(), images=images).list_undecided() == ("ghcr.io/zorg/wibble",)


def test_a_workload_needs_no_approval_of_its_own_if_it_is_named_after_another():
    names = decide(own=("zorg", "monitoring"), workloads=("wibble-worker", "zorg-api-2", "wibble", "redis"))
    assert names.list_undecided() == ("zorg", "wibble")
    assert [names.has_unknown_part(text) for text in ("Wibble/redis", "Application/zorg", "a.wobble")] == [0, 0, 1]
    assert [blur(text) for text in names.show_patterns(["zorg*", "redis*"])] == ["redis*", "?-api-2", "?"]


def test_pages_are_searched_for_private_names_that_are_no_common_words():
    names = decide(own=(*OWN, "frob", "wob", "12345"), names=Choice(alias=("zorg", "quux7"), hide=("frob", "wob")))
    assert [known.value for known in names.list_private()] == ["frob", "quux7"]
    assert [known.value for known in names.list_private(everything=True)] == ["frob", "quux7", "zorg-labs"]


def test_the_owners_pages_may_name_a_part_of_a_private_application():
    lineage = [(("media", "quux7"), ("media", "zorg-2"))]
    names = decide(own=("zorg-2", "quux7"), names=Choice(alias=("zorg-2",)), lineage=lineage)
    assert [known.value for known in names.list_private()] == ["zorg-2"]
    assert [known.value for known in names.list_private(everything=True)] == ["quux7", "zorg-2"]


@pytest.mark.parametrize(
    ("choice", "before", "shown"),
    [
        ({"alias": ("zorg",)}, ("apps", "zorg-stack"), "?"),
        ({"hide": ("zorg",)}, ("apps", "zorg-stack"), "!"),
        ({"hide": ("zorg",)}, ("zorg", "stack"), "!"),
        ({"alias": ("zorg",)}, ("zorg", "stack"), "immich"),
        ({"hide": ("media",)}, ("media", "stack"), "immich"),
        ({"hide": ("media", "zorg")}, ("media", "zorg"), "!"),
    ],
)
def test_a_part_of_a_private_application_stays_private(choice, before, shown):
    names = decide(own=("zorg", "immich"), names=Choice(**choice), lineage=[(("media", "immich"), before)])
    assert blur(names.show("immich")) == shown


@pytest.mark.parametrize(
    ("name", "is_group"),
    [
        ("certificates.cert-manager.io", True),
        ("longhorn.io", True),
        ("longhorn.dev", False),
        ("zorg.io", False),
        ("io", False),
        ("zorg.storageclass.storage.k8s.io", False),
    ],
)
def test_an_api_group_is_that_of_public_software(name, is_group):
    assert is_api_group(name) is is_group


@pytest.mark.parametrize(
    ("url", "name"),
    [("git@git.acme.dev:me/infra.git", "git.acme.dev/me/infra"), ("https://acme.dev/", ""), ("../infra", "")],
)
def test_a_repository_is_named_by_host_and_path(url, name):
    assert name_repository(url) == name
