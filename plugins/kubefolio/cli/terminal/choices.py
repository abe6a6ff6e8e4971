"""Questions with a few fixed answers. Any other answer is asked again, and never taken for one of them."""

from collections.abc import Sequence

import click

from kubefolio.support.terminal import plain

_MAX_QUOTED = 40


def ask_choice(question: str, choices: Sequence[str], default: str) -> str:
    """Return the choice that the owner types, whole or by its first letters; `default` if they only press Enter."""
    while answer := input(f"  {question} [{default}]  ").strip().lower():
        matches = [choice for choice in choices if choice.startswith(answer)]
        if len(matches) == 1:
            return matches[0]
        click.echo(f"  {describe_wrong_choice(answer, choices)}", err=True)
    return default


def ask_yes_or_no(question: str, *, default: bool) -> bool:
    """Return whether the owner answers yes."""
    return ask_choice(question, ("yes", "no"), "yes" if default else "no") == "yes"


def describe_wrong_choice(answer: str, choices: Sequence[str]) -> str:
    """Return why a question is asked again, and what to type."""
    *others, last = choices
    return f"'{plain(answer[:_MAX_QUOTED])}' isn't one of the answers. Type {', '.join(others)} or {last}."
