"""How steps report progress and warnings to their caller."""

from __future__ import annotations

from collections.abc import Callable

Progress = Callable[[str], None]
"""Called with the name of each resource that has been read."""
Warn = Callable[[str], None]
"""Called with the details of a failure. They may name hosts and files, so they're logged and never published."""


class Remark(str):
    """A text for `Warn` that asks for nothing. Any other one reaches the log, the metrics and `doctor`."""

    __slots__ = ()


class Fault(str):
    """A text for `Warn` about what gets worse until the owner acts. An unattended build counts it as a problem."""

    __slots__ = ()


class Uncounted(str):
    """A warning that depends on something private or on earlier builds. The site's own record doesn't count it."""

    __slots__ = ()


class Takeover(Uncounted):
    """The warning that another cluster gets the site. A stopped build shows it too, since it may be the cause."""

    __slots__ = ()


def ignore(_text: str) -> None:
    """Ignore progress and warnings."""
