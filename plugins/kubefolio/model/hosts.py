"""Which host names are one application's alone."""

from collections import Counter

from kubefolio.facts.factset import FactSet, once
from kubefolio.model.applications import Application, list_with_apart


def list_own_hosts(facts: FactSet, application: Application) -> set[str]:
    """Return the hosts of an application's routes for which no other application has a route."""
    users = _count_users(facts)
    return {host for host in _list_hosts(application) if users[host] == 1}


def _list_hosts(application: Application) -> set[str]:
    return {host for route in application.routes for host in route.hosts}


@once
def _count_users(facts: FactSet) -> Counter[str]:
    """Return how many applications have a route for each host."""
    return Counter(host for application in list_with_apart(facts) for host in _list_hosts(application))
