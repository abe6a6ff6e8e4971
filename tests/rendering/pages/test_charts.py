"""The longer view, the table of namespaces, and what charts and tables keep private."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from msgspec.structs import replace as replace_fact

from benchmarks.facts import NOW, read_objects
from kubefolio.facts.metrics import Point, Series
from kubefolio.measures.promql import BY_ID
from kubefolio.model.usage.nodes import add_up_weeks
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.chart import WEEK, ChartWindow, draw_chart
from kubefolio.rendering.components.notice import PageOptions
from tests.measures.test_owner import ONE, loaded
from tests.privacy import public
from tests.rendering.pages.drawn import read_amount, read_charts
from tests.rendering.pages.measured import GIB, MIB, add_week, container, list_objects, record, show_application
from tests.rendering.pages.rendered import read_rows, read_texts
from tests.rendering.pages.test_metrics import APPLICATIONS, PRIVATE, REQUESTED, USED, VOLUMES, node, series, show
from tests.scenarios.healthy import answer

NAMESPACES = "#applications table:nth-of-type(2)"
WITHOUT_GAPS = [
    PageOptions(),
    PageOptions(has_private_audit=True),
    PageOptions(has_private_audit=True, publishes_gaps=True),
]
SHOP = container(request=512, limit=1024, cores=0.5)


def measure(shop=SHOP, diary=SHOP, **usage):
    objects = [*list_objects("shop", [shop], pods=2, gibs=10), *list_objects("diary", [diary], gibs=10)]
    return add_week(read_objects([node("ash"), *objects]), **usage)


def draw(values, unit):
    points = [Point(NOW - timedelta(hours=len(values) - hour), value) for hour, value in enumerate(values)]
    (chart,) = read_charts(draw_chart("Load", points, unit, ChartWindow(NOW - WEEK, NOW, 3600)), "")
    return chart


@pytest.mark.parametrize(
    ("values", "unit"),
    [
        ([0, 0], "cores"),
        ([0.0004, 0.003], "cores"),
        ([0, 1], "count"),
        ([5, 123_456_789], "count"),
        ([900 * MIB, 1023 * MIB], "bytes"),
        ([93 * GIB], "bytes"),
        ([-350, -20], "count"),
        ([0.2, 1.7], "ratio"),
    ],
)
def test_the_axis_has_three_different_labels_and_room_for_any_values(values, unit):
    chart = draw(values, unit)
    top, middle, bottom = chart.ticks
    assert bottom <= min(values) <= max(values) <= top
    assert bottom < middle < top
    assert [value for _, value in chart.runs[0]] == pytest.approx(values, abs=(top - bottom) / 200)


def test_only_an_idle_application_has_a_highest_value_of_0_cpu():
    assert draw([0, 0], "cores").words == "All points at 0 CPU"
    assert not draw([0.001, 0.003], "cores").words.startswith("Highest point 0 CPU")


@pytest.mark.parametrize(
    ("values", "unit", "words"),
    [
        ([0.99, 0.996], "ratio", "Highest point 99.60%"),
        ([0.25, 0.5], "count", "Highest point 0.5,"),
        ([10.4, 12.6], "count", "Highest point 12.6,"),
        ([1_000_000, 1_000_005], "count", "Highest point 1,000,005,"),
        ([-0.0, 0], "count", "All points at 0"),
    ],
)
def test_the_highest_value_keeps_the_decimals_that_matter(values, unit, words):
    assert draw(values, unit).words.startswith(words)


def test_cpu_that_prometheus_only_partly_watched_is_a_gap():
    facts = measure()
    outage = NOW - timedelta(hours=40)
    results = []
    for result in facts.queries.known:
        lines = [replace_fact(line, points=tuple(p for p in line.points if p.at != outage)) for line in result.known]
        results.append(replace_fact(result, series=tuple(lines)) if result.id == "workload.memory" else result)
    facts = replace_fact(facts, queries=replace_fact(facts.queries, value=tuple(results)))
    cpu, *_ = read_charts(show_application(facts, "shop", PRIVATE), ".kf-totals")
    assert [len(run) for run in cpu.runs] == [32, 9]


def test_the_clusters_line_does_not_drop_when_a_node_falls_silent():
    weeks = {"ash": series(0.5).points, "elm": series(0.5, hours_ago=49).points}
    totals = add_up_weeks(weeks, lambda _name, _at: 8, ())
    assert {total.size for total in totals.values() if not total.left_out} == {16}
    assert sum(bool(total.left_out) for total in totals.values()) == 49


@pytest.mark.parametrize(("removed", "is_in_percent"), [(0, False), (1, True)])
def test_the_clusters_chart_is_in_percent_after_a_node_was_removed(removed, is_in_percent):
    facts = measure()
    week = BY_ID["cluster.memory"].answered((series(0.4),))
    count = BY_ID["cluster.removed_nodes"].answered((Series((), (Point(NOW, removed),)),))
    facts = replace_fact(facts, queries=replace_fact(facts.queries, value=(*facts.queries.known, week, count)))
    _cpu, memory, *_ = read_charts(show(facts), ".kf-totals")
    assert (memory.words == "All points at 40%") == is_in_percent


def test_the_longer_view_has_a_gap_where_a_day_has_no_record():
    runs = [range(60, 49, -1), [48], range(20, -1, -1)]
    page = show(measure(), replace(PRIVATE, past=record(age for run in runs for age in run)))
    assert read_texts(page, "#cluster .kf-switch label") == ["7 days", "Since 21 Sep"]
    charts = read_charts(page, "#cluster .is-second")
    assert len(charts) == 3
    for chart in charts:
        drawn = [[(round(60 - 60 * place), round(share, 3)) for place, share in run] for run in chart.runs]
        assert drawn == [[(age, round(0.9 - age / 1000, 3)) for age in run] for run in runs]
        assert chart.dates == ["21 Sep", "11 Oct", "31 Oct", "20 Nov"]
        assert chart.words == "Highest point 90%, on 20 Nov"


@pytest.mark.parametrize(("days_ago", "is_offered"), [((), False), (range(8), False), (range(9), True), ([400], False)])
def test_the_longer_view_is_offered_once_it_covers_more_than_a_week(days_ago, is_offered):
    page = show(measure(), replace(PRIVATE, past=record(days_ago)))
    assert bool(read_texts(page, "#cluster .kf-switch")) == bool(read_texts(page, "#cluster .is-second")) == is_offered


@pytest.mark.slow
@pytest.mark.parametrize("hidden", [(), ("team-3",)])
@pytest.mark.parametrize("table", [APPLICATIONS, NAMESPACES])
def test_usage_and_requests_add_up_by_application_and_by_namespace(table, hidden):
    mibs = {f"app-{number}": 20 + 9 * number for number in range(24)}
    objects = [node("ash")]
    for number, name in enumerate(mibs):
        objects += list_objects(name, [container(request=100 + number, cores=0.05)], namespace=f"team-{number // 2}")
    facts = public(add_week(read_objects(objects), mibs), names=Choice(hide=hidden))
    page = show(facts, PageOptions(publishes_gaps=True))
    rows = read_rows(page, table, *USED, *REQUESTED, part=":is(tbody, tfoot)")
    assert any(re.fullmatch(r"\d+ other \w+", name) for name in rows) == (table == APPLICATIONS)
    for *parts, total in zip(*rows.values(), strict=True):
        amounts = [read_amount(part) for part in parts if part]
        rounding = 0.005 * len(amounts) if "CPU" in total else 0.15 * GIB
        assert sum(amounts) == pytest.approx(read_amount(total), abs=rounding)


def test_a_namespace_has_the_sum_of_its_applications():
    objects = [one for name in ("shop", "till") for one in list_objects(name, [SHOP], pods=2, namespace="store")]
    page = show(add_week(read_objects([node("ash"), *objects])))
    assert read_rows(page, NAMESPACES, *REQUESTED) == {"store": ["2 CPU", "2 GiB"]}
    parts = [read_amount(memory) for (memory,) in read_rows(page, APPLICATIONS, "Memory").values()]
    assert read_amount(*read_rows(page, NAMESPACES, "Memory")["store"]) == pytest.approx(sum(parts), abs=MIB)


def publish(facts, site, hide=()):
    """Return the HTML of the shop's charts, and of the tables of applications, volumes and containers."""
    facts = public(facts, names=Choice(publish=("shop", "data", "app"), hide=hide))
    parts = BeautifulSoup(show_application(facts, "shop", site), "html.parser").select(".kf-totals")
    parts += BeautifulSoup(show(facts, site), "html.parser").select("#applications, #volumes, #fit")
    assert len(parts) == 4
    return "".join(map(str, parts))


