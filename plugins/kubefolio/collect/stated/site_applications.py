"""Mark the applications of Argo CD and Flux that deploy the site itself, by `deployment` in `public.yml`."""

from collections.abc import Collection

from msgspec.structs import replace

from kubefolio.facts.delivery import APPLICATION_KINDS, RUNNING_KINDS, GitopsApplication
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import APPLICATION_FIELDS, seen


def mark_site_applications(facts: FactSet, listed: Collection[str]) -> FactSet:
    """Return the facts with `is_site` set. It needs real names, so the mark has to last through redaction."""
    if not listed:
        return facts
    names = set(listed) - _find_shared_namespaces(facts, listed)
    for field in APPLICATION_FIELDS:
        reading = getattr(facts, field)
        applications = seen(reading)
        marked = tuple(replace(each, is_site=True) if _deploys_site(each, names) else each for each in applications)
        if marked != tuple(applications):
            facts = replace(facts, **{field: replace(reading, value=marked)})
    return facts


def _find_shared_namespaces(facts: FactSet, listed: Collection[str]) -> set[str]:
    """Return the names that are only listed as the site's namespace. Another application may be called the same."""
    applications = (application for field in APPLICATION_FIELDS for application in seen(getattr(facts, field)))
    sites = [each for each in applications if each.name in listed and "-collector" not in each.name]
    return {site.destination_namespace for site in sites if site.destination_namespace != site.name}


def _deploys_site(application: GitopsApplication, names: Collection[str]) -> bool:
    """Return whether an application has one of the site's names, or deploys nothing but what has one."""
    deployed = [child.name for child in application.objects if child.kind in RUNNING_KINDS | APPLICATION_KINDS]
    return application.name in names or (bool(deployed) and all(name in names for name in deployed))
