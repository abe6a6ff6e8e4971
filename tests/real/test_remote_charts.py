"""Remote charts, pulled by the real Helm from nginx and from a registry."""

import os
import pty
import re
import select
import shutil
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

import pytest

from kubefolio.cli.advice.upkeep import list_other_warnings
from kubefolio.config.load import load_settings
from kubefolio.facts.problems import sum_up_charts
from kubefolio.sources.gitops.files.helm_program import run_helm
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from kubefolio.support.progress import listen
from tests.cli.test_init import CONFIG, run
from tests.real.servers import helm
from tests.real.servers.faults import delay
from tests.real.servers.faulty import faulty_http
from tests.real.servers.nginx import running_nginx
from tests.real.servers.ports import free_port
from tests.real.servers.programs import find_program
from tests.real.servers.registry import running_registry
from tests.reports import fail_at_problem
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import DEPLOYMENT, application, in_folder, release

CHART = {
    "Chart.yaml": "apiVersion: v2\nname: web\nversion: 7.1.0\nappVersion: 2.0.0",
    "templates/web.yaml": DEPLOYMENT.replace("nginx:1.25", "acme/web:{{ .Values.pin | default .Chart.AppVersion }}"),
    "templates/cache.yaml": DEPLOYMENT.replace("web", "cache").replace("nginx:1.25", "redis:8.2.1"),
    "templates/more.yaml": "{{ range .Values.parts }}\n---\n"
    + DEPLOYMENT.replace("name: web", "name: web-{{ . }}").replace("nginx:1.25", "acme/web:0.{{ . }}.0")
    + "{{ end }}",
    "templates/rest.yaml": """\
{{ if .Values.slow }}{{ range until 99999 }}{{ range until 99999 }}{{ end }}{{ end }}{{ end }}
{{ if .Values.broken }}{{ fail "broken on purpose" }}{{ end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec: {rules: [{host: "{{ .Release.Name }}.{{ .Release.Namespace }}.example.com"}]}
---
apiVersion: v1
kind: Secret
metadata: {name: web}
stringData: {key: canary}
""",
}
FLUX = """\
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {{name: web, namespace: web}}
spec: {{url: "oci://{registry}/charts/web", insecure: true, ref: {{tag: 0.0.1, digest: "{digest}"}}}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {{name: flux, namespace: web}}
spec:
  chartRef: {{kind: OCIRepository, name: web}}
  postRenderers: [{{kustomize: {{images: [{{name: acme/web, newTag: 5.0.0}}]}}}}]
"""
UNIT = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {{name: {0}, namespace: flux-system}}
spec:
  path: ./{0}
  sourceRef: {{kind: GitRepository, name: flux-system}}
"""
ADD_VARIABLE = """\
  patches:
    - target: {kind: Kustomization}
      patch: '[{"op": "add", "path": "/spec/postBuild", "value": {"substitute": {"PART": "7"}}}]'
