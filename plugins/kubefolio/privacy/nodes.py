"""Replace what people call a node: `thorin`, also if it's `thorin.example.net`.

The scan can't look for such a word in every file. So it's replaced in the texts that people write: READMEs, commit
messages, hosts, images' tags and the names of objects.
"""

import re
from collections.abc import Callable, Collection

from kubefolio.model.software import our_software
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.known import is_distinctive
from kubefolio.privacy.matcher import build_matcher
from kubefolio.privacy.names import WORD, Names, ordinary

_ALIASES = re.compile(f"({ALIAS.pattern})")


class NodeWords:
    """The short names of private nodes."""

    def __init__(self, nodes: Collection[str], names: Names, show: Callable[[str], str]) -> None:
        """Take the nodes that aren't published, and what returns the alias of one."""
        self._show = show
        self._nodes: dict[bytes, str] = {}
        for node in sorted({*nodes, *filter(names.is_kept_private, names.found["nodes"])}):
            word = node.partition(".")[0]
            is_searched_for = word in nodes and is_distinctive(word)
            if not is_searched_for and not is_public_anyway(word, names):
                self._nodes.setdefault(word.encode("utf-8", "surrogatepass"), node)
        self._find = build_matcher(list(self._nodes)) if self._nodes else None

    def replace(self, text: str) -> str:
        """Return a text with the node's alias for each of them."""
        if not self._find or not self._find(text.encode("utf-8", "surrogatepass").lower()):
            return text
        parts = _ALIASES.split(text)
        parts[::2] = map(self._replace_words, parts[::2])
        return "".join(parts)

    def _replace_words(self, text: str) -> str:
        data = text.encode("utf-8", "surrogatepass")
        lower = data.lower()
        occurrences = self._find(lower) if self._find else []
        shown = b""
        done = 0
        for _, start, end in sorted(occurrences, key=lambda occurrence: (occurrence[1], -occurrence[2])):
            is_in_word = lower[start - 1 : start].isalnum() or lower[end : end + 1].isalnum()
            if start >= done and not is_in_word:
                shown += data[done:start] + self._show(self._nodes[lower[start:end]]).encode()
                done = end
        return (shown + data[done:]).decode("utf-8", "surrogatepass")


def is_public_anyway(word: str, names: Names) -> bool:
    """Return whether a word means something else on this site: `server`, or `loki` where Loki runs."""
    if len(word) <= 1 or word.isdigit() or word in ordinary() or ALIAS.fullmatch(word):
        return True
    if word in names.own and names.is_public(word):
        return True
    texts = list(names.decisions.domains.publish)
    if word in our_software().by_name:
        texts += [*names.found["names"], *names.found["images"]]
    return any(word in WORD.findall(text.lower()) for text in texts)
