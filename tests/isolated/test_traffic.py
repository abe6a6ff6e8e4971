"""Traffic: real Traefik counts requests that the test sends, and real Prometheus scrapes it.

One Traefik has router metrics and a ServiceMonitor's labels, and is restarted. The other has the chart's defaults.
"""

import signal
import time
from collections import Counter
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest
import urllib3
import yaml
from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.history import NO_HISTORY
from kubefolio.measures import CATALOGUE, measure_on_demand
from kubefolio.sources import kubernetes, prometheus
from tests.isolated.traefik_setups import GATEWAY, TRAEFIK
from tests.model.manifests import thing
from tests.real.servers.network import playing_pods
from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.process import answers, running, wait_until
from tests.real.servers.programs import find_program
from tests.real.servers.traefik import build_gateway, build_traefik, list_usual_arguments, running_traefik

STEADY = ("ingress", "named", "crd", "path", "weighted", "gateway", "second")
"""Applications with steady requests through the first Traefik; `path` and `second` share a route with another."""
SLOW_S = 0.05
METRICS_PORT = 9100
ROUNDS = 20


def build_application(name, replicas=1):
    labels = {"app": name}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "app", "image": f"acme/{name}:1"}]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": pod}
    service = {"selector": labels, "ports": [{"name": "http", "port": 80}]}
    release = {"meta.helm.sh/release-name": name, "meta.helm.sh/release-namespace": "shop"}
    own = {"annotations": release, "labels": {"app.kubernetes.io/managed-by": "Helm"}}
    yield thing("apps/v1", "Deployment", f"shop/{name}", spec, **own)
    yield thing("v1", "Service", f"shop/{name}", service, **own)


def build_ingress(name, port):
    path = {"path": f"/{name}", "pathType": "Prefix", "backend": {"service": {"name": name, "port": port}}}
    return thing("networking.k8s.io/v1", "Ingress", f"shop/{name}", {"rules": [{"http": {"paths": [path]}}]})


def build_world():
    for namespace, more in (("routers", ["--metrics.prometheus.addRoutersLabels=true"]), ("defaults", [])):
        arguments = [*list_usual_arguments(namespace), "--metrics.prometheus.entryPoint=metrics", *more]
        ports = {"web": (80, 8000), "websecure": (443, 8443), "metrics": (METRICS_PORT, METRICS_PORT)}
        yield from build_traefik(namespace, arguments=[line for line in arguments if "status" not in line], ports=ports)
    yield from build_gateway("routers")
    yield thing("v1", "Namespace", "/shop")
    for name in STEADY:
        yield from build_application(name)
    yield from build_application("down", replicas=0)
    yield build_ingress("ingress", {"number": 80})
    yield build_ingress("named", {"name": "http"})
    yield build_ingress("down", {"number": 80})
    services = {name: [{"name": name, "port": 80}] for name in STEADY}
    yield thing(TRAEFIK, "TraefikService", "shop/spread", {"weighted": {"services": services["weighted"]}})
    services["weighted"] = [{"name": "spread", "kind": "TraefikService"}]
    rules = [{"match": f"Path(`/{name}`)", "services": services[name]} for name in ("crd", "path", "weighted")]
    yield thing(TRAEFIK, "IngressRoute", "shop/all.in-one", {"routes": rules})
    rules = [
        {"matches": [{"path": {"type": "Exact", "value": f"/{name}"}}], "backendRefs": [reference]}
        for name in ("gateway", "second")
        for reference in [{"group": "", "kind": "Service", "weight": 1} | services[name][0]]
    ]
    parent = {"group": "gateway.networking.k8s.io", "kind": "Gateway", "namespace": "routers", "name": "traefik"}
    yield thing(GATEWAY, "HTTPRoute", "shop/two", {"parentRefs": [parent], "rules": rules})


@contextmanager
def scraping(folder, addresses):
    """Run a Prometheus that scrapes each Traefik four times a second, and give it the label `cluster` of its own."""
    monitor = {"service": "traefik-metrics", "namespace": "routers"}
    targets = [
        {"targets": [f"{address}:{METRICS_PORT}"], "labels": {"cluster": name} | (monitor if name == "routers" else {})}
        for name, address in addresses.items()
    ]
    job = {"job_name": "traefik", "scrape_interval": "250ms", "static_configs": targets}
    (folder / "prometheus.yml").write_text(yaml.safe_dump({"scrape_configs": [job]}))
    address = f"{LOOPBACK}:{free_port()}"
    options = [f"--config.file={folder}/prometheus.yml", f"--storage.tsdb.path={folder}/data"]
    command = [find_program("prometheus"), *options, f"--web.listen-address={address}"]
    ready = partial(answers, f"http://{address}/-/ready")
    with running(command, name="prometheus", log=folder / "prometheus.log", ready=ready, stop_signal=signal.SIGKILL):
        yield f"http://{address}"


