"""What's code, a comment or a TODO. Python-Markdown is the judge."""

import re

import pytest
from bs4 import BeautifulSoup

from kubefolio.authoring.named_measures import find_measures
from kubefolio.authoring.unpublished.left_out import show_todos
from kubefolio.claims.results import parse_results
from kubefolio.support.front_matter import find_title
from kubefolio.support.page_text import blank_code, blank_todos, list_todos, remove_todos
from tests.support.seeded_pages import BUILT_IN, MATERIAL, WORD, Judge, write_page

SEEDS = range(100)
each_site = pytest.mark.parametrize("extensions", [MATERIAL, BUILT_IN], ids=["material", "built-in"])
LINK = "[1](measure:a.b)"
MACRO = '{{ measure("a.b") }}'


def list_words(text):
    return set(WORD.findall(str(text)))


@pytest.mark.slow
@each_site
def test_nothing_that_markdown_takes_for_code_or_a_comment_counts_as_prose(extensions):
    judge = Judge(extensions)
    for page in map(write_page, SEEDS):
        assert list_words(blank_code(page, extensions=extensions)) <= judge.list_prose(page), page


@each_site
@pytest.mark.slow
def test_no_word_of_a_todo_or_of_its_footnotes_is_published(extensions):
    judge = Judge(extensions)
    for page in map(write_page, SEEDS):
        assert not judge.list_notes(page) & list_words(judge.render(remove_todos(page))), page


@pytest.mark.slow
def test_all_other_words_are_published():
    judge = Judge(MATERIAL)
    for page in map(write_page, SEEDS):
        may_go = list_words(re.findall(r"(?m)^##.*|^\[\^(?s:.*)", page))  # the situations below test these
        assert list_words(page) - judge.list_notes(page) - may_go <= list_words(judge.render(remove_todos(page))), page


@pytest.mark.slow
def test_the_preview_has_each_note_as_text_and_all_that_visitors_get():
    judge = Judge(MATERIAL)
    for page in map(write_page, SEEDS):
        shown = str(judge.render(show_todos(page)))
        assert shown.count('class="kf-prompt"') == len(list_todos(page)), page
        assert list_words(judge.render(remove_todos(page))) <= list_words(shown), page


@pytest.mark.parametrize(
    "page", ["TODO: {}", "- [ ] TODO: {}\n- b", "> TODO: {}", "!!! note\n    TODO: {}", "A\r\nTODO: {}\r\n\r\nB"]
)
def test_nothing_in_a_prompt_is_a_link_a_macro_or_html(page):
    note = f"{LINK} {MACRO} <b>*a*</b> & snake_case_ </mark> {{# b #}}"
    prompted = show_todos(page.format(note))
    assert "{" not in prompted
    prompt = BeautifulSoup(str(Judge(MATERIAL).render(prompted)), "html.parser").select_one(".kf-prompt")
    assert prompt.text == f"TODO: {note}"


def test_blanking_keeps_each_position_and_agrees_with_removing():
    for page in (write_page(seed, is_careless=True) for seed in range(300)):
        for blanked in (blank_code(page), blank_todos(page)):
            assert all(new == old or (new == " " and old != "\n") for old, new in zip(page, blanked, strict=True))
        assert list_words(blank_todos(page)) == list_words(remove_todos(page))


