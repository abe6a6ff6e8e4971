"""What runs nothing belongs to the application that it serves, or is listed apart."""

import json

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.claims import check_claims
from kubefolio.claims.ledger import Claim, Ledger
from kubefolio.collect.newcomers import list_named, list_recorded
from kubefolio.collect.recording.states import take_state
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.measures import measure_all
from kubefolio.model.applications import applications, list_apart
from kubefolio.model.lookup import index_listed
from kubefolio.privacy.decisions import Choice
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from kubefolio.support.problems import Place
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, thing
from tests.model.programs import program, route
from tests.model.upstream import synced
from tests.privacy import public
from tests.real.lopsided.site import write_dump
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder, kustomization, of_chart
from tests.yaml_text import dump_documents

PUBLISHED = {"software": "publish", "names": Choice(others="publish")}


def pantry():
    service, deployment = sorted(program("web/pantry", "acme/pantry:1.2.3"), key=lambda item: item["kind"])[::-1]
    deployment["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "login"}}]
    return [deployment | {"status": {"readyReplicas": 1}}, service]


def sealed(place):
    return thing("bitnami.com/v1alpha1", "SealedSecret", place, {"encryptedData": {"password": "AgA="}})


def policy(place):
    return thing("networking.k8s.io/v1", "NetworkPolicy", place, {"podSelector": {}})


def nas():
    return [thing("v1", "Service", "nas/nas", {"ports": [{"port": 80}]}), route("nas/nas", nas="nas")]


def deliver(engine, name, objects):
    """Return a unit as the cluster has it, and its objects."""
    unit, *_ = synced(name, objects or [policy("web/none")])
    resources = unit["status"]["resources"] if objects else []
    unit["status"]["resources"] = resources
    if engine == "flux":
        entries = [{"id": "{namespace}_{name}_{group}_{kind}".format(**child)} for child in resources]
        status = {"inventory": {"entries": entries}, "conditions": [{"type": "Ready", "status": "True"}]}
        spec = {"targetNamespace": unit["spec"]["destination"]["namespace"]}
        unit = thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", f"flux-system/{name}", spec, status=status)
    return [unit, *objects]


def declare(folder, engine, units):
    for name, objects in units.items():
        namespace = objects[0]["metadata"]["namespace"] if objects else "web"
        if engine == "flux":
            unit = kustomization(name, f"./{name}", f"  targetNamespace: {namespace}\n")
        else:
            unit = application(name, in_folder(name), namespace=namespace)
        content = {f"{name}/all.yaml": dump_documents(objects)} if objects else {f"{name}/notes.md": "# Notes\n"}
        write(folder, {f"clusters/home/{name}.yaml": unit, **content})
    return found(*read(GitopsSettings(url=str(folder)), None).declared, source="gitops")


@pytest.fixture(params=[f"{engine} {source}" for engine in ("argocd", "flux") for source in ("git", "cluster", "both")])
def deploy(request, tmp_path):
    """Return a function that gives the facts of units, for each controller and each choice of sources."""
    engine, source = request.param.split()

    def read_facts(**units):
        facts = FactSet()
        if source != "git":
            facts = read_objects([item for name, objects in units.items() for item in deliver(engine, name, objects)])
        return facts if source == "cluster" else replace(facts, declared_applications=declare(tmp_path, engine, units))

    return read_facts


def outline(facts):
    """Return the units that joined each application, and those that are listed apart."""
    joined = {each.name: sorted(unit.name for unit in each.joined) for each in applications(facts)}
    return joined, [unit.name for unit in list_apart(facts)]


def save(facts):
    return decode_snapshot(encode_snapshot(facts))


def test_a_unit_joins_on_evidence_and_is_otherwise_listed_apart(deploy):
    facts = deploy(
        pantry=pantry(),
        front=[route("web/front", pantry="pantry"), policy("web/closed")],
        keys=[sealed("web/login")],
        spare=[sealed("web/unused")],
        nas=nas(),
    )
    expected = ({"pantry": ["front", "keys"]}, ["nas", "spare"])
    assert outline(facts) == expected
    assert outline(save(public(facts, **PUBLISHED))) == expected
    assert [each.name for each in applications(facts)[0].routes] == ["front"]
    assert measure_all(facts)["applications.total"].value == 1
    assert len(applications(public(facts))) == 1


@pytest.mark.parametrize(
    "objects",
    [
        [route("web/front", pantry="pantry", wiki="wiki")],
        [route("web/front", pantry="pantry"), route("web/old", old="gone")],
        [sealed("web/login"), sealed("web/unused")],
    ],
    ids=["two applications", "a route that leads elsewhere", "a Secret that may be a neighbour's"],
)
def test_a_unit_that_may_serve_others_too_is_listed_apart(deploy, objects):
    facts = deploy(pantry=pantry(), wiki=program("web/wiki", "acme/wiki:1"), shared=objects)
    assert outline(facts) == ({"pantry": [], "wiki": []}, ["shared"])


def test_a_service_joins_the_application_whose_pods_it_selects(deploy):
    deployment, service = pantry()
    facts = deploy(pantry=[deployment], front=[service, route("web/front", pantry="pantry")])
    assert outline(facts) == ({"pantry": ["front"]}, [])
    assert [each.name for each in applications(facts)[0].routes] == ["front"]


@pytest.mark.parametrize(
    ("choice", "listed"),
    [({"hide": ("cellar",)}, 1), ({"hide": ("pantry",)}, 0), ({"alias": ("pantry",)}, 1)],
)
def test_what_is_private_joins_nothing_that_is_published(deploy, choice, listed):
    facts = deploy(pantry=pantry(), cellar=[sealed("web/login")])
    edition = save(public(facts, software="publish", names=Choice(others="publish", **choice)))
    assert [each.joined for each in applications(edition)] == [()]
    assert sum(not each.is_hidden for each in applications(edition)) == listed
    assert [unit.serves for unit in edition.idle_units] == [None]


@pytest.mark.parametrize(
    ("version", "kind"),
    [
        ("postgresql.cnpg.io/v1", "Cluster"),
        ("acme.example/v1", "Warehouse"),
        ("nvidia.com/v1", "ClusterPolicy"),
        ("kepler.system.sustainable.computing.io/v1alpha1", "PowerMonitor"),
        ("serving.knative.dev/v1", "Service"),
        ("cluster.x-k8s.io/v1beta1", "Cluster"),
        ("batch/v1", "Job"),
    ],
)
def test_an_operator_s_resource_counts_as_running(tmp_path, version, kind):
    objects = [thing(version, kind, "web/store")]
    assert outline(FactSet(declared_applications=declare(tmp_path, "argocd", {"store": objects}))) == (
        {"store": []},
        [],
    )
    assert outline(read_objects(deliver("argocd", "store", objects)[:1])) == ({"store": []}, [])


@pytest.mark.parametrize(
    ("source", "files"),
    [
        (of_chart("store"), {}),
        (in_folder("store"), {"store/kustomization.yaml": "resources: [https://example.org/acme/store/all.yaml]"}),
        (in_folder("store", ", plugin: {name: tanka}"), {"store/notes.md": "# Notes"}),
        (in_folder("store", ", plugin: {name: lovely}"), {"store/kustomization.yaml": "{}", "store/Chart.yaml": "{}"}),
        (in_folder("store"), {"store/main.jsonnet": "[]"}),
        (in_folder("store"), {"store/all.yaml": "kind: Deployment\n  broken: ["}),
        (in_folder("store"), {"store/all.yaml": "{{ if .Values.on }}\nkind: Deployment\n{{ end }}"}),
        (in_folder("store"), {"store/helmfile.yaml.gotmpl": "releases: []"}),
        (in_folder("missing"), {}),
        ('repoURL: "https://git.example.org/other/store", path: deploy', {}),
    ],
    ids=[
        "chart",
        "remote base",
        "plugin",
        "plugin with a chart",
        "jsonnet",
        "broken",
        "template",
        "helmfile",
        "missing",
        "another repository",
    ],
)
def test_what_was_not_read_counts_as_running(tmp_path, source, files):
    neighbour = {
        "argo/pantry.yaml": application("pantry", in_folder("pantry")),
        "pantry/a.yaml": dump_documents(pantry()),
    }
    write(tmp_path, {"argo/store.yaml": application("store", source), **neighbour, **files})
    declared = found(*read(GitopsSettings(url=str(tmp_path)), None).declared, source="gitops")
    assert outline(FactSet(declared_applications=declared)) == ({"pantry": [], "store": []}, [])


def test_a_plugin_adds_no_workload_to_a_kustomization(tmp_path):
    files = {
        "argo/pantry.yaml": application("pantry", in_folder("pantry")),
        "pantry/a.yaml": dump_documents(pantry()),
        "argo/front.yaml": application("front", in_folder("front", ", plugin: {name: secrets}")),
        "front/kustomization.yaml": "resources: [route.yaml]",
        "front/route.yaml": dump_documents([route("web/front", pantry="pantry")]),
    }
    declared = found(*read(GitopsSettings(url=str(write(tmp_path, files))), None).declared, source="gitops")
    assert outline(FactSet(declared_applications=declared)) == ({"pantry": ["front"]}, [])


@pytest.mark.parametrize(
    ("workload", "routes"),
    [
        (deployment("tools/exporter"), []),
        (thing("batch/v1", "Job", "argocd/register"), []),
        (thing("argoproj.io/v1beta1", "ArgoCD", "argocd/argocd"), ["console"]),
    ],
    ids=["in another namespace", "a job", "an operator's resource"],
)
def test_a_host_is_not_credited_to_a_folder_that_cannot_serve_it(tmp_path, workload, routes):
    objects = [route("argocd/console", console="argocd-server"), workload]
    facts = FactSet(declared_applications=declare(tmp_path, "argocd", {"settings": objects}))
    for edition in (facts, save(public(facts, **PUBLISHED))):
        assert [each.name for listed in applications(edition) for each in listed.routes] == routes


def fail(unit):
    unit[0]["status"] |= {"health": {"status": "Degraded"}, "sync": {"status": "OutOfSync"}}
    return unit


@pytest.mark.parametrize(("secret", "health"), [("web/login", "Degraded"), ("other/unused", "Healthy")])
def test_a_failure_is_counted_once_whether_its_unit_joins_or_not(secret, health):
    facts = read_objects([*synced("pantry", pantry()), *fail(synced("keys", [sealed(secret)]))])
    for edition in (facts, public(facts, **PUBLISHED)):
        assert [each.health for each in applications(edition)] == [health]
        measured = measure_all(edition)
        assert [measured[f"applications.{name}"].value for name in ("total", "degraded", "out_of_sync")] == [1, 1, 1]


@pytest.mark.parametrize(
    "pair", ["healthy/applications.active", "healthy/applications.total", "synced/applications.total"]
)
@pytest.mark.parametrize("health", ["Degraded", "Missing"])
def test_a_claim_about_all_applications_is_missed_while_a_folder_fails(pair, health):
    spare = fail(synced("spare", [sealed("other/unused")]))
    spare[0]["status"]["health"]["status"] = health
    facts = read_objects([*synced("pantry", pantry()), *spare])
    claim = Claim("all", "All is well", Place("a.md", 1), f"applications.{pair}", "all")
    for edition in (facts, public(facts, software="publish", names=Choice(others="publish", hide=("spare",)))):
        (verdict,) = check_claims(Ledger((claim,)), measure_all(edition))
        assert (verdict.outcome, verdict.taken.text) == ("fails", "1 of 2 (with 1 that isn't an application)")


@pytest.mark.parametrize("engine", ["argocd", "flux"])
def test_an_application_whose_deployment_was_deleted_still_counts(engine):
    unit, _deployment, service = deliver(engine, "pantry", pantry())
    if engine == "argocd":
        unit["status"]["resources"][0]["status"] = "OutOfSync"
    facts = read_objects([unit, service, *program("web/wiki", "acme/wiki:1")])
    for edition in (facts, public(facts, **PUBLISHED)):
        assert {each.name: each.health for each in applications(edition)}["pantry"] == "Missing"


def test_what_argo_cd_could_not_render_counts_as_running():
    unit, *objects = synced("pantry", [sealed("web/login")])
    unit["status"]["sync"]["status"] = "Unknown"
    assert outline(read_objects([unit, *objects])) == ({"pantry": []}, [])


def test_a_published_application_shows_nothing_of_a_hidden_folder_s_route(deploy):
    facts = deploy(pantry=pantry(), cellar=[route("web/backdoor", trapdoor="pantry")])
    names = Choice(others="publish", hide=("cellar",))
    saved = encode_snapshot(public(facts, software="publish", names=names, domains=Choice(publish=("example.org",))))
    (listed,) = applications(decode_snapshot(saved))
    assert listed.routes == ()
    assert b"trapdoor" not in saved
    assert b"backdoor" not in saved
    if listed.gitops:  # the cluster's verdict on its exposure stays true
        assert len(listed.ways) == len(applications(facts)[0].ways)


def test_the_name_of_a_joined_unit_means_its_application():
    facts = read_objects([*synced("pantry", pantry()), *synced("keys", [sealed("web/login")])])
    assert index_listed(facts)["keys"] == index_listed(facts)["web/keys"] == list(applications(facts))


def test_a_joined_unit_is_not_announced_as_newly_public_by_every_build():
    facts = read_objects([*synced("pantry", pantry()), *synced("keys", [sealed("web/login")]), *synced("nas", nas())])
    edition = public(facts, **PUBLISHED)
    assert list_named(edition) == list_recorded(take_state(edition)) == {"pantry", "nas"}


def make_site(folder, names, **options):
    site = SmallSite(folder)
    objects = [
        *synced("pantry", pantry()),
        *synced("front", [route("web/front", pantry="pantry")]),
        *synced("nas", nas()),
        *fail(synced("spare", [sealed("other/unused")])),
        *deliver("flux", "policies", [policy("other/closed")]),
    ]
    write_dump(objects, folder / "dump")
    site.configure(
        sources={"kubernetes": {"dump": "dump"}}, only=None, exposure={"internet": ["nas.example.org"]}, **options
    )
    decisions = {"software": "publish", "audit": "publish", "reference": "publish"}
    site.write("public.yml", json.dumps(decisions | {"names": {"others": "publish", **names}}))
    site.write("docs/index.md", "# Home\n\n[Door](app:front), [disks](app:nas)\n")
    return site


@pytest.mark.slow
@pytest.mark.parametrize("flags", [(), ("--private", "-d", "site")])
def test_pages_keep_the_addresses_the_exposure_and_the_failures_of_what_runs_nothing(tmp_path, flags):
    site = make_site(tmp_path, {})
    site.write("docs/apps/nas.md", "Dust it on Sundays.\n")
    site.succeed("build", *flags)
    home = site.read("site/index.html")
    assert 'href="applications/pantry/' in home
    assert 'href="applications/nas/' in home
    assert "../pantry/" in site.read("site/applications/front/index.html")
    assert "Dust it on Sundays." in site.read("site/applications/nas/index.html")
    architecture = site.read("site/architecture/index.html")
    assert "The internet also reaches nas, " in architecture
    assert "Failing, but not counted as an application: spare." in architecture
    counted, _, apart = site.read("site/applications/index.html").partition('id="run-nothing"')
    assert "1 application" in counted
    assert all(words in apart for words in ("Reachable from: The internet", "Not healthy", "policies"))
    assert "nas" not in site.read("site/applications/inventory.csv")


@pytest.mark.slow
def test_hiding_a_unit_that_runs_nothing_hides_no_application(tmp_path):
    site = make_site(tmp_path, {"hide": ["front", "spare"]})
    site.succeed("build")
    assert {page.parent.name for page in tmp_path.glob("site/applications/*/index.html")} >= {"pantry", "nas"}
    assert not (tmp_path / "site/applications/front").exists()
    assert "spare" not in site.read("site/applications/index.html") + site.read("site/architecture/index.html")


@pytest.mark.slow
def test_an_alias_that_is_listed_apart_is_not_called_an_application(tmp_path):
    site = make_site(tmp_path, {"alias": ["spare"]})
    site.succeed("build")
    listed = site.read("site/applications/index.html")
    assert "Private folder 1" in listed
    assert "Private application" not in listed


@pytest.mark.slow
def test_options_still_accept_the_names_of_what_runs_nothing(tmp_path):
    corrections = {"merge": {"pantry": ["front", "spare"]}, "rename": {"nas": "disks"}}
    site = make_site(tmp_path, {}, applications=corrections, dependencies={"add": {"pantry": ["nas"]}})
    site.succeed("build", "--strict")
    assert "../pantry/" in site.read("site/applications/spare/index.html")
    assert "../disks/" in site.read("site/applications/nas/index.html")
