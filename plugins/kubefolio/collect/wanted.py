"""What a site asks of its sources, beyond its options. `authoring.wanted` finds that in the owner's pages."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import field

from kubefolio.measures import CATALOGUE, Catalogue
from kubefolio.support.frozen import frozen


@frozen
class Wanted:
    """What to read besides the cluster's objects, and which of it the owner has chosen to publish."""

    catalogue: Catalogue = CATALOGUE
    """The measures, with the queries for Prometheus."""
    has_track_record: bool = False
    """Whether the site shows what the repository's past commits deployed."""
    list_named_measures: Callable[[], Collection[str]] = field(default=tuple, compare=False)
    """Returns the measures that the owner names. It reads every page, so it's only called when needed."""
    list_shown_measures: Callable[[], Collection[str]] = field(default=tuple, compare=False)
    """Returns those of them that visitors are certain to see."""
    fingerprint: Callable[[str], str] | None = None
    """Returns what stands for a probe or a Service in the history, if the alias key shouldn't decide that."""
    old_key: bytes | None = field(default=None, repr=False)
    """The key of the aliases in `exposure`, while it's being replaced."""


NOTHING_MORE = Wanted()
"""The built-in measures, as for a site without pages."""
