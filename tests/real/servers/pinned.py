"""Programs from conda-forge, pinned by version and hash: `python -m tests.real.servers.pinned` downloads them.

They are statically linked, so unpacking them is enough. That takes neither root nor conda.
"""

from __future__ import annotations

import hashlib
import os
import platform
import sys
import tempfile
from dataclasses import dataclass
from http.client import HTTPException
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import urlopen

from tests.real.servers.errors import are_servers_required

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kubefolio-tests"
"""Shared by all checkouts. It's settled on import, before the tests move `XDG_CACHE_HOME` to a temporary folder."""


class DownloadError(Exception):
    """A package couldn't be downloaded, or isn't the one that was pinned."""


@dataclass(frozen=True)
class Package:
    """A package for Linux on x86-64, and the programs that we take from it."""

    file: str
    sha256: str
    programs: tuple[str, ...]
    is_basic: bool = True
    """Whether `make test` needs it."""

    def folder(self, cache: Path = CACHE) -> Path:
        """Return the folder of its programs, which exists only when they are complete."""
        return cache / f"{self.programs[0]}-{self.sha256[:12]}"


PACKAGES = (
    Package(
        "kubernetes-server-1.34.3-h6950dcc_0.conda",
        "631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907",
        ("kube-apiserver", "kube-controller-manager", "kube-scheduler"),
    ),
    Package(
        "etcd-3.4.16-ha8f183a_0.tar.bz2",
        "0ecaf7feef2caa0eb0d9f7fb5054c40a54d269167020ec870f8697617361e8a4",
        ("etcd",),
    ),
    Package(
        "kubernetes-client-1.34.3-h6950dcc_0.conda",
        "1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e",
        ("kubectl",),
    ),
    Package(
        "kubernetes-helm-4.2.0-h519d9b9_0.conda",
        "3ffe57d53a8e727ac8c896efad0c2cd334bda2aa9d79332a0b63beccbbff693b",
        ("helm",),
    ),
    Package(
        "kustomize-5.8.1-ha8f183a_0.conda",
        "be2209a7226f840c39efa6a794706dbabcea5638fa4c31c658b513a95d3c8856",
        ("kustomize",),
    ),
    Package(
        "argocd-cli-3.4.3-ha770c72_0.conda",
        "168a21319ac98dd1275f133484d08936e771acf57e2de4f2eea80fae611d4fe4",
        ("argocd",),
        is_basic=False,
    ),
    Package(
        "traefik-3.7.1-h1266ff2_0.conda",
        "3b807f754028a8c3df7e3f3abc88c441b33dc6d85601ec14faaca91b106a448a",
        ("traefik",),
        is_basic=False,
    ),
    Package(
        "flux-2.8.8-hfc2019e_0.conda",
        "12cb961cfdf5d6b0db0c5472780fcb8c97df02be05c31da5e52c8fc766b88e5b",
        ("flux",),
        is_basic=False,
    ),
)


def list_packages() -> tuple[Package, ...]:
    """Return the packages that this machine should use."""
    if (sys.platform, platform.machine()) != ("linux", "x86_64"):
        return ()
    return PACKAGES


def install(package: Package, *, cache: Path = CACHE, channel: str = "conda-forge") -> None:
    """Download a package, check its hash, and move its programs into the cache in one step.

    Raises:
        DownloadError: The channel doesn't deliver that package.
    """
    from rattler import Channel, package_streaming  # noqa: PLC0415  # only installed on Linux

    cache.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=cache) as scratch:
        archive = Path(scratch, package.file)
        url = f"{Channel(channel).base_url}linux-64/{package.file}"
        try:
            # Not with rattler's client: its threads can outlive the interpreter.
            with urlopen(url, timeout=300) as answer:
                archive.write_bytes(answer.read())
        except (OSError, HTTPException) as error:
            if isinstance(error, HTTPError):
                error.close()  # it holds the connection
            raise DownloadError(f"Can't download {package.file}: {error}") from error
        if hashlib.sha256(archive.read_bytes()).hexdigest() != package.sha256:
            raise DownloadError(f"{package.file} from {channel} doesn't have the pinned hash")
        package_streaming.extract(archive, Path(scratch, "unpacked"))
        _keep_programs(package, Path(scratch, "unpacked/bin"), package.folder(cache))


def _keep_programs(package: Package, source: Path, target: Path) -> None:
    for program in source.iterdir():
        if program.name not in package.programs:
            program.unlink()
    try:
        source.rename(target)
    except OSError:
        if not target.is_dir():  # else another checkout was faster
            raise


def main() -> None:
    """Download what the cache lacks (`--basic`: for `make test`). A failure is an error if servers are required."""
    packages = [package for package in list_packages() if package.is_basic or "--basic" not in sys.argv]
    if not packages:
        sys.stderr.write("No programs are pinned for this system: tests use $KUBEBUILDER_ASSETS and the PATH.\n")
    for package in packages:
        if package.folder().is_dir():
            continue
        sys.stderr.write(f"downloading {package.file} into {CACHE}\n")
        try:
            install(package, channel=os.environ.get("CONDA_FORGE_URL", "conda-forge"))
        except DownloadError as error:
            complaint = f"{error}. Try again, or set CONDA_FORGE_URL to a mirror."
            if are_servers_required():
                sys.exit(complaint)
            sys.stderr.write(f"{complaint} Tests that find no {package.programs[0]} are skipped.\n")


if __name__ == "__main__":
    main()
