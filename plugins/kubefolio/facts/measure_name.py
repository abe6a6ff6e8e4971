"""The name of a measure as owners write it: `cluster/measure@application`."""

from typing import NamedTuple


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
