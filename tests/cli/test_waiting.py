"""A command that waits says for what, and ends when it's told to. One cause gives one warning."""

import json
import os
import re
import signal
import socket
import subprocess
import sys
from contextlib import suppress
from itertools import takewhile

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.collect.stated.name_filter import ALL_NAMES
from kubefolio.engines.zensical.output import list_broken_links
from kubefolio.pipeline.rules import fold_alike
from kubefolio.support.progress import listen
from kubefolio.support.threads import Pool, gather
from tests.cli.writers.test_beside import git
from tests.engines.sites import SmallSite
from tests.forking import forked
from tests.pipeline.test_ways import commit
from tests.real.servers.faults import delay, reply
from tests.real.servers.faulty import faulty_http, prometheus_answer
from tests.real.servers.ports import free_port

pytestmark = pytest.mark.usefixtures("own_cache")
FOR_EVER = 3600


def write_site(folder, **options):
    (folder / "docs").mkdir(parents=True)
    (folder / "docs/index.md").write_text("# Home\n", "utf-8")
    config = {"site_name": "Attic", "theme": "material", "plugins": [{"kubefolio": options}, "kubefolio/gate"]}
    (folder / "mkdocs.yml").write_text(json.dumps(config), "utf-8")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("module", "source", "number", "line", "code"),
    [
        ("kubefolio", "prometheus", signal.SIGINT, "Still querying Prometheus, ", 130),
        ("kubefolio", "prometheus", signal.SIGTERM, "Still querying Prometheus, ", 143),
        ("kubefolio", "gitops", signal.SIGTERM, "Still fetching the repository, 0.0 MB", 143),
        ("mkdocs", "prometheus", signal.SIGTERM, "kubefolio: querying Prometheus, ", -signal.SIGTERM),
    ],
)
def test_a_wait_is_named_and_a_signal_ends_it(tmp_path, module, source, number, line, code):
    site = tmp_path / "attic"
    with faulty_http({"/api/v1/query": prometheus_answer([])}) as server:
        server.faults.set("query_range|info/refs", delay(FOR_EVER))
        write_site(site, sources={source: {"url": server.url, "timeout_s": FOR_EVER}})
        child = subprocess.Popen([*forked(module), "build"], cwd=site, stderr=subprocess.PIPE, encoding="utf-8")
        try:
            assert any(line in printed for printed in child.stderr)
            child.send_signal(number)
            _, rest = child.communicate(timeout=30)
        finally:
            child.kill()
    assert child.returncode == code
    assert "Traceback" not in rest
    assert sorted(path.name for path in site.glob("[!.]*")) == ["docs", "mkdocs.yml"]
    # MkDocs dies of the signal at once, which leaves our empty work folder. Git ignores that.
    assert [path.name for path in site.glob(".*/*")] == [".gitignore"] * (module == "mkdocs")


@pytest.mark.slow
def test_a_signal_ends_zensical_without_an_error(tmp_path):
    site = SmallSite(tmp_path, "zensical")
    site.configure()
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    site.write("docs/slow.md", "---\nrender_macros: true\n---\n# Slow\n\n{{ stop() }}\n")
    stop = "lambda: (os.kill(os.getpid(), 15), time.sleep(60))"
    site.write("main.py", f"import os, time\ndef define_env(env):\n    env.macro({stop}, 'stop')\n")
    command = [sys.executable, "-m", "kubefolio", "build"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=False)
    assert (done.returncode, done.stderr.split()[-1]) == (143, "Stopped.")
    assert not (tmp_path / "site").exists()


