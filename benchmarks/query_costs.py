"""What queries cost a Prometheus, by its own metrics and its query log."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import NamedTuple

import urllib3


class QueryCost(NamedTuple):
    """An entry of the query log."""

    promql: str
    samples: int
    wall_s: float
    error: str


class Server(NamedTuple):
    """A Prometheus that logs its queries."""

    url: str
    query_log: Path
    timeout_s: float = 600
    """How long a reading waits. A query that times out is asked again, and would count twice."""

    def count_cpu_s(self) -> float:
        """Return the CPU seconds that it has used so far."""
        text = urllib3.request("GET", f"{self.url}/metrics", timeout=60).data.decode()
        (seconds,) = re.findall(r"^process_cpu_seconds_total (.+)", text, re.MULTILINE)
        return float(seconds)

    def take_queries(self) -> list[QueryCost]:
        """Return the queries that have ended since the last call, and empty the log."""
        lines = self.query_log.read_bytes().splitlines()
        self.query_log.write_bytes(b"")
        return [_parse_entry(line) for line in lines]


def _parse_entry(line: bytes) -> QueryCost:
    entry = json.loads(line)
    return QueryCost(
        promql=entry["params"]["query"],
        samples=entry["stats"]["samples"]["totalQueryableSamples"],
        wall_s=entry["stats"]["timings"]["execTotalTime"],
        error=entry.get("error", ""),
    )
