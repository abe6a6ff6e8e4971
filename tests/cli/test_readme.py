"""`kubefolio readme`, in a GitOps repository without a site, and with a cluster's snapshot."""

import html
import re

import pytest
from markdown import markdown

from kubefolio.facts.snapshot import write_snapshot
from kubefolio.privacy.aliases import KEY
from tests.deploy.test_action import git
from tests.engines.sites import SmallSite
from tests.scenarios import scenario

APPLICATION = """apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: NAME, namespace: argocd}
spec:
  source: {repoURL: "https://charts.example.net", chart: NAME, targetRevision: 1.2.0}
  destination: {namespace: NAME, server: "https://kubernetes.default.svc"}
"""
END = "<!-- /kubefolio -->"


@pytest.fixture
def repository(tmp_path):
    repository = SmallSite(tmp_path / "home-ops")
    for name in ("immich", "cilium", "zorblat"):
        repository.write(f"apps/{name}.yaml", APPLICATION.replace("NAME", name))
    mark(repository, "applications")
    git(repository.folder, "init", "--quiet")
    git(repository.folder, "add", ".")
    git(repository.folder, "commit", "--quiet", "--message", "Start")
    return repository


def mark(repository, words):
    repository.write("README.md", f"# Lab\n\n<!-- kubefolio: {words} -->\n{END}\n")


def fill(repository, words):
    """Return the cells of a table, as a Markdown renderer sees them."""
    mark(repository, words)
    repository.succeed("readme")
    rendered = markdown(repository.read("README.md"), extensions=["tables"])
    return [html.unescape(cell) for cell in re.findall(r"<td>([^<]*)</td>", rendered)]


def test_only_approved_names_are_listed(repository, monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_EDITION", "private")
    assert fill(repository, "applications columns=name") == ["cilium", "immich"]
    assert "And 1 private application." in repository.read("README.md")
    repository.write("public.yml", "names: {publish: [zorblat]}\n")
    assert fill(repository, "Applications columns=name exclude=imm*, group:platform") == ["zorblat"]


def test_the_platform_comes_from_git_alone(repository):
    assert fill(repository, "platform columns=layer,name") == ["Platform", "Cilium"]


def test_nothing_changes_outside_the_markers(repository):
    start = "<!-- kubefolio: applications -->\r\n"
    before = f"\ufeff# Clúster  \n```\r\n{start}```\r\n{start}".encode()
    after = f"{END}\r\n\tNo line break".encode()
    file = repository.folder / "list.md"
    file.write_bytes(before + b"<<<<<<< HEAD\r\ngone\r\n=======\r\n>>>>>>> main\r\n" + after)
    file.chmod(0o664)
    (repository.folder / "link.md").symlink_to("list.md")
    repository.succeed("readme", "link.md")
    assert file.read_bytes().startswith(before + b"\r\n| Name |")
    assert file.read_bytes().endswith(b"application.\r\n\r\n" + after)
    assert file.stat().st_mode & 0o777 == 0o664


def test_check_fails_for_a_staged_change_but_not_for_another_key_or_padding(repository, monkeypatch):
    repository.succeed("readme")
    repository.write("README.md", repository.read("README.md").replace("| ---", "| ------").replace(" |", "   |"))
    monkeypatch.setenv(KEY, "ab" * 32)
    repository.succeed("readme", "--check")
    git(repository.folder, "rm", "--quiet", "apps/immich.yaml")
    assert "README.md:3: the table 'applications' is out of date" in repository.refuse("readme", "--check")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("# Lab\n", "Add these two lines"),
        (f"{END}\n", ":1: this region has no start"),
        (f"<!-- kubefolio: nodes -->\nMine\n<!-- kubefolio: platform -->\n{END}", ":1: this region has no end"),
        (f"<!-- kubefolio: node -->\n{END}", "Did you mean 'nodes'?"),
        (f"<!-- kubefolio: nodes exclude: a -->\n{END}", "as in exclude="),
        (f"<!-- kubefolio: nodes -->{END}", "a line of its own"),
    ],
)
def test_a_mistake_in_a_marker_changes_nothing(tmp_path, text, message):
    folder = SmallSite(tmp_path)
    folder.write("README.md", text)
    assert message in folder.refuse("readme", code=2)


