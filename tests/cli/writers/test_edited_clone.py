"""`kubefolio init .` replaces the demo in a clone, and keeps what its owner has edited."""

import os
import subprocess

import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.config.demo import list_demo_files
from kubefolio.config.mkdocs_yml import list_plugins, read_config, read_options
from tests.forking import forked
from tests.scenarios.clone import clone_demo, commit, edit_config
from tests.scenarios.named_deployment import write_deployment

SOURCES = "      # My lab\n      sources:\n#       kubernetes: lab\n        gitops: !ENV [INFRA, ../infra]  # local\n"

pytestmark = pytest.mark.slow


def edit_clone(parent, email="ann@example.net"):
    clone = clone_demo(parent, email)
    write_deployment(parent / "infra/apps/app.yaml", "basket")
    edit_config(clone, "  - kubefolio:\n", f"  - kubefolio:\n{SOURCES}")
    edit_config(clone, "site_name: Robin Example", "site_name: Ann Müller")
    edit_config(clone, "robin@example.net", "ann@example.net")
    edit_config(clone, "  - CV: cv.md\n", "  - CV: cv.md\n  - Rack: rack.md\n# Later: a logo\n")
    (clone / "docs/rack.md").write_text("# Rack\n")
    return clone


def init(clone, *flags):
    result = CliRunner().invoke(main, ["init", str(clone), "--yes", *flags])
    assert result.exit_code == 0, result.output
    return (clone / "mkdocs.yml").read_text("utf-8")


@pytest.mark.parametrize(
    ("email", "commits_as"),
    [
        ("ann@example.net", ""),
        ("ann@example.net", "ann@example.net"),
        ("ann@example.net", "ann@work.example"),
        ("maker@example.net", ""),
        ("maker@example.net", "maker@example.net"),
    ],
)
def test_edits_stay_and_the_demo_goes_once(tmp_path, email, commits_as):
    clone = edit_clone(tmp_path, email)
    if commits_as:
        commit(clone, commits_as)
    text = init(clone)
    options = read_options(clone / "mkdocs.yml")
    assert options["sources"] == {"gitops": "../infra"}
    assert (options["portfolio"]["name"], options["portfolio"]["email"]) == ("Ann Müller", "ann@example.net")
    for kept in ("# My lab", "kubernetes: lab", "!ENV [INFRA, ../infra]  # local", "Rack: rack.md", "# Later: a logo"):
        assert kept in text
    assert not any(word in text.lower() for word in ("robin", "mikrotik", "languages", "no sources"))
    assert (clone / "docs/rack.md").exists()
    assert not (clone / "docs/projects/homelab.md").exists()
    assert not list_demo_files(clone)
    commit(clone, "ann@laptop.example")
    assert not list_demo_files(clone)


@pytest.mark.parametrize("style", [{}, {"indent": 4}, {"default_flow_style": None, "sort_keys": False}], ids=str)
def test_a_formatter_changes_nothing(tmp_path, style):
    file = edit_clone(tmp_path) / "mkdocs.yml"
    file.write_text(f"---\n{yaml.safe_dump(read_config(file), **style)}", newline="\r\n")
    assert "MikroTik" not in init(file.parent)
    assert read_options(file)["sources"] == {"gitops": "../infra"}
    assert list(list_plugins(read_config(file)))[-1] == "kubefolio/gate"


def test_a_later_init_completes_the_site_in_the_clone(tmp_path):
    clone = edit_clone(tmp_path)
    init(clone)
    CliRunner().invoke(main, ["init", "-C", str(clone), "--address=ann.example.net"])
    assert read_config(clone / "mkdocs.yml")["site_url"] == "https://ann.example.net/"


def test_edited_measures_stay_in_use(tmp_path):
    clone = edit_clone(tmp_path)
    (clone / "measures.yml").write_text("{}")
    assert "measures: measures.yml" in init(clone)


@pytest.mark.parametrize(
    ("file", "line", "needed"),
    [
        ("claims.yml", "# A note", "measures.yml"),
        ("docs/cv.md", "And more.", "docs/blog/posts/waves.md"),
        ("docs/rack.md", "![A bird](assets/robin.svg)", "docs/assets/robin.svg"),
        ("docs/rack.md", "[Cilium 1.20](claim:cilium)", "claims.yml"),
        ("docs/rack.es.md", "# Armario", "mkdocs.es.yml"),
    ],
)
def test_what_a_kept_file_needs_stays_and_is_named(tmp_path, file, line, needed):
    clone = edit_clone(tmp_path)
    with (clone / file).open("a") as edited:
        edited.write(f"\n{line}\n")
    said = CliRunner().invoke(main, ["init", str(clone), "--yes"]).output
    assert f"{needed}, which {file} needs" in said
    assert ("which you edited" in said) == ("rack" not in file)
    assert "docs/projects/homelab.md" in said.partition("Removed")[2].partition("Kept")[0]
    assert not list_demo_files(clone)
    result = CliRunner().invoke(main, ["build", "-C", str(clone), "--no-strict"])
    assert result.exit_code == 0, result.output
    assert "not found" not in result.output
    assert (clone / "site/es/rack").exists() == file.endswith(".es.md")


def test_edited_pages_of_the_demo_do_without_its_options(tmp_path):
    clone = edit_clone(tmp_path)
    for page in {*clone.glob("docs/**/*.md")} - {clone / "docs/projects/gitops.es.md"}:
        page.write_bytes(page.read_bytes() + b"\nMore.\n")
    init(clone)
    result = CliRunner().invoke(main, ["build", "-C", str(clone), "--no-strict"])
    assert result.exit_code == 0, result.output


@pytest.mark.parametrize("flags", [(), ("--team",)])
def test_the_new_site_builds_strictly(tmp_path, flags):
    clone = edit_clone(tmp_path)
    init(clone, *flags)
    result = CliRunner().invoke(main, ["build", "-C", str(clone)])
    assert result.exit_code == 0, result.output
    assert "demo" not in result.output


def test_a_strict_build_still_stops_but_with_one_message(tmp_path):
    result = CliRunner().invoke(main, ["build", "-C", str(edit_clone(tmp_path))])
    assert result.exit_code == 1
    assert result.output.count("docs/") == 1
    assert "kubefolio init ." in result.output


def test_try_in_a_clone_shows_the_demo_without_a_cluster(tmp_path):
    terminal, keys = os.openpty()
    os.write(terminal, b"\n")
    command = [*forked("kubefolio"), "try", "--port=0"]
    environment = os.environ | {"KUBECONFIG": str(tmp_path / "none")}
    clone = clone_demo(tmp_path)
    with subprocess.Popen(command, cwd=clone, env=environment, stdin=keys, stderr=subprocess.PIPE, text=True) as child:
        found = next((line for line in child.stderr if "Found" in line), "")
        child.terminate()
    os.close(keys)
    os.close(terminal)
    assert "Found 33 applications on 3 nodes" in found


def test_an_edited_page_is_not_the_demos_even_if_gits_index_is_damaged(tmp_path):
    clone = edit_clone(tmp_path, "ann@example.net")
    (clone / "docs/projects/homelab.md").write_text("# My own lab\n")
    (clone / ".git/index").write_text("damaged")

    demo = list_demo_files(clone)

    assert "docs/projects/gitops.md" in demo
    assert "docs/projects/homelab.md" not in demo
