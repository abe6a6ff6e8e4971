"""Read claims from `claims.yml` and the front matter of pages. Errors have file and line."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import fields, replace
from typing import Any, Literal

import yaml

from kubefolio.claims.expectation import is_all, is_bare, parse_terms, spell_expectation
from kubefolio.measures.part_and_total import list_names
from kubefolio.measures.software import name_ready, name_total
from kubefolio.model.technologies import drop_remarks, spell_as_id
from kubefolio.support.bounded_yaml import YamlLimitError
from kubefolio.support.errors import LedgerError
from kubefolio.support.front_matter import find_misspelt, parse_front_matter
from kubefolio.support.frozen import frozen
from kubefolio.support.language import ENGLISH, Message, current_language, tr_known
from kubefolio.support.page_text import blank_code_blocks
from kubefolio.support.problems import Place, Problem, Severity
from kubefolio.support.spelling import spell_duration, suggest
from kubefolio.support.text import Mistake, TextError, naming
from kubefolio.support.yaml_nodes import child, explain_comma, find_repeated, line_of, list_pairs, parse_yaml

ClaimSeverity = Literal["fail", "warn"]


@frozen
class TypedTarget:
    """The target in a row of results, with what the page says about how to read it."""

    text: str
    units: tuple[str, ...] = ()
    """Those in the row's title and in the headings, as in `Target (ms)`. The first one that fits counts."""
    language: str = ENGLISH


@frozen
class Claim:
    """A sentence about the cluster, and how it's checked."""

    id: str
    says: str
    place: Place
    measure: str = ""
    """Name of a measure, or `part/total`."""
    expect: str = ""
    """Like `>= 30`, `at most 3`, or `all` of a total."""
    runs: str = ""
    """Software that the cluster runs, such as `Cilium`. The claim then needs no other key."""
    does_not_run: str = ""
    """Software of the platform that it doesn't run, such as `kube-proxy`. The claim then needs no other key."""
    window: str = ""
    """How much time the measure must cover, as in `30d`."""
    tolerance: str = ""
    """How much the value may differ."""
    owner: str = ""
    """Who's responsible for the claim."""
    severity: ClaimSeverity = "fail"
    stated: str = ""
    """Why it can't be checked."""
    is_target: bool = False
    """Whether it's the target of the measure, which is shown with it."""
    translations: tuple[tuple[str, str, str], ...] = ()
    """Key, language and text."""
    is_result: bool = False
    """Whether it's a row in a table of results."""
    typed: TypedTarget | None = None
    """The target of such a row."""
    is_promise: bool = False
    """Whether it's the target of an incident's action item."""
    remark: str = ""
    """For the owner: how an ambiguous target was read, or why a target can have no verdict."""
    expects_all: bool = False
    """Whether it was written with `all`. Once it's checked, `expect` has today's total."""

    @property
    def names(self) -> tuple[str, ...]:
        """Its measure, followed by the total if it has one."""
        return list_names(self.measure)

    @property
    def shown_names(self) -> tuple[str, ...]:
        """Those of its names that it publishes. A target with a number has never published its total."""
        has_number = not (self.expects_all or is_all(self.expect))
        return self.names[:1] if self.is_target and has_number else self.names

    @property
    def lacks_direction(self) -> bool:
        """Whether it's any kind of target with a number alone. Once it's checked, only if its measure has none."""
        return (self.is_target or self.is_result or self.is_promise) and is_bare(self.expect)

    @property
    def sentence(self) -> str:
        """Return the sentence in the current language."""
        return self._in_words("says", tr_known(self.says) if isinstance(self.says, Message) else self.says)

    @property
    def excuse(self) -> str:
        """Return why it can't be checked, in the current language."""
        return tr_known(self.stated) if self.is_result else self._in_words("stated", self.stated)

    def _in_words(self, key: str, otherwise: str) -> str:
        code = current_language().code
        return next((text for name, language, text in self.translations if (name, language) == (key, code)), otherwise)


_NOT_KEYS = ("place", "translations", "is_target", "is_result", "typed", "is_promise", "remark", "expects_all")
KEYS = tuple(field.name for field in fields(Claim) if field.name not in _NOT_KEYS)
_ID = re.compile(r"[a-z0-9]+([._-][a-z0-9]+)*")
TRANSLATED = ("says", "stated")
"""Keys that can have a text for each language."""
SOFTWARE_KEYS = ("runs", "does_not_run")
"""Keys that are a whole claim."""
_CLAIMS_KEY = re.compile(r"^[ \t]*claims ?:", re.MULTILINE)
_NO_CLAIM = "begin each claim with `- id:`"
_QUOTE = '. Put it in quotes, as in expect: ">= 30"'


