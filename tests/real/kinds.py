"""One page of every generated kind: from the demo, or from a site of two clusters if the demo has none."""

from __future__ import annotations

from pathlib import Path

from msgspec.structs import replace

from kubefolio.collect.read import read_example
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import ApplicationVersions, EnvironmentVersion
from kubefolio.facts.snapshot import encode_snapshot
from tests.engines.sites import SmallSite
from tests.scenarios.objects import U, found

OF_THE_DEMO = {
    "home": "",
    "architecture": "architecture/",
    "applications": "applications/",
    "application": "applications/immich/",
    "checks": "checks/",
    "dependencies": "dependencies/",
    "delivery": "delivery/",
    "metrics": "metrics/",
    "reliability": "reliability/",
    "evidence": "evidence/",
    "measures": "measures/",
    "data": "data/",
    "projects": "projects/",
    "project": "projects/homelab/",
    "incidents": "incidents/",
    "incident": "incidents/2026-11-08/",
    "cv": "cv/",
    "blog": "blog/",
    "post": "blog/2026/11/03/three-nodes-are-not-a-quorum/",
    "404": "no-such-page/",
}
OF_TWO_CLUSTERS = {
    "clusters": "clusters/",
    "cluster": "clusters/home/",
    "environments": "clusters/home/environments/",
    "team": "clusters/home/applications/teams/family/",
}
_STAGES = (U("dev"), U("staging"), U("production"))


def publish_two_clusters(folder: Path, url: str) -> Path:
    """Publish the demo's cluster twice, with a team and environments; return the folder that nginx serves."""
    site = SmallSite(folder)
    clusters = {name: {"snapshot": f"{name}.json"} for name in ("home", "edge")}
    site.configure(clusters=clusters, only=["applications", "environments"], edition="private")  # teams are private
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("https://small.example.org/", url))
    snapshot = _encode_cluster()
    for name in clusters:
        (folder / f"{name}.json").write_bytes(snapshot)
    site.succeed("build", "--into", "out")
    return folder / "out"


def _encode_cluster() -> bytes:
    """Return a snapshot like the demo's, in which one team has all applications, and half wait for production."""
    example = read_example()
    applications = [replace(application, team=U("family")) for application in seen(example.argocd_applications)]
    versions = []
    for index, application in enumerate(applications):
        tags = ("1.1.0", "1.1.0", "1.0.0" if index % 2 else "1.1.0")
        stages = tuple(EnvironmentVersion(stage, U(tag)) for stage, tag in zip(_STAGES, tags, strict=True))
        versions.append(ApplicationVersions(application.name, application.destination_namespace, stages))
    (repository,) = seen(example.repository)
    facts = replace(
        example,
        example=False,
        argocd_applications=replace(example.argocd_applications, value=tuple(applications)),
        application_versions=found(*versions),
        repository=replace(example.repository, value=(replace(repository, environments=_STAGES),)),
    )
    return encode_snapshot(facts)
