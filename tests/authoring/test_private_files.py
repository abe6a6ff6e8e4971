"""Which files only the private site has, and what becomes of links and menu entries that name them."""

import subprocess

import pytest
import yaml
from mkdocs.commands.build import build
from mkdocs.config import load_config

from kubefolio.authoring.menus import add_to_menu, prune_menu_files
from kubefolio.authoring.own_texts import read_prose
from kubefolio.authoring.page_files import list_docs
from kubefolio.authoring.unpublished.attachments import remove_unused
from kubefolio.authoring.unpublished.draft_links import unlink_drafts
from kubefolio.authoring.unpublished.private import PrivateFiles
from kubefolio.authoring.written import spell_patterns
from kubefolio.config.project import load_project
from kubefolio.engines.empty_pages import prune_nav
from kubefolio.support.errors import SettingsError
from tests.engines.sites import SmallSite

PRIVATE = "---\nprivate: true\n---\n"
SLIPS = (
    "prviate",
    "pirvate",
    "rivate",
    "provate",
    "privvate",
    "is_private",
    "private_runbook",
    "Privada",
    "privé",
    "privato",
)


def list_mistakes(private):
    return {mistake.text for mistake in private.mistakes}


def read(folder, files, patterns="", **config):
    site = SmallSite(folder)
    site.write("mkdocs.yml", yaml.safe_dump({"plugins": [{"kubefolio": {"private_docs": patterns}}], **config}))
    for path, text in files.items():
        site.write(f"docs/{path}", text)
    return PrivateFiles(load_project(folder / "mkdocs.yml"), ())


def list_left_out(folder, files, **config):
    """Let MkDocs build the public pages, and return the files in docs/ that the site then lacks."""
    private = read(folder, {"index.md": "", **files}, **config)
    (folder / "theme").mkdir(exist_ok=True)
    (folder / "theme/main.html").write_text("<main>{{ page.content }}</main>")
    options = {
        "site_name": "A",
        "site_url": config.get("site_url", "https://example.org/lab/"),
        "theme": {"name": None, "custom_dir": "theme"},
        "plugins": [],
        "exclude_docs": "\n".join(spell_patterns(private.paths - private.attachments)),
    }
    (folder / "plain.yml").write_text(yaml.safe_dump(options))
    build(load_config(str(folder / "plain.yml")))
    removed = remove_unused(folder / "site", private.docs, private.attachments, options["site_url"])
    assert not any((folder / "site" / path).exists() for path in removed)
    return (private.paths - private.attachments).union(removed)


@pytest.mark.parametrize(
    ("page", "is_private"),
    [
        (f"\ufeff{PRIVATE}", True),
        (PRIVATE.replace("\n", "\r\n"), True),
        ("---\nPrivate: yes # of course\n...\n", True),
        ('---\n{"private": true}\n---\n', True),
        ("---\nprivate: false\n---\n", False),
        ("---\nprivate: false\nrepository:\n  private: true\n---\n", False),
        ("---\nprimary: true\nprivileged: true\nprivate_ip: 10.0.0.1\nprivacy: no\n---\n", False),
        ("---\nprivacy: strict\nprivate_dns: AdGuard\nnetwork:\n  private: vlan20\n---\n", False),
        ("---\ntitle: 'Backups, privately: restic'\n---\nPrivacy: yes\n\nPrivate | yes\n\nPrivate?\n\nYes.", False),
        ("-" * 5000 + " x", False),
        ("---\ntitle: My cloud, private and cheap\ntags: [private, cloud]\n# private: true\n---\n", False),
        (f"# How to\n\n```yaml\n{PRIVATE}```\n", False),
        ("Private: my own cloud.\n", False),
    ],
)
def test_a_clear_mark_decides(tmp_path, page, is_private):
    private = read(tmp_path, {"a.md": page})
    assert (private.paths, private.mistakes) == ({"a.md"} if is_private else set(), set())


