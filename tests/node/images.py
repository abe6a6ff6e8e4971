"""The images of the tests: stand-ins, which are cached, and those of the Dockerfiles that `init` wrote."""

from __future__ import annotations

import hashlib
import shutil
import tempfile
from pathlib import Path

import yaml

from tests.image.building import Workshop, choose_workshop
from tests.node.cluster import Cluster
from tests.node.packages import unpack_busybox
from tests.real.servers.pinned import CACHE
from tests.real.servers.programs import REPOSITORY

_IN_TRANSIT = "localhost/in-transit:1"
"""An image's name in its archive, which can't have a name with a digest."""
_HERE = Path(__file__).parent
_INPUTS = (_HERE / "Dockerfile", _HERE / "git-sync", REPOSITORY / "requirements/site.txt")
_STAND_INS = ("nginx", "git-sync", "python")


def prepare_workshop() -> Workshop:
    """Return the cached workshop with the stand-ins, after building them if their inputs have changed."""
    folder = CACHE / "node-images-3.15"
    digest = hashlib.sha256(b"".join(file.read_bytes() for file in _INPUTS)).hexdigest()
    complete = folder / digest
    if complete.exists():
        return choose_workshop(folder)
    shutil.rmtree(folder, ignore_errors=True)
    shop = choose_workshop(folder)
    shop.make_base()
    shop.download_wheels()
    with tempfile.TemporaryDirectory() as name:
        context = Path(name)
        unpack_busybox(context)
        for file in _INPUTS:
            shutil.copy(file, context)
        for target in _STAND_INS:
            options = ("--layers", f"--target={target}", f"--tag=localhost/{target}")
            shop.run("bud", *shop.build_options, *options, ".", folder=context)
    complete.touch()
    return shop


def load_stand_ins(shop: Workshop, cluster: Cluster) -> None:
    """Give the node nginx and git-sync under the names that the chart has for them."""
    names = yaml.safe_load((REPOSITORY / "deploy/chart/values.yaml").read_text())["images"]
    _load(shop, cluster, "nginx", names["nginx"])
    _load(shop, cluster, "git-sync", names["gitSync"])


def build_and_load(shop: Workshop, cluster: Cluster, dockerfile: Path, name: str, *options: str) -> None:
    """Build a site's Dockerfile on the stand-ins, and give the node its image."""
    bases = ("--build-arg=PYTHON_IMAGE=localhost/python", "--build-arg=NGINX_IMAGE=localhost/nginx")
    target = (f"--file={dockerfile}", "--tag=localhost/new")
    shop.run("bud", *shop.build_options, *bases, *target, *options, ".", folder=dockerfile.parent)
    try:
        _load(shop, cluster, "new", name)
    finally:
        shop.buildah("rmi", "localhost/new")


def _load(shop: Workshop, cluster: Cluster, image: str, name: str) -> None:
    """Give the node an image of the workshop under a new name."""
    with tempfile.TemporaryDirectory() as folder:
        archive = Path(folder, "image.tar")
        shop.buildah("push", f"localhost/{image}", f"docker-archive:{archive}:{_IN_TRANSIT}")
        cluster.load_images(archive)
    cluster.ctr("images", "tag", _IN_TRANSIT, _as_the_kubelet_asks(name))
    cluster.ctr("images", "remove", _IN_TRANSIT)


def _as_the_kubelet_asks(name: str) -> str:
    """Return an image's name without its tag if it has a digest."""
    tagged, _, digest = name.partition("@")
    return f"{tagged.rpartition(':')[0]}@{digest}" if digest else name
