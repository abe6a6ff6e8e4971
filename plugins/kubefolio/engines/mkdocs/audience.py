"""Who gets what MkDocs builds. The private edition is never pushed, and never served to another computer."""

import os
from ipaddress import ip_address

from kubefolio.config.overrides import EDITION
from kubefolio.config.project import Project
from kubefolio.engines.mkdocs import internals
from kubefolio.support.errors import PublishError

_MIKE_VERSION = "MIKE_DOCS_VERSION"
"""mike sets this variable for the build that it commits."""


def find_shared_host() -> str:
    """Return the address of the preview that the caller runs in, if other computers can open that."""
    preview = internals.find_preview()
    if preview is None or preview.host == "localhost":  # MkDocs accepts no other name
        return ""
    return "" if ip_address(preview.host).is_loopback else preview.host


def refuse_private_audience(project: Project, *, is_gh_deploy: bool) -> None:
    """Raise a PublishError if others would get the private edition."""
    if project.settings.edition != "private":
        return
    to_public = f"set {EDITION}=public"
    if is_gh_deploy or os.environ.get(_MIKE_VERSION):
        command = "gh-deploy" if is_gh_deploy else "mike"
        raise PublishError(f"{command} would publish private data. To publish the public site, {to_public}")
    if find_shared_host():
        step = f"Add --dev-addr 127.0.0.1:8000, or to show the public site, {to_public}"
        raise PublishError(f"other computers could open this preview, which has private data. {step}")
