"""The owner's settings for checks in `standard.yml`: checks on or off, thresholds and exemptions."""

from collections.abc import Collection, Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Literal

import msgspec

from kubefolio.support.frozen import frozen
from kubefolio.support.owner_file import OwnerFile, read_owner_file, suggest

Amount = Literal["cpu", "memory", "ephemeral-storage"]


class Thresholds(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """Settings of the checks."""

    resources: tuple[Amount, ...] | None = None
    """What containers must request."""
    min_replicas: int | None = None
    """From how many replicas on a workload needs a disruption budget."""
    directions: tuple[Literal["Ingress", "Egress"], ...] | None = None
    probes: tuple[Literal["readiness", "liveness"], ...] | None = None
    tls: bool | None = None


class Exemption(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Applications that don't need to pass some checks, and why."""

    applications: tuple[str, ...]
    """Names, which may contain `*`, or `NAMESPACE/NAME`."""
    rules: tuple[str, ...]
    """IDs of checks; `*` for all."""
    reason: str

    def covers(self, application: str, rule: str) -> bool:
        named = rule in self.rules or "*" in self.rules
        if "/" in application:  # `media*` is about names, and doesn't cover the namespace `media`
            return named and application in self.applications
        return named and any(fnmatchcase(application, pattern) for pattern in self.applications)


class StandardFile(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    rules: dict[str, bool | Thresholds] = {}
    """Off, on, or on with thresholds."""
    exemptions: tuple[Exemption, ...] = ()


@frozen
class Standard:
    """The checks of a build, as the owner sets them."""

    off: frozenset[str] = frozenset()
    thresholds: tuple[tuple[str, Thresholds], ...] = ()
    exemptions: tuple[Exemption, ...] = ()

    def of(self, rule: str) -> Thresholds:
        return dict(self.thresholds).get(rule, Thresholds())

    def exemption(self, application: str, rule: str) -> Exemption | None:
        return next((exemption for exemption in self.exemptions if exemption.covers(application, rule)), None)


def load_standard(path: str | None, known: dict[str, frozenset[str]]) -> Standard:
    """Return the owner's settings; `known` has the thresholds that each check reads."""
    if path is None:
        return Standard()
    file = read_owner_file(Path(path), StandardFile)
    _check(file, known)
    rules = file.content.rules
    return Standard(
        off=frozenset(name for name, value in rules.items() if value is False),
        thresholds=tuple((name, value) for name, value in rules.items() if isinstance(value, Thresholds)),
        exemptions=file.content.exemptions,
    )


def _check(file: OwnerFile[StandardFile], known: dict[str, frozenset[str]]) -> None:
    for name, value in file.content.rules.items():
        where = f"$.rules.{name}"
        if name not in known:
            raise file.error(where, suggest("rule", name, known))
        set_here = msgspec.to_builtins(value) if isinstance(value, Thresholds) else {}
        for option in sorted(set(set_here) - known[name]):
            readable = ", ".join(sorted(known[name])) or "none"
            raise file.error(f"{where}.{option}", f"the check '{name}' has no option '{option}'. It has: {readable}")
    for index, exemption in enumerate(file.content.exemptions):
        for where, what in _faults(exemption, known):
            raise file.error(f"$.exemptions[{index}].{where}", what)


def _faults(exemption: Exemption, known: Collection[str]) -> Iterator[tuple[str, str]]:
    for rule in exemption.rules:
        if rule != "*" and rule not in known:
            yield "rules", suggest("rule", rule, known)
    if not exemption.rules:
        yield "rules", "an exemption needs rules. Use '*' for all"
    if not exemption.applications:
        yield "applications", "an exemption needs applications"
    if not exemption.reason.strip():
        yield "reason", "an exemption needs a reason, which the page shows"
