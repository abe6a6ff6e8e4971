"""Measures of one application, named like `pods.restarts@immich`."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace

from kubefolio.facts.base import Missing, NotReadError, Origin, Origins, attempt, collect_origins, note_origins
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.facts.traffic import TRAFFIC
from kubefolio.measures.base import Measure, Measurement, Value, Windowed
from kubefolio.measures.named_kinds import explain_unknown_count
from kubefolio.measures.software import explain_unknown_software
from kubefolio.model.applications import Application
from kubefolio.model.lookup import index_listed, spell_out
from kubefolio.model.verdict import NotKnown
from kubefolio.support.language import Message, mark
from kubefolio.support.spelling import suggest

NOT_LISTED = Missing("this site lists no such application", "undecidable")
NAMESAKES = Missing("several applications have this name", "undecidable")
_NAMELESS = "unknown"
"""Stands for a name that isn't an application's on this site, and so may be private."""


def _read_version(_facts: FactSet, application: Application) -> Value:
    if isinstance(application.version_verdict, NotKnown):
        return application.version_verdict.reason
    return str(application.version) or Missing("none of its pods has started", "not-reported")


VERSION = Measure(
    "version",
    mark("Version"),
    mark("The version that the application runs; without a cluster, the one in Git."),
    lambda _facts: NOT_LISTED,
    "text",
    per_application=_read_version,
)
"""Only applications have it, so the catalogue doesn't list it."""


def _find_application(facts: FactSet, name: str) -> Application:
    """Return the application with this spelling, or raise NotReadError."""
    named = index_listed(facts).get(name, [])
    if len(named) != 1:
        raise NotReadError(NAMESAKES if named else NOT_LISTED)
    return named[0]


def narrow(measure: Measure, facts: FactSet, name: str) -> Measure:
    """Return a measure that has `per_application`, for the application of this public name."""

    def compute(facts: FactSet) -> Value | Windowed:
        assert measure.per_application  # noqa: S101  # the caller has looked
        try:
            with collect_origins() as noted:
                application = _find_application(facts, name)
                value = measure.per_application(facts, application)
            if measure.id.startswith(f"{TRAFFIC}.") and _has_all_services(facts, application):
                noted = _drop_grouping(facts, noted)
        finally:
            note_origins(*noted)
        return value

    application = attempt(lambda: _find_application(facts, name))
    if isinstance(application, Missing):
        return replace(measure, id=f"{measure.id}@{_NAMELESS}", compute=compute)
    name = spell_out(index_listed(facts), name)
    subject = _as_message(measure.application_title or measure.title)
    title = Message("{title} ({application})", title=subject, application=application.short_name)
    definition = Message(
        "Only for {application}. {definition}", application=application.name, definition=_as_message(measure.definition)
    )
    return replace(
        measure, id=f"{measure.id}@{name}", title=title, definition=definition, compute=compute, adds_up=False
    )


def _has_all_services(facts: FactSet, application: Application) -> bool:
    """Return whether an application has each Service of its namespace, so that no unread object could add one."""
    names = {service.name for service in seen(facts.services) if service.namespace == application.namespace}
    return names == {service.name for service in application.services}


def _drop_grouping(facts: FactSet, origins: Origins) -> Origins:
    """Return the origins without the unread kinds that only group Services into applications."""
    readings = pick(facts, (*APPLICATION_FIELDS, *WORKLOAD_FIELDS))
    unread = {reading.origin.locator for reading in readings if reading.gap()}
    return {origin: None for origin in origins if not (isinstance(origin, Origin) and origin.locator in unread)}


def _as_message(text: str) -> Message:
    return text if isinstance(text, Message) else Message(text)


def explain_unknown(name: str, measured: Collection[str]) -> str:
    """Return an error text for a name that isn't a measure's."""
    if about_software := explain_unknown_software(name, measured):
        return about_software
    parts = parse_measure_name(name)
    id_ = str(parts._replace(application=""))
    suffix = f"@{parts.application}" if parts.application else ""
    for cluster in dict.fromkeys(parse_measure_name(other).cluster for other in measured):
        if suffix and f"{cluster}/{name}" in measured:
            return f"'{name}' needs a cluster, as in {cluster}/{name}"
    if suffix and id_ in measured:
        return f"'{id_}' isn't measured for one application. Remove '{suffix}'"
    trimmed = name.rstrip("@")
    if "@" in trimmed and trimmed in measured:
        return f"'{name}' ends in '@'. Write {trimmed}"
    if f"{id_}@{_NAMELESS}" in measured:
        return f"'{id_}' needs an application, as in {id_.partition('@')[0]}@grafana"
    if about_kind := explain_unknown_count(name, measured):
        return about_kind
    if name.lower().partition(".")[0] in ("uptime", "availability", "sla", "slo"):  # `cluster.uptime` isn't a share
        return f"unknown measure '{name[:80]}'. Did you mean 'probes.availability.30d' or 'api.availability.30d'?"
    known = [f"{other}{suffix}" for other in (*measured, VERSION.id)]
    return suggest("measure", name, filter(measured.__contains__, known))


class Measurements(dict[str, Measurement]):
    """Measurements by name. Those of single applications aren't listed: `find` takes them when they're asked for."""

    def __init__(self, listed: Mapping[str, Measurement], find: Callable[[str], Measurement | None]) -> None:
        super().__init__(listed)
        self._find = find

    def __missing__(self, name: str) -> Measurement:
        if taken := self._find(name):
            return taken
        raise KeyError(name)

    def __contains__(self, name: object) -> bool:
        return super().__contains__(name) or self._find(str(name)) is not None

    def get[Default](self, name: str, default: Default | None = None) -> Measurement | Default | None:  # type: ignore[override]
        return self[name] if name in self else default  # dict.get ignores __missing__
