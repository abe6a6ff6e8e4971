"""Whether a node failure takes down more daemons, such as Ceph monitors, than a storage system can spare."""

from collections.abc import Collection, Iterator, Mapping

from kubefolio.facts.factset import FactSet
from kubefolio.facts.scheduling import Fate
from kubefolio.facts.workloads import Pod
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.placement import DaemonGroup
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods

AT_RISK = Fate("storage")
"""The outcome for a lost storage daemon that may be needed. The public site, which lacks real names, relies on it."""


class StorageDaemons:
    """The daemons in the cluster that serve volumes."""

    def __init__(self, facts: FactSet) -> None:
        """Find the ready pods of each group of storage daemons, such as Ceph's monitors."""
        self.groups: list[tuple[DaemonGroup, list[Pod]]] = []
        for integration in INTEGRATIONS:
            for group in integration.list_daemon_groups(facts):
                self.groups.append((group, list(_list_ready(facts, group))))

    def list_needed(self, nodes: Collection[str]) -> Iterator[Pod]:
        """Yield the storage daemons on these nodes whose loss leaves too few, as losing 2 of 3 Ceph monitors does.

        A group that would lose all its daemons is skipped.
        """
        for group, ready in self.groups:
            lost = [pod for pod in ready if pod.node in nodes]
            if 0 < len(ready) - len(lost) < group.needed:
                yield from lost

    def may_stop(self, nodes: Collection[str], fates: Mapping[tuple[str, str], Fate]) -> bool:
        """Return whether losing these nodes may stop storage: they have a needed daemon, or all daemons of one type."""
        for _, ready in self.groups:
            lost = [pod for pod in ready if pod.node in nodes]
            if lost and len(lost) == len(ready):
                return True
            if any(fates.get((pod.namespace, pod.name)) == AT_RISK for pod in lost):
                return True
        return False


def _list_ready(facts: FactSet, group: DaemonGroup) -> Iterator[Pod]:
    for deployment in group.deployments:
        yield from (pod for pod in index_pods(facts).get(key_of(deployment), ()) if pod.ready)
