"""`kubefolio doctor --deploy` ends with a command, and only asks about the site's address when nothing else fails."""

import re
import sys
from pathlib import Path

import pytest

from tests.real.test_init_deploy import Computer
from tests.scenarios.deployed_cluster import write_deployed_cluster

HOST = "cv.example.org"
WATCHED = """
import runpy, sys
sys.addaudithook(lambda event, details: event == "socket.getaddrinfo" and print("Looked up", details[0]))
runpy.run_module("kubefolio", run_name="__main__")
"""
"""kubefolio, with each name that Python resolves. Every request begins with that."""


@pytest.fixture
def computer(tmp_path):
    write_deployed_cluster(tmp_path / "home.json", "https://git.example.com/ann/lab.git")
    return Computer(tmp_path, Path(sys.executable).with_name("kubefolio"))


def create_site(computer, *options):
    computer.run(computer.home, "kubefolio", "init", "--name", "Ann", "--from", "home.json", *options)
    return computer.home / "portfolio"


def examine(computer, site):
    """Return what doctor says, and the commands that it ends with."""
    said = computer.run(site, sys.executable, "-c", WATCHED, "doctor", "--deploy")
    steps = re.search(r"\n  Next:?\s+(.+)", said, re.DOTALL)
    assert steps, said
    return said, [line.strip().partition("  ")[0] for line in steps[1].splitlines()]


@pytest.mark.parametrize(
    ("way", "first"), [("none", "kubefolio init"), ("argocd", "git add"), ("image", "kubefolio review")]
)
def test_a_new_site_gets_its_first_step_and_no_lookup(computer, way, first):
    said, steps = examine(computer, create_site(computer, "--deploy", way, "--address", HOST))
    assert steps[0].startswith(first)
    assert "Looked up" not in said


@pytest.mark.parametrize(
    ("file", "line", "reason"),
    [
        ("deploy/values.yaml", "contentSecurityPolicy: {img-src: everything}", "write a list"),
        ("deploy/application.yaml", "]", "has no valid Argo CD Application"),
        ("mkdocs.yml", "]", "mkdocs.yml:"),
    ],
)
def test_a_mistake_that_no_command_corrects_ends_with_doctor_again(computer, file, line, reason):
    site = create_site(computer, "--deploy", "argocd", "--address", HOST)
    with (site / file).open("a") as opened:
        opened.write(f"\n{line}\n")
    said, steps = examine(computer, site)
    assert reason in said
    assert steps == ["kubefolio doctor --deploy"]
    assert "Looked up" not in said


def test_the_steps_lead_to_the_address_which_is_looked_up_last(computer):
    site = create_site(computer, "--deploy", "pages")
    computer.run(site, "kubefolio", "snapshot", "--from", "../home.json")
    computer.push(site)
    _, steps = examine(computer, site)
    assert steps == ["kubefolio init --deploy pages --address HOST"]

    computer.run(site, *steps[0].replace("HOST", HOST).split())
    said, steps = examine(computer, site)
    assert "Looked up" not in said
    computer.run(site, "sh", "-ec", "\n".join(steps))

    said, steps = examine(computer, site)
    assert f"Looked up {HOST}" in said
    assert steps == [f"add {HOST} to DNS"]
