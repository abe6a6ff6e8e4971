"""Facts with every field filled, including fields that are added later."""

# fields and types of any kind of fact

from __future__ import annotations

import types
from collections.abc import Callable, Iterator
from datetime import date, datetime
from functools import cache
from operator import call
from typing import Any, Literal, NewType, Union, get_args, get_origin, get_type_hints

import msgspec

from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet
from tests.scenarios.moments import NOW

Text = Callable[[], str]
"""Returns the next text for a field of type `str` or `Untrusted`."""
_Fill = Callable[[Text], Any]


def fact_types() -> dict[str, type[msgspec.Struct]]:
    """Return the fact type of each FactSet field."""
    hints = get_type_hints(FactSet)
    return {name: get_args(hint)[0] for name, hint in hints.items() if get_origin(hint) is Reading}


def fill(kind: Any, text: Text) -> Any:
    """Return a value of this type, with texts from `text` and one item per tuple."""
    return _compile(kind)(text)


def _compile(kind: Any) -> _Fill:
    if isinstance(kind, NewType) or kind is str:
        return call
    if isinstance(kind, type) and issubclass(kind, msgspec.Struct):
        return _compile_struct(kind)
    origin, arguments = get_origin(kind), get_args(kind)
    if origin in (Union, types.UnionType):
        options = [option for option in arguments if option not in (Missing, type(None))]
        return _compile(options[0]) if options else lambda text: Missing(text())
    if origin is tuple:
        parts = [_compile(one) for one in arguments if one is not Ellipsis]
        return lambda text: tuple(part(text) for part in parts)
    plain = {bool: True, int: 1, float: 0.5, date: NOW.date(), datetime: NOW}
    value = arguments[0] if origin is Literal else plain[kind]
    return lambda _: value


@cache
def _compile_struct(kind: type[msgspec.Struct]) -> _Fill:
    hints = get_type_hints(kind)
    fields = [(name, _compile(hints[name])) for name in kind.__struct_fields__]
    return lambda text: kind(**{name: field(text) for name, field in fields})


def struct_types(kind: Any, seen: set[Any] | None = None) -> Iterator[type[msgspec.Struct]]:
    """Yield every struct type inside this type, once."""
    seen = set() if seen is None else seen
    if isinstance(kind, type) and issubclass(kind, msgspec.Struct) and kind not in seen:
        seen.add(kind)
        yield kind
        for hint in get_type_hints(kind).values():
            yield from struct_types(hint, seen)
    for argument in get_args(kind):
        yield from struct_types(argument, seen)
