"""Evidence that the cluster survives the loss of a disk or a node."""

from __future__ import annotations

from markupsafe import Markup

from kubefolio.facts.merge import seen
from kubefolio.model.safeguards.data import judge_quorum, judge_replicas
from kubefolio.rendering.components.encode import counted, sentence
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.checks.proof import Proof, add_doubt, link_coverage, link_fact, read_count
from kubefolio.rendering.pages.parts import Note


def find_replicas(world: World) -> Proof | None:
    """Return how many volumes have all their replicas."""
    whole = judge_replicas(world.storage, seen(world.facts.volume_claims))
    if not whole:
        return None
    step = Note(
        _suggest_replicas(world),
        counted(
            "{count} volume has too few replicas, or all of them on one node.",
            "{count} volumes have too few replicas, or all of them on one node.",
            whole.lacking,
        ),
    )
    how = sentence("{share} volumes have all their replicas", share=link_coverage(whole))
    return Proof.of(whole, add_doubt(how, whole), step if whole.lacking else None)


def _suggest_replicas(world: World) -> Markup:
    """Return the next step for volumes that lack replicas. By default, Longhorn needs a node for each replica."""
    nodes = len(seen(world.facts.longhorn_nodes) or seen(world.facts.nodes))
    degraded = {each.volume for each in world.storage.redundancy if each.is_replicated and each.is_whole is False}
    volumes = seen(world.facts.longhorn_volumes)
    if nodes == 1 and (volumes or not degraded):
        return sentence("Add a second storage node")
    if nodes and any(volume.name in degraded and volume.replicas > nodes for volume in volumes):
        return sentence("Lower the number of replicas, or add a storage node")
    return sentence("Rebuild missing replicas") if degraded else sentence("Keep volumes on a second node")


def find_quorum(world: World) -> Proof | None:
    """Return whether the control plane can lose a node."""
    members = read_count(world, "etcd.members") or 0
    quorum = judge_quorum(world.facts, members, read_count(world, "etcd.failures_tolerated") or 0)
    if not quorum:
        return None
    count = link_fact(str(quorum.total))
    if quorum.state == "works":
        return Proof.of(quorum, sentence("{count} etcd members; it keeps its quorum if one fails", count=count))
    if quorum.state == "partly":
        return Proof.of(quorum, sentence("{count} etcd members, but only one API server is ready", count=count))
    return Proof.of(quorum, sentence("{count} etcd members, not all healthy", count=count))
