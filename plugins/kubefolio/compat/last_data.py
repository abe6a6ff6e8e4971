"""Released functions about the last data and losses. Their former modules import this one, so it imports them late."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from pathlib import Path

from kubefolio.config.settings import Settings
from kubefolio.core.errors import SnapshotError
from kubefolio.core.terminal import is_owners_computer
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Fleet
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.pipeline.callbacks import Warn, ignore
from kubefolio.pipeline.policy import Policy


def recall_other_data(facts: FactSet, settings: Settings, config_file: Path, policy: Policy) -> Iterator[FactSet]:  # noqa: ARG001
    """Yield the facts completed from each of the site's files that has more."""
    from kubefolio.pipeline.reading import completion, last_data  # noqa: PLC0415

    for file in last_data.list_last_data(config_file, policy):
        completed = completion.complete_from(facts, [file], ignore, accepts_loss=False)
        if completed != facts:
            yield completed


def complete_from_last_data(
    live: FactSet, file: Path, warn: Warn, *, accepts_loss: bool, earlier: Sequence[Path] = ()
) -> FactSet:
    """Return the live facts with the files' for what can't be read now. Keep the result in `file` alone."""
    from kubefolio.pipeline.reading import completion, last_data  # noqa: PLC0415

    facts = live
    for kept in sorted(filter(os.path.exists, {file, *earlier}), key=os.path.getmtime, reverse=True):
        facts = completion.complete_from(facts, [kept], warn, accepts_loss=accepts_loss)
    try:
        last_data.make_private_folder(file.parent)
        write_snapshot(facts, file)
        for replaced in earlier:
            replaced.unlink(missing_ok=True)
    except (SnapshotError, OSError):
        warn(f"{file}: the last data can't be kept. Set XDG_CACHE_HOME to a folder that can be written")
    return facts


def refuse_empty_deploy(clusters: Fleet) -> None:
    """Outside CI, raise a SourceError if `mkdocs gh-deploy` mustn't publish a first site with these facts."""
    from kubefolio.pipeline.reading.losses import refuse_worse_site  # noqa: PLC0415

    if is_owners_computer():
        refuse_worse_site(clusters, Policy(is_gh_deploy=True))
