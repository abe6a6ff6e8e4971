"""Render Go templates for ApplicationSets and Helm charts: without files and network, and within limits."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import NamedTuple

from kubefolio.sources.gitops.files.budget import (
    MAX_TEMPLATE_WORK,
    LimitError,
    limited_to,
    spend,
    spend_characters,
    spend_on_text,
    spend_on_top_level,
    spend_on_values,
)
from kubefolio.sources.gitops.render.template_functions import (
    FLAT,
    FUNCTIONS,
    NO_VALUE,
    SHALLOW,
    WORDWISE,
    GoTemplateError,
    go_value,
    items,
    plain,
)
from kubefolio.support.go_yaml import Plain

ACTION = re.compile(
    r"\{\{(?P<left>-(?=\s))?"
    r"(?:\s*/\*.*?\*/\s*?|(?P<code>(?:\"(?:\\.|[^\"\\\n])*\"|`[^`]*`|(?!\}\})[^\"`])*?))"
    r"(?P<right>(?<=\s)-)?\}\}",
    re.DOTALL,
)
TOKEN = re.compile(
    r"""(?P<space>\s+)
    |(?P<string>"(?:\\.|[^"\\\n])*"|`[^`]*`)
    |(?P<number>[-+]?(?:0[xX][0-9a-fA-F_]+|\d[\d_]*(?:\.\d+)?(?:[eE][-+]?\d+)?|\.\d+))
    |(?P<field>\.[^\W\d]\w*)
    |(?P<variable>\$\w*)
    |(?P<name>[^\W\d]\w*)
    |(?P<sign>:=|[=|(),.])""",
    re.VERBOSE,
)


class TemplateLimitError(GoTemplateError):
    """A Go template reached a limit on work or output; the message says which."""


class Token(NamedTuple):
    kind: str
    text: str
    spaced: bool
    """Whether white space comes before the token: `.a .b` are two operands, `.a.b` is one."""


def parts(template: str) -> Iterator[str | tuple[Token, ...]]:
    """Split a template into texts and the tokens of its actions; trim white space where actions ask for it."""
    start = 0
    trim = False
    spend_characters(len(template))
    while (opening := template.find("{{", start)) >= 0:
        action = ACTION.match(template, opening, opening + MAX_ACTION)
        if action is None and len(template) > opening + MAX_ACTION:
            raise LimitError(f"an action doesn't end within {MAX_ACTION} characters")
        if action is None:
            raise GoTemplateError("an action isn't closed")
        spend(WORK_PER_ACTION + len(action["code"] or ""))
        text = template[start : action.start()]
        text = text.lstrip() if trim else text
        yield text.rstrip() if action["left"] else text
        if action["code"] is not None and action["code"].strip():
            yield tuple(tokens(action["code"]))
        trim = bool(action["right"])
        start = action.end()
    rest = template[start:]
    yield rest.lstrip() if trim else rest


def tokens(code: str) -> Iterator[Token]:
    position = 0
    spaced = True
    while position < len(code):
        match = TOKEN.match(code, position)
        if match is None or match.lastgroup is None:
            raise GoTemplateError("unexpected character in an action")
        position = match.end()
        kind = match.lastgroup
        if kind != "space":
            spend(WORK_PER_TOKEN)
            yield Token(kind, unquote(match[0]) if kind == "string" else match[0], spaced)
        spaced = kind == "space"


def unquote(text: str) -> str:
    """Return the value of a quoted string in a Go template. Escapes are read as in JSON."""
    try:
        value = text[1:-1] if text[0] == "`" else str(json.loads(text, strict=False))
        value.encode()  # refuses half of a surrogate pair, as Go does
    except ValueError:
        raise GoTemplateError("invalid escape in a string") from None
    return value


MAX_OUTPUT = 4_000_000
MAX_ACTION = 1_000_000
"""The most characters in one `{{ … }}` action, since matching an action takes memory for each character."""
MAX_CALLS = 40
WORK_PER_STEP = 2
WORK_PER_TOKEN = 12
WORK_PER_ACTION = 25
CONSTANTS = {"true": True, "false": False, "nil": None}

Scope = list[dict[str, Plain]]
Value = Callable[["Run", Plain, Scope], Plain]
"""A compiled piece of a Go template: a function from the rendering, the dot and the variables to a value."""
Word = Value | str
"""One word of a Go template's command: a compiled operand, or the name of a function."""
Command = Callable[["Run", Plain, Scope, list[Plain]], Plain]
"""A compiled command in a Go template's pipeline, which also gets the previous command's result."""
Body = tuple[Value, ...]


