"""external-dns: where the host names of routes point."""

from collections import defaultdict
from collections.abc import Iterable, Mapping

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.integrations.shared.addresses import LOCAL_DOMAINS, split_list, zone_of
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import Kind
from kubefolio.integrations.shared.decode import Text, Wire, convert


def spell_annotation(name: str) -> tuple[str, str]:
    """Return the key of an annotation with external-dns's older prefix, and with its newer one."""
    return f"external-dns.alpha.kubernetes.io/{name}", f"external-dns.kubernetes.io/{name}"


TARGETS = convert(split_list, *(f"metadata.annotations[{key}]" for key in spell_annotation("target")), types=[str, str])
HOSTNAME = spell_annotation("hostname")[0]
_HOSTNAMES = (*spell_annotation("hostname"), "coredns.io/hostname")
"""The last is k8s_gateway's."""
_CONTROLLERS = spell_annotation("controller")


def _read_service_names(
    service_type: str | None, alpha_controller: str | None, controller: str | None, *annotations: str | None
) -> tuple[Text, ...]:
    is_ignored = (controller or alpha_controller) not in (None, "dns-controller")
    if is_ignored or service_type not in ("LoadBalancer", "NodePort"):
        return ()
    return tuple(sorted({Text(name.rstrip(".")) for name in split_list(*annotations)} - {Text("")}))


SERVICE_NAMES = convert(
    _read_service_names,
    "spec.type",
    *(f"metadata.annotations[{key}]" for key in _CONTROLLERS + _HOSTNAMES),
    types=[str] * (1 + len(_CONTROLLERS + _HOSTNAMES)),
)
GATEWAY_NAMES = convert(
    split_list, *(f"spec.infrastructure.annotations[{key}]" for key in _HOSTNAMES), types=[str] * len(_HOSTNAMES)
)


class _EndpointWire(Wire):
    dns_name: str = ""
    record_type: str = ""
    targets: list[str] | None = None


def _read_records(endpoints: list[_EndpointWire] | None) -> tuple[tuple[Text, Text], ...]:
    records = []
    for endpoint in endpoints or ():
        if endpoint.record_type in ("A", "AAAA", "CNAME"):
            records += [(Text(endpoint.dns_name), Text(target)) for target in endpoint.targets or ()]
    return tuple(records)


def resolve(facts: FactSet, names: Iterable[str]) -> set[str]:
    """Return these names, and all that their records lead to."""
    records = _index_records(facts)
    reached = set()
    waiting = list(names)
    while waiting:
        name = waiting.pop().rstrip(".")
        if name not in reached:
            reached.add(name)
            waiting += records.get(name.lower(), ())
    return reached


def is_explained(facts: FactSet, target: str) -> bool:
    """Return whether it's known where a DNS target leads: by its form, or by a record that the cluster asks for."""
    name = target.lower()
    return zone_of(name) != "unknown" or name.endswith(LOCAL_DOMAINS) or name in _list_own_names(facts)


@once
def _list_own_names(facts: FactSet) -> set[str]:
    names = set(_index_records(facts))
    for service in seen(facts.services):
        names.update(service.dns_names)
    for gateway in seen(facts.gateways):
        names.update(gateway.dns_names)
    return {name.rstrip(".").lower() for name in names}


@once
def _index_records(facts: FactSet) -> Mapping[str, list[str]]:
    targets = defaultdict[str, list[str]](list)
    for endpoint in seen(facts.dns_endpoints):
        for name, target in endpoint.records:
            targets[name.rstrip(".").lower()].append(target)
    return targets


INTEGRATION = Integration(
    name="external-dns",
    understood=(
        "The host names of Services and DNSEndpoints, and whether a record points to a tunnel or an IP address."
    ),
    kinds=(
        Kind(
            "dns_endpoints", "externaldns.k8s.io/v1alpha1 DNSEndpoint", records=convert(_read_records, "spec.endpoints")
        ),
    ),
    exposure_fields=("dns_endpoints",),
)
