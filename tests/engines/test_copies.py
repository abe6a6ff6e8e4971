"""The Markdown copies of both editions, on every engine."""

from __future__ import annotations

import html
import subprocess
import sys

import pytest
import yaml
from markdown_it import MarkdownIt

from kubefolio.engines.to_markdown import convert_for_grep
from kubefolio.rendering.components.encode import encode
from kubefolio.support.cache import Results
from tests.engines.sites import ENGINES, SmallSite

NOTICE = "> **This site has private data. Don't publish it.** As of 22 Nov 2026, 12:00 UTC.\n"
STEP = "Ask Marta for the key in RESTIC_PASSWORD, then restore *.photos in < 5 minutes."
RUNBOOK = f"---\ntitle: Restore\nprivate: true\n---\n{STEP}\n"


def write_site(folder, engine="mkdocs", *, plugins=(), theme=None, **options) -> SmallSite:
    site = SmallSite(folder, engine)
    site.configure(only=["applications", "data"], **options)
    site.write("docs/index.md", "# Home\n\nWelcome.\n")
    site.write("docs/restore.md", RUNBOOK)
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["plugins"][:0] = plugins
    config["theme"] = theme or config["theme"]
    config["nav"] = ["index.md", f"{options.get('prefix', '')}applications/index.md"]
    site.write("mkdocs.yml", yaml.safe_dump(config))
    return site


def read_copies(site: SmallSite, folder: str = "site") -> dict[str, str]:
    built = site.folder / folder
    files = (*built.rglob("*.md"), *built.rglob("llms-full.txt"))
    return {file.relative_to(built).as_posix(): file.read_text("utf-8") for file in files}


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    "options",
    [{}, {"look": False, "prefix": "cluster/", "plugins": [{"minify": {"minify_html": True}}]}],
    ids=["our look", "a minified part of a site"],
)
def test_each_private_copy_says_so_and_grep_finds_readable_lines(tmp_path, engine, options):
    site = write_site(tmp_path, engine, **options)
    site.succeed("build", "--private")
    copies = read_copies(site, "site-private")
    assert all(text.startswith(NOTICE) for text in copies.values())
    assert copies["index.md"] == f"{NOTICE}\n# Home\n\nWelcome.\n"
    assert "# Restore\n" in copies["restore/index.md"]
    for path in ("restore/index.md", "llms-full.txt"):
        assert STEP in copies[path].splitlines()
    for path in (f"{options.get('prefix', '')}applications/immich/index.md", "llms-full.txt"):
        rows = [line for line in copies[path].splitlines() if line.startswith("| immich-library ")]
        assert "| 300 GiB |" in rows[0]
        assert "&#" not in rows[0]


@pytest.mark.slow
def test_a_public_site_has_the_same_copies_on_both_engines_and_none_of_the_private_one(tmp_path):
    copies = []
    for engine in ("mkdocs", "zensical"):
        site = write_site(tmp_path / engine, engine)
        site.succeed("build", "--private", "-d", "site")
        site.succeed("build")
        copies.append(read_copies(site))
        assert "(https://small.example.org/index.md)" in site.read("site/llms.txt")
    assert copies[0] == copies[1]
    assert copies[0]["llms-full.txt"] == f"# Home\n\nWelcome.\n\n{copies[0]['applications/index.md']}"
    assert not any(NOTICE in text or "Marta" in text for text in copies[0].values())


@pytest.mark.slow
def test_the_private_full_text_has_each_language_of_static_i18n(tmp_path):
    languages = [{"locale": "en", "name": "English", "default": True}, {"locale": "es", "name": "Español"}]
    site = write_site(tmp_path, plugins=[{"i18n": {"languages": languages}}])
    site.write("docs/index.es.md", "# Inicio\n\nBienvenida.\n")
    site.succeed("build", "--private")
    lines = site.read("site-private/llms-full.txt").splitlines()
    assert lines.count("Welcome.") == lines.count("Bienvenida.") == 1


