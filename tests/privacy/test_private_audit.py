"""With `audit: hide`, no public file depends on policies, security contexts, probes, quotas or backups."""

import json
import random
from dataclasses import replace
from datetime import timedelta
from functools import cache
from pathlib import Path
from types import SimpleNamespace
from typing import get_args

import msgspec
import pytest

from benchmarks.facts import NOW, read_objects
from kubefolio.authoring.stories import OwnPages
from kubefolio.claims import parse_ledger
from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.collect.read import read_example
from kubefolio.collect.recording.states import take_state
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings
from kubefolio.facts.base import NotReadError
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.past.history import History
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.integrations import INTEGRATIONS
from kubefolio.model.failure.losses import forecast_failures
from kubefolio.pipeline.generate import render as render_clusters
from kubefolio.privacy.decisions import Decisions, _Protection, read_decisions, write_decisions
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.statements import STATEMENTS
from kubefolio.support.errors import SettingsError
from tests.engines.sites import SmallSite
from tests.model.backup_objects import NIGHT
from tests.model.dependencies.worlds import application, read_folders
from tests.privacy import KEY, public
from tests.privacy.audited_cluster import APPLICATIONS, build_cluster, choose_protections, replication
from tests.privacy.test_weak_points import argo_cd, by_hand, flux
from tests.rendering.single_cluster import render, render_diagrams

SITE = PageOptions(now=NOW, has_private_audit=True, address="https://docs.example.org/")
BACKED_UP = parse_ledger("- {id: all, says: All is safe, measure: storage.backed_up, expect: '>= 4'}", "claims.yml")


def read_cluster(objects, name=""):
    """Return a public cluster, with the history of two collections."""
    facts = public(read_objects(objects), audit="hide")
    state = take_state(facts)
    return Cluster(name, facts, past=History((msgspec.structs.replace(state, at=NOW - timedelta(days=3)), state)))


def publish(clusters, site=SITE, ledger=None):
    files = render_clusters(tuple(clusters), site, *[ledger] if ledger else [])
    return {file.path: str(file.content) for file in files}


