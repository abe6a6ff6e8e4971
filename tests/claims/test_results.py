"""Each row of a table of results is a claim."""

from decimal import Decimal

import pytest

from kubefolio.claims.expectation import parse_amount, parse_terms
from kubefolio.claims.results import parse_results
from kubefolio.claims.targets import settle_target
from kubefolio.support.errors import LedgerError

HEAD = "| Métrica | Objetivo | Actual | Estado |\n|:--|:--|:--|:--|\n"


def read(text):
    return [
        (claim.place.line, claim.says, claim.measure, claim.expect) for claim in parse_results(text, "docs/a.md").claims
    ]


def test_a_row_has_a_measure_and_a_target_or_is_the_owners_word():
    rows = (
        "| **RPO** | &lt; 1 hora ✅ | [6 horas](result:backups.recovery_point) | ⚠️ Parcial |\n"
        "| `etcd` \\| API | 99,9 % | [99.95%](result:api.availability.30d) | ✅ |\n"
        "| Failover | < 60s | ~25s | ✅ |\n"
        "| Nodes | | [3](measure:nodes.total) |\n"
    )

    assert read(HEAD + rows) == [
        (3, "RPO", "backups.recovery_point", "< 1 hora"),
        (4, "etcd | API", "api.availability.30d", "99.9 %"),
        (5, "Failover: ~25s", "", ""),
    ]


@pytest.mark.parametrize("prefix", ["", "    ", "> "], ids=["plain", "in a tab", "quoted"])
@pytest.mark.parametrize("bar", ["|", ""], ids=["with outer bars", "without"])
def test_columns_are_found_in_any_order_and_tables_in_any_form(prefix, bar):
    lines = ["What | Value | Benchmark", "--- | --: | :-:", "Nodes | [3](result:nodes.total) | ≥ 3"]
    table = "".join(f"{prefix}{bar}{line}{bar}\n" for line in lines)
    above = '=== "Tab"' if prefix.isspace() else ""

    assert read(f"{above}\n{table}") == [(4, "Nodes", "nodes.total", ">= 3")]


def test_other_tables_and_examples_have_no_results():
    row = "| Nodes | >= 3 | [3](result:nodes.total) | |\n"

    assert not read(f"```\n{HEAD}{row}```\n\n{HEAD}| Type | this | `[3](result:nodes.total)` | |\n")


def test_a_table_can_be_only_the_owners_word():
    assert read("| What | After |\n|-|-|\n| MTTR | [30 s](result:mine) |\n") == [(3, "MTTR: 30 s", "", "")]


@pytest.mark.parametrize(
    ("page", "message"),
    [
        (HEAD + "| Tests | Monthly | [1](result:a.b) | |", "3: Tests: the target 'Monthly' can't be compared"),
        (HEAD + "| Lag | 1-2 s | [1](result:a.b) | |", "3: Lag: the target '1-2 s' can't be compared"),
        (HEAD + "| Tests | - | [1](result:a.b) | |", "3: Tests: it has no target"),
        (HEAD + "| Tests | < 1 | [1](result:) | |", "3: Tests: the link names no measure"),
        (HEAD + "| [Lag](result:a.b) | < 1 | 1 | |", "3: a link to a result belongs in the column of values"),
        (HEAD + "| Lag | < 1 | [1](result:a.b) [2](result:c.d) | |", "3: a link to a result belongs"),
        ("| a | b |\n|-|-|\n| Lag | [1](result:a.b) |", "3: Lag: its table has no targets"),
        ("Text\n\nIt's [1](result:a.b).", "3: a link to a result belongs"),
    ],
)
def test_a_mistake_is_one_line_with_its_place(page, message):
    with pytest.raises(LedgerError) as error:
        read(page)

    (line,) = str(error.value).splitlines()
    assert line.startswith(f"docs/a.md:{message}")


@pytest.mark.parametrize(
    ("text", "unit", "amount"),
    [("1 hora", "minutes", "60"), ("500ms", "seconds", "0.5"), ("90 s", "minutes", "1.5"), ("31 días", "days", "31")],
)
def test_a_target_may_have_any_unit_of_time(text, unit, amount):
    assert parse_amount(text, unit) == Decimal(amount)


