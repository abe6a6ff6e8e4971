"""What CI installs to build a site: kubefolio, the owner's requirements, and what the site uses besides."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from hashlib import sha256
from importlib import metadata
from pathlib import Path

from kubefolio.cli.deploy.writers.installed_packages import pin_installed
from kubefolio.cli.deploy.writers.missing_packages import TESTED_ENGINES
from kubefolio.cli.deploy.writers.own_packages import OwnPackages, find_own_packages
from kubefolio.cli.deploy.writers.record import read_record
from kubefolio.cli.deploy.writers.requirements import (
    RequirementLine,
    contradict,
    find_own_lines,
    merge_requirements,
    split_lines,
)
from kubefolio.config.mkdocs_yml import list_plugins, read_config, read_options
from kubefolio.support.errors import SettingsError
from kubefolio.support.files import find_asset
from kubefolio.support.text import read_text

REQUIREMENTS = "requirements.txt"
_BESIDE_OWN = "vendor/requirements.txt"
_ABOUT_BESIDE_OWN = (
    "# Written by `kubefolio init --deploy`. Install it after your own requirements. "
    "Their versions stay, unless these packages can't run with them.\n"
)
_CONFIG = Path("mkdocs.yml")
_LOCAL = re.compile(r"((-e|--editable)[= ]?)?([./]|file:|[\w-]+/)|\S+ ?@ ?file:")
_PASSWORD = re.compile(r"https?://[^/\s$]+@")


def find_requirements() -> str:
    """Return the file with which CI installs kubefolio. The owner's own stays as it is: their pipeline reads it."""
    if any(line.is_vendored for line in _read_lines(Path(REQUIREMENTS))):
        return REQUIREMENTS
    return _BESIDE_OWN if find_own_packages() or Path(_BESIDE_OWN).exists() else REQUIREMENTS


def _find_own_packages(*, only_site_folder: bool = False) -> OwnPackages | None:
    """Return the owner's packages, unless they're in the `requirements.txt` that kubefolio wrote."""
    own = find_own_packages() if find_requirements() == _BESIDE_OWN else None
    if own and only_site_folder and any(".." in file.parts for file in own.read_files()):
        return None
    return own


def list_install_commands(*, only_site_folder: bool = False) -> list[str]:
    """Return the commands that install the owner's packages and then kubefolio, from the site's folder.

    pip keeps each installed version that kubefolio can run with, so the owner's files decide whenever CI runs.
    `only_site_folder` is for the builder's image, whose context has no other.
    """
    own = _find_own_packages(only_site_folder=only_site_folder)
    first = own.list_commands() if own else []
    return [*first, f"pip install -r {find_requirements()}"]


def list_own_package_files(*, only_site_folder: bool = False) -> list[str]:
    """Return the owner's files that those commands read."""
    own = _find_own_packages(only_site_folder=only_site_folder)
    return [file.as_posix() for file in own.read_files()] if own else []


def render_requirements(wheel_path: str, wheel: bytes) -> str:
    """Return the content of kubefolio's file; raise a SettingsError if it can't run with the owner's versions."""
    ours = [RequirementLine(f"./{wheel_path} --hash=sha256:{sha256(wheel).hexdigest()}")]
    if find_requirements() == REQUIREMENTS:
        added = read_own_requirements()
        return merge_requirements([*read_lock(), *ours], [*added, *_pin_lacking(added)])
    refuse_unfit_requirements(for_image=False)
    packages = _find_own_packages(only_site_folder=True)  # the builder can't read a file above the site
    own = packages.list_lines() if packages else []
    # An exact version would undo a pin that the owner adds later.
    lacking = [RequirementLine(TESTED_ENGINES.get(line.package, line.package)) for line in _list_lacking(own)]
    has_all_hashes = own and not any(line.lacks_hash for line in (*own, *lacking))
    named = {line.package for line in own}
    if has_all_hashes:  # such a file names all that it installs, so we can lock the rest
        ours = [*(line for line in read_lock() if line.package not in named), *ours]
    elif packages and not packages.is_for_site and not _leaves_engine_unpinned():
        # The owner's file is for something else, so only ours can keep the engine at a version that works.
        # With hashes, pip would refuse to replace one of the owner's packages that our versions can't run with.
        pins = [RequirementLine(line.requirement) for line in read_lock() if line.package not in named]
        ours = [*pins, RequirementLine(f"./{wheel_path}"), *_list_lacking(own)]
    else:
        ours = [RequirementLine(f"./{wheel_path}"), *lacking]
    return _ABOUT_BESIDE_OWN + "".join(f"{line.text}\n" for line in ours)


def _leaves_engine_unpinned() -> bool:
    """Return whether an earlier deployment let pip choose the versions. Ours may not suit the owner's packages."""
    lines = _read_lines(Path(_BESIDE_OWN))
    return bool(lines) and not any(line.package == "mkdocs" for line in lines)


