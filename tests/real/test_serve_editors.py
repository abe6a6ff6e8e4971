"""A preview notices the saves of each editor, with file events and without."""

import time

import pytest

from tests.real.servers.preview import serve
from tests.real.test_serve_saves import holding_builds, write_small_site

NO_POLLING = """
from mkdocs.plugins import event_priority

@event_priority(100)
def on_serve(server, **_):
    for poller in server.observer.emitters:
        poller._timeout = 3600
"""


def save_like_vim(file, text):
    probe = file.with_name("4913")
    probe.touch()
    probe.unlink()
    backup = file.rename(f"{file}~")
    time.sleep(0.02)
    file.write_text(text)
    backup.unlink()


def save_like_vs_code(file, text):
    with file.open("w") as emptied:
        time.sleep(0.02)
        emptied.write(text)


def save_like_jetbrains(file, text):
    new = file.with_name(f"{file.name}___jb_tmp___")
    new.write_text(text)
    old = file.rename(f"{file}___jb_old___")
    time.sleep(0.02)
    new.rename(file)
    old.unlink()


@pytest.fixture(scope="module")
def without_polling(tmp_path_factory):
    folder = tmp_path_factory.mktemp("site")
    write_small_site(folder, "# Home\n\nText.\n", hooks=["no_polling.py"])
    (folder / "no_polling.py").write_text(NO_POLLING)
    with serve(folder, "mkdocs", "serve") as preview:
        yield preview


@pytest.mark.parametrize("save", [save_like_vim, save_like_vs_code, save_like_jetbrains])
def test_file_events_alone_show_a_save_in_several_steps_before_the_build(without_polling, save):
    with holding_builds(without_polling):
        save(without_polling.folder / "docs/index.md", f"# Home\n\n`{save.__name__}`\n")
        without_polling.wait_for(save.__name__)


def test_a_configuration_that_was_missing_for_a_while_is_still_watched(without_polling):
    file = without_polling.folder / "mkdocs.yml"
    text = file.read_text()
    file.unlink()
    without_polling.wait_for("The build stopped")
    file.write_text(f"{text}\ncopyright: By Ann\n")
    without_polling.wait_for("By Ann")


def test_polling_finds_a_save_that_sends_no_event(tmp_path):
    write_small_site(tmp_path, "# Home\n\nText.\n")
    unwatched = tmp_path / "same-file.md"
    unwatched.hardlink_to(tmp_path / "docs/index.md")
    with serve(tmp_path, "mkdocs", "serve") as preview, holding_builds(preview):
        unwatched.write_text("# Home\n\nSaved elsewhere.\n")
        preview.wait_for("Saved elsewhere.")
