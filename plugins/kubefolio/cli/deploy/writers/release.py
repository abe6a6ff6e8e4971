"""Name a site's release and its image, so that they replace nothing of the owner's."""

from __future__ import annotations

from itertools import chain, count
from pathlib import Path

from kubefolio.cli.deploy.writers.layout import collector_release, find_application, is_ours, read_if_there
from kubefolio.cli.deploy.writers.repository import SiteRepository, find_repository, name_image, to_https, to_slug
from kubefolio.cli.deploy.writers.vendor import CHART
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen

_RESERVED = ("admin", "cluster-admin", "default", "edit", "kubefolio", "view")
"""A namespace and ClusterRoles of every cluster, and the role of `kubefolio doctor --rbac`."""


def name_release(facts: FactSet | None = None) -> str:
    """Return a free name for the site's Application, project and namespace, which is also valid for a Service."""
    facts = facts or FactSet()
    repository = find_repository()
    with collector_release():
        of_collector = read_if_there(find_application())
    for application in seen(facts.argocd_applications):
        is_collector = f"name: {application.name}\n" in of_collector
        if has_source(application, repository.url, repository.locate(CHART)) and not is_collector:
            return application.name
    name = to_slug(Path.cwd().name)
    if not name[:1].isalpha():
        name = f"portfolio-{name}"
    other = f"{name[:40].rstrip('-')}-site"
    candidates = chain((name[:52].rstrip("-"), other), (f"{other}-{number}" for number in count(2)))
    taken = _list_taken(facts)
    return next(candidate for candidate in candidates if candidate not in taken)


def name_second_release(first: str, facts: FactSet, purpose: str = "private") -> str:
    """Return a name for the private site or the collector beside the release `first`. It's free, or already theirs."""
    repository = find_repository()
    taken = _list_taken(facts)
    for application in seen(facts.argocd_applications):
        if has_source(application, repository.url, repository.locate(CHART)):
            taken.discard(application.name)
    name = f"{first[:40].rstrip('-')}-{purpose}"
    candidates = chain((name,), (f"{name}-{number}" for number in count(2)))
    return next(candidate for candidate in candidates if candidate not in taken)


def has_source(application: GitopsApplication, url: str, path: str) -> bool:
    """Return whether an Application deploys a folder of a repository."""
    urls = [source.repository for source in application.sources if Path(source.path) == Path(path)]
    return any(to_https(other).lower() == to_https(url).lower() for other in urls)


def _list_taken(facts: FactSet) -> set[str]:
    """Return the names in use. In a shared namespace, our quota and Pod Security label would stop other pods."""
    taken = set[str](_RESERVED)
    taken.update(project.name for project in seen(facts.projects))
    for application in seen(facts.argocd_applications):
        taken.update((application.name, application.destination_namespace))
    for declared in seen(facts.declared_applications):
        if all(not source.path.endswith(CHART) for source in declared.sources):
            taken.update((declared.name, declared.namespace))
    for field in (*WORKLOAD_FIELDS, "pods", "services"):
        taken.update(member.namespace for member in seen(getattr(facts, field)))
    return taken


def choose_image(repository: SiteRepository) -> str:
    """Return the name of the site's image: the repository's, or one below it if the owner may use that."""
    image = name_image(repository.url)
    if repository.slug:
        image += f"/{repository.slug}"
    recipes = [*Path().glob("*Dockerfile"), *Path().glob("*/Dockerfile"), *Path().glob("Containerfile")]
    if not all(map(is_ours, recipes)):
        image += "/kubefolio"
    return image
