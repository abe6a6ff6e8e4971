"""The flags of kubectl and MkDocs, and Material's settings, either work or get a clear message."""

import json
from pathlib import Path

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from tests.scenarios.named_deployment import write_deployment


def say(command):
    return " ".join(CliRunner().invoke(main, command.split()).output.split())


def write_site(options="{sources: {gitops: infra}, only: [applications]}", more="", file="mkdocs.yml"):
    Path(file).write_text(f"site_name: Test\ntheme: material\nplugins:\n- kubefolio: {options}\n{more}")


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    """Work beside a kubeconfig whose contexts lack their clusters, so that an error tells which one was chosen."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    contexts = [{"name": name, "context": {"cluster": name}} for name in ("home", "work")]
    Path("lab.conf").write_text(json.dumps({"current-context": "home", "contexts": contexts}))
    write_deployment(Path("infra/apps/app.yaml"), "basket")
    Path("docs").mkdir()
    Path("docs/index.md").write_text("# Home\n")


@pytest.mark.parametrize(
    ("command", "options", "chosen"),
    [
        ("try --port 0", "{sources: {kubernetes: work}}", "home"),
        ("try --port 0 work", "{}", "work"),
        ("try -a localhost:0 --context=work", "{}", "work"),
        ("--context work doctor", "{sources: {kubernetes: home}}", "work"),
        ("doctor", "{}", "home"),
        ("doctor --from work", "{}", "work"),
        ("doctor", "{sources: {kubernetes: {context: work, kubeconfig: none}}}", "work"),
        ("doctor", "{clusters: {lab: {sources: {kubernetes: work}}}}", "work"),
    ],
)
def test_context_and_kubeconfig_choose_the_cluster(command, options, chosen, caplog):
    write_site(options)
    assert f"the context {chosen} has no server" in say(f"{command} --kubeconfig lab.conf")
    assert "still works" not in caplog.text


@pytest.mark.parametrize(
    ("command", "hint"),
    [
        ("deploy", "kubefolio init --deploy"),
        ("serve", "To start one: kubefolio init"),
        ("serve -a 0.0.0.0:8001", "Use 127.0.0.1:8001"),
        ("serve -a localhost", "as in 8000 or 127.0.0.1:8000"),
        ("doctor --kubeconfig typo.conf", "'typo.conf' does not exist"),
        ("doctor --kubeconfig lab.conf --context /work", "Did you mean 'work'?"),
        ("build -d out --into pod", "Choose one"),
        ("build --config-file typo.yml", "there's no file typo.yml"),
        ("build --help", "for a MkDocs or Zensical site"),
    ],
)
def test_a_mistake_gets_a_hint(command, hint):
    assert hint in say(command)


@pytest.mark.parametrize("command", ["try --port 0", "doctor", "init new --name Ann"])
@pytest.mark.parametrize("name", ["docs", "infra", "mkdocs.yml", "nope"])
def test_context_is_never_a_folder_or_a_file(command, name):
    write_site()
    said = say(f"{command} --kubeconfig lab.conf --context {name}")
    assert said.endswith(f"--context: unknown context '{name}' Your contexts: home, work")


def test_context_is_looked_up_in_the_kubeconfig_of_the_site():
    write_site("{sources: {kubernetes: {context: home, kubeconfig: lab.conf}}}")
    assert "the context work has no server" in say("doctor --context work")


def test_context_names_a_damaged_kubeconfig():
    Path("none").write_text("contexts: [")
    said = say("try --port 0 --context work")
    assert str(Path("none").absolute()) in said
    assert "unknown context" not in said


def test_the_command_to_test_a_cluster_has_the_kubeconfig():
    said = say("try --port 0 --kubeconfig lab.conf --context work")
    assert f"export KUBECONFIG={Path('lab.conf').absolute()} && kubectl --context work get nodes" in said


@pytest.mark.slow
def test_build_takes_another_file_and_folder(capfd):
    write_site(file="other.yml")
    say("build -f other.yml -d out")
    assert Path("out/applications/index.html").exists()
    assert not Path("site").exists()
    printed = capfd.readouterr()
    assert "still works" not in printed.err
    assert f"in {Path('out').absolute()}," in printed.out


@pytest.mark.parametrize("files", ["~/lab.conf", "none:lab.conf", "lab.conf:~/none:"])
def test_kubeconfig_takes_what_its_variable_takes(files, tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    write_site("{sources: {kubernetes: wrok}}")
    assert "no context wrok. Did you mean 'work'?" in say(f"doctor --kubeconfig={files}")


@pytest.mark.slow
@pytest.mark.parametrize(("folder_name", "plugins"), [("new", "[]"), (".", "[search]"), (".", "[kubefolio: {}]")])
def test_init_saves_the_kubeconfig(folder_name, plugins):
    Path("mkdocs.yml").write_text(f"site_name: Test\nplugins: {plugins}\n")
    assert "export" not in say(f"init {folder_name} --name Ann --kubeconfig lab.conf --context work")
    assert "the context work has no server" in say(f"doctor -C {folder_name}")


@pytest.mark.slow
def test_init_for_a_pod_exports_the_kubeconfig_instead():
    said = say("init new --name Ann --kubeconfig lab.conf --deploy argocd")
    assert f"Next export KUBECONFIG={Path('lab.conf').absolute()} cd new" in said
    assert "no such file" not in said
    assert "lab.conf" not in Path("new/mkdocs.yml").read_text("utf-8")


@pytest.mark.slow
def test_a_target_named_uptime_gets_its_line_and_an_availability():
    write_site("\n    portfolio:\n      targets:\n      - {measure: uptime, target: 99 %}")
    assert "mkdocs.yml:7: unknown measure 'uptime'. Did you mean 'probes.availability.30d'" in say("build")


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_an_unused_setting_of_material_is_named_and_stops_nothing(engine):
    write_site(more="extra: {social: [{icon: material/email, link: /}], consent: {title: Cookies}, version: 1.2}")
    said = say(f"build --engine {engine}")
    assert "extra.social, extra.consent: not used" in said
    assert "Built" in said


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_the_logo_icon_is_shown_and_other_icons_and_the_generator_are_named(engine):
    Path("mkdocs.yml").write_text(
        "site_name: Test\ncopyright: By Ann\nextra: {generator: false}\n"
        "theme: {name: material, icon: {logo: material/minus, repo: material/git}}\n"
        "plugins:\n- kubefolio: {sources: {gitops: infra}, only: [applications]}\n"
    )
    assert "theme.icon.repo, extra.generator: not used" in say(f"build --engine {engine}")
    page = Path("site/index.html").read_text("utf-8")
    assert 'd="M19 13H5v-2h14z"' in page
    assert "By Ann" in page
    assert "Made with kubefolio" not in page
