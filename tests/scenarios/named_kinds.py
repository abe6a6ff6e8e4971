"""Facts with kinds that the owner names, as a reader of the cluster gives them."""

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Origin, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.named_kinds import Counts, NamedKind, NamedObject
from tests.scenarios.small_example import read_small_example

MACHINES = "virtualmachines.kubevirt.io"
TOTAL = f"kinds.{MACHINES}.total"
READY = f"kinds.{MACHINES}.ready"


def build_kind(*rows: NamedObject, name: str = MACHINES, kind: str = "VirtualMachine", **fields) -> NamedKind:
    """Return a kind whose counts are those of its rows. `origin` and `counts` replace the usual ones."""
    usual = Origin("kubernetes", f"/apis/{name}", read_small_example().pods.origin.observed_at)
    origin = replace(usual, **fields.pop("origin", {}))
    of_rows = Counts(len(rows), sum(bool(row.ready) for row in rows), sum(row.ready == "True" for row in rows))
    counts = fields.pop("counts", of_rows)
    reading = Reading(counts if isinstance(counts, Missing) else (counts,), origin)
    return NamedKind(name, reading, kind, rows=rows, **fields)


def build_machines(*readiness: str, **fields) -> NamedKind:
    """Return a machine for each status of the Ready condition."""
    rows = (NamedObject("immich", f"quillvm-{number}", ready=ready) for number, ready in enumerate(readiness))
    return build_kind(*rows, **fields)


def add_kinds(*kinds: NamedKind) -> FactSet:
    """Return the small example as somebody's real cluster, with these kinds."""
    return replace(read_small_example(), example=False, named_kinds=tuple(sorted(kinds, key=lambda kind: kind.name)))
