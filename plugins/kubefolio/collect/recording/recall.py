"""Give a collection the uptime and the traffic that the history has."""

from __future__ import annotations

import hmac
from functools import partial

from kubefolio.collect.options import CollectingOptions
from kubefolio.collect.recording.history import is_other_history, skim_history
from kubefolio.collect.recording.traffic import read_kept_traffic
from kubefolio.collect.redactor import find_lasting_key
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.traffic_history import recall_traffic
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.traffic import NO_TRAFFIC
from kubefolio.privacy.decisions import Decisions
from kubefolio.support.problems import ReportProblems

_FINGERPRINT_BYTES = 5


def recall_uptime(settings: CollectingOptions, report: ReportProblems, cluster: FactSet) -> Memory:
    """Return what the history knows of a cluster's uptime and traffic; nothing if it's the history of another one.

    Prometheus drops old days, so its reader adds to these. A private site's traffic comes from the cache instead, since
    a history only gets public data.
    """
    past = skim_history(settings.history, aliases=settings.aliases, facts=cluster)
    is_ours = past and not is_other_history(past, cluster, settings.rebuilt_from)
    values = past[-1].uptime if is_ours else None
    downtime = (past[-1].down if is_ours else None) or {}
    fingerprint = partial(fingerprint_uptime, find_lasting_key(settings, report))
    if settings.edition == "private":
        return Memory(
            values or {},
            fingerprint,
            read_kept_traffic(settings, cluster),
            exposure=settings.exposure,
            downtime=downtime,
        )
    traffic = recall_traffic(past[-1]) if is_ours else NO_TRAFFIC
    decisions = settings.public or Decisions()
    traffic_options = f"{decisions.traffic} {_describe_exposure(settings.exposure)}"
    return Memory(values or {}, fingerprint, traffic, traffic_options, exposure=settings.exposure, downtime=downtime)


def describe_memory(settings: CollectingOptions) -> tuple[object, ...]:
    """Return the options that `recall_uptime` depends on, so that a preview asks Prometheus again if one changes."""
    traffic = (settings.public or Decisions()).traffic
    return settings.history, settings.rebuilt_from, settings.edition, settings.aliases, settings.exposure, traffic


def fingerprint_uptime(key: bytes | None, text: str) -> str:
    """Return a keyed hash for the history, which must not name a probe or a Service; empty without a key."""
    if key is None:
        return ""
    return hmac.digest(key, f"uptime {text}".encode(errors="replace"), "sha256")[:_FINGERPRINT_BYTES].hex()


def _describe_exposure(stated: StatedExposure | None) -> str:
    """Return the option `exposure` as text, without `key`, `others` and `unknown` while they have their defaults.

    Histories store a fingerprint of this text, some from before those keys existed, and it must still match.
    """
    text = str(stated).replace(", key='')", ")")
    return text.replace(", others='network')", ")").replace(", unknown=())", ")")
