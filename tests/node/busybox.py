"""An image of busybox, which every pod's sandbox needs. It's written as an archive, so nothing has to be built."""

from __future__ import annotations

import hashlib
import io
import json
import tarfile
import tempfile
from pathlib import Path

from tests.node.cluster import Cluster, run
from tests.node.packages import unpack_busybox

BUSYBOX = "localhost/busybox:1"


def load_busybox(cluster: Cluster) -> None:
    """Give the node the image of busybox."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        unpack_busybox(folder)
        layer = _pack_layer(folder / "bin/busybox")
        archive = folder / "image.tar"
        _write_image(archive, layer)
        cluster.load_images(archive)


def _pack_layer(program: Path) -> bytes:
    """Return a layer with the program in `/bin`, and a link for each of its commands."""
    commands = set(run(program, "--list").split()) - {program.name}
    for command in commands:
        program.with_name(command).symlink_to(program.name)
    layer = io.BytesIO()
    with tarfile.open(fileobj=layer, mode="w") as archive:
        archive.add(program.parent, "bin")
    return layer.getvalue()


def _write_image(file: Path, layer: bytes) -> None:
    """Write an image of one layer, as `docker save` would."""
    config = {
        "architecture": "amd64",
        "os": "linux",
        "config": {"Env": ["PATH=/bin"], "Cmd": ["sleep", "2147483647"]},
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(layer).hexdigest()}"]},
    }
    manifest = [{"Config": "config.json", "RepoTags": [BUSYBOX], "Layers": ["layer.tar"]}]
    contents = {
        "layer.tar": layer,
        "config.json": json.dumps(config).encode(),
        "manifest.json": json.dumps(manifest).encode(),
    }
    with tarfile.open(file, mode="w") as archive:
        for name, content in contents.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
