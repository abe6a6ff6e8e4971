"""Decode an object in which a tool has changed a type, as in `priority: 2e+09` or a label without quotes."""

import re
from contextlib import suppress
from typing import Any

import msgspec

_MAX_REPAIRS = 20
_MISTAKE = re.compile(r"(?s)(.*) - at `\$(\.[\w.\[\]/-]+)`")
_NUMBER = re.compile(r"-?\d+(\.\d+)?(e\+?\d+)?")
_DISPENSABLE = re.compile(
    r".*\.(creationTimestamp|startTime|startedAt|lastTransitionTime|priority|tolerations|containerPort|imageID)$"
)
"""Fields that an object can do without. With the default for `replicas` or `privileged`, it could look better."""


def mend(item: bytes | msgspec.Raw, wire: type) -> tuple[bytes, tuple[str, ...]]:
    """Return an object's JSON with the types of `wire`, and the fields that it lost; or raise ValidationError."""
    with suppress(msgspec.ValidationError):
        msgspec.json.decode(item, type=wire)
        return bytes(item), ()
    body = msgspec.json.Decoder(float_hook=_read_number).decode(item)
    lost: list[str] = []
    for _ in range(_MAX_REPAIRS):
        try:
            msgspec.json.decode(msgspec.json.encode(body), type=wire)
            break
        except msgspec.ValidationError as error:
            mistake = _MISTAKE.fullmatch(str(error))
            if not mistake:
                raise
            problem, path = mistake.groups()
            parent, key = _locate(body, path.removesuffix("[...]"))
            if parent is None:
                raise
            if parent[key] is None:
                del parent[key]
            elif (converted := _convert(parent[key], problem)) != parent[key]:
                parent[key] = converted
            elif _DISPENSABLE.match(path):
                del parent[key]
                lost.append(re.sub(r"\d+", "", path[1:]))
            else:
                raise
    return msgspec.json.encode(body), tuple(lost)


def _read_number(text: str) -> float:
    number = float(text)
    return int(number) if number.is_integer() else number


def _locate(parent: Any, path: str) -> tuple[Any, Any]:  # noqa: ANN401  # any JSON
    """Return the container and the key at a path like `.ports[0].name`, or None twice. Keys may contain dots."""
    if isinstance(parent, list):
        steps = {f"[{index}]": index for index in range(len(parent))}
    else:
        steps = {f".{key}": key for key in parent}
    if path in steps:
        return parent, steps[path]
    for step, key in steps.items():
        if path.startswith((f"{step}.", f"{step}[")) and isinstance(parent[key], dict | list):
            return _locate(parent[key], path.removeprefix(step))
    return None, None


def _convert(value: object, problem: str) -> object:
    """Return a value in the type that msgspec expected, if that keeps its meaning; else unchanged."""
    if isinstance(value, dict):  # msgspec doesn't say which of its values is wrong
        return {key: _convert("" if inner is None else inner, problem) for key, inner in value.items()}
    if problem.startswith("Expected `str") and isinstance(value, int | float):
        return str(value).lower()
    if problem.startswith("Expected `bool") and value in ("true", "false"):
        return value == "true"
    if problem.startswith("Expected `int") and isinstance(value, str) and _NUMBER.fullmatch(value):
        return _read_number(value)
    return value
