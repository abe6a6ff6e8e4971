"""The glob patterns of Argo CD, Flux and Helm."""

import re
from functools import lru_cache, partial

from pathspec.patterns.gitignore.basic import GitIgnoreBasicPattern

from kubefolio.sources.gitops.files.budget import (
    spend,
)
from kubefolio.sources.gitops.files.patterns import Pattern

MAX_PATTERN = 500
"""The most characters that a glob may have. A longer one matches nothing."""
NEVER = Pattern(r"\Z.")


@lru_cache(maxsize=2_000)
def translate(pattern: str, *, star: str, double: str, one: str, braces: bool) -> Pattern:
    """Convert a glob to a regular expression; an invalid one matches nothing."""
    if len(pattern) > MAX_PATTERN:
        return NEVER
    out: list[str] = []
    position = 0
    depth = 0
    while position < len(pattern):
        token = re.compile(r"\*+|\?|\[[!^]?\]?[^\]]*\]|\\.|.", re.DOTALL).match(pattern, position)
        assert token is not None  # noqa: S101 - the last choice matches anything
        word = token[0]
        position = token.end()
        if word[0] == "*":
            out.append(double if len(word) > 1 else star)
        elif word == "?":
            out.append(one)
        elif word[0] == "[" and len(word) > 1:
            out.append(character_class(word, one))
        elif braces and word in "{},":
            depth += (word == "{") - (word == "}")
            out.append({"{": "(?:", "}": ")", ",": "|" if depth else ","}[word])
        else:
            out.append(re.escape(word[-1] if word[0] == "\\" and len(word) > 1 else word))
    try:
        return Pattern("".join(out) + r"\Z")
    except ValueError:
        return NEVER


def character_class(word: str, one: str) -> str:
    """Convert a glob's `[a-z]` to a regular expression. `[!a]` doesn't match `/` unless wildcards do."""
    negated = word[1] in "!^"
    body = word[2:-1] if negated else word[1:-1]
    safe = body.replace("\\", r"\\").replace("[", r"\[").replace("]", r"\]")
    return ("[^" + ("/" if one == "[^/]" else "") if negated else "[") + safe + "]"


directory_pattern = partial(translate, star="[^/]*", double="[^/]*", one="[^/]", braces=False)
"""Go's `path.Match`, for the git directories generator: wildcards don't match a slash."""
source_pattern = partial(translate, star=".*", double=".*", one=".", braces=True)
"""Converts an Argo CD directory source's `include` or `exclude`: `*` matches slashes, `{a,b}` is a choice."""
chart_pattern = partial(translate, star="[^/]*", double=".*", one="[^/]", braces=True)
"""Helm's `.Files.Glob`: only `**` matches slashes, and `{a,b}` is a choice."""


def file_pattern(pattern: str) -> Pattern:
    """Convert a Git pathspec, as the git files generator uses it: a folder matches everything in it."""
    regex = translate(pattern, star=".*", double=".*", one=".", braces=False)
    is_plain = not any(character in pattern for character in "*?[")
    return Pattern(regex.pattern.removesuffix(r"\Z") + r"(?:/.*)?\Z") if is_plain else regex


def ignored(path: str, rules: list[str], *, default: bool = False) -> bool:
    """Return whether gitignore rules exclude a path. The last rule that matches the path or a parent folder wins."""
    for rule in reversed(rules):
        spend(1)
        if ignore_pattern(rule.removeprefix("!")).match(path):
            return not rule.startswith("!")
    return default


@lru_cache(maxsize=2_000)
def ignore_pattern(rule: str) -> Pattern:
    """Convert a gitignore rule to a regular expression whose matching has a time limit."""
    if len(rule) > MAX_PATTERN:
        return NEVER
    if rule.endswith("/*"):  # for pathspec, this leaves what's in the subfolders
        rule += "*"
    try:
        expression, _ = GitIgnoreBasicPattern.pattern_to_regex(rule)
        if expression is None:
            return NEVER
        return Pattern(expression if expression.startswith("^") else f".*{expression}")
    except ValueError:
        return NEVER


def ignore_rules(content: str) -> list[str]:
    """Return the rules in an ignore file."""
    lines = (line.strip() for line in content.splitlines())
    return [line for line in lines if line and not line.startswith("#")]
