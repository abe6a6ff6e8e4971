"""What we rely on in MkDocs and Material, although they don't document it."""

from __future__ import annotations

import json
import threading

import pytest
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.exceptions import Abort, PluginError
from mkdocs.livereload import LiveReloadServer
from mkdocs.plugins import BasePlugin, event_priority
from mkdocs.structure.files import get_files
from mkdocs.structure.pages import Page

from kubefolio.engines.mkdocs import internals
from tests.engines.mkdocs.test_plugins import write_site
from tests.publish.test_loop import wait


def load(folder, *plugins):
    return load_config(str(write_site(folder, {"about.md": "# About\n"}, list(plugins))))


def test_a_configuration_can_have_plugins_of_its_own(tmp_path):
    shared = load(tmp_path, "kubefolio").plugins["kubefolio"]
    with internals.use_plugin_cache({}):
        assert load(tmp_path, "kubefolio").plugins["kubefolio"] is not shared
    assert load(tmp_path, "kubefolio").plugins["kubefolio"] is shared


def test_a_plugin_can_run_after_one_with_the_lowest_priority(tmp_path):
    class Ours(BasePlugin):
        def on_files(self, files, **_):
            return [*files, "ours"]

    class Theirs(BasePlugin):
        @event_priority(-100)
        def on_files(self, files, **_):
            return [*files, "theirs"]

    config = load(tmp_path)
    config.plugins["ours"] = Ours()
    config.plugins["theirs"] = Theirs()
    internals.run_last(config, "files", [config.plugins["ours"]])
    assert config.plugins.on_files([], config=config) == ["theirs", "ours"]


def test_the_server_calls_the_replaced_builder(tmp_path):
    built = threading.Event()
    server = LiveReloadServer(lambda: None, "127.0.0.1", 0, str(tmp_path), polling_interval=0.05)
    server.watch(str(tmp_path))
    internals.replace_builder(server, built.set)
    thread = threading.Thread(target=server.serve, daemon=True)
    thread.start()

    def rebuilds_after_a_change():
        (tmp_path / "page.md").touch()
        return built.wait(0.5)

    try:
        wait(rebuilds_after_a_change)
    finally:
        server.shutdown(wait=True)
        thread.join()
    assert built.is_set()


def test_requests_are_answered_from_another_folder_during_a_rebuild(tmp_path):
    def request(path):
        return b"".join(server.serve_request({"PATH_INFO": path}, lambda *_: None))

    (tmp_path / "copy").mkdir()
    (tmp_path / "copy/index.html").write_text("Copied")
    with LiveReloadServer(lambda: None, "127.0.0.1", 0, str(tmp_path)) as server:
        server.watch(str(tmp_path))
        assert internals.list_watched(server) == [tmp_path]
        assert not internals.wait_for_change(server, 0)
        version = int(request("/livereload/0/0"))
        internals.let_requests_in(server, reloads=False)
        assert int(request("/livereload/0/0")) == version
        internals.let_requests_in(server, reloads=True)
        assert int(request("/livereload/0/0")) > version
        with internals.serve_from(server, tmp_path / "copy"):
            assert request("/").startswith(b"Copied")
        assert request("/") == b"404 Not Found"


@pytest.mark.slow
def test_added_entries_are_in_the_search_index(tmp_path):
    entry = {"location": "added/", "title": "Added", "text": "by a plugin"}

    class Adds(BasePlugin):
        def on_env(self, _env, config, **_):
            assert internals.add_search_entries(config, [entry])

    config = load(tmp_path, "search")
    config.plugins["adds"] = Adds()
    build(config)
    assert entry in json.loads((tmp_path / "site/search/search_index.json").read_text("utf-8"))["docs"]
    assert not internals.add_search_entries(load(tmp_path), [entry])


def test_a_page_is_active_with_the_page_below_it(tmp_path):
    config = load(tmp_path)
    home, about = (Page(None, file, config) for file in get_files(config))
    internals.place_below(about, home)
    about.active = True
    assert home.active


def test_the_cause_of_an_aborted_build_is_found(tmp_path):
    cause = ValueError()

    class Fails(BasePlugin):
        def on_config(self, _config):
            raise PluginError("failed") from cause

    config = load(tmp_path)
    config.plugins["fails"] = Fails()
    with pytest.raises(Abort) as aborted:
        build(config)
    assert internals.find_cause(aborted.value) is cause


def test_a_theme_has_the_same_files_without_listing_its_icons(tmp_path):
    config = load(tmp_path)

    def list_files():
        files = get_files(config)
        files.add_files_from_theme(config.theme.get_env(), config)
        return list(files.src_uris)

    expected = list_files()
    internals.skip_listing_icons(config)
    assert list_files() == expected
    assert ".icons/material/home.svg" not in config.theme.get_env().list_templates()
    assert "<svg" in config.theme.get_env().get_template(".icons/material/home.svg").render()
