"""List the kinds that the owner names from an API server, as the Table that `kubectl get` prints.

A kind is only requested once it's known to be a custom resource, so never one of an aggregated API.
"""

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from dataclasses import replace as replace_field
from http import HTTPStatus
from typing import Any, NamedTuple, Self

import msgspec
from urllib3 import HTTPHeaderDict

from kubefolio.facts.base import Missing, Origin, Reading, Untrusted
from kubefolio.facts.cluster import CustomResourceDefinition
from kubefolio.facts.kind_names import drop_version, is_full_name, list_full_names, split_entry
from kubefolio.facts.merge import seen
from kubefolio.facts.named_kinds import LEFT_OUT, NamedKind
from kubefolio.integrations import Kind
from kubefolio.integrations.shared.decode import Wire, reader
from kubefolio.sources.http import UNREADABLE, FetchError
from kubefolio.sources.kubernetes.cells import is_secret_column, print_cell
from kubefolio.sources.kubernetes.lists import Lister, describe, describe_restriction, describe_unreadable
from kubefolio.sources.kubernetes.named_objects import parse_row
from kubefolio.sources.kubernetes.objects import ListMetaWire
from kubefolio.sources.named_kinds import KindTally, Spellings, label, list_warnings
from kubefolio.support.language import Message
from kubefolio.support.problems import ReportProblems

_TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"
_VERBS_OF_A_CRD = ["delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"]
"""Discovery has this order for every CRD, and sorts the verbs of built-in and aggregated kinds."""


class _Resource(Wire):
    name: str
    kind: str = ""
    namespaced: bool = True
    singular_name: str = ""
    short_names: list[str] | None = None
    verbs: list[str] | None = None

    @property
    def is_custom(self) -> bool:
        return self.verbs == _VERBS_OF_A_CRD


class _Resources(Wire):
    resources: list[_Resource] | None = None


class _Served(NamedTuple):
    api_version: str
    resource: _Resource


class _Column(Wire):
    name: str
    type: str = ""
    format: str = ""
    priority: int = 0

    @property
    def has_credentials(self) -> bool:
        """Return whether its CRD says so. Under a heading such as `Automount Token`, a boolean is none."""
        return self.type != "boolean" and is_secret_column(self.name, self.format)


class _Row(Wire):
    cells: list[Any]
    object: msgspec.Raw


class _Table(Wire):
    column_definitions: list[_Column]
    rows: list[_Row] | None = None
    metadata: ListMetaWire = msgspec.field(default_factory=ListMetaWire)


@dataclass
class _TableListing:
    """The rows of a Table, from the pages so far."""

    tally: KindTally = field(default_factory=KindTally)
    columns: list[_Column] | None = None

    @property
    def count(self) -> int:
        return self.tally.count

    def add_page(self, body: bytes) -> str:
        table = msgspec.json.decode(body, type=_Table)
        self._set_columns(table.column_definitions)
        is_secret = {position: column.has_credentials for position, column in self.list_shown()}
        self.tally.add(parse_row(row.object, tuple(_print_cells(row, is_secret))) for row in table.rows or ())
        return table.metadata.continue_

    def add_listing(self, other: Self) -> None:
        self._set_columns(other.columns or [])
        self.tally.add_tally(other.tally)

    def _set_columns(self, columns: list[_Column]) -> None:
        if self.columns not in (None, columns):  # its CRD was updated, so earlier cells have other headings
            raise FetchError("its columns changed while it was listed", HTTPStatus.GONE)
        self.columns = columns

    def list_shown(self) -> Iterator[tuple[int, _Column]]:
        """Yield the columns with their positions. The first is the name, and a date is sent as an age."""
        for position, column in enumerate(self.columns or ()):
            if column.format != "name" and column.type != "date" and not column.priority:
                yield position, column


def _print_cells(row: _Row, is_secret: dict[int, bool]) -> Iterator[Untrusted]:
    for position, has_credentials in is_secret.items():
        cell = print_cell(row.cells[position] if position < len(row.cells) else None)
        yield LEFT_OUT if cell and has_credentials else cell


def read_tables(
    lister: Lister,
    entries: Sequence[str],
    definitions: Reading[CustomResourceDefinition],
    namespaces: Sequence[str],
    report: ReportProblems,
) -> tuple[NamedKind, ...]:
    """Return the named kinds, and warn of each that can't be read. `namespaces` are tried for a forbidden one."""
    cluster = _Cluster(lister, definitions, namespaces)
    named = tuple(map(cluster.read, list_full_names(entries)))
    report(list_warnings(entries, named, cluster.list_spellings(entries)))
    return named


def discover_names(
    lister: Lister, definitions: Reading[CustomResourceDefinition], groups: Collection[str]
) -> dict[tuple[str, str], str]:
    """Return the full names of the custom kinds that a cluster serves in some groups, by group and Kind."""
    cluster = _Cluster(lister, definitions, ())
    names = {}
    for group in groups:
        for resource in cluster.discover_custom(group):
            names[group, resource.kind] = f"{resource.name}.{group}"
    return names


