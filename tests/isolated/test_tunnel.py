"""Asking cloudflared for its rules, through a real API server's proxy.

cloudflared needs Cloudflare, so a stand-in answers. It follows `metrics/metrics.go` and `GetVersionedConfigJSON`.
"""

import json
import threading
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
import yaml
from click.testing import CliRunner
from msgspec.structs import replace

from kubefolio.cli import main
from kubefolio.cli.setup.tunnels import ask_tunnels
from kubefolio.config.load import load_settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.sources import kubernetes
from kubefolio.sources.kubernetes.tunnels import ask_named, record_answers
from tests.editions import answered
from tests.model.manifests import service, thing
from tests.privacy import public
from tests.real.servers.etcd import removing_new_objects
from tests.real.servers.network import add_host
from tests.real.servers.process import wait_until
from tests.real.servers.traefik import build_traefik
from tests.reports import fail_at_problem

URL = "http://cloudflared.tunnel.svc:2000"
TO_TRAEFIK = "https://traefik.traefik.svc.cluster.local"
METRICS = service("tunnel/cloudflared", ports=[{"port": 2000}])
ZONES = {"shop": "internet", "wiki": "network", "hook": "internet", "db": "inside"}


def config(version, *rules):
    request = {"httpHostHeader": "", "noTLSVerify": True, "access": {"teamName": "unkept", "audTag": ["unkept"]}}
    ingress = [
        {"hostname": host, "path": None, "service": origin, "Handlers": None, "originRequest": request}
        for host, origin in rules
    ]
    return json.dumps(
        {"version": version, "config": {"ingress": ingress, "warp-routing": {}, "originRequest": request}}
    )


REMOTE = config(
    7,
    ("shop.example.com", TO_TRAEFIK),
    ("planted.example.org", "http://me:unkept@hook.hook:80"),
    ("", "http_status:404"),
)
WAITING = config(-1, ("", "http_status:503"))
LOCAL = config(-1, ("wiki.example.com", TO_TRAEFIK), ("", "http_status:404"))
OLDER = config(6, ("wiki.example.com", TO_TRAEFIK), ("", "http_status:404"))


def build_workload(place, replicas=1, **container):
    namespace, name = place.split("/")
    pod = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": name, **container}]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": pod}
    return [thing("v1", "Namespace", f"/{namespace}"), thing("apps/v1", "Deployment", place, spec)]


@pytest.fixture(scope="module")
def settings(cluster):
    """Return how to read a cluster whose tunnel has a token and no Service, as with upstream's chart."""
    objects = build_traefik("traefik") + build_workload(
        "tunnel/cloudflared",
        replicas=2,
        image="cloudflare/cloudflared:2026.1.1",
        command=["cloudflared", "tunnel", "--no-autoupdate", "--metrics", "0.0.0.0:2000", "run"],
        env=[{"name": "TUNNEL_TOKEN", "value": "unkept"}],
    )
    for name in ZONES:
        objects += [
            *build_workload(f"{name}/{name}", image=f"acme/{name}:1"),
            service(f"{name}/{name}", ports=[{"port": 80}]),
        ]
    for name in ("shop", "wiki"):
        rule = {"match": f"Host(`{name}.example.com`)", "services": [{"name": name, "port": 80}]}
        objects.append(thing("traefik.io/v1alpha1", "IngressRoute", f"{name}/{name}", {"routes": [rule]}))
    cluster.apply(objects)
    cluster.assign_address("traefik", "traefik", "192.168.7.200")
    cluster.wait_for_rollout("tunnel", "deployment/cloudflared")
    return kubernetes.KubernetesSettings(kubeconfig=str(cluster.server.kubeconfig))


