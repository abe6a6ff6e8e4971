"""What claims, targets and results expect: `>= 30`, `under 5 min`, `all`, `in [a, b]`, `contains x`, `~ 1.34`.

Only a value without an operator depends on its place: a claim expects exactly that, and any target expects that or
better (`targets.assume_direction`).

Versions in a cluster look like `v1.34.6+k3s1` or `Talos (v1.13.4)`. Only numbers and pre-releases are compared.
"""

import operator
import re
from collections.abc import Callable
from decimal import Decimal

from kubefolio.facts.base import Missing
from kubefolio.support.frozen import frozen
from kubefolio.support.spelling import read_number, tidy
from kubefolio.support.version_ranges import VersionBound
from kubefolio.support.versions import VersionNumber

_LIST = re.compile(r"in\s*\[(.*)\]", re.DOTALL | re.IGNORECASE)
_CONTAINS = re.compile(r"contains\s+(.+)", re.DOTALL | re.IGNORECASE)
_TERM = re.compile(r"(>=|<=|==|!=|>|<|~)?\s*(.+)", re.DOTALL)
_AND = re.compile(r"(?<!\d),|,(?!\d)")
"""A comma that isn't part of a number."""
_SIGNS = {"≥": ">=", "=>": ">=", "> =": ">=", "≤": "<=", "=<": "<=", "< =": "<=", "≠": "!=", "<>": "!=", "=": "=="}
_OTHER_SIGN = re.compile(rf"(^|, ?)({'|'.join(_SIGNS)})(?!=)")
_IN_WORDS = {
    "<=": r"at most|max(imum|\.)?|up to|within|no more than|no más de|como (mucho|máximo)|máx(imo|\.)?|hasta",
    "<": r"under|below|(less|fewer) than|menos de|(inferior|menor) (a|de|que)",
    ">=": r"at least|no (less|fewer) than|no menos de|min(imum|\.)?|al menos|(como )?mín(imo|\.)?",
    ">": r"over|above|(more|greater) than|más de|(superior|mayor) (a|de|que)",
}
_AFTERWARDS = {"<=": r"or (less|fewer)|o menos|max\.?", ">=": r"or more|o más"}
_NUMBER_FIRST = re.compile(r"[-+]?\.?\d")
_ALL = re.compile(r"(?:[=>]= ?)?(?:all|tod[oa]s)", re.IGNORECASE)
_ORDER: dict[str, Callable[[Decimal, Decimal], bool]] = {
    ">=": operator.ge,
    "<=": operator.le,
    ">": operator.gt,
    "<": operator.lt,
    "==": operator.eq,
    "!=": operator.ne,
}
FORMS = ">= 30, == 3, >= 99.9 %, in [a, b], contains x, or >= 1.34, < 1.36"

Answer = bool | Missing
"""Whether a value matches, or why that's unknown."""


@frozen
class ExpectedTerm:
    operator: str
    operands: tuple[str, ...]


def spell_expectation(text: str) -> str:
    """Return an expectation in its usual spelling: `≥ 99,9 %` as `>= 99.9 %`, and `30+` or `at least 30` as `>= 30`."""
    text = tidy(text.strip().strip("“”„"))
    text = _OTHER_SIGN.sub(lambda sign: sign[1] + _SIGNS[sign[2]], text)
    text = re.sub(r"^(\d[\d.,]* ?[^\W\d]*%?) ?\+( ?%)?$", r">= \1\2", text)
    for sign, words in _IN_WORDS.items():
        text = re.sub(rf"^(?:{words}) (?=\d)", f"{sign} ", text, flags=re.IGNORECASE)
    for sign, words in _AFTERWARDS.items():
        text = re.sub(rf"^(\d.*) (?:{words})$", rf"{sign} \1", text, flags=re.IGNORECASE)
    return re.sub(r"(?<=\d),(?=\d+ ?%)", ".", text)


def is_bare(text: str) -> bool:
    """Return whether an expectation begins with a number that has no operator, as in `3` or `300 ms`."""
    return bool(_NUMBER_FIRST.match(spell_expectation(text)))


def is_all(text: str) -> bool:
    """Return whether an expectation is that a part equals its total."""
    return bool(_ALL.fullmatch(spell_expectation(text)))


def parse_terms(text: str) -> tuple[ExpectedTerm, ...]:
    """Return the comparisons in an expectation, or raise ValueError."""
    text = spell_expectation(text)
    if match := _LIST.fullmatch(text.strip()):
        operands = tuple(_unquote(part) for part in match[1].split(",") if part.strip())
        if not operands:
            raise ValueError("'in []' allows nothing. List what's allowed")
        return (ExpectedTerm("in", operands),)
    if match := _CONTAINS.fullmatch(text.strip()):
        return (ExpectedTerm("contains", (_unquote(match[1]),)),)
    matches = [_TERM.fullmatch(part.strip()) for part in _AND.split(text)]
    if not all(matches):
        raise ValueError(f"'{text}' isn't an expectation. Write it as in {FORMS}")
    return tuple(ExpectedTerm(match[1] or "==", (_unquote(match[2]),)) for match in matches if match)


