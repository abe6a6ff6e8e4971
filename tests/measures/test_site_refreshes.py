"""The site's own refreshes aren't the owner's deployments."""

import json
import re
from datetime import UTC, datetime, timedelta

import pytest
import yaml
from bs4 import BeautifulSoup
from msgspec.structs import replace

from kubefolio.collect.recording.states import take_state
from kubefolio.collect.stated.site_applications import mark_site_applications
from kubefolio.facts.delivery import ManagedObject
from tests.engines.sites import SmallSite
from tests.measures.test_delivery import EXAMPLE, at, changed, deployed, measure, metrics, record, with_commits
from tests.model.manifests import deployment, thing
from tests.scenarios.objects import U, found

NOW = datetime.now(UTC)
REFRESHES = (31, 25, 19, 13, 7, 1)


def list_times(hours):
    return [f"{NOW - timedelta(hours=back):%Y-%m-%dT%H:%M:%SZ}" for back in hours]


def argocd(name, hours):
    history = [
        {"id": id_, "revision": f"{id_ + 10:x}" * 40, "deployedAt": time} for id_, time in enumerate(list_times(hours))
    ]
    spec = {"destination": {"server": "https://kubernetes.default.svc", "namespace": name}}
    resources = [{"group": "apps", "kind": "Deployment", "namespace": name, "name": name}]
    status = {"history": history, "resources": resources}
    return thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec) | {"status": status}


def flux(name, hours):
    history = [
        {"version": number, "chartVersion": f"1.0.{number}", "lastDeployed": time, "status": "deployed"}
        for number, time in enumerate(list_times(hours), 1)
    ]
    return thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", f"{name}/{name}", {}) | {
        "status": {"history": history[::-1]}
    }


def define(resource):
    """Return the definition of a resource's kind, which shows that no other controller is installed."""
    group, _, version = resource["apiVersion"].partition("/")
    plural = f"{resource['kind'].lower()}s"
    spec = {
        "group": group,
        "names": {"kind": resource["kind"], "plural": plural},
        "scope": "Namespaced",
        "versions": [{"name": version, "served": True, "storage": True}],
    }
    return thing("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"/{plural}.{group}", spec)


@pytest.mark.slow
@pytest.mark.parametrize("controller", [argocd, flux])
@pytest.mark.parametrize("way", ["public", "private", "snapshot", "encrypted"])
def test_a_site_only_counts_and_lists_the_owners_deployments(tmp_path, monkeypatch, controller, way):
    objects = [controller("freshrss", (300, 100)), controller("notes", REFRESHES), controller("notes-collector", (5,))]
    objects += [deployment("freshrss/freshrss"), deployment("notes/notes"), define(objects[0])]
    site = SmallSite(tmp_path)
    site.write("dump.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    names = {"publish": ["freshrss"]}
    site.write("public.yml", yaml.safe_dump({"deployment": ["notes", "notes-collector"], "names": names}))
    site.configure(sources={"kubernetes": {"dump": "dump.json"}}, only=["delivery", "evidence"])
    if snapshot := {"snapshot": "snapshot.json", "encrypted": "snapshot.age"}.get(way):
        site.succeed("snapshot", str(tmp_path / snapshot))
        site.configure(snapshot=snapshot, only=["delivery", "evidence"])
    if way == "private":
        monkeypatch.setenv("KUBEFOLIO_EDITION", "private")
    site.write("docs/index.md", "# Home\n\nDeployed [0](measure:delivery.deployments) times.\n")
    site.succeed("build", "--no-strict")

    (file,) = tmp_path.rglob("delivery/index.html")
    delivery = BeautifulSoup(file.read_text(), "html.parser")
    home = BeautifulSoup((file.parents[1] / "index.html").read_text(), "html.parser")
    assert re.search(r"Deployed (.*) times", home.text)[1] == "2"
    assert ["freshrss" in line.text.lower() for line in delivery.select(".kf-earlier li")] == [True]


def test_failed_syncs_outages_and_commits_of_the_site_change_no_metric():
    owners = deployed(at(1, "12:00"), at(20, "12:00"))
    failing = changed(deployed(at(2, "12:00"), at(8, "03:05")), last_sync="failed", sync=U("OutOfSync"))
    site = replace(failing.argocd_applications.known[0], name=U("shop"))
    other = replace(owners.argocd_applications.known[0], name=U("wiki"))
    both = with_commits(replace(owners, argocd_applications=found(site, other)), at(8, "03:00"), at(21, "12:00"))
    assert metrics(both) != metrics(owners)
    assert metrics(mark_site_applications(both, ["shop"])) == metrics(owners)


def test_recorded_refreshes_stay_and_no_more_are_added():
    before = record(deployed(at(1, "12:00"), at(2, "12:00")))
    facts = mark_site_applications(deployed(at(1, "12:00"), at(2, "12:00"), at(3, "12:00")), ["shop"])
    assert measure("deployments", facts, before).value == 2
    assert take_state(facts, last=before).deployments == before.deployments


def test_a_new_tag_of_the_site_is_no_upgrade():
    assert "Immich" in take_state(EXAMPLE).versions
    assert "Immich" not in take_state(mark_site_applications(EXAMPLE, ["immich"])).versions


def test_only_the_site_and_its_collector_are_left_out():
    def application(name, namespace, *workloads):
        objects = tuple(ManagedObject(U("apps"), U("Deployment"), U(namespace), U(each)) for each in workloads)
        first = EXAMPLE.argocd_applications.known[0]
        return replace(first, name=U(name), destination_namespace=U(namespace), objects=objects)

    applications = found(
        application("notes", "web", "notes"),
        application("notes-collector", "notes"),
        application("wrapper", "web", "notes"),
        application("web", "web", "web"),  # only listed as the site's namespace
        application("everything", "web", "notes", "wiki"),
    )
    facts = mark_site_applications(
        replace(EXAMPLE, argocd_applications=applications), ["notes", "notes-collector", "web"]
    )
    marked = [each.name for each in facts.argocd_applications.known if each.is_site]
    assert marked == ["notes", "notes-collector", "wrapper"]
