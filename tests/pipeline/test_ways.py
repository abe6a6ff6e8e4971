"""Each way to publish meets each ordinary mishap: nothing known leaks, no loss is silent, and the last line is true."""

import json
import os
import re
import shlex
import shutil
import socket
import subprocess
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

import pytest
import yaml
from msgspec.structs import replace

from kubefolio.collect.policy import Policy
from kubefolio.collect.reading.last_data import find_last_data, find_sources_folder, list_last_data
from kubefolio.collect.stated.name_filter import ALL_NAMES
from kubefolio.config.load import load_settings
from kubefolio.config.project import load_project
from kubefolio.pipeline.rules import fold_alike
from kubefolio.support.files import cache_folder, find_asset
from tests.cli.writers.test_beside import git
from tests.editions import read_site
from tests.engines.sites import Outcome, SmallSite
from tests.forking import forked
from tests.pipeline.test_bad_days import describe_deployment, describe_object
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.faulty import faulty_http
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeconfig import write_kubeconfig
from tests.reports import add_texts

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

NODE = "loft-nuc-02"
TYPED = f"# Home\n\nLast week, {NODE} was slow.\n"
CLEAN = "found nothing private"
FILE = Path("mkdocs.yml")


class _Lab:
    """A cluster with one node and one application, and its Prometheus. Paths that match `refused` get `status`."""

    def __init__(self):
        self.refused = "^$"
        self.status = 403
        self.uid = "first"
        self.groups = ["apps/v1", "argoproj.io/v1alpha1"]
        self.installed = "2020-01-01T00:00:00Z"
        self.objects = {"nodes": [describe_object(NODE)], "deployments": [describe_deployment("jellyfin")]}

    def reinstall(self, uid):
        self.uid = uid
        self.installed = "2026-06-01T00:00:00Z"
        self.objects = {}

    def answer(self, request):
        if re.search(self.refused, request.path):
            return Answer(status=self.status)
        resource = request.path.partition("?")[0].rstrip("/").rpartition("/")[2]
        system = {"metadata": {"name": "kube-system", "uid": self.uid, "creationTimestamp": self.installed}}
        bodies = {
            "version": {"gitVersion": "v1.34.0"},
            "apis": {"groups": [{"versions": [{"groupVersion": group}]} for group in self.groups]},
            "namespaces": {"items": [system]},
            "query": {"status": "success", "data": {"resultType": "vector", "result": []}},
            "query_range": {"status": "success", "data": {"resultType": "matrix", "result": []}},
        }
        body = {"metadata": {}, "items": self.objects.get(resource, [])} | bodies.get(resource, {})
        return Answer(body=json.dumps(body).encode())


@pytest.fixture
def lab(tmp_path):
    lab = _Lab()
    with serving(lab.answer, Faults()) as lab.url:
        lab.sources = {"kubernetes": {"kubeconfig": str(write_kubeconfig(tmp_path / "lab", url=lab.url, token="t"))}}
        yield lab


def commit(folder="."):
    git("-C", str(folder), "add", "--all")
    git("-C", str(folder), "commit", "--allow-empty", "--message=Edit")


@pytest.fixture
def site(tmp_path, lab, monkeypatch):
    """Work in the site of that cluster."""
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", "0123456789abcdeffedcba987654321002468ace13579bdf0f1e2d3c4b5a6978")
    for role in ("AUTHOR", "COMMITTER"):
        monkeypatch.setenv(f"GIT_{role}_NAME", "Ada")
        monkeypatch.setenv(f"GIT_{role}_EMAIL", "ada@example.org")
    site = SmallSite(tmp_path / "web")
    site.configure(sources=lab.sources, only=["applications"])
    site.write("public.yml", "audit: hide\n")
    monkeypatch.chdir(site.folder)
    git("init")
    git("init", "--bare", "../pages.git")
    git("remote", "add", "origin", "https://github.com/me/web")
    git("remote", "add", "pages", f"file://{tmp_path}/pages.git")
    return site


