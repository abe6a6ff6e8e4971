"""`kubefolio build`: build the public site, scan and publish it; or only write its pages."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import click
import msgspec

from kubefolio.cli.alerts import refuse_published_alerts, write_ci_alerts, write_pod_alerts
from kubefolio.cli.deploy.fetch_data import refresh_data
from kubefolio.cli.engine import load_engine
from kubefolio.cli.options import CONFIG, engine_option, need_site, private_option, site_options
from kubefolio.cli.site import open_site
from kubefolio.cli.terminal.output import ResultLine, count, show, show_error, working
from kubefolio.collect.policy import PIPELINE, POD, STRICT, Policy
from kubefolio.collect.reading.last_data import find_last_data
from kubefolio.collect.reading.losses import refuse_worse_site
from kubefolio.collect.source_problems import judge_empty
from kubefolio.config.mkdocs_yml import read_config, read_options
from kubefolio.config.overrides import EDITION, read_overrides
from kubefolio.config.project import Project, load_project
from kubefolio.config.settings import Settings
from kubefolio.pipeline.build import Build
from kubefolio.pipeline.outcome import sum_up
from kubefolio.pipeline.rules import ONLINE_ALREADY, list_blockers, qualify_scan
from kubefolio.privacy.decoding import list_pages
from kubefolio.privacy.scripts import add_policies
from kubefolio.publish.committed_history import copy_committed_history
from kubefolio.publish.disk import prepare_for_disk
from kubefolio.publish.generations import add_generation
from kubefolio.publish.markdown_folder import write_pages
from kubefolio.publish.new_site import NewSite, refuse_among_pages, refuse_inside_site
from kubefolio.publish.record import BuildRecord, read_record, write_record
from kubefolio.publish.seal import remove_seal
from kubefolio.publish.styles import allow_sources, allow_styles
from kubefolio.rendering.look import has_our_look
from kubefolio.support.errors import KubefolioError, SettingsError
from kubefolio.support.git_ignore import exclude_from_git
from kubefolio.support.owner_file import read_duration
from kubefolio.support.terminal import is_owners_terminal


def _parse_every(_ctx: click.Context, _param: click.Parameter, text: str | None) -> timedelta | None:
    try:
        return None if text is None else read_duration(text)
    except ValueError as error:
        raise click.BadParameter(str(error)) from error


@click.command("build")
@site_options()
@private_option
@engine_option
@click.option("--site-dir", "-d", metavar="DIR", default="", help="Write to DIR, not to site/ or site-private/.")
@click.option(
    "--into", metavar="DIR", type=click.Path(path_type=Path), help="Publish in DIR. nginx serves DIR/current/site."
)
@click.option(
    "--every", metavar="10m", callback=_parse_every, is_eager=True, help="With --into: how often to build again."
)
@click.option("--metrics-port", type=click.IntRange(1, 65535), help="With --every: port for metrics and probes.")
@click.option(
    "--markdown",
    metavar="DIR",
    type=click.Path(path_type=Path),
    help="Only write the pages, for a MkDocs or Zensical site without the plugin. Hugo can't use them.",
)
@click.option(
    "--strict/--no-strict",
    default=None,
    help="Stop at a missed claim, a failed source or a broken link. The default, except with --every.",
)
@click.option("--unattended", is_flag=True, help="For CI: publish despite a missed claim or a broken link.")
@click.option(
    "--alerts",
    metavar="DIR",
    type=click.Path(path_type=Path),
    help="For CI: write what's newly wrong to DIR/message, and remember it in DIR/memory.",
)
@click.option("--accept-loss", is_flag=True, help="Build even if data on the old site can't be read any more.")
@click.option("--in-loop", is_flag=True, hidden=True, help="This is one of the builds of --every.")
@click.pass_context
def build_command(
    ctx: click.Context,
    into: Path | None,
    every: timedelta | None,
    metrics_port: int | None,
    markdown: Path | None,
    *,
    strict: bool | None = None,
    unattended: bool = False,
    alerts: Path | None = None,
    accept_loss: bool = False,
    site_dir: str = "",
    in_loop: bool = False,
) -> None:
    """Build the public site in site/ and scan it for private data. If anything fails, the old site stays."""
    if site_dir and (into or markdown):
        raise click.UsageError("-d, --into and --markdown each name a folder to write to. Choose one")
    if alerts and (every or markdown):
        raise click.UsageError("--alerts is for one whole build, so it can't go with --every or --markdown")
    if into:
        into = into.absolute()
    if is_owners_terminal():
        refresh_data()
    if every:
        if into is None:
            raise click.UsageError("--every needs --into DIR")
        from kubefolio.publish.loop import build_again  # noqa: PLC0415  # in the cluster only

        command = [sys.executable, "-m", "kubefolio", "build", "--into", str(into), "--in-loop"]
        command.append("--strict" if strict else "--no-strict")
        if accept_loss:
            command.append("--accept-loss")
        folder = Path(ctx.meta.get("folder") or Path.cwd())
        build_again(command, folder, into, every.total_seconds(), metrics_port)
    if markdown:
        show([_write_pages(markdown, accepts_loss=accept_loss)])
    else:
        if in_loop:
            _refuse_unasked_private_site()
        policy = _choose_policy(strict=strict, unattended=unattended)
        policy = replace(policy, accepts_loss=accept_loss, site_dir=site_dir)
        show([_build(into, policy, alerts, in_loop=in_loop)])


def _choose_policy(*, strict: bool | None, unattended: bool) -> Policy:
    """Return the policy that the flags ask for. `strict` is None without --strict and --no-strict."""
    if strict is not None:
        return STRICT if strict else POD
    return PIPELINE if unattended and not _is_for_pull_request() else STRICT


def _is_for_pull_request() -> bool:
    """Return whether CI runs this for a pull request. Its author watches that job, and it keeps no old site online."""
    return os.environ.get("GITHUB_REF", "").startswith("refs/pull/") or "CI_MERGE_REQUEST_IID" in os.environ


def _refuse_unasked_private_site() -> None:
    """Stop a pod's build if only `mkdocs.yml` asks for the private edition: the chart wouldn't protect that site."""
    if not read_overrides().get("edition") and read_options(CONFIG).get("edition") == "private":
        raise SettingsError(
            f"only {CONFIG} asks for the private site, so nothing is built. "
            f"Set 'edition: private' or 'edition: public' in the chart's values, or without the chart, {EDITION}"
        )


def _locate(folder: Path | str) -> Path:
    """Return a folder's path for the user's shell, which -C and -f don't take to the site."""
    return Path(click.get_current_context().meta.get("folder", ""), folder)


