"""Measures that the owner computes from facts, by JMESPath.

JMESPath returns null for a field that doesn't exist, which would count as 0. Here that's an error when the file is
read, and if a fact is missing, so is the value.
"""

import difflib
import types
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime
from functools import cache
from typing import Any, Literal, NewType, Union, get_args, get_origin, get_type_hints

import msgspec
from jmespath.exceptions import JMESPathError
from jmespath.functions import Functions, signature
from jmespath.parser import Parser
from jmespath.visitor import Options, TreeInterpreter

from kubefolio.facts.base import Missing, NotReadError, Origin, Reading, collect_origins, need
from kubefolio.facts.factset import FactSet, once, readings
from kubefolio.facts.merge import seen
from kubefolio.measures.base import Unit, Value, share
from kubefolio.measures.cluster import distinct
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.language import Message

Evaluate = Callable[[FactSet], Any]
_PRIVATE_NAME = Missing("it asks for a name that isn't public", "withheld")


def parse_expression(text: str) -> Evaluate:
    """Convert a JMESPath expression to a function, or raise ValueError."""
    try:
        root: Any = Parser().parse(text).parsed
        _check_fields(root)
    except JMESPathError as error:
        raise ValueError(f"not valid JMESPath: {' '.join(str(error).split())[:200]}") from error

    named = frozenset(_list_names(root))

    def evaluate(facts: FactSet) -> Any:  # noqa: ANN401  # what JMESPath gives
        if (
            named
            and not named <= (known := _known_names(facts))
            and any(known_name.startswith(("name-", "hidden-")) for known_name in known)
        ):
            raise NotReadError(_PRIVATE_NAME)  # nothing has it here, which isn't 0
        try:
            return _Interpreter().visit(root, facts)
        except (JMESPathError, TypeError, _FieldError) as error:
            raise _undecidable(Message("the expression does not fit the facts: {error}", error=error)) from error

    return evaluate


def _list_names(node: Any) -> Iterator[str]:  # noqa: ANN401  # a part of the parsed expression
    """Yield the names that an expression compares something with."""
    parts = node["children"] if isinstance(node, dict) else ()
    if (
        node
        and node["type"] == "comparator"
        and any(operand.get("value") in ("name", "namespace") for operand in parts)
    ):
        yield from (
            operand["value"] for operand in parts if operand["type"] == "literal" and isinstance(operand["value"], str)
        )
    for part in parts:
        if isinstance(part, dict):
            yield from _list_names(part)


@once
def _known_names(facts: FactSet) -> frozenset[str]:
    every = (fact for _, reading in readings(facts) for fact in seen(reading))
    return frozenset(str(fact.name) for fact in every if hasattr(fact, "name"))


def build_compute(value: Evaluate, whole: Evaluate | None, unit: Unit) -> Callable[[FactSet], Value]:

    def compute(facts: FactSet) -> Value:
        if unit == "text":
            return _as_text(value(facts))
        part = _as_number(value(facts))
        return part if whole is None else share(part, _as_number(whole(facts)))

    return compute


def _undecidable(reason: str) -> NotReadError:
    return NotReadError(Missing(reason, "undecidable"))


def _as_number(result: object) -> float | int:
    if isinstance(result, int | float) and not isinstance(result, bool):
        return result
    what = "nothing" if result is None else f"a {type(result).__name__}"
    raise _undecidable(Message("the expression gives {what} where a number belongs", what=what))


def _as_text(result: object) -> Value:
    """Return one text; for several, the distinct ones with their number."""
    values = result if isinstance(result, list) else [result]
    texts = [str(value) for value in values if isinstance(value, str | int | float) and not isinstance(value, bool)]
    if len(texts) < len(values) or not texts:
        raise _undecidable("the expression gives no text")
    return distinct(texts)


class _FieldError(Exception):
    """The facts have no such field; the text names the closest one."""


class _Functions(Functions):
    """JMESPath's functions, with sums that are the same in any order."""

    @signature({"types": ["array-number"]})
    def _func_sum(self, numbers: list[float]) -> float:
        return exact_sum(numbers)

    @signature({"types": ["array-number"]})
    def _func_avg(self, numbers: list[float]) -> float | None:
        return exact_sum(numbers) / len(numbers) if numbers else None


