"""Read the owner's YAML files into types, with file and line in every error."""

from __future__ import annotations

import re
from pathlib import Path

import msgspec
import yaml

from kubefolio.support.conversion import convert
from kubefolio.support.errors import SettingsError
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem, Severity
from kubefolio.support.spelling import read_duration, suggest
from kubefolio.support.text import TextError, naming, read_text, shorten_path
from kubefolio.support.yaml_nodes import child, construct, find_repeated, line_of, parse_yaml

__all__ = [
    "OwnerFile",
    "child",
    "compose",
    "error_at",
    "read_duration",
    "read_owner_file",
    "refuse_repeated",
    "suggest",
]


_STEP = re.compile(r"\.([^.\[`]+)|\[(\d+)\]")


@frozen
class OwnerFile[T: msgspec.Struct]:
    """The content of a file, with its YAML nodes for line numbers."""

    path: Path
    content: T
    root: yaml.Node | None

    def error(self, where: str, what: str) -> SettingsError:
        """Return an error for a path like `$.measures[2].query`: file, line and what to do, in one line."""
        return error_at(self.path, find_node(self.root, where), what)


def read_owner_file[T: msgspec.Struct](path: Path, kind: type[T]) -> OwnerFile[T]:
    """Read a YAML file into a struct that forbids unknown fields; an empty file gives the defaults."""
    root = compose(path)
    if root is None:
        return OwnerFile(path, kind(), None)
    refuse_repeated(path, root)
    with naming(path):
        return OwnerFile(path, convert(construct(root) or {}, kind, root), root)


def compose(path: Path) -> yaml.Node | None:
    """Return the root node of a YAML file, which has line numbers; None if the file is empty."""
    try:
        text = read_text(path)
    except OSError as error:
        raise SettingsError(f"{path}: can't be read ({error.strerror}). Correct its path, or create it") from error
    with naming(path):
        return parse_yaml(text)


def refuse_repeated(path: Path, root: yaml.Node) -> None:
    """Raise SettingsError for duplicate keys, of which YAML would silently keep the last."""
    with naming(path):
        if mistakes := list(find_repeated(root)):
            raise TextError(*mistakes)


def find_node(root: yaml.Node | None, where: str) -> yaml.Node | None:
    """Return the node at a path like `$.measures[2].unit`, or its closest existing parent."""
    node = root
    for name, index in _STEP.findall(where):
        inner = child(node, name, index)
        if inner is None:
            return node
        node = inner
    return node


def error_at(path: Path, node: yaml.Node | None, what: str) -> SettingsError:
    """Return an error with the file and the line of a node."""
    return SettingsError(Problem(Severity.ERROR, what, str(shorten_path(path)), line_of(node) or 1))
