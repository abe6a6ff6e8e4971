"""What a step tells the owner, from a note for the log to the leak that stops a build."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from enum import IntEnum
from typing import Literal, NamedTuple

from kubefolio.support.frozen import frozen

SourceFailure = Literal["failed", "unreachable", "unknown-context", "unknown-ref", "chart", "tunnel"]
"""What's wrong with a source. After `chart` and `tunnel`, the rest of it is still read."""
PreviewNews = Literal["serving", "reloaded", "metrics-pending", "metrics-read"]
"""What a preview notes as it goes on. The subject of `serving` is its URL."""
OwnFilesAdvice = Literal["ambiguous-text", "tidy-up"]
"""Advice on the owner's pages and options. `check` lists it, although it stops no build."""
Cause = Literal["", "takeover", "unknown-name", "unchecked-claim"] | OwnFilesAdvice | SourceFailure | PreviewNews


class Severity(IntEnum):
    """How serious a problem is. `collect.policy.Policy.stops_at` says which of them stop a build."""

    NOTE = 0
    """For the log."""
    ADVICE = 1
    """A warning that stops nothing."""
    UPKEEP = 2
    """A warning about what gets worse until the owner acts. It stops nothing, but an unattended build counts it."""
    FAULT = 3
    """The site would have something false or broken, or an unmet claim. It stops a strict build."""
    ERROR = 4
    """Stops every build."""
    LEAK = 5
    """Stops every build that could be published."""


class Place(NamedTuple):
    """A line in one of the owner's files."""

    file: str
    """Relative to the site's folder."""
    line: int = 0
    """Starts at 1; 0 if it isn't known."""

    def __str__(self) -> str:
        return f"{self.file}:{self.line}" if self.line else self.file


@frozen
class Problem:
    """Something that the owner may want to know. Code decides by its fields, and never by its words."""

    severity: Severity
    message: str
    """What's wrong. It may name hosts and files, so it's logged and never published."""
    file: str = ""
    line: int = 0
    """Starts at 1; 0 if it isn't known."""
    heading: str = ""
    """Comes before the message, such as a claim's name or the chart that Helm couldn't pull."""
    remedy: str = ""
    """What to do, if that is dropped when many problems with one cause are summed up."""
    cluster: str = ""
    """Which of a site's several clusters it's about."""
    source: str = ""
    """The source that failed: kubernetes, gitops or prometheus."""
    option: str = ""
    """The option that it's about."""
    cause: Cause = ""
    """Set if a command treats problems with this cause in a way of their own."""
    subject: str = ""
    """What it's about, such as a name, a claim, a kind or a step of Helm. Problems are summed up or matched by it."""
    parts: tuple[str, ...] = ()
    """If it sums up several problems, the message of each. `doctor` lists them."""
    summary: str = ""
    """The last line of a build that it stops."""
    is_counted: bool = True
    """False if it depends on something private or on earlier builds, so that the site's record mustn't count it."""

    @property
    def sentences(self) -> str:
        """Return the message with its heading and its remedy."""
        message = f"{self.heading}: {self.message}" if self.heading else self.message
        return f"{message}. {self.remedy}" if self.remedy else message

    @property
    def text(self) -> str:
        """Return the line for a log, which begins with what the problem is about."""
        place = str(Place(self.file, self.line))
        parts = (self.cluster, self.source, self.option, place, self.sentences)
        return ": ".join(filter(None, parts))

    def at(self, place: Place) -> Problem:
        """Return this problem at a place in the owner's files."""
        return replace(self, file=place.file, line=place.line)


ReportProblems = Callable[[Iterable[Problem]], None]
"""Called with the problems that a step finds. A build's raises a PublishError if one of them stops it."""
OnLog = Callable[[int, Problem], None]
"""Called for each line in an engine's log, with its level in `logging`."""


def ignore(_told: object) -> None:
    """Stand in for the function that gets a step's problems or its progress, where nobody reads them."""
