"""Running `init --deploy` again, and what `doctor` says about a deployed site's files."""

import subprocess
from pathlib import Path
from zipfile import ZipFile

import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.cli.deploy.files import check_files
from kubefolio.cli.deploy.writers.deploy import build_files, update_site
from kubefolio.cli.deploy.writers.record import RECORD
from kubefolio.cli.deploy.writers.requirements import find_own_lines, merge_requirements, split_lines
from kubefolio.cli.deploy.writers.routing import Routing
from kubefolio.cli.deploy.writers.values import DeployTarget
from kubefolio.cli.deploy.writers.vendor import list_wheels
from kubefolio.config.load import load_settings
from kubefolio.config.project import load_project
from kubefolio.facts.factset import FactSet
from kubefolio.publish.committed_history import copy_committed_history

CONFIG = Path("mkdocs.yml")
LOCKED = "jinja2==3.2 \\\n    --hash=sha256:aa\n"


def init(way="argocd"):
    result = CliRunner().invoke(main, ["init", "--deploy", way], catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return result.output


def list_warnings():
    return "\n".join(finding.text for finding in check_files(load_settings(CONFIG)))


def append(file, text):
    file.write_text(file.read_text() + text)


@pytest.mark.parametrize(
    ("own", "ours"),
    [
        ("# mine\nglightbox==1 \\\n  --hash=sha256:bb\n", LOCKED),
        ("--prefer-binary\n", LOCKED),
        ("glightbox  # pictures\n", "jinja2==3.2\n"),
        ("-r more.txt\n", "jinja2==3.2\n"),
        ("Jinja2==3.0 --hash=sha256:cc\n", ""),
    ],
)
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_requirements_keep_the_owners_lines_and_lose_our_old_ones(own, ours, newline):
    old = f"dropped==1 \\\n    --hash=sha256:00\n{own}./vendor/kubefolio-1.0.0-py3-none-any.whl --hash=sha256:11\n"
    own_lines = find_own_lines(old.replace("\n", newline), {"dropped==1"})
    assert merge_requirements(split_lines(LOCKED), own_lines) == ours + own


def test_an_upgrade_refreshes_untouched_files_and_names_the_others(site):
    current = build_files("argocd", DeployTarget("me.example.net", FactSet(), Routing()))
    (site / "hooks/macro_errors.py").unlink()
    update_site(current | {"Dockerfile": b'ENTRYPOINT ["kubefolio"]\n', "hooks/macro_errors.py": b"# older\n"})
    for path in (".github/workflows/image.yml", "deploy/values.yaml"):
        append(site / path, "# mine\n")
    append(site / "requirements.txt", "glightbox\n")

    output = init()

    assert "Updated Dockerfile, hooks/macro_errors.py, requirements.txt" in output
    assert (site / "Dockerfile").read_bytes() == current["Dockerfile"]
    assert "image.yml: wasn't updated, because you may have changed it" in output
    assert (site / ".github/workflows/image.yml").read_text().endswith("# mine\n")
    assert (site / "deploy/values.yaml").read_text().endswith("# mine\n")
    assert (site / "requirements.txt").read_text().endswith(".whl\nglightbox\n")
    chart = "vendor/kubefolio/Chart.yaml"
    assert (site / chart).read_bytes() != current[chart], "other requirements need another image tag"


@pytest.mark.slow
def test_an_upgrade_leaves_the_todo_hook_of_an_earlier_release(site):
    hook = site / "hooks/todo.py"
    assert not hook.exists()
    hook.write_text("# older\n")
    init()
    assert hook.read_text() == "# older\n"


@pytest.mark.slow
def test_an_older_project_without_its_finalizer_is_named(site):
    assert "uninstalling would hang" not in init()
    file = site / "deploy/application.yaml"
    application, project = yaml.safe_load_all(file.read_text())
    del project["metadata"]["finalizers"]
    file.write_text(yaml.safe_dump_all([application, project]))
    assert "uninstalling would hang" in init()


def test_a_damaged_record_changes_nothing(site):
    RECORD.parent.mkdir()
    RECORD.write_text("<<<<<<< HEAD")
    result = CliRunner().invoke(main, ["init", "--deploy", "pages"])
    assert "vendor/kubefolio.json is damaged" in result.output
    assert not (site / "requirements.txt").exists()


@pytest.mark.slow
def test_doctor_notices_an_old_vendor_and_an_ignored_history(site):
    init("pages")
    assert list_warnings() == ""
    (wheel,) = list_wheels()
    wheel.write_bytes(b"")
    assert "another build of kubefolio" in list_warnings()
    wheel.rename("vendor/kubefolio-0.9.0-py3-none-any.whl")
    append(site / ".gitignore", "*.jsonl\n")

    output = CliRunner().invoke(main, ["doctor"]).output

    assert "vendor/ has kubefolio 0.9.0, and you run" in output
    assert "Git ignores history.jsonl" in output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "survives"),
    [
        ("mode: live", False),
        ("history: my-claim", True),
        ("persistence: {enabled: true}", True),
        ("mode: collector", True),
        ("mode: image", True),
    ],
)
def test_doctor_says_where_the_history_would_be_lost(site, values, survives):
    (site / "deploy").mkdir()
    (site / "deploy/values.yaml").write_text(f"# All values are in vendor/kubefolio/values.yaml.\n{values}")
    assert ("won't survive a restart" not in list_warnings()) is survives


