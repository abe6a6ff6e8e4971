"""Prepare a finished site for nginx: assets with hashed names, and compressed files.

A page that was loaded before an update still asks for its own stylesheet, which has another name in the new version.
The original names stay, for links from elsewhere.
"""

import os
import re
import zlib
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import cache, partial
from hashlib import sha256
from pathlib import Path
from urllib.parse import quote, unquote

import brotli

from kubefolio.support.processes import count_workers

HASHED = re.compile(r"\.(?:[0-9a-f]{8}\.min|[0-9a-f]{16})\.[a-z0-9]+$")
"""Names of files that never change. nginx.conf has the same pattern."""
COMPRESSED = frozenset({".html", ".css", ".js", ".json", ".xml", ".svg", ".txt", ".webmanifest", ".ico"})
"""Files that are worth compressing."""
MIN_BYTES = 1024
"""Smaller files fit into one packet anyway."""

_BROTLI_QUALITY = 6
"""The best, 11, saves a tenth more and takes thirty times as long, while a new pod waits."""
_GZIP = 16 + zlib.MAX_WBITS
_BARE_GZIP = b"\x1f\x8b\x08\0\0\0\0\0\x02"
"""How `_compress` begins a gzip file: without a name, a comment or a time."""
_LOADED = re.compile(
    r'(<(?:link|script|img)\b[^>]*?\s(?:href|src)=")([^":?#]+\.(?:css|js|svg|png|jpe?g|webp|avif|ico))'
    r'(?:\?v=[0-9a-f]{16})?(?=")'  # a hashed name replaces our version
)
_INLINE = re.compile(
    r"""<script((?:\s+(?:id=[^\s>]+|data-[\w-]+="[^"]*"|type=["']?(?:module|\w+/javascript)["']?))*)>(.*?)</script>""",
    re.DOTALL,
)


def finish_site(site: Path, before: Path | None = None) -> None:
    """Prepare a site for nginx: move inline scripts to files, give assets hashed names, and compress the files.

    `before` is the previous build, whose compressed files are reused where the content is the same. Each file's time is
    set from its content, so that its ETag only changes with that.
    """
    site = site.resolve()
    name_by_content = cache(partial(_link_to_hash, site))
    for page in sorted(site.rglob("*.html")):
        built = page.read_bytes().decode("utf-8", "surrogateescape")
        html = _INLINE.sub(partial(_move_script, page, site), built)
        html = _LOADED.sub(partial(_rename, str(page.parent), str(site), name_by_content), html)
        if html != built:
            page.write_bytes(html.encode("utf-8", "surrogateescape"))
    changed = []
    for file in [file for file in site.rglob("*") if file.is_file() and file.suffix != ".gz"]:
        content = file.read_bytes()
        time_s = content_time(content)
        os.utime(file, (time_s, time_s))
        if file.suffix not in COMPRESSED or len(content) < MIN_BYTES:
            continue
        if packed := before and _reuse_packed(before / file.relative_to(site), content):
            _write_packed(file, packed)
        else:
            changed.append(file)
    with ThreadPoolExecutor(count_workers()) as pool:
        list(pool.map(_compress, changed))


def _move_script(page: Path, site: Path, match: re.Match[str]) -> str:
    """Move an inline script to a file: the Content-Security-Policy doesn't allow it in the page."""
    content = match[2].encode("utf-8", "surrogateescape")
    file = site / "assets" / f"inline.{sha256(content).hexdigest()[:16]}.js"
    file.parent.mkdir(exist_ok=True)
    file.write_bytes(content)
    # nginx shows the 404 page at any address, so a relative path wouldn't work there.
    root = "/" if page.name == "404.html" else "../" * (len(page.relative_to(site).parts) - 1)
    return f'<script{match[1]} src="{root}assets/{file.name}"></script>'


def _rename(folder: str, site: str, name_by_content: Callable[[str], str], match: re.Match[str]) -> str:
    """Return the start of a tag with its asset's hashed name, unless the site lacks the asset or it has one already.

    `match` has the tag up to the address, and the address. `folder` is the page's. `name_by_content` returns a file's
    hashed name, or nothing.
    """
    path = match[2]
    start = site if path.startswith("/") else folder
    name = "" if HASHED.search(path) else name_by_content(os.path.normpath(f"{start}/{unquote(path)}"))
    if not name:
        return match[0]
    above, slash, _ = path.rpartition("/")
    return f"{match[1]}{above}{slash}{quote(name)}"


def _link_to_hash(site: Path, path: str) -> str:
    """Give a file of the site a second name with its hash, and return that; empty if there's no such file."""
    file = Path(path)
    if not (file.is_relative_to(site) and file.is_file()):
        return ""
    name = f"{file.stem}.{sha256(file.read_bytes()).hexdigest()[:16]}{file.suffix}"
    os.link(file, file.with_name(name))
    return name


def _compress(file: Path) -> None:
    """Write a file's gzip and brotli forms beside it, so that nginx needn't compress it for each request."""
    content = file.read_bytes()
    packer = zlib.compressobj(9, zlib.DEFLATED, _GZIP)
    packed = {
        ".gz": packer.compress(content) + packer.flush(),
        ".br": brotli.compress(content, mode=brotli.MODE_TEXT, quality=_BROTLI_QUALITY),
    }
    _write_packed(file, packed)


def _write_packed(file: Path, packed: dict[str, bytes]) -> None:
    """Write the compressed forms of a file beside it, by suffix and with its time, unless they're no smaller."""
    original = file.stat()
    for suffix, data in packed.items():
        if len(data) < original.st_size:
            compressed = file.with_name(file.name + suffix)
            compressed.write_bytes(data)
            os.utime(compressed, (original.st_mtime, original.st_mtime))


def _reuse_packed(old: Path, content: bytes) -> dict[str, bytes] | None:
    """Return the compressed forms of a file of an earlier build, if they unpack to this content and nothing else.

    Nothing scans them, so a gzip file with a name, a comment or trailing data isn't reused.
    """
    with suppress(OSError, zlib.error, brotli.error):
        packed = {suffix: old.with_name(old.name + suffix).read_bytes() for suffix in (".gz", ".br")}
        unpacker = zlib.decompressobj(_GZIP)
        is_same = unpacker.decompress(packed[".gz"], len(content) + 1) == content
        is_bare = packed[".gz"].startswith(_BARE_GZIP) and unpacker.eof and not unpacker.unused_data
        if is_same and is_bare and brotli.decompress(packed[".br"]) == content:
            return packed
    return None


def content_time(content: bytes) -> int:
    """Return a time between 2001 and 2035 that only depends on the content.

    nginx makes the ETag from a file's time and size. So equal files have the same one in every build and replica.
    """
    return 1_000_000_000 + int.from_bytes(sha256(content).digest()[:8], "big") % (1 << 30)
