"""New sites: they build, and never overwrite the owner's files."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import msgspec
import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.collect.read import read_example
from kubefolio.config.mkdocs_yml import read_config, read_options
from kubefolio.facts.snapshot import write_snapshot
from tests.forking import forked

WITH_CODE = (
    "# A\n\n## Bare\n\n## Empty\n\nTODO: a\n\nTODO: b\n\n## Outer\n\nTODO: # c\n\n"
    "### Inner\n\n```text\nTODO: in code\n## also code\n# and this\n```\n"
)
HOSTILE = """Ann "O'Hara": {{ 1 }} $name # <b>"""


def init(folder: Path, *options: str) -> str:
    done = CliRunner().invoke(main, ["init", str(folder), *options])
    assert done.exit_code == 0, done.output
    return done.output


def build(site: Path) -> subprocess.CompletedProcess[str]:
    """Build a site strictly, without our environment variables."""
    environment = {key: value for key, value in os.environ.items() if not key.startswith("KUBEFOLIO_")}
    command = [*forked("mkdocs"), "build", "--strict"]
    return subprocess.run(command, cwd=site, env=environment, capture_output=True, text=True, check=False)


def git(folder: Path, *command: str, email: str = "them@example.net") -> None:
    named = ("-c", f"user.email={email}", "-c", "user.name=x")
    subprocess.run(["git", "-C", str(folder), *named, *command], check=True, capture_output=True)


@pytest.fixture
def fork(tmp_path: Path) -> Path:
    """Return a fork of kubefolio whose owner wrote one page and changed another."""
    example = ("docs/index.md", "docs/about.md", "docs/projects/theirs.md", "claims.yml", "mkdocs.yml", ".gitignore")
    for name in ("plugins/kubefolio/__main__.py", *example):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("site_name: Robin Example")
    git(tmp_path, "init", "--quiet")
    git(tmp_path, "config", "user.email", "me@example.net")
    git(tmp_path, "add", ".")
    git(tmp_path, "commit", "--message=all", email="me@example.net")  # like GitHub with a template repository
    (tmp_path / "docs/about.md").write_text("mine")
    git(tmp_path, "commit", "--all", "--message=about me", email="me@example.net")
    (tmp_path / "docs/new.md").write_text("mine")
    return tmp_path


def test_init_in_a_fork_replaces_the_example_but_not_the_owners_files(fork: Path) -> None:
    files = build_starter(Answers("A"))
    write_starter(files, fork)
    assert (fork / "docs/about.md").read_text() == (fork / "docs/new.md").read_text() == "mine"
    assert not (fork / "docs/projects/theirs.md").exists()
    assert (fork / "mkdocs.yml").read_text("utf-8") == files["mkdocs.yml"]
    git(fork, "add", ".")
    git(fork, "commit", "--message=my site", email="me@example.net")
    assert CliRunner().invoke(main, ["init", str(fork), "--name", "Ann"]).exit_code == 2


