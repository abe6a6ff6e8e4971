"""The counters of Envoy Gateway's proxies. Each rule of a route is a cluster of Envoy's: `httproute/shop/web/rule/0`.

Server errors aren't read: without a ready pod, Envoy answers 503 itself, and no cluster counts that.
"""

import re
from collections.abc import Iterator

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.integrations.shared.meters import (
    ENVOY_START_TIME,
    ENVOY_STARTED,
    Labelled,
    Meter,
    RequestMetrics,
    pair_branches,
)

_OF_ROUTES = 'envoy_cluster_name=~"(http|grpc)route/.+"'
_REQUESTS = f"envoy_cluster_upstream_rq_total{{{_OF_ROUTES}}}"
_METER = Meter(
    requests=(_REQUESTS,),
    timed=f"envoy_cluster_upstream_rq_time_count{{{_OF_ROUTES}}}",
    duration=f"envoy_cluster_upstream_rq_time_sum{{{_OF_ROUTES}}}",
    unit_s=0.001,
    unclear=f'envoy_cluster_upstream_rq_xx{{{_OF_ROUTES}, envoy_response_code_class="5"}}',
    refused=f'envoy_cluster_upstream_rq_xx{{{_OF_ROUTES}, envoy_response_code_class="4"}}',
)
_OF_ONE_BACKEND = re.compile(r"/backend/[0-9]+$")


def describe_metrics(facts: FactSet) -> Iterator[RequestMetrics]:
    """Yield what the proxies export. Each has the cluster `xds_cluster`, which the Envoys of other tools haven't."""
    yield RequestMetrics(
        meters=(_METER,),
        label="envoy_cluster_name",
        parts="envoy_response_code_class",
        signs=('envoy_cluster_upstream_rq_total{envoy_cluster_name="xds_cluster"}', _REQUESTS),
        started=ENVOY_STARTED,
        start_time=ENVOY_START_TIME,
        expected=list(_list_labels(facts)),
        list_forms=lambda label: [_OF_ONE_BACKEND.sub("", label)],
    )


def _list_labels(facts: FactSet) -> Iterator[Labelled]:
    for route in seen(facts.http_routes, facts.grpc_routes):
        for rule, branch in pair_branches(route):
            yield f"{route.kind.lower()}/{route.namespace}/{route.name}/rule/{branch.key}", branch.backends, route, rule
