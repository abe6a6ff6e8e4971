"""A change to a site's options or files takes effect while it's served, with each command."""

import json
import os

import pytest

from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.preview import serve
from tests.scenarios.named_deployment import write_deployment

COMMANDS = ["mkdocs serve", "kubefolio serve", "kubefolio serve --engine=zensical"]
HOME = "# Home\n\n{% for app in facts.declared_applications %}Runs {{ app.name }}. {% endfor %}\n"


def configure(folder, macros=None, **options):
    plugins = [{"kubefolio": {"edition": "private", "only": ["applications"], **options}}, {"macros": macros or {}}]
    (folder / "mkdocs.yml").write_text(
        json.dumps({"INHERIT": "base/site.yml", "site_name": "Test", "plugins": plugins})
    )


@pytest.fixture(scope="module", params=COMMANDS)
def preview(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("site")
    for path, text in {"docs/index.md": HOME, "base/site.yml": "theme: {name: material}\n"}.items():
        (folder / path).parent.mkdir()
        (folder / path).write_text(text)
    connect(folder, "basket")
    with serve(folder, *request.param.split()) as served:
        yield served


def connect(folder, application, **options):
    write_deployment(folder / application / "apps/app.yaml", application)
    configure(folder, sources={"gitops": application}, **options)


def test_another_source_reaches_generated_and_written_pages(preview):
    connect(preview.folder, "ledger")
    preview.wait_for("Runs ledger.")
    preview.wait_for("ledger", "applications/")
    assert "basket" not in preview.read("applications/")


def test_an_inherited_file_reaches_generated_pages_or_asks_for_a_restart(preview, request):
    (preview.folder / "base/site.yml").write_text("theme: {name: material}\ncopyright: By Ann\n")
    if "zensical" in request.node.name:
        preview.wait_for_message("To update them, serve again")
    else:
        preview.wait_for("By Ann", "applications/")


def test_a_file_may_be_named_before_it_exists(preview):
    connect(preview.folder, "orders", standard="base/checks.yml")
    preview.wait_for_message("checks.yml")
    (preview.folder / "base/checks.yml").write_text("{}")
    preview.wait_for("Runs orders.")


def test_a_source_that_is_down_or_misspelt_is_named_until_it_is_mended(preview):
    configure(preview.folder, sources={"gitops": "basket", "prometheus": f"http://{LOOPBACK}:{free_port()}"})
    preview.wait_for_message("kubefolio doctor")
    preview.wait_for("Runs basket.")
    configure(preview.folder, sources={"gitop": "basket"})
    preview.wait_for_message("Did you mean 'gitops'?")
    connect(preview.folder, "mended")
    preview.wait_for("Runs mended.")


def test_enter_reads_the_sources_and_saving_a_page_does_not(preview):
    connect(preview.folder, "before")
    preview.wait_for("Runs before.")
    write_deployment(preview.folder / "before/apps/app.yaml", "after")
    (preview.folder / "docs/index.md").write_text(f"{HOME}\nSaved.\n")
    preview.wait_for("Saved.")
    preview.wait_for("Runs before.")
    os.write(preview.terminal, b"\n")
    preview.wait_for("Runs after.")


@pytest.mark.parametrize(("module", "path"), [("main", "main.py"), ("own", "own/__init__.py")])
def test_an_edited_macro_takes_effect_or_asks_for_a_restart(preview, request, module, path):
    file = preview.folder / path
    file.parent.mkdir(exist_ok=True)
    code = "def define_env(env): env.variables['word'] = '{}'"
    file.write_text(code.format(module))
    if "zensical" in request.node.name:
        (preview.folder / "main.py").write_text(code.format(module))  # the only module that it started with
        preview.wait_for_message("the macros' old files")
        return
    connect(preview.folder, "basket", macros={"module_name": module})
    (preview.folder / "docs/word.md").write_text("Says {{ word }}.")
    preview.wait_for(f"Says {module}.", "word/")
    file.write_text("def broken(")
    preview.wait_for_message(f"{file.name}, line 1")
    file.write_text(code.format("mended"))
    preview.wait_for("Says mended.", "word/")


def test_a_deleted_note_leaves_the_page_of_its_application(tmp_path):
    note = tmp_path / "docs/apps/basket.md"
    note.parent.mkdir(parents=True)
    note.write_text("Restart it gently.")
    (tmp_path / "docs/index.md").write_text(HOME)
    (tmp_path / "base").mkdir()
    (tmp_path / "base/site.yml").write_text("theme: material")
    connect(tmp_path, "basket")
    with serve(tmp_path, "mkdocs", "serve") as served:
        served.wait_for("gently", "applications/basket/")
        note.unlink()
        served.wait_until(lambda: (page := served.read("applications/basket/")) and "gently" not in page)
