"""The volume, the replicas and the listener that `init --deploy` chooses."""

from pathlib import Path

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.cli.advice.exposure import examine_exposure
from kubefolio.cli.deploy.add import TargetCluster, add_deploy
from kubefolio.cli.deploy.writers.entrances import list_entrances
from kubefolio.cli.deploy.writers.placement import plan_placement
from kubefolio.cli.deploy.writers.routing import MIDDLEWARES, plan_routing
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.model.manifests import deployment, service, thing
from tests.model.reach import TUNNEL
from tests.model.reach.test_controllers import running
from tests.scenarios import without

ADDRESS = "me.example.net"
API = "gateway.networking.k8s.io/v1"
VALUES = Path("deploy/values.yaml")


@pytest.fixture
def read(tmp_path):
    """Return a function that returns the cluster with some objects."""

    def read_dump(*objects):
        dump = tmp_path / "dump.yaml"
        dump.write_text(yaml.safe_dump_all(objects))
        return TargetCluster(read_objects(objects), KubernetesSettings(dump=str(dump)))

    return read_dump


def deploy(cluster):
    return "\n".join(finding.text for finding in add_deploy("argocd", ADDRESS, cluster, asks=False))


def node(name, taint="", system="Talos (v1.11.0)"):
    spec = {"taints": [{"key": taint, "effect": "NoSchedule"}] if taint else [], "unschedulable": "unsched" in taint}
    return thing("v1", "Node", f"/{name}", spec, status={"nodeInfo": {"osImage": system}})


def storage(name, provisioner="driver.longhorn.io", **parameters):
    kind = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass"}
    return kind | {"metadata": {"name": name}, "provisioner": provisioner, "parameters": parameters}


NODES = [node("a"), node("b")]


@pytest.mark.parametrize(
    ("objects", "replicas", "warning"),
    [
        ([*NODES, storage("chosen")], 2, ""),
        ([*NODES, storage("a-disk", "rancher.io/local-path"), storage("chosen")], 2, "class chosen"),
        ([*NODES, storage("chosen", "rbd"), storage("media", "nfs.csi.k8s.io", subDir="media")], 1, "one node"),
        ([*NODES, storage("chosen", "nfs.csi.k8s.io", subDir="${pvc.metadata.name}")], 2, ""),
        ([*NODES, storage("chosen", "rook-ceph.cephfs.csi.ceph.com")], 2, ""),
        ([*NODES, storage("chosen", "cluster.local/nfs-subdir-external-provisioner")], 2, ""),
        ([*NODES, storage("chosen", "csi.san.synology.com", protocol="nfs")], 2, ""),
        ([*NODES, storage("chosen", "csi.san.synology.com", protocol="iscsi")], 1, "one node"),
        ([*NODES, storage("chosen", "rook-ceph.rbd.csi.ceph.com")], 1, "one node"),
        ([*NODES, storage("chosen", migratable="true"), storage("longhorn-static")], 1, "one node"),
        ([*NODES, storage("chosen", dataLocality="strict-local")], 1, "one node"),
        ([*NODES, storage("chosen", numberOfReplicas="1")], 1, "one node"),
        ([*NODES, node("c", system="Ubuntu 24.04"), storage("chosen")], 2, "NFSv4"),
        ([node("a"), storage("chosen")], 1, ""),
        ([node("a"), node("b", "node-role.kubernetes.io/control-plane"), storage("chosen")], 1, "one node"),
        ([node("a"), node("b", "node.kubernetes.io/unschedulable"), storage("chosen")], 2, ""),
    ],
)
def test_two_replicas_share_a_volume_where_nodes_and_storage_allow(read, objects, replicas, warning):
    cluster = read(*objects)
    placement = plan_placement(cluster.facts, None, cluster.connection, is_private=False)
    mode = "ReadWriteMany" if replicas == 2 else "ReadWriteOnce"
    assert (placement.replicas, placement.persistence) == (replicas, {"storageClass": "chosen", "accessMode": mode})
    assert placement.has_separate_nodes is (replicas == 2)
    assert warning in placement.warning
    assert bool(warning) is bool(placement.warning)


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_values_that_would_change_a_claim_are_reported_and_new_ones_keep_it(read):
    deploy(read(*NODES, storage("longhorn")))
    spec = {"storageClassName": "old", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "5Gi"}}}
    claim = thing("v1", "PersistentVolumeClaim", "portfolio/portfolio-history", spec, status={"phase": "Bound"})
    cluster = read(*NODES, storage("longhorn"), claim, thing("v1", "Service", "portfolio/portfolio"))
    assert "can't change. Set persistence.accessMode to 'ReadWriteOnce'" in deploy(cluster)
    assert "Set persistence.size to '5Gi'" in deploy(cluster)
    assert "so delete it" in deploy(read(claim | {"status": {"phase": "Pending"}}))
    VALUES.unlink()
    assert "can't change" not in deploy(cluster)
    kept = {"enabled": True, "storageClass": "old", "accessMode": "ReadWriteOnce", "size": "5Gi"}
    assert read_config(VALUES)["persistence"] == kept


