"""Advice about missing series, each in the situation where another piece of advice would be wrong."""

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.cli.advice.causes import Diagnosis
from kubefolio.cli.advice.scraping import advise_scraping
from kubefolio.facts.metrics import Query
from kubefolio.facts.series import API_SERVERS
from kubefolio.measures import load_catalogue
from kubefolio.measures.exporters import EXPORTERS
from kubefolio.sources.prometheus.targets import Scrapes, ScrapeTarget
from tests.model.manifests import deployment, service, thing
from tests.scenarios import without

BY_ID = {exporter.id: exporter for exporter in EXPORTERS}
NODE_EXPORTER = "quay.io/prometheus/node-exporter:v1.10.2"
BLACKBOX = "quay.io/prometheus/blackbox-exporter:v0.28.0"
LONGHORN = "longhornio/longhorn-manager:v1.12.1"
OPERATOR = deployment(
    "watch/operator",
    "quay.io/prometheus-operator/prometheus-operator:v0.90.0",
    labels={"helm.sh/chart": "kube-prometheus-stack-88.5.3", "app.kubernetes.io/instance": "watch"},
)
UP = ScrapeTarget(is_up=True, drops_series=False, namespace="tools", service="tool", pod="tool-1")
DOWN = UP._replace(is_up=False)
OTHER = UP._replace(namespace="watch", service="operator", pod="operator-1")
PROBE = ScrapeTarget(is_up=False, drops_series=False, job="web", instance="https://blog.example.net")
STOPPED_GATUS = deployment("up/gatus", "ghcr.io/twin/gatus:v5") | {"status": {"readyReplicas": 0}}
POLICY = thing("networking.k8s.io/v1", "NetworkPolicy", "tools/closed", {"podSelector": {}, "policyTypes": ["Ingress"]})
DATABASE = thing(
    "v1",
    "Pod",
    "data/main-1",
    {"containers": [{"name": "postgres"}]},
    status={"phase": "Running"},
    labels={"cnpg.io/instanceRole": "primary"},
    ownerReferences=[{"kind": "Cluster", "name": "main", "controller": True}],
)
PRIVILEGED = thing("v1", "Namespace", "/tools", labels={"pod-security.kubernetes.io/enforce": "privileged"})


def tool(image=LONGHORN, ready=3, desired=3, **metadata):
    spec = deployment("tools/tool", image)["spec"]
    spec["template"]["spec"]["hostPID"] = True
    status = {"desiredNumberScheduled": desired, "numberReady": ready}
    return thing("apps/v1", "DaemonSet", "tools/tool", spec, status=status, **metadata)


def monitor(place="tools/tool", **labels):
    return thing("monitoring.coreos.com/v1", "ServiceMonitor", place, {"selector": {}}, labels=labels)


def pod(phase):
    owner = {"kind": "DaemonSet", "name": "tool", "controller": True}
    return thing("v1", "Pod", "tools/tool-1", {"nodeName": "one"}, status={"phase": phase}, ownerReferences=[owner])


def diagnose(exporter, *parts):
    objects = [part for part in parts if isinstance(part, dict)]
    facts = read_objects([OPERATOR, service("watch/operator"), service("tools/tool"), *objects])
    return Diagnosis(facts, BY_ID[exporter], [OTHER, *(part for part in parts if isinstance(part, ScrapeTarget))])


