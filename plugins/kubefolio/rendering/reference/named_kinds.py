"""Say what the list of a named kind leaves out."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from kubefolio.facts.base import Missing
from kubefolio.facts.named_kinds import NamedKind
from kubefolio.model.applications import Application
from kubefolio.model.reference.definition import Listing
from kubefolio.rendering.pages.parts import name_first
from kubefolio.support.language import format_number, tr, tr_known

_MAX_NAMESPACES = 8


def is_unread(listing: Listing[Any]) -> bool:
    """Return whether a list is that of a named kind which couldn't be read, so that having no rows means nothing."""
    return bool(listing.named_kind and isinstance(listing.named_kind.counts.value, Missing))


def describe_omissions(kind: NamedKind, application: Application | None) -> Iterator[str]:
    """Yield a sentence for each reason why rows may be missing or old: for one application, or for all."""
    counts = kind.counts.value
    origin = kind.counts.origin
    if isinstance(counts, Missing):
        yield tr("{kind} wasn't read: {reason}.", kind=kind.name, reason=tr_known(counts.missing))
        return
    if origin.from_snapshot:
        yield tr("The rows of {kind} are from an earlier reading, because the last one failed.", kind=kind.name)
    if origin.partial and not (application and origin.partial.covers(application.namespace)):
        if origin.partial.namespaces:
            names = name_first(origin.partial.namespaces, _MAX_NAMESPACES)
            yield tr("{kind} was only read in these namespaces: {names}.", kind=kind.name, names=names)
        else:
            reason = tr_known(origin.partial.reason.missing)
            yield tr("{kind} was only read in part: {reason}.", kind=kind.name, reason=reason)
    if counts[0].objects and not kind.rows:  # a public snapshot stands in
        yield tr("The snapshot has no rows of {kind}, only their number.", kind=kind.name)
    elif len(kind.rows) < counts[0].objects:
        yield tr(
            "Only {shown} of the {whole} objects of {kind} have a row. Those that aren't ready were chosen first.",
            kind=kind.name,
            shown=format_number(len(kind.rows)),
            whole=format_number(counts[0].objects),
        )
