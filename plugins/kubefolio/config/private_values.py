"""The words that the owner has listed as private, in the option `private_values` or in the file that it names."""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore
from kubefolio.support.text import read_text

NO_FILE = "/dev/null"
"""As the default of `!ENV`, it lets a build go on even if no snapshot has the words."""
_INVISIBLE = dict.fromkeys(map(ord, "\ufeff\u200b\u200e\u200f\u2060"))
"""The byte order mark, and what comes along with pasted text: with one of these, a private value would never match."""
_LINE = re.compile(
    r"""(?:[-–—*•](?![-–—*•])\s*)?(?:["'“‘„«](?P<quoted>.+?)["'”’“»],?(?:\s*\#.*)?|(?P<bare>.+?)(?:\s+\#(?:\s.*)?)?)"""  # noqa: RUF001
)
"""A value as in a list of YAML or Markdown, perhaps with quotes and a comment."""
_DOUBTFUL = re.compile(r"""["'”’]?(?:[,;]\s*|\t+|(?P<comment>\s*\#(?!\d).*))["'“‘]?""")  # noqa: RUF001
"""What may separate two values or begin a comment, and may also be a part of a name."""
_LEGAL_FORM = re.compile(r"(?i)(?:gmbh|corp|limited|incorporated|s\.?[al]\.?[su]?)\.?")
_AROUND_A_PART = " \"'“”‘’"  # noqa: RUF001
_MIN_LETTERS = 4
"""A shorter part of a doubtful line, such as `Inc`, may be in any text."""
_IS_DOUBTFUL = (
    "private_values: this line may be one value, or several, or have a comment. "
    "Write one value on each line, and put quotes around one that has a comma or a #"
)


def read_private_values(option: tuple[str, ...] | str, report: ReportProblems = ignore) -> tuple[str, ...]:
    """Return the owner's private values: a list, or all that each line of a file may mean."""
    if not isinstance(option, str):
        return option
    try:
        text = read_text(Path(option))
    except OSError as error:
        raise SettingsError(f"private_values: {option}: can't be read ({error.strerror}). Correct the path") from error

    values = []
    for number, line in enumerate(text.translate(_INVISIBLE).splitlines(), start=1):
        parts = _LINE.fullmatch(line.strip())
        if not parts or line.startswith("#"):
            continue
        values.append(parts[0])  # its marks may belong to the value, as in a password
        if parts[0].startswith("#"):  # an indented comment
            continue
        value = parts["quoted"] or parts["bare"]
        values += (value, value.replace("''", "'"))  # YAML doubles an apostrophe between single quotes
        is_one_quoted = parts["quoted"] and not re.search(r"""["'”’][,;]""", value)  # noqa: RUF001
        if not is_one_quoted and _DOUBTFUL.search(value):
            values += _split_doubtful(value)
            report([Problem(Severity.ADVICE, _IS_DOUBTFUL, Path(option).name, number)])
    return tuple(dict.fromkeys(values))


def list_missing_values(values: Iterable[str], among: Iterable[str]) -> list[str]:
    """Return the values that another list lacks. Other quotes, capitals or comments don't make another value."""
    known = {_strip_marks(value).casefold() for value in among}
    words = dict.fromkeys(_strip_marks(value) for value in values if not value.startswith("# "))
    return [word for word in words if word.casefold() not in known]


def _strip_marks(line: str) -> str:
    parts = _LINE.fullmatch(line)
    return (parts["quoted"] or parts["bare"]) if parts else line


def _split_doubtful(value: str) -> Iterator[str]:
    for part in _DOUBTFUL.sub("\n", value).splitlines():
        if sum(map(str.isalnum, part)) >= _MIN_LETTERS and not _LEGAL_FORM.fullmatch(part):
            yield part.strip(_AROUND_A_PART)
