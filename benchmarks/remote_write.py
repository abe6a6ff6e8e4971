"""A real Prometheus, filled by remote write. promtool would parse a series' labels again for each of its samples."""

from __future__ import annotations

import math
import re
import struct
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import cache
from http import HTTPStatus
from pathlib import Path
from typing import NamedTuple

import urllib3

from tests.real.servers.prometheus import running_prometheus

_FLAGS = (
    "--web.enable-remote-write-receiver",
    "--storage.tsdb.min-block-duration=30d",  # it accepts old samples, and compacts nothing while it's measured
    "--query.timeout=10m",  # a query that times out is asked again, and would count twice
)
_REQUEST_BYTES = 1_000_000
_MORE = 0x80
"""In a varint, this bit says that another byte follows."""
_SNAPPY_LITERAL = 0xFC
"""In Snappy, this tag starts uncompressed bytes, with their length in four bytes."""


class Curve(NamedTuple):
    """The values of a series: a level that grows, and whole numbers of noise around it."""

    level: float
    per_second: float = 0
    noise: float = 0


class Series(NamedTuple):
    """A series with its samples."""

    name: str
    labels: Mapping[str, str]
    times: tuple[int, ...]
    """In seconds, oldest first."""
    curve: Curve = Curve(1)


@contextmanager
def serving_series(folder: Path, series: Iterable[Series]) -> Iterator[str]:
    """Run a Prometheus that has these series, and yield its URL."""
    with running_prometheus(folder, "# EOF\n", *_FLAGS) as server:
        request = bytearray()
        for one in series:
            request += _encode_field(1, _encode_series(one))
            if len(request) > _REQUEST_BYTES:
                _send(server.url, request)
                request.clear()
        if request:
            _send(server.url, request)
        yield server.url


def count_work(url: str) -> tuple[float, float]:
    """Return the CPU seconds and the queries of a Prometheus so far."""
    text = urllib3.request("GET", f"{url}/metrics", timeout=60).data.decode()
    cpu_s = re.findall(r"^process_cpu_seconds_total (.+)", text, re.MULTILINE)
    queries = re.findall(r'^prometheus_http_requests_total\{.*"/api/v1/query.*\} (.+)', text, re.MULTILINE)
    return sum(map(float, cpu_s)), sum(map(float, queries))


def _send(url: str, request: bytearray) -> None:
    """Send a WriteRequest, in Snappy's format but uncompressed."""
    head = _encode_varint(len(request)) + struct.pack("<BI", _SNAPPY_LITERAL, len(request) - 1)
    headers = {"Content-Type": "application/x-protobuf", "Content-Encoding": "snappy"}
    answer = urllib3.request("POST", f"{url}/api/v1/write", body=head + request, headers=headers, timeout=60)
    if answer.status != HTTPStatus.NO_CONTENT:
        raise SystemExit(f"Prometheus refused the benchmark's samples: {answer.data.decode()}")


def _encode_series(series: Series) -> bytes:
    """Return a TimeSeries message. Like a scrape, it leaves out empty labels."""
    labels = sorted({"__name__": series.name, **series.labels}.items())
    encoded = [_encode_label(name, value) for name, value in labels if value]
    return b"".join(encoded) + _encode_samples(series.times, series.curve)


def _encode_label(name: str, value: str) -> bytes:
    label = _encode_field(1, name.encode()) + _encode_field(2, value.encode())
    return _encode_field(1, label)


@cache
def _encode_samples(times: tuple[int, ...], curve: Curve) -> bytes:
    """Return the samples of a TimeSeries message. Many series have the same samples."""
    samples = []
    for at in times:
        growth = curve.per_second * (at - times[0])
        noise = round(curve.noise * math.sin(at))
        value = b"\x09" + struct.pack("<d", curve.level + growth + noise)
        timestamp = b"\x10" + _encode_varint(at * 1000)
        samples.append(_encode_field(2, value + timestamp))
    return b"".join(samples)


def _encode_field(number: int, content: bytes) -> bytes:
    """Return a field of a protocol buffer that holds a text or a message."""
    return bytes([number << 3 | 2]) + _encode_varint(len(content)) + content


def _encode_varint(number: int) -> bytes:
    encoded = bytearray()
    while number >= _MORE:
        number, lowest = divmod(number, _MORE)
        encoded.append(lowest | _MORE)
    encoded.append(number)
    return bytes(encoded)
