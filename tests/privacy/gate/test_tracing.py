"""From a finding to the owner's line, and to what they can do about it."""

import pytest

from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.findings import Hit, ScanMatch
from kubefolio.privacy.gate import Exempt, Report, Search, is_generated, summarise
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.tracing import OwnFiles, trace
from kubefolio.support.problems import Place

GENERATED = {"checks/index.html"}


def hit(value, kind="internal-host", file="notes/index.html", form="plain"):
    return Hit(ScanMatch(file, 1, kind, "", form), value)


def follow(*hits, texts=()):
    own = OwnFiles(dict(texts).items(), Search((), Publisher(Decisions())))
    return {leak.value: leak for leak in trace(hits, own, GENERATED)}


@pytest.mark.parametrize(
    ("texts", "places"),
    [
        ({"a.yml": "nas.lan", "docs/z.md": "\n\nnas.lan"}, [("docs/z.md", 3), ("a.yml", 1)]),
        ({"a.yml": "\n\n\nhost: /NAS.lan\nother: /nas.lane"}, [("a.yml", 4)]),
        ({"docs/notes.md": "{{ host }}"}, [("docs/notes.md", 0)]),
        ({"docs/notes/README.md": "{{ host }}"}, [("docs/notes/README.md", 0)]),
        ({"docs/other.md": "{{ host }}"}, []),
    ],
)
def test_a_value_is_traced_to_its_lines_else_to_its_page(texts, places):
    assert follow(hit("nas.lan"), texts=texts)["nas.lan"].finding.sources == tuple(Place(*place) for place in places)


@pytest.mark.parametrize(
    ("files", "texts", "can_be_accepted"),
    [
        (["notes/index.html"], {}, True),
        (["checks/index.html", "search.json"], {}, False),
        (["checks/index.html", "notes/index.html"], {}, True),
        (["checks/index.html"], {"mkdocs.yml": "nas.lan"}, True),
    ],
)
def test_only_what_the_owner_wrote_can_be_accepted(files, texts, can_be_accepted):
    finding = follow(*(hit("nas.lan", file=file) for file in files), texts=texts)["nas.lan"].finding
    assert (finding.can_be_accepted, finding.files) == (can_be_accepted, len(files))


@pytest.mark.parametrize(
    ("value", "options", "is_listed"),
    [
        ("hostnas.lan", {"form": "split"}, False),
        ("anas.lan", {"form": "split"}, False),
        ("host.nas.lan", {"form": "split"}, True),
        ("hostnas.lan", {}, True),
        ("hostnas.lan", {"form": "split", "file": "other.html"}, True),
        ("hostnas.lan", {"form": "split", "kind": "value"}, True),
    ],
)
def test_a_word_that_is_glued_to_a_value_makes_no_second_one(value, options, is_listed):
    assert (value in follow(hit("nas.lan"), hit(value, **options))) is is_listed


@pytest.mark.parametrize(
    ("value", "options", "is_listed"),
    [
        ("zk8vq2mx.", {"form": "split"}, False),
        ("zk8vq2mx.", {"file": "search/search_index.json"}, False),
        ("zk8vq2mx.", {}, True),
        ("zk8vq2mx.", {"form": "split", "file": "other.html"}, True),
        ("zk8vq2mx7", {"form": "split"}, True),
    ],
)
def test_the_end_of_a_sentence_makes_no_second_password(value, options, is_listed):
    leaks = follow(hit("zk8vq2mx", "password"), hit(value, "password", **options))
    assert "zk8vq2mx" in leaks
    assert (value in leaks) is is_listed


@pytest.mark.parametrize(
    ("value", "secret", "is_harmless"),
    [
        ("x7q@db.dev", hit("pa$x7q", "password"), False),
        ("ada@db.dev", hit("pa$x7q", "password"), True),
        ("x7q", hit("pa$x7q", "password"), True),
        ("ada@acme.dev", hit("acme", "name"), False),
        ("ada@db.dev", hit("acme", "name"), True),
    ],
)
def test_a_value_that_gives_a_secret_away_is_one_too(value, secret, is_harmless):
    assert (follow(hit(value, "email"), secret)[value].kinds == {"email"}) is is_harmless


def test_the_gravest_and_plainest_finding_stands_for_a_value():
    hits = [
        hit("x", "name", "e.html"),
        hit("x", "password", "d.html"),
        hit("x", "password", "c.json"),
        hit("x", "password", "b.html", "base64"),
        hit("x", "email", "a.html"),
    ]
    for at, first in enumerate(hits):
        chosen = follow(*hits[at:])["x"].finding
        assert (chosen.kind, chosen.file) == (first.finding.kind, first.finding.file)


@pytest.mark.parametrize(
    ("kind", "options", "step"),
    [
        ("email", {"can_be_accepted": True, "sources": (Place("a.yml", 3),)}, "accept them: kubefolio review"),
        ("email", {"can_be_accepted": True, "sources": (Place("a.yml", 0),)}, "accept them: kubefolio review --all"),
        ("email", {"can_be_accepted": True}, "accept them: kubefolio review --all"),
        ("name", {}, "publish the names: kubefolio review --all"),
        ("token", {}, "allow them with the 'exempt' option of kubefolio/gate"),
    ],
)
def test_a_report_ends_with_the_step_that_helps(kind, options, step):
    findings = (ScanMatch("a.html", 1, "script", ""), ScanMatch("a.html", 1, kind, "", **options))
    assert (
        summarise(Report(9, 0, findings, 2)) == f"found 2 private values in the site's 9 files. Remove them, or {step}"
    )
    assert "1 private value in" in summarise(Report(9, 0, findings[1:], 1))


@pytest.mark.parametrize(
    ("file", "is_ours"),
    [("checks/index.md.br", True), ("pt-BR/checks/index.html.gz", True), ("notes/checks/index.html", False)],
)
def test_copies_and_translations_of_a_generated_page_are_generated(file, is_ours):
    assert is_generated(file, GENERATED) is is_ours


@pytest.mark.parametrize(
    ("file", "kind", "is_covered"),
    [
        ("a/b.md", "email", True),
        ("llms-full.txt", "email", True),
        ("a/c/b.html", "email", False),
        ("a/b.md", "", False),
    ],
)
def test_an_exception_covers_its_page_and_the_copies_of_that(file, kind, is_covered):
    assert Exempt("a/*.html", "email", "Ada@*", "mine").covers(file, kind, "ada@acme.dev") is is_covered
