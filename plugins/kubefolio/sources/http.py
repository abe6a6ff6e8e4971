"""HTTP requests with limits for everything a server can do wrong."""

from __future__ import annotations

import io
import math
import socket
import ssl
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import field
from datetime import timedelta
from email.utils import mktime_tz, parsedate_tz
from functools import cache, partial
from http import HTTPStatus
from http.client import HTTPResponse, responses
from typing import TYPE_CHECKING, Any

import msgspec
import urllib3
from urllib3 import PoolManager
from urllib3.connection import HTTPConnection, HTTPSConnection
from urllib3.exceptions import HTTPError, MaxRetryError, NewConnectionError, ProxyError, SSLError
from urllib3.exceptions import TimeoutError as TimedOut
from urllib3.util import create_urllib3_context, resolve_cert_reqs

from kubefolio.support.frozen import frozen
from kubefolio.support.language import Message
from kubefolio.support.threads import end_if_stopped

if TYPE_CHECKING:
    from _typeshed import WriteableBuffer

    _Base = HTTPConnection
else:
    _Base = object

CHUNK_BYTES = 256 * 1024
ERROR_BYTES = 16 * 1024
CONNECT_S = 5.0
ATTEMPTS = 3
INVITED_ATTEMPTS = 11
"""If the server says when to come back (Retry-After); as many as kubectl makes."""
RETRIED = frozenset({429, 500, 502, 503, 504})
UNREADABLE = (msgspec.MsgspecError, ValueError, ArithmeticError, RecursionError)
"""Errors for an answer that can't be decoded."""


@frozen
class Limits:
    """Limits of one request, including all attempts."""

    read_s: float = 15.0
    """Longest pause while an answer arrives."""
    total_s: float = 60.0
    """From the first attempt to the last byte."""
    max_bytes: int = 64 * 1024 * 1024
    """After decompression."""


class FetchError(Exception):
    """A request failed; the reason is for readers and contains no address."""

    def __init__(
        self,
        reason: str,
        status: int | None = None,
        *,
        is_transient: bool = False,
        after_s: float | None = None,
        body: bytes = b"",
    ) -> None:
        super().__init__(reason)
        self.reason = reason
        self.status = status
        self.is_transient = is_transient
        self.after_s = after_s
        self.body = body
        """The beginning of the server's answer, which may have private data."""


@frozen
class ServerConnection:
    """A server, and how to authenticate there; thread-safe."""

    base: str
    pool: PoolManager
    headers: Mapping[str, str]
    limits: Limits
    _leads_s: list[float] = field(default_factory=list, init=False, compare=False)
    """How far the date of each answer was ahead of this computer's clock."""

    def __post_init__(self) -> None:
        """Let the pool open only `Bounded` connections."""
        pools = self.pool.pool_classes_by_scheme
        self.pool.pool_classes_by_scheme = {scheme: _bound_pool(pool) for scheme, pool in pools.items()}

    @property
    def server_ahead(self) -> timedelta | None:
        """Return how far the server's clock is ahead of this computer's; None if no answer had a date.

        A proxy may repeat an old answer with its date, so the latest date counts.
        """
        return timedelta(seconds=round(max(self._leads_s))) if self._leads_s else None

    def _note_date(self, headers: Mapping[str, str]) -> None:
        is_cached = "age" in headers
        with suppress(ValueError, OverflowError):  # there's no such date
            if not is_cached and (date := parsedate_tz(headers.get("date", ""))):
                self._leads_s.append(mktime_tz(date) - time.time())

    def get(self, path: str, deadline: float | None = None) -> bytes:
        """Return the body of an answer, or raise FetchError; a redirect is an error, so no other host gets a token."""
        deadline = deadline or time.monotonic() + self.limits.total_s
        for attempt in range(1, INVITED_ATTEMPTS + 1):
            try:
                return self._get(path, deadline)
            except FetchError as error:
                wait_s = 0.2 * 2**attempt if error.after_s is None else error.after_s
                attempts = ATTEMPTS if error.after_s is None else INVITED_ATTEMPTS
                if not error.is_transient or attempt >= attempts or time.monotonic() + wait_s > deadline:
                    raise
            time.sleep(wait_s)
        raise AssertionError("unreachable: the last attempt returns or raises")

    def _get(self, path: str, deadline: float) -> bytes:
        end_if_stopped()
        started = time.monotonic()
        read_s = min(self.limits.read_s, deadline - started)
        if read_s <= 0:
            raise _late(self.limits)
        timeout = urllib3.Timeout(connect=min(CONNECT_S, read_s), read=read_s)
        options: dict[str, Any] = {"preload_content": False, "redirect": False, "retries": False, "timeout": timeout}
        try:
            response = self.pool.request("GET", self.base + path, headers=self.headers, **options)
        except HTTPError as error:
            if time.monotonic() >= deadline:
                raise _late(self.limits) from error
            # urllib3 calls a TLS handshake that hangs a read timeout, so only the clock tells which limit it was.
            waited_s = time.monotonic() - started
            limit_s = min(CONNECT_S, self.limits.read_s) if waited_s < read_s else self.limits.read_s
            reason, again = _describe(error, limit_s)
            raise FetchError(reason, is_transient=again) from error
        self._note_date(response.headers)
        try:
            body = _read_body(response, self.limits, deadline)
        finally:
            response.close() if not response.closed else response.release_conn()
        end_if_stopped()  # the process may end before the caller has saved this answer
        _check_status(response, body)
        return body


