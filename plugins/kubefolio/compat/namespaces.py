"""`model.namespaces` of 1.1.0, on today's rules of grouping."""

import re
from collections.abc import Container, Sequence
from dataclasses import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.rules import group_unmarked
from kubefolio.facts.workloads import Workload
from kubefolio.model.grouping.members import Members
from kubefolio.model.ownership import Key, key_of

SHARED = frozenset({"default"})
ALIASED = re.compile("^(name|hidden)-")


def name_of(workload: Workload) -> str:
    """Return the label `app` of a workload, else its name."""
    return next((value for label, value in workload.labels if label == "app"), workload.name)


def is_shared(facts: FactSet, namespace: str, workloads: Sequence[Workload], served: Container[Key]) -> bool:
    """Return whether a namespace holds several applications. `served` are workloads with a Service of their own."""
    by_key = {key_of(workload): workload for workload in workloads}
    known = Members(facts, by_key, {})
    members = [replace(known.describe(key), has_service=key in served) for key in by_key]
    return namespace in SHARED or len(group_unmarked(members, namespace)) > 1
