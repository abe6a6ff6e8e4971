"""What two moments can compare of who reaches an application."""

from dataclasses import replace

import pytest

from kubefolio.facts.exposure import Way
from kubefolio.model.access import Access, find_access, is_opened
from tests.model.running import judge, workload

WAYS = (
    Way("internet", "gateway", hosts=("shop.example.org",), entrance="edge/public"),
    Way("network", "gateway", hosts=("shop.lan",), entrance="edge/home"),
)


@pytest.mark.parametrize(
    ("zone", "health", "expected"),
    [
        ("internet", "", Access("internet", ("shop.example.org",))),
        ("unknown", "Healthy", Access("unknown", ("shop.example.org", "shop.lan"))),
        ("unknown", "", Access("", ("shop.example.org", "shop.lan"), ("public", "home"))),
    ],
)
def test_the_internet_has_only_its_own_hosts_and_entrances_stand_in_without_a_cluster(zone, health, expected):
    assert find_access(zone, replace(judge(workload()), ways=WAYS, health=health)) == expected


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (None, "internet", True),
        (None, "network", False),
        (Access("inside"), "internet", True),
        (Access("internet"), "internet", False),
        (Access("unknown"), "internet", False),
    ],
)
def test_only_what_was_known_to_be_closed_or_is_new_has_been_opened(before, after, expected):
    assert is_opened(before, Access(after)) is expected
