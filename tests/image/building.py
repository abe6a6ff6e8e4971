"""Build the Dockerfile's images with buildah on a Debian base, and run them.

No registry and no daemon: `mmdebstrap` makes a root file system with nginx and Python, which stands in for both base
images. Wheels are downloaded on the host and handed in, since a build must not depend on how a machine
reaches its package index.
"""

from __future__ import annotations

import json
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from kubefolio.cli.deploy.writers.python_version import USUAL_PYTHON
from tests.real.servers.pinned import CACHE
from tests.real.servers.ports import LOOPBACK
from tests.real.servers.process import listens, running
from tests.real.servers.programs import REPOSITORY, find_program

SUITE = "trixie"
"""Debian with an nginx of the current years, 1.26. It lacks the Dockerfile's Python, which comes from conda-forge."""
_PACKAGES = "nginx,ca-certificates"
_CACHE = CACHE / "images"
_PLATFORMS = ("manylinux_2_28_x86_64", "manylinux2014_x86_64", "manylinux_2_17_x86_64")
_LIMIT_S = 1500


@dataclass(frozen=True)
class Image:
    """An image and its files."""

    config: dict[str, Any]
    """Its configuration: user, ports, labels, command."""
    root: Path
    """Its files."""
    said: str = ""
    """Output of its build, and its history."""


@dataclass(frozen=True)
class Workshop:
    """A folder with buildah's images, including the base."""

    folder: Path
    driver: str

    @property
    def command(self) -> list[str]:
        """Return buildah, with its images in this folder."""
        store = [f"--storage-driver={self.driver}", f"--root={self.folder}/store", f"--runroot={self.folder}/run"]
        return [str(find_program("buildah")), *store]

    @property
    def build_options(self) -> list[str]:
        """Return the options that hand the base image and the wheels to a build."""
        bases = [f"--build-arg={name}_IMAGE=localhost/base" for name in ("PYTHON", "NGINX")]
        places = {"wheels": "/wheels", "pip.conf": "/etc/pip.conf", "uv.toml": "/etc/uv/uv.toml"}
        mounts = [f"--volume={self.folder}/{name}:{place}:ro" for name, place in places.items()]
        return ["--isolation=chroot", *bases, *mounts]

    def buildah(self, *arguments: str | Path) -> str:
        """Run buildah; return its standard output."""
        return self.run(*arguments).stdout.strip()

    def run(self, *arguments: str | Path, folder: Path = REPOSITORY) -> subprocess.CompletedProcess[str]:
        """Run buildah in a folder; return its output."""
        command = [*self.command, *arguments]
        done = subprocess.run(
            list(map(str, command)), cwd=folder, capture_output=True, text=True, timeout=_LIMIT_S, check=False
        )
        assert done.returncode == 0, done.stderr[-4000:]
        return done

    def make_base(self, *more_packages: str) -> None:
        """Make the base image from Debian's packages."""
        rootfs = make_rootfs(*more_packages)
        steps = ("FROM scratch", f"ADD {rootfs.name} /", "RUN /opt/python/bin/python3 -m venv /usr/local")
        (self.folder / "Base").write_text("\n".join(steps))
        self.buildah("bud", "--isolation=chroot", "-q", "-f", self.folder / "Base", "-t", "localhost/base", _CACHE)

    def make_busybox(self, tag: str) -> None:
        """Make an image that has only BusyBox. Like Alpine, it has no Python and no glibc."""
        rootfs = _CACHE / f"{SUITE}-busybox.tar"
        if not rootfs.exists():
            command = ["mmdebstrap", "--variant=extract", "--include=busybox-static", SUITE, f"{rootfs}.new.tar"]
            subprocess.run(command, check=True, capture_output=True, timeout=_LIMIT_S)
            Path(f"{rootfs}.new.tar").rename(rootfs)
        stages = f"FROM scratch AS all\nADD {rootfs.name} /\nFROM scratch\nCOPY --from=all /usr/bin/busybox /bin/\n"
        folders = 'RUN ["/bin/busybox", "mkdir", "-p", "/tmp", "/dev", "/proc"]\n'
        (self.folder / "BusyBox").write_text(stages + folders)
        self.buildah("bud", "--isolation=chroot", "-q", "-f", self.folder / "BusyBox", "-t", tag, _CACHE)

    def download_wheels(self) -> None:
        """Download the wheels for the Dockerfile's Python."""
        for name in ("uv", "build", "site", "sbom"):
            self.download("--no-deps", "--require-hashes", "-r", REPOSITORY / "requirements" / f"{name}.txt")
        (self.folder / "pip.conf").write_text("[global]\nno-index = true\nfind-links = /wheels\ncompile = false\n")
        (self.folder / "uv.toml").write_text('no-index = true\nfind-links = ["/wheels"]\n')

    def download(self, *requirements: str | Path) -> None:
        """Download packages that have wheels."""
        platforms = [f"--platform={platform}" for platform in _PLATFORMS]
        options = ("--only-binary=:all:", f"--python-version={USUAL_PYTHON}", "--implementation=cp", *platforms)
        self.pip("download", f"--dest={self.folder}/wheels", *options, *requirements)

    def pip(self, *arguments: str | Path) -> None:
        """Run pip on the host."""
        command = [sys.executable, "-m", "uv", "tool", "run", "pip", "--quiet", *arguments]
        subprocess.run(command, check=True, timeout=_LIMIT_S)

    def build(self, target: str, context: Path = REPOSITORY, **arguments: str) -> Image:
        """Build a target of the Dockerfile from a folder."""
        given = [f"--build-arg={name}={value}" for name, value in arguments.items()]
        tag = f"localhost/{target}-{context.name}"
        done = self.run("bud", *self.build_options, f"--target={target}", *given, "-t", tag, ".", folder=context)
        return self.open(tag, done.stdout + done.stderr)

    def open(self, tag: str, log: str = "") -> Image:
        """Return an image of the workshop."""
        container = self.buildah("from", "--pull-never", tag)
        told = self.buildah("inspect", "--type", "image", tag)
        root = Path(self.buildah("mount", container))
        return Image(json.loads(told)["OCIv1"]["config"], root, log + told)


