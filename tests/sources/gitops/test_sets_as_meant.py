"""ApplicationSets read as their owners think of them: names, clusters and files."""

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.privacy.decisions import Choice
from kubefolio.privacy.review import list_groups
from kubefolio.rendering.components.unread import render_unread
from tests.model.manifests import deployment, thing
from tests.model.reach.test_git import read
from tests.model.running import argo_application, owned_by, workload
from tests.privacy import public, redactor
from tests.rendering.single_cluster import render
from tests.scenarios import SITE
from tests.sources.gitops.conftest import write

NAMES = ("gitea", "plex", "quillon")
LISTED = {"list": {"elements": [{"app": name} for name in NAMES]}}
ON_CLUSTERS = {"matrix": {"generators": [{"clusters": {"selector": {"matchLabels": {"site": "cellar"}}}}, LISTED]}}


def build_set(template, generator=LISTED):
    source = {"repoURL": "https://git.example.org/infra", "path": "apps/{{app}}"}
    child = {"metadata": {"name": template}, "spec": {"source": source, "destination": {"namespace": "{{app}}"}}}
    return thing("argoproj.io/v1alpha1", "ApplicationSet", "argocd/all", {"generators": [generator], "template": child})


def read_set(folder, application_set, **more):
    files = {f"apps/{name}/app.yaml": deployment(f"{name}/{name}", f"{name}:1.0") for name in NAMES}
    files |= {"set.yaml": application_set, **more}
    return read(write(folder / "infra", {name: yaml.safe_dump(each) for name, each in files.items()}))


def list_short_names(facts):
    return sorted(each.shortened for each in applications(facts) if each.shortened)


@pytest.mark.parametrize("template", ["zorbix-{{app}}", "{{ app }}.zorbix", "my-zorbix-{{app}}-app"])
def test_a_fixed_word_is_neither_shown_nor_published(template, tmp_path):
    facts = read_set(tmp_path, build_set(template))
    assert list_short_names(facts) == ["gitea", "plex"]
    saved = encode_snapshot(public(facts))
    assert b"zorbix" not in saved
    assert b"quillon" not in saved
    again = public(decode_snapshot(saved))
    assert list_short_names(again) == ["gitea", "plex"]
    assert "Private application 2" not in str([file.content for file in render(again, SITE)])
    assert not [name for name in redactor(facts).names.list_undecided() if "plex" in name]


def test_a_fixed_word_stays_if_it_may_name_the_product(tmp_path):
    application_set = build_set("ballot-{{app}}")
    application_set["spec"]["template"]["spec"]["destination"]["namespace"] = "ballot"
    own = {"apps/quillon/app.yaml": deployment("ballot/quillon", "ballot/quillon:1.0")}
    assert list_short_names(read_set(tmp_path, application_set, **own)) == ["gitea", "plex"]


def test_a_name_that_only_has_an_alias_for_its_template_needs_no_approval(tmp_path):
    application_set = build_set("zorbix-{{app}}", {"list": {"elements": [{"app": "plex-metrics"}]}})
    application_set["spec"]["template"]["spec"]["destination"]["namespace"] = "web"
    facts = read_set(
        tmp_path, application_set, **{"apps/plex-metrics/app.yaml": deployment("web/plex-metrics", "nginx:1.0")}
    )
    assert [each.short_name for each in applications(facts)] == ["zorbix-plex-metrics"]
    assert [each.short_name for each in applications(public(facts))] == ["plex-metrics"]
    assert "zorbix-plex-metrics" not in redactor(facts).names.list_undecided()


@pytest.mark.parametrize("choice", ["alias", "hide"])
@pytest.mark.parametrize("name", ["zorbix-plex", "plex"])
def test_the_owners_choice_stays_also_after_a_snapshot(choice, name, tmp_path):
    facts = read_set(tmp_path, build_set("zorbix-{{app}}"))
    names = Choice(**{choice: (redactor(facts).names.alias_of(name),)})
    for source in (facts, public(facts)):
        assert [stem for _, stem in public(source, names=names).stems] == ["gitea"]
        assert "plex" not in {each.namespace for each in applications(public(source, names=names))}
    assert public(facts, names=Choice(others="alias")).stems == ()
    assert public(facts, software="alias").stems == ()
    assert [stem for _, stem in public(facts, (name,)).stems] == ["gitea"]


@pytest.mark.parametrize("template", ["zorbix-staging-{{app}}", "{{app}}-staging-eu", "{{app}}-backup", "{{app}}-db"])
def test_a_stage_or_a_role_stays_in_the_name(template, tmp_path):
    helper = {"apps/plex/app.yaml": deployment("plex/copy", "busybox:1.0")}
    assert "plex" not in dict(public(read_set(tmp_path, build_set(template), **helper)).stems).values()


def test_a_review_only_has_the_alias_that_the_owner_chose(tmp_path):
    facts = read_set(tmp_path, build_set("zorbix-{{app}}"))
    groups = list_groups(redactor(facts, names=Choice(alias=("zorbix-plex",))).names)
    answers = {name: answer for group in groups for name, answer in group.answers.items()}
    assert answers["zorbix-plex"] == "alias"
    assert "plex" not in answers


def test_a_live_set_has_its_template_too():
    child = argo_application()
    child["metadata"] |= {"name": "zorbix-plex", "ownerReferences": owned_by("ApplicationSet/all")}
    facts = read_objects([build_set("zorbix-{{app}}"), child, workload(image="linuxserver/plex:1.0")])
    assert list_short_names(public(facts)) == ["plex"]


def test_the_file_of_a_set_is_none_of_its_applications(tmp_path):
    declared = read_set(tmp_path, build_set("{{app}}")).declared_applications.known
    assert ["set.yaml" in each.paths for each in declared] == [False] * 3


@pytest.mark.parametrize("secret", ["in-cluster", "cellar"])
@pytest.mark.parametrize(("folder", "listed"), [("apps/gitea", True), ("notes", False)])
def test_a_set_may_deploy_the_secret_of_its_own_cluster(secret, folder, listed, tmp_path):
    labels = {"argocd.argoproj.io/secret-type": "cluster", "site": "cellar"}
    more = {f"{folder}/cluster.yaml": thing("v1", "Secret", f"argocd/{secret}", labels=labels)}
    facts = read_set(tmp_path, build_set("{{app}}", ON_CLUSTERS), **more)
    generated = [each.name for each in facts.declared_applications.known if each.parent == "ApplicationSet/all"]
    assert generated == list(NAMES) * listed


def test_only_the_owner_is_told_what_to_configure(tmp_path):
    facts = read_set(tmp_path, build_set("{{app}}", ON_CLUSTERS))
    assert "To list it" in render_unread(facts)
    pages = str([file.content for file in render(public(facts), SITE)])
    assert "which clusters match" in pages
    assert "To list it" not in pages
    assert "kubefolio doctor" not in pages