def _unquote(text: str) -> str:
    return re.sub(r"^(['\"])(.*)\1$", r"\2", text.strip())


def build_test(terms: tuple[ExpectedTerm, ...], unit: str, tolerance: str = "") -> Callable[[float | str], Answer]:
    """Return a function that tests a value, or raise ValueError if the comparisons don't fit the unit."""
    if unit == "text":
        if tolerance:
            raise ValueError("this measure is text, so it can't have a 'tolerance'. Remove it")
        tests = [_text_test(term) for term in terms]
        return lambda value: _settle([test(str(value)) for test in tests], by=False)
    numbers = [_number_test(term, unit, tolerance) for term in terms]
    # as the decimal that it prints as, so that 0.999 isn't a little less than 99.9 %
    return lambda value: all(test(Decimal(repr(float(value)))) for test in numbers)


def _settle(answers: list[Answer], *, by: bool) -> Answer:
    """Return `by` if it's among the answers, else why that's unknown, else the opposite."""
    return by if by in answers else next((answer for answer in answers if isinstance(answer, Missing)), not by)


def _number_test(term: ExpectedTerm, unit: str, tolerance: str) -> Callable[[Decimal], bool]:
    if term.operator in ("~", "contains"):
        raise ValueError(f"'{term.operator}' is for text, and this measure is a number")
    amounts = [parse_amount(operand, unit) for operand in term.operands]
    if term.operator == "in":
        slacks = [_slack(tolerance, amount, unit) for amount in amounts]
        pairs = tuple(zip(amounts, slacks, strict=True))
        return lambda value: any(abs(value - amount) <= slack for amount, slack in pairs)
    amount = amounts[0]
    compare = _ORDER[term.operator]
    slack = _slack(tolerance, amount, unit)
    if term.operator in ("==", "!="):
        return lambda value: (abs(value - amount) <= slack) is (term.operator == "==")
    bound = amount - slack if term.operator in (">=", ">") else amount + slack
    return lambda value: compare(value, bound)


def _slack(tolerance: str, amount: Decimal, unit: str) -> Decimal:
    """Return the allowed difference; for shares, per cent means percentage points."""
    if not tolerance:
        return Decimal(0)
    relative = tolerance.endswith("%") and unit != "ratio"
    slack = abs(amount) * parse_amount(tolerance, "ratio") if relative else parse_amount(tolerance, unit)
    if slack < 0:
        raise ValueError("'tolerance' can't be negative. Write how much the value may differ")
    return slack


def _text_test(term: ExpectedTerm) -> Callable[[str], Answer]:
    if term.operator == "contains":
        wanted = term.operands[0].casefold()
        return lambda value: wanted in value.casefold()
    if term.operator == "in":
        tests = [_text_test(ExpectedTerm("==", (operand,))) for operand in term.operands]
        return lambda value: _settle([test(value) for test in tests], by=True)
    operand = term.operands[0]
    if match := _WRITTEN.fullmatch(operand):
        return _version_test(term.operator, match)
    if term.operator in ("==", "!="):
        return lambda value: (value.strip() == operand) is (term.operator == "==")
    raise ValueError(f"'{operand}' isn't a version or a number, so it has no order. Use == or contains")


_AMOUNT = re.compile(r"([-+]?[\d.,' _]*\d) ?([A-Za-zíóμ%]*)\.?")
_NEXT_UNIT = re.compile(r"(?<=[A-Za-z]) ?(?=\d)")
"""The place between the parts of a time like `1h30m`."""
_TIMES = {
    "ms msec millisecond milliseconds milisegundo milisegundos": Decimal("0.001"),
    "s sec secs second seconds seg segundo segundos": Decimal(1),
    "min m mins minute minutes minuto minutos": Decimal(60),
    "h hr hrs hour hours hora horas": Decimal(3600),
    "d day days día días dia dias": Decimal(86400),
    "w week weeks semana semanas": Decimal(604800),
    "μs us": Decimal("0.000001"),
}
"""The names of each unit of time, with its symbol first → its length in seconds."""
_SECONDS = {name: seconds for names, seconds in _TIMES.items() for name in names.split()}
_FACTORS: dict[str, dict[str, Decimal]] = {
    "ratio": {"": Decimal(1), "%": Decimal("0.01")},
    "cores": {"": Decimal(1), "CPU": Decimal(1), "cores": Decimal(1)},
    "bytes": {
        "": Decimal(1),
        "B": Decimal(1),
        **{f"{prefix}iB": Decimal(1024**power) for power, prefix in enumerate("KMGTP", 1)},
        **{f"{prefix}B": Decimal(1000**power) for power, prefix in enumerate(("k", "M", "G", "T", "P"), 1)},
    },
}
_PLAIN = {"": Decimal(1)}
_MULTIPLES = {
    **dict.fromkeys(("k", "K", "thousand", "thousands", "mil", "miles"), 10**3),
    **dict.fromkeys(("M", "million", "millions", "millón", "millones"), 10**6),
}
"""What may follow a count. A small `m` is Kubernetes' thousandth, so it isn't among them."""
_DECIMAL_MARKS = {"ratio": ".,", "count": ""}
"""A share of 99,999 % has no thousands, but 1.200 pods may."""