class Pipe(NamedTuple):
    """A Go template's compiled pipeline, and the variables that it's assigned to, as in `$x := .a | upper`."""

    value: Value
    names: tuple[str, ...]
    declares: bool

    def assign(self, run: Run, dot: Plain, scope: Scope) -> Plain:
        value = self.value(run, dot, scope)
        for name in self.names:
            frame = scope[-1] if self.declares else next((f for f in reversed(scope) if name in f), scope[-1])
            frame[name] = value
        return value


class Jump(Exception):  # noqa: N818 - control flow, not an error
    """Raised by `break` and `continue` in a Go template, and caught by the enclosing `range`."""


Parsed = tuple[Body, dict[str, Body]]
"""A template's body, and the templates that it defines."""


class Library:
    """Named templates, shared by all files of a chart."""

    def __init__(self, parsed: dict[str, Parsed] | None = None) -> None:
        self.parsed = {} if parsed is None else parsed
        self.defined: dict[str, Body] = {}

    def parse(self, template: str) -> Body:
        """Parse a Go template, and add the named templates that it defines to this library."""
        if template not in self.parsed:
            try:
                with _template_budget():
                    reader = Reader(template)
                    body, closer = reader.nodes()
            except RecursionError:
                raise GoTemplateError("nested too deep") from None
            if closer:
                raise GoTemplateError(f"unexpected {closer[0].text}")
            self.parsed[template] = body, reader.defined
        body, defined = self.parsed[template]
        spend(len(defined))
        self.defined.update(defined)
        return body


@contextmanager
def _template_budget() -> Iterator[None]:
    """Give one template a separate work limit, so that an application's other templates still render if it's hit."""
    with limited_to(MAX_TEMPLATE_WORK):
        try:
            yield
        except LimitError as error:
            raise TemplateLimitError(str(error)) from None


def render(template: str, data: Plain, *, library: Library | None = None, missing_is_error: bool = False) -> str:
    """Render a template, or raise GoTemplateError."""
    try:
        with _template_budget():
            return Run(library or Library(), missing_is_error=missing_is_error).tpl(template, data)
    except (TypeError, ValueError, IndexError, KeyError, AttributeError, ArithmeticError, RecursionError) as error:
        raise GoTemplateError(f"a function got the wrong type of value ({type(error).__name__})") from None
    except Jump:
        raise GoTemplateError("break or continue outside of a range") from None


class Run:
    """The state of rendering one Go template: its output, call depth and functions."""

    def __init__(self, library: Library, *, missing_is_error: bool) -> None:
        self.library = library
        self.missing_is_error = missing_is_error
        self.functions = {**FUNCTIONS, "include": self.include, "tpl": self._helm_tpl}
        self.printed = 0
        self.calls = 0
        self.out: list[str] = []

    def include(self, name: str, data: Plain = None) -> str:
        if name not in self.library.defined:
            raise GoTemplateError(f"no template {name!r} is defined")
        return self.text(self.library.defined[name], data)

    def tpl(self, template: str, data: Plain) -> str:
        return self.text(self.library.parse(template), data)

    def _helm_tpl(self, template: str, data: Plain) -> str:
        return self.tpl(template, data).replace("<no value>", "")

    def text(self, body: Body, data: Plain) -> str:
        self.calls += 1
        if self.calls > MAX_CALLS:
            raise LimitError(f"templates call each other more than {MAX_CALLS} levels deep")
        before = self.out
        self.out = []
        try:
            self.walk(body, data, [{"$": data}])
            return spend_on_text("".join(self.out))
        finally:
            self.out = before
            self.calls -= 1

    def walk(self, body: Body, dot: Plain, scope: Scope) -> None:
        self.step(1 + len(body))
        for node in body:
            node(self, dot, scope)

    def step(self, count: int = 1) -> None:
        spend(count * WORK_PER_STEP)

    def put(self, text: str) -> None:
        self.printed += len(text)
        if self.printed > MAX_OUTPUT:
            raise LimitError(f"more than {MAX_OUTPUT} characters of output")
        self.out.append(text)

    def fields(self, value: Plain, names: Sequence[str]) -> Plain:
        """Return the value of `.a.b` for the names `a`, `b`. As in Go, a missing `a` fails, except in `(.a).b`."""
        spend(len(names))
        if (value is None or value is NO_VALUE) and not self.missing_is_error:
            return NO_VALUE
        for name in names:
            if not isinstance(value, dict):
                raise GoTemplateError(f"unknown field {name!r}")
            if name not in value and self.missing_is_error:
                raise GoTemplateError(f"no entry for key {name!r}")
            value = value.get(name, NO_VALUE)
        return value


