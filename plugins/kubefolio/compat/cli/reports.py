"""`check`, `find` and `gate` of 0.1.0, with its JSON and its exit codes."""

import json
import re
from collections.abc import Iterator, Sequence
from pathlib import Path

import click
import msgspec

from kubefolio.claims import Verdict, check_claims
from kubefolio.claims.check import describe
from kubefolio.claims.find import Found, find_numbers
from kubefolio.cli.options import CONFIG, need_site, site_options
from kubefolio.cli.site import OwnSite
from kubefolio.cli.terminal.formats import FORMATS
from kubefolio.cli.terminal.output import Finding, Level, show
from kubefolio.compat.cli.baseline import Baseline, read_baseline, write_baseline
from kubefolio.compat.cli.forward import PATH
from kubefolio.config.load import load_settings
from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins, read_config
from kubefolio.config.overrides import FROM, PROMETHEUS
from kubefolio.core.errors import SettingsError
from kubefolio.core.files import write_whole
from kubefolio.core.terminal import plain
from kubefolio.facts.base import Missing
from kubefolio.pipeline.own_pages.written import read_claims, read_pages
from kubefolio.privacy.gate import SHOWN, summarise
from kubefolio.rendering.components.icons import is_icon

LEVELS: dict[str, Level] = {"holds": "ok", "fails": "warning", "cannot-tell": "unverified", "stated": "skipped"}
"""Outcome of a claim → its level, unless it fails the check."""


@click.command("check")
@site_options()
@click.option("--format", "-o", "form", type=click.Choice(("people", *FORMATS)), default="people")
@click.option("--ledger", **PATH)
@click.option("--output", **PATH)
@click.option("--baseline", **PATH)
@click.option("--update-baseline", is_flag=True)
def check_command(
    form: str, ledger: Path | None, output: Path | None, baseline: Path | None, *, update_baseline: bool
) -> None:
    """Check the claims. Exits with 1 if one fails, else with 3 if one couldn't be checked."""
    if update_baseline and not baseline:
        raise click.UsageError("--update-baseline needs --baseline FILE")
    need_site(FROM, PROMETHEUS)
    site = OwnSite()
    show(site.problems, err=True)
    verdicts = check_claims(read_claims(CONFIG, str(ledger)) if ledger else site.claims, site.prose.measured)
    if update_baseline and baseline:
        write_baseline(baseline, verdicts)
    known = read_baseline(baseline) if baseline else Baseline()
    report = _format_verdicts(form, verdicts, known)
    if output:
        write_whole(output, f"{report}\n".encode(), mode=0o644)
    else:
        click.echo(report)
    click.get_current_context().exit(_exit_code(verdicts, known))


def _exit_code(verdicts: Sequence[Verdict], known: Baseline) -> int:
    if any(verdict.stops and not known.knows(verdict) for verdict in verdicts):
        return 1
    return 3 if any(verdict.outcome == "cannot-tell" for verdict in verdicts) else 0


def _format_verdicts(form: str, verdicts: Sequence[Verdict], known: Baseline) -> str:
    code = _exit_code(verdicts, known)
    if form == "people":
        return "\n".join(plain(describe(verdict)) for verdict in verdicts)
    if form == "json":
        claims = [_describe_claim(verdict, known) for verdict in verdicts]
        return _dump({"schema": 1, "exit_code": code, "fixed": known.list_fixed(verdicts), "claims": claims})
    findings = []
    for verdict in verdicts:
        place = verdict.claim.place
        level: Level = "error" if verdict.stops and not known.knows(verdict) else LEVELS[verdict.outcome]
        findings.append(Finding(level, describe(verdict).removeprefix(f"{place}: "), "Claims", place.file, place.line))
    return FORMATS[form](findings, code)


def _describe_claim(verdict: Verdict, known: Baseline) -> dict[str, object]:
    claim = verdict.claim
    value = verdict.taken.value if verdict.taken else None
    return {
        "id": claim.id,
        "file": claim.place.file,
        "line": claim.place.line,
        "verdict": verdict.outcome,
        "severity": claim.severity,
        "known": known.knows(verdict),
        "measure": claim.measure or None,
        "expected": claim.expect or None,
        "observed": None if isinstance(value, Missing) else value,
        "reason": verdict.reason or None,
        "says": claim.says,
    }


def _dump(report: object) -> str:
    return json.dumps(report, indent=2, ensure_ascii=False)


@click.command("find")
@site_options()
@click.option("--format", "form", type=click.Choice(("people", "json")), default="people")
@click.argument("files", nargs=-1, **PATH)
def find_command(files: tuple[Path, ...], form: str) -> None:
    """List numbers that could have a claim: in these files and folders, or in all pages."""
    claims = read_claims(CONFIG, load_settings(CONFIG).claims)
    numbers: list[Found] = []
    for name, text in _read_files(files) if files else read_pages(CONFIG):
        numbers += find_numbers(text, name, claims)
    if form == "json":
        click.echo(_dump({"schema": 1, "found": [_describe_number(number) for number in numbers]}))
        return
    for number in numbers:
        click.echo(plain(f"{number.place}:{number.column}: {number.text}"))
        if number.measure:
            click.echo(f'    measure: {number.measure}, expect: "{number.expect}"')


def _read_files(paths: Sequence[Path]) -> Iterator[tuple[str, str]]:
    for path in paths:
        for file in sorted(path.rglob("*.md")) if path.is_dir() else [path]:
            name = file.relative_to(Path.cwd()) if file.is_relative_to(Path.cwd()) else file
            yield name.as_posix(), file.read_text(encoding="utf-8-sig", errors="replace")


def _describe_number(number: Found) -> dict[str, object]:
    return {
        "file": number.place.file,
        "line": number.place.line,
        "column": number.column,
        "text": number.text,
        "measure": number.measure or None,
        "expect": number.expect,
        "claim": number.claim or None,
    }


@click.command("gate")
@site_options()
@click.option("--format", "form", type=click.Choice(("people", "json")), default="people")
@click.option("--pages/--no-pages", default=None)
@click.option("--allow-private", is_flag=True)
@click.argument("folder", **PATH)
def gate_command(folder: Path, form: str, *, pages: bool | None, allow_private: bool) -> None:
    """Scan a built site for private data. Exits with 1 if there is any."""
    if not folder.is_dir():
        raise click.UsageError(f"there's no folder {folder}")
    if load_settings(CONFIG).edition == "private":
        if allow_private:
            return
        raise SettingsError("The private site isn't scanned. To scan it anyway, add --edition public")
    site = OwnSite()
    show(site.problems, err=True)
    if pages is None:
        pages = PLUGIN in list_plugins(read_config(CONFIG))
    paths = [re.sub(r"\.md$", ".html", file.path) for file in site.render()] if pages else []
    expected = [path for path in paths if not is_icon(path) or (folder / path).is_file()]  # a build skips unused icons
    report = site.scan(folder, expected)
    if form == "json":
        size = sum(file.stat().st_size for file in folder.rglob("*") if file.is_file())
        click.echo(_dump(msgspec.to_builtins(report) | {"bytes": size}))
    else:
        for finding in report.findings[:SHOWN]:
            click.echo(finding)
    click.echo(summarise(report), err=True)
    click.get_current_context().exit(1 if report.total else 0)
