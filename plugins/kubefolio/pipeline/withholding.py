"""Take the files with private data out of a preview that other computers can open."""

import os
from collections.abc import Collection, Iterable
from pathlib import Path

from kubefolio.privacy.findings import Leak
from kubefolio.privacy.tracing import is_accepted

_NOTICE = b"""<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>Not shown</title>
<body><main>
<h1>Not shown</h1>
<p>This page may have private data, and other computers can open this preview. Its terminal has the details.</p>
</main></body>
</html>
"""


def withhold_leaks(site: Path, leaks: Iterable[Leak], accepted: Collection[str]) -> None:
    """Remove each file with a leak that isn't accepted. A page gets a notice, which reloads once it's corrected."""
    refused = [leak for leak in leaks if not is_accepted(leak, accepted)]
    findings = [finding for leak in refused for finding in (leak.finding, *leak.in_files)]
    private_paths = {finding.file for finding in findings if "in name" in finding.form}
    for path in {finding.file for finding in findings}:
        file = site / path
        was_page = file.is_file() and file.suffix == ".html"
        file.unlink(missing_ok=True)
        if was_page and path not in private_paths:
            file.write_bytes(_NOTICE)
            os.utime(file, (0, 0))  # `--dirty` only builds a page that's older than its Markdown
