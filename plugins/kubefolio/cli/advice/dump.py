"""What `try` and `doctor` say about the output of kubectl."""

from collections.abc import Sequence
from pathlib import Path

from kubefolio.cli.terminal.output import ResultLine, count
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import find_failure, is_failure
from kubefolio.integrations import KINDS
from kubefolio.support.problems import Problem


def examine_dump(facts: FactSet, path: str, problems: Sequence[Problem], area: str = "") -> ResultLine:
    """Return how many kinds a dump has and which files are damaged, or why it can't be read."""
    failure = facts.version.origin.failure or facts.version.value
    if is_failure(failure):
        problem = find_failure("kubernetes", problems)
        return ResultLine("error", problem.message if problem else failure.missing, area)
    kinds = sum(bool(seen(getattr(facts, kind.field))) for kind in KINDS)
    summary = f"Read {count(kinds, 'kind')} of objects from {Path(path).name}, but no Secrets"
    damaged = [problem.message for problem in problems if problem.source == "kubernetes"]
    return ResultLine("warning" if damaged else "ok", "\n".join((summary, *damaged)), area)
