"""The results as Markdown: a table for each size, and one with the targets."""

from __future__ import annotations

import os
import platform
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path

from benchmarks.costs import Cost

HEAD = "| | CPU, s | Wall, s | Memory, MB | CPU compared |\n|---|---:|---:|---:|---:|"
PAGE = Path(__file__).parents[1] / "guide" / "docs" / "benchmarks.md"
BEGIN = "<!-- measured: begin -->"
END = "<!-- measured: end -->"


@dataclass(frozen=True)
class Line:
    """A target, and the measured value."""

    what: str
    aim: float
    measured: float
    unit: str
    """%, s, ms, MB, kB or queries."""

    @property
    def held(self) -> bool:
        """Return whether the target is met."""
        return self.measured <= self.aim

    @property
    def row(self) -> str:
        """Return the row of the table."""
        digits = 0 if self.unit in ("MB", "queries") else 1
        word = "met" if self.held else "**missed**"
        return f"| {self.what} | {self.aim:g} {self.unit} | {self.measured:.{digits}f} {self.unit} | {word} |"


def share(what: str, aim: float, ours: float, theirs: float) -> Line:
    """Return a target for our cost as a percentage of theirs."""
    return Line(what, aim, 100 * ours / theirs, "%")


@dataclass
class Report:
    """The results, printed as they come."""

    parts: list[str] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)

    def say(self, text: str) -> None:
        """Add and print a text."""
        self.parts.append(text)
        print(text, flush=True)

    def table(self, title: str, rows: Iterable[tuple[str, Cost, Cost | None]]) -> None:
        """Add a table: command, cost, and the cost to compare with."""
        written = [f"### {title}\n\n{HEAD}"]
        for name, cost, beside in rows:
            ratio = f"{100 * cost.cpu_s / beside.cpu_s:.0f} %" if beside else ""
            written.append(f"| {name} | {cost.cpu_s:.2f} | {cost.wall_s:.2f} | {cost.memory_mb:.0f} | {ratio} |")
        self.say("\n".join(written) + "\n")

    def hold(self, *lines: Line) -> None:
        """Add and print targets."""
        self.lines.extend(lines)
        print(*(line.row for line in lines), sep="\n", end="\n\n", flush=True)

    def markdown(self, *, rounds: int) -> str:
        """Return all of it, the lines first."""
        head = "| What | Target | Measured | |\n|---|---:|---:|---|"
        rows = "\n".join([head, *(line.row for line in self.lines)])
        return "\n".join([_describe(rounds), rows, "", *self.parts])

    def write(self, *, rounds: int) -> None:
        """Write the report into the guide's page, between its markers."""
        before, _, rest = PAGE.read_text(encoding="utf-8").partition(BEGIN)
        after = rest.partition(END)[2]
        text = f"{before}{BEGIN}\n\n{self.markdown(rounds=rounds).strip()}\n\n{END}{after}"
        PAGE.write_text(text, encoding="utf-8")


def _describe(rounds: int) -> str:
    """Return the machine and the day in a sentence."""
    load = os.getloadavg()[0]
    cores = os.cpu_count()
    day = f"{datetime.now(UTC):%-d %B %Y}"
    return (
        f"Measured on {day}: {platform.system()}, {cores} cores of {_processor()}, {_memory_gb():.0f} GB, Python "
        f"{platform.python_version()}; medians of {rounds} rounds, load {load:.1f}. "
        "Times differ between machines. Compare the percentages.\n"
    )


def _processor() -> str:
    text = Path("/proc/cpuinfo").read_text(encoding="utf-8")
    names = [line.partition(":")[2].strip() for line in text.splitlines() if line.startswith("model name")]
    return names[0] if names else platform.machine()


def _memory_gb() -> float:
    return os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 1e9
