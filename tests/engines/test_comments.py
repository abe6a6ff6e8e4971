"""A page's comments, a draft's pictures and leftover copies aren't published."""

import re

import pytest
import yaml

from kubefolio.authoring.page_files import is_leftover
from kubefolio.rendering.comments import empty_long_comments, remove_from_html, remove_from_markdown
from tests.engines.sites import SmallSite

COMMENTS = """\
Words <!-- Quill a > Quillb --> and words.

<!-- Quill: the NAS is at 192.168.1.20
![](/img/shared.svg)

```mermaid
Quillc --> Quilld
```
Quille
-->

## Heading <!-- Quillheading -->

!!! note
    Boxed <!-- Quillf

    Quillg -->

<div><!-- Quillraw --></div>

`<!-- Keptspan -->`

```html
<!-- Keptblock -->
```

--8<-- "snippet.md"
"""
PAGES = {
    "a.md": f"# Title <!-- Quilltitle -->\n\n{COMMENTS}\n![](img/shared.svg) [Old](linked.md.bak)\n"
    '<!-- early --><!-- late -->\n\n--8<-- "docs/parts/part.md:middle"\n\n--8<-- "docs/b.md:section"\n',
    "b.md": "# B\n\n<!-- Quill -->\n\n<!-- --8<-- [start:section] -->\nKeptsection\n<!-- --8<-- [end:section] -->\n",
    "c.md": '# C\n\n{% include-markdown "./d.md" start="<!--intro-->" %}\n',
    "d.md": "# D\n\nAbove\n\n<!--intro-->\nKeptintro <!-- Quillintro -->\n",
    "tags.md": "# Tags\n\n<!-- material/tags -->\n",
    "apps/immich.md": COMMENTS,
    "projects/p.md": "---\ntitle: P\ndecisions:\n  - {title: D, chose: 'It <!-- Quillchoice -->'}\n---\n" + COMMENTS,
    "blog/index.md": "# Notes\n",
    "blog/posts/cut.md": f"---\ndate: 2026-01-01\ntags: [Kepttag]\n---\n# Cut\n\n{COMMENTS}\n<!-- more -->\n\nBelow\n",
    "blog/posts/whole.md": f"---\ndate: 2026-01-02\n---\n# Whole <!-- Quillslug -->\n\n<!-- Quill {'long ' * 50} -->\n",
    "blog/posts/draft.md": "---\ndate: 2026-01-03\ndraft: true\n---\n![](draft/quill.svg) ![](../../img/shared.svg)\n",
    "later/draft.md": "[Pay](../quillpay.csv) <!-- ![](../img/quillold.svg) --> Mention `wanted.txt`, and CNAME.\n",
    "parts/part.md": "# P\n--8<-- [start:middle]\n![](img/part.svg)\n--8<-- [end:middle]\n\n![](img/quillpart.svg)\n",
    "gone.md": "# D\n\n<!-- ![](img/quillgone.svg) -->\n",
    "own.html": "<body><!-- Keptown --></body>",
    "cv.md~": "![](img/quillcv.svg)",
    "#cv.md#": "Quill",
    "cv.md.orig": "Quill",
}
UNUSED = (
    "blog/posts/draft/quill.svg",
    "quillpay.csv",
    "img/quillold.svg",
    "img/quillpart.svg",
    "img/quillcv.svg",
    "img/quillgone.svg",
)
PUBLISHED = ("img/shared.svg", "img/part.svg", "linked.md.bak", "wanted.txt", "CNAME", "cv.md.html")
HOOK = """
def on_page_markdown(markdown, **_):
    return markdown.replace("<!-- early -->", "Keptearly")

def on_post_page(output, **_):
    return output.replace("<!-- late -->", "Keptlate")
"""


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_what_the_author_took_for_unpublished_is_nowhere_in_the_site(tmp_path, engine):
    site = SmallSite(tmp_path, engine)
    site.configure(hooks=["hook.py"], only=["evidence", "data", "applications"], portfolio={"name": "Ana"})
    config = yaml.safe_load(site.read("mkdocs.yml"))
    feed = {"use_git": False, "match_path": "blog/posts/.*", "date_from_meta": {"as_creation": "date"}}
    whole_feed = feed | {
        "abstract_chars_count": -1,
        "feeds_filenames": {"rss_created": "whole.xml", "rss_updated": "new.xml"},
    }
    config["plugins"][:0] = [
        "search",
        "include-markdown",
        "tags",
        "blog",
        {"rss": feed},
        {"rss": whole_feed | {"json_feed_enabled": False}},
    ]
    if engine == "zensical":
        config["plugins"].append({"llmstxt": {"sections": {"Pages": ["b.md"]}, "full_output": "all.txt"}})
    config["markdown_extensions"] = ["admonition", "pymdownx.superfences", {"pymdownx.snippets": {"base_path": ["."]}}]
    site.write("mkdocs.yml", yaml.safe_dump(config | {"draft_docs": "later/", "exclude_docs": "parts/"}))
    site.write("hook.py", HOOK)
    site.write("snippet.md", "Keptsnippet <!-- Quillsnippet -->\n")
    for path, text in (PAGES | dict.fromkeys(UNUSED, "Quill") | dict.fromkeys(PUBLISHED, "")).items():
        site.write(f"docs/{path}", text)

    site.succeed("build", "--no-strict")

    built = {
        str(path.relative_to(tmp_path / "site")): data for path, data in site.read_all().items() if "site" in path.parts
    }
    found = {path: re.findall(rb"(?i)quill\w*|192\.168", path.encode() + data) for path, data in built.items()}
    assert {path: words for path, words in found.items() if words} == {}
    assert built.keys() >= set(PUBLISHED)
    for word in ("Keptspan", "Keptblock", "Keptsnippet", "Keptsection", "Keptearly"):
        assert word in site.read("site/a/index.html")
    assert "Keptintro" in site.read("site/c/index.md")
    if engine == "mkdocs":  # Zensical has no such event, and includes whole files
        assert "Keptlate" in site.read("site/a/index.html")
        assert "Above" not in site.read("site/c/index.md")
    assert "Keptown" in site.read("site/own.html")
    assert "Kepttag" in site.read("site/tags/index.html")
    assert "Keptspan" in site.read("site/whole.xml")
    assert "Keptspan" in site.read("site/applications/immich/index.html")
    assert "Keptspan" in site.read("site/blog/index.html")
    assert "Below" not in site.read("site/blog/index.html")


