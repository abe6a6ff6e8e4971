"""Tell the owner what the Content-Security-Policy blocks in their pages, and apply it in a preview."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from kubefolio.authoring.site import MeasuredSite
from kubefolio.collect.policy import Policy
from kubefolio.config.mkdocs_yml import locate_config
from kubefolio.config.overrides import read_overrides
from kubefolio.privacy.blocked import add_sources, trace_blocked
from kubefolio.privacy.scripts import INLINE, Sources, render_policy_tag
from kubefolio.support.problems import Problem, Severity

_OPTION = "content_security_policy"
_NAMED_FILES = 3
_KEYWORDS = {("style-src", INLINE): "inline styles", ("script-src", INLINE): "attributes such as onclick"}


def judge_blocked(measured: MeasuredSite, policy: Policy, site: Path, generated: Sequence[str]) -> Iterator[Problem]:
    """Yield one warning of what the Content-Security-Policy blocks in a built site, with the setting that allows it."""
    if not measured.site.look and policy.nginx_allows is None:
        return
    allowed = measured.settings.content_security_policy or policy.nginx_allows or {}
    blocked = trace_blocked(site, measured.settings.address, allowed, frozenset(generated))
    if not measured.site.look:
        blocked.pop(("style-src", INLINE), None)
    if not blocked:
        return
    files = sorted({file for with_source in blocked.values() for file in with_source})
    more = f" and {len(files) - _NAMED_FILES} more" if len(files) > _NAMED_FILES else ""
    place = ", ".join(files[:_NAMED_FILES]) + more
    kinds = dict.fromkeys(_KEYWORDS.get(rule, "content from other sites") for rule in blocked)  # the setting names them
    text = f"{place}: the Content-Security-Policy of `kubefolio build` blocks {' and '.join(kinds)}"
    config = locate_config(measured.project.config_file)
    separator = " = " if config.suffix == ".toml" else ": "
    setting = json.dumps(add_sources(allowed, blocked), separators=(", ", separator))
    step = f"To allow that, give the kubefolio plugin this option in {config.name}"
    yield Problem(Severity.ADVICE, text, remedy=f"{step}: {_OPTION}{separator}{setting}")


def render_preview_policy(policy: Policy, allowed: Sources) -> str:
    """Return the policy's element for the pages of `serve --public`; empty for other commands."""
    if not policy.is_serving or read_overrides().get("edition") != "public":
        return ""
    # A build allows each script element by its hash. The server adds one for reloading, whose hash we can't know.
    return render_policy_tag(b"", {**allowed, "script-src-elem": [*allowed.get("script-src", ()), INLINE]})


@contextmanager
def show_to_scan(site: Path, allowed: Sources) -> Iterator[None]:
    """Put the allowed hosts into a temporary file of the site, so that the privacy scan checks them too.

    They're published in each page's policy, but that's only added after the scan.
    """
    file = site / f"{_OPTION}.txt"
    if allowed:
        file.write_text(json.dumps(allowed), "utf-8")
    try:
        yield
    finally:
        if allowed:
            file.unlink(missing_ok=True)
