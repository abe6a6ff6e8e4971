"""A table of results, on a page in another theme and without the macros plugin."""

from __future__ import annotations

import html
import json
from dataclasses import replace
from datetime import timedelta

import markdown
import pytest
from bs4 import BeautifulSoup

from kubefolio.claims import Claim, Ledger, check_claims
from kubefolio.claims.results import parse_results
from kubefolio.collect.read import read_example
from kubefolio.facts.past.history import State
from kubefolio.measures import measure_all
from kubefolio.measures.traffic import describe_probe_share
from kubefolio.rendering.result_days import read_days
from kubefolio.rendering.results import ResultTables
from kubefolio.support.problems import Place
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment

PAGE = """# Results

| Metric | Target | Actual | Status | Note |
|:--|:--|:--|:--|:--|
| **Pods** | >= 2 | [99](result:pods.running@immich) | Exceeded | See [home](../index.md) |
| Lead time | < 30 s | [1 s](result:delivery.lead_time) | Exceeded | |
| Flux | >= 2.0 | [2.1](result:flux.version) | Exceeded | |
| Failover | < 60s | ~25s | Exceeded | Timed by hand |
| GitOps | 90% | [1](result:gitops.share) | Exceeded | |

| Other | Table |
|--|--|
| stays | Exceeded |
"""


def write_site(folder, engine, page):
    site = SmallSite(folder, engine)
    site.configure(look=False, prefix="cluster/")
    site.write("docs/talks/results.md", page)
    return site


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_each_row_shows_todays_value_and_verdict_and_a_missed_one_stops_nothing(tmp_path, engine):
    site = write_site(tmp_path, engine, PAGE)

    site.succeed("build")

    page = BeautifulSoup(site.read("site/talks/results/index.html"), "html.parser")
    rows = page.select(".kf-results tbody tr")
    assert [row.select_one(".kf-state").text for row in rows[:4]] == ["Met", "Missed", "Can't tell", "My word"]
    assert [row.b.text for row in rows[::3]] == ["5", "~25s"]
    assert [note.text for note in rows[0].td("small")] == ["Pods running (immich)", "See home"]
    assert "target ≥ 90%" in rows[4].text
    assert page.get_text().count("Exceeded") == 1
    evidence = BeautifulSoup(site.read("site/cluster/evidence/index.html"), "html.parser")
    address, _, anchor = rows[0].select_one("a.kf-fact")["href"].partition("#")
    assert (address, evidence.find(id=anchor).dt.text) == ("../../cluster/evidence/", "Pods")
    claims = json.loads(site.read("site/cluster/evidence.json"))["claims"]
    assert [(claim["line"], claim["verdict"]) for claim in claims[:4]] == [
        (5, "holds"),
        (6, "fails"),
        (7, "cannot-tell"),
        (8, "stated"),
    ]


@pytest.mark.slow
def test_visitors_get_the_result_and_the_owner_gets_the_diagnosis(tmp_path):
    site = write_site(tmp_path, "mkdocs", PAGE)
    (snapshot,) = tmp_path.glob("*.json")
    snapshot.write_text(snapshot.read_text().replace('"example": true', '"example": false'))
    reason = measure_all(read_example())["flux.version"].value.missing

    log = " ".join(site.succeed("build").split())

    assert "results.md:6: result 'Lead time' was missed" in log
    assert f"results.md:7: result 'Flux' couldn't be checked: {reason}" in log
    assert json.loads(site.read("site/.kubefolio-build.json"))["claims_failed"] == 1
    for path in ("talks/results/index.html", "cluster/evidence/index.html", "cluster/evidence.json"):
        assert reason not in html.unescape(site.read(f"site/{path}"))
    site.succeed("build", "--private", "-d", str(tmp_path / "private"))
    assert reason in html.unescape(site.read("private/talks/results/index.html"))


@pytest.mark.slow
def test_only_the_owner_learns_which_kind_a_dump_lacks(tmp_path):
    (tmp_path / "dump.json").write_text(json.dumps({"kind": "List", "items": [deployment("shop/shop")]}))
    site = SmallSite(tmp_path)
    site.configure(sources={"kubernetes": {"dump": "dump.json"}})
    site.write("docs/index.md", "| What | Target | Value |\n|-|-|-|\n| Apps | > 0 | [1](result:applications.total) |\n")

    log = " ".join(site.succeed("build").split())

    assert "result 'Apps' couldn't be checked: the dump has" in log
    results = BeautifulSoup(site.read("site/index.html"), "html.parser").select_one(".kf-results")
    assert "only a part of its data is known" in results.text
    assert "dump" not in results.text


def test_the_uptime_of_one_application_is_not_called_public():
    assert (
        measure_all(read_example())["probes.availability.30d@forgejo"].measure.title
        == "Availability, 30 days (forgejo)"
    )


@pytest.mark.slow
def test_a_target_without_a_sign_keeps_the_languages_decimal_mark(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("name: material", "name: material\n  language: es"))
    site.write("docs/index.md", "| Qué | Objetivo | Valor |\n|-|-|-|\n| Git | 99,9 % | [1](result:gitops.share) |\n")

    site.succeed("build")

    assert "objetivo ≥ 99,9 %" in BeautifulSoup(site.read("site/index.html"), "html.parser").text


