"""Substitute the variables of a Flux Kustomization's `postBuild`: `${NAME}`, with Bash's string functions."""

import re
from collections import ChainMap
from collections.abc import Callable, Mapping
from fnmatch import fnmatchcase
from functools import partial

from kubefolio.facts.values import Body, mapping
from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.budget import spend, spend_characters, spend_on_text, spend_on_top_level
from kubefolio.sources.gitops.files.repository import Obj
from kubefolio.sources.gitops.files.yaml_output import is_unquoted
from kubefolio.support.go_yaml import Plain, YamlError

DISABLED = "kustomize.toolkit.fluxcd.io/substitute"
_TOKEN = re.compile(r"(\$\$|\$\{|\})")
_EXPRESSION = re.compile(r"(#?)(\w+)(?:(:?[-=?+]|:|\^\^?|,,?|##?|%%?|/[/#%]?)(.*))?", re.DOTALL)
_SLICE = re.compile(r"(\d{1,9})(?::(\d{1,9}))?")
_DEFAULTS = frozenset({":-", ":=", ":?", ":+", "-", "=", "?", "+"})
"""The operators as in `${NAME:-x}`. Unlike Bash, Flux takes them all to mean "use x if NAME is empty"."""
_WITHOUT_DEFAULT = re.compile(r"\$\{(\w+)\b(?!:?[-=?+])")
_GAP = "\0"
_BREAKING_GAP = re.compile(r"[-.:/@]\0+(?![\w\0])|(?<![\w\0])\0+(?:[-.:/@]|[KMGTP]i?\b)")
"""Finds where an unset variable (a NUL) is a whole part of a host, image or size, as in `app.${DOMAIN}`."""
_NEEDS_VALUE = re.compile(r"(host(name)?s?|domain|image|repository|tag|version|size|storage|capacity)$", re.IGNORECASE)


def substituted(obj: Obj, variables: dict[str, str], *, complete: bool) -> Obj:
    """Substitute Flux's `postBuild` variables in an object.

    An unset variable becomes its default or an empty string. It stays as `${NAME}` if some variables are unknown (not
    `complete`), or if an empty string would break the value, as in `app.${DOMAIN}`.
    """
    if complete and not variables:
        return obj
    if "disabled" in (obj.annotations.get(DISABLED), mapping(obj.metadata.get("labels")).get(DISABLED)):
        return obj
    body: Body = _fill_value(obj.body, partial(_fill_field, variables=variables, complete=complete))
    return obj.with_body(body)


def _fill_field(text: str, field: str, variables: dict[str, str], *, complete: bool) -> str:
    unset = [name for name in _WITHOUT_DEFAULT.findall(text) if name not in variables]
    if complete and unset:
        with_gaps = fill(text, ChainMap(variables, dict.fromkeys(unset, _GAP)), complete=True)
        if _BREAKING_GAP.search(with_gaps) or (set(with_gaps) == {_GAP} and _NEEDS_VALUE.search(field)):
            if len(lines := text.splitlines(keepends=True)) > 1:  # a file, whose other values aren't affected
                return "".join(_fill_field(line, "", variables, complete=True) for line in lines)
            return fill(text, ChainMap(variables, {name: f"${{{name}}}" for name in unset}), complete=True)
    return fill(text, variables, complete=complete)


def _fill_value(value: Plain, fill_text: Callable[[str, str], str], field: str = "") -> Plain:
    """Substitute variables in each string of a value. As in Flux, an unquoted `${N}` can become a number or a list."""
    spend_on_top_level(value)
    if isinstance(value, dict):
        return {fill_text(key, ""): _fill_value(item, fill_text, key) for key, item in value.items()}
    if isinstance(value, list):
        return [_fill_value(item, fill_text, field) for item in value]
    if not isinstance(value, str):
        return value
    text = fill_text(value, field)
    if text == value or not is_unquoted(value):
        return text
    try:
        return documents.parse(text)
    except YamlError:
        return text


def fill(text: str, variables: Mapping[str, str], *, complete: bool) -> str:
    """Substitute the variables in a text, the innermost first."""
    if "$" not in text:
        return text
    opened: list[list[str]] = [[]]  # the text so far, and the parts of each expression that isn't closed yet
    for piece in _TOKEN.split(text):
        spend(1)
        if piece == "${":
            opened.append([])
        elif piece == "}" and len(opened) > 1:
            expression = "".join(opened.pop())
            value = _evaluate(expression, variables, complete=complete)
            opened[-1].append(spend_on_text(f"${{{expression}}}" if value is None else value))
        else:
            opened[-1].append("$" if piece == "$$" else piece)
    return "${".join(map("".join, opened))


def _evaluate(expression: str, variables: Mapping[str, str], *, complete: bool) -> str | None:
    """Return the value of a variable expression such as `NAME:-x` from `${NAME:-x}`; None if it can't be known."""
    match = _EXPRESSION.fullmatch(expression)
    if match is None or not (complete or match[2] in variables):
        return None
    wants_length, name, function, argument = match.groups("")
    value = spend_on_text(variables.get(name, "")).replace("\n", "")
    if function in _DEFAULTS or not (function or wants_length):
        return value or argument
    if "${" in value or "${" in argument:  # a part of it comes from a Secret
        return None
    return str(len(value.encode())) if wants_length else _call(function, value, argument)


def _call(function: str, value: str, argument: str) -> str:
    if function[0] in "^,":
        change = str.upper if function[0] == "^" else str.lower
        return change(value) if function[1:] else change(value[:1]) + value[1:]
    if function[0] in "#%":
        return _trim(function, value, argument)
    if function[0] == "/":
        return _replace(function, value, argument)
    if bounds := _SLICE.fullmatch(argument):
        return value[int(bounds[1]) :][: int(bounds[2] or len(value))]
    return value


def _trim(function: str, value: str, pattern: str) -> str:
    """Implement Bash's `${v#p}` and `${v%p}`, which remove a matching start or end; `##` and `%%` the longest."""
    spend_characters(len(value) ** 2 + 100 * len(pattern))
    lengths = range(1, len(value) + 1)
    for length in reversed(lengths) if function[1:] else lengths:
        if function[0] == "#" and fnmatchcase(value[:length], pattern):
            return value[length:]
        if function[0] == "%" and fnmatchcase(value[-length:], pattern):
            return value[:-length]
    return value


def _replace(function: str, value: str, argument: str) -> str:
    old, *rest = (part.replace(r"\/", "/") for part in re.split(r"(?<!\\)/", argument))
    new = "/".join(rest)
    spend_characters(len(new) * (value.count(old) + 1))
    if function == "/#":
        return new + value.removeprefix(old) if new and value.startswith(old) else value
    if function == "/%":
        return value.removesuffix(old) + new if new and value.endswith(old) else value
    return value.replace(old, new, -1 if function == "//" else 1)