def _write_pages(folder: Path, *, accepts_loss: bool) -> ResultLine:
    site = open_site()
    if CONFIG.exists():  # otherwise site/ may be anything, such as the MkDocs project that gets the pages
        refuse_inside_site(folder, site.project)
    refuse_worse_site(site.edition.clusters, _compare_with(read_record(folder), Policy(accepts_loss=accepts_loss)))
    show([ResultLine.of(problem, "warning") for problem in (*site.problems, *judge_empty(site.edition))], err=True)
    files = site.render(folder)
    record = None if site.settings.is_example else sum_up(site.build)
    is_private = site.settings.edition == "private"
    write_pages(files, folder, record, is_private=is_private)
    wrote = f"Wrote {count(len(files), 'file')} to {_locate(folder)}"
    if is_private:
        return ResultLine("warning", f"{wrote}, with private data. Don't publish them.")
    return ResultLine("ok", wrote, next="kubefolio check FOLDER  # when it's built")


@contextmanager
def _saying_that_it_stopped(build: Build) -> Iterator[None]:
    """Show an error, and end with what became of the build and what to do."""
    try:
        yield
    except SettingsError:  # the build hasn't begun, and the message ends with what to type
        raise
    except KubefolioError as error:
        causes = [problem for problem in build.log.list_warnings() if problem.source or problem.cause == "takeover"]
        show([ResultLine.of(cause, "warning") for cause in causes if cause not in error.problems], err=True)
        code = show_error(error)
        step = "Correct what's marked above, and build again"
        is_only_strict = not list_blockers(build.log.reported, replace(build.policy, is_strict=False))
        if is_only_strict and list(error.problems) == list_blockers(build.log.reported, build.policy):
            step += ", or go on in spite of it with --no-strict"
        click.echo(f"\n  The build stopped, so the old site stays as it is. {step}.", err=True)
        click.get_current_context().exit(code)


def _read_chart_policy() -> dict[str, list[str]]:
    """Return `contentSecurityPolicy` of the chart's values. `doctor --deploy` reports mistakes in them."""
    from kubefolio.cli.deploy.writers.layout import find_values  # noqa: PLC0415  # for nginx only

    try:
        return msgspec.convert(read_config(Path(find_values())).get("contentSecurityPolicy"), dict[str, list[str]])
    except KubefolioError, OSError, ValueError:
        return {}


def _build(into: Path | None, policy: Policy, alerts: Path | None, *, in_loop: bool) -> ResultLine:
    """Build with the site's engine, scan every file, and publish: for nginx in `into`, else in the site's folder."""
    need_site()
    project = load_project(CONFIG)
    folder = Path(policy.site_dir) if policy.site_dir else project.output_dir
    if alerts:
        refuse_published_alerts(alerts, project, into or folder)
    build = Build(policy)
    with _saying_that_it_stopped(build):
        warnings, pages = _build_for_nginx(project, build, into) if into else _build_in_folder(project, build, folder)
    if alerts:
        write_ci_alerts(build, alerts)
    if into and in_loop:
        write_pod_alerts(build, into)

    show([ResultLine("warning", warning) for warning in warnings], err=True)
    if build.left_out.private:
        from kubefolio.cli.advice.old_builder import examine_builders  # noqa: PLC0415  # few sites need it

        show(list(examine_builders(build.left_out)), err=True)
    return _describe_build(build, project.settings, pages, into or _locate(folder))