class _Way:
    """Publishes the site in the current folder, on the laptop or in a new clone with an empty cache."""

    def __init__(self, name, site):
        self.name = name
        self.top = site.folder.parent
        self.folder = site.folder
        self.depth = 1
        self.reads_cluster = name.split()[0] not in ("pages", "image")
        self.command = self._set_up(site)

    def _set_up(self, site):
        if self.name == "pod":
            assert "--into=/srv/kubefolio" in (find_asset("chart", "deploy/chart") / "templates/site.yaml").read_text()
            return f"kubefolio build --into {self.top}/www --no-strict"  # one round of --every
        if "gh-deploy" in self.name:
            return "mkdocs gh-deploy --force --remote-name pages"
        if self.reads_cluster:
            return self.name
        site.succeed("init", "--deploy", self.name.split()[0], *["--no-encrypt"] * ("plain" in self.name))
        site.succeed("snapshot")
        (workflow,) = Path(".github/workflows").glob("*site*.yml")
        checkout = next(iter(yaml.safe_load(workflow.read_text())["jobs"].values()))["steps"][0]
        self.depth = checkout["with"].get("fetch-depth", 1)
        code = (Path("site.Dockerfile") if "image" in self.name else workflow).read_text()
        return re.search(r"kubefolio build [^\n\\]*", code)[0].replace("/srv/kubefolio", f"{self.top}/www")

    def publish(self, *flags, **environment):
        commit()
        if self.name == "pod":
            environment |= {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBEFOLIO_VOLUME": f"{self.top}/volume"}
        if "CI" in self.name:
            self.folder = self.top / "runner"
            shutil.rmtree(self.folder, ignore_errors=True)
            git("clone", *[f"--depth={self.depth}"] * bool(self.depth), Path.cwd().as_uri(), str(self.folder))
            git("-C", str(self.folder), "remote", "add", "pages", f"file://{self.top}/pages.git")
            environment["XDG_CACHE_HOME"] = str(self.folder / ".cache")
            if "image" not in self.name:  # Docker passes no variable into its build
                environment["CI"] = "true"
        program, *arguments = shlex.split(self.command)
        command = [*forked(program), *arguments, *flags]
        options = {"cwd": self.folder, "env": os.environ | environment, "capture_output": True, "text": True}
        done = subprocess.run(command, check=False, **options)
        return Outcome(done.returncode, done.stderr + done.stdout)

    def read(self, path):
        """Return a published file; empty if there's none."""
        if "gh-deploy" in self.name:
            command = ["git", "-C", "../pages.git", "show", f"gh-pages:{path}"]
            return subprocess.run(command, capture_output=True, text=True, check=False).stdout
        file = (self.top / "www/current/site" if "--into" in self.command else self.folder / "site") / path
        return file.read_text() if file.exists() else ""

    def forget(self):
        """Move to a new computer or pod."""
        for folder in (cache_folder() / "last", self.top / "volume", self.top / "www", self.folder / "site"):
            shutil.rmtree(folder, ignore_errors=True)


MISHAPS = {
    "the API is down": ("^/(?!prometheus)", 400),
    "the token has expired": ("^/(?!prometheus)", 401),
    "Prometheus is down": ("^/prometheus", 404),
    "Git is down": ("^$", 200),
    "two kinds are forbidden": ("/nodes|/deployments", 403),
}
# What becomes of a typed name; of each mishap; and of a typed name without any memory, if the API is down or forbids.
TABLE = {
    "kubefolio build": ("stops", "stops", "stops", "admits"),
    "mkdocs build": ("stops", "warns", "admits", "admits"),
    "gh-deploy": ("stops", "stops", "stops", "stops"),
    "gh-deploy in CI": ("stops", "stops", "stops", "stops"),
    "pod": ("stops", "warns", "stops", "admits"),
    "pages in CI": ("stops", "stops", "stops", "stops"),
    "image in CI": ("stops", "stops", "stops", "stops"),
    "pages, plain, on the laptop": ("stops", "stops", "admits", "admits"),
    "pages, plain, in CI": ("admits", "stops", "admits", "admits"),
}


def judge_typed_name(way):
    outcome = way.publish()
    assert CLEAN not in outcome.output
    assert NODE not in outcome.output
    if outcome.code:
        assert "Traceback" not in outcome.output
        assert NODE not in way.read("index.html")
        return "stops"
    assert re.search("cluster's names.* known here", outcome.output)
    return "admits"


def judge_loss(way, site):
    before = way.read("applications/inventory.csv")
    outcome = way.publish() if way.reads_cluster else site.run("snapshot")
    assert "To see why: kubefolio doctor" in outcome.output
    after = way.read("applications/inventory.csv")
    assert "Not in Git" not in after
    if outcome.code or way.name == "pod":
        assert after == before
    return "stops" if outcome.code else "warns"


@pytest.mark.parametrize("name", TABLE)
def test_each_way_meets_each_mishap(name, site, lab, tmp_path):
    typed, loss, *without_memory = TABLE[name]
    infra = tmp_path / "infra"
    manifest = {"apiVersion": "apps/v1", "kind": "Deployment"} | describe_deployment("jellyfin")
    manifest["metadata"] = {"name": "jellyfin", "namespace": "jellyfin"}
    del manifest["status"]
    SmallSite(infra).write("apps/jellyfin/deployment.yaml", yaml.safe_dump(manifest))
    git("init", str(infra))
    commit(infra)
    sources = {**lab.sources, "gitops": infra.as_uri(), "prometheus": f"{lab.url}/prometheus"}
    site.configure(sources=sources, only=["applications"], private_docs="/runbooks/")
    site.write("docs/runbooks/restore.md", "# Restore\n\nThe disk is behind the marmalade.\n")
    way = _Way(name.replace(",", ""), site)
    first = way.publish()
    assert (first.code, CLEAN in first.output) == (0, typed == "stops"), first.output
    assert "The same" in way.read("applications/inventory.csv")

    git("mv", "docs/runbooks/restore.md", "docs")
    assert "what was private would be public now" in way.publish().output
    assert way.read("restore/index.html") == ""
    git("mv", "docs/restore.md", "docs/runbooks")
    assert way.publish().code == 0

    for mishap, (lab.refused, lab.status) in MISHAPS.items():
        moved = infra.rename(tmp_path / "away" if mishap == "Git is down" else infra)
        assert judge_loss(way, site) == loss, mishap
        moved.rename(infra)

    site.write("docs/index.md", TYPED)
    assert judge_typed_name(way) == typed  # while its kind is still forbidden
    lab.refused = "^$"
    assert judge_typed_name(way) == typed
    for mishap, expected in zip(("the API is down", "two kinds are forbidden"), without_memory, strict=True):
        lab.refused, lab.status = MISHAPS[mishap]
        way.forget()
        assert judge_typed_name(way) == expected, mishap


def test_gh_deploy_needs_the_loss_accepted_once_also_without_a_record(site, lab):
    way = _Way("gh-deploy in CI", site)
    lab.refused = "/"
    assert "set KUBEFOLIO_ACCEPT_LOSS=1 once" in way.publish().output
    assert way.read("index.html") == ""
    assert way.publish(KUBEFOLIO_ACCEPT_LOSS="1").code == 0
    assert way.publish().code == 0


def test_a_new_pod_takes_the_owners_fallback(site, lab):
    site.succeed("snapshot", "snapshot.json")
    site.configure(sources=lab.sources, only=["applications"], snapshot="snapshot.json")
    lab.refused, lab.status = MISHAPS["the API is down"]
    outcome = _Way("pod", site).publish()
    assert outcome.code == 0
    assert "not for the cluster's names" in outcome.output.splitlines()[-1]


def test_a_name_that_is_online_already_is_in_the_last_line(site, lab):
    way = _Way("pod", site)
    nodes = lab.objects.pop("nodes")
    site.write("docs/index.md", TYPED)
    assert CLEAN in way.publish().output
    lab.objects["nodes"] = nodes
    assert way.publish().output.endswith("The site has private data that was online already\n")


def test_an_accepted_loss_keeps_its_names_on_the_laptop_and_in_the_encrypted_snapshot(site, lab):
    way = _Way("pages in CI", site)
    lab.refused = "/nodes"
    site.succeed("build", "--accept-loss")
    site.succeed("snapshot", "--accept-loss")
    site.write("docs/index.md", TYPED)
    assert "docs/index.md:3" in way.publish().output
    way.command = "mkdocs build"  # reads the cluster, and finds the snapshot beside it
    assert "docs/index.md:3" in way.publish().output
    Path("snapshot.age").unlink()
    assert "docs/index.md:3" in site.run("build").output


def test_a_snapshot_that_is_newer_than_the_memory_may_have_other_names(site):
    preview()
    with pytest.MonkeyPatch.context() as elsewhere:
        elsewhere.setenv("CI", "true")
        site.succeed("snapshot", "snapshot.json")
    assert "only some of the cluster's names" in site.succeed("build", "--from", "snapshot.json")
    shutil.rmtree("site")
    assert "only some of the cluster's names" in site.succeed("check", "--from", "snapshot.json")


# --- check


@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
@pytest.mark.parametrize(
    ("text", "code"), [(NODE, 1), ("192.168.1.20", 1), ("[gone](gone.md)", 1), (f"TODO: {NODE}", 0)]
)
def test_check_agrees_with_build(site, lab, engine, text, code):
    site.configure(sources=lab.sources, engine=engine)
    site.write("docs/index.md", f"# Home\n\n{text}\n")
    assert [site.run(command).code for command in ("check", "build")] == [code, code]


def test_check_scans_the_markdown_where_a_plugin_is_missing(site):
    FILE.write_text(FILE.read_text().replace("plugins:\n", "plugins:\n- not-installed\n"))
    assert "only scanned as they're written" in site.succeed("check")
    site.write("docs/index.md", TYPED)
    site.write("docs/a.csv", "192.168.1.20")
    assert re.findall(r"✗.* (docs/\S+):", site.refuse("check")) == ["docs/a.csv:1", "docs/index.md:3"]


def test_check_fails_at_a_mistake_in_the_settings(site):
    FILE.write_text(f"{FILE.read_text()}nav: 3\n")
    assert "'nav'" in site.refuse("check")


@pytest.mark.parametrize("status", [401, 403])
def test_check_is_unverified_while_one_of_two_clusters_gives_nothing(site, lab, status):
    site.succeed("snapshot", "snapshot.json")
    site.configure(clusters={"home": {"sources": lab.sources}, "edge": {"snapshot": "snapshot.json"}})
    lab.refused, lab.status = "/v1", status
    output = site.refuse("check", code=3)
    assert "? home: " in output
    assert "add --from" not in output


def test_one_of_two_clusters_is_not_all_that_the_site_may_name(site, lab):
    site.succeed("snapshot", "snapshot.json")
    lab.uid = "second"
    site.configure(clusters={"home": {"sources": lab.sources}, "edge": {"snapshot": "snapshot.json"}})
    site.succeed("build")
    for command in ("check", "build"):
        assert "only some of the cluster's names" in site.succeed(command, "--from", "home")


def test_build_stops_at_an_unpublished_name_as_check_does(site, lab):
    lab.objects["deployments"].append(describe_deployment("zorbledger"))
    site.write("docs/index.md", "# Home\n\nLast week, zorbledger was slow.\n")
    for command in ("check", "build"):
        outcome = site.run(command)
        assert outcome.code == 1
        assert outcome.output.count("docs/index.md:3: name: a name that you haven't published") == 1
        assert "zorbledger" not in outcome.output


# --- a cluster that was installed again


def preview():
    """Read as a preview does, and return the file that it names for the old cluster."""
    told = []
    now = datetime(2026, 1, 2, tzinfo=UTC)
    read_site(load_settings(FILE), now, policy=Policy(is_serving=True), config_file=FILE, report=add_texts(told))
    return next((Path(line.split()[-1]) for line in told if "serve --from" in line), None)


@pytest.mark.parametrize("has_new_address", [False, True])
def test_the_old_data_outlasts_any_number_of_empty_clusters(site, lab, tmp_path, has_new_address):
    assert preview() is None
    if has_new_address:
        write_kubeconfig(tmp_path / "lab", url=f"{lab.url}/new", token="t")
    for attempt in range(10):
        lab.reinstall(f"attempt-{attempt}")
        for lab.refused in ("/namespaces", "^$"):
            old = preview()
        assert NODE in old.read_text()
    assert len(list_last_data(load_project(FILE))) == 8
    site.succeed("build", "--private", "--no-strict", "--from", str(old))
    assert "jellyfin" in site.read("site-private/applications/index.html")
    site.configure(sources=lab.sources, rebuilt_from=[old.stem.rpartition("-")[2]])
    assert preview() is None


def test_the_old_clusters_names_stop_a_build_until_a_review_accepts_them(site, lab):
    preview()
    lab.reinstall("second")
    site.write("docs/index.md", TYPED)
    assert "docs/index.md:3" in site.run("build").output
    site.succeed("review", "--yes", "--accept-text")
    site.succeed("build")


@pytest.mark.usefixtures("site")
def test_a_second_cluster_beside_the_first_is_no_rebuild(lab, tmp_path):
    preview()
    write_kubeconfig(tmp_path / "lab", url=f"{lab.url}/staging", token="t")
    lab.uid = "staging"
    assert preview() is None


@pytest.mark.parametrize("has_new_address", [False, True])
@pytest.mark.usefixtures("site")
def test_the_file_of_1_7_0_survives_a_rebuild(lab, tmp_path, has_new_address):
    preview()
    (file,) = list_last_data(load_project(FILE))
    data = file.read_bytes()
    released = find_sources_folder(FILE, load_settings(FILE).sources) / "cluster.json"
    released.parent.mkdir()
    file.rename(released)
    index = find_last_data(FILE.resolve()) / "cluster.paths"
    index.write_bytes(bytes(released))
    if has_new_address:
        write_kubeconfig(tmp_path / "lab", url=f"{lab.url}/new", token="t")
    lab.reinstall("second")
    assert preview().read_bytes() == data
    assert not index.exists()


@pytest.mark.usefixtures("site")
def test_an_empty_cluster_replaces_nothing_even_if_no_id_can_be_read(lab):
    lab.refused = "/namespaces"
    preview()
    lab.reinstall("second")
    for _ in range(2):
        assert NODE in preview().read_text()


@pytest.mark.usefixtures("site")
def test_a_role_that_loses_the_namespaces_with_a_rebuild_still_leads_to_the_old_data(lab):
    preview()
    lab.reinstall("second")
    lab.refused = "/namespaces"
    for _ in range(2):
        assert NODE in preview().read_text()


@pytest.mark.usefixtures("site")
def test_a_cluster_that_refuses_the_account_takes_no_kind_from_the_last_data(lab):
    def read():
        settings = replace(load_settings(FILE), edition="private")
        return read_site(settings, datetime.now(UTC), policy=Policy(is_serving=True), config_file=FILE).facts

    lab.groups.append("velero.io/v1")
    lab.objects["backups"] = [describe_object("nightly-1")]
    read()
    lab.reinstall("second")
    lab.groups.pop()
    lab.refused = "/v1"
    assert [backup.name for backup in read().backups.known] == ["nightly-1"]


def test_the_command_for_the_old_site_works_with_several_clusters_and_before_the_new_one_answers(site, lab, tmp_path):
    site.configure(
        clusters={"home": {"sources": lab.sources}, "edge": {"snapshot": "edge.json"}}, only=["applications"]
    )
    preview()
    write_kubeconfig(tmp_path / "lab", url=f"{lab.url}/new", token="t")
    lab.refused = "/"
    flags = re.search("serve (--from .*)", site.succeed("build", "--private", "--no-strict", "--into", "www"))[1]
    site.succeed("build", "--private", *flags.split())
    assert "jellyfin" in site.read("site-private/applications/index.html")


def test_a_former_nodes_name_may_be_todays_software(site, lab):
    lab.objects["nodes"] = [describe_object("uptime-kuma")]
    preview()
    lab.reinstall("second")
    lab.objects["deployments"] = [describe_deployment("uptime-kuma")]
    assert CLEAN in site.succeed("build")


def test_ci_says_that_an_empty_cluster_replaces_the_site_and_uses_the_old_snapshots_names(site, lab):
    way = _Way("gh-deploy in CI", site)
    way.publish()
    site.succeed("snapshot", "../snapshot.age")
    lab.reinstall("second")
    assert "set KUBEFOLIO_ACCEPT_LOSS=1 once" in way.publish().output
    output = way.publish(KUBEFOLIO_ACCEPT_LOSS="1").output
    assert "replaces the site of another cluster" in output
    assert CLEAN not in output + way.publish().output
    Path("../snapshot.age").rename("snapshot.age")
    site.write("docs/index.md", TYPED)
    assert judge_typed_name(way) == "stops"


@pytest.mark.parametrize("flags", [(), ("--no-strict",), ("--markdown", "pages")])
def test_an_empty_successor_only_gets_the_site_with_the_flags_that_are_advised(site, lab, flags):
    site.configure(sources={**lab.sources, "prometheus": f"{lab.url}/prometheus"}, only=["applications"])
    site.succeed("build", *flags)
    lab.reinstall("second")
    lab.refused, lab.status = MISHAPS["Prometheus is down"]
    output = site.refuse("build", *flags, code=3)
    assert "The site is from another cluster" in output
    site.succeed("build", *flags, *re.search(r"add (--.*?)\.", output)[1].split())


@pytest.mark.parametrize(("uid", "flags"), [("first", ()), ("second", ("--no-strict", "--into", "www"))])
def test_the_same_cluster_and_an_unattended_builder_may_publish_an_empty_site(site, lab, uid, flags):
    site.succeed("build", *flags)
    lab.reinstall(uid)
    site.succeed("build", *flags)


def test_a_stopped_build_says_that_it_has_read_another_cluster(site, lab):
    site.succeed("build")
    lab.uid = "second"
    site.write("docs/index.md", "# Home\n\n[Git](app:gitea)\n")
    assert "replaces the site of another cluster" in site.refuse("build")


# --- one cause, one message


@pytest.fixture
def proxied(site, lab, monkeypatch):
    """Return a built site whose Prometheus is behind the API server's proxy."""
    # The Service's name is tried too, and mustn't reach a DNS server.
    monkeypatch.setattr(socket, "getaddrinfo", partial(socket.getaddrinfo, flags=socket.AI_NUMERICHOST))
    site.configure(sources={**lab.sources, "prometheus": "http://store.metrics.svc:9090"}, only=["applications"])
    site.succeed("build")
    return site


def test_a_lockout_is_named_once_with_advice_that_works(proxied, lab):
    proxied.succeed("snapshot")
    lab.refused = "/v1"
    assert "nothing in it can be listed" in proxied.refuse("snapshot", code=3)
    assert "add --accept-loss --no-strict." in proxied.refuse("build", code=3)
    assert proxied.succeed("build", "--private", "--no-strict").count("may not list") == 1
    assert "from other sources" not in proxied.succeed("build", "--accept-loss", "--no-strict")


def test_an_expired_login_asks_for_a_new_one(proxied, lab):
    lab.refused, lab.status = "/", 401
    for command in ("build", "snapshot", "check"):
        assert proxied.run(command).output.count("Log in again") == 1


def test_prometheus_is_not_blamed_while_the_cluster_is_down(proxied, tmp_path):
    write_kubeconfig(tmp_path / "lab", url="http://127.0.0.1:9", token="t")
    for command in ("build", "check"):
        output = proxied.run(command).output
        assert len(re.findall("can't be reached|doesn't answer", output)) == 1
    output = proxied.refuse("doctor")
    assert "doesn't answer at 127.0.0.1:9" in output
    assert "- Prometheus  not known" in output


def test_an_api_server_that_has_failed_is_not_asked_for_prometheus(proxied, tmp_path):
    with faulty_http() as server:
        write_kubeconfig(tmp_path / "lab", url=server.url, token="t")
        proxied.refuse("build")
    assert [request.path for request in server.faults.requests] == ["/version"]


def test_unknown_applications_are_counted_and_the_advised_command_lists_them(proxied, lab):
    names = ["gitea", "grafana", "immich", "plex"] * 2
    mistakes = [ALL_NAMES.explain_unknown_application(name) for name in names]
    (folded,) = fold_alike(mistakes)
    assert "(and 3 more)" in folded.text
    proxied.write("docs/a.md", "---\nprivate: true\n---\n" + "".join(f"[It](app:{name})\n\n" for name in names))
    lab.reinstall("second")
    lab.refused, lab.status = "/proxy", 404
    output = proxied.succeed(*folded.text.partition("kubefolio ")[2].split())
    assert all(f"unknown application '{name}'" in output for name in names)
