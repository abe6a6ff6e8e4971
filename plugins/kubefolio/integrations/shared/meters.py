"""How a gateway counts requests, and which Services its labels stand for.

Errors are HTTP statuses from 500, `GRPC_ERRORS`, and in Istio also gRPC's status 2. A request may have failed if its
client gave up after a second or more (499 in Traefik, 0 in Istio), if it has gRPC's status 2 in Traefik, or if it has
a 5xx status or no response time in Envoy Gateway.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass

from kubefolio.facts.exposure import Backend
from kubefolio.facts.network import Route
from kubefolio.facts.routing import Branch, RouteRule

Labelled = tuple[str, tuple[Backend, ...], Route, RouteRule]
"""A label that a gateway may give to requests, with the Services that those go to, and a rule that sends them."""
GRPC_ERRORS = "4|12|13|14|15"
"""The statuses of gRPC that stand for an HTTP status from 500, but for 2: unknown."""
ENVOY_STARTED = "time() - max_over_time(envoy_server_uptime[1d])"
ENVOY_START_TIME = "time() - envoy_server_uptime"


@dataclass(frozen=True, kw_only=True)
class Meter:
    """Counters of the same requests, as selectors of PromQL."""

    requests: tuple[str, ...]
    """Together, they count each request once."""
    errors: str = ""
    """Empty if it would miss the requests for an application that has no ready pod."""
    timed: str
    """The requests that `duration` adds up."""
    duration: str
    unit_s: float = 1
    """The unit of `duration`."""
    failures: tuple[str, ...] = ()
    """Matchers for `timed` and `duration`: together, they select each request without a good answer once."""
    other_errors: str = ""
    """Matchers for `timed`, of errors that `errors` lacks."""
    abandoned: str = ""
    """Matchers for the requests whose client left before an answer. Empty if those only lack a time."""
    unclear: str = ""
    """Requests that may have failed, although `errors` lacks them."""
    refusals: str = ""
    """Matchers for `timed` and `duration`, of the requests with a status from 400 to 498."""
    refused: str = ""
    """Those requests, if the times have no status."""


@dataclass(frozen=True, kw_only=True)
class RequestMetrics:
    """What a gateway exports about requests. Its labels can't be parsed, so they're built from routes and matched."""

    meters: tuple[Meter, ...]
    """The best first. Each process of the gateway is read by the first that it exports."""
    label: str
    """The name of the label that says where a request went."""
    parts: str = ""
    """The other labels that tell the series of one process apart, without any that Prometheus adds."""
    signs: tuple[str, ...]
    """Metrics that show that a process was scraped, the cheapest first."""
    started: str
    """PromQL for when the first process of a target started, among those of the last day."""
    start_time: str = "process_start_time_seconds"
    """PromQL for when the process that runs now started."""
    expected: Sequence[Labelled]
    list_forms: Callable[[str], Iterable[str]]
    """Yields a label as `expected` may have it, the most exact first: without the parts that no route shows."""


def narrow(selector: str, matchers: str) -> str:
    """Return a selector that has matchers, with further ones."""
    return f"{selector.removesuffix('}')}, {matchers}}}"


def pair_branches(route: Route) -> Iterator[tuple[RouteRule, Branch]]:
    """Yield each rule of a route, with each of the written rules that it stands for."""
    for rule in route.rules:
        for branch in rule.branches:
            yield rule, branch
