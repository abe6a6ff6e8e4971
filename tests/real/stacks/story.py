"""What runs in the cluster, and what happened to it in the last hours."""

from dataclasses import replace

from tests.real.stacks.machines import ALDER, BIRCH, CEDAR, DAMSON, DEAD, NAS, SHARE, VIRTUAL
from tests.real.stacks.parts import (
    GIB,
    HOUR,
    LONG_AGO,
    MINUTE,
    Burst,
    Claim,
    Cluster,
    FileSystem,
    Machine,
    Pod,
    Run,
    Span,
    Workload,
    make_id,
)

_NODES = (ALDER, BIRCH, CEDAR, DAMSON, DEAD)
_ROLL_OUT = -MINUTE
"""When the old pod ended. The new one began two scrapes of the slowest stack ago, so it has a rate."""
_YOUNG = Span(-170)
_ON_SHARE = Claim("media", "nfs", 4000, SHARE)
"""Its size is the share's, as in many volumes that are written by hand."""
_LOCAL_PATH = Claim("files", "local", 5, CEDAR.disks[0])


def _run(cores: float, memory_gib: float, span: Span = Span(), container: str = "main") -> Run:  # noqa: B008
    return Run(container, cores, memory_gib * GIB, span)


def _keep_running(node: Machine, cores: float, memory_gib: float) -> tuple[Run, ...]:
    """Return the runs of a container that only ends when its node does."""
    return tuple(_run(cores, memory_gib, Span(max(boot.start, LONG_AGO), boot.end)) for boot in node.boots)


def _replica(deployment: str, node: Machine, *runs: Run, revision: int = 1) -> Pod:
    replica_set = f"{deployment}-{make_id(deployment, revision)[:9]}"
    return Pod(f"{replica_set}-{make_id(replica_set, node.name)[:5]}", node, runs, replica_set)


def _deploy(name: str, node: Machine, *runs: Run, claims: tuple[Claim, ...] = ()) -> Workload:
    return Workload(name, "Deployment", name, (_replica(name, node, *runs),), claims)


def _longhorn(name: str, requested_gib: int, used_gib: float) -> Claim:
    """Return a claim with an ext4 of its own, which is a little smaller than the volume."""
    usable = 0.93 * requested_gib * GIB
    file_system = FileSystem("ext4", used_gib * GIB, usable - used_gib * GIB, 0.05 * requested_gib * GIB)
    return Claim(name, "csi", requested_gib, file_system)


def _roll_out_immich() -> tuple[Workload, ...]:
    """Return two Deployments of one application. One has a sidecar, and was rolled out a minute ago."""
    before = Span(LONG_AGO, _ROLL_OUT)
    old = _replica("immich", CEDAR, _run(0.8, 2.4, before), _run(0.1, 0.2, before, "proxy"))
    new = _replica("immich", CEDAR, _run(0.5, 2, _YOUNG), _run(0.1, 0.2, _YOUNG, "proxy"), revision=2)
    claims = (_longhorn("thumbnails", 200, 70), _ON_SHARE)
    learning = _replica("immich-ml", BIRCH, _run(0.25, 1.5))
    return (
        Workload("immich", "Deployment", "immich", (replace(old, deleted_at=_ROLL_OUT), new), claims),
        Workload("immich", "Deployment", "immich-ml", (learning,)),
    )


def _vary_jellyfin() -> Workload:
    """Return an application whose average over 15 minutes is neither that over 5 minutes nor that over hours."""
    transcoding = Burst(Span(LONG_AGO, -40 * MINUTE), 1.5, GIB)
    scanning = Burst(Span(LONG_AGO, -7 * MINUTE), 0.2, 0.3 * GIB)
    run = replace(_run(1.1, 1.8), bursts=(transcoding, scanning))
    return _deploy("jellyfin", BIRCH, run, claims=(_ON_SHARE,))


def _recreate_forgejo() -> Workload:
    """Return a StatefulSet whose pod was replaced by one of the same name."""
    old = Pod("forgejo-0", CEDAR, (_run(0.6, 1.9, Span(LONG_AGO, -215)),), deleted_at=-215)
    new = Pod("forgejo-0", CEDAR, (_run(0.3, 1.2, Span(-200)),))
    return Workload("forgejo", "StatefulSet", "forgejo", (old, new), (_longhorn("repositories", 10, 7.6),))


def _move_minio() -> Workload:
    """Return a StatefulSet whose pod came back on another node."""
    old = Pod("minio-0", BIRCH, (_run(0.1, 0.9, Span(LONG_AGO, -200)),), deleted_at=-200)
    new = Pod("minio-0", CEDAR, (_run(0.18, 0.45, Span(-190)),))
    return Workload("minio", "StatefulSet", "minio", (old, new))


def _restart_paperless() -> Workload:
    """Return an application whose container ran out of memory three minutes ago, and was started again."""
    runs = (_run(0.4, 2.5, Span(LONG_AGO, -185)), _run(0.4, 0.9, Span(-183)))
    return _deploy("paperless", CEDAR, *runs, claims=(_LOCAL_PATH,))