@pytest.mark.parametrize(
    ("page", "line"),
    [
        *((f"---\nprivate: {value}\n---\n", 2) for value in ('"false"', "9", "", "[a]", "ture")),
        ("---\ntitle: a: b\nprivate: true\n---\n", 2),
        ("---\nprivate: true\nprivate: false\n---\n", 3),
        ("---\nprivate:true\n---\n", 2),
        ("---\nprivat: true\n---\n", 2),
        *((f"---\ntitle: A\n{key}: true\n---\n", 3) for key in SLIPS),
        ("---\nprivado: sí\n---\n", 2),
        ("---\r\nprivado: true\r\n---\r\n", 2),
        ("---\nprivate true\n---\n", 2),
        ("---\nprviate: true\n\n# A\n", 1),
        ("---\nsearch:\n  exclude: true\n  private: true\n---\n", 4),
        ("---\nmeta: {private: yes}\n---\n", 2),
        ("---\ntags:\n  - a\n  - private: true\n---\n", 4),
        ("---\ndescription: >\n  Steps\n  private: true\n---\n", 4),
        ("<!-- private: true -->\n", 1),
        ("_____\n\n## private: true\n", 3),
        ("# A\n\nprviate: true\n", 3),
        ("+++\nprivate = true\n+++\n", 2),
        (f"\n{PRIVATE}", 2),
        (PRIVATE.rstrip(), 1),
        ("Private: true\n\n# A\n", 1),
        (f"# A\n\n{PRIVATE}", 4),
        (f"---\ntitle: A\n---\n{PRIVATE}", 5),
    ],
)
def test_an_unclear_mark_is_a_mistake_and_publishes_nothing(tmp_path, page, line):
    private = read(tmp_path, {"a.md": page})
    assert private.paths == {"a.md"}
    assert [(mistake.file, mistake.line) for mistake in private.mistakes] == [("docs/a.md", line)]


def test_patterns_and_folder_defaults_choose_files(tmp_path):
    public = "---\nprivate: false\n---\n"
    files = dict.fromkeys(("ops/a.png", "ops/open.md", "run/a.md", "running/a.md"), "")
    files |= {"ops/b.md": public, "run/b.md": public, "run/.meta.yml": "private: true"}
    private = read(tmp_path, files, "# mine\n/ops/*  # all\n!open.md\nlater/\n")
    assert private.paths == {"ops/a.png", "ops/b.md", "run/a.md", "run/.meta.yml"}
    assert [text.split()[1] for text in private.list_advice()] == ["'later/'"]


@pytest.mark.parametrize("pattern", ["docs/ops/", "./ops/", "ops/, run/", "- 'ops/'"])
def test_a_slip_in_a_pattern_publishes_nothing(tmp_path, pattern):
    with pytest.raises(SettingsError, match="Write ops/ on a line of its own"):
        list(read(tmp_path, {"ops/a.md": ""}, pattern).list_advice())


def test_translations_and_copies_of_a_private_page_are_private(tmp_path):
    copies = dict.fromkeys(("a.es.md", "de/a.md", "a.md~", "a.md.bak", "a.md.orig"), "")
    files = {"a.md": PRIVATE, "b.es.md": PRIVATE, "u.MD": PRIVATE, **copies}
    i18n = {"languages": [{"locale": "en", "default": True}, {"locale": "de"}]}
    assert read(tmp_path, {"b.md": "", **files}, plugins=[{"i18n": i18n}]).paths == set(files)


@pytest.mark.parametrize(
    "use",
    [
        "![](img/a%20b.png#only-dark)",
        "![](<img/a b.png>)",
        "[x]\n\n[x]:\n  ../ops/img/a%20b.png",
        '<img srcset="x.png 1x, ../img/a%20b.png 2x">',
        "<video poster=/lab/ops/img/a%20b.png></video>",
        '```\n--8<-- "docs/ops/img/a b.png:1:2"\n```',
    ],
)
def test_a_file_is_private_until_a_public_page_uses_it_too(tmp_path, use):
    files = {"ops/a.md": PRIVATE + use, "ops/img/a b.png": "", "img/a b.png": "", "b.md": "![](img/a%20b.png)"}
    assert list_left_out(tmp_path, files) == {"ops/a.md", "ops/img/a b.png"}
    assert list_left_out(tmp_path, {"ops/b.md": use}) == {"ops/a.md"}


@pytest.mark.parametrize(
    ("use", "path"),
    [
        ("![](Ann's/x.png)", "Ann's/x.png"),
        ('<img src="../Ann\'s/x.png">', "Ann's/x.png"),
        ("![](Restore%20%28NAS%29/x.png)", "Restore (NAS)/x.png"),
        ("![](a,%20b/x.png)", "a, b/x.png"),
        ("![](img/step{{ number }}.png)", "img/step1.png"),
        ("[report](../report/)", "report/index.html"),
        ("![](x.png)", "img/x.png"),
        ("![[x.png]]", "img/x.png"),
        ("![[Pasted image 1.png|300]]", "img/Pasted image 1.png"),
        ("Run `./RESTORE.sh`.", "bin/restore.sh"),
        ("See _my\\_notes.txt_.", "my_notes.txt"),
        ("![](caf%C3%A9.png)", "cafe\u0301.png"),
        ("运行restore.sh脚本", "bin/restore.sh"),
        ("![](index.png)", "index.png"),
        ("C:\\docs\\shot.png", "shot.png"),
    ],
)
def test_an_attachment_is_private_however_its_page_spells_the_way_there(tmp_path, use, path):
    assert read(tmp_path, {"a.md": PRIVATE + use, path: ""}, plugins=["autolinks"]).paths == {"a.md", path}


