"""From `init` through one `review` to a strict build. What the engine built before is the judge."""

from __future__ import annotations

import re
import subprocess

import pytest

from kubefolio.privacy.decisions import read_decisions
from tests.cli.test_review import type_in
from tests.cli.writers.join.existing import CONFIGS, WRITTEN_ON, copy_existing_site
from tests.engines.sites import SmallSite
from tests.forking import forked

ABOUT_ALL_PAGES = re.compile(r"sitemap\.xml.*|search\.json|search/.*|\.kubefolio-build\.json|kubefolio-public\.txt")


def read_built(site):
    """Return the files of the built site outside the cluster's folder; of a page, its article without the menus."""
    files = {}
    for file in (site.folder / "site").rglob("*"):
        path = file.relative_to(site.folder / "site").as_posix()
        if file.is_file() and not (path.startswith("cluster/") or ABOUT_ALL_PAGES.fullmatch(path)):
            article = re.search(rb"(?s)<article.*</article>", file.read_bytes())
            files[path] = article[0] if article else file.read_bytes()
    return files


@pytest.mark.slow
@pytest.mark.parametrize(
    ("engine", "configs"),
    [
        ("mkdocs", CONFIGS),
        ("zensical", ("zensical.toml",)),
        pytest.param("zensical", ("mkdocs.yml",), marks=pytest.mark.nightly),
        pytest.param("zensical", CONFIGS, marks=pytest.mark.nightly),
    ],
)
def test_a_site_gets_the_clusters_pages_and_keeps_its_own(tmp_path, engine, configs):
    site = copy_existing_site(tmp_path, *configs)
    subprocess.run([*forked(engine), "build", "--strict"], cwd=site.folder, check=True)
    before = read_built(site)

    assert "Clúster" in site.succeed("init", "--from", "private.json")
    site.succeed("review", "--yes")
    site.succeed("build", "--strict", "--engine", engine)

    after = read_built(site)
    assert after.keys() == before.keys()
    for path, content in before.items():
        assert after[path] == content, path
    home = site.read("site/index.html")
    for text in (WRITTEN_ON, "1.2 kWh", "Busco trabajo", "extra.css", "cluster/architecture/"):
        assert text in home
    assert "Aplicaciones" in site.read("site/cluster/applications/index.html")
    accepted = [entry for entry in read_decisions(site.folder).text if not entry.startswith("script-")]
    assert accepted == ["192.168.40.12", "192.168.40.21", "grafana.local", "ines@taller-de-ines.dev"]
    changes = subprocess.check_output(["git", "diff", "--numstat"], cwd=tmp_path, text=True)
    assert [line.split()[1:] for line in changes.splitlines()] == [["0", f"web/{name}"] for name in configs]


@pytest.mark.slow
def test_credentials_are_only_accepted_one_by_one(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    site = SmallSite(tmp_path)
    site.configure()
    site.write("docs/index.md", "# Home\n\n10.9.8.7\n\npassword: Zk8vQ2mXp1\n\npassword: Zk8vQ2mXp2\n")
    assert "docs/index.md:3: a private IP address" in site.succeed("review", "--yes")
    assert read_decisions(tmp_path) is None

    output = site.succeed("review", "--yes", "--accept-text")
    assert read_decisions(tmp_path).text == ("10.9.8.7",)
    assert "zk8v" not in output.lower()

    result = type_in("yes\n", "\n").partition("Saved public.yml")[2]
    assert "docs/index.md:5" not in result
    assert "docs/index.md:7: a password or key. It stops the build." in result
    assert "zk8v" not in site.read("public.yml").lower()


@pytest.mark.slow
def test_review_says_what_it_cannot_accept_and_a_hook_does_not_double_the_log(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.write("docs/index.md", "# Home\n\n10.9.8.7 [gone](gone.md)\n\n-----BEGIN PRIVATE KEY-----\n")
    site.write("noisy.py", "import logging\n\nlogging.basicConfig()\n")
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "\nhooks: [noisy.py]\n")
    command = [*forked("kubefolio"), "review", "--yes"]  # pytest has its own root handler
    review = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert "docs/index.md:5: a private key. It stops the build. Remove it first" in review.stdout
    assert "INFO:" not in review.stderr
