"""Translations, and numbers and dates by locale.

Messages are whole English sentences with named placeholders in braces, translated by the catalogues in `locale/`.
Without a translation a message stays English. `use_language` sets the language of what's rendered inside it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import date
from functools import cached_property, lru_cache
from gettext import GNUTranslations, NullTranslations
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING, Self

from babel import Locale, UnknownLocaleError

from kubefolio.support.files import package_path
from kubefolio.support.frozen import frozen

if TYPE_CHECKING:
    from babel.messages.catalog import Catalog

ENGLISH = "en"
DOMAIN = "kubefolio"
LOCALE = package_path("locale")
"""Folder of the catalogues: `es/LC_MESSAGES/kubefolio.po` for Spanish."""


@frozen
class Language:
    code: str
    """As in `es` or `pt_BR`."""
    catalogue: NullTranslations

    @cached_property
    def locale(self) -> Locale:
        return Locale.parse(self.code)

    @cached_property
    def signs(self) -> Mapping[int, str]:
        """The language's own `,` and `.` in numbers, for `str.translate`."""
        symbols = self.locale.number_symbols["latn"]
        return str.maketrans({",": symbols["group"], ".": symbols["decimal"]})


class Message(str):
    """An English message with its placeholders filled; it keeps template and values, so `tr` can still translate it."""

    __slots__ = ("form", "parts")
    form: str
    parts: Mapping[str, object]

    def __new__(cls, form: str, /, **parts: object) -> Self:
        """Fill the placeholders; a value that is a Message is translated too."""
        instance = super().__new__(cls, _fill(form, parts))
        instance.form, instance.parts = form, parts
        return instance


def _fill(form: str, parts: Mapping[str, object]) -> str:
    """Return a template with its placeholders filled. `str.format` would let a snapshot's text read attributes."""
    return _NAME.sub(lambda match: str(parts.get(match[1], match[0])), form) if parts else form


_NAME = re.compile(r"\{(\w+)\}")


@lru_cache(maxsize=16)
def find_language(code: str) -> Language:
    """Return the language that best matches a code like `es`, `pt-BR` or `pt_BR`; English if no catalogue does."""
    parts = code.replace("-", "_").split("_")
    for count in range(len(parts), 0, -1):
        name = "_".join(parts[:count])
        path = LOCALE / name / "LC_MESSAGES" / f"{DOMAIN}.po"
        if path.is_file():
            return Language(name, _compile(read_catalogue(path)))
    return Language(ENGLISH, NullTranslations())


def list_languages() -> list[str]:
    """Return English, and the languages that we have a catalogue for."""
    return [ENGLISH, *sorted(folder.name for folder in LOCALE.glob("*/"))]


def read_catalogue(path: Path) -> Catalog:
    from babel.messages.pofile import read_po  # noqa: PLC0415  # English needs none

    with path.open("rb") as file:
        return read_po(file)


def _compile(catalogue: Catalog) -> GNUTranslations:
    """Return a catalogue for gettext, without fuzzy translations."""
    from babel.messages.mofile import write_mo  # noqa: PLC0415  # English needs none

    compiled = BytesIO()
    write_mo(compiled, catalogue)
    compiled.seek(0)
    return GNUTranslations(compiled)


def name_of(code: str) -> str:
    """Return a language's own name, such as `Español`; the code itself if it's unknown."""
    try:
        display_name = Locale.parse(code.replace("-", "_")).display_name
    except UnknownLocaleError, ValueError:
        return code
    return display_name[:1].upper() + display_name[1:] if display_name else code


_spoken: ContextVar[Language | None] = ContextVar("kubefolio_language", default=None)


@contextmanager
def use_language(code: str) -> Iterator[None]:
    """Set the language of the block."""
    before = _spoken.set(find_language(code))
    try:
        yield
    finally:
        _spoken.reset(before)


def current_language() -> Language:
    return _spoken.get() or find_language(ENGLISH)


def tr(message: str, /, **parts: object) -> str:
    """Return a message in the current language, with its placeholders filled.

    Args:
        message: An English literal, or a Message with its own values. Any other text is returned unchanged.
        parts: The value of each `{name}`.
    """
    if isinstance(message, Message):
        parts = {name: _localise_part(part) for name, part in message.parts.items()}
        message = message.form
    language = _spoken.get()
    return _fill(language.catalogue.gettext(message) if language and message else message, parts)


def _localise_part(part: object) -> object:
    if isinstance(part, Message):
        return tr(part)
    return localise(f"{part:g}") if isinstance(part, float) else part


def trn(one: str, many: str, count: int, /, **parts: object) -> str:
    """Return the singular or plural of a message by `count`, which fills `{count}`; both forms are literals."""
    return _fill(current_language().catalogue.ngettext(one, many, count), {"count": format_number(count), **parts})


def tr_state(word: str) -> str:
    """Return a state in the current language; states of the Kubernetes API stay as they are."""
    language = _spoken.get()
    return language.catalogue.pgettext("state", word) if language else word


def mark(message: str) -> str:
    """Mark a message for translation. `tr` translates it later, where it's shown."""
    return message


def tr_known(text: str) -> str:
    """Translate a message that comes from a variable, such as a reason or a title; see `tr`."""
    return tr(text)


def localise(number: str) -> str:
    """Return a number formatted by Python with the language's separators: `18,390.5` as `18.390,5`."""
    return number.translate(current_language().signs)


def format_number(value: float, digits: int = 0) -> str:
    return localise(f"{value:,.{digits}f}")


def format_percent(value: float, digits: int | None = None) -> str:
    """Return a ratio as a percentage, by default with as many decimals as it needs: `99.80%`, in Spanish `99,80 %`."""
    pattern: str = current_language().locale.percent_formats[None].pattern
    number = localise(f"{value * 100:.6g}") if digits is None else format_number(value * 100, digits)
    return pattern.replace("#,##0", number)


def month(moment: date, *, short: bool = True) -> str:
    width = "abbreviated" if short else "wide"
    context = "format" if short else "stand-alone"
    return str(current_language().locale.months[context][width][moment.month])


def day_and_month(moment: date) -> str:
    """Return a date without the year, like `8 Nov`."""
    return f"{moment.day} {month(moment)}"
