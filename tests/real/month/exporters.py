"""The samples that Prometheus scraped in a month. No exporter runs: the series follow their sources."""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cache
from hashlib import sha256

from tests.real.month import story
from tests.real.month.story import END, GOOD, START, Month, at, overlap

SCRAPE_MIN = 5
"""The longest interval at which an instant query always finds a sample. All events begin and end at a scrape."""
COPY = "copy"
"""The label that tells the copies of an exporter apart."""
_START_S = int(START.timestamp())

Samples = Iterator[tuple[str, str, float]]
"""The metric, labels and value of each series in one scrape."""


def name_route(month: Month, application: str, minute: int) -> str:
    """Return the name of an application's Service and public route."""
    return "storefront" if application == "shop" and minute in month.shop_renamed else application


def match_host(host: str) -> str:
    return f"Host(`{host}`)"


@cache
def _label_router(application: str, route: str, host: str) -> str:
    digest = sha256(match_host(host).encode()).hexdigest()[:20]
    name = f"{application}-{route}-{digest}@kubernetescrd"
    return f'router="{name}",service="{name}"'


def _answer(month: Month, application: str, minute: int) -> tuple[int, float]:
    """Return the status of a request, and how many seconds it takes."""
    if application == "shop" and minute in month.route_broken:
        return 404, story.ERROR_S
    if application == "shop" and minute in month.shop_hangs:
        return 499, story.PATIENCE_S
    if application == "shop" and minute in month.shop_errors:
        return 500, story.ERROR_S
    if any(minute in outage for outage in month.list_outages(application)):
        return 503, story.ERROR_S
    return 200, story.ANSWER_S


class Traefik:
    """Counts requests. Like the real one, it forgets the series of a router that's gone."""

    def __init__(self, month: Month) -> None:
        """Start with no counters."""
        self._month = month
        self._requests = Counter[tuple[str, int]]()
        self._seconds = Counter[tuple[str, int]]()
        self._at_entrypoint = Counter[int]()

    def _list_routers(self, minute: int) -> dict[str, str]:
        routers = {}
        for application in self._month.list_applications(minute):
            route = name_route(self._month, application, minute)
            routers[application] = _label_router(application, route, f"{application}.example.org")
        return routers

    def _count(self, router: str, status: int, seconds: float, requests: int) -> None:
        self._at_entrypoint[status] += requests
        if status != 404:
            self._requests[router, status] += requests
            self._seconds[router, status] += requests * seconds

    def __call__(self, minute: int) -> Samples:
        """Count the requests since the last scrape, and yield the counters."""
        month = self._month
        before = minute - SCRAPE_MIN
        requests = story.REQUESTS_PER_MINUTE * SCRAPE_MIN - (not month.is_scraped(minute))  # one is the probe's
        routers = self._list_routers(before)
        for application, router in routers.items():
            if not month.is_cut_off(before) and not (application == "shop" and before in month.shop_asleep):
                self._count(router, *_answer(month, application, before), requests)
        if month.find_boot(minute) == minute:
            for counter in (self._requests, self._seconds, self._at_entrypoint):
                counter.clear()
        if before in month.route_broken:
            del routers["shop"]
        if before in month.used_at_home:
            routers["home"] = _label_router("shop", "home", "shop.home.arpa")
            self._count(routers["home"], 200, 0.01, 10 * requests)

        target = 'job="traefik",instance="traefik:9100"'
        yield "up", target, 1
        yield "traefik_config_reloads_total", target, 1
        yield "process_start_time_seconds", target, _START_S + max(-SCRAPE_MIN, month.find_boot(minute)) * 60
        for status, count in self._at_entrypoint.items():
            labels = f'{target},entrypoint="websecure",code="{status}",method="GET",protocol="http"'
            yield "traefik_entrypoint_requests_total", labels, count
        for (router, status), count in self._requests.items():
            if router in routers.values():
                labels = f'{target},{router},code="{status}",method="GET",protocol="http"'
                yield "traefik_router_requests_total", labels, count
                yield "traefik_router_request_duration_seconds_sum", labels, round(self._seconds[router, status], 3)