@pytest.mark.parametrize(
    "prose", ["A script (x.sh)", "Another, x.sh, too", 'Run "x.sh"', "Run: x.sh", "- x.sh", "`[a](x.sh)`"]
)
def test_a_public_sentence_that_names_an_attachment_does_not_publish_it(tmp_path, prose):
    assert list_left_out(tmp_path, {"a.md": f"{PRIVATE}[it](x.sh)", "x.sh": "", "b.md": prose}) == {"a.md", "x.sh"}


@pytest.mark.parametrize(
    "use",
    [
        '<figure markdown="span">\n    ![a](x.svg)\n</figure>',
        "/// note | A\n    ![a](x.svg)\n///",
        "<kbd>![a](x.svg)</kbd>",
        '<img alt="Router -> switch" src="x.svg">',
        "{% if true -%}\n\n    ![a](x.svg)\n{% endif %}",
        "![a][b]\n\n[b]:\n    x.svg",
        '![a](x.svg "Oops :(")',
        "<script>a.innerHTML = '</span>'; load(`x.svg`)</script>",
        "!!swagger x.svg!!",
        '```vegalite\n{"url": "x.svg"}\n```',
        "Run `curl https://example.org/x.svg`.",
    ],
)
def test_the_engine_gets_a_shared_file_whatever_syntax_shows_it(tmp_path, use):
    assert read(tmp_path, {"a.md": f"{PRIVATE}![](x.svg)", "x.svg": "", "b.md": use}).paths == {"a.md"}


def test_a_version_in_a_shared_files_name_is_no_other_file(tmp_path):
    use = "![](<Talos v1.8 at 10.15.32 AM.png>)"
    assert read(tmp_path, {"a.md": PRIVATE + use, "Talos v1.8 at 10.15.32 AM.png": "", "b.md": use}).paths == {"a.md"}


@pytest.mark.parametrize("link", ["[x](/es/ops/b/)", "[x](b.md)"])
def test_a_link_by_language_or_by_name_alone_leaves_its_text(tmp_path, link):
    private = read(tmp_path, {"ops/b.md": PRIVATE}, plugins=["autolinks", {"kubefolio/languages": {"also": ["es"]}}])
    assert unlink_drafts(link, "a.md", private.list_addresses(())) == "x"


def test_the_logo_and_a_background_stay_public(tmp_path):
    files = {"a.md": f"{PRIVATE}![](l.png) ![](b.png)", "l.png": "", "b.png": "", "css/a.css": "a{b:url(../b.png)}"}
    assert read(tmp_path, files, theme={"logo": "l.png"}).paths == {"a.md"}


@pytest.mark.parametrize("include", ['--8<-- "docs/a.md:4:5"', "--8<--\ndocs/a.md\n--8<--", "{%- include 'a.md' %}"])
def test_a_public_page_may_not_include_a_private_one(tmp_path, include):
    private = read(tmp_path, {"a.md": PRIVATE, "b.md": '--8<-- "part.inc"', "../part.inc": include})
    assert list_mistakes(private) == {"part.inc: includes docs/a.md, which is private. Link to it instead"}


def test_what_private_pages_mention_is_not_among_the_owners_prose(tmp_path):
    files = {"quill/a.md": "Quill", "b.md": "Kept [a](quill/a.md)"}
    read(tmp_path, files, "quill/", nav=[{"Quill": ["quill/a.md"]}])
    project = load_project(tmp_path / "mkdocs.yml")
    texts = " ".join(read_prose(project))
    assert "Kept" in texts
    assert "quill" not in texts.lower()


