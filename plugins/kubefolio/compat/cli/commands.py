"""The commands of 0.1.0 that write something."""

import json
import re
import sys
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from urllib.parse import urlsplit

import click
from msgspec import structs

from kubefolio.cli.options import CONFIG, site_options
from kubefolio.cli.site import OwnSite
from kubefolio.cli.snapshot import is_safe_from_git, save_snapshot
from kubefolio.cli.terminal.output import Finding, count, show
from kubefolio.compat.cli.forward import PATH, forward
from kubefolio.compat.notice import notify_ignored
from kubefolio.compat.options import OLD_PUBLIC_FILE
from kubefolio.compat.policy import format_policy, write_policy
from kubefolio.config.load import load_settings
from kubefolio.core.errors import SettingsError
from kubefolio.core.files import write_whole
from kubefolio.core.owner_file import read_duration
from kubefolio.facts.snapshot import PUBLIC_FILE
from kubefolio.measures import load_catalogue
from kubefolio.pipeline.edition import make_public
from kubefolio.pipeline.publish.loop import build_again
from kubefolio.pipeline.recording.history import skim_history
from kubefolio.pipeline.recording.recorder import record_state
from kubefolio.rendering.pages.layout import write_tree
from kubefolio.sources.kubernetes.rbac import render_rbac


@click.command("collect")
@site_options()
@click.option("--output", "-o", **PATH)
@click.option("--history", **PATH)
@click.option("--allow-missing", "--accept-loss", is_flag=True)
@click.pass_context
def collect_command(ctx: click.Context, output: Path | None, history: Path | None, *, allow_missing: bool) -> None:
    """Save a snapshot: a private one, unless there's --edition public."""
    edition = ctx.meta["old_flags"].get("--edition", "private")
    settings = structs.replace(load_settings(CONFIG), edition=edition)
    file = output or Path(OLD_PUBLIC_FILE if edition == "public" else PUBLIC_FILE)
    if edition == "private" and file.name == PUBLIC_FILE and not is_safe_from_git(file):
        raise SettingsError(f"Git doesn't ignore {file}, so it can't have private data. Choose another: -o FILE")
    if history:
        settings = structs.replace(settings, history=str(history))
        skim_history(history)  # a damaged one stops the command before it writes anything
    facts = save_snapshot(settings, file, accept_loss=allow_missing, allow_missing=allow_missing, records=False)
    if history and not facts.example:
        public = make_public(settings, facts, lambda _: None)
        catalogue = load_catalogue(settings.measures, settings.standard)
        record_state(public.clusters[0], settings, public, catalogue, lambda _: None, CONFIG)
    show([Finding("ok", f"Saved {file}, with {edition} data")], err=True)


@click.command("render")
@site_options()
@click.option("--language", default="en")
@click.argument("folder", **PATH)
def render_command(folder: Path, language: str) -> None:
    """Write the generated pages to FOLDER."""
    site = OwnSite()
    site.site = replace(site.site, language=language)
    files = site.render(folder)
    write_tree(files, folder)
    show([*site.problems, Finding("ok", f"Wrote {count(len(files), 'file')} to {folder}")], err=True)


def _parse_interval(text: str) -> timedelta:
    """Parse the time between builds; with `0s`, only a new commit starts one."""
    return timedelta.max if text == "0s" else read_duration(text)


@click.command("publish")
@click.option("-C", "folder", default=".", type=click.Path(path_type=Path))
@click.option("--into", required=True, **PATH)
@click.option("--once", is_flag=True)
@click.option("--interval", default="10m", type=_parse_interval, metavar="10m")
@click.option("--gate/--no-gate", default=True)
@click.option("--metrics-port", type=click.IntRange(0, 65535))
@click.option("--metrics-address", default="127.0.0.1")
def publish_command(
    *,
    folder: Path,
    into: Path,
    once: bool,
    interval: timedelta,
    gate: bool,
    metrics_port: int | None,
    metrics_address: str,
) -> None:
    """Build the site again and again, and switch to each good one."""
    if not gate:
        notify_ignored("every site is scanned, so --no-gate")
    if once:
        forward("build", "-C", folder, "--into", into)
        return
    command = [sys.executable, "-m", "kubefolio", "build", "--into", str(into)]
    build_again(command, folder.absolute(), into, interval.total_seconds(), metrics_port, address=metrics_address)


@click.command("csp")
@click.option("--output", "-o", **PATH)
@click.argument("site", type=click.Path(exists=True, file_okay=False, path_type=Path))
def csp_command(site: Path, output: Path | None) -> None:
    """Print the Content-Security-Policy of a built SITE, as a line for nginx."""
    if output:
        write_policy(site, output)
    else:
        click.echo(format_policy(site), nl=False)


@click.command("rbac")
@click.option("--namespace", "-n", default="kubefolio")
def rbac_command(namespace: str) -> None:
    """Print a service account with the ClusterRole that kubefolio needs."""
    if not re.fullmatch(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", namespace):
        raise click.BadParameter("use up to 63 lower-case letters, digits and -", param_hint="--namespace")
    click.echo(render_rbac(namespace), nl=False)


@click.command("init")
@site_options()
@click.option("--name", default="My homelab")
@click.option("--role", default="")
@click.option("--summary", default="")
@click.option("--site-url", default="")
@click.option("--yes", "-y", is_flag=True, expose_value=False)
@click.argument("folder", default=".", **PATH)
def init_command(folder: Path, name: str, role: str, summary: str, site_url: str) -> None:
    """Create a site in FOLDER."""
    if site_url and not urlsplit(site_url).scheme:
        raise click.BadParameter("begin it with https://", param_hint="--site-url")
    forward("init", folder, "--name", name, "--deploy", "none", "--yes")
    file = folder / "mkdocs.yml"
    text = file.read_text(encoding="utf-8")
    for before, answer in (("role: ", role), ("lead: ", summary), ("[SITE_URL, ", site_url)):
        default = re.search(f'{re.escape(before)}".*"', text)
        if answer and default:
            text = text.replace(default[0], before + json.dumps(answer, ensure_ascii=False), 1)
    write_whole(file, text.encode(), mode=0o644)
