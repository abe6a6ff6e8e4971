"""Collect what the files of a dump hold of the kinds that the owner names.

An object lacks the plural of its kind, and its CRD may come in a later file. So all objects of the named groups get a
row, and are matched at the end.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import PurePosixPath
from typing import Protocol

import msgspec

from kubefolio.facts.base import Missing, Origin, Partial, Reading, Untrusted
from kubefolio.facts.gaps import NOT_IN_DUMP
from kubefolio.facts.kind_names import list_full_names, split_entry
from kubefolio.facts.named_kinds import NamedKind, NamedObject
from kubefolio.facts.values import Body, dotted, mapping, string, text
from kubefolio.integrations.shared.common import is_custom_group
from kubefolio.sources.http import UNREADABLE
from kubefolio.sources.kubernetes.dump_contents import Part
from kubefolio.sources.kubernetes.dump_names import BUNDLE_CUSTOM_OBJECTS, list_kinds_in
from kubefolio.sources.kubernetes.dump_text import Batch, decode_item
from kubefolio.sources.kubernetes.named_objects import parse_row
from kubefolio.sources.named_kinds import KindTally, label, list_warnings, match_kind, spell_types
from kubefolio.support.language import Message
from kubefolio.support.problems import ReportProblems

_Type = tuple[str, str]
"""An API group and a Kind."""
_DEFINITION = ("apiextensions.k8s.io", "CustomResourceDefinition")


class _Dump(Protocol):
    """Says how much of a kind the files have, by the rules for all other kinds."""

    has_custom_objects: bool

    def lacks_definition(self, name: str) -> bool: ...
    def explain_gap(self, kind: str, parts: Sequence[Part]) -> Missing: ...
    def find_covered(
        self, parts: Sequence[Part], *, may_have_namespaces: bool, is_left_out_if_empty: bool
    ) -> set[str] | None: ...


@dataclass
class _File:
    """What one file has of the named groups."""

    rows: defaultdict[_Type, dict[tuple[str, str], object]] = field(default_factory=lambda: defaultdict(dict))
    list_types: set[_Type] = field(default_factory=set)
    """Of the lists that name their kind."""
    has_empty_list: bool = False
    """Whether it has one that doesn't."""
    is_damaged: bool = False
    lost_kinds: set[str] | None = None
    """The Kinds that it may have if it's damaged; None for any."""


