"""The Delivery page lists the applications that came and went between two builds."""

import json

import pytest
from bs4 import BeautifulSoup

from kubefolio.collect.recording.stored_history import read_lines
from kubefolio.integrations import KINDS
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment
from tests.model.reach import NODE

pytestmark = pytest.mark.slow

SYSTEM = deployment("kube-system/coredns")
OLD = deployment("ledger/ledger", creationTimestamp="2020-01-01T00:00:00Z") | {"kind": "StatefulSet"}
NEW = deployment("recipes/recipes")


def build(site, day, objects=(), names="{others: publish}", unread=(), **options):
    """Record a day, and return the lines of the list without their dates."""
    shop = deployment("shop/shop", creationTimestamp=f"2025-03-0{day + 1}T00:00:00Z")  # the newest time dates a dump
    for kind in KINDS:
        items = [item for item in (NODE, SYSTEM, shop, *objects) if item["kind"] == kind.name]
        text = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
        site.write(f"dump/{kind.resource}.json", text)
        if kind.field in unread:
            (site.folder / f"dump/{kind.resource}.json").unlink()
    site.configure(sources={"kubernetes": {"dump": "dump"}}, only=["delivery"], **options)
    site.write("public.yml", f"names: {names}")
    site.succeed("build")
    assert len(read_lines(site.folder / "history.jsonl")) == day + 1
    page = BeautifulSoup(site.read("site/delivery/index.html"), "html.parser")
    return [" ".join([*line.stripped_strings][1:]) for line in page.select("#added-and-removed li")]


@pytest.mark.parametrize(
    ("before", "after", "lines"),
    [
        ({}, {"objects": [OLD, NEW]}, ["recipes added"]),
        ({}, {"objects": [], "names": "{publish: [ledger, shop]}"}, ["ledger removed"]),
        ({}, {"objects": [], "names": "{publish: [shop]}"}, ["A private application removed"]),
        ({}, {"objects": [NEW]}, ["recipes added or renamed", "ledger removed or renamed"]),
        ({}, {"applications": {"rename": {"ledger": "books"}}}, []),
        ({}, {"applications": {"merge": {"store": ["ledger", "shop"]}}}, []),
        ({}, {"unread": ["stateful_sets"]}, []),
        ({"unread": ["stateful_sets"]}, {}, []),
        ({"names": "{publish: [shop]}"}, {}, []),
        ({}, {"names": "{publish: [shop]}"}, []),
        ({}, {"objects": [NEW], "names": "{hide: [ledger, recipes], others: publish}"}, []),
        ({"names": "{hide: [ledger], others: publish}"}, {}, []),
    ],
    ids=[
        "added",
        "removed",
        "private",
        "replaced",
        "renamed",
        "merged",
        "gap",
        "closed gap",
        "approved",
        "aliased",
        "hidden",
        "shown",
    ],
)
def test_only_real_additions_and_removals_are_listed(tmp_path, before, after, lines):
    site = SmallSite(tmp_path)
    assert build(site, 0, **{"objects": [OLD], **before}) == []
    assert build(site, 1, **{"objects": [OLD], **after}) == lines
