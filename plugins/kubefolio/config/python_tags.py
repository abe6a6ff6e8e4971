"""The tags `!!python/name` and `!!python/object/apply` of `mkdocs.yml`: read without running them, and written back."""

from __future__ import annotations

import yaml

from kubefolio.support.frozen import frozen

NAME_TAG = "tag:yaml.org,2002:python/name:"
CALL_TAG = "tag:yaml.org,2002:python/object/apply:"


class PythonName(str):
    """The dotted name of a Python object."""

    __slots__ = ()


@frozen
class PythonCall:
    """A call of a Python function, as it's written."""

    node: yaml.Node


class TagDumper(yaml.SafeDumper):
    """Writes both with their tags."""


TagDumper.add_representer(PythonName, lambda dumper, name: dumper.represent_scalar(NAME_TAG + name, ""))
TagDumper.add_representer(PythonCall, lambda _dumper, call: call.node)
