"""The main job with the real programs: a site that somebody has goes online through Argo CD, nginx and Traefik.

No image is built and no container runs: see `pods`. Each step waits for the state that the next one needs.
"""

import html
import os
import re
import shlex
import sys
from contextlib import contextmanager
from pathlib import Path

import pytest
import urllib3
import yaml

from tests.cli.writers.own_site import HOST, write_own_site
from tests.isolated.manifests import web_application
from tests.model.manifests import thing
from tests.real.servers.argocd import API, build_application
from tests.real.servers.pods import PodRunner
from tests.real.servers.process import answers, run_tool, wait_until
from tests.real.servers.programs import find_program
from tests.real.servers.traefik import build_gateway, build_traefik, running_traefik
from tests.real.test_init_deploy import Computer

KUBEFOLIO = Path(sys.executable).with_name("kubefolio")
REPOSITORY = "ann/portfolio"
STORAGE = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "disk"}, "provisioner": "a"}


def list_files(name, image):
    """Return the folder of an application with a route."""
    gateway = {"group": "gateway.networking.k8s.io", "kind": "Gateway", "namespace": "traefik", "name": "traefik"}
    backend = {"group": "", "kind": "Service", "name": name, "port": 80, "weight": 1}
    rule = {"matches": [{"path": {"type": "PathPrefix", "value": "/"}}], "backendRefs": [backend]}
    spec = {"parentRefs": [gateway], "hostnames": [f"{name}.home.example.org"], "rules": [rule]}
    route = thing("gateway.networking.k8s.io/v1", "HTTPRoute", f"{name}/{name}", spec)
    return {f"apps/{name}/all.yaml": [*web_application(name, image), route]}


def wait_until_deployed(argocd, name):
    def is_done(status):
        states = (status["operationState"]["phase"], status["sync"]["status"], status["health"]["status"])
        return states == ("Succeeded", "Synced", "Healthy")

    argocd.wait_for(name, is_done, "is synced and healthy")
    return argocd.plane.wait_for_pod(name, name)


@pytest.fixture(scope="module", autouse=True)
def _short_interval():
    """Spare two minutes: Argo CD may only notice in its next round that a deleted project has no Application left."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ARGOCD_RECONCILIATION_TIMEOUT", "15s")
        yield


@pytest.fixture
def traefik(cluster, git, argocd, tmp_path):
    """Return the Traefik of a homelab in which an ApplicationSet deploys each folder, Traefik's too."""
    template = build_application("{{path.basename}}", git.url("homelab"), "{{path}}")
    generator = {"git": {"repoURL": git.url("homelab"), "revision": "main", "directories": [{"path": "apps/*"}]}}
    spec = {"generators": [generator], "template": {"metadata": template["metadata"], "spec": template["spec"]}}
    root = thing("argoproj.io/v1alpha1", "ApplicationSet", "argocd/apps", spec)
    files = {"apps.yaml": root, "apps/traefik/all.yaml": build_traefik("traefik")}
    git.commit("homelab", files | list_files("freshrss", "freshrss/freshrss:1.27.1"))
    cluster.apply([STORAGE, root])
    argocd.wait_until_synced("traefik")
    cluster.apply(build_gateway("traefik"))
    cluster.assign_address("traefik", "traefik", "192.168.7.200")
    with running_traefik(cluster, "traefik", tmp_path) as running:
        wait_until_deployed(argocd, "traefik")
        wait_until_deployed(argocd, "freshrss")
        yield running


@pytest.fixture
def owner(cluster, git, tmp_path):
    """Return a function that runs a command line in the folder of the site, as its owner."""
    computer = Computer(tmp_path, KUBEFOLIO)
    variables = {"KUBECONFIG": str(cluster.server.kubeconfig), "GIT_SSL_CAINFO": str(git.certificate)}
    return lambda line: computer.run(git.folder(REPOSITORY), *shlex.split(line), **variables)