@pytest.fixture
def answers(cluster, settings):  # noqa: ARG001
    """Return what each replica answers, by its address."""
    by_address = {pod["status"]["podIP"]: REMOTE for pod in cluster.pods("tunnel")}

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            body = by_address[self.connection.getsockname()[0]]
            self.send_response_only(200 if body and self.path == "/config" else 404)
            self.end_headers()
            self.wfile.write(body.encode())

    with ThreadingHTTPServer(("", 2000), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield by_address
        server.shutdown()


def read(settings):
    return FactSet(**kubernetes.read(settings, datetime.now(UTC), lambda _: None, fail_at_problem))


@pytest.fixture(scope="module")
def facts(settings):
    return read(settings)


def zones(facts):
    return {application.name: application.zone for application in applications(facts) if application.name in ZONES}


@pytest.mark.usefixtures("answers")
def test_only_the_option_that_init_writes_lets_a_build_ask(settings, tmp_path, monkeypatch):
    assert set(zones(read(settings)).values()) == {"unknown"}
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", settings.kubeconfig)
    done = CliRunner().invoke(main, ["init", "--from", "-", "--name", "Ann", "--deploy", "none"])
    assert "Read the rules of the tunnel tunnel/cloudflared, through the API server" in done.output
    written = load_settings(tmp_path / "portfolio/mkdocs.yml")
    assert (written.sources.kubernetes.tunnels, written.exposure) == ((URL,), None)
    facts = read(written.sources.kubernetes)
    assert zones(answered(facts)) == ZONES
    assert b"unkept" not in encode_snapshot(facts)
    assert b"planted" not in encode_snapshot(public(facts))


@pytest.mark.usefixtures("answers")
def test_a_site_that_exists_gets_the_option_too(settings, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", settings.kubeconfig)
    (tmp_path / "docs").mkdir()
    (tmp_path / "mkdocs.yml").write_text("site_name: Notes\n")
    CliRunner().invoke(main, ["init", "--from", "-"])
    assert load_settings(tmp_path / "mkdocs.yml").sources.kubernetes.tunnels == (URL,)


@pytest.mark.parametrize(
    ("bodies", "problem"),
    [
        ((WAITING, WAITING), "none have arrived"),
        ((LOCAL, LOCAL), "none have arrived"),
        ((REMOTE, OLDER), "replicas disagree"),
        ((REMOTE, WAITING), "replicas disagree"),
        ((REMOTE, ""), "HTTP 404"),
        ((REMOTE, "<html>"), "isn't cloudflared's"),
        ((config(1), config(1)), "isn't cloudflared's"),
    ],
    ids=["waiting", "local", "older", "one waits", "silent", "HTML", "empty"],
)
def test_without_one_clear_answer_nothing_is_known(settings, facts, answers, bodies, problem):
    answers.update(zip(list(answers), bodies, strict=True))
    asked = ask_tunnels(facts, settings)
    assert problem in asked.findings[0].text
    assert (asked.urls, set(zones(asked.facts).values())) == ((), {"unknown"})


def test_a_failure_in_a_mesh_names_the_likely_cause(settings, facts, answers):
    answers.update(dict.fromkeys(answers, ""))
    in_mesh = tuple(replace(pod, proxy="ambient") for pod in facts.pods.known)
    meshed = replace(facts, pods=replace(facts.pods, value=in_mesh))
    assert "make port 2000 PERMISSIVE" in ask_tunnels(meshed, settings).findings[0].text
    assert "PERMISSIVE" not in ask_tunnels(facts, settings).findings[0].text


@pytest.mark.usefixtures("answers")
def test_the_proxy_of_its_service_is_enough(cluster, facts, tmp_path):
    kubeconfig = yaml.safe_load(cluster.server.kubeconfig.read_text())
    kubeconfig["users"][0]["user"]["as"] = "viewer"
    (tmp_path / "config").write_text(yaml.safe_dump(kubeconfig))
    viewer = kubernetes.KubernetesSettings(kubeconfig=str(tmp_path / "config"))
    assert "you may not get pods/proxy" in ask_tunnels(facts, viewer).findings[0].text
    with removing_new_objects(cluster.server):
        cluster.apply([METRICS])
        cluster.server.kubectl("create", "clusterrole", "viewer", "--verb=get", "--resource=services/proxy")
        cluster.server.kubectl("create", "clusterrolebinding", "viewer", "--clusterrole=viewer", "--user=viewer")
        facts = read(kubernetes.KubernetesSettings(kubeconfig=str(cluster.server.kubeconfig)))
        wait_until(lambda: ask_tunnels(facts, viewer).urls, "the Service has endpoints")
        assert zones(answered(ask_tunnels(facts, viewer).facts)) == ZONES


def test_a_pod_asks_through_the_service_that_init_advises(cluster, settings, facts, answers):
    _, (problem,) = ask_named(facts, [URL], None)
    assert "it has no Service" in problem
    _, *command = ask_tunnels(facts, settings, for_pod=True).findings[-1].text.splitlines()[-1].split()
    add_host("cloudflared.tunnel.svc", next(iter(answers)))
    with removing_new_objects(cluster.server):
        cluster.apply(cluster.server.kubectl(*command))
        facts = read(settings)
    (answer,), problems = ask_named(facts, [URL], None)
    assert (answer.rules[0].host, problems) == ("shop.example.com", [])
    answers.update(dict.fromkeys(answers, ""))
    in_mesh = tuple(replace(pod, proxy="ambient") for pod in facts.pods.known)
    _, (problem,) = ask_named(replace(facts, pods=replace(facts.pods, value=in_mesh)), [URL], None)
    assert "set istio.ambient" in problem


def test_a_url_without_cloudflared_is_never_asked(facts):
    answers, (problem,) = ask_named(facts, ["http://shop.shop.svc:80"], None)
    assert not answers
    assert "no cloudflared runs" in problem


def test_a_tunnel_that_falls_silent_turns_nothing_private(facts):
    answers, _ = ask_named(facts, [URL], None)
    silent = replace(facts, exposure=StatedExposure(()), **record_answers(facts, answers))
    assert set(zones(silent).values()) == {"unknown"}
