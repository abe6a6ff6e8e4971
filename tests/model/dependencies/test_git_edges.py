"""Edges that only Git shows."""

import pytest
import yaml

from kubefolio.sources.gitops.reader import GitopsSettings, read
from tests.model.dependencies.worlds import application, edges, manifest, read_repository, route
from tests.model.manifests import thing
from tests.sources.gitops import test_storage
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import URL

GUARDED = route("shop/wiki", "wiki.example.com")
GUARDED["spec"]["rules"][0]["filters"] = [{"type": "ExternalAuth", "externalAuth": {"backendRef": {"name": "store"}}}]
USES = {("wiki", "store", "application")}


def object_store(**configuration):
    return manifest("barmancloud.cnpg.io/v1", "ObjectStore", "shop/wiki", spec={"configuration": configuration})


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        (manifest("v1", "ConfigMap", "shop/wiki", data={"a.yml": "a: b\n" * 2000 + "url: http://store"}), USES),
        (
            manifest("grafana.integreatly.org/v1beta1", "GrafanaDatasource", "shop/a", spec={"url": "http://store"}),
            USES,
        ),
        (object_store(endpointURL="http://store:9000"), USES),
        (object_store(destinationPath="s3://store/wiki"), set()),
        (GUARDED, {("wiki", "store", "sign-in")}),
    ],
    ids=["long file", "data source", "endpoint", "bucket", "filter"],
)
def test_settings_beside_a_workload_name_what_it_uses(tmp_path, settings, expected):
    facts = read_repository(tmp_path, [*application("shop/wiki"), settings], application("shop/store"))
    assert edges(facts) == expected


def test_a_name_is_looked_up_in_its_own_remote_cluster(tmp_path):
    def release(name, chart, server):
        helm = {"releaseName": chart, "valuesObject": {"endpoint": "minio:9000"}}
        source = {"repoURL": "https://charts.example", "chart": chart, "helm": helm}
        destination = {"server": f"https://{server}.planted.example", "namespace": "data"}
        return thing(
            "argoproj.io/v1alpha1", "Application", f"argocd/{name}", {"source": source, "destination": destination}
        )

    releases = [release("east", "minio", "a"), release("west", "minio", "b"), release("loki", "loki", "b")]
    facts = test_storage.read_repository(tmp_path, releases)
    assert {(user, used) for user, used, _ in edges(facts)} == {("loki", "west")}
    assert "planted" not in repr(facts)


def test_a_workload_without_a_namespace_runs_in_the_destination_and_not_beside_its_route(tmp_path):
    source = {"repoURL": URL, "path": "wiki"}
    root = thing("argoproj.io/v1alpha1", "Application", "argocd/wiki", {"source": source})
    root["spec"]["destination"] = {"name": "in-cluster", "namespace": "shop"}
    objects = [*application("wiki"), route("edge/wiki", "wiki.example.com")]
    write(tmp_path, {"root.yaml": yaml.safe_dump(root), "wiki/all.yaml": yaml.safe_dump_all(objects)})
    facts = read(GitopsSettings(url=str(tmp_path)), None)
    assert [wiki.runs_in or wiki.namespace for wiki in facts.declared] == ["shop"]
