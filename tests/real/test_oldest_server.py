"""Reading and deploying, again on the oldest Kubernetes that we support."""

from __future__ import annotations

import lzma
import sys
from pathlib import Path

import pytest

from tests.comparisons import CASES
from tests.installing import run
from tests.real.servers.pinned import CACHE
from tests.real.servers.process import run_tool
from tests.real.servers.programs import find_program

PACKED = CASES.with_name("envtest") / "kube-apiserver.xz"
FILES = ("test_kubernetes_counts.py", "test_kubernetes_rights.py", "test_deploy.py")


@pytest.mark.nightly
@pytest.mark.timeout(900)
@pytest.mark.skipif(not PACKED.exists(), reason="kube-apiserver 1.20 isn't in ../shared/envtest")
def test_kubernetes_1_20_is_read_and_accepts_the_chart(tmp_path, monkeypatch):
    program = tmp_path / "kube-apiserver"
    program.write_bytes(lzma.decompress(PACKED.read_bytes()))
    program.chmod(0o755)
    monkeypatch.setenv("KUBEBUILDER_ASSETS", str(tmp_path))
    assert "v1.20." in run_tool([find_program("kube-apiserver"), "--version"])

    files = [Path(__file__).with_name(name) for name in FILES]
    run(
        sys.executable,
        "-m",
        "pytest",
        "--quiet",
        *files,
        KUBEFOLIO_REQUIRE_SERVERS="1",
        XDG_CACHE_HOME=str(CACHE.parent),
    )
