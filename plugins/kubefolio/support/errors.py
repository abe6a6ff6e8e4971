"""All exceptions of kubefolio.

Only an error that stops a run is an exception. A fact that can't be read is a `kubefolio.facts.base.Missing`.
"""

from __future__ import annotations

from kubefolio.support.problems import Problem, Severity, SourceFailure
from kubefolio.support.terminal import plain_lines


class KubefolioError(Exception):
    """Base class. Each of its problems says what failed, where, and what to do."""

    def __init__(self, *reasons: Problem | str) -> None:
        """Take the problems that stop the run. A text is one that isn't about a line of the owner's files."""
        self.problems = tuple(Problem(Severity.ERROR, each) if isinstance(each, str) else each for each in reasons)
        super().__init__("\n".join(problem.text for problem in self.problems))

    def __str__(self) -> str:
        """Return the message, with control characters in quoted text replaced."""
        return plain_lines(super().__str__())


class SettingsError(KubefolioError):
    """An option is unknown, misspelt, or conflicts with another."""


class SourceError(KubefolioError):
    """A source can't be read at all.

    The message is for the terminal or the log: it may name hosts, files and contexts. `reason` is shown on the site.
    """

    source = ""
    """The source's name, which its text begins with. It's empty in the error of a command that lacks its data."""

    def __init__(self, detail: Problem | str, reason: str, kind: SourceFailure = "failed") -> None:
        self.problem = Problem(Severity.ERROR, detail, source=self.source) if isinstance(detail, str) else detail
        super().__init__(self.problem)
        self.reason = reason
        self.kind = kind


class KubernetesError(SourceError):
    """The kubeconfig or a dump can't be used."""

    source = "kubernetes"


class GitopsError(SourceError):
    """The GitOps repository can't be fetched or read."""

    source = "gitops"


class SnapshotError(KubefolioError):
    """A snapshot is missing, invalid, or has an unsupported schema."""


class LockedSnapshotError(SnapshotError):
    """A snapshot is encrypted, and its key isn't here."""


class UnsupportedSnapshotError(SnapshotError):
    """A snapshot is whole, but needs a newer kubefolio or more memory."""


class DamagedSnapshotError(SnapshotError):
    """A snapshot is encrypted, and some of its bytes are missing or have changed."""


class LedgerError(KubefolioError):
    """Claims have mistakes."""


class PageError(KubefolioError):
    """A page can't be generated, or would overwrite a hand-written one."""


class PublishError(KubefolioError):
    """A build failed, is missing or can't be published; the site that's online stays."""