def test_nodes_need_a_cluster(repository):
    mark(repository, "nodes")
    assert "Git doesn't list nodes" in repository.refuse("readme", code=3)
    write_snapshot(scenario("healthy"), repository.folder / "private.json")
    repository.configure(snapshot="private.json")
    assert fill(repository, "nodes columns=name,role") == ["Control plane"] * 3


def test_a_source_that_fails_leaves_the_table(repository):
    repository.configure(sources={"gitops": {"url": ".", "ref": "no-such-branch"}})
    assert "Nothing was written" in repository.refuse("readme", code=3)


def test_text_stays_text_and_passes_the_gate(repository):
    model = f"a|b *c* [d](e) <i> {END} top_secret"
    hardware = [{"name": "NAS", "model": model}]
    repository.configure(hardware=hardware, private_values=["top_secret"])
    mark(repository, "hardware")
    assert "README.md:3: the table would have one of your private_values" in repository.refuse("readme")
    repository.configure(hardware=hardware)
    assert fill(repository, "hardware") == ["NAS", model, "1"]
    assert "Stated by the owner" in repository.read("README.md")


@pytest.mark.slow
@pytest.mark.parametrize("marker", ["diagram", "diagram view=stack"])
def test_a_diagram_only_goes_stale_with_the_architecture(repository, marker):
    mark(repository, marker)
    repository.succeed("readme")
    assert "```mermaid\nflowchart " in repository.read("README.md")
    assert "zorblat" not in repository.read("README.md")
    repository.write("apps/cilium.yaml", repository.read("apps/cilium.yaml").replace("1.2.0", "1.3.0"))
    repository.succeed("readme", "--check")
    (repository.folder / "apps/cilium.yaml").unlink()
    assert "the diagram is out of date" in repository.refuse("readme", "--check")


@pytest.mark.parametrize(
    ("words", "code", "problem"),
    [
        ("applications=cillium", 2, "unknown application 'cillium'. Did you mean 'cilium'?"),
        ("applications=zorblat", 2, "one of these applications isn't public. Correct it, or publish it"),
        ("view=node", 2, "unknown view 'node'. Did you mean 'nodes'?"),
        ("view=nodes applications=cilium", 2, "the view 'nodes' shows no applications"),
        ("view=nodes", 3, "diagram: Git doesn't list nodes"),
    ],
)
def test_a_diagram_that_cannot_be_drawn_is_refused_with_its_line(repository, words, code, problem):
    mark(repository, f"diagram {words}")
    assert f"README.md:3: {problem}" in repository.refuse("readme", code=code)


@pytest.mark.slow
@pytest.mark.parametrize("region", ["applications", "platform", "diagram"])
def test_a_partly_read_repository_gives_a_table_that_says_so(repository, region):
    repository.write("terraform/helm.tf", 'resource "helm_release" "longhorn" {}\n')
    repository.write("longhorn/values.yaml", "persistence: {defaultClass: true}\n")
    git(repository.folder, "add", ".")
    git(repository.folder, "commit", "--quiet", "--message", "Add storage")
    mark(repository, region)
    assert "Not read:" in repository.succeed("readme")
    assert "This may be incomplete" in repository.read("README.md")
    repository.succeed("readme", "--check")


def test_a_refusal_names_what_was_not_read_and_the_next_step(tmp_path):
    repository = SmallSite(tmp_path)
    head = APPLICATION.partition("spec:")[0].replace("Application", "ApplicationSet").replace("NAME", "addons")
    repository.write("addons.yaml", head + "spec: {generators: [clusters: {selector: {matchLabels: {a: b}}}]}")
    mark(repository, "applications")
    said = repository.refuse("readme", code=3)
    assert "kubefolio doctor" in said
    assert "sources.kubernetes" in said