@pytest.mark.slow
def test_a_table_has_its_date_and_the_unit_that_was_read_into_a_target(tmp_path):
    row = "| Lead time | < 1.800 | [1](result:delivery.lead_time) |\n"
    site = write_site(tmp_path, "mkdocs", f"| What | Target (s) | Value |\n|-|-|-|\n{row}")
    site.write("docs/talks/results.es.md", site.read("docs/talks/results.md"))

    site.succeed("build")

    for path, verdict in (("results", "Missed"), ("results.es", "Met")):
        results = BeautifulSoup(site.read(f"site/talks/{path}/index.html"), "html.parser").select_one(".kf-results")
        assert results.select_one(".kf-state").text == verdict
        assert "target < 1.800 s" in results.text
        assert results.p.text.startswith("Measured on")
        assert not results.table.attrs  # or the theme's style for tables wouldn't apply


@pytest.mark.slow
def test_a_rows_title_may_be_a_link(tmp_path):
    titles = ("[Speed](../index.md)", "[Speed][home]", "Our [home]")
    rows = "".join(f"| {title} | < 1 h | [1](result:delivery.lead_time) |\n" for title in titles)
    site = write_site(tmp_path, "mkdocs", f"| What | Target | Value |\n|-|-|-|\n{rows}\n[home]: ../index.md\n")

    site.succeed("build")

    page = BeautifulSoup(site.read("site/talks/results/index.html"), "html.parser")
    assert [state.text for state in page.select(".kf-results .kf-state")] == ["Met"] * 3


def test_check_names_the_line_of_a_missed_row(tmp_path):
    output = write_site(tmp_path, "mkdocs", PAGE).succeed("check")

    assert 'docs/talks/results.md:6: "Lead time"' in output
    assert "expected less than 30 s" in output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wrong", "message"),
    [
        (("lead_time", "leadtime"), "unknown measure 'delivery.leadtime'. Did you mean 'delivery.lead_time'?"),
        (("30 s", "30 %"), "Lead time: '30 %' has the wrong unit. Use one of `ms`, `s`, `min`, `h`, `d`"),
    ],
)
def test_a_row_that_does_not_fit_its_measure_stops_the_build_with_its_line(tmp_path, wrong, message):
    outcome = write_site(tmp_path, "mkdocs", PAGE.replace(*wrong)).run("build")

    assert outcome.code
    assert f"docs/talks/results.md:6: {message}" in outcome.output


def test_only_days_with_a_value_are_drawn_and_the_others_are_not_known():
    measured = measure_all(read_example())
    now = measured["nodes.total"].observed_at
    nodes_by_age = {30: 9, 29: 3, 28: 2, 27: None, 2: 3}
    past = [State(now - timedelta(days=age), measures={"nodes.total": nodes}) for age, nodes in nodes_by_age.items()]
    (verdict,) = check_claims(Ledger((Claim("a", "a", Place("a.md", 1), "nodes.total", ">= 3"),)), measured)

    days = read_days(verdict, past)

    assert days.summary == "reached on 3 of 5 days checked, 1 not known"
    assert days.path == "M0 2h0L1 11M27 2h0M29 2h0"
    assert read_days(verdict, past[:1]) is None


HEADINGS = "| What | Target | Value |\n|--|--|--|\n"


@pytest.mark.slow
def test_good_days_are_only_counted_on_the_evidence_page(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.write("docs/index.md", f"# Home\n\n{HEADINGS}| Nodes | >= 1 | [3](result:nodes.total) |\n")
    site.succeed("build")
    days = BeautifulSoup(site.read("site/index.html"), "html.parser").select(".kf-results td")[-1]
    assert days.svg
    assert not days.text.strip()
    assert "Target reached on" in site.read("site/evidence/index.html")


@pytest.mark.parametrize(("share", "mentions"), [(0.5, 1), (0, 0)])
def test_probes_are_mentioned_once_below_the_table(share, mentions):
    page = HEADINGS + "| Requests | > 1 | [2](result:traffic.requests) |\n" * 2
    requests = measure_all(read_example())["traffic.requests"]
    requests = replace(requests, probe_share=share, qualifier=describe_probe_share(share) if share else "")
    verdicts = check_claims(parse_results(page, "docs/index.md"), {"traffic.requests": requests})
    results = ResultTables(verdicts, {}, lambda text, _page: text, "", "index.md")
    shown = BeautifulSoup(results.replace_tables(markdown.markdown(page, extensions=["tables"])), "html.parser")
    assert "automated" not in shown.table.text
    assert shown.text.count("Up to 50% of the requests are automated checks") == mentions


@pytest.mark.slow
def test_a_page_that_loops_over_a_partly_read_list_says_so(tmp_path):
    broken = deployment("wiki/wiki") | {"spec": {"replicas": "many"}}
    (tmp_path / "dump.json").write_text(json.dumps({"kind": "List", "items": [deployment("shop/shop"), broken]}))
    site = SmallSite(tmp_path)
    site.configure(sources={"kubernetes": {"dump": "dump.json"}})
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("- kubefolio/gate:", "- macros\n- kubefolio/gate:"))
    site.write("docs/index.md", "# Home\n\nDeployments: {{ facts.deployments | length }}\n")
    site.succeed("build", "--no-strict")
    page = html.unescape(site.read("site/index.html"))
    assert "Deployments: 1" in page
    assert "Some objects could not be read and are left out." in page
