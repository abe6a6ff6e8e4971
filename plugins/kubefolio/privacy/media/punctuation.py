"""Mend what OCR does to addresses and hosts: it drops their dots, puts a space beside them, or reads a comma."""

import re
from collections.abc import Iterable

from kubefolio.privacy.aliases import HOSTS
from kubefolio.privacy.known import KnownValue

_KINDS = frozenset({"address", "node", *HOSTS})
_MIN_CHARACTERS = 8
"""Without its punctuation, a shorter value is too often a number or a word."""
_LETTERS = re.compile(r"[^\W_]+")
_WORD = re.compile(r"(?:\S|(?<=\.) | (?=\.))+")
"""A space beside a dot doesn't end it."""
_FOUR_NUMBERS = re.compile(r"\d+(?:(?: ?\. ?|[.,]{1,2})\d+){3}")
_MIN_DOTS = 2
"""Of an address with a misread dot. With one, it may be a number such as 10,244,100.25."""
_MAX_PIECES = 12
"""Of one value: an IPv6 address has eight."""


class Punctuation:
    """Knows the punctuation of a cluster's addresses and hosts."""

    def __init__(self, known: Iterable[KnownValue]) -> None:
        values = (entry.value for entry in known if entry.kind in _KINDS)
        by_letters = {"".join(_LETTERS.findall(value)): value for value in values}
        self._by_letters = {letters: value for letters, value in by_letters.items() if len(letters) >= _MIN_CHARACTERS}

    def restore(self, text: str) -> str:
        """Return a text in which each known value is spelled as it's known, if a word has its letters and digits."""
        text = _FOUR_NUMBERS.sub(_join_with_dots, text)
        return _WORD.sub(lambda word: self._restore_in_word(word[0]), text)

    def _restore_in_word(self, word: str) -> str:
        """Restore a value that punctuation borders, as in `http://192168711:9100`. The longest one wins."""
        pieces = list(_LETTERS.finditer(word))
        for first in range(len(pieces)):
            for last in reversed(range(first, min(first + _MAX_PIECES, len(pieces)))):
                letters = "".join(piece[0] for piece in pieces[first : last + 1]).lower()
                if value := self._by_letters.get(letters):
                    rest = self._restore_in_word(word[pieces[last].end() :])
                    return f"{word[: pieces[first].start()]}{value}{rest}"
        return word


def _join_with_dots(numbers: re.Match[str]) -> str:
    return re.sub("[., ]+", ".", numbers[0]) if numbers[0].count(".") >= _MIN_DOTS else numbers[0]
