"""What `doctor` says about the kinds that the owner names."""

from collections.abc import Iterable, Iterator, Sequence

from kubefolio.cli.terminal.output import ResultLine, count
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import is_failure
from kubefolio.support.problems import Problem


def select_about_kinds(problems: Iterable[Problem], cluster: str) -> list[Problem]:
    """Return the problems with one cluster's entries of the option."""
    return [problem for problem in problems if problem.option == "kinds" and problem.cluster == cluster]


def examine_named(facts: FactSet, problems: Sequence[Problem], area: str) -> Iterator[ResultLine]:
    """Yield one finding for each entry: the reader's problem with it, or else its counts."""
    failed_kinds = [kind.name for kind in facts.named_kinds if is_failure(kind.counts.value)]
    for kind in facts.named_kinds:
        gap = kind.counts.gap()
        has_problem = gap and any(problem.subject == kind.name for problem in problems)
        if has_problem or kind.counts.origin.failure:
            continue
        for counts in seen(kind.counts):
            at_least = "at least " if kind.counts.origin.partial else ""
            total = f", {at_least}{count(counts.objects, 'object')}" if kind.left_out != "total" else ""
            ready = f", {counts.ready} ready" if counts.with_condition else ""
            yield ResultLine("ok", f"{kind.name}{total}{ready}", area)
    for problem in problems:
        yield ResultLine("error" if problem.subject in failed_kinds else "warning", problem.sentences, area)