@pytest.mark.slow
@pytest.mark.parametrize("has_gate", [True, False])
def test_a_dirty_public_build_keeps_nothing_of_the_private_site(tmp_path, has_gate):
    site = write_site(tmp_path, plugins=["search"])
    if not has_gate:
        config = yaml.safe_load(site.read("mkdocs.yml"))
        site.write("mkdocs.yml", yaml.safe_dump(config | {"plugins": config["plugins"][:-1]}))
    site.succeed("build", "--private", "-d", "site")
    subprocess.run([sys.executable, "-m", "mkdocs", "build", "--dirty", "--quiet"], cwd=tmp_path, check=True)
    built = {path: data for path, data in site.read_all().items() if path.is_relative_to(tmp_path / "site")}
    assert tmp_path / "site/index.md" in built
    assert [path for path, data in built.items() if b"Marta" in data or b"has private data" in data] == []


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
def test_a_site_that_encrypts_pages_has_no_copies(tmp_path, engine):
    site = write_site(tmp_path, engine, hooks=["encrypt.py"])
    site.write("encrypt.py", "")
    for edition in (["--private"], []):
        site.succeed("build", *edition, "-d", "site")
        assert read_copies(site) == {}


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
def test_a_public_site_that_we_are_a_part_of_has_no_copies(tmp_path, engine):
    site = write_site(tmp_path, engine, look=False, prefix="cluster/")
    site.succeed("build")
    assert read_copies(site) == {}


@pytest.mark.slow
@pytest.mark.parametrize("theme", ["material", "mkdocs", "readthedocs"])
def test_a_copy_has_what_the_built_page_says_and_replaces_no_file_of_the_owners(tmp_path, theme):
    site = write_site(tmp_path, look=False, theme={"name": theme}, hooks=["redact.py"])
    site.write("redact.py", "def on_post_page(output, **_):\n    return output.replace('Welcome', 'Hello')\n")
    site.write("docs/llms-full.txt", "Mine\n")
    site.succeed("build")
    copies = read_copies(site)
    assert copies["index.md"] == "# Home\n\nHello.\n"
    assert copies["llms-full.txt"] == "Mine\n"


@pytest.mark.parametrize("is_generated", [True, False])
@pytest.mark.parametrize(
    "name",
    ["[x](javascript:a)", "<script>", "a *b* _c_ ~d~ `e`", "# a", "> a", "* a", "&lt; &#91;", "\\*a*", "a **b** !"],
)
@pytest.mark.parametrize("spell", [encode, html.escape], ids=["as we write it", "as a minifier leaves it"])
def test_a_name_that_looks_like_markup_stays_text_for_grep(name, spell, is_generated):
    text = convert_for_grep(f"<ul><li>{spell(name)}</li></ul>", Results(), is_generated=is_generated)
    tokens = MarkdownIt().enable("strikethrough").parse(text)
    assert [token.tag for token in tokens if token.nesting == 1] == ["ul", "li", "p"]
    assert [(part.type, part.content) for part in tokens[3].children] == [("text", name)]


@pytest.mark.parametrize("is_generated", [True, False])
@pytest.mark.parametrize("name", ["data_0", "*.home.example", "0 */6 * * *", "photos.home.example", "a?b=c"])
def test_grep_finds_a_name_as_it_is_typed(name, is_generated):
    content = f"<p>See {encode(name)}</p>".replace("&#46;", "<wbr>&#46;")
    assert convert_for_grep(content, Results(), is_generated=is_generated) == f"See {name}\n"


def test_code_keeps_its_entities():
    assert convert_for_grep("<p><code>&amp;#32;</code></p>", Results(), is_generated=False) == "`&#32;`\n"


def test_a_link_to_a_file_with_a_space_in_its_name_stays_a_link():
    content = '<p><a href="my disks.csv">Disks</a> <img alt="Rack" src="my rack.png"></p>'
    text = convert_for_grep(content, Results(), is_generated=False)
    assert (
        MarkdownIt().render(text)
        == '<p><a href="my%20disks.csv">Disks</a> <img src="my%20rack.png" alt="Rack" /></p>\n'
    )


def test_a_paragraph_below_a_table_is_no_part_of_its_last_row():
    content = "<table><tr><th>Volume</th></tr><tr><td>data</td></tr></table><p>Some may be missing.</p>"
    text = convert_for_grep(content, Results(), is_generated=True)
    assert "</table>\n<p>Some may be missing.</p>" in MarkdownIt().enable("table").render(text)
