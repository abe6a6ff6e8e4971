"""Empty a cluster through its etcd. Deleting a namespace through the API takes seconds, and waits for finalizers."""

from __future__ import annotations

import re
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.process import wait_until

_ALL_KEYS = {"key": b64encode(b"/registry/").decode(), "range_end": b64encode(b"/registry0").decode()}
_KEPT = re.compile(
    r"/registry/(serviceaccounts|configmaps)/(default|kube-system|kube-public|kube-node-lease)/(default|kube-.+)"
    r"|/registry/(events|leases)/.+"
)
"""What the control plane would create again."""


@contextmanager
def removing_new_objects(server: ApiServer) -> Iterator[None]:
    """Remove every object that was created within the block, at its end. Changes to older ones stay."""
    revision = int(_call(server, "range", **_ALL_KEYS, count_only=True)["header"]["revision"])
    try:
        yield
    finally:
        wait_until(lambda: not _remove_newer(server, revision), "the controllers create nothing again")


def _remove_newer(server: ApiServer, revision: int) -> int:
    """Remove objects, oldest first so that owners go before what they own, and return how many."""
    order = {"sort_target": "CREATE", "sort_order": "ASCEND"}
    newer = _call(server, "range", **_ALL_KEYS, **order, keys_only=True, min_create_revision=revision + 1)
    keys = [pair["key"] for pair in newer.get("kvs", ()) if not _KEPT.fullmatch(b64decode(pair["key"]).decode())]
    for key in keys:
        _call(server, "deleterange", key=key)
    return len(keys)


def _call(server: ApiServer, method: str, **request: object) -> dict[str, Any]:
    return server.pool.request("POST", f"{server.etcd_url}/v3/kv/{method}", json=request).json()
