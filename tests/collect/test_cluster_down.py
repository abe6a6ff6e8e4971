"""While the cluster is down, a preview shows its last data, and a stopped build names the private site it leaves."""

import json
import os
import stat
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from kubefolio.authoring.application_names import ApplicationNames
from kubefolio.collect.policy import Policy
from kubefolio.collect.reading.last_data import find_last_data
from kubefolio.config.load import load_settings
from kubefolio.facts.merge import seen
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.rendering.components.notice import PageOptions, build_notices
from kubefolio.support.files import cache_folder
from tests.editions import read_site
from tests.engines.sites import ENGINES, SmallSite
from tests.forking import forked
from tests.pipeline.test_bad_days import describe_deployment
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeconfig import write_kubeconfig
from tests.real.servers.preview import serve

pytestmark = pytest.mark.usefixtures("own_cache")


class _Api:
    """An API server with one Deployment. It answers with `status` for the paths that contain `refused`."""

    def __init__(self, name):
        self.name = name
        self.refused = "nothing"
        self.status = 403
        self.sources = {}

    def answer(self, request):
        if self.refused in request.path:
            return Answer(status=self.status)
        bodies = {
            "version": {"gitVersion": "v1.34.0"},
            "apis": {"groups": [{"versions": [{"groupVersion": "apps/v1"}]}]},
            "deployments": {"items": [describe_deployment(self.name)]},
        }
        resource = request.path.partition("?")[0].rstrip("/").rpartition("/")[2]
        return Answer(body=json.dumps({"metadata": {}, "items": []} | bodies.get(resource, {})).encode())


def run_api(name, folder):
    api = _Api(name)
    with serving(api.answer, Faults()) as url:
        api.sources = {"kubernetes": {"kubeconfig": str(write_kubeconfig(folder / name, url=url, token="t"))}}
        yield api


@pytest.fixture
def home(tmp_path):
    yield from run_api("zebrabank", tmp_path)


@pytest.fixture
def edge(tmp_path):
    yield from run_api("okapi", tmp_path)


@pytest.fixture
def read(tmp_path):
    """Return a function that reads a site on a day of January, and returns each Deployment with its data's day."""

    def read_on(day, *, is_serving=True, **options):
        SmallSite(tmp_path).configure(edition="private", **options)
        file = tmp_path / "mkdocs.yml"
        now = datetime(2026, 1, day, tzinfo=UTC)
        edition = read_site(load_settings(file), now, policy=Policy(is_serving=is_serving), config_file=file)
        readings = [cluster.facts.deployments for cluster in edition.clusters]
        return {fact.name: reading.origin.observed_at.day for reading in readings for fact in seen(reading)}

    return read_on


@pytest.mark.slow
@pytest.mark.parametrize("refused", ["/", "/v1/"])
def test_each_cluster_keeps_its_data_and_its_date_until_it_is_back(read, home, edge, refused):
    clusters = {"home": {"sources": home.sources}, "edge": {"sources": edge.sources}}
    read(2, clusters=clusters)
    home.refused = refused
    for day in (3, 4):
        assert read(day, clusters=clusters) == {"zebrabank": 2, "okapi": day}
    home.refused = "nothing"
    assert read(5, clusters=clusters) == {"zebrabank": 5, "okapi": 5}


def test_a_name_that_the_last_data_lacks_sends_nobody_to_the_dead_cluster(tmp_path, read, home):
    read(2, sources=home.sources)
    home.refused = "/"
    file = tmp_path / "mkdocs.yml"
    edition = read_site(load_settings(file), datetime.now(UTC), policy=Policy(is_serving=True), config_file=file)
    names = ApplicationNames(edition, "", "")
    assert names.judge("ledger") is None
    (advice,) = names.describe_unmatched()
    assert advice.endswith("Otherwise, check them against the Applications page")


