"""Why a GitOps controller reports Progressing although an application's pods have long been ready.

Argo CD's health rules have no time limit, and its Application doesn't say which object it waits for. So we compare the
objects that it lists with those that we've read. Four causes are harmless:

- An Ingress has no address, as is usual behind a tunnel. One that nothing serves has its own warning.
- A claim waits for its first pod. If a pod waited for the claim, that pod would show it.
- A Job is still running. We judge each Job ourselves.
- A Pod doesn't have `restartPolicy: Always`, so Argo CD waits for it to end. We judge each pod ourselves.

They only explain it if nothing else could: each other object must be of a kind that Argo CD doesn't wait for, or that
we judge ourselves, or we must have read that it's ready.
"""

from collections.abc import Iterator

from kubefolio.facts.delivery import RUNNING_KINDS, GitopsApplication
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.integrations.shared.recogniser import Recogniser
from kubefolio.model.ownership import Key

_JUDGED_KINDS = RUNNING_KINDS | {"Pod", "PersistentVolumeClaim", "Ingress", "HTTPRoute", "GRPCRoute"}
_INSTANT_KINDS = frozenset(
    {
        *("Namespace", "ConfigMap", "Secret", "ServiceAccount", "Endpoints", "EndpointSlice", "PersistentVolume"),
        *("Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding", "LimitRange", "ResourceQuota"),
        *("NetworkPolicy", "PodDisruptionBudget", "HorizontalPodAutoscaler", "CustomResourceDefinition"),
        *("IngressClass", "StorageClass", "PriorityClass", "RuntimeClass", "CSIDriver", "ReferenceGrant"),
        *("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"),
        *("ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding"),
        *("ServiceMonitor", "PodMonitor", "PrometheusRule", "Probe", "ScrapeConfig", "AlertmanagerConfig"),
        *("IngressRoute", "IngressRouteTCP", "IngressRouteUDP", "Middleware", "ServersTransport", "TLSOption"),
        *("CiliumNetworkPolicy", "CiliumClusterwideNetworkPolicy", "PeerAuthentication", "AuthorizationPolicy"),
        *("ScheduledBackup", "ObjectStore", "RecurringJob", "ReplicationSource", "DNSEndpoint"),
    }
)
"""Kinds for which Argo CD has no health rule, or one that only waits for a moment."""


def has_harmless_cause(application: GitopsApplication, facts: FactSet, *, runs_job: bool) -> bool:
    """Return whether something harmless explains that an application is Progressing."""
    if application.engine == "flux":  # it says so during every reconciliation, and reports a failure at its timeout
        return True
    objects = _list_objects(application)
    unexplained = objects - _list_settled_objects(facts)
    if any(kind not in _JUDGED_KINDS and kind not in _INSTANT_KINDS for kind, _namespace, _name in unexplained):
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
def _list_settled_objects(facts: FactSet) -> frozenset[Key]:
    """Return the objects that Argo CD could wait for, but that are seen to be ready, or whose health we judge."""
    settled: set[Key] = {("Cluster", database.namespace, database.name) for database in seen(facts.databases)}
    for service in seen(facts.services):
        settled.add(("Service", service.namespace, service.name))
    for certificate in seen(facts.certificates):
        if certificate.ready is True and not certificate.is_renewal_overdue(facts.observed_at):
            settled.add(("Certificate", certificate.namespace, certificate.name))
    for source in seen(facts.sealed_secrets, facts.external_secrets):
        if source.synced is True:
            settled.add((source.kind, source.namespace, source.name))
    return frozenset(settled - _WAITING_BALANCERS.find(facts))


def _list_waiting_balancers(facts: FactSet) -> Iterator[Key]:
    for service in seen(facts.services):
        if service.type == "LoadBalancer" and service.assigned_addresses == ():
            yield "Service", service.namespace, service.name


_WAITING_BALANCERS = Recogniser("waiting-balancer", _list_waiting_balancers)
RECOGNISERS = (_WAITING_BALANCERS,)