def test_queries_that_fail_alike_give_one_line(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with faulty_http() as server:
        server.faults.set("query=vector", reply(prometheus_answer([])))
        write_site(tmp_path, sources={"prometheus": server.url})
        output = CliRunner().invoke(main, ["build", "--private"]).output
    (line,) = [line for line in output.splitlines() if "404" in line]
    assert line.endswith(" more). To see why: kubefolio doctor")


def test_a_stopped_build_names_the_cause_and_a_remedy_that_fits(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_site(tmp_path, sources={"kubernetes": {"dump": "gone.yaml"}})
    output = CliRunner().invoke(main, ["build"]).output
    assert "gone.yaml" in output
    assert "snapshot" not in output
    assert "have a decision" not in CliRunner().invoke(main, ["doctor"]).output


def test_a_private_build_names_the_preview_during_an_outage(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    write_site(tmp_path, sources={"kubernetes": "attic"})
    output = CliRunner().invoke(main, ["build", "--private"]).output
    assert "kubefolio serve" in output
    assert "kubefolio snapshot" not in output


def test_a_site_that_names_no_file_for_its_private_values_is_built(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_site(tmp_path, private_values="/dev/null")
    assert CliRunner().invoke(main, ["build", "--markdown", "pages"]).exit_code == 0


@pytest.mark.parametrize(("names", "lines"), [("aaaaa", 5), ("abc", 3), ("abcde", 1)])
def test_many_unknown_names_have_one_cause_but_a_typo_keeps_its_place(names, lines):
    mistakes = [ALL_NAMES.explain_unknown_application(name) for name in names]
    assert len(fold_alike(mistakes)) == lines


@pytest.mark.parametrize(("place", "link"), [("1:14", "gone.md"), ("1:3", "a link"), ("9:1", "a link")])
def test_zensicals_place_is_only_quoted_if_it_has_a_link(tmp_path, place, link):
    (tmp_path / "a.md").write_text("Una [alerta](gone.md)\n", "utf-8")
    printed = f"Warning: page does not exist\n ╭─[ a.md:{place} ]"
    assert [problem.text for problem in list_broken_links(printed, tmp_path)] == [
        f"docs/a.md: {link}: page does not exist"
    ]


@pytest.mark.slow
def test_a_handshake_that_hangs_names_the_limit_for_connecting(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = f"https://127.0.0.1:{silent.getsockname()[1]}"
        write_site(tmp_path, sources={"prometheus": {"url": url, "timeout_s": FOR_EVER}})
        assert "no answer within 5 s" in CliRunner().invoke(main, ["build"]).output


@pytest.fixture
def helm(tmp_path, monkeypatch):
    """Work in a site with two charts from two servers, and return the script that runs as Helm."""
    for name in ("a", "b"):
        source = {"repoURL": f"https://{name}.example", "chart": name, "targetRevision": "1.0.0"}
        spec = {"source": source, "destination": {"name": "in-cluster", "namespace": name}}
        head = {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": name}}
        SmallSite(tmp_path / "infra").write(f"apps/{name}.yaml", json.dumps(head | {"spec": spec}))
    git("init", str(tmp_path / "infra"))
    commit(tmp_path / "infra")
    write_site(tmp_path / "attic", sources={"gitops": {"url": (tmp_path / "infra").as_uri(), "pull_charts": True}})
    monkeypatch.chdir(tmp_path / "attic")
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    (tmp_path / "helm").touch(mode=0o755)
    return tmp_path / "helm"


def test_a_count_of_tasks_has_a_clock():
    steps = []
    with listen(steps.append), Pool(1) as pool:
        gather("asking", [pool.submit(int), pool.submit(int)])
    assert re.fullmatch(r"asking, 0 of 2, \d+ s", steps[0])


@pytest.mark.slow
def test_zensicals_clock_reaches_the_terminal(tmp_path):
    SmallSite(tmp_path, "zensical").configure()
    screen, terminal = os.openpty()
    shown = b""
    with subprocess.Popen([sys.executable, "-m", "kubefolio", "build"], cwd=tmp_path, stderr=terminal) as child:
        os.close(terminal)
        with suppress(OSError), os.fdopen(screen, "rb") as stream:  # Linux ends a terminal with an error
            while chunk := stream.read1():
                shown += chunk
    assert child.returncode == 0
    assert re.search(rb"with Zensical, \d+ s", shown)


@pytest.mark.slow
def test_a_build_names_the_first_charts_error_and_doctor_has_all_in_full(helm):
    error = "a long story " * 50 + "with an end"
    helm.write_text(f"#!/bin/sh\necho Error: $2 {error} >&2\nexit 1\n")
    output = CliRunner().invoke(main, ["build"]).output
    assert "a 1.0.0 (and 1 more). The first: --repo=https://a.example" in output
    assert "To list them: kubefolio doctor\n" in output
    assert error not in output
    assert CliRunner().invoke(main, ["doctor"]).output.count(error) == 2


@pytest.mark.slow
def test_a_preview_in_colour_has_no_lines_of_macros_and_one_for_a_pages_todos(tmp_path, monkeypatch):
    monkeypatch.delenv("NO_COLOR", raising=False)
    monkeypatch.setenv("FORCE_COLOR", "1")
    site = SmallSite(tmp_path)
    site.configure()
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    site.write("docs/index.md", "# Home\n\nTODO: One.\n\nTODO: Two.\n")
    command = [sys.executable, "-m", "mkdocs", "serve", "-a", f"127.0.0.1:{free_port()}"]
    with subprocess.Popen(command, cwd=tmp_path, stderr=subprocess.PIPE, encoding="utf-8") as child:
        lines = list(takewhile(lambda line: "Serving on" not in line, child.stderr))
        child.terminate()
    assert "[macros]" not in "".join(lines)
    (todo,) = [line for line in lines if "left out" in line]
    assert "(and 1 more)" in todo
