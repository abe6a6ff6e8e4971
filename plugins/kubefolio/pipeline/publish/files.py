"""Prepare a finished site for nginx: assets with hashed names, and compressed files.

A page that was loaded before an update still asks for its own stylesheet, which has another name in the new version.
The original names stay, for links from elsewhere.
"""

import os
import re
import zlib
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from hashlib import sha256
from pathlib import Path
from urllib.parse import quote, unquote

import brotli

from kubefolio.core.processes import count_workers

HASHED = re.compile(r"\.(?:[0-9a-f]{8}\.min|[0-9a-f]{16})\.[a-z0-9]+$")
"""Names of files that never change. nginx.conf has the same pattern."""
COMPRESSED = frozenset({".html", ".css", ".js", ".json", ".xml", ".svg", ".txt", ".webmanifest", ".ico"})
"""Files that are worth compressing."""
MIN_BYTES = 1024
"""Smaller files fit into one packet anyway."""

_GZIP = 16 + zlib.MAX_WBITS
_BARE_GZIP = b"\x1f\x8b\x08\0\0\0\0\0\x02"
"""How `_pack` begins a gzip file: without a name, a comment or a time."""
_LOADED = re.compile(
    r'(<(?:link|script|img)\b[^>]*?\s(?:href|src)=")([^":?#]+\.(?:css|js|svg|png|jpe?g|webp|avif|ico))(?=")'
)
_INLINE = re.compile(
    r"""<script((?:\s+(?:id=[^\s>]+|data-[\w-]+="[^"]*"|type=["']?(?:module|\w+/javascript)["']?))*)>(.*?)</script>""",
    re.DOTALL,
)


def finish_site(site: Path, before: Path | None = None) -> None:
    """Give all assets hashed names, and compress the files with gzip and brotli that the site `before` lacks."""
    names = dict[Path, str]()
    for page in sorted(site.rglob("*.html")):
        built = page.read_bytes().decode("utf-8", "surrogateescape")
        html = _INLINE.sub(partial(_move_script, page, site), built)
        html = _LOADED.sub(partial(_rename, page, site, names), html)
        if html != built:
            page.write_bytes(html.encode("utf-8", "surrogateescape"))
    files = [file for file in site.rglob("*") if file.is_file() and file.suffix != ".gz"]
    with ThreadPoolExecutor(count_workers()) as pool:
        list(pool.map(partial(_compress, site, before), files))


def _move_script(page: Path, site: Path, match: re.Match[str]) -> str:
    """Move an inline script to a file: the Content-Security-Policy doesn't allow it in the page."""
    content = match[2].encode("utf-8", "surrogateescape")
    file = site / "assets" / f"inline.{sha256(content).hexdigest()[:16]}.js"
    file.parent.mkdir(exist_ok=True)
    file.write_bytes(content)
    root = "/" if page.name == "404.html" else "../" * (len(page.relative_to(site).parts) - 1)
    return f'<script{match[1]} src="{root}assets/{file.name}"></script>'


def _rename(page: Path, site: Path, names: dict[Path, str], match: re.Match[str]) -> str:
    """Refer to an asset by its hashed name, unless it's not ours or has one already."""
    path = match[2]
    start = site if path.startswith("/") else page.parent
    file = Path(os.path.normpath(start / unquote(path).lstrip("/")))
    if HASHED.search(path) or not file.is_relative_to(site) or not file.is_file():
        return match[0]
    if file not in names:
        names[file] = f"{file.stem}.{sha256(file.read_bytes()).hexdigest()[:16]}{file.suffix}"
        os.link(file, file.with_name(names[file]))
    folder, slash, _ = path.rpartition("/")
    return f"{match[1]}{folder}{slash}{quote(names[file])}"


def _compress(site: Path, before: Path | None, file: Path) -> None:
    content = file.read_bytes()
    forms = [file]
    if file.suffix in COMPRESSED and len(content) >= MIN_BYTES:
        packed = _reuse_packed(before / file.relative_to(site), content) if before else None
        for suffix, data in (packed or _pack(file.name, content)).items():
            if len(data) < len(content):
                compressed = file.with_name(file.name + suffix)
                compressed.write_bytes(data)
                forms.append(compressed)
    time_s = content_time(content)
    for form in forms:
        os.utime(form, (time_s, time_s))


def _pack(name: str, content: bytes) -> dict[str, bytes]:
    packer = zlib.compressobj(9, zlib.DEFLATED, _GZIP)
    quality = 11 if HASHED.search(name) else 8  # the slowest pays for what browsers keep for a year
    return {
        ".gz": packer.compress(content) + packer.flush(),
        ".br": brotli.compress(content, mode=brotli.MODE_TEXT, quality=quality),
    }


def _reuse_packed(old: Path, content: bytes) -> dict[str, bytes] | None:
    """Return the compressed forms of a file of an earlier build, if they unpack to this content and nothing else."""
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