@pytest.fixture(scope="module")
def new_site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a built new site."""
    folder = tmp_path_factory.mktemp("new") / "mine"
    assert f"Next: cd {folder} && kubefolio serve" in init(folder, "--name", "Ann")
    (folder / "docs/code.md").write_text(WITH_CODE)
    done = build(folder)
    assert done.returncode == 0, done.stderr[-2000:]
    (folder / "log").write_text(done.stderr)
    return folder


@pytest.mark.slow
def test_new_site_builds_strictly(new_site: Path) -> None:
    home = (new_site / "site/index.html").read_text("utf-8")
    assert "<h1><span>Ann</span></h1>" in home
    assert "This is a demo" in home


@pytest.mark.slow
def test_placeholder_text_is_listed_and_left_out_with_its_heading(new_site: Path) -> None:
    source = (new_site / "docs/projects/cluster.md").read_text("utf-8")
    page = (new_site / "site/projects/cluster/index.html").read_text("utf-8")
    assert "TODO: What would you do differently" in source
    assert "docs/projects/cluster.md: left out: TODO: What would you do differently" in (new_site / "log").read_text()
    assert "TODO" not in page
    assert "If I did it again" not in page
    assert '<h1 class="kf-title">The cluster</h1>' in page


@pytest.mark.slow
def test_code_keeps_its_todo_and_a_heading_its_subheading(new_site: Path) -> None:
    html = (new_site / "site/code/index.html").read_text("utf-8")
    assert "Empty" not in html
    assert [text for text in ("Bare", "Outer", "Inner", "TODO: in code", "## also code") if text not in html] == []


@pytest.mark.slow
def test_macro_error_stops_the_build_with_one_line(new_site: Path) -> None:
    page = new_site / "docs/typo.md"
    page.write_text('---\ntitle: A\n---\n\n# A\n\n{{ measure("nodes.totl") }}\n')
    done = build(new_site)
    page.unlink()
    assert done.returncode == 1
    assert "docs/typo.md:7: unknown measure 'nodes.totl'. Did you mean 'nodes.total'" in done.stderr
    assert "Traceback" not in done.stderr


def test_folder_with_a_site_is_unchanged(tmp_path: Path) -> None:
    (tmp_path / "claims.yml").write_text("mine")
    done = CliRunner().invoke(main, ["init", str(tmp_path), "--name", "Ann"])
    assert done.exit_code == 2
    assert "already has claims.yml" in done.output
    assert [file.name for file in tmp_path.iterdir()] == ["claims.yml"]


def test_existing_gitignore_lines_are_kept(tmp_path: Path) -> None:
    (tmp_path / ".gitignore").write_text("mine\n")
    init(tmp_path, "--name", "Ann")
    assert {"mine", "private.json"} <= set((tmp_path / ".gitignore").read_text().splitlines())


@pytest.fixture
def _nothing_tried(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Forget the last `kubefolio try`, and unset the developer's variables."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    for name in [name for name in os.environ if name.startswith("KUBEFOLIO_")]:
        monkeypatch.delenv(name)


@pytest.mark.usefixtures("_nothing_tried")
def test_any_answer_is_quoted_correctly(tmp_path: Path) -> None:
    init(tmp_path / "mine", "--name", HOSTILE, "--from", "https://x/y.git", "--address", "x.example.net")
    config = read_config(tmp_path / "mine/mkdocs.yml")
    assert (config["site_name"], config["site_url"]) == (HOSTILE, "https://x.example.net/")
    sources = read_options(tmp_path / "mine/mkdocs.yml")["sources"]
    assert (sources["kubernetes"], sources["gitops"], sources["prometheus"]) == (None, "https://x/y.git", None)


@pytest.mark.usefixtures("_nothing_tried")
def test_without_a_name_init_says_how_to_set_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", "/dev/null")
    monkeypatch.setenv("GIT_CONFIG_SYSTEM", "/dev/null")
    monkeypatch.chdir(tmp_path)
    done = CliRunner().invoke(main, ["init", "--yes"])
    assert done.exit_code == 2
    assert '✗ Git doesn\'t know your name. Add it: --name "Robin Example"' in done.output
    assert not (tmp_path / "portfolio").exists()


@pytest.mark.slow
@pytest.mark.usefixtures("_nothing_tried")
def test_helm_values_match_the_cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    facts = msgspec.structs.replace(read_example(), example=False)
    write_snapshot(facts, tmp_path / "home.json")
    init(tmp_path / "mine", "--name", "Ann", "--deploy", "argocd", "--from", "home.json")
    values = yaml.safe_load((tmp_path / "mine/deploy/values.yaml").read_text())
    assert (values["host"], values["gateway"]["name"]) == ("portfolio.example.net", "external")
    assert values["prometheus"] == "http://prometheus-operated.monitoring.svc:9090"


@pytest.mark.slow
@pytest.mark.usefixtures("_nothing_tried")
def test_existing_site_only_gets_missing_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    init(tmp_path, "--name", "Ann")
    monkeypatch.chdir(tmp_path)
    (tmp_path / "requirements.txt").write_text("mkdocs-material\n")
    before = (tmp_path / "mkdocs.yml").read_text()
    for deploy in ("pages", "pages"):
        done = CliRunner().invoke(main, ["init", "--deploy", deploy])
        assert (tmp_path / "vendor/requirements.txt").read_text().endswith(".whl\n")
    assert "Everything is there" in done.output
    git = ("git", "remote", "add", "origin", "git@gitlab.com:ann/site.git")
    subprocess.run(git, check=True)
    assert "Added .gitlab-ci.yml. GitLab can't reach" in CliRunner().invoke(main, ["init", "--deploy", "pages"]).output
    assert ((tmp_path / "mkdocs.yml").read_text(), (tmp_path / "requirements.txt").read_text()) == (
        before,
        "mkdocs-material\n",
    )


@pytest.mark.slow
@pytest.mark.usefixtures("_nothing_tried")
def test_vendor_keeps_the_old_wheel_until_the_new_one_is_written(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    init(tmp_path, "--name", "Ann")
    monkeypatch.chdir(tmp_path)
    (old := Path("vendor/kubefolio-0.0.1-py3-none-any.whl")).touch()
    Path(".github").touch()  # in the way of .github/workflows/
    assert CliRunner().invoke(main, ["init", "--deploy", "pages"]).exit_code
    assert old.exists()
    Path(".github").unlink()
    assert CliRunner().invoke(main, ["init", "--deploy", "pages"]).exit_code == 0
    assert len(list(Path("vendor").glob("*.whl"))) == 1
    assert not old.exists()


@pytest.mark.slow
@pytest.mark.usefixtures("_nothing_tried")
def test_deployment_uses_the_git_remote(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    init(tmp_path / "site", "--name", "Ann", "--deploy", "argocd")
    monkeypatch.chdir(tmp_path / "site")
    subprocess.run(("git", "remote", "add", "origin", "git@github.com:Ann/me.git"), check=True)
    assert CliRunner().invoke(main, ["init", "--deploy", "argocd"]).exit_code == 0
    values = yaml.safe_load(Path("deploy/values.yaml").read_text())
    assert values["git"]["repository"] == "https://github.com/Ann/me"
    assert values["image"]["repository"] == "ghcr.io/ann/me"
    assert "repoURL: https://github.com/Ann/me\n" in Path("deploy/application.yaml").read_text()