@pytest.mark.parametrize(
    "html",
    [
        "<script>a = '<!-- b -->'</script>",
        '<a title="<!-- b -->">c</a>',
        "<textarea><!-- b --></textarea>",
        "<svg><!--! Font Awesome Free 7 --></svg>",
        '<!--#include virtual="/a.html" -->',
        "<!--email_off-->a<!--/email_off-->",
    ],
)
def test_only_notes_are_removed_from_html(html):
    assert remove_from_html(f"<!--# A heading -->{html}<!--><!--!!! note\n--!>") == html


@pytest.mark.parametrize(
    ("page", "expected"),
    [
        ("A <!-- b `c` --> D", "A  D"),
        ("<!-- a <!-- b -->C", "C"),
        ("---\n<!-- a -->\n---\n", "---\n\n---\n"),
        ("- A <!-- b\n\n        c -->\n- D --> E", "- A \n- D --> E"),
        ("Type <!-- to begin.\n\nA <!-- b -->", "Type <!-- to begin.\n\nA "),
        ("Type <!-- to begin.\n\n```\nA --> B\n```", None),
        ("A\n\n    <!-- code -->\n\n<code><!-- b --></code>", None),
        ("A\n\n<!-- cut -->\n\n<!-- more -->", None),
    ],
)
def test_only_notes_are_removed_from_markdown(page, expected):
    assert remove_from_markdown(page, {"post_excerpt_separator": "<!-- cut -->"}) == (expected or page)


def test_a_mark_stays_while_the_page_is_rendered():
    marks = "<!-- gallery -->\n\n<!-- material/tags {\n  include: [a]\n} -->\n\n"
    assert empty_long_comments(f"{marks}<!-- a\nb -->") == f"{marks}<!-- -->"


def test_leftover_copies_are_known_by_their_names():
    copies = ["a.md~", "#a.md#", "a.md.bak", "a.md.~1~", "a.md_old", "a.md.txt", "a.MD", "a.bak", "a/style.css~"]
    others = ["a.md", "a.md.es.md", "a.md5", "a.mdx", "a.md.pdf", "a.md.d/b.txt", "robots.txt"]
    assert list(filter(is_leftover, copies + others)) == copies
