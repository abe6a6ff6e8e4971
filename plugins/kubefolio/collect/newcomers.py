"""Tell the owner which applications a public site shows for the first time."""

from collections.abc import Collection, Iterator
from contextlib import suppress
from pathlib import Path

from kubefolio.collect.reading.last_data import find_last_data
from kubefolio.config.project import Project
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.past.history import State
from kubefolio.model.applications import list_with_apart
from kubefolio.privacy.aliases import if_public
from kubefolio.support.files import write_whole
from kubefolio.support.problems import Problem, Severity
from kubefolio.support.terminal import plain

_MAX_NAMES = 10


def announce_newcomers(cluster: Cluster, project: Project) -> Iterator[Problem]:
    """Yield a warning if a cluster has applications that the site's last build lacked, and remember today's.

    A computer that hasn't built the site, as in CI, compares with the history. A site without either has no news.
    """
    named = list_named(cluster.facts)
    if named is None:
        return
    # With another key, all aliases differ. Then the history tells, which `review --old-key` has translated.
    name = f"{cluster.name or 'cluster'}{project.settings.decisions.key.removeprefix('key')}.public.txt"
    file = find_last_data(project.config_file.resolve()) / name
    before = _recall_names(cluster, file, named)
    with suppress(OSError):  # the history still tells
        file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        write_whole(file, "\n".join(sorted(named)).encode())
    for line in describe_newcomers(before, named, project.settings.decisions.deployment):
        yield Problem(Severity.ADVICE, line, cluster=cluster.name, is_counted=False)


def list_named(facts: FactSet) -> set[str] | None:
    """Return the applications that the owner's public facts show, by name or alias; None if no application was read."""
    if facts.example or facts.edition != "public":
        return None
    known = attempt(lambda: list_with_apart(facts))  # as in the history, or a folder that has joined would stay new
    if isinstance(known, Missing) or not known:
        return None
    return {plain(each.name) for each in known if not each.is_hidden}


def list_recorded(state: State) -> set[str] | None:
    """Return the applications in a state of the history, without their environments; None if it lacks them."""
    return None if state.applications is None else {name.partition(" (")[0] for name in state.applications}


def describe_newcomers(before: set[str] | None, named: set[str] | None, deployment: Collection[str]) -> Iterator[str]:
    """Yield one line with the names that are new, if any is. Those of the site's own `deployment` are no news."""
    if before is not None and named and (new := sorted(named.difference(before, deployment))):
        parts = list(filter(if_public, new))
        aliased = len(new) - len(parts)
        if len(parts) > _MAX_NAMES:
            parts[_MAX_NAMES:] = [f"{len(parts) - _MAX_NAMES} more"]
        if aliased:  # their pages still show software and versions
            parts.append(f"{aliased} under a new alias")
        yield f"newly public: {', '.join(parts)}. To hide one: kubefolio review --all"


def _recall_names(cluster: Cluster, file: Path, named: set[str]) -> set[str] | None:
    """Return the names of the last build, or else of the history, whose newest state may be this very one."""
    with suppress(OSError):
        return set(file.read_text("utf-8", "replace").splitlines())
    before = None
    for state in reversed(cluster.last_states):
        if state.applications is not None and (before is None or named <= before):
            before = list_recorded(state)
    return before