@pytest.mark.parametrize(
    "link",
    [
        "[x](/ops/b.md)",
        "[x](../ops/b/?q=1#c)",
        "[x](/lab/ops/b/)",
        "[x](https://example.org/lab/ops/b/)",
        "x<https://example.org/lab/ops/b/>",
        "<A title=b\nHREF='../ops/b/#c'>x</A>",
        "![x](ops/b (1).png)",
        "[![x](ops/b%20(1).png)](ops/b.md)",
        '<a href="../ops/b/">x<img src="../ops/b (1).png"></a>',
    ],
)
def test_each_way_to_link_to_a_private_file_leaves_its_text(link):
    assert unlink_drafts(link, "a.md", {"ops/b.md", "ops/b", "ops/b (1).png"}, "https://example.org/lab") == "x"


def test_menus_lose_private_entries_and_their_sections(tmp_path):
    summary = "* [A](a.md)\n* Secret\n    * [B](b.md)\n* [Open](b.md)\n    * [C](c.md)\n* [Ops](ops/)\n"
    read(tmp_path, {"SUMMARY.md": summary, ".pages": "nav: [a.md, {Secret: [b.md]}, ops, '...']"})
    menus = dict(prune_menu_files(tmp_path / "docs", {"plugins": ["literate-nav", "awesome-pages"]}, {"b.md", "ops/"}))
    assert menus["SUMMARY.md"] == "* [A](a.md)\n* Open\n    * [C](c.md)\n"
    assert yaml.safe_load(menus[".pages"]) == {"nav": ["a.md", "..."]}
    assert prune_nav([{"Secret": "./b.md#c"}], {"b.md"}) == ["index.md"]


@pytest.mark.parametrize("pattern", ["./ops/*.md", "**/r.md", "ops/{r,s}.md", "ops/@(r|s).md", "ops/?.md"])
def test_an_include_with_a_pattern_cannot_publish_a_private_page(tmp_path, pattern):
    private = read(tmp_path, {"a.md": f'{{% include-markdown "{pattern}" %}}', "ops/r.md": PRIVATE})
    assert list_mistakes(private) == {"docs/a.md: includes docs/ops/r.md, which is private. Link to it instead"}


def test_translated_pictures_and_fallback_links_follow_a_private_page(tmp_path):
    plugins = [{"i18n": {"languages": [{"locale": "en", "default": True}, {"locale": "es"}]}}, "kubefolio"]
    pictures = dict.fromkeys(("en/a.png", "en/a.es.png", "es/a.png", "en/b.png", "es/b.png"), "")
    pages = {"en/r.md": f"{PRIVATE}![](a.png) ![](b.png)", "es/index.md": "![](b.png)"}
    private = read(tmp_path, pictures | pages, plugins=plugins)
    assert private.attachments == set(pictures)
    assert private.paths == {"en/r.md", *pictures} - {"en/b.png", "es/b.png"}
    assert unlink_drafts("[a](r.md) ![](b.png)", "es/index.md", private.list_addresses(())) == "a ![](b.png)"


def test_menus_and_diagrams_lose_the_url_of_a_private_page(tmp_path):
    url = "https://ana.example.org/lab/"
    addresses = read(tmp_path, {"index.md": "", "r.md": PRIVATE}, site_url=url).list_addresses(())
    assert prune_nav([{"A": "/lab/r/"}, {"B": f"{url}r/#step"}, {"C": url}], addresses) == [{"C": url}]
    diagram = '```mermaid\ngraph LR\n%s\n  click B "/lab/"\n```'
    assert unlink_drafts(diagram % '  click A href "r/" "Steps" _blank', "index.md", addresses) == diagram % ""


@pytest.mark.parametrize("include", ['"p/{a,b}.md"', '"p/*.md" exclude="p/keys.md"'])
def test_a_pattern_only_publishes_the_fragments_that_it_matches(tmp_path, include):
    pages = {"index.md": f"{{% include-markdown {include} %}}", "r.md": f'{PRIVATE}{{% include "p/keys.md" %}}'}
    private = read(tmp_path, pages | {"p/a.md": "A", "p/keys.md": "Keys"})
    assert (private.paths, private.mistakes) == ({"r.md", "p/keys.md"}, set())


def test_neither_a_whole_url_nor_a_public_comment_publishes_a_picture(tmp_path):
    files = {"index.md": "<!-- ![](img/a.svg) -->", "r.md": f"{PRIVATE}![](https://e.org/img/a.svg)", "img/a.svg": ""}
    assert list_left_out(tmp_path, files, site_url="https://e.org") == {"r.md", "img/a.svg"}


