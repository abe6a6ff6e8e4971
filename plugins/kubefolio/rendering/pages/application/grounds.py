"""What each verdict on an application rests on: objects, the owner's word, or the reason why it isn't known."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from kubefolio.model.reach.statements import OPTION
from kubefolio.model.verdict import NotKnown, Stated, Verdict
from kubefolio.rendering.pages.parts import format_more
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, tr_known

MAX_OBJECTS = 8
"""More objects are counted."""


@frozen
class Grounds:
    """A row of "How we know"."""

    topic: str
    answer: str
    note: str = ""
    objects: tuple[str, ...] = ()
    setting: str = ""
    """A line of configuration, which the note introduces."""


def explain[T](
    topic: str, verdict: Verdict[T], word: Callable[[T], str], note: str = "", *, for_owner: bool = True
) -> Grounds:
    """Return the row of a verdict. `word` words its value, and `note` goes with one that evidence shows."""
    if not for_owner and isinstance(verdict, NotKnown | Stated):  # visitors can't set options
        verdict = replace(verdict, setting="")
    if isinstance(verdict, NotKnown):
        reason = tr("Reason: {reason}.", reason=tr_known(verdict.reason.missing))
        if verdict.setting.startswith(f"{OPTION}:"):  # doctor has the key, and so can give the line its aliases
            verdict = replace(verdict, setting="kubefolio doctor")
            reason += " " + tr("The owner can state it, with the line that this command prints:")
        elif verdict.setting:
            reason += " " + tr("The owner can state it:")
        return Grounds(topic, tr("Not known"), reason, setting=verdict.setting)
    if isinstance(verdict, Stated):
        return Grounds(topic, word(verdict.value), tr("Stated by the owner."), setting=verdict.setting)
    objects = list(dict.fromkeys(f"{reference.kind} {reference.name}" for reference in verdict.evidence))
    if len(objects) > MAX_OBJECTS:
        objects[MAX_OBJECTS:] = [format_more(len(objects) - MAX_OBJECTS)]
    return Grounds(topic, word(verdict.value), note, tuple(objects))
