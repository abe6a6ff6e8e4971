"""Which of the objects that Argo CD should deploy are missing from the cluster.

Since Argo CD 3.4, a missing object only makes an Application OutOfSync, as a changed one does. So we look for each
OutOfSync object that the application needs to run or to be reached. A Job doesn't count, since it may be deleted when
it has finished. Neither do the kinds of the audit, which a public site may lack.
"""

from collections.abc import Iterator

from kubefolio.facts.delivery import ManagedObject
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import find_gap, pick
from kubefolio.facts.grouping.operated import OPERATED
from kubefolio.facts.merge import ROUTE_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.integrations import KINDS
from kubefolio.integrations.shared.recogniser import Recogniser
from kubefolio.model.ownership import Key, index_deliveries

_FIELDS = {
    *(field for field in WORKLOAD_FIELDS if field != "jobs"),
    *ROUTE_FIELDS,
    *("databases", "volume_claims", "services", "certificates", "sealed_secrets", "external_secrets"),
}
_FIELD_BY_KIND = {(group, kind.name): kind.field for kind in KINDS if kind.field in _FIELDS for group in kind.groups}
_STORES = {kind for kind, operated in OPERATED.items() if operated.store}


def is_missing_object(child: ManagedObject, facts: FactSet) -> bool:
    """Return whether Argo CD lists an object as OutOfSync because the cluster lacks it."""
    return child.status == "OutOfSync" and (child.kind, child.namespace, child.name) in _MISSING.find(facts)


def _list_missing(facts: FactSet) -> Iterator[Key]:
    for delivery in index_deliveries(facts).values():
        for child in delivery.application.objects if delivery.application.is_local else ():
            if child.status == "OutOfSync" and child.doubt != "leftover" and _is_absent(child, facts):
                yield child.kind, child.namespace, child.name


def _is_absent(child: ManagedObject, facts: FactSet) -> bool:
    if field := _FIELD_BY_KIND.get((child.group, child.kind)):
        was_read = not getattr(facts, field).gap(child.namespace)
        return was_read and (field, child.namespace, child.name) not in _list_present(facts)
    # Aliases don't contain each other as names do.
    return (child.group, child.kind) in _STORES and facts.edition == "private" and _lacks_pods(child, facts)


def _lacks_pods(store: ManagedObject, facts: FactSet) -> bool:
    """Return whether nothing runs for a database whose kind isn't read. Operators name its pods after it."""
    readings = (facts.pods, facts.stateful_sets, facts.deployments)
    if find_gap(*readings, namespace=store.namespace):
        return False
    return not any(store.name in each.name for each in seen(*readings) if each.namespace == store.namespace)


@once
def _list_present(facts: FactSet) -> frozenset[tuple[str, str, str]]:
    """Return the field, the namespace and the name of each object."""
    return frozenset((field, each.namespace, each.name) for field in _FIELDS for each in seen(*pick(facts, [field])))


_MISSING = Recogniser("missing-object", _list_missing)
RECOGNISERS = (_MISSING,)