def wait_for_scrapes(url):
    """Wait until both Traefiks have been scraped once more."""
    query = f"count(timestamp(traefik_config_reloads_total) > {time.time()}) == 2"

    def is_scraped():
        return urllib3.request("GET", f"{url}/api/v1/query", fields={"query": query}).json()["data"]["result"]

    wait_until(is_scraped, "Prometheus has scraped Traefik")


class Client:
    """Sends requests, and counts those that a route took."""

    def __init__(self):
        """Begin with no requests."""
        self.sent = Counter()

    def get(self, namespace, traefik, name):
        """Return the status of a request for an application."""
        status = traefik.get(8000, "shop.example.com", f"/{name}").status
        self.sent[namespace, name] += status != 404
        return status

    def wait_for_routes(self, namespace, traefik):
        """Wait until a Traefik serves every application."""
        for name in STEADY:
            wait_until(lambda name=name: self.get(namespace, traefik, name) == 200, f"Traefik serves {name}")


@pytest.fixture(scope="module")
def observed(cluster, tmp_path_factory):
    """Return the requests that were sent, and the facts of the next day by the namespace of each Traefik."""
    folder = tmp_path_factory.mktemp("traffic")
    cluster.apply(list(build_world()))
    pods = {name: cluster.wait_for_pod("shop", name)["status"]["podIP"] for name in STEADY}
    addresses = {name: cluster.wait_for_pod(name, "traefik")["status"]["podIP"] for name in ("routers", "defaults")}
    client = Client()

    def answer(address):
        time.sleep(SLOW_S if address == pods["crd"] else 0)
        return 200

    with ExitStack() as stack:
        stack.enter_context(playing_pods([80], answer))
        url = stack.enter_context(scraping(folder, addresses))
        defaults = stack.enter_context(running_traefik(cluster, "defaults", folder))
        client.wait_for_routes("defaults", defaults)
        for burst in (16, 0):
            with running_traefik(cluster, "routers", folder) as routers:
                client.wait_for_routes("routers", routers)
                wait_for_scrapes(url)
                for namespace, traefik in (("routers", routers), ("defaults", defaults)):
                    assert [client.get(namespace, traefik, "down") for _ in range(burst)] == [503] * burst
                    for name in STEADY * ROUNDS:
                        client.get(namespace, traefik, name)
                        time.sleep(0.01)
                wait_for_scrapes(url)
        settings = kubernetes.KubernetesSettings(kubeconfig=str(cluster.server.kubeconfig))
        tomorrow = datetime.now(UTC) + timedelta(days=1)
        read = FactSet(**kubernetes.read(settings, tomorrow, lambda _: None))
        facts = {}
        for namespace in addresses:
            source = prometheus.PrometheusSettings(url=url, cluster=namespace)
            facts[namespace] = replace(read, **prometheus.read(source, (), tomorrow, lambda _: None, cluster=read))
    return client.sent, facts


def measure(facts, name):
    return measure_on_demand(facts, CATALOGUE, NO_HISTORY)[f"traffic.{name}"]


@pytest.mark.parametrize("name", STEADY)
@pytest.mark.parametrize("namespace", ["routers", "defaults"])
def test_steady_requests_are_counted_within_five_percent(observed, namespace, name):
    sent, facts = observed
    assert measure(facts[namespace], f"requests@{name}").value == pytest.approx(sent[namespace, name], rel=0.05)


def test_router_metrics_keep_a_single_burst_of_errors(observed):
    sent, facts = observed
    assert measure(facts["routers"], "requests@down").value == pytest.approx(16, abs=1)
    assert measure(facts["routers"], "success_rate@down").value == 0
    assert measure(facts["routers"], "success_rate@ingress").value == 1
    total = sum(count for (namespace, _), count in sent.items() if namespace == "routers")
    assert 1 - measure(facts["routers"], "success_rate").value == pytest.approx(16 / total, rel=0.1)


def test_without_router_metrics_errors_are_not_measured(observed):
    _, facts = observed
    for name in ("success_rate", "success_rate@ingress", "success_rate@down"):
        assert isinstance(measure(facts["defaults"], name).value, Missing)


@pytest.mark.parametrize("namespace", ["routers", "defaults"])
def test_the_mean_response_time_is_that_of_the_application(observed, namespace):
    _, facts = observed
    slow = measure(facts[namespace], "response_time@crd")
    assert slow.value >= SLOW_S * 0.95
    assert slow.value > measure(facts[namespace], "response_time@path").value
    assert slow.qualifier.endswith("min observed")