def edit_values(changes):
    VALUES.write_text(yaml.safe_dump(read_config(VALUES) | changes))


@pytest.mark.slow
@pytest.mark.usefixtures("site")
@pytest.mark.parametrize(
    ("is_enabled", "provisioner", "mode", "replicas"),
    [
        (False, "driver.longhorn.io", "ReadWriteMany", 2),
        (True, "driver.longhorn.io", "ReadWriteMany", 2),
        (False, "rancher.io/local-path", "ReadWriteOnce", 1),
    ],
)
def test_storage_that_comes_later_gets_the_values_of_a_new_site(read, is_enabled, provisioner, mode, replicas):
    assert "These values" not in deploy(read(*NODES))
    edit_values({"persistence": {"enabled": is_enabled, "size": "5Gi"}})
    cluster = read(*NODES, storage("late", provisioner))
    _, _, advice = deploy(cluster).partition("These values suit the cluster:\n")
    advised = yaml.safe_load("\n".join(advice.splitlines()[:3]))
    assert advised["persistence"] == {"enabled": True, "storageClass": "late", "accessMode": mode, "size": "5Gi"}
    assert (advised["replicaCount"], advised["separateNodes"]) == (replicas, replicas == 2)
    assert ("In a drain" in advice) is (replicas == 1)
    edit_values(advised)
    assert "volume" not in deploy(cluster)


@pytest.mark.slow
@pytest.mark.usefixtures("site")
@pytest.mark.parametrize(("replicas", "warns"), [(2, True), (1, False), ("1", False)])
def test_the_owners_class_is_kept_if_none_can_be_shared(read, replicas, warns):
    cluster = read(*NODES, storage("local", "rancher.io/local-path"))
    deploy(cluster)
    edit_values({"persistence": {"enabled": True, "storageClass": "encrypted"}, "replicaCount": replicas})
    said = deploy(cluster)
    assert ("Set replicaCount to 1" in said) is warns
    assert "storageClass" not in said


@pytest.mark.slow
@pytest.mark.usefixtures("site")
@pytest.mark.parametrize(
    ("mode", "stated", "replicas", "advice"),
    [
        ("ReadWriteOnce", "", 2, "Set replicaCount to 1"),
        ("ReadWriteOnce", "", 1, ""),
        ("ReadWriteMany", "", 2, ""),
        ("ReadWriteMany", "ReadWriteOnce", 2, "Set persistence.accessMode to ReadWriteMany"),
        ("ReadWriteOnce", "ReadWriteMany", 1, "Set persistence.accessMode to ReadWriteOnce"),
    ],
)
def test_the_values_have_to_suit_the_owners_claim(read, mode, stated, replicas, advice):
    deploy(read(*NODES))
    edit_values({"history": "mine", "replicaCount": replicas, "persistence": {"accessMode": stated}})
    said = deploy(read(*NODES, thing("v1", "PersistentVolumeClaim", "portfolio/mine", {"accessModes": [mode]})))
    assert advice in said
    assert ("the claim mine" in said) is bool(advice)


def listener(name, port, hostname="*.example.net", scope="All"):
    protocol = "HTTP" if port == 80 else "HTTPS"
    allowed = {"namespaces": {"from": scope}}
    return {"name": name, "port": port, "protocol": protocol, "hostname": hostname, "allowedRoutes": allowed}


def gateway(*listeners):
    return thing(API, "Gateway", "edge/door", {"listeners": [listener("plain", 80), *listeners]})