def make_rootfs(*more_packages: str) -> Path:
    """Return the archive of the base image's files, which is made once for all runs."""
    rootfs = _CACHE / f"{'-'.join((SUITE, USUAL_PYTHON, *more_packages))}.tar"
    if not rootfs.exists():
        _CACHE.mkdir(parents=True, exist_ok=True)
        packages = ",".join((_PACKAGES, *more_packages))
        install = 'micromamba create --yes --prefix "$1/opt/python" --relocate-prefix /opt/python --always-copy'
        hook = f"--customize-hook={install} --override-channels -c conda-forge python={USUAL_PYTHON}"
        command = ["mmdebstrap", "--variant=minbase", f"--include={packages}", hook, SUITE, f"{rootfs}.new.tar"]
        subprocess.run(command, check=True, capture_output=True, timeout=_LIMIT_S)
        Path(f"{rootfs}.new.tar").rename(rootfs)
    return rootfs


def choose_workshop(folder: Path) -> Workshop:
    """Return a workshop with the best storage driver that works in this folder."""
    probe = subprocess.run([*Workshop(folder / "probe", "overlay").command, "info"], capture_output=True, check=False)
    return Workshop(folder, "vfs" if probe.returncode else "overlay")  # vfs copies all files for each layer


@contextmanager
def workshop(folder: Path) -> Iterator[Workshop]:
    """Yield a workshop with base image and wheels, and delete it at the end."""
    made = choose_workshop(folder)
    try:
        made.make_base()
        made.download_wheels()
        yield made
    finally:
        subprocess.run([*made.command, "umount", "--all"], check=False, capture_output=True)
        shutil.rmtree(folder, ignore_errors=True)


_READ_ONLY = """
mount --make-rprivate /
mount --bind "$0" "$0"
mount -t tmpfs -o size=32m tmpfs "$0/tmp"
mount --rbind /dev "$0/dev"
mount -t proc proc "$0/proc"
mount -o remount,ro,bind "$0"
user=$1; shift
exec chroot --userspec="$user" --groups= "$0" "$@"
"""


def read_only_command(image: Image, *command: str) -> list[str]:
    """Return a command that runs a program of an image as its user, on a read-only root filesystem."""
    return ["unshare", "--mount", "--pid", "--fork", "--kill-child", "sh", "-euc", _READ_ONLY,
            str(image.root), image.config["User"], *command]  # fmt: skip


def output_for_anyone(file: Path) -> Path:
    """Create a file that the image's user can open as standard output, as in a container runtime."""
    file.touch()
    file.chmod(0o666)
    return file


@contextmanager
def serving(image: Image, folder: Path) -> Iterator[str]:
    """Run an image like a container runtime, on the host's network; yield its URL."""
    command = read_only_command(image, *image.config["Entrypoint"])
    ready = partial(listens, 8080)
    log = output_for_anyone(folder / "container.log")
    with running(command, name="the image", log=log, ready=ready, timeout_s=20, stop_signal=signal.SIGTERM):
        yield f"http://{LOOPBACK}:8080"
