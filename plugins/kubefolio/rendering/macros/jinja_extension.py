"""Make Jinja's own operators, filters and tests treat facts like plain data."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable
from functools import wraps
from typing import Any

from jinja2 import Environment, Template, Undefined, UndefinedError, nodes
from jinja2.compiler import CodeGenerator, Frame, operators
from jinja2.ext import Extension
from jinja2.filters import FILTERS, make_attrgetter
from jinja2.runtime import Context
from jinja2.tests import TESTS

from kubefolio.facts.base import PENDING, UNREAD
from kubefolio.rendering.components.masking import HIDDEN_TAG, MaskedText, adopt, mask, unmask
from kubefolio.rendering.components.prose import BUILT_IN, Flag, Printed, UnreadInProse, as_data
from kubefolio.support.errors import PageError
from kubefolio.support.language import ENGLISH, tr_known, use_language

LANGUAGE_VARIABLE = "kubefolio_language"
WITHHELD_VARIABLE = "kubefolio_is_withheld"
"""A function that says whether this edition leaves out the private file at a path in docs/."""
_HEADING = re.compile(r"\s*# .*\n")
_Function = Callable[..., Any]
_MAY_JOIN_TEXT = (nodes.Concat, nodes.Mod, nodes.Filter, nodes.Call, nodes.Name, nodes.Getattr, nodes.Getitem)


class _Generator(CodeGenerator):
    def visit(self, node: nodes.Node, *args: object, **kwargs: object) -> None:
        """Compile an expression so that its text is MaskedText again, after Python has joined it to a string."""
        if isinstance(node, _MAY_JOIN_TEXT) and getattr(node, "ctx", "load") == "load":
            self.write("environment.kubefolio_adopt(")
            super().visit(node, *args, **kwargs)
            self.write(")")
        else:
            super().visit(node, *args, **kwargs)

    def visit_Compare(self, node: nodes.Compare, frame: Frame) -> None:  # noqa: N802  # Jinja's name
        """Compile a comparison without masks: `text in "a literal"` calls no method of the text."""
        self.write("(environment.kubefolio_unmask(")
        self.visit(node.expr, frame)
        for operand in node.ops:
            self.write(f") {operators[operand.op]} environment.kubefolio_unmask(")
            self.visit(operand.expr, frame)
        self.write("))")


class _Template(Template):
    def render(self, *args: object, **kwargs: object) -> str:
        """Render a page, with facts in the site's language. If it needs pending metrics, it only says so."""
        parts: list[str] = []
        with use_language(str(kwargs.get(LANGUAGE_VARIABLE, ENGLISH))):
            try:
                for part in self.generate(*args, **kwargs):
                    parts.append(part)  # noqa: PERF402  # an error leaves the parts before it
            except (PageError, UndefinedError) as error:
                if PENDING.missing not in str(error):  # of a missing field, Jinja only passes on the text
                    raise
                heading = _HEADING.match("".join(parts))
                return f"{heading[0] if heading else ''}{tr_known(PENDING.missing)}."
        return "".join(parts)

    def new_context(self, *args: Any, **kwargs: Any) -> Context:  # noqa: ANN401  # Jinja's
        """Refuse to include a private file. A path that a macro works out is only known now."""
        context = super().new_context(*args, **kwargs)
        is_withheld = context.get(WITHHELD_VARIABLE)
        if self.name and is_withheld and is_withheld(posixpath.normpath(unmask(self.name)).lstrip("/")):
            raise PageError(f"includes docs/{self.name}, which is private. Link to it instead")
        return context


