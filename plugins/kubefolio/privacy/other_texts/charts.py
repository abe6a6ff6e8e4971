"""The labels in the owner's own queries. Any exporter may have written them, so each is private unless it's known."""

import re
from collections.abc import Callable

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.factset import FactSet
from kubefolio.facts.matching import build_node_finder
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult, Series
from kubefolio.facts.promql_text import STRING, strip_comments
from kubefolio.privacy.aliases import ALIAS, Aliases
from kubefolio.privacy.hosts import LISTS, Publisher
from kubefolio.privacy.known import MATCHER, PLAIN_LABELS
from kubefolio.privacy.metric_hosts import ADDRESS, HOST_LABELS
from kubefolio.privacy.names import Names

_WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[^\W\d_A-Z]+")
"""Also a part of `KubePodNotReady`."""
_DEVICE = re.compile(
    r"(?:/dev/)?(?:(?:[shv]|xv)d[a-z]{1,2}\d*|(?:nvme|mmcblk|md|dm-|eth|en[dops]|wl[ap]n?|bond)\d+(?:[a-z]{1,2}\d+)*)"
)
_PART_OF_QUERY = re.compile(rf"{MATCHER.pattern}|(?P<text>{STRING})|\w+[_:][\w:]+")
"""A label with its value, another text, or the name of a metric."""
_LONG_NUMBER = re.compile(r"(?<![\w.])\d(?:[ -]?\d){5,}\b")
"""Longer than a port or a status, so it may be a customer's or a telephone's."""
_ALTERNATIVE = re.compile(r"[^|()]+")
_PART_OF_ADDRESS = re.compile(r"\b(?:10|100|172|192)\\*\.\d+\\*\.(?:\d+\\*\.|\D)")
_OBJECT_GROUPS = ("names", "applications", "workloads", "objects", "references", "nodes")
_VOCABULARY = frozenset(LISTS["labels"])


class OwnLabels:
    """Withholds what the owner's queries would tell. The usual redaction of labels follows."""

    def __init__(
        self,
        facts: FactSet,
        names: Names,
        aliases: Aliases,
        show_node: Callable[[str], str],
        is_about_hidden: Callable[[str], bool],
    ) -> None:
        self._facts = facts
        self._names = names
        self._aliases = aliases
        self._show_node = show_node
        self._is_about_hidden = is_about_hidden
        self._publisher = Publisher(names.decisions)

    def withhold(self) -> FactSet:
        """Return the facts without hidden applications' series, and with an alias for each label that isn't known."""
        results = seen(self._facts.queries)
        if self._facts.example or not any(map(_is_owners, results)):
            return self._facts
        shown = tuple(self._show_result(result) if _is_owners(result) else result for result in results)
        return replace(self._facts, queries=replace(self._facts.queries, value=shown))

    def _show_result(self, result: QueryResult) -> QueryResult:
        result = replace(result, promql=_PART_OF_QUERY.sub(self._show_part_of_query, strip_comments(result.promql)))
        if isinstance(result.series, Missing):
            return result
        listed = (each for each in result.series if not any(self._is_about_hidden(value) for _, value in each.labels))
        return replace(result, series=tuple(map(self._show_series, listed)))

    def _show_series(self, series: Series) -> Series:
        return replace(series, labels=tuple((key, Untrusted(self._show(key, value))) for key, value in series.labels))

    def _show_part_of_query(self, part: re.Match[str]) -> str:
        quoted = part["value"] or part["text"]
        if not quoted:
            return self._conceal(part[0]) if self._is_about_hidden(part[0]) else part[0]

        def show(value: re.Match[str]) -> str:
            if self._is_about_hidden(value[0]) or _PART_OF_ADDRESS.search(value[0]):
                return self._conceal(value[0])
            return self._show(part["label"] or "", value[0])

        quote = quoted[0]
        return f"{part[0].removesuffix(quoted)}{quote}{_ALTERNATIVE.sub(show, quoted[1:-1])}{quote}"

    def _show(self, label: str, value: str) -> str:
        is_bucket = label == "le" and value.replace(".", "", 1).isdigit()
        if self._names.is_approved(value) or ALIAS.fullmatch(value) or is_bucket:
            return value
        address = ADDRESS.fullmatch(value)
        if address and not address["host"].isdigit() and (address["head"] or address["port"] or label in HOST_LABELS):
            return self._show_address(address)
        if label not in PLAIN_LABELS and (self._is_object(value) or self._names.decisions.names.others == "publish"):
            return value
        return self._show_words(value)

    def _show_address(self, address: re.Match[str]) -> str:
        """Return an address with a node's name in place of its IP, and with an alias for any other private machine."""
        head, host, port, path = address.groups("")
        if node := build_node_finder(self._facts).find(host):
            host = self._show_node(node)
        elif self._is_object(host) and "." not in host:
            host = self._names.show(host)
        elif not (self._publisher.shows_host(host) or self._names.is_approved(host)):
            host = self._aliases.alias(host.lower(), "host")
        return f"{head}{host}{port}{path and '/'}{self._show_words(path[1:])}"

    def _is_object(self, value: str) -> bool:
        return any(value in self._names.found[group] for group in _OBJECT_GROUPS)

    def _show_words(self, value: str) -> str:
        """Return a value if its parts are public names, common words or exporters' terms, and else with aliases."""
        if _DEVICE.fullmatch(value):
            return value
        if _LONG_NUMBER.search(ALIAS.sub("", value)):
            return self._conceal(value)
        if not self._names.has_unknown_part(value):
            return self._names.show(value)
        unknown = {word.lower() for word in _WORD.findall(ALIAS.sub("", value))} - _VOCABULARY
        if any(self._names.has_unknown_part(word) or self._names.show(word) != word for word in unknown):
            return self._conceal(value)
        return self._names.mask(value)

    def _conceal(self, value: str) -> str:
        return value if ALIAS.fullmatch(value) else self._aliases.alias(value, "value")


def _is_owners(result: QueryResult) -> bool:
    return result.id.startswith("owner/")
