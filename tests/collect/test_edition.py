"""The public and the private edition, on the command line and in MkDocs."""

from __future__ import annotations

import json
import os
import re
import stat
import subprocess
from datetime import timedelta
from pathlib import Path

import msgspec
import pytest
from click.testing import CliRunner, Result

from kubefolio.cli import main
from kubefolio.collect.reading.live import MAX_TEXT
from kubefolio.config.load import parse_settings
from kubefolio.config.settings import Settings
from kubefolio.facts.cluster import Namespace
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.history import State
from kubefolio.facts.past.history_file import encode_lines
from kubefolio.facts.snapshot import read_snapshot, write_snapshot
from kubefolio.measures import load_catalogue
from kubefolio.model.applications import applications
from kubefolio.model.software import describe
from kubefolio.privacy.decisions import EVERYTHING
from kubefolio.support.errors import SettingsError
from tests.editions import read_site
from tests.forking import forked
from tests.privacy import public
from tests.privacy.test_planted import LISTED, planted_facts
from tests.scenarios import scenario
from tests.scenarios.moments import NOW
from tests.scenarios.objects import U, found
from tests.scenarios.planted import find_planted, plants


def run(*arguments: str) -> Result:
    return CliRunner().invoke(main, arguments)


@pytest.fixture(name="folder")
def _folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Work in a folder with a complete snapshot, and an empty home."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "home"))
    write_snapshot(scenario("healthy"), tmp_path / "snapshot.json")
    return tmp_path


def settings(folder: Path, **options: object) -> Settings:
    return parse_settings({"snapshot": "snapshot.json", **options}, folder)


def test_private_edition_is_unredacted(folder: Path) -> None:
    made = read_site(settings(folder, edition="private"), NOW)
    assert (made.facts, made.known_values) == (scenario("healthy"), ())
    assert not (folder / "home").exists()


def test_public_edition_is_redacted_and_writes_the_alias_table(folder: Path) -> None:
    made = read_site(settings(folder), NOW)
    names = [node.name for node in made.facts.nodes.known]
    table = folder / "home/kubefolio/aliases.json"
    kept = json.loads(table.read_text("utf-8"))
    assert sorted(kept[name] for name in names) == ["node-1", "node-2", "node-3"]
    assert {one.value for one in made.known_values} >= {"node-1", "git.example", "web.example"}
    assert stat.S_IMODE(table.stat().st_mode) == 0o600
    assert read_site(settings(folder), NOW).facts == made.facts


def test_custom_software_is_detected_in_both_editions(folder: Path) -> None:
    row = {"id": "web", "what": "Sells shoes"}
    for edition in ("public", "private"):
        facts = read_site(settings(folder, edition=edition, software=[row]), NOW).facts
        assert "Sells shoes" in {describe(one.software) for one in applications(facts)}


def test_private_values_can_be_a_list_or_a_file(folder: Path) -> None:
    (folder / "words.txt").write_text("# what nobody may know\n\nweb\n")
    from_file = read_site(settings(folder, private_values="words.txt"), NOW).facts
    assert from_file == read_site(settings(folder, private_values=["web"]), NOW).facts
    assert from_file.namespaces.known[0].name.startswith("value-")


def test_owners_list_that_cannot_be_read_is_one_line(folder: Path) -> None:
    with pytest.raises(SettingsError, match=r"private_values: .*none\.txt: can't be read"):
        read_site(settings(folder, private_values="none.txt"), NOW)


def test_public_snapshot_has_what_the_public_site_shows(folder: Path) -> None:
    result = run("snapshot", "--from", "snapshot.json", "public.json")
    assert result.exit_code == 0, result.output
    saved = read_snapshot(folder / "public.json")
    assert saved.census.entries == ()  # only a claim about software adds any
    assert msgspec.structs.replace(saved, census=None) == read_site(settings(folder), NOW).facts


@pytest.mark.slow
def test_site_from_a_public_snapshot_is_the_same(folder: Path) -> None:
    run("snapshot", "--from", "snapshot.json", "public.json")
    assert run("build", "--from", "snapshot.json", "--markdown", "full").exit_code == 0
    result = run("build", "--from", "public.json", "--markdown", "public")
    assert "the snapshot has public data only" in result.output
    assert tree(folder / "public") == tree(folder / "full")


@pytest.mark.slow
def test_a_name_that_was_taken_back_is_private(folder: Path) -> None:
    """Also in the public snapshot and the history from before."""
    facts = msgspec.structs.replace(
        scenario("healthy"), namespaces=found(Namespace(U("smith"), U("Active"), U(""), U(""), U("")))
    )
    write_snapshot(public(facts, **msgspec.structs.asdict(EVERYTHING)), folder / "public.json")
    (folder / "history.jsonl").write_bytes(encode_lines([State(NOW - timedelta(days=9), applications={"smith": ""})]))
    (folder / "public.yml").write_text("names: {others: ask}\n")
    assert run("build", "--from", "public.json", "--markdown", "out").exit_code == 0
    assert b"smith" in (folder / "public.json").read_bytes()
    assert [path for path, text in tree(folder / "out").items() if "smith" in path or b"smith" in text] == []
    assert run("snapshot", "--from", "snapshot.json", "public.json").exit_code == 0
    assert b"smith" not in (folder / "public.json").read_bytes() + (folder / "history.jsonl").read_bytes()


