"""Uptime and advice from a Prometheus that really scrapes: the blackbox exporter, and servers on loopback."""

import json
from contextlib import ExitStack
from datetime import UTC, datetime
from functools import partial

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.cli.advice.metrics import examine_prometheus
from kubefolio.facts.uptime import minute_of, time_of
from kubefolio.measures import CATALOGUE
from kubefolio.sources import prometheus
from kubefolio.sources.prometheus.targets import read_scrapes
from kubefolio.support.problems import ignore
from tests.model.manifests import deployment
from tests.real.conftest import skip_or_fail_without_server
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving
from tests.real.servers.ports import LOOPBACK, free_ports
from tests.real.servers.process import answers, running, wait_until
from tests.real.servers.programs import find_program

METRICS = Answer(200, b"traefik_config_reloads_total 1\ngo_threads 1\n", (("Content-Type", "text/plain"),))
CLUSTER = read_objects(
    [deployment("edge/traefik", "traefik:v3.7.1"), deployment("disks/manager", "longhornio/longhorn-manager:v1.12.1")]
)


def job(name, address, **more):
    return {"job_name": name, "static_configs": [{"targets": [address.removeprefix("http://")]}], **more}


def probe(name, url, exporter):
    """Return a job like that of the exporter's chart, which sets the labels by metric relabeling."""
    labels = [{"target_label": "instance", "replacement": url}, {"target_label": "target", "replacement": name}]
    return job(name, exporter, metrics_path="/probe", params={"target": [url]}, metric_relabel_configs=labels)


@pytest.fixture(scope="module")
def source(tmp_path_factory):
    folder = tmp_path_factory.mktemp("scrapes")
    with skip_or_fail_without_server(), ExitStack() as servers:

        def start(name, address, config, ready_path, *flags):
            (folder / name).write_text(json.dumps(config))
            command = [find_program(name), f"--config.file={folder / name}", f"--web.listen-address={address}", *flags]
            ready = partial(answers, f"http://{address}{ready_path}")
            servers.enter_context(running(command, name=name, log=folder / f"{name}.log", ready=ready))

        working = servers.enter_context(serving(lambda _: METRICS, Faults()))
        failing = servers.enter_context(serving(lambda _: Answer(503), Faults()))
        exporter, server = (f"{LOOPBACK}:{port}" for port in free_ports(2))
        start("prometheus-blackbox-exporter", exporter, {"modules": {"http_2xx": {"prober": "http"}}}, "/")
        drop = {"action": "drop", "source_labels": ["__name__"], "regex": "traefik_.*"}
        jobs = [
            probe("blog", working, exporter),
            probe("shop", failing, exporter),
            job("longhorn", failing),
            job("traefik", working, metric_relabel_configs=[drop]),
        ]
        config = {"global": {"scrape_interval": "5s"}, "scrape_configs": jobs}
        start("prometheus", server, config, "/-/ready", f"--storage.tsdb.path={folder / 'data'}")
        settings = prometheus.PrometheusSettings(url=f"http://{server}")
        wait_until(lambda: len(read_scrapes(settings, None).targets) == len(jobs), "all are scraped", poll_s=1)
        yield settings


def test_doctor_tells_a_target_that_is_down_from_a_dropped_series(source):
    facts = replace(CLUSTER, **prometheus.read(source, CATALOGUE.queries, datetime.now(UTC), ignore))
    texts = [finding.text for finding in examine_prometheus(facts, "", read_scrapes(source, None))]
    assert "target is down" in next(text for text in texts if "Longhorn" in text)
    assert "metric relabeling drops" in next(text for text in texts if "Traefik" in text)
    assert not [text for text in texts if "serviceMonitor.enabled" in text or "no probes" in text]


def test_uptime_is_what_the_blackbox_exporter_saw(source):
    minute = minute_of(datetime.now(UTC)) + 1
    wait_until(lambda: datetime.now(UTC) > time_of(minute), "a minute begins, which is when uptime is sampled")
    for name, share in (("blog", 1), ("shop", 0)):
        queries = (CATALOGUE.by_id["probes.uptime"],)
        results = prometheus.read(replace(source, probes=(name,)), queries, time_of(minute + 1), ignore)["queries"]
        (uptime,) = (result.uptime for result in results.value if result.uptime)
        assert {span.share for span in uptime.spans} == {share}
