"""Decide which of an application's containers say what it is. The rule is the same for Git and for a cluster.

What runs all the time decides, also if an operator runs it. A helper only decides if there's nothing that it helps.
"""

import re
from collections.abc import Mapping, Sequence
from enum import IntEnum
from typing import Protocol

from kubefolio.facts.image import is_image_of, parse_image
from kubefolio.facts.kinship import (
    RUNTIMES,
    STORE_IMAGES,
    is_same_name,
    is_similar_name,
    is_store,
    list_runs,
)
from kubefolio.facts.software import find_known

_PROXIES = frozenset({"collector", "gluetun", "oauth2"})
"""Words in the names of images that pass on a program's requests or telemetry. They may have a database themselves."""
_ATTENDANTS = frozenset(
    {"exporter", "init", "pgbouncer", "rbac", "reloader", "sidecar"}
    | {"backup", "barman", "litestream", "pgbackrest", "rclone", "restic", "wal", "walg"}
)
"""Words in the names of images that watch, feed or back up another program."""
_CHORE = re.compile(r"backup|snapshot|dump|restore|cleanup|prune|unseal|maintenance")
_CHORE_TOOLS = frozenset({"borgmatic", "kopia", "rclone", "restic", "velero"})


class _Container(Protocol):
    @property
    def image(self) -> str: ...

    @property
    def is_sidecar(self) -> bool: ...


class _Role(IntEnum):
    """What an image does in an application. Each role serves those before it."""

    PROGRAM = 0
    PROXY = 1
    STORE = 2
    ATTENDANT = 3


def select_deciding[Container: _Container](
    names: Sequence[str],
    *,
    lasting: Sequence[Container],
    operated: Sequence[Container],
    jobs: Sequence[Container],
    has_unseen_program: bool = False,
) -> list[Container]:
    """Return the containers from which an application's software and version may be taken, in their order.

    `names` has the application's name first, then its charts' names. `lasting` are the containers of long-running
    workloads, and `operated` those that an operator runs. `has_unseen_program` says that something else is meant to
    run all the time, such as a chart that wasn't rendered.
    """
    name = names[0]
    if has_unseen_program or any(_find_role(container.image, names) is _Role.PROGRAM for container in lasting):
        # PostgreSQL counts in `shop-postgresql`, but in `shop` it only serves the shop.
        operated = [container for container in operated if is_in_name(container.image, name) or is_store(name)]
    running = _without_helpers([*lasting, *operated], names)
    jobs = [job for job in jobs if not is_client(job.image, name)]
    if not (running or has_unseen_program):
        return _without_helpers(jobs, names)
    own_jobs = [job for job in jobs if _is_own_job(job.image, names)]
    return own_jobs if own_jobs and _only_serve_a_job(running, names) else running


def _is_own_job(image: str, names: Sequence[str]) -> bool:
    """Return whether a job runs what an application is named after, as in `renovate-bot`, but not in `shop-db`."""
    is_mentioned = is_in_name(image, names[0]) and not is_store(names[0])
    return (is_mentioned or is_own_image(image, names)) and _is_program(image, names)


def _only_serve_a_job(running: Sequence[_Container], names: Sequence[str]) -> bool:
    """Return whether nothing that runs all the time can be the application, like the Redis or webhook of Renovate."""
    images = [container.image for container in running if _is_program(container.image, names)]
    programs = [parse_image(image).name for image in images]
    if not find_known(names[0]):
        return not programs
    is_named_alike = any(is_similar_name(program, names[0]) or find_known(program) for program in programs)
    return not (is_named_alike or any(is_in_name(image, names[0]) for image in images))


def is_own_image(image: str, names: Sequence[str]) -> bool:
    """Return whether an image is named after one of `names`, as `acme/shop` and `acme/shop-server` are after `shop`."""
    program = parse_image(image).name
    return any(is_same_name(program, name) or is_same_name(program.removesuffix("-server"), name) for name in names)


def list_upstream_images(name: str) -> tuple[str, ...]:
    """Return the images that the catalogue lists for the software of this name."""
    software = find_known(name)
    return software.images if software else ()


def is_client(image: str, name: str) -> bool:
    """Return whether a job only uses a product's image for chores, like the `vault` image in `vault-backup`."""
    program = parse_image(image).name
    is_for_chores = program in _CHORE_TOOLS or _CHORE.search(program)
    software = find_known(program)
    is_other = is_store(program) or (software and software is not find_known(name))
    return bool(_CHORE.search(name) and is_other and not is_for_chores)


def is_in_name(image: str, name: str) -> bool:
    """Return whether an application's name mentions an image's program, as `shop-postgresql` does PostgreSQL."""
    runs = list_runs(name)
    return is_own_image(image, runs) or any(is_image_of(image, *list_upstream_images(run)) for run in runs)


def _find_role(image: str, names: Sequence[str]) -> _Role:
    """Return an image's role. What the application is named after is no helper, like the exporter in `nut-exporter`."""
    program = parse_image(image).name
    if program in STORE_IMAGES:
        return _Role.STORE
    own_names = " ".join(names)
    words = {word for word in re.split(r"[-_.]", program) if word not in own_names}
    if words.isdisjoint(_PROXIES | _ATTENDANTS) or is_in_name(image, names[0]):
        return _Role.PROGRAM
    return _Role.ATTENDANT if words & _ATTENDANTS else _Role.PROXY


def _is_program(image: str, names: Sequence[str]) -> bool:
    """Return whether an image is no helper, and more than a shell or a web server for the owner's files."""
    return _find_role(image, names) is _Role.PROGRAM and not _is_general(image, names)


def _is_general(image: str, names: Sequence[str]) -> bool:
    return parse_image(image).name in RUNTIMES and not is_own_image(image, names)


def _without_helpers[Container: _Container](containers: Sequence[Container], names: Sequence[str]) -> list[Container]:
    """Return the containers with the first role that any has. Databases stay beside a program, as it may be a tool."""
    leading = (container.image for container in containers if not container.is_sidecar)
    if all(_find_role(image, names) is not _Role.PROGRAM for image in leading):
        # A shell or a web server after rclone serves that, and not the other way round.
        containers = [each for each in containers if not (each.is_sidecar and _is_general(each.image, names))]
    roles = {container.image: _find_role(container.image, names) for container in containers}
    first = min(roles.values(), default=_Role.PROGRAM)
    if _is_named_after_its_store(names[0], roles):
        kept = {_Role.STORE}
    elif first is _Role.PROGRAM:
        kept = {_Role.PROGRAM, _Role.STORE}
    else:
        kept = {first}
    return [container for container in containers if roles[container.image] in kept]


def _is_named_after_its_store(name: str, roles: Mapping[str, _Role]) -> bool:
    """Return whether an application is its database, as `shop-db` is, unlike `wordpress-mysql` with WordPress."""
    if _Role.STORE not in roles.values() or not is_store(name.rpartition("-")[2]):
        return False
    return not any(is_in_name(image, name) for image, role in roles.items() if role is _Role.PROGRAM)
