"""How kubefolio was installed: the commands that start it, and that add a package to its environment.

None of them asks a package index for `kubefolio`, because that name may be somebody else's there.
"""

from __future__ import annotations

import json
import os
import shutil
import sys
from collections.abc import Sequence
from importlib.util import find_spec
from pathlib import Path
from urllib.parse import urlsplit


def is_temporary() -> bool:
    """Return whether uvx runs this, from an environment that nothing can be added to."""
    return "UV" in os.environ and f"{os.sep}archive-v" in sys.prefix


def name_program(packages: Sequence[str] = ()) -> list[str]:
    """Return the words that start this kubefolio again; with uvx, together with more packages."""
    if is_temporary():
        if origin := _find_origin("kubefolio"):
            return ["uvx", "--from", origin, *_list_with_options(packages), "kubefolio"]
        return [sys.executable, "-m", "kubefolio"]
    script = Path(sys.argv[0])
    was_typed_with_path = script.stem == "kubefolio" and sys.stdout.isatty() and not shutil.which("kubefolio")
    return [str(script)] if was_typed_with_path else ["kubefolio"]


def name_installer(packages: Sequence[str]) -> list[str]:
    """Return the command that adds packages to this environment."""
    environment = Path(sys.prefix)
    if (environment / "pipx_metadata.json").exists():
        return ["pipx", "inject", environment.name, *packages]
    if (environment / "uv-receipt.toml").exists() and (origin := _find_origin("kubefolio")):
        return ["uv", "tool", "install", origin, *_list_with_options(packages)]
    if find_spec("pip"):
        return [sys.executable, "-m", "pip", "install", *packages]
    uv = [sys.executable, "-m", "uv"] if find_spec("uv") else ["uv"]
    return [*uv, "pip", "install", "--python", sys.executable, *packages]


def name_remedy(packages: Sequence[str], *command: str) -> list[str]:
    """Return the command that adds packages. With uvx, that's kubefolio's `command` again, together with them."""
    return [*name_program(packages), *command] if is_temporary() else name_installer(packages)


def _list_with_options(packages: Sequence[str]) -> list[str]:
    """Return uv's options for new packages, and for those added earlier: it would remove what isn't named again."""
    options = []
    for package in (*_list_added(), *packages):
        options += ["--with", package]
    return options


def _list_added() -> list[str]:
    """Return the installed packages that no other one requires."""
    from importlib import metadata  # noqa: PLC0415  # slow to import

    from packaging.requirements import Requirement  # noqa: PLC0415
    from packaging.utils import canonicalize_name  # noqa: PLC0415

    installed = {canonicalize_name(package.name): package for package in metadata.distributions()}
    requirements = [Requirement(text) for package in installed.values() for text in package.requires or ()]
    extras = {""}.union(*(requirement.extras for requirement in requirements if not requirement.marker))
    required = {"kubefolio"}
    for requirement in requirements:
        if not requirement.marker or any(requirement.marker.evaluate({"extra": extra}) for extra in extras):
            required.add(canonicalize_name(requirement.name))
    versions = _read_requested_versions()
    return [_find_origin(name) or name + versions.get(name, "") for name in sorted(installed.keys() - required)]


def _read_requested_versions() -> dict[str, str]:
    """Return the versions that `uv tool install` was asked for, such as `==1.2`, by package."""
    import tomllib  # noqa: PLC0415  # rarely needed

    try:
        receipt = tomllib.loads(Path(sys.prefix, "uv-receipt.toml").read_text("utf-8"))
        return {entry["name"]: entry.get("specifier", "") for entry in receipt["tool"]["requirements"]}
    except OSError, ValueError, KeyError, TypeError:  # uvx has no receipt, and its form isn't documented
        return {}


def _find_origin(package: str) -> str:
    """Return the path or URL that a package was installed from; empty for an index, and for a path that's gone."""
    from importlib import metadata  # noqa: PLC0415  # slow to import
    from urllib.request import url2pathname  # noqa: PLC0415

    record = json.loads(metadata.distribution(package).read_text("direct_url.json") or "{}")
    url = str(record.get("url", ""))
    if version_control := record.get("vcs_info"):
        return f"{version_control['vcs']}+{url}@{version_control['commit_id']}"
    if not url.startswith("file:"):
        return url
    path = url2pathname(urlsplit(url).path)
    return path if Path(path).exists() else ""