@pytest.mark.parametrize(
    ("exporter", "parts", "right", "wrong"),
    [
        ("node-exporter", [], "not installed", "down"),
        ("node-exporter", [tool(NODE_EXPORTER, 0)], "Pod Security", "enabled"),
        ("node-exporter", [tool(NODE_EXPORTER, 0), PRIVILEGED], "0 of 3", "Pod Security"),
        ("node-exporter", [tool(NODE_EXPORTER, 0), pod("Pending")], "describe pod tool-1", "Pod Security"),
        ("node-exporter", [tool(NODE_EXPORTER, 0, 0)], "selects no node", "Pod Security"),
        ("node-exporter", [tool(NODE_EXPORTER)], "exporter.prometheus.monitor.enabled", "nodeExporter.enabled"),
        ("node-exporter", [tool(NODE_EXPORTER, labels={"app.kubernetes.io/instance": "x"})], "In its chart", "In kube"),
        ("node-exporter", [tool(NODE_EXPORTER), UP._replace(drops_series=True)], "metricRelabelings", "enabled"),
        ("node-exporter", [tool("example/renamed:1"), DOWN._replace(job="node-exporter")], "is down", "not installed"),
        ("kubelet", [DOWN._replace(job="kubelet", pod="")], "is down", "enabled"),
        ("kubelet", [monitor("watch/watch-kubelet")], "no target", "enabled"),
        ("longhorn", [tool(), monitor("empty/longhorn")], "namespaceSelector", "enabled"),
        ("longhorn", [tool(), monitor("watch/blackbox-longhorn")], "serviceMonitor.enabled", "namespaceSelector"),
        ("probes", [tool(BLACKBOX), deployment("up/gatus", "ghcr.io/twin/gatus:v5"), DOWN], "is down", "Gatus"),
        ("longhorn", [tool()], "metrics.serviceMonitor.enabled", "down"),
        ("longhorn", [tool(ready=0), deployment("tools/deployer", LONGHORN)], "no ready pods", "enabled"),
        ("longhorn", [tool(), monitor()], "add release: watch", "enabled"),
        ("longhorn", [tool(), monitor(release="watch")], "port exists", "add release"),
        ("longhorn", [tool(), monitor("watch/unlabelled")], "No ServiceMonitor", "add release"),
        ("longhorn", [tool(), monitor(), DOWN], "is down", "policy"),
        ("longhorn", [tool(), monitor(), DOWN, POLICY], "These apply: closed", "add release"),
        ("longhorn", [tool(), monitor(), UP], "is up", "enabled"),
        ("cloudnative-pg", [tool("ghcr.io/cloudnative-pg/cloudnative-pg:1.28.0"), UP], "no pods", "PodMonitor"),
        ("cloudnative-pg", [tool("ghcr.io/cloudnative-pg/cloudnative-pg:1.28.0"), DATABASE], "PodMonitor", "no pods"),
        ("kubelet", [ScrapeTarget(is_up=False, drops_series=False, job="kubelet", node="one")], "down: one", "enabled"),
        ("probes", [tool("ghcr.io/twin/gatus:v5")], "metrics: true", "blackbox"),
        ("probes", [tool("louislam/uptime-kuma:2")], "API keys", "blackbox"),
        ("probes", [tool(BLACKBOX), PROBE], "is down: https://blog", "No ServiceMonitor"),
        ("probes", [tool(BLACKBOX), deployment("up/gatus", "ghcr.io/twin/gatus:v5"), PROBE], "is down", "Gatus"),
        ("longhorn", [tool(), PROBE], "No ServiceMonitor", "is down"),
        ("probes", [tool(BLACKBOX), STOPPED_GATUS], "targets:", "Gatus"),
        ("longhorn", [tool(), UP._replace(drops_series=True)], "may be switched off", "Keep these"),
        ("traefik", [tool("traefik:v3.5.0")], "serviceMonitor.enabled", "addRoutersLabels"),
        ("probes", [tool(BLACKBOX)], "targets:", "Install"),
        ("probes", [tool(BLACKBOX), monitor(), UP], "targets:", "Install"),
        ("probes", [tool(BLACKBOX), monitor(), DOWN], "is down", "targets:"),
    ],
)
def test_advice_follows_the_evidence(exporter, parts, right, wrong):
    advice = "\n".join(diagnose(exporter, *parts).explain())
    assert right in advice
    assert wrong not in advice


def test_an_exporter_that_may_not_be_listed_is_not_called_absent():
    facts = without(read_objects([OPERATOR]), "daemon_sets")
    assert "not installed" not in str(Diagnosis(facts, BY_ID["node-exporter"], []).explain())


def test_the_release_label_is_taken_from_the_monitors_beside_an_unlabelled_operator():
    operator = deployment("watch/operator", "quay.io/prometheus-operator/prometheus-operator:v0.90.0")
    facts = read_objects(
        [operator, monitor("watch/alloy", release="alloy"), monitor("watch/kubelet", release="kps"), tool()]
    )
    assert "add release: kps" in Diagnosis(facts, BY_ID["longhorn"], []).explain()[-1]


