"""Say whether the public site may show the JMESPath of an owner's measure, whose texts may be private names."""

import re
from collections.abc import Collection, Iterable
from functools import cached_property

from kubefolio.facts.factset import FactSet, without_named_kinds
from kubefolio.privacy.columns import list_columns
from kubefolio.privacy.gate import Search
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.names import Names
from kubefolio.privacy.shipped import is_on_our_pages

_QUOTED = re.compile(r"""(['"`])((?:\\.|(?!\1).)*)\1""", re.DOTALL)
_TERM = re.compile(r"\w+(?:[-.:/@]+\w+)*")
"""A whole name, host, address or image. It may be private even if each of its words is an everyday one."""
_JSON_CONSTANT = re.compile(r"\d+|true|false|null")


class PublicExpressions:
    """Allows only what's public already, since a build from a snapshot can't know which other words are private."""

    def __init__(self, public: Iterable[FactSet], names: Names, known_values: Collection[KnownValue]) -> None:
        """Take the redacted facts of all clusters, and what the scan looks for."""
        self._public = tuple(public)
        self._names = names
        self._known_values = tuple(known_values)

    @cached_property
    def _public_text(self) -> str:
        texts: set[str] = set()
        for facts in self._public:
            for column in list_columns(without_named_kinds(facts)):
                texts.update(column.texts)
        return "\n".join(texts)

    @cached_property
    def _search(self) -> Search:
        return Search(self._known_values, Publisher(self._names.decisions))

    def allows(self, expression: str) -> bool:
        """Return whether an expression has no private value, and only public words between its quotes."""
        if any(self._search.find(expression.encode())):
            return False
        return all(self._is_public(text) for _quote, text in _QUOTED.findall(expression))

    def _is_public(self, text: str) -> bool:
        return self._names.mask(text) == text and all(map(self._is_public_term, _TERM.findall(text)))

    def _is_public_term(self, term: str) -> bool:
        if _JSON_CONSTANT.fullmatch(term) or re.search(rf"\b{re.escape(term)}\b", self._public_text):
            return True
        # Kubernetes writes a state such as `Failed` with a capital, and the name of an object without.
        return term[0].isupper() and is_on_our_pages(term.lower())
