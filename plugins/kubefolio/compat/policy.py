"""The file for nginx that the `csp` command, and the gate's option of that name, wrote in 0.1.0."""

from pathlib import Path

from kubefolio.core.errors import SettingsError
from kubefolio.core.files import write_whole
from kubefolio.privacy.scripts import policy


def format_policy(site: Path) -> str:
    """Return the line that sets the Content-Security-Policy of a built site, with the theme's inline scripts."""
    pages = b"".join(page.read_bytes() for page in sorted(site.rglob("404.html")))
    return f'add_header Content-Security-Policy "{policy(pages)}" always;\n'


def write_policy(site: Path, file: Path) -> None:
    """Write that line to a file outside the site."""
    if file.resolve().is_relative_to(site.resolve()):
        raise SettingsError(f"csp: {file} would be published. Choose a file outside the site")
    write_whole(file, format_policy(site).encode(), mode=0o644)
