"""Migrate the lines of a history of 0.1.0. Each was a whole state, and had versions where there's health now."""

import re
from collections.abc import Callable
from typing import Any

import msgspec

from kubefolio.facts.image import parse_image
from kubefolio.facts.past.history import State, join_line, subtract_state

Line = dict[str, Any]

_HEALTH_AND_ZONE = re.compile(r"([A-Z][a-z]+)? ?(internet|network|unknown|inside)?")


class _WholeState(msgspec.Struct):
    kubernetes: str | None = None
    nodes: int | None = None
    components: dict[str, str] | None = None
    applications: dict[str, str] | None = None
    """Charts as in `loki 6.55.0`, an image with its tag, or a commit."""


class LinesWithoutIds:
    """Converts a history's lines from before format 6, in their order."""

    def __init__(self, convert_line: Callable[[Line], State]) -> None:
        """Take the function that converts a line of today's format."""
        self._convert_line = convert_line
        self._has_schema = False
        self._last_whole: State | None = None

    def convert(self, line: Line, schema: int) -> State:
        """Return a line with only its changes. `schema` is the format that it names, or 0."""
        self._has_schema = self._has_schema or bool(schema)
        if self._has_schema or not _is_whole_state(line):
            return self._convert_line(line)
        whole = self._convert_line(_migrate_whole_state(line))
        last = self._last_whole or State(whole.at)
        changes = subtract_state(whole, last)
        self._last_whole = join_line(last, changes, drops=True)
        return changes


def _is_whole_state(line: Line) -> bool:
    """Return whether 0.1.0 wrote this line; 1.0.0 may have cut it down to its applications."""
    if line.keys() & {"kubernetes", "nodes", "components"}:
        return True
    applications = line.get("applications")
    if line.keys() != {"at", "applications"} or not isinstance(applications, dict):
        return False
    return any(not _HEALTH_AND_ZONE.fullmatch(str(text or "")) for text in applications.values())


def _migrate_whole_state(line: Line) -> Line:
    """Return a whole state with today's groups, or raise msgspec.ValidationError. Health wasn't recorded."""
    old = msgspec.convert(line, _WholeState)
    state = {key: value for key, value in line.items() if key not in _WholeState.__struct_fields__}
    versions = dict(old.components or {})
    if old.kubernetes:
        versions["Kubernetes"] = old.kubernetes
    if old.nodes is not None:
        state["measures"] = {"nodes.total": old.nodes}
    if old.applications is not None:
        state["applications"] = dict.fromkeys(old.applications, "")
        state["revisions"] = {}
        components = set(map(_simplify, versions))
        for application, text in old.applications.items():
            parts = _split_versions(application, text)
            if parts and _simplify(application) not in components:
                versions |= parts
            else:  # a commit is no upgrade, and that of a component must not count twice
                state["revisions"] |= parts or {application: text}
    state["versions"] = versions or None
    return state


def _simplify(name: str) -> str:
    return re.sub(r"\W", "", name).lower()


def _split_versions(application: str, text: str) -> dict[str, str]:
    """Return the versions of an application's charts or images, under the names that today's states use."""
    versions = {}
    for part in text.split(", "):
        chart, _, version = part.rpartition(" ")
        if chart:
            versions[f"{application} ({chart})"] = version
        elif ":" in part:
            image = parse_image(part)
            versions[f"{application} ({image.name})"] = image.tag
    return versions
