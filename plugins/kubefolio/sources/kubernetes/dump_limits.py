"""The limits of a dump, which hold for all its files together.

Fixed ones keep it within memory. Its time is limited by an estimate of the work, so the result is the same on every
machine.

The fixed limits aim at 1 GiB of memory, and leave room for 10,000 applications with ten pods each, as JSON.
"""

import math
import re
from collections import Counter
from collections.abc import Mapping, Sequence

import msgspec

from kubefolio.facts.base import Origin, Reading, SkippedObject
from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.facts.problems import UNREADABLE_DUMP
from kubefolio.privacy.columns import LONGEST_PRIVATE, list_columns
from kubefolio.sources.kubernetes.objects import Mended
from kubefolio.support.errors import KubernetesError

UNREADABLE = UNREADABLE_DUMP
MAX_FILE_BYTES = 500_000_000
MAX_YAML_BYTES = 100_000_000
MAX_JSON_VALUES = 15_000_000
MAX_YAML_VALUES = 5_000_000
MAX_FILES = 50_000
MAX_OBJECTS = 200_000
MAX_FACT_BYTES = 100_000_000
_LIMITS = {
    "bytes": MAX_FILE_BYTES,
    "bytes of YAML": MAX_YAML_BYTES,
    "values in JSON": MAX_JSON_VALUES,
    "values in YAML": MAX_YAML_VALUES,
    "files": MAX_FILES,
    "objects": MAX_OBJECTS,
    "bytes of facts": MAX_FACT_BYTES,
}
_WORK = {
    "bytes": 0.01,
    "values in JSON": 0.5,
    "values in YAML": 3,
    "files": 200,
    "objects": 200,
    "workloads and applications": 1500,
    "values and lines in workloads": 50,
    "selectors and what they may select": 5,
    "different texts": 100,
    "words in names": 6,
    "different images, hosts and URLs": 600,
}
"""Microseconds that one of each adds to reading and redacting on a slow machine, fitted to generated dumps."""
_ADDRESS_MARKS = (Mark.IMAGE, Mark.HOST, Mark.URL)
_WORD = re.compile(r"[^\W_]+")


class DumpTooLargeError(KubernetesError):
    """A dump exceeds a limit, so none of it is used."""


class Allowance:
    """What the files of a dump have used so far."""

    def __init__(self, max_work: float = math.inf) -> None:
        """Begin with nothing used."""
        self._max_work = max_work
        self._work = 0.0
        self._used = Counter[str]()
        self._texts = set[str]()
        self._addresses = set[str]()

    def spend(self, amount: int, unit: str) -> None:
        """Count an amount, or raise DumpTooLargeError."""
        self._used[unit] += amount
        self._work += amount * _WORK.get(unit, 0)
        if unit in _LIMITS and self._used[unit] > _LIMITS[unit]:
            step = "Save it as JSON without logs, events and ReplicaSets, or read the cluster itself"
            problem = f"the dump has more than {_LIMITS[unit]:,} {unit}, a limit that no option raises"
            raise DumpTooLargeError(f"{problem}. {step}", problem)
        if self._work > self._max_work:
            cause = max(_WORK, key=lambda name: self._used[name] * _WORK[name])
            problem = f"the dump takes more than {self._max_work:,} units of work"
            option = "sources.kubernetes.max_work"
            step = f"Raise {option} (for try: --max-work), save fewer namespaces, or read the cluster itself"
            detail = f"{problem}, mostly for its {cause}. {step}"
            raise DumpTooLargeError(detail, f"{problem} ({option})")

    def spend_on_object(self, field: str, text: bytes) -> None:
        """Count an object before it's parsed, by its field of the FactSet and its JSON."""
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
            self.spend(sum(map(_count_runs, texts)), "words in names")
            if column.mark in _ADDRESS_MARKS:
                addresses = [text for text in column.texts if not text.startswith("sha256:")]
                self.spend(len(_add_new(self._addresses, addresses)), "different images, hosts and URLs")

    def spend_on_selectors(self, facts: FactSet) -> None:
        """Count how often a network policy will be compared with a workload, and a Service with a pod without one."""
        policies = Counter[str](policy.namespace for policy in seen(facts.network_policies))
        for policy in seen(facts.cilium_policies, facts.cilium_clusterwide_policies):
            policies[policy.namespace] += len(policy.rules)
        workloads = seen(*pick(facts, WORKLOAD_FIELDS))
        pairs = sum(policies[workload.namespace] + policies[""] for workload in workloads)
        services = Counter[str](service.namespace for service in seen(facts.services))
        pairs += sum(services[pod.namespace] for pod in seen(facts.pods) if pod.labels)
        self.spend(pairs, "selectors and what they may select")


def _count_runs(text: str) -> int:
    """Return about how many runs of its words redaction looks up."""
    _, words = _WORD.subn("", text)
    return words * min(words, LONGEST_PRIVATE)


def _build_reading(parsed: Sequence[object]) -> Reading[object]:
    facts = (item.fact if isinstance(item, Mended) else item for item in parsed)
    return Reading(tuple(fact for fact in facts if not isinstance(fact, SkippedObject)), Origin("kubernetes", ""))


def _add_new(counted: set[str], texts: Sequence[str]) -> set[str]:
    """Add texts to those that are counted, and return the new ones."""
    new = set(texts) - counted
    counted |= new
    return new
