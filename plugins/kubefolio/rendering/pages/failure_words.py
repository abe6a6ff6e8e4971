"""The words for what a failed node does to an application."""

from kubefolio.facts.scheduling import Reason
from kubefolio.model.failure.losses import Outcome
from kubefolio.support.language import mark

OUTCOMES: dict[Outcome, str] = {
    "down": mark("Stays down"),
    "affected": mark("Affected"),
    "unknown": mark("Can't tell"),
    "moves": mark("Moves to another node"),
    "runs": mark("Keeps running"),
}
TITLES: dict[Reason, str] = {
    "already-down": mark("Already down"),
    "data": mark("Its data is only here"),
    "pinned": mark("No other node suits it"),
    "anti-affinity": mark("Anti-affinity"),
    "spread": mark("Topology spread"),
    "majority": mark("Loses its quorum"),
    "room": mark("No other node has room"),
    "control-plane": mark("Nothing can move"),
    "stateful": mark("StatefulSet isn't moved"),
    "attached": mark("Volume stays attached"),
    "not-evicted": mark("Isn't evicted"),
    "no-controller": mark("No controller"),
}
"""Other reasons go by their outcome."""
EXPLANATIONS: dict[Reason, str] = {
    "already-down": mark("One of its workloads has failed, and has no working pod now."),
    "data": mark("No other node can provide its volume."),
    "pinned": mark("Selectors, affinity or taints rule out the remaining nodes."),
    "anti-affinity": mark("Each suitable node is too close to a pod that it must avoid."),
    "room": mark("Its requests or host ports don't fit on any suitable node."),
    "control-plane": mark("Without the control plane, no pod is replaced."),
    "stateful": mark("A StatefulSet can only move once the node is marked out of service."),
    "attached": mark("Its volume is only released once the node is marked out of service."),
    "not-evicted": mark("It tolerates an unreachable node for over an hour."),
    "no-controller": mark("Nothing creates its pod again."),
    "spread": mark("Its topology spread constraint rules out the remaining nodes."),
    "majority": mark("Most of its members have to run, and too few come back."),
    "autoscaler": mark("It comes back if an autoscaler or a node pool replaces the node."),
    "release": mark("It depends on Longhorn's pod deletion policy, which wasn't read."),
    "eviction": mark("It may preempt another pod, or be preempted."),
    "consensus": mark("It loses half of its members or more, and may need a quorum."),
    "order": mark("It depends on which pods are scheduled first."),
    "preemption": mark("A pod with a higher priority may evict others, on any node."),
    "constraint": mark("It has a constraint that isn't modelled, such as another scheduler."),
    "operator": mark("Its operator decides what happens."),
    "storage": mark("It depends on the storage system."),
    "host-path": mark("It mounts a host path, which another node may lack."),
    "quorum": mark("It depends on where etcd runs."),
    "disruption": mark("With so many nodes down, Kubernetes may stop evicting pods."),
}