@pytest.mark.parametrize(
    "page",
    [
        *("```\nw1x\n````\n\nw2x", "````\n```\nw1x\n```\n````\nw2x", "```\nw1x\n\nw2x", "```\nw1x\n~~~"),
        *("```\nw1x\n```  \nw2x", "w1x\n```\nw2x\n```\nw3x", "  ```\n  w1x\n\n  w2x\n  ```", "```\nw1x\n\nw2x\n  ```"),
        *(
            "- a\n\n    ```\n    w1x\n\n    w2x\n    ```",
            "- ```\n  w1x\n\n  w2x\n  ```",
            "> ```\n> w1x\n>\n> w2x\n> ```",
        ),
        *("> ```\n> w1x\n\nw2x\n> ```", "```a``` w1x\n\nw2x\n\n```\nw3x\n```", "<div>\n```\nw1x\n```\n</div>"),
        *("a\n\n    w1x", "a\n    w1x", "# h\n    w1x", "- a\n\n    w1x\n\n        w2x", "a\n- b\n\n    w1x"),
        *("h\n---\n    w1x", "`w1x\n===\nw2x`"),
        *("!!! note\n\n    w1x\n\n        w2x", "<div markdown>\n    w1x\n</div>", "<div>\n`w1x`\n\n    w2x\n</div>"),
        *(
            "`w1x\nw2x`",
            "`w1x\n\nw2x`",
            "``w1x ` w2x``",
            "\\`w1x`",
            "a\r\n\r\n \tw1x",
            "a\n\N{NO-BREAK SPACE}\n    w1x",
        ),
        *("<!-- a\n\nw1x\n\n-->", "a <!-- b\nw1x --> w2x", "<!-- a\n\nw1x", "<!-- a <!-- b --> w1x -->"),
        *("a\n\n    <!-- w1x -->", "`<!--` w1x `-->`", "<!--\n```\n-->\nw1x\n```\nw2x", "a\n:   b\n\n    w1x"),
        *("|a|b|\n|-|-|\n|it`s|w1x|\n|`w2x`|c|", "a[^1]\n\n[^1]: w1x\n\n    w2x\n\n        w3x"),
    ],
)
def test_prose_is_what_markdown_takes_for_prose(page):
    assert list_words(blank_code(page)) == Judge(MATERIAL).list_prose(page)


@pytest.mark.parametrize(
    ("page", "twin"),
    [
        ("A[^b]\n\nTODO: x[^a]\n\n[^a]: X\n[^b]: B", "A[^b]\n\n[^b]: B"),
        ("A[^a]\n\nTODO: x[^a]\n\n[^a]: B", "A[^a]\n\n[^a]: B"),
        ("A\n\nTODO: x[^a]\n\n[^a]: X[^b]\n[^b]: Y[^a]", "A"),
        ("A[^b]\n\nTODO: x[^a]\n\n[^a]: X[^c]\n[^b]: B[^c]\n[^c]: C", "A[^b]\n\n[^b]: B[^c]\n[^c]: C"),
        ("TODO: x[^a b]\n\n[^a b]: X\nY\n\n\tZ\n\n  A", "A"),
        ("TODO: x[^a]\n\n[^a]: X\n# A\nB", "# A\nB"),
        ("TODO: x[^a]\n\n[^a]: X\n\nA\n\n[^a]: Y", "A"),
        ("TODO: x[^a]\n\nA[^A]\n\n[^a]: X\n[^A]: B", "A[^A]\n\n[^A]: B"),
        ("TODO: x[^a]\n\n`[^a]` \\[^a] <!-- [^a] -->\n\n[^a]: X", "`[^a]` \\[^a] <!-- [^a] -->"),
        ("TODO: x[^a]\n\n!!! note\n    A\n\n    [^a]: X", "!!! note\n    A"),
        ("TODO: x[^a]\r\n\r\n[^a]: X\r\n\r\n    Y\r\n\r\nA", "A"),
        ("TODO: x\n[^a]: X", ""),
        ("> A\n>\n> TODO: x\n\nB", "> A\n\nB"),
        ("- A\n\n> TODO: x\n>\n> B", "- A\n\n> B"),
        ("A[^a]\n\nTODO: x\n[^a]: B", "A[^a]\n\n[^a]: B"),
        ("TODO: x\n\n[^a]: A", "[^a]: A"),
        ("A[^a]\n\n[^a]: B\n\n    TODO: x\n\n    C", "A[^a]\n\n[^a]: B\n\n    C"),
        ("A[^b]\n\n## X[^a]\n\n- TODO: x\n\n[^a]: X\n[^b]: B", "A[^b]\n\n[^b]: B"),
        ("## X\n\n### Y\n\nTODO: x\n\n## A\n\nB", "## A\n\nB"),
        ("A\n===\n\nX\n---\n\n### Y\n\nTODO: x\n\nB\n---\nC", "A\n===\n\nB\n---\nC"),
        ("A\n===\nTODO: x", "A\n==="),
        ("[A][r]\n\nTODO: x\n[r]: /b", "[A][r]\n\n[r]: /b"),
        ("A\n\nTODO: x\n> y\n<!-- y\n\ny -->", "A"),
        ("A <!-- b\nTODO: c -->", "A <!-- b\nTODO: c -->"),
        ("<div markdown>\n  TODO: x\n\nA\n</div>", "<div markdown>\nA\n</div>"),
        ("A\n:   TODO: x\n\n    B", "A\n:   \n\n    B"),
        ("```\nA\n\nTODO: x", "```\nA"),
        ("TODO: x\n\N{NO-BREAK SPACE}\ny\n\nA", "A"),
    ],
)
def test_a_page_renders_like_its_twin_without_the_todo(page, twin):
    judge = Judge(MATERIAL)
    assert judge.render(remove_todos(page)) == judge.render(twin)