def _scrape_prober(month: Month, minute: int) -> Samples:
    for application in month.list_applications(minute):
        if application == "shop" and month.shop_unprobed:
            continue
        target = f'job="blackbox",instance="https://{application}.example.org"'
        yield "up", target, int(minute not in month.prober_down)
        if minute not in month.prober_down:
            status, _ = _answer(month, application, minute)
            sees_login = application == "shop" and month.shop_behind_login and not month.is_cut_off(minute)
            yield "probe_success", target, int(status == 200 or sees_login)


def _scrape_api(month: Month, minute: int) -> Samples:
    target = 'job="apiserver",instance="apiserver:6443"'
    yield "up", target, int(minute not in month.api_down)
    if minute not in month.api_down:
        has_restarted = month.api_down and month.api_down.stop <= minute
        started = month.api_down.stop if has_restarted else month.find_boot(minute)
        yield "process_start_time_seconds", target, _START_S + started * 60
        yield "apiserver_request_total", f'{target},verb="GET",code="200"', 500 * (minute - started)


def _scrape_nodes(month: Month, minute: int) -> Samples:
    for node, late_min in enumerate((0, 0, month.late_node_min)):
        boot = month.find_boot(minute) + late_min - 1
        yield "node_boot_time_seconds", f'job="nodes",instance="node-{node}:9100"', _START_S + boot * 60


def _scrape_objects(month: Month, minute: int) -> Samples:
    """Yield what kube-state-metrics has. A Service without a pod has no series for an endpoint."""
    for application in month.list_applications(minute):
        is_shop = application == "shop"
        is_asleep = is_shop and minute in month.shop_asleep
        labels = f'job="kube-state-metrics",namespace="{application}"'
        yield "kube_deployment_spec_replicas", f'{labels},deployment="{application}"', int(not is_asleep)
        if is_shop and month.shop_has_old_version:
            yield "kube_deployment_spec_replicas", f'{labels},deployment="shop-old"', 0
        labels += f',endpointslice="{name_route(month, application, minute)}-x7k2p"'
        yield "kube_endpointslice_info", labels, 1
        if not is_asleep and minute not in (month.shop_down if is_shop else story.BLOG_DOWN):
            yield "kube_endpointslice_endpoints", f'{labels},ready="true"', 1


def _scrape_databases(month: Month, minute: int) -> Samples:
    for application in month.list_applications(minute):
        is_shop = application == "shop"
        is_reachable = not (is_shop and minute in month.database_unreachable)
        is_up = not month.is_database_down(application, minute)
        is_streaming = not (is_shop and minute in month.replica_cut_off)
        lag_s = story.HIGH_LAG_S if is_shop and minute in month.replica_lags else story.USUAL_LAG_S
        database = f"{application}-db"
        for pod in (f"{database}-1", f"{database}-2") if is_shop else (f"{database}-1",):
            is_replica = pod.endswith("-2")
            target = f'job="{application}/{database}",instance="{pod}:9187",namespace="{application}",pod="{pod}"'
            yield "up", target, int(is_reachable)
            if is_reachable:
                yield "cnpg_collector_up", f'{target},cluster="{database}"', int(is_up)
            if is_up:
                yield "cnpg_pg_replication_in_recovery", target, int(is_replica)
            if is_up and is_replica:
                yield "cnpg_pg_replication_is_wal_receiver_up", target, int(is_streaming)
            if is_up and is_shop and is_streaming and not is_replica:
                yield "cnpg_pg_stat_replication_replay_lag_seconds", target, lag_s


def _scrape_crowdsec(month: Month, minute: int) -> Samples:
    """Yield counters that rise by one each minute while CrowdSec works."""
    target = 'job="crowdsec",instance="crowdsec:6060",namespace="crowdsec"'
    yield "up", target, int(minute not in month.crowdsec_down)
    if minute in month.crowdsec_down:
        return
    attacks = minute - overlap(range(minute), month.crowdsec_blind)
    yield "cs_info", target, 1
    yield "cs_parser_hits_total", target, 100 * minute
    yield "cs_bucket_overflowed_total", f'{target},name="crowdsecurity/http-probing"', attacks
    yield "cs_appsec_block_total", target, attacks
    yield "cs_lapi_decisions_ok_total", target, attacks
    yield "bouncer_requests_total", f'{target},action="ban"', attacks
    yield "fw_bouncer_dropped_packets", target, attacks
    if minute not in month.crowdsec_blind:  # the gauge has no series without a decision
        yield "cs_active_decisions", f'{target},origin="crowdsec",action="ban"', story.BANS


