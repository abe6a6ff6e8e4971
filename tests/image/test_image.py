"""The content of the images, and nginx in one of them: non-root, on a read-only root filesystem."""

from __future__ import annotations

import gzip
import json
import os
import stat
import subprocess
from pathlib import Path

import brotli
import pytest
import urllib3

from kubefolio.publish.files import content_time
from tests.image.building import Image, Workshop, output_for_anyone, read_only_command, serving
from tests.image.context import PLANTED, write_context
from tests.scenarios.planted import find_planted, needle
from tests.test_lock import LOCKS, locked, plain

pytestmark = [
    pytest.mark.skipif(not os.environ.get("KUBEFOLIO_IMAGE_TEST"), reason="takes minutes: make image-test"),
    pytest.mark.timeout(2400),
]

UNPACK = {".gz": gzip.decompress, ".br": brotli.decompress}


@pytest.fixture(scope="module")
def site(shop: Workshop) -> Image:
    return shop.build("site", REVISION="0123abc")


@pytest.fixture(scope="module")
def planted(shop: Workshop, tmp_path_factory: pytest.TempPathFactory) -> Image:
    return shop.build("site", write_context(tmp_path_factory.mktemp("planted")), SNAPSHOT="snapshot.json")


@pytest.fixture(scope="module")
def builder(shop: Workshop) -> Image:
    return shop.build("builder")


def test_the_site_image_has_labels_and_runs_as_non_root(site: Image) -> None:
    assert site.config["User"] == "10101:10101"
    assert set(site.config["ExposedPorts"]) == {"8080/tcp", "8081/tcp"}
    assert site.config["StopSignal"] == "SIGQUIT"
    labels = site.config["Labels"]
    assert labels["org.opencontainers.image.revision"] == "0123abc"
    assert {"title", "description", "licenses", "version", "source"} <= {name.rpartition(".")[2] for name in labels}


def test_the_site_is_complete_compressed_and_read_only(site: Image) -> None:
    root = site.root / "srv/kubefolio"
    served = root / "current/site"
    pages = list(served.rglob("index.html"))
    assert len(pages) > 40
    assert all(page.with_name("index.html.gz").exists() for page in pages)
    assert all(page.with_name("index.html.br").exists() for page in pages)
    assert not (root / "lock").exists()
    assert [path for path in root.iterdir() if path.name.startswith(".")] == []
    for path in root.rglob("*"):
        found = path.lstat()
        assert found.st_uid == 0, path
        assert stat.S_ISLNK(found.st_mode) or not found.st_mode & 0o022, path


def test_files_keep_their_times_in_the_image_so_that_etags_are_the_same_everywhere(site: Image) -> None:
    page = site.root / "srv/kubefolio/current/site/index.html"
    assert int(page.stat().st_mtime) == content_time(page.read_bytes())


def test_the_site_image_has_no_build_tools(site: Image) -> None:
    assert not (site.root / "opt/kubefolio").exists()
    assert not (site.root / "src").exists()
    assert list((site.root / "srv").rglob("snapshot.json")) == []


@pytest.mark.parametrize("path", ["usr/share/doc/kubefolio/sbom.cdx.json"])
def test_the_site_has_an_sbom(site: Image, path: str) -> None:
    listed = json.loads((site.root / path).read_text())
    assert listed["bomFormat"] == "CycloneDX"
    names = {plain(component["name"]) for component in listed["components"]}
    assert "kubefolio" in names
    elsewhere = {"colorama", "tzdata"}
    assert set(locked(LOCKS["site"])) - names <= elsewhere, "what other systems need"


def test_nginx_accepts_its_configuration_in_the_image(site: Image, tmp_path: Path) -> None:
    command = read_only_command(site, *site.config["Entrypoint"][:3], "-t")
    said = output_for_anyone(tmp_path / "output")
    with said.open("w") as output:
        subprocess.run(command, stdout=output, stderr=output, check=False)
    assert "test is successful" in said.read_text()


