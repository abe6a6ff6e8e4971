"""Released names of `init --deploy`, from when its files had fixed paths."""

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Service
from kubefolio.scaffold.deploy import build_files, update_site
from kubefolio.scaffold.entrances import list_entrances
from kubefolio.scaffold.layout import GITLAB_CI
from kubefolio.scaffold.release import name_release
from kubefolio.scaffold.routing import Routing, plan_routing
from kubefolio.scaffold.values import Target
from kubefolio.sources.prometheus.discovery import list_candidates

APPLICATION = "deploy/application.yaml"
VALUES = "deploy/values.yaml"
GITHUB_PAGES = ".github/workflows/site.yml"
PAGES = (GITHUB_PAGES, GITLAB_CI)
FILES = {
    ("argocd", "github"): {"Dockerfile": "Dockerfile", ".github/workflows/image.yml": "github-image.yml"},
    ("argocd", "gitlab"): {"Dockerfile": "Dockerfile", GITLAB_CI: "gitlab-image.yml"},
    ("pages", "github"): {GITHUB_PAGES: "github-pages.yml"},
    ("pages", "gitlab"): {GITLAB_CI: "gitlab-pages.yml"},
}
PORT = 9090


def find_prometheus(facts: FactSet) -> Service | None:
    """Return the Service of the cluster's Prometheus."""
    candidates = list_candidates(seen(facts.services))
    return next((candidate.service for candidate in candidates if candidate.port == PORT), None)


def build_deploy(way: str, address: str, facts: FactSet) -> dict[str, bytes]:
    """Return the files that deploy the site in this folder through the cluster's likeliest entrance."""
    entrances = list_entrances(facts, address)
    routing = plan_routing(entrances[0], address, name_release(facts), None) if entrances else Routing()
    return build_files(way, Target(address, facts, routing))


def write_deploy(files: dict[str, bytes]) -> tuple[list[str], list[str]]:
    """Write the files as `update_site` does; return the added files, and unrelated ones that were kept."""
    changes = update_site(files)
    return changes.added, changes.unrelated
