"""`kubefolio check`: check the claims, and scan a built site for private data."""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import click

from kubefolio.claims import Verdict, check_claims
from kubefolio.claims.expectation import parse_terms
from kubefolio.cli.advice.obstacles import Obstacles
from kubefolio.cli.commit_check import CommittedSite
from kubefolio.cli.options import CONFIG, need_site, site_options
from kubefolio.cli.rehearsal import rehearse_build
from kubefolio.cli.reviewing.named_lines import find_unapproved_names
from kubefolio.cli.reviewing.waiting import describe_waiting
from kubefolio.cli.site import OwnSite
from kubefolio.cli.suggest import ask_about_proposals, count_proposals, list_proposals
from kubefolio.cli.terminal.output import Finding, Level, count, exit_code, show, working
from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins, read_config
from kubefolio.config.overrides import FROM, PROMETHEUS
from kubefolio.core.errors import LedgerError
from kubefolio.core.front_matter import find_front_mistakes
from kubefolio.core.owner_file import suggest
from kubefolio.core.page_text import BEFORE_TARGET, blank_code
from kubefolio.core.text import line_at
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.problems import failed_sources, is_failure, is_for_doctor, name_cluster, sum_up
from kubefolio.measures.applications import NOT_LISTED
from kubefolio.measures.part_and_total import explain_unknown_in_page
from kubefolio.pipeline.edition import list_site_problems
from kubefolio.pipeline.own_pages.application_measures import judge_measured_applications
from kubefolio.pipeline.own_pages.written import read_pages
from kubefolio.pipeline.publish.leftover import describe_private_leftover
from kubefolio.pipeline.reading.losses import NOTHING_LISTED, is_locked_out
from kubefolio.pipeline.rules import WITHOUT_CLUSTER, WITHOUT_ONE_CLUSTER, qualify_scan
from kubefolio.pipeline.scan import judge_unapproved
from kubefolio.pipeline.steps import locate_targets
from kubefolio.privacy.decoding import list_pages
from kubefolio.privacy.gate import SHOWN
from kubefolio.privacy.known import ORDER
from kubefolio.privacy.names import Names
from kubefolio.privacy.review import list_groups
from kubefolio.privacy.waiting import find_waiting
from kubefolio.rendering.components.verdict import MY_WORD
from kubefolio.rendering.portfolio.profile import claim_targets

REFERENCE = re.compile(rf"(?:{BEFORE_TARGET})(claim|measure)(?::|\([\"'])([\w./@-]+)")
"""The name of a claim or measure in a link or macro."""
WORDS = {
    ">=": "at least ",
    "<=": "at most ",
    ">": "more than ",
    "<": "less than ",
    "==": "",
    "!=": "anything but ",
    "~": "",
    "in": "",
    "contains": "something with ",
}
"""Comparison operator → words."""
_OTHER_KINDS = {"domains": "hosts", "nodes": "nodes", "objects": "other objects"}


@click.command("check")
@site_options("json", "junit", "sarif")
@click.option("--strict", is_flag=True, help="Fail if some names still need `kubefolio review`.")
@click.option("--suggest", is_flag=True, help="Suggest claims for your pages, and save those you accept.")
@click.option("--private", is_flag=True, help="Print the weak points behind missed claims, also in CI.")
@click.option("--skip-site", is_flag=True, hidden=True)  # for Git hooks, which have this name stored
@click.argument("folder", required=False, type=click.Path(exists=True, file_okay=False, path_type=Path))
@click.pass_context
def check_command(
    ctx: click.Context,
    folder: Path | None,
    *,
    strict: bool,
    suggest: bool,
    private: bool = False,
    skip_site: bool = False,
) -> None:
    """Check your claims and pages, and scan FOLDER for private data: by default, the site from `kubefolio build`.

    It builds your pages in a temporary folder, so it fails wherever your text would stop `kubefolio build`.

    Exits with 0 if all is well, 1 if something needs fixing, 2 if a file has a mistake, and 3 if something couldn't be
    checked, because a source didn't answer or the alias key is missing.
    """
    if not folder:
        need_site(FROM, PROMETHEUS)
    if suggest:
        asks = sys.stdin.isatty() and _prints_to_terminal(ctx)
        if asks and count_proposals():
            ctx.exit(show(ask_about_proposals()))
        ctx.exit(show(list_proposals()))

    is_for_commit = skip_site and not folder
    site = CommittedSite() if is_for_commit else OwnSite()
    is_for_owner = _prints_to_terminal(ctx) and not os.environ.get("CI")  # CI logs may be public
    site_dir = folder or Path(str(read_config(CONFIG).get("site_dir") or "site"))
    findings = list(_check_inputs(site, strict=strict, shows_weak_points=private or is_for_owner))
    if not ctx.meta.get("form"):  # a report needs the place of each claim
        findings = list(_fold_unverified(findings))

    in_next_build = rehearse_build(site)
    in_built_site = [] if is_for_commit else list(_scan(site, site_dir))  # a commit has nothing of the last build
    if exit_code(in_next_build):  # the old site's good result says nothing about the next one
        in_built_site = [finding for finding in in_built_site if finding.level not in ("ok", "skipped")]
    findings += in_built_site
    findings += [finding for finding in in_next_build if not _is_listed(finding, findings)]
    # If the scan didn't know all private names, that's said once, even without a built site.
    caveat = qualify_scan(site.edition)
    if caveat and not any(caveat in finding.text for finding in in_built_site):
        findings.append(Finding("warning", caveat, "Pages"))
    if isinstance(site, CommittedSite):
        findings = site.judge(findings)
    ctx.exit(show(findings))


