"""PromQL for a cluster's API servers, probes and nodes, whichever chart scrapes them."""

API_SERVERS = 'up{job=~"apiserver|.*kube-apiserver|kubernetes-apiservers|kubernetes-api-servers"}'

PROBE_LABELS = {
    "probe_success": ("instance", "target", "job"),
    "gatus_results_endpoint_success": ("group", "name", "type"),
    "monitor_status": ("monitor_name", "monitor_url", "monitor_hostname"),
}
"""The metrics of the blackbox exporter, Gatus and Uptime Kuma, with the labels that tell probes apart."""

_BOOT = "/(boot|efi)(/.*)?"
_VOLUMES = ".*/kubelet/.+|.*/pods/[^/]+/volume.*|.*/plugins/kubernetes[.]io/.+"
NOT_BOOT = f'mountpoint!~"{_BOOT}"'
NEITHER_BOOT_NOR_VOLUME = f'mountpoint!~"{_BOOT}|{_VOLUMES}"'
"""Matchers for the file systems of a node, without those for booting and the volumes of pods."""

_HOST = "[[]?(.+?)[]]?(:[0-9]+)?"
_KNOWN_NODES = "last_over_time(kube_node_info[1h])"
_NODES = (
    "topk by (instance) (1, "
    f'(node_uname_info and on (nodename) label_replace({_KNOWN_NODES}, "nodename", "$1", "node", "(.+)")) '
    f"or (node_uname_info and on (node) {_KNOWN_NODES}) "
    f'or (label_replace(node_uname_info, "node", "$1", "instance", "{_HOST}") and on (node) {_KNOWN_NODES}) '
    f'or (label_replace(node_uname_info, "internal_ip", "$1", "instance", "{_HOST}") '
    f"and on (internal_ip) {_KNOWN_NODES}) "
    f"or (node_uname_info unless on () count({_KNOWN_NODES})))"
)
"""One series for each exporter on a node, known by its name or address. Without kube-state-metrics, all count."""


def _by_exporter(promql: str, labels: tuple[str, ...]) -> str:
    return f"max by ({', '.join(('instance', *labels))}) ({promql})"


def _name(promql: str, labels: tuple[str, ...], nodes: str) -> str:
    of_exporters = _by_exporter(promql, labels)
    names = f"max by (instance, nodename) ({nodes})"
    return f"max by ({', '.join(('nodename', *labels))}) ({of_exporters} * on (instance) group_left (nodename) {names})"


def by_node(promql: str, *labels: str) -> str:
    """Return a query for one value by `nodename` and these labels: of nodes only, however often they're scraped."""
    return _name(promql, labels, _NODES)


def of_nodes(promql: str, *labels: str, metric: str = "") -> str:
    """Return a query like `by_node` for a total. Where no machine has a name, it has the values of all.

    `metric` is one that each of those machines has, if that's cheaper to read than `promql`.
    """
    if not metric:
        return f"({by_node(promql, *labels)} or ({_by_exporter(promql, labels)} unless on () count(node_uname_info)))"
    unnamed = f'label_replace(group by (instance) ({metric}), "nodename", "$1", "instance", "(.*)")'
    return f"({_name(promql, labels, f'{_NODES} or {unnamed} unless on () count(node_uname_info)')})"


BOOT_TIMES = of_nodes("node_boot_time_seconds")