@contextmanager
def running_site(pod, git):
    """Run builder and nginx; yield a function that waits until a number of builds have succeeded."""
    image = {
        "PATH": os.pathsep.join([str(KUBEFOLIO.parent), str(find_program("nginx").parent), *os.get_exec_path()]),
        "HOME": str(pod.directory / "builder-tmp"),
        "GIT_SSL_CAINFO": str(git.certificate),
    }

    def read_metric(name):
        metrics = urllib3.request("GET", pod.locate_probe("builder", "livenessProbe"), timeout=60).data.decode()
        return float(re.search(rf"^kubefolio_{re.escape(name)} (\S+)", metrics, re.MULTILINE)[1])

    def wait_for_build(number):
        def has_ended():
            assert read_metric('builds_total{result="failed"}') == 0, builder.log.read_text()
            return read_metric('builds_total{result="good"}') >= number

        wait_until(has_ended, f"build {number} has ended", timeout_s=400, poll_s=1)
        assert read_metric("sources_failed") == read_metric("build_problems") == 0, builder.log.read_text()

    pod.sync_git()
    with pod.running("builder", ["kubefolio"], image) as builder, pod.running("nginx", [], image):
        yield wait_for_build


def visit(traefik, path):
    """Return the text that a visitor from the internet sees."""
    response = traefik.get(8000, HOST, path)
    assert response.status == 200, path
    return " ".join(html.unescape(re.sub("<[^>]+>", " ", response.data.decode())).split())


def install_site(git, owner):
    """Follow the guide and `doctor`, without editing a file, and return the name of the site's Application."""
    site = git.folder(REPOSITORY)
    own_files = write_own_site(site)
    git.commit(REPOSITORY, {})
    owner(f"kubefolio init --from - --from {git.url('homelab')} --yes")
    owner("kubefolio review --yes")
    owner("kubefolio init --deploy argocd --yes")
    git.commit(REPOSITORY, {})
    owner("git fetch")
    owner("git branch --set-upstream-to=origin/main")
    for path in ("Dockerfile", "nginx.conf", ".github/workflows/image.yml"):
        assert (site / path).read_text() == own_files[path]

    advice = owner("kubefolio doctor --deploy")
    steps = re.findall(r"kubectl .+", advice)
    assert any("apply -f deploy/application.yaml" in step for step in steps), advice
    for step in steps:
        owner(step)
    return next(yaml.safe_load_all((site / "deploy/application.yaml").read_text()))["metadata"]["name"]


def test_a_site_goes_online_follows_git_and_is_uninstalled(cluster, git, argocd, traefik, owner, tmp_path):
    name = install_site(git, owner)
    pod = PodRunner(cluster.server, wait_until_deployed(argocd, name), tmp_path / "pod")
    with running_site(pod, git) as wait_for_build:
        wait_for_build(1)
        wait_until(lambda: traefik.get(8000, HOST, "/readyz").status == 200, "Traefik leads to nginx")
        if "::1" in run_tool(["ip", "address"]):  # a cluster may have only IPv6
            wait_until(lambda: answers("http://[::1]:8080/readyz"), "nginx answers over IPv6")
            wait_until(lambda: answers("http://[::1]:9180/metrics"), "the builder answers over IPv6")
        assert "Three small computers" in visit(traefik, "/rack/")
        listed = visit(traefik, "/cluster/applications/")
        assert [word for word in ("freshrss", "jellyfin", "traefik") if word in listed] == ["freshrss", "traefik"]
        assert f"Application {name} is synced and healthy" in owner("kubefolio doctor --deploy")

        git.commit("homelab", list_files("jellyfin", "jellyfin/jellyfin:10.11.3"))
        argocd.refresh_set("apps")
        wait_until_deployed(argocd, "jellyfin")
        owner("kubefolio review --yes")
        git.commit(REPOSITORY, {})  # the builder doesn't wait for its interval then
        pod.sync_git()
        wait_for_build(2)
        page = visit(traefik, "/cluster/applications/jellyfin/")
        assert "jellyfin is healthy" in page
        assert "10.11.3" in page
        assert "Compared with Git The same" in page
        assert "home.example.org" not in page

        owner("kubectl delete -f deploy/application.yaml --timeout=300s")
        wait_until(lambda: traefik.get(8000, HOST).status == 404, "Traefik has forgotten the site")

    assert set(argocd.applications()) == {"freshrss", "jellyfin", "traefik"}
    assert [project["metadata"]["name"] for project in cluster.server.get(f"{API}/appprojects")["items"]] == ["default"]
    kinds = "deployments,services,configmaps,persistentvolumeclaims,clusterroles,clusterrolebindings"
    left = owner(f"kubectl get {kinds} --namespace={name} --selector=app.kubernetes.io/instance={name} --output=name")
    assert left.split() == [f"persistentvolumeclaim/{name}-history"]