def test_neither_another_cluster_nor_a_build_gets_the_data(read, home, edge):
    read(2, sources=home.sources)
    home.refused = edge.refused = "/"
    assert read(3, sources=edge.sources) == {}
    assert read(3, sources=home.sources, is_serving=False) == {}
    assert read(3, sources=home.sources) == {"zebrabank": 2}


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", ["build", "build --private", "build --no-strict", "build --markdown pages", "check", "snapshot", "diff"]
)
def test_each_command_that_reads_the_cluster_writes_the_same_copy(tmp_path, read, home, command):
    read(2, sources=home.sources)
    site = SmallSite(tmp_path)
    site.configure(sources=home.sources)
    if command == "diff":
        site.succeed("snapshot")
    home.name = "okapi"
    site.succeed(*command.split())
    home.refused = "/"
    assert set(read(3, sources=home.sources)) == {"okapi"}
    (file,) = cache_folder().glob("last/*/cluster*.json")
    assert [stat.S_IMODE(path.stat().st_mode) for path in (file, file.parent)] == [0o600, 0o700]


@pytest.mark.slow
def test_check_writes_the_copy_of_a_site_whose_file_has_another_name(tmp_path, read, home):
    site = SmallSite(tmp_path)
    site.configure(sources=home.sources)
    (tmp_path / "mkdocs.yml").rename(tmp_path / "lab.yml")
    subprocess.run([*forked("kubefolio"), "check", "-f", "lab.yml"], cwd=tmp_path, check=True)
    home.refused = "/"
    assert set(read(3, sources=home.sources)) == {"zebrabank"}


def test_a_snapshot_of_one_cluster_is_the_last_data_of_a_site_with_several(tmp_path, read, home, edge):
    clusters = {"home": {"sources": home.sources}, "edge": {"sources": edge.sources}}
    SmallSite(tmp_path).configure(clusters=clusters)
    SmallSite(tmp_path).succeed("snapshot", "--from", "home")
    home.refused = "/"
    assert set(read(3, clusters=clusters)) == {"zebrabank", "okapi"}


@pytest.mark.parametrize("refused", ["/", "deployments"])
def test_a_build_that_fails_to_read_leaves_the_good_data(read, home, refused):
    read(2, sources=home.sources, is_serving=False)
    home.refused = refused
    assert read(3, sources=home.sources, is_serving=False) == {}
    home.refused = "/"
    assert read(4, sources=home.sources) == {"zebrabank": 2}


def test_the_notice_has_the_date_of_the_oldest_data(read, home):
    read(2, sources=home.sources, is_serving=False)
    home.refused = "deployments"
    read(3, sources=home.sources, is_serving=False)
    home.refused = "/"
    read(4, sources=home.sources)
    (file,) = cache_folder().glob("last/*/cluster*.json")
    facts = read_snapshot(file)
    assert "2 Jan 2026" in build_notices(facts, PageOptions())[0].replace("\N{NO-BREAK SPACE}", " ")
    assert "3 Jan 2026" in build_notices(facts, PageOptions(), ("pods",))[0].replace("\N{NO-BREAK SPACE}", " ")


def test_a_build_in_ci_keeps_nothing(read, home, monkeypatch):
    monkeypatch.setenv("CI", "true")
    assert read(2, sources=home.sources, is_serving=False) == {"zebrabank": 2}
    assert not list(cache_folder().glob("last/*/cluster*.json"))


def test_what_a_build_of_1_6_0_left_joins_the_copy(tmp_path, read, home):
    read(2, sources=home.sources)
    (file,) = cache_folder().glob("last/*/cluster*.json")
    older = file.read_bytes()
    read(3, sources=home.sources)
    find_last_data(tmp_path / "site").mkdir()
    file.rename(find_last_data(tmp_path / "site") / "cluster.json")
    file.write_bytes(older)
    os.utime(file, (0, 0))
    home.refused = "/"
    assert read(4, sources=home.sources) == {"zebrabank": 3}
    assert list(cache_folder().glob("last/*/cluster*.json")) == [file]
    assert read_snapshot(file).deployments.origin.observed_at.day == 3


