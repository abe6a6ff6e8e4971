"""The servers that keep the samples and answer queries."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from urllib.parse import urlencode, urlsplit

import urllib3

from tests.real.servers.faults import Answer, Faults, Request
from tests.real.servers.faulty import query_of
from tests.real.servers.httpserver import serving
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.real.stacks.parts import HOUR, MINUTE

PROMETHEUS = "prometheus"
VICTORIA_METRICS = "victoria"
THANOS = "thanos"
STORES = (PROMETHEUS, VICTORIA_METRICS, THANOS)
_SINCE_MIDNIGHT_S = 3 * HOUR + 45 * MINUTE
"""The time of day for the proxy, so that the real hour of the test doesn't decide how much it cuts off."""


@contextmanager
def running_store(store: str, folder: Path, samples: str, began_at: int) -> Iterator[str]:
    """Serve samples from one of `STORES`, and yield its URL."""
    start = running_victoria_metrics if store == VICTORIA_METRICS else running_prometheus
    with start(folder, samples) as server:
        if store != THANOS:
            yield server.url
            return
        with urllib3.PoolManager(maxsize=8) as pool:
            ask = partial(_ask_aligned, pool, server.url, began_at - _SINCE_MIDNIGHT_S)
            with serving(ask, Faults()) as url:
                yield url


def _ask_aligned(pool: urllib3.PoolManager, url: str, midnight: int, request: Request) -> Answer:
    """Pass a query on as Thanos Query Frontend does: both ends of a range move back to a multiple of the step."""
    parameters = query_of(request)
    path = urlsplit(request.path).path
    if path.endswith("/query_range"):
        step = float(parameters["step"])
        for edge in ("start", "end"):
            time = float(parameters[edge])
            if time % step:  # what the client aligned itself stays as it is
                parameters[edge] = str(time - (time - midnight) % step)
    response = pool.request("GET", f"{url}{path}?{urlencode(parameters)}", timeout=60)
    return Answer(response.status, response.data)
