"""The Git hook knows a cluster's present names, and never depends on a source that it doesn't ask."""

import json
import shutil
import socket
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

import pytest
import yaml

from kubefolio.privacy.aliases import Aliases
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.reach import find_obstacles
from kubefolio.support.files import cache_folder
from tests.cli.writers.test_beside import git
from tests.engines.sites import SmallSite
from tests.model.manifests import thing
from tests.pipeline.test_bad_days import describe_deployment
from tests.privacy.test_encrypted_snapshot import KEY, VARIABLE, commit
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeconfig import write_kubeconfig

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

OLD_NODE, NEW_NODE = "cellar-m720-a", "loft-optiplex-7"
HOOK = ("check", "-q", "--skip-site")
NOT_READ = "the cluster wasn't read"
SNAPSHOTS = ["snapshot.age", "snapshot.json", ""]


class _Cluster:
    """An API server that is its own Prometheus too, directly and through its proxy."""

    def __init__(self, uid):
        self.uid = uid
        self.nodes = [OLD_NODE]
        self.paths = []
        self.broken = "nothing"
        self.url = ""
        self.kubeconfig = ""

    def answer(self, request):
        self.paths.append(request.path)
        if self.broken in request.path:
            return Answer(status=400)
        if "/api/v1/query" in request.path:
            return Answer(body=b'{"status": "success", "data": {"resultType": "vector", "result": []}}')
        bodies = {
            "version": {"gitVersion": "v1.34.0"},
            "apis": {"groups": [{"versions": [{"groupVersion": "apps/v1"}]}]},
            "deployments": {"items": [describe_deployment("grafana")]},
            "nodes": {"items": [thing("v1", "Node", f"/{name}") for name in self.nodes]},
            "namespaces": {"items": [{"metadata": {"name": "kube-system", "uid": self.uid}}]},
        }
        resource = request.path.partition("?")[0].rstrip("/").rpartition("/")[2]
        return Answer(body=json.dumps({"metadata": {}, "items": []} | bodies.get(resource, {})).encode())


@contextmanager
def run_cluster(uid, folder):
    cluster = _Cluster(uid)
    with serving(cluster.answer, Faults()) as cluster.url:
        cluster.kubeconfig = str(write_kubeconfig(folder / uid, url=cluster.url, token="t"))
        yield cluster


@pytest.fixture
def home(tmp_path, monkeypatch):
    with run_cluster("home", tmp_path) as cluster:
        monkeypatch.setenv("KUBECONFIG", cluster.kubeconfig)
        yield cluster


@pytest.fixture
def work(tmp_path):
    with run_cluster("work", tmp_path) as cluster:
        yield cluster


@pytest.fixture
def site(tmp_path, monkeypatch, home):
    """Work in a site in a repository's subfolder."""
    monkeypatch.setenv(VARIABLE, KEY)
    site = SmallSite(tmp_path / "repository/web")
    configure(site, sources={"kubernetes": "-", "prometheus": home.url})
    site.write("public.yml", "software: publish\naudit: hide\n")
    monkeypatch.chdir(site.folder)
    git("init", "..")
    return site


def configure(site, **options):
    site.configure(only=["applications"], **options)


def save(site, snapshot):
    site.succeed(*(("snapshot", snapshot) if snapshot else ("check",)))


def mention(site, name):
    site.write("docs/index.md", f"# Home\n\nI added {name}.\n")


@pytest.mark.parametrize("snapshot", SNAPSHOTS)
def test_a_new_nodes_name_is_stopped_and_nothing_is_recorded(site, home, snapshot):
    save(site, snapshot)
    home.nodes.append(NEW_NODE)
    last_data = {file: file.read_bytes() for file in cache_folder().glob("last/*/cluster.*.json")}
    output = site.succeed(*HOOK)
    assert "snapshot" not in output
    mention(site, NEW_NODE)
    assert "docs/index.md:3" in site.refuse(*HOOK)
    assert {file: file.read_bytes() for file in cache_folder().glob("last/*/cluster.*.json")} == last_data != {}


def test_a_push_is_stopped_at_a_name_that_only_the_cluster_knows(site, home):
    save(site, "snapshot.age")
    site.succeed("init", "--hook")
    git("init", "--bare", "../../remote")
    home.nodes.append(NEW_NODE)
    mention(site, NEW_NODE)
    commit()
    with pytest.raises(subprocess.CalledProcessError) as stopped:
        git("push", Path("../../remote").resolve(), "HEAD")
    assert "web/docs/index.md:3: the name of one of your nodes" in stopped.value.stderr


