"""Check that the role of each release follows the option `kinds`."""

from __future__ import annotations

from collections.abc import Iterator

from kubefolio.cli.deploy.edition import read_effective_values
from kubefolio.cli.deploy.way import find_way
from kubefolio.cli.deploy.writers.kinds import has_kinds, list_reading_releases
from kubefolio.cli.deploy.writers.layout import find_application
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.config.mkdocs_yml import read_config_file
from kubefolio.config.settings import Settings
from kubefolio.facts.kind_names import list_full_names


def check_kinds(settings: Settings, *, can_update: bool = True) -> Iterator[ResultLine]:
    """Yield a warning for each release whose role lacks a named kind, or has another. `init` can update most."""
    line = f"kinds: [{', '.join(list_full_names(settings.kinds))}]"
    step = f"kubefolio init --deploy {find_way()}  # sets it; then commit and push" if can_update else ""
    for release, file in list_reading_releases():
        if not has_kinds(read_config_file(file), settings.kinds):
            text = f"its role doesn't follow your 'kinds'. It needs this value:\n{line}"
            yield ResultLine("warning", text, file=file.as_posix(), next=step)
            continue
        with release():
            if settings.kinds and not has_kinds(read_effective_values(), settings.kinds):
                text = f"overrides 'kinds' in {file.as_posix()}. Remove that, or set it to:\n{line}"
                yield ResultLine("warning", text, file=find_application())
