"""Pull charts and render them with the real Helm, into a cache.

While a repository is read, charts are only looked up in the cache, and misses are noted. The missing releases that are
deployed are then pulled and rendered, each within its own limits, and the repository is read again.

On Linux, Helm may use 2 GB of memory to pull a chart, and 800 MB to render it. Releases are rendered in parallel, and
again only when they change, or a day after a failure.
"""

import hashlib
import math
import os
import re
import shutil
import tempfile
import time
from collections.abc import Callable, Collection, Iterable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from threading import Semaphore
from urllib.parse import urlsplit

import msgspec

from kubefolio.facts.problems import CANNOT_PULL, CANNOT_RENDER, describe_failure
from kubefolio.facts.repository import Chart
from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.budget import MAX_RENDER_S, spend
from kubefolio.sources.gitops.files.documents import ParsedFile
from kubefolio.sources.gitops.files.helm_program import (
    NOT_INSTALLED,
    HelmCpuError,
    HelmError,
    HelmTimeoutError,
    run_helm,
    stop_helm,
)
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.files import write_whole
from kubefolio.support.go_yaml import Plain, YamlError
from kubefolio.support.problems import ReportProblems
from kubefolio.support.processes import count_workers
from kubefolio.support.threads import Pool, end_if_stopped, gather

NOT_PACKAGED = "its chart isn't in an HTTP or OCI repository"
CACHE_FORMAT = 1
MAX_PARALLEL = 4
"""How many charts are pulled at once."""
_MAX_RENDERERS = 8
_RENDER_BYTES = 800_000_000
_BYTES_PER_UNIT = 4
"""How many bytes of a cached chart's manifests cost one unit of work, so that the cache can't fill the memory."""
_RETRY_AFTER_S = 24 * 3600
"""When a release that failed to render is tried again although nothing changed, since the machine may be the cause."""
_PAUSE_MINUTES = 5
"""How long a chart isn't pulled after a timeout, so that not every build waits during an outage."""
_PATIENCE_S = 5
"""If no server has sent a chart by then, the network may drop everything, and the other servers are asked at once."""
_MAX_SERVERS = 32
_GAVE_UP = re.compile(r"i/o timeout|handshake timeout|deadline exceeded|timed out")
"""Go's errors when Helm stops waiting before we do."""
PINNED = re.compile(r"v?\d+\.\d+\.\d+([-+_][\w.+-]+)?|sha256:[0-9a-f]{64}")
CHART_NAME = re.compile(r"\w[\w.-]*(/\w[\w.-]*)*")
REPOSITORY = re.compile(r"(https?|oci)://[\w.:-]+(/[\w./~%+@-]*)?")
UNUSED = re.compile(r"^kind: *\"?(Secret|CustomResourceDefinition|(Cluster)?Role(Binding)?)\"? *$", re.MULTILINE)
TEMPLATE_NAME = re.compile(r"^# Source: [^/\n]+/(.+)$", re.MULTILINE)
ASSUMED_APIS = {
    "monitoring.coreos.com/v1": ("ServiceMonitor", "PodMonitor", "PrometheusRule"),
    "gateway.networking.k8s.io/v1": ("Gateway", "GatewayClass", "HTTPRoute"),
    "cert-manager.io/v1": ("Certificate",),
    "networking.k8s.io/v1": ("Ingress",),
    "policy/v1": ("PodDisruptionBudget",),
}
"""The APIs that `helm template` is told the cluster has, since charts check for them before accepting values."""


class Archive(msgspec.Struct, frozen=True):
    """A chart in an HTTP or OCI repository."""

    chart: Chart
    url: str = ""
    """The full URL of the chart's OCI artifact, ending in the chart's name; empty if only the repository is known."""
    digest: str = ""
    is_insecure: bool = False
    """Whether the chart's registry is reached without TLS."""
    is_packaged: bool = True
    """False if the chart is only a folder in a Git repository or a bucket, which Helm can't pull."""

    @property
    def repository(self) -> str:
        """Return the repository's URL; Argo CD writes that of a registry without a scheme."""
        url = self.url or self.chart.repository
        return url if "://" in url else f"oci://{url}"

    @property
    def server(self) -> str:
        """Return the host and port of the repository."""
        return urlsplit(self.repository).netloc

    def explain_refusal(self) -> str:
        """Return why Helm can't pull the chart, such as an unpinned version; empty if it can."""
        if not (self.is_packaged and REPOSITORY.fullmatch(self.repository) and CHART_NAME.fullmatch(self.chart.name)):
            return NOT_PACKAGED
        if not PINNED.fullmatch(self.digest or self.chart.version):
            return "its chart isn't pinned to one version"
        return ""


