"""The usage that kubefolio publishes for `tests/node/usage.yaml`: on the Metrics page, in the CSV file, as measures."""

from __future__ import annotations

import csv
import json
import re
import sys
from pathlib import Path

from bs4 import BeautifulSoup, Tag

from tests.real.exporter_judges import APPLICATIONS, Span
from tests.real.servers.process import run_tool

NUMBERS = {
    "measures/cpu.usage": "share of CPU",
    "measures/memory.usage": "share of memory",
    "measures/disk.usage": "share of all disks",
    "totals/CPU/used": "used cores",
    "totals/CPU/size": "all cores",
    "totals/Memory/used": "used memory",
    "totals/Memory/size": "all memory",
    "totals/All disks/used": "used disk space",
    "totals/All disks/size": "all disk space",
    "nodes/node-1/CPU": "share of CPU",
    "nodes/node-1/Memory": "share of memory",
    "nodes/node-1/Fullest disk": "share of the fullest disk",
    "volumes/stored/In use": "share of the volume",
    "volumes/stored/Size": "size of the volume",
    "applications/stored/Data in volumes": "data in the volume",
    **{f"applications/{name}/CPU": f"cores of {name}" for name in APPLICATIONS},
    **{f"applications/{name}/Memory": f"memory of {name}" for name in APPLICATIONS},
    **{f"csv/{name}/CPU cores": f"cores of {name}" for name in APPLICATIONS},
    **{f"csv/{name}/Memory (MiB)": f"memory of {name}" for name in APPLICATIONS},
}
"""The place of each number → the judges' quantity. A place on the page is a table, a row and a column."""

_UNITS = {
    "": (1, 0),
    "%": (0.01, 1),
    "CPU": (1, 0.01),
    "cores": (1, 0.001),
    "MiB": (2**20, 0.1),
    "GiB": (2**30, 0.1),
    "TiB": (2**40, 0.1),
}
"""The size of each unit, and the step to which its amounts are rounded."""
_AMOUNT = re.compile(rf"(?P<below>< |under )?(?P<number>[\d.,]+) ?(?P<unit>{'|'.join(_UNITS)})")
_SITE = {"site_name": "Usage", "theme": {"name": "material"}, "plugins": ["kubefolio", "kubefolio/gate"]}


def publish_usage(snapshot: Path) -> dict[str, str]:
    """Write the pages of a private snapshot into its folder, and return the text of each number by its place."""
    folder = snapshot.parent
    pages = folder / "pages"
    (folder / "docs").mkdir()
    (folder / "docs/index.md").write_text("# Home\n")
    (folder / "mkdocs.yml").write_text(json.dumps(_SITE))
    kubefolio = Path(sys.executable).with_name("kubefolio")
    run_tool(
        [kubefolio, "build", "-C", folder, f"--from={snapshot}", "--private", "--no-strict", f"--markdown={pages}"]
    )
    page = BeautifulSoup((pages / "metrics/index.md").read_text("utf-8"), "html.parser")
    texts = _read_measures(pages / "facts.json") | _read_csv(pages / "applications/inventory.csv") | _read_totals(page)
    for section in ("applications", "nodes", "volumes"):
        texts |= _read_table(page, section)
    return texts


def find_disagreement(place: str, texts: dict[str, str], truth: dict[str, Span]) -> str:
    """Return how the number in a place differs from the truth, or "" if it doesn't. A lower bound is no number."""
    text = texts.get(place, "")
    quantity = NUMBERS[place]
    true = truth[quantity]
    shown = _parse_amount(text)
    if shown and shown.overlaps(true):
        return ""
    return f"{place} has {text!r}, but the judges have {true.least:.4g} to {true.most:.4g} as {quantity}"


def _parse_amount(text: str) -> Span | None:
    """Return the values that are rounded to an amount such as `64.5 MiB`, `38%` or `< 0.01 CPU`."""
    amount = _AMOUNT.fullmatch(text)
    if amount is None:
        return None
    size, step = _UNITS[amount["unit"]]
    number = float(amount["number"].replace(",", ""))
    if amount["below"]:
        return Span(0, number * size)
    return Span(number - step / 2, number + step / 2).times(size)


def _read_measures(file: Path) -> dict[str, str]:
    measures = json.loads(file.read_text("utf-8"))["measures"]
    return {f"measures/{measure['id']}": str(measure.get("value")) for measure in measures}


def _read_csv(file: Path) -> dict[str, str]:
    texts = {}
    for row in csv.DictReader(file.read_text("utf-8-sig").splitlines()):
        bound = "≥ " if row["Usage is partial"] else ""
        for column, unit in (("CPU cores", "cores"), ("Memory (MiB)", "MiB")):
            if row[column]:
                texts[f"csv/{row['Application']}/{column}"] = f"{bound}{row[column]} {unit}"
    return texts


def _read_totals(page: BeautifulSoup) -> dict[str, str]:
    """Return both amounts of each total, which reads `1.4 GiB of 23.5 GiB`."""
    texts = {}
    for total in page.select(".kf-totals > div"):
        title = _read_first_text(total.dt)
        used, _, size = " ".join(total.dd.get_text().split()).partition(" of ")
        texts[f"totals/{title}/used"] = used
        texts[f"totals/{title}/size"] = size
    return texts


def _read_table(page: BeautifulSoup, section: str) -> dict[str, str]:
    """Return the cells of the first table in a section of the page."""
    table = page.select_one(f"#{section} table")
    if table is None:
        return {}
    _, *columns = map(_read_first_text, table.select("thead th"))
    texts = {}
    for row in table.select("tbody tr"):
        name, *cells = map(_read_first_text, row.select("th, td"))
        for column, cell in zip(columns, cells, strict=False):
            texts[f"{section}/{name}/{column}"] = cell
    return texts


def _read_first_text(element: Tag) -> str:
    """Return the first text in an element, with plain spaces."""
    return " ".join(next(element.stripped_strings, "").split())
