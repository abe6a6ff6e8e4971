"""All exceptions of kubefolio.

Only an error that stops a run is an exception. A fact that can't be read is a `kubefolio.facts.base.Missing`.
"""

from __future__ import annotations

from typing import Literal

from kubefolio.support.terminal import plain_lines

ProblemKind = Literal["failed", "unreachable", "unknown-context", "unknown-ref", "chart", "tunnel"]
"""What's wrong with a source, as far as a command acts on it. After `chart` and `tunnel`, the rest is still read."""


class KubefolioError(Exception):
    """Base class. The message is one line: what failed, where, and what to do."""

    def __str__(self) -> str:
        """Return the message, with control characters in quoted text replaced."""
        return plain_lines(super().__str__())


class SettingsError(KubefolioError):
    """An option is unknown, misspelt, or conflicts with another."""


class SourceError(KubefolioError):
    """A source can't be read at all.

    The message is for the terminal or the log: it may name hosts, files and contexts. `reason` is shown on the site.
    """

    def __init__(self, detail: str, reason: str, kind: ProblemKind = "failed") -> None:
        super().__init__(detail)
        self.reason = reason
        self.kind = kind


class SnapshotError(KubefolioError):
    """A snapshot is missing, invalid, or has an unsupported schema."""


class LockedSnapshotError(SnapshotError):
    """A snapshot is encrypted, and its key isn't here."""


class DamagedSnapshotError(SnapshotError):
    """A snapshot is encrypted, and some of its bytes are missing or have changed."""


class LedgerError(KubefolioError):
    """Claims have mistakes; the message has a line for each."""


class PageError(KubefolioError):
    """A page can't be generated, or would overwrite a hand-written one."""


class PublishError(KubefolioError):
    """A build failed, is missing or can't be published; the site that's online stays."""
