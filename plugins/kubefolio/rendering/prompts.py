"""Show a `TODO:` note in the owner's preview, as text that neither Markdown nor macros act on."""

import re

_PROMPT = re.compile(r'<mark class="kf-prompt".*?</mark>')
_CODE = re.compile(r"`([^`]+)`")
_PUNCTUATION = re.compile(r"[^\w ]|_")


def render_prompt(lines: list[str]) -> str:
    """Return a note as one line of HTML, which can stand wherever Markdown has text."""
    text = "<br>".join(map(_render_line, lines))
    return f'<mark class="kf-prompt" data-search-exclude>{text}</mark>'


def _render_line(line: str) -> str:
    pieces = [_PUNCTUATION.sub(lambda mark: f"&#{ord(mark[0])};", piece) for piece in _CODE.split(line)]
    pieces[1::2] = [f"<code>{code}</code>" for code in pieces[1::2]]
    return "".join(pieces)


def remove_prompts(html: str) -> str:
    """Return HTML as it would be without the notes that the preview shows."""
    return _PROMPT.sub("", html)