def _read_body(response: urllib3.BaseHTTPResponse, limits: Limits, deadline: float) -> bytes:
    chunks: list[bytes] = []
    size = 0
    if isinstance(response.connection, Bounded):
        response.connection.deadline = deadline
    try:
        while chunk := response.read(CHUNK_BYTES, decode_content=True):
            chunks.append(chunk)
            size += len(chunk)
            if size > limits.max_bytes:
                raise FetchError(Message("the answer is longer than {count} MiB", count=limits.max_bytes // 1024**2))
            if time.monotonic() > deadline:
                raise _late(limits)
    except HTTPError as error:
        if time.monotonic() >= deadline:
            raise _late(limits) from error
        raise FetchError(_describe(error, limits.read_s)[0], is_transient=True) from error
    expected = response.headers.get("content-length")
    if expected and "content-encoding" not in response.headers and expected.isdecimal() and size < int(expected):
        raise FetchError(Message("the connection closed in the middle of an answer"), is_transient=True)
    return b"".join(chunks)


def _late(limits: Limits) -> FetchError:
    return FetchError(Message("no complete answer within {seconds} s", seconds=f"{limits.total_s:g}"))


def _check_status(response: urllib3.BaseHTTPResponse, body: bytes) -> None:
    status = response.status
    if status == HTTPStatus.OK:
        return
    words = f"HTTP {status} {responses.get(status, '')}".rstrip()
    if HTTPStatus.MULTIPLE_CHOICES <= status < HTTPStatus.BAD_REQUEST:
        raise FetchError(f"{words}: redirects are not followed", status)
    after = response.headers.get("retry-after", "")
    after_s = float(after) if after.isdecimal() else None
    raise FetchError(words, status, is_transient=status in RETRIED, after_s=after_s, body=body[:ERROR_BYTES])


def _describe(error: HTTPError, limit_s: float) -> tuple[str, bool]:
    """Return why a request failed, without addresses, and whether to try again."""
    cause = error.reason if isinstance(error, MaxRetryError) else error
    if isinstance(cause, ProxyError):
        return Message("the proxy doesn't answer, or refused the connection"), False
    if isinstance(cause, NewConnectionError):
        return Message("the connection was refused or the name is not known"), False
    if isinstance(cause, TimedOut):
        return Message("no answer within {seconds} s", seconds=f"{limit_s:g}"), False
    if isinstance(cause, SSLError):
        return Message("TLS: the server's certificate is not trusted or the handshake failed"), False
    return Message("the connection broke"), True


class Bounded(_Base):
    """A connection with a deadline for all reads: urllib3 limits each pause, but not how long an answer trickles in."""

    deadline: float = math.inf
    """By `time.monotonic`."""

    def connect(self) -> None:
        self._bound_reads()
        _verify_like_kubectl(self)
        super().connect()

    def getresponse(self) -> Any:  # noqa: ANN401  # urllib3's own type of answer
        self._bound_reads()
        return super().getresponse()

    def _bound_reads(self) -> None:
        self.deadline = time.monotonic() + (self.timeout or math.inf)
        self.response_class = partial(_Answer, self)  # type: ignore[assignment]  # http.client only calls it


def _verify_like_kubectl(connection: object) -> None:
    """Make a TLS connection check certificates as kubectl does. urllib3 adds the connection's certificates."""
    if not isinstance(connection, HTTPSConnection):
        return
    context = create_urllib3_context(cert_reqs=resolve_cert_reqs(connection.cert_reqs))
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # the CAs of older MicroK8s and EKS lack extensions
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # a kubeconfig may have only an intermediate CA
    if not (connection.ca_certs or connection.ca_cert_data):
        context.load_default_certs()
    connection.ssl_context = context


class _Answer(HTTPResponse):
    def __init__(self, connection: Bounded, sock: socket.socket, *args: Any, **options: Any) -> None:  # noqa: ANN401
        super().__init__(sock, *args, **options)
        self.fp = io.BufferedReader(_Bytes(connection, sock, self.fp.detach()))


class _Bytes(io.RawIOBase):
    def __init__(self, connection: Bounded, sock: socket.socket, raw: io.RawIOBase) -> None:
        self._connection = connection
        self._sock = sock
        self._raw = raw
        self._silence_s = sock.gettimeout() or math.inf

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: WriteableBuffer) -> int | None:
        left_s = self._connection.deadline - time.monotonic()
        if left_s <= 0:
            raise TimeoutError
        if left_s < math.inf:
            self._sock.settimeout(min(left_s, self._silence_s))
        return self._raw.readinto(buffer)

    def close(self) -> None:
        self._raw.close()
        super().close()


@cache
def _bound_pool(pool: Any) -> Any:  # noqa: ANN401  # classes made at run time
    """Return a subclass of a pool with `Bounded` connections, be they plain, with TLS or through SOCKS."""
    if issubclass(pool.ConnectionCls, Bounded):
        return pool
    connection = type(pool.ConnectionCls.__name__, (Bounded, pool.ConnectionCls), {})
    return type(pool.__name__, (pool,), {"ConnectionCls": connection})
