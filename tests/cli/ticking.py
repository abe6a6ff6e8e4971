"""Answer the list of ways in as its owner does: by what the terminal shows."""

import io
import re
from contextlib import redirect_stderr

import yaml
from msgspec import convert

from kubefolio.cli.setup.exposure_list import ask_exposure
from kubefolio.facts.exposure import StatedExposure
from kubefolio.model.reach.statements import format_option
from kubefolio.model.zones import state_exposure

_ROW = re.compile(r"(\d+) \[([ x*])\] (\S+(?: \S+)*)")


def read_rows(shown):
    """Return the number, the box and the words of each row in the last list of some output."""
    rows = {int(number): (box, words) for number, box, words in _ROW.findall(shown)}
    return [(number, *row) for number, row in sorted(rows.items())]


def type_lines(facts, *lines):
    """Return the facts with the answer as it's read back from `mkdocs.yml`, and what was shown. Input then ends."""
    typed = iter(lines)
    shown = io.StringIO()

    def ask(*_):
        line = next(typed, None)
        if line is None:
            raise EOFError
        return line(read_rows(shown.getvalue())) if callable(line) else line

    with redirect_stderr(shown):
        stated = ask_exposure(facts, ask)
    if stated:
        option = yaml.safe_load(format_option(stated.internet, stated.network, stated.unknown, stated.others))
        facts = state_exposure(facts, convert(option["exposure"], StatedExposure))
    return facts, shown.getvalue()


def tick(facts, *names):
    """Return the facts after toggling the rows that have these names among their words, and confirming."""

    def choose(rows):
        numbers = [str(number) for number, _, words in rows if set(names).intersection(words.split())]
        assert len(numbers) >= len(names), rows
        return " ".join(numbers)

    return type_lines(facts, *([choose] if names else []), "ok")[0]
