"""Translate the plugins, options and environment variables of 0.1.0."""

import re
import shlex
import textwrap
from collections.abc import Mapping
from contextlib import suppress
from copy import deepcopy
from pathlib import Path
from typing import Any

import msgspec

from kubefolio.compat.notice import notify, notify_ignored, notify_renamed
from kubefolio.core.errors import SettingsError
from kubefolio.privacy.aliases import KEY
from kubefolio.privacy.decisions import Choice, Decisions

OLD_PLUGINS = {
    "kubefolio/facts": "'kubefolio', with 'redirects: true'",
    "kubefolio/claims": "'kubefolio'",
    "kubefolio/pages": "'kubefolio'",
    "kubefolio/portfolio": "the 'portfolio' option of 'kubefolio'",
}
RENAMED = {
    "ledger": "claims",
    "portfolio.summary": "portfolio.lead",
    "portfolio.place": "portfolio.location",
    "portfolio.history": "history",
}
IGNORED = (
    "fonts",
    "cache",
    "sources.gitops.max_file_bytes",
    "sources.gitops.max_commits",
    "sources.gitops.last_commits",
    "sources.gitops.authors",
    "sources.kubernetes.connect_timeout_s",
    "sources.kubernetes.attempts",
    "sources.prometheus.connect_timeout_s",
    "sources.prometheus.attempts",
)
"""Options that only tuned something."""
SOURCE_VARIABLES = ("KUBEFOLIO_SNAPSHOT", "KUBEFOLIO_CONTEXT", "KUBEFOLIO_GITOPS")
MAX_LEAD = 200
OLD_PUBLIC_FILE = "public-snapshot.json"


class _Publish(msgspec.Struct, forbid_unknown_fields=True):
    domains: tuple[str, ...] = ()
    registries: tuple[str, ...] = ()
    git_hosts: tuple[str, ...] = ()
    node_names: bool = False
    texts: tuple[str, ...] = ()


def merge_plugins(plugins: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of each plugin, with those of the four old ones added to `kubefolio`, whose own win."""
    old_names = [name for name in OLD_PLUGINS if name in plugins]
    if not old_names:
        return dict(plugins)
    merged: dict[str, Any] = {"redirects": True}
    for name in (*old_names, "kubefolio"):
        options = plugins.get(name) or {}
        if not isinstance(options, Mapping):
            raise SettingsError(f"mkdocs.yml: {name}: write its options as 'key: value'")
        if name in OLD_PLUGINS:
            notify_renamed(f"the '{name}' plugin", OLD_PLUGINS[name])
        _merge_into(merged, {"portfolio": options} if name == "kubefolio/portfolio" else options)
    return {**plugins, "kubefolio": merged}


def _merge_into(merged: dict[str, Any], options: Mapping[str, Any]) -> None:
    for key, value in options.items():
        if isinstance(value, Mapping) and isinstance(merged.get(key, {}), dict):
            _merge_into(merged.setdefault(key, {}), value)
        elif value is not None or key not in merged:
            merged[key] = value


def upgrade_options(options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of `kubefolio` in their new forms. `publish` is for `read_publish`."""
    upgraded = deepcopy(dict(options))
    upgraded.pop("publish", None)
    for old, new in RENAMED.items():
        if value := _take(upgraded, old):
            notify_renamed(f"the '{old}' option", f"'{new}'")
            section, _, key = new.rpartition(".")
            upgraded.get(section, upgraded).setdefault(key, _shorten(value) if key == "lead" else value)
    if _take(upgraded, "portfolio.proof"):  # `compat.blocks` shows it
        notify_renamed("the 'portfolio.proof' option", "'portfolio.targets', with the 'targets' block")
    if isinstance(aliases := upgraded.get("aliases"), dict) and aliases.get("key_env"):
        notify_renamed("the 'aliases.key_env' option", f"the environment variable {KEY}")
    _drop_ignored(upgraded)
    if isinstance(clusters := upgraded.get("clusters"), dict):
        for cluster in clusters.values():
            _drop_ignored(cluster)
    return upgraded


def _take(options: object, path: str) -> object:
    """Remove the option at a path such as `portfolio.place`, and return it; None if it isn't set."""
    if not isinstance(options, dict):
        return None
    key, _, rest = path.partition(".")
    return _take(options.get(key), rest) if rest else options.pop(key, None)


def _drop_ignored(options: object) -> None:
    for path in IGNORED:
        if _take(options, path) is not None:
            notify_ignored(f"the '{path}' option")


def _shorten(summary: object) -> object:
    """Return a summary, or one for each language, at the length of a lead; a longer one stops a strict build."""
    if isinstance(summary, dict):
        return {language: _shorten(text) for language, text in summary.items()}
    if isinstance(summary, str) and len(summary) > MAX_LEAD:
        notify(f"the 'portfolio.summary' option is cut to {MAX_LEAD} characters. Shorten it")
        return textwrap.shorten(summary, MAX_LEAD, placeholder="…")
    return summary


def read_publish(options: Mapping[str, Any], *, is_reviewed: bool) -> Decisions | None:
    """Return the decisions in the `publish` option; None without it, or once `public.yml` replaces it."""
    if not options.get("publish"):
        return None
    if is_reviewed:
        notify_ignored("public.yml decides what's public, so the 'publish' option")
        return None
    notify_renamed("the 'publish' option", "public.yml: kubefolio review")
    try:
        publish = msgspec.convert(options["publish"], _Publish)
    except msgspec.ValidationError as error:
        raise SettingsError(f"mkdocs.yml: publish: {error}") from error
    return Decisions(
        domains=Choice(publish=(*publish.domains, *publish.registries, *publish.git_hosts)),
        names=Choice(publish=publish.texts),
        nodes="publish" if publish.node_names else "ask",
    )


def upgrade_environment(environment: Mapping[str, str], options: Mapping[str, Any]) -> dict[str, str]:
    """Return the environment with the old variables as KUBEFOLIO_FROM, unless `!ENV` put them into the options."""
    sources = []
    for variable in SOURCE_VARIABLES:
        value = environment.get(variable)
        if value and not _contains(options, value):
            notify_renamed(variable, "KUBEFOLIO_FROM")
            sources.append(value)
    return {"KUBEFOLIO_FROM": shlex.join(sources), **environment}


def _contains(options: object, value: str) -> bool:
    if isinstance(options, Mapping):
        return any(_contains(option, value) for option in options.values())
    return str(options) == value


def find_old_public_file(options: Mapping[str, Any]) -> Path | None:
    """Return the public snapshot that a site of 0.1.0 is built from; its `snapshot.json` is the private one."""
    file = Path(str(options.get("snapshot")))
    return file if file.name == OLD_PUBLIC_FILE else None


def notify_objectives(measures: str) -> None:
    """Name the new place of targets, if the owner's file of measures has one."""
    with suppress(OSError):  # its reader reports that
        if re.search(rb"^[^#\n]*\bobjective: *\d", Path(measures).read_bytes(), re.MULTILINE):
            notify_renamed(f"'objective' in {Path(measures).name}", "the 'portfolio.targets' option")
