"""The command lines of 0.1.0 do what they did."""

import json
import os
import subprocess
from pathlib import Path

import pytest

from kubefolio.config.mkdocs_yml import read_config, read_options
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.pipeline.recording.history import read_history
from tests.compat.sites import FOLDER, edit, run

pytestmark = pytest.mark.usefixtures("old_site")


def test_check_prints_the_json_that_the_release_printed():
    assert run("check", "--format", "json").stdout == (FOLDER / "0.1.0/check.json").read_text("utf-8")


def test_a_baseline_accepts_known_failures():
    edit(Path("claims.yml"), '">= 2"', '">= 200"')
    assert run("check", "--format=junit", "-o", "report.xml").exit_code == 1
    assert 'failures="1"' in Path("report.xml").read_text()
    assert run("check", "--baseline", "known.json", "--update-baseline").exit_code == 0
    edit(Path("claims.yml"), '">= 200"', '">= 2"')
    assert json.loads(run("check", "--baseline", "known.json", "--format", "json").stdout)["fixed"] == ["applications"]


def test_paths_start_in_the_current_folder(old_site, monkeypatch):
    monkeypatch.chdir(old_site.parent)
    result = run("collect", "-f", "0.1.0/mkdocs.yml", "--edition=public", "-o", "new.json", "--history", "new.jsonl")
    assert result.exit_code == 0, result.output
    assert read_snapshot(Path("new.json")).edition == "public"
    assert len(read_history("new.jsonl")) == 1


def test_collect_keeps_private_data_from_git():
    subprocess.run(["git", "init", "--quiet"], check=True)
    assert "Git doesn't ignore snapshot.json" in run("collect").output


@pytest.mark.slow
def test_a_configuration_can_have_another_name():
    Path("mkdocs.yml").rename("other.yml")
    assert run("render", "--config", "other.yml", "--language", "es", "pages").exit_code == 0
    assert "Aplicaciones" in Path("pages/applications/index.md").read_text("utf-8")
    assert json.loads(Path("pages/facts.json").read_bytes())["example"] is False


def test_gate_and_find_report_as_json():
    Path("built").mkdir()
    Path("built/note.md").write_text("I run 3 nodes at 192.168.7.7.\n")
    result = run("gate", "built", "--no-pages", "--processes", "2", "--format", "json")
    assert result.exit_code == 1
    assert json.loads(result.stdout)["findings"][0]["kind"] == "private-address"
    assert json.loads(run("find", "built", "--format", "json").stdout)["found"][0]["measure"] == "nodes.total"


@pytest.mark.slow
def test_gate_accepts_a_built_site_until_it_lacks_a_page():
    assert run("build").exit_code == 0
    assert run("gate", "site").exit_code == 0
    Path("site/applications/index.html").unlink()
    assert "applications/index.html: missing-page" in run("gate", "site").stdout


def test_init_takes_the_old_answers():
    run("init", "new", "--role", 'SRE: "on call"', "--summary", "Hi", "--site-url", "https://example.net/me/", "-y")
    assert read_options(Path("new/mkdocs.yml"))["portfolio"]["role"] == 'SRE: "on call"'
    assert read_config(Path("new/mkdocs.yml"))["site_url"] == "https://example.net/me/"


def test_an_old_command_names_its_successor_and_stays_out_of_help(caplog):
    assert "namespace: mine" in run("rbac", "-n", "mine").stdout
    assert "doctor --rbac" in caplog.text
    assert "rbac" not in run("--help").output
    assert "--format" not in run("check", "--help").output


def test_hooks_and_env_tags_see_the_flags():
    edit(Path("mkdocs.yml"), "\nplugins:", "\nhooks: [see.py]\nsite_author: !ENV KUBEFOLIO_EDITION\nplugins:")
    Path("see.py").write_text(
        "import os, pathlib, sys\n"
        "def on_config(config):\n"
        "    pathlib.Path('seen').write_text(config.site_author + ' ' + os.environ['KUBEFOLIO_ENGINE'])\n"
        "    sys.exit()\n"
    )
    run("build", "--private", "--engine", "mkdocs")
    assert Path("seen").read_text() == "private mkdocs"
    assert "KUBEFOLIO_EDITION" not in os.environ


def test_a_kubeconfig_alone_means_its_current_context():
    Path("mkdocs.yml").write_text("plugins: [kubefolio]")
    Path("other.conf").write_text("{")
    result = run("collect", "--kubeconfig", "other.conf", "--edition", "public")
    assert result.exit_code != 0
    said = " ".join(result.output.split())
    assert "other.conf is damaged" in said
    assert "--kubeconfig still works" not in said
