"""Apply the overrides of the environment and the command line to a site's options."""

from __future__ import annotations

import os
import re
import shlex
from collections import defaultdict
from collections.abc import Mapping
from difflib import get_close_matches
from pathlib import Path
from typing import Any

from kubefolio.config.overrides import OVERRIDES, Overrides
from kubefolio.facts.snapshot import ENCRYPTED_FILE
from kubefolio.sources.gitops.files.settings import is_git_url
from kubefolio.sources.kubernetes.dump_files import is_dump
from kubefolio.sources.kubernetes.kubeconfig import list_context_names
from kubefolio.support.errors import SettingsError

SHORT_FORM = {"kubernetes": "context", "gitops": "url", "prometheus": "url"}
"""The option that a plain string sets: `kubernetes: homelab` means `kubernetes: {context: homelab}`."""
ONE_URL_ONLY = {
    "kubernetes": ("dump",),
    "gitops": (
        "path",
        "applied_by_hand",
        "ref",
        "environment",
        "environments",
        "token_file",
        "token_env",
        "pull_charts",
    ),
    "prometheus": ("token_file", "token_env", "username", "password_file", "password_env", "tenant"),
}
"""Options that only apply to one URL: another repository has other folders, and no other server may get a password."""
_SOURCE_OVERRIDES = (
    ("gitops", "pull_charts"),
    ("gitops", "applied_by_hand"),
    ("gitops", "max_work"),
    ("kubernetes", "max_work"),
    ("kubernetes", "kubeconfig"),
)
_ONLY_ONE = {
    "kubernetes": "clusters",
    "gitops": "GitOps repositories",
    "snapshot": "snapshots",
    "dump": "dumps",
    "clusters": "clusters",
}
"""Kinds of sources on the command line, in the plural."""


def expand(name: str, value: object) -> object:
    """Return the long form of a source's options; `-` is the current context, or the pod's service account.

    `!ENV` parses a name like `2024` as a number: it becomes text again, and msgspec parses the numbers that are needed.
    """
    if name == "kubernetes" and value == "-":
        return {}
    if isinstance(value, Mapping):
        return {key: _as_text(option) for key, option in value.items()}
    text = _as_text(value)
    return {SHORT_FORM[name]: text} if isinstance(text, str) and name in SHORT_FORM else text


def _as_text(value: object) -> object:
    return str(value) if isinstance(value, int) and not isinstance(value, bool) else value


def apply_overrides(options: Mapping[str, Any], overrides: Overrides) -> dict[str, Any]:
    """Return a file's options with the overrides; a source keeps its other options."""
    merged = dict(options)
    for option in OVERRIDES:
        if value := overrides.get(option):
            merged[option] = value
    given = _find_sources(overrides, options)
    if "clusters" in given:
        clusters = {str(name): cluster for name, cluster in merged["clusters"].items()}
        merged |= {"sources": None, "snapshot": None, **clusters[given["clusters"]], "clusters": None, "id": None}
        merged["cluster_names"] = list(dict.fromkeys((given["clusters"], *clusters)))
    if merged.get("clusters") and given:
        names = " or ".join(f"--from {name}" for name in merged["clusters"])
        raise SettingsError(f"mkdocs.yml has several clusters. Choose one: {names}")
    if "snapshot" in given:
        merged |= {"snapshot": given["snapshot"], "sources": None}
    if not isinstance(merged.get("sources") or {}, Mapping):
        return merged  # a mistake, which is reported with the others
    sources = dict(merged.get("sources") or {})
    for kind, text in given.items():
        if kind in SHORT_FORM:
            sources[kind] = _replace_source(kind, expand(kind, sources.get(kind)), text)
    if "dump" in given:
        cluster = _replace_source("kubernetes", expand("kubernetes", sources.get("kubernetes")), "-")
        sources["kubernetes"] = cluster | {"dump": given["dump"]}
    for kind, option in _SOURCE_OVERRIDES:
        source = expand(kind, sources.get(kind))
        if overrides.get(option) and isinstance(source, dict):
            sources[kind] = source | {option: overrides.get(option)}
    return {**merged, "sources": sources}


def _find_sources(overrides: Overrides, options: Mapping[str, Any]) -> dict[str, str]:
    """Return the name, path or URL of each overriding source, by its kind."""
    named = defaultdict(list)
    for text in overrides.get("sources", ()):
        kind, name = find_source(text, options)
        named[kind].append(name)
    sources = {}
    for kind, names in named.items():
        if len(names) > 1:
            listed = " and ".join(map(shlex.quote, names))
            raise SettingsError(f"{listed} are {len(names)} {_ONLY_ONE[kind]}. Choose one of them")
        sources[kind] = names[0]
    if "dump" in sources and "kubernetes" in sources:
        raise SettingsError(f"{sources['dump']} and {sources['kubernetes']} are 2 clusters. Choose one of them")
    if url := overrides.get("prometheus"):
        sources["prometheus"] = url
    return sources


def _replace_source(kind: str, known: object, text: str) -> dict[str, Any]:
    """Return a source's options with another context or URL."""
    key = SHORT_FORM[kind]
    options = dict(known) if isinstance(known, Mapping) else {}
    if options.get(key) != text:
        options = {name: value for name, value in options.items() if name not in ONE_URL_ONLY[kind]}
    is_current_context = kind == "kubernetes" and text == "-"
    return {**options, key: None if is_current_context else text}


def find_source(text: str, options: Mapping[str, Any]) -> tuple[str, str]:
    """Return the kind of a source on the command line, and its name, path or URL.

    In this order: a cluster of the site, a context (`-` for the current one), the output of kubectl, a folder, a
    snapshot, `owner/name` on GitHub, a Git URL.
    """
    contexts = list_contexts() if text != "-" else ()
    path = Path(os.path.abspath(Path(text).expanduser()))  # noqa: PTH100  # resolves `..`, but no symlinks
    if text in map(str, options.get("clusters") or ()):
        return "clusters", text
    if text == "-" or text in contexts:
        return "kubernetes", text
    if is_dump(path):
        return "dump", str(path)
    if path.exists() or path.name == ENCRYPTED_FILE:  # that one may only be on a collector's branch
        return ("gitops" if path.is_dir() else "snapshot"), str(path)
    if re.fullmatch(r"[\w-]+/[\w.-]+", text):
        return "gitops", f"https://github.com/{text}"
    if re.fullmatch(r"[\w-]+(\.[\w-]+)+/\S+", text):
        return "gitops", f"https://{text}"
    if is_git_url(text):
        return "gitops", text
    close = get_close_matches(text, contexts, 1)
    meant = f"Did you mean the context '{close[0]}'?" if close else f"Your contexts: {', '.join(contexts) or 'none'}."
    raise SettingsError(f"{text[:80]} isn't a context, folder, dump, snapshot or Git URL.\n{meant}")


def list_contexts() -> tuple[str, ...]:
    """Return the contexts of the kubeconfig, the current one first."""
    return list_context_names()
