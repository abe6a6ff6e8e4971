"""A new pod serves the site that's on its volume, unless that was published under other rules."""

import os
import shutil
from pathlib import Path

import pytest
import urllib3

from kubefolio.publish.kept_site import keep_site, restore_site, withdraw_restored_site
from kubefolio.publish.record import BuildRecord, write_record
from tests.publish.test_loop import Builder, builder, wait  # noqa: F401  # a fixture
from tests.publish.tiny import publish
from tests.real.servers.ports import free_port

VOLUME = Path("volume")
SOURCE = Path("checkout")
NEW = Path("new")


@pytest.fixture(autouse=True)
def _published_by_an_old_pod(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("SITE_URL", "https://me.example.net/")
    SOURCE.mkdir()
    (SOURCE / "mkdocs.yml").write_text("site_name: x\n")
    build(1)


def build(number, *, is_public=True):
    publish(Path("old"), number)
    write_record(BuildRecord(is_public=is_public), Path("old/current"))
    keep_site(VOLUME, SOURCE, Path("old"))


def read_served(into):
    """Return what nginx makes an answer from: content and time of each file."""
    site = into / "current/site"
    files = [file for file in site.rglob("*") if file.is_file()]
    return {file.relative_to(site): (file.read_bytes(), file.stat().st_mtime) for file in files}


@pytest.mark.parametrize("source", [SOURCE, Path("git-is-away")])
def test_a_new_pod_has_the_last_site_with_the_same_etags(source):
    build(2)
    (SOURCE / "page.md").write_text("A later commit")
    restore_site(VOLUME, source, NEW)
    withdraw_restored_site(SOURCE, NEW)
    assert b"Generation 2" in (NEW / "current/site/index.html").read_bytes()
    assert read_served(NEW) == read_served(Path("old"))


@pytest.mark.parametrize("name", ["public.yml", "mkdocs.yml", "zensical.toml"])
def test_a_site_from_other_rules_isnt_served_once_they_are_known(name):
    (SOURCE / name).write_text("stricter")
    restore_site(VOLUME, SOURCE, NEW)
    assert not read_served(NEW)
    restore_site(VOLUME, Path("git-is-away"), NEW)
    withdraw_restored_site(Path("git-is-away"), NEW)
    assert read_served(NEW)
    withdraw_restored_site(SOURCE, NEW)
    assert not read_served(NEW)


def test_a_site_that_the_pod_built_itself_stays_until_a_build_replaces_it():
    (SOURCE / "public.yml").write_text("stricter")
    withdraw_restored_site(SOURCE, Path("old"))
    assert read_served(Path("old"))
    build(2)
    assert len(list(VOLUME.glob("site/*"))) == 1


def test_a_site_for_another_address_isnt_served(monkeypatch):
    monkeypatch.setenv("SITE_URL", "https://other.example.net/")
    restore_site(VOLUME, Path("git-is-away"), NEW)
    assert not read_served(NEW)


def test_a_site_of_another_release_isnt_served(tmp_path, monkeypatch):
    newer = tmp_path / "packages/kubefolio-99.0.0.dist-info"
    newer.mkdir(parents=True)
    (newer / "METADATA").write_text("Name: kubefolio\nVersion: 99.0.0\n")
    monkeypatch.syspath_prepend(newer.parent)
    restore_site(VOLUME, Path("git-is-away"), NEW)
    assert not read_served(NEW)


def test_a_private_site_isnt_kept_and_neither_is_the_one_before():
    build(2, is_public=False)
    assert not list(VOLUME.glob("site/*"))


def test_what_a_dead_pod_was_writing_is_removed_and_the_site_is_still_kept():
    leftover = VOLUME / "site/.kubefolio-dead"
    (leftover / ".git").mkdir(parents=True)
    os.utime(leftover, (0, 0))
    build(2)
    assert [file.suffix for file in VOLUME.glob("site/*")] == [".gz"]


@pytest.mark.slow
def test_the_builder_answers_its_probes_while_the_volume_hangs(builder: Builder, monkeypatch):  # noqa: F811
    monkeypatch.setenv("KUBEFOLIO_VOLUME", str(VOLUME))
    (archive,) = VOLUME.glob("site/*")
    archive.unlink()
    os.mkfifo(archive)  # opening it blocks
    port = free_port()
    builder.start("--every=3600", f"--folder={SOURCE}", f"--port={port}")
    wait(lambda: any(builder.into.glob("generations/*/site")))
    assert urllib3.request("GET", f"http://127.0.0.1:{port}/metrics").status == 200
    assert builder.number() == 0


def test_what_another_pod_is_writing_is_left_alone():
    (VOLUME / "site/.being-written").touch()
    build(2)
    assert (VOLUME / "site/.being-written").exists()


@pytest.mark.parametrize("share", [0, 0.1, 0.9])
def test_no_part_of_a_damaged_site_is_served(share, capsys):
    (archive,) = VOLUME.glob("site/*")
    archive.write_bytes(archive.read_bytes()[: int(share * archive.stat().st_size)])
    restore_site(VOLUME, SOURCE, NEW)
    assert not read_served(NEW)
    assert "can't be unpacked" in capsys.readouterr().err


def test_a_volume_that_cant_be_written_is_only_logged(capsys):
    shutil.rmtree(VOLUME)
    VOLUME.touch()
    build(2)
    assert "can't keep the site" in capsys.readouterr().err


@pytest.mark.slow
def test_the_builder_serves_without_git_and_withdraws_when_git_has_other_rules(builder: Builder, monkeypatch):  # noqa: F811
    monkeypatch.setenv("KUBEFOLIO_VOLUME", str(builder.folder / "shared"))
    link = builder.folder / "link"
    link.symlink_to(SOURCE)
    old_pod = builder.start("--every=3600", f"--folder={link}")
    wait(lambda: any(builder.folder.glob("shared/site/[!.]*")))
    old_pod.terminate()
    old_pod.wait()
    shutil.rmtree(builder.into)
    link.unlink()

    (builder.folder / "broken").touch()
    builder.start("--every=3600", f"--folder={link}")
    wait(lambda: builder.number() == 1)
    (SOURCE / "public.yml").write_text("stricter")
    link.symlink_to(SOURCE)
    wait(lambda: "so it's offline" in builder.log.read_text())
    assert builder.number() == 0
