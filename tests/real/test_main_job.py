"""The main job: from `pip install` to a site that the chart's builder publishes and nginx serves.

No container runs. The builder is a process with the arguments, variables and service account of the pod that the
controllers created, and a clone stands in for git-sync.
"""

import html
import json
import re
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest
import urllib3
import yaml

from tests.model.manifests import thing
from tests.real.metrics_judges import check_requests, check_usage, list_samples, start_unusual_pods
from tests.real.servers.control_plane import ControlPlane, build_node
from tests.real.servers.nginx import running_nginx
from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.process import answers, running
from tests.real.servers.prometheus import running_prometheus
from tests.real.test_init_deploy import Computer

NAME = "main-job"
HOST = "me.example.net"
APPLICATIONS = {"freshrss": "freshrss/freshrss", "jellyfin": "jellyfin/jellyfin"}
ARGOCD = "argoproj.io/v1alpha1"
LISTENER = {"name": "web", "protocol": "HTTP", "port": 80, "allowedRoutes": {"namespaces": {"from": "All"}}}
PLATFORM = (
    thing(
        "gateway.networking.k8s.io/v1", "Gateway", f"{NAME}/edge", {"gatewayClassName": "x", "listeners": [LISTENER]}
    ),
    {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": NAME}, "provisioner": "disk"},
)


@dataclass(frozen=True)
class Release:
    """A site, and the cluster in which Helm installs its chart."""

    plane: ControlPlane
    computer: Computer
    site: Path

    def deploy(self, **values):
        """Install or upgrade the release, and wait for its pod."""
        chart = self.site / "vendor/kubefolio"
        own_values = f"--values={self.site}/deploy/values.yaml"
        self.plane.helm("upgrade", "--install", NAME, chart, f"--namespace={NAME}", own_values, values=values)
        self.plane.wait_for_rollout(NAME, f"deployment/{NAME}")

    def pod(self):
        """Return the specification of the current pod."""
        (pod,) = (pod for pod in self.plane.pods(NAME) if "deletionTimestamp" not in pod["metadata"])
        return pod["spec"]

    @contextmanager
    def running_pod(self, root, *, has_git=True):
        """Run builder and nginx with empty volumes below `root`; yield the site's URL and the builder's metrics."""
        root.mkdir()
        if has_git:
            self.computer.run(self.site, "git", "clone", "--quiet", ".", root / "git/site")
        port = free_port()
        metrics_url = f"http://{LOOPBACK}:{port}/metrics"
        log = root / "builder.log"

        def has_built():
            return answers(metrics_url) and re.search(r"builds_total\S+ 1", fetch(metrics_url))

        with running(self._builder_command(root, port), name="builder", log=log, ready=has_built):
            metrics = fetch(metrics_url)
            assert f'kubefolio_builds_total{{result="good"}} {int(has_git)}' in metrics, log.read_text()
            config = self.plane.server.get(f"/api/v1/namespaces/{NAME}/configmaps/{NAME}-nginx")
            (root / "nginx.conf").write_text(config["data"]["nginx.conf"])
            with running_nginx(root / "nginx", root / "site", root / "nginx.conf") as nginx:
                yield nginx.url, metrics

    def _builder_command(self, root, port):
        pod = self.pod()
        (builder,) = (container for container in pod["containers"] if container["name"] == "builder")
        volumes = {mount["mountPath"]: root / mount["name"] for mount in builder["volumeMounts"]}
        volumes["/history"] = self.site.parent / "claim"
        volumes["/secret/aliases"] = self.site.parent / "secret"

        def mounted(text):
            return re.sub(rf"(?<![\w/])({'|'.join(volumes)})", lambda match: str(volumes[match[0]]), text)

        variables = [f"{variable['name']}={mounted(variable['value'])}" for variable in builder["env"]]
        arguments = [mounted(argument.replace("9180", str(port))) for argument in builder["args"]]
        kubeconfig = self.plane.server.kubeconfig_for(f"{NAME}/{pod['serviceAccountName']}")
        image = [f"HOME={root}", f"XDG_CACHE_HOME={root}/cache", f"KUBECONFIG={kubeconfig}"]
        return ["env", *image, *variables, self.computer.program, *arguments]


def fetch(url):
    response = urllib3.request("GET", url, headers={"Host": HOST})
    assert response.status == 200, url
    return response.data.decode()


def read_page(url):
    """Return the text that a visitor sees."""
    text = html.unescape(re.sub("<[^>]+>", " ", fetch(url)))
    return " ".join(text.split())


def read_claims(url):
    return {claim["id"]: claim for claim in json.loads(fetch(f"{url}/evidence.json"))["claims"]}


def commit(computer, folder):
    for command in ("git init --quiet", "git add .", "git commit --quiet --message=change"):
        computer.run(folder, *command.split())


def install_applications(plane, gitops):
    """Write a GitOps repository with two of Helm's own starter charts, and install them."""
    gitops.mkdir()
    for name, image in APPLICATIONS.items():
        namespace = f"{NAME}-{name}"
        spec = {"source": {"repoURL": gitops.as_uri(), "path": name}, "destination": {"namespace": namespace}}
        (gitops / f"{name}.yaml").write_text(yaml.safe_dump(thing(ARGOCD, "Application", f"argocd/{name}", spec)))
        plane.helm("create", gitops / name)
        options = (f"--namespace={namespace}", "--create-namespace", f"--set=image.repository={image}")
        plane.helm("install", name, gitops / name, *options)
        plane.wait_for_rollout(namespace, f"deployment/{name}")


@pytest.fixture
def release(control_plane, installed, tmp_path):
    """Return a site from `init --deploy argocd`, about a cluster with two applications."""
    computer = Computer(tmp_path, installed)
    gitops = tmp_path / "homelab"
    control_plane.apply(PLATFORM, NAME)
    control_plane.server.kubectl("label", "namespace", NAME, "pod-security.kubernetes.io/enforce=restricted")
    install_applications(control_plane, gitops)
    commit(computer, gitops)
    options = ("--name=Ann", "--deploy=argocd", f"--address={HOST}", "--from=-", f"--from={gitops.as_uri()}")
    computer.run(tmp_path, "kubefolio", "init", NAME, *options, KUBECONFIG=str(control_plane.server.kubeconfig))
    return Release(control_plane, computer, tmp_path / NAME)


@pytest.fixture
def unusual_pods(release):
    namespace = f"{NAME}-batch"
    start_unusual_pods(release.plane, namespace)
    yield
    release.plane.server.kubectl("delete", "pods", "--all", "--wait=false", f"--namespace={namespace}")


@pytest.mark.main_job
@pytest.mark.usefixtures("unusual_pods")
def test_a_site_goes_online_and_stays_there_with_bad_news(release, tmp_path):
    claim = {"id": "nodes", "says": "Exactly three nodes", "measure": "nodes.total", "expect": "== 3"}
    (release.site / "claims.yml").write_text(yaml.safe_dump([claim]))
    config = release.site / "mkdocs.yml"  # init only offers targets
    config.write_text(re.sub(r"# (targets:|  - \{measure: (?:api|applications)\.)", r"\1", config.read_text()))
    decisions = release.site / "public.yml"  # so that kubectl's names can be looked up on the pages
    decisions.write_text(yaml.safe_dump(yaml.safe_load(decisions.read_text()) | {"nodes": "publish"}))
    commit(release.computer, release.site)
    namespaces = {name: f"{NAME}-{name}" for name in APPLICATIONS}

    with running_prometheus(tmp_path / "prometheus", list_samples(release.plane, namespaces.values())) as prometheus:
        release.deploy(prometheus=prometheus.url)
        with release.running_pod(tmp_path / "first") as (url, metrics):
            assert f'<link rel="canonical" href="https://{HOST}/">' in fetch(url)
            for name in APPLICATIONS:
                assert f"{name} is healthy" in read_page(f"{url}/applications/{name}/")
                assert name in read_page(f"{url}/applications/")
            assert "kf-map" in fetch(f"{url}/architecture/")
            assert "kf-layers is-stack" in fetch(f"{url}/architecture/")
            check_usage(fetch(f"{url}/metrics/"), prometheus, namespaces)
            claims = read_claims(url)
            assert claims["nodes"]["verdict"] == "holds"
            assert claims["applications.healthy"]["sources"] == ["gitops", "kubernetes"]
            assert claims["api.availability.30d"]["observed"] == 1
            assert "kubefolio_build_problems 0" in metrics
            home = fetch(url)
    history = (tmp_path / "claim/history.jsonl").read_text()
    key = (tmp_path / "claim/kubefolio/alias-key").read_text()

    with release.running_pod(tmp_path / "without-git", has_git=False) as (url, _):
        fetch(f"{url}/readyz")
        assert fetch(url) == home

    node = release.pod()["nodeName"]
    release.deploy(prometheus=prometheus.url, interval="20m")
    assert release.pod()["nodeName"] == node, "no other node could mount the history's volume"

    with release.plane.extra_node(build_node("spare")), release.running_pod(tmp_path / "second") as (url, metrics):
        fetch(f"{url}/readyz")
        assert re.search(r"Exactly three nodes Nodes: 4\W+target 3 Missed", read_page(f"{url}/evidence/"))
        assert "not measured: Prometheus can't be reached" in read_page(f"{url}/reliability/")
        check_requests(fetch(f"{url}/metrics/"), fetch(f"{url}/architecture/"), release.plane)
        assert "kubefolio_claims_failed 1" in metrics
        assert "kubefolio_sources_failed 1" in metrics
    assert (tmp_path / "claim/history.jsonl").read_text().startswith(history)
    assert "created an alias key" not in (tmp_path / "second/builder.log").read_text()
    assert (tmp_path / "claim/kubefolio/alias-key").read_text() == key