@pytest.mark.slow
def test_only_a_build_that_is_not_strict_has_the_last_data_and_a_public_one_redacts_it(tmp_path, read, home):
    site = SmallSite(tmp_path)
    read(2, sources=home.sources)
    site.configure(sources=home.sources, only=["applications", "data"])
    site.write("public.yml", "names: {publish: [zebrabank]}\n")
    home.refused = "/"
    site.refuse("build")
    assert "snapshot: kubefolio snapshot" not in site.succeed("build", "--no-strict")
    assert "zebrabank" in site.read("site/applications/index.html")
    site.write("public.yml", "")
    site.succeed("build", "--no-strict")
    assert "showing data from" in site.read("site/applications/index.html")
    assert "zebrabank" not in site.read("site/applications/index.html")


@pytest.mark.slow
def test_a_preview_without_its_sources_gives_one_warning_with_the_age(tmp_path):
    site = SmallSite(tmp_path / "notes")
    for api in run_api("zebrabank", tmp_path):
        site.configure(sources=api.sources, only=["applications", "data"], old_facts="fail")
        file = site.folder / "mkdocs.yml"
        read_site(load_settings(file), datetime.now(UTC) - timedelta(days=3), config_file=file)
    with serve(site.folder, "kubefolio", "serve") as preview:
        preview.wait_for("This data is 3 days old", "applications/")
        preview.wait_for_message("kubernetes: reading failed, so the preview shows data from 3 days ago.")
        assert preview.log.read_text().count("!") == 1


def test_a_kind_that_the_role_has_lost_is_not_shown(read, home):
    read(2, sources=home.sources)
    home.refused = "deployments"
    assert read(3, sources=home.sources) == {}


def test_only_the_owner_reads_the_data_and_a_damaged_copy_is_replaced(read, home):
    read(2, sources=home.sources)
    (file,) = cache_folder().glob("last/*/cluster*.json")
    assert [stat.S_IMODE(path.stat().st_mode) for path in (file, file.parent)] == [0o600, 0o700]
    file.write_text("{")
    home.refused = "/"
    assert read(3, sources=home.sources) == {}
    home.refused = "nothing"
    read(4, sources=home.sources)
    assert "zebrabank" in file.read_text()


def test_a_cache_that_cannot_be_written_stops_nothing(read, home):
    (cache_folder() / "last").touch()
    assert read(2, sources=home.sources) == {"zebrabank": 2}


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
def test_a_preview_that_starts_without_the_cluster_has_the_last_data(tmp_path, engine):
    site = SmallSite(tmp_path / "notes", engine)
    for api in run_api("zebrabank", tmp_path):
        site.configure(sources=api.sources, only=["applications", "data"])
        with serve(site.folder, "kubefolio", "serve", engine=engine) as preview:
            preview.wait_for("zebrabank", "applications/")
    for options in ((), ("--public",)):
        with serve(site.folder, "kubefolio", "serve", *options, engine=engine) as preview:
            preview.wait_for("is unreachable; showing data from", "applications/")
            assert ("zebrabank" in preview.read("applications/")) == (not options)


def run_mkdocs(site, *arguments):
    command = [*forked("mkdocs"), *arguments]
    return subprocess.run(command, cwd=site.folder, capture_output=True, text=True, check=False)


@pytest.mark.slow
@pytest.mark.parametrize(
    "outage", ["refused", "cut dump", "deleted dump", "deleted repository", "deleted kubeconfig", "other sources"]
)
def test_the_scan_knows_the_private_names_of_the_last_data_even_if_no_page_shows_it(tmp_path, home, outage):
    site = SmallSite(tmp_path / "notes")
    dump = tmp_path / "dump.json"
    dump.write_text(json.dumps({"apiVersion": "apps/v1", "kind": "Deployment"} | describe_deployment("zebrabank")))
    sources = {"kubernetes": {"dump": "../dump.json"}} if "dump" in outage else home.sources
    create_repository(tmp_path / "infra")
    site.configure(sources={**sources, "gitops": {"url": "../infra"}})
    site.write("public.yml", "names: {hide: [zebra*]}\n")
    site.succeed("build")
    home.refused = "/"
    dump.write_text("{")
    if outage == "deleted dump":
        dump.unlink()
    if outage == "deleted repository":
        (tmp_path / "infra").rename(tmp_path / "moved")
    if outage == "deleted kubeconfig":
        Path(home.sources["kubernetes"]["kubeconfig"]).unlink()
    if outage == "other sources":
        site.configure(sources=sources)
    site.write("docs/mine.md", "I run zebrabank.\n")
    build = run_mkdocs(site, "build")
    assert build.returncode == 1
    assert "docs/mine.md:1" in build.stderr
    assert "docs/mine.md:1" in site.refuse("build", "--no-strict", "--accept-loss")