def test_a_new_volume_continues_the_committed_history(site, tmp_path, monkeypatch):
    on_volume = tmp_path / "volume/history.jsonl"
    monkeypatch.setenv("KUBEFOLIO_HISTORY", str(on_volume))
    (site / "history.jsonl").write_text("committed\n")
    copy_committed_history(load_project(CONFIG))
    append(on_volume, "collected\n")
    copy_committed_history(load_project(CONFIG))
    assert on_volume.read_text() == "committed\ncollected\n"


@pytest.mark.slow
def test_deploying_later_gives_the_pod_the_remote_of_a_local_checkout(site, tmp_path):
    checkout = tmp_path / "homelab"
    subprocess.run(["git", "init", "--quiet", checkout], check=True)
    subprocess.run(["git", "-C", checkout, "remote", "add", "origin", "git@github.com:example/homelab.git"], check=True)
    CONFIG.write_text(CONFIG.read_text().replace("gitops: null", f"gitops: {checkout}"))
    init()
    values = yaml.safe_load((site / "deploy/values.yaml").read_text())
    assert values["gitops"] == "https://github.com/example/homelab"


@pytest.mark.slow
def test_a_checkout_on_windows_has_the_same_vendor_folder(site, tmp_path):
    init("image")
    subprocess.run(["git", "add", "."], check=True)
    checkout = ["git", "-c", "core.autocrlf=true", "checkout-index", "--all", f"--prefix={tmp_path}/windows/"]
    subprocess.run(checkout, check=True)
    assert b"\r\n" in (tmp_path / "windows/mkdocs.yml").read_bytes()
    subprocess.run(["diff", "-r", "--exclude=.gitattributes", site / "vendor", tmp_path / "windows/vendor"], check=True)


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_the_owners_attributes_in_vendor_stay():
    attributes = Path("vendor/.gitattributes")
    attributes.parent.mkdir()
    attributes.write_text("* linguist-vendored\n")
    init()
    assert attributes.read_text() == "* linguist-vendored\n"


@pytest.mark.slow
@pytest.mark.usefixtures("site")
@pytest.mark.parametrize("encoding", ["utf-16", "cp1252"])
def test_settings_that_helm_cannot_read_are_refused_and_get_no_twin(encoding):
    init("image")
    for file in Path("deploy").iterdir():
        file.write_text(f"# Café\n{file.read_text()}", encoding)
    for command in (["init", "--deploy", "image"], ["doctor"]):
        assert "deploy/values.yaml:1: isn't UTF-8 text" in CliRunner().invoke(main, command).output
    assert not Path("kubefolio-deploy").exists()


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_a_workflow_with_a_byte_order_mark_gets_no_twin():
    init("pages")
    workflow = Path(".github/workflows/site.yml")
    workflow.write_text(workflow.read_text(), "utf-8-sig")
    init("pages")
    assert list(workflow.parent.iterdir()) == [workflow]


def test_the_guessed_repository_has_no_space(site, monkeypatch):
    monkeypatch.setenv("PATH", "")  # neither a remote nor an account
    monkeypatch.chdir(site.rename(site.with_name("my site")))
    init()
    assert "repoURL: https://github.com/your-name/my-site\n" in Path("deploy/application.yaml").read_text()


@pytest.mark.parametrize(
    ("way", "path", "ends"),
    [
        ("pages", ".github/workflows/site.yml", "instead"),
        ("image", "site.Dockerfile", "instead, and remove the @sha256:… after it"),
        ("argocd", "Dockerfile", "instead, and remove the @sha256:… after it"),
    ],
)
def test_an_edited_file_with_a_python_that_is_too_old_is_named(site, way, path, ends):
    init(way)
    assert "has Python" not in list_warnings()
    file = site / path
    file.write_text(file.read_text().replace("3.15", "3.13") + "# mine\n")
    assert f"has Python 3.13, and kubefolio needs 3.14 or later. Write 3.15 {ends}" in list_warnings().splitlines()
    assert "has Python 3.13" in init(way)

    (wheel,) = list_wheels()
    with ZipFile(wheel, "w") as earlier:
        earlier.writestr("kubefolio/__init__.py", "")
    assert "has Python" not in list_warnings()  # CI still installs that one


@pytest.mark.parametrize(
    ("steps", "is_named"),
    [
        ("[with: {python-version: 3.9}, run: kubefolio build]", True),
        ("[with: {python-version: '3.14'}, run: kubefolio build]", False),
        ("[with: {python-version: 3.12}, run: tox, with: {python-version: 3.15}, run: kubefolio build]", False),
        ("[with: {python-version: 3.12}, run: tox]", False),
        ("[with: {python-version: 3.12}, run: tox, with: {python-version: 3.x}, run: kubefolio build]", False),
        ("[with: {python-version: 3.12}, run: tox, with: {python-version-file: v}, run: kubefolio build]", False),
        ("[with: {python-version: 3.12}, run: uv run --python 3.15 kubefolio build]", False),
    ],
)
def test_the_owners_pipeline_is_named_if_it_runs_kubefolio_on_a_python_that_is_too_old(site, steps, is_named):
    init("pages")
    (site / ".github/workflows/mine.yml").write_text(f"on: push\njobs:\n  a:\n    steps: {steps}\n")
    assert ("mine.yml:4: has Python" in init("pages")) == is_named
