"""A status says what a host on a tailnet is called, and that name stays private."""

import html
import re
from dataclasses import replace

import pytest

from benchmarks.facts import read_objects
from kubefolio.collect.recording.states import take_state
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.privacy.decisions import Choice
from tests.model.manifests import deployment, service, thing
from tests.model.running import argo_application
from tests.privacy import public, redactor
from tests.privacy.test_review import review
from tests.rendering.single_cluster import render
from tests.scenarios import SITE

HOST = "wiki-1.tail0000.ts.net"
STATUS = {"loadBalancer": {"ingress": [{"hostname": HOST}, {"ip": "100.99.1.2"}]}}
BACKEND = {"service": {"name": "wiki", "port": {"number": 80}}}
TLS = [{"hosts": ["wiki"]}]
BALANCER = service("wiki/vpn", "wiki", type="LoadBalancer", loadBalancerClass="tailscale") | {"status": STATUS}


def ingress(status=STATUS, **spec):
    spec = {"ingressClassName": "tailscale", "defaultBackend": BACKEND} | spec
    return thing("networking.k8s.io/v1", "Ingress", "wiki/wiki", spec, status=status)


def read_wiki(*entrances):
    return read_objects([deployment("wiki/wiki"), service("wiki/wiki", ports=[{"port": 80}]), *entrances])


def list_hosts(facts):
    return {host for way in applications(facts)[0].ways for host in way.hosts}


@pytest.mark.parametrize(
    ("entrance", "host"),
    [
        (ingress(tls=TLS), HOST),
        (ingress(), HOST),
        (ingress(tls=TLS, rules=[{"host": "wiki"}]), HOST),
        (BALANCER, HOST),
        (ingress({}, tls=TLS), "wiki"),
        (ingress(ingressClassName="nginx", rules=[{"host": "wiki.example.org"}]), "wiki.example.org"),
    ],
)
def test_the_status_names_a_host_on_a_tailnet(entrance, host):
    assert list_hosts(read_wiki(entrance)) == {host}


@pytest.mark.parametrize(("status", "linked"), [(STATUS, {HOST}), ({}, set())])
def test_only_the_full_name_is_a_link(status, linked):
    files = render(read_wiki(ingress(status, tls=TLS)), replace(SITE, edition="private"))
    text = html.unescape("".join(file.content for file in files))
    assert set(re.findall(r'href="https://(wiki[^"/]*)', text)) == linked


@pytest.mark.parametrize("others", ["ask", "publish"])
def test_nothing_public_names_the_tailnet(others):
    from_tailnet = argo_application(source={"repoURL": "https://git.tail0000.ts.net/me/lab.git"})
    facts = read_wiki(ingress(tls=TLS), BALANCER, from_tailnet, deployment("wiki/bot", "hub.tail0000.ts.net/bot:1"))
    edition = public(facts, names=Choice(others="publish"), domains=Choice(others=others), reference="publish")
    assert b"tail0000" not in encode_snapshot(edition)
    assert "tail0000" not in repr(take_state(edition))
    assert [file.path for file in render(edition, SITE) if "tail0000" in file.content] == []


def test_the_owner_can_publish_a_host_on_a_tailnet():
    edition = public(read_wiki(ingress()), names=Choice(others="publish"), domains=Choice(publish=(HOST,)))
    assert list_hosts(edition) == {HOST}


@pytest.mark.parametrize("text", [f"move to {HOST}", f"https://{HOST}/health", f"{HOST}:443", "join tail0000.ts.net"])
def test_no_commit_message_or_label_names_the_tailnet(text):
    texts = redactor(read_wiki(ingress()), names=Choice(others="publish"), domains=Choice(others="publish")).texts
    assert "tail0000" not in texts.sentences(text) + texts.label(text)


@pytest.mark.parametrize("answer", ["alias", "publish"])
def test_a_review_neither_opens_the_tailnet_nor_closes_the_other_domains(answer):
    decisions = review({HOST: answer}, read_wiki(ingress()), domains=Choice(others="publish"))
    assert decisions.domains == Choice(others="publish")
    assert (HOST in decisions.names.publish) is (answer == "publish")
