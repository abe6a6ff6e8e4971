"""Each test runs in one stage, and the pipelines run every stage."""

import json
import re
import shutil
import subprocess
import sys

import pytest
import yaml

from benchmarks.counts import RECORD
from tests.installing import ROOT

FILES = {
    "test_plain.py": "def test_plain(): pass",
    "test_mixed.py": """
def test_short(): pass
@pytest.mark.slow
def test_long(): pass
@pytest.mark.slow
@pytest.mark.real
def test_long_on_a_server(): pass
""",
    "real/conftest.py": "def pytest_itemcollected(item): item.add_marker('real')",
    "real/test_server.py": "def test_server(): pass",
    "real/test_job.py": "@pytest.mark.main_job\ndef test_job(): pass",
}


@pytest.fixture
def run_stage(tmp_path):
    """Return a function that runs a stage in a small project, with more files if wanted."""
    (tmp_path / "real").mkdir()
    (tmp_path / "pytest.ini").write_text("[pytest]\nmarkers =\n slow\n real\n main_job\n")
    shutil.copy(ROOT / "tests/stages.py", tmp_path)

    def run(stage, files, *options):
        for name, text in files.items():
            (tmp_path / name).write_text(f"import pytest\n{text}\n")
        command = [sys.executable, "-m", "pytest", "--disable-plugin-autoload", "-p", "stages", f"--stage={stage}"]
        return subprocess.run([*command, "-rA", *options], cwd=tmp_path, capture_output=True, text=True, check=False)

    return run


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stage", "tests", "unread"),
    [
        ("test", {"plain", "short", "job"}, "real/test_server.py"),
        ("test-slow", {"long"}, "test_plain.py"),
        ("test-servers", {"long_on_a_server", "server"}, "test_plain.py"),
    ],
)
def test_a_stage_runs_its_tests_and_imports_no_file_without_any(run_stage, stage, tests, unread):
    result = run_stage(stage, FILES | {unread: "raise ImportError"})
    assert result.returncode == 0, result.stdout
    assert set(re.findall(r"PASSED .*::test_(\w+)", result.stdout)) == tests


@pytest.mark.slow
def test_a_marker_that_its_file_does_not_name_fails_the_run(run_stage):
    borrowed = "from test_mixed import test_long"
    result = run_stage("test", FILES | {"test_borrowed.py": borrowed}, "-p", "xdist", "-n", "1")
    assert result.returncode != 0
    assert "make test-slow wouldn't find test_borrowed.py::test_long. Write pytest.mark.slow in" in result.stdout


def read_jobs(path):
    loaded = yaml.safe_load((ROOT / path).read_text())
    return loaded.get("jobs", loaded)


def test_the_pipelines_have_a_job_for_each_stage_of_ci_run():
    stages = re.search(r"^stages=\((.+)\)$", (ROOT / ".ci/run").read_text(), re.MULTILINE)[1].split()
    github = read_jobs(".github/workflows/test.yml")
    nightly = read_jobs(".github/workflows/nightly.yml")
    gitlab = read_jobs(".gitlab-ci.yml")
    assert github["test"]["strategy"]["matrix"]["stage"] == stages
    assert gitlab["test"]["parallel"]["matrix"] == [{"STAGE": stages}]
    assert nightly["newest"]["strategy"]["matrix"]["stage"] == [*stages, "test-nightly"]
    assert gitlab["newest"]["parallel"]["matrix"] == [{"STAGE": [*stages, "test-nightly"]}]


def test_the_pipelines_use_the_python_for_which_calls_are_counted():
    version = json.loads(RECORD.read_text())["python"].split()[1]
    assert f"/python:{version}-" in read_jobs(".github/workflows/test.yml")["test"]["container"]["image"]
    assert f"/python:{version}-" in read_jobs(".gitlab-ci.yml")["test"]["image"]


@pytest.mark.parametrize(("broken", "code"), [("", 0), ("checks test-slow", 1)])
def test_one_run_ends_with_the_failures_and_the_times_of_all_stages(tmp_path, broken, code):
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    (tmp_path / "Makefile").write_text(
        ".venv/test:\nchecks test test-slow test-servers:\n\t@echo 1.50s call $@.py::test_long\n"
        f"\t@$(if $(filter $@,{broken}),echo FAILED $@.py::test_bad; false)\n"
    )
    done = subprocess.run([tmp_path / ".ci/run"], capture_output=True, text=True, check=False)
    summary = done.stdout.partition("The slowest tests:")[2]
    assert done.returncode == code
    assert summary.count("::test_long") == len(re.findall(r" in \d+ s\n", summary)) == 4
    assert re.findall(r"FAILED (\S+)\.py", summary) == re.findall(r"(\S+) +FAILED in", summary) == broken.split()
