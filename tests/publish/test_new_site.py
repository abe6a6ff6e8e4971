"""Which folders a build replaces, what it keeps there, and what Git sees of it."""

import os
import subprocess
import sys

import pytest
import yaml

from kubefolio.publish.record import RECORD
from tests.cli.test_what_git_sees import git, write_repository
from tests.engines.sites import SmallSite
from tests.forking import forked

pytestmark = pytest.mark.slow

LEAK = "192.168.7.20"
RUNBOOK = "The key is in drawer Zebulon."


@pytest.fixture
def site(tmp_path):
    """Return a site in a repository without a `.gitignore`, and without the gate among its plugins."""
    site = SmallSite(tmp_path / "folio")
    site.configure()
    change(site, plugins=yaml.safe_load(site.read("mkdocs.yml"))["plugins"][:1])
    site.write("docs/runbook.md", f"---\nprivate: true\n---\n# Runbook\n\n{RUNBOOK}\n")
    git(site.folder, "init")
    return site


def change(site, **options):
    site.write("mkdocs.yml", yaml.safe_dump(yaml.safe_load(site.read("mkdocs.yml")) | options))


def add_hook(site, code):
    site.write("hook.py", f"from pathlib import Path\nfrom mkdocs.plugins import event_priority\n{code}\n")
    change(site, hooks=["hook.py"])


def mkdocs(site, *arguments, code=0, **variables):
    command = [*forked("mkdocs"), *arguments]
    done = subprocess.run(command, cwd=site.folder, env=os.environ | variables, capture_output=True, check=False)
    assert done.returncode == code, done.stderr.decode()
    return done.stderr.decode()


def read_folder(folder):
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def list_added(site):
    return git(site.folder, "ls-files", "--others", "--modified", "--exclude-standard").splitlines()


# --- whose folder it is


@pytest.mark.parametrize("folder", ["../www", "docs", "docs/out", ".", "..", "mkdocs.yml"])
@pytest.mark.parametrize("edition", [(), ("--private",)])
def test_a_refused_folder_stays_and_so_does_the_repository(site, folder, edition):
    for name in ("index.html", "CNAME", "photos/wedding.jpg"):
        site.write(f"../www/{name}", "only copy")
    before = read_folder(site.folder.parent)
    assert "hoose another folder" in site.refuse("build", *edition, "-d", folder)
    assert read_folder(site.folder.parent) == before


def test_a_hand_written_site_private_is_not_replaced(site):
    site.write("site-private/index.html", "mine")
    assert "may be yours" in site.refuse("build", "--private")
    assert "may be yours" in mkdocs(site, "build", code=1, KUBEFOLIO_EDITION="private")


def test_the_record_of_markdown_pages_does_not_make_their_folder_ours(site):
    site.write("pages/mine.md", "# Mine\n")
    site.succeed("build", "--markdown", "pages")
    site.write(f"pages/{RECORD}", "{}")
    site.refuse("build", "-d", "pages")


def test_the_folder_of_mkdocs_is_replaced_if_it_has_a_site(site):
    site.write("site/index.html", "from plain MkDocs")
    site.write("../www/index.html", "from plain MkDocs")
    site.write("../notes/todo.txt", "mine")
    site.succeed("build", "-d", "site")
    mkdocs(site, "build", "-d", "../www")
    assert "Home" in site.read("site/index.html")
    assert "Home" in site.read("../www/index.html")
    assert not (site.folder / "../www" / RECORD).exists()
    assert "may be yours" in mkdocs(site, "build", "-d", "../notes", code=1)
    assert read_folder(site.folder.parent / "notes") == {"todo.txt": b"mine"}


def test_the_owners_dotfiles_stay_and_those_of_an_earlier_build_go(site):
    owners = {".htaccess": f"Allow from {LEAK}", ".git": "gitdir: nowhere", ".well-known/acme": "mine"}
    for name, text in owners.items():
        site.write(f"site/{name}", text)
    site.write("docs/.well-known/security.txt", "Contact: us")
    change(site, exclude_docs="!.well-known")
    site.succeed("build")
    assert site.read("site/.well-known/security.txt") == "Contact: us"
    (site.folder / "docs/.well-known/security.txt").unlink()
    mkdocs(site, "build")
    assert {name: site.read(f"site/{name}") for name in owners} == owners
    assert not (site.folder / "site/.well-known/security.txt").exists()


def test_a_dotfile_that_would_be_uploaded_with_the_site_is_scanned(site):
    site.write("site/.notes", LEAK)
    assert ".notes:1: private-address" in site.refuse("build")


# --- other plugins and hooks


