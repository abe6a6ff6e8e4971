"""Links to runbooks and dashboards, from annotations to the private site."""

import html
import json

import pytest

from kubefolio.facts.links import find_links
from kubefolio.integrations import KINDS
from kubefolio.sources.kubernetes.objects import ListedObjects
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, labels
from tests.yaml_text import dump_documents

URL = "https://wiki.example.org/zorblat?a=1|2&b=c@d#top"


@pytest.mark.parametrize(
    ("key", "value", "title"),
    [
        ("a8r.io/runbook", f"{URL}\n", "Runbook"),
        ("a8r.io/logs", URL.replace("//", "//me:hunter2@"), "Logs"),
        ("link.argocd.argoproj.io/external-link", URL, "External link"),
        ("link.argocd.argoproj.io/a", f"My Grafana|{URL}", "My Grafana"),
    ],
)
def test_a_link_keeps_its_query_and_loses_its_password(key, value, title):
    assert find_links({key: value, "example.org/runbook": URL}) == ((title, URL),)


@pytest.mark.parametrize(
    "value", ["javascript:alert(1)//https://a.example", "A|data:,b", "//a.example", "#ops", "https://a.${DOMAIN}/", 7]
)
def test_only_http_and_https_urls_are_links(value):
    assert find_links({"a8r.io/runbook": value}) == ()


@pytest.mark.parametrize("ready", [1, "not a number"])
def test_a_page_of_the_api_gives_each_object_its_own_links(ready):
    items = [deployment("a/plain", ready=ready), deployment("a/linked", annotations={"a8r.io/runbook": URL})]
    listing = ListedObjects(next(kind for kind in KINDS if kind.field == "deployments"))
    listing.add_page(json.dumps({"items": items}).encode())
    assert {fact.name: fact.links for fact in listing.facts if fact.links} == {"linked": (("Runbook", URL),)}


@pytest.mark.slow
@pytest.mark.parametrize("sources", [{"gitops": "infra"}, {"kubernetes": {"dump": "infra/gitea/all.yaml"}}])
def test_only_the_private_site_has_the_links(tmp_path, sources):
    url = URL + "x" * 600
    workload = deployment("gitea/gitea", labels=labels(name="gitea"), annotations={"a8r.io/runbook": url}, uid="1")
    site = SmallSite(tmp_path)
    site.configure(sources=sources, only=["applications"])
    site.write("infra/gitea/all.yaml", dump_documents([workload]))
    site.succeed("build", "--no-strict")
    site.succeed("snapshot")
    assert (tmp_path / "snapshot.age").exists()
    assert [path.name for path, data in site.read_all().items() if b"zorblat" in data] == ["all.yaml"]
    site.succeed("build", "--no-strict", "--private")
    assert f'href="{url}"' in html.unescape(site.read("site-private/applications/gitea/index.html"))


def test_a_link_needs_a_well_formed_host():
    hosts = ["[bad", "[bad]", "bad]", ":80", "wiki:port", "...", "[fd00::1]:3000", "wiki:8080"]
    assert [host for host in hosts if find_links({"a8r.io/runbook": f"http://{host}"})] == hosts[-2:]
