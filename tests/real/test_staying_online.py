"""A real cluster fails, or takes rights away: the site stays online, and worse data never replaces better."""

from __future__ import annotations

import json
from base64 import urlsafe_b64decode
from hashlib import sha256

import pytest

from kubefolio.collect.reading.last_data import list_last_data
from kubefolio.config.project import load_project
from kubefolio.facts.factset import cluster_of
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.publish.record import read_record
from tests.engines.sites import ENGINES, SmallSite
from tests.real.conftest import PODS
from tests.real.servers import faults
from tests.real.servers.faulty import faulty_proxy, prometheus_answer

POD_LISTS = r"/pods\?"
PODS_OF_ALL_NAMESPACES = r"^/api/v1/pods\?"
ALL_LISTS = r"^/apis?/.+"
EVERYTHING = "^/"


@pytest.fixture
def proxy(servers, bare_apiserver):
    """Return a fault-injecting proxy in front of the API server."""
    return servers.enter_context(faulty_proxy(bare_apiserver))


@pytest.fixture
def sources(proxy):
    return {"kubernetes": {"kubeconfig": str(proxy.kubeconfig)}}


@pytest.fixture
def site(tmp_path, sources):
    site = SmallSite(tmp_path)
    site.configure(sources=sources)
    return site


def read_pod_count(site):
    measures = json.loads(site.read("site/facts.json"))["measures"]
    return next(measure for measure in measures if measure["id"] == "pods.total")


def move_to_another_cluster(site, *names):
    """Make stored files those of another cluster."""
    cluster = cluster_of(read_snapshot(site.folder / "snapshot.json"))
    assert cluster
    for name in names:
        site.write(name, site.read(name).replace(cluster, "0" * len(cluster)))


def test_a_snapshot_keeps_what_can_no_longer_be_read(site, proxy):
    site.succeed("snapshot", "snapshot.json")
    for path, status in ((POD_LISTS, 500), (ALL_LISTS, 401), (ALL_LISTS, 403), (PODS_OF_ALL_NAMESPACES, 403)):
        proxy.faults.clear()
        proxy.faults.set(path, faults.status(status))
        output = site.refuse("snapshot", code=3)
        assert ("nothing in it can be listed" if path == ALL_LISTS else "has data that can't be read now") in output
        assert ("Log in again" in output) == (status == 401)


def test_a_loss_is_accepted_once(site, proxy):
    site.succeed("snapshot", "snapshot.json")
    proxy.faults.set(POD_LISTS, faults.status(403))
    output = site.refuse("snapshot", code=3)
    assert "may not list pods" in output
    assert "add --accept-loss" in output
    site.succeed("snapshot", "--accept-loss")
    site.succeed("snapshot")
    assert read_snapshot(site.folder / "snapshot.json").pods.value.cause == "forbidden"


def test_a_kind_that_was_uninstalled_is_no_loss(site, proxy):
    site.succeed("snapshot", "snapshot.json")
    proxy.faults.set(POD_LISTS, faults.status(404))
    site.succeed("snapshot")
    assert read_snapshot(site.folder / "snapshot.json").pods.value.cause == "absent"


def test_a_snapshot_keeps_the_answer_to_a_query_that_fails_now(site, start_faulty_http):
    prometheus = start_faulty_http({"/api/v1/query": prometheus_answer([])})
    site.configure(sources={"prometheus": prometheus.url})
    site.succeed("snapshot", "snapshot.json")
    prometheus.faults.set("node_cpu", faults.status(422))
    assert "add --accept-loss" in site.refuse("snapshot", code=3)


def test_a_cluster_that_lists_nothing_gives_no_snapshot_and_no_site(site, proxy):
    proxy.faults.set(ALL_LISTS, faults.status(403))
    assert "nothing in it can be listed" in site.refuse("snapshot", code=3)
    assert "nothing in it can be listed" in site.refuse("build")


def test_a_snapshot_replaces_no_other_file(site):
    assert "is for the history" in site.refuse("snapshot", "history.jsonl", code=2)
    site.succeed("snapshot", "snapshot.json")
    site.write("copy.jsonl", site.read("history.jsonl"))
    site.write("findings.json", '{"schema": 1, "findings": []}')
    for name in ("mkdocs.yml", "copy.jsonl", "findings.json"):
        assert "Choose another file" in site.refuse("snapshot", name, "--accept-loss")


def test_files_of_another_cluster_are_refused_before_the_first_write(site):
    site.succeed("snapshot", "snapshot.json")
    move_to_another_cluster(site, "snapshot.json", "history.jsonl")
    assert "snapshot.json: is from another cluster" in site.refuse("snapshot")
    assert "is the history of another cluster" in site.refuse("snapshot", "--accept-loss")


