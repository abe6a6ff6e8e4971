"""Find the accounts on a Git server that are the owner's."""

import re
from collections.abc import Iterator

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.model.ownership import index_deliveries
from kubefolio.privacy.naming.keys import name_repository

_PORT = re.compile(r"(://[^/]*):\d+(?=/)")
"""As in `ssh://git@ssh.github.com:443/example/homelab`."""


def list_owner_accounts(facts: FactSet) -> set[str]:
    """Return the account of each GitOps repository, such as `example` for `github.com/example/homelab`."""
    accounts = set()
    for url in set(_list_gitops_repositories(facts)):
        _host, _, path = name_repository(_PORT.sub(r"\1", url)).partition("/")
        if path:
            accounts.add(path.partition("/")[0].lower())
    return accounts


def _list_gitops_repositories(facts: FactSet) -> Iterator[str]:
    """Yield the connected repositories, and those that say what a cluster runs. Others may be a project's own."""
    for repository in seen(facts.repository):
        yield repository.url
        yield repository.remote
    for delivery in index_deliveries(facts).values():
        unit = delivery.application
        if unit.owner or unit.has_applications:
            yield from (source.repository for source in unit.sources if not source.chart)