def _prints_to_terminal(ctx: click.Context) -> bool:
    """Return whether the output goes to a terminal, and not in a format of `-o`."""
    return sys.stdout.isatty() and not ctx.meta.get("form")


def _check_inputs(site: OwnSite, *, strict: bool, shows_weak_points: bool) -> Iterator[Finding]:
    """Yield the findings that need no build: about sources, front matter, claims and names."""
    names = site.edition.names
    shown = [cluster.facts for cluster in site.edition.clusters]
    yield from _describe_sources(site)
    yield from _find_broken_pages()
    yield from check_own_claims(site, is_private=shows_weak_points)
    is_for_commit = isinstance(site, CommittedSite) and not strict  # the same reminder would follow each commit
    if names and not (site.edition.facts.example or is_for_commit):  # the demo's names are invented
        yield from check_names(names, strict=strict, shown=shown)
    yield from find_unapproved_names(site.edition)


def _fold_unverified(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings, with one for all claims that are unverified for the same reason."""
    groups: dict[str | int, list[Finding]] = {}
    for index, finding in enumerate(findings):
        reason = finding.text.partition("\n")[2] if finding.level == "unverified" else ""
        groups.setdefault(reason or index, []).append(finding)
    for cause, alike in groups.items():
        claims = [finding.text.partition("\n")[0] for finding in alike]
        yield replace(alike[0], text=f"{sum_up(claims)}\n{cause}") if alike[1:] else alike[0]


def _is_listed(finding: Finding, listed: Iterable[Finding]) -> bool:
    """Return whether there's an error for the same line already. The build names some mistakes without their line."""
    errors = [each for each in listed if each.level == "error" and each.line]
    if finding.line:
        return any((each.file, each.line) == (finding.file, finding.line) for each in errors)
    return any(finding.text == f"{each.file}: {each.text}" for each in errors)


def _describe_sources(site: OwnSite) -> Iterator[Finding]:
    """Yield the warnings of reading. A source that gave nothing leaves the site unverified."""
    edition = site.edition
    down = tuple(
        each for each in edition.clusters if failed_sources(each.facts) or is_failure(each.facts.deployments.value)
    )
    unread = list_site_problems(replace(edition, clusters=down))
    for problem in site.problems:
        if not is_for_doctor(problem.text):
            yield replace(problem, level="unverified") if problem.text in unread else problem
    for cluster in edition.clusters:
        if is_locked_out(cluster.facts):
            yield Finding("unverified", name_cluster(cluster.name, NOTHING_LISTED) if cluster.name else NOTHING_LISTED)
    if any("kubernetes" in failed_sources(cluster.facts) for cluster in edition.clusters):
        yield Finding("skipped", WITHOUT_ONE_CLUSTER if site.settings.clusters else WITHOUT_CLUSTER)


def _find_broken_pages() -> Iterator[Finding]:
    for page, text in read_pages(CONFIG):
        for mistake in find_front_mistakes(text):
            yield Finding("warning", mistake.text, "Pages", page, mistake.line)


# --- claims


def check_own_claims(site: OwnSite, *, is_private: bool = False) -> Iterator[Finding]:
    """Yield unknown names in pages, how many claims, targets and results are true, and a finding for each other one."""
    targets = claim_targets(site.profile, site.prose.measured, site.catalogue, locate_targets(CONFIG))
    yield from _find_unknown_references({claim.id for claim in (*site.claims.claims, *targets.claims)}, site)
    verdicts = check_claims(site.claims, site.prose.measured)
    yield from _count_claims([verdict for verdict in verdicts if not verdict.claim.is_result])
    with suppress(LedgerError):  # the trial build reports it, with its line
        yield from _describe_targets(check_claims(targets, site.prose.measured))
    yield from _count_met([verdict for verdict in verdicts if verdict.claim.is_result], "Results")
    obstacles = Obstacles(site, is_private=is_private)
    for verdict in verdicts:
        if verdict.claim.remark:
            yield _describe(verdict, "warning", f"This is ambiguous, so {verdict.claim.remark}.")
        if verdict.outcome == "fails" and verdict.taken:
            lines = [_compare(verdict), *obstacles.explain(verdict.taken.measure)]
            yield _describe(verdict, "error" if verdict.stops else "warning", "\n".join(lines))
        elif verdict.outcome == "cannot-tell" and _has_failed(verdict, site):
            yield _describe(verdict, "unverified", f"Not verified: {verdict.reason}.")


def _describe_targets(verdicts: Collection[Verdict]) -> Iterator[Finding]:
    """Yield how many targets are met, and the reason for each that has no verdict."""
    yield from _count_met(verdicts, "Targets")
    for verdict in verdicts:
        if verdict.claim.remark:
            yield _describe(verdict, "warning", f"No verdict: {verdict.claim.remark}.")
        elif verdict.outcome == "cannot-tell":
            yield _describe(verdict, "skipped", f"No verdict: {verdict.reason}.")


def _count_claims(verdicts: Collection[Verdict]) -> Iterator[Finding]:
    if not verdicts:
        number = count_proposals()
        some = f". {count(number, 'sentence')} could have one: kubefolio check --suggest" if number else ""
        yield Finding("skipped", f"none yet{some}", "Claims")
        return
    passed = sum(judged.outcome == "holds" for judged in verdicts)
    undecided = sum(judged.outcome in ("cannot-tell", "stated") for judged in verdicts)
    if passed or undecided:
        text = f"{passed} passed" + (f", {undecided} without a verdict" if undecided else "")
        yield Finding("ok" if passed else "skipped", text, "Claims")


def _count_met(verdicts: Collection[Verdict], topic: str) -> Iterator[Finding]:
    """Yield how many targets or results are met. A missed one doesn't fail the check."""
    if not verdicts:
        return
    met = sum(verdict.outcome == "holds" for verdict in verdicts)
    missed = sum(verdict.outcome == "fails" for verdict in verdicts)
    counts = [f"{met} met"]
    if missed:
        counts.append(f"{missed} missed")
    if undecided := len(verdicts) - met - missed:
        counts.append(f"{undecided} without a verdict")
    yield Finding("skipped" if missed or not met else "ok", ", ".join(counts), topic)


def _find_unknown_references(claims: Collection[str], site: OwnSite) -> Iterator[Finding]:
    measured = site.prose.measured
    for page, text in read_pages(CONFIG):
        for reference in REFERENCE.finditer(blank_code(text)):
            kind, name = reference.groups()
            if name == MY_WORD or name in (claims if kind == "claim" else measured):
                continue
            problem = suggest(kind, name, claims) if kind == "claim" else explain_unknown_in_page(name, measured)
            yield Finding("error", problem, "Claims", page, line_at(text, reference.start()))
    names = site.measured.open_names()
    for place, problem in judge_measured_applications(CONFIG, site.settings.claims, measured, names):
        yield Finding("error", problem, "Claims", place.file, place.line)
    for doubt in names.describe_unmatched():
        yield Finding("warning", doubt, "Claims")


def _has_failed(verdict: Verdict, site: OwnSite) -> bool:
    """Return whether a configured source failed to answer, or this run couldn't look up the claim's application."""
    assert verdict.taken  # noqa: S101  # only stated claims have no measurement
    value = verdict.taken.value
    if value == NOT_LISTED:
        name = parse_measure_name(verdict.claim.names[0])
        return site.measured.open_names().is_in_doubt(name.application, name.cluster)
    return value.cause == "failed" if isinstance(value, Missing) else bool(verdict.taken.doubt)


def _compare(verdict: Verdict) -> str:
    assert verdict.taken  # noqa: S101  # as above
    terms = parse_terms(verdict.claim.expect)
    expected = " and ".join(f"{WORDS[term.operator]}{' or '.join(term.operands)}" for term in terms)
    if verdict.claim.expects_all:
        expected = "all"
    return f"{verdict.taken.measure.title}: expected {expected}, found {verdict.taken.text}."


def _describe(verdict: Verdict, level: Level, why: str) -> Finding:
    place = verdict.claim.place
    topic = "Targets" if verdict.claim.is_target else "Claims"
    return Finding(level, f'"{verdict.claim.says}"\n{why}', topic, place.file, place.line)


# --- names


def check_names(
    names: Names, *, strict: bool = False, shown: Collection[FactSet] = (), lists_aliases: bool = True
) -> Iterator[Finding]:
    """Yield undecided names; the owner's own as aliases, since CI logs may be public."""
    waiting = find_waiting(names, shown)
    level: Level = "error" if strict else "warning"
    if waiting.aliases:
        yield replace(describe_waiting(waiting), level=level, next="kubefolio review")
        if lists_aliases and not waiting.doubt:
            yield Finding("skipped", ", ".join(sorted(waiting.aliases)[:SHOWN]), "Names")
        return
    groups = list_groups(names, shown)
    if groups or waiting.doubt:
        yield describe_waiting(waiting)
    # These are decided as a whole kind. A snapshot couldn't tell how many there are.
    kinds = {group.kind for group in list_groups(names) if group.new}
    if undecided := [title for kind, title in _OTHER_KINDS.items() if kind in kinds]:
        yield Finding(
            level, f"private until you review them: {', '.join(undecided)}", "Others", next="kubefolio review"
        )
    # `domains.others` covers new hosts, but `review` still asks about those that the internet reaches.
    elif hosts := [host for group in groups for host in group.new & group.on_internet]:
        yield Finding(
            "skipped", f"{count(len(hosts), 'host')} on the internet to review, and private until then", "Hosts"
        )


# --- a built site


def _scan(site: OwnSite, folder: Path) -> Iterator[Finding]:
    """Yield the private data in a built site; for our own generator also missing pages."""
    if not folder.exists():
        yield Finding("skipped", "not built yet", "Site", next="kubefolio build")
        return
    if site.settings.edition == "private":
        yield Finding("skipped", f"{folder} isn't scanned: it has private data on purpose", "Site")
        return
    if leftover := describe_private_leftover(folder):
        yield Finding("error", leftover, "Site", next="kubefolio build")
        return
    pages = [re.sub(r"\.md$", ".html", path) for path in site.list_paths(folder)]
    is_ours = PLUGIN in list_plugins(read_config(CONFIG)) or any((folder / page).exists() for page in pages)
    is_read = not any(failed_sources(cluster.facts) for cluster in site.edition.clusters)
    has_same_pages = is_read and not site.settings.cluster_names  # `--from NAME` only reads one of the site's clusters
    with working(f"Scanning {folder}"):
        report = site.scan(folder, pages if is_ours and has_same_pages else ())
    if not report.total:
        scanned = count(len(list_pages(folder)), "page")
        caveat = qualify_scan(site.edition, judge_unapproved(CONFIG, site.edition))
        yield Finding("ok", f"{scanned}. {caveat}" if caveat else f"{scanned}, nothing private found", "Site")
    for finding in report.findings[:SHOWN]:
        form = "" if finding.form == "plain" else f", {finding.form}"
        text = f"{finding.what} ({finding.kind}{form}){finding.elsewhere}"
        file = finding.place.file if finding.sources else f"{folder}/{finding.file}"
        can_be_published = finding.can_be_accepted or finding.kind in ORDER
        step = "kubefolio review --all  # to publish it" if can_be_published else ""
        yield Finding("error", text, "Site", file, finding.place.line, next=step)
    if (more := report.total - SHOWN) > 0:
        yield Finding("error", f"{count(more, 'more private value')}", "Site")
    for unused in report.unused:
        text = f"exempt: the exception for {unused.file} ({unused.kind}) is no longer needed. Remove it"
        yield Finding("warning", text, "Site", str(CONFIG))