def route(name, *sections, **parent):
    parents = [{"name": "door", "namespace": "edge", "sectionName": section, **parent} for section in sections or [""]]
    rule = {} if name == "redirect" else {"backendRefs": [{"name": name, "port": 80}]}
    spec = {"parentRefs": parents, "hostnames": [f"{name}.example.net"], "rules": [rule]}
    return thing(API, "HTTPRoute", f"apps/{name}", spec)


def plan(cluster):
    return plan_routing(list_entrances(cluster.facts, ADDRESS)[0], ADDRESS, "me", cluster.connection)


SECURE = listener("secure", 443)
OF_WIKI = listener("wiki", 443, "wiki.example.net")


@pytest.mark.parametrize(
    ("listeners", "routes", "section", "warning"),
    [
        ([SECURE], [route("redirect", "plain"), route("wiki", "secure")], "secure", ""),
        ([SECURE], [route("redirect", "plain")], "secure", ""),
        ([SECURE], [route("cm-acme-http-solver-x", "plain"), route("wiki", port=443)], "secure", ""),
        ([SECURE], [route("a", "plain"), route("b", "plain"), route("wiki", "secure")], "plain", ""),
        ([SECURE], [route("wiki")], None, ""),
        ([SECURE], [route("wiki", "plain", "secure")], None, ""),
        ([SECURE, listener("other", 8443)], [route("wiki", "other")], "other", ""),
        ([OF_WIKI, SECURE, listener("own", 443, ADDRESS)], [route("wiki", "wiki")], "own", ""),
        ([OF_WIKI], [route("wiki", "wiki")], None, "no listener for me.example.net on port 443"),
        ([listener("secure", 443, scope="Same")], [route("wiki", "secure")], "secure", "allowedRoutes"),
    ],
)
def test_the_route_takes_the_listener_of_its_neighbours(read, listeners, routes, section, warning):
    routing = plan(read(gateway(*listeners), *routes))
    assert routing.values["gateway"].get("sectionName") == section
    assert warning in routing.warning
    assert bool(warning) is bool(routing.warning)


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_values_without_the_listener_or_with_an_unknown_one_are_reported(read):
    cluster = read(gateway(SECURE), route("redirect", "plain"), route("wiki", "secure"))
    assert "sectionName" not in deploy(cluster)
    written = VALUES.read_text()
    for line, advice in {"": "Set gateway.sectionName to secure", "sectionName: x": "correct gateway.sec"}.items():
        VALUES.write_text(written.replace("sectionName: secure", line))
        assert advice in deploy(cluster)


TO_HTTPS = thing("traefik.io/v1alpha1", "Middleware", "apps/secure", {"redirectScheme": {"scheme": "https"}})


def ingress_route(name, *entry_points, **spec):
    rule = {"match": "Host(`wiki.example.net`)", "services": [{"name": "wiki"}], "middlewares": [{"name": "secure"}]}
    spec |= {"entryPoints": list(entry_points), "routes": [rule]}
    return thing("traefik.io/v1alpha1", "IngressRoute", f"apps/{name}", spec)


def ingress(annotations):
    spec = {"rules": [{"host": "wiki.example.net", "http": {"paths": [{"backend": {"service": {"name": "wiki"}}}]}}]}
    return thing("networking.k8s.io/v1", "Ingress", "apps/wiki", spec, annotations=annotations)


def test_an_ingress_keeps_the_redirect_of_its_neighbour_but_not_its_login(read):
    routing = plan(read(TO_HTTPS, ingress({MIDDLEWARES: "apps-login@kubernetescrd,apps-secure@kubernetescrd"})))
    assert routing.values["ingress"]["annotations"] == {MIDDLEWARES: "apps-secure@kubernetescrd"}


@pytest.mark.parametrize(
    ("theirs", "ours"),
    [("apps_secure", "apps_secure"), ("apps_chain", "apps_secure"), ("apps-chain", "apps-secure")],
)
def test_an_ingress_names_the_redirect_as_its_neighbour_does(read, theirs, ours):
    members = [{"name": "secure"}, {"name": "login"}]
    chain = thing("traefik.io/v1alpha1", "Middleware", "apps/chain", {"chain": {"middlewares": members}})
    routing = plan(read(TO_HTTPS, chain, ingress({MIDDLEWARES: f"{theirs}@kubernetescrd"})))
    assert routing.values["ingress"]["annotations"] == {MIDDLEWARES: f"{ours}@kubernetescrd"}


