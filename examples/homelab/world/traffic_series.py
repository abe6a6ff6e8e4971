"""What Istio's gateways counted: requests for each route, their errors and how long they took."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta
from itertools import accumulate

from examples.homelab.world.curves import STEP_S, Grid, clock_text, hours, outages
from examples.homelab.world.names import Obj, number
from examples.homelab.world.series import Family, Series

_DAY_S = 86400
_SERVICES = {
    "external": {
        "portfolio.portfolio": (15_000, 4),
        "forgejo-http.forgejo": (13_000, 48),
        "authentik-server.authentik": (6_500, 61),
        "podinfo.podinfo": (3_200, 2),
        "open-webui.ai": (2_600, 230),
    },
    "internal": {
        "home-assistant.home-assistant": (21_000, 12),
        "immich-server.immich": (9_000, 85),
        "jellyfin.jellyfin": (5_500, 140),
        "vaultwarden.vaultwarden": (700, 9),
    },
}
"""By gateway and Service: requests on a usual day, and their mean time in milliseconds."""
_UPGRADE = (clock_text("2026-11-08 03:10"), timedelta(minutes=30))
"""While the nodes rebooted, the applications had no ready pod."""
NO_LINE = (clock_text("2026-10-31 19:20"), timedelta(minutes=55))
"""Internet outage: the external probes failed, and no visitor arrived."""
_MEAN_LOAD = 345
"""The mean of the daily curve over a week, in thousandths."""


def traffic_families(grid: Grid, world: Sequence[Obj]) -> Iterator[Family]:
    """Yield the metrics of the gateways. One pod of each stands for both."""
    ready = outages(grid, (_UPGRADE,))
    online = outages(grid, (NO_LINE,))
    uptimes = []
    requests = []
    durations = []
    for gateway, services in _SERVICES.items():
        workload = f"{gateway}-istio"
        pod = next(item for item in world if item["kind"] == "Pod" and item["metadata"]["name"].startswith(workload))
        target = {"job": "envoy-stats", "instance": f"{pod['status']['podIP']}:15090", "pod": pod["metadata"]["name"]}
        uptimes.append(Series(target, [time - grid.times[0] + 7 * _DAY_S for time in grid.times]))
        for service, (daily, milliseconds) in services.items():
            labels = target | {"reporter": "source", "source_workload": workload}
            labels["destination_service"] = f"{service}.svc.cluster.local"
            sent = _list_requests(grid, service, daily)
            if gateway == "external":
                sent = [count * is_online for count, is_online in zip(sent, online, strict=True)]
            answered = list(accumulate(count * is_ready for count, is_ready in zip(sent, ready, strict=True)))
            failed = [total - good or None for total, good in zip(accumulate(sent), answered, strict=True)]
            requests.append(Series(labels | {"response_code": "200"}, answered))
            requests.append(Series(labels | {"response_code": "503"}, failed))
            durations.append(Series(labels | {"response_code": "200"}, [count * milliseconds for count in answered]))
    yield Family("envoy_server_uptime", "gauge", tuple(uptimes))
    yield Family("istio_requests_total", "counter", tuple(requests))
    yield Family("istio_request_duration_milliseconds_sum", "gauge", tuple(durations))


def _list_requests(grid: Grid, service: str, daily: int) -> list[int]:
    """Return the requests between two samples. They follow the daily curve, and some days are busier."""
    percent = {day: 70 + number(f"{service}/{day}", 60) for day in {time // _DAY_S for time in grid.times}}
    return [
        round(daily * STEP_S / _DAY_S * load / _MEAN_LOAD * percent[time // _DAY_S] / 100)
        for time, load in zip(grid.times, hours(grid), strict=True)
    ]
