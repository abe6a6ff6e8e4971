"""Tell a leak from a coincidence: a node may be called `fill-rule`, which every site has in its logo.

A value in a site is a coincidence if our own text has it, and nothing from the cluster or the owner does.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from functools import cache
from itertools import chain

from markdown.extensions.toc import slugify

from kubefolio.privacy.gate import Search
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.known import KnownValue, is_distinctive
from kubefolio.privacy.names import Names
from kubefolio.privacy.nodes import is_public_anyway
from kubefolio.privacy.shipped import read_assets, read_our_text, read_page_sources
from kubefolio.privacy.unapproved import list_our_words

_COMPOUND = re.compile(rb"\b\w++(?:-++\w++)+")
_HEADING = re.compile(r"^#+ (.+)", re.MULTILINE)


def list_coincidences(
    found: Collection[KnownValue],
    names: Names,
    inputs: Iterable[bytes],
    pages: Iterable[str],
    labels: Iterable[str] = (),
) -> set[str]:
    """Return the values from a scan that only our own text can have put there.

    Args:
        found: The private values that a site has.
        names: The names of its cluster.
        inputs: All that the site is made of: the owner's files, and the cluster's public data.
        pages: The pages that we generate from that data. They're only read if nothing else explains a node.
        labels: What those pages call private things, such as "Worker 1", which reads like the name `worker-1`.
    """
    unexplained = set(found) - find_in_inputs(found, names, inputs)
    nodes = {known for known in unexplained if known.kind == "node"}
    ours = {node for node in nodes if _is_common_word(node.value, names)}
    hidden = {known for known in unexplained if known.kind == "name" and names.is_hidden(known.value)}
    # A word in the catalogue, a style sheet or an icon can't explain a hidden name on a page.
    ours |= _find(hidden, names, map(str.encode, chain(read_page_sources(), labels)))
    ours |= _find(unexplained - hidden - ours, names, _read_shipped())
    ours |= _find(nodes - ours, names, _add_anchors(pages))
    return {known.value for known in ours}


def find_in_inputs(found: Collection[KnownValue], names: Names, inputs: Iterable[bytes]) -> set[KnownValue]:
    """Return the values that the inputs have. A longer word of ours doesn't count: `box-shadow` names no node."""
    values = {known.value.encode() for known in found}

    def blank_ours(match: re.Match[bytes]) -> bytes:
        word = match[0]
        is_longer = word not in values and any(value in word for value in values)
        return b" " if is_longer and word in _list_our_compounds() else word

    search = Search(found, Publisher(names.decisions))
    suspects = (text for text in inputs if any(search.find(text)))
    return _find(found, names, (_COMPOUND.sub(blank_ours, text) for text in suspects))


def _find(known: Collection[KnownValue], names: Names, texts: Iterable[bytes]) -> set[KnownValue]:
    """Return the values that the gate finds in texts, which are only read while one is missing."""
    missing = {value.value for value in known}
    search = Search(known, Publisher(names.decisions))
    unread = iter(texts)
    while missing and (text := next(unread, None)) is not None:
        missing -= {private.value for private in search.find(text)}
    return {value for value in known if value.value not in missing}


def _is_common_word(node: str, names: Names) -> bool:
    """Return whether a node's name is one word that the site has anyway. It can end any class, as in `is-healthy`."""
    return not is_distinctive(node) and (node in list_our_words() or is_public_anyway(node, names))


def _read_shipped() -> Iterator[bytes]:
    yield read_our_text().encode()
    yield from read_assets()


def _add_anchors(pages: Iterable[str]) -> Iterator[bytes]:
    for page in pages:
        yield page.encode()
        yield "\n".join(slugify(heading, "-") for heading in _HEADING.findall(page)).encode()


@cache
def _list_our_compounds() -> frozenset[bytes]:
    return frozenset(_COMPOUND.findall(b"\n".join(_read_shipped())))
