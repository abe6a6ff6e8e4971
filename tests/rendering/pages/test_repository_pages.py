"""What a site says about a repository alone: unread parts, the map, READMEs and links to Git."""

import html
import re
import subprocess
from contextlib import chdir

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import Repository
from kubefolio.model.applications import applications
from kubefolio.rendering.pages.application.delivery import list_declared_facts
from kubefolio.rendering.pages.application.source import find_forge
from kubefolio.rendering.pages.application.storage import describe_volume, name_claim
from kubefolio.rendering.pages.base import PageData
from kubefolio.sources.gitops.files.git import MAX_COMMITS
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.rendering.pages.rendered import list_long_headings
from tests.rendering.single_cluster import render
from tests.scenarios import SITE
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import GitFolder, write
from tests.sources.gitops.manifests import kustomization, release

README = """\
# Title

Restore with care. {{ 6 * 7 }} {% include "mkdocs.yml" %}
- see [the values](values.yaml), not [this](javascript:alert(1))
- ![a badge](https://img.shields.io/b.svg) <img src=x onerror=alert(1)>

<script>alert(1)</script>

```sh
ping 192.168.7.20

  --8<-- "mkdocs.yml"
```
"""
VALUES = "  values: {ingress: {hosts: [wiki.example.com]}, persistence: {size: 5Gi}}"
FILES = {
    "cluster/apps.yaml": kustomization("apps", "./apps"),
    "apps/grafana/release.yaml": release("grafana", more=VALUES),
    "apps/grafana/README.md": README + "A long text.\n\n" * 200 + "The end.",
    "apps/zorblax/release.yaml": release("zorblax", more="  values: {image: {tag: sha-4f2a1bc9d}}"),
    "apps/zorblax/README.md": "A diary of my dreams.",
    "helmfile.yaml": "releases:\n- name: chat\n",
}


def run(*arguments):
    result = CliRunner().invoke(main, arguments)
    assert result.exit_code == 0, result.output


def read_pages(folder, name):
    return {page.parent.relative_to(folder).as_posix(): page.read_text() for page in folder.rglob(name)}


def words(page):
    return " ".join(html.unescape(re.sub("<[^>]*>", " ", page.replace("<wbr>", ""))).split())


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    repository = GitFolder(tmp_path_factory.mktemp("infra"))
    repository.git("remote", "add", "origin", "git@git.example.org:ada/lab.git")
    repository.commit(FILES, "Add applications")
    folder = tmp_path_factory.mktemp("team")
    run("init", "--team", "--yes", "--from", str(repository.root), str(folder))
    return folder


@pytest.fixture(scope="module")
def pages(site):
    with chdir(site):
        run("build", "--private")
    (home,) = site.glob("*/index.html")
    return read_pages(home.parent, "index.html")


def test_a_teams_site_opens_with_the_map_and_has_no_person(pages):
    assert "At least 2 applications" in words(pages["."])
    assert re.search("No route found ?, 1 application", words(pages["."]))
    assert not {"cv", "blog", "projects"} & pages.keys()
    assert '"Person"' not in pages["."]


def test_totals_say_what_was_not_read(pages):
    assert "Not read: what's deployed with helmfile (helmfile.yaml)." in words(pages["applications"])
    assert "at least 2 applications" in words(pages["applications"])
    assert "at least 2 applications" in words(pages["delivery"])


def test_hosts_and_volumes_need_no_image(pages):
    assert re.search(r"wiki\.example\.com.*5 GiB", words(pages["applications/grafana"]))
    assert "kf-slice" not in pages["applications/zorblax"]


def test_a_commit_is_shown_as_a_tag(pages):
    assert "Image tag sha-4f2a1bc " in words(pages["applications/zorblax"])
    assert " tag sha-4f2a1bc " in words(pages["applications"])


def test_a_folder_may_break_after_each_slash(pages):
    assert ">apps/<wbr>grafana</a>" in html.unescape(pages["applications/grafana"])


def test_a_readme_is_only_text_and_links(pages):
    readme = pages["applications/grafana"].partition('kf-readme">')[2].partition("</div>")[0]
    assert set(re.findall(r"<(\w+)", readme)) == {"p", "ul", "li", "a", "pre", "code"}
    assert re.findall('href="(.*?)"', html.unescape(readme)) == [
        "https://git.example.org/ada/lab/tree/HEAD/apps/grafana/values.yaml",
        "https://img.shields.io/b.svg",
    ]
    assert '{{ 6 * 7 }} {% include "mkdocs.yml" %}' in words(readme)
    assert 'ping 192.168.7.20\n\n  --8<-- "mkdocs.yml"' in html.unescape(readme)
    assert words(readme).endswith("The end.")


@pytest.mark.slow
@pytest.mark.parametrize("decision", ["", "readmes: publish"])
def test_a_readme_is_private_until_it_and_its_application_are_approved(site, tmp_path, decision):
    (site / "public.yml").write_text(f"software: publish\nnames: {{others: alias}}\n{decision}")
    with chdir(site):
        run("build", "--markdown", str(tmp_path))
    everything = html.unescape("".join(read_pages(tmp_path, "index.md").values()))
    assert ("Restore with care" in everything) is bool(decision)
    assert not re.search(r"dreams|zorblax|4f2a1bc|192\.168|ada/lab", everything)


