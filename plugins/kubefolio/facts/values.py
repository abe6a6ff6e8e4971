"""Read manifests and Helm values that nothing has validated. A value of the wrong type counts as empty."""

from collections.abc import Iterator

from kubefolio.facts.base import Untrusted
from kubefolio.support.go_yaml import Plain

Body = dict[str, Plain]
MAX_TEXT = 2_000


def mapping(value: Plain) -> Body:
    """Return a value if it's a mapping, else an empty one."""
    return value if isinstance(value, dict) else {}


def sequence(value: Plain) -> list[Plain]:
    """Return a value if it's a list, else an empty one."""
    return value if isinstance(value, list) else []


def mappings(value: Plain) -> list[Body]:
    """Return the mappings in a list."""
    return [item for item in sequence(value) if isinstance(item, dict)]


def dotted(value: Plain, key: str) -> Plain:
    """Return the value at a path such as `ingress.enabled`, or None."""
    for part in key.split("."):
        value = mapping(value).get(part)
    return value


def nested(value: Plain) -> Iterator[Body]:
    """Yield a mapping, and every mapping nested in it."""
    waiting = [value]
    while waiting:
        item = waiting.pop()
        if isinstance(item, dict):
            yield item
            waiting += reversed(item.values())
        elif isinstance(item, list):
            waiting += reversed(item)


def string(value: Plain) -> str:
    """Return a scalar as text; empty for anything else."""
    if isinstance(value, bool):
        return "true" if value else "false"
    return str(value) if isinstance(value, str | int) else ""


def strings(value: Plain) -> list[str]:
    """Return the scalars in a list as texts, without empty ones."""
    return [string(item) for item in sequence(value) if string(item)]


def text(value: Plain) -> Untrusted:
    """Return a scalar as the text of a fact, cut at `MAX_TEXT` characters."""
    return Untrusted(string(value)[:MAX_TEXT])