def settle(target, unit, heading="Target", language="en", title="Row"):
    page = f"| What | {heading} | Value |\n|-|-|-|\n| {title} | {target} | [1](result:a.b) |\n"
    (claim,) = parse_results(page, "docs/a.md", language).claims
    return settle_target(claim, unit)


@pytest.mark.parametrize(
    ("target", "unit", "page", "sign", "amount"),
    [
        ("< 5m", "minutes", {}, "<", "5"),
        ("< 1 hr", "minutes", {}, "<", "60"),
        ("< 1h30m", "minutes", {}, "<", "90"),
        ("< 2 weeks", "days", {}, "<", "14"),
        ("< 500 µs", "seconds", {}, "<", "0.0005"),
        ("under 5 min.", "minutes", {}, "<", "5"),
        ("al menos 99 %", "ratio", {"language": "es"}, ">=", "0.99"),
        ("no more than 5 min", "minutes", {}, "<=", "5"),
        ("no less than 5", "count", {}, ">=", "5"),
        ("inferior a 200 ms", "seconds", {"language": "es"}, "<", "0.2"),
        ("mayor que 5", "count", {"language": "es"}, ">", "5"),
        ("> 10k", "count", {}, ">", "10000"),
        ("> 1.5M", "count", {}, ">", "1500000"),
        ("> 1.125k", "count", {}, ">", "1125"),
        ("> 50", "count", {"title": "[Miles](miles.md)"}, ">", "50"),
        ("10k+", "count", {}, ">=", "10000"),
        ("12,000+", "count", {}, ">=", "12000"),
        ("> 10,000", "count", {}, ">", "10000"),
        ("> 1,000,000", "count", {}, ">", "1000000"),
        ("> 10.000", "count", {"language": "es"}, ">", "10000"),
        ("99.9%+", "ratio", {}, ">=", "0.999"),
        ("> 99.999 %", "ratio", {"language": "es"}, ">", "0.99999"),
        ("< 1.500 ms", "seconds", {"language": "es"}, "<", "1.5"),
        ("< 1,500 s", "seconds", {"language": "es"}, "<", "1.5"),
        ("< 1.500 s", "seconds", {}, "<", "1.5"),
        ("< 1,500 ms", "seconds", {}, "<", "1.5"),
        ("< 200", "seconds", {"heading": "Target (ms)"}, "<", "0.2"),
        ("< 200", "seconds", {"heading": "Objetivo en ms"}, "<", "0.2"),
        ("< 200", "seconds", {"title": "Latency [ms]"}, "<", "0.2"),
        ("< 2 s", "seconds", {"heading": "Target (ms)"}, "<", "2"),
        ("> 200", "count", {"heading": "Target (ms)"}, ">", "200"),
        (">= 99.9", "ratio", {"heading": "SLO %"}, ">=", "0.999"),
        ("> 99.9", "ratio", {}, ">", "0.999"),
        ("< 5", "ratio", {}, "<", "0.05"),
        ("< 1", "ratio", {"heading": "Target (%)"}, "<", "0.01"),
        ("1 s or less", "seconds", {}, "<=", "1"),
        ("> 50", "count", {"title": "Requests (thousands)"}, ">", "50000"),
        ("= 0", "minutes", {}, "==", "0"),
    ],
)
def test_a_target_is_read_as_its_page_means_it(target, unit, page, sign, amount):
    claim = settle(target, unit, **page)

    (term,) = parse_terms(claim.expect)
    assert (term.operator, parse_amount(term.operands[0], unit), claim.remark) == (sign, Decimal(amount), "")


@pytest.mark.parametrize(
    ("target", "unit", "language", "reading"),
    [
        ("< 200", "seconds", "en", "< 200 s"),
        ("< 1", "ratio", "en", "< 100 %"),
        ("> 1.500", "count", "fr", "> 1500"),
        ("> 50,000", "count", "es", "> 50000"),
        ("> 50.000", "count", "en", "> 50000"),
    ],
)
def test_the_owner_learns_how_an_ambiguous_target_was_read(target, unit, language, reading):
    claim = settle(target, unit, language=language)

    assert claim.expect == reading
    assert f"'{target}' is read as '{reading}'" in claim.remark


def test_a_version_has_no_thousands():
    assert settle(">= 1.340", "text", language="es").expect == ">= 1.340"
