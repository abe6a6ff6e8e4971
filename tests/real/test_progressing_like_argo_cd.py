"""What becomes of a long Progressing. The real `argocd` judges each object, and the Application gets that verdict."""

import html
import json
import re
import subprocess

import pytest

from benchmarks.facts import read_objects
from kubefolio.model.applications import applications
from tests.model.manifests import thing
from tests.model.running import argo_application, pod, workload
from tests.privacy import public
from tests.real.conftest import skip_or_fail_without_server
from tests.real.servers.programs import find_program
from tests.rendering.pages.test_troubles import ago, record_of, show

FIVE_DAYS = 120


def condition(name, status, hours_ago=FIVE_DAYS):
    return {"type": name, "status": status, "message": "", "lastTransitionTime": ago(hours_ago)}


def certificate(*conditions, **status):
    parts = {"status": status | {"conditions": list(conditions)}} if conditions else {}
    return thing("cert-manager.io/v1", "Certificate", "shop/tls", creationTimestamp=ago(FIVE_DAYS), **parts)


ISSUING = condition("Issuing", "True")
NEVER_ISSUED = certificate(condition("Ready", "False"), ISSUING)
NOT_RENEWED = certificate(condition("Ready", "True"), ISSUING, renewalTime=ago(FIVE_DAYS), notAfter=ago(-600))
JUST_ASKED = certificate(condition("Ready", "False", 0.05), condition("Issuing", "True", 0.05))
INGRESS = thing("networking.k8s.io/v1", "Ingress", "shop/shop", status={"loadBalancer": {}})
CLAIM = thing("v1", "PersistentVolumeClaim", "shop/export", status={"phase": "Pending"})
SEALED = thing("bitnami.com/v1alpha1", "SealedSecret", "shop/password")
JOB = workload("Job", "import", status={"active": 1, "startTime": ago(1)})
NOT_READY = "A certificate isn't ready"
CASES = {
    # name: the objects that Argo CD waits for, then our status and our warning about a certificate
    "a Certificate that was never issued": ([NEVER_ISSUED], "Progressing", NOT_READY),
    "cert-manager is down": ([certificate()], "Progressing", NOT_READY),
    "a stuck renewal": ([NOT_RENEWED], "Progressing", "A certificate's renewal is overdue"),
    "a new Certificate": ([JUST_ASKED], "Progressing", None),
    "a kind that we don't read": ([thing("rabbitmq.com/v1beta1", "RabbitmqCluster", "shop/mq")], "Progressing", None),
    "a load balancer": ([thing("v1", "Service", "shop/shop", {"type": "LoadBalancer"})], "Progressing", None),
    "an Ingress behind a tunnel": ([INGRESS], "Healthy", None),
    "a claim that no pod uses": ([CLAIM], "Healthy", None),
    "a long Job": ([JOB], "Healthy", None),
    "an Ingress doesn't excuse a Certificate": ([INGRESS, NEVER_ISSUED], "Progressing", NOT_READY),
    "a Job doesn't excuse a Certificate": ([JOB, NEVER_ISSUED], "Progressing", NOT_READY),
    "a claim doesn't excuse a SealedSecret": ([CLAIM, SEALED], "Progressing", None),
}


@pytest.fixture(scope="module")
def ask_argo_cd(tmp_path_factory):
    with skip_or_fail_without_server():
        argocd = find_program("argocd")
    folder = tmp_path_factory.mktemp("health")
    settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "argocd-cm", "namespace": "argocd"}}
    (folder / "cm.json").write_text(json.dumps(settings))

    def ask(manifest):
        (folder / "object.json").write_text(json.dumps(manifest))
        arguments = ["admin", "settings", "resource-overrides", "health", "object.json", "--argocd-cm-path", "cm.json"]
        environment = {"HOME": str(folder)}
        done = subprocess.run([argocd, *arguments], cwd=folder, env=environment, capture_output=True, check=True)
        return re.search(r"STATUS: (\w+)", done.stdout.decode())[1]

    return ask


@pytest.mark.parametrize(("objects", "status", "warning"), CASES.values(), ids=CASES)
def test_a_long_progressing_is_only_dropped_for_a_harmless_cause(ask_argo_cd, objects, status, warning):
    (verdict,) = set(map(ask_argo_cd, objects))
    assert verdict == "Progressing"
    application = argo_application(verdict)
    for manifest in objects:
        name = manifest["metadata"]["name"]
        application["status"]["resources"].append({"kind": manifest["kind"], "namespace": "shop", "name": name})
    cluster = [application, workload(), pod(), *objects]
    facts = read_objects(cluster)

    for edition in (facts, public(facts)):
        assert [shop.health for shop in applications(edition)] == [status]
    about_certificates = [remark for remark in record_of(cluster).remarks if "certificate" in remark]
    assert about_certificates == ([warning] if warning else [])
    page = html.unescape(show(facts)["applications/shop"])
    text = page.partition("What we know")[2]
    for clue in ("Argo CD waits for an object other than its pods", "argocd app get argocd/shop"):
        assert (clue in text) == (status == "Progressing")