class NamedContents:
    """Follows the reader of a dump through its files."""

    def __init__(self, entries: Sequence[str]) -> None:
        """Take the entries of the option `kinds`."""
        self._entries = entries
        self._groups = {split_entry(name)[1] for name in list_full_names(entries)}
        self._files = defaultdict[PurePosixPath, _File](_File)
        self._types: set[_Type] = set()
        self._kinds: dict[str, str] = {}
        """The Kind of each CRD."""
        self._scopes: dict[str, str] = {}
        self._refused: set[str] = set()
        """The kinds that a support bundle couldn't list."""

    def add_batch(self, path: PurePosixPath, batch: Batch) -> None:
        """Note what a list says about itself."""
        if batch.kind:
            listed = (batch.api_version.rpartition("/")[0], batch.kind)
            self._types.add(listed)
            self._files[path].list_types.add(listed)
        elif not batch.items:
            self._files[path].has_empty_list = True

    def add_item(self, path: PurePosixPath, batch: Batch, item: msgspec.Raw, outline: Body) -> None:
        """Add an object if it's a CRD, or of a named group."""
        if path.name == f"{BUNDLE_CUSTOM_OBJECTS}-errors.json":
            self._refused.update(name.partition("/")[0] for name in decode_item(str(path), item))
        group = (string(outline.get("apiVersion")) or batch.api_version).rpartition("/")[0]
        kind = string(outline.get("kind")) or batch.kind
        metadata = mapping(outline.get("metadata"))
        name = text(metadata.get("name"))
        if not (kind and name):
            return
        self._types.add((group, kind))
        if (group, kind) == _DEFINITION:
            body = decode_item(str(path), item)
            self._kinds[name] = string(dotted(body, "spec.names.kind"))
            self._scopes[name] = string(dotted(body, "spec.scope"))
        elif group in self._groups:
            row = NamedObject(text(metadata.get("namespace")), name)
            with suppress(*UNREADABLE):  # with broken metadata, it still counts
                row = parse_row(item)
            self._files[path].rows[group, kind][row.namespace, row.name] = row

    def add_damaged(self, path: PurePosixPath, content: bytearray) -> None:
        """Note which kinds a file may have that can't be parsed."""
        file = self._files[path]
        file.is_damaged = True
        file.lost_kinds = list_kinds_in(content)

    def read(self, dump: _Dump, origin: Origin, report: ReportProblems) -> tuple[NamedKind, ...]:
        """Return the named kinds after the last file, and warn of each that the dump lacks."""
        named = tuple(self._read_kind(name, dump, origin) for name in list_full_names(self._entries))
        custom_types = [(group, kind) for group, kind in self._types if is_custom_group(group)]
        report(list_warnings(self._entries, named, spell_types(custom_types, self._kinds)))
        return named

    def _read_kind(self, name: str, dump: _Dump, origin: Origin) -> NamedKind:
        origin = msgspec.structs.replace(origin, locator=f"/apis/{split_entry(name)[1]}")
        kind = self._kinds.get(name) or self._match_undefined(name)
        parts = list(self._list_parts(name, kind))
        objects = {key: row for part in parts for key, row in part.objects.items() if isinstance(row, NamedObject)}
        is_left_out_if_empty = name in self._kinds and dump.has_custom_objects and name not in self._refused
        if not any(part.objects or part.is_damaged for part in parts) and dump.lacks_definition(name):
            absent = Missing(Message("the cluster does not serve {kind}", kind=label(name)), "absent")
            return NamedKind(name, Reading(absent, origin))
        if not parts and not is_left_out_if_empty:
            return NamedKind(name, Reading(Missing(Message(NOT_IN_DUMP, kind=label(name)), "not-dumped"), origin))

        is_namespaced = any(namespace for namespace, _ in objects) if objects else None
        is_namespaced = {"Namespaced": True, "Cluster": False}.get(self._scopes.get(name, ""), is_namespaced)
        namespaces = dump.find_covered(
            parts, may_have_namespaces=is_namespaced is not False, is_left_out_if_empty=is_left_out_if_empty
        )
        reason = dump.explain_gap(label(name), parts)
        if namespaces == set():
            return NamedKind(name, Reading(reason, origin))
        if namespaces:
            origin = msgspec.structs.replace(origin, partial=Partial(reason, tuple(map(Untrusted, sorted(namespaces)))))
        tally = KindTally()
        tally.add(objects.values())
        return NamedKind(name, tally.read_counts(origin), text(kind), is_namespaced, rows=tally.list_rows())

    def _match_undefined(self, name: str) -> str:
        """Return the Kind of a name without a CRD. One that has a CRD of another name isn't meant."""
        defined = {(split_entry(other)[1], kind) for other, kind in self._kinds.items()}
        return match_kind(name, self._types - defined)

    def _list_parts(self, name: str, kind: str) -> Iterator[Part]:
        resource, group = split_entry(name)
        # Without a Kind, nothing shows that the group is spelt right, so only the full name counts.
        words = {name, resource, kind.lower()} if kind else {name}
        for path, file in self._files.items():
            is_named_so = not words.isdisjoint((path.stem.lower(), path.parent.name.lower()))
            rows = file.rows.get((group, kind), {})
            if file.is_damaged:
                may_have_it = file.lost_kinds is None or match_kind(name, ((group, each) for each in file.lost_kinds))
                if rows or is_named_so or may_have_it or kind in (file.lost_kinds or ()):
                    yield Part(path, is_list=True, is_damaged=True)
            elif (group, kind) in file.list_types or (is_named_so and (rows or file.has_empty_list)):
                yield Part(path, rows, is_list=True)
            elif rows:
                yield Part(path, rows)
