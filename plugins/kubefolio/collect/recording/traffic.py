"""Keep the traffic of a private site in the cache folder. A history may be committed, so it only gets public data."""

from __future__ import annotations

from contextlib import suppress
from hashlib import sha256
from pathlib import Path

import msgspec

from kubefolio.collect.options import CollectingOptions
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.merge import seen
from kubefolio.facts.traffic import NO_TRAFFIC, Traffic
from kubefolio.support.files import cache_folder, write_whole


def read_kept_traffic(settings: CollectingOptions, cluster: FactSet) -> Traffic:
    """Return the traffic of the last private collection; nothing if it wasn't kept, or is damaged."""
    try:
        return msgspec.json.decode(_locate(settings, cluster).read_bytes(), type=Traffic)
    except OSError, ValueError, msgspec.MsgspecError:
        return NO_TRAFFIC


def keep_traffic(settings: CollectingOptions, facts: FactSet) -> None:
    """Save the traffic of a private collection for the next one, where that's possible."""
    for result in seen(facts.queries):
        if result.traffic:
            with suppress(OSError):
                write_whole(_locate(settings, facts), msgspec.json.encode(result.traffic))


def keep_private_traffic(settings: CollectingOptions, facts: FactSet) -> None:
    """Save the traffic of a private site that has a history. A public site's traffic goes into that history."""
    if settings.history and settings.edition == "private":
        keep_traffic(settings, facts)


def _locate(settings: CollectingOptions, cluster: FactSet) -> Path:
    """Return the cache file for a cluster's traffic. Its name is a hash, so each site and cluster has its own."""
    prometheus = settings.sources.prometheus
    site = f"{Path(settings.history).absolute()} {cluster_of(cluster)} {prometheus and prometheus.cluster}"
    return cache_folder() / "traffic" / f"{sha256(site.encode(errors='replace')).hexdigest()[:16]}.json"
