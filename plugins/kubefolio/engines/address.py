"""The address that a built site gives as its own."""

import os

from kubefolio.authoring.published_url import is_loopback
from kubefolio.pipeline.build import Build
from kubefolio.support.problems import Problem, Severity

_UNKNOWN = (
    "the site has no public address in 'site_url', so its sitemap is empty and links to it get no picture. "
    "To set one: kubefolio init"
)


def choose_address(build: Build, site_url: str) -> str:
    """Return `site_url`, or nothing if it would send visitors to their own computer.

    The demo is for this computer, and so is a build whose SITE_URL asks for it.
    """
    is_asked_for = is_loopback(os.environ.get("SITE_URL", ""))
    is_for_this_computer = build.policy.is_serving or build.site.is_private or build.edition.facts.example
    if is_asked_for or is_for_this_computer or not is_loopback(site_url):
        return site_url
    build.report([Problem(Severity.ADVICE, _UNKNOWN)])
    return ""
