"""Record the versions that build a site which isn't deployed, and warn when that record is out of date."""

from __future__ import annotations

from collections.abc import Iterator

from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.output import Finding, shorten
from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins, read_config
from kubefolio.core.errors import SettingsError
from kubefolio.scaffold.installed_versions import list_unrecorded_packages, record_versions
from kubefolio.scaffold.packages import REQUIREMENTS, find_requirements
from kubefolio.scaffold.record import read_record
from kubefolio.scaffold.vendor import list_deployed_wheels


def save_versions() -> Finding:
    """Record the installed versions in this folder's site, and return what to say about it."""
    file = record_versions()
    return Finding("ok", f"Recorded the versions that build it in {file}, and kubefolio in vendor/")


def describe_replaced_versions() -> Finding:
    """Return the notice that the versions which a new site recorded have given way to those of its deployment."""
    file = find_requirements()
    if file == REQUIREMENTS:
        return Finding("ok", f"{file} now has the versions that kubefolio was tested with, instead of this computer's")
    return Finding("ok", f"{file} no longer has this computer's versions, because your own requirements decide in CI")


def refuse_to_record(way: str) -> None:
    """Raise a SettingsError if this folder has no site, or if its deployment decides the versions.

    `way` is how the site is published, as `init --deploy` calls it.
    """
    if PLUGIN not in list_plugins(read_config(CONFIG)):
        raise SettingsError("There's no site with kubefolio here. First run this without --record-versions")
    if list_deployed_wheels():
        step = f"kubefolio init --deploy {way or 'pages'}"
        raise SettingsError(f"{find_requirements()} has the versions of your deployment. To update them: {step}")


def check_recorded_versions() -> Iterator[Finding]:
    """Yield a warning if a site that isn't deployed is now built with other versions than it has recorded."""
    if read_record().is_deployed:
        return
    if packages := list_unrecorded_packages():
        text = f"{find_requirements()} lacks the version that you run of {shorten(packages, 3)}"
        yield Finding("warning", text, "Version", next="kubefolio init --record-versions")
