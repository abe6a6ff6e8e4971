"""For `kubefolio check`: build the site in a temporary folder, to learn what in the owner's text would stop it."""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from contextlib import redirect_stdout
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import get_args

from kubefolio.authoring.own_texts import read_own_words
from kubefolio.cli.engine import load_engine
from kubefolio.cli.site import OwnSite
from kubefolio.cli.terminal.output import ResultLine, working
from kubefolio.cli.terminal.packages import find_missing_here
from kubefolio.collect.policy import STRICT, TRIAL
from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins
from kubefolio.facts.problems import failed_sources
from kubefolio.pipeline.build import Build
from kubefolio.pipeline.steps import SiteFacts
from kubefolio.support.errors import KubefolioError
from kubefolio.support.files import write_whole
from kubefolio.support.problems import OwnFilesAdvice, Severity

_LACKS_PACKAGE = re.compile("is not installed|Unrecognised theme|No module named|Could not find installed pluglet")
"""How MkDocs, Python and mkdocs-macros say so."""


def rehearse_build(site: OwnSite) -> list[ResultLine]:
    """Return what would stop a strict build, apart from its sources, and the advice on the owner's files."""
    if not site.build.left_out.docs.is_dir():
        return []
    if find_missing_here(site.settings.engine) or not _has_our_plugin(site):
        return list(_scan_as_written(site, f"That needs {site.settings.engine}"))
    facts = SiteFacts(site.edition, site.build.site.now)
    rehearsal = Build(TRIAL, lambda _setup, _report: facts)
    try:
        # What a hook prints mustn't end up in our JSON.
        with TemporaryDirectory() as folder, working("Reading your pages"), redirect_stdout(sys.stderr):
            load_engine(site.settings.engine).build_site(site.project, Path(folder), rehearsal)
    except KubefolioError as error:
        if _LACKS_PACKAGE.search(str(error)):
            return list(_scan_as_written(site, str(error)))
        if not rehearsal.setup:  # a mistake in the settings
            raise
        rehearsal.report(replace(problem, severity=Severity.ERROR) for problem in error.problems)

    is_read = not any(failed_sources(cluster.facts) for cluster in site.edition.clusters)
    findings = []
    for problem in rehearsal.log.reported:
        finding = ResultLine.of(problem, "error", "Pages")
        if problem.severity is Severity.LEAK:
            findings.append(replace(finding, next="kubefolio review  # to publish what you don't remove"))
        elif problem.cause in get_args(OwnFilesAdvice):
            findings.append(replace(finding, level="warning"))
        elif STRICT.stops_at(problem):  # during an outage, correct links lead nowhere
            findings.append(finding if is_read else replace(finding, level="unverified"))
    has_leak = any(problem.severity is Severity.LEAK for problem in rehearsal.log.reported)
    if rehearsal.public_files and not has_leak:  # which may be in a file's name
        findings += (ResultLine("warning", news.text, "Pages") for news in rehearsal.public_files.describe())
    return findings


def _has_our_plugin(site: OwnSite) -> bool:
    return PLUGIN in list_plugins(site.project.config)


def _scan_as_written(site: OwnSite, reason: str) -> Iterator[ResultLine]:
    """Scan the pages as they're written. The environment may lack the site's other plugins."""
    if site.build.site.is_private:
        return
    if _has_our_plugin(site):
        yield ResultLine(
            "warning", f"can't be built here, so they're only scanned as they're written\n{reason}", "Pages"
        )
    yield from _scan_pages(site)


def _scan_pages(site: OwnSite) -> list[ResultLine]:
    """Return an error for each private value in the owner's pages, without building them."""
    docs = site.project.docs
    # As .txt, since archives are unpacked already, and pictures only have their names.
    pages = {}
    for file, _, text in read_own_words(site.project):
        if Path(file).is_relative_to(docs):
            pages[f"{Path(file).relative_to(docs)}.txt"] = text
    if not pages:
        return []
    with TemporaryDirectory() as folder:
        for file, text in pages.items():
            write_whole(Path(folder, file), text.encode())
        report = site.build.scan(Path(folder), ())
    return [ResultLine.of(finding.problem, "error", "Pages") for finding in report.findings]