def test_the_snapshot_of_another_cluster_is_no_fallback(site, sources, proxy, monkeypatch):
    monkeypatch.setenv("CI", "true")  # on the owner's computer, the last data would stand in
    site.succeed("snapshot", "snapshot.json")
    move_to_another_cluster(site, "snapshot.json")
    site.configure(sources=sources, snapshot="snapshot.json")
    proxy.faults.set(POD_LISTS, faults.status(500))
    assert "snapshot.json: is from another cluster" in site.refuse("build")
    site.succeed("build", "--no-strict")
    assert read_pod_count(site)["value"] is None


@pytest.mark.parametrize("engine", ENGINES)
def test_a_site_keeps_what_can_no_longer_be_read(tmp_path, engine, sources, proxy):
    site = SmallSite(tmp_path, engine)
    site.configure(sources=sources)
    site.succeed("build")
    proxy.faults.set(POD_LISTS, faults.status(403))
    assert "add --accept-loss" in site.refuse("build", code=3)
    site.succeed("build", "--accept-loss")
    assert read_pod_count(site)["value"] is None


def test_pages_for_another_generator_keep_what_can_no_longer_be_read(site, proxy):
    site.succeed("build", "--markdown", "pages")
    proxy.faults.set(ALL_LISTS, faults.status(401))
    assert "add --accept-loss" in site.refuse("build", "--markdown", "pages", code=3)


def test_a_failed_source_is_published_as_its_last_data_with_their_date(site, proxy):
    site.succeed("build", "--no-strict")
    live = read_pod_count(site)
    history = site.read("history.jsonl")
    for path, status in ((POD_LISTS, 403), (EVERYTHING, 401)):
        proxy.faults.set(path, faults.status(status))
        site.succeed("build", "--no-strict")
        kept = read_pod_count(site)
        assert (kept["value"], kept["from_snapshot"]) == (len(PODS), True)
        assert kept["observed_at"] == live["observed_at"]
        assert "showing data from" in site.read("site/evidence/index.html")
        assert "showing data from" not in site.read("site/index.html"), "it has no cluster data"
        assert read_record(site.folder / "site").sources_failed == 1
    assert site.read("history.jsonl") == history

    config_file = site.folder / "mkdocs.yml"
    for file in list_last_data(load_project(config_file)):
        file.unlink()
    assert "The site has data that can't be read now" in site.refuse("build", "--no-strict", code=3)

    proxy.faults.clear()
    site.succeed("build", "--no-strict")
    assert read_record(site.folder / "site").problems == 0


def test_a_new_pod_has_the_last_data_from_the_volume(site, proxy, tmp_path_factory, monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_VOLUME", str(tmp_path_factory.mktemp("volume")))
    site.succeed("build", "--no-strict")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path_factory.mktemp("cache")))
    proxy.faults.set(EVERYTHING, faults.status(503))
    site.succeed("build", "--no-strict")
    kept = read_pod_count(site)
    assert (kept["value"], kept["from_snapshot"]) == (len(PODS), True)


def test_the_gate_still_knows_what_is_private_while_the_cluster_is_away(site, proxy):
    site.write("docs/index.md", "# Home\n\nMy node is attic-box-7.\n")
    nodes = {"items": [{"metadata": {"name": "attic-box-7"}}]}
    proxy.faults.set(r"^/api/v1/nodes\?", faults.reply(faults.Answer(200, json.dumps(nodes).encode())))
    assert "the new site was refused" in site.run("build", "--no-strict").output
    proxy.faults.set(EVERYTHING, faults.status(401))
    assert "the new site was refused" in site.refuse("build", "--no-strict")


@pytest.mark.parametrize("engine", ENGINES)
def test_the_cluster_signs_the_published_facts_or_no_page_says_so(tmp_path, engine, sources, proxy, bare_apiserver):
    bare_apiserver.kubectl("create", "serviceaccount", engine)  # of no kind that's read
    sources["kubernetes"]["signed_by"] = f"default/{engine}"
    site = SmallSite(tmp_path, engine)
    site.configure(sources=sources)
    site.succeed("build")
    token = json.loads(site.read("site/facts.signature.json"))["statement"]
    statement = json.loads(urlsafe_b64decode(token.split(".")[1] + "=="))
    digest = sha256((tmp_path / "site/facts.json").read_bytes()).hexdigest()
    assert statement["aud"] == [f"sha256:{digest}"]
    assert "kf-signed" in site.read("site/evidence/index.html")

    proxy.faults.set("/token$", faults.status(403))
    assert site.run("build").code == 3
    assert "can't create a token" in site.succeed("build", "--no-strict")
    assert "kf-signed" not in site.read("site/evidence/index.html")
    assert not (tmp_path / "site/facts.signature.json").exists()