"""


class Servers(NamedTuple):
    """Where the chart is published."""

    http: str
    registry: str
    digest: str


@pytest.fixture(scope="module")
def servers(tmp_path_factory):
    folder = tmp_path_factory.mktemp("charts")
    helm.run("package", write(folder / "web", CHART), "--destination", folder / "site")
    helm.run("repo", "index", folder / "site")
    with running_nginx(folder / "nginx", folder / "site") as nginx, running_registry(folder / "registry") as registry:
        helm.run("push", "--plain-http", folder / "site/web-7.1.0.tgz", f"oci://{registry}/charts")
        [tag] = folder.glob("registry/**/tags/7.1.0/current/link")
        yield Servers(nginx.url, registry, tag.read_text())


@pytest.fixture(autouse=True)
def helm_on_path(monkeypatch):
    monkeypatch.setenv("PATH", str(find_program("helm").parent), prepend=os.pathsep)


@pytest.fixture
def take_rendered(tmp_path, monkeypatch):
    """Return a function that gives the releases that Helm was run for since its last call."""
    script = f'#!/bin/sh\necho "$@" >> {tmp_path}/calls\nexec {find_program("helm")} "$@"\n'
    (write(tmp_path, {"bin/helm": script}) / "bin/helm").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path / "bin"), prepend=os.pathsep)

    def take():
        calls = (tmp_path / "calls").read_text().splitlines()
        (tmp_path / "calls").write_text("")
        return sorted(call.split()[-2] for call in calls if call.startswith("template"))

    return take


def of_chart(name, url, version="7.1.0", values="{}"):
    source = f'repoURL: "{url}", chart: web, targetRevision: "{version}", helm: {{valuesObject: {values}}}'
    return {f"apps/{name}.yaml": application(name, source)}


def read_applications(folder, files, **options):
    warnings = []
    facts = read(GitopsSettings(url=str(write(folder / "infra", files)), **options), folder / "cache", warnings.extend)
    return {declared.name: declared for declared in facts.declared}, warnings


def test_charts_are_rendered_with_the_owners_values_and_then_need_no_helm(servers, tmp_path, monkeypatch):
    files = {
        **of_chart("http", servers.http),
        **of_chart("oci", f"{servers.registry}/charts", values="{pin: 3.0.0}"),
        "apps/flux.yaml": FLUX.format(**servers._asdict()),
        "apps/umbrella.yaml": application("umbrella", in_folder("umbrella")),
        "umbrella/Chart.yaml": "apiVersion: v2\nname: umbrella\nversion: 0.0.0\n"
        f"dependencies: [{{name: web, alias: site, version: ^7, repository: '{servers.http}'}}]",
        "umbrella/Chart.lock": "dependencies: [{name: web, version: 7.1.0}]",
        "umbrella/values.yaml": "site: {pin: 4.0.0}",
        "apps/inflated.yaml": application("inflated", in_folder("inflated")),
        "inflated/kustomization.yaml": f"helmCharts: [{{name: web, version: 7.1.0, repo: '{servers.http}'}}]",
    }
    declared, warnings = read_applications(tmp_path, files, pull_charts=True)
    assert warnings == []
    assert {name: release.main_images for name, release in declared.items()} == {
        "http": ("acme/web:2.0.0",),
        "oci": ("acme/web:3.0.0",),
        "umbrella": ("acme/web:4.0.0",),
        "flux": ("acme/web:5.0.0",),
        "inflated": ("acme/web:2.0.0",),
    }
    assert [route.hosts for route in declared["oci"].routes] == [("oci.web.example.com",)]
    cached = b"".join(file.read_bytes() for file in tmp_path.glob("cache/charts/*.manifests"))
    assert b"redis:8.2.1" in cached
    assert b"canary" not in cached

    monkeypatch.setenv("PATH", "")
    assert read_applications(tmp_path, files, pull_charts=True) == (declared, [])
    shutil.rmtree(tmp_path / "cache")
    _, warnings = read_applications(tmp_path, files, pull_charts=True)
    assert [warning.text for warning in warnings] == [
        "gitops: pull_charts: helm isn't on the PATH. Install Helm 3.17 or newer"
    ]


def test_a_chart_that_fails_costs_only_its_own_details(servers, tmp_path):
    files = {
        **of_chart("fine", servers.http),
        **of_chart("gone", servers.http, "9.9.9"),
        **of_chart("range", servers.http, "7.*"),
        **of_chart("folder", f"file://{tmp_path}"),
        **of_chart("broken", servers.http, values="{broken: true, image: {tag: 3.0.0}}"),
    }
    declared, warnings = read_applications(tmp_path, files, pull_charts=True)
    assert {name: release.unknown for name, release in declared.items()} == {
        "fine": (),
        "gone": ("Helm couldn't pull its chart",),
        "range": ("its chart isn't pinned to one version",),
        "folder": ("its chart isn't in an HTTP or OCI repository",),
        "broken": ("Helm couldn't render its chart",),
    }
    assert declared["broken"].main_tag == "3.0.0"
    assert "can't pull the chart web 9.9.9" in warnings[0].text
    assert "broken on purpose" in warnings[1].text


def test_rendering_keeps_what_the_values_tell_unless_it_refutes_that(servers, tmp_path):
    files = {
        **of_chart(
            "web", servers.http, values="{pin: 3.0.0, image: {tag: 3.0.0}, parts: [1], url: 'http://db.data.svc'}"
        ),
        **of_chart("ignored", servers.http, values="{image: {tag: 9.0.0}}"),
        "apps/db.yaml": application("db", in_folder("db"), namespace="data"),
        "db/all.yaml": DEPLOYMENT + "---\n{apiVersion: v1, kind: Service, metadata: {name: db}}",
    }
    declared, _ = read_applications(tmp_path, files, pull_charts=True)
    web = declared["web"]
    assert (web.is_rendered, web.main_tag, web.has_guessed_version) == (True, "3.0.0", False)
    assert [connection.name for connection in web.connections] == ["db"]
    assert (declared["ignored"].main_tag, declared["ignored"].main_images) == ("", ("acme/web:2.0.0",))


def test_a_chart_that_renders_to_too_much_still_has_what_its_values_tell(servers, tmp_path):
    files = of_chart("web", servers.http, values=f"{{image: {{tag: 3.0.0}}, parts: {list(range(1000))}}}")
    declared, _ = read_applications(tmp_path, files, pull_charts=True, max_work=1)
    assert (declared["web"].main_tag, declared["web"].has_guessed_version) == ("3.0.0", True)


def test_endless_charts_take_no_time_from_others_and_only_changes_are_rendered_again(servers, tmp_path, take_rendered):
    files = of_chart("fine", servers.http) | of_chart("broken", servers.http, values="{broken: true}")
    for name in "ab":
        files |= of_chart(name, servers.http, values="{slow: true}")
    reports = []
    with listen(reports.append):
        declared, warnings = read_applications(tmp_path, files, pull_charts=True, max_render_s=1)
    assert [name for name in declared if declared[name].is_rendered] == ["fine"]
    assert "'a': Helm needs more than 1 s of CPU. Raise sources.gitops.max_render_s" in warnings[0].text
    assert any(re.fullmatch(r"rendering charts, [1-3] of 4, \d+ s", report) for report in reports)
    assert take_rendered() == ["a", "b", "broken", "fine"]

    assert read_applications(tmp_path, files, pull_charts=True, max_render_s=1) == (declared, warnings)
    assert take_rendered() == []
    files |= of_chart("a", servers.http) | of_chart("b", servers.http)
    read_applications(tmp_path, files, pull_charts=True, max_render_s=1)
    assert take_rendered() == ["a", "b"]
    read_applications(tmp_path, files, pull_charts=True, max_render_s=2)
    assert take_rendered() == ["broken"]


def test_a_release_is_only_rendered_as_it_is_deployed(servers, tmp_path, take_rendered):
    release = FLUX.format(**servers._asdict()) + "  values: {parts: ['${PART}']}"
    files = {
        "clusters/home/units.yaml": UNIT.format("units") + ADD_VARIABLE,
        "units/apps.yaml": UNIT.format("apps"),
        "apps/flux.yaml": release,
        "archive/old.yaml": release.replace("name: flux", "name: old"),
    }
    declared, _ = read_applications(tmp_path, files, pull_charts=True)
    assert take_rendered() == ["flux"]
    assert "web-7" in [workload.name for workload in declared["flux"].details[0].deployments]


def test_releases_that_are_applied_by_hand_are_rendered(servers, tmp_path, take_rendered):
    chart = f"name: web, version: 7.1.0, repo: '{servers.http}'"
    files = {
        "shop/kustomization.yaml": "namespace: shop\nresources: [base]",
        "shop/base/kustomization.yaml": f"helmCharts: [{{{chart}, releaseName: shop}}]",
        "blog/Chart.yaml": "apiVersion: v2\nname: blog\nversion: 0.0.0\n"
        f"dependencies: [{{{chart.replace('repo', 'repository')}}}]",
        "wiki/chart.yaml": "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: wiki}\n"
        f"spec: {{{chart.replace('name', 'chart')}}}",
    }
    read_applications(tmp_path, files, pull_charts=True)
    assert take_rendered() == ["blog", "shop", "wiki"]


@pytest.mark.usefixtures("own_cache")
@pytest.mark.parametrize("is_new", [True, False])
def test_init_renders_the_charts_only_after_a_yes(servers, tmp_path, monkeypatch, take_rendered, is_new):
    write(tmp_path / "infra", of_chart("web", servers.http) | of_chart("gone", servers.http, version="9.9.9"))
    (tmp_path / "site").mkdir()
    monkeypatch.chdir(tmp_path / "site")
    monkeypatch.setenv("KUBECONFIG", os.devnull)
    init = ("init", ".", "--name", "Ann", "--from", "../infra")
    defaults = [""] * 5
    if not is_new:
        assert "contacts their servers" not in run(*init, "--yes", answers=["y"])
        assert "contacts their servers" in run("init", "--address", "ann.example.org", answers=defaults)
        assert "kubefolio init --pull-charts" in run("doctor")
        assert not (tmp_path / "calls").exists()
    role = [""] if is_new else []
    said = run(*init, answers=[*role, "y", *defaults])
    assert said.count("contacts their servers") == 1
    assert said.count("can't pull the chart web 9.9.9") == 1
    assert load_settings(CONFIG).sources.gitops.pull_charts
    assert "--pull-charts" not in said + run("doctor")
    assert take_rendered() == ["web"]


@pytest.mark.usefixtures("own_cache")
@pytest.mark.parametrize("answer", ["y", "n"])
def test_init_keeps_what_try_was_told_about_the_charts(servers, tmp_path, monkeypatch, answer):
    write(tmp_path / "infra", of_chart("web", servers.http))
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", os.devnull)
    terminal, theirs = pty.openpty()
    command = [sys.executable, "-m", "kubefolio", "try", "infra", f"--port={free_port()}"]
    with subprocess.Popen(command, stdin=theirs, stdout=theirs, stderr=theirs) as child:
        os.close(theirs)
        os.write(terminal, f"{answer}\n".encode())
        said = b""
        while b"Open " not in said:
            said += os.read(terminal, 4096)
        child.send_signal(signal.SIGINT)
    os.close(terminal)
    assert b"contacts their servers" in said
    assert "contacts their servers" not in run("init", "site", "--name=Ann", "--deploy=none", answers=[""] * 6)
    assert load_settings(tmp_path / "site" / CONFIG).sources.gitops.pull_charts == (answer == "y")


@pytest.mark.usefixtures("own_cache")
def test_try_asks_shows_its_progress_and_remembers_no_failure_after_ctrl_c(servers, tmp_path):
    write(tmp_path / "infra", of_chart("a", servers.http) | of_chart("b", servers.http, values="{slow: true}"))
    terminal, theirs = pty.openpty()
    command = [sys.executable, "-m", "kubefolio", "try", tmp_path / "infra", f"--port={free_port()}"]
    with subprocess.Popen(command, stdin=theirs, stdout=theirs, stderr=theirs) as child:
        os.close(theirs)
        os.write(terminal, b"y\n")
        said = b""
        while b"rendering charts, 1 of 2" not in said and b"Open " not in said:
            said += os.read(terminal, 4096)
        child.send_signal(signal.SIGINT)
    os.close(terminal)
    assert b"contacts their servers" in said
    cached = Path(os.environ["XDG_CACHE_HOME"]).glob("**/charts/*")
    assert sorted(file.suffix for file in cached) == [".manifests", ".tgz"]


def test_no_server_is_contacted_without_the_option_and_a_silent_one_is_given_up(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(0)
        files = of_chart("web", f"http://127.0.0.1:{silent.getsockname()[1]}")
        read_applications(tmp_path, files)
        with pytest.raises(BlockingIOError):
            silent.accept()
        _, [warning] = read_applications(tmp_path, files, pull_charts=True, chart_timeout_s=0.3)
        assert "doesn't answer in time. Check the connection" in warning.text
        _, [warning] = read_applications(tmp_path, files, pull_charts=True, timeout_s=0.3)
        assert "doesn't answer in time" in warning.text


def test_a_silent_server_is_waited_for_once_and_gives_one_warning(tmp_path):
    with faulty_http() as server:
        server.faults.set("", delay(3600))
        files = {}
        for number in range(6):
            files |= of_chart(f"a{number}", f"{server.url}/{number}", version=f"7.1.{number}")
        for _ in range(2):
            _, warnings = read_applications(tmp_path, files, pull_charts=True, chart_timeout_s=2)
        assert len(server.faults.requests) <= 1
    (summary,) = sum_up_charts(warnings)
    assert len(list(list_other_warnings([summary]))) == len(warnings)


def test_silent_servers_share_one_limit_and_the_next_run_pulls_what_was_left(servers, tmp_path):
    with ExitStack() as stack:
        silent = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(7)]
        files = of_chart("web", servers.http)
        for number, server in enumerate(silent):
            files |= of_chart(f"a{number}", f"http://127.0.0.1:{server.getsockname()[1]}")
        _, warnings = read_applications(tmp_path, files, pull_charts=True, timeout_s=2)
        assert "left to the next run" in "".join(warning.text for warning in warnings)
        contacted, _, _ = select.select(silent, [], [], 0)
        assert contacted
        for server in contacted:
            server.close()  # another pull would be refused
        declared, warnings = read_applications(tmp_path, files, pull_charts=True, timeout_s=2)
    assert declared["web"].is_rendered
    assert ["try again in 5 minutes" in warning.text for warning in warnings] == [True] * 7


def test_invalid_inline_values_are_not_taken_for_the_charts_defaults(servers, tmp_path):
    source = f'repoURL: "{servers.http}", chart: web, targetRevision: 7.1.0, helm: {{values: "pin: [3"}}'
    declared, _ = read_applications(tmp_path, {"apps/web.yaml": application("web", source)}, pull_charts=True)
    assert "its helm.values isn't valid YAML" in repr(declared["web"])
    assert not declared["web"].images
    assert not declared["web"].is_rendered


def test_helm_has_neither_the_users_cluster_nor_their_plugins(tmp_path, monkeypatch):
    plugin = {"plugins/mine/plugin.yaml": "name: mine\nversion: 1.0.0\ncommand: 'true'"}
    kubeconfig = {"config": "current-context: a\ncontexts: [{name: a, context: {namespace: mine}}]"}
    write(tmp_path, plugin | kubeconfig)
    monkeypatch.setenv("HELM_PLUGINS", str(tmp_path / "plugins"))
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "config"))
    monkeypatch.setenv("HELM_KUBETOKEN", "mine")
    assert "mine" not in run_helm(["plugin", "list"], tmp_path, 60)
    assert "mine" not in run_helm(["env"], tmp_path, 60)


def test_a_pulled_chart_gives_the_rows_of_a_named_kind(tmp_path):
    topic = "apiVersion: queues.alder.example/v1\nkind: Topic\n"
    topic += "metadata: {name: '{{ .Release.Name }}', namespace: '{{ .Release.Namespace }}'}\n"
    chart = write(tmp_path / "web", CHART | {"templates/topic.yaml": topic})
    helm.run("package", chart, "--destination", tmp_path / "site")
    helm.run("repo", "index", tmp_path / "site")
    with running_nginx(tmp_path / "nginx", tmp_path / "site") as nginx:
        by_argo_cd = application("argo", f'repoURL: "{nginx.url}", chart: web, targetRevision: 7.1.0')
        source = "apiVersion: source.toolkit.fluxcd.io/v1\nkind: HelmRepository\n"
        source += f"metadata: {{name: charts, namespace: flux-system}}\nspec: {{url: '{nginx.url}'}}\n"
        files = {"argo.yaml": by_argo_cd, "source.yaml": source, "flux.yaml": release("flux", version="7.1.0")}
        settings = GitopsSettings(url=str(write(tmp_path / "infra", files)), pull_charts=True)
        (topics,) = read(
            settings, tmp_path / "cache", fail_at_problem, named=["topics.queues.alder.example"]
        ).named_kinds
    assert [(row.namespace, row.name) for row in topics.rows] == [("web", "argo"), ("web", "flux")]
    assert not topics.counts.gap()
