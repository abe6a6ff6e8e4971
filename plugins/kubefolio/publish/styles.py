"""What diagrams and the owner's own theme need under the Content-Security-Policy of `nginx.conf`."""

from __future__ import annotations

import re
from pathlib import Path

from kubefolio.privacy.blocked import add_sources
from kubefolio.privacy.scripts import INLINE, Sources, add_policies
from kubefolio.support.mermaid import LIBRARY, has_diagram, read_mermaid

MARK = ".inline-styles"
"""nginx allows inline styles in a page if there's a file with its name and this ending."""
_OWN_POLICY = ".own-policy"
"""With such a file, nginx leaves the policy to the page."""
_FROM_ELSEWHERE = re.compile(rb"https://unpkg\.com/mermaid@[\d.]+/dist/mermaid\.min\.js")
"""Where the themes of Material and Zensical load Mermaid from."""


def allow_styles(site: Path, *, everywhere: bool) -> None:
    """Mark the pages in which nginx allows inline styles: those with a diagram, or all.

    If there's a diagram and the site lacks Mermaid, add that too.
    """
    has_diagrams = False
    for page in list(site.rglob("*.html")):
        draws = has_diagram(page.read_text("utf-8", "replace"))
        has_diagrams |= draws
        if draws or everywhere:
            page.with_name(page.name + MARK).touch()
    if has_diagrams and not any(site.glob(f"**/{LIBRARY}")):
        _serve_mermaid(site)


def allow_sources(site: Path, allowed: Sources, *, with_styles: bool) -> None:
    """Give each page a policy with the owner's sources, if there are any, in place of the one that nginx sends."""
    if allowed:
        styles = [("style-src", INLINE)] if with_styles else []
        add_policies(site, add_sources(allowed, styles), mark=_OWN_POLICY)


def _serve_mermaid(site: Path) -> None:
    """Copy Mermaid into a site, and make the theme load it from there: the policy allows no other origin.

    It's missing if the build didn't see a diagram's fence, as in a snippet.
    """
    for bundle in site.glob("**/assets/javascripts/bundle.*.min.js"):
        bundle.write_bytes(_FROM_ELSEWHERE.sub(f"/{LIBRARY}".encode(), bundle.read_bytes()))
    for path, content in read_mermaid().items():
        file = site / path
        if not file.exists():
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(content)