def test_files_in_and_below_a_private_pages_folder_stay_out_but_not_those_at_the_top(tmp_path):
    near = dict.fromkeys(("ops/old.png", "ops/deep/dump.sql"), "")
    far = dict.fromkeys(("cv.pdf", "opsx/a.png", "CNAME", "ops/open.md"), "")
    pages = {"ops/a.md": PRIVATE + "Edit CNAME.", "top.md": PRIVATE}
    assert list_left_out(tmp_path, near | far | pages) == {*near, *pages}
    assert list_left_out(tmp_path, {}, patterns="!/ops/old.png\n!/ops/deep/") == {"ops/deep/dump.sql", *pages}


@pytest.mark.parametrize(
    "files",
    [
        {"a.css": "@import 'ops/b.css';", "ops/b.css": "a{b:url(x.png?v=1#a)}"},
        {"js/a.js": "// don't\nimage.src = `${base}/ops/x.png`"},
        {"js/a.js": "fetch('../x.png')", "ops/open.md": ""},
        {"a.webmanifest": '{"icons": [{"src": "\\/lab\\/ops\\/x.png"}]}'},
        {"b.md": '<div style="background: url(&quot;../ops/x.png&quot;)"></div>'},
        {"b.md": "<meta content=https://example.org/lab/ops/x.png>"},
        {"b.md": "    curl https://www.example.org/lab/ops/x.png | display"},
        {"b.md": '<pre class="mermaid">click A "../ops/x.png"</pre>'},
        {"api.yml": "a: {$ref: 'ops/x.png#/b'}"},
        {"b.md": "<script>load('../ops/x.png')</script>"},
        {"b.md": "[a](/lab/ops/report/)", "ops/report/index.html": '<img data-src="../x.png">'},
        {"b.md": "![](ops/a.svg)", "ops/a.svg": '<svg><image xlink:href="x.png"/></svg>'},
    ],
)
def test_what_a_public_page_a_style_or_a_script_uses_stays(tmp_path, files):
    assert list_left_out(tmp_path, {"ops/a.md": PRIVATE, "ops/x.png": "", **files}) == {"ops/a.md"}


@pytest.mark.parametrize(
    "files",
    [
        {"b.md": "![ops/x.png](x.png)", "x.png": ""},
        {"b.md": "![](https://other.example.org/lab/ops/x.png)"},
        {"a.css": "/* url(ops/x.png) */ a{b:url(x.png)}"},
        {"js/a.js": "fetch('x.png')"},
        {"ops/open.md": '<meta name="description" content="How ../x.png saved me">'},
        {"ops/open.md": "", "a.yaml": 'files: ["ops/x.png"]', "a.json": '["x.png"]'},
        {"ops/report.html": '<img src="x.png">'},
    ],
)
def test_a_namesake_or_a_file_that_stays_out_publishes_nothing(tmp_path, files):
    assert "ops/x.png" in list_left_out(tmp_path, {"ops/a.md": PRIVATE, "ops/x.png": "", **files})


@pytest.mark.parametrize(
    "name", [".meta.yaml", "meta.yml", "_meta.yml", ".META.yml", ".mtea.yml", "metadata.yml", "ops.meta.yml", ".pages"]
)
def test_a_mark_in_a_file_with_nearly_the_right_name_is_a_mistake(tmp_path, name):
    private = read(
        tmp_path, {"ops/deep/a.md": "", f"ops/{name}": "private: true\n", "package.json": '{"private": true}'}
    )
    assert list_mistakes(private) == {f"docs/ops/{name}: only a file named .meta.yml can mark a folder. Rename it"}
    assert "ops/deep/a.md" in private.paths


def test_a_slip_in_a_folders_mark_has_its_line_unless_the_pages_are_private_anyway(tmp_path):
    files = {
        "ops/a/.meta.yml": "\ntags: [a]\nprivado: true\n",
        "ops/a/b.md": "",
        "ops/a/c.md": "---\nprivat: true\n---\n",
    }
    places = {f"{mistake.file}:{mistake.line}" for mistake in read(tmp_path, files).mistakes}
    assert places == {"docs/ops/a/.meta.yml:3", "docs/ops/a/c.md:2"}
    assert read(tmp_path, {}, "/ops/").mistakes == set()
    assert read(tmp_path, {"ops/.meta.yml": "private: true"}).mistakes == set()


@pytest.mark.parametrize(
    "config",
    [{"private_docs": "ops/"}, {"extra": {"private-docs": "ops/"}}, {"plugins": [{"macros": {"private_docs": "a"}}]}],
)
def test_the_option_at_the_wrong_depth_is_a_mistake(tmp_path, config):
    (mistake,) = read(tmp_path, {"ops/a.md": ""}, **config).mistakes
    assert mistake.text == "mkdocs.yml: nothing reads 'private_docs' there. Move it below 'kubefolio:'"


