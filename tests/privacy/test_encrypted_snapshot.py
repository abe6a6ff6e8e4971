"""A site in a public repository: its encrypted snapshot and its key."""

import gzip
import json
import os
import random
import shutil
import subprocess
import time
from pathlib import Path

import pytest
import yaml

from kubefolio import api
from kubefolio.cli.deploy.snapshots import has_plain_snapshot
from kubefolio.config.load import load_settings
from kubefolio.privacy.aliases import ALIAS, Aliases, AliasSettings, table_path
from kubefolio.privacy.encryption import decrypt, derive_identity, encrypt
from kubefolio.support.files import cache_folder
from tests.cli.writers.test_beside import git
from tests.engines.sites import SmallSite
from tests.model.manifests import thing
from tests.privacy.releases import DOMAIN, release, run_in_terminal
from tests.privacy.twins.sources import answer_with_objects
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeconfig import write_kubeconfig
from tests.real.servers.programs import find_program

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

VARIABLE = "KUBEFOLIO_ALIAS_KEY"
KEY, OTHER_KEY = (random.Random(seed).randbytes(32).hex() for seed in (1, 2))  # noqa: S311
HOST, NODE, HIDDEN, ALIASED = NAMES = (f"charts.{DOMAIN}", "loft-nuc-02", "marlow-ledger", "quince-notes")
PASSWORD = "correct-horse-7"
JANUARY, FEBRUARY = "2020-01-01T00:00:00Z", "2020-02-01T00:00:00Z"
SYSTEM = (thing("v1", "Namespace", "/kube-system", uid="first"), *release("coredns", "kube-system"))
"""With these objects, a dump counts as one of all namespaces, and has its cluster's ID."""


