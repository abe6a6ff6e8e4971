"""What a person has to put into an empty cluster before Argo CD or Flux can go on: Secrets and CRDs."""

from collections.abc import Iterator, Sequence

from kubefolio.facts.details import StartSecret
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.integrations import KINDS
from kubefolio.integrations.shared.common import is_custom_group
from kubefolio.model.applications import Application
from kubefolio.model.dependencies.rebuild import list_roots
from kubefolio.model.dependencies.secret_supply import FirstSecret, list_live_flux_secrets, list_supplies
from kubefolio.model.ownership import Key, identify

_OF_UNIT = ("decryption", "source", "variables")
_GROUPS_OF_FOUNDATION = ("cilium.io", "projectcalico.org", "tigera.io", "argoproj.io", "fluxcd.io", "controlplane.io")
"""How the API groups end whose CRDs come with the software of the first stage."""


def list_by_hand(facts: FactSet) -> list[FirstSecret]:
    """Return the Secrets that Flux, secret stores, their servers and backups name, and that nothing known makes."""
    of_roots: list[StartSecret] = []
    namespaces: set[str] = set()
    keys: set[Key] = set()
    for root in list_roots(facts):
        if isinstance(root, DeclaredApplication):
            namespaces.add(root.own_namespace)
            for rendered in root.details:
                of_roots += [secret for secret in rendered.start_secrets if secret.purpose in _OF_UNIT]
        else:
            namespaces.add(root.namespace)
            keys.add(identify(root))
            if source := root.source_object:
                keys.add((source.kind, source.namespace, source.name))
    of_roots += [secret for user, secret in list_live_flux_secrets(facts) if user in keys]

    by_key: dict[Key, FirstSecret] = {}
    for supply in list_supplies(facts):
        for secret in supply.list_unsupplied(of_roots, namespaces):
            by_key.setdefault(secret.key, secret)
    return list(by_key.values())


def list_early_kinds(facts: FactSet, foundation: Sequence[Application]) -> list[str]:
    """Return the custom kinds that the first stage deploys, and whose CRDs come with other software."""
    groups = dict(_list_groups(facts))
    kinds = set()
    for supply in list_supplies(facts):
        own = supply.scope.list_deployed(foundation)
        defined = {name.partition(".")[2] for kind, _, name in own if kind == "CustomResourceDefinition"}
        for kind in {kind for kind, _, _ in own}:
            group = groups.get(kind, "")
            if is_custom_group(group) and not group.endswith(_GROUPS_OF_FOUNDATION) and group not in defined:
                kinds.add(f"{kind} ({group})")
    return sorted(kinds)


def _list_groups(facts: FactSet) -> Iterator[tuple[str, str]]:
    """Yield kinds with their API groups, the best evidence last."""
    for kind in KINDS:
        yield kind.name, kind.groups[-1]
    for document in seen(facts.documents):
        if isinstance(document.api_version, str):
            yield document.kind, document.api_version.rpartition("/")[0]
    for unit in seen(facts.argocd_applications, facts.flux_kustomizations):
        yield from ((child.kind, child.group) for child in unit.objects)
