"""Which names anybody can already read, because the GitOps repository is public."""

from __future__ import annotations

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.privacy.hosts import LISTS, url_host
from kubefolio.privacy.text_groups import in_repository
from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.checkout import normal


def list_published(shown: tuple[FactSet, ...]) -> frozenset[str]:
    """Return the names that are public already: those in a public GitOps repository, or from one in a snapshot."""
    return in_repository(filter(_has_public_repository, shown))


def _has_public_repository(facts: FactSet) -> bool:
    """Return whether anybody can read what these facts say of their GitOps repository.

    That's so if the facts are redacted already, or if a well-known Git host serves the repository without a login.
    """
    for repository in seen(facts.repository):
        if facts.edition == "public":
            return True
        if url_host(repository.url) in LISTS["git"] and git.is_public(f"https://{normal(repository.url)}"):
            return True
    return False
