"""`kubefolio init` in a site that exists."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import click

from kubefolio.authoring.page_files import read_leniently
from kubefolio.cli.engine import ENGINES
from kubefolio.cli.options import CONFIG
from kubefolio.cli.own_options import describe_edit, list_origins, to_option
from kubefolio.cli.setup.writers.join import Edit, choose_prefix, plan_edits, save_edits
from kubefolio.cli.setup.writers.join.engine import find_engines
from kubefolio.cli.setup.writers.join.home import plan_stack
from kubefolio.cli.setup.writers.starter import name_cluster
from kubefolio.cli.terminal.output import ResultLine, choose
from kubefolio.collect.stated.concealed_exposure import conceal_exposure
from kubefolio.config.load import load_settings, parse_settings
from kubefolio.config.mkdocs_yml import GUARD, PLUGIN, list_config_files, list_plugins, read_config, read_config_file
from kubefolio.config.overrides import read_overrides
from kubefolio.config.settings import Settings
from kubefolio.config.zensical_toml import ZENSICAL_FILE
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.privacy.decisions import FILE
from kubefolio.support.files import package_path
from kubefolio.support.mermaid import may_have_diagram

_MENU_FILES = {"awesome-nav": ".nav.yml", "awesome-pages": ".pages", "literate-nav": "SUMMARY.md"}
"""Plugins that make the menu → the file that they read."""
_OTHER_MERMAID = (
    "Your site now serves Mermaid 11 itself. Zensical loads Mermaid 12 from a CDN, so diagrams may look different.\n"
    "To keep them as they were, put that version's mermaid.min.js into docs/, and list it in extra_javascript."
)


def can_join(folder: Path) -> bool:
    """Return whether a folder has a site without kubefolio."""
    return bool(list_config_files(folder)) and PLUGIN not in list_plugins(read_config(folder / CONFIG))


def join_site(
    folder: Path,
    about: str,
    enter: str,
    *,
    asks: bool = False,
    tunnels: Sequence[str] = (),
    exposure: StatedExposure | None = None,
    facts: FactSet | None = None,
    gets_recipe: bool = False,
) -> list[ResultLine]:
    """Add kubefolio to a site, and return what changed.

    `about` are its sources as on the command line, and `enter` is the command that leads to its folder.
    `gets_recipe` says that the steps for the owner's pipeline come next.
    """
    engine, about_engine = _choose_engine(folder, asks=asks)
    files = list_config_files(folder)
    config = read_config_file(files[-1] if engine == "zensical" else files[0])
    prefix = choose_prefix(folder, config)
    options: dict[str, Any] = {"look": False, "prefix": prefix, **list_origins(folder, about)}
    if engine != "mkdocs":
        options["engine"] = engine
    if tunnels:
        options["sources"]["kubernetes"] = name_cluster(options["sources"]["kubernetes"], tunnels)
    if exposure:
        options["exposure"] = to_option(
            conceal_exposure(exposure, (facts or FactSet(),), load_settings(folder / CONFIG, {})).option
        )
    parse_settings(options, folder)  # nothing is saved that the next command would refuse
    edits = plan_edits(folder, options)
    if not (folder / FILE).exists():
        edits.append(Edit.keeping_form(folder / FILE, package_path(f"assets/starter/{FILE}").read_text("utf-8")))
    save_edits(edits)
    steps = (
        f"{enter}kubefolio serve  # preview the site\n"
        "kubefolio review  # choose what may be public\n"
        "kubefolio build  # write the public site"
    )
    findings = [ResultLine("ok", f"Added the cluster's pages to your site, below {prefix}", next=steps), about_engine]
    findings += map(describe_edit, edits)
    if len(files) == 1 and engine != "zensical":
        findings.append(ResultLine("skipped", f"{GUARD} only stops `zensical build`, which would skip both plugins"))
    findings += (ResultLine("warning", text) for text in _list_warnings(folder, config, options))
    return [*findings, *_describe_guard(folder, engine, gets_recipe=gets_recipe)]


def offer_stack(settings: Settings) -> list[ResultLine]:
    """Add the picture of the stack to the home page of the owner's site in this folder, if they agree."""
    edits = [] if settings.look or settings.is_example else plan_stack(Path(), settings.engine)
    if not (edits and click.confirm(f"\n  Add a picture of your stack to {edits[0].file}?", default=True)):
        return []
    save_edits(edits)
    return list(map(describe_edit, edits))


def _choose_engine(folder: Path, *, asks: bool) -> tuple[str, ResultLine]:
    """Return the engine that builds the site, and a line that says how that's known."""
    if engine := read_overrides().get("engine"):
        return engine, ResultLine("ok", f"{ENGINES.get(engine, engine)} builds it")
    clues = find_engines(folder)
    if len(clues) > 1 and asks:
        rows = [(ENGINES[clue.engine], f"as in {clue.file}") for clue in clues]
        clues = [clues[choose("What builds your site?", rows)]]
    chosen, *others = clues
    text = f"{ENGINES[chosen.engine]} builds it, as in {chosen.file}"
    for other in others:
        text += f". If it's {ENGINES[other.engine]}, as in {other.file}, add 'engine: {other.engine}' below '{PLUGIN}'"
    return chosen.engine, ResultLine("warning" if others else "ok", text)


def _list_warnings(folder: Path, config: Mapping[str, Any], options: Mapping[str, Any]) -> Iterator[str]:
    for plugin, file in _MENU_FILES.items():
        if plugin in list_plugins(config):
            yield f"{plugin} makes your menu. If your {file} lists all sections, add {options['prefix']} to it."
    pages = (folder / str(config.get("docs_dir") or "docs")).rglob("*.md")
    if options.get("engine") == "zensical" and any(may_have_diagram(read_leniently(page)) for page in pages):
        yield _OTHER_MERMAID


def _describe_guard(folder: Path, engine: str, *, gets_recipe: bool) -> Iterator[ResultLine]:
    stops = "From now on `zensical build` stops, because it would leave out the cluster's pages and the scan."
    if engine == "zensical" and gets_recipe:  # other advice would have them install kubefolio in their image
        yield ResultLine("skipped", f"{stops}\nUse `kubefolio build`, as in the steps below.")
    elif engine == "zensical":
        yield ResultLine("warning", f"{stops}\nWherever you run it, install kubefolio and use `kubefolio build`.")
    elif (folder / ZENSICAL_FILE).exists():
        yield ResultLine("warning", f"{stops}\nUse: kubefolio build --engine zensical")


def examine_guard(folder: Path, engine: str) -> list[ResultLine]:
    """Return a warning if Zensical is in use, and its own command would build the site without us."""
    files = list_config_files(folder)
    if not files or GUARD in str(read_config_file(files[-1])):
        return []
    if engine != "zensical" and all(clue.engine != "zensical" for clue in find_engines(folder)):
        return []
    text = (
        "`zensical build` passes without the cluster's pages and the scan. Use: kubefolio build --engine zensical\n"
        f"To make it stop, add \"{GUARD}\" to the 'modules' of the 'macros' plugin in {files[-1].name}.\n"
        "If that plugin is new, also set its 'render_by_default' to false."
    )
    return [ResultLine("warning", text, "Engine")]