@pytest.mark.parametrize("snapshot", SNAPSHOTS)
@pytest.mark.parametrize("is_proxied", [False, True])
def test_prometheus_is_not_asked_and_its_claims_stop_nothing(site, home, snapshot, is_proxied):
    prometheus = "http://prometheus.monitoring.svc:9090" if is_proxied else home.url
    configure(site, sources={"kubernetes": "-", "prometheus": prometheus})
    claim = {"id": "calm", "says": "It's calm", "measure": "alerts.firing", "expect": "< 50"}
    site.write("claims.yml", yaml.safe_dump([claim]))
    site.write("docs/index.md", "# Home\n\n[It's calm](claim:calm), at [](measure:alerts.firing).\n")
    save(site, snapshot)
    assert any("query" in path and ("/proxy/" in path) == is_proxied for path in home.paths)
    home.paths.clear()
    assert "prometheus" not in site.succeed(*HOOK).lower()
    assert any("/nodes" in path for path in home.paths)
    assert [path for path in home.paths if "query" in path or "/proxy/" in path] == []


@pytest.mark.parametrize("snapshot", SNAPSHOTS)
def test_without_the_cluster_it_says_so_and_knows_the_earlier_names(site, home, snapshot):
    save(site, snapshot)
    home.broken = "/"
    assert NOT_READ in site.succeed(*HOOK)
    mention(site, OLD_NODE)
    assert "docs/index.md:3" in site.refuse(*HOOK)


def test_a_kind_that_fails_is_named(site, home):
    save(site, "snapshot.age")
    home.broken = "/nodes"
    assert "nodes weren't read" in site.succeed(*HOOK)


def test_hidden_names_need_their_key_even_with_a_plain_snapshot(site, monkeypatch, tmp_path):
    aliases = Aliases(KEY.encode(), {})
    choices = {"audit": "hide", "names": {"hide": [aliases.code("grafana")]}, "key": aliases.identify_key()}
    site.write("public.yml", yaml.safe_dump(choices))
    save(site, "snapshot.json")
    monkeypatch.delenv(VARIABLE)
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "second"))
    assert "lacks the alias key" in site.refuse(*HOOK, code=2)


def test_without_any_names_the_commit_is_stopped(site, home):
    home.broken = "/"
    assert "none of the site's private names" in site.refuse(*HOOK, code=3)


def test_a_remote_repository_is_not_asked(site, work):
    configure(site, sources={"kubernetes": "-", "gitops": f"{work.url}/ops.git"})
    site.succeed(*HOOK)
    assert work.paths == []


@pytest.mark.parametrize("options", [{"snapshot": "snapshot.age"}, {"sources": {"kubernetes": "-"}}])
def test_the_current_context_only_counts_if_it_is_the_snapshots_cluster(site, home, work, monkeypatch, options):
    save(site, "snapshot.age")
    configure(site, **options)
    home.nodes.append(NEW_NODE)
    work.nodes.append(NEW_NODE)
    mention(site, NEW_NODE)
    site.refuse(*HOOK)
    monkeypatch.setenv("KUBECONFIG", work.kubeconfig)
    assert "another cluster" in site.succeed(*HOOK)
    assert {path.partition("?")[0] for path in work.paths} == {"/version", "/api/v1/namespaces"}


def test_one_of_several_clusters_may_be_down(site, home, work):
    clusters = {}
    for name, cluster in (("home", home), ("work", work)):
        clusters[name] = {"sources": {"kubernetes": {"kubeconfig": cluster.kubeconfig}}, "snapshot": f"{name}.age"}
    configure(site, clusters=clusters)
    site.succeed("snapshot", "--from", "home")
    shutil.rmtree(cache_folder() / "last")
    home.broken = "/"
    work.nodes.append(NEW_NODE)
    mention(site, NEW_NODE)
    output = site.refuse(*HOOK)
    assert f"home: {NOT_READ}" in output
    assert "docs/index.md:3" in output


def test_clusters_that_are_out_of_reach_keep_no_other_from_answering(tmp_path, home):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = f"http://127.0.0.1:{silent.getsockname()[1]}"
        files = [write_kubeconfig(tmp_path / "silent", url=url, token="t"), tmp_path / "login", tmp_path / "none"]
        hanging = yaml.safe_load(Path(home.kubeconfig).read_text())
        plugin = {"apiVersion": "client.authentication.k8s.io/v1", "command": sys.executable}
        hanging["users"][0]["user"] = {"exec": plugin | {"args": ["-c", "import time; time.sleep(600)"]}}
        (tmp_path / "login").write_text(yaml.safe_dump(hanging))
        out_of_reach = [KubernetesSettings(kubeconfig=str(file)) for file in files]
        obstacles = find_obstacles([*out_of_reach, KubernetesSettings()], 4)
    assert obstacles.keys() == set(out_of_reach)
