"""Find the installed versions of some packages, and of all that they depend on."""

from __future__ import annotations

import re
from collections.abc import Iterable
from importlib import metadata

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from kubefolio.cli.deploy.writers.requirements import RequirementLine

_ONLY_AN_EXTRA = re.compile(r'extra == "[^"]+"')


def pin_installed(requirements: Iterable[str]) -> list[RequirementLine]:
    """Return a line with the version of each installed package that these requirements lead to on this computer.

    A package that's only needed on some systems keeps that condition, so the lines can be installed on others.
    """
    versions: dict[str, str] = {}
    conditions: dict[str, set[str]] = {}
    visited = set()
    waiting = list(map(Requirement, requirements))
    while waiting:
        requirement = waiting.pop()
        name = canonicalize_name(requirement.name)
        try:
            package = metadata.distribution(name)
        except metadata.PackageNotFoundError:
            continue
        versions[name] = package.version
        conditions.setdefault(name, set()).add(_read_condition(requirement))
        extras = frozenset(("", *requirement.extras))
        if (name, extras) not in visited:
            visited.add((name, extras))
            waiting += _list_dependencies(package, extras)
    return [_write_pin(name, versions[name], conditions[name]) for name in sorted(versions)]


def _list_dependencies(package: metadata.Distribution, extras: frozenset[str]) -> list[Requirement]:
    """Return what a package needs on this computer. The empty extra stands for the package itself."""
    needed = []
    for dependency in map(Requirement, package.requires or ()):
        marker = dependency.marker
        if not marker or any(marker.evaluate({"extra": extra}) for extra in extras):
            needed.append(dependency)
    return needed


def _read_condition(requirement: Requirement) -> str:
    """Return the marker that limits a requirement to some systems or Pythons; empty if it holds on all."""
    marker = str(requirement.marker or "")
    return "" if _ONLY_AN_EXTRA.fullmatch(marker) else marker


def _write_pin(name: str, version: str, conditions: set[str]) -> RequirementLine:
    """Return the line for a package, given the condition under which each of its dependants needs it."""
    if "" in conditions:
        return RequirementLine(f"{name}=={version}")
    return RequirementLine(f"{name}=={version} ; {' or '.join(sorted(conditions))}")
