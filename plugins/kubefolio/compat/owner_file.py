"""The released way to turn a message of msgspec into an error with a line."""

from pathlib import Path

import msgspec
import yaml

from kubefolio.core.conversion import convert
from kubefolio.core.errors import SettingsError
from kubefolio.core.owner_file import error_at, find_node
from kubefolio.core.text import naming
from kubefolio.core.yaml_nodes import construct


def invalid_option(path: Path, root: yaml.Node, message: str, kind: type[msgspec.Struct]) -> SettingsError:
    """Return the error for a file that msgspec refused with this message, with the line of each mistake."""
    try:
        with naming(path):
            convert(construct(root), kind, root)
    except SettingsError as error:
        return error
    what, _, where = message.partition(" - at ")
    return error_at(path, find_node(root, where), what)
