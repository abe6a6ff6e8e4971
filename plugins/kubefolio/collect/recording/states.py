"""The states in a cluster's history: every number, health and version that pages show."""

from __future__ import annotations

from collections import defaultdict

from msgspec.structs import replace

from kubefolio.collect.recording.misread import COUNTING, list_misread
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.gaps import NEWER_KINDS, find_gap
from kubefolio.facts.image import parse_image
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS, known_gitops_applications, seen
from kubefolio.facts.past.delivery_history import record_deployments
from kubefolio.facts.past.history import SOME, History, State, Values, align_versions
from kubefolio.facts.past.traffic_history import record_traffic
from kubefolio.facts.past.uptime_history import record_all_uptime
from kubefolio.facts.track_record import record_samples
from kubefolio.integrations import INTEGRATIONS
from kubefolio.measures import CATALOGUE, Catalogue, Measurement, measure_all
from kubefolio.measures.days import record_ranges, round_down
from kubefolio.measures.recovery import record_recovery
from kubefolio.model.applications import Application, list_copies, may_have_dead_end
from kubefolio.model.declared import list_broken_files, list_unread
from kubefolio.model.stack import SYSTEM
from kubefolio.model.track_record import find_track_record
from kubefolio.model.verdict import Shown
from kubefolio.model.version import SUITES
from kubefolio.model.zones import has_only_git
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.statements import Proof, try_statements

GAP_MIN = 60
"""Up to this many minutes without data, a day without an outage counts as up: Prometheus restarts too."""


def take_state(facts: FactSet, catalogue: Catalogue = CATALOGUE, last: State | None = None) -> State | None:
    """Return the state to record for these facts after the `last` one, or None if nothing was read."""
    if facts.observed_at is None:
        return None
    past = History((last,) if last else ())
    page_data = PageData(facts, PageOptions(catalogue=catalogue, past=past), taken=measure_all(facts, catalogue, past))
    measured = _list_measurements(page_data)
    rounded = {name: _round(measurement) for name, measurement in measured.items()}
    measures: Values = {name: value for name, value in rounded.items() if value is not None}
    record = find_track_record(facts)
    versions, owners = _list_versions(page_data, last)
    state = State(
        facts.observed_at.replace(microsecond=0),
        cluster_of(facts),
        applications=_list_applications(page_data, last),
        versions=versions,
        owners=owners,
        regrouped=_list_regrouped(page_data, last),
        measures=measures,
        ranges=record_ranges(measured, measures, facts.observed_at, last),
        checks=_list_checks(page_data),
        down=_list_downtime(page_data, catalogue),
        uptime=record_all_uptime(facts.queries, last),
        backups=_list_backups(page_data, last) or None,
        deployments=_list_deployments(facts, last),
        traffic=record_traffic(facts.queries, last),
        track_record=record_samples(record.past) if record and record.past else None,
        gaps=None if versions is None else _list_gaps(facts),
        counting=None if versions is None else COUNTING,
    )
    return _keep_unseen(state, last) if state.gaps and last else state


def _list_gaps(facts: FactSet) -> Values:
    """Return what couldn't be read and may hide applications or their failures, each with its extent.

    The extent is `all`, `SOME` or a count, and never a name. A site with only Git lists the parts of the repository
    that weren't read, and any other site the kinds of objects.
    """
    gaps: Values = {}
    if has_only_git(facts):
        for part in list_unread(facts):
            if part.kind in ("unrendered", "invalid", "limit"):
                gaps[part.kind] = SOME
            elif part.kind != "route":
                gaps[f"{part.kind} {part.tool}".strip()] = len(part.places) + part.releases
        if list_broken_files(facts):
            gaps["files"] = SOME
        return gaps
    of_operators = (field for integration in INTEGRATIONS for field in integration.pod_owner_fields)
    for field in (*APPLICATION_FIELDS, *WORKLOAD_FIELDS, *of_operators, "pods", "nodes", "services", "volume_claims"):
        reading = getattr(facts, field)
        if find_gap(reading, tolerate=NEWER_KINDS):
            gaps[field] = SOME if reading.origin.partial else "all"
    return gaps


