"""A change in the cluster doesn't freeze the site, and nothing stops without a word."""

import json
import re
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.pipeline.publish.record import read_record
from kubefolio.privacy.gate import scan_site
from kubefolio.privacy.known import UNAPPROVED, KnownValue
from kubefolio.rendering.look import STYLESHEET, read_assets
from tests.model.manifests import deployment, thing

UNATTENDED = ("build", "--no-strict", "--into", "www")


@pytest.fixture(autouse=True)
def _site(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write("docs/index.md", "# Home\n")
    configure()
    dump()


def write(name, text):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text)


def configure(**options):
    source = {} if "clusters" in options else {"sources": {"kubernetes": {"dump": "dump.json"}}}
    plugins = [{"kubefolio": source | options}, "kubefolio/gate"]
    write("mkdocs.yml", json.dumps({"site_name": "Lab", "theme": {"name": "material"}, "plugins": plugins}))


def dump(*objects, uid="first"):
    items = [thing("v1", "Namespace", "/kube-system", uid=uid), deployment("grafana/grafana"), *objects]
    write("dump.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))


def chart(name, host):
    spec = {"destination": {"name": "in-cluster"}, "source": {"repoURL": f"https://{host}/charts", "chart": name}}
    return thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec)


def run(*command, succeeds=True):
    result = CliRunner().invoke(main, command, catch_exceptions=False)
    assert (result.exit_code == 0) == succeeds, result.output
    return " ".join(result.output.split())


def test_the_home_of_software_and_the_words_of_our_styles_stop_no_build():
    write("docs/index.md", "[An operator](https://cloudnative-pg.io/docs/)")
    nodes = (thing("v1", "Node", f"/{name}") for name in ("shadow", "utf-8", "your-readme", "w3.org"))
    dump(chart("cloudnative-pg", "cloudnative-pg.io"), *nodes)
    assert "nothing private" in run("build")


def test_a_host_that_is_online_already_only_warns_and_a_new_one_stops_the_build():
    write("docs/index.md", "[A manual](https://vendor.example.com/)")
    run(*UNATTENDED)
    dump(chart("gitea", "vendor.example.com"), chart("mealie", "git.mealie.dev"))
    assert re.search("docs/index.md:1: .* online already", run(*UNATTENDED))
    assert Path("www/current/site/applications/gitea").exists()
    assert read_record(Path("www/current")).problems
    write("docs/new.md", "git.mealie.dev and vendor.example.com")
    assert "found 2 private values" in run(*UNATTENDED, succeeds=False)


def test_only_what_a_style_sheet_came_with_is_excused():
    write(f"site/{STYLESHEET}", dict(read_assets(look=True))[STYLESHEET] + ".on-thorin {}")
    known = [KnownValue("node", name, name) for name in ("shadow", "thorin")]
    assert [finding.what for finding in scan_site(Path("site"), known).findings] == ["a private value from thorin"]


@pytest.mark.parametrize("file", ["es/checks/index.html", "checks/index.md"])
def test_translations_and_copies_of_generated_pages_are_searched_for_unapproved_names(file):
    write("site/checks/index.html", "")
    write(f"site/{file}", "zebra")
    report = scan_site(Path("site"), [KnownValue("name", "zebra", UNAPPROVED)], expected=["checks/index.html"])
    assert [finding.file for finding in report.findings] == [file]


def test_a_new_application_at_the_address_of_an_own_page_and_an_unwritable_history_are_problems():
    write("docs/applications/grafana.md", "# Mine")
    configure(history="dump.json/history.jsonl")
    output = run("build", "--no-strict")
    assert "docs/applications/grafana.md" in output
    assert "history.jsonl: can't be written" in output
    assert "Mine" in Path("site/applications/grafana/index.html").read_text()
    record = read_record(Path("site"))
    assert record.warnings >= record.problems == 2
    assert "history.jsonl can't be written" in run("doctor")


def test_one_option_continues_snapshot_and_history_on_a_rebuilt_cluster():
    run("snapshot")
    first = json.loads(Path("history.jsonl").read_text()) | {"at": "2026-01-01T00:00:00Z"}
    write("history.jsonl", json.dumps(first))
    dump(uid="second")
    step = f'rebuilt_from: ["{first["cluster"]}"]'
    assert step in run("snapshot", succeeds=False)
    assert step in run("doctor")
    configure(rebuilt_from=[first["cluster"]])
    run("snapshot")
    old, new = map(json.loads, Path("history.jsonl").read_text().splitlines())
    assert old == first
    dump(uid="third")
    assert new["cluster"] in run("snapshot", succeeds=False)


def test_a_cluster_with_another_id_does_not_freeze_the_others():
    shutil.copy("dump.json", "home.json")
    dump(deployment("gitea/gitea"), uid="second")
    home = {"sources": {"kubernetes": {"dump": "home.json"}}}
    configure(clusters={"home": home, "edge": {"sources": {"kubernetes": {"dump": "dump.json"}}, "id": "abc"}})
    assert "not abc" in run("build", "--no-strict")
    assert [str(page) for page in Path("site/clusters").glob("*/applications/g*")] == [
        "site/clusters/home/applications/grafana"
    ]


@pytest.mark.parametrize("gaps", ["hide", "publish"])
def test_snapshot_and_doctor_say_what_a_public_repository_would_reveal(gaps):
    write("public.yml", f"gaps: {gaps}")
    for command in ("snapshot", "doctor"):
        assert ("private repository" in run(command)) == (gaps == "hide")
