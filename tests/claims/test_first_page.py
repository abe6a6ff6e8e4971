"""The claims of the project's first page, checked with the built-in example."""

from __future__ import annotations

from pathlib import Path

import pytest

from kubefolio.claims import ClaimResult, check_claims, parse_ledger
from kubefolio.collect.read import read_example
from kubefolio.measures import load_catalogue, measure_all

ROOT = Path(__file__).parents[2]
LEDGER = """\
- {id: nodes, says: 3-node bare-metal cluster, measure: nodes.total, expect: == 3}
- {id: workers, says: a control plane and two workers, measure: nodes.workers, expect: == 2}
- {id: quorum, says: 3-node quorum tolerates single node failure, measure: etcd.failures_tolerated, expect: '>= 1'}
- {id: applications, says: 30+ applications running 24/7, measure: applications.healthy, expect: '>= 30'}
- {id: services, says: 30+ services in production, measure: applications.total, expect: '>= 30'}
- {id: memory, says: 32GB RAM in each of three machines, measure: memory.capacity, expect: == 96 GiB, tolerance: 4 %}
- {id: talos, says: Talos Linux, measure: nodes.os, expect: contains Talos}
- {id: cilium, says: Cilium v1.20, measure: cilium.version, expect: ~ 1.20}
- {id: istio, says: Istio 1.30 in ambient mode, measure: istio.version, expect: ~ 1.30}
- {id: uptime, says: 99.9% uptime, measure: probes.availability, window: 30d, expect: '>= 99.9 %'}
- {id: api, says: 99.9% API uptime, measure: api.availability, window: 30d, expect: '>= 99.9 %'}
- {id: blocking, says: daily threat blocking, measure: crowdsec.decisions, expect: '>= 1'}
- {id: gitops, says: 100% GitOps, measure: gitops.share, expect: == 100 %}
- {id: by-hand, says: zero manual changes, measure: gitops.unmanaged, expect: == 0}
- {id: intrusions, says: zero successful intrusions, stated: no metric shows what nobody noticed}
- {id: learning, says: hands-on with enterprise tools daily, stated: nobody measures a day}
"""

WRONG = {"quorum", "uptime", "gitops", "by-hand"}
"""One member of etcd votes, so it tolerates nothing; a probe had an outage; three workloads were put there by hand."""


@pytest.fixture(scope="module")
def verdicts() -> dict[str, ClaimResult]:
    catalogue = load_catalogue(str(ROOT / "measures.yml"))
    found = check_claims(parse_ledger(LEDGER, "claims.yml"), measure_all(read_example(), catalogue))
    return {one.claim.id: one for one in found}


def test_known_wrong_claims_fail(verdicts: dict[str, ClaimResult]) -> None:
    assert {name for name, one in verdicts.items() if one.outcome == "fails"} == WRONG
    quorum = verdicts["quorum"].taken
    assert quorum
    assert quorum.value == 0


def test_true_claims_hold_and_uncheckable_ones_are_stated(verdicts: dict[str, ClaimResult]) -> None:
    assert {name for name, one in verdicts.items() if one.outcome == "stated"} == {"intrusions", "learning"}
    assert {name for name, one in verdicts.items() if one.outcome == "holds"} == {*verdicts} - WRONG - {
        "intrusions",
        "learning",
    }


def test_current_page_has_no_failing_claim() -> None:
    text = (ROOT / "claims.yml").read_text("utf-8")
    catalogue = load_catalogue(str(ROOT / "measures.yml"))
    found = check_claims(parse_ledger(text, "claims.yml"), measure_all(read_example(), catalogue))
    assert {one.outcome for one in found} <= {"holds", "stated"}
