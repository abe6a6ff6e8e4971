"""Keep the last public site on the volume, so that a new pod serves it before its first build.

It's one archive, which is replaced atomically: pods share the volume, and a bucket has no links. Its name is
`BUILDER-RULES.tar.gz`, with digests of what decided that it may be public. Under other conditions it isn't served.
"""

import io
import os
import shutil
import sys
import tarfile
import time
import zlib
from contextlib import suppress
from hashlib import sha256
from importlib import metadata
from pathlib import Path

from kubefolio.config.mkdocs_yml import list_config_files
from kubefolio.privacy.decisions import FILE
from kubefolio.publish.generations import add_generation
from kubefolio.publish.record import read_record
from kubefolio.publish.work_folders import LONGEST_BUILD_S
from kubefolio.support.files import write_whole

_RESTORED = "restored-from"
"""A file beside a site that this pod didn't build, with the name of its archive."""


def keep_site(volume: Path, source: Path, into: Path) -> None:
    """Save the site that `into` serves, built from `source`, as the volume's only archive.

    If the site is private or can't be saved, the old archive is removed, so that no new pod serves an outdated site.
    """
    archive = volume / "site" / _name_archive(source)
    try:
        for file in archive.parent.glob("*"):
            if file != archive:
                _remove_unused(file)
        if read_record(into / "current").is_public:
            write_whole(archive, _pack((into / "current").resolve()))
            return
    except OSError as error:
        sys.stderr.write(f"{volume}: can't keep the site for the next pod ({error.strerror}). Check the volume.\n")
    with suppress(OSError):  # it may have a page that the owner has removed since
        archive.unlink()


def _remove_unused(path: Path) -> None:
    """Remove an archive, or the temporary folder of a pod that died while it wrote one."""
    if not path.name.startswith("."):
        path.unlink(missing_ok=True)
        return
    with suppress(OSError):  # another pod has just finished, or NFS keeps a replaced file for its reader
        if time.time() - path.stat().st_mtime > LONGEST_BUILD_S:
            remove = shutil.rmtree if path.is_dir() else os.unlink
            remove(path)


def _pack(generation: Path) -> bytes:
    """Return a generation's folder as a `.tar.gz` archive."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz", compresslevel=1) as tar:
        tar.add(generation, ".")
    return packed.getvalue()


def restore_site(volume: Path, source: Path, into: Path) -> None:
    """Unpack the volume's archive into `into` and serve it, if it was built with the configuration in `source`.

    While Git hasn't delivered `source`, any configuration will do. `withdraw_restored_site` checks it later.
    """
    try:
        archive = next((volume / "site").glob(_name_archive(source)), None)
        if archive is None:
            return
        with add_generation(into) as site, tarfile.open(archive) as tar:
            tar.extractall(site.parent, filter="data")
            (site.parent / _RESTORED).write_text(archive.name, "utf-8")
    except OSError, EOFError, tarfile.TarError, zlib.error:
        sys.stderr.write(f"{volume}: the last site can't be unpacked, so visitors wait for the first build.\n")
    else:
        sys.stderr.write("Serving the last published site until the first build is done.\n")


def withdraw_restored_site(source: Path, into: Path) -> None:
    """Stop serving a site from the volume if `source` turns out to have another configuration or `public.yml`.

    The owner may have made something private since that site was built.
    """
    with suppress(OSError):  # this pod built the site, or has none
        if not Path((into / "current" / _RESTORED).read_text("utf-8")).match(_name_archive(source)):
            (into / "current").unlink()
            sys.stderr.write(f"The last site is from another {FILE} or mkdocs.yml, so it's offline until a build.\n")


def _name_archive(source: Path) -> str:
    """Return the archive's name for a site that's built from the folder `source`.

    It has one digest of kubefolio's version and the site's URL, and one of the files that decide what's public. If Git
    hasn't delivered the folder yet, the second is `*`, so that the name is a glob pattern.
    """
    builder = _digest([metadata.version("kubefolio"), os.environ.get("SITE_URL")])
    if not source.is_dir():
        return f"{builder}-*.tar.gz"
    files = (*list_config_files(source), source / FILE)
    rules = _digest([file.read_bytes() for file in files if file.is_file()])
    return f"{builder}-{rules}.tar.gz"


def _digest(parts: object) -> str:
    """Return a short hash of some values, for a file's name."""
    return sha256(ascii(parts).encode()).hexdigest()[:16]
