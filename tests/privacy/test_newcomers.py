"""Nothing becomes public, and no sentence is changed, without a word."""

import re

import pytest
from msgspec.structs import replace

from kubefolio.facts.repository import Readme
from kubefolio.privacy.decisions import Choice, read_decisions
from tests.privacy import KEY, redactor
from tests.privacy.releases import DOMAIN, install, release, run_in_terminal, start_site
from tests.rendering.pages.test_lists import read_git

GRAFANA = release("grafana", host="graphs", server="grafana/grafana:12.0.0")
MEALIE = release("mealie", host="recipes", server="ghcr.io/mealie-recipes/mealie:v3.1.2")


@pytest.fixture(autouse=True)
def _alias_key(monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", KEY.decode())


@pytest.mark.slow
def test_a_build_names_the_newly_public_applications_once(tmp_path):
    site = start_site(tmp_path, GRAFANA, hide=["sonarr"])
    assert "newly public" not in site.succeed("build")
    install(site, GRAFANA, MEALIE, release("sonarr"), release("quillfeather"))
    assert "newly public: mealie, 1 under a new alias. To hide one" in site.succeed("build")
    assert "newly public" not in site.succeed("build")


@pytest.mark.slow
def test_a_computer_that_never_built_the_site_asks_the_history(tmp_path):
    site = start_site(tmp_path, GRAFANA)
    site.succeed("snapshot", "snapshot.json")
    install(site, GRAFANA, MEALIE)
    assert "newly public: mealie." in site.succeed("build")
    assert "newly public: mealie." in site.succeed("snapshot", "snapshot.json")


@pytest.mark.slow
@pytest.mark.parametrize("answer", ["publish", "alias"])
def test_a_review_asks_once_about_a_new_host_on_the_internet(answer, tmp_path):
    site = start_site(tmp_path, GRAFANA, MEALIE)
    site.write("public.yml", f"software: publish\naudit: hide\ndomains: {{publish: [graphs.{DOMAIN}], others: alias}}")
    assert f"recipes.{DOMAIN}, a host on the internet" in run_in_terminal(site, "review", {"recipes": answer})
    assert ("recipes" in site.read("public.yml")) == (answer == "publish")
    assert "No new names" in site.succeed("review")


@pytest.mark.slow
def test_a_chosen_host_passes_the_scan_although_its_domain_is_private(tmp_path):
    site = start_site(tmp_path, MEALIE)
    (site.folder / "public.yml").unlink()
    run_in_terminal(site, "review", {"recipes": "publish"})
    site.write("docs/food.md", f"# Food\n\nSee <https://recipes.{DOMAIN}/soup>, or Recipes.{DOMAIN}.\n")
    install(site, MEALIE, GRAFANA)
    site.succeed("build")
    pages = "".join(page.read_text("utf-8") for page in (site.folder / "site").rglob("*.html"))
    assert pages.count(f"https://recipes.{DOMAIN}") > pages.count(f"https://recipes.{DOMAIN}/soup")
    assert f"graphs.{DOMAIN}" not in pages


@pytest.mark.slow
def test_a_build_warns_of_a_mistyped_choice_and_of_hidden_software_in_a_page(tmp_path):
    site = start_site(tmp_path, GRAFANA, release("safe", a="vaultwarden/server:1.32.7"), hide=["apps/safe", "grafna"])
    site.write("docs/tools.md", "# Tools\n\nI run Vaultwarden.\n")
    output = site.succeed("build")
    assert re.findall(r"entry (\d) of names.hide matches no application", output) == ["2"]
    assert "docs/tools.md:3: names what only a hidden application runs" in output
    assert not re.search("(?i)grafna|vaultwarden", output)


@pytest.mark.parametrize("text", ["", "# To be filled in.", "{}", "names: {others: ask}", "deployment: [portfolio]"])
def test_a_file_without_a_choice_keeps_the_audit_private(text, tmp_path):
    (tmp_path / "public.yml").write_text(text)
    assert read_decisions(tmp_path).hides_audit


@pytest.mark.parametrize(
    ("text", "is_shown", "notice"),
    [
        ("Read the release notes first.", False, "left out the README of grafana"),
        ("It draws quillfeather's numbers.", True, "replaced private names or values in the README of grafana"),
        ("It draws numbers.", True, ""),
    ],
)
def test_the_owner_is_told_of_a_readme_that_is_changed(text, is_shown, notice, tmp_path):
    facts = read_git(
        tmp_path, {f"apps/{name}/all.yaml": release(name) for name in ("grafana", "notes", "quillfeather")}
    )
    declared = tuple(replace(each, readme=Readme("README.md", text)) for each in facts.declared_applications.value)
    facts = replace(facts, declared_applications=replace(facts.declared_applications, value=declared))
    made = redactor(facts, readmes="publish", names=Choice(others="alias"))
    assert any(each.readme for each in made.redact(facts).declared_applications.value) == is_shown
    assert [line[: len(notice)] for line in made.prose.list_notices()] == ([notice] if notice else [])
