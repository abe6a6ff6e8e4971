"""Build the table of results as a site does: collect, redact, record, measure, judge and render, at a given time."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlencode, urlsplit

import markdown
import urllib3
from bs4 import BeautifulSoup, Tag

from kubefolio.authoring.application_measures import record_mentioned
from kubefolio.claims import check_claims
from kubefolio.claims.results import parse_results
from kubefolio.config.load import load_settings
from kubefolio.config.project import load_project
from kubefolio.facts.promql_text import add_matcher
from kubefolio.measures import Catalogue, Measurement, measure_on_demand
from kubefolio.measures.base import format_value
from kubefolio.rendering.result_days import read_days
from kubefolio.rendering.results import ResultTables
from tests.editions import read_site
from tests.real.month.cluster import list_objects
from tests.real.month.events import COLLECTIONS, GOOD_MONTH, QUIET_COLLECTIONS, Event
from tests.real.month.exporters import COPY, Copy, list_copies
from tests.real.month.repository import create_repository, write_commits
from tests.real.month.rows import ROWS
from tests.real.month.story import DAY, Month, to_time
from tests.real.servers.faults import Answer, Faults, Request
from tests.real.servers.faulty import query_of
from tests.real.servers.httpserver import serving
from tests.real.servers.prometheus import running_prometheus

VERDICTS = ("Missed", "Can't tell", "Met")
"""From the worst to the best."""
_PAGE = "| What | Target | Value |\n|---|---|---|\n" + "".join(
    f"| Row | {row.target} | [typed](result:{row.measure}) |\n" for row in ROWS
)
_PUBLIC = "software: publish\nnames: {publish: [shop, blog]}\ndomains: {publish: [example.org], others: alias}\n"
_USAGE = ("cluster.", "container.", "node.", "pod.", "volume.", "workload.")
_BUILT_IN_GROUPS = ("apps/v1", "batch/v1", "networking.k8s.io/v1", "storage.k8s.io/v1", "policy/v1", "autoscaling/v2")


@dataclass(frozen=True)
class Shown:
    """What visitors get in a row."""

    verdict: str
    value: float | None
    qualifier: str
    bounds: tuple[float, float] | None
    good_days: int | None
    """The N of `N of M days`."""
    text: str
    cell: str
    """The value with its qualifiers, which are in brackets."""
    days: str = ""
    """What the evidence page says about its days."""

    def has_caveat(self, other: Shown) -> bool:
        """Return whether the value comes with words that it lacks in another build."""
        return self.qualifier not in ("", other.qualifier)


@dataclass(frozen=True)
class Build:
    """A site at some time."""

    now: int
    rows: dict[str, Shown]
    history: bytes
    earlier: Build | None


class _WithoutUsage(Catalogue):
    """Doesn't ask about CPU, memory and disks, for which the month has no samples."""

    @property
    def queries(self):
        return tuple(query for query in super().queries if not query.id.startswith(_USAGE))


class Sources:
    """The API server and Prometheus of one month at one time."""

    def __init__(self, prometheus_url: str, numbers: dict[Copy, int]) -> None:
        """Take the real server, and the label that each copy has there."""
        self._prometheus_url = prometheus_url
        self._numbers = numbers
        self._pool = urllib3.PoolManager(maxsize=8)
        self._answers: dict[str, Answer] = {}
        self._copies: list[Copy] = []
        self._lists: dict[str, list[object]] = {}
        self._groups: set[str] = set()

    def show(self, month: Month, now: int) -> None:
        """Answer for this month and time from now on."""
        self._copies = list_copies(month, now)
        self._lists = {}
        self._groups = set(_BUILT_IN_GROUPS)
        for manifest in list_objects(month, now):
            self._groups.add(manifest["apiVersion"])
            self._lists.setdefault(f"{manifest['apiVersion']}/{manifest['kind'].lower()}s", []).append(manifest)

    def ask_api_server(self, request: Request) -> Answer:
        """Return the version, the API groups or a list of objects."""
        path = urlsplit(request.path).path
        if path == "/version":
            body: object = {"gitVersion": "v1.34.0"}
        elif path == "/apis":
            body = {"groups": [{"versions": [{"groupVersion": group}]} for group in sorted(self._groups - {"v1"})]}
        else:
            body = {"metadata": {}, "items": self._lists.get(re.sub(r"^/apis?/", "", path), [])}
        return Answer(body=json.dumps(body).encode())

    def ask_prometheus(self, request: Request) -> Answer:
        """Pass a query on to the real server, for this month's series only."""
        parameters = query_of(request)
        promql = parameters["query"]
        numbers = [str(self._numbers[copy]) for copy in self._copies if re.search(copy.exporter.metrics, promql)]
        promql = add_matcher(promql, COPY, "")
        parameters["query"] = promql.replace(f'{COPY}=""', f'{COPY}=~"{"|".join(numbers)}"')
        url = f"{self._prometheus_url}{urlsplit(request.path).path}?{urlencode(parameters)}"
        if url not in self._answers:  # most events leave most answers as they are
            response = self._pool.request("GET", url, timeout=60)
            self._answers[url] = Answer(response.status, response.data)
        return self._answers[url]

    def close(self) -> None:
        """Close the connections to Prometheus."""
        self._pool.clear()


