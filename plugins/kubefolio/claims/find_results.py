"""Find results that were typed into a table by hand, and the measure that fits each row, in English and Spanish."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath

from kubefolio.claims.context import NO_MEASURE, find_titles, has_words
from kubefolio.claims.results import (
    MY_WORD,
    Cell,
    MarkdownTable,
    find_target_column,
    find_units,
    is_checked_otherwise,
    list_tables,
    strip_markup,
)
from kubefolio.claims.vocabulary import CLUSTER, OTHER_SYSTEM
from kubefolio.support.frozen import frozen
from kubefolio.support.page_text import blank_code
from kubefolio.support.problems import Place
from kubefolio.support.text import line_at

_VALUE = r"^(actual|current|value|results?|measured|achieved|today|now|after|valor|resultado|medido|real|hoy|después)"
_POSTGRES = r"postgres\w*|cnpg|cloudnative-?pg"
_METRICS = r"prometheus|observab\w+|monitori\w+"
_UPTIME = r"^(uptime|availability|disponibilidad)$"
_CLUSTER_UPTIME = r"cluster (uptime|availability)|(uptime|disponibilidad) del cl[uú]ster"
_QUERY_TIME = r"query (performance|time|latency)|(rendimiento|tiempo) de (las )?consultas?"
_MEAN = r"((mean|average|avg) )?"
_RESPONSE_TIME = rf"{_MEAN}response time|tiempo ((pro)?medio )?de respuesta"
_LAG = r"replication lag|(lag|retraso|retardo) de (la )?r[eé]plica(ción)?"
_ASSISTANT = r"ai|ia|llms?|rag|chatbots?|assistant|asistente|inferenc\w+"
_RECOVERY_POINT = r"rpo|recovery point( objective)?|punto de recuperación"
_MEASURES = (
    (_RESPONSE_TIME, OTHER_SYSTEM, NO_MEASURE),
    (_RESPONSE_TIME, _ASSISTANT, NO_MEASURE),  # its answers are a few of the requests in our mean
    (_RESPONSE_TIME, "", "traffic.response_time"),
    (r"requests (per|in a|a) month|peticiones (al|por) mes", "", "traffic.requests"),
    (_RECOVERY_POINT, OTHER_SYSTEM, NO_MEASURE),  # a database's is a setting
    (_RECOVERY_POINT, "", "backups.longest_gap"),
    (r"restore (time|duration)|tiempo de restauración", r"backups?|velero|disaster|copias?", "restores.duration"),
    (r"(velero )?backups? success|successful backups|éxito de (l[oa]s )?(backups|copias)", "", "backups.success_rate"),
    (r"^(last restore|última restauración)$", "", "restores.age"),
    (rf"(({_POSTGRES}|max\w*) )?({_LAG})", _POSTGRES, "databases.replication_lag"),
    (r"(kubernetes )?api (uptime|availability)|disponibilidad de la api", CLUSTER, "api.availability.30d"),
    (rf"{_UPTIME}|(database|{_POSTGRES}) (uptime|availability)", _POSTGRES, "databases.availability"),
    (_UPTIME, OTHER_SYSTEM, NO_MEASURE),
    (rf"{_UPTIME}|{_CLUSTER_UPTIME}", CLUSTER, "api.availability.30d"),
    (_UPTIME, "", "probes.availability.30d"),
    (r"deploy(ment)? frequency|frecuencia de despliegues?", "", "delivery.deployments"),
    (r"lead time( for changes)?|tiempo de entrega", "", "delivery.lead_time"),
    (r"change failure( rate)?|(fallos|errores) (de|en) (los )?cambios", "", "delivery.failure_rate"),
    (r"(mtls|mutual tls) coverage|cobertura (de )?mtls", "", "mesh.mutual_tls"),
    (r"mtls (connections )?in(to)? the mesh|mtls (dentro )?de la malla", "", "mesh.mutual_tls"),
    (r"^(recovery time|tiempo de recuperación)$", r"dora|lead time|change failure", "delivery.recovery_time"),
    (rf"{_MEAN}pod start-?(up)?|(arranque|inicio) de (los )?pods?", "", "pods.startup_time"),
    (rf"{_MEAN}(storage|volume) latency|latencia del? (almacenamiento|volumen)", "", "storage.latency"),
    (r"scrape success|successful scrapes", _METRICS, "prometheus.scrape_success"),
    (rf"(prometheus|promql) ({_QUERY_TIME})|({_QUERY_TIME}) (de|en) prometheus", "", "prometheus.query_time"),
)
"""Words in a row's title, words in the titles around it, and the measure. The first match counts.

