"""The owner's own files decide their versions when CI installs, without a second `init`."""

from pathlib import Path

import pytest

from kubefolio.cli.deploy.writers.packages import (
    find_requirements,
    list_install_commands,
    list_own_package_files,
    list_replaced_packages,
    render_requirements,
)
from tests.cli.writers.test_beside import own_files  # noqa: F401  # a fixture
from tests.cli.writers.test_upgrade import append, init, list_warnings

OURS = "pip install -r vendor/requirements.txt"
WHEEL = "vendor/kubefolio-9-py3-none-any.whl"
LOCK = '[[package]]\nname = "mkdocs-material"\nversion = "9.7.1"\n'


def list_vendored():
    return [line for line in render_requirements(WHEEL, b"").splitlines() if not line.startswith(("#", " "))]


def use_project(lock, project):
    Path("requirements.txt").unlink()
    Path(lock).write_text(LOCK)
    Path(lock).with_name("pyproject.toml").write_text(project)


def test_vendor_has_no_version_that_could_undo_the_owners():
    Path("requirements.txt").write_text("mkdocs-material==9.7.0\n")
    assert list_vendored() == [f"./{WHEEL}", "mkdocs-minify-plugin"]
    assert list_install_commands() == ["pip install -r requirements.txt", OURS]


def test_beside_a_file_with_hashes_only_our_other_packages_are_locked():
    pins = ("mkdocs-material==9.7.0", "mkdocs-minify-plugin==0.8.0", "Jinja2==3.1.6")
    Path("requirements.txt").write_text("".join(f"{pin} --hash=sha256:aa\n" for pin in pins))
    *locked, wheel = list_vendored()
    names = {line.partition("==")[0] for line in locked}
    assert "msgspec" in names
    assert names.isdisjoint({"mkdocs-material", "jinja2"})
    assert "--hash" in wheel


def test_the_builder_gets_the_files_that_theirs_includes():
    Path("requirements.txt").write_text("kubefolio\n-r docs/more.txt\n")
    Path("docs/more.txt").write_text("mkdocs-material\n-c ../pins.txt\n")
    Path("pins.txt").touch()
    assert list_own_package_files() == ["requirements.txt", "docs/more.txt", "pins.txt"]
    assert list_install_commands()[0] == "pip install --find-links vendor -r requirements.txt"


@pytest.mark.parametrize(
    ("lock", "project", "options"),
    [
        ("uv.lock", "[dependency-groups]\ndocs = ['mkdocs-material']\ntest = ['pytest']", "project --group docs --out"),
        ("uv.lock", "[project.optional-dependencies]\nsite = ['zensical']", "project --extra site --out"),
        ("poetry.lock", "[tool.poetry.group.docs.dependencies]\nmkdocs = '*'", "--no-root --with docs\n"),
        ("poetry.lock", "[project]\ndependencies = ['mkdocs']", "--no-root\n"),
    ],
)
def test_a_lock_file_is_installed_with_the_groups_of_the_site(lock, project, options):
    use_project(lock, project)
    assert find_requirements() == "vendor/requirements.txt"
    assert options in "\n".join(list_install_commands())
    assert list_install_commands()[-1] == OURS


def test_a_programs_requirements_give_way_to_the_lock_that_has_the_engine():
    use_project("uv.lock", "")
    Path("requirements.txt").write_text("flask\n")
    assert list_own_package_files() == ["pyproject.toml", "uv.lock"]


def test_a_site_in_a_subfolder_may_use_the_lock_at_the_root():
    Path(".git").rename("../.git")
    use_project("../uv.lock", "")
    assert "uv --directory .. export" in list_install_commands()[1]
    assert list_install_commands(only_site_folder=True) == [OURS]


def test_the_builder_gets_the_plugins_that_only_a_file_above_the_site_names():
    Path(".git").rename("../.git")
    Path("requirements.txt").rename("../requirements.txt")
    assert list_install_commands(only_site_folder=True) == [OURS]
    assert "mkdocs-minify-plugin" in list_vendored()


def test_locked_versions_that_kubefolio_cannot_run_with_are_named():
    use_project("uv.lock", "")
    append(Path("uv.lock"), '[[package]]\nname = "pathspec"\nversion = "0.12.1"\n')
    assert list_replaced_packages() == ["pathspec"]


@pytest.mark.slow
@pytest.mark.parametrize(("way", "needs_init"), [("own", False), ("pages", False), ("image", False), ("argocd", True)])
def test_an_update_needs_no_second_init_unless_a_pod_builds_the_site(way, needs_init):
    Path("requirements.txt").write_text("mkdocs-material==9.7.0\n")
    init(way)
    Path("requirements.txt").write_text("mkdocs-material==9.7.1\n")
    assert ("before your last change" in list_warnings()) is needs_init
    assert "9.7.0" not in Path("vendor/requirements.txt").read_text()


@pytest.mark.slow
def test_the_sites_image_copies_the_lock_so_that_no_cache_keeps_old_versions():
    Path(".git").rename("../.git")
    use_project("../uv.lock", "")
    init("image")
    assert "WORKDIR /src/notes\nCOPY pyproject.toml ../pyproject.toml\nCOPY uv.lock ../uv.lock\n" in (
        Path("site.Dockerfile").read_text()
    )
