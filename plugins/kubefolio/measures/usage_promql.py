"""PromQL for what nodes and pods use.

One thing often has several series: from two jobs, two replicas of Prometheus, two endpoints of the kubelet, or a
container and its predecessor. So each expression says which series are the same thing, and takes one value for it
before it adds.
"""

from kubefolio.facts.series import NEITHER_BOOT_NOR_VOLUME, NOT_BOOT, of_nodes

CONTAINER = "namespace, pod, container"
REPLICA = "prometheus, prometheus_replica, replica"
_EXPORTER = "instance, node"
_POD = "namespace, pod"


def _average_rate(counter: str, identity: str = "") -> str:
    """Return a counter's mean rate over 15 minutes; of a younger series its trend, after a reset its latest rate.

    Prometheus's `rate` would count the time before a series began, and VictoriaMetrics's wouldn't. Series with the same
    `identity` labels are one counter, also if one takes over from another.
    """

    def unite(promql: str) -> str:
        return f"max by ({identity}) ({promql})" if identity else f"({promql})"

    window = f"{counter}[15m]"
    before = f"{counter} offset 15m"
    seconds = f"{unite(f'timestamp({counter})')} - {unite(f'timestamp({before})')}"
    of_window = f"({unite(counter)} - {unite(before)}) / ({seconds}) >= 0"
    after_reset = unite(f"irate({window}) and resets({window}) > 0")
    since_start = unite(f"deriv({window}) and count_over_time({window}) > 1")
    return f"({after_reset} or {of_window} or {since_start})"


def select_newest(values: str, identity: str, metric: str, condition: str = "") -> str:
    """Return one value for each thing: that of its newest series. One that has ended stays for five minutes."""
    return f"max by ({identity}) (({values}) and topk by ({identity}) (1, timestamp({metric}){condition}))"


# --- nodes


def _name_exporters(by_exporter: str, metric: str) -> str:
    """Return values of node exporters with the labels that may name their nodes, for those that have `metric` now."""
    named = f"topk by ({_EXPORTER}) (1, group by ({_EXPORTER}, nodename) (node_uname_info))"
    exporters = f"({named} or on ({_EXPORTER}) group by ({_EXPORTER}) ({metric}))"
    return f"({by_exporter}) * on ({_EXPORTER}) group_left (nodename) {exporters}"


def _add_modes(rates: str) -> str:
    return f"sum by ({_EXPORTER}, cpu) (max by ({_EXPORTER}, cpu, mode) ({rates}))"


def _share_of_work(rest_by_cpu: str) -> str:
    return _name_exporters(f"1 - avg by ({_EXPORTER}) ({rest_by_cpu})", _FIRST_CPU)


_NO_WORK = 'node_cpu_seconds_total{mode=~"idle|iowait|steal"}'
_FIRST_CPU = 'node_cpu_seconds_total{mode="idle",cpu="0"}'
_INTERRUPTED = f"resets({_FIRST_CPU}[15m]) > 0 or count_over_time({_FIRST_CPU}[15m]) < 2"
_JUST_BOOTED = f"idelta({_FIRST_CPU}[15m]) < 0"
_CPU_AT_REST = _add_modes(f"deriv({_NO_WORK}[15m]) unless ignoring (cpu, mode) ({_INTERRUPTED})")
"""With `rate`, the time before a series begins, after it ends or during a reboot would count as work."""
CLUSTER_CPU = f"1 - avg{of_nodes(_CPU_AT_REST, 'cpu', metric=_FIRST_CPU)}"
NODE_CPU = _share_of_work(_CPU_AT_REST)
_RATES_NOW = _average_rate(_NO_WORK, f"{_EXPORTER}, cpu, mode")
NODE_CPU_NOW = _share_of_work(_add_modes(f"{_RATES_NOW} unless on ({_EXPORTER}) ({_JUST_BOOTED})"))
_AVERAGE_AT_REST = f"sum by ({_EXPORTER}) (avg by ({_EXPORTER}, mode) (deriv({_NO_WORK}[15m])))"
NODE_CPU_PEAK = _name_exporters(f"1 - {_AVERAGE_AT_REST} unless on ({_EXPORTER}) ({_INTERRUPTED})", _FIRST_CPU)
"""Like `NODE_CPU`, in a form that's cheap enough for every five minutes of a week."""

_MEMORY_AVAILABLE = "node_memory_MemAvailable_bytes"
_MEMORY_SIZE = "node_memory_MemTotal_bytes"
CLUSTER_MEMORY = f"1 - sum{of_nodes(_MEMORY_AVAILABLE)} / sum{of_nodes(_MEMORY_SIZE)}"


def _share_of_memory(available: str) -> str:
    return _name_exporters(f"1 - max by ({_EXPORTER}) ({available} / {_MEMORY_SIZE})", _MEMORY_SIZE)


