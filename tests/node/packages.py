"""The programs of a node, pinned by version and hash. Debian's are unpacked: to install them would start services."""

from __future__ import annotations

import hashlib
import os
from http.client import HTTPException
from pathlib import Path
from urllib.parse import quote
from urllib.request import urlopen

from tests.real.servers.pinned import CACHE, PACKAGES, DownloadError, Package, install
from tests.real.servers.process import run_tool

_FROM_CONDA_FORGE = (
    *(package for package in PACKAGES if package.is_basic),
    Package(
        "kubernetes-node-1.34.3-h6950dcc_0.conda",
        "d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16",
        ("kubelet", "kube-proxy"),
    ),
    Package(
        "coredns-1.8.4-ha8f183a_0.tar.bz2",
        "c08a38880c25d4e5ac2be81f308530d3be55a25b7ee6cbeea67552a449273c7e",
        ("coredns",),
    ),
)
_BUSYBOX = "b/busybox/busybox-static_1.35.0-4+deb12u1+b1_amd64.deb"
_FROM_DEBIAN = {
    _BUSYBOX: "3d3fdbe91d4660c873e14b092c213fe81c1da6362daa236eb25d0171eb108744",
    "c/containerd/containerd_1.6.20~ds1-1+deb12u3_amd64.deb": (
        "8669d264eeb0fcdb4a0b1ba436ab88ec5dafde4a66e1278ec279d830db4c2216"
    ),
    "g/golang-github-containernetworking-plugins/containernetworking-plugins_1.1.1+ds1-3+b5_amd64.deb": (
        "4cac8143474d1249b19f7b0e80b8d0daaa6dfdaa8bd514bc468d38d4a108099f"
    ),
    "i/iptables/iptables_1.8.9-2_amd64.deb": ("2928d3ca6ca8a3dc3f423f6752822b1f3614a5ba609ff7806bcba4449ffe90e1"),
    "i/iptables/libip6tc2_1.8.9-2_amd64.deb": ("be88db3dfa2fe3345ea343207f7c75345602686121e579023d021c348b9b4f4d"),
    "i/iptables/libxtables12_1.8.9-2_amd64.deb": ("cb841d66950a43af4a398625313d2f3da9065299c9738538de6c2c3495857040"),
    "libm/libmnl/libmnl0_1.0.4-3_amd64.deb": ("4581f42e3373cb72f9ea4e88163b17873afca614a6c6f54637e95aa75983ea7c"),
    "libn/libnetfilter-conntrack/libnetfilter-conntrack3_1.0.9-3_amd64.deb": (
        "65f1539238f60fcc85d115acd640474f45c77bfddcf402eb7d75965a783c2bc8"
    ),
    "libn/libnfnetlink/libnfnetlink0_1.0.2-2_amd64.deb": (
        "ae5cbba417ea48f34c1f72c27e8146a81f20614c1296bca2cd7234c8215fddcc"
    ),
    "libn/libnftnl/libnftnl11_1.2.4-2_amd64.deb": ("9e619e1470a1915264e906020f3bfc046fd8458043b1342686d997b5078213af"),
    "libs/libseccomp/libseccomp2_2.5.4-1+deb12u1_amd64.deb": (
        "108fe67957ca7cf9ba51d801118a1b37d404bea7b6e365025cd00779e9eca38d"
    ),
    "p/prometheus/prometheus_2.42.0+ds-5+deb12u1_amd64.deb": (
        "81d59a24fce84f7fbe97a45a4f2914b6a5881b5cd1db2a6a0e129e515e1a5f55"
    ),
    "p/prometheus-node-exporter/prometheus-node-exporter_1.5.0-1+b6_amd64.deb": (
        "8cb5b39627595ea2cf3cd27be593e0e9af87023d29e1c5b8487e2f9510097e09"
    ),
    "r/runc/runc_1.1.5+ds1-1+deb12u1_amd64.deb": ("a00351f8c0318de0b424ecf5cd0fdb69880a89f3511cae4f6fff7de3e57881c5"),
}
"""The hash of each file in the pool of Debian 12."""
_IPTABLES = [f"{family}{task}" for family in ("iptables", "ip6tables") for task in ("", "-save", "-restore")]
_DEBIAN_PROGRAMS = {
    "containerd": "usr/bin/containerd",
    "containerd-shim-runc-v2": "usr/bin/containerd-shim-runc-v2",
    "ctr": "usr/bin/ctr",
    "prometheus": "usr/bin/prometheus",
    "prometheus-node-exporter": "usr/bin/prometheus-node-exporter",
    "runc": "usr/sbin/runc",
    **dict.fromkeys(_IPTABLES, "usr/sbin/xtables-nft-multi"),
}


def unpack_node(folder: Path) -> None:
    """Put Debian's packages into `root/` of a folder, and links to all programs into `bin/`."""
    (folder / "bin").mkdir()
    for package in _FROM_CONDA_FORGE:
        if not package.folder().is_dir():
            install(package, channel=os.environ.get("CONDA_FORGE_URL", "conda-forge"))
        for name in package.programs:
            (folder / "bin" / name).symlink_to(package.folder() / name)
    for file in _FROM_DEBIAN:
        run_tool(["dpkg-deb", "--extract", _download(file), folder / "root"])
    for name, path in _DEBIAN_PROGRAMS.items():
        (folder / "bin" / name).symlink_to(folder / "root" / path)


def unpack_busybox(folder: Path) -> None:
    """Put `bin/busybox`, which is statically linked, into a folder."""
    run_tool(["dpkg-deb", "--extract", _download(_BUSYBOX), folder])


def _download(file: str) -> Path:
    """Return a package of Debian from the cache, after downloading it if need be."""
    archive = CACHE / "debian" / Path(file).name
    if archive.exists():
        return archive
    mirror = os.environ.get("DEBIAN_URL", "http://deb.debian.org/debian")
    try:
        with urlopen(f"{mirror}/pool/main/{quote(file)}", timeout=300) as answer:
            content = answer.read()
    except (OSError, HTTPException) as error:
        advice = "If Debian has replaced it, pin the new version, or set DEBIAN_URL to a snapshot of its archive"
        raise DownloadError(f"Can't download {archive.name}: {error}. {advice}") from error
    if hashlib.sha256(content).hexdigest() != _FROM_DEBIAN[file]:
        raise DownloadError(f"{archive.name} from {mirror} doesn't have the pinned hash")
    archive.parent.mkdir(parents=True, exist_ok=True)
    unfinished = archive.with_suffix(f".{os.getpid()}")
    unfinished.write_bytes(content)
    return unfinished.rename(archive)
