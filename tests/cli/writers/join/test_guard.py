"""Zensical's own commands, in a site that `init` has joined."""

from __future__ import annotations

import subprocess
import sys

import pytest

from kubefolio.config.mkdocs_yml import GUARD
from tests.engines.sites import SmallSite
from tests.real.servers.ports import free_port

ZENSICAL = [sys.executable, "-m", "zensical"]
HEADS = {"zensical.toml": '[project]\nsite_name = "a"\n', "mkdocs.yml": "site_name: a\n"}


def write_site(folder, name, text=""):
    site = SmallSite(folder)
    site.write(name, HEADS[name] + text)
    site.write("docs/index.md", "# Home\n\n!!! note\n\n    {{ 1 + 1 }} stays\n")
    return site


def assert_build_stops(folder):
    build = subprocess.run([*ZENSICAL, "build"], cwd=folder, capture_output=True, text=True, check=False)
    assert build.returncode == 1
    assert build.stderr.endswith("Type: kubefolio build --engine zensical\n")
    assert "Traceback" not in build.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("zensical.toml", 'plugins = ["search", "macros"]'),
        ("zensical.toml", 'plugins = [{macros = {modules = ["json"]}}]'),
        ("zensical.toml", "plugins.macros.verbose = false"),
        ("zensical.toml", "[project.plugins.macros]\n[project.theme]\n[project.plugins.search]"),
        ("zensical.toml", "[[project.plugins]]\n[project.plugins.search]"),
        ("zensical.toml", "[project.markdown_extensions.zensical.extensions.macros]"),
        ("mkdocs.yml", ""),
        ("mkdocs.yml", "plugins: [macros, search]"),
        ("mkdocs.yml", "plugins:\n  macros: # mine\n  search:"),
        ("mkdocs.yml", "plugins:\n  - macros:\n      verbose: false\n  - search"),
        ("mkdocs.yml", "plugins:\n- macros:\n    modules:\n    - json\n    verbose: false"),
        ("mkdocs.yml", "plugins: [macros: {enabled: false}]"),
    ],
)
def test_a_plain_build_stops_as_init_said(tmp_path, name, text):
    assert "`zensical build` stops" in write_site(tmp_path, name, text).succeed("init", "--engine", "zensical")
    assert_build_stops(tmp_path)


def test_a_site_that_moves_to_zensical_later_stops_too(tmp_path):
    assert "stops `zensical build`" in write_site(tmp_path, "mkdocs.yml").succeed("init")
    assert_build_stops(tmp_path)


@pytest.mark.slow
def test_the_plain_preview_stops_too_since_it_writes_to_the_sites_folder(tmp_path):
    site = write_site(tmp_path, "zensical.toml")
    site.succeed("init")
    command = [*ZENSICAL, "serve", "--dev-addr", f"127.0.0.1:{free_port()}"]
    preview = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False, timeout=120)
    assert preview.returncode == 1
    assert "kubefolio serve" in preview.stderr
    assert not (tmp_path / "site/index.html").exists()
    assert GUARD not in site.succeed("doctor")


@pytest.mark.slow
def test_a_site_that_was_joined_earlier_builds_and_doctor_tells_it(tmp_path):
    site = write_site(tmp_path, "zensical.toml", '[project.plugins.kubefolio]\nlook = false\nprefix = "cluster/"\n')
    subprocess.run([*ZENSICAL, "build"], cwd=tmp_path, check=True)
    assert GUARD in site.succeed("doctor")
