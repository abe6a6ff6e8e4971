"""Parse the `match` of a rule: which hosts, paths and clients it admits, and in which syntax it's valid."""

import re
from collections import deque
from collections.abc import Iterator, Sequence
from itertools import product
from typing import NamedTuple

from kubefolio.facts.exposure import Clients
from kubefolio.facts.routing import PathMatch
from kubefolio.integrations.shared.addresses import classify_clients

SYNTAXES = ("v2", "v3")
_TOKEN = re.compile(r'`[^`]*`|"(?:[^"\\]|\\.)*"|\w+|&&|\|\||\S')
_IN_BOTH = ("host", "hostregexp", "hostsni", "hostsniregexp", "clientip", "method", "path", "pathprefix", "alpn")
_V2_MATCHERS = (*_IN_BOTH, "hostheader", "headers", "headersregexp", "query")
_V3_ARGUMENTS: dict[str, tuple[int, ...]] = {
    **dict.fromkeys((*_IN_BOTH, "pathregexp"), (1,)),
    **dict.fromkeys(("header", "headerregexp"), (2,)),
    **dict.fromkeys(("query", "queryregexp"), (1, 2)),
}
_V2_VARIABLE = re.compile(r"(?<!\\[pPx])\{[a-zA-Z_]")
_GROUP = re.compile(r"\([^()]*\)")
_LABEL = re.compile(r"[\w-]+")
_NARROWEST_FIRST: tuple[Clients, ...] = ("private", "listed", "any")
_PATH_MATCHES: dict[str, PathMatch] = {"path": "exact", "pathprefix": "prefix", "pathregexp": "pattern"}
_ANY_PATH: tuple[tuple[str, PathMatch], ...] = (("", "prefix"),)
_MAX_TOKENS = 4000


class Requests(NamedTuple):
    """Some of the requests that a rule matches."""

    host: str = ""
    """Empty for any. For a regular expression, a wildcard around its hosts."""
    is_pattern: bool = False
    clients: Clients = "any"
    void_in: str = ""
    """The syntax in which its regular expression matches no host."""
    paths: tuple[tuple[str, PathMatch], ...] = _ANY_PATH


class Match(NamedTuple):
    """What a rule matches."""

    alternatives: list[Requests]
    invalid_in: set[str]


def parse_match(rule: str) -> Match | None:
    """Return what a rule matches; None if it isn't understood."""
    parser = _Parser(rule)
    if len(parser.tokens) > _MAX_TOKENS:
        return None
    try:
        alternatives = parser.read_any()
    except ValueError, IndexError, RecursionError:
        return None
    return None if parser.tokens else Match(sorted(alternatives), parser.invalid_in)


class _Parser:
    def __init__(self, rule: str) -> None:
        self.tokens = deque[str](_TOKEN.findall(rule))
        self.invalid_in: set[str] = set()

    def read_any(self) -> set[Requests]:
        alternatives = self._read_all()
        while self._skip("||"):
            alternatives |= self._read_all()
        return _join_paths(alternatives)

    def _read_all(self) -> set[Requests]:
        alternatives = self._read_operand()
        while self._skip("&&"):
            alternatives = _join_paths({_intersect(*pair) for pair in product(alternatives, self._read_operand())})
        return alternatives

    def _read_operand(self) -> set[Requests]:
        if self._skip("!"):
            self._read_operand()
            return {Requests()}
        if self._skip("("):
            alternatives = self.read_any()
            self._expect(")")
            return alternatives
        name = self.tokens.popleft().lower()
        arguments = list(self._read_arguments())
        self.invalid_in.update(_list_refusing_syntaxes(name, arguments))
        return _match(name, arguments) or {Requests()}

    def _read_arguments(self) -> Iterator[str]:
        self._expect("(")
        while not self._skip(")"):
            text = self.tokens.popleft()
            if not text.startswith(("`", '"')):
                raise ValueError(text)
            yield text[1:-1].replace("\\\\", "\\")
            self._skip(",")

    def _skip(self, token: str) -> bool:
        if self.tokens and self.tokens[0] == token:
            self.tokens.popleft()
            return True
        return False

    def _expect(self, token: str) -> None:
        if not self._skip(token):
            raise ValueError(token)


def _list_refusing_syntaxes(name: str, arguments: Sequence[str]) -> Iterator[str]:
    if name not in _V2_MATCHERS or not arguments:
        yield "v2"
    if len(arguments) not in _V3_ARGUMENTS.get(name, ()):
        yield "v3"
    if name in ("path", "pathprefix") and not all(path.startswith("/") for path in arguments):
        yield from SYNTAXES


def _match(name: str, arguments: Sequence[str]) -> set[Requests]:
    if name in ("host", "hostheader", "hostsni"):
        return set(map(Requests, arguments))
    if name in ("hostregexp", "hostsniregexp"):
        return {
            Requests(_find_domain(pattern), is_pattern=True, void_in=_find_other_syntax(pattern))
            for pattern in arguments
        }
    if name in _PATH_MATCHES and arguments:
        return {Requests(paths=tuple((path, _PATH_MATCHES[name]) for path in arguments))}
    if name == "clientip":
        return {Requests(clients=classify_clients(arguments))}
    return set()


def _intersect(first: Requests, second: Requests) -> Requests:
    is_exact = first.host and not first.is_pattern
    narrower = first if is_exact or not (second.host or second.is_pattern) else second
    clients = min(first.clients, second.clients, key=_NARROWEST_FIRST.index)
    narrower_paths = max(first.paths, second.paths, key=lambda paths: min(len(path) for path, _ in paths))
    return narrower._replace(clients=clients, paths=narrower_paths)


def _join_paths(alternatives: set[Requests]) -> set[Requests]:
    """Return one alternative for those that only differ in their paths."""
    paths: dict[Requests, set[tuple[str, PathMatch]]] = {}
    for requests in alternatives:
        paths.setdefault(requests._replace(paths=()), set()).update(requests.paths)
    return {requests._replace(paths=tuple(sorted(own))) for requests, own in paths.items()}


def _find_other_syntax(pattern: str) -> str:
    """In v2, only what's within `{name:…}` is a regular expression; in v3, all of it is."""
    if _V2_VARIABLE.search(pattern):
        return "v3"
    return "v2" if set(pattern) & set("^$\\+*[(") else ""


def _find_domain(pattern: str) -> str:
    """Return the labels that a regular expression ends with, as a wildcard. The expression is never run."""
    outline = _GROUP.sub("()", pattern).removesuffix("$").replace("\\.", ".").replace("[.]", ".")
    if "|" in outline:
        return ""
    labels = outline.split(".")[1:]
    domain = ""
    while labels and _LABEL.fullmatch(labels[-1]):
        domain = f".{labels.pop()}{domain}"
    return f"*{domain}" if domain else ""
