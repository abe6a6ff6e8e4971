"""Only a finished, scanned public site has the file that the owner's Dockerfile copies."""

import subprocess
import sys

import pytest
import yaml

from kubefolio.publish.seal import SEAL
from tests.engines.sites import SmallSite

pytestmark = pytest.mark.slow


@pytest.fixture
def site(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.succeed("build")
    assert is_sealed(site)
    return site


def is_sealed(site):
    return (site.folder / "site" / SEAL).exists()


def test_a_private_build_neither_inherits_nor_copies_the_seal(site):
    site.write(f"docs/{SEAL}", site.read(f"site/{SEAL}"))
    site.succeed("build", "--private", "-d", "site")
    assert not is_sealed(site)


@pytest.mark.parametrize(
    ("command", "plugins"),
    [
        ("mkdocs build", 2),
        ("mkdocs build --dirty", 2),
        ("mkdocs build --dirty", 1),
        ("mkdocs build", 0),
        ("zensical build", 0),
    ],
)
def test_an_engines_own_build_removes_the_seal(site, command, plugins, monkeypatch):
    config = yaml.safe_load(site.read("mkdocs.yml"))
    site.write("mkdocs.yml", yaml.safe_dump(config | {"plugins": config["plugins"][:plugins]}))
    monkeypatch.setenv("KUBEFOLIO_EDITION", "private")
    folder = ("-d", "site") if plugins else ()
    subprocess.run([sys.executable, "-m", *command.split(), *folder], cwd=site.folder, check=True, capture_output=True)
    assert not is_sealed(site)


def test_a_broken_link_does_not_cost_the_seal_with_no_strict(site):
    site.write("docs/index.md", "# Home\n\n[Gone](gone.md)\n")
    site.succeed("build", "--no-strict")
    assert is_sealed(site)


def test_a_scan_without_the_names_of_a_cluster_that_failed_leaves_no_seal(tmp_path):
    site = SmallSite(tmp_path)
    (tmp_path / "kubeconfig").write_text("{}")
    site.configure(sources={"kubernetes": {"kubeconfig": "kubeconfig"}})
    assert "aren't known here" in site.succeed("build", "--no-strict")
    assert not is_sealed(site)
