"""What the names of repositories and jobs say about an application, and what they don't."""

import pytest
import yaml

from kubefolio.model.applications import applications
from tests.model.dependencies.worlds import application, kustomization, manifest, read_repository


def git_repository(name, path):
    spec = {"url": f"https://git.example.org/{path}"}
    return manifest("source.toolkit.fluxcd.io/v1", "GitRepository", f"flux-system/{name}", spec=spec)


@pytest.mark.parametrize(("account", "expected"), [("me", None), ("kubernetes-sigs", "descheduler")])
def test_the_name_of_the_owners_other_repository_tells_no_software(tmp_path, account, expected):
    step = kustomization("descheduler")
    step["spec"] = {"path": "./", "sourceRef": {"kind": "GitRepository", "name": "other"}, "targetNamespace": "tools"}
    sources = [git_repository("flux-system", "me/infra"), git_repository("other", f"{account}/descheduler")]
    (tmp_path / "other.yaml").write_text(yaml.safe_dump_all([step, *sources]))
    facts = read_repository(tmp_path, application("shop/shop"))
    software = {found.name: found.software and found.software.id for found in applications(facts)}
    assert software == {"shop": None, "descheduler": expected}


@pytest.mark.parametrize(
    ("job", "joins"),
    [("temporal-schema", False), ("temporal-db-setup", True), ("restic-backup", True), ("vacuum", True)],
)
def test_a_database_takes_no_job_of_another_product(tmp_path, job, joins):
    chart = {"spec": {"chart": "psmdb-db", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}
    release = manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop/shop-database", spec={"chart": chart})
    pod = {"spec": {"containers": [{"name": "main", "image": "example/tool:1.0"}]}}
    facts = read_repository(tmp_path, [release, manifest("batch/v1", "Job", f"shop/{job}", spec={"template": pod})])
    (database,) = applications(facts)
    assert ("example/tool:1.0" in database.declared.application.images) is joins