def test_a_reference_that_traefik_refuses_is_not_copied(read):
    traefik = running("--providers.kubernetescrd.safeNaming=true")
    neighbour = ingress({MIDDLEWARES: "apps-secure@kubernetescrd"})
    assert plan(read(*traefik, TO_HTTPS, service("apps/wiki"), neighbour)).values["ingress"]["annotations"] == {}


def test_without_its_neighbours_annotations_an_ingress_keeps_their_entry_point_and_says_so(read):
    annotations = {"traefik.ingress.kubernetes.io/router.entrypoints": "websecure"}
    routing = plan(TargetCluster(read(ingress(annotations)).facts))
    assert routing.values["ingress"]["annotations"] == annotations
    assert "Ingress apps/wiki weren't read" in routing.warning


@pytest.mark.parametrize(
    ("theirs", "ours"),
    [
        ({"listen-ports": '[{"HTTP": 80}, {"HTTPS": 443}]', "ssl-redirect": "443"}, None),
        ({"group.name": "public", "certificate-arn": "arn:aws:acm:::a"}, {"listen-ports": '[{"HTTPS": 443}]'}),
    ],
)
def test_on_aws_an_ingress_has_its_neighbours_ports_but_not_their_group_or_certificate(read, theirs, ours):
    def prefix(annotations):
        return {f"alb.ingress.kubernetes.io/{key}": value for key, value in annotations.items()}

    routing = plan(read(ingress(prefix(theirs))))
    assert routing.values["ingress"]["annotations"] == prefix(ours or theirs)
    assert "ACM" in routing.warning


def test_an_ingress_route_on_both_entry_points_gets_a_copy_of_the_redirect(read):
    values = plan(read(TO_HTTPS, ingress_route("wiki", "web", "websecure"))).values
    (copy,) = values["extraObjects"]
    assert values["ingressRoute"]["middlewares"] == [copy["metadata"]]
    assert "extraObjects" not in plan(read(TO_HTTPS, ingress_route("wiki", "web", "websecure", tls={}))).values


def test_the_twin_that_only_redirects_is_not_the_model(read):
    cluster = read(TO_HTTPS, ingress_route("a", "web"), ingress_route("b", "websecure", tls={}))
    assert [entrance.name for entrance in list_entrances(cluster.facts, ADDRESS)] == ["websecure"]
    middleware, twin = plan(cluster).values["extraObjects"]
    (rule,) = twin["spec"]["routes"]
    assert twin["spec"]["entryPoints"] == ["web"]
    assert (rule["match"], rule["middlewares"]) == (f"Host(`{ADDRESS}`)", [middleware["metadata"]])


@pytest.mark.parametrize(
    ("hosts", "section", "is_copied"),
    [
        (["wiki.example.net"], "secure", True),
        (["wiki.example.net"], "plain", False),
        (["*.example.net"], "secure", False),
        ([], "secure", False),
    ],
)
def test_the_site_gets_a_redirect_where_each_host_has_its_own(read, hosts, section, is_copied):
    filters = [{"type": "RequestRedirect", "requestRedirect": {"scheme": "https", "statusCode": 301}}]
    redirect = route("redirect", "plain")
    redirect["spec"] |= {"hostnames": hosts, "rules": [{"filters": filters}]}
    values = plan(read(gateway(SECURE), redirect, route("wiki", section))).values
    specs = [copy["spec"] for copy in values.get("extraObjects", ())]
    copies = [(spec["hostnames"], spec["parentRefs"][0]["sectionName"], spec["rules"][0]["filters"]) for spec in specs]
    assert copies == ([([ADDRESS], "plain", filters)] if is_copied else [])


