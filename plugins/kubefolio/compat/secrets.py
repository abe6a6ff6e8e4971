"""The lists of Secrets that the rebuild used to show."""

from collections.abc import Iterator

from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import find_gap
from kubefolio.facts.merge import seen
from kubefolio.model.data.backups import list_stores
from kubefolio.model.reference.scope import list_scopes
from kubefolio.model.reference.secrets import index_makers, index_uses


def list_kept_by(keeper: str, facts: FactSet) -> Iterator[str]:
    """Yield the SealedSecrets for `sealed-secrets`, and the stores for `external-secrets`."""
    for scope in list_scopes(facts):
        if keeper == "sealed-secrets":
            yield from (f"{each.namespace}/{each.name}" for each in seen(scope.facts.sealed_secrets))
        elif keeper == "external-secrets":
            stores = (each.store for each in seen(scope.facts.external_secrets))
            yield from (store for store in stores if isinstance(store, str) and store)


def list_unmade(facts: FactSet) -> Iterator[str]:
    """Yield the Secrets in use that no SealedSecret, ExternalSecret or Certificate makes, those of backups first."""
    if find_gap(facts.sealed_secrets, facts.external_secrets, tolerate={"not-configured"}):
        return
    for scope in list_scopes(facts):
        made = {*index_makers(scope.facts), *scope.files}
        stores = list_stores(scope.facts)
        logins = [("Secret", *secret) for owner, store in stores for secret in store.locate_secrets(owner.namespace)]
        for key in (*logins, *sorted(index_uses(scope))):
            if key[0] == "Secret" and key not in made:
                yield "/".join(key[1:])