@pytest.mark.parametrize("refused", ["/", "deployments"])
def test_the_scan_has_the_names_from_all_of_the_sites_sources_even_after_an_accepted_loss(
    tmp_path, home, edge, refused
):
    site = SmallSite(tmp_path)
    site.write("public.yml", "names: {hide: [zebra*]}\n")

    def list_known(sources, **policy):
        site.configure(sources=sources)
        file = tmp_path / "mkdocs.yml"
        edition = read_site(load_settings(file), datetime.now(UTC), policy=Policy(**policy), config_file=file)
        return {known.value for known in edition.known_values}

    assert "zebrabank" in list_known(home.sources)
    assert "zebrabank" in list_known(edge.sources)
    home.refused = refused
    changed = {**home.sources, "gitops": {"url": "infra"}}
    for _ in range(2):
        assert "zebrabank" in list_known(changed)
    home.refused = "deployments"
    assert "zebrabank" in list_known(changed, accepts_loss=True)


@pytest.mark.parametrize("is_server_first", [True, False])
def test_a_build_for_a_server_and_a_plain_one_scan_with_each_others_names(tmp_path, home, is_server_first):
    site = SmallSite(tmp_path)
    site.configure(sources=home.sources)
    site.write("public.yml", "names: {hide: [zebra*]}\n")
    file = tmp_path / "mkdocs.yml"
    for is_server in (is_server_first, not is_server_first):
        policy = Policy(last_data=find_last_data(tmp_path / "www") if is_server else None)
        edition = read_site(load_settings(file), datetime.now(UTC), policy=policy, config_file=file)
        assert "zebrabank" in {known.value for known in edition.known_values}
        home.refused = "/"


def create_repository(folder):
    folder.mkdir(exist_ok=True)
    for command in ("init", "config user.name Ada", "config user.email ada@example.org", "commit --allow-empty -m Go"):
        subprocess.run(["git", *command.split()], cwd=folder, capture_output=True, check=True)


@pytest.mark.slow
def test_gh_deploy_keeps_the_site_that_is_online_unless_a_snapshot_stands_in(tmp_path, home):
    site = SmallSite(tmp_path / "notes")
    site.configure(sources=home.sources, only=["applications", "data"])
    site.write("public.yml", "names: {publish: [zebrabank]}\n")
    create_repository(site.folder)
    create_repository(tmp_path / "remote")
    subprocess.run(["git", "remote", "add", "origin", "../remote"], cwd=site.folder, check=True)

    def deploy(code):
        deployed = run_mkdocs(site, "gh-deploy")
        assert deployed.returncode == code, deployed.stderr
        assert ("KUBEFOLIO_ACCEPT_LOSS=1" in deployed.stderr) == bool(code)
        command = ["git", "show", "gh-pages:applications/index.html"]
        return subprocess.check_output(command, cwd=tmp_path / "remote", encoding="utf-8")

    page = deploy(0)
    assert "zebrabank" in page
    site.succeed("snapshot", "snapshot.json")
    for refused in ("/v1/", "/"):
        home.refused = refused
        assert deploy(1) == page
    home.refused = "/apis/apps"
    home.status = 500
    assert deploy(1) == page
    site.configure(sources={"gitops": {"url": "../gone"}})
    assert deploy(1) == page
    site.configure(sources=home.sources, only=["applications", "data"], snapshot="snapshot.json")
    assert "showing data from" in deploy(0)
