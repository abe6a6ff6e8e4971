"""Measures and facts for macros in hand-written Markdown, safe to print."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import date, datetime, timedelta
from typing import Any, NoReturn

import yaml
from jinja2 import StrictUndefined
from markupsafe import Markup

from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet, readings
from kubefolio.measures import Measurement
from kubefolio.rendering.components.encode import printable
from kubefolio.rendering.components.masking import MaskedText, hide_tags, mask
from kubefolio.support.errors import PageError
from kubefolio.support.language import tr
from kubefolio.support.owner_file import suggest

_CHECK_FIRST = "Check it first with {% if … %}"


class _UnknownFieldError(PageError, AttributeError):
    """A fact has no field of this name."""


class Printed:
    """A fact with fields, or a missing one, for templates. Its fields are ordinary values, with their text masked."""

    __slots__ = ("_computed", "_value")

    def __init__(self, value: object, **computed: Callable[[], object]) -> None:
        """Take the fact, and a function for each further field."""
        self._value = value.value if isinstance(value, Reading) else value
        self._computed = computed

    def __getattr__(self, name: str) -> Any:  # noqa: ANN401  # any field
        if name.startswith("_"):
            raise AttributeError(name)
        if name in self._computed:
            return _expose(self._computed[name]())
        if hasattr(self._value, name):
            return _expose(getattr(self._value, name))
        if isinstance(self._value, Missing):
            raise _UnknownFieldError(f"facts: {name!r} isn't known: {self._reason()}. {_CHECK_FIRST}")
        raise _UnknownFieldError(self._describe_unknown(name))

    def _describe_unknown(self, name: str) -> str:
        """Return the closest field, or else a list of them. Of the many kinds, that has those which were read."""
        fields = listed = dir(self)
        if isinstance(self._value, FactSet):
            kinds = dict(readings(self._value))
            fields = [*self._computed, *kinds]
            listed = [*self._computed, *(kind for kind in kinds if not isinstance(kinds[kind].value, Missing))]
        text = suggest("field", name, fields)
        return text if text.endswith("?") or not listed else f"{text}. Choose from: {', '.join(listed)}"

    def __dir__(self) -> list[str]:
        return [*getattr(self._value, "__struct_fields__", ()), *self._computed]

    def __getitem__(self, key: str | int | slice) -> object:
        """Return a field. Jinja also asks here for an unknown attribute, which must never print as nothing."""
        if not isinstance(key, str):
            return list(iter(self))[key]
        try:
            return getattr(self, key)
        except AttributeError as error:
            return StrictUndefined(hint=str(error))

    def __iter__(self) -> Iterator[Any]:
        """Iterate over facts. Missing ones raise an error, since an empty list would look like none."""
        if isinstance(self._value, tuple):
            return map(_expose, self._value)
        raise PageError(f"facts: can't loop over this: {self._reason()}. {_CHECK_FIRST}")

    def __len__(self) -> int:
        """Return the number of facts. Missing ones raise an error, since they aren't 0."""
        if isinstance(self._value, tuple):
            return len(self._value)
        raise PageError(f"facts: can't count this: {self._reason()}. Use measure(…), which shows the reason")

    def _reason(self) -> str:
        return self._value.missing if isinstance(self._value, Missing) else "it isn't a list"

    def __bool__(self) -> bool:
        return not isinstance(self._value, Missing) and bool(self._value)

    def __eq__(self, other: object) -> bool:
        return bool(self._value == (other._value if isinstance(other, Printed) else other))

    def __hash__(self) -> int:
        return hash(self._value)

    def _refuse_number(self, *_others: object) -> NoReturn:
        reason = self._reason() if isinstance(self._value, Missing) else "it isn't a number"
        raise PageError(f"facts: can't sort or calculate with this: {reason}. {_CHECK_FIRST}")

    __lt__ = __le__ = __gt__ = __ge__ = __int__ = __float__ = __round__ = _refuse_number
    __add__ = __radd__ = __sub__ = __rsub__ = __mul__ = __rmul__ = __truediv__ = __rtruediv__ = _refuse_number

    def __str__(self) -> str:
        """Return the encoded text; a list is separated by commas."""
        if isinstance(self._value, tuple):
            return ", ".join(str(Printed(value)) for value in self._value)
        if isinstance(self._value, bool):
            return tr("yes") if self._value else tr("no")
        if dir(self) and not isinstance(self._value, Missing):
            raise TypeError(
                f"facts: print one of the fields of this {type(self._value).__name__}: {', '.join(dir(self))}"
            )
        return str(printable(self._value))

    def __html__(self) -> str:
        return str(self)

    def __repr__(self) -> str:
        return type(self._value).__name__