@frozen
class Ledger:
    """All claims of a site."""

    claims: tuple[Claim, ...] = ()

    def __add__(self, other: Ledger) -> Ledger:
        joined = (*self.claims, *other.claims)
        first: dict[str, Claim] = {}
        again = [claim for claim in joined if first.setdefault(claim.id, claim) is not claim]
        refuse((claim.place, f"the id '{claim.id}' is taken, see {first[claim.id].place}") for claim in again)
        return Ledger(joined)

    def about(self, cluster: str) -> Ledger:
        """Return the claims about one of several clusters (`home/nodes.total`), without its name."""
        prefix = f"{cluster}/"
        own = []
        for claim in self.claims:
            if claim.names and all(name.startswith(prefix) for name in claim.names):
                measure = "/".join(name.removeprefix(prefix) for name in claim.names)
                own.append(replace(claim, measure=measure))
        return Ledger(tuple(own))


NO_CLAIMS = Ledger()


def refuse(mistakes: Iterable[tuple[Place, str]]) -> None:
    """Raise a LedgerError with these mistakes, each at its place, if there are any."""
    problems = [Problem(Severity.ERROR, text, *place) for place, text in mistakes]
    if problems:
        raise LedgerError(*problems)


def parse_ledger(text: str, file: str) -> Ledger:
    """Return the claims in a file, or raise LedgerError with all its mistakes."""
    with naming(file, LedgerError):
        root = parse_yaml(text)
        if not isinstance(root, yaml.MappingNode):
            return _parse_items(root, file, [])
        mistakes = list(find_repeated(root))
        for key, _ in root.value:
            if key.value != "claims":
                mistakes.append(Mistake(line_of(key), f"unknown key '{key.value}'. Write `claims:`"))
        return _parse_items(child(root, "claims"), file, mistakes)


def parse_page(text: str, file: str) -> Ledger:
    """Return the claims in a page's front matter, or raise LedgerError if they have mistakes."""
    with naming(file, LedgerError):
        try:
            root = parse_front_matter(text.removeprefix("\ufeff").replace("\r\n", "\n"))
        except TextError as error:
            is_too_large = isinstance(error.__cause__, YamlLimitError)  # the engine would load it without limits
            if is_too_large or _CLAIMS_KEY.search(blank_code_blocks(text)):
                raise
            return NO_CLAIMS
        items = child(root, "claims")
        mistakes = find_repeated(root) if items else find_misspelt(root, ["claims"])
        return _parse_items(items, file, list(mistakes))


def _parse_items(items: yaml.Node | None, file: str, mistakes: list[Mistake]) -> Ledger:
    """Return the claims of a list, or raise TextError with its mistakes and the given ones."""
    mistakes.extend(find_repeated(items))
    claims = []
    if isinstance(items, yaml.SequenceNode):
        claims = [_parse_item(item, file, mistakes) for item in items.value]
    elif items and items.value:
        mistakes.append(Mistake(line_of(items), _NO_CLAIM))
    if mistakes:
        raise TextError(*mistakes)
    return Ledger() + Ledger(tuple(claims))


def _parse_item(item: yaml.Node, file: str, mistakes: list[Mistake]) -> Claim:
    """Return a claim, and add its mistakes to the list."""
    place = Place(file, line_of(item))
    if not isinstance(item, yaml.MappingNode):
        mistakes.append(Mistake(place.line, _NO_CLAIM))
        return Claim("", "", place)
    texts: dict[str, Any] = {"id": "", "says": ""}
    lines = {}
    translations = []
    for key, value in item.value:
        name = str(key.value)
        if name not in KEYS:
            mistakes.append(Mistake(line_of(key), explain_comma(item, name) or suggest("key", name, KEYS)))
            continue
        by_language = _by_language(value) if name in TRANSLATED else []
        translations += [(name, language, text) for language, text in by_language]
        try:
            text = by_language[0][1] if by_language else _read_text(name, value)
            if not text:
                continue
            texts[name] = _CHECKS.get(name, str)(text)
        except ValueError as error:
            mistakes.append(Mistake(line_of(key), str(error)))
        lines[name] = line_of(key)
    if key_of_software := next((key for key in SOFTWARE_KEYS if key in texts), ""):
        mistakes.extend(_find_needless_keys(key_of_software, lines))
        texts = _expand(key_of_software, texts[key_of_software]) | {key: text for key, text in texts.items() if text}
    else:
        mistakes.extend(_find_missing_keys(texts["id"] or "this claim", lines, place))
    return Claim(place=place, translations=tuple(translations), **texts)


