"""Why a GitOps controller reports Progressing although an application's pods have long been ready.

Argo CD's health rules have no time limit, and its Application doesn't say which object it waits for. So we compare the
objects that it lists with those that we've read. Four causes are harmless:

- An Ingress has no address, as is usual behind a tunnel. One that nothing serves has its own warning.
- A claim waits for its first pod. If a pod waited for the claim, that pod would show it.
- A Job is still running. We judge each Job ourselves.
- A Pod doesn't have `restartPolicy: Always`, so Argo CD waits for it to end. We judge each pod ourselves.

None of them explains it while a Certificate or a secret of the same Application is known to be waiting.
"""

from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.model.ownership import Key


def has_harmless_cause(application: GitopsApplication, facts: FactSet, *, runs_job: bool) -> bool:
    """Return whether something harmless explains that an application is Progressing."""
    if application.engine == "flux":  # it says so during every reconciliation, and reports a failure at its timeout
        return True
    objects = _list_objects(application)
    if not objects.isdisjoint(_list_unfinished_objects(facts)):
        return False
    has_pod = any(kind == "Pod" for kind, _namespace, _name in objects)
    has_unused_claim = not objects.isdisjoint(_list_pending_claims(facts))
    return runs_job or has_pod or has_unused_claim or has_ingress_without_address(application, facts)


def has_ingress_without_address(application: GitopsApplication, facts: FactSet) -> bool:
    """Return whether an application deploys an Ingress to which no controller has given an address."""
    return not _list_objects(application).isdisjoint(_list_ingresses_without_address(facts))


def _list_objects(application: GitopsApplication) -> set[Key]:
    return {(child.kind, child.namespace, child.name) for child in application.objects}


@once
def _list_ingresses_without_address(facts: FactSet) -> frozenset[Key]:
    waiting = [route for route in seen(facts.ingresses) if route.has_address is False]
    return frozenset(("Ingress", route.namespace, route.name) for route in waiting)


@once
def _list_pending_claims(facts: FactSet) -> frozenset[Key]:
    pending = [claim for claim in seen(facts.volume_claims) if not claim.has_volume]
    return frozenset(("PersistentVolumeClaim", claim.namespace, claim.name) for claim in pending)


@once
def _list_unfinished_objects(facts: FactSet) -> frozenset[Key]:
    """Return the Certificates that aren't issued or renewed, and the sources of Secrets that aren't synced."""
    unfinished: set[Key] = set()
    for certificate in seen(facts.certificates):
        if certificate.ready is not True or certificate.is_renewal_overdue(facts.observed_at):
            unfinished.add(("Certificate", certificate.namespace, certificate.name))
    for source in seen(facts.sealed_secrets, facts.external_secrets):
        if source.synced is not True:
            unfinished.add((source.kind, source.namespace, source.name))
    return frozenset(unfinished)
