"""The limits of a dump, which hold for all its files together.

Each counts one cause of work, and leaves room for the benchmark's cluster of 10,000 applications as JSON.
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence

import msgspec

from kubefolio.core.errors import SourceError
from kubefolio.facts.base import Origin, Reading, SkippedObject
from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.privacy.columns import list_columns

UNREADABLE = "the output of kubectl can't be read"
MAX_FILE_BYTES = 500_000_000
MAX_YAML_BYTES = 100_000_000
MAX_JSON_VALUES = 15_000_000
MAX_YAML_VALUES = 3_000_000
MAX_FILES = 50_000
MAX_OBJECTS = 200_000
_OF_FILES = {
    "bytes": MAX_FILE_BYTES,
    "bytes of YAML": MAX_YAML_BYTES,
    "values in JSON": MAX_JSON_VALUES,
    "values in YAML": MAX_YAML_VALUES,
    "files": MAX_FILES,
    "objects": MAX_OBJECTS,
}
MAX_FACT_BYTES = 100_000_000
MAX_BESIDES_PODS = 80_000
MAX_WORKLOADS = 25_000
MAX_WORKLOAD_VALUES = 3_000_000
MAX_PAIRS = 2_000_000
MAX_TEXTS = 250_000
MAX_WORDS = 1_000_000
MAX_ADDRESSES = 25_000
_OF_FACTS = {
    "bytes of facts": MAX_FACT_BYTES,
    "objects besides pods": MAX_BESIDES_PODS,
    "workloads and applications": MAX_WORKLOADS,
    "values and lines in workloads": MAX_WORKLOAD_VALUES,
    "pairs of a workload and a network policy of its namespace": MAX_PAIRS,
    "different texts": MAX_TEXTS,
    "words in different texts": MAX_WORDS,
    "different images, hosts and URLs": MAX_ADDRESSES,
}
"""These count only the kinds that we read."""
_LIMITS = _OF_FILES | _OF_FACTS
_ADDRESS_MARKS = (Mark.IMAGE, Mark.HOST, Mark.URL)
_WORD = re.compile(r"[^\W_]+")


class DumpTooLargeError(SourceError):
    """A dump exceeds a limit, so none of it is used."""


class Allowance:
    """What the files of a dump have used so far."""

    def __init__(self) -> None:
        """Begin with nothing used."""
        self._used = Counter[str]()
        self._texts = set[str]()
        self._addresses = set[str]()

    def spend(self, amount: int, unit: str) -> None:
        """Count an amount, or raise DumpTooLargeError."""
        self._used[unit] += amount
        if self._used[unit] > _LIMITS[unit]:
            less = "it as JSON without logs, events and ReplicaSets" if unit in _OF_FILES else "fewer namespaces"
            step = f"Save {less}, or read the cluster itself"
            raise DumpTooLargeError(f"kubernetes: the dump has more than {_LIMITS[unit]:,} {unit}. {step}", UNREADABLE)

    def spend_on_object(self, field: str, text: bytes) -> None:
        """Count an object before it's parsed, by its field of the FactSet and its JSON."""
        if field != "pods":
            self.spend(1, "objects besides pods")
        if field in WORKLOAD_FIELDS or field in APPLICATION_FIELDS:
            self.spend(1, "workloads and applications")
        if field in WORKLOAD_FIELDS:  # each is searched for the names of Services
            self.spend(text.count(b",") + text.count(b"\\n"), "values and lines in workloads")

    def spend_on_facts(self, parsed: Mapping[str, Sequence[object]]) -> None:
        """Count facts, by their field of the FactSet. Redaction works once on each different text."""
        self.spend(len(msgspec.msgpack.encode(parsed, enc_hook=str)), "bytes of facts")
        readings = {field: _build_reading(objects) for field, objects in parsed.items()}
        for column in list_columns(msgspec.structs.replace(FactSet(), **readings)):
            texts = _add_new(self._texts, column.texts)
            self.spend(len(texts), "different texts")
            self.spend(_WORD.subn("", " ".join(texts))[1], "words in different texts")
            if column.mark in _ADDRESS_MARKS:
                addresses = [text for text in column.texts if not text.startswith("sha256:")]
                self.spend(len(_add_new(self._addresses, addresses)), "different images, hosts and URLs")

    def spend_on_policies(self, facts: FactSet) -> None:
        """Count how often a network policy will be compared with a workload."""
        policies = Counter[str](policy.namespace for policy in seen(facts.network_policies))
        for policy in seen(facts.cilium_policies, facts.cilium_clusterwide_policies):
            policies[policy.namespace] += len(policy.rules)
        workloads = seen(*pick(facts, WORKLOAD_FIELDS))
        pairs = sum(policies[workload.namespace] + policies[""] for workload in workloads)
        self.spend(pairs, "pairs of a workload and a network policy of its namespace")


def _build_reading(parsed: Sequence[object]) -> Reading[object]:
    return Reading(tuple(fact for fact in parsed if not isinstance(fact, SkippedObject)), Origin("kubernetes", ""))


def _add_new(counted: set[str], texts: Sequence[str]) -> set[str]:
    """Add texts to those that are counted, and return the new ones."""
    new = set(texts) - counted
    counted |= new
    return new
