"""Mermaid in the owner's own theme."""

FOR_THEME = "assets/mermaid/for-theme.js"
"""The script that makes Material and Zensical load the site's copy of Mermaid instead of a CDN's."""