def _keep_unseen(state: State, last: State) -> State:
    """Return a state with the names and last versions of the applications that its gaps may hide.

    Otherwise, an application that merely couldn't be read would be recorded as removed. Its health is left empty.
    """
    unseen: Values = dict.fromkeys(last.applications or (), "")
    return replace(
        state,
        applications=unseen | (state.applications or {}),
        versions=align_versions(last, state) | (state.versions or {}),
        owners=(last.owners or {}) | (state.owners or {}),
    )


def _list_deployments(facts: FactSet, last: State | None) -> Values | None:
    """Return the record of GitOps deployments, continued from the last state; None if it's empty or can't be read."""
    applications = attempt(lambda: known_gitops_applications(facts))
    if isinstance(applications, Missing):
        return None
    return record_deployments(facts, applications, last.deployments if last else None) or None


def _list_applications(page_data: PageData, last: State | None) -> Values | None:
    """Return each application's health and zone, such as `Healthy internet`; None if applications can't be read.

    One that was Degraded or Unknown is recorded as Unknown if it only looks healthy because its routes weren't checked.
    Otherwise, the history would show a recovery that nobody saw.
    """
    if isinstance(page_data.applications, Missing):
        return None
    earlier = last.applications if last and last.applications else {}
    states: Values = {}
    for application, suffix in list_copies(page_data.application_pages):
        name = f"{application.name}{suffix}"
        was_unhealthy = str(earlier.get(name)).startswith(("Degraded", "Unknown"))
        health = "Unknown" if was_unhealthy and may_have_dead_end(application) else application.health
        states[name] = f"{health} {application.zone}".strip()
    return states


def _list_regrouped(page_data: PageData, last: State | None) -> Values | None:
    """Return each application with its former names, as `NAME (FORMER)`; None if applications can't be read.

    The value is `stated` if the owner's options caused the change, and else `found`. With these pairs, an application
    that's only renamed or grouped differently doesn't show as removed and added.
    """
    if isinstance(page_data.applications, Missing):
        return None
    corrections = {}  # by the application's name after the correction
    for each in page_data.facts.corrections:
        _, original_name = each.application
        corrections[each.name or original_name] = each
    pairs = list_misread(page_data, last) if last else {}
    for application in page_data.application_pages:
        for unit in application.joined:
            if unit.has_page and unit.name != application.name:
                pairs[f"{application.name} ({unit.name})"] = "found"
        correction = corrections.get(application.name)
        renamed = correction.application[1] if correction else ""
        for name in application.former_names:
            is_stated = name == renamed or "stated" in application.bonds
            pairs[f"{application.name} ({name})"] = "stated" if is_stated else "found"
        is_suite = application.software and application.software.id in SUITES
        if is_suite or (correction and correction.image):  # its version has another meaning than it once had
            pairs[f"{application.name} ({application.name})"] = "stated"
    return pairs


def _list_measurements(page_data: PageData) -> dict[str, Measurement]:
    """Return the measurements to record by name: those that pages may show, and those that the owner's files name.

    The latter may be about a single application, like `pods.restarts@immich`.
    """
    measured = dict(page_data.measured)
    for name in page_data.site.catalogue.mentioned:
        measurement = page_data.measured.get(name)
        if measurement and measurement.measure.unit != "text":  # the state's `versions` has the texts
            measured[measurement.measure.id] = measurement
    return measured


def _list_backups(page_data: PageData, last: State | None) -> Values:
    """Return the record of backups. Only an application whose backups the owner shows gets one of its own."""
    catalogue = page_data.site.catalogue
    names = [name for name in map(parse_measure_name, catalogue.mentioned) if name.id.startswith("backups.")]
    shown: list[Application] = []
    for name in names:
        shown += page_data.by_name.get(catalogue.refer(name.application), ())
    return record_recovery(page_data.facts, last.backups if last else None, shown)


def _list_checks(page_data: PageData) -> Values:
    """Return the state of each protection on the Checks page, such as backups, so that the page can say since when.

    Absent protections are left out, since the public site doesn't show them and the history may be committed. So are
    those that are unknown or can't be read, since nothing was seen of them. Without a cluster, there are none.
    """
    checks: Values = {}
    if not page_data.has_cluster:
        return checks
    for statement, proof in try_statements(page_data):
        if isinstance(proof, Proof) and proof.state not in ("absent", "unknown"):
            checks[statement.id] = proof.state
    return checks


