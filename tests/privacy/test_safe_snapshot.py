"""What `kubefolio snapshot` saves by default: in which file, with which words, and with whose key."""

import json
from pathlib import Path

import pytest

from kubefolio.cli.deploy.writers.snapshot_name import name_snapshot
from kubefolio.collect.reading.listed_values import find_private_values
from kubefolio.collect.reading.snapshots import open_snapshot
from kubefolio.config.load import load_settings
from kubefolio.privacy.aliases import AliasSettings, key_path, table_path
from kubefolio.privacy.encryption import decrypt, encrypt
from kubefolio.support.errors import SettingsError
from tests.cli.writers.test_beside import git
from tests.engines.sites import SmallSite
from tests.privacy.releases import release
from tests.privacy.test_collected_snapshot import collect, run
from tests.privacy.test_encrypted_snapshot import KEY, OTHER_KEY, VARIABLE, commit, site, write_cluster  # noqa: F401

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

SOURCES = {"kubernetes": {"dump": "../dump.json"}}
WORDS = Path("words.txt")
SNAPSHOT = Path("snapshot.age")


@pytest.fixture
def listed(site):  # noqa: F811
    """Work in a site whose private values are in a file."""
    site.configure(sources=SOURCES, only=["applications"], private_values=WORDS.name, max_age="36500d")
    WORDS.write_text("\ufeff# customers\r\nWrenfield\r\n", "utf-8")
    return site


def find_words():
    return find_private_values(load_settings(Path("mkdocs.yml")))


def read_words(file):
    return open_snapshot(Path(file), AliasSettings()).private_values


@pytest.mark.parametrize(
    ("options", "files", "name"),
    [
        ({}, {}, "snapshot.age"),
        ({}, {"snapshot.json": ""}, "snapshot.json"),
        ({"snapshot": "snapshot.json"}, {}, "snapshot.json"),
        ({"snapshot": "data/lab.json", "sources": SOURCES}, {}, "data/lab.json"),
        ({"snapshot": "private.json", "sources": SOURCES}, {}, "snapshot.age"),
        ({"snapshot": "source.json"}, {}, "snapshot.age"),
        ({"clusters": {"edge": {"snapshot": "snapshots/edge.json"}}}, {}, "snapshot.json"),
        ({}, {".github/workflows/own.yml": "run: kubefolio build --from snapshot.json"}, "snapshot.json"),
        ({}, {"Dockerfile": "# once, this read snapshot.json"}, "snapshot.age"),
    ],
)
def test_a_plain_file_is_only_chosen_if_the_site_has_or_names_one(site, options, files, name):  # noqa: F811
    site.configure(**options)
    for file, text in files.items():
        site.write(file, text)
    assert name_snapshot() == name


def test_a_clone_has_no_file_of_words_and_stops_at_one_all_the_same(listed, tmp_path):
    listed.succeed("snapshot")
    commit()
    git("clone", ".", "../runner")
    runner = SmallSite(tmp_path / "runner")
    assert [name for name, data in runner.read_all().items() if b"wrenfield" in data.lower()] == []
    runner.succeed("build", "--from", "snapshot.age")
    runner.write("docs/index.md", "# Home\n\nI work for Wrenfield.\n")
    for command in ("build --from snapshot.age", "build", "check"):
        assert "docs/index.md:3" in runner.refuse(*command.split())


def test_a_stale_file_loses_no_word_unless_the_owner_accepts_it(listed):
    listed.succeed("snapshot")
    commit()
    WORDS.write_text("Marlowe\n")
    said = listed.refuse("snapshot")
    assert "words.txt lacks 1 of the words" in said
    assert "Wrenfield" not in said
    assert git("status", "--porcelain") == ""

    listed.succeed("snapshot", "--accept-loss", "../volume.age")
    assert read_words("../volume.age") == ("Marlowe", "Wrenfield")
    assert "words.txt lacks 1 of the words" in listed.succeed("build")
    listed.write("docs/index.md", "# Home\n\nI work for Wrenfield.\n")
    assert "docs/index.md:3" in listed.refuse("build")

    assert "left out of snapshot.age" in listed.succeed("snapshot", "--accept-loss")
    assert find_words() == read_words(SNAPSHOT) == ("Marlowe",)


