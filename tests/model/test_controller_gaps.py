"""What Argo CD, Flux Operator and Cilium leave unsaid doesn't make anything look better."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.applications import applications
from kubefolio.model.ownership import find_managed_workloads, list_orphans
from kubefolio.model.platform import platform
from tests.model.manifests import deployment, thing
from tests.model.running import argo_application, conditions, pod, workload
from tests.model.test_stale_statuses import kustomization
from tests.privacy import public
from tests.scenarios import without
from tests.scenarios.objects import found

DATABASE = thing("postgresql.cnpg.io/v1", "Cluster", "shop/orders", {"instances": 1}, status={"readyInstances": 1})
OTHER_DATABASE = thing("acid.zalan.do/v1", "postgresql", "shop/orders")
CLAIM = thing("v1", "PersistentVolumeClaim", "shop/files", {"volumeName": "files"}, status={"phase": "Bound"})
SERVICE = thing("v1", "Service", "shop/shop")
INGRESS = thing("networking.k8s.io/v1", "Ingress", "shop/shop", status={"loadBalancer": {}})


def read_shop(listed, present, health="Healthy", **resource):
    application = argo_application(health)
    for manifest in listed:
        names = {"group": manifest["apiVersion"].rpartition("/")[0], "kind": manifest["kind"], "namespace": "shop"}
        application["status"]["resources"].append(names | {"name": manifest["metadata"]["name"]} | resource)
    return read_objects([application, workload(), pod(), *present])


def judge(facts):
    """Return the shop's health. Both editions must agree."""
    (health,) = {each.health for edition in (facts, public(facts)) for each in applications(edition) if each.gitops}
    return health


@pytest.mark.parametrize("needed", [DATABASE, CLAIM, SERVICE, INGRESS], ids=lambda manifest: manifest["kind"])
def test_an_application_without_an_object_that_it_needs_is_not_healthy(needed):
    assert judge(read_shop([needed], [], status="OutOfSync")) == "Missing"
    assert judge(read_shop([needed], [needed], status="OutOfSync")) != "Missing"
    assert judge(read_shop([needed], [], status="OutOfSync", requiresPruning=True)) == "Healthy"


def test_a_database_of_an_unread_kind_is_missing_if_nothing_runs_for_it():
    assert judge(read_shop([OTHER_DATABASE], [], status="OutOfSync")) == "Missing"
    assert judge(read_shop([OTHER_DATABASE], [workload("StatefulSet", "orders")], status="OutOfSync")) == "Healthy"


def test_a_deleted_job_and_an_unread_object_are_not_missing():
    assert judge(read_shop([workload("Job", "migrate")], [], status="OutOfSync")) == "Healthy"
    assert judge(without(read_shop([CLAIM], [], status="OutOfSync"), "volume_claims")) == "Healthy"


def balancer(*addresses):
    status = {"loadBalancer": {"ingress": [{"ip": address} for address in addresses]}}
    return thing("v1", "Service", "shop/game", {"type": "LoadBalancer"}, status=status)


@pytest.mark.parametrize(
    ("other", "health"),
    [
        (thing("v1", "ConfigMap", "shop/settings"), "Healthy"),
        (thing("monitoring.coreos.com/v1", "ServiceMonitor", "shop/shop"), "Healthy"),
        (thing("cert-manager.io/v1", "Certificate", "shop/tls", status=conditions("Ready", "True")), "Healthy"),
        (SERVICE, "Healthy"),
        (balancer("192.168.7.40"), "Healthy"),
        (balancer(), "Progressing"),
        (thing("rabbitmq.com/v1beta1", "RabbitmqCluster", "shop/queue"), "Progressing"),
    ],
)
def test_an_ingress_only_excuses_progressing_if_nothing_else_could_cause_it(other, health):
    assert judge(read_shop([INGRESS, other], [INGRESS, other], "Progressing")) == health


@pytest.mark.parametrize(("resource_set", "managed", "undecided"), [("shop", 1, 0), ("nested", 0, 1)])
def test_what_a_resource_set_from_git_generates_is_managed(resource_set, managed, undecided):
    prefix = "resourceset.fluxcd.controlplane.io"
    labels = {f"{prefix}/name": resource_set, f"{prefix}/namespace": "shop"}
    generated = [deployment("attic/attic", labels=labels), thing("v1", "Service", "attic/attic", labels=labels)]
    facts = read_objects([kustomization(child="fluxcd.controlplane.io_ResourceSet"), *generated])
    for edition in (facts, public(facts)):
        ownership = find_managed_workloads(edition)
        assert (len(ownership.owned), len(ownership.undecided), ownership.unmanaged) == (managed, undecided, ())
        assert list_orphans(edition) == ()


def cilium(**container):
    template = {"spec": {"containers": [{"image": "quay.io/cilium/cilium:v1.19.0", **container}]}}
    status = {"desiredNumberScheduled": 1, "numberReady": 1, "numberAvailable": 1}
    return thing("apps/v1", "DaemonSet", "kube-system/cilium", {"template": template}, status=status)


@pytest.mark.parametrize(
    ("container", "enforces"),
    [
        ({"args": ["--config-dir=/tmp/cilium/config-map"]}, True),
        ({"args": ["--policy-audit-mode=false"]}, True),
        ({"args": ["--policy-audit-mode"]}, None),
        ({"args": ["--enable-policy", "never"]}, None),
        ({"env": [{"name": "CILIUM_POLICY_AUDIT_MODE", "value": "true"}]}, None),
    ],
)
def test_cilium_in_audit_mode_is_not_known_to_enforce_policies(container, enforces):
    facts = read_objects([cilium(**container)])
    assert [platform(edition).enforces_policies for edition in (facts, public(facts))] == [enforces, enforces]


def test_audit_mode_in_git_casts_doubt_on_the_running_cilium():
    declared = DeclaredApplication(name="cilium", namespace="", engine="flux", kind="HelmRelease", skips_policies=True)
    facts = replace(read_objects([cilium()]), declared_applications=found(declared))
    assert [platform(edition).enforces_policies for edition in (facts, public(facts))] == [None, None]
