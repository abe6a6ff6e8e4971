"""Decode only those paths of API objects that a row names.

msgspec gets a type with exactly these paths and skips the rest, so nothing else ever gets into memory.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from functools import reduce
from itertools import compress, count, pairwise
from operator import attrgetter, ne, or_
from typing import Any, get_args, get_origin, get_type_hints

import msgspec

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.support.frozen import frozen

Text = Untrusted
EACH = "[]"
"""The part of a path that leads to each item of a list, as in `spec.rules[].host`."""


class Wire(msgspec.Struct, rename="camel", gc=False):
    """Part of an API object that a function needs whole."""


@frozen
class Conversion:
    """A field that a function makes from the values at some paths; its annotations are their types."""

    make: Callable[..., Any]
    paths: tuple[str, ...]
    types: Sequence[Any] = ()


def convert(make: Callable[..., Any], *paths: str, types: Sequence[Any] = ()) -> Conversion:
    """Read a field through a function; give the types in the API if it has no annotations."""
    return Conversion(make, paths, types)


def constant(value: object) -> Conversion:
    return Conversion(lambda: value, ())


def pairs(labels: dict[str, str] | None) -> tuple[tuple[Text, Text], ...]:
    return tuple(sorted((Text(key), Text(value)) for key, value in (labels or {}).items()))


READERS: dict[Any, tuple[Any, Callable[[Any], Any]]] = {
    Untrusted: (str, lambda value: value or ""),
    bool: (bool, bool),
    int: (int, lambda value: value or 0),
    tuple[Untrusted, ...]: (list[str], lambda value: tuple(value or ())),
    tuple[tuple[Untrusted, Untrusted], ...]: (dict[str, str], pairs),
    datetime | None: (datetime, lambda value: value),
    bool | None: (bool, lambda value: value),
    int | None: (int, lambda value: value),
}
"""For the type of a fact's field: its type in the API, and the function that converts it."""


class _Field:
    """Makes one field of a fact from the values at some paths."""

    def __init__(self, make: Callable[..., Any], paths: tuple[tuple[str, ...], ...]) -> None:
        self._make = make
        self._finders = [_finder(path) for path in paths]
        heads = [path[: path.index(EACH)] if EACH in path else path for path in paths]
        self.inputs = tuple(".".join(map(_attribute, head)) for head in heads)
        """The attributes of a wire that it depends on."""
        self._find_inputs: Callable[[Any], Any] = attrgetter(*self.inputs) if paths else _same
        self._has_lists = heads != list(paths)

    def read(self, wire: Any) -> Any:  # noqa: ANN401  # types made at run time
        if self._has_lists or not self._finders:
            return self._make(*[find(wire) for find in self._finders])
        inputs = self._find_inputs(wire)
        return self._make(inputs) if len(self._finders) == 1 else self._make(*inputs)

    def read_all(self, wires: Sequence[Any], changes: Mapping[str, list[int]]) -> list[Any]:
        """Return the field of each object. Neighbours with equal inputs, like replicas, share one value."""
        borders = {0, len(wires)}.union(*(changes[name] for name in self.inputs))
        read = self._read_once() if len(self.inputs) > 1 else self.read
        if len(borders) > len(wires):
            return list(map(read, wires))
        values: list[Any] = []
        for start, end in pairwise(sorted(borders)):
            values += [read(wires[start])] * (end - start)
        return values

    def _read_once(self) -> Callable[[Any], Any]:
        """Return a `read` that also shares a value among objects that aren't neighbours."""
        values = dict[bytes, Any]()

        def read(wire: object) -> object:
            key = msgspec.json.encode(self._find_inputs(wire))
            if key not in values:
                values[key] = self.read(wire)
            return values[key]

        return read


class Shape:
    """The type that msgspec decodes for a fact, and how to convert it."""

    def __init__(self, fact: type[msgspec.Struct], sources: Mapping[str, str | Conversion]) -> None:
        hints = get_type_hints(fact)
        leaves = dict[tuple[str, ...], Any]()
        self._fact = fact
        self._fields = dict[str, _Field]()
        for field in msgspec.structs.fields(fact):
            if field.name not in sources:
                raise TypeError(f"{fact.__name__}.{field.name}: name the path that it is read from")
            make, path_types = _resolve(sources[field.name], hints[field.name])
            for path, kind in path_types.items():
                if leaves.setdefault(path, kind) != kind:
                    raise TypeError(f"{fact.__name__}.{field.name}: {'.'.join(path)} is read as two types")
            self._fields[field.name] = _Field(make, tuple(path_types))
        self.wire = _build(fact.__name__, leaves)

    def parse(self, wire: Any) -> Any:  # noqa: ANN401  # types made at run time
        """Return the fact of an object."""
        try:
            return self._fact(**{name: field.read(wire) for name, field in self._fields.items()})
        except AttributeError:  # a path leads through a null
            _fill(wire)
            return self._fact(**{name: field.read(wire) for name, field in self._fields.items()})

    def parse_all(self, wires: Sequence[Any]) -> list[Any]:
        """Return the same facts as `parse`, in a fraction of the time."""
        inputs = {name for field in self._fields.values() for name in field.inputs}
        try:
            changes = {name: _find_changes(wires, name) for name in inputs}
            columns = [field.read_all(wires, changes) for field in self._fields.values()]
        except AttributeError:
            return [self.parse(wire) for wire in wires]
        if self._fact.__match_args__ == tuple(self._fields):  # none needs its keyword
            return list(map(self._fact, *columns, strict=True))
        return [self._fact(**dict(zip(self._fields, row, strict=True))) for row in zip(*columns, strict=True)]


