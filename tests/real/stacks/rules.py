"""The rules that every number follows. Each function yields a sentence for each rule that a site breaks."""

from collections.abc import Iterator

from tests.real.stacks.charts import Stack
from tests.real.stacks.pages import Shown
from tests.real.stacks.truth import Truth

TOLERANCE = 0.02


def check_number(shown: Shown | None, truth: Truth, stack: Stack) -> Iterator[str]:
    """A number is true. It's only absent, or a lower bound, for a reason that the stack or the cluster gives."""
    if shown is None:
        is_lacking = any(lack in stack.lacks for lack in truth.needs)
        if not (truth.value is None or truth.is_optional or is_lacking):
            yield f"absent: the stack has the series, and the truth is {truth.value:.4g}"
    elif truth.value is None:
        yield f"unfounded: it says {shown.text}, where there's no number to give"
    elif abs(shown.value - truth.value) > TOLERANCE * truth.value + truth.leeway + shown.rounding:
        yield f"wrong: it says {shown.text}, which is {shown.value:.4g}, and the truth is {truth.value:.4g}"
    elif shown.is_lower_bound and not truth.may_be_lower_bound:
        yield f"needless bound: it says {shown.text}, though every part is measured"


def check_editions(private: Shown | None, public: Shown | None, truth: Truth) -> Iterator[str]:
    """The public site has the numbers of the private one, except those of the audit."""
    if public != (None if truth.is_audit else private):
        yield f"differs: the private site says {private and private.text}, the public one {public and public.text}"
