"""The owner's notes in front matter, which visitors don't get. `support.page_text` finds those in a page's text."""

from collections.abc import Mapping
from typing import Any


def drop_todos(front: Mapping[str, Any]) -> dict[str, Any]:
    """Return a page's front matter without a summary or a description that begins with `TODO:`."""
    notes = {key for key in ("summary", "description") if str(front.get(key)).startswith("TODO:")}
    return {key: value for key, value in front.items() if key not in notes}
