"""Read a cluster from the files that a tool saved. Secrets are dropped, and kinds that it lacks are not known.

A dump's date is its objects' latest timestamp, or the time of its oldest file if that's earlier.

A kind without objects isn't known, unless the dump's CRDs show that it isn't installed. Neither are the kinds in a
damaged file. An empty list that names its kind, or is in a file such as `ingresses.yaml`, means that the cluster has
none. Files such as `shop/pods.json` only cover their namespace. A dump counts as incomplete if it lacks `kube-system`,
or only has that namespace.
"""

import math
from collections.abc import Sequence
from datetime import UTC, datetime
from itertools import chain
from pathlib import Path
from typing import Any

import msgspec

from kubefolio.facts.base import Missing, Origin, Partial, Reading, Untrusted
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import NOT_IN_DUMP
from kubefolio.facts.kind_names import list_full_names
from kubefolio.facts.problems import describe_error
from kubefolio.integrations import Kind
from kubefolio.integrations.shared.common import is_custom_group
from kubefolio.sources.kubernetes.dump_contents import Contents, Part
from kubefolio.sources.kubernetes.dump_files import list_files, open_dump
from kubefolio.sources.kubernetes.dump_limits import UNREADABLE, Allowance
from kubefolio.sources.kubernetes.dump_names import BUNDLE_OBJECTS, KindIndex, is_of_one_namespace
from kubefolio.sources.kubernetes.lists import describe_partial
from kubefolio.sources.kubernetes.objects import ListedObjects
from kubefolio.support.errors import KubernetesError
from kubefolio.support.language import Message, mark
from kubefolio.support.problems import ReportProblems, ignore

NO_VERSION = Missing(mark("the dump lacks the output of kubectl version"), "not-dumped")
SOME_NAMESPACES = Missing(mark("the dump has only some namespaces"), "not-dumped")
_IN_EVERY_CLUSTER = frozenset({"default", "kube-system", "kube-public", "kube-node-lease"})


def read_dump(
    path: Path,
    kinds: Sequence[Kind],
    now: datetime,
    report: ReportProblems = ignore,
    max_work: float = math.inf,
    named: Sequence[str] = (),
) -> dict[str, Any]:
    """Return the readings in a file, folder or archive, as of when it was saved. `report` gets each damaged file.

    With the entries of the option `kinds` as `named`, the result also has the field `named_kinds`.

    Raises:
        KubernetesError: nothing can be read, or the dump exceeds a limit.
    """
    of_named = None
    if named:
        from kubefolio.sources.kubernetes.dump_named import NamedContents  # noqa: PLC0415  # few sites need it

        of_named = NamedContents(named)
    contents = Contents(KindIndex(kinds), Allowance(max_work), now, named=of_named)
    with open_dump(path, contents.allowance) as files:
        for file in files:
            contents.add_file(file)
    contents.parse_waiting()
    parts = list(chain.from_iterable(contents.parts.values()))
    if not any(part.objects for part in parts):
        wanted = ",".join(("nodes,all,ingresses,pvc", *list_full_names(named)))
        step = f"Save some: kubectl get {wanted} -A -o yaml"
        empty = KubernetesError(f"{path.name} has no objects that kubefolio reads. {step}", UNREADABLE)
        raise next(iter(contents.errors.values()), empty)
    dump = _Dump(contents, parts)
    costly = {part.path for part in parts if part.is_damaged}
    for name, error in contents.errors.items():
        if name in costly or not dump.is_bundle:  # a bundle has files of all sorts
            report([describe_error("kubernetes", error)])
    modified = min(file.stat().st_mtime for file in list_files(path) if file.exists())
    saved = min(contents.last_seen or now, datetime.fromtimestamp(int(modified), UTC))  # a copy of a file looks new
    readings = {kind.field: dump.read(kind, saved) for kind in kinds}
    contents.allowance.spend_on_selectors(msgspec.structs.replace(FactSet(), **readings))
    version = (contents.version,) if contents.version else NO_VERSION
    fields: dict[str, Any] = {"version": Reading(version, Origin("kubernetes", "/version", saved, from_dump=True))}
    if of_named:
        fields["named_kinds"] = of_named.read(dump, Origin("kubernetes", "", saved), report)
    return fields | readings


