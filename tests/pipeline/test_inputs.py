"""A preview reads its sources again after a change that the facts depend on, and only then."""

from pathlib import Path

import pytest

from kubefolio.collect.policy import Policy
from kubefolio.config.project import load_project
from kubefolio.pipeline.build import Build
from kubefolio.pipeline.inputs import WatchedFiles
from tests.scenarios.named_deployment import write_deployment

DUMP = {"sources": {"kubernetes": {"dump": "dump"}}}


def list_warned(build):
    return [warning.text for warning in build.log.list_warnings()]


@pytest.fixture
def build(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", "kubeconfig")
    write_deployment(Path("dump/all.yaml"), "basket")
    return Build(Policy(is_serving=True))


def read(build, options):
    build.begin(load_project(Path("mkdocs.yml"), DUMP | options), "en", None)
    return build.edition


@pytest.mark.slow
@pytest.mark.parametrize(
    "options",
    [
        {"sources": {"kubernetes": {"dump": "dump", "team": "owner"}}},
        {"sources": None, "clusters": {"lab": DUMP}},
        {"snapshot": "snapshot.json"},
        {"edition": "private"},
        {"max_age": "7d"},
        {"history": "other.jsonl"},
        {"private_values": ["hunter22"]},
        {"aliases": {"key_file": "new-key", "table": "table.json"}},
        {"exposure": {"internet": ["*.example.com"]}},
        {"applications": {"rename": {"basket": "cart"}}},
        {"rebuilt_from": ["abc"]},
    ],
    ids=str,
)
def test_an_option_of_the_facts_reads_them_once(build, options):
    before = read(build, {})
    after = read(build, options)
    assert after is not before
    assert read(build, options) is after


@pytest.mark.parametrize("options", [{"portfolio": {"name": "Ann"}}, {"network": "LAN"}, {"look": False}], ids=str)
def test_an_option_of_the_pages_reads_nothing(build, options):
    assert read(build, {}) is read(build, options)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "file", "text"),
    [
        ({}, "dump/more.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"),
        ({}, "public.yml", "audit: hide"),
        ({}, "history.jsonl", ""),
        ({"sources": None, "clusters": {"lab": DUMP}}, "lab.history.jsonl", ""),
        ({"private_values": "own.yml"}, "own.yml", "hunter22"),
        ({"measures": "own.yml"}, "own.yml", "measures: [{id: my.up, title: Up, definition: Up., query: sum(up)}]"),
    ],
)
def test_a_file_of_the_facts_is_watched_and_reads_them_once(build, options, file, text):
    Path("own.yml").write_text("# nothing yet\n")
    before = read(build, options)
    assert not build.watched.have_changed()
    Path(file).write_text(text)
    assert build.watched.have_changed()
    after = read(build, options)
    assert after is not before
    assert read(build, options) is after
    assert not build.watched.have_changed()


@pytest.mark.parametrize(("file", "text"), [("kubeconfig", "current-context: other"), ("key", "0123456789abcdef" * 4)])
def test_another_kubeconfig_or_alias_key_counts_at_the_next_build(build, file, text):
    options = {"aliases": {"key_file": "key"}}
    before = read(build, options)
    Path(file).write_text(text)
    assert read(build, options) is not before


def test_another_engine_asks_for_a_restart(build):
    read(build, {})
    read(build, {"engine": "zensical"})
    assert list_warned(build) == ["engine: to use another one, stop this and run: kubefolio serve"]


@pytest.mark.parametrize("file", ["own.py", "team.yml", "rack.yml", "dump/part.md"])
def test_the_files_of_macros_are_watched(build, file):
    options = {"module_name": "own", "include_yaml": ["team.yml", {"rack": "rack.yml"}], "include_dir": "dump"}
    build.watched.add_macros(Path(), Path("docs"), options)
    Path(file).write_text("# new")
    assert build.watched.have_changed()


def test_each_build_says_why_a_source_failed(build):
    Path("kubeconfig").write_text("contexts: [{name: work}]")
    options = {"sources": {"kubernetes": "wrok"}}
    assert read(build, options) is read(build, options)
    assert list_warned(build) == ["kubernetes: the kubeconfig has no context wrok. Did you mean 'work'?"]


@pytest.mark.parametrize("has_dangling_link", [False, True])
def test_a_watched_folder_changes_with_each_rename_and_edit(tmp_path, has_dangling_link):
    (tmp_path / "old.md").write_text("One")
    if has_dangling_link:
        (tmp_path / ".#old.md").symlink_to("nowhere")  # as Emacs locks a file
    watched = WatchedFiles()
    watched.watch(tmp_path)
    assert not watched.have_changed()
    (tmp_path / "old.md").rename(tmp_path / "new.md")
    assert watched.have_changed()
    (tmp_path / "new.md").write_text("One more")
    assert watched.have_changed()
    assert not watched.have_changed()
