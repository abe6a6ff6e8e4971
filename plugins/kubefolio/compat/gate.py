"""Released ways to scan a site and to check the alias key."""

from collections.abc import Iterator, Sequence
from pathlib import Path

from kubefolio.core.errors import SettingsError
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.gate import Exempt, Report, search_site
from kubefolio.privacy.key_check import describe_other_key
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.names import Names
from kubefolio.privacy.scripts import find_scripts


def scan_site(
    site: Path,
    known: Sequence[KnownValue] = (),
    exempt: tuple[Exempt, ...] = (),
    expected: Sequence[str] = (),
    decisions: Decisions = Decisions(),  # noqa: B008  # it is frozen
    processes: int | None = None,
) -> Report:
    """Scan a site. `expected` pages must exist, since a generator that skips a plugin doesn't say so."""
    report, _ = search_site(site, known, exempt, expected, decisions, processes)
    return report


def check_scripts(document: bytes, known: frozenset[bytes]) -> Iterator[tuple[int, str, str]]:
    """Yield line, reason and value of everything that could run and isn't known."""
    for script in find_scripts(document, known):
        yield script.line, script.reason, script.name


def refuse_other_key(names: Names) -> None:
    """Raise an error if private names were saved with another alias key, since they couldn't be matched."""
    if names.private_aliases and names.decisions.key not in ("", names.key):
        raise SettingsError(describe_other_key(names))