class UnreadInProse(Printed):
    """A missing fact. It prints as `not measured`, with the reason."""

    def __str__(self) -> str:
        return hide_tags(super().__str__())


class _List(list[Any]):
    """Prints with commas, and can be a key, like the tuple that it's made from."""

    def __str__(self) -> str:
        return ", ".join(map(str, self))

    def __eq__(self, other: object) -> bool:
        return isinstance(other, list | tuple) and tuple(self) == tuple(other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:  # type: ignore[override]
        return hash(tuple(self))


class Flag(int):
    """True or false, printed as `yes` or `no`. Python allows no subclass of bool."""

    def __str__(self) -> str:
        return str(Printed(bool(self)))

    def __repr__(self) -> str:
        return repr(bool(self))


class _Number(float):
    def __str__(self) -> str:
        return f"{self:g}"


class _Time(datetime):
    def __str__(self) -> str:
        return hide_tags(printable(self))


def _expose(value: object) -> object:
    """Return a field's value as templates get it."""
    match value:
        case Reading():
            return _expose(value.value or value.gap() or ())
        case bool():
            return Flag(value)
        case datetime():
            return _Time.combine(value.date(), value.timetz())
        case None | int() | date() | timedelta() | MaskedText():
            return value
        case float():
            return _Number(value)
        case str():
            return mask(value)
        case tuple():
            return _List(map(_expose, value))
    return UnreadInProse(value) if isinstance(value, Missing) else Printed(value)


def as_data(value: object) -> object:
    """Return a value with the facts in it as JSON's types. Text keeps its masks, and a missing fact has its reason."""
    match value:
        case UnreadInProse():
            return {"missing": value.missing}
        case Printed():
            return {name: as_data(value[name]) for name in dir(value)}
        case Flag():
            return bool(value)
        case date():
            return value.isoformat()
        case dict():
            return {key: as_data(item) for key, item in value.items()}
        case list() | tuple():
            return list(map(as_data, value))
    return value


BUILT_IN: dict[type, Callable[[Any], object]] = {
    MaskedText: str.__str__,
    Flag: bool,
    _List: list,
    _Number: float,
    _Time: lambda time: datetime.combine(time.date(), time.timetz()),
}
"""What turns each of our types into the one that it stands for. Text keeps its masks."""


def _represent(dumper: yaml.representer.BaseRepresenter, value: object) -> yaml.Node:
    plain = BUILT_IN.get(type(value), as_data)(value)
    if isinstance(plain, str):  # its masks hide that it needs quotes
        return dumper.represent_scalar("tag:yaml.org,2002:str", plain, style='"')
    return dumper.represent_data(plain)


for _type in (*BUILT_IN, Printed, UnreadInProse):
    yaml.SafeDumper.add_representer(_type, _represent)
    yaml.Dumper.add_representer(_type, _represent)


class MeasureInProse:
    """A measure in a template: prints its value; `.text` is plain text, for headings."""

    def __init__(self, taken: Measurement, html: Markup) -> None:
        """Keep both forms."""
        self.text = mask(taken.text)
        self._html = html

    def __str__(self) -> str:
        return str(self._html)

    def __html__(self) -> Markup:
        return self._html
