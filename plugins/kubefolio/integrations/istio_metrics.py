"""The counters of the gateways that Istio deploys for the Gateway API. They name `web.shop.svc.cluster.local`."""

import json
import re
from collections.abc import Iterator

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.integrations.shared.entrances import list_rules
from kubefolio.integrations.shared.meters import (
    ENVOY_START_TIME,
    ENVOY_STARTED,
    GRPC_ERRORS,
    Labelled,
    Meter,
    RequestMetrics,
)

_CONTROLLER = "istio.io/gateway-controller"
_PARTS = "response_code, response_flags, grpc_response_status, request_protocol, destination_workload"
_GRPC_ERRORS = f'response_code!~"5..|0", grpc_response_status=~"2|{GRPC_ERRORS}"'


def describe_metrics(facts: FactSet) -> Iterator[RequestMetrics]:
    """Yield what Istio's gateways export, if there are any. Its sidecars have the same metrics, for other requests."""
    classes = {entry.name for entry in seen(facts.gateway_classes) if entry.controller == _CONTROLLER}
    for gateway in seen(facts.gateways):
        if gateway.class_name in classes:
            labels = list(_list_labels(facts, f"{gateway.namespace}/{gateway.name}"))
            yield _describe_gateway(re.escape(f"{gateway.name}-{gateway.class_name}"), labels)


def _list_labels(facts: FactSet, gateway: str) -> Iterator[Labelled]:
    for route in seen(facts.http_routes, facts.grpc_routes):
        hops = {f"{hop.namespace}/{hop.name}" for way in route.ways for hop in way.hops}  # as through a ListenerSet
        for rule in list_rules(route) if gateway in {*route.parents, *hops} else ():
            for backend in rule.backends:
                yield f"{backend.service}.{backend.namespace}", (backend,), route, rule


def _describe_gateway(workload: str, labels: list[Labelled]) -> RequestMetrics:
    """Return the metrics of one gateway, so that a private one's requests stay apart from a public one's."""
    matchers = f'reporter="source", source_workload=~{json.dumps(workload)}'
    requests = f"istio_requests_total{{{matchers}}}"
    meter = Meter(
        requests=(requests,),
        errors=f'istio_requests_total{{{matchers}, response_code=~"5.."}}',
        timed=requests,
        duration=f"istio_request_duration_milliseconds_sum{{{matchers}}}",
        unit_s=0.001,
        failures=('response_code=~"5..|0"', _GRPC_ERRORS),
        other_errors=_GRPC_ERRORS,
        abandoned='response_code="0"',
        refusals=f'response_code=~"4..", grpc_response_status!~"2|{GRPC_ERRORS}"',
    )
    return RequestMetrics(
        meters=(meter,),
        label="destination_service",
        parts=_PARTS,
        signs=(f"envoy_server_uptime{{pod=~{json.dumps(f'{workload}-.+')}}}", requests),
        started=ENVOY_STARTED,
        start_time=ENVOY_START_TIME,
        expected=labels,
        list_forms=lambda label: [label.rpartition(".svc.")[0]],
    )