class _Dump:
    """Says how much of each kind the files have: tools don't record what they were asked for."""

    def __init__(self, contents: Contents, parts: Sequence[Part]) -> None:
        self._contents = contents
        self.is_bundle = any(BUNDLE_OBJECTS in part.path.parts for part in parts)
        self._saved_namespaces = {namespace for part in parts for namespace, _ in part.objects if namespace}
        self._saved_namespaces.update(part.path.stem for part in parts if is_of_one_namespace(part.path))
        self._known_namespaces = self._saved_namespaces | self._list_names("namespaces")
        self._definitions = self._list_names("custom_resource_definitions")
        of_definitions = contents.parts["custom_resource_definitions"]
        self._has_all_definitions = bool(of_definitions) and not any(part.is_damaged for part in of_definitions)
        self.has_custom_objects = contents.has_custom_objects
        self._has_all_namespaces = self._looks_whole()

    def _list_names(self, field: str) -> set[str]:
        return {name for part in self._contents.parts[field] for _, name in part.objects}

    def _looks_whole(self) -> bool:
        """Return whether it was saved with `--all-namespaces`."""
        lists = self._contents.list_kinds
        if 1 < lists.count("ReplicationController") < len(_IN_EVERY_CLUSTER):
            return False  # `kubectl cluster-info dump` has such a list for each namespace, and always kube-system
        if self.is_bundle and "Namespace" not in lists and "kube-public" not in self._known_namespaces:
            return False  # it only lists the namespaces if it takes all
        return "kube-system" in self._saved_namespaces and len(self._saved_namespaces) > 1

    def read(self, kind: Kind, saved: datetime) -> Reading[Any]:
        """Return the objects of a kind, with what they may lack."""
        origin = Origin("kubernetes", kind.path(kind.versions[0]), saved)
        parts = self._contents.parts[kind.field]
        if not any(part.objects or part.is_damaged for part in parts) and self._is_absent(kind):
            return Reading(Missing(Message("the cluster does not serve {kind}", kind=kind.label), "absent"), origin)
        if not parts and not self._is_left_out_if_empty(kind):
            return Reading(Missing(Message(NOT_IN_DUMP, kind=kind.label), "not-dumped"), origin)
        reason = self.explain_gap(kind.label, parts)
        namespaces = self.find_covered(
            parts,
            may_have_namespaces="namespace" in kind.fact.__struct_fields__,
            is_left_out_if_empty=self._is_left_out_if_empty(kind),
        )
        if namespaces == set():
            return Reading(reason, origin)
        listing = _join(kind, parts)
        partial = describe_partial(listing, ())
        if namespaces:
            partial = Partial(reason, tuple(map(Untrusted, sorted(namespaces))), tuple(listing.skipped))
        origin = msgspec.structs.replace(origin, partial=partial, ignored_fields=tuple(sorted(listing.ignored_fields)))
        return Reading(tuple(kind.keep(listing.facts)), origin)

    def explain_gap(self, kind: str, parts: Sequence[Part]) -> Missing:
        """Return why the files may lack objects of a kind."""
        if any(part.is_damaged for part in parts):
            return Missing(Message("a file of the dump with {kind} is damaged", kind=kind), "not-dumped")
        return SOME_NAMESPACES

    def find_covered(
        self, parts: Sequence[Part], *, may_have_namespaces: bool, is_left_out_if_empty: bool
    ) -> set[str] | None:
        """Return the namespaces in which the dump has every object of a kind; None if it has them in all."""
        lost = {self._find_namespace(part) for part in parts if part.is_damaged}
        if "" in lost:
            return set()
        namespaces = {namespace for part in parts for namespace, _ in part.objects}
        is_namespaced = any(namespaces) if namespaces else may_have_namespaces
        if not is_namespaced and not lost:
            return None
        named = {self._find_namespace(part) for part in parts} - {""}
        has_wider_file = any(part.objects and not self._find_namespace(part) for part in parts)
        if named and not has_wider_file and not is_left_out_if_empty:
            is_whole = self._has_all_namespaces and named >= self._known_namespaces
            return None if is_whole and not lost else named - lost
        saved = self._saved_namespaces | (namespaces - {""})  # a named kind may be alone in its namespace
        return None if self._has_all_namespaces and not lost else saved - lost

    def _find_namespace(self, part: Part) -> str:
        """Return the one namespace that a list is of, as in `shop/pods.json` or `pods/shop.json`; else nothing."""
        if BUNDLE_OBJECTS in part.path.parts:
            return part.path.stem if is_of_one_namespace(part.path) else ""
        words = part.path.parent.parts
        if not self._contents.index.of_path(part.path):
            words = (*words, part.path.stem)
        for word in words:
            is_namespace = word in self._known_namespaces or word in _IN_EVERY_CLUSTER
            if part.is_list and is_namespace and all(namespace == word for namespace, _ in part.objects):
                return word
        return ""

    def _is_left_out_if_empty(self, kind: Kind) -> bool:
        is_defined = any(f"{kind.resource}.{group}" in self._definitions for group in kind.groups)
        return is_defined and self._contents.has_custom_objects and kind not in self._contents.refused

    def lacks_definition(self, name: str) -> bool:
        """Return whether its CustomResourceDefinitions show that there's none with this name."""
        return self._has_all_definitions and name not in self._definitions

    def _is_absent(self, kind: Kind) -> bool:
        """Return whether its CustomResourceDefinitions show that a kind isn't installed."""
        if not self._has_all_definitions:
            return False
        if all(group.endswith(".openshift.io") for group in kind.groups):  # OpenShift has an API server of its own
            return not any(name.endswith(".openshift.io") for name in self._definitions)
        return all(
            is_custom_group(group) and f"{kind.resource}.{group}" not in self._definitions for group in kind.groups
        )


def _join(kind: Kind, parts: Sequence[Part]) -> ListedObjects:
    objects = {key: parsed for part in parts for key, parsed in part.objects.items()}
    joined = ListedObjects(kind)
    for key in sorted(objects):
        joined.add_parsed(objects[key])
    return joined
