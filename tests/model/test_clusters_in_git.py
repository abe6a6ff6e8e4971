"""In a repository with several clusters, a namespace and a name mean something only within one."""

import pytest
import yaml

from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from kubefolio.model.data.declared_backups import list_declared_backups
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.editions import answered
from tests.model.manifests import thing
from tests.model.programs import program, request, route, summarise
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import kustomization

NOTES = program("web/notes", "notes:1")


def read_clusters(folder, clusters, **shared):
    """Return the facts of clusters whose Kustomizations each have a list of manifests."""
    files = {f"shared/{name}/all.yaml": yaml.safe_dump_all(manifests) for name, manifests in shared.items()}
    for cluster, units in clusters.items():
        steps = [kustomization(name, f"./shared/{name}") for name in shared]
        for name, manifests in units.items():
            steps.append(kustomization(name, f"./apps/{cluster}/{name}"))
            files[f"apps/{cluster}/{name}/all.yaml"] = yaml.safe_dump_all(manifests)
        files[f"clusters/{cluster}/sync.yaml"] = "---\n".join(steps)
    write(folder, files)
    return FactSet(declared_applications=found(*read(GitopsSettings(url=str(folder)), None).declared, source="gitops"))


def test_routes_claims_and_backups_stay_in_their_cluster(tmp_path):
    def deploy(version, host, size):
        *notes, _ = program("web/notes", f"notes:{version}", size=size)
        claim = thing("v1", "PersistentVolumeClaim", "web/notes-data", request(size))
        return {"notes": notes, "infrastructure": [claim, route("web/notes", **{host: "notes"})]}

    east = deploy(1, "a", 1)
    schedule = {"schedule": "@daily", "template": {"defaultVolumesToFsBackup": True}}
    east["infrastructure"].append(thing("velero.io/v1", "Schedule", "velero/daily", schedule))
    facts = read_clusters(tmp_path, {"east": east, "west": deploy(2, "b", 2)})
    listed = [each for each in applications(facts) if each.name == "notes"]
    assert [summarise([each])["notes"] for each in listed] == [("1", "a", [1]), ("2", "b", [2])]
    assert [len(list_declared_backups(facts, each)) for each in listed] == [1, 0]


def test_an_application_of_several_clusters_has_the_hosts_of_each(tmp_path):
    east = {"infrastructure": [route("web/notes", a="notes")]}
    west = {"infrastructure": [route("web/notes", b="notes")]}
    facts = read_clusters(tmp_path, {"east": east, "west": west}, notes=NOTES)
    assert summarise(applications(facts))["notes"] == ("1", "a b", [])


@pytest.mark.parametrize("name", ["dev", "devenv"])
def test_a_cluster_for_development_is_not_mixed_with_others(tmp_path, name):
    hosts = {name: "trial", "east": "a", "west": "b"}
    clusters = {cluster: {"notes": program("web/notes", "notes:1", host=host)} for cluster, host in hosts.items()}
    listed = applications(read_clusters(tmp_path, clusters))
    assert [summarise([each])["notes"][1] for each in listed] == ["a", "b"]


def gateway(address):
    listeners = [{"name": "web", "port": 80, "protocol": "HTTP"}]
    spec = {"gatewayClassName": "a", "addresses": [{"value": address}], "listeners": listeners}
    return thing("gateway.networking.k8s.io/v1", "Gateway", "web/main", spec)


def routed_notes():
    rules = [{"backendRefs": [{"name": "notes", "port": 80}]}]
    spec = {"parentRefs": [{"name": "main"}], "hostnames": ["a.example.org"], "rules": rules}
    return [*NOTES, thing("gateway.networking.k8s.io/v1", "HTTPRoute", "web/notes", spec)]


def tunnel_to(target):
    rules = [{"hostname": "a.example.org", "service": target}]
    settings = thing("v1", "ConfigMap", "web/cloudflared", {}) | {"data": {"a.yml": yaml.dump({"ingress": rules})}}
    return [*program("web/cloudflared", "cloudflare/cloudflared:1"), settings]


@pytest.mark.parametrize(
    ("target", "zone"), [("https://a.example.org", "unknown"), ("http://notes.web.svc", "network")]
)
def test_a_tunnel_of_another_cluster_may_reach_an_address_but_no_service(tmp_path, target, zone):
    clusters = {
        "east": {"edge": [gateway("10.0.0.2")], "tunnel": tunnel_to(target)},
        "west": {"edge": [gateway("10.0.0.1")], "notes": routed_notes()},
    }
    assert [
        each.zone for each in applications(answered(read_clusters(tmp_path, clusters))) if each.name == "notes"
    ] == [zone]


def test_an_application_of_several_clusters_is_as_open_as_in_any(tmp_path):
    clusters = {"east": {"edge": [gateway("10.0.0.1")]}, "west": {"edge": [gateway("203.0.114.1")]}}
    facts = read_clusters(tmp_path, clusters, notes=routed_notes())
    assert [each.zone for each in applications(facts) if each.name == "notes"] == ["internet"]


@pytest.mark.parametrize("cluster", ["east", "west"])
def test_a_tunnel_in_any_of_its_clusters_reaches_an_application(tmp_path, cluster):
    clusters = {name: {"blog": program("web/blog", "blog:1")} for name in ("east", "west")}
    clusters[cluster]["tunnel"] = tunnel_to("http://notes.web.svc:80")
    facts = read_clusters(tmp_path, clusters, notes=NOTES)
    assert [each.name for each in applications(facts) if each.zone == "internet"] == ["notes"]