def _list_downtime(page_data: PageData, catalogue: Catalogue) -> Values:
    """Return the minutes of downtime by date, from the uptime objective that was down the longest on that day.

    A day only gets 0 if it was watched for all but `GAP_MIN` minutes, and no objective is doubtful about it, with
    failures that may or may not have been on that day. Otherwise it's left out, so it isn't shown as up.
    """
    minutes: Values = {}
    doubtful = set()
    for objective in catalogue.objectives:
        if page_data.measured[objective.measures[0].id].is_incomplete:
            continue
        for day in page_data.days_of(objective):
            was_watched = day.share is not None and day.gap_min <= GAP_MIN
            date = day.date.isoformat()
            if day.is_doubtful:
                doubtful.add(date)
            elif day.down_min >= 1 or was_watched:
                minutes[date] = max(round(day.down_min), int(minutes.get(date) or 0))
    return {date: down for date, down in minutes.items() if down or date not in doubtful}


def _list_versions(page_data: PageData, last: State | None) -> tuple[Values | None, Values | None]:
    """Return the versions by the names of their software, and the applications that each of those names is about.

    The history needs these owners to drop the upgrades of an application that's hidden later.
    """
    if isinstance(page_data.applications, Missing):
        return None, None
    versions: Values = {}
    owners: Values = {}
    for server in seen(page_data.facts.version):
        versions["Kubernetes"] = str(server.git_version)
    versions |= {software.name: software.version for software in page_data.stack if software.layer == SYSTEM}

    # An application has a copy for each environment, with a suffix such as ` (prod)`.
    copies = list(list_copies(page_data.application_pages))
    users = defaultdict[str, list[str]](list)
    for application, suffix in copies:
        users[f"{_name_software(application)}{suffix}"].append(f"{application.name}{suffix}")
    for application, suffix in copies:
        if application.is_site:  # each refresh of the site has a new tag, and is no upgrade
            continue
        software = _name_software(application)
        is_only_user = len(users[f"{software}{suffix}"]) == 1
        name = software if is_only_user else application.name
        verdict = application.version_verdict
        if isinstance(verdict, Shown) and verdict.value.is_pending:  # no pod has started with this version
            if last and last.versions:  # so that the upgrade is recorded once the new version starts
                versions[name] = last.versions.get(name, "")
            continue
        for key, version in _list_own_versions(application, name).items():
            versions[f"{key}{suffix}"] = version
            owners[f"{key}{suffix}"] = f"{application.name}{suffix}"
    owners |= {software: ",".join(sorted(names)) for software, names in users.items()}
    known_versions: Values = {name: version for name, version in versions.items() if version}
    owners_with_other_name: Values = {key: names for key, names in owners.items() if key != names}
    return known_versions, owners_with_other_name


def _list_own_versions(application: Application, name: str) -> Values:
    """Return an application's version under `name`, and its charts' if it has none or only Git knows it."""
    version = application.version
    versions: Values = {name: version}
    if not version:
        versions |= {f"{chart.name} (chart)": str(chart.version) for chart in application.charts}
    if not application.workloads:
        versions |= _list_declared_versions(application, version)
    return versions


def _name_software(application: Application) -> str:
    """Return the name of the software that an application runs, or its own name if that isn't recognised."""
    return (application.software and application.software.name) or application.name


def _list_declared_versions(application: Application, main_version: str) -> Values:
    """Return the other versions of an application that only Git knows: those of its charts and images."""
    versions: Values = {}
    for chart in application.charts:
        if chart.version != main_version:
            versions[f"{chart.name} (chart)"] = str(chart.version)
    for image in map(parse_image, application.images):
        if image.tag not in ("", main_version):
            versions[f"{application.name} ({image.name})"] = image.tag
    return versions


def _round(taken: Measurement) -> str | float | None:
    """Return a value rounded to what pages show; None if it's missing, partial, only a bound, or from a snapshot.

    The history would show any of those as that day's exact value.
    """
    if isinstance(taken.value, Missing) or taken.gap or any(origin.from_snapshot for origin in taken.origins):
        return None
    if taken.bounds and taken.measure.unit == "count":
        is_only_a_bound = taken.value == taken.bounds.low or (taken.measure.adds_up and taken.value in taken.bounds)
        if is_only_a_bound:
            return None
    return round_down(taken.value) if isinstance(taken.value, float) else taken.value