def _restart_mealie() -> Workload:
    """Return an application that crashed twice, hours ago."""
    first = -5 * HOUR
    second = first + 20 * MINUTE
    spans = (Span(LONG_AGO, first), Span(first + 2, second), Span(second + 10))
    return _deploy("mealie", CEDAR, *(_run(0.06, 0.3, span) for span in spans), claims=(_LOCAL_PATH,))


def _schedule_renovate() -> Workload:
    """Return a CronJob with a finished run, and one that began seven minutes ago."""
    earlier = Span(-67 * MINUTE, -62 * MINUTE)
    finished = Pod("renovate-29970000-k4x7p", BIRCH, (_run(0.7, 3, earlier),), "renovate-29970000")
    running = Pod("renovate-29970060-m2q9z", BIRCH, (_run(0.7, 3, Span(-7 * MINUTE)),), "renovate-29970060")
    return Workload("renovate", "CronJob", "renovate", (replace(finished, succeeded_at=earlier.end), running))


def _work_at_night() -> tuple[Workload, ...]:
    """Return a container that's busy for 35 minutes, and a CronJob whose pod is gone. No point of a chart has them."""
    indexing = Burst(Span(-172 * MINUTE, -137 * MINUTE), 1.2, 4 * GIB)
    night = Span(-112 * MINUTE, -80 * MINUTE)
    backup = Pod("kopia-29969955-b7d2x", BIRCH, (_run(0.6, 5, night),), "kopia-29969955", night.end, night.end)
    return (
        _deploy("photoprism", CEDAR, replace(_run(0.02, 0.15), bursts=(indexing,))),
        Workload("kopia", "Deployment", "kopia-server", (_replica("kopia-server", BIRCH, _run(0.01, 0.05)),)),
        Workload("kopia", "CronJob", "kopia", (backup,)),
    )


def _migrate_wiki() -> tuple[Workload, ...]:
    """Return a Deployment that was rolled out hours ago, with one volume on two nodes, and a Job that just ended."""
    roll_out = -2 * HOUR
    old = _replica("wiki", ALDER, _run(0.1, 0.4, Span(LONG_AGO, roll_out)))
    new = (_replica("wiki", node, _run(0.12, 0.35, Span(roll_out)), revision=2) for node in (BIRCH, CEDAR))
    migration = Span(-6 * MINUTE, -100)
    job = Pod("wiki-migrate-t8w2n", CEDAR, (_run(0.5, 1.1, migration),), succeeded_at=migration.end)
    pods = (replace(old, deleted_at=roll_out), *new)
    return (
        Workload("wiki", "Deployment", "wiki", pods, (_longhorn("uploads", 20, 11),)),
        Workload("wiki", "Job", "wiki-migrate", (job,)),
    )


def _spread_log_agent() -> Workload:
    """Return a DaemonSet, which has a pod on the dead node too."""
    pods = (Pod(f"log-agent-{make_id(node.name)[:5]}", node, _keep_running(node, 0.04, 0.1)) for node in _NODES)
    return Workload("log-agent", "DaemonSet", "log-agent", tuple(pods))


def _list_static_pods() -> Workload:
    pods = (
        Pod(f"kube-apiserver-{ALDER.name}", ALDER, (_run(0.45, 2.2, container="kube-apiserver"),)),
        Pod(f"etcd-{ALDER.name}", ALDER, (_run(0.15, 0.4, container="etcd"),)),
    )
    return Workload("", "Node", "", pods)


def _make_cluster(cached_gib: float) -> Cluster:
    """Return the cluster, with so many cached files in the working set of its torrent client."""
    torrents = replace(_run(0.2, 0.5 + cached_gib), cached=cached_gib * GIB)
    on_host = Claim("config", "hostPath", 2, DAMSON.disks[0])
    workloads = (
        *_roll_out_immich(),
        _vary_jellyfin(),
        _recreate_forgejo(),
        _move_minio(),
        _restart_paperless(),
        _restart_mealie(),
        _schedule_renovate(),
        *_work_at_night(),
        *_migrate_wiki(),
        _spread_log_agent(),
        _list_static_pods(),
        _deploy("qbittorrent", BIRCH, torrents),
        # Two volumes with the very same numbers are still two.
        _deploy("sonarr", CEDAR, _run(0.05, 0.25), claims=(_longhorn("config", 5, 2.2), _ON_SHARE)),
        _deploy("radarr", CEDAR, _run(0.03, 0.2), claims=(_longhorn("config", 5, 2.2), _ON_SHARE)),
        _deploy("navidrome", ALDER, _run(0.004, 0.08), claims=(_ON_SHARE._replace(requested_gib=10),)),
        _deploy("home-assistant", DAMSON, *_keep_running(DAMSON, 0.35, 0.8), claims=(on_host,)),
        _deploy("zigbee2mqtt", DEAD, *_keep_running(DEAD, 0.08, 0.15)),
        _deploy("monitoring", ALDER, _run(0.15, 0.55)),
    )
    return Cluster(_NODES, VIRTUAL, (NAS,), workloads)


CLUSTER = _make_cluster(cached_gib=0.5)
CLUSTER_WITH_CACHED_FILES = _make_cluster(cached_gib=14)
"""The working sets of its pods add up to more than its nodes use."""