def _expand(key: str, words: str) -> dict[str, str]:
    """Return the keys that `runs` or `does_not_run` stands for."""
    software = drop_remarks(words)  # nothing checks a remark, so "Met" mustn't stand beside it
    if key == "runs":
        says = Message("runs {software}", software=software)
    else:
        says = Message("doesn't run {software}", software=software)
    measure, expect = measure_software(key, words)
    return {"id": spell_as_id(f"{key} {words}"), "says": says, "measure": measure, "expect": expect}


def measure_software(key: str, words: str) -> tuple[str, str]:
    """Return the measure and the expectation of `runs` or `does_not_run`."""
    return (name_ready(words), ">= 1") if key == "runs" else (name_total(words), "== 0")


def spell_check(measure: str, expect: str) -> dict[str, str]:
    """Return the keys that say how a claim is checked, in their shortest form."""
    words = measure.replace("software.", "", 1).rpartition(".")[0]
    for key in SOFTWARE_KEYS:
        if measure_software(key, words) == (measure, expect):
            return {key: words}
    return {"measure": measure, "expect": expect}


def _find_needless_keys(key_of_software: str, lines: Mapping[str, int]) -> Iterator[Mistake]:
    for key in ("measure", "expect", "window", "tolerance", "stated", *SOFTWARE_KEYS):
        if key in lines and key != key_of_software:
            yield Mistake(lines[key], f"'{key_of_software}' is a whole claim. Remove '{key}', or begin another claim")


def _read_text(name: str, value: yaml.Node) -> str:
    """Return a value as it was typed. YAML takes `!= 3` for a tag and a 3, and `>3` for an empty block."""
    if not isinstance(value, yaml.ScalarNode):
        raise ValueError(f"'{name}' must be text{_QUOTE}")  # noqa: TRY004  # the owner's mistake
    start = value.start_mark
    has_bare_tag = bool(start.buffer) and str(start.buffer).startswith("! ", start.pointer)
    if value.tag.startswith("!") or has_bare_tag:
        raise ValueError(f"YAML drops the ! at the start of '{name}'. Put it in quotes, as in expect: \"!= 3\"")
    if value.style == ">" and not value.value:
        raise ValueError(f"YAML drops the > at the start of '{name}'{_QUOTE}")
    return "" if value.tag == "tag:yaml.org,2002:null" else str(value.value)


def _check_id(name: str) -> str:
    if not _ID.fullmatch(name):
        raise ValueError(f"the id '{name}' can only have lower-case letters and digits, with - . _ between them")
    return name


def _check_severity(severity: str) -> str:
    if severity.lower() not in ("fail", "warn"):
        raise ValueError(f"'severity' must be fail or warn, not '{severity}'")
    return severity.lower()


def spell_measure_name(name: str) -> str:
    """Return the name of a measure in its usual spelling."""
    return re.sub(r"\s*/\s*", "/", name.strip().lower())


def _check_expectation(text: str) -> str:
    parse_terms(text)
    return spell_expectation(text)


_CHECKS: Mapping[str, Callable[[str], str]] = {
    "id": _check_id,
    "measure": spell_measure_name,
    "expect": _check_expectation,
    "window": spell_duration,
    "severity": _check_severity,
}
"""Key → function that returns its value in the usual spelling, or raises ValueError."""


def _find_missing_keys(name: str, lines: Mapping[str, int], place: Place) -> Iterator[Mistake]:
    """Yield the keys that a claim lacks or mustn't have; `lines` has the line of each key with a value."""
    for key in ("id", "says"):
        if key not in lines:
            yield Mistake(place.line, f"{name} needs '{key}'")
    if "stated" in lines:
        for key in lines.keys() & {"measure", "expect", "window", "tolerance"}:
            yield Mistake(lines[key], f"{name} has 'stated', so it isn't checked. Remove '{key}'")
        return
    for key in ("measure", "expect"):
        if key not in lines:
            yield Mistake(place.line, f"{name} needs '{key}', or 'stated' with the reason why not")


def _by_language(value: yaml.Node) -> list[tuple[str, str]]:
    """Return texts by language; empty for any other value."""
    pairs = list_pairs(value)
    if not all(isinstance(text, yaml.ScalarNode) and text.value for _, text in pairs):
        return []
    return [(str(code.value), str(text.value)) for code, text in pairs]
