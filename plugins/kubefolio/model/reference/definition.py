"""How a reference list is declared."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import NamedTuple, Protocol

from kubefolio.facts.factset import FactSet
from kubefolio.facts.named_kinds import NamedKind
from kubefolio.facts.reference import Audience, Gap, Line, Row, Value
from kubefolio.model.reference.scope import Scope, Subject


class _Entry(Protocol):
    @property
    def subject(self) -> Subject: ...


class Column[E: _Entry](NamedTuple):
    """A column: its name in blocks and markers, its title in English, and the lines of its cell for an entry."""

    key: str
    title: str
    read: Callable[[E], Iterable[Line]]
    audience: Audience = "public"
    is_essential: bool = False
    """Whether a row is hidden if all that this cell says is hidden."""
    is_status: bool = False
    """Whether it changes without a deployment, so that a README only has it on request."""


@dataclass(frozen=True, kw_only=True)
class Listing[E: _Entry]:
    """A list. Its texts are in English, and its first column names the row."""

    key: str
    title: str
    description: str
    newer_details: str = ""
    """A sentence on what a snapshot from before the lists lacks."""
    fields: tuple[str, ...]
    """The fields of FactSet without which rows or cells may be missing."""
    list_entries: Callable[[Scope], Iterable[E]]
    columns: tuple[Column[E], ...]
    file_audience: Audience = "public"
    list_unread: Callable[[FactSet], Iterable[Gap]] = lambda _facts: ()
    """Yields the kinds that would have rows here, and that kubefolio never reads."""
    folded_title: str = ""
    """What the rows are that are folded away."""
    named_kind: NamedKind | None = None
    """Set if the owner asked for this list, under `kinds`."""

    def build_rows(self, scope: Scope) -> Iterator[Row]:
        """Yield a row for each entry."""
        for entry in self.list_entries(scope):
            subject = entry.subject
            yield Row(
                cells=tuple(tuple(column.read(entry)) for column in self.columns),
                namespace=subject.namespace,
                name=subject.name,
                applications=subject.applications,
                file=subject.file,
                audience=subject.audience,
                environments=scope.environments,
                rank=subject.rank,
            )


def show(*values: Value) -> Line:
    """Return a line with values alone."""
    return Line(values)


def say(form: str, *values: Value) -> Line:
    """Return a line with our words, in which `{0}` is the first value."""
    return Line(values, form)


def remark(form: str, *values: Value, audience: Audience = "public") -> Line:
    """Return a line in small print."""
    return Line(values, form, is_remark=True, audience=audience)
