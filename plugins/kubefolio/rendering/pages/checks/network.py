"""Evidence that traffic into the cluster and between its pods is protected."""

from __future__ import annotations

from dataclasses import replace

from markupsafe import Markup

from kubefolio.facts.base import need
from kubefolio.measures.crowdsec import BLOCK_COUNTS
from kubefolio.model.platform import platform
from kubefolio.model.safeguards.network import judge_blocking, judge_default_deny, judge_encryption, judge_ways_in
from kubefolio.model.security.workload_security import list_policies
from kubefolio.rendering.components.encode import counted, fill, sentence
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.proof import Proof, add_doubt, link_coverage, link_fact, read_count
from kubefolio.rendering.pages.parts import HeadedNote
from kubefolio.support.language import format_number, mark, tr, tr_known

_DOUBTS = {
    "exposure": mark("{count} with no known route or port, not checked"),
    "tls": mark("TLS can't be seen for {count}"),
    "host-ports": mark("{count} with host ports, not checked"),
    "exempt": mark("{count} exempt from the check"),
}


def find_ways_in(page_data: PageData) -> Proof | None:
    """Return how many exposed applications are only reached through TLS."""
    scorecard = need(page_data.scorecard)
    if "route" in scorecard.standard.off or scorecard.standard.of("route").tls is False:
        return None
    outcomes = {score.application: score.findings["route"].outcome for score in scorecard.scores}
    tls = judge_ways_in(page_data.facts, outcomes)
    if not tls:
        return None
    coverage = tls.coverage
    if "exposure" in tls.doubts:
        share = sentence("{share} applications that are or may be exposed", share=link_coverage(coverage))
    else:
        share = sentence("{share} exposed applications", share=link_coverage(coverage))
    doubts = [sentence(text, count=tls.doubts[doubt]) for doubt, text in _DOUBTS.items() if doubt in tls.doubts]
    how = Markup("; ").join([share, *doubts])
    if tls.gateways:
        how += "; " + counted("{count} gateway isn't counted", "{count} gateways aren't counted", tls.gateways)
    reason = counted(
        "{count} application has a port of its own, or a route without TLS.",
        "{count} applications have a port of their own, or a route without TLS.",
        coverage.lacking,
    )
    reason += " " + sentence("Exempt what doesn't serve HTTP, such as DNS or a game server.")
    step = HeadedNote(sentence("Use routes with TLS"), reason)
    return Proof.of(coverage, how, step if coverage.lacking else None)


def find_blocked_attackers(page_data: PageData) -> Proof | None:
    """Return what CrowdSec and its bouncers counted in a day, else how many addresses it lists."""
    names = {recognised.software.id for recognised in page_data.stack if recognised.software}
    listed = read_count(page_data, "crowdsec.decisions")
    counts = {}
    for measure in BLOCK_COUNTS:
        if (count := read_count(page_data, measure.id)) is not None:
            counts[measure.title] = count
    coverage = judge_blocking(list(counts.values()), is_installed=listed is not None or "crowdsec" in names)
    if not coverage:
        return None
    if counts:
        parts = [fill("{}: {}", tr_known(title), link_fact(format_number(count))) for title, count in counts.items()]
        how = Markup(". ").join(parts)
    elif listed is None:
        how = sentence("It's running, but its ban list wasn't read")
    else:
        how = sentence("{count} addresses listed. No count of blocks was read", count=link_fact(format_number(listed)))
    return Proof.of(coverage, how)


def find_isolation(page_data: PageData) -> Proof | None:
    """Return how many applications have default deny, and whether network policies are enforced."""
    refused = read_count(page_data, "network_policies.refused") or 0
    closed = judge_default_deny(page_data.facts, refused)
    if not closed:
        return None
    share = link_coverage(closed)
    if not closed.covered:
        how = sentence("{share} applications", share=share)
    elif refused:
        count = link_fact(format_number(refused))
        how = sentence("{share} applications. {count} packets refused in 24 hours", share=share, count=count)
    elif platform(page_data.facts).enforces_policies:
        how = sentence("{share} applications, enforced. No blocked connection was read", share=share)
    else:
        how = sentence("{share} applications. Nothing was seen that enforces it", share=share)
    how = add_doubt(how, closed)
    if others := len(need(page_data.all_applications)) - closed.total:
        how = counted(
            "{evidence}. No workload was found for {count} other application",
            "{evidence}. No workload was found for {count} other applications",
            others,
            evidence=how,
        )
    proof = Proof.of(closed, how, _suggest_isolation(page_data, still_open=closed.lacking))
    return replace(proof, by=proof.by or tr("Network policies"))


def _suggest_isolation(page_data: PageData, still_open: int) -> HeadedNote | None:
    cluster = platform(page_data.facts)
    if cluster.enforces_policies is False:
        reason = sentence("{network} ignores them here.", network=cluster.network)
        return HeadedNote(sentence("Enforce network policies"), reason) if page_data.site.shows_gaps else None
    if not still_open:
        return None
    reason = counted(
        "{count} application accepts connections from any pod. A policy for its namespace changes that, "
        "except on the host network.",
        "{count} applications accept connections from any pod. A policy for each namespace changes that, "
        "except on the host network.",
        still_open,
    )
    if page_data.site.shows_gaps and any(policy.allows("Ingress") for policy in list_policies(page_data.facts)):
        reason += " " + sentence("It has no effect on pods for which other policies allow all traffic.")
    if cluster.enforces_policies is None:
        reason += " " + sentence("First check that your network plugin enforces policies.")
    return HeadedNote(sentence("Deny traffic by default"), reason)


def find_encryption(page_data: PageData) -> Proof | None:
    """Return how many pods require mutual TLS, and whether encrypted connections were counted."""
    encrypted = read_count(page_data, "mesh.encrypted") or 0
    mesh = judge_encryption(page_data.facts, encrypted)
    if not mesh:
        return None
    share = link_coverage(mesh.coverage)
    if not mesh.has_proxies:
        how = sentence("Labels ask for it. No pod has the mesh's proxy")
    elif encrypted:
        how = sentence("{share} pods require mutual TLS. Encrypted connections were counted", share=share)
    else:
        how = sentence("{share} pods require mutual TLS. No encrypted connection was measured", share=share)
    return Proof.of(mesh.coverage, add_doubt(how, mesh.coverage))
