"""Published READMEs and commit messages: redaction changes none of the owner's sentences without saying so."""

from collections.abc import Callable, Iterator

from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.repository import Commit, DeclaredApplication
from kubefolio.privacy.names import WORD, Names
from kubefolio.privacy.unapproved import list_our_words

_MAX_NAMES = 5


class PublishedProse:
    """Notes which texts have something private, and leaves out those in which an alias would give its word away."""

    def __init__(self, names: Names, redact: Callable[[str], str], conceal_hidden: Callable[[str], str] = str) -> None:
        self._conceal_hidden = conceal_hidden
        self._names = names
        self._redact = redact
        self._changed: set[str] = set()
        self._left_out: set[str] = set()
        self._subjects: set[str] = set()

    def check_readme(self, application: DeclaredApplication) -> DeclaredApplication:
        """Return an application, without its README if that has a private name which is also an everyday word."""
        text = application.readme.text if application.readme else ""
        if self._redact(text) == text:
            return application
        if self._has_private_word(text):
            self._left_out.add(application.name)
            return replace(application, readme=None)
        self._changed.add(application.name)
        return application

    def check_commit(self, commit: Commit) -> Commit:
        """Return a commit, without its message if that has such a word."""
        if self._redact(commit.subject) == commit.subject:
            return commit
        self._subjects.add(commit.subject)
        return replace(commit, subject=Untrusted("")) if self._has_private_word(commit.subject) else commit

    def _has_private_word(self, text: str) -> bool:
        """Return whether readers could fill an alias in, as in "Read the release … before each upgrade"."""
        words = list_our_words().intersection(WORD.findall(text.lower()))
        return any(self._conceal_hidden(self._names.mask(word)) != word for word in words)

    def list_notices(self) -> Iterator[str]:
        """Yield what the owner should know. It only names applications that are public."""
        if self._left_out:
            problem = (
                "a word in it is also a private name. Change the word, or publish the name: kubefolio review --all"
            )
            yield f"left out the README of {_name_some(self._left_out)}: {problem}"
        step = "To read the result: kubefolio serve --public"
        if self._changed:
            yield f"replaced private names or values in the README of {_name_some(self._changed)}. {step}"
        if self._subjects:
            yield f"changed or left out the commit messages with something private ({len(self._subjects)}). {step}"


def _name_some(names: set[str]) -> str:
    more = f" and {len(names) - _MAX_NAMES} more" if len(names) > _MAX_NAMES else ""
    return ", ".join(sorted(names)[:_MAX_NAMES]) + more
