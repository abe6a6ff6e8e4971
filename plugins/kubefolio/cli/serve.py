"""`kubefolio serve`: the site of this folder, with real names, on this computer only."""

from __future__ import annotations

import logging
import shlex
import socket
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path

import click

from kubefolio.cli.deploy.fetch_data import refresh_data
from kubefolio.cli.deploy.writers.layout import find_values
from kubefolio.cli.engine import load_engine
from kubefolio.cli.options import CONFIG, engine_option, need_site, site_options
from kubefolio.cli.terminal.output import ResultLine, show, working
from kubefolio.cli.terminal.port import hold_port, port_option
from kubefolio.cli.terminal.signals import stopping_once
from kubefolio.config.load import load_settings
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.overrides import override, read_overrides
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import Problem


@click.command("serve")
@site_options()
@engine_option
@port_option
@click.option("--public", is_flag=True, help="Show what visitors get, without private names and data.")
@click.pass_context
def serve_command(ctx: click.Context, port: int | None = None, *, public: bool = False) -> None:
    """Preview your site while you edit. It shows real names, so only this computer can open it.

    Press Enter to read your cluster again.
    """
    need_site()
    ctx.with_resource(override(edition="public" if public else "private"))
    refresh_data()
    settings = load_settings(CONFIG)  # report mistakes before anything starts
    if settings.sources.kubernetes:
        _mention_pods_history(settings.sources.kubernetes)
    serve(listener=ctx.with_resource(hold_port(port)))


def _mention_pods_history(cluster: KubernetesSettings) -> None:
    """Say that a site that runs in the cluster has a history of its own, and how to preview with that."""
    with suppress(SettingsError):  # `doctor --deploy` reports it
        if read_config(Path(find_values())).get("mode") == "live" and "history" not in read_overrides():
            from kubefolio.cli.deploy import argocd  # noqa: PLC0415  # slow to import

            site = argocd.read_application()
            if not argocd.has_pod(site, cluster):
                return
            pod = f"{shlex.join(argocd.name_kubectl(cluster))} exec -n {site.namespace} deploy/{site.name} -c builder"
            steps = (
                f"{pod} -- sh -c 'cat $KUBEFOLIO_HISTORY' > ~/pod-history.jsonl",
                "KUBEFOLIO_HISTORY=~/pod-history.jsonl kubefolio serve",
            )
            text = "The site in your cluster has its own history, so uptime and trends may differ here. To use it:"
            show([ResultLine("skipped", text, next="\n".join(steps))], err=True)


def show_address(url: str) -> None:
    click.echo(f"\n  Open {click.style(url, bold=True)} (only this computer can)")


def serve(
    when_built: Callable[[str], None] = show_address,
    listener: socket.socket | None = None,
    when_updated: Callable[[], None] = lambda: None,
) -> None:
    """Serve the site in the current folder until Ctrl-C; `when_built` is called once, with its URL.

    `listener` holds the port; without it, the first free one is taken.
    """
    context = click.get_current_context()
    last_level = logging.INFO
    is_open = False
    before_address: list[ResultLine] = []

    def on_log(level: int, problem: Problem) -> None:
        nonlocal last_level, is_open
        has_stopped = last_level >= logging.ERROR
        last_level = level
        text = problem.text
        if problem.cause == "serving":
            spinner.close()
            is_open = True
            show(before_address, err=True)
            when_built(problem.subject)
        elif problem.cause == "metrics-pending" and not is_open:
            before_address.append(ResultLine("skipped", text))
        elif problem.cause == "metrics-pending":
            show([ResultLine("skipped", text)], err=True)
        elif problem.cause == "metrics-read":
            show([ResultLine("ok", text)], err=True)
        elif problem.cause == "reloaded" and not has_stopped:
            show([ResultLine("ok", "Updated")])
            when_updated()
        elif level >= logging.WARNING:
            with context.scope(cleanup=False):  # a request for a missing page is logged in its own thread
                show([ResultLine("error" if level > logging.WARNING else "warning", text)], err=True)

    with stopping_once(), listener or hold_port(None) as held, ExitStack() as spinner:
        host, port = held.getsockname()
        spinner.enter_context(working("Building the site"))
        load_engine(load_settings(CONFIG).engine).serve_site(CONFIG, f"{host}:{port}", on_log, held)
