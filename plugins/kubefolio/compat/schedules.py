"""The released reader of a retention in Git. Today, the parser of its kind reads it."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from kubefolio.facts.details import Retention
    from kubefolio.integrations.shared.evidence import Manifest


def read_counts(manifest: Manifest, path: str, last: str, yearly: str) -> Retention:
    """Return the retention in keys such as `keepDaily`."""
    from kubefolio.integrations.shared.schedules import keep_counts  # noqa: PLC0415  # it imports this module

    conversion = keep_counts(path, last, yearly)
    retention: Retention = conversion.make(*map(manifest.get, conversion.paths))
    return retention
