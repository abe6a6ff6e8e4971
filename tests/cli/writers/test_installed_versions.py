"""A new site records the versions that build it. `test_wheel.py` builds one again from that record."""

import re
import subprocess
import sys
from importlib import metadata
from pathlib import Path

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.cli.deploy.files import check_files
from kubefolio.cli.deploy.writers.installed_packages import pin_installed
from kubefolio.cli.deploy.writers.missing_packages import TESTED_ENGINES
from kubefolio.cli.deploy.writers.packages import read_lock
from kubefolio.cli.deploy.writers.record import RECORD, read_record
from kubefolio.cli.deploy.writers.requirements import RequirementLine, split_lines
from kubefolio.cli.deploy.writers.vendor import list_wheels
from kubefolio.cli.setup.versions import check_recorded_versions
from kubefolio.config.load import load_settings
from tests.installing import UV

REQUIREMENTS = Path("requirements.txt")
OWN_WORKFLOW = """\
on: push
jobs:
  pages:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: pip install -r requirements.txt
      - run: kubefolio build
"""


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path, monkeypatch):
    folder = tmp_path / "portfolio"
    folder.mkdir()
    monkeypatch.chdir(folder)


def init(*arguments, status=0):
    result = CliRunner().invoke(main, ["init", ".", "--yes", *arguments], catch_exceptions=False)
    assert result.exit_code == status, result.output
    return result.output


def read_pins(file=REQUIREMENTS):
    return dict(re.findall(r"(?m)^([\w-]+)==([^\s;]+)", file.read_text()))


def list_warnings():
    findings = [*check_recorded_versions(), *check_files(load_settings(Path("mkdocs.yml")))]
    return [f"{finding.text}: {finding.next}" for finding in findings if finding.area == "Version"]


def add_plugin(name):
    config = Path("mkdocs.yml")
    config.write_text(config.read_text().replace("plugins:\n", f"plugins:\n  - {name}\n", 1))


def pretend_recorded(package, version):
    """Make the record look as if an earlier installation had written it."""
    for file in (REQUIREMENTS, RECORD):
        file.write_text(re.sub(rf"\b{package}==[\d.]+", f"{package}=={version}", file.read_text()))


def test_a_new_site_records_what_uv_finds_installed_and_nothing_that_it_does_not_need():
    assert "Recorded the versions that build it in requirements.txt" in init("--name=Ann")
    frozen = subprocess.check_output([*UV, "pip", "freeze", "--python", sys.executable], text=True)
    pins = read_pins()
    assert {f"{name}=={version}" for name, version in pins.items()} <= set(frozen.split())
    assert {"markdown", "pygments", "pymdown-extensions", "pysocks", "mkdocs-material"} <= pins.keys()
    assert pins.keys().isdisjoint({"pytest", "zensical", "kubefolio"})
    (wheel,) = list_wheels()
    assert REQUIREMENTS.read_text().endswith(f"./{wheel.as_posix()}\n")
    assert list_warnings() == []


def test_a_site_for_zensical_records_it_and_its_dependencies():
    init("--name=Ann", "--engine=zensical")
    assert read_pins()["zensical"] == metadata.version("zensical")
    assert read_pins()["zensical-ui"] == metadata.version("zensical-ui")


@pytest.mark.parametrize("engine", TESTED_ENGINES)
def test_the_range_that_we_tell_people_to_install_has_the_engine_that_we_test(engine):
    versions = RequirementLine(TESTED_ENGINES[engine]).versions
    assert metadata.version(engine) in versions
    assert "99" not in versions


def test_requirements_that_were_in_the_folder_stay_as_they_are():
    REQUIREMENTS.write_text("ansible==11.1.0\n")
    assert "in vendor/requirements.txt" in init("--name=Ann")
    assert REQUIREMENTS.read_text() == "ansible==11.1.0\n"
    assert read_pins(Path("vendor/requirements.txt"))["mkdocs"] == metadata.version("mkdocs")


@pytest.mark.parametrize("has_requirements", [True, False])
def test_an_existing_site_gets_no_record(has_requirements):
    Path("docs").mkdir()
    Path("mkdocs.yml").write_text("site_name: Notes\ntheme: {name: material}\n")
    if has_requirements:
        REQUIREMENTS.write_text("mkdocs-material\n")
    init()
    assert not Path("vendor").exists()
    assert [file.read_text() for file in Path().glob("*.txt")] == ["mkdocs-material\n"] * has_requirements
    assert list_warnings() == []


def test_a_record_only_changes_when_the_owner_asks_and_keeps_their_lines():
    init("--name=Ann")
    pretend_recorded("pygments", "2.19.0")
    own = "# for my hook\nrich==14.0.0\nbabel>=2\n"
    before = REQUIREMENTS.read_text() + own
    REQUIREMENTS.write_text(before)
    init("--address=cv.example.net")
    assert REQUIREMENTS.read_text() == before
    assert list_warnings() == [
        "requirements.txt lacks the version that you run of pygments: kubefolio init --record-versions"
    ]

    init("--record-versions")
    after = REQUIREMENTS.read_text()
    assert read_pins()["pygments"] == metadata.version("pygments")
    assert after.endswith(own)
    assert (after.count("pygments=="), after.count("uv tool install")) == (1, 1)
    assert list_warnings() == []