def _scrape_network(month: Month, minute: int) -> Samples:
    """Yield one refused packet and two connections each minute."""
    refused = minute - overlap(range(minute), month.policies_off)
    yield "cilium_drop_count_total", 'job="cilium",instance="cilium:9962",reason="Policy denied"', refused
    plain = overlap(range(minute), month.plain_text)
    labels = 'job="istio",instance="ztunnel:15020",reporter="destination",response_flags="-",connection_security_policy'
    yield "istio_tcp_connections_opened_total", f'{labels}="mutual_tls"', 2 * minute - plain
    if plain:
        yield "istio_tcp_connections_opened_total", f'{labels}="unknown"', plain


@dataclass(frozen=True)
class Exporter:
    """Some targets of Prometheus."""

    start: Callable[[Month], Callable[[int], Samples]]
    """Returns what makes each scrape."""
    metrics: str
    """A pattern that's found in every query for its series."""
    fields: tuple[str, ...]
    """The fields of a month that it depends on."""
    first_scrape: int = 0
    """Measures over a week or a day need no older samples."""


def _stateless(scrape: Callable[[Month, int], Samples]) -> Callable[[Month], Callable[[int], Samples]]:
    return lambda month: lambda minute: scrape(month, minute)


_ORDINARY = ("prometheus_restarts", "power_cuts", "late_node_min")
"""Only months that have no rows about databases and security have these."""
_SHOP = ("shop_down", "shop_hangs", "route_broken", "shop_deleted", "shop_created", "shop_errors", "provider_down")
_OBJECTS = ("shop_down", "shop_deleted", "shop_created", "shop_renamed", "shop_asleep", "shop_has_old_version")
_DATABASE = ("database_down", "database_unreachable", "replica_lags", "replica_cut_off", "shop_deleted")
EXPORTERS = (
    Exporter(Traefik, r"\bup\b|traefik_|process_", (*_SHOP, "shop_renamed", "used_at_home", "shop_asleep")),
    Exporter(
        _stateless(_scrape_prober), r"\bup\b|probe_", (*_SHOP, "prober_down", "shop_unprobed", "shop_behind_login")
    ),
    Exporter(_stateless(_scrape_api), r"\bup\b|apiserver_", ("api_down",)),
    Exporter(_stateless(_scrape_nodes), "node_boot_", ()),
    Exporter(_stateless(_scrape_objects), "kube_endpoint|kube_deployment_spec", _OBJECTS),
    Exporter(_stateless(_scrape_databases), r"\bup\b|cnpg_", _DATABASE, at(22)),
    Exporter(_stateless(_scrape_crowdsec), r"\bup\b|cs_|bouncer_", ("crowdsec_blind", "crowdsec_down"), at(22)),
    Exporter(_stateless(_scrape_network), "cilium_|istio_", ("policies_off", "plain_text"), at(28)),
)


@dataclass(frozen=True)
class Copy:
    """The samples of an exporter. All months in which it fares alike share them, so one Prometheus holds them all."""

    exporter: Exporter
    month: Month
    kept: range

    def write(self, number: int) -> str:
        """Return the samples in the OpenMetrics format."""
        scrape = self.exporter.start(self.month)
        own_label = f'{COPY}="{number}"'
        lines = []
        for minute in range(self.exporter.first_scrape, self.kept.stop, SCRAPE_MIN):
            samples = list(scrape(minute))  # counters go on while nobody looks
            if minute in self.kept and self.month.is_scraped(minute):
                ending = f" {_START_S + minute * 60}\n"
                lines += [f"{name}{{{labels},{own_label}}} {value}{ending}" for name, labels, value in samples]
        return "".join(lines)


def list_copies(month: Month, now: int) -> list[Copy]:
    """Return what Prometheus has of a month at some time."""
    kept = range(now - month.retention_min, now + 1) if month.retention_min < END else range(END)
    copies = []
    for exporter in EXPORTERS:
        names = (*exporter.fields, "prometheus_down", *(() if exporter.first_scrape else _ORDINARY))
        fields = {name: getattr(month, name) for name in names}
        copies.append(Copy(exporter, replace(GOOD, **fields), kept))
    return copies
