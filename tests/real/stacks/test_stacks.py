"""Every number of usage is true, on each monitoring stack and each store."""

import re
from typing import NamedTuple

import pytest

from tests.real.conftest import skip_or_fail_without_server
from tests.real.stacks import charts, rules
from tests.real.stacks.pages import OUTSIDE_PODS, Site, read_site
from tests.real.stacks.site import Case, publish
from tests.real.stacks.stores import PROMETHEUS, STORES, THANOS, VICTORIA_METRICS
from tests.real.stacks.story import CLUSTER, CLUSTER_WITH_CACHED_FILES
from tests.real.stacks.truth import Truth, find_truths

STACKS = (charts.KUBE_PROMETHEUS_STACK, charts.PROMETHEUS_CHART, charts.VICTORIA_METRICS_STACK, charts.GRAFANA_CHART)
CASES = (
    Case(CLUSTER, charts.KUBE_PROMETHEUS_STACK, PROMETHEUS),
    Case(CLUSTER, charts.PROMETHEUS_CHART, PROMETHEUS),
    Case(CLUSTER, charts.VICTORIA_METRICS_STACK, VICTORIA_METRICS),
    Case(CLUSTER, charts.GRAFANA_CHART, THANOS),
    Case(CLUSTER, charts.DOUBLED_STACK, PROMETHEUS),
    Case(CLUSTER_WITH_CACHED_FILES, charts.GRAFANA_WITH_ALLOY, VICTORIA_METRICS),
    Case(CLUSTER, charts.GRAFANA_WITHOUT_HOSTS, PROMETHEUS),
)
"""They have each stack and each store. The other pairs are tried at night."""
PAIRS = tuple(Case(CLUSTER, stack, store) for stack in STACKS for store in STORES)
NUMBERS = sorted(find_truths(CLUSTER, 0))


class Result(NamedTuple):
    """What the commands made of a case, and what they should have."""

    case: Case
    editions: dict[str, Site]
    doctor: str
    truths: dict[str, Truth]


def mark_case(case, *marks):
    return pytest.param(case, id=case.name, marks=[pytest.mark.xdist_group(case.name), *marks])


@pytest.fixture(
    scope="module",
    params=[*map(mark_case, CASES), *(mark_case(case, pytest.mark.nightly) for case in PAIRS if case not in CASES)],
)
def result(request, tmp_path_factory):
    case = request.param
    with skip_or_fail_without_server():
        output = publish(case, tmp_path_factory.mktemp("stack"))
    editions = {"private": read_site(output.private, case.cluster), "public": read_site(output.public, case.cluster)}
    return Result(case, editions, output.doctor, find_truths(case.cluster, output.now))


def report(broken):
    if broken:
        pytest.fail("\n".join(broken), pytrace=False)


@pytest.mark.parametrize("number", NUMBERS)
def test_number_is_true_on_both_sites(result, number):
    private, public = (site.numbers.get(number) for site in result.editions.values())
    broken = [*rules.check_number(private, result.truths[number], result.case.stack)]
    broken += rules.check_editions(private, public, result.truths[number])
    report(broken)


@pytest.mark.parametrize("resource", ["cpu", "memory"])
def test_ranking_adds_up_to_the_total_or_says_why_not(result, resource):
    broken = []
    pods_exceed_total = result.truths[f"ranking/{OUTSIDE_PODS}/{resource}"].value is None
    for edition, site in result.editions.items():
        total = site.numbers.get(f"total/{resource}/used")
        parts = [part for row in site.ranking_rows if (part := site.numbers.get(f"ranking/{row}/{resource}"))]
        if pods_exceed_total:
            if "cached files" not in site.ranking_text:
                broken.append(f"unexplained: the {edition} site doesn't say why pods use more than their nodes")
        elif total:
            rest = total.value - sum(part.value for part in parts)
            if abs(rest) > sum(shown.rounding for shown in (total, *parts)):
                broken.append(f"no sum: the rows of the {edition} site leave {rest:.4g} of {total.text}")
        elif charts.NO_HOST_METRICS not in result.case.stack.lacks:
            broken.append(f"no sum: the {edition} site has no total")
    report(broken)


def test_doctor_names_the_series_and_the_helm_value_of_what_is_not_measured(result):
    numbers = result.editions["private"].numbers
    needed = {lack for name, truth in result.truths.items() if name not in numbers for lack in truth.needs}
    broken = []
    for lack in needed.intersection(result.case.stack.lacks):
        broken += [f"no advice: doctor doesn't name {name}" for name in lack if not re.search(name, result.doctor)]
    report(broken and [*sorted(broken), result.doctor])
