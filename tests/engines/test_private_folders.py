"""A private folder through its life: new, renamed, deleted, in a repository of its own, and with an older builder."""

import shutil
import subprocess
import sys
import zipfile
from importlib.metadata import version

import pytest

from kubefolio.authoring.unpublished.left_out import LeftOut
from kubefolio.cli.advice.old_builder import examine_builders
from kubefolio.cli.deploy.push import check_pushed
from kubefolio.cli.deploy.writers.record import RECORD
from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.cli.setup.writers.team import without_person
from tests.authoring.test_private_files import git
from tests.engines.sites import SmallSite
from tests.engines.test_private_pages import read_built
from tests.forking import forked

pytestmark = pytest.mark.slow

RUNBOOK = "# Restore\n\nThe spare disk is behind the marmalade.\n"
LOST = "what was private would be public now: 1 file"


@pytest.fixture
def site(tmp_path):
    site = SmallSite(tmp_path / "site")
    site.configure(private_docs="/runbooks/")
    site.write("docs/runbooks/restore.md", RUNBOOK)
    return site


@pytest.fixture
def new_site(tmp_path):
    write_starter(without_person(build_starter(Answers("Sam")), ["applications", "metrics"]), tmp_path)
    site = SmallSite(tmp_path)
    site.write("docs/runbooks/restore.md", RUNBOOK)
    return site


def test_a_new_sites_runbooks_are_in_the_private_menu_and_stay_private_when_renamed(new_site):
    git(new_site.folder, "init", "add -A", "commit -m first")
    new_site.succeed("build", "--private", "-d", "private")
    assert '<a href="runbooks/restore/index.html">Runbooks</a>' in new_site.read("private/index.html")
    git(new_site.folder, "mv docs/runbooks docs/ops")
    assert "'/runbooks/' matches no file" in new_site.succeed("build")
    assert "marmalade" not in str(read_built(new_site))


def test_plain_zensical_refuses_a_new_site(new_site):
    command = [sys.executable, "-m", "zensical", "build"]
    done = subprocess.run(command, cwd=new_site.folder, capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert "kubefolio build --engine zensical" in done.stderr
    assert not list(new_site.folder.glob("site/**/*.*"))


def test_git_tells_that_a_pattern_has_lost_its_pages(site):
    site.write("docs/runbooks/stays.txt", "")
    git(site.folder, "init", "add -A", "commit -m first", "mv docs/runbooks/restore.md docs/recover.md", "commit -m 2")
    output = site.run("build", "--no-strict").output
    assert not (site.folder / "site").exists()
    assert LOST in " ".join(output.split())
    assert "recover" not in output


def test_the_last_build_tells_it_too_and_only_the_public_build_stops(site):
    site.succeed("build")
    (site.folder / "docs/runbooks").rename(site.folder / "docs/ops")
    assert LOST in " ".join(site.succeed("build", "--private", "-d", "private").split())
    assert LOST in " ".join(site.refuse("build").split())
    site.write("docs/ops/restore.md", f"---\nprivate: false\n---\n{RUNBOOK}")
    site.succeed("build")


@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_a_clone_without_the_private_repository_builds_the_same_site(tmp_path, engine, monkeypatch):
    site = SmallSite(tmp_path / "laptop", engine)
    site.configure(private_docs="/runbooks/")
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "nav: [index.md, {Mine: [runbooks/restore.md]}]\n")
    site.write("docs/index.md", "# Home\n\nSee [my steps](runbooks/restore.md#disk). ![A rack](runbooks/a/b.png)\n")
    site.write("docs/runbooks/restore.md", RUNBOOK)
    site.write("docs/runbooks/a/b.png", "")
    git(site.folder, "init", "add -A", "commit -m first", "rm -r --cached docs/runbooks")
    site.write(".gitignore", "/docs/runbooks/\n")
    site.write("docs/moved.md", "# I moved my runbooks\n")
    git(site.folder, "add -A", "commit -m second", "clone . ../ci")
    git(site.folder / "docs/runbooks", "init", "add -A", "commit -m marmalade")
    clone = SmallSite(tmp_path / "ci", engine)
    for output in (site.succeed("build"), clone.succeed("build")):
        assert output.count("!") == output.count("! docs/index.md: left out a private picture") == 1
    assert read_built(site) == read_built(clone)
    monkeypatch.chdir(site.folder)
    assert "--private" in check_pushed("", "").next, "the first commit has the runbook"
    git(site.folder, "checkout --orphan rewritten", "commit -m only")
    assert "--public" in check_pushed("", "").next
    shutil.rmtree(site.folder / "docs/runbooks/.git")
    site.write(".gitignore", "")
    assert "--private" in check_pushed("", "").next


