"""Notice a private site that a stopped build has left where the owner expects the public one."""

from pathlib import Path

from kubefolio.support.files import read_if_there

_MARKS = (b"noindex, nofollow", b"kf-demo")
"""What `mark_if_private` adds, in any language. A build's record won't do: `mkdocs build` leaves the old one there."""


def describe_private_leftover(site: Path) -> str:
    """Return a warning if the folder has a private site; else nothing."""
    for name in ("index.html", "404.html"):
        page = read_if_there(site / name) or b""
        if all(mark in page for mark in _MARKS):
            return f"{site}/ still holds a private site, from an earlier build. Don't publish it"
    return ""
