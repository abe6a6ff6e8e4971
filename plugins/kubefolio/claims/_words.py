"""Look for words in a page's prose and titles."""

import re

from kubefolio.core._patterns import compile_later

_HEADING = compile_later(r"(?m)^ {0,3}(#{1,6}) (.*)|<h([1-6])\b[^>]*>(.*)|^title:(.*)")


def find_titles(before: str) -> str:
    """Return the titles of the page and of the sections that a text ends in, one on a line."""
    titles: dict[int, str] = {}
    for marks, markdown_title, number, html_title, page_title in _HEADING.findall(before):
        level = int(number or len(marks))
        titles = {above: title for above, title in titles.items() if above < level}
        titles[level] = markdown_title or html_title or page_title
    return "\n".join(titles.values())


def has_words(words: str, text: str) -> bool:
    """Return whether a pattern matches whole words of a text, in any case."""
    return bool(re.search(rf"\b(?:{words})\b", text, re.IGNORECASE))