def test_a_word_counts_whichever_cluster_was_saved_last(listed):
    listed.succeed("snapshot", "home.age")
    WORDS.write_text("Wrenfield\nMarlowe\n")
    listed.succeed("snapshot", "edge.age")
    WORDS.unlink()
    listed.configure(
        private_values=WORDS.name, clusters={name: {"snapshot": f"{name}.age"} for name in ("home", "edge")}
    )
    assert find_words() == ("Wrenfield", "Marlowe")


def test_other_marks_around_a_word_are_no_loss(listed):
    WORDS.write_text('- "Wrenfield"  # a customer\n  # since May\n')
    listed.succeed("snapshot")
    WORDS.write_text("wrenfield\n")
    listed.succeed("snapshot")


def test_a_second_laptop_without_the_file_carries_the_words_over(listed):
    listed.succeed("snapshot")
    WORDS.unlink()
    listed.succeed("snapshot")
    assert read_words(SNAPSHOT) == ("Wrenfield",)


@pytest.mark.usefixtures("listed")
def test_the_committed_words_win_over_those_in_a_collectors_newer_snapshot():
    run("snapshot", day=0)
    WORDS.unlink()
    collect(3)
    assert read_words("../volume/snapshot.age") == ("Wrenfield",)
    WORDS.write_text("Marlowe\n")
    run("snapshot", "--accept-loss", day=1)
    WORDS.unlink()
    assert find_words() == ("Marlowe",)
    collect(4)
    SNAPSHOT.unlink()
    assert find_words() == ("Marlowe",)


@pytest.mark.parametrize("is_format_1", [True, False])
def test_a_snapshot_without_words_opens_but_does_not_stand_in_for_their_file(site, is_format_1):  # noqa: F811
    site.configure(sources=SOURCES)
    site.succeed("snapshot")
    if is_format_1:
        contents = json.loads(decrypt(SNAPSHOT.read_bytes(), KEY.encode(), "")) | {"format": 1}
        del contents["private_values"]
        SNAPSHOT.write_bytes(encrypt(json.dumps(contents).encode(), KEY.encode()))
    assert read_words(SNAPSHOT) is None
    site.configure(sources=SOURCES, private_values=WORDS.name)
    with pytest.raises(SettingsError, match="no snapshot gives its words"):
        find_words()


def test_a_committed_file_of_words_is_named_and_cannot_be_stale(listed):
    commit()
    assert "git rm --cached words.txt" in listed.succeed("snapshot")
    WORDS.write_text("Marlowe\n")
    listed.succeed("snapshot")
    assert read_words(SNAPSHOT) == ("Marlowe",)


@pytest.mark.parametrize("key", ["", OTHER_KEY])
@pytest.mark.parametrize("evidence", ["public.yml", "snapshot.age"])
def test_another_key_saves_and_records_nothing(site, monkeypatch, evidence, key):  # noqa: F811
    if evidence == "snapshot.age":
        Path("public.yml").unlink()
        site.succeed("snapshot")
    commit()
    write_cluster(*release("jellyfin", "jellyfin", web="jellyfin/jellyfin:10.11.3"))
    monkeypatch.setenv(VARIABLE, key)
    for command in ("snapshot --accept-loss", "snapshot snapshot.json", "review --yes"):
        assert f"{evidence} was made with" in site.refuse(*command.split(), code=2)
    assert not key_path(AliasSettings()).exists()
    site.run("build")
    assert git("status", "--porcelain") == ""


@pytest.mark.parametrize("has_table", [True, False])
def test_a_lost_key_has_a_way_out(site, monkeypatch, has_table):  # noqa: F811
    site.succeed("snapshot")
    commit()
    monkeypatch.delenv(VARIABLE)
    assert "delete public.yml and any snapshot.age" in site.refuse("snapshot", code=2)
    if has_table:
        site.succeed("review", "--old-key", str(table_path(AliasSettings())))
    else:
        Path("public.yml").unlink()
        SNAPSHOT.unlink()
        site.succeed("review", "--yes")
    site.succeed("snapshot", "--accept-loss")
    site.succeed("build", "--from", "snapshot.age")
