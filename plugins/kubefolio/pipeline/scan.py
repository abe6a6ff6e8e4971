"""The last step: search a built site for private data."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path

from kubefolio.pipeline.own_texts import open_own_files, read_own_texts, read_prose
from kubefolio.pipeline.rules import Problem, Severity, judge_scan
from kubefolio.pipeline.steps import MeasuredSite
from kubefolio.privacy.decoding import list_files
from kubefolio.privacy.findings import Leak
from kubefolio.privacy.gate import OWN, Exempt, Report, search_site
from kubefolio.privacy.known import ORDER
from kubefolio.privacy.tracing import is_accepted, report_leaks, trace
from kubefolio.privacy.unapproved import list_coincidences


def find_leaks(measured: MeasuredSite, built: Path, expected: Sequence[str]) -> tuple[Report, list[Leak]]:
    """Scan a built site, and trace each value to the owner's files, also those that `public.yml` accepts."""
    edition = measured.edition
    email = measured.profile.email
    own = (Exempt("**", "email", email, OWN),) if email else ()
    exempt = (*(measured.site.exceptions or ()), *own)
    written = read_own_texts(measured.config_file, measured.settings, built)
    searched = edition.list_searched(written, read_prose(measured.config_file))
    report, hits = search_site(built, searched, exempt, expected, edition.decisions)
    if edition.names:
        values = {hit.value for hit in hits}
        found = [known for known in searched if known.kind in ORDER and known.value in values]
        ours = list_coincidences(found, edition.names, read_prose(measured.config_file))
        hits = [hit for hit in hits if hit.value not in ours or hit.finding.kind not in ORDER]
    if not hits:
        return report, []
    own_files = open_own_files(measured.config_file, searched, edition.decisions)
    return report, trace(hits, own_files, frozenset(expected))


def judge_site(measured: MeasuredSite, built: Path, expected: Sequence[str], served: Path | None) -> Iterator[Problem]:
    """Yield the problems that a scan finds. `served` is the public site that stays online if they stop the build.

    A new node or host can make a word private that has long been on that site. Keeping it would hide nothing.
    """
    accepted = measured.settings.public.text if measured.settings.public else ()
    report, leaks = find_leaks(measured, built, expected)
    from_cluster = [leak for leak in leaks if leak.kinds.issubset(ORDER) and not is_accepted(leak, accepted)]
    tolerated = _select_online(from_cluster, measured, served) if served else []
    for leak in tolerated:
        yield Problem(Severity.FAULT, f"{leak.finding}. It's online already. Remove it, or accept it: kubefolio review")
    yield from judge_scan(report_leaks(report, [leak for leak in leaks if leak not in tolerated], accepted))


def _select_online(leaks: Sequence[Leak], measured: MeasuredSite, served: Path) -> list[Leak]:
    """Return the values that the served site has in the same files, or in the frame of all its pages."""
    if not leaks or not list_files(served):
        return []
    edition = measured.edition
    _, hits = search_site(served, edition.known_values, measured.site.exceptions or (), (), edition.decisions)
    files = defaultdict[str, set[str]](set)
    for hit in hits:
        files[hit.value].add(hit.finding.file)
    return [leak for leak in leaks if leak.files <= files[leak.value] or "404.html" in files[leak.value]]
