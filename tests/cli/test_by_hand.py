"""From Git alone, a site has what deploys it, and only tells its owner what nothing deploys."""

import re
from functools import partial
from pathlib import Path

import msgspec
import pytest

from kubefolio.cli.setup.tried import remember_answers
from kubefolio.config.load import load_settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.diagram.software import find_software
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.repeated_dates import drop_repeated_source
from tests.cli.test_init import run
from tests.model.reach.test_git import read
from tests.privacy import public
from tests.rendering.pages.test_repository_pages import words
from tests.scenarios import SITE
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder, kustomization, of_chart, release
from tests.sources.gitops.test_by_hand import DEPLOYED, GATEWAY, HELMFILE, inflating, workload

pytestmark = pytest.mark.usefixtures("own_cache")

ROUTE = """\
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: hubble, namespace: kube-system}
spec:
  parentRefs: [{name: edge, namespace: network}]
  hostnames: [hubble.example.org]
  rules: [{backendRefs: [{name: hubble-ui, port: 80}]}]
"""
FILES = DEPLOYED | {
    "bootstrap/cilium/kustomization.yaml": inflating("cilium", "resources: [gateway.yaml, route.yaml]"),
    "bootstrap/cilium/gateway.yaml": GATEWAY,
    "bootstrap/cilium/route.yaml": ROUTE,
    "bootstrap/vault/all.yaml": workload("vault"),
    "archive/plex/all.yaml": workload("plex"),
}
FLUX = {"cluster/apps.yaml": kustomization("apps", "./apps"), "apps/notes/release.yaml": release("notes")}
BY_CLUSTER = """\
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: addons, namespace: argocd}
spec:
  generators: [{clusters: {selector: {matchLabels: {addons: "true"}}}}]
  template:
    metadata: {name: "metallb-{{name}}"}
    spec:
      source: {repoURL: "https://charts.example.org", chart: metallb, targetRevision: 1.0.0}
      destination: {server: "{{server}}", namespace: metallb}
"""
QUESTION = "Which do you apply by hand"
SKIPS = [""] * 5


@pytest.fixture(autouse=True)
def _site(tmp_path, monkeypatch):
    write(tmp_path / "infra", FILES)
    (tmp_path / "site").mkdir()
    monkeypatch.chdir(tmp_path / "site")
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    monkeypatch.setenv("KUBEFOLIO_PULL_CHARTS", "")  # so that there's no question about Helm


def start(*answers):
    return run(
        "init", ".", "--team", "--name", "Lab", "--from", "../infra", answers=[*answers, *SKIPS] if answers else None
    )


def saved():
    return load_settings(Path("mkdocs.yml")).sources.gitops.applied_by_hand


def page(address, site="site"):
    return words(Path(site, address, "index.html").read_text("utf-8"))


def test_a_ticked_folder_is_saved_and_its_host_is_in_the_next_question():
    said = start("7", "1", "")
    assert "1 [ ] bootstrap/cilium" in said
    assert "archive" not in said
    assert "Choose from 1 to 2" in said
    assert said.index(QUESTION) < said.index("hubble.example.org")
    assert saved() == ("bootstrap/cilium",)
    said = run("init", answers=SKIPS)
    assert QUESTION not in said
    assert "To change it, edit sources.gitops.applied_by_hand" in said
    write(Path("../infra"), {"bootstrap/wiki/all.yaml": workload("wiki")})
    said = run("doctor")
    assert re.search(r"left out.*bootstrap/wiki.*\n.*applied_by_hand", said)
    assert not re.search(r"Names +name-", said)


def test_an_answer_to_try_is_only_opened_again_for_new_ways_in():
    remember_answers(str(Path("../infra").resolve()), exposure=StatedExposure(internet=()))
    assert "hubble.example.org" in start("1", "", "1", "")
    assert load_settings(Path("mkdocs.yml")).exposure.internet
    said = run("init", "../other", "--team", "--name", "Lab", "--from", "../infra", answers=["2", "", *SKIPS])
    assert "Kept your answer" in said
    assert "does the internet reach?" not in said


def test_none_is_an_answer_too():
    start("ok")
    assert saved() == ()
    assert re.search(r"- Git +left out.*bootstrap/cilium, bootstrap/vault, archive", run("doctor"))
    said = run("init", "--address", "lab.example.org", answers=SKIPS)
    assert QUESTION not in said
    assert "Not answered yet: which folders" not in said


def test_without_an_answer_nothing_is_assumed_and_a_later_run_asks():
    assert "Not answered yet: which folders you apply by hand" in start()
    assert saved() is None
    assert re.search(r"! Git +left out.*bootstrap/cilium, bootstrap/vault, archive", run("doctor"))
    run("init", answers=SKIPS)
    assert saved() is None
    assert "hubble.example.org" in run("init", answers=["1-2", "", *SKIPS])
    assert saved() == ("bootstrap/cilium", "bootstrap/vault")


