"""Record in private facts the conclusions that need real names and addresses, before redaction replaces those.

The model runs twice. This is the first time, and pages run it again on the redacted facts. There it finds what was
recorded here, so that the public site reaches the same verdicts as the private one.
"""

from __future__ import annotations

from typing import NamedTuple

import msgspec

from kubefolio.facts.factset import FactSet, forget_results, mark_as_done
from kubefolio.facts.matching import match_nodes
from kubefolio.integrations.cloudnative_pg_backups import record_owners
from kubefolio.model.failure.record import record_forecast
from kubefolio.model.grouping.idle_claims import record_idle_claims
from kubefolio.model.grouping.lineage import record_groups
from kubefolio.model.roles import list_roles
from kubefolio.model.security.monitors import record_monitors
from kubefolio.model.zones import is_answered, locate


class Conclusions(NamedTuple):
    """Private facts with what the model has concluded from them."""

    facts: FactSet
    located: FactSet
    """The same facts a few steps earlier. Their applications are cached, so read from these whatever needs those."""


def conclude(facts: FactSet, *, shows_gaps: bool) -> Conclusions:
    """Return the facts with their conclusions. `shows_gaps` says whether the site may name what's unprotected.

    The order matters: each step reads what the earlier ones have recorded.
    """
    grouped = record_groups(facts)  # names and labels decide which workloads are one application
    located = locate(grouped)  # addresses decide who can reach what
    mark_as_done(locate, located)  # or listing the applications would follow every route again
    with_forecast = record_forecast(located, shows_gaps=shows_gaps)  # labels decide where a pod can move
    concluded = record_owners(with_forecast)  # only its name may tie a PVC to a database
    concluded = record_idle_claims(concluded)  # only its pod template ties a stopped workload to a PVC
    concluded = record_monitors(concluded)  # labels decide which monitors a Prometheus selects
    concluded = match_nodes(concluded)  # a metric may call a node by its host name
    roles = located.roles or list_roles(located)  # such as DNS or tunnel; a public snapshot has them already
    for step in (grouped, with_forecast):
        if step is not located:
            forget_results(step)  # cached results would keep the private facts in memory
    concluded = msgspec.structs.replace(concluded, roles=roles, is_exposure_complete=is_answered(facts))
    return Conclusions(concluded, located)