def read_lock() -> list[RequirementLine]:
    """Return kubefolio's dependencies, with versions and hashes."""
    lock = find_asset("assets/requirements.txt", "requirements/site.txt")
    return [line for line in _read_lines(lock) if line.requirement]


def read_own_requirements() -> list[RequirementLine]:
    """Return the lines that the owner added to the `requirements.txt` that kubefolio wrote."""
    locked = {line.requirement for line in read_lock()}
    return find_own_lines(_read(Path(REQUIREMENTS)), locked.union(read_record().requirements))


def refuse_unfit_requirements(*, for_image: bool) -> None:
    """Raise a SettingsError if CI couldn't install the owner's requirements, or kubefolio can't run with them."""
    own = _find_own_packages()
    for file, lines in own.read_files().items() if own else ():
        for line in lines:
            _refuse_other_version(line, file)
            if for_image:
                _refuse_in_image(line, file)


def _refuse_in_image(line: RequirementLine, file: Path) -> None:
    if _PASSWORD.search(line.requirement):
        raise SettingsError(f"{file}: a URL has a password, which would be in the image. Put a wheel into vendor/")
    if _LOCAL.match(line.requirement) and not re.fullmatch(r"(\./)?vendor/[^/]+\.whl", line.requirement):
        raise SettingsError(f"{file}: {line.requirement} isn't in the image. Name its Git URL, or a wheel in vendor/")


def _refuse_other_version(line: RequirementLine, file: Path) -> None:
    is_conditional = ";" in line.requirement  # it may be for another Python or system
    if not is_conditional and (needed := _find_contradicted(line)):
        raise SettingsError(f"{file}: has {line.requirement}, but kubefolio needs {needed}. Change that line")


def list_replaced_packages() -> list[str]:
    """Return the packages in the owner's lock file that CI replaces, since kubefolio can't run with their versions."""
    own = _find_own_packages()
    locked = own.list_locked() if own else []
    fitting = {line.package for line in locked if not _find_contradicted(line)}  # each Python may have its own
    return sorted({line.package for line in locked} - fitting)


def _find_contradicted(line: RequirementLine) -> str:
    """Return the requirement of kubefolio's that a line rules out; empty if there's none."""
    for needed in _read_needed():
        if contradict(line, needed):
            return f"{needed.package}{needed.versions}"
    return ""


@cache
def _read_needed() -> list[RequirementLine]:
    lines = map(RequirementLine, metadata.requires("kubefolio") or ())
    return [line for line in lines if "extra ==" not in line.text or line.package == "zensical"]


def _list_lacking(own: list[RequirementLine]) -> list[RequirementLine]:
    """Return the packages that the site uses and no line names, in the versions on this computer."""
    named = {"kubefolio", *(line.package for line in (*own, *read_lock()))}
    used = map(RequirementLine, sorted(set(list_used_packages())))
    return [line for line in used if line.package not in named]


def _pin_lacking(own: list[RequirementLine]) -> list[RequirementLine]:
    """Return the packages that the site uses and no line names, followed by their dependencies outside our lock.

    They're only written once, and are the owner's lines from then on.
    """
    lacking = _list_lacking(own)
    named = {"kubefolio", *(line.package for line in (*own, *lacking, *read_lock()))}
    installed = pin_installed(line.text for line in lacking)
    return [*lacking, *(line for line in installed if line.package not in named)]


def list_used_packages() -> Iterator[str]:
    """Yield the site's engine, and the installed packages with its theme, plugins and Markdown extensions."""
    engine = str(read_options(_CONFIG).get("engine") or "mkdocs")
    try:
        yield f"{engine}=={metadata.version(engine)}"
    except metadata.PackageNotFoundError:
        yield TESTED_ENGINES.get(engine, engine)
    config = read_config(_CONFIG)
    theme = config.get("theme")
    names: dict[str, list[object]] = {
        "mkdocs.themes": [theme.get("name") if isinstance(theme, dict) else theme],
        "mkdocs.plugins": list(list_plugins(config)),
        "markdown.extensions": list(list_plugins({"plugins": config.get("markdown_extensions")})),
    }
    for package in metadata.distributions():
        if any(entry.name in names.get(entry.group, ()) for entry in package.entry_points):
            yield f"{package.name}=={package.version}"
    modules = {str(name).partition(".")[0] for name in names["markdown.extensions"] if "." in str(name)}
    for module in modules - {"kubefolio", "markdown", "pymdownx"}:  # the search is slow, and these are locked
        for name in metadata.packages_distributions().get(module, ()):
            yield f"{name}=={metadata.version(name)}"


def _read_lines(file: Path) -> list[RequirementLine]:
    return split_lines(_read(file))


def _read(file: Path) -> str:
    return read_text(file) if file.exists() else ""
