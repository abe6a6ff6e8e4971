"""The released test for diagrams of ours that need Mermaid. They're HTML now."""

import re


def has_generated_diagram(page: str) -> bool:
    """Return whether Markdown asks for a diagram of ours, or HTML has one of an earlier release."""
    return bool(re.search(r"""<div\b[^<>]* data-mermaid=|\bportfolio\(\s*["']diagram\b""", page))
