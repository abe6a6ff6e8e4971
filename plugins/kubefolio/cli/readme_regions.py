"""Bring the marked regions of a Markdown file up to date, with public facts that passed the gate."""

from __future__ import annotations

import stat
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import readings
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.problems import DEPLOYED, is_failure
from kubefolio.pipeline.build import Build
from kubefolio.rendering.components.notice import site_of
from kubefolio.rendering.components.unread import describe_unread
from kubefolio.rendering.diagram.text import with_html_entities
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.readme.regions import END, START, Region, blank_fences, fill_regions, find_regions
from kubefolio.rendering.readme.tables import render_table
from kubefolio.support.errors import PublishError, SettingsError, SourceError
from kubefolio.support.files import write_whole
from kubefolio.support.frozen import frozen
from kubefolio.support.language import use_language
from kubefolio.support.problems import Place, Problem, Severity
from kubefolio.support.spelling import suggest
from kubefolio.support.text import decode_as, naming, refuse_conflict

_NOT_PUBLIC = "one of these applications isn't public. Correct it, or publish it: kubefolio review --all"


@frozen
class MarkedFile:
    """A Markdown file with regions."""

    path: Path
    text: str
    """With its byte order mark and line ends."""
    regions: list[Region]

    def write(self, tables: Mapping[Region, str]) -> None:
        """Replace these regions. A symbolic link stays one, and the file keeps its permissions."""
        target = self.path.resolve()
        if target.read_bytes() != self.text.encode():
            raise PublishError(f"{self.path} was edited in the meantime, so it wasn't written. Try again")
        write_whole(target, fill_regions(self.text, tables).encode(), mode=stat.S_IMODE(target.stat().st_mode))


def read_readme(path: Path) -> MarkedFile:
    """Return a file with its regions; raise SettingsError if it has none, or a marker has a mistake."""
    data = path.read_bytes()
    with naming(path):
        decode_as(data)
        text = data.decode()
        regions = find_regions(text)
        _refuse_conflict_outside(text, regions)
    if not regions:
        raise SettingsError(
            f"{path} has no marked region. Add these two lines where you want the table:\n{START}\n{END}"
        )
    return MarkedFile(path, text, regions)


def _refuse_conflict_outside(text: str, regions: list[Region]) -> None:
    """Refuse a merge conflict, unless it's inside a region, where a new table resolves it."""
    for region in reversed(regions):
        text = text[: region.start] + "\n" * text.count("\n", region.start, region.end) + text[region.end :]
    refuse_conflict(blank_fences(text))


def find_stale(readme: MarkedFile, build: Build) -> dict[Region, str]:
    """Return the new table of each region that's out of date.

    Raises:
        KubefolioError: a table can't be made from what was read, or it has private data.
    """
    stale = {}
    for region in readme.regions:
        place = Place(str(readme.path), region.line)
        table = _render(region, build, place)
        _refuse_private(table, readme.path.name, build, place)
        if not region.has(table, readme.text):
            stale[region] = table
    return stale


def _render(region: Region, build: Build, place: Place) -> str:
    clusters = {cluster.name: cluster for cluster in build.edition.clusters}
    name = region.request.cluster or build.measured.subject.name
    if name not in clusters:
        raise SettingsError(Problem(Severity.ERROR, suggest("cluster", name, clusters), *place))
    cluster = clusters[name]
    _refuse_unread(cluster)
    page_data = PageData(cluster.facts, site_of(cluster, build.site))
    names = build.measured.open_names()
    written = region.request.applications
    unlisted = [each for each in written if not (names.find(each, name) and names.is_public(each))]
    if unlisted and not isinstance(page_data.applications, Missing):  # the table says why they weren't read
        mistakes = [names.judge(each, name) or Problem(Severity.ERROR, _NOT_PUBLIC) for each in unlisted]
        raise SettingsError(*(mistake.at(place) for mistake in mistakes))
    request = replace(region.request, applications=tuple(map(build.edition.spellers[name].refer, written)))
    with use_language(build.site.language):
        table = attempt(lambda: render_table(page_data, request))
    if isinstance(table, Missing):
        lines = [f"{region.request.table}: {table.missing}"]
        if page_data.is_partly_read:  # it names no private file, since the log of CI may be public
            lines += describe_unread(page_data.facts)
            lines.append("To see the files: kubefolio doctor (without a site, add --from .)")
        raise SourceError(Problem(Severity.ERROR, "\n".join(lines), *place), table.missing)
    return table


def _refuse_unread(cluster: Cluster) -> None:
    """Stop if the cluster or the repository failed: a table has no room to say that it's old or incomplete."""
    for _, reading in readings(cluster.facts):
        failure = reading.origin.failure or reading.value
        if reading.origin.source in DEPLOYED and is_failure(failure):
            raise SourceError(f"Nothing was written: {failure.missing}\nTo see why: kubefolio doctor", failure.missing)


def _refuse_private(table: str, file_name: str, build: Build, place: Place) -> None:
    with TemporaryDirectory(prefix="kubefolio-") as folder:
        Path(folder, file_name).write_text(with_html_entities(table), "utf-8")
        report = build.scan(Path(folder), [file_name])
    if report.total:
        texts = [f"the table would have {finding.what} ({finding.kind})" for finding in report.findings]
        leaks = [Problem(Severity.LEAK, text, *place) for text in texts]
        raise PublishError(*leaks, "Nothing was written. Remove it, or leave a table's row out with exclude=")
