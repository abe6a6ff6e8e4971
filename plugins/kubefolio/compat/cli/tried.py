"""Released ways to keep the answer to `try`, from when it was only about exposure."""

from kubefolio.cli.setup.tried import recall_answers, remember_answers
from kubefolio.facts.exposure import StatedExposure


def remember_answer(sources: str, stated: StatedExposure) -> None:
    """Keep an answer for `init`."""
    remember_answers(sources, exposure=stated)


def recall_answer(sources: str) -> StatedExposure | None:
    """Return what the owner answered in the last `try` about these sources."""
    return recall_answers(sources).exposure
