"""Files as people type and save them give the same result as clean ones, or file, line and advice."""

import re
from pathlib import Path

import pytest

from kubefolio.authoring.stories import OwnPages
from kubefolio.authoring.written import read_ledger, read_title
from kubefolio.claims import parse_ledger
from kubefolio.claims.expectation import build_test, parse_terms
from kubefolio.collect.recording.history import read_history
from kubefolio.config.load import load_settings
from kubefolio.engines.zensical.source import Source
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import encode_snapshot, read_snapshot
from kubefolio.measures.owner import MeasuresFile
from kubefolio.privacy.decisions import read_decisions
from kubefolio.support.errors import KubefolioError, LedgerError, PageError, SettingsError
from kubefolio.support.front_matter import find_front_mistakes
from kubefolio.support.owner_file import read_owner_file

CLAIM = "- id: a\n  says: Clúster\n  measure: nodes.total\n  expect: {}\n"
FILES = {
    "mkdocs.yml": ("plugins:\n- kubefolio: {network: Mañana}\n", load_settings),
    "claims.yml": (CLAIM.format(3), lambda path: read_ledger(path.parent, None, ())),
    "public.yml": ("names:\n  publish: [café]\n", lambda path: read_decisions(path.parent)),
    "measures.yml": ("power:\n  query: watts\n", lambda path: read_owner_file(path, MeasuresFile).content),
    "snapshot.json": (encode_snapshot(FactSet()).decode(), read_snapshot),
    "history.jsonl": ('{"at": "2026-11-08T03:10:00Z", "schema": 3}\n', lambda path: list(read_history(path))),
}


