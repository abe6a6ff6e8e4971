"""The questions about what the internet reaches, and the lines that are suggested."""

import os
import pty
import signal
import subprocess

import pytest
import urllib3
import yaml
from click.testing import CliRunner
from msgspec import convert

from kubefolio.cli import main
from kubefolio.cli.advice.exposure import examine_exposure
from kubefolio.collect.stated.stated_exposure import add_exposure, resolve_exposure
from kubefolio.config.load import load_settings
from kubefolio.config.settings import Settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.model.applications import applications
from tests.cli.ticking import tick
from tests.forking import forked
from tests.model.manifests import deployment, service
from tests.model.reach import HOME, HOST, LAN_ONLY, TRAEFIK, TUNNEL, balancer, cluster, ingress, ingress_route, shop
from tests.real.servers.ports import free_port
from tests.real.servers.process import wait_until

BLOG = (
    deployment("blog/blog"),
    service("blog/blog"),
    ingress("traefik", "", place="blog/blog", hosts={"blog.example.org": "blog"}),
)
HIDDEN = (TUNNEL, TRAEFIK, ingress("traefik", ""), *BLOG)


def zones(facts):
    return [application.zone for application in applications(facts) if application.routes]


def test_a_list_without_a_tick_says_that_the_internet_reaches_nothing():
    facts = cluster(ingress(address=HOME))
    assert zones(facts) == ["unknown"]
    assert tick(facts).exposure.internet == ()
    assert zones(tick(facts)) == ["network"]


def test_doctor_offers_the_empty_list_if_there_is_no_way_in():
    (finding,) = examine_exposure(cluster(), "")
    assert finding.text.endswith("exposure: {internet: []}")
    assert not list(examine_exposure(cluster(internet=[]), ""))


def test_doctor_offers_the_empty_list_to_an_owner_who_has_only_named_private_entries():
    (finding,) = examine_exposure(cluster(TUNNEL, TRAEFIK, *BLOG, network=["class/traefik"]), "")
    assert "internet: []" in finding.text


def test_the_rest_never_includes_what_a_tunnel_reaches():
    facts = cluster(ingress_route(), *BLOG, rules=[{"hostname": "*.example.com", "service": "https://traefik.traefik"}])
    assert zones(facts) == ["unknown", "internet"]
    assert zones(tick(facts)) == ["network", "internet"]


def test_a_host_that_one_entrance_makes_public_is_never_closed_for_another():
    same_host = ingress("traefik", "", place="blog/api", hosts={HOST: "blog"})
    tunnel = [{"hostname": "blog.example.com", "service": "https://traefik.traefik"}]
    news = ingress("traefik", "", place="news/news", hosts={"blog.example.com": "news"})
    facts = cluster(ingress(), *BLOG, same_host, news, rules=tunnel)
    assert shop(tick(facts)).zone == "internet"
    assert HOST not in next(entry for entry in applications(facts) if entry.name == "blog").exposure.setting


def test_a_host_that_the_tunnel_leaves_out_is_suggested_without_its_entrance():
    rules = [{"hostname": "blog.example.org", "service": "https://traefik.traefik"}]
    assert (
        shop(cluster(ingress("traefik", ""), *BLOG, rules=rules)).exposure.setting
        == f'exposure: {{unknown: ["{HOST}"]}}'
    )


@pytest.mark.parametrize("can_ask", [True, False])
def test_doctor_first_offers_to_ask_the_tunnel(can_ask):
    (finding,) = examine_exposure(cluster(*HIDDEN), "", can_ask_tunnels=can_ask)
    assert ('tunnels to ["http://cloudflared.tunnel.svc:' in finding.text.splitlines()[1]) == can_ask


@pytest.mark.parametrize(
    "private",
    [
        ingress("tailscale", "", hosts={"": "shop"}),
        ingress("traefik", "", hosts={"shop.home.arpa": "shop"}),
        ingress("traefik", "", hosts={"shop.local.example.com": "shop"}),
        ingress("internal", HOME),
        balancer("shop/direct", HOME, to="shop"),
        ingress_route(match="Host(`shop.tail1234.ts.net`)"),
        ingress_route("lan"),
        ingress("nginx", "10.0.0.9", {"nginx.ingress.kubernetes.io/whitelist-source-range": "10.0.0.0/8"}),
    ],
    ids=["tailnet", "local host", "subdomain", "class", "load balancer", "tailnet host", "middleware", "annotation"],
)
def test_no_line_from_doctor_or_a_page_changes_a_zone_if_it_is_pasted(private):
    objects = (TUNNEL, TRAEFIK, LAN_ONLY, *BLOG, private)
    facts = cluster(*objects)
    (finding,) = examine_exposure(facts, "")
    on_pages = {application.exposure.setting for application in applications(facts)}
    for line in {finding.text.splitlines()[-1], *on_pages}:
        stated = convert(yaml.safe_load(line)["exposure"], StatedExposure)
        pasted = add_exposure(facts, Settings(exposure=stated))
        assert {application.zone for application in applications(pasted)} == {"unknown"}


@pytest.mark.slow
@pytest.mark.usefixtures("own_cache")
def test_try_shows_the_site_then_asks_and_init_keeps_the_answer(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    write_snapshot(cluster(*HIDDEN), tmp_path / "home.json")
    port = free_port()

    def read_home():
        return urllib3.request("GET", f"http://127.0.0.1:{port}/", timeout=100).data.decode()

    terminal, theirs = pty.openpty()
    command = [*forked("kubefolio"), "try", "home.json", f"--port={port}"]
    with subprocess.Popen(command, stdin=theirs, stdout=theirs, stderr=theirs) as child:
        os.close(theirs)
        try:
            said = b""
            while b"Internet  " not in said:
                said += os.read(terminal, 4096)
            assert said.index(b"Open ") < said.index(b"does the internet reach")
            assert "2 with a route or an open port" in read_home()
            os.write(terminal, b"2\n\n")
            wait_until(lambda: "reachable from the internet" in read_home(), "the page shows the answer")
        finally:
            child.send_signal(signal.SIGINT)
    os.close(terminal)
    assert child.returncode == 0
    CliRunner().invoke(main, ["init", "--name", "Ann", "--deploy", "none"])
    settings = load_settings(tmp_path / "portfolio/mkdocs.yml")
    assert HOST not in (tmp_path / "portfolio/mkdocs.yml").read_text()
    assert resolve_exposure(cluster(*HIDDEN), settings).internet == (f"{HOST}@class/traefik",)


@pytest.mark.parametrize("address", [HOME, ""])
def test_the_line_for_a_forwarded_port_names_the_local_hosts_that_it_opens(address):
    (finding,) = examine_exposure(cluster(ingress("nginx", address, hosts={HOST: "shop", "shop.lan": "shop"})), "")
    assert "A forwarded port would also open shop.lan." in finding.text
    assert "class/nginx" in finding.text.splitlines()[-1]


def test_doctor_finds_no_mistake_in_the_option_while_the_cluster_is_unread(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    options = {"sources": {"kubernetes": "homelab"}, "exposure": {"internet": ["class/traefik"]}}
    (tmp_path / "docs").mkdir()
    (tmp_path / "mkdocs.yml").write_text(yaml.safe_dump({"site_name": "Lab", "plugins": [{"kubefolio": options}]}))
    said = CliRunner().invoke(main, ["doctor"]).output
    assert "homelab can't be read" in said
    assert "Exposure" not in said
