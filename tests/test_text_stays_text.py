"""Text from a cluster or a repository does nothing in commands, comments, logs and queries."""

from __future__ import annotations

import promql_parser
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from markdown_it import MarkdownIt

from kubefolio.cli.diff import ChangeRow, format_markdown
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import QueryResult
from kubefolio.measures import load_catalogue
from kubefolio.support.terminal import format_command, plain, plain_lines
from tests.privacy import public
from tests.scenarios.objects import found

PIECES = [*"`\\|*_~[]()<>!#$ a\n\x1b", "```", "&amp;", "@team", "https://x.example", "www.x.example", "<img src=x>"]


@settings(derandomize=True, max_examples=150, deadline=None, database=None)
@given(st.lists(st.sampled_from(PIECES), max_size=8).map("".join))
@example("2 ```[click](https://x.example) <img src=x>`")
def test_a_comment_has_only_text_and_code(text):
    comment = format_markdown([ChangeRow("Upgraded", text, text, "last")])
    tokens = MarkdownIt().enable(["table", "strikethrough"]).parse(comment)
    cells = [token for token in tokens if token.type == "inline"]
    assert len(cells) == 1 + 4 + 4
    assert cells[-1].content == "last"
    assert "\x1b" not in comment
    for cell in cells:
        assert {part.type for part in cell.children} <= {"text", "code_inline"}
        prose = "".join(part.content for part in cell.children if part.type == "text")
        assert not any(sign in prose for sign in ("@", "#", "$", "://", "www."))


def test_a_log_has_no_commands_for_ci():
    assert plain_lines("a\n  ::error::fake") == "a\n  : :error::fake"
    assert plain("a ##[error]b ##vso[task.complete]") == "a ## [error]b ## vso[task.complete]"
    assert plain("::1 and fe80::abcd") == "::1 and fe80::abcd"


@pytest.mark.parametrize("name", ["default; echo $(id)", "--all-namespaces", "a\n", "`id`", "%PATH%", ""])
def test_a_command_is_only_offered_for_valid_names(name):
    assert format_command("kubectl logs -n {} {}", "web", name) == ""
    assert format_command("kubectl logs -n {} {}", "web", "job/a.b-1") == "kubectl logs -n web job/a.b-1"


def test_a_comment_ends_before_the_query_around_it(tmp_path):
    file = tmp_path / "measures.yml"
    file.write_text("availability: [{id: api, query: 'min(up) # all'}]\npower: {query: 'sum(watts) # all'}\n")
    queries = [query.promql for query in load_catalogue(str(file), None).queries if "# all" in query.promql]
    assert len(queries) > 2
    assert all(promql_parser.parse(query) for query in queries)


@pytest.mark.parametrize(
    "query", ["up{job=`zebra`}", r'up{job="a\"zebra"}', 'up{job="#zebra"}', "up # zebra's", r'up{job=~"zebra\\.web"}']
)
def test_a_published_query_is_valid_and_has_no_name(query):
    (shown,) = public(FactSet(queries=found(QueryResult("a", query, (), 0, 0, ())))).queries.known
    assert "zebra" not in shown.promql
    assert promql_parser.parse(shown.promql).name == "up"
