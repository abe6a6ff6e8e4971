"""Frozen dataclasses that are quick to define.

`dataclass(frozen=True)` compiles six methods for each class, and every command defines hundreds of classes.
"""

from collections.abc import Callable, Iterator
from dataclasses import MISSING, dataclass, field, fields
from operator import attrgetter
from typing import Any, TypeVar, dataclass_transform

_T = TypeVar("_T")
_NEW = object()
"""The default of a parameter whose field has a `default_factory`."""


@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def frozen(cls: type[_T]) -> type[_T]:
    """Make a class a frozen dataclass, whose `__init__` is compiled when it's first needed.

    A field may have `default`, `default_factory`, `compare` and `metadata`. Anything else raises TypeError.
    """
    record: Any = dataclass(frozen=True, init=False, repr=False, eq=False)(cls)
    if unsupported := next(_list_unsupported(record), None):
        raise TypeError(f"{cls.__qualname__}: @frozen doesn't support {unsupported}; use dataclass(frozen=True)")
    get_compared = attrgetter("__class__", *(part.name for part in fields(record) if part.compare))

    def is_equal(self: object, other: object) -> Any:
        if other.__class__ is not self.__class__:
            return NotImplemented
        return get_compared(self) == get_compared(other)

    record.__init__ = _InitOnFirstUse(record)
    record.__repr__ = _represent
    record.__eq__ = is_equal
    record.__hash__ = lambda self: hash(get_compared(self))
    return cls


def _list_unsupported(record: Any) -> Iterator[str]:
    """Yield each part of a class that `frozen` would replace or ignore."""
    for method in ("__init__", "__repr__", "__eq__", "__hash__"):
        if method in vars(record):
            yield f"a class's own {method}"
    for part in fields(record):
        if not part.init or not part.repr or part.kw_only or part.hash is not None:
            yield f"the options of the field {part.name}"
        if part.name in ("self", "_set", "_NEW"):  # the compiled `__init__` needs these names
            yield f"a field named {part.name}"
    has_default = [part.default is not MISSING or part.default_factory is not MISSING for part in fields(record)]
    if has_default != sorted(has_default):
        yield "a field without a default after one with a default"
    for name, part in record.__dataclass_fields__.items():
        if "InitVar" in str(part.type):  # an annotation may be text
            yield f"the InitVar {name}"


def _represent(record: Any) -> str:
    values = ", ".join(f"{part.name}={getattr(record, part.name)!r}" for part in fields(record))
    return f"{type(record).__qualname__}({values})"


class _InitOnFirstUse:
    """Stands in a class for `__init__`, and replaces itself with that method when it's looked up."""

    def __init__(self, record: Any) -> None:
        self._record = record

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        init = _compile_init(self._record)
        self._record.__init__ = init
        return init.__get__(instance, owner)


def _compile_init(record: Any) -> Callable[..., None]:
    """Return the `__init__` that `dataclass` would write for a class."""
    scope: dict[str, Any] = {"__name__": record.__module__, "_NEW": _NEW, "_set": object.__setattr__}
    parameters = ["self"]
    body = []
    for part in fields(record):
        value = part.name
        if part.default_factory is not MISSING:
            scope[f"_new_{part.name}"] = part.default_factory
            parameters.append(f"{part.name}=_NEW")
            value = f"_new_{part.name}() if {part.name} is _NEW else {part.name}"
        elif part.default is not MISSING:
            scope[f"_default_{part.name}"] = part.default
            parameters.append(f"{part.name}=_default_{part.name}")
        else:
            parameters.append(part.name)
        body.append(f"_set(self, {part.name!r}, {value})")
    if hasattr(record, "__post_init__"):
        body.append("self.__post_init__()")
    exec(f"def __init__({', '.join(parameters)}): {'; '.join(body) or 'pass'}", scope)  # noqa: S102  # our own names
    init: Callable[..., None] = scope["__init__"]
    init.__qualname__ = f"{record.__qualname__}.__init__"
    return init
