"""Sites are switched and builders killed under load: visitors never notice."""

from __future__ import annotations

import json
import random
import re
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

import pytest
import urllib3

from tests.publish.test_loop import Builder, builder
from tests.real.servers.nginx import Nginx
from tests.real.visitors import BUDGET_S, PAUSE, load

ROOT = Path(__file__).parents[2]
SWITCHES, KILLS = 50, 10
pytestmark = pytest.mark.nightly


__all__ = ["builder"]


def generation(builder: Builder) -> str:
    return (builder.into / "current").readlink().name


def kill_at_random(child: subprocess.Popen[str], how: int) -> None:
    """Kill the builder or its child process, or send SIGTERM."""
    time.sleep(random.uniform(0, 0.8))  # noqa: S311  # no secret
    if how % 3 == 0:
        child.kill()
        child.wait()
    elif how % 3 == 1:
        subprocess.run(["pkill", "-KILL", "--parent", str(child.pid)], check=False)
    else:
        child.terminate()
        assert child.wait(20) == 0


@pytest.mark.nightly
def test_responses_stay_consistent_while_sites_are_switched_and_builders_killed(
    builder: Builder, serve_site: Callable[..., Nginx], wrk: Path
) -> None:
    assert builder.start().wait() == 0
    nginx = serve_site(builder.into, ROOT / "nginx.conf")
    switched, killed, deadline = {generation(builder)}, 0, time.monotonic() + BUDGET_S - 20
    chain = ("--threads", "2", "--connections", "2", "--script", str(ROOT / "tests/real/chain.lua"))
    compressed = ("--threads", "1", "--connections", "8", "--header", "Accept-Encoding: gzip", *PAUSE)
    with load(wrk, nginx.url, *chain) as visitors, load(wrk, f"{nginx.url}/page/", *compressed) as others:
        child = builder.start("--every=0")
        while (len(switched) <= SWITCHES or killed < KILLS) and time.monotonic() < deadline:
            if child.poll() is not None:
                child = builder.start("--every=0")
            switched.add(generation(builder))
            if killed < KILLS and len(switched) > 3 * (killed + 1):
                kill_at_random(child, killed)
                killed += 1
            time.sleep(0.02)
    child.terminate()
    exit_code = child.wait(20)
    answer = json.loads(visitors().splitlines()[-1])
    figures = re.findall(r"[0-9]+ requests in .*", others())
    sys.stdout.write(f"{len(switched) - 1} switches, {killed} kills, {answer}, {figures}\n")
    assert (answer["broken"], answer["first"]) == (0, "")
    assert answer["pages"] > 500
    assert answer["files"] > 3 * (answer["pages"] - 3)
    for report in (visitors(), others()):
        assert re.search(r"Non-2xx|Socket errors", report) is None, report
    assert len(switched) > SWITCHES
    assert killed == KILLS
    assert exit_code == 0  # last, because a run that misses its deadline can end in the middle of a restart


def test_removed_pages_return_404_and_the_others_stay(builder: Builder, serve_site: Callable[..., Nginx]) -> None:
    """Requests the URLs of all generations: each returns the current generation's page, or 404."""
    assert builder.start().wait() == 0
    nginx = serve_site(builder.into, ROOT / "nginx.conf")
    for before in (5, 8, 11):
        builder.counter.write_text(str(before))
        assert builder.start().wait() == 0
    number = builder.number()
    for one in range(1, number + 1):
        answer = urllib3.request("GET", f"{nginx.url}/only/{one}/", retries=False)
        assert answer.status == (200 if one > number - 5 else 404)
        assert f"Generation {number}" in answer.data.decode()
