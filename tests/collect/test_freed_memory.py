"""A build frees its large data as soon as it's done with it. The garbage collector comes too rarely for that."""

import gc
import tracemalloc
import weakref
from dataclasses import replace
from types import SimpleNamespace

import pytest

from kubefolio.engines.mkdocs.files import generate_file
from kubefolio.model.failure.affinity import Affinities
from kubefolio.model.failure.nodes import NodeIndex
from kubefolio.rendering.pages.application.view import build_pages
from kubefolio.rendering.pages.base import PackedDocument, PageData
from kubefolio.rendering.pages.layout import render_page
from tests.privacy import redactor
from tests.scenarios import SITE, scenario


@pytest.fixture
def without_collector():
    gc.disable()
    yield
    gc.enable()


@pytest.mark.usefixtures("without_collector")
def test_a_rendered_page_doesnt_keep_its_data():
    world = PageData(scenario("healthy"), SITE)
    pages = build_pages(world)
    views = [weakref.ref(page.view) for page in pages]
    documents = [render_page(page, world) for page in pages]
    del pages
    assert documents
    assert [view() for view in views] == [None] * len(documents)


@pytest.mark.usefixtures("without_collector")
def test_the_index_of_private_pods_by_affinity_is_freed_at_once():
    index = weakref.ref(Affinities(NodeIndex(()), ()))
    assert index() is None


def test_a_redactor_that_freed_its_memory_hides_the_same():
    facts = scenario("healthy")
    hider = redactor(facts)
    before = hider.redact(facts)
    hider.texts.free_memory()
    assert hider.redact(facts) == before
    assert before.nodes != facts.nodes


def configure(site):
    return SimpleNamespace(site_dir=site, use_directory_urls=True, plugins=SimpleNamespace(_current_plugin=""))


def test_a_generated_file_can_still_be_read_once_it_is_written(tmp_path):
    file = generate_file(configure(tmp_path), "llms.txt", "Łucja\n")
    file.copy_file()
    file.copy_file()
    assert file.content_string == "Łucja\n"
    assert file.abs_src_path == str(tmp_path / "llms.txt")


def test_a_plugin_reads_and_replaces_the_text_of_a_packed_page(tmp_path):
    text = "# Łucja \udc80\n" * 100
    page = PackedDocument("a/index.md", text, {}, ())
    file = generate_file(configure(tmp_path), page.path, page)
    assert file.content_string == page.content == replace(page, path="b/index.md").content == text
    file.content_string = "Other"
    assert file.content_bytes == b"Other"


def test_a_packed_page_keeps_no_plain_copy_of_its_html():
    html = "<p>≥ 90% \udc80</p>" * 10_000
    tracemalloc.start()
    page = PackedDocument("a/index.md", html.upper(), {}, ((0, "", html.upper()),))
    kept_bytes, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert kept_bytes < len(html) / 2
    assert page.sections == ((0, "", html.upper()),)
