"""An application's version, for lists and tables."""

from __future__ import annotations

from kubefolio.core.language import tr
from kubefolio.facts.kinship import GENERAL_CHARTS, is_companion
from kubefolio.model.applications import Application


def label_version(application: Application) -> str:
    """Return an application's version, else that of its own chart, as in `chart 88.5.3`."""
    if application.version or len(application.charts) != 1:
        return application.version
    (chart,) = application.charts
    software = application.software.id if application.software else ""
    is_general = chart.name in GENERAL_CHARTS and not software.endswith(f"-{chart.name}")  # Istio's is called `base`
    is_another_program = is_general or is_companion(chart.name, application.name, software)
    return "" if is_another_program or not chart.version else tr("chart {version}", version=chart.version)
