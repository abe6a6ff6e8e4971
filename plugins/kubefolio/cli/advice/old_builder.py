"""Warn if another way to build the site, such as an older release in the pod, would publish private pages."""

import re
from collections.abc import Iterator
from contextlib import suppress
from importlib import metadata
from pathlib import Path

from kubefolio.authoring.page_files import PAGE_SUFFIXES, read_leniently
from kubefolio.authoring.unpublished.left_out import LeftOut
from kubefolio.cli.deploy.way import find_way
from kubefolio.cli.deploy.writers.layout import find_values
from kubefolio.cli.deploy.writers.values import read_section
from kubefolio.cli.deploy.writers.vendor import list_deployed_wheels
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.config.mkdocs_yml import GUARD, PLUGIN, list_config_files, list_plugins, read_config, read_config_file
from kubefolio.config.zensical_toml import ZENSICAL_FILE
from kubefolio.support.errors import KubefolioError
from kubefolio.support.versions import parse_semver

_RELEASE = r"(\d+\.\d+\.\d+)"
_PINNED = re.compile(rf"^[^#\n]*\bkubefolio(?:\[[\w,]*\])? *== *{_RELEASE}", re.MULTILINE)


def examine_builders(left_out: LeftOut) -> Iterator[ResultLine]:
    """Yield a warning for each file that builds the site without us, or with an older release than this one."""
    if not any(path.endswith(PAGE_SUFFIXES) for path in left_out.private):
        return
    yield from _examine_other_configuration()
    installed = parse_semver(metadata.version("kubefolio"))
    for place, release, step in _list_builders():
        version = parse_semver(release)
        if version and installed and version.numbers < installed.numbers:
            risk = "is older than this one, and may publish what this one keeps private"
            yield ResultLine("warning", f"{place} has kubefolio {release}, which {risk}. Before you push, {step}")


def _examine_other_configuration() -> Iterator[ResultLine]:
    """Yield a warning for each of a site's two configurations that its engine would build without us."""
    files = list_config_files(Path())
    for file in files if len(files) > 1 else ():
        config = read_config_file(file)
        if file.name == ZENSICAL_FILE and GUARD not in str(config):
            text = (
                f"{file} lacks {GUARD}, so `zensical build` publishes private pages. For the remedy: kubefolio doctor"
            )
            yield ResultLine("warning", text)
        elif file.name != ZENSICAL_FILE and PLUGIN not in list_plugins(config):
            text = f"{file} lacks the {PLUGIN} plugin, so `mkdocs build` publishes private pages"
            yield ResultLine("warning", f"{text}. Add the plugin there too, or delete that file")


def _list_builders() -> Iterator[tuple[str, str, str]]:
    """Yield each file that chooses the release for CI or the pod, with that release, and how to update it."""
    for wheel in list_deployed_wheels():
        yield "vendor/", wheel.name.split("-")[1], f"run: kubefolio init --deploy {find_way() or 'pages'}"
    for file in sorted((*Path().glob("requirements*.txt"), *Path().glob("docs/requirements*.txt"))):
        for release in _PINNED.findall(read_leniently(file)):
            yield file.as_posix(), release, "raise that version"
    with suppress(KubefolioError, OSError):  # `doctor --deploy` reports mistakes in the values
        values = read_config(Path(find_values()))
        tag = re.match(_RELEASE, str(read_section(values, "image").get("tag")))
        if tag and values.get("mode", "live") == "live":
            yield find_values(), tag[1], "remove or change image.tag"
