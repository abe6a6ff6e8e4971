"""Findings in the owner's text: where they are, and what accepts them."""

from __future__ import annotations

import pytest

from kubefolio.authoring.own_texts import open_own_files, read_prose
from kubefolio.config.project import load_project
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.gate import search_site
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.scripts import find_scripts
from kubefolio.privacy.tracing import is_accepted, trace
from kubefolio.privacy.unapproved import drop_our_words
from tests.engines.sites import SmallSite
from tests.privacy.test_names import namespaces


def find_leaks(folder, markdown, built, known=()):
    site = SmallSite(folder)
    site.write("docs/index.md", markdown)
    for path, text in {"404.html": "", **built}.items():
        site.write(f"site/{path}", text)
    _, hits = search_site(folder / "site", known, (), (), Decisions())
    return trace(hits, open_own_files(load_project(folder / "mkdocs.yml"), known, Decisions()), {"generated.html"})


@pytest.mark.slow
def test_a_hidden_name_that_our_code_has_too_stops_the_build_at_its_line(tmp_path):
    site = SmallSite(tmp_path)
    site.configure(snapshot="private.json")
    write_snapshot(namespaces("immich", "portfolio"), tmp_path / "private.json")
    site.write("public.yml", "names: {hide: [immich, portfolio]}\ntext: [immich]\n")
    site.write("docs/index.md", "# Home\n\nMy photos are in Immich.\n")
    outcome = site.run("build")
    assert outcome.code == 1
    assert "docs/index.md:3: name:" in outcome.output
    assert "found 1 private value " in outcome.output
    assert "immich" not in outcome.output.lower()


def test_what_a_page_tells_us_is_no_mention_of_a_name(tmp_path):
    SmallSite(tmp_path).write("docs/a.md", '---\napplications:\n  - immich\n---\n{{ portfolio("hero") }}\n')
    hidden = [KnownValue("name", name, "public.yml") for name in ("immich", "portfolio")]
    assert drop_our_words(hidden, read_prose(load_project(tmp_path / "mkdocs.yml"))) == ()


def test_a_value_is_one_finding_however_many_files_repeat_it(tmp_path):
    built = {"index.html": "<b>Host</b>nas.lan", "a.html": "NAS.lan", "search.json": '"nas.lan"'}
    [leak] = find_leaks(tmp_path, "# Home\n\n**Host**nas.lan\n\nNAS.lan\n", built)
    what = "internal-host: a host name in a private domain"
    assert str(leak.finding) == f"docs/index.md:3: {what}, also at docs/index.md:5"
    assert is_accepted(leak, ["NAS.lan"])


def test_an_accepted_value_is_a_finding_again_once_only_generated_pages_have_it(tmp_path):
    [leak] = find_leaks(tmp_path, "# Home\n", {"generated.html": "nas.lan", "search.json": "nas.lan"})
    assert not is_accepted(leak, ["nas.lan"])


def test_what_a_plugin_wrote_is_reported_at_its_page(tmp_path):
    [leak] = find_leaks(tmp_path, "# Home\n", {"index.html": "<script>lightbox()</script>"})
    assert str(leak.finding.place) == "docs/index.md"


@pytest.mark.parametrize("text", ["-----BEGIN PRIVATE KEY-----", "acme.lan"])
def test_private_keys_and_private_values_cannot_be_accepted(tmp_path, text):
    [leak] = find_leaks(tmp_path, text, {"index.html": text}, [KnownValue("value", "acme.lan", "private_values")])
    assert not is_accepted(leak, [leak.entry])


@pytest.mark.parametrize(
    "form", ["password: Zk8vQ2mXp{}", '<script src="https://cdn.example/{}.js"></script>', '<a onclick="go({})">']
)
def test_accepting_one_credential_or_script_accepts_no_other(tmp_path, form):
    text = f"{form.format(1)}\n{form.format(2)}\n"
    first, second = find_leaks(tmp_path, text, {"index.html": text})
    assert is_accepted(first, [first.entry])
    assert not is_accepted(second, [first.entry])
    assert str(second.finding.place) == "docs/index.md:2"
    assert first.value not in first.entry


@pytest.mark.parametrize(
    ("tag", "runs"),
    [
        (b'<a href="javascript:void(0)" class="md-search__icon">', False),
        (b"<a href=javascript:void(0) class=md-search__icon>", False),
        (b'<a id="javascript" href="javascript/" title="JavaScript">', False),
        (b'<a href="javascript:void(0);go()">', True),
        (b'<a href="javascript:void(0) ,go()">', True),
        (b'<a href="javascript:void(0)" onclick="go()">', True),
    ],
)
def test_only_links_that_run_something_are_findings(tag, runs):
    assert bool(list(find_scripts(tag))) is runs


def test_no_entry_gives_away_a_password_or_a_hidden_name(tmp_path):
    text = "postgres://app:x!hunter22@db.lan/x and zebra.lan"
    leaks = find_leaks(tmp_path, text, {"index.html": text}, [KnownValue("name", "zebra", "public.yml")])
    entries = [leak.entry for leak in leaks if leak.finding.can_be_accepted]
    assert [entry.partition("-")[0] for entry in entries] == ["credential", "credential"]


def test_a_host_that_tags_split_is_a_leak(tmp_path):
    leaks = find_leaks(tmp_path, "", {"index.html": "<p>See http://nas<b>.</b>lan/ today</p>"})
    assert [leak.value for leak in leaks] == ["nas.lan"]