@cache
def with_backups(count):
    return read_cluster(build_cluster(argo_cd, {name: [replication] for name in APPLICATIONS[:count]}))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_clusters_that_differ_only_in_their_audit_give_the_same_bytes(seed):
    chance = random.Random(seed)  # noqa: S311
    deliver = (argo_cd, flux, by_hand)[seed % 3]
    names = ("home", "lab") if seed >= 4 else ("",)
    site = replace(SITE, language="es" if seed % 2 else "en")
    first, second = (
        [read_cluster(build_cluster(deliver, choose_protections(chance)), name) for name in names] for _ in range(2)
    )
    assert publish(first, site) == publish(second, site)
    assert render_diagrams(first[0].facts, site) == render_diagrams(second[0].facts, site)
    audited = replace(site, has_private_audit=False)
    assert publish(first, audited) != publish(second, audited)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_new_sites_about_such_clusters_are_the_same_with_search_feed_and_copies(engine, tmp_path, monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", KEY.decode())
    chance = random.Random(engine)  # noqa: S311
    built = []
    for name in ("first", "second"):
        site = SmallSite(tmp_path / name, engine)
        write_starter(build_starter(Answers("Ada", snapshot="private.json", engine=engine)), site.folder)
        write_snapshot(read_objects(build_cluster(argo_cd, choose_protections(chance))), site.folder / "private.json")
        site.write("docs/blog/posts/first.md", "---\ndate: 2026-11-01\n---\n# First\n\nIt runs.\n")
        site.succeed("build")
        files = {str(path.relative_to(site.folder)): content for path, content in site.read_all().items()}
        built.append({path: content for path, content in files.items() if path.startswith("site/")})
    first, second = built
    assert {"site/facts.json", "site/feed.xml", "site/llms.txt", "site/applications/gitea/index.html"} <= first.keys()
    assert [path for path in first | second if first.get(path) != second.get(path)] == []


def test_a_picked_protection_stays_whatever_it_says():
    site = replace(SITE, protections=("backups",))
    for count, word in ((4, "Verified"), (2, "Works partly"), (0, "Not set up")):
        page = publish([with_backups(count)], site)["checks/index.md"]
        assert "Volumes are backed up" in page
        assert word in page
        assert not any(text in page for text in ("What to do next", "Pods can", "for every application"))


def test_only_the_checks_page_changes_with_a_picked_protection():
    first, second = (publish([with_backups(count)], replace(SITE, protections=("backups",))) for count in (4, 1))
    assert [path for path in first if first[path] != second[path]] == ["checks/index.md"]


def test_checks_page_leaves_the_menu_if_nothing_is_picked():
    for protections, is_hidden in (((), True), (("backups",), False)):
        files = render(with_backups(4).facts, replace(SITE, protections=protections))
        page = next(file for file in files if file.path == "checks/index.md")
        assert ("menu" in str(page.meta.get("hide"))) == is_hidden


@pytest.mark.parametrize(
    ("site", "ledger"),
    [
        (SITE, BACKED_UP),
        (replace(SITE, shown=("storage.backed_up",)), None),
        (replace(SITE, badges=("storage.backed_up",)), None),
    ],
)
def test_a_measure_that_the_owner_names_stays_public(site, ledger):
    files = publish([with_backups(1)], site, ledger)
    values = {measure["id"]: measure["value"] for measure in json.loads(files["facts.json"])["measures"]}
    assert values["storage.backed_up"] == 1
    assert not {"storage.off_cluster", "scorecard.share", "failure.critical_nodes"} & values.keys()
    assert files["evidence/index.md"].count("The owner chose") == 1


def test_a_measure_in_a_comment_or_a_draft_is_not_named():
    texts = (
        "---\n# measure: scorecard.share\n---\n<!--\n[1](measure:mesh.encrypted)\n-->\n{# measure('storage.bound') #}",
        "---\ndraft: true\n---\n[1](measure:failure.critical_nodes)",
        "# [3](measure:nodes.total) nodes {#nodes}",
    )
    pages = [SimpleNamespace(src_uri=f"{number}.md", content_string=text) for number, text in enumerate(texts)]
    project = Project(Path("mkdocs.yml"), Settings(), {"plugins": ["macros"]}, {})
    portfolio = SimpleNamespace(is_laid_out=lambda _: False)
    assert OwnPages(pages, lambda _: None, str).list_measures(project, portfolio, {}) == ("nodes.total",)


def test_a_new_site_keeps_the_decisions_that_its_folder_has(tmp_path):
    write_decisions(Decisions(nodes="publish"), tmp_path)
    write_starter(build_starter(Answers("Ada")), tmp_path)
    assert read_decisions(tmp_path) == Decisions(nodes="publish")


def test_a_claim_about_one_cluster_publishes_nothing_about_another():
    ledger = parse_ledger("- {id: a, says: Safe, measure: home/storage.backed_up, expect: '>= 4'}", "claims.yml")
    files = publish([replace(with_backups(1), name=name) for name in ("home", "lab")], SITE, ledger)
    with_it = [path for path, text in files.items() if path.endswith("facts.json") and "storage.backed_up" in text]
    assert with_it == ["clusters/home/facts.json"]
    assert "checks/" not in files["clusters/lab/index.md"]


def test_a_page_that_forgets_to_ask_gets_no_audit():
    world = PageData(public(read_example()), SITE)
    assert not any(world.storage.of(claim).backups for claim in world.facts.volume_claims.known)
    assert world.scorecard.cause == world.facts.network_policies.value.cause == "withheld"
    assert "scorecard.share" not in world.measured
    with pytest.raises(NotReadError):
        forecast_failures(world.facts)
    for integration in INTEGRATIONS:
        assert not [copy for copy in integration.list_backups(world.facts) if hasattr(copy, "last")], integration.name


@pytest.mark.slow
def test_the_demo_loses_its_audit_and_nothing_of_what_runs():
    facts = public(read_example())
    audited, hidden = (PageData(facts, site) for site in (PageOptions(), SITE))
    assert [(one.name, one.health, one.zone, one.version) for one in audited.applications] == [
        (one.name, one.health, one.zone, one.version) for one in hidden.applications
    ]
    assert len(audited.dependencies.edges) == len(hidden.dependencies.edges)
    before, after = ("".join(publish([Cluster("", facts)], site).values()) for site in (PageOptions(now=NOW), SITE))
    for text in ("Worth knowing", "What to do next", "Whichever node fails", "Completed backups", "publish its audit"):
        assert text in before
        assert text not in after


def test_the_private_site_keeps_the_audit():
    facts = read_objects(build_cluster(argo_cd, {}))
    assert render(facts, replace(SITE, edition="private")) == render(
        facts, PageOptions("private", NOW, address=SITE.address)
    )


def test_map_has_the_last_backup_only_if_it_covers_all_volumes():
    site = replace(SITE, has_private_audit=False)
    assert NIGHT[:10] in publish([with_backups(4)], site)["architecture/index.md"].partition("Platform")[0]
    assert "last backup" in publish([with_backups(4)], site)["architecture/index.md"]
    assert "last backup" not in publish([with_backups(3)], site)["architecture/index.md"]


def test_every_protection_can_be_picked_and_saved(tmp_path):
    names = tuple(statement.id for statement in STATEMENTS)
    assert names == get_args(_Protection)
    write_decisions(Decisions(audit="hide", protections=names), tmp_path)
    assert read_decisions(tmp_path) == Decisions(audit="hide", protections=names)


@pytest.mark.parametrize(
    ("text", "said"), [("audit: hide\ngaps: publish", "Change one of them"), ("protections: [backup]", "'backups'")]
)
def test_mistakes_in_the_setting_get_one_line(tmp_path, text, said):
    (tmp_path / "public.yml").write_text(text)
    with pytest.raises(SettingsError, match=f"public.yml.*{said}"):
        read_decisions(tmp_path)


def test_site_from_git_alone_does_not_speak_of_a_cluster(tmp_path):
    facts = public(read_folders(tmp_path, {"apps": application("web/wiki")}), audit="hide")
    page = publish([Cluster("", facts)])["applications/index.md"]
    assert "No cluster is connected" in page
    assert "0 healthy" not in page
