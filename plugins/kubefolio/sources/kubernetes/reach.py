"""Find out quickly which clusters answer, and which cluster a context leads to."""

import time
from collections.abc import Sequence
from concurrent.futures import CancelledError, Future
from contextlib import suppress

from msgspec import structs

from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.integrations import KINDS
from kubefolio.sources.http import FetchError
from kubefolio.sources.kubernetes.client import KubernetesSettings, connect
from kubefolio.sources.kubernetes.lists import Lister
from kubefolio.support.errors import KubernetesError
from kubefolio.support.threads import Pool

_TOO_LATE = "no answer in time"


def find_obstacles(clusters: Sequence[KubernetesSettings], seconds: float) -> dict[KubernetesSettings, str]:
    """Return why each cluster that doesn't answer in time can't be read. They're all asked at once."""
    deadline = time.monotonic() + seconds
    attempts: dict[KubernetesSettings, Future[str]] = {}
    # Looking up a host has no time limit of its own, so late attempts are abandoned.
    with suppress(TimeoutError), Pool(len(clusters)) as pool:
        attempts = {cluster: pool.submit(_ask_version, cluster, deadline) for cluster in set(clusters)}
        for attempt in attempts.values():
            attempt.result(deadline - time.monotonic())
    obstacles = {}
    for cluster, attempt in attempts.items():
        has_ended = attempt.done() and not isinstance(attempt.exception(), CancelledError)
        if reason := attempt.result() if has_ended else _TOO_LATE:
            obstacles[cluster] = reason
    return obstacles


def _ask_version(cluster: KubernetesSettings, deadline: float) -> str:
    """Return why a cluster doesn't answer; empty if it does. A later reading reuses the login."""
    if cluster.dump:
        return ""
    login_s = min(cluster.exec_timeout_s, deadline - time.monotonic())
    try:
        connect(structs.replace(cluster, exec_timeout_s=login_s)).get("/version", deadline)
    except (KubernetesError, FetchError) as error:
        return error.reason if time.monotonic() < deadline else _TOO_LATE
    return ""


def identify_cluster(cluster: KubernetesSettings) -> str:
    """Return a cluster's ID, for which only its namespaces are read; empty if they can't be listed."""
    kind = next(kind for kind in KINDS if kind.field == "namespaces")
    try:
        namespaces = Lister(connect(cluster), frozenset(kind.versions), cluster).read(kind)
    except KubernetesError:
        return ""
    return cluster_of(FactSet(namespaces=namespaces))