class _Interpreter(TreeInterpreter):
    """Evaluates an expression on facts, without copying them."""

    def __init__(self) -> None:
        super().__init__(Options(custom_functions=_Functions()))

    def visit_field(self, node: Any, value: Any) -> Any:  # noqa: ANN401
        name = node["value"]
        if isinstance(value, list):
            raise _FieldError(f"'{name}' is a field of the items. Write [] before it, as in nodes[].name")
        if not isinstance(value, msgspec.Struct):
            return super().visit_field(node, value)
        known = _fields(type(value))
        if name not in known:
            close = difflib.get_close_matches(name, known, n=3)
            hint = f"Did you mean {' or '.join(close)}?" if close else f"It has {', '.join(known[:12])}"
            what = "the facts have" if isinstance(value, FactSet) else f"{type(value).__name__} has"
            raise _FieldError(f"{what} no field '{name}'. {hint}")
        attribute = getattr(value, name)
        attribute = attribute.known if isinstance(attribute, Reading) else need(attribute)
        if isinstance(attribute, datetime):
            return attribute.isoformat()
        return list(attribute) if isinstance(attribute, Sequence) and not isinstance(attribute, str) else attribute

    def visit_comparator(self, node: Any, value: Any) -> Any:  # noqa: ANN401
        result = super().visit_comparator(node, value)
        if result is None:
            raise TypeError("< and > compare numbers, and one side is none")
        return result


@cache
def _fields(kind: type[msgspec.Struct]) -> tuple[str, ...]:
    """Return the fields and properties that an expression can use."""
    if kind is FactSet:
        return tuple(sorted(name for name, _ in readings(FactSet())))
    return tuple(
        sorted(
            (*kind.__struct_fields__, *(n for n, attribute in vars(kind).items() if isinstance(attribute, property)))
        )
    )


class _Checker(_Interpreter):
    """Visits every part of an expression, whatever its conditions say."""

    def visit_filter_projection(self, node: Any, value: Any) -> Any:  # noqa: ANN401
        whole, part, condition = node["children"]
        for element in self.visit(whole, value) or ():
            self.visit(condition, element)
        every: Any = {**node, "children": [whole, part]}
        return super().visit_projection(every, value)

    def visit_or_expression(self, node: Any, value: Any) -> Any:  # noqa: ANN401
        first, _ = [self.visit(child, value) for child in node["children"]]
        return first

    visit_and_expression = visit_or_expression

    def visit_index(self, _node: Any, value: Any) -> Any:  # noqa: ANN401
        return value[0] if isinstance(value, list) and value else None

    def visit_slice(self, _node: Any, value: Any) -> Any:  # noqa: ANN401
        return value


def _check_fields(root: Any) -> None:  # noqa: ANN401  # a parsed expression
    """Raise ValueError if an expression uses an unknown field, or none, by evaluating it on sample facts."""
    with collect_origins() as origins, suppress(JMESPathError, TypeError, NotReadError):  # these depend on the values
        try:
            _Checker().visit(root, _specimen())
        except _FieldError as error:
            raise ValueError(str(error)) from error
    if not origins:
        raise ValueError("the expression uses no data. Begin it with some, as in length(nodes)")


@cache
def _specimen() -> FactSet:
    """Return facts with a value in every field."""
    fields = {
        name: Reading((_example(get_args(hint)[0]),), Origin("kubernetes", name))
        for name, hint in get_type_hints(FactSet).items()
        if get_origin(hint) is Reading
    }
    return FactSet(**fields)  # type: ignore[arg-type]  # by the types of the fields


def _example(kind: Any) -> Any:  # noqa: ANN401  # any type of a fact's field
    """Return a value of a type; None only if it can be nothing but None or Missing."""
    origin = get_origin(kind)
    arguments = get_args(kind)
    if origin in (Union, types.UnionType):
        known = [argument for argument in arguments if argument not in (Missing, type(None))]
        return _example(known[0]) if known else None
    if origin is Literal:
        return arguments[0]
    if origin is tuple:
        return tuple(_example(member) for member in arguments if member is not Ellipsis)
    if isinstance(kind, type) and issubclass(kind, msgspec.Struct):
        hints = get_type_hints(kind)
        return kind(**{name: _example(hints[name]) for name in kind.__struct_fields__})
    plain = {bool: True, int: 1, float: 1.0, date: date(2026, 1, 1), datetime: datetime(2026, 1, 1, tzinfo=UTC)}
    return "text" if kind is str or isinstance(kind, NewType) else plain[kind]
