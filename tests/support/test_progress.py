"""Long steps report their progress to a listener."""

from kubefolio.support.progress import as_one_step, listen, report_progress, track
from tests.rendering.single_cluster import render
from tests.scenarios import SITE, scenario


def test_each_percentage_is_reported_once_and_only_while_someone_listens():
    reports = []
    with listen(reports.append):
        assert list(track("counting", range(1000))) == list(range(1000))
    list(track("later", range(3)))
    assert reports == [f"counting, {percent}%" for percent in range(100)]


def test_the_parts_of_a_step_are_reported_as_that_step():
    reports = []
    with listen(reports.append):
        with as_one_step("whole"):
            report_progress("part")
        report_progress("next")
    assert reports == ["whole", "whole", "next"]


def test_rendering_reports_its_pages():
    reports = []
    with listen(reports.append):
        render(scenario("healthy"), SITE)
    assert reports[:2] == ["preparing pages", "writing pages, 0%"]
