"""Keep the chart's value `kinds`, which decides what a release's role may list, equal to the site's option."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, suppress
from pathlib import Path
from typing import Any

import yaml

from kubefolio.cli.deploy.writers import layout
from kubefolio.cli.deploy.writers.values import read_section
from kubefolio.cli.setup.writers.join import Edit, save_edits
from kubefolio.cli.setup.writers.join.setting import set_option
from kubefolio.config.mkdocs_yml import read_config_file
from kubefolio.facts.kind_names import list_full_names
from kubefolio.support.errors import SettingsError

_Release = Callable[[], AbstractContextManager[None]]


def list_reading_releases() -> list[tuple[_Release, Path]]:
    """Return each release that reads the cluster with the site's options, and the file with its values."""
    releases: list[_Release] = [layout.first_release, layout.second_release]
    if layout.has_collector():  # else that folder may have anything of the owner's
        releases.append(layout.collector_release)
    reading = []
    for release in releases:
        with release():
            file = Path(layout.find_values())
            values = read_config_file(file)
            is_pod = values and values.get("mode", "live") == "live"
            if is_pod or read_section(values, "collector").get("site"):
                reading.append((release, file))
    return reading


def has_kinds(values: dict[str, Any], kinds: Sequence[str]) -> bool:
    """Return whether a release's values name exactly the kinds that the site reads."""
    written = values.get("kinds") or []
    return isinstance(written, list) and set(map(str, written)) == set(list_full_names(kinds))


def update_kinds(kinds: Sequence[str]) -> list[str]:
    """Set `kinds` in the values of each release that reads the cluster; return the paths of the changed files."""
    edits = []
    for _, file in list_reading_releases():
        values = read_config_file(file)
        if has_kinds(values, kinds):
            continue
        wanted = list(list_full_names(kinds))
        with suppress(SettingsError, yaml.YAMLError):  # as with an anchor. The owner then gets the line to write
            text = set_option(file, ["kinds"], wanted)
            if yaml.safe_load(text) == values | {"kinds": wanted}:
                edits.append(Edit.keeping_form(file, text))
    save_edits(edits)
    return [edit.file.as_posix() for edit in edits]