def parse_amount(text: str, unit: str) -> Decimal:
    """Convert an amount such as `30`, `99.9 %` or `90 GiB` to a measure's unit, or raise ValueError."""
    first, *others = _NEXT_UNIT.split(tidy(text)) if unit in _SECONDS else [tidy(text)]
    if others and others[-1][-1].isalpha():
        return sum((parse_amount(part, unit) for part in others), parse_amount(first, unit))
    match = _AMOUNT.fullmatch(tidy(text))
    if not match:
        raise ValueError(f"'{text}' isn't a number. Write it as in 30 or 99.9 %")
    if unit in _SECONDS and match[2]:
        return _convert_time(match, unit)
    if unit == "count" and match[2] in _MULTIPLES:
        return read_number(match[1]) * _MULTIPLES[match[2]]
    factors = _FACTORS.get(unit, _PLAIN)
    spellings = {name.lower(): factor for name, factor in factors.items()}
    suffix = re.sub(r"i$", "ib", match[2].lower())  # Kubernetes writes Gi
    if suffix not in spellings:
        known = ", ".join(f"`{name}`" for name in factors if name)
        raise ValueError(f"'{text}' has the wrong unit. {f'Use one of {known}' if known else 'Write only the number'}")
    amount = read_number(match[1], _DECIMAL_MARKS.get(unit, ".")) * spellings[suffix]
    if unit == "ratio" and not match[2] and abs(amount) > 1:
        raise ValueError(f"'{text}' can't be a share. Write {text} %")
    return amount


def _convert_time(amount: re.Match[str], unit: str) -> Decimal:
    seconds = _SECONDS.get(amount[2].lower())
    if seconds is None or amount[2] == "M":  # minutes or months
        known = ", ".join(f"`{names.split()[0]}`" for names in _TIMES)
        raise ValueError(f"'{amount[0]}' has the wrong unit. Use one of {known}")
    return read_number(amount[1]) * seconds / _SECONDS[unit]


_FOUND = re.compile(
    r"(?<![\w.])v?(\d+(?:\.\d+)+)(?:-?(alpha|beta|rc)[.-]?(\d+))?(?![\d.]*\d|[^\s,]*/)", re.IGNORECASE | re.ASCII
)
_WRITTEN = re.compile(r"v?(\d+(?:\.\d+)*)(?:-?(alpha|beta|rc)[.-]?(\d+))?(\.\*)?(?:[+-][\w.+-]*)?", re.IGNORECASE)
MAX_CHARACTERS = 2000


def _version_test(sign: str, written: re.Match[str]) -> Callable[[str], Answer]:
    """Return a test for every version in a text: if nodes differ, all of them must match."""
    comparison = _parse_comparison(sign, written)

    def test(value: str) -> Answer:
        versions = [_build_version(*match.groups()) for match in _FOUND.finditer(value[:MAX_CHARACTERS])]
        if not versions:
            return Missing("the measured value has no version", "undecidable")
        return all(comparison.allows(version) for version in versions)

    return test


def _parse_comparison(sign: str, written: re.Match[str]) -> VersionBound:
    """Return what a claim allows. Unlike in a chart, `1.34` is exactly 1.34.0; its whole line is `1.34.*`."""
    numbers, stage, serial, wildcard = written.groups()
    if wildcard and sign != "~" and (stage or sign not in ("==", "!=")):
        raise ValueError(f"'{sign} {written[0]}' can't be compared with a version. Write it as in >= 1.34")
    bound = _build_version(numbers, stage, serial)
    includes_prereleases = sign == "<" or (wildcard and sign != "~")
    if includes_prereleases and not stage:
        bound = VersionNumber(bound.numbers, "0")  # the first of them
    return VersionBound(sign.replace("==", "="), bound, is_line=bool(wildcard))


def _build_version(numbers: str, stage: str | None, serial: str | None) -> VersionNumber:
    return VersionNumber(tuple(map(int, numbers.split("."))), f"{stage.lower()}.{serial}" if stage else "")
