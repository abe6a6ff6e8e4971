"""Our look has what documentation needs from Material, and names what it lacks."""

import pytest

from kubefolio.engines.unused_options import name_unstyled, name_unused
from kubefolio.privacy.blocked import find_blocked
from tests.engines.mkdocs.combined_sites import build, find_missing, write_site
from tests.engines.sites import SmallSite


@pytest.mark.slow
def test_zensical_shows_tags_dates_the_edit_link_and_blocks_too(tmp_path):
    features = ("tags", "git-revision-date-localized", "edit link", "blocks", "document$", "rss", "blog")
    output = write_site(tmp_path, features, look=True, engine="zensical").succeed("build")
    assert "not used" not in output
    for feature in features:
        assert find_missing(tmp_path / "site", feature, look=True) == []


@pytest.mark.slow
def test_a_site_with_static_i18n_and_a_blog_builds(tmp_path):
    site = write_site(tmp_path, ("blog", "i18n"), look=True)
    site.write("docs/shop.md", '---\nstatus: new\n---\n# Shop\n\n<a class="md-button">Buy</a>\n')
    outcome = build(site, "--no-strict")  # those two warn about each other
    assert outcome.code == 0, outcome.output
    assert find_missing(tmp_path / "site", "i18n", look=True) == []
    assert "/es/applications/</loc>" in site.read("site/sitemap.xml")
    assert "the class 'md-button' in docs/shop.md: not used" in outcome.output
    assert "'status' in the front matter of docs/shop.md" in outcome.output


@pytest.mark.parametrize(
    ("files", "named"),
    [
        ({"home.html": "{%- block hero %}{% endblock %}"}, "the hero block in own/home.html"),
        ({"partials/integrations/analytics/custom.html": ""}, "own/partials/integrations/analytics/custom.html"),
        ({"partials/comments.html": ""}, "own/partials/comments.html"),
        ({"partials/comments.html": "", "main.html": '{% include "partials/comments.html" %}'}, ""),
        ({"partials/source-file.html": "", "partials/languages/en.html": ""}, ""),
        ({"keys.js": "keyboard$.subscribe(press); document$.subscribe(load)"}, "keyboard$ in keys.js"),
    ],
)
def test_only_overrides_without_an_effect_are_named(tmp_path, files, named):
    own = tmp_path / "own"
    for path, text in files.items():
        SmallSite(own).write(path, text)
    assert name_unused({}, {}, own, [own / "keys.js"]) == named


def test_a_feature_that_works_is_not_named_with_the_others():
    theme = {"features": ["content.action.edit", "navigation.tabs"]}
    assert name_unused(theme, {}, None) == "theme.features (navigation.tabs)"


def test_a_component_is_named_unless_a_page_only_quotes_it():
    pages = {"a.md": '<code>&lt;div class="grid cards"&gt;</code>', "b.md": '<div class="grid cards">'}
    assert name_unstyled(pages) == "the class 'grid cards' in docs/b.md"


@pytest.mark.parametrize("tag", ['<link rel=stylesheet href="{}/a.css">', '<script src="{}/mathjax@3/a.js"></script>'])
def test_the_suggested_policy_allows_the_fonts_of_a_library(tmp_path, tag):
    SmallSite(tmp_path).write("index.html", tag.format("https://cdn.example.org"))
    suggested = find_blocked(tmp_path, "", {})
    assert suggested["font-src"] == ["https://cdn.example.org"]
    assert find_blocked(tmp_path, "", suggested) == {}


@pytest.mark.slow
def test_an_encrypted_page_has_no_readable_copy(tmp_path):
    site = write_site(tmp_path, (), look=True)
    site.write("encrypt.py", "def on_page_context(context, page, **_): page.content = page.content.encode().hex()")
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "hooks: [encrypt.py]\nnav: [index.md, guides/rack.md]\n")
    site.succeed("build")
    files = [file for file in (tmp_path / "site").rglob("*") if file.is_file()]
    assert b"in the cellar".hex() in site.read("site/guides/rack/index.html")
    assert [file for file in files if b"in the cellar" in file.read_bytes()] == []