def test_links_into_a_private_folder_that_is_not_there_leave_their_text(tmp_path):
    files = dict.fromkeys(("index.md", "ops.md", "img/a.png"), "")
    addresses = read(tmp_path, files, "/ops/\nkeys.md", site_url="https://e.org/lab/").list_addresses(())
    gone = "[a](ops/a.md#b) ![b](ops/x/b.png) [c](https://e.org/lab/ops/c/) [d](keys.md) [e](../ops/e/)"
    kept = " ![](img/a.png) [f](https://f.org/ops/f/) [g](ops.md) [h](../ops/)"
    assert unlink_drafts(gone + kept, "ops.md", addresses, "https://e.org/lab/") == f"a b c d e{kept}"
    assert prune_nav(["index.md", {"Ops": ["ops/a.md", {"B": "ops/x/b.md"}]}, "keys.md"], addresses) == ["index.md"]


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ([], {"Guías": [{"Nas box": ["ops/nas-box/a.md"]}]}),
        (["ops/index.md"], {"Guías": ["ops/index.md", {"Nas box": ["ops/nas-box/a.md"]}]}),
        ([{"Mine": [{"NAS": ["ops/nas-box/b.md"]}]}], {"Mine": [{"NAS": ["ops/nas-box/b.md", "ops/nas-box/a.md"]}]}),
    ],
)
def test_a_page_joins_the_section_of_its_folder(entries, expected):
    assert add_to_menu(["index.md", *entries], "ops/nas-box/a.md", {"Ops": "Guías"}) == ["index.md", expected]


def test_menus_and_data_that_say_private_are_no_slips(tmp_path):
    files = {
        ".nav.yml": "nav:\n- Private: ops",
        ".env.example": "DEFAULT_PRIVATE=true",
        "metallb-pools.yaml": "private: true",
        "data/metadata.json": '{\n  "private": true\n}',
    }
    private = read(tmp_path, {"a.md": "", **files}, nav=[{"Private docs": ["a.md"]}])
    assert (private.paths, private.mistakes) == (set(), set())


def test_an_attachment_is_found_where_a_plugin_has_moved_and_changed_it(tmp_path):
    site = SmallSite(tmp_path)
    moved = {"blog/posts/acme/logo.png": "blog/acme/logo.png", "en/a.png": "es/a.png", "b.es.png": "es/b.png"}
    moved |= {"posts/report/index.html": "news/report/index.html", "posts/icon.png": "news/icon.png"}
    for source, target in (moved | {"blog/posts/logo.png": "blog/logo.png", "ops/.gitkeep": ".nojekyll"}).items():
        site.write(f"docs/{source}", "")
        site.write(f"site/{target}", "" if target == ".nojekyll" else "smaller")
    site.write("site/assets/images/icon.png", "")
    site.write("site/blog/index.html", '<img src="logo.png"><img src="/assets/images/icon.png">')
    attachments = {*moved, "blog/posts/logo.png", "ops/.gitkeep"}
    assert remove_unused(tmp_path / "site", tmp_path / "docs", attachments, "") == sorted(moved)
    assert list_docs(tmp_path / "site") == [".nojekyll", "assets/images/icon.png", "blog/index.html", "blog/logo.png"]


def git(folder, *commands):
    for words in commands:
        identity = ("-c", "user.name=Sam", "-c", "user.email=sam@example.org")
        subprocess.run(["git", "-C", folder, *identity, *words.split()], check=True, capture_output=True)


def test_a_folder_with_nearly_the_name_of_a_private_one_is_a_mistake(tmp_path):
    files = dict.fromkeys(("runbook/nas/a.md", "runbooks-public/a.md", "other/runbook/a.md"), "")
    files |= dict.fromkeys(("published/a.md", "unpublished/a.md", "cluster-1/a.md", "cluster-2/a.md"), "")
    files |= dict.fromkeys(("services-internal/a.md", "services-external/a.md"), "")
    assert read(tmp_path, files, "/unpublished/\n/cluster-1/\n/services-internal/").mistakes == set()
    assert read(tmp_path, files, "/runbooks/").mistakes == set()
    (mistake,) = read(tmp_path, {"runbooks/.meta.yml": "private: true"}).mistakes
    assert mistake.text.startswith("docs/runbook/ is public, and looks like the private docs/runbooks/.")
    assert read(tmp_path, {"runbook/.meta.yml": "private: false"}).mistakes == set()
