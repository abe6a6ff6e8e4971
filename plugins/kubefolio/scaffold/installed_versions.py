"""Record the versions that build a site which isn't deployed, so that it can be built with them years later.

They go into the file that a deployment would use, beside a wheel of kubefolio, which no package index has.
`init --deploy` later replaces them with kubefolio's lock, because only that has hashes.
"""

from __future__ import annotations

import sys
from importlib import metadata
from pathlib import Path

import msgspec
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from kubefolio.core.files import write_together
from kubefolio.scaffold import vendor
from kubefolio.scaffold.layout import read_if_there
from kubefolio.scaffold.packages import find_requirements, list_used_packages, read_lock
from kubefolio.scaffold.record import RECORD, encode_record, read_record
from kubefolio.scaffold.requirements import OUR_COMMENT, Line, find_own_lines, merge_requirements, split_lines


def record_versions() -> str:
    """Save the installed kubefolio, and the versions of what this folder's site needs; return the file with those.

    Lines that the owner added to an earlier record stay, and their versions win.
    """
    file = find_requirements()
    wheel_path, wheel = vendor.pack_wheel()
    pins = _list_pins()
    requirements = merge_requirements([*pins, Line(f"./{wheel_path}")], _read_owners_lines())
    record = msgspec.structs.replace(
        read_record(),
        requirements=tuple(pin.requirement for pin in pins),
        is_deployed=False,
    )
    write_together(
        {
            Path(wheel_path): wheel,
            Path(file): (_render_header(file) + requirements).encode(),
            RECORD: encode_record(record),
        }
    )
    vendor.remove_stale({wheel_path: wheel})
    return file


def list_unrecorded_packages() -> list[str]:
    """Return the packages that build this folder's site, and whose installed version its record lacks."""
    lines = split_lines(read_if_there(find_requirements()))
    recorded = {(line.package, line.versions) for line in lines}
    chosen_by_owner = {line.package for line in _read_owners_lines()}
    pins = [pin for pin in _list_pins() if pin.package not in chosen_by_owner]
    unrecorded = [pin.package for pin in pins if (pin.package, pin.versions) not in recorded]
    has_our_code = any(map(vendor.has_installed_code, vendor.list_wheels()))
    return unrecorded if has_our_code else ["kubefolio", *unrecorded]


def _render_header(file: str) -> str:
    """Return the comment with the command that uses a record. It names Python: a later one lacks these wheels."""
    python = f"{sys.version_info.major}.{sys.version_info.minor}"
    command = f"uv run --isolated --no-project --python {python} --with-requirements {file} kubefolio build"
    lines = (f"These versions built this site, on Python {python}. To build it with them again, run:", command)
    return "".join(f"{OUR_COMMENT}{line}\n" for line in lines)


def _read_owners_lines() -> list[Line]:
    """Return the lines that the owner added to the record."""
    return find_own_lines(read_if_there(find_requirements()), read_record().requirements)


def _list_pins() -> list[Line]:
    """Return a line with the installed version of each package that the site needs, apart from kubefolio.

    Whatever else is in the environment stays out: the file is committed, and a company's packages may be private.
    """
    used = [Requirement(text) for text in list_used_packages()]
    installed = _follow_dependencies([Requirement("kubefolio"), *used])
    conditions = _read_lock_conditions()
    pins = {}
    for requirement in used:  # an engine that isn't installed yet keeps its tested range
        pins[canonicalize_name(requirement.name)] = str(requirement)
    for name, version in installed.items():
        pins[canonicalize_name(name)] = f"{name}=={version}{conditions.get(name, '')}"
    return [Line(text) for name, text in sorted(pins.items()) if name != "kubefolio"]


def _follow_dependencies(requirements: list[Requirement]) -> dict[str, str]:
    """Return the version of each installed package that these requirements lead to on this computer."""
    versions: dict[str, str] = {}
    visited = set()
    waiting = list(requirements)
    while waiting:
        requirement = waiting.pop()
        name = canonicalize_name(requirement.name)
        extras = frozenset(("", *requirement.extras))
        if (name, extras) in visited:
            continue
        visited.add((name, extras))
        try:
            package = metadata.distribution(name)
        except metadata.PackageNotFoundError:
            continue
        versions[name] = package.version
        for dependency in map(Requirement, package.requires or ()):
            marker = dependency.marker
            if not marker or any(marker.evaluate({"extra": extra}) for extra in extras):
                waiting.append(dependency)
    return versions


def _read_lock_conditions() -> dict[str, str]:
    """Return the marker of each package that our lock limits to some systems, so the record installs on others."""
    conditions = {}
    for line in read_lock():
        marker = Requirement(line.requirement).marker
        if marker and marker.evaluate():
            conditions[line.package] = f" ; {marker}"
    return conditions