AUDITED = {
    "no request": {"shop": container()},
    "a large request": {"shop": container(request=4000, limit=4000, cores=2)},
    "a tight limit": {"shop": container(request=100, limit=256, cores=0.5)},
    "a kill": {"killed": ["shop"]},
}


@pytest.mark.slow
@pytest.mark.parametrize("change", AUDITED)
def test_requests_limits_and_kills_only_show_if_the_audit_and_the_gaps_are_published(change):
    usual, changed = measure(), measure(**AUDITED[change])
    for site in WITHOUT_GAPS:
        assert publish(usual, site) == publish(changed, site)
    assert publish(usual, PageOptions(publishes_gaps=True)) != publish(changed, PageOptions(publishes_gaps=True))


@pytest.mark.parametrize("site", [*WITHOUT_GAPS, PageOptions(publishes_gaps=True)])
def test_so_do_trends_and_the_table_of_containers(site):
    text = publish(measure(killed=["shop"]), site)
    words = ("Trend", "Full in about", "forecast", "Ran out of memory", "Requested", "Limit")
    assert [word in text for word in words] == [site not in WITHOUT_GAPS] * len(words)
    assert "shop" in read_rows(text, VOLUMES)


@pytest.mark.slow
@pytest.mark.parametrize("site", [*WITHOUT_GAPS, PageOptions(publishes_gaps=True)])
def test_the_usage_of_a_hidden_application_changes_no_chart_or_table(site):
    usual = publish(measure(), site, hide=("diary",))
    assert publish(measure(mibs={"diary": 1000}, killed=["diary"]), site, hide=("diary",)) == usual
    assert "diary" not in usual