def test_nginx_runs_as_non_root_on_a_read_only_root_filesystem(site: Image, tmp_path: Path) -> None:
    with serving(site, tmp_path) as url:
        answer = urllib3.request(
            "GET", f"{url}/reliability/", headers={"Accept-Encoding": "gzip"}, decode_content=False
        )
        assert (answer.status, answer.headers["Content-Encoding"]) == (200, "gzip")
        assert "script-src 'self'" in answer.headers["Content-Security-Policy"]
        assert urllib3.request("GET", f"{url}/nowhere/", retries=False).status == 404
        assert urllib3.request("GET", f"{url}/readyz").status == 200
        masters = subprocess.run(["pgrep", "-f", "nginx: (master|worker)"], capture_output=True, text=True, check=False)
        ours = [pid for pid in masters.stdout.split() if _root_of(pid) == site.root.resolve()]
        assert len(ours) >= 2
        assert {_user_of(pid) for pid in ours} == {10101}
    written = read_only_command(site, "sh", "-c", "echo x > /srv/kubefolio/x || echo x > /etc/x || echo x > /tmp/x")
    done = subprocess.run(written, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr.count("Read-only file system")) == (0, 2), done.stderr


def test_no_private_value_of_the_snapshot_is_in_any_byte_of_the_image(planted: Image, tmp_path: Path) -> None:
    words = tmp_path / "words"
    words.write_text("".join(f"{needle(plant)}\n" for plant in PLANTED), encoding="utf-8")
    (tmp_path / "control").write_text(f"see {needle(PLANTED[0])} there".upper(), encoding="utf-8")
    search = ["grep", "--recursive", "--files-with-matches", "--text", "--ignore-case", "--fixed-strings"]
    done = subprocess.run(
        [*search, f"--file={words}", planted.root, tmp_path / "control"], capture_output=True, text=True, check=False
    )
    assert done.stdout.splitlines() == [str(tmp_path / "control")]


def test_no_private_value_is_in_compressed_or_encoded_files(planted: Image) -> None:
    served = planted.root / "srv/kubefolio/current/site"
    files = [file for file in served.rglob("*") if file.is_file()]
    packed = [file for file in files if file.suffix in UNPACK]
    assert len(list(served.glob("applications/*/index.html"))) > len(PLANTED)
    assert len(packed) > len(files) / 3
    found = {
        (plant.kind, plant.value, str(file.relative_to(served)))
        for file in files
        for plant in find_planted(UNPACK.get(file.suffix, bytes)(file.read_bytes()), PLANTED)
    }
    assert found == set()


def test_no_private_value_is_in_the_build_log_or_image_history(planted: Image) -> None:
    assert "found nothing private" in planted.said
    assert find_planted(planted.said.encode(), PLANTED) == []


def test_the_builder_runs_as_non_root_on_a_read_only_root_filesystem(builder: Image) -> None:
    assert builder.config["User"] == "10101:10101"
    assert builder.config["Entrypoint"] == ["env", "--block-signal=TERM", "kubefolio"]
    search = f"PATH={next(one for one in builder.config['Env'] if one.startswith('PATH='))[5:]}"
    site = "mkdir -p docs && echo '# Hi' > docs/index.md && echo 'site_name: x\nplugins: [kubefolio]' > mkdocs.yml"
    publish = "kubefolio build --into /tmp/www && cat /tmp/www/current/site/index.html"
    command = read_only_command(builder, "env", search, "HOME=/tmp", "sh", "-euc", f"cd /tmp; {site}; {publish}")
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert "<h1" in done.stdout
    git = read_only_command(builder, "env", search, "git", "version")
    assert subprocess.run(git, capture_output=True, text=True, check=True).stdout.startswith("git version ")
    assert (builder.root / "opt/kubefolio/sbom.cdx.json").exists()
    assert not (builder.root / "opt/uv").exists()


def _root_of(pid: str) -> Path:
    return Path(f"/proc/{pid}/root").readlink()


def _user_of(pid: str) -> int:
    return Path(f"/proc/{pid}").stat().st_uid