@pytest.mark.parametrize(
    "hook",
    [
        "@event_priority(-10**9)\ndef on_post_build(config):\n  Path(config.site_dir, 'late.txt').write_text(TEXT)",
        (
            "def on_config(config):\n  global c; c = config\n"
            "def on_shutdown():\n  Path(c.site_dir, 'late.txt').write_text(TEXT)"
        ),
        "def on_post_build(config):\n  Path('site/late.txt').write_text(TEXT)",
    ],
    ids=["last event", "shutdown", "fixed path"],
)
def test_what_a_hook_writes_is_published_only_after_the_scan(site, hook):
    mkdocs(site, "build")
    good = read_folder(site.folder / "site")
    add_hook(site, f"TEXT = {LEAK!r}\n{hook}")
    assert "late.txt:1: private-address" in mkdocs(site, "build", code=1)
    assert "late.txt:1: private-address" in site.refuse("build")
    assert read_folder(site.folder / "site") == good
    add_hook(site, f"TEXT = 'harmless'\n{hook}")
    mkdocs(site, "build")
    assert read_folder(site.folder / "site") == good | {"late.txt": b"harmless"}


@pytest.mark.parametrize(("change_dir", "folder"), [("+= '/v2'", "site/v2"), ("= 'out'", "out")])
def test_a_hook_may_move_the_site(site, change_dir, folder):
    add_hook(site, f"def on_config(config):\n  config.site_dir {change_dir}")
    mkdocs(site, "build")
    good = read_folder(site.folder / folder)
    assert "index.html" in good
    site.write("docs/nas.md", LEAK)
    mkdocs(site, "build", code=1)
    mkdocs(site, "build", KUBEFOLIO_EDITION="private")
    assert read_folder(site.folder / folder) == good


def test_a_hook_that_moves_the_site_leaves_the_usual_folder_to_its_owner(site):
    site.write("site/notes.txt", "mine")
    add_hook(site, "def on_config(config):\n  config.site_dir = 'out'")
    mkdocs(site, "build")
    assert read_folder(site.folder / "site") == {"notes.txt": b"mine"}


def test_what_a_hook_writes_to_site_in_a_private_build_goes_with_the_private_site(site):
    mkdocs(site, "build")
    good = read_folder(site.folder / "site")
    add_hook(site, f"def on_post_build(config):\n  Path('site/all.txt').write_text({RUNBOOK!r})")
    mkdocs(site, "build", KUBEFOLIO_EDITION="private")
    assert read_folder(site.folder / "site") == good
    assert site.read("site-private/all.txt") == RUNBOOK


def test_a_hook_that_edits_the_old_site_leaves_nothing_unscanned_and_is_told_what_to_do(site):
    add_hook(site, f"def on_post_build(config):\n  Path('site/index.html').write_text({LEAK!r})")
    assert "make it use config.site_dir" in mkdocs(site, "build", code=1)
    change(site, hooks=[])
    mkdocs(site, "build")
    change(site, hooks=["hook.py"])
    assert "make it use config.site_dir" in mkdocs(site, "build", code=1)
    assert not (site.folder / "site/index.html").exists()


def test_a_hook_cannot_make_the_site_private_behind_the_commands_back(site):
    add_hook(site, "def on_config(config):\n  config.plugins['kubefolio'].config['edition'] = 'private'")
    assert "Set KUBEFOLIO_EDITION=private instead" in site.refuse("build", code=2)
    assert not (site.folder / "site").exists()


@pytest.mark.parametrize("name", [".htaccess", ".gitlab-ci.yml", ".env"])
def test_gh_deploy_scans_every_file_that_it_would_push(site, name):
    site.write("secrets.txt", LEAK)
    (site.folder / "site").mkdir()
    if name == ".env":
        (site.folder / "site/.env").symlink_to("../secrets.txt")
    else:
        site.write(f"site/{name}", LEAK)
    assert f"{name}:1: private-address" in mkdocs(site, "gh-deploy", code=1)


def test_a_hook_may_write_beside_the_site(site):
    add_hook(site, "def on_post_build(config):\n  Path(config.site_dir, '../book.txt').write_text('book')")
    mkdocs(site, "build")
    assert site.read("book.txt") == "book"


def test_a_second_build_from_a_hook_does_not_spare_the_first_its_scan(site):
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["plugins"][0]["kubefolio"]["edition"] = "private"
    site.write("offline.yml", yaml.safe_dump(config | {"site_dir": "offline"}))
    imports = "from mkdocs.commands.build import build\nfrom mkdocs.config import load_config\n"
    add_hook(site, f"{imports}def on_post_build(config):\n  build(load_config('offline.yml'))")
    site.write("docs/nas.md", LEAK)
    assert "private-address" in mkdocs(site, "build", code=1)
    assert not (site.folder / "site").exists()


def test_a_strict_build_that_fails_at_a_warning_leaves_the_old_site(site):
    mkdocs(site, "build")
    good = read_folder(site.folder / "site")
    site.write("docs/new.md", "[Gone](gone.md)\n")
    mkdocs(site, "build", "--strict", code=1)
    assert read_folder(site.folder / "site") == good
    assert not list(site.folder.glob(".kubefolio-*"))


# --- the private edition