@pytest.mark.parametrize(
    ("remote", "link"),
    [
        ("git@github.com:ada/lab.git", "https://github.com/ada/lab/tree/HEAD/a%20b"),
        ("ssh://gitlab.example.org:2222/a/b/lab", "https://gitlab.example.org/a/b/lab/-/tree/HEAD/a%20b"),
        ("https://codeberg.org/ada/lab.git", "https://codeberg.org/ada/lab/src/commit/abc/a%20b"),
        ("github.com/ada/lab.git", "https://github.com/ada/lab/tree/HEAD/a%20b"),
        ("ssh://git@github.com:ada/lab.git", "https://github.com/ada/lab/tree/HEAD/a%20b"),
        ("http://gitea.git.svc:3000/ada/lab", ""),
        ("javascript:alert", ""),
        ("", ""),
    ],
)
def test_folders_link_to_the_pages_of_their_host(remote, link):
    repository = Repository("lab", "", "abc", None, 0, 0, remote=remote)
    assert find_forge(FactSet(repository=found(repository))).link("a b") == link


def test_a_claim_that_is_only_mounted_is_drawn_without_a_size(tmp_path):
    player = release("player", more="  values: {persistence: {existingClaim: films}}")
    write(tmp_path, {"apps.yaml": kustomization("apps", "./apps"), "apps/player.yaml": player})
    facts = FactSet(declared_applications=found(*read(GitopsSettings(url=str(tmp_path)), None).declared))
    (listed,) = applications(facts)
    assert [describe_volume(PageData(facts, SITE), claim).size for claim in listed.claims] == ["Size not known"]


def test_no_page_shows_the_name_that_is_guessed_for_a_charts_claim(pages):
    assert "Its chart names it (guessed)" in words(pages["applications/grafana"])
    assert not any("grafana-web" in page for page in pages.values())


@pytest.mark.parametrize(
    ("persistence", "shown"),
    [
        ("size: 5Gi, storageClass: fast", "5 GiB, class fast; its chart names it"),
        ("enabled: true, storageClass: '-'", "Size not known; its chart names it"),
        ("size: 5Gi, claimName: films", "films"),
        ("existingClaim: films", "films"),
    ],
)
def test_a_claim_is_shown_by_its_name_only_if_git_tells_that(tmp_path, persistence, shown):
    player = release("player", more=f"  values: {{persistence: {{{persistence}}}}}")
    write(tmp_path, {"apps.yaml": kustomization("apps", "./apps"), "apps/player.yaml": player})
    facts = FactSet(declared_applications=found(*read(GitopsSettings(url=str(tmp_path)), None).declared))
    (listed,) = applications(facts)
    assert [" ".join(name_claim(claim).split()) for claim in listed.claims] == [shown]


def says_that_commits_are_left_out(folder):
    facts = FactSet(history=found(read(GitopsSettings(url=str(folder)), None).history))
    (page,) = (file.content for file in render(facts, SITE) if file.path == "data/index.md")
    return "Older commits were left out" in words(page)


@pytest.mark.slow
def test_about_this_data_says_when_commits_were_left_out(tmp_path):
    repository = GitFolder(tmp_path / "long")
    empty_commit = b"commit refs/heads/main\ncommitter Ada <ada@example.org> 1700000000 +0000\ndata 0\n"
    subprocess.run(
        ["git", "fast-import", "--quiet"], cwd=repository.root, input=empty_commit * (MAX_COMMITS - 1), check=True
    )
    repository.commit(FILES, "The last commit within the limit")
    assert not says_that_commits_are_left_out(repository.root)

    repository.commit({"README.md": "Hello"}, "One more")
    assert says_that_commits_are_left_out(repository.root)


def test_about_this_data_says_that_a_shallow_clone_lacks_commits(tmp_path):
    repository = GitFolder(tmp_path / "whole")
    repository.commit(FILES, "Add applications")
    repository.commit({"README.md": "Hello"}, "Add a README")
    repository.git("clone", "--quiet", "--depth=1", repository.root.as_uri(), str(tmp_path / "shallow"))
    assert says_that_commits_are_left_out(tmp_path / "shallow")


def test_the_date_of_a_release_says_nothing_about_the_objects_beside_it(tmp_path):
    repository = GitFolder(tmp_path)
    files = {"films/ks.yaml": kustomization("films", "films/app"), "films/app/release.yaml": release("films")}
    repository.commit(files, "Add films", "2026-01-05T10:00:00Z")
    claim = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: films, namespace: web}\n"
    repository.commit({"films/app/claim.yaml": claim}, "Add its volume", "2026-01-20T10:00:00Z")
    in_git = read(GitopsSettings(url=str(tmp_path)), None)
    facts = FactSet(declared_applications=found(*in_git.declared), history=found(in_git.history))
    shown = dict(list_declared_facts(PageData(facts, SITE), *applications(facts)))
    assert shown["HelmRelease last changed"].startswith("5 Jan")
    assert "Last changed in Git" not in shown


def test_the_headings_of_a_site_from_git_are_short(pages):
    assert list_long_headings("".join(pages.values())) == []