class Request(msgspec.Struct, frozen=True, kw_only=True):
    """Everything that decides what `helm template` prints."""

    name: str
    namespace: str
    values: dict[str, Plain]
    kube_version: str
    api_versions: tuple[str, ...]
    archives: dict[str, Archive]
    """The charts to pull: a remote chart under the key "", or a local chart's dependencies by their path in it."""
    files: dict[str, bytes] = {}
    """The contents of a local chart's files, by path; empty for a remote chart."""


class RenderedManifest(msgspec.Struct, array_like=True):
    """A rendered object, without secret values."""

    template: str
    body: dict[str, Plain]


class RemoteCharts:
    """The cache of pulled and rendered charts."""

    def __init__(
        self,
        folder: Path,
        timeout_s: float,
        report: ReportProblems,
        *,
        pull_s: float = math.inf,
        render_s: float = MAX_RENDER_S,
    ) -> None:
        """Take the cache folder, and the limits for a Helm command, all failing pulls, and a release's CPU."""
        self._folder = folder.absolute()
        self._timeout_s = timeout_s
        self._report = report
        self._pull_s = pull_s
        self._render_s = render_s
        self._wanted: dict[str, Request] = {}
        self._failures: dict[str, str] = {}
        self._answering: set[str] = set()
        """The servers that have sent a chart."""
        self._silent: set[str] = set()
        """The servers that have only timed out."""
        self._failed_pulls_s: list[float] = []

    def find(self, request: Request) -> list[RenderedManifest] | str:
        """Return a chart's rendered manifests from the cache, or why they aren't there. A miss is noted."""
        for archive in request.archives.values():
            if reason := archive.explain_refusal():
                return reason
        digest = hash_inputs(request)
        file = self._folder / f"{digest}.manifests"
        with suppress(OSError, msgspec.DecodeError):
            spend(file.stat().st_size // _BYTES_PER_UNIT)
            return msgspec.msgpack.decode(file.read_bytes(), type=list[RenderedManifest])
        if digest not in self._failures:
            self._wanted[digest] = request
        return self._failures.get(digest, "its chart wasn't pulled")

    def render_missing(self, deployed: Collection[Chart | str]) -> bool:
        """Pull and render the cache misses that are deployed, and return whether there were any.

        `deployed` has the `hash_inputs` of each request, or a chart for all requests that use it.
        """
        wanted = []
        for digest, request in self._wanted.items():
            if digest in deployed or any(archive.chart in deployed for archive in request.archives.values()):
                wanted.append(request)
        self._wanted.clear()
        if wanted and not shutil.which("helm"):
            self._report([describe_failure("gitops", "chart", f"pull_charts: {NOT_INSTALLED}")])
            return False
        archives = dict.fromkeys(archive for request in wanted for archive in request.archives.values())
        pull_errors = self._pull_all(archives)
        by_chart = {(f"{each.chart.name} {each.chart.version}", error) for each, error in pull_errors}
        self._report_failures(CANNOT_PULL, by_chart)
        pulled = []
        for request in wanted:
            if all(self._locate(archive, ".tgz").exists() for archive in request.archives.values()):
                pulled.append(request)
            else:
                self._failures[hash_inputs(request)] = "Helm couldn't pull its chart"
        render_errors = _run_all("rendering charts", self._render, pulled, _count_renderers())
        by_release = {(repr(request.name), error) for request, error in render_errors}
        self._report_failures(CANNOT_RENDER, by_release)
        return bool(wanted)

    def _report_failures(self, failed_step: str, errors: Iterable[tuple[str, str]]) -> None:
        """Report what Helm couldn't do in one step. Each error comes after the name of its chart or release."""
        for name, error in sorted(errors):
            problem = describe_failure("gitops", "chart", error)
            self._report([replace(problem, heading=f"{failed_step} {name}", subject=failed_step)])

    def _locate(self, key: object, suffix: str) -> Path:
        return self._folder / f"{hash_inputs(key)}{suffix}"

    def _locate_timeout(self, subject: Archive | str) -> Path:
        """Return the file whose date tells when a chart or a whole server last timed out with these limits."""
        return self._locate((subject, self._timeout_s, self._pull_s), ".timeout")

    def _pull_all(self, archives: Collection[Archive]) -> list[tuple[Archive, str]]:
        """Pull one chart from each server, which shows whether it answers, and then the others. Return the errors."""
        missing = [archive for archive in archives if not self._locate(archive, ".tgz").exists()]
        slow_last = sorted(missing, key=lambda archive: self._locate_timeout(archive).exists())
        first: dict[str, Archive] = {}
        for archive in slow_last:
            first.setdefault(archive.server, archive)
        slots = Semaphore(MAX_PARALLEL)

        def pull_first(archive: Archive) -> str:
            has_slot = slots.acquire(timeout=_PATIENCE_S) or (bool(self._answering) and slots.acquire())
            try:
                end_if_stopped()
                return self._pull(archive)
            finally:
                if has_slot:
                    slots.release()

        errors = _run_all("asking chart servers", pull_first, first.values(), _MAX_SERVERS)
        if self._answering:  # silent servers mustn't use up the time of those that work
            self._failed_pulls_s.clear()
        others = [archive for archive in slow_last if archive != first[archive.server]]
        return errors + _run_all("pulling charts", self._pull, others, MAX_PARALLEL)

    def _pull(self, archive: Archive) -> str:
        """Pull a chart unless it or its server has just timed out; if it's still missing, return why.

        Only failing pulls count towards the total time, so any number of charts can come from servers that work.
        """
        timeout_s, option = min((self._timeout_s, "chart_timeout_s"), (self._pull_s, "timeout_s"))
        advice = f"Check the connection, and try again in {_PAUSE_MINUTES} minutes"
        silent = f"{archive.server} doesn't answer in time. {advice}. If it's only slow, see {option}"
        too_slow = f"it took longer than {timeout_s:g} s. Raise sources.gitops.{option}"
        if archive.server in self._silent or _is_recent(self._locate_timeout(archive.server), _PAUSE_MINUTES * 60):
            return silent
        if _is_recent(self._locate_timeout(archive), _PAUSE_MINUTES * 60):
            return too_slow
        if exact_sum(self._failed_pulls_s) / MAX_PARALLEL >= self._pull_s:
            return f"failing pulls took {self._pull_s:g} s, so it's left to the next run"
        try:
            self._run_pull(archive, timeout_s)
        except (HelmError, OSError) as error:
            seems_silent = archive.server not in self._answering and _GAVE_UP.search(str(error))
            if not (seems_silent or isinstance(error, HelmTimeoutError)):
                return _explain_failed_pull(archive, str(error))
            self._note_timeout(archive)
            return silent if archive.server in self._silent else too_slow
        self._answering.add(archive.server)
        return ""

    def _note_timeout(self, archive: Archive) -> None:
        """Remember that a chart is slow, and that its server is silent unless it has sent another."""
        subjects: list[Archive | str] = [archive]
        if archive.server not in self._answering:
            self._silent.add(archive.server)
            subjects.append(archive.server)
        with suppress(OSError):
            for subject in subjects:
                write_whole(self._locate_timeout(subject), b"")

    def _run_pull(self, archive: Archive, timeout_s: float) -> None:
        started = time.monotonic()
        with tempfile.TemporaryDirectory(prefix="kubefolio-") as folder:
            try:
                run_helm(_list_pull_arguments(archive), Path(folder), timeout_s)
            except HelmError:
                self._failed_pulls_s.append(time.monotonic() - started)
                raise
            for pulled in Path(folder).iterdir():
                if pulled.is_file() and pulled.name not in ("stdout", "stderr"):  # the server chooses its name
                    write_whole(self._locate(archive, ".tgz"), pulled.read_bytes())

    def _render(self, request: Request) -> str:
        """Render a release into the cache; return the error if that fails, or has failed with this Helm and limits."""
        digest = hash_inputs(request)
        self._failures[digest] = "Helm couldn't render its chart"  # only read if it has no manifests
        try:
            helm_changed_at = Path(shutil.which("helm") or "helm").stat().st_ctime
            failure = self._locate((digest, helm_changed_at, self._timeout_s, self._render_s), ".failure")
            if _is_recent(failure, _RETRY_AFTER_S):
                reason = failure.read_text("utf-8", "replace")
            elif reason := self._run_template(request):
                write_whole(failure, reason.encode())
        except OSError as error:
            reason = str(error)
        return reason

    def _run_template(self, request: Request) -> str:
        """Save the manifests that `helm template` prints, or return why there are none."""
        arguments = _list_template_arguments(request)
        try:
            with tempfile.TemporaryDirectory(prefix="kubefolio-") as folder:
                self._write_inputs(request, Path(folder))
                printed = run_helm(arguments, Path(folder), self._timeout_s, _RENDER_BYTES, self._render_s)
            manifests = _parse_manifests(printed, self._render_s)
        except HelmCpuError:
            return f"Helm needs more than {self._render_s:g} s of CPU. Raise sources.gitops.max_render_s"
        except (HelmError, YamlError) as error:
            return str(error)
        write_whole(self._locate(request, ".manifests"), msgspec.msgpack.encode(manifests))
        return ""

    def _write_inputs(self, request: Request, folder: Path) -> None:
        (folder / "values.json").write_bytes(msgspec.json.encode(request.values))
        archives = {path: self._locate(archive, ".tgz").read_bytes() for path, archive in request.archives.items()}
        chart = folder.resolve() / "chart"
        for path, content in (request.files | archives).items():
            target = (chart / path).resolve()
            if not target.is_relative_to(chart):
                raise HelmError("a file's name leads out of the chart")
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(content)


def hash_inputs(inputs: object) -> str:
    """Return the name under which the cache keeps the result for an archive or a request."""
    return hashlib.sha256(msgspec.json.encode((CACHE_FORMAT, inputs), order="sorted")).hexdigest()[:32]


def _is_recent(file: Path, max_age_s: float) -> bool:
    return file.exists() and time.time() - file.stat().st_mtime < max_age_s


def _count_renderers() -> int:
    """Return how many releases are rendered at once. A pod sees all of its node's cores, but has little memory."""
    if "KUBERNETES_SERVICE_HOST" in os.environ:
        return count_workers()
    return min(os.cpu_count() or 1, _MAX_RENDERERS)


def _run_all[Item](
    step: str, run: Callable[[Item], str], items: Collection[Item], workers: int
) -> list[tuple[Item, str]]:
    """Run Helm for each item in parallel, and report the progress. Return the items that failed, with their errors."""
    with Pool(workers, stop_helm) as pool:
        errors = gather(step, [pool.submit(run, item) for item in items])
        return [(item, error) for item, error in zip(items, errors, strict=True) if error]


def _explain_failed_pull(archive: Archive, error: str) -> str:
    if "dial tcp" not in error:
        return error
    # Offline, Helm first doubts that the URL is a chart repository. Go's reason comes last.
    return f"{archive.server} can't be reached: {error.rpartition(': ')[2]}. Check the connection"


def _list_pull_arguments(archive: Archive) -> list[str]:
    version = archive.digest or archive.chart.version
    if not archive.repository.startswith("oci://"):
        return ["pull", f"--repo={archive.repository}", f"--version={version}", archive.chart.name]
    url = archive.url or f"{archive.repository.rstrip('/')}/{archive.chart.name}"
    arguments = ["pull"]
    if archive.is_insecure or urlsplit(url).hostname in ("localhost", "127.0.0.1"):
        arguments.append("--plain-http")
    if version.startswith("sha256:"):
        return [*arguments, f"{url}@{version}"]
    return [*arguments, f"--version={version.replace('_', '+')}", url]


def _list_template_arguments(request: Request) -> list[str]:
    apis = list(request.api_versions)
    if not apis:
        for version, kinds in ASSUMED_APIS.items():
            apis += [version, *(f"{version}/{kind}" for kind in kinds)]
    return [
        "template",
        "--values=values.json",
        "--skip-tests",
        "--skip-schema-validation",  # a schema can make Helm fetch URLs, and secret values are placeholders here
        f"--namespace={request.namespace or 'default'}",
        f"--kube-version={request.kube_version}",
        f"--api-versions={','.join(apis)}",
        "--",
        request.name,
        "./chart",
    ]


def _parse_manifests(printed: str, max_cpu_s: float) -> list[RenderedManifest]:
    deadline = time.thread_time() + max_cpu_s
    manifests = []
    for document in documents.split(printed):
        if time.thread_time() > deadline:
            raise HelmCpuError
        if UNUSED.search(document.text):
            continue
        source = TEMPLATE_NAME.search(document.text)
        parsed = ParsedFile([], [])
        documents.add(parsed, 0, documents.parse(document.text))
        template = source[1] if source else ""
        manifests += [
            RenderedManifest(template, item.body) for item in parsed.documents if documents.is_object(item.body)
        ]
    return manifests
