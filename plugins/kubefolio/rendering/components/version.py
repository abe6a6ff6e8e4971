"""An application's version, for lists and tables."""

from __future__ import annotations

import re

from kubefolio.model.applications import Application
from kubefolio.model.version import find_own_chart
from kubefolio.privacy.aliases import ALIAS
from kubefolio.support.language import tr

_NUMBERED = re.compile(r"[^$]*\d[^$]*")
"""A version or a range, but not `*` or a variable."""


def label_version(application: Application, *, by_chart: bool = True) -> str:
    """Return an application's version, else what stands in for it: `chart 88.5.3` or `tag sha-4f2a1bc`."""
    if application.version:
        return application.version
    chart = find_own_chart(application.name, application.charts, application.software, application.images)
    if by_chart and chart and _NUMBERED.fullmatch(chart.version):
        return tr("chart {version}", version=chart.version)
    tag = show_commit_tag(application)
    return tr("tag {tag}", tag=tag) if tag else ""


def show_commit_tag(application: Application) -> str:
    """Return the commit in its image's tag; nothing under an alias, since a search for it would find the name."""
    return "" if ALIAS.search(application.name) else application.commit_tag