NODE_MEMORY = _share_of_memory(_MEMORY_AVAILABLE)
NODE_MEMORY_PEAK = _share_of_memory(f"min_over_time({_MEMORY_AVAILABLE}[5m])")
NODE_MEMORY_AVERAGE = _share_of_memory(f"avg_over_time({_MEMORY_AVAILABLE}[5m])")
"""For the cluster's peak. In a sum of the nodes' peaks, a pod that moves would count twice."""


# --- file systems

_SIZE = "node_filesystem_size_bytes"
_DISK_TYPES = "ext[234]|xfs|btrfs|bcachefs|f2fs|jfs|reiserfs|ubifs|ntfs3?|fuseblk|exfat|vfat|"
_DEVICES = f'{_SIZE}{{fstype=~"{_DISK_TYPES}",{NEITHER_BOOT_NOR_VOLUME},device!~"/dev/zram.*"}}'
_DATASETS = f'{_SIZE}{{fstype="zfs",{NOT_BOOT},device!~".*@.*"}}'
"""Those of pods' volumes too: unlike the bytes of another volume, a dataset's are in no other file system."""


def _by_device(promql: str) -> str:
    return f"max by ({_EXPORTER}, device) ({promql})"


def _by_file_system(aggregate: str, by_device: str) -> str:
    """Return a value for each `disk`: a device, or a ZFS pool, whose datasets are devices like `tank/home`."""
    named = f'label_replace({by_device}, "disk", "$1", "device", "(/.*|[^/]*).*")'
    return f"{aggregate} by ({_EXPORTER}, disk) ({named})"


_DISKS = _by_device(f"{_DEVICES} unless node_filesystem_readonly == 1 or {_DATASETS}")
_AVAILABLE = _by_device("node_filesystem_avail_bytes")
_DISK_USED = _by_file_system("sum", f"{_DISKS} - ({_by_device('node_filesystem_free_bytes')} or {_AVAILABLE})")
"""The used bytes of each file system of a node. As in `df`, blocks that are reserved for root count as nothing."""
_DISK_AVAILABLE = _by_file_system("max", f"{_AVAILABLE} and {_DISKS}")
"""The datasets of a pool share its free space, and a quota only lowers theirs."""


def _share_used(used: str, available: str) -> str:
    """Return used / (used + available), in a form that reads each series once."""
    return f"1 / (1 + {available} / {used})"


_ALL_USED = f"sum{of_nodes(_DISK_USED, 'disk', metric=_SIZE)}"
_ALL_AVAILABLE = f"sum{of_nodes(_DISK_AVAILABLE, 'disk', metric=_SIZE)}"
CLUSTER_DISK = _share_used(_ALL_USED, _ALL_AVAILABLE)
CLUSTER_DISK_SIZE = f"{_ALL_USED} + {_ALL_AVAILABLE}"

_USED_BY_NODE = f"sum by ({_EXPORTER}) ({_DISK_USED})"
_AVAILABLE_BY_NODE = f"sum by ({_EXPORTER}) ({_DISK_AVAILABLE})"
NODE_DISK = _name_exporters(_share_used(_USED_BY_NODE, _AVAILABLE_BY_NODE), _SIZE)
NODE_DISK_SIZE = _name_exporters(f"{_USED_BY_NODE} + {_AVAILABLE_BY_NODE}", _SIZE)
NODE_FULLEST_DISK = _name_exporters(f"max by ({_EXPORTER}) ({_share_used(_DISK_USED, _DISK_AVAILABLE)})", _SIZE)


# --- pods

_CONTAINERS = 'container!~"|POD"'
WORKING_SET = f"container_memory_working_set_bytes{{{_CONTAINERS}}}"
_CPU_TIME = f'container_cpu_usage_seconds_total{{{_CONTAINERS},cpu=~"total|"}}'
CONTAINER_MEMORY = f"{select_newest(WORKING_SET, CONTAINER, WORKING_SET)} > 0"
"""It's 0 if the kernel has no memory cgroup."""
CONTAINER_CPU = select_newest(
    _average_rate(_CPU_TIME), CONTAINER, _CPU_TIME, f" and count_over_time({_CPU_TIME}[15m]) > 1"
)

_OWNER = "workload, workload_type, owner_kind, owner_name"
_WORKLOAD_TYPES = {"ReplicaSet": "deployment", "StatefulSet": "statefulset", "DaemonSet": "daemonset", "Job": "job"}
_SOURCE = f"job, service, metrics_path, cpu, {REPLICA}"
CPU_IN_4_HOURS = f"sum by ({CONTAINER}, {_SOURCE}) (increase({_CPU_TIME}[4h])) / 14400"
"""By each source: a container has a new series after each restart. VictoriaMetrics's `rate` would count both fully."""


def by_workload(promql: str, identity: str = CONTAINER, window: str = "") -> str:
    """Return the sum over each workload's pods: those that exist, or those that did within a window.

    kube-prometheus-stack has a rule that names a pod's workload. Elsewhere, the pod's owner tells.
    """
    return _join_workloads("sum", f"max by ({identity}) ({promql})", window)


