"""A real Prometheus or VictoriaMetrics with a test's own samples."""

from __future__ import annotations

import signal
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import urllib3

from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.process import answers, run_tool, running, wait_until
from tests.real.servers.programs import find_program

_IN_FEW_BLOCKS = "--max-block-duration=39366h"
"""The longest that promtool allows. It reads all samples again for each block that their times reach into."""


@dataclass(frozen=True)
class Prometheus:
    """A running Prometheus; it scrapes nothing."""

    url: str


@contextmanager
def running_prometheus(directory: Path, openmetrics: str | Path, *flags: str) -> Iterator[Prometheus]:
    """Backfill samples and serve them, with data and log in `directory`, which must be empty or absent.

    Args:
        directory: The folder for all that it writes.
        openmetrics: The samples in the OpenMetrics text format, with time stamps in seconds and `# EOF` at the end;
            or the path of a file that holds them.
        flags: More options for Prometheus.

    Raises:
        ServerNotFound: Prometheus or promtool is not on this machine.
        ServerFailed: promtool refused the samples, or Prometheus did not become ready.
    """
    prometheus, promtool = find_program("prometheus"), find_program("promtool")
    directory.mkdir(parents=True, exist_ok=True)
    data, config = directory / "data", directory / "prometheus.yml"
    config.write_text("global: {}\n", encoding="utf-8")
    backfill: list[str | Path] = [promtool, "tsdb", "create-blocks-from", "openmetrics", _IN_FEW_BLOCKS]
    run_tool([*backfill, _as_file(openmetrics, directory), data], timeout_s=600)
    port = free_port()
    url = f"http://{LOOPBACK}:{port}"
    command: list[str | Path] = [
        prometheus,
        f"--config.file={config}",
        f"--storage.tsdb.path={data}",
        "--storage.tsdb.retention.time=100y",
        f"--web.listen-address={LOOPBACK}:{port}",
        "--log.level=warn",
        *flags,
    ]
    log = directory / "prometheus.log"
    ready = partial(answers, f"{url}/-/ready")
    with running(command, name="prometheus", log=log, ready=ready, stop_signal=signal.SIGKILL):
        yield Prometheus(url)


@contextmanager
def running_victoria_metrics(directory: Path, openmetrics: str) -> Iterator[Prometheus]:
    """Serve samples from VictoriaMetrics, with its default limits for queries."""
    directory.mkdir(parents=True, exist_ok=True)
    address = f"{LOOPBACK}:{free_port()}"
    url = f"http://{address}"
    command: list[str | Path] = [
        find_program("victoria-metrics"),
        f"-storageDataPath={directory / 'data'}",
        f"-httpListenAddr={address}",
        "-retentionPeriod=50y",
    ]
    samples = [f"{line}000\n" for line in openmetrics.splitlines() if not line.startswith("#")]
    numbers = [sample for sample in samples if " nan " not in sample.lower()]  # it drops the others

    def finds_all_samples() -> bool:
        """Count what a search finds: a forced flush doesn't wait for one that the server has begun by itself."""
        urllib3.request("GET", f"{url}/internal/force_flush", timeout=60)
        fields = {"match[]": '{__name__!=""}', "format": "__timestamp__", "end": "9000000000"}  # also the future
        found = urllib3.request("GET", f"{url}/api/v1/export/csv", fields=fields, timeout=60)
        return found.data.count(b"\n") == len(numbers)

    def has_all_samples() -> bool:
        metrics = urllib3.request("GET", f"{url}/metrics", timeout=60).data.decode()
        return f"vm_rows_added_to_storage_total {len(samples)}\n" in metrics

    log = directory / "victoria-metrics.log"
    ready = partial(answers, f"{url}/health")
    with running(command, name="victoria-metrics", log=log, ready=ready, stop_signal=signal.SIGKILL):
        urllib3.request("POST", f"{url}/api/v1/import/prometheus", body="".join(samples), timeout=60)
        wait_until(has_all_samples, "VictoriaMetrics has stored all samples")
        wait_until(finds_all_samples, "VictoriaMetrics finds all samples")
        yield Prometheus(url)


def _as_file(openmetrics: str | Path, directory: Path) -> Path:
    if isinstance(openmetrics, Path):
        return openmetrics
    file = directory / "samples.om"
    file.write_text(openmetrics, encoding="utf-8")
    return file
