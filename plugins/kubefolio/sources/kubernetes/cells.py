"""Write the cells of a Table as kubectl does."""

import re
from decimal import Decimal

from kubefolio.facts.base import Untrusted
from kubefolio.facts.values import MAX_TEXT
from kubefolio.sources.gitops.files.documents import SECRET_KEY

_LINE_BREAK = re.compile(r"[\f\n\r].*", re.DOTALL)
_PLAIN_DIGITS = 6
"""Go prints a fraction with an exponent if it has more digits before its point."""


def is_secret_column(heading: str, form: str) -> bool:
    """Return whether a CRD says that a column has credentials, by its format or with a heading such as `API Key`."""
    return form == "password" or bool(SECRET_KEY.search(re.sub(r"[ -]", "_", heading)))


def print_cell(value: object) -> Untrusted:
    """Return a value as kubectl prints it. The server sends a CRD's lists and mappings as text."""
    match value:
        case None:
            text = ""
        case str():
            text = _LINE_BREAK.sub("...", value[:MAX_TEXT])
        case bool():
            text = str(value).lower()
        case float():
            text = _print_fraction(value)
        case list():
            text = f"[{' '.join(map(print_cell, value))}]"
        case _:
            text = str(value)
    return Untrusted(text)


def _print_fraction(number: float) -> str:
    exact = Decimal(repr(number)).normalize()
    exponent = exact.adjusted()
    if -4 <= exponent < _PLAIN_DIGITS:  # noqa: PLR2004  # as in `%g`
        return f"{exact:f}"
    return f"{exact.scaleb(-exponent):f}e{exponent:+03d}"