def test_a_new_plugin_and_another_kubefolio_are_noticed():
    init("--name=Ann")
    add_plugin("glightbox")
    (wheel,) = list_wheels()
    wheel.with_name("kubefolio-1.8.0-py3-none-any.whl").write_bytes(b"")
    wheel.unlink()
    (warning,) = list_warnings()
    assert "of kubefolio, mkdocs-glightbox" in warning
    init("--record-versions")
    assert list_wheels() == [wheel]
    assert list_warnings() == []


def test_a_deployment_replaces_the_record_with_the_lock_and_its_hashes():
    init("--name=Ann")
    pretend_recorded("pygments", "2.19.0")
    output = init("--deploy=pages")
    assert "the versions that kubefolio was tested with" in " ".join(output.split())
    *lines, wheel = split_lines(REQUIREMENTS.read_text())
    assert lines == read_lock()
    assert not wheel.lacks_hash
    assert list_warnings() == []
    assert "To update them: kubefolio init --deploy pages" in init("--record-versions", status=2)
    assert "was tested with" not in " ".join(init("--deploy=pages").split())


def test_a_deployment_pins_what_a_plugin_needs_and_the_owner_can_add_its_hashes():
    init("--name=Ann")
    add_plugin("glightbox")
    assert "there's no hash for mkdocs-glightbox, selectolax" in init("--deploy=pages")
    assert read_pins()["selectolax"] == metadata.version("selectolax")
    assert list_warnings() == []

    hashed = re.sub(r"(?m)^(mkdocs-glightbox|selectolax)==.*", r"\g<0> --hash=sha256:aa", REQUIREMENTS.read_text())
    REQUIREMENTS.write_text(hashed)
    assert "no hash" not in init("--deploy=pages")
    assert not any(line.lacks_hash for line in split_lines(REQUIREMENTS.read_text()))


def test_an_upgrade_pins_nothing_more_for_a_plugin_that_the_owner_names():
    init("--name=Ann", "--deploy=pages")
    add_plugin("glightbox")
    REQUIREMENTS.write_text(f"{REQUIREMENTS.read_text()}mkdocs-glightbox\n-c constraints.txt\n")
    init("--deploy=pages")
    assert "selectolax" not in read_pins()


def test_requirements_for_something_else_leave_the_engine_pinned_in_ci():
    REQUIREMENTS.write_text("ansible==11.1.0\nrequests==2.28.0\n")
    init("--name=Ann")
    assert "the versions that kubefolio was tested with" in " ".join(init("--deploy=pages").split())
    ours = Path("vendor/requirements.txt")
    assert {"mkdocs", "mkdocs-material", "markdown"} <= read_pins(ours).keys()
    assert "requests" not in read_pins(ours)
    assert "--hash" not in ours.read_text()
    assert list_warnings() == []


def test_a_deployment_of_1_8_beside_requirements_for_something_else_gets_no_pins():
    REQUIREMENTS.write_text("limits==3.13.0\n")
    init("--name=Ann", "--deploy=pages")
    ours = Path("vendor/requirements.txt")
    ours.write_text("./vendor/kubefolio-1.8.0-py3-none-any.whl\n")
    init("--deploy=pages")
    assert read_pins(ours) == {}


def test_nothing_is_recorded_while_a_plugin_is_missing():
    init("--name=Ann")
    add_plugin("awesome-nav")
    assert "doesn't have: awesome-nav" in init("--record-versions", status=2)


def test_a_version_that_the_owner_changed_stays_and_is_compared():
    init("--name=Ann")
    edited = re.sub(r"pygments==\S+", "pygments==2.19.0 --hash=sha256:aa  # from Renovate", REQUIREMENTS.read_text())
    REQUIREMENTS.write_text(edited)
    init("--record-versions")
    assert re.findall("pygments.*", REQUIREMENTS.read_text()) == ["pygments==2.19.0  # from Renovate"]
    (warning,) = list_warnings()
    assert "asks for pygments==2.19.0, but you run another version" in warning


def test_lines_that_a_deployment_takes_out_of_vendor_are_shown():
    REQUIREMENTS.write_text("ansible==11.1.0\n")
    init("--name=Ann")
    ours = Path("vendor/requirements.txt")
    ours.write_text(f"{ours.read_text()}rich==14.0.0  # for my hook\n")
    assert "rich==14.0.0  # for my hook" in init("--deploy=pages")


def test_a_record_that_git_ignores_is_named_until_it_is_added():
    Path(".gitignore").write_text("vendor/\n")
    assert "Git ignores the record" in init("--name=Ann")
    (warning,) = list_warnings()
    subprocess.run(re.search(r"git add .*whl", warning)[0].split(), check=True)
    assert list_warnings() == []


def test_a_record_is_not_taken_for_a_deployment_whose_snapshot_is_plain():
    init("--name=Ann")
    Path(".github/workflows").mkdir(parents=True)
    Path(".github/workflows/mine.yml").write_text(OWN_WORKFLOW)
    init("--deploy=own")
    assert read_record().snapshot == "snapshot.age"


def test_without_a_site_nothing_is_recorded():
    assert "There's no site with kubefolio here" in init("--record-versions", status=2)
    assert list(Path().iterdir()) == []


def test_a_package_that_only_some_systems_need_keeps_that_condition():
    (line,) = pin_installed(['jmespath ; sys_platform != "aix"'])
    assert line.text == f'jmespath=={metadata.version("jmespath")} ; sys_platform != "aix"'