@pytest.mark.slow
def test_only_the_owner_is_told_what_is_left_out():
    write(Path("../infra"), {"tools/helmfile.yaml": HELMFILE})
    start("1", "")
    home = Path("docs/index.md")
    home.write_text(home.read_text("utf-8") + '\n{{ portfolio("diagram", view="stack") }}\n', "utf-8")
    run("build", "--private")
    private = partial(page, site="site-private")
    assert "Deployed by Applied by hand" in private("applications/cilium")
    for address in ("applications", "data"):
        assert "bootstrap/vault" in private(address)
        assert "Not read: what's deployed with helmfile" in private(address)
    assert ("archive" in private("applications"), "archive (plex)" in private("data")) == (False, True)
    assert "Reachable from No route found" in private("applications/notes")
    assert "Reachable from No route found" in private("applications")

    run("build")
    assert page(".").count("no cluster is connected") == 1
    assert page(".").count("At least 2 applications") == 1
    assert "at least 2 applications" in page("applications")
    assert "Not read: what's deployed with helmfile." in page("data")
    assert not any(
        "Not read" in page(address) for address in (".", "applications", "architecture", "delivery", "metrics")
    )
    assert not any("bootstrap/vault" in file.read_text("utf-8") for file in Path("site").rglob("*.html"))


@pytest.mark.slow
def test_visitors_are_sent_to_the_reason_if_git_tells_no_application():
    write(Path("../fleet"), {"argocd/addons.yaml": BY_CLUSTER})
    run("init", ".", "--team", "--name", "Lab", "--from", "../fleet")
    run("build")
    assert "About this data says why." in page("delivery")
    assert "Not read" not in page("delivery")
    assert "Not read: what ApplicationSets deploy" in page("data")


def test_public_facts_name_no_such_folder_even_if_all_names_are_published():
    facts = read(write(Path("../infra").resolve(), {"bootstrap/dns/release.yaml": release("dns", namespace="")}))
    paths = (b"bootstrap/cilium", b"bootstrap/vault", b"archive")
    assert all(path in msgspec.json.encode(facts) for path in paths)
    shown = public(facts, names=Choice(publish=("*",)))
    assert not any(path in msgspec.json.encode(shown) for path in paths)
    assert len(shown.documents.known) == len(facts.documents.known)


@pytest.mark.parametrize(
    ("files", "hide", "controllers"),
    [
        (DEPLOYED, "", {"argo-cd"}),
        (DEPLOYED, "notes", {"argo-cd"}),
        (DEPLOYED, "argocd", set()),
        (DEPLOYED, "argo-cd", set()),
        (DEPLOYED | {"argocd/self.yaml": application("zorblax", of_chart("argo-cd"))}, "", {"argo-cd"}),
        (DEPLOYED | {"argocd/self.yaml": application("zorblax", of_chart("argo-cd"))}, "zorblax", set()),
        (FLUX, "", {"flux"}),
        (FLUX, "flux", set()),
        (FLUX, "flux-system", set()),
        ({"apps/notes/all.yaml": workload("notes")}, "", set()),
    ],
)
def test_the_platform_has_what_deploys_it_unless_that_is_hidden(tmp_path, files, hide, controllers):
    facts = public(read(write(tmp_path / "lab", files)), names=Choice(hide=tuple(hide.split())))
    assert find_software(PageData(facts, SITE)).keys() & {"argo-cd", "flux"} == controllers


def test_the_diagrams_of_two_clusters_keep_their_own_counts():
    caption = '<span data-git-count>{} applications.</span> <span data-from-git="diagram">From Git.</span> '
    assert words(drop_repeated_source(caption.format(3) * 2)).count("applications") == 1
    assert words(drop_repeated_source(caption.format(3) + caption.format(5))).count("applications") == 2


@pytest.mark.parametrize(
    ("hide", "shown"), [("", {"sealed-secrets", "reloader"}), ("zorblax", set()), ("sealed-secrets", {"reloader"})]
)
def test_the_platform_has_each_chart_of_a_bundle_unless_it_is_hidden(tmp_path, hide, shown):
    wanted = ("sealed-secrets", "reloader", "kagent-crds")
    charts = ", ".join(f"{{name: {name}, version: 1.2.3, repository: 'https://charts.example.org'}}" for name in wanted)
    files = {
        "argocd/zorblax.yaml": application("zorblax", in_folder("bundle")),
        "bundle/Chart.yaml": f"apiVersion: v2\nname: bundle\nversion: 0.1.0\ndependencies: [{charts}]\n",
    }
    names = Choice(others="publish", hide=tuple(hide.split()))
    facts = public(read(write(tmp_path / "lab", DEPLOYED | files)), software="publish", names=names)
    assert find_software(PageData(facts, SITE)).keys() & {*wanted, "kagent"} == shown
