"""List the paths of options, facts and chart values."""

from typing import get_args

import msgspec


def list_fields(hint, prefix=""):
    """Yield the path of every field below a type."""
    if isinstance(hint, type) and issubclass(hint, msgspec.Struct):
        for field in msgspec.structs.fields(hint):
            yield prefix + field.name
            yield from list_fields(field.type, f"{prefix}{field.name}.")
    for argument in get_args(hint):
        yield from list_fields(argument, prefix)


def list_keys(mapping, prefix=""):
    """Yield the path of every key below a mapping."""
    for key, value in mapping.items():
        yield prefix + key
        if isinstance(value, dict):
            yield from list_keys(value, f"{prefix}{key}.")
