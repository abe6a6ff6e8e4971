"""Compare the Metrics page with kubectl, and with PromQL that shares nothing with the product's."""

import re
import time

import pytest
import urllib3

from tests.model.manifests import thing
from tests.real.servers.process import wait_until
from tests.rendering.pages.rendered import read_rows, read_texts
from tests.rendering.pages.test_metrics import APPLICATIONS, NODES, REQUESTED, USED

GIB = 2**30
UNITS = {"CPU": 1, "MiB": 2**20, "GiB": GIB, "TiB": 2**40, "%": 0.01}


def start_unusual_pods(plane, namespace):
    """Start pods whose requests aren't the sum of their containers', and one that fits on no node."""

    def container(name, cpu, memory, **more):
        requests = {"cpu": cpu, "memory": memory}
        return {"name": name, "image": "busybox:1.37", "resources": {"requests": requests}, **more}

    before = {
        "migrating": [container("init", "3100m", "1Gi")],
        "proxied": [container("proxy", "700m", "3Gi", restartPolicy="Always"), container("init", "100m", "5Gi")],
        "oversized": [container("init", "500", "1Gi")],
    }
    main = [container("main", "1", "2Gi")]
    specs = {name: {"containers": main, "initContainers": containers} for name, containers in before.items()}
    plane.apply([thing("v1", "Pod", f"{namespace}/{name}", spec) for name, spec in specs.items()], namespace)
    wait_until(lambda: sum("nodeName" in pod["spec"] for pod in plane.pods(namespace)) == 2, "two pods have a node")


def _list_series(plane, namespaces):
    """Yield each series with its first value, and its increase in a second."""
    yield 'up{job="apiserver"}', 1, 0
    for number, node in enumerate(plane.server.get("/api/v1/nodes")["items"], start=1):
        exporter = f'instance="exporter-{number}"'
        yield f'node_uname_info{{{exporter},nodename="{node["metadata"]["name"]}"}}', 1, 0
        yield f"node_memory_MemTotal_bytes{{{exporter}}}", 32 * GIB, 0
        yield f"node_memory_MemAvailable_bytes{{{exporter}}}", 7 * number * GIB, 0
        yield f'node_filesystem_size_bytes{{{exporter},device="sda"}}', 100 * number * GIB, 0
        yield f'node_filesystem_avail_bytes{{{exporter},device="sda"}}', 70 * GIB, 0
        for cpu in range(16):
            busy = (9 * number + 2 * cpu) / 100
            yield f'node_cpu_seconds_total{{{exporter},cpu="{cpu}",mode="user"}}', 0, busy
            yield f'node_cpu_seconds_total{{{exporter},cpu="{cpu}",mode="idle"}}', 0, 1 - busy
    for number, namespace in enumerate(namespaces, start=1):
        for pod in plane.pods(namespace):
            labels = f'namespace="{namespace}",pod="{pod["metadata"]["name"]}"'
            (owner,) = pod["metadata"]["ownerReferences"]
            yield f'kube_pod_owner{{{labels},owner_kind="{owner["kind"]}",owner_name="{owner["name"]}"}}', 1, 0
            for container, part in (("main", 0.75), ("proxy", 0.25), ("", 1)):  # the last is the whole pod
                yield f'container_memory_working_set_bytes{{{labels},container="{container}"}}', part * number * GIB, 0
                yield f'container_cpu_usage_seconds_total{{{labels},container="{container}"}}', 0, part / number


def list_samples(plane, namespaces):
    """Return a steady load, and an API server that's up, from five hours ago until the test is over."""
    start = int(time.time()) - 5 * 3600
    lines = [
        f"{series} {first + increase * seconds} {start + seconds}\n"
        for series, first, increase in _list_series(plane, namespaces)
        for seconds in range(0, 5 * 3600 + 900, 60)
    ]
    return "".join(lines) + "# EOF\n"


def _read_amounts(texts):
    amounts = re.findall(rf"([\d.]+) ?({'|'.join(UNITS)})", " ".join(texts))
    return [float(number) * UNITS[unit] for number, unit in amounts]


def check_usage(page, prometheus, namespaces):
    """Compare the totals, each node and each application with Prometheus' own answers."""

    def ask(*queries, **tolerance):
        url = f"{prometheus.url}/api/v1/query"
        answers = [urllib3.request("GET", url, fields={"query": f"sum({query})"}).json() for query in queries]
        return pytest.approx([float(answer["data"]["result"][0]["value"][1]) for answer in answers], **tolerance)

    cpu = ('rate(node_cpu_seconds_total{mode!="idle"}[5m])', "rate(node_cpu_seconds_total[5m])")
    memory = ("(node_memory_MemTotal_bytes - node_memory_MemAvailable_bytes)", "node_memory_MemTotal_bytes")
    disk = ("(node_filesystem_size_bytes - node_filesystem_avail_bytes)", "node_filesystem_size_bytes")
    assert _read_amounts(read_texts(page, ".kf-totals dt + dd")) == ask(*cpu, *memory, *disk, rel=0.001)

    nodes = read_rows(page, NODES, *USED, "Fullest disk")
    assert len(nodes) == 3
    for name, cells in nodes.items():
        on_node = f'and on (instance) node_uname_info{{nodename="{name}"}}'
        shares = [f"sum({used} {on_node}) / sum({size} {on_node})" for used, size in (cpu, memory, disk)]
        assert _read_amounts(cells) == ask(*shares, abs=0.005)

    applications = read_rows(page, APPLICATIONS, "Memory", "CPU")
    for name, namespace in namespaces.items():
        pods = f'{{namespace="{namespace}",container=""}}'
        usage = (f"container_memory_working_set_bytes{pods}", f"rate(container_cpu_usage_seconds_total{pods}[5m])")
        assert _read_amounts(applications[name]) == ask(*usage, rel=0.001)


def check_requests(metrics_page, architecture_page, plane):
    """Compare each node's requests on both pages with `kubectl describe nodes`."""
    described = re.findall(
        r"^Name: +(\S+).*?^Allocated resources:.*?^  cpu +(\d+)(m?) \((\d+%)\).*?^  memory +\S+ \((\d+%)\)",
        plane.server.kubectl("describe", "nodes"),
        re.DOTALL | re.MULTILINE,
    )
    assert "not usage" in metrics_page
    rows = read_rows(re.sub(r"under 1(%|&#37;)", "0%", metrics_page), NODES, *REQUESTED)
    assert rows == {name: [cpu, memory] for name, _, _, cpu, memory in described}
    cores = sum(int(number) / (1000 if milli else 1) for _, number, milli, _, _ in described)
    assert cores >= 3.1 + 1.7
    assert _read_amounts(read_texts(metrics_page, ".kf-totals b"))[0] == pytest.approx(cores, abs=0.0051)
    table = " ".join(read_texts(architecture_page, ".kf-plain")).replace("under 1%", "0%")
    for cpu, memory in rows.values():
        assert f"CPU requested {cpu} Memory requested {memory}" in table
