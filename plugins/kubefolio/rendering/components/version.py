"""An application's version, for lists and tables."""

from __future__ import annotations

import re

from kubefolio.core.language import tr
from kubefolio.model.applications import Application
from kubefolio.model.version import find_own_chart

_NUMBERED = re.compile(r"[^$]*\d[^$]*")
"""A version or a range, but not `*` or a variable."""


def label_version(application: Application) -> str:
    """Return an application's version, else that of its own chart, as in `chart 88.5.3`."""
    if application.version:
        return application.version
    chart = find_own_chart(application.name, application.charts, application.software, application.images)
    return tr("chart {version}", version=chart.version) if chart and _NUMBERED.fullmatch(chart.version) else ""
