"""Requests that keep running during a test. curl sends them from the node, each over a new connection."""

from __future__ import annotations

import subprocess
import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from tests.node.cluster import Cluster, wait_for

_END = "end-of-answer"
_LOOP = f"""
while :; do
  curl --silent --no-buffer --max-time 20 --header 'Connection: close' \\
    --write-out '%{{stderr}}\\n{_END} %{{http_code}} %{{exitcode}} %{{url}}\\n' "$@" 2>&1
  sleep 0.2
done &
read -r _
kill $!
"""
_ENOUGH = 10
"""So many good answers in a row show that a site is up."""


@dataclass(frozen=True)
class Answer:
    """What came of a request."""

    url: str
    status: int
    curl_error: int
    body: str = field(repr=False)

    @property
    def is_good(self) -> bool:
        """Return whether the whole file arrived."""
        return self.status == 200 and not self.curl_error


@dataclass(frozen=True)
class Visitor:
    """The answers so far."""

    answers: list[Answer] = field(default_factory=list)

    @property
    def lost(self) -> list[Answer]:
        """Return the requests that failed."""
        return [answer for answer in self.answers if not answer.is_good]

    def wait_until_served(self) -> None:
        """Wait for good answers to requests that are yet to be sent."""
        earlier = len(self.answers)

        def is_served() -> bool:
            latest = self.answers[earlier:][-_ENOUGH:]
            return len(latest) == _ENOUGH and all(answer.is_good for answer in latest)

        wait_for(is_served, "the site is served")

    def record(self, output: Iterable[str]) -> None:
        """Add the answers in curl's output."""
        body: list[str] = []
        for line in output:
            if line.startswith(_END):
                _, status, error, url = line.split()
                self.answers.append(Answer(url, int(status), int(error), "".join(body)))
                body.clear()
            else:
                body.append(line)


@contextmanager
def visiting(cluster: Cluster, urls: Iterable[str]) -> Iterator[Visitor]:
    """Ask for these URLs again and again, until the block has ended and they are served."""
    visitor = Visitor()
    command = [*cluster.node, "sh", "-c", _LOOP, "sh", *urls]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, errors="replace") as loop:
        reader = threading.Thread(target=visitor.record, args=[loop.stdout])
        reader.start()
        try:
            wait_for(lambda: visitor.answers, "requests are running")
            yield visitor
            visitor.wait_until_served()
        finally:
            loop.stdin.close()
            reader.join()
    print(f"{len(visitor.lost)} of {len(visitor.answers)} requests were lost")  # noqa: T201  # for pytest -rP