@pytest.fixture(autouse=True)
def _in_the_site(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def save(name, text, encoding="utf-8"):
    Path(name).write_bytes(text.encode(encoding))
    return Path(name)


def list_own(path, front):
    return OwnPages([Source(path, "page/", f"---\n{front}\n---\n")], lambda _path: None, str)


@pytest.mark.parametrize("name", FILES)
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_saved_on_windows_reads_the_same(name, encoding):
    text, read = FILES[name]
    clean = read(save(name, text))
    assert read(save(name, f"{text}\n".replace("\n", "\r\n"), encoding)) == clean


@pytest.mark.parametrize("name", [name for name in FILES if name != "history.jsonl"])
def test_a_merge_conflict_is_named(name):
    text, read = FILES[name]
    with pytest.raises(KubefolioError, match=f"^{name}:2: has an unresolved merge conflict"):
        read(save(name, f"\n<<<<<<< HEAD\n{text}=======\n{text}>>>>>>> main\n"))


@pytest.mark.parametrize("expect", ["!= 3", "!=3", "! 3", ">3", ">= 3", "> 3"])
def test_an_operator_that_yaml_would_drop_asks_for_quotes(expect):
    with pytest.raises(LedgerError, match=r"^claims.yml:4: .*in quotes[^\n]*$"):
        parse_ledger(CLAIM.format(expect), "claims.yml")


@pytest.mark.parametrize(
    ("expect", "unit", "passes", "fails"),
    [
        ('">= 99,9 %"', "ratio", 0.999, 0.998),
        ("“≥ 99,999\u00a0%”", "ratio", 0.99999, 0.9999),
        ("30+", "count", 30, 29),
        ("= 1 200", "count", 1200, 1),
        ("=> 1,5 gi, <2Gi", "bytes", 1.5 * 2**30, 1.4 * 2**30),
        ("Contains talos\t", "text", "Talos", "Debian"),
    ],
)
def test_an_expectation_means_what_was_typed(expect, unit, passes, fails):
    (claim,) = parse_ledger(CLAIM.format(expect), "claims.yml").claims
    test = build_test(parse_terms(claim.expect), unit)
    assert (test(passes), test(fails)) == (True, False)


def test_all_mistakes_in_the_options_are_reported_at_once():
    config = """plugins:
  - kubefolio:
      Edition: private
      max_age: soon
      sources: homelab
      portfolio:
        available: {text: Open, until: 01/03/2027}
        targets:
          - {measure: api.availability.30d, target: 99,9 %}
"""
    with pytest.raises(SettingsError) as caught:
        load_settings(save("mkdocs.yml", config))
    assert str(caught.value).splitlines() == [
        "mkdocs.yml:3: unknown option 'Edition'. Did you mean 'edition'?",
        "mkdocs.yml:4: max_age: 'soon' isn't a duration. Write a number and s, m, h, d or w, as in 24h",
        "mkdocs.yml:5: sources: must be keys with values, as in 'kubernetes: ...'",
        "mkdocs.yml:7: until: '01/03/2027' can be read in two ways. Write 2027-01-03 or 2027-03-01",
        'mkdocs.yml:9: between { and }, a comma ends the value. Put it in quotes, as in target: "99,9 %"',
    ]


@pytest.mark.parametrize("ref", ["1.20", "0123456", "2026-11-08"])
def test_text_that_looks_like_a_number_stays_as_typed(ref):
    config = f"plugins:\n  kubefolio:\n    sources:\n      gitops: {{url: ., ref: {ref}}}\n"
    assert load_settings(save("mkdocs.yml", config)).sources.gitops.ref == ref


@pytest.mark.parametrize(
    ("page", "message"),
    [
        ("---\ntitle: Lab: three nodes\n---\n", "2: .* in quotes"),
        ("\n---\ntitle: A\n---\n", "2: .* first line"),
        ("---\ntitle: A\n\nText.\n", "1: .* no end"),
        ("---\ntitle:A\n---\n", "2: put a space"),
        ("---\ntitle: A\ndate: 2026-02-30\n---\n", "3: .* valid date"),
    ],
)
def test_broken_front_matter_is_a_warning_and_stops_a_project(page, message):
    pages = OwnPages([Source("projects/lab.md", "lab/", page)], lambda _path: None, str)
    (warning,) = pages.list_broken()
    assert re.match(f"docs/projects/lab.md:{message}", warning.text)
    with pytest.raises(PageError, match=f"lab.md:{message}"):
        pages.list_projects("projects/")


@pytest.mark.parametrize(
    ("page", "message"),
    [
        ("\n---\nclaims: []\n---\n", "2: .* first line"),
        ("---\nClaims: []\n---\n", "2: .* Did you mean 'claims'"),
        ("# A\n<<<<<<< HEAD\n", "2: .* merge conflict"),
        ("# A\n\nClúster\n", "3: .* Save it as UTF-8"),
    ],
)
def test_a_broken_page_is_refused_with_its_line(page, message):
    with pytest.raises(LedgerError, match=f"^lab.md:{message}"):
        read_ledger(Path(), None, [save("lab.md", page, "cp1252")])


@pytest.mark.parametrize("page", ["---\n\n**Note**: a rule.\n\n---\n", "---\n---\n", "```\n<<<<<<< HEAD\n```\n"])
def test_rules_and_code_are_no_mistakes(page):
    assert read_ledger(Path(), None, [save("lab.md", page)]).claims == ()
    assert find_front_mistakes(page) == ()


@pytest.mark.parametrize("key", ["Decisions", "decision", "decisoins"])
def test_a_misspelt_key_is_named_but_not_those_of_other_plugins(key):
    with pytest.raises(PageError, match=rf"^docs/projects/lab.md:5: unknown key '{key}'. Did you mean 'decisions'\?$"):
        list_own("projects/lab.md", f"notes: a\nsubtitle: b\nresource: c\n{key}: []").list_projects("projects/")


def test_a_timeline_is_in_utc_and_on_the_day_of_the_incident():
    front = "timeline:\n- {at: 2026-11-08 04:10:00 +01:00, said: a}\n- {at: 13:10, said: b}"
    (incident,) = list_own("incidents/2026-11-08.md", front).list_incidents("incidents/")
    assert [f"{entry.moment:%d %H:%M}" for entry in incident.front.timeline] == ["08 03:10", "08 13:10"]


def test_a_time_after_midnight_needs_its_date():
    front = "timeline:\n- {at: 23:50, said: a}\n- {at: 00:10, said: b}"
    with pytest.raises(PageError, match=r"md:4: .* as in 2026-11-09 00:10"):
        list_own("incidents/2026-11-08.md", front).list_incidents("incidents/")


@pytest.mark.parametrize(
    ("page", "title"),
    [
        ("# :material-server: My *lab* & `k3s` { #top }\n", "My lab & k3s"),
        ("Learning C#\n===\n", "Learning C#"),
        ("```\n# a comment\n```\n", "Home lab"),
        ("---\ntitle: Chosen\n...\n# Heading\n", "Chosen"),
    ],
)
def test_the_title_is_that_of_the_front_matter_the_heading_or_the_file(page, title):
    assert read_title(page, "projects/home-lab.md") == title
