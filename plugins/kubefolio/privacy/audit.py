"""Take what the audit is made from out of the facts, so that no page can show it by mistake."""

from functools import cache, partial

from msgspec.structs import replace

from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.factset import FactSet, fields_of, once
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.storage import Database, LonghornVolume, VolumeClaim
from kubefolio.facts.workloads import Container, Pod
from kubefolio.integrations import INTEGRATIONS
from kubefolio.privacy.transform import WITHHELD, Step, Transform

_KINDS = (
    *("network_policies", "cilium_policies", "cilium_clusterwide_policies", "calico_policies"),
    *("calico_global_policies", "admin_policies", "baseline_policies", "cluster_policies", "peer_authentications"),
    *("quotas", "limit_ranges", "disruption_budgets", "service_accounts", "service_monitors", "pod_monitors"),
    *(field for integration in INTEGRATIONS for field in integration.audit_fields),
)
"""Fields of `FactSet` that only the audit needs."""
_BLANKS: dict[type, dict[str, object]] = {
    Container: dict.fromkeys(
        ("liveness_probe", "readiness_probe", "run_as_non_root", "read_only_root", "privileged"), False
    ),
    Pod: {"fates": None, "sizes": ()},
    VolumeClaim: {"stated_backup": False, "stated_off_cluster": False},
    LonghornVolume: {"last_backup_at": None},
    Database: dict.fromkeys(
        ("last_backup_at", "last_archive_at", "last_snapshot_at", "recoverable_since", "wal_archiving"), None
    ),
    DeclaredApplication: {"backups": WITHHELD, "skips_policies": False},
}
"""What replaces the audit's part of facts that pages need."""


@once
def withhold_audit(facts: FactSet) -> FactSet:
    """Return facts without policies, quotas, backups, security settings, and what a failure would do."""
    withheld: Reading[object] = Reading(WITHHELD, Origin("kubernetes", ""))
    has_cluster = any(getattr(facts, field).was_asked for field in fields_of("kubernetes"))
    kinds = _KINDS if has_cluster else ()  # a withheld kind would say that there's a cluster
    rest = replace(facts, forecast=None, **dict.fromkeys(kinds, withheld))
    blank = _compile_blanks()
    return blank(rest) if blank else rest


@cache
def _compile_blanks() -> Step | None:
    steps = {kind: partial(replace, **fields) for kind, fields in _BLANKS.items()}
    return Transform(lambda _mark, _path: None, hides=False, first=steps, shared={}).compile(FactSet)
