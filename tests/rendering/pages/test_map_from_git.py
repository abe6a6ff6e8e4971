"""Where the map puts routes, tunnels and volumes that Git declares apart from their workloads."""

import re

import pytest
import yaml
from msgspec.structs import replace

from kubefolio.facts.base import Reading
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from kubefolio.model.data.storage import name_class
from kubefolio.model.reach.statements import NOT_LISTED
from kubefolio.model.reach.tunnels import SOME_TUNNEL
from kubefolio.model.zones import locate
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.pages.application.floors import list_floors
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.exposure import place_applications
from kubefolio.rendering.pages.map import draw_map
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.engines.sites import SmallSite
from tests.privacy import public
from tests.rendering.pages.test_repository_pages import words
from tests.scenarios import SITE
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder

ON_THE_LAN = {
    "type": "LoadBalancer",
    "loadBalancerIP": "192.168.1.9",
    "selector": {"app": "wiki"},
    "ports": [{"port": 80}],
}
RULES = """\
tunnel: home
ingress:
- {hostname: wiki.example.com, service: "http://wiki.web.svc.cluster.local:80"}
- service: http_status:404
"""


def manifest(version, kind, name, **fields):
    return yaml.dump({"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}, explicit_start=True)


def server(name, *claims):
    volumes = [{"name": claim, "persistentVolumeClaim": {"claimName": claim}} for claim in claims]
    pod = {"containers": [{"name": name, "image": f"example.org/{name}:1.0.0"}], "volumes": volumes}
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    service = manifest("v1", "Service", name, spec={"selector": {"app": name}, "ports": [{"port": 80}]})
    return manifest("apps/v1", "Deployment", name, spec={"template": template}) + service


def volume(name, size):
    return manifest("v1", "PersistentVolumeClaim", name, spec={"resources": {"requests": {"storage": size}}})


def read_folders(root, files):
    """Return the facts of a repository with an Argo CD Application for each folder."""
    folders = {path.partition("/")[0] for path in files} - {"argocd"}
    write(root, {f"argocd/{name}.yaml": application(name, in_folder(name)) for name in folders} | files)
    declared = read(GitopsSettings(url=str(root)), None).declared
    reading = found(*declared)
    from_git = Reading(reading.value, replace(reading.origin, source="gitops"))
    return locate(FactSet(declared_applications=from_git))


def test_an_application_that_declares_a_route_to_another_is_not_said_to_have_none(tmp_path):
    spec = {
        "parentRefs": [{"name": "lan"}],
        "hostnames": ["logs.example.com"],
        "rules": [{"backendRefs": [{"name": "search", "port": 80}]}],
    }
    route = manifest("gateway.networking.k8s.io/v1", "HTTPRoute", "kibana", spec=spec)
    files = {"kibana/route.yaml": route, "search/all.yaml": server("search"), "wiki/all.yaml": server("wiki")}
    files["wiki/route.yaml"] = route.replace("kibana", "beside-a-workload")
    files["proxied/all.yaml"] = server("proxied") + route.replace("kibana", "proxied")
    places = place_applications(applications(read_folders(tmp_path, files)), has_cluster=False)
    shown = {title: sorted(member.name for member in members) for title, members in places.values()}
    assert shown == {"With a route or open port": ["proxied", "search"], "No route found": ["wiki"]}
    assert "No exposure found" not in draw_map(PageData(read_folders(tmp_path, files), SITE), "index.md")


@pytest.mark.parametrize(
    ("kustomization", "may_run"),
    [
        ("resources: [all.yaml, BASE]\npatches: [path: map.yaml]", True),
        ("resources: [all.yaml, BASE]\npatchesStrategicMerge: [map.yaml]", True),
        ("resources: [all.yaml, BASE, map.yaml]", True),
        ("resources: [all.yaml, BASE]\nconfigMapGenerator: [{name: rules, behavior: merge, files: [rules.txt]}]", True),
        ("resources: [all.yaml, BASE, map.yaml]\nhelmCharts: [{name: redis, repo: 'https://example.org'}]", True),
        ("resources: [all.yaml, BASE]", False),
        ("resources: [all.yaml, map.yaml]", False),
    ],
)
def test_nothing_is_called_private_if_a_remote_base_may_run_a_tunnel(tmp_path, kustomization, may_run):
    files = {
        "wiki/kustomization.yaml": kustomization.replace("BASE", "'https://git.example.org/ada/bases//tunnel'"),
        "wiki/all.yaml": server("wiki") + manifest("v1", "Service", "lan", spec=ON_THE_LAN),
        "wiki/map.yaml": manifest("v1", "ConfigMap", "rules", data={"config.yaml": RULES}),
        "wiki/rules.txt": RULES,
    }
    (wiki,) = applications(read_folders(tmp_path, files))
    assert wiki.exposure.reason == (SOME_TUNNEL if may_run else NOT_LISTED)


def test_nothing_is_called_private_if_another_repository_may_run_a_tunnel(tmp_path):
    unit = yaml.safe_load(application("wiki", in_folder("wiki")))
    unit["spec"]["sources"] = [unit["spec"].pop("source"), {"repoURL": "https://git.example.org/x/y", "path": "tunnel"}]
    unit["spec"]["sources"].append({"repoURL": "https://example.org", "chart": "redis", "targetRevision": "1.0.0"})
    files = {
        "argocd/wiki.yaml": yaml.dump(unit),
        "wiki/all.yaml": server("wiki") + manifest("v1", "Service", "lan", spec=ON_THE_LAN),
        "wiki/map.yaml": manifest("v1", "ConfigMap", "rules", data={"config.yaml": RULES}),
    }
    (wiki,) = applications(read_folders(tmp_path, files))
    assert wiki.zone == "unknown"
    assert {way.reason.code for way in wiki.ways if way.reason} == {"a tunnel or a proxy may lead to any Service"}


def test_nothing_is_called_private_if_jsonnet_may_run_a_tunnel(tmp_path):
    files = {
        "wiki/main.jsonnet": 'import "tunnel.libsonnet"',
        "wiki/all.yaml": server("wiki") + manifest("v1", "Service", "lan", spec=ON_THE_LAN),
        "wiki/map.yaml": manifest("v1", "ConfigMap", "rules", data={"config.yaml": RULES}),
    }
    (wiki,) = applications(read_folders(tmp_path, files))
    assert wiki.zone == "unknown"


def behind_gateways():
    """Return the files of three applications behind two Gateways that Git lacks. One also has a load balancer."""
    files = {"wiki/port.yaml": manifest("v1", "Service", "port", spec=ON_THE_LAN | {"loadBalancerIP": ""})}
    for name, parent in {"wiki": "zorblax", "notes": "zorblax", "blog": "quuxly"}.items():
        spec = {"parentRefs": [{"name": parent}], "rules": [{"backendRefs": [{"name": name, "port": 80}]}]}
        route = manifest("gateway.networking.k8s.io/v1", "HTTPRoute", name, spec=spec)
        files[f"{name}/all.yaml"] = server(name) + route
    return files


def list_groups(facts):
    groups = re.findall(r"<h4>(.*?)</h4>(.*?)</section>", draw_map(PageData(facts, SITE), "index.md"), re.DOTALL)
    return {words(name): sorted(re.findall(r'id="app-(\w+)"', entries)) for name, entries in groups}


def test_applications_of_an_unknown_zone_are_grouped_by_their_gateway(tmp_path):
    facts = read_folders(tmp_path, behind_gateways())
    assert list_groups(facts) == {"zorblax gateway": ["notes", "wiki"], "quuxly gateway": ["blog"]}


def test_the_public_map_has_the_same_groups_without_an_unapproved_name(tmp_path):
    facts = public(read_folders(tmp_path, behind_gateways()), names=Choice(publish=("wiki", "notes", "blog")))
    assert list(list_groups(facts).values()) == [["notes", "wiki"], ["blog"]]
    assert not re.search("zorblax|quuxly", draw_map(PageData(facts, SITE), "index.md"))


def tunnel():
    connector = server("tunnel").replace("example.org/tunnel", "cloudflare/cloudflared")
    return connector + manifest("v1", "ConfigMap", "own", data={"config.yaml": RULES})


def test_a_tunnel_in_a_remote_base_takes_nothing_off_the_internet(tmp_path):
    files = {
        "wiki/all.yaml": server("wiki"),
        "tunnel/all.yaml": tunnel(),
        "other/kustomization.yaml": "resources: ['https://git.example.org/a/b//tunnel']\npatches: [path: map.yaml]",
        "other/map.yaml": manifest("v1", "ConfigMap", "rules", data={"config.yaml": RULES.replace("wiki", "blog")}),
    }
    zones = {each.name: each.zone for each in applications(read_folders(tmp_path, files))}
    assert zones["wiki"] == "internet"


def test_a_volume_that_several_applications_mount_is_drawn_as_shared(tmp_path):
    files = {
        "player/all.yaml": server("player", "films", "settings") + volume("films", "90Gi") + volume("settings", "5Gi"),
        "subtitles/all.yaml": server("subtitles", "films"),
    }
    drawn = words(draw_map(PageData(read_folders(tmp_path, files), SITE), "index.md"))
    assert "Shared volumes 90 GiB" in drawn
    assert "player 5 GiB" in drawn
    assert "95 GiB of declared volumes" in drawn
    assert "At least" not in drawn


def test_a_volume_that_git_only_mounts_has_no_class_and_makes_each_sum_a_lower_bound(tmp_path):
    files = {"player/all.yaml": server("player", "films", "settings") + volume("settings", "5Gi")}
    world = PageData(read_folders(tmp_path, files), SITE)
    drawn = words(draw_map(world, "index.md"))
    assert "player ≥ 5 GiB" in drawn
    assert "At least 5 GiB of declared volumes" in drawn
    assert [name_class(claim) for claim in world.by_name["player"][0].claims] == ["", ""]


@pytest.mark.slow
@pytest.mark.parametrize(("hidden", "drawn"), [([], "Shared volumes 90 GiB"), (["zorblax"], "player 90 GiB")])
def test_a_hidden_application_makes_no_volume_shared(tmp_path, hidden, drawn):
    files = {
        "player/all.yaml": server("player", "films") + volume("films", "90Gi"),
        "zorblax/all.yaml": server("zorblax", "films"),
    }
    read_folders(tmp_path / "git", files)
    site = SmallSite(tmp_path)
    site.configure(sources={"gitops": {"url": str(tmp_path / "git")}}, only=["applications", "architecture"])
    site.write("public.yml", yaml.dump({"names": {"others": "publish", "hide": hidden}}))
    site.succeed("build")
    assert drawn in words(site.read("site/architecture/index.html"))


@pytest.mark.parametrize("name", ["wikidb-cnpg", "wiki-db", "wiki-postgres", "wiki-pg"])
def test_the_volumes_of_a_database_are_drawn_on_it(tmp_path, name):
    spec = {"instances": 2, "imageName": "ghcr.io/cloudnative-pg/postgresql:16.6", "storage": {"size": "4Gi"}}
    database = manifest("postgresql.cnpg.io/v1", "Cluster", name, spec=spec)
    wiki = server("wiki", "wiki-sqlite-db") + volume("wiki-sqlite-db", "1Gi")
    facts = read_folders(tmp_path, {"wiki/all.yaml": wiki + database})
    (floor,) = list_floors(PageData(facts, SITE), *applications(facts))
    assert {part.name: len(part.volumes) for part in floor.parts} == {"wiki": 1, "postgresql": 2}


def test_a_program_in_a_custom_resource_is_not_taken_for_its_cache(tmp_path):
    program = manifest("example.org/v1", "RenovateJob", "all", spec={"image": "ghcr.io/renovatebot/renovate:44.39.2"})
    image = "ghcr.io/dragonflydb/dragonfly:v1.40.1"
    cache = manifest("dragonflydb.io/v1alpha1", "Dragonfly", "renovate-dragonfly", spec={"image": image})
    (jobs,) = applications(read_folders(tmp_path, {"renovate-jobs/all.yaml": program + cache}))
    assert jobs.version == ""
    assert "Dragonfly" not in str(jobs.software)


def test_an_application_with_invalid_values_is_not_taken_for_its_database(tmp_path):
    source = 'repoURL: "https://example.org", chart: app-template, targetRevision: 5.0.1, helm: {values: "tag: [1"}'
    database = manifest("postgresql.cnpg.io/v1", "Cluster", "zorblax-db", spec={"instances": 1})
    files = {"zorblax/chart.yaml": application("zorblax-app", source), "zorblax/database.yaml": database}
    assert [each.software for each in applications(read_folders(tmp_path, files))] == [None]
