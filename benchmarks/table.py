"""The results as Markdown: tables of costs and the targets for the terminal, and the comparisons for the guide."""

from __future__ import annotations

import os
import platform
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path

from benchmarks.costs import Cost

HEAD = "| | CPU, s | Wall, s | Memory, MB | CPU compared |\n|---|---:|---:|---:|---:|"
COMPARISONS = "| Task | kubefolio | Compared with | Its cost | Ratio |\n|---|---:|---|---:|---:|"
PAGE = Path(__file__).parents[1] / "guide" / "docs" / "benchmarks.md"
BEGIN = "<!-- measured: begin -->"
END = "<!-- measured: end -->"


@dataclass(frozen=True)
class Line:
    """A target, and the measured value."""

    what: str
    aim: float | None
    """None for a time, which says more about the machine than about us."""
    measured: float
    unit: str
    """%, s, ms, MB, kB or queries."""

    @property
    def held(self) -> bool:
        """Return whether the target is met."""
        return self.aim is None or self.measured <= self.aim

    @property
    def row(self) -> str:
        """Return the row of the table."""
        digits = 0 if self.unit in ("MB", "queries") else 1
        if self.aim is None:
            return f"| {self.what} | | {self.measured:.{digits}f} {self.unit} | |"
        word = "met" if self.held else "**missed**"
        return f"| {self.what} | {self.aim:g} {self.unit} | {self.measured:.{digits}f} {self.unit} | {word} |"


def share(what: str, aim: float, ours: float, theirs: float) -> Line:
    """Return a target for our cost as a percentage of theirs."""
    return Line(what, aim, 100 * ours / theirs, "%")


@dataclass(frozen=True)
class Comparison:
    """What a task costs with kubefolio, and with what one would use instead."""

    what: str
    instead: str
    aim: float
    """In percent."""
    ours: float
    theirs: float
    unit: str = "s"

    @property
    def row(self) -> str:
        """Return the row of the guide's table."""
        digits = 0 if self.unit == "MB" else 1
        ours, theirs = (f"{cost:,.{digits}f} {self.unit}" for cost in (self.ours, self.theirs))
        return f"| {self.what} | {ours} | {self.instead} | {theirs} | {100 * self.ours / self.theirs:,.0f} % |"


@dataclass
class Report:
    """The results, printed as they come."""

    lines: list[Line] = field(default_factory=list)
    comparisons: list[Comparison] = field(default_factory=list)

    def say(self, text: str) -> None:
        """Print a text."""
        print(text, flush=True)

    def table(self, title: str, rows: Iterable[tuple[str, Cost, Cost | None]]) -> None:
        """Print a table: command, cost, and the cost to compare with."""
        written = [f"### {title}\n\n{HEAD}"]
        for name, cost, beside in rows:
            ratio = f"{100 * cost.cpu_s / beside.cpu_s:.0f} %" if beside else ""
            written.append(f"| {name} | {cost.cpu_s:.2f} | {cost.wall_s:.2f} | {cost.memory_mb:.0f} | {ratio} |")
        self.say("\n".join(written) + "\n")

    def hold(self, *lines: Line) -> None:
        """Add and print targets."""
        self.lines.extend(lines)
        print(*(line.row for line in lines), sep="\n", end="\n\n", flush=True)

    def compare(self, *comparisons: Comparison) -> None:
        """Add rows to the guide's table, and their targets."""
        self.comparisons.extend(comparisons)
        for row in comparisons:
            self.hold(share(f"{row.what}, against {row.instead}", row.aim, row.ours, row.theirs))

    def write(self, *, rounds: int) -> None:
        """Write the comparisons into the guide's page, between its markers."""
        before, _, rest = PAGE.read_text(encoding="utf-8").partition(BEGIN)
        after = rest.partition(END)[2]
        table = "\n".join([COMPARISONS, *(comparison.row for comparison in self.comparisons)])
        PAGE.write_text(f"{before}{BEGIN}\n\n{table}\n\n{_describe(rounds)}\n{END}{after}", encoding="utf-8")


def _describe(rounds: int) -> str:
    """Return the machine and the day in a sentence."""
    load = os.getloadavg()[0]
    cores = os.cpu_count()
    day = f"{datetime.now(UTC):%-d %B %Y}"
    return (
        f"Measured on {day}: {platform.system()}, {cores} cores of {_processor()}, {_memory_gb():.0f} GB, Python "
        f"{platform.python_version()}; medians of {rounds} rounds, load {load:.1f}. "
        "Times and ratios differ between machines.\n"
    )


def _processor() -> str:
    text = Path("/proc/cpuinfo").read_text(encoding="utf-8")
    names = [line.partition(":")[2].strip() for line in text.splitlines() if line.startswith("model name")]
    return names[0] if names else platform.machine()


def _memory_gb() -> float:
    return os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 1e9
