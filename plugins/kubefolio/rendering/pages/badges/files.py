"""Badges of the measures that the owner lists: as an SVG, and as JSON for shields.io."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from functools import partial

import msgspec
from markupsafe import Markup

from kubefolio.facts.base import Missing
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures import Measurement
from kubefolio.model.dependencies import Dependency
from kubefolio.rendering.components.icons import FOLDER, find_slug
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.components.verdict import is_unavailable
from kubefolio.rendering.pages.base import File, PageData, list_as_json
from kubefolio.rendering.templates import environment
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.files import package_path
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr

LABELS = {
    "talos.version": "Talos",
    "cluster.version": "Kubernetes",
    "argocd.version": "Argo CD",
    "flux.version": "Flux",
    "cluster.age": "Age",
    "cluster.uptime": "Uptime",
    "nodes.total": "Nodes",
    "pods.running": "Pods",
    "cpu.usage": "CPU",
    "memory.usage": "Memory",
    "alerts.firing": "Alerts",
    "power.usage": "Power",
    "power.energy.30d": "Energy, 30 days",
    "power.cost.30d": "Energy cost, 30 days",
    "applications.healthy": "Applications healthy",
    "nodes.ready": "Nodes ready",
    "gitops.share": "Managed by GitOps",
    "probes.availability.30d": "Availability, 30 days",
}
"""Default badges, in order, with short labels. To add one, add its row."""

COLOURS = {"brightgreen": "#2f7d32", "red": "#b3261e", "blue": "#0b61a4", "lightgrey": "#6b7280"}
"""Names that shields.io knows → the colours of our own pictures, dark enough for white letters."""
STYLES = {"": "flat", "flat-square/": "flat-square", "for-the-badge/": "for-the-badge"}
"""Folder of each style of shields.io."""

_WIDTHS = {**dict.fromkeys(" ijl.,:'|()-/tfr", 0.42), **dict.fromkeys("mwMW%", 1.0)}
"""Width of Verdana's letters relative to the font size; 0.63 for all others."""


_FONT_SIZE = 11


@frozen
class Badge:
    """Data of `badge.svg.j2`. Lengths are in pixels."""

    label: str
    value: str
    observed_at: datetime | None
    colour: str
    style: str
    icon: Markup

    @property
    def is_large(self) -> bool:
        """Whether it's taller, and in capitals."""
        return self.style == "for-the-badge"

    def spell(self, text: str) -> str:
        """Return a text as this style shows it."""
        return text.upper() if self.is_large else text

    def measure(self, text: str) -> int:
        """Return the width of a text as this style shows it."""
        return round(exact_sum(_WIDTHS.get(letter, 0.63) for letter in self.spell(text)) * _FONT_SIZE)


def build_files(page_data: PageData) -> tuple[File, ...]:
    """Return `facts.json`, and two files for each badge; every measure that has one is in the catalogue."""
    taken = sorted(page_data.measured.values(), key=lambda measurement: measurement.measure.id)
    edges = map(_describe_edge, page_data.dependencies.edges)
    listing = list_as_json(page_data, "measures", map(_describe, taken), dependencies=edges)
    return (*_draw_badges(page_data), File("facts.json", listing))


def list_files(page_data: PageData) -> list[str]:
    """Return the paths of those files, without taking the measures that have no badge."""
    return [*(badge.path for badge in _draw_badges(page_data)), "facts.json"]


def _draw_badges(page_data: PageData) -> list[File]:
    badges: list[File] = []
    chosen = (page_data.measured[name] for name in choose_badges(page_data.site, page_data.measured))
    for _, taken in sorted({taken.measure.id: taken for taken in chosen}.items()):
        badges.extend(_badge(page_data, taken))
    return badges


def choose_badges(site: PageOptions, measured: Mapping[str, Measurement]) -> tuple[str, ...]:
    """Return the measures with a badge: the owner's choice, else those of `LABELS` that this cluster can have."""
    if site.badges is not None:
        return tuple(name for name in site.badges if name in measured)
    return tuple(name for name in LABELS if name in measured and not is_unavailable(measured[name].value))