class Reader:
    def __init__(self, template: str) -> None:
        self.pieces = iter(list(parts(template)))
        self.defined: dict[str, Body] = {}

    def nodes(self) -> tuple[Body, tuple[Token, ...]]:
        """Compile a template up to the next `end` or `else`; return the compiled parts and that action's tokens."""
        parsed: list[Value] = []
        closer: tuple[Token, ...] = ()
        for piece in self.pieces:
            if isinstance(piece, str):
                parsed += [lambda run, _dot, _scope, text=piece: run.put(text)] if piece else []
            elif piece[0].kind == "name" and piece[0].text in ("end", "else"):
                closer = piece
                break
            else:
                parsed += self.action(piece)
        return tuple(parsed), closer

    def block(self) -> Body:
        body, closer = self.nodes()
        if not closer or closer[0].text != "end":
            raise GoTemplateError("an action has no end")
        return body

    def action(self, tokens: tuple[Token, ...]) -> list[Value]:
        word = tokens[0].text if tokens[0].kind == "name" else ""
        if word in ("if", "with", "range"):
            return [self.branch(word, tokens[1:])]
        if word in ("break", "continue") and len(tokens) == 1:
            return [lambda _run, _dot, _scope: leave(word)]
        if word in ("define", "block", "template"):
            if len(tokens) < 2 or tokens[1].kind != "string":  # noqa: PLR2004 - keyword and name
                raise GoTemplateError(f"{word} without a name")
            name = tokens[1].text
            if word != "template":
                self.defined[name] = self.block()
            if word == "define":
                return []
            data = parse_pipe(tokens[2:]) if len(tokens) > 2 else None  # noqa: PLR2004 - keyword and name
            return [lambda run, dot, scope: run.put(run.include(name, data.assign(run, dot, scope) if data else None))]
        pipe = parse_pipe(tokens)
        if pipe.names:
            return [pipe.assign]
        return [lambda run, dot, scope: run.put(printed(pipe.value(run, dot, scope)))]

    def branch(self, word: str, tokens: tuple[Token, ...]) -> Value:
        pipe = parse_pipe(tokens)
        body, closer = self.nodes()
        otherwise: Body = ()
        if closer and closer[0].text == "else":
            chained = len(closer) > 1 and closer[1].text in ("if", "with")
            otherwise = (self.branch(closer[1].text, closer[2:]),) if chained else self.block()
        elif not closer:
            raise GoTemplateError("an action has no end")
        if word == "range":
            return _range(pipe, body, otherwise)

        def test(run: Run, dot: Plain, scope: Scope) -> None:
            inner = [*scope, {}]
            value = pipe.assign(run, dot, inner)
            run.walk(body if value else otherwise, value if value and word == "with" else dot, inner)

        return test


def printed(value: Plain) -> str:
    if isinstance(value, (list, dict)):
        spend_on_values(value)
    return "<no value>" if plain(value) is None else go_value(value)


def leave(word: str) -> None:
    raise Jump(word)


def _range(pipe: Pipe, body: Body, otherwise: Body) -> Value:
    """Compile a Go template's `range`, which renders its body for each item; maps in the order of their keys."""

    def loop(run: Run, dot: Plain, scope: Scope) -> None:
        pairs = items(pipe.value(run, dot, [*scope, {}]))
        spend(len(pairs))
        if not pairs:
            run.walk(otherwise, dot, [*scope, {}])
        for key, item in pairs:
            frame = dict(zip(pipe.names, (key, item) if len(pipe.names) > 1 else (item,), strict=False))
            try:
                run.walk(body, item, [*scope, frame])
            except Jump as jump:
                if jump.args == ("break",):
                    break

    return loop


def parse_pipe(tokens: Sequence[Token]) -> Pipe:
    names: tuple[str, ...] = ()
    declares = False
    for index, token in enumerate(tokens):
        if token.kind == "sign" and token.text in (":=", "="):
            names = tuple(t.text for t in tokens[:index] if t.kind == "variable")
            declares = token.text == ":="
            tokens = tokens[index + 1 :]
            break
        if token.kind != "variable" and token.text != ",":
            break
    value, position = commands(tokens, 0)
    if position != len(tokens):
        raise GoTemplateError("unexpected closing parenthesis")
    return Pipe(value, names, declares)


