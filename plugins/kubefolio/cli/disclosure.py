"""What a snapshot in a public repository would reveal."""

from __future__ import annotations

from kubefolio.cli.finding import Finding
from kubefolio.config.settings import Settings
from kubefolio.facts.snapshot import PUBLIC_FILE


def warn_of_disclosure(settings: Settings, file: str = PUBLIC_FILE) -> list[Finding]:
    """Return the warning for a snapshot that gets committed; none if the site shows its weak points anyway."""
    if settings.publishes_gaps:
        return []
    lines = (
        f"In a public repository, {file} would reveal the weak points that your site hides:",
        "which applications fail a check, or have no network policy or no backup.",
        "Keep the site's folder in a private repository, and publish only the built site.",
    )
    return [Finding("warning", "\n".join(lines))]