class _Cluster:
    """Finds and lists the custom kinds of one cluster."""

    def __init__(
        self, lister: Lister, definitions: Reading[CustomResourceDefinition], namespaces: Sequence[str]
    ) -> None:
        self._lister = lister
        headers = HTTPHeaderDict(lister.connection.headers)
        headers["Accept"] = _TABLE
        self._table_lister = replace_field(lister, connection=replace_field(lister.connection, headers=headers))
        self._namespaces = namespaces
        self._definitions = {definition.name: definition for definition in seen(definitions)}
        self._has_all_definitions = not isinstance(definitions.value, Missing) and not definitions.gap()
        self._groups = {api_version.rpartition("/")[0] for api_version in lister.served}
        self._discovered: dict[str, dict[str, _Served]] = {}

    def read(self, name: str) -> NamedKind:
        resource, group = split_entry(name)
        kind = Kind("named_kinds", f"{group}/ {resource}")  # for its messages
        kind.resource = resource
        origin = Origin("kubernetes", f"/apis/{group}", self._lister.now)
        try:
            served = self._find(name)
            if isinstance(served, Missing):
                return NamedKind(name, Reading(served, origin))
            origin = Origin("kubernetes", kind.path(served.api_version), self._lister.now)
            return self._list(name, served.resource, origin)
        except FetchError as error:
            reason = describe(error, kind)
        except UNREADABLE as error:
            reason = describe_unreadable(error, kind)
        return NamedKind(name, Reading(reason, origin))

    def _find(self, name: str) -> _Served | Missing:
        """Return where a custom kind is served. Its CRD shows that it's one; else discovery, which anyone may read."""
        resource, group = split_entry(name)
        absent = Missing(Message("the cluster does not serve {kind}", kind=label(name)), "absent")
        not_custom = Missing(Message("{kind} isn't a custom resource", kind=label(name)), "absent")
        if group not in self._groups:
            return absent
        if self._has_all_definitions and name not in self._definitions:
            return absent if group in self._list_custom_groups() else not_custom
        served = self._discover(group).get(resource)
        if served is None:
            return absent
        return served if name in self._definitions or served.resource.is_custom else not_custom

    def _list_custom_groups(self) -> set[str]:
        """Return the served groups that may have CRDs."""
        if self._has_all_definitions:
            return self._groups & {split_entry(name)[1] for name in self._definitions}
        return {group for group in self._groups if "." in group}

    def _discover(self, group: str) -> dict[str, _Served]:
        """Return a group's resources, each in the first version that has it. The preferred one may lack some."""
        if group not in self._discovered:
            get = self._lister.connection.get
            wire, find = reader("versions[].groupVersion", str)
            found: dict[str, _Served] = {}
            for api_version in find(msgspec.json.decode(get(f"/apis/{group}"), type=wire)):
                for resource in msgspec.json.decode(get(f"/apis/{api_version}"), type=_Resources).resources or ():
                    found.setdefault(resource.name, _Served(api_version, resource))
            self._discovered[group] = found
        return self._discovered[group]

    def _list(self, name: str, resource: _Resource, origin: Origin) -> NamedKind:
        query = {"includeObject": "Object"}
        try:
            listing, listed = self._table_lister.list_into(_TableListing, origin.locator, (), query)
        except FetchError as error:
            if not (error.status == HTTPStatus.FORBIDDEN and resource.namespaced and self._namespaces):
                raise
            listing, listed = self._table_lister.list_into(_TableListing, origin.locator, self._namespaces, query)
        if listed:
            origin = msgspec.structs.replace(origin, partial=describe_restriction(label(name), listed))
        return NamedKind(
            name,
            listing.tally.read_counts(origin),
            kind=Untrusted(resource.kind),
            is_namespaced=resource.namespaced,
            columns=tuple(print_cell(column.name) for _, column in listing.list_shown()),
            rows=listing.tally.list_rows(),
        )

    def list_spellings(self, entries: Sequence[str]) -> Spellings:
        """Return the custom kinds that misspelt entries may mean. Only discovery has their short names."""
        spellings = {str(name): [str(definition.kind)] for name, definition in self._definitions.items()}
        for group in sorted(self._list_custom_groups()):
            if any(self._may_be_in(entry, group) for entry in entries):
                for resource in self.discover_custom(group):
                    others = [resource.kind, resource.singular_name, *(resource.short_names or ())]
                    spellings[f"{resource.name}.{group}"] = others
        return spellings

    def _may_be_in(self, entry: str, group: str) -> bool:
        typed = split_entry(entry)[1]
        return group in (typed, drop_version(typed)) or not is_full_name(entry)

    def discover_custom(self, group: str) -> list[_Resource]:
        """Return the custom kinds of a group; none if its discovery fails."""
        with suppress(FetchError, *UNREADABLE):
            return [resource for _, resource in self._discover(group).values() if resource.is_custom]
        return []