class _Undefined(Undefined):
    """Names Python's types in its message, in place of ours."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:  # noqa: ANN401  # Jinja's
        super().__init__(*args, **kwargs)
        if convert := BUILT_IN.get(type(self._undefined_obj)):
            self._undefined_obj = convert(self._undefined_obj)


def _call_test(test: _Function, *arguments: object, **named: object) -> object:
    plain = (bool(value) if isinstance(value, Flag) else unmask(value) for value in arguments)
    return test(*plain, **named)


def _call_with_pattern(function: _Function, *arguments: object, **named: object) -> object:
    """Call a filter that looks for punctuation with `re`. If masks change its result, mask the right result instead."""
    if not any(isinstance(adopt(value), MaskedText) for value in arguments):
        return function(*arguments, **named)
    strings = (str.__str__(value) if isinstance(value, MaskedText) else value for value in arguments)
    masked = function(*strings, **named)
    plain = function(*unmask(arguments), **named)
    if not isinstance(plain, str):
        return plain
    return adopt(masked) if unmask(masked) == plain else mask(plain)


def _call_without_hidden_tags(function: _Function, value: object) -> object:
    html = getattr(value, "__html__", value.__str__)()
    return _call_with_pattern(function, HIDDEN_TAG.sub("", html))


def _call_with_text(function: _Function, *arguments: object, **named: object) -> object:
    """Call a filter that uses the methods of its text, which a `{% filter %}` block passes as a plain string."""
    return function(*map(adopt, arguments), **named)


def _call_with_data(function: _Function, *arguments: object, **named: object) -> object:
    return function(*map(as_data, arguments), **named)


def _call_with_fields(function: _Function, value: object, *arguments: object, **named: object) -> object:
    fields = {name: value[name] for name in dir(value)} if type(value) is Printed else value
    return function(fields, *arguments, **named)


def _call_with_list(function: _Function, context: object, value: object, *arguments: object, **named: object) -> object:
    """Call a filter for lists. What wasn't read stays unread; a kind that isn't installed may pass for empty."""
    is_unknown = isinstance(value, UnreadInProse) and value.cause != "absent"
    return value if is_unknown else function(context, value, *arguments, **named)


def _call_with_field(function: _Function, context: Context, value: Any, *arguments: Any, **named: object) -> object:  # noqa: ANN401
    """Call a filter that selects by a field. If that wasn't read for any item, neither was the selection."""
    if value and arguments:
        value = list(value)
        fields = list(map(make_attrgetter(context.environment, arguments[0]), value))
        if fields and all(isinstance(field, UnreadInProse) and field.cause in UNREAD for field in fields):
            return fields[0]
    return _call_with_list(function, context, value, *arguments, **named)


_FILTERS_BY_CALL: dict[_Function, tuple[str, ...]] = {
    _call_without_hidden_tags: ("striptags",),
    _call_with_pattern: ("title", "urlencode", "wordcount", "wordwrap", "int"),
    _call_with_text: ("indent", "replace", "trim", "truncate"),
    _call_with_data: ("tojson",),
    _call_with_fields: ("dictsort", "items", "pprint"),
    _call_with_list: ("first", "join", "list", "map", "reject", "select", "sort", "unique"),
    _call_with_field: ("rejectattr", "selectattr"),
}


def _wrap(function: _Function, call: _Function) -> _Function:
    return wraps(function)(lambda *arguments, **named: call(function, *arguments, **named))


class FactsExtension(Extension):
    """The extension for the environment of a macros plugin. Filters and tests that the owner replaced are kept."""

    def __init__(self, environment: Environment) -> None:
        super().__init__(environment)
        environment.extend(kubefolio_adopt=adopt, kubefolio_unmask=unmask)
        environment.code_generator_class = _Generator
        environment.template_class = _Template
        environment.undefined = type("Undefined", (_Undefined, environment.undefined), {})
        for call, names in _FILTERS_BY_CALL.items():
            for name in names:
                if environment.filters[name] is FILTERS[name]:
                    environment.filters[name] = _wrap(environment.filters[name], call)
        for name in ("boolean", "false", "in", "integer", "sameas", "true"):
            if environment.tests[name] is TESTS[name]:
                environment.tests[name] = _wrap(environment.tests[name], _call_test)  # type: ignore[arg-type]
