"""The AWS Load Balancer Controller: who may connect to an ALB, and where it may lead unseen."""

import re
from collections.abc import Iterator

from kubefolio.facts.exposure import Backend, Clients
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.image import parse_image
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route
from kubefolio.integrations.shared.addresses import classify_clients, split_list
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import LABELS, Kind
from kubefolio.integrations.shared.decode import convert
from kubefolio.integrations.shared.entrances import Attachment, Guard

ANNOTATION = "metadata.annotations[alb.ingress.kubernetes.io/{}]"
CLIENT_PATHS = tuple(map(ANNOTATION.format, ("inbound-cidrs", "security-groups", "security-group-prefix-lists")))
_IMAGE = "aws-load-balancer-controller"
_CLASS = re.compile(r"\balb\b")
_OWN_ANSWER = re.compile(r"redirect|response")
"""The usual names of actions that lead to no Service."""
_STACK_LABEL = re.compile(r"(ingress|service|gateway)\.(k8s\.aws(\.[an]lb)?|eks\.amazonaws\.com)/stack(-name)?")
"""The labels by which the controller finds the bindings that it made."""


def is_own_class(class_name: str) -> bool:
    """Return whether an Ingress class is named as one for ALBs."""
    return bool(_CLASS.search(class_name))


def read_clients(ranges: str | None, security_groups: str | None, prefix_lists: str | None) -> Clients:
    """Return whom an ALB admits. Security groups replace its ranges, and only AWS has their rules."""
    if security_groups or prefix_lists:
        return "listed"
    return classify_clients(split_list(ranges))


def list_guards(facts: FactSet, attachment: Attachment) -> Iterator[Guard]:
    """Yield the allow list of an ALB. That of another Ingress in its group holds if they share a port."""
    route = attachment.route
    if not _is_served(route):
        return
    if route.clients and route.clients != "any":
        yield Guard(clients=route.clients)
    elif not _list_restricted_addresses(facts).isdisjoint(route.addresses):
        yield Guard(clients="listed")


def _is_served(route: Route) -> bool:
    return route.kind == "Ingress" and any(map(is_own_class, route.parents))


@once
def _list_restricted_addresses(facts: FactSet) -> set[str]:
    addresses: set[str] = set()
    for ingress in filter(_is_served, seen(facts.ingresses)):
        if ingress.clients not in (None, "any"):
            addresses.update(ingress.addresses)
    return addresses


@once
def list_namespaces_with_actions(facts: FactSet) -> set[str]:
    """Return where an Ingress names an action in place of a Service. It can forward to any Service there."""
    services = {Backend(service.namespace, service.name) for service in seen(facts.services)}
    namespaces: set[str] = set()
    if not facts.deployments.was_asked:  # Git lacks the Services of charts
        return namespaces
    for ingress in filter(_is_served, seen(facts.ingresses)):
        actions = set(ingress.backends) - services
        if not all(_OWN_ANSWER.search(action.service) for action in actions):
            namespaces.add(ingress.namespace)
    return namespaces


@once
def is_running(facts: FactSet) -> bool:
    """Return whether the controller runs, which can bind a Service to a load balancer that was made elsewhere."""
    for deployment in seen(facts.deployments):
        if any(parse_image(container.image).name == _IMAGE for container in deployment.containers):
            return True
    return False


@once
def list_bound_services(facts: FactSet) -> set[Backend]:
    """Return the Services behind a load balancer that was made elsewhere. Only AWS knows who can reach it."""
    bindings = seen(facts.target_group_bindings, facts.eks_target_group_bindings)
    return {Backend(binding.namespace, binding.service) for binding in bindings if not binding.is_generated}


def _is_generated(labels: dict[str, str] | None) -> bool:
    return any(map(_STACK_LABEL.fullmatch, labels or ()))


def _describe_bindings(field: str, version: str) -> Kind:
    return Kind(
        field,
        f"{version} TargetGroupBinding",
        service="spec.serviceRef.name",
        is_generated=convert(_is_generated, LABELS),
    )


INTEGRATION = Integration(
    name="AWS Load Balancer Controller",
    understood=(
        "A load balancer's scheme, HTTPS and allow lists, and your own TargetGroupBindings. IngressClassParams, "
        "actions and security groups aren't read."
    ),
    kinds=(
        _describe_bindings("target_group_bindings", "elbv2.k8s.aws/v1beta1"),
        _describe_bindings("eks_target_group_bindings", "eks.amazonaws.com/v1"),  # EKS Auto Mode
    ),
    exposure_fields=("target_group_bindings", "eks_target_group_bindings"),
    list_guards=list_guards,
)
