"""Evidence that the cluster survives the loss of a disk or a node."""

from __future__ import annotations

from dataclasses import replace

from kubefolio.facts.merge import seen
from kubefolio.model.safeguards.data import explain_few_replicas, judge_quorum, judge_replicas
from kubefolio.rendering.components.encode import counted, sentence
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.proof import Proof, add_doubt, link_coverage, link_fact, read_count
from kubefolio.rendering.pages.parts import HeadedNote
from kubefolio.support.language import mark

_STEPS = {
    "one-node": mark("Add a second storage node"),
    "few-nodes": mark("Lower the number of replicas, or add a storage node"),
    "lost": mark("Rebuild missing replicas"),
    "not-set": mark("Keep volumes on a second node"),
}


def find_replicas(page_data: PageData) -> Proof | None:
    """Return how many volumes have all their replicas."""
    whole = judge_replicas(page_data.storage, seen(page_data.facts.volume_claims))
    if not whole:
        return None
    step = HeadedNote(
        sentence(_STEPS[explain_few_replicas(page_data.facts, page_data.storage)]),
        counted(
            "{count} volume has too few replicas, or all of them on one node.",
            "{count} volumes have too few replicas, or all of them on one node.",
            whole.lacking,
        ),
    )
    how = sentence("{share} volumes have all their replicas", share=link_coverage(whole))
    proof = Proof.of(whole, add_doubt(how, whole), step if whole.lacking else None)
    return replace(proof, has_failed=whole.state == "written" and whole.lacking > 0)


def find_quorum(page_data: PageData) -> Proof | None:
    """Return whether the control plane can lose a node."""
    members = read_count(page_data, "etcd.members") or 0
    quorum = judge_quorum(page_data.facts, members, read_count(page_data, "etcd.failures_tolerated") or 0)
    if not quorum:
        return None
    count = link_fact(str(quorum.total))
    if quorum.state == "works":
        return Proof.of(quorum, sentence("{count} etcd members; it keeps its quorum if one fails", count=count))
    if quorum.state == "partly":
        return Proof.of(quorum, sentence("{count} etcd members, but only one API server is ready", count=count))
    return Proof.of(quorum, sentence("{count} etcd members, not all healthy", count=count))
