"""Combine the Helm values of a release in their order."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field

from kubefolio.facts.values import Body, mapping, sequence
from kubefolio.sources.gitops.files.budget import spend
from kubefolio.sources.gitops.files.documents import parse
from kubefolio.sources.gitops.render.template_functions import merged
from kubefolio.support.go_yaml import Plain, YamlError, resolve

PATH_PART = re.compile(r"\[(\d{1,5})\]|((?:\\.|[^.\[\\])+)")
_PARAMETER = re.compile(r"((?:\\.|[^=,\\])+)(=)?(\{[^}]*\}?|(?:\\.|[^,\\])*)")
_ESCAPED = re.compile(r"\\(.)")


@dataclass
class Values:
    """The values that a Helm release passes to its chart. Nulls are kept, since they remove the chart's defaults."""

    known: Body = field(default_factory=dict)
    certain: Body | None = None
    """The values set after the last unreadable values file, which that file can't override; None if all were read."""
    are_valid: bool = True
    """Whether each layer is valid YAML. Otherwise Helm would render nothing."""

    @classmethod
    def of(cls, layers: Iterable[Body]) -> Values:
        """Return these layers of Helm values merged; later layers win."""
        values = cls()
        for layer in layers:
            values.add(layer)
        return values

    def add(self, layer: Body) -> None:
        """Merge a layer of values over the earlier layers, like Helm's `--values`."""
        self.known = merged(self.known, layer)
        if self.certain is not None:
            self.certain = merged(self.certain, layer)

    def add_yaml(self, content: str, name: str, unknown: list[str]) -> None:
        """Merge a layer of values that is text. If it's invalid, it counts as unread, and `unknown` gets the reason."""
        try:
            self.add(mapping(parse(content)) if content else {})
        except YamlError:
            self.are_valid = False
            self.add_unread()
            unknown.append(f"its {name} isn't valid YAML")

    def add_unread(self) -> None:
        """Record a layer of values that can't be read, and that may override all earlier layers."""
        self.certain = {}

    def set(self, path: str, value: Plain) -> None:
        """Set the value at a path such as `hosts[0].name`, like `--set`."""
        keys = [int(index) if index else _ESCAPED.sub(r"\1", key) for index, key in PATH_PART.findall(path)]
        if not keys or isinstance(keys[0], int):
            return
        self.known = _with_value(self.known, keys, value)
        if self.certain is not None:
            self.certain = _with_value(self.certain, keys, value)


def _with_value(parent: Plain, keys: list[str | int], value: Plain) -> Plain:
    if not keys:
        return value
    key, *rest = keys
    if isinstance(key, str):
        entries = mapping(parent)
        spend(len(entries) + len(keys))
        return entries | {key: _with_value(entries.get(key), rest, value)}
    items = list(sequence(parent))
    spend(len(items) + len(keys) + key)
    items += [None] * (key + 1 - len(items))
    items[key] = _with_value(items[key], rest, value)
    return items


def as_nulls(defaults: Body) -> Body:
    """Return Helm values that set each of these defaults to null, which removes it."""
    spend(len(defaults))
    return {key: as_nulls(value) if isinstance(value, dict) else None for key, value in defaults.items()}


def split_parameters(argument: str) -> list[tuple[str, str]]:
    """Return the paths and values in one argument of `--set`, such as `a=1,b={2,3}`."""
    return [(path, _ESCAPED.sub(r"\1", value)) for path, equals, value in _PARAMETER.findall(argument) if equals]


def parse_parameter(text: str, *, is_text: bool = False) -> Plain:
    """Return the value of `--set`, or of `--set-string`. `{a,b}` is a list."""
    if text.startswith("{") and text.endswith("}") and not text.startswith("{{"):
        return [item if is_text else _parse_scalar(item) for item in text[1:-1].split(",")]
    return text if is_text else _parse_scalar(text)


def _parse_scalar(text: str) -> Plain:
    if text.lower() in ("true", "false", "null") or text.removeprefix("-").isdigit():
        return resolve(text.lower())
    return text