@pytest.mark.slow
def test_endless_texts_are_cut(folder: Path) -> None:
    (folder / "repo").mkdir()
    for at, text in enumerate(("a/" * 400_000, "a." * 400_000, "x://" * 200_000, "password=" * 80_000)):
        spec = {"project": text, "source": {"repoURL": text, "path": f"{at}"}, "destination": {"namespace": text}}
        parts = {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": text}, "spec": spec}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [{"image": text}]}}
        (folder / f"repo/{at}").mkdir()
        (folder / f"repo/{at}/pod.json").write_text(json.dumps(pod))
        (folder / f"repo/{at}.json").write_text(json.dumps(parts))
    assert run("snapshot", "--private", "--from", "repo", "private.json").exit_code == 0
    assert max(map(len, re.findall(r'"[^"]*"', (folder / "private.json").read_text("utf-8")))) == MAX_TEXT + 2
    assert run("build", "--from", "private.json", "--markdown", "out").exit_code == 0


def tree(folder: Path) -> dict[str, bytes]:
    """Return the written files, without the time of the build."""
    files = (file for file in folder.rglob("*") if file.is_file() and file.suffix == ".md")
    return {str(file.relative_to(folder)): file.read_bytes() for file in files}


@pytest.mark.slow
def test_private_edition_from_a_public_snapshot_warns(folder: Path) -> None:
    run("snapshot", "--from", "snapshot.json", "public.json")
    result = run("build", "--private", "--from", str(folder / "public.json"), "--markdown", "out")
    assert "so the private site shows no more" in result.output


def test_public_and_private_snapshots_never_overwrite_each_other(folder: Path) -> None:
    before = (folder / "snapshot.json").read_bytes()
    result = run("snapshot", "--from", str(folder / "snapshot.json"))
    assert result.exit_code != 0
    assert "snapshot.json: has private data, so public data can't replace it" in result.output
    assert (folder / "snapshot.json").read_bytes() == before


def test_tracked_private_snapshot_stops_a_build(folder: Path) -> None:
    def git(*arguments: str) -> None:
        subprocess.run(["git", *arguments], cwd=folder, check=True, capture_output=True)

    git("init")
    assert read_site(settings(folder), NOW)
    git("add", "snapshot.json")
    with pytest.raises(SettingsError, match=r"has private data, but Git tracks it. Take it out: git rm --cached snap"):
        read_site(settings(folder), NOW)
    git("rm", "--cached", "snapshot.json")
    assert read_site(settings(folder), NOW)


@pytest.mark.slow
@pytest.mark.timeout(900)  # hundreds of pages, on a machine that may be busy
def test_no_private_value_is_in_a_built_site_or_its_log(folder: Path) -> None:
    """Builds with MkDocs from a snapshot with private values in every text field."""
    facts = planted_facts()
    write_snapshot(msgspec.structs.replace(facts), folder / "snapshot.json")
    (folder / "docs").mkdir()
    (folder / "docs/index.md").write_text("# Home\n\n{{ facts.nodes }} {{ facts.http_routes }}\n")
    listed = "\n".join(plant.value for plant in LISTED)
    (folder / "words.txt").write_text(listed)
    (folder / "mkdocs.yml").write_text(
        "site_name: planted\ntheme: {name: material, font: false}\nplugins:\n  - search\n  - kubefolio:\n"
        "      snapshot: snapshot.json\n      private_values: words.txt\n  - macros\n"
    )
    quiet = {"NO_MKDOCS_2_WARNING": "1", "DISABLE_MKDOCS_2_WARNING": "true", "KUBEFOLIO_ALIAS_KEY": "k" * 32}
    built = subprocess.run(
        [*forked("mkdocs"), "build", "--verbose"],
        cwd=folder, env={**os.environ, **quiet}, capture_output=True, check=False,
    )  # fmt: skip
    assert built.returncode == 0, built.stderr.decode()[-2000:]
    assert find_planted(built.stdout + built.stderr, plants()) == []
    files = [file for file in (folder / "site").rglob("*") if file.is_file()]
    assert len(files) > 400
    assert find_planted(b'"'.join(map(name_and_bytes, files)), plants()) == []


def name_and_bytes(file: Path) -> bytes:
    return str(file).encode() + b"\n" + file.read_bytes()


def test_exemptions_apply_to_aliases_without_revealing_names(folder: Path) -> None:
    spaces = (Namespace(U(name), U("Active"), U(""), U(""), U("")) for name in ("acme-shop", "immich"))
    facts = msgspec.structs.replace(FactSet(), namespaces=found(*spaces))
    write_snapshot(facts, folder / "shop.json")
    (folder / "standard.yml").write_text(
        "exemptions:\n  - {applications: [immich, 'acme-*'], rules: ['*'], reason: sold}\n"
    )
    made = read_site(settings(folder, snapshot="shop.json"), NOW)
    (exemption,) = made.adapt(load_catalogue(None, str(folder / "standard.yml"))).scorer.standard.exemptions
    assert exemption.applications == ("immich", made.facts.namespaces.known[-1].name)