A measure that says less than a row isn't here: one restore is no RTO, and our median is no MTTR.
"""
_NARROWER = {
    "api.availability.30d": ("api", "Kubernetes API uptime", "Disponibilidad de la API"),
    "mesh.mutual_tls": ("mesh|malla", "mTLS in the mesh", "mTLS dentro de la malla"),
}
"""A measure → a word that a row's title needs for it, and else a title that has it, in English and in Spanish.

A cluster is more than its API, and a mesh may have a single pod.
"""
_NEUTRAL = frozenset(("rate", "time", "tasa", "tiempo", "de", "ms", "s", "min", "h"))
"""Words that don't change what a title means."""
_PERIODS = {r"daily|diari[oa]": 1, r"weekly|semanal": 7, r"monthly|mensual": 31}
"""How often → the days between two times."""


@frozen
class TypedRow:
    """A row with a value that nothing checks."""

    place: Place
    title: str
    value: Cell
    target: Cell
    measure: str
    """Empty if none fits."""
    new_target: str
    """A comparison in place of a target like `Monthly`; empty if the target can stay."""
    units: tuple[str, ...] = ()
    """Those in its title and in the table's headings."""
    subjects: tuple[str, ...] = ()
    """The words of its title, of the titles above it and of the file's name. One may be an application's name."""
    new_title: str = ""
    """What replaces a title that says more than the measure; empty if the title can stay."""
    title_cell: Cell = Cell("", 0)

    @property
    def link(self) -> str:
        """The Markdown that takes the place of the value."""
        return f"[{self.value.text}](result:{self.measure or MY_WORD})"


def find_rows(text: str, file: str) -> Iterator[TypedRow]:
    """Yield each row without a link to a result, of the tables that have a column of values."""
    prose = blank_code(text)
    for table in list_tables(text, prose):
        value_column = _find_value_column(table)
        if value_column is None or not table.rows:
            continue
        target_column = find_target_column(table.headings)
        sections = find_titles(prose[: table.rows[0][0].start])
        if not (target_column or has_words("results|resultados", sections)):
            continue
        titles = [strip_markup(row[0].text) for row in table.rows]
        context = "\n".join((sections, *titles))
        headings = f"{sections} {PurePosixPath(file).stem}"
        is_linked = any("(result:" in row[value_column].text for row in table.rows)
        for title, row in zip(titles, table.rows, strict=True):
            value = row[value_column]
            target = row[target_column] if target_column else Cell("", 0)
            measure = _choose_measure(title, context, headings) if strip_markup(target.text).strip("-") else NO_MEASURE
            is_typed = value.text and not ("](" in value.text or is_checked_otherwise(value.text))
            if is_typed and (measure or not is_linked):
                place = Place(file, line_at(text, value.start))
                units = find_units(title, table.headings[target_column or 0], table.headings[value_column])
                subjects = _list_words(f"{title} {headings}")
                new_target = _compare_period(measure, target.text)
                new_title = _narrow_title(title, measure, table.headings)
                yield TypedRow(place, title, value, target, measure, new_target, units, subjects, new_title, row[0])


def _list_words(text: str) -> tuple[str, ...]:
    return tuple(dict.fromkeys(re.findall(r"[a-z0-9][a-z0-9-]*", text.lower())))


def _find_value_column(table: MarkdownTable) -> int | None:
    headings = list(map(strip_markup, table.headings))
    return next((index for index, heading in enumerate(headings) if index and has_words(_VALUE, heading)), None)


def _choose_measure(title: str, context: str, headings: str) -> str:
    """Return the measure for a title. Any other word in it, like `off-site` or `p95`, may ask for something else."""
    for words, around, measure in _MEASURES:
        if has_words(words, title) and has_words(around, context):
            others = set(_list_words(re.sub(rf"\b(?:{words})\b", " ", title, flags=re.IGNORECASE))) - _NEUTRAL
            applications = _list_words(headings) if measure.startswith("traffic.") else ()
            return measure if others.issubset(applications) else NO_MEASURE
    return NO_MEASURE


def _narrow_title(title: str, measure: str, headings: Sequence[str]) -> str:
    """Return a title that says no more than the measure, in the table's language; empty if the row's own doesn't."""
    if measure not in _NARROWER:
        return ""
    needed, english, spanish = _NARROWER[measure]
    if has_words(needed, title):
        return ""
    return spanish if has_words("objetivo|meta", " ".join(headings)) else english


def _compare_period(measure: str, target: str) -> str:
    """Return the age that a target like `Monthly` allows. No count means `Daily`: all may be from one day."""
    days = next((days for words, days in _PERIODS.items() if has_words(words, target)), 0)
    return f"<= {days} d" if days and measure == "restores.age" else ""
