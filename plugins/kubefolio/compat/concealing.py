"""Released ways to redact a text, from when each rule replaced at once instead of marking spans."""

from collections.abc import Callable, Collection

from kubefolio.facts.factset import FactSet
from kubefolio.privacy.aliases import Aliases
from kubefolio.privacy.commits import compile_marker
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.known import Known
from kubefolio.privacy.names import Names
from kubefolio.privacy.redact_text import TextRedactor
from kubefolio.privacy.spans import replace_spans


def compile_concealer(shown: Collection[FactSet], names: Names, aliases: Aliases) -> Callable[[str], str]:
    """Return a function that replaces the commits of private images in a text by aliases."""
    mark = compile_marker(shown, names, aliases)
    return lambda text: replace_spans(text, mark(text))


class Texts(TextRedactor):
    """Redacts texts, with functions that replace commits and the belongings of hidden applications."""

    def __init__(
        self,
        decisions: Decisions,
        aliases: Aliases,
        known: Known,
        names: Names,
        conceal_commits: Callable[[str], str] = str,
        conceal_hidden: Callable[[str], str] = str,
    ) -> None:
        super().__init__(decisions, aliases, known, names, lambda _: (), lambda _: ())
        self._conceal_commits = conceal_commits
        self._conceal_hidden = conceal_hidden

    def prose(self, text: str) -> str:
        """Return a published text without private data and unapproved names."""
        return super().prose(self._conceal_commits(text))

    def sentences(self, text: str) -> str:
        """Return a published README or commit message, which also names no hidden application."""
        return self._conceal_hidden(self.prose(text))

    def name(self, text: str) -> str:
        """Return a name, with aliases for the parts that aren't approved."""
        return self._conceal_hidden(super().name(self._conceal_commits(text)))

    def _redact_tag(self, tag: str, replace_names: Callable[[str], str]) -> str:
        return super()._redact_tag(self._conceal_commits(tag), replace_names)
