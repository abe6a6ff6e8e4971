"""A site as its files and the command's overrides describe it. A command loads it once, and passes it on."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field, replace
from pathlib import Path
from typing import Any

import msgspec
import yaml

from kubefolio.config.load import load_settings
from kubefolio.config.mkdocs_yml import (
    PLUGIN,
    find_options,
    locate_config,
    locate_options,
    read_config_file,
    select_options,
)
from kubefolio.config.settings import Settings
from kubefolio.support.frozen import frozen
from kubefolio.support.yaml_nodes import child


@frozen
class Project:
    """The owner's site. Load it again after writing one of its files, and never keep it in a global variable."""

    config_file: Path
    """Its `mkdocs.yml`, which may stand for a file with another name, or be missing."""
    settings: Settings
    config: Mapping[str, Any] = field(compare=False)
    """All of its configuration. Changing the menu, say, changes neither facts nor measures, so it isn't compared."""
    options_config: Mapping[str, Any] = field(compare=False)
    """The configuration with the plugins' options. It's `config`, unless `zensical.toml` leaves them to MkDocs'."""

    @property
    def folder(self) -> Path:
        """Return the folder of `mkdocs.yml`."""
        return self.config_file.parent

    @property
    def docs(self) -> Path:
        """Return the folder of the owner's pages."""
        return self.folder / str(self.config.get("docs_dir") or "docs")

    @property
    def site_dir(self) -> Path:
        """Return the folder that the owner uploads."""
        return self.folder / str(self.config.get("site_dir") or "site")

    @property
    def private_site_dir(self) -> Path:
        """Return the folder for the private edition of a public site."""
        return self.folder / "site-private"

    @property
    def is_private_copy(self) -> bool:
        """Return whether a flag or a variable asks for the private edition, of a site that's otherwise public."""
        if self.settings.edition != "private":
            return False
        for _, options in find_options(self.config_file):
            edition = child(options, "edition")
            if edition and edition.tag == "!ENV":  # without its variables, it has its last item
                return not (isinstance(edition, yaml.SequenceNode) and edition.value[-1].value == "private")
        return self.options_of().get("edition") != "private"

    @property
    def output_dir(self) -> Path:
        """Return the folder that gets this edition, unless the command names another."""
        return self.private_site_dir if self.is_private_copy else self.site_dir

    @property
    def published_folders(self) -> list[Path]:
        """Return the folders whose files an engine copies into the site: the pages, and the theme's overrides."""
        theme = self.config.get("theme")
        overrides = theme.get("custom_dir") if isinstance(theme, dict) else None
        return [self.docs, self.folder / str(overrides)] if overrides else [self.docs]

    @property
    def committed_history(self) -> Path:
        """Return the history that the site's options name, even if `$KUBEFOLIO_HISTORY` records elsewhere."""
        return self.folder / str(self.options_of().get("history") or "history.jsonl")

    def options_of(self, plugin: str = PLUGIN) -> dict[str, Any]:
        """Return a plugin's options as the owner wrote them; empty if the site lacks it."""
        return select_options(self.options_config, locate_options(self.config_file), plugin)

    def of_cluster(self, name: str) -> Project:
        """Return the site as if it only had the cluster with this name. A site's only cluster has no name."""
        return replace(self, settings=self.settings.of_cluster(name)) if name else self

    def with_settings(self, **changes: object) -> Project:
        """Return the site with other values for some of its settings."""
        return replace(self, settings=msgspec.structs.replace(self.settings, **changes))


def load_project(config_file: Path, options: Mapping[str, Any] | None = None, site_url: str | None = None) -> Project:
    """Return the site with this `mkdocs.yml`. An engine passes the plugin's options and the address that it has.

    Raises:
        SettingsError: the configuration or `public.yml` has a mistake.
    """
    unloaded = describe_project(config_file, Settings())  # it only lacks the settings
    if options is None:
        options = unloaded.options_of(PLUGIN)
    site_url = site_url or str(unloaded.config.get("site_url") or "")
    return replace(unloaded, settings=load_settings(config_file, options, site_url))


def describe_project(config_file: Path, settings: Settings) -> Project:
    """Return the site with this `mkdocs.yml`, for a command that has its settings already, such as `init`."""
    file = locate_config(config_file)
    options_file = locate_options(config_file)
    config = read_config_file(file)
    options_config = config if options_file == file else read_config_file(options_file)
    return Project(config_file, settings, config, options_config)