@pytest.mark.parametrize(
    ("right", "busier", "address"),
    [("external", "main", "10.0.0.2"), ("main", "internal", "10.0.0.2"), ("main", "vpn", "100.101.1.2")],
)
def test_init_prefers_the_gateway_that_seems_meant_for_the_internet(read, right, busier, address):
    objects = [
        thing(API, "Gateway", f"edge/{name}", {"listeners": [SECURE]}, status={"addresses": [{"value": value}]})
        for name, value in {right: "10.0.0.1", busier: address}.items()
    ]
    for name, parent in {"blog": right, "wiki": busier, "vault": busier}.items():
        attached = route(name, "secure")
        attached["spec"]["parentRefs"][0]["name"] = parent
        objects += [attached, deployment(f"apps/{name}", "example/app:1"), service(f"apps/{name}")]
    cluster = read(*objects)
    assert plan(cluster).values["gateway"]["name"] == right


def test_a_class_that_was_not_read_is_not_shared(read):
    assert plan_placement(read(*NODES, storage("longhorn")).facts, None, None, is_private=False).replicas == 1


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_without_a_redirect_a_tunnel_may_need_the_other_listener(read):
    cluster = read(TUNNEL, gateway(SECURE), route("wiki", "secure"))
    assert "your tunnel leads to the listener secure" in deploy(cluster)
    VALUES.write_text(VALUES.read_text().replace("sectionName: secure", ""))
    assert "sectionName" not in deploy(cluster)


@pytest.mark.slow
@pytest.mark.usefixtures("site")
@pytest.mark.parametrize(
    ("mode", "new_node", "remedy"),
    [
        ("ReadWriteOnce", "b", "delete pod portfolio-new"),
        ("ReadWriteOnce", "a", ""),
        ("ReadWriteMany", "b", ""),
        ("ReadWriteMany", "", "set separateNodes to false"),
    ],
)
def test_a_stuck_pod_has_a_remedy_that_keeps_the_site_online(read, mode, new_node, remedy):
    def pod(name, node_name, phase, conditions):
        spec = {"nodeName": node_name, "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}
        return thing("v1", "Pod", f"portfolio/{name}", spec, status={"phase": phase, "conditions": conditions})

    deploy(read(*NODES))
    message = "1 node(s) didn't match pod topology spread constraints"
    unscheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    cluster = read(
        thing("v1", "PersistentVolumeClaim", "portfolio/data", {"accessModes": [mode]}),
        pod("portfolio-old", "a", "Running", [{"type": "Ready", "status": "True"}]),
        pod("portfolio-new", new_node, "Pending", [] if new_node else [unscheduled]),
    )
    findings = add_deploy("argocd", ADDRESS, cluster, asks=False)
    advice = "".join(finding.text + finding.next for finding in findings if "waits for" in finding.text)
    assert remedy in advice
    assert bool(remedy) is bool(advice)


@pytest.mark.parametrize("busiest", ["main", "external"])
@pytest.mark.parametrize(("address", "chosen"), [(ADDRESS, "external"), ("me.main.org", "main")])
def test_a_public_name_only_loses_to_a_gateway_that_listens_for_the_address(read, address, chosen, busiest):
    gateways = [
        thing(API, "Gateway", f"edge/{name}", {"listeners": [listener("secure", 443, f"*.{name}.org")]})
        for name in ("external", "main")
    ]
    attached = route("wiki", "secure")
    attached["spec"]["parentRefs"][0]["name"] = busiest
    assert list_entrances(read(*gateways, attached).facts, address)[0].name == f"edge/{chosen}"


def test_without_an_address_no_listener_counts_against_a_gateway(read):
    external = thing(API, "Gateway", "edge/external", {"listeners": [listener("secure", 443, "*.example.org")]})
    assert list_entrances(read(external, ingress({})).facts, "")[0].name == "edge/external"


@pytest.mark.parametrize(
    ("unread", "words"), [((), '{unknown: ["gateway/edge/main"]}'), (("ingresses",), "not known for every application")]
)
def test_doctor_calls_no_gateway_public_and_rules_out_nothing_unread(read, unread, words):
    status = {"addresses": [{"value": "10.0.0.1"}]}
    entrance = thing(API, "Gateway", "edge/main", {"listeners": [SECURE]}, status=status)
    attached = route("wiki", "secure")
    attached["spec"]["parentRefs"][0]["name"] = "main"
    facts = read(entrance, attached, deployment("apps/wiki"), service("apps/wiki")).facts
    (finding,) = examine_exposure(without(facts, *unread), "")
    assert words in finding.text
    assert "internet: [" not in finding.text
