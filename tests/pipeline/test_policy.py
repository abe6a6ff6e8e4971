"""A pipeline publishes what's true now. A person, and the job of a pull request, are stopped at a mistake."""

import json
import re
import shlex
from pathlib import Path

import pytest
import yaml

from tests.cli.writers.test_beside import git
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, service, thing

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

CLAIM = '- {id: nodes, says: 3 nodes, measure: nodes.total, expect: "== 3"}\n'
HOME = "# Home\n\nIt has [3 nodes](claim:nodes).\n"
WARNING_HOOK = """import logging
def on_pre_build(config):
    logging.getLogger("mkdocs.plugins.other").warning("the other plugin is unhappy")
"""
LIVE = {"kubernetes": {"dump": "../dump.json"}}


def dump(*objects, nodes=3, uid="first"):
    items = [thing("v1", "Namespace", "/kube-system", uid=uid), deployment("jellyfin/jellyfin"), *objects]
    items += [thing("v1", "Node", f"/loft-nuc-0{number}") for number in range(nodes)]
    Path("../dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))


@pytest.fixture
def site(tmp_path, monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", "0123456789abcdeffedcba987654321002468ace13579bdf0f1e2d3c4b5a6978")
    site = SmallSite(tmp_path / "web")
    site.configure(sources=LIVE)
    site.write("public.yml", "audit: hide\n")
    monkeypatch.chdir(site.folder)
    dump()
    git("init")
    return site


def deploy(site, way="pages", host="github.com"):
    """Return the arguments of the build that `init` writes or prints."""
    git("remote", "add", "origin", f"https://{host}/me/web")
    printed = site.succeed("init", "--deploy", way)
    files = (Path("site.Dockerfile"), Path(".gitlab-ci.yml"), *Path(".github/workflows").glob("*.yml"))
    code = printed if way == "own" else "".join(file.read_text() for file in files if file.exists())
    (command,) = re.findall(r"kubefolio (build --from [^\n\\]*)", code)
    return shlex.split(command.replace("/srv/kubefolio", "../www"))


def configure_mkdocs(site, **options):
    site.write("mkdocs.yml", yaml.safe_dump(yaml.safe_load(site.read("mkdocs.yml")) | options))


def read_verdict(folder):
    (claim,) = json.loads(Path(folder, "evidence.json").read_text())["claims"]
    return claim["verdict"]


@pytest.mark.parametrize("host", ["github.com", "gitlab.com"])
@pytest.mark.parametrize("way", ["pages", "image", "own"])
def test_each_pipeline_publishes_a_missed_claim_in_spite_of_warnings(site, way, host):
    build = deploy(site, way, host)
    site.write("claims.yml", CLAIM)
    site.write("docs/index.md", f"{HOME}\n[Gone](gone.md)\n")
    site.write("other.py", WARNING_HOOK)
    configure_mkdocs(site, strict=True, hooks=["other.py"])
    dump(nodes=4)
    site.succeed("snapshot")
    output = site.succeed(*build)
    assert "gone.md" in output
    assert "the other plugin is unhappy" in output
    assert read_verdict("../www/current/site" if way == "image" else "site") == "fails"
    assert way == "image" or Path("site/kubefolio-public.txt").exists()


def test_zensical_goes_on_too(site):
    zensical = SmallSite(site.folder, "zensical")
    zensical.configure(sources=LIVE)
    configure_mkdocs(site, strict=True)
    site.write("claims.yml", CLAIM)
    site.write("docs/index.md", f"{HOME}\n[Gone](gone.md)\n")
    dump(nodes=4)
    assert "gone.md" in site.succeed("build", "--unattended")
    assert read_verdict("site") == "fails"


@pytest.mark.parametrize(
    ("variable", "value", "code"),
    [("GITHUB_REF", "refs/pull/7/merge", 1), ("CI_MERGE_REQUEST_IID", "7", 1), ("GITHUB_REF", "refs/heads/main", 0)],
)
def test_the_job_of_a_pull_request_is_strict(site, monkeypatch, variable, value, code):
    site.write("docs/index.md", "# Home\n\n[Gone](gone.md)\n")
    monkeypatch.setenv(variable, value)
    assert site.run("build", "--unattended").code == code


def test_words_with_another_number_than_their_claim_get_no_tick(site):
    site.write("claims.yml", CLAIM)
    site.write("docs/index.md", HOME)
    site.succeed("build", "--unattended")
    assert "kf-claim" in site.read("site/index.html")
    site.write("docs/index.md", HOME.replace("3 nodes", "30 nodes"))
    site.succeed("build", "--unattended")
    assert "It has 30 nodes." in site.read("site/index.html")
    assert "kf-claim" not in site.read("site/index.html")


@pytest.mark.parametrize("flag", ["--unattended", "--no-strict"])
@pytest.mark.parametrize(
    "text", ["ssh loft-nuc-02", "[3](measure:nodes.totl)", "[All well](claim:gone)", "{{ 1 / 0 }}"]
)
def test_a_leak_and_a_page_that_cannot_be_built_stop_every_build(site, text, flag):
    plugins = yaml.safe_load(site.read("mkdocs.yml"))["plugins"]
    configure_mkdocs(site, plugins=[plugins[0], "macros", plugins[1]])
    site.write("docs/index.md", f"# Home\n\n{text}\n")
    outcome = site.run("build", flag)
    assert outcome.code == 1
    assert "docs/index.md" in outcome.output
    assert not Path("site/index.html").exists()


def test_a_pipeline_stops_at_old_facts_if_the_owner_asks_for_that(site):
    site.configure(old_facts="fail", max_age="1s", snapshot="snapshot.json")
    site.succeed("snapshot", "snapshot.json", "--from", "../dump.json")
    site.write("snapshot.json", re.sub(r'"20\d\d-(?=\d\d-\d\dT)', '"2020-', site.read("snapshot.json")))
    assert "more than 'max_age' allows" in site.refuse("build", "--unattended")
    site.succeed("build", "--no-strict")


def test_a_pipeline_that_cannot_read_its_source_publishes_nothing(site):
    Path("../dump.json").write_text("{")
    assert "nothing is published" in site.run("build", "--unattended").output
    assert not Path("site/index.html").exists()


@pytest.mark.parametrize("mishap", ["missing", "damaged", "another key", "another cluster"])
def test_a_pipeline_stops_at_an_unusable_snapshot_of_one_of_its_clusters(site, mishap, monkeypatch):
    site.succeed("snapshot", "home.json")
    Path("history.jsonl").unlink()
    dump(uid="second")
    site.succeed("snapshot", "edge.age")
    clusters = {"home": {"snapshot": "home.json"}, "edge": {"snapshot": "edge.age"}}
    site.configure(clusters=clusters)
    site.succeed("build", "--unattended", "-d", "../before")
    if mishap == "missing":
        Path("edge.age").unlink()
    elif mishap == "damaged":
        Path("edge.age").write_bytes(Path("edge.age").read_bytes()[:-9])
    elif mishap == "another key":
        monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", "fedcba98765432100123456789abcdef0f1e2d3c4b5a697802468ace13579bdf")
    else:
        site.configure(clusters=clusters | {"edge": {"snapshot": "edge.age", "id": "a7937b64b8caa58f"}})
    outcome = site.run("build", "--unattended")
    assert outcome.code
    assert "edge" in outcome.output
    assert not Path("site/index.html").exists()


@pytest.mark.parametrize(("way", "file"), [("pages", ".github/workflows/site.yml"), ("image", "site.Dockerfile")])
def test_doctor_and_init_lead_an_edited_pipeline_to_the_flag(site, way, file):
    deploy(site, way)
    assert "Add --unattended" not in site.run("doctor").output
    site.write(file, site.read(file).replace(" --unattended", ""))
    for command in (("doctor",), ("init", "--deploy", way)):
        assert re.search(
            rf"{file}:\d+: a missed claim stops .* Add --unattended", " ".join(site.run(*command).output.split())
        )


def test_doctor_says_that_an_edited_pipeline_tells_nothing(site):
    deploy(site, "pages")
    file = ".github/workflows/site.yml"
    assert "won't tell you" not in site.run("doctor").output
    site.write(file, re.sub(r" --alerts \S+", "", site.read(file)))
    assert "remove this file, and run: kubefolio init --deploy pages" in " ".join(site.run("doctor").output.split())


def test_the_sites_own_route_and_application_stop_nothing_and_are_no_news(site):
    configure_mkdocs(site, site_url="https://docs.arken.dev/")
    site.write("docs/index.md", "# Home\n\nSee https://arken.dev, and deploy to my-app.arken.dev.\n")
    build = deploy(site, "image")
    site.succeed("snapshot")
    site.succeed(*build)
    rule = {"host": "docs.arken.dev", "http": {"paths": [{"backend": {"service": {"name": "web"}}}]}}
    route = thing("networking.k8s.io/v1", "Ingress", "web/web", {"rules": [rule]})
    dump(deployment("web/web"), service("web/web"), route)
    assert "!" not in site.succeed("snapshot") + site.succeed(*build)
    assert "docs.arken.dev" in Path("../www/current/site/index.html").read_text()


def test_all_that_the_content_security_policy_blocks_is_one_warning(site):
    site.write("docs/index.md", '# Home\n\n![A](https://a.example.org/a.png)\n\n<p style="color: red">Text</p>')
    site.write("docs/film.md", '# Film\n\n<iframe src="https://b.example.org/"></iframe>')
    (warning,) = re.findall(r"! (.*)", site.succeed("build", "--unattended"))
    assert all(part in warning for part in ("film/index.html", "inline styles", "a.example.org", "b.example.org"))