def test_a_build_names_what_a_clone_would_get_wrong(site):
    site.write("docs/ops/.meta.yml", "private: true")
    site.write("docs/ops/a.md", "![](../shot.png)")
    site.write("docs/shot.png", "")
    git(site.folder / "docs/ops", "init")
    output = " ".join(site.succeed("build").split())
    assert "Add it to 'private_docs'" in output
    assert "Move them into that folder" in output
    assert "lie beside: 1 file" in output
    assert "shot" not in output


def test_a_build_warns_of_a_builder_that_would_publish_private_pages(site):
    site.write("requirements.txt", "# kubefolio==1.3.0\nkubefolio[zensical]==1.4.0\n")
    site.write("deploy/values.yaml", "mode: live\nimage: {tag: 1.2.0-0a1b2c3d}\n")
    (site.folder / "vendor").mkdir()
    for release in ("1.5.0", version("kubefolio")):
        zipfile.ZipFile(site.folder / f"vendor/kubefolio-{release}-py3-none-any.whl", "w").close()
    site.write(str(RECORD), '{"digests": [], "requirements": [], "is_deployed": false}')
    assert "vendor/ has" not in site.succeed("build"), "a site that isn't deployed only records its versions there"
    (site.folder / RECORD).unlink()
    output = " ".join(site.succeed("build").split())
    for warning in ("vendor/ has kubefolio 1.5.0", "requirements.txt has kubefolio 1.4.0", "has kubefolio 1.2.0"):
        assert f"{warning}, which is older than this one" in output
    assert output.count("has kubefolio") == 3
    shutil.rmtree(site.folder / "docs/runbooks")
    assert "has kubefolio" not in site.succeed("build")


def test_a_build_warns_of_a_second_configuration_that_would_publish_private_pages(site, monkeypatch):
    left_out = LeftOut(private=frozenset({"runbooks/restore.md"}))
    monkeypatch.chdir(site.folder)
    site.write("zensical.toml", '[project]\nsite_name = "A"\n')
    (warning,) = examine_builders(left_out)
    assert warning.text.startswith("zensical.toml lacks kubefolio.guard")
    site.write(
        "zensical.toml", '[project.plugins.kubefolio]\n[project.plugins.macros]\nmodules = ["kubefolio.guard"]\n'
    )
    assert not list(examine_builders(left_out))
    site.write("mkdocs.yml", "site_name: A\n")
    (warning,) = examine_builders(left_out)
    assert warning.text.startswith("mkdocs.yml lacks the kubefolio plugin, so `mkdocs build` publishes private pages")


def test_plain_mkdocs_leaves_out_attachments_without_the_gate_even_if_a_plugin_makes_pages_of_them(site):
    hook = (
        "def on_files(files, config):\n"
        "    next(file for file in files if file.src_uri.endswith('.ipynb')).is_documentation_page = lambda: True\n"
    )
    site.write("notebooks.py", hook)
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("hooks: []", "hooks: [notebooks.py]"))
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("- kubefolio/gate:\n    exempt: []\n", ""))
    for name in ("ops/b.ipynb", "ops/c.txt"):
        site.write(f"docs/{name}", RUNBOOK)
    site.write("docs/ops/a.md", "---\nprivate: true\n---\n")
    assert "gate" not in site.read("mkdocs.yml")
    subprocess.run([*forked("mkdocs"), "build", "--strict"], cwd=site.folder, check=True)
    assert "marmalade" not in str(read_built(site))
    assert "ops" not in site.read("site/sitemap.xml")