class Site:
    """One site that lives through each month. Builds that months have in common are made once."""

    def __init__(self, folder: Path, sources: Sources) -> None:
        """Read the site's settings and its table of results."""
        self._history = folder / "history.jsonl"
        self._repository = folder / "gitops"
        self._sources = sources
        self._settings = load_settings(folder / "mkdocs.yml")
        self._catalogue = record_mentioned(_WithoutUsage(), load_project(folder / "mkdocs.yml"))
        self._claims = parse_results(_PAGE, "docs/index.md")
        self._html = markdown.markdown(_PAGE, extensions=["tables"])
        self._builds: dict[tuple[Event, int], Build] = {}

    def build(self, event: Event, now: int) -> Build:
        """Return the build at a time, after those of the earlier days."""
        if event.before and now not in event.collections:
            return self.build(event.before, now)
        if (event, now) not in self._builds:
            times = (*QUIET_COLLECTIONS, *COLLECTIONS) if event.before or event is GOOD_MONTH else event.collections
            earlier_times = [time for time in times if time // DAY < now // DAY]
            earlier = self.build(event, earlier_times[-1]) if earlier_times else None
            self._builds[event, now] = self._collect(event.month, now, earlier)
        return self._builds[event, now]

    def _collect(self, month: Month, now: int, earlier: Build | None) -> Build:
        self._sources.show(month, now)
        write_commits(self._repository, month, now)
        self._history.write_bytes(earlier.history if earlier else b"")
        edition = read_site(self._settings, to_time(now), catalogue=self._catalogue, records=True)
        (cluster,) = edition.clusters
        assert cluster.past[-1].at == to_time(now), "the collection wasn't recorded"
        measured = measure_on_demand(cluster.facts, edition.adapt(self._catalogue), cluster.past)
        verdicts = check_claims(self._claims, measured)
        results = ResultTables(verdicts, {"": cluster.past}, lambda html, _page: html, "", "index.md")
        table = BeautifulSoup(results.replace_tables(self._html), "html.parser")
        rows = {}
        for row, html, verdict in zip(ROWS, table.select("tbody tr"), verdicts, strict=True):
            days = read_days(verdict, cluster.past)
            rows[row.measure] = _read_row(html, verdict.taken, days.summary if days else "")
        return Build(now, rows, self._history.read_bytes(), earlier)


def _read_row(html: Tag, measurement: Measurement, summary: str) -> Shown:
    state = html.select(".kf-state")[0].get_text()
    (verdict,) = (verdict for verdict in VERDICTS if state.startswith(verdict))  # it may go on: "so far"
    number = html.select_one("data")
    text = " ".join(" ".join(cell.get_text(" ") for cell in html.select("td")).split())
    days = re.search(r"(\d+) of (\d+) days?(?: checked)?(?:, (\d+) not known)?", summary)
    if days and int(days[1]) + int(days[3] or 0) < int(days[2]):
        assert "missed on" in text, "a bad day is only on the evidence page"
    good_days = int(days[1]) if days else None
    if "every day" in summary:
        good_days = len(measurement.list_days())
    is_exact = measurement.amount == format_value(measurement.value, measurement.measure.unit)
    return Shown(
        verdict=verdict,
        value=float(str(number["value"])) if number else None,
        qualifier=measurement.qualifier if is_exact else f"inexact {measurement.qualifier}",
        bounds=measurement.bounds,
        good_days=good_days,
        text=text,
        days=summary,
        cell=re.sub(r"<[^>]+>", "", str(html.select("td")[1]).replace("<small>", "[").replace("</small>", "]")),
    )


def _write_site(folder: Path, api_url: str, prometheus_url: str) -> None:
    kubeconfig = {
        "clusters": [{"name": "lab", "cluster": {"server": api_url}}],
        "users": [{"name": "lab", "user": {}}],
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}],
    }
    options = {
        "sources": {
            "kubernetes": {"kubeconfig": "kubeconfig", "context": "lab"},
            "prometheus": prometheus_url,
            "gitops": {"url": "gitops", "ref": "main"},
        },
        "exposure": {"internet": ["*.example.org"]},
    }
    (folder / "docs").mkdir(parents=True)
    create_repository(folder / "gitops")
    (folder / "docs/index.md").write_text(_PAGE)
    (folder / "public.yml").write_text(_PUBLIC)
    (folder / "kubeconfig").write_text(json.dumps(kubeconfig))
    (folder / "mkdocs.yml").write_text(json.dumps({"site_name": "Lab", "plugins": [{"kubefolio": options}]}))


@contextmanager
def running_site(folder: Path, events: Iterable[Event]) -> Iterator[Site]:
    """Start one Prometheus with the samples of all events, and yield a site that reads it."""
    numbers: dict[Copy, int] = {}
    for event in (GOOD_MONTH, *events):
        for now in event.collections:
            for copy in list_copies(event.month, now):
                numbers.setdefault(copy, len(numbers))
    samples = folder / "samples.om"
    with samples.open("w") as file:
        file.writelines(copy.write(number) for copy, number in numbers.items())
        file.write("# EOF\n")
    with running_prometheus(folder / "prometheus", samples) as prometheus:
        samples.unlink()
        sources = Sources(prometheus.url, numbers)
        with (
            serving(sources.ask_api_server, Faults()) as api_url,
            serving(sources.ask_prometheus, Faults()) as prometheus_url,
        ):
            _write_site(folder / "site", api_url, prometheus_url)
            yield Site(folder / "site", sources)
        sources.close()