def test_the_owners_chart_has_no_line_of_a_hidden_application(tmp_path):
    catalogue = loaded(tmp_path, ONE)
    (chart,) = catalogue.charts
    facts = measure()
    lines = (series(1, app="shop", code="200"), series(2, app="diary", code="200"))
    result = replace_fact(answer(chart.query), series=lines)
    facts = replace_fact(facts, queries=replace_fact(facts.queries, value=(*facts.queries.known, result)))
    facts = public(facts, names=Choice(publish=("shop",), hide=("diary",)))
    (drawn,) = read_charts(show(facts, PageOptions(catalogue=catalogue)), ".kf-own")
    assert drawn.words == "All points at 1"


def test_a_container_with_a_private_name_is_listed_by_its_alias():
    facts = public(measure(shop=container("payroll")), names=Choice(publish=("shop",)))
    page = show(facts, PageOptions(publishes_gaps=True))
    assert "shop" in read_rows(page, "#fit table")
    assert "payroll" not in page


@pytest.mark.parametrize(("mibs", "is_over"), [(1024.004, False), (1100, True)])
def test_a_few_pages_above_the_limit_are_not_blamed_on_an_earlier_limit(mibs, is_over):
    (text,) = read_texts(show(measure(mibs={"shop": mibs}), PRIVATE), "#fit table")
    assert ("Used more than the limit that it has now" in text) == is_over


def test_charts_add_at_most_6_kb_to_an_applications_page():
    page = show_application(measure(), "shop", PRIVATE)
    (section,) = (part for part in page.split("<section") if "kf-chart" in part)
    assert len(read_charts(page, ".kf-totals")) == 3
    assert len(section.encode()) < 5_800  # which leaves room for the tag of the script


def test_the_clusters_chart_keeps_its_peak_when_a_node_was_down_for_days():
    facts = add_week(read_objects([node("ash"), node("elm")]))
    weeks = (series(0.2, nodename="ash"), series(0.2, hours_ago=49, nodename="elm"))
    night = Point(NOW - timedelta(days=4), 0.6)
    peaks = tuple(replace_fact(week, points=(night,)) for week in weeks)
    results = (BY_ID["node.memory"].answered(weeks), BY_ID["node.memory_average"].answered(peaks))
    facts = replace_fact(facts, queries=replace_fact(facts.queries, value=results))
    (memory,) = read_charts(show(facts), ".kf-totals")
    assert memory.words == "Highest ≥ 60%, on 16 Nov (5-minute average)"


@pytest.mark.parametrize(
    ("highest", "above", "label"),
    [(960 * GIB, {"top": 2857 * GIB}, "2.8 TiB"), (2 * GIB, {"headline": 600 * MIB}, "2,048 MiB")],
)
def test_the_axis_has_the_unit_of_the_headline(highest, above, label):
    chart = draw_chart("Load", [Point(NOW, highest)], "bytes", ChartWindow(NOW - WEEK, NOW, 3600), **above)
    assert chart.replace("\N{NO-BREAK SPACE}", " ").striptags().startswith(label)
