"""The file that only a finished, scanned public site has. A Dockerfile that copies it fails with any other site."""

from pathlib import Path

from kubefolio.support.files import write_whole

SEAL = "kubefolio-public.txt"
"""It has no dot in front, since MkDocs and Zensical keep such files when they empty a site's folder."""


def add_seal(site: Path) -> None:
    """Mark a site as fit to publish. Call this last, when nothing can stop the build any more."""
    write_whole(site / SEAL, b"This is the public edition, built by kubefolio.\n", mode=0o644)


def remove_seal(site: Path) -> None:
    """Take the mark from a site that's about to change, or that mustn't be published."""
    (site / SEAL).unlink(missing_ok=True)