def _find_changes(wires: Sequence[Any], attribute: str) -> list[int]:
    """Return the positions of the objects in which an attribute differs from the object before."""
    values = list(map(attrgetter(attribute), wires))
    return list(compress(count(1), map(ne, values, values[1:], strict=False)))


def reader(path: str, kind: Any) -> tuple[Any, Callable[[Any], list[Any]]]:  # noqa: ANN401
    """Return the type to decode for a path through lists, and a function that returns the values."""
    steps = _steps(path)
    return _build("Answer", {steps: kind | None}), _finder(steps)


def _resolve(source: str | Conversion, hint: Any) -> tuple[Callable[..., Any], dict[tuple[str, ...], Any]]:  # noqa: ANN401
    """Return the function that makes a field, and the type at each path that it reads."""
    if isinstance(source, Conversion):
        types = source.types or [kind for name, kind in get_type_hints(source.make).items() if name != "return"]
        typed_paths = zip(map(_steps, source.paths), types, strict=False)
        return source.make, {path: (get_args(kind)[0] if EACH in path else kind) | None for path, kind in typed_paths}
    if EACH in source:
        return (lambda texts: tuple(sorted({*texts} - {""}))), {_steps(source): str | None}
    if Missing in get_args(hint):  # only older snapshots lack it
        hint = reduce(or_, (part for part in get_args(hint) if part is not Missing))
    if hint not in READERS and get_origin(hint) is tuple:  # structs whose fields are called as in the API
        item = get_args(hint)[0]
        shape = Shape(item, {name: _camel(name) for name in item.__struct_fields__})
        READERS[hint] = (list[shape.wire], lambda value: tuple(map(shape.parse, value or ())))  # type: ignore[name-defined]
    kind, make = READERS[hint]
    return make, {_steps(source): kind | None}


def _steps(path: str) -> tuple[str, ...]:
    """Split a path such as `metadata.annotations[prometheus.io/scrape]` into its keys."""
    return tuple(key or name for key, name in re.findall(r"\[([^\]]+)\]|(\[\]|[^.\[]+)", path))


def _camel(name: str) -> str:
    return re.sub(r"_(\w)", lambda match: match[1].upper(), name)


def _attribute(key: str) -> str:
    return re.sub(r"\W", "_", key)


def _build(name: str, leaves: Mapping[tuple[str, ...], Any]) -> Any:  # noqa: ANN401  # a type made at run time
    """Build a struct with a field for the first key of each path, or a list for `[]`."""
    below: dict[str, dict[tuple[str, ...], Any]] = defaultdict(dict)
    for (first, *rest), kind in leaves.items():
        below[first][tuple(rest)] = kind
    if EACH in below:
        items = below[EACH]
        return list[items.get(()) or _build(name, items)]  # type: ignore[misc]
    fields: list[Any] = []
    for key, parts in below.items():
        kind = parts.get(()) or _build(f"{name}_{_attribute(key)}", parts)
        default = {"default_factory": kind} if isinstance(kind, type) and () not in parts else {"default": None}
        fields.append((_attribute(key), kind | None, msgspec.field(name=key, **default)))
    return msgspec.defstruct(name, fields, gc=False)


def _finder(path: tuple[str, ...]) -> Callable[[Any], Any]:
    """Return a getter for the value at a path, or for all values if it leads through lists."""
    if not path:
        return _same
    if EACH not in path:
        return attrgetter(".".join(map(_attribute, path)))
    at = path.index(EACH)
    outer = _finder(path[:at])
    inner = _finder(path[at + 1 :])
    is_nested = EACH in path[at + 1 :]

    def find(wire: Any) -> list[Any]:  # noqa: ANN401
        values = [inner(item) for item in outer(wire) or ()]
        return (
            [value for part in values for value in part]
            if is_nested
            else [value for value in values if value is not None]
        )

    return find


def _same(value: object) -> object:
    return value


def _fill(part: msgspec.Struct) -> None:
    """Replace nulls by empty structs, so that paths lead through them."""
    for field in msgspec.structs.fields(part):
        value = getattr(part, field.name)
        if value is None and field.default_factory is not msgspec.NODEFAULT:
            value = field.default_factory()
            setattr(part, field.name, value)
        for inner in value if isinstance(value, list) else [value]:
            if isinstance(inner, msgspec.Struct):
                _fill(inner)
