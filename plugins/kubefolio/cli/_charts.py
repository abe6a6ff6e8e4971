"""Tell the owner of a site that only reads Git about `--pull-charts`."""

from __future__ import annotations

import shutil

from kubefolio.cli.output import count
from kubefolio.config.settings import Settings
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from kubefolio.model.zones import has_only_git


def offer_charts(facts: FactSet, settings: Settings, command: str) -> str:
    """Return two lines that end with the command that renders remote charts; empty if that would add nothing."""
    repository = settings.sources.gitops
    if not repository or repository.pull_charts or not has_only_git(facts):
        return ""
    known = attempt(lambda: applications(facts))
    if isinstance(known, Missing):
        return ""
    remote = sum(any(chart.repository for chart in application.charts) for application in known)
    step = "To let Helm pull them" if shutil.which("helm") else "To pull them, install Helm and type"
    return f"Remote charts hold the details of {count(remote, 'application')}. {step}:\n{command}" if remote else ""