def write_cluster(*more):
    objects = [thing("v1", "Node", f"/{NODE}"), *release("grafana", host="charts", web="grafana/grafana:11.2.0")]
    objects += [*release(HIDDEN, HIDDEN), *release(ALIASED, ALIASED), *more]
    Path("../dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))


def commit():
    git("add", "--all")
    git("commit", "--message=Edit")


def list_choices(key):
    code = Aliases(key.encode(), {}).code
    return {"hide": [code(HIDDEN)], "alias": [code(ALIASED)]}


@pytest.fixture
def site(tmp_path, monkeypatch):
    """Work in a site that nothing publishes yet."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    monkeypatch.setenv(VARIABLE, KEY)
    site = SmallSite(tmp_path / "web")
    sources = {"kubernetes": {"dump": "../dump.json"}}
    site.configure(sources=sources, only=["applications"], private_values=[PASSWORD], max_age="36500d")
    fingerprint = Aliases(KEY.encode(), {}).identify_key()
    site.write("public.yml", yaml.safe_dump({"audit": "hide", "names": list_choices(KEY), "key": fingerprint}))
    monkeypatch.chdir(site.folder)
    write_cluster()
    git("init")
    git("remote", "add", "origin", "https://github.com/me/web")
    return site


@pytest.fixture
def saved(site):
    site.succeed("init", "--encrypt")
    return site


@pytest.mark.parametrize("key", [KEY.encode(), OTHER_KEY.encode()])
def test_age_opens_our_file_and_we_open_its(key, tmp_path):
    (tmp_path / "identity").write_text(derive_identity(key))
    age = [find_program("age"), "--identity", tmp_path / "identity"]
    assert gzip.decompress(subprocess.check_output([*age, "--decrypt"], input=encrypt(b"ours", key))) == b"ours"
    assert decrypt(subprocess.check_output([*age, "--encrypt"], input=gzip.compress(b"its")), key, "") == b"its"


def test_a_key_has_the_same_identity_in_every_release():
    assert derive_identity(KEY.encode()).endswith("RE77HZ9YJVLXAQG730VA")


def test_the_file_has_the_public_snapshot_and_the_names_and_private_values(saved):
    text = decrypt(Path("snapshot.age").read_bytes(), KEY.encode(), "").decode()
    contents = json.loads(text)
    assert {known["value"] for known in contents["names"]["private"]} >= set(NAMES)
    assert [name for name in NAMES if name in json.dumps(contents["snapshot"])] == []
    assert (contents["format"], contents["private_values"]) == (2, [PASSWORD])
    assert api.read_snapshot("snapshot.age").edition == "public"
    assert "never has private data" in saved.refuse("snapshot", "--private", "all.age", code=2)


def test_a_new_workflow_builds_in_a_clone_and_stops_at_each_private_name(site, tmp_path, monkeypatch):
    site.succeed("init", "--deploy", "pages")
    site.succeed("snapshot")
    commit()
    git("clone", ".", "../runner")
    runner = SmallSite(tmp_path / "runner")
    for variable in ("XDG_DATA_HOME", "XDG_CACHE_HOME"):
        monkeypatch.setenv(variable, str(runner.folder / ".home"))
    *_, step, upload, _, _, _ = yaml.safe_load(site.read(".github/workflows/site.yml"))["jobs"]["site"]["steps"]
    assert step["env"][VARIABLE] == "${{ secrets.KUBEFOLIO_ALIAS_KEY }}"
    assert upload["with"]["include-hidden-files"]
    build = step["run"].split()[1:]
    runner.succeed(*build)
    on_disk = b"".join(runner.read_all().values())
    assert [name for name in (*NAMES, KEY) if name.encode() in on_disk] == []
    for name in NAMES:
        runner.write("docs/index.md", f"# Home\n\nLast week, {name} was slow.\n")
        outcome = runner.run(*build)
        assert outcome.code == 1
        assert "docs/index.md:3" in outcome.output
        assert name not in outcome.output


@pytest.mark.parametrize("command", ["snapshot", "build --from snapshot.age"])
@pytest.mark.parametrize(
    ("key", "length", "remedy"),
    [
        ("", None, VARIABLE),
        (OTHER_KEY, None, "another alias key"),
        (KEY, -9, "Restore it"),
        (KEY, 0, "Restore it"),
    ],
)
def test_a_file_that_cannot_be_opened_gets_its_remedy_and_stays(saved, monkeypatch, command, key, length, remedy):
    file = Path("snapshot.age")
    data = file.read_bytes()[:length]
    file.write_bytes(data)
    monkeypatch.setenv(VARIABLE, key)
    outcome = saved.run(*command.split())
    assert outcome.code
    assert remedy in outcome.output.strip().splitlines()[0]
    assert file.read_bytes() == data


@pytest.mark.parametrize("key", ["a" * 16, "a" * 64, "my cluster is on a shelf"])
def test_a_weak_key_encrypts_nothing(site, monkeypatch, key):
    monkeypatch.setenv(VARIABLE, key)
    site.write("public.yml", yaml.safe_dump({"key": Aliases(key.encode(), {}).identify_key()}))
    refusal = site.refuse("snapshot", code=2)
    assert "too weak" in refusal
    assert "review --old-key" in refusal
    Path("../old").write_text(key)
    monkeypatch.delenv(VARIABLE)
    site.succeed("review", "--old-key", "../old")
    site.succeed("snapshot")
    site.succeed("build", "--from", "snapshot.age")


def test_a_plain_snapshot_cannot_be_encrypted_without_the_names(site):
    site.succeed("snapshot", "snapshot.json")
    assert "lacks the names" in site.refuse("snapshot", "--from", "snapshot.json", "snapshot.age", code=2)


def test_a_plain_site_stays_plain_until_one_step_moves_it_and_diff_reads_both(site):
    site.succeed("snapshot", "snapshot.json")
    commit()
    site.succeed("init", "--deploy", "pages")
    assert "--from snapshot.json" in site.read(".github/workflows/site.yml")
    write_cluster(*release("jellyfin", "jellyfin", web="jellyfin/jellyfin:10.11.3"))
    assert "Earlier commits still have snapshot.json" in site.succeed("init", "--encrypt")
    commit()
    assert git("ls-files", "snapshot*") == "snapshot.age"
    assert "--from snapshot.age" in site.read(".github/workflows/site.yml")
    assert "jellyfin" in site.succeed("diff", "HEAD~", "HEAD")
    assert "jellyfin" not in site.succeed("diff")


@pytest.mark.parametrize("has_old_key", [True, False])
def test_a_new_key_keeps_the_choices_and_the_history(saved, monkeypatch, has_old_key):
    old_aliases = set(ALIAS.findall(saved.read("history.jsonl")))
    assert old_aliases
    shutil.move(table_path(AliasSettings()), "../old")
    if has_old_key:
        Path("../old").write_text(f"{KEY}\n")
    monkeypatch.setenv(VARIABLE, OTHER_KEY)
    step = saved.succeed("review", "--old-key", "../old").rpartition("Next: kubefolio")[2]
    assert yaml.safe_load(saved.read("public.yml"))["names"] == list_choices(OTHER_KEY)
    assert old_aliases.isdisjoint(ALIAS.findall(saved.read("history.jsonl")))
    (translated,) = api.read_history("history.jsonl")
    Path("history.jsonl").unlink()
    saved.succeed(*step.split())
    assert api.read_history("history.jsonl")[-1].applications == translated.applications
    saved.succeed("build", "--from", "snapshot.age")


def test_a_new_key_keeps_an_accepted_line(saved, monkeypatch):
    saved.write("docs/index.md", f"# Home\n\nI  keep {ALIASED}.\n")
    run_in_terminal(saved, "review", {"only a word": "yes"})
    assert "word-" in saved.read("public.yml")
    Path("../old").write_text(KEY)
    monkeypatch.setenv(VARIABLE, OTHER_KEY)
    saved.succeed("review", "--old-key", "../old")
    saved.succeed("build", "--from", "snapshot.age")


@pytest.mark.parametrize(("old", "problem"), [("b" * 64, "has neither"), ('{"name-bcdfghj": "a"}', "can't tell")])
def test_another_old_key_or_table_changes_nothing(site, monkeypatch, old, problem):
    Path("../old").write_text(old)
    monkeypatch.setenv(VARIABLE, OTHER_KEY)
    assert problem in site.refuse("review", "--old-key", "../old", code=2)


def test_review_names_the_files_and_links_that_undo_an_alias(site):
    write_cluster(*release("portfolio", "portfolio"))
    site.write("docs/more.md", '{{ portfolio("volumes") }}')
    assert "undoes" not in site.succeed("review", "--yes")
    site.write(f"docs/apps/{ALIASED}.md", "A note.\n")
    site.write("docs/index.md", f"# Home\n\n[Charts](app:grafana)\n[Money](app:{HIDDEN})\n")
    (warning,) = (line for line in site.succeed("review", "--yes").splitlines() if "undoes" in line)
    assert "docs/apps/" in warning
    assert warning.endswith(".md, docs/index.md:4.")
    assert ALIASED not in warning


def test_review_names_the_entries_of_exposure_that_the_site_keeps_private(site):
    private = [f"{HOST}@class/default", f"service/{HIDDEN}/{HIDDEN}-web"]
    exposure = {"internet": private[:1], "network": ["class/nginx", *private[1:]], "others": "unknown"}
    site.configure(sources={"kubernetes": {"dump": "../dump.json"}}, only=["applications"], exposure=exposure)
    said = site.succeed("review", "--yes")
    assert "has names that your site keeps private: 2 of its entries." in said
    assert HIDDEN not in said
    site.succeed("build")
    published = "".join(file.read_text("utf-8") for file in Path("site").rglob("*.html"))
    assert [name for name in (HOST, HIDDEN) if name in published] == []


def test_a_plain_snapshot_in_an_unpushed_commit_or_on_a_collectors_branch_still_counts(site):
    site.succeed("snapshot", "snapshot.json")
    commit()
    site.succeed("init", "--encrypt")
    commit()
    settings = load_settings(Path("mkdocs.yml"))
    assert has_plain_snapshot(settings)
    git("update-ref", "refs/remotes/origin/snapshots/home", "HEAD~")
    assert not has_plain_snapshot(settings)
    assert "Set collector.encrypt: true" in site.succeed("init", "--deploy", "image")


def test_a_review_that_reads_part_of_the_cluster_finds_a_name_that_only_the_snapshot_has(saved):
    shutil.rmtree(cache_folder())
    saved.write("docs/work.md", f"I wrote {ALIASED}.\n")
    answer = answer_with_objects([thing("v1", "Node", f"/{NODE}")])

    def forbid_deployments(request):
        return Answer(403, b"{}") if "/deployments" in request.path else answer(request)

    with serving(forbid_deployments, Faults()) as url:
        kubeconfig = write_kubeconfig(Path("../kubeconfig"), url=url, token="t")
        saved.configure(sources={"kubernetes": {"kubeconfig": str(kubeconfig)}}, only=["applications"])
        assert "docs/work.md:1" in saved.run("build", "--no-strict").output
        assert "docs/work.md:1" in saved.run("review", "--yes").output


@pytest.fixture
def saved_from_whole_dump(site):
    """Work in a site that has an empty cache, and a snapshot of all namespaces."""
    write_cluster(*SYSTEM)
    site.succeed("init", "--encrypt")
    shutil.rmtree(cache_folder())
    return site


def write_dump_without_the_name(file, age_in_days, system=SYSTEM):
    write_cluster(*system)
    file.write_text(Path("../dump.json").read_text().replace(ALIASED, "damson-wiki"))
    modified = time.time() - age_in_days * 86400
    os.utime(file, (modified, modified))


def is_stopped_at_the_name(site, *flags):
    site.write("docs/work.md", f"I wrote {ALIASED}.\n")
    build = site.run("build", "--no-strict", *flags)
    assert bool(build.code) == ("docs/work.md:1" in build.output), build.output
    return bool(build.code)


def test_a_dump_with_fewer_kinds_than_the_snapshot_stops_at_the_snapshots_names(saved_from_whole_dump):
    Path("../dump.json").write_text(json.dumps(thing("v1", "Node", f"/{NODE}")))
    assert is_stopped_at_the_name(saved_from_whole_dump)


@pytest.mark.parametrize(("age_in_days", "stops"), [(0, False), (30, True)])
def test_a_name_that_a_whole_dump_lacks_only_stops_if_the_snapshot_is_newer(saved_from_whole_dump, age_in_days, stops):
    write_dump_without_the_name(Path("../dump.json"), age_in_days)
    assert is_stopped_at_the_name(saved_from_whole_dump) == stops


def test_an_old_whole_dump_stops_at_the_names_of_a_snapshot_of_one_namespace(site):
    Path("../dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": release(ALIASED)}))
    site.succeed("init", "--encrypt")
    shutil.rmtree(cache_folder())
    write_dump_without_the_name(Path("../dump.json"), age_in_days=30)
    assert is_stopped_at_the_name(site)


@pytest.mark.parametrize(("age_in_days", "stops"), [(0, False), (30, True)])
def test_a_name_that_another_dump_lacks_only_stops_if_the_cache_is_newer(site, age_in_days, stops):
    write_cluster(*SYSTEM)
    site.succeed("build", "--no-strict")
    write_dump_without_the_name(Path("../other.json"), age_in_days)
    assert is_stopped_at_the_name(site, "--from", "../other.json") == stops


@pytest.mark.parametrize(("ages_in_days", "stops"), [([30], True), ([30, 60], True), ([30, 0], False)])
@pytest.mark.parametrize("system", [SYSTEM, SYSTEM[1:]], ids=["with an ID", "without an ID"])
def test_only_a_newer_dump_in_the_same_place_makes_the_scan_forget_a_name(site, system, ages_in_days, stops):
    write_cluster(*system)
    site.succeed("build", "--no-strict")
    for age_in_days in ages_in_days:
        write_dump_without_the_name(Path("../dump.json"), age_in_days, system)
        site.succeed("build", "--no-strict")
    assert is_stopped_at_the_name(site) == stops


def test_a_name_that_only_a_servers_build_read_outlasts_an_older_dump(site):
    write_cluster(*SYSTEM)
    site.succeed("build", "--no-strict", "--into", "../www")
    write_dump_without_the_name(Path("../dump.json"), age_in_days=30)
    site.succeed("build", "--no-strict", "--into", "../www")
    assert is_stopped_at_the_name(site)


def write_dump_without_an_id(application, created_at, node_created_at):
    objects = release(application)
    for each in objects:
        each["metadata"]["creationTimestamp"] = created_at
    objects.append(thing("v1", "Node", f"/{NODE}", creationTimestamp=node_created_at))
    Path("../dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))


@pytest.mark.parametrize(("node_created_at", "stops"), [(JANUARY, False), (FEBRUARY, True)])
def test_without_an_id_the_scan_only_keeps_a_missing_name_if_the_cluster_was_reinstalled(site, node_created_at, stops):
    write_dump_without_an_id(ALIASED, JANUARY, JANUARY)
    site.succeed("build", "--no-strict")
    write_dump_without_an_id("damson-wiki", FEBRUARY, node_created_at)
    site.succeed("build", "--no-strict")
    assert is_stopped_at_the_name(site) == stops


def test_a_review_of_several_clusters_finds_a_name_that_only_a_snapshot_has(saved_from_whole_dump):
    site = saved_from_whole_dump
    Path("snapshot.age").rename("home.age")
    Path("../dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": SYSTEM}))
    Path("../edge.json").write_text(json.dumps(thing("v1", "Node", "/edge-nuc-01")))
    clusters = {
        "home": {"sources": {"kubernetes": {"dump": "../dump.json"}}, "snapshot": "home.age"},
        "edge": {"sources": {"kubernetes": {"dump": "../edge.json"}}},
    }
    site.configure(clusters=clusters, only=["applications"], max_age="36500d")
    site.write("docs/work.md", f"I bought {NODE}.\n")
    assert "docs/work.md:1" in site.run("build", "--no-strict").output
    assert "docs/work.md:1" in site.run("review", "--yes").output


def test_a_review_only_objects_to_a_hidden_name_in_text_that_is_published(site):
    site.write(f"docs/apps/{HIDDEN}.md", f"I wrote {HIDDEN}.\n")
    assert "keeps private" not in site.succeed("review", "--yes")
    site.write(f"docs/{HIDDEN}.md", f"I wrote {HIDDEN}.\n")
    Path(f"docs/{HIDDEN}.mp4").write_bytes(bytes(range(256)))
    refused = site.run("review", "--yes")
    assert f"docs/{HIDDEN}." not in refused.output
    assert (refused.code, "docs/….md:1: has a name that your site keeps private" in refused.output) == (1, True)


def test_a_strict_check_in_ci_only_asks_for_the_names_that_a_review_does(site, monkeypatch):
    parts = release(ALIASED, ALIASED, worker="redis:7", db="postgres:17")
    parts.append(thing("v1", "Namespace", f"/{ALIASED}"))
    write_cluster(*parts)
    run_in_terminal(site, "review")
    site.succeed("snapshot", "snapshot.age")
    site.succeed("check", "--strict", "--from", "snapshot.age")
    write_cluster(*parts, thing("v1", "Namespace", "/heron"), *release("heron", "heron"))
    site.succeed("snapshot")
    assert "to review" in site.refuse("check", "--strict", "--from", "snapshot.age")
    monkeypatch.delenv(VARIABLE)
    site.refuse("check", "--from", "snapshot.age", code=3)


def test_encrypting_never_deletes_a_private_snapshot_with_the_public_name(site):
    site.succeed("snapshot", "--private")
    Path("private.json").rename("snapshot.json")
    before = Path("snapshot.json").read_bytes()
    assert site.run("init", "--encrypt").code
    assert Path("snapshot.json").read_bytes() == before
