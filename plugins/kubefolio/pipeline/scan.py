"""The last step: search a built site for private data."""

from collections.abc import Sequence
from pathlib import Path

from kubefolio.pipeline.own_texts import open_own_files, read_own_texts, read_prose
from kubefolio.pipeline.steps import MeasuredSite
from kubefolio.privacy.findings import Leak
from kubefolio.privacy.gate import OWN, Exempt, Report, search_site
from kubefolio.privacy.tracing import trace


def find_leaks(measured: MeasuredSite, built: Path, expected: Sequence[str]) -> tuple[Report, list[Leak]]:
    """Scan a built site, and trace each value to the owner's files, also those that `public.yml` accepts."""
    edition = measured.edition
    email = measured.profile.email
    own = (Exempt("**", "email", email, OWN),) if email else ()
    exempt = (*(measured.site.exceptions or ()), *own)
    written = read_own_texts(measured.config_file, measured.settings, built)
    searched = edition.list_searched(written, read_prose(measured.config_file))
    report, hits = search_site(built, searched, exempt, expected, edition.decisions)
    if not hits:
        return report, []
    own_files = open_own_files(measured.config_file, searched, edition.decisions)
    return report, trace(hits, own_files, frozenset(expected))
