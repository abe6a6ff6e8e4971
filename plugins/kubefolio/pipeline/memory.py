"""Give a collection the uptime that the history has."""

from __future__ import annotations

import hmac

from kubefolio.facts.factset import FactSet
from kubefolio.facts.uptime_history import Memory
from kubefolio.pipeline.callbacks import Warn
from kubefolio.pipeline.edition import find_lasting_key
from kubefolio.pipeline.history import is_other_history, read_history
from kubefolio.pipeline.options import CollectingOptions

_FINGERPRINT_BYTES = 5


def recall_uptime(settings: CollectingOptions, warn: Warn, cluster: FactSet) -> Memory:
    """Return what the history knows of a cluster's uptime; nothing if it's the history of another one."""
    past = read_history(settings.history)
    is_ours = past and not is_other_history(past, cluster, settings.rebuilt_from)
    values = past[-1].uptime if is_ours else None
    key = find_lasting_key(settings, warn)

    def fingerprint(text: str) -> str:
        if key is None:
            return ""
        return hmac.digest(key, f"uptime {text}".encode(errors="replace"), "sha256")[:_FINGERPRINT_BYTES].hex()

    return Memory(values or {}, fingerprint)