@pytest.mark.parametrize(
    ("edition", "folder"),
    [
        ("public", "site-private"),
        ("private", "site"),
        ("!ENV [KUBEFOLIO_EDITION, public]", "site-private"),
        ("!ENV [KUBEFOLIO_EDITION, private]", "site"),
    ],
)
def test_the_private_site_only_gets_the_folder_of_a_site_that_is_private_itself(site, edition, folder):
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("    engine:", f"    edition: {edition}\n    engine:"))
    site.write(".gitignore", f"!{folder}/\n!*.html\n")
    mkdocs(site, "build", KUBEFOLIO_EDITION="private")
    site.succeed("build", "--private")
    assert [path.name for path in site.folder.glob("site*")] == [folder]
    assert RUNBOOK in site.read(f"{folder}/runbook/index.html")
    assert not [path for path in list_added(site) if path.startswith("site")]


def test_a_named_folder_gets_the_private_site_and_git_sees_it_again_once_it_is_public(site):
    mkdocs(site, "build", "-d", "site", KUBEFOLIO_EDITION="private")
    assert RUNBOOK in site.read("site/runbook/index.html")
    assert "site/index.html" not in list_added(site)
    site.succeed("build", "-d", "site")
    assert "site/index.html" in list_added(site)


@pytest.mark.parametrize("option", ["-d", "--into", "--markdown"])
def test_private_pages_never_go_into_a_folder_of_the_public_site(site, option):
    assert "would be uploaded with the public site" in site.refuse("build", "--private", option, "site/internal")


@pytest.mark.parametrize("option", ["-d", "--markdown"])
def test_private_pages_never_replace_files_that_git_tracks(site, option):
    site.succeed("build", option, "out")
    git(site.folder, "add", "-A")
    assert "Git tracks its files" in site.refuse("build", "--private", option, "out", code=2)


@pytest.mark.parametrize("option", ["-d", "--markdown"])
def test_the_owners_gitignore_stays_and_has_to_cover_the_private_pages(site, option):
    site.write("out/.gitignore", "*.log\n")
    assert "Git doesn't ignore its files" in site.refuse("build", "--private", option, "out", code=2)
    site.write("out/.gitignore", "*\n!.gitignore\n")
    site.succeed("build", "--private", option, "out")
    assert site.read("out/.gitignore") == "*\n!.gitignore\n"
    assert [path for path in list_added(site) if path.startswith("out")] == ["out/.gitignore"]


def test_git_ignores_private_markdown_among_the_owners_pages_but_not_those(site):
    before = list_added(site)
    site.succeed("build", "--private", "--markdown", "docs")
    site.write("docs/data/mine.md", "# Mine\n")
    assert set(list_added(site)) == {*before, "docs/data/mine.md"}
    site.succeed("build", "--markdown", "docs")
    assert "docs/data/index.md" in list_added(site)


def test_a_rule_that_the_owner_adds_to_our_gitignore_stays(site):
    site.succeed("build", "--private", "--markdown", "out")
    site.write("out/.gitignore", site.read("out/.gitignore") + "drafts/\n")
    site.succeed("build", "--private", "--markdown", "out")
    site.succeed("build", "--markdown", "out")
    assert site.read("out/.gitignore").endswith("drafts/\n")


def test_a_private_snapshot_is_refused_where_gitignore_says_to_commit_it(site):
    site.write(".gitignore", "!*.json\n")
    write_repository(site.folder.parent / "gitops")
    assert "Git doesn't ignore it" in site.refuse("snapshot", "--private", "--from", "../gitops", code=2)


def test_mike_does_not_commit_the_private_site(site):
    assert "mike would publish" in mkdocs(site, "build", code=1, KUBEFOLIO_EDITION="private", MIKE_DOCS_VERSION="1.0")


@pytest.mark.parametrize("address", ["0.0.0.0", "[::]"])
@pytest.mark.parametrize("flags", [(), ("--clean",), ("--no-livereload",)])
def test_the_private_preview_stops_before_it_listens_beyond_loopback(site, address, flags):
    site.write("hook.py", "def on_post_build(config):\n  raise SystemExit(9)  # before the server listens\n")
    change(site, hooks=["hook.py"])
    output = mkdocs(site, "serve", "-a", f"{address}:1", *flags, code=1, KUBEFOLIO_EDITION="private")
    assert "other computers could open this preview" in output


def test_the_builder_of_a_pod_needs_the_chart_to_ask_for_the_private_site(site):
    site.configure(edition="private")
    command = [sys.executable, "-m", "kubefolio", "build", "--into", "../www", "--every", "10m"]
    with subprocess.Popen(command, cwd=site.folder, stderr=subprocess.PIPE, text=True) as builder:
        first_line = next(filter(str.strip, builder.stderr))
        builder.terminate()
    assert "Set 'edition: private' or 'edition: public'" in first_line
    assert not (site.folder.parent / "www/current").exists()
    site.succeed("build", "--into", "../www", "--in-loop", "--private")
