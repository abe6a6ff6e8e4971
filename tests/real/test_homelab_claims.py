"""What the owner of a three-node homelab claims: for each sentence, a cluster where it holds and one where it fails.

"Daily threat blocking" is in test_crowdsec.py. Nothing measures "zero successful intrusions", or learning.
"""

import json

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.claims import parse_ledger
from kubefolio.measures import load_catalogue
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.model.manifests import deployment, labels, thing
from tests.model.upstream import cilium, istio, longhorn, node, pod_spec, running, shop, synced, velero
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, HOUR, NOW, series
from tests.real.servers.prometheus import running_prometheus

OWN_MEASURES = """
measures:
  - id: traffic.requests
    title: Requests
    definition: Requests that Traefik passed on.
    query: sum(increase(traefik_service_requests_total[24h]))
computed:
  - id: nodes.rented
    title: Cloud machines
    definition: Nodes with a provider's ID.
    value: length(nodes[?provider])
"""
STACK = [
    *longhorn(),
    *velero(),
    *synced("cilium", cilium()),
    *synced("istio", istio()),
    deployment("kube-system/coredns"),
]
BY_HAND = deployment("longhorn-system/debug")
SERVERS = [node(name, is_server=True) for name in "abc"]
ONE_SERVER = [SERVERS[0], node("b"), node("c")]


def list_applications(count, broken=0):
    objects = []
    for number in range(count):
        place = f"app{number}/app{number}"
        parts = running("Deployment", place, pod_spec("example.com/app:1"))
        objects += synced(f"app{number}", [deployment(place, ready=0)] if number < broken else parts)
    return objects


def edited_shop():
    application, *parts = synced("shop", shop())
    application["status"]["sync"]["status"] = "OutOfSync"
    return [application, *parts]


@pytest.fixture(scope="module")
def catalogue(tmp_path_factory):
    file = tmp_path_factory.mktemp("site") / "measures.yml"
    file.write_text(OWN_MEASURES)
    return load_catalogue(str(file))


def judge(facts, catalogue, claim):
    measure, _, expect = claim.partition(" ")
    ledger = parse_ledger(
        json.dumps([{"id": "claim", "says": "so", "measure": measure, "expect": expect}]), "claims.yml"
    )
    return PageData(facts, PageOptions(catalogue=catalogue), ledger).verdicts[0].outcome


SENTENCES = {
    "physical servers, not cloud VMs": ("nodes.rented == 0", SERVERS, [node(providerID="aws:///eu-west-1a/i-1")]),
    "3-node quorum tolerates single node failure": ("etcd.failures_tolerated >= 1", SERVERS, ONE_SERVER),
    "30+ services in production": ("applications.total >= 30", list_applications(30), list_applications(29)),
    "30+ applications running": ("applications.healthy >= 30", list_applications(30), list_applications(30, broken=1)),
    "100% GitOps": ("gitops.share == 100 %", STACK, [*STACK, BY_HAND]),
    "zero manual changes: nothing applied": ("gitops.unmanaged == 0", STACK, [*STACK, BY_HAND]),
    "zero manual changes: nothing edited": ("applications.out_of_sync == 0", synced("shop", shop()), edited_shop()),
}


@pytest.mark.parametrize(("claim", "good", "bad"), SENTENCES.values(), ids=SENTENCES)
def test_claim_about_the_cluster(catalogue, claim, good, bad):
    assert judge(read_objects(good), catalogue, claim) == "holds"
    assert judge(read_objects(bad), catalogue, claim) == "fails"


@pytest.mark.parametrize("claim", ["gitops.share == 100 %", "gitops.unmanaged == 0"])
def test_workload_of_an_unknown_maker_leaves_the_claim_open_unless_another_refutes_it(catalogue, claim):
    objects = [*STACK, deployment("shop/web", labels=labels(managed_by="gadgets"))]
    assert judge(read_objects(objects), catalogue, claim) == "cannot-tell"
    assert judge(read_objects([*objects, BY_HAND]), catalogue, claim) == "fails"


@pytest.fixture(scope="module")
def url(tmp_path_factory):
    probe = {"instance": "https://shop.example.net", "job": "blackbox"}
    samples = [
        series("probe_success", {31 * DAY: 1, DAY + 40: 0, DAY: 1}, cluster="good", **probe),
        series("probe_success", {31 * DAY: 1, DAY + HOUR: 0, DAY: 1}, cluster="bad", **probe),
        series("traefik_service_requests_total", {2 * DAY: lambda minute: minute}, cluster="good"),
        series("traefik_service_requests_total", {2 * DAY: 500}, cluster="bad"),
    ]
    folder = tmp_path_factory.mktemp("store")
    with skip_or_fail_without_server(), running_prometheus(folder, "".join(samples) + "# EOF\n") as server:
        yield server.url


@pytest.mark.parametrize(("cluster", "outcome"), [("good", "holds"), ("bad", "fails")])
def test_uptime_and_real_traffic(catalogue, url, cluster, outcome):
    route = thing("networking.k8s.io/v1", "Ingress", "shop/shop", {"rules": [{"host": "shop.example.net"}]})
    facts = read_objects([route])
    source = prometheus.PrometheusSettings(url=url, cluster=cluster)
    facts = replace(facts, **prometheus.read(source, catalogue.queries, NOW, ignore, cluster=facts))
    assert judge(facts, catalogue, "probes.availability.30d >= 99.9 %") == outcome
    assert judge(facts, catalogue, "traffic.requests >= 100") == outcome
