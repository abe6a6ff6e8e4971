"""What `doctor` says about the kinds that the owner names."""

from collections.abc import Iterable, Iterator

from kubefolio.cli.terminal.output import Finding, count
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import is_failure

_OPTION = "kinds: "


def select_about_kinds(warnings: Iterable[str], cluster: str) -> list[str]:
    """Return the warnings about one cluster's entries of the option."""
    beginning = f"{cluster}: {_OPTION}" if cluster else _OPTION
    return [warning for warning in dict.fromkeys(warnings) if warning.startswith(beginning)]


def examine_named(facts: FactSet, warnings: Iterable[str], area: str) -> Iterator[Finding]:
    """Yield one finding for each entry: the reader's warning about it, or else its counts."""
    texts = [warning.partition(_OPTION)[2] for warning in warnings]
    failures = [kind.counts.value.missing for kind in facts.named_kinds if is_failure(kind.counts.value)]
    for kind in facts.named_kinds:
        gap = kind.counts.gap()
        has_warning = gap and any(text.startswith(gap.missing) for text in texts)
        if has_warning or kind.counts.origin.failure:
            continue
        for counts in seen(kind.counts):
            at_least = "at least " if kind.counts.origin.partial else ""
            total = f", {at_least}{count(counts.objects, 'object')}" if kind.left_out != "total" else ""
            ready = f", {counts.ready} ready" if counts.with_condition else ""
            yield Finding("ok", f"{kind.name}{total}{ready}", area)
    for text in texts:
        yield Finding("error" if text in failures else "warning", text, area)
