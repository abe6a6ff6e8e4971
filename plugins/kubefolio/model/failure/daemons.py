"""Whether a failure takes more daemons than a storage system can spare."""

from collections.abc import Collection, Iterator, Mapping

from kubefolio.facts.factset import FactSet
from kubefolio.facts.scheduling import Fate
from kubefolio.facts.workloads import Pod
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations._shared.placement import DaemonGroup
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods

AT_RISK = Fate("storage")
"""The fate of a daemon that may be needed. The public edition goes by it, as it has aliases for roles."""


class StorageDaemons:
    """The daemons in the cluster that serve volumes."""

    def __init__(self, facts: FactSet) -> None:
        """Find the ready pods of each group."""
        self.groups: list[tuple[DaemonGroup, list[Pod]]] = []
        for integration in INTEGRATIONS:
            for group in integration.list_daemon_groups(facts):
                self.groups.append((group, list(_list_ready(facts, group))))

    def list_pods(self) -> Iterator[Pod]:
        """Yield the daemons that are ready."""
        for _, ready in self.groups:
            yield from ready

    def list_needed(self, nodes: Collection[str]) -> Iterator[Pod]:
        """Yield the daemons on these nodes that have peers elsewhere, but maybe too few."""
        for group, ready in self.groups:
            lost = [pod for pod in ready if pod.node in nodes]
            if 0 < len(ready) - len(lost) < group.needed:
                yield from lost

    def may_stop(self, nodes: Collection[str], fates: Mapping[tuple[str, str], Fate]) -> bool:
        """Return whether these nodes have a daemon that's needed, or all daemons of a role."""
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