def _build_in_folder(project: Project, build: Build, folder: Path) -> tuple[tuple[str, ...], int]:
    """Replace the site in a folder, and return the warnings and the number of pages."""
    new_site = build.new_site = NewSite(project.folder)
    try:
        is_configured = folder.resolve() == project.site_dir.resolve()
        new_site.aim(folder, project, is_configured=is_configured)
        build.policy = _compare_with(read_record(folder), build.policy)
        site = new_site.folder
        warnings = _run_engine(project, build, site)
        if has_our_look(site):  # other themes may load anything
            add_policies(site, project.settings.content_security_policy)
        pages = len(list_pages(site))
        record = sum_up(build)
        if not (build.policy.site_dir or build.site.is_private):  # a public site in -d may be meant for a commit
            exclude_from_git(folder)
        new_site.publish(record, is_sealed=_is_fit_to_publish(build, record))
    finally:
        new_site.discard()
    return warnings, pages


def _build_for_nginx(project: Project, build: Build, into: Path) -> tuple[tuple[str, ...], int]:
    """Add a generation to the folder that nginx serves, and return the warnings and the number of pages."""
    from kubefolio.publish.files import finish_site  # noqa: PLC0415  # for nginx only

    refuse_among_pages(into, project)
    if project.is_private_copy:
        refuse_inside_site(into, project)
    before = read_record(into / "current")
    build.policy = _adapt_to_nginx(_compare_with(before, build.policy), into, serves_public_site=before.is_public)
    with add_generation(into) as site:
        copy_committed_history(project)
        warnings = _run_engine(project, build, site)
        has_other_theme = not build.site.look
        allow_styles(site, everywhere=has_other_theme)
        allow_sources(site, project.settings.content_security_policy, with_styles=has_other_theme)
        finish_site(site, into / "current/site")
        write_record(sum_up(build), site.parent)
        remove_seal(site)  # docs/ may have a copy
        return warnings, len(list_pages(site))


def _run_engine(project: Project, build: Build, site: Path) -> tuple[str, ...]:
    """Build and scan a site in an empty folder, and return the warnings."""
    with working("Building the site"):
        warnings: tuple[str, ...] = load_engine(project.settings.engine).build_site(project, site, build)
    if build.site.is_private:
        prepare_for_disk(site, build.portfolio.site_url, has_folder_urls=not build.places.index)
    return warnings


def _compare_with(before: BuildRecord, policy: Policy) -> Policy:
    """Return the policy of a build that mustn't have less data than the site with this record."""
    return replace(policy, readable_before=before.readable, ids_before=before.cluster_ids)


def _is_fit_to_publish(build: Build, record: BuildRecord) -> bool:
    """Return whether a site is public, and no failed source kept the private names from its scan.

    A strict build stops at such a source, and a pipeline at such a snapshot. A plain snapshot lacks the names too, but
    by the owner's choice.
    """
    has_only_snapshots = not any(cluster.is_live for cluster in build.edition.clusters)
    has_opened_all = build.policy.is_strict or (build.policy.is_pipeline and has_only_snapshots)
    went_on_after_failure = record.sources_failed and not has_opened_all
    has_lost_names = went_on_after_failure and build.edition.names_known != "all"
    return record.is_public and not has_lost_names


def _adapt_to_nginx(policy: Policy, into: Path, *, serves_public_site: bool) -> Policy:
    """Return the policy for a build into the folder that nginx serves."""
    return replace(
        policy,
        last_data=find_last_data(into) if policy.stays_online else None,
        served=into / "current/site" if serves_public_site else None,
        nginx_allows=_read_chart_policy(),
        is_first_page=policy.stays_online and not (into / "current").exists(),
    )


def _describe_build(build: Build, settings: Settings, pages: int, folder: Path) -> ResultLine:
    """Return a build's last line, with what the scan can say about private data."""
    built = f"Built {count(pages, 'page')} in {folder}"
    if settings.edition == "private":
        return ResultLine("warning", f"{built}, with private data. Don't publish them.")
    if caveat := qualify_scan(build.edition, build.log.reported):
        return ResultLine("warning" if caveat == ONLINE_ALREADY else "ok", f"{built}. {caveat}")
    return ResultLine("ok", f"{built}, and found nothing private in them")