def test_no_monitor_is_advised_without_an_operator():
    facts = without(read_objects([tool()]), "service_monitors", cause="absent")
    _, advice = Diagnosis(facts, BY_ID["longhorn"], []).explain()
    assert advice == "There's no Prometheus operator here. Add a scrape job for its pods"


def test_no_monitor_is_advised_for_a_mesh_without_pods():
    facts = read_objects([deployment("mesh/istiod", "istio/pilot:1.30.0")])
    results = [BY_ID["istio-proxy"].query.answered(()), Query("mesh.encrypted", "").answered(())]
    assert not list(advise_scraping(facts, results, ""))


def test_each_node_has_its_own_cause():
    diagnosis = diagnose("node-exporter", tool(NODE_EXPORTER), pod("Running"), DOWN)
    assert "is down" in diagnosis.explain_nodes(["one"])[0]
    assert "no running pod on two" in diagnosis.explain_nodes(["two"])[0]


def test_the_values_for_the_blackbox_exporter_have_what_its_chart_requires():
    values = yaml.safe_load(BY_ID["probes"].advice.splitlines()[-1])
    assert values["serviceMonitor"]["targets"][0].keys() == {"name", "url"}


def test_the_series_about_endpoints_are_missed_behind_grafanas_chart():
    facts = read_objects([deployment("watch/alloy", "ghcr.io/grafana/alloy-operator:1.4.0")])
    (finding,) = advise_scraping(facts, [], "", Scrapes(lacks_endpoints=True))
    assert "kube_endpointslice_endpoints" in finding.text
    assert "clusterMetrics.kube-state-metrics.metricsTuning.includeMetrics" in finding.text
    assert "kube-state-metrics.collectors" in finding.text


@pytest.mark.parametrize("pods", [[], [pod("Pending")]])
def test_every_command_names_the_cluster(pods):
    facts = read_objects([tool(NODE_EXPORTER, 0), *pods])
    results = [BY_ID["node-exporter"].query.answered(()), Query("node.cpu", "").answered(())]
    (finding,) = advise_scraping(facts, results, "", kubectl="kubectl --context home")
    assert finding.text.count("kubectl") == finding.text.count("kubectl --context home") > 0


def test_cadvisor_is_only_missed_among_known_targets():
    assert diagnose("kubelet").lacks_cadvisor()
    assert not Diagnosis(read_objects([]), BY_ID["kubelet"], []).lacks_cadvisor()


API_MONITOR = monitor("watch/watch-apiserver") | {"spec": {"selector": {"matchLabels": {"component": "apiserver"}}}}
RENAMED_API_SERVER = UP._replace(job="k3s-server", namespace="default", service="kubernetes")


@pytest.mark.parametrize(
    ("promql", "objects", "target", "right", "wrong"),
    [
        (API_SERVERS, [OPERATOR], UP, "kubeApiServer.enabled", "clusterMetrics"),
        (API_SERVERS, [deployment("watch/alloy", "grafana/alloy-operator:1")], UP, "apiServer.enabled", "kubeApi"),
        (API_SERVERS, [OPERATOR, API_MONITOR], UP, "watch-apiserver exists", "enabled"),
        (API_SERVERS, [OPERATOR, monitor("cilium/clustermesh-apiserver")], UP, "kubeApiServer.enabled", "exists"),
        (API_SERVERS, [OPERATOR], RENAMED_API_SERVER, 'max(up{job="k3s-server"})', "enabled"),
        ('up{job="own"}', [OPERATOR], UP, "measures.yml", "enabled"),
    ],
)
def test_missing_uptime_of_the_api_server_has_a_remedy(promql, objects, target, right, wrong):
    results = [Query("api.uptime", f"max({promql})").answered(())]
    (finding,) = advise_scraping(read_objects(objects), results, "", Scrapes((target,)))
    assert right in finding.text
    assert wrong not in finding.text


def test_the_line_for_a_renamed_job_works_as_printed(tmp_path):
    results = [Query("api.uptime", API_SERVERS).answered(())]
    (finding,) = advise_scraping(read_objects([]), results, "", Scrapes((RENAMED_API_SERVER,)))
    measures = tmp_path / "measures.yml"
    measures.write_text(finding.text.splitlines()[-1])
    queries = {query.id: query.promql for query in load_catalogue(str(measures)).queries}
    assert queries["api.uptime"] == 'max(up{job="k3s-server"})'
