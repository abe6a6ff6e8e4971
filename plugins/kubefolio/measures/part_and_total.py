"""The names in `part/total`, as in `nodes.ready/nodes.total`."""

import re

from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures import MEASURES

_PART_AND_TOTAL = re.compile(r"((?:[^./@]+/)?[^./@]*\.[^/@]*)/(.+)")
"""A measure's ID has a dot and a cluster's name has none, so `home/nodes.total` is one name."""
_PART_OF_APPLICATION = re.compile(r"([^@]+@[^@]+)/(([^/@]+)(?:@.+)?)")
_BUILT_IN = frozenset(measure.id for measure in MEASURES)


def split_total(name: str) -> tuple[str, str]:
    """Return the part and the total, which is empty if there is none, and in the part's cluster by default."""
    part, total = _split(name)
    cluster = parse_measure_name(part).cluster
    if total and cluster and not parse_measure_name(total).cluster:
        total = f"{cluster}/{total}"
    return part, total


def _split(name: str) -> tuple[str, str]:
    if names := _PART_AND_TOTAL.fullmatch(name):
        return names[1], names[2]
    # An application's name may have a slash too, as in `@media/web`, so only a measure that we know ends it.
    names = _PART_OF_APPLICATION.fullmatch(name)
    if names and names[3] in _BUILT_IN:
        return names[1], names[2]
    return name, ""


def list_names(name: str) -> tuple[str, ...]:
    """Return the one or two measures that a claim, a target or a result names."""
    return tuple(filter(None, split_total(name)))
