"""The name of a measure as owners write it: `cluster/measure@application`, or `part/total`."""

import re
from typing import NamedTuple

_PART_AND_TOTAL = re.compile(r"((?:[^./@]+/)?[^./@]*\.[^/@]*)/(.+)")
"""The part has no `@`, because a slash after that belongs to the application's name."""


class MeasureName(NamedTuple):
    """The parts of a name like `home/pods.restarts@immich`. Cluster and application are empty if it has none."""

    cluster: str
    id: str
    application: str

    @property
    def in_cluster(self) -> str:
        """The name without the cluster, as that cluster's history has it."""
        return f"{self.id}@{self.application}" if self.application else self.id

    def __str__(self) -> str:
        return f"{self.cluster}/{self.in_cluster}" if self.cluster else self.in_cluster


def parse_measure_name(name: str) -> MeasureName:
    """Split a measure's name. All that follows the first `@` is the application, also a slash."""
    if name.startswith("/") or name.endswith("@"):  # a part was forgotten, so it names no measure
        return MeasureName("", name, "")
    measure, _, application = name.partition("@")
    cluster, _, id_ = measure.rpartition("/")
    return MeasureName(cluster, id_, application)


def split_total(name: str) -> tuple[str, str]:
    """Return the names in `part/total`; the total is empty if there's only one. It's in the part's cluster by default.

    A measure's ID has a dot and a cluster's name has none, so `home/nodes.total` is one name.
    """
    names = _PART_AND_TOTAL.fullmatch(name)
    if names is None:
        return name, ""
    part, total = names.groups()
    cluster = parse_measure_name(part).cluster
    if cluster and not parse_measure_name(total).cluster:
        total = f"{cluster}/{total}"
    return part, total


def list_names(name: str) -> tuple[str, ...]:
    """Return the one or two measures that a claim, a target or a result names."""
    return tuple(filter(None, split_total(name)))
