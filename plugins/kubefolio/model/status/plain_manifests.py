"""Find the manifests in Git of an application that was applied by hand."""

from collections.abc import Mapping

from kubefolio.facts.factset import FactSet, once
from kubefolio.model.declared import Declared, list_comparable
from kubefolio.model.draft import Draft


def find_manifests(draft: Draft, facts: FactSet) -> Declared | None:
    """Return the only application in Git that has the namespace and name of any of these workloads."""
    if draft.gitops or draft.deployed_by:
        return None
    by_object = _index_objects(facts)
    matches = [each for workload in draft.workloads for each in by_object.get((workload.namespace, workload.name), ())]
    return matches[0] if matches and all(match is matches[0] for match in matches) else None


@once
def _index_objects(facts: FactSet) -> Mapping[tuple[str, str], list[Declared]]:
    by_object: dict[tuple[str, str], list[Declared]] = {}
    for declared in list_comparable(facts):
        application = declared.application
        if application.engine == "none":
            for name in application.object_names:
                by_object.setdefault((application.namespace or "default", name), []).append(declared)
    return by_object
