"""Diagrams of the architecture: `views` chooses boxes and arrows, `text` writes Mermaid, and `_html` HTML."""