def _join_workloads(aggregate: str, by_pod: str, window: str, labels: str = "") -> str:
    """Return an aggregate over the pods of each workload. `labels` are kept too, and begin with a comma."""
    sources = ("namespace_workload_pod:kube_pod_owner:relabel", "kube_pod_owner")
    rule, owner = (f"last_over_time({source}[{window}])" if window else source for source in sources)
    owners = f"topk by ({_POD}) (1, {rule} or on ({_POD}) {owner})"
    joined = f"{by_pod} * on ({_POD}) group_left ({_OWNER}) {owners}"
    by_owner = f"{aggregate} by (namespace, {_OWNER}{labels}) ({joined})"
    return f"{aggregate} by (namespace, workload, workload_type{labels}) ({_name_workloads(by_owner)})"


def _name_workloads(by_owner: str) -> str:
    """Return series with the labels of that rule. A Deployment's ReplicaSets count as one, as do a CronJob's runs."""
    named = f'label_join({by_owner}, "owner", "/", "owner_kind", "owner_name")'
    named = f'label_replace({named}, "workload", "$1", "owner_name", "(.+)")'
    named = f'label_replace({named}, "workload", "$1", "owner", "ReplicaSet/(.+)-[^-]+")'
    named = f'label_replace({named}, "workload", "$1", "workload", "(.+)-[0-9]{{8,}}")'
    for kind, workload_type in _WORKLOAD_TYPES.items():
        named = f'label_replace({named}, "workload_type", "{workload_type}", "owner_kind", "{kind}")'
    return named


_KILLED = 'kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1'
_KILLED_AT = (
    f"max by ({CONTAINER}, reason) ({_KILLED})"
    f" * on ({CONTAINER}) group_left () max by ({CONTAINER}) (kube_pod_container_status_last_terminated_timestamp)"
)
_HIGHEST = f"max by ({CONTAINER}) (max_over_time({WORKING_SET}[3d]))"
_HIGHEST_BEFORE = f"max by ({CONTAINER}) (max_over_time({WORKING_SET}[4d] offset 3d))"
_PEAKS = (
    f'{_HIGHEST} or label_replace({_HIGHEST_BEFORE}, "reason", "earlier", "", "")'
    f" or max_over_time(({_KILLED_AT})[7d:10m])"
)
CONTAINER_PEAKS = _join_workloads("max", f"({_PEAKS})", "7d", ", container, reason")
"""The highest memory of each workload's container in the last three days, from every sample.

With the `reason` "earlier", it's that of the four days before. With "OOMKilled", it's the time of its last kill.
"""
MEMORY_PEAK = _join_workloads("max", f"max by ({_POD}) (max_over_time({WORKING_SET}[1d]))", "1d")
CPU_PEAK = _join_workloads("max", f"max by ({_POD}) (max_over_time(rate({_CPU_TIME}[15m])[1d:5m]))", "1d")
"""The highest values of any container of each workload."""
CONTAINERS_OF_WEEK = by_workload(f"last_over_time({WORKING_SET}[7d]) >= bool 0", window="7d")

RESTARTS = "kube_pod_container_status_restarts_total"
_INIT_COUNTER = "kube_pod_init_container_status_restarts_total"
_SIDECARS = 'kube_pod_init_container_info{restart_policy="Always"}'
RESTARTS_WITH_SIDECARS = f"max by ({CONTAINER}) ({RESTARTS} or ({_INIT_COUNTER} and on ({CONTAINER}) {_SIDECARS}))"


def _read_restarts(counter: str) -> str:
    """Return a restart counter's `latest` value, its `highest` in a week, and its `earlier` one; none that is 0.

    Unlike `increase()`, this has the restarts before a pod's first scrape, and while kube-state-metrics moved.
    The earlier value is that of a week ago, or the first one if Prometheus has no data of that time.
    """
    identity = f"{CONTAINER}, uid"
    highest = f"max by ({identity}) (max_over_time({counter}[7d]) > 0)"
    lowest = f"min by ({identity}) (min_over_time({counter}[7d])) > 0"
    young_pods = "last_over_time(kube_pod_start_time[7d]) > time() - 7 * 86400"
    week_ago = f"max by ({identity}) (last_over_time({counter}[1h] offset 7d))"
    earlier = f"({week_ago} > 0 or {lowest} unless on () {week_ago}) unless on ({_POD}, uid) ({young_pods})"
    values = {
        "latest": select_newest(f"{counter} > 0", CONTAINER, counter),
        "highest": highest,
        "earlier": earlier,
    }
    return " or ".join(f'label_replace({promql}, "reason", "{name}", "", "")' for name, promql in values.items())


_INIT_RESTARTS = _read_restarts(_INIT_COUNTER)
_ALL_RESTARTS = f'({_read_restarts(RESTARTS)} or label_replace({_INIT_RESTARTS}, "type", "init", "", ""))'
_RESTARTS_BY_WORKLOAD = _join_workloads("sum", _ALL_RESTARTS, "7d", ", pod, container, type, reason")
CONTAINER_RESTARTS = f"{_RESTARTS_BY_WORKLOAD} or 0 * count({RESTARTS})"
"""The series without labels tells a week without restarts from one without kube-state-metrics."""