def list_for_readme(page_data: PageData) -> list[tuple[str, Measurement]]:
    """Return label and measure of each badge with a value, versions first."""
    chosen = [page_data.measured[name] for name in choose_badges(page_data.site, page_data.measured)]
    chosen.sort(key=lambda taken: taken.measure.unit != "text")
    return [(_label(page_data, taken), taken) for taken in chosen if not isinstance(taken.value, Missing)]


def _label(page_data: PageData, taken: Measurement) -> str:
    cluster, id_, application = parse_measure_name(taken.measure.id)
    if id_ == "version" and not cluster:
        return page_data.site.labels.in_text(application)
    return page_data.site.labels.in_text(LABELS.get(taken.measure.id, str(taken.measure.title)))


def _format_message(taken: Measurement, colour: str) -> str:
    """Return the value; a badge has no page around it that could say what's left out."""
    if taken.bounds and colour == "lightgrey":
        taken = taken.as_range()
    text = f"{taken.amount} {taken.remark}".rstrip()
    if taken.gap and not isinstance(taken.value, Missing):
        return f"{text} (partial)"
    if taken.age and colour == "brightgreen":
        return tr("{value}, met so far", value=text)
    return f"{taken.amount} {taken.qualifier}" if taken.age and colour == "blue" else text


def _badge(page_data: PageData, taken: Measurement) -> tuple[File, ...]:
    colour = _colour(page_data, taken)
    label = _label(page_data, taken)
    message = page_data.site.labels.in_text(_format_message(taken, colour))
    endpoint = {"schemaVersion": 1, "label": label, "message": message, "color": colour}
    if isinstance(taken.value, Missing):
        endpoint["isError"] = True
    text = msgspec.json.format(msgspec.json.encode(endpoint, enc_hook=str), indent=2).decode()
    name = f"{taken.measure.id}.svg"
    icon = _read_icon(label) if taken.measure.unit == "text" else Markup()
    badge = partial(Badge, label, message, taken.observed_at, COLOURS[colour], icon=icon)
    pictures = (File(f"badges/{folder}{name}", _draw(badge(style))) for folder, style in STYLES.items())
    return File(f"badges/{taken.measure.id}.json", f"{text}\n"), *pictures


def _colour(page_data: PageData, taken: Measurement) -> str:
    """Return green or red for an objective, grey for what wasn't measured or can't be told, else blue."""
    if isinstance(taken.value, Missing):
        return "lightgrey"
    for objective in page_data.site.catalogue.objectives:
        has_target = objective.id not in page_data.site.untargeted
        if has_target and parse_measure_name(taken.measure.id).id.startswith(f"{objective.id}.availability."):
            return {True: "brightgreen", False: "red", None: "lightgrey"}[objective.is_met(taken)]
    return "blue"


def _draw(badge: Badge) -> str:
    return environment(package_path("rendering/pages")).get_template("badges/badge.svg.j2").render(badge=badge)


def _read_icon(product: str) -> Markup:
    """Return the shapes of a product's icon; empty if it has none."""
    slug = find_slug(product)
    if not slug:
        return Markup()
    svg = (package_path(FOLDER) / f"{slug}.svg").read_text(encoding="utf-8").strip()
    return Markup(svg.partition(">")[2].removesuffix("</svg>"))  # noqa: S704  # a file of ours


def _describe_edge(edge: Dependency) -> dict[str, object]:
    return {
        "from": {"namespace": edge.user.namespace, "name": edge.user.name},
        "to": {"namespace": edge.used.namespace, "name": edge.used.name},
        "kind": edge.kind,
        "rule": edge.reason,
        "sources": edge.sources,
    }


def _describe(taken: Measurement) -> dict[str, object]:
    missing = taken.value if isinstance(taken.value, Missing) else None
    return {
        "id": taken.measure.id,
        "title": taken.measure.title,
        "definition": taken.measure.definition,
        "unit": taken.measure.unit,
        "window": taken.measure.window or None,
        "value": None if missing else taken.value,
        "bounds": taken.bounds,
        "text": taken.text,
        "note": taken.note or None,
        "missing": missing.missing if missing else None,
        "cause": missing.cause if missing else None,
        "observed_at": taken.observed_at,
        "sources": sorted({origin.source for origin in taken.origins}),
        "from_snapshot": any(origin.from_snapshot for origin in taken.origins),
    }