def commands(tokens: Sequence[Token], position: int) -> tuple[Value, int]:
    """Compile a pipeline like `.a | upper` up to a `)` or the last token; return it and the position where it ends."""
    pipeline_words: list[list[Word]] = [[]]
    word: Word
    while position < len(tokens) and not (tokens[position].kind == "sign" and tokens[position].text == ")"):
        token = tokens[position]
        position += 1
        if token.kind == "sign" and token.text == "|":
            pipeline_words.append([])
            continue
        if token.kind == "sign" and token.text == "(":
            word, position = commands(tokens, position)
            if position >= len(tokens):
                raise GoTemplateError("a parenthesis isn't closed")
            position += 1
        else:
            word = operand(token)
        names: list[str] = []
        while token.kind in ("sign", "field", "variable") and position < len(tokens) and token.text != ".":
            if tokens[position].kind != "field" or tokens[position].spaced:
                break
            names.append(tokens[position].text[1:])
            position += 1
        if token.kind == "field":
            word = operand(Token("sign", ".", token.spaced))
            names.insert(0, token.text[1:])
        pipeline_words[-1].append(_fields(word, names))
    if not all(pipeline_words):
        raise GoTemplateError("a command is empty")
    return _piped(*map(command, pipeline_words)), position


def _piped(first: Command, *rest: Command) -> Value:
    def pipe(run: Run, dot: Plain, scope: Scope) -> Plain:
        value = first(run, dot, scope, [])
        for stage in rest:
            value = stage(run, dot, scope, [value])
        return value

    return pipe


def _fields(of: Word, names: Sequence[str]) -> Word:
    return of if isinstance(of, str) or not names else lambda run, dot, scope: run.fields(of(run, dot, scope), names)


def operand(token: Token) -> Word:
    text = token.text
    if token.kind in ("string", "number") or (token.kind == "name" and text in CONSTANTS):
        value = text if token.kind == "string" else number(text) if token.kind == "number" else CONSTANTS[text]
        return lambda _run, _dot, _scope: value
    if token.kind == "name":
        return text
    if token.kind == "field":
        return lambda run, dot, _scope: run.fields(dot, (text[1:],))
    if token.kind == "variable":

        def variable(_run: Run, _dot: Plain, scope: Scope) -> Plain:
            for frame in reversed(scope):
                if text in frame:
                    return frame[text]
            raise GoTemplateError(f"variable {text} isn't defined")

        return variable
    if text == ".":
        return lambda _run, dot, _scope: dot
    raise GoTemplateError(f"unexpected {text}")


def command(words: list[Word]) -> Command:
    """Compile one command of a pipeline, such as `default "x"`; the piped value becomes its last argument."""
    head, *rest = words
    name = _without_must(head) if isinstance(head, str) else ""
    arguments = [command([word]) if isinstance(word, str) else _as_argument(word) for word in rest]
    work = len(words) * WORK_PER_STEP

    def run_it(run: Run, dot: Plain, scope: Scope, last: list[Plain]) -> Plain:
        spend(work)
        if head in ("and", "or"):  # they look at no more arguments than they need
            value: Plain = None
            for argument in (*arguments, *(lambda *_, piped=piped: piped for piped in last)):
                value = argument(run, dot, scope, [])
                if bool(value) == (head == "or"):
                    break
            return value
        if isinstance(head, str) and head not in run.functions:
            raise GoTemplateError(f"unknown function {head}")
        function = run.functions[head] if isinstance(head, str) else head(run, dot, scope)
        if callable(function):
            values = [argument(run, dot, scope, []) for argument in arguments] + last
            return _call(name, function, values)
        if arguments or last:
            raise GoTemplateError("arguments for something that isn't a function")
        return function

    return run_it


def _without_must(name: str) -> str:
    """Return a template function's name without `must`: `toJson` for `mustToJson`."""
    name = name.removeprefix("must")
    return name[:1].lower() + name[1:]


def _call(name: str, function: Callable[..., Plain], values: list[Plain]) -> Plain:
    """Call a template function, and charge the work budget by the size of its arguments and result."""
    if name in SHALLOW:
        return function(*values)
    if name in FLAT:
        for value in values:
            spend_on_top_level(value)
    else:
        spend_on_values(*values)
    if name in WORDWISE:
        spend(sum(len(value) for value in values if isinstance(value, str)))
    result = function(*values)
    spend_on_top_level(result)
    return result


def _as_argument(word: Value) -> Command:
    """Compile an operand as a function's argument; a method such as `.AsConfig` is called for its value."""

    def evaluate(run: Run, dot: Plain, scope: Scope, _: list[Plain]) -> Plain:
        value = word(run, dot, scope)
        return _call("", value, []) if callable(value) else value

    return evaluate


def number(text: str) -> int | float:
    digits = text.replace("_", "")
    with suppress(ValueError):
        return int(digits, 0)
    try:
        return int(digits, 8) if digits.lstrip("+-").isdigit() else float(digits)
    except ValueError:
        raise GoTemplateError("invalid number") from None
