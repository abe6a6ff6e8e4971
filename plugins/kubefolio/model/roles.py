"""Record the roles that only names and images reveal, such as "cluster DNS", before redaction replaces them."""

from functools import partial
from itertools import starmap

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.members import MemberKey
from kubefolio.facts.recognised import RoleHolders
from kubefolio.integrations import argocd, flux, istio
from kubefolio.model import cni, exposure, makers, ownership, system_namespaces
from kubefolio.model.dependencies import edges
from kubefolio.model.failure import losses, needs, replicas
from kubefolio.model.status import missing_objects, progressing

_MODULES = (
    ownership,
    makers,
    argocd,
    flux,
    cni,
    istio,
    exposure,
    edges,
    losses,
    needs,
    replicas,
    system_namespaces,
    missing_objects,
    progressing,
)


def list_roles(facts: FactSet) -> tuple[RoleHolders, ...]:
    """Return each role, such as `dns` or `tunnel`, with the objects that have it; not roles whose inputs are unread."""
    roles = []
    for module in _MODULES:
        for recogniser in module.RECOGNISERS:
            keys = attempt(partial(recogniser.find, facts))
            if not isinstance(keys, Missing):
                roles.append(RoleHolders(recogniser.role, tuple(starmap(MemberKey, sorted(keys)))))
    return tuple(roles)
