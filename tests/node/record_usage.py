"""Record the scrapes, objects and readings of `tests/real/test_recorded_usage.py` on a new node."""

from __future__ import annotations

import json
import lzma
import os
import re
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

from tests.node.busybox import load_busybox
from tests.node.cluster import KIND, Cluster, find_obstacle, running_node
from tests.node.monitoring import ask_prometheus, monitoring_after_rollout
from tests.real.servers.programs import REPOSITORY

_RECORDING = REPOSITORY / "tests/real/recorded_usage.json.xz"
_RESOURCES = {
    "/api/v1": ("namespaces", "nodes", "persistentvolumeclaims", "persistentvolumes", "pods", "services"),
    "/apis/apps/v1": ("daemonsets", "deployments", "replicasets", "statefulsets"),
    "/apis/batch/v1": ("cronjobs", "jobs"),
}
_COMMON_MOUNTS = re.compile(r"/|/(boot|dev|etc|proc|run|sys)(/.*)?|/var(/lib|/log)?")
"""Mount points that say nothing about a machine."""


def _record(cluster: Cluster) -> dict[str, Any]:
    """Return every sample that Prometheus has soon after the roll-out, with the objects and the judges' readings."""
    with monitoring_after_rollout(cluster) as readings:
        lists = {}
        for group, resources in _RESOURCES.items():
            for resource in resources:
                lists[resource] = json.loads(cluster.kubectl("get", f"--raw={group}/{resource}"))
        asked_at = time.time()
        series = ask_prometheus(cluster, '{job!=""}[15m]')
    return {
        "asked_at": asked_at,
        "lists": lists,
        "series": series,
        "readings": [reading._asdict() for reading in readings],
    }


def _choose_aliases(folder: Path, node_info: dict[str, str]) -> dict[str, str]:
    """Return another name for the node's folder, and for the machine's IDs, kernel, disks and mounts."""
    aliases = {
        str(folder): "/srv/node",
        node_info["bootID"]: "00000000-0000-4000-8000-000000000001",
        node_info["systemUUID"]: "00000000-0000-4000-8000-000000000002",
        node_info["machineID"]: "00000000000040008000000000000003",
        os.uname().release: "6.1.0",
        os.uname().version: "#1 SMP",
    }
    for number, device in enumerate(sorted(Path("/sys/class/block").iterdir())):
        aliases[device.name] = f"disk{number}"
    for number, mount in enumerate(Path("/proc/self/mounts").read_text().splitlines()):
        source, path, *_ = mount.split()
        if _COMMON_MOUNTS.fullmatch(path):
            continue
        parent = "/mnt" if path.startswith(("/mnt", "/media")) else "/srv"  # the judges leave out the first
        aliases[path] = f"{parent}/mount{number}"
        if ":" in source:
            aliases[source] = f"nas:/share{number}"
    aliases.pop("", None)
    return aliases


def _replace_names(text: str, aliases: dict[str, str]) -> str:
    """Return a text with the alias for each whole name, the longest first."""
    names = "|".join(map(re.escape, sorted(aliases, key=len, reverse=True)))
    return re.sub(rf"(?:(?<!\w)|(?<=\\n))(?:{names})(?!\w)", lambda name: aliases[name[0]], text)


def main() -> None:
    """Run a node, and write the recording."""
    if obstacle := "it needs its own node, not kind's" if KIND else find_obstacle():
        sys.exit(f"Usage can't be recorded here: {obstacle}")
    with tempfile.TemporaryDirectory() as name, running_node(Path(name)) as cluster:
        load_busybox(cluster)
        recording = _record(cluster)
    (node,) = recording["lists"]["nodes"]["items"]
    aliases = _choose_aliases(cluster.folder, node["status"]["nodeInfo"])
    text = _replace_names(json.dumps(recording, separators=(",", ":")), aliases)
    _RECORDING.write_bytes(lzma.compress(text.encode(), preset=9 | lzma.PRESET_EXTREME))


if __name__ == "__main__":
    main()