def test_the_log_and_the_title_get_the_same_todos():
    page = "TODO: a\n===\n\n- TODO: b\n\n    TODO: c\n\n```\nTODO: d\n```\n\n# Title"
    assert list_todos(page) == ["TODO: a", "- TODO: b"]
    assert find_title(page, "a.md") == "Title"


def test_inline_code_in_three_backticks_hides_no_result():
    page = "```kubectl get pods``` lists them.\n\n|What|Target|Value|\n|-|-|-|\n|Nodes|= 3|[3](result:nodes.total)|\n"
    assert [claim.measure for claim in parse_results(page, "docs/a.md").claims] == ["nodes.total"]


def test_deep_nesting_is_no_error():
    assert remove_todos(f"{'> - ' * 2000}a\n\nTODO: b").strip().endswith("a")


@pytest.mark.parametrize(
    "page",
    [
        *(LINK, MACRO, f"```\n{MACRO}\n```", f"`{MACRO}`", f"!!! note\n\n    {LINK}", "[1][R]\n\n[r]: measure:a.b"),
        *('<div>\n\n    <a href="measure:a.b">1</a>\n</div>', '{% if measure("a.b").value %}{% endif %}'),
        *("[a [b [c]]\\\n**d**](measure:a.b)", f"\\\\{LINK}", f"\\[a\\] {LINK}", f"- [ ] {LINK}", f"[{LINK}]"),
        *("[a [b\\] c]](measure:a.b)", "[a [b\\[ c]](measure:a.b)"),
        *("---\nclaims: [{measure: a.b}]\n---\n", f"---\nlessons:\n  - why: |\n\n      {LINK}\n---\n"),
    ],
)
def test_a_page_shows_a_measure(page):
    assert find_measures(page) == ["a.b"]


@pytest.mark.parametrize(
    "page",
    [
        *(f"```\n{LINK}\n```", f"`{LINK}`", f"A\n\n    {LINK}", f"<code>{LINK}</code>", f"<!-- {MACRO} -->"),
        *(f"{{% raw %}}`{MACRO}`{{% endraw %}}", f"<!-- {{% raw %}} -->`{MACRO}`{{% endraw %}}", f"{{#{MACRO}#}}"),
        *(f"\\{LINK}", "[1\\](measure:a.b)", "&#91;1](measure:a.b)", '&lt;a href="measure:a.b"&gt;'),
        *('I could write measure: a.b or measure("a.b").', "TODO: [1][r]\n\n[r]: measure:a.b"),
        *(f"TODO: a[^1]\n\n[^1]: {LINK}", f"---\nwhy: >\n  TODO: a\n  {LINK}\n---\n", f"---\nwhy: a # {LINK}\n---\n"),
        *(f"---\nwhy: 'TODO: a[^1]'\n---\n[^1]: {LINK}", f"---\nwhy: '`{LINK}`'\n---\n", f"a <!-- b\n\n{LINK} -->"),
    ],
)
def test_an_example_or_a_note_shows_no_measure(page):
    assert find_measures(page) == []


@pytest.mark.parametrize(
    ("page", "config", "engine", "is_shown"),
    [
        (f"`{MACRO}`", {}, "mkdocs", False),
        (MACRO, {}, "mkdocs", True),
        (f"`{MACRO}`", {"plugins": ["macros"]}, "mkdocs", True),
        (f"---\nrender_macros: false\n---\n`{MACRO}`", {"plugins": ["macros"]}, "mkdocs", False),
        (f"`{MACRO}`", {"plugins": {"macros": {"render_by_default": False}}}, "mkdocs", False),
        (f"!!! note\n\n    {LINK}", {}, "mkdocs", False),
        (f"!!! note\n\n    {LINK}", {}, "zensical", True),
        (f"??? note\n\n    {LINK}", {"markdown_extensions": {"pymdownx": {"details": {}}}}, "zensical", True),
        (f"[^1]: a\n\n    {LINK}", {"markdown_extensions": ["extra"]}, "mkdocs", True),
    ],
)
def test_the_site_decides_whether_macros_run_and_what_indents_mean(page, config, engine, is_shown):
    assert find_measures(page, config, engine) == ["a.b"] * is_shown
