"""Nothing private reaches a remote that anyone can read, and harmless pushes arrive. Git and its servers are real."""

import base64
import json
import os
import re
import shlex
import shutil
import socket
import socketserver
import subprocess
import sys
import threading
from pathlib import Path

import pytest
import yaml
from PIL import Image

from kubefolio.privacy.findings import write_entry
from tests.cli.writers.test_beside import git
from tests.engines.sites import SmallSite
from tests.forking import forked
from tests.privacy.pictures import screenshot
from tests.privacy.releases import run_in_terminal
from tests.privacy.test_encrypted_snapshot import (
    ALIASED,
    HIDDEN,
    HOST,
    KEY,
    NODE,
    VARIABLE,
    list_choices,
    write_cluster,
)
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

WORD = "Wrenfield Holdings"
SECRET = "Hn4kWT8qWz2Ks9x"
LOGIN = f"password: {SECRET}"
RUNBOOK = "# Restore\n\nFirst stop the database.\n"
OLD_HOOK = Path(__file__).parents[1] / "compat/releases/1.8.0/git-hook"
"""1.9.0 installed the same, without the lines about the snapshot."""


@pytest.fixture
def remote(tmp_path):
    """Return the URL of an empty repository that `git daemon` lets anyone read and write."""
    git("init", "--bare", "--initial-branch=main", tmp_path / "remote.git")
    daemon = ["git", "daemon", "--inetd", f"--base-path={tmp_path}", "--export-all", "--enable=receive-pack"]

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            subprocess.run(daemon, stdin=self.request, stdout=self.request, stderr=subprocess.DEVNULL, check=False)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        yield f"git://127.0.0.1:{server.server_address[1]}/remote.git"
        server.shutdown()


@pytest.fixture
def unpushed(tmp_path, monkeypatch, remote):
    """Work in a site with the hook and one commit."""
    monkeypatch.setenv(VARIABLE, KEY)
    site = SmallSite(tmp_path / "web")
    configure(site)
    site.write(".gitignore", "values.txt\n")
    site.write("values.txt", f"{WORD}\n")
    site.write("public.yml", yaml.safe_dump({"audit": "hide", "names": list_choices(KEY)}))
    site.write("docs/runbooks/.meta.yml", "private: true\n")
    monkeypatch.chdir(site.folder)
    write_cluster()
    git("init", "--initial-branch=main")
    git("remote", "add", "origin", remote)
    install_hook(site)
    commit()
    return site


@pytest.fixture
def site(unpushed):
    """Work in that site once the remote has it."""
    git("push", "--no-verify", "--set-upstream", "origin", "main")
    return unpushed


def configure(site, **options):
    dump = {"kubernetes": {"dump": os.path.relpath(site.folder.parent / "dump.json", site.folder)}}
    site.configure(**{"sources": dump, "private_values": "values.txt", "max_age": "36500d", **options})


def install_hook(site):
    """Install the hook, and spare it the time of its imports."""
    output = site.succeed("init", "--hook")
    for script in Path(git("rev-parse", "--git-common-dir")).glob("kubefolio-*-push.sh"):
        program = shlex.join([Path(sys.executable).as_posix(), "-P", "-m", "kubefolio"])
        script.write_text(script.read_text().replace(program, shlex.join(forked("kubefolio"))))
    return output


def commit(files=None, message="Edit"):
    """Commit all that's on disk, after writing some files. Return the short ID."""
    for name, content in (files or {}).items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_bytes(content if isinstance(content, bytes) else content.encode())
    git("add", "--all")
    git("commit", "--allow-empty", f"--message={message}")
    return git("rev-parse", "HEAD")[:9]


def push(*arguments):
    done = subprocess.run(
        ["git", "push", *(arguments or ("origin", "HEAD"))], capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stderr


def refuse(*arguments):
    with pytest.raises(subprocess.CalledProcessError) as stopped:
        git("push", *(arguments or ("origin", "HEAD")))
    assert "Nothing was pushed" in stopped.value.stderr, stopped.value.stderr
    assert SECRET not in stopped.value.stderr
    return stopped.value.stderr


def list_places(message):
    return re.findall(r"✗ ([\w./-]+(?::\d+)?): ", message)


def follow(message, start):
    """Run the command in a message that begins with some words."""
    subprocess.run(re.search(rf"^ +({start}.*)", message, re.MULTILINE)[1], shell=True, check=True)  # noqa: S602


def take_photo(path, *, has_position=True):
    exif = Image.Exif()
    if has_position:
        exif[0x8825] = {1: "N", 2: (10.0, 20.0, 30.0), 3: "W", 4: (30.0, 20.0, 10.0)}
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Image.new("RGB", (8, 8 + len(path)), "blue").save(path, exif=exif)


# --- what's private


@pytest.mark.usefixtures("site")
def test_secrets_count_in_every_file():
    take_photo("notes/rack.jpg")
    files = {
        "README.md": f"# Site\n\nFor {WORD}.\n",
        "docs/draft.md": f"---\ndraft: true\n---\n{LOGIN}\n",
        "docs/todo.md": f"# Later\n\nTODO: {LOGIN}\n",
        "id_ed25519": f"-----BEGIN OPENSSH PRIVATE KEY-----\n{base64.b64encode(KEY[:48].encode()).decode()}\n",
        "backup/key": f"{KEY}\n",
    }
    first = commit(files)
    said = refuse()
    places = ["README.md:3", "backup/key:1", "docs/draft.md:4", "docs/todo.md:3", "id_ed25519:1", "notes/rack.jpg"]
    assert list_places(said) == places
    assert f"README.md:3: one of your private_values, in commit {first}" in said
    assert "your alias key" in said
    assert "exiftool" in said


@pytest.mark.usefixtures("site")
def test_a_picture_is_judged_like_a_page_and_an_unread_file_passes():
    shown = screenshot(f"Open {HOST} now")
    commit({"docs/draft.md": "---\ndraft: true\n---\n![](later.png) ![](a.png)", "docs/later.png": shown})
    commit(
        {
            "docs/page.md": "![](a.png)",
            "docs/a.png": shown,
            "notes/a.png": shown,
            "notes/b.png": screenshot(WORD),
            "docs/a.mp4": bytes(99),
        }
    )
    assert set(list_places(refuse())) == {"docs/a.png", "notes/b.png"}


def test_our_private_files_are_recognised_whatever_they_are_called(site):
    site.succeed("snapshot", "--private", "../facts.json")
    site.succeed("build", "--private")
    shutil.copy("site-private/index.html", "copy.html")
    commit({"facts.json": Path("../facts.json").read_bytes(), "names.json": '{"host-bcdfghj.example": "nas"}'})
    git("add", "--force", "values.txt")
    commit()
    assert list_places(refuse()) == ["copy.html", "facts.json", "names.json", "values.txt"]


def test_private_values_come_from_the_snapshot_where_their_file_is_missing(site):
    site.succeed("snapshot")
    Path("values.txt").unlink()
    commit({"README.md": WORD})
    assert list_places(refuse()) == ["README.md:1"]


def test_private_pages_and_the_files_that_only_they_use_are_stopped(site):
    configure(site, private_docs="/notes/")
    for picture in ("docs/assets/rack.jpg", "docs/assets/shared.jpg"):
        take_photo(picture, has_position=False)
    files = {
        "docs/runbooks/restore.md": f"{RUNBOOK}\n![](../assets/rack.jpg) ![](../assets/shared.jpg)\n",
        "docs/notes/plan.md": "# Plan\n",
        "docs/marked.md": "\ufeff---\r\nprivate: true\r\n---\r\n# Mine\r\n",
        "docs/work.md": "# Work\n\n![](assets/shared.jpg)\n",
    }
    commit(files)
    private = ["docs/assets/rack.jpg", "docs/marked.md", "docs/notes/plan.md", "docs/runbooks/restore.md"]
    assert list_places(refuse()) == private


@pytest.mark.usefixtures("site")
def test_a_page_that_becomes_private_later_was_private_all_along():
    first = commit({"docs/notes/a.md": RUNBOOK, "docs/b.md": "# B\n"})
    Path("docs/notes/a.md").unlink()
    commit({"docs/notes/.meta.yml": "private: true\n", "docs/b.md": "---\nprivate: true\n---\n# B\n"})
    said = refuse()
    assert list_places(said) == ["docs/b.md", "docs/notes/a.md"]
    assert said.count(first) == 2


@pytest.mark.usefixtures("site")
def test_the_picture_of_a_page_that_git_ignores_is_private():
    take_photo("docs/assets/rack.jpg", has_position=False)
    commit({".gitignore": "values.txt\nrestore.md\n", "docs/runbooks/restore.md": "![](../assets/rack.jpg)\n"})
    assert list_places(refuse()) == ["docs/assets/rack.jpg"]
    commit({"docs/work.md": "# Work\n\n![](assets/rack.jpg)\n"})
    push()


def test_a_private_file_that_was_moved_or_copied_is_stopped_as_in_a_build(site):
    take_photo("docs/runbooks/rack.jpg", has_position=False)
    commit({".gitignore": "values.txt\n/docs/runbooks/\n", "docs/runbooks/restore.md": f"{RUNBOOK}![](rack.jpg)\n"})
    site.write("docs/runbooks/keys.md", "# Keys\n\nThe spare key is under the mat.\n")
    site.succeed("build")
    Path("docs/runbooks/keys.md").rename("docs/keys.md")
    shutil.copy("docs/runbooks/rack.jpg", "docs/copy.jpg")
    commit()
    assert list_places(refuse()) == ["docs/copy.jpg", "docs/keys.md"]


def test_the_dump_that_the_site_reads_is_private(site):
    configure(site, sources={"kubernetes": {"dump": "cluster.json"}})
    commit({"cluster.json": Path("../dump.json").read_bytes()})
    assert "cluster.json: a dump of your cluster" in refuse()


@pytest.mark.usefixtures("site")
def test_a_dump_that_the_site_no_longer_reads_is_private_too():
    node = {"apiVersion": "v1", "kind": "Node", "status": {"nodeInfo": {"kubeletVersion": "v1.34.0"}}}
    dump = {"apiVersion": "v1", "items": [node], "kind": "List"}
    page = f"# Nodes\n\n```yaml\n{yaml.safe_dump(dump)}```\n"
    commit({"old.json": json.dumps(dump, indent=2), "old.yaml": yaml.safe_dump(dump), "docs/nodes.md": page})
    assert list_places(refuse()) == ["old.json", "old.yaml"]


@pytest.mark.usefixtures("site")
def test_the_way_out_leaves_a_public_page_of_a_private_folder_in_git():
    commit({"docs/runbooks/a.md": RUNBOOK, "docs/runbooks/guests.md": "---\nprivate: false\n---\n# Guests\n"})
    said = refuse()
    follow(said, "git reset")
    follow(said, "printf")
    commit()
    push()
    assert git("ls-files", "docs/runbooks").split() == ["docs/runbooks/.meta.yml", "docs/runbooks/guests.md"]


def test_the_way_out_covers_every_private_page_and_leaves_a_site_that_builds(site):
    marked = "---\nprivate: true\n---\n# Mine\n"
    files = {"docs/runbooks/a.md": RUNBOOK, "docs/runbooks/db/b.md": "# B\n", "docs/my [1].md": marked}
    commit({".gitignore": "values.txt", "docs/work.md": "# Work\n\n[How](runbooks/a.md)\n", **files})
    said = refuse()
    follow(said, "git reset")
    for command in re.findall(r"^ +(printf .*)", said, re.MULTILINE):
        subprocess.run(command, shell=True, check=True)  # noqa: S602
    assert re.findall(r"^ +(/.*)", said, re.MULTILINE) == [r"/my \[1\].md", "/runbooks/"]
    configure(site, private_docs="/runbooks/")
    commit()
    push()
    assert not {"values.txt", *files} & set(git("ls-files").splitlines())

    git("clean", "-xfd", "--exclude=values.txt")
    assert Path("docs/runbooks/a.md").read_text() == RUNBOOK
    shutil.rmtree("docs/runbooks")
    site.succeed("build")


def test_names_only_count_in_published_text(site):
    text = f"On {NODE}, {HIDDEN} serves {HOST} at 192.168.7.11."
    configure(site, exposure={"internet": [HOST]})
    files = {
        "README.md": text,
        "docs/draft.md": f"---\ndraft: true\n---\n{text}\n",
        "docs/todo.md": f"# Later\n\nTODO: {text}\n",
        "docs/work.md": f"---\napplications: [{HIDDEN}]\n---\n# Work\n\n[My books](app:{HIDDEN})\n",
        f"docs/apps/{HIDDEN}.md": text,
        "docs/runbooks/.meta.yml": f"# {text}\nprivate: true\n",
    }
    commit(files, message=text)
    push()
    commit({"docs/new.md": f"# New\n\nSee {HOST}.\nIt has {HIDDEN}.\nAt 192.168.7.12.\n", f"docs/{HIDDEN}.md": "# A\n"})
    assert set(list_places(refuse())) == {f"docs/{HIDDEN}.md", "docs/new.md:3", "docs/new.md:4", "docs/new.md:5"}


def test_the_profile_is_published_text(site):
    configure(site, portfolio={"lead": f"I run {NODE}"})
    commit()
    line = site.read("mkdocs.yml").splitlines().index(f"      lead: I run {NODE}") + 1
    assert list_places(refuse()) == [f"mkdocs.yml:{line}"]


def test_a_draft_counts_once_a_later_commit_publishes_it(site):
    config = site.read("mkdocs.yml")
    commit({"mkdocs.yml": f"{config}draft_docs: /a.md\n", "docs/a.md": NODE})
    commit({"mkdocs.yml": config})
    assert list_places(refuse()) == ["docs/a.md:1"]


def test_encrypted_files_pass(site):
    site.succeed("snapshot")
    disguised = base64.b64encode(f"{WORD} {LOGIN}".encode()).decode()  # as if by chance
    value = f"ENC[AES256_GCM,data:{disguised},iv:{disguised},tag:{disguised},type:str]"
    files = {
        "docs/runbooks/crypt.md": b"\0GITCRYPT\0" + LOGIN.encode(),
        "docs/runbooks/sops.md": json.dumps({"data": value, "sops": {"mac": value}}),
        "secret.sops.yaml": f"kind: Secret\nstringData:\n  password: {value}\nsops:\n  mac: {value}\n",
        "old/history.jsonl": f'{{"encrypted":"{disguised}","key":"a"}}\n',
    }
    commit(files)
    push()


@pytest.mark.usefixtures("site")
def test_a_file_counts_as_git_stores_it():
    git("config", "filter.crypt.clean", r"printf '\0GITCRYPT\0'; gzip -n")
    git("config", "filter.crypt.smudge", "tail -c +11 | gunzip")
    commit({".gitattributes": "docs/runbooks/*.md filter=crypt\n", "docs/runbooks/restore.md": LOGIN})
    push()


def test_what_the_owner_accepted_for_the_gate_passes(site):
    exempt = {"file": "net/index.html", "kind": "private-address", "value": "192.168.7.*", "reason": "an example"}
    configure(site, exempt=[exempt])
    accepted = ["nas.home.arpa", write_entry("password", SECRET.lower())]
    site.write("public.yml", yaml.safe_dump({"audit": "hide", "text": accepted}))
    commit({"docs/net.md": f"# Net\n\n192.168.7.11 is nas.home.arpa.\n\n{LOGIN}\n"})
    push()
    commit({"docs/other.md": "# Other\n\n192.168.7.11\n"})
    assert list_places(refuse()) == ["docs/other.md:3"]


def test_a_line_that_the_owner_accepted_in_a_review_passes(site):
    site.write("docs/a.md", f"# A\n\nI  keep {ALIASED}.\n")
    run_in_terminal(site, "review", {"only a word": "yes"})
    commit()
    push()
    commit({"docs/b.md": f"# B\n\nI run {ALIASED}.\n"})
    assert list_places(refuse()) == ["docs/b.md:3"]


def test_no_claim_link_draft_or_plugin_stops_a_push(site):
    configure(site, hooks=["warns.py"])
    claim = {"id": "many", "says": "Many nodes", "measure": "nodes.total", "expect": "> 100"}
    files = {
        "warns.py": "raise SystemExit('no Git log')\n",
        "claims.yml": yaml.safe_dump([claim]),
        "docs/links.md": "# Links\n\n[Gone](gone.md), [draft](draft.md), {{ broken\n",
        "docs/draft.md": "---\ndraft: true\n---\n# Draft\n",
    }
    commit(files)
    assert "✗" not in push()


# --- which commits


@pytest.mark.usefixtures("site")
def test_a_secret_that_was_removed_again_stops_the_push_until_the_advice_is_followed():
    commit({"docs/before.md": "# Before\n"})
    first = commit({"docs/a.md": f"# A\n\n{LOGIN}\n", "docs/runbooks/restore.md": RUNBOOK})
    commit({"docs/a.md": "# A\n"})
    said = refuse()
    assert re.search(rf"docs/a\.md:3: .*, in commit {first}", said)
    follow(said, "git reset")
    follow(said, "printf")
    commit()
    push()
    assert Path("docs/runbooks/restore.md").read_text() == RUNBOOK
    assert SECRET not in git("-C", "../remote.git", "log", "--patch")


def test_a_first_push_can_be_started_again(unpushed):
    unpushed.write("docs/a.md", LOGIN)
    git("add", "--all")
    git("commit", "--amend", "--message=Start")
    commit({"docs/a.md": "# A\n"})
    follow(refuse(), "git update-ref")
    commit()
    push()


def test_the_commits_count_and_not_the_files_on_disk(site):
    commit({"docs/a.md": "# A\n"})
    site.write("docs/a.md", f"{NODE} {LOGIN}")
    site.write("docs/runbooks/restore.md", RUNBOOK)
    push()
    commit({"docs/a.md": NODE})
    site.write("docs/a.md", "# A\n")
    assert "docs/a.md:1" in list_places(refuse())


@pytest.mark.usefixtures("site")
def test_each_pushed_ref_is_checked():
    git("switch", "--create", "notes")
    commit({"notes.txt": LOGIN})
    git("tag", "--annotate", "--message=One", "v1")
    git("switch", "main")
    commit({"docs/a.md": "# A\n"})
    for refs in (["main", "notes"], ["v1"], ["--force", "notes:main"]):
        assert list_places(refuse("origin", *refs)) == ["notes.txt:1"]
    push("origin", "main", "main:other")
    push("origin", "--delete", "other")


@pytest.mark.usefixtures("site")
def test_a_merge_is_checked_with_its_branch_and_its_own_changes():
    git("switch", "--create", "notes")
    commit({"a.txt": LOGIN})
    commit({"a.txt": "Nothing"})
    git("switch", "main")
    commit({"b.txt": "Nothing"})
    git("merge", "--no-commit", "notes")
    commit({"c.txt": WORD})
    said = refuse()
    assert list_places(said) == ["a.txt:1", "c.txt:1"]
    follow(said, "git reset")
    commit({"c.txt": "Nothing"})
    push()


@pytest.mark.usefixtures("site")
def test_the_messages_of_commits_and_tags_are_checked():
    git("tag", "--annotate", f"--message=For {WORD}", "v1")
    assert "the message of refs/tags/v1 has one of your private_values" in refuse("origin", "v1")
    first = commit(message=f"Set the {LOGIN}")
    assert f"commit {first}: its message has" in refuse()


@pytest.mark.usefixtures("site")
def test_what_the_remote_has_is_not_judged_again():
    page = f"# A\n\n{NODE} has {LOGIN}\n\nOne.\n"
    take_photo("docs/rack.jpg")
    commit({"docs/a.md": page, "docs/b.md": "# B\n", "docs/runbooks/restore.md": RUNBOOK})
    push("--no-verify")
    commit({"docs/a.md": f"Edited.\n\n{page}", "docs/b.md": "---\nprivate: true\n---\n# B\n"})
    git("mv", "docs/a.md", "docs/moved.md")
    git("mv", "docs/rack.jpg", "docs/moved.jpg")
    git("mv", "docs/runbooks/restore.md", "docs/runbooks/moved.md")
    commit()
    push("origin", "HEAD:refs/heads/new")
    push()
    git("reset", "--soft", "HEAD~3")
    commit()
    push("--force")
    commit({"docs/moved.md": f"{page}{HOST}\n", "docs/runbooks/moved.md": f"{RUNBOOK}Then start it.\n"})
    assert set(list_places(refuse())) == {"docs/moved.md:6", "docs/runbooks/moved.md"}


@pytest.mark.usefixtures("site")
def test_a_branch_that_moved_on_the_remote_still_counts():
    commit({"a.txt": LOGIN})
    push("--no-verify")
    git("clone", "../remote.git", "../other")
    git("-C", "../other", "commit", "--allow-empty", "--message=Elsewhere")
    git("-C", "../other", "push")
    commit({"b.txt": "Nothing"})
    push("origin", "HEAD:refs/heads/new")


@pytest.mark.usefixtures("unpushed")
def test_a_new_address_of_a_remote_has_nothing_yet(remote):
    git("init", "--bare", "../private.git")
    git("remote", "set-url", "origin", "../private.git")
    commit({"docs/runbooks/restore.md": RUNBOOK})
    follow(refuse(), "git config")
    push()
    git("remote", "set-url", "origin", remote)
    assert list_places(refuse("origin", "main:new")) == ["docs/runbooks/restore.md"]


def test_each_site_of_a_repository_is_judged_in_its_own_folder(site):
    for name in ("one", "two"):
        inner = SmallSite(site.folder / "sites" / name)
        configure(inner, private_values=[], sources={"kubernetes": {"dump": "../../../dump.json"}})
    git("rm", "mkdocs.yml")
    Path(".git/hooks/pre-push").unlink()
    for name in ("one", "two"):
        install_hook(SmallSite(site.folder / "sites" / name))
    commit()
    commit({"apps/secret.yaml": LOGIN}, message=LOGIN)
    push()
    commit({"sites/two/docs/a.md": NODE})
    assert list_places(refuse()) == ["sites/two/docs/a.md:1"]


@pytest.mark.usefixtures("site")
def test_a_branch_without_the_site_neither_hides_a_leak_nor_stops_its_own_push():
    commit({"docs/a.md": NODE})
    git("switch", "--orphan", "other")
    Path("values.txt").unlink()
    commit({"notes.txt": "Nothing"})
    push()
    assert "Check out a branch that has the site" in refuse("origin", "main")


# --- who can read the remote


@pytest.mark.parametrize(("status", "is_checked"), [(401, False), (403, True), (404, True), (503, True)])
@pytest.mark.usefixtures("site")
def test_only_a_server_that_asks_for_a_login_counts_as_private(status, is_checked):
    commit({"docs/runbooks/restore.md": RUNBOOK})
    with serving(lambda _: Answer(status=status), Faults()) as url:
        assert run_hook(f"{url}/me/web.git".replace("//", "//me:token@")).returncode == is_checked


def run_hook(url):
    refs = f"refs/heads/main {git('rev-parse', 'HEAD')} refs/heads/main {git('rev-parse', 'origin/main')}\n"
    return subprocess.run([".git/hooks/pre-push", url, url], input=refs, capture_output=True, text=True, check=False)


@pytest.mark.usefixtures("site")
def test_a_server_that_never_answers_is_checked():
    commit({"docs/runbooks/restore.md": RUNBOOK})
    with socket.create_server(("127.0.0.1", 0)) as silent:
        said = run_hook(f"http://me:token@127.0.0.1:{silent.getsockname()[1]}/web.git").stderr
    assert list_places(said) == ["docs/runbooks/restore.md"]
    assert "token" not in said


@pytest.mark.usefixtures("site")
def test_a_remote_behind_ssh_is_checked_until_the_owner_says_that_it_is_private(tmp_path):
    git("config", "core.sshCommand", "sh -c 'eval \"$2\"' ssh")  # runs Git's command here
    git("config", "ssh.variant", "simple")
    git("remote", "set-url", "origin", f"git@127.0.0.1:{tmp_path}/remote.git")
    commit({"docs/runbooks/restore.md": RUNBOOK})
    follow(refuse(), "git config")
    push()


# --- installing it


@pytest.mark.parametrize("options", ["--deploy none", "--team", "--deploy image --image r.example.net/me/web --hook"])
def test_what_init_writes_passes_its_first_push(tmp_path, monkeypatch, remote, options):
    site = SmallSite(tmp_path / "new")
    site.folder.mkdir()
    monkeypatch.chdir(site.folder)
    write_cluster()
    if "--hook" in options:
        git("init")
        git("remote", "add", "origin", "https://github.com/me/web")
    said = site.succeed("init", ".", "--from", "../dump.json", "--name", "Ann", "--yes", *options.split())
    assert "Added .git/hooks/pre-push" in said
    site.succeed("snapshot")
    commit()
    push(remote, "HEAD")
    commit({"docs/runbooks/restore.md": RUNBOOK})
    refuse(remote, "HEAD")


def test_in_another_repository_the_hook_is_only_offered(tmp_path, monkeypatch):
    site = SmallSite(tmp_path / "old")
    site.write("mkdocs.yml", "site_name: Old\n")
    site.write("docs/index.md", "# Old\n")
    monkeypatch.chdir(site.folder)
    write_cluster()
    git("init")
    assert "kubefolio init --hook" in site.succeed("init", "--from", "../dump.json", "--yes")
    assert not Path(".git/hooks/pre-push").exists()


@pytest.mark.parametrize("folder", [".git/hooks", "../shared"])
def test_another_hook_stays_and_still_gets_the_refs_after_our_line(site, folder):
    Path(".git/hooks/pre-push").unlink()
    hook = Path(folder, "pre-push")
    if folder == "../shared":
        git("config", "core.hooksPath", folder)
        assert "put this line first" in install_hook(site)
        assert not hook.exists()
    site.write(str(hook), "#!/bin/sh\ncat > ../refs\n")
    line = re.search(r"\+ (.*)", install_hook(site))[1]
    assert hook.read_text() == "#!/bin/sh\ncat > ../refs\n"
    hook.write_text(f"#!/bin/sh\n{line}\ncat > ../refs\n")
    hook.chmod(0o755)
    first = commit()
    push()
    assert first in Path("../refs").read_text()
    commit({"a.txt": LOGIN})
    refuse()


def test_the_earlier_hook_checks_commits_until_init_replaces_it(site):
    Path(".git/hooks/pre-push").unlink()
    script = (OLD_HOOK / "kubefolio-site-check.sh").read_text()
    site.write(".git/kubefolio-site-check.sh", script.replace("python3 -m kubefolio", shlex.join(forked("kubefolio"))))
    Path(shutil.copy(OLD_HOOK / "pre-commit", ".git/hooks")).chmod(0o755)
    commit({"docs/new.md": "# New\n\n[Gone](gone.md)\n"})
    with pytest.raises(subprocess.CalledProcessError) as stopped:
        commit({"docs/new.md": NODE, "docs/runbooks/restore.md": RUNBOOK})
    assert list_places(stopped.value.stderr) == ["docs/new.md:1", "docs/runbooks/restore.md"]
    follow(stopped.value.stderr, "git config")
    commit({"docs/new.md": "# New\n"})
    assert "To replace it by one that checks pushes" in site.run("doctor").output
    install_hook(site)
    assert [file.name for file in Path(".git").rglob("*") if file.name in ("pre-commit", "pre-push")] == ["pre-push"]


@pytest.mark.parametrize("variable", ["PRE_COMMIT_TO_REF", "PRE_COMMIT_LOCAL_BRANCH"])
def test_pre_commit_can_run_the_check_before_a_push(site, remote, monkeypatch, request, variable):
    hooks = yaml.safe_load((request.config.rootpath / ".pre-commit-hooks.yaml").read_text())
    _, *arguments = next(hook["entry"] for hook in hooks if hook["id"] == "kubefolio-check").split()
    monkeypatch.setenv("PRE_COMMIT_REMOTE_URL", remote)
    monkeypatch.setenv(variable, "refs/heads/main")
    commit({"a.txt": "Nothing"})
    site.succeed(*arguments)
    commit({"a.txt": LOGIN})
    commit({"a.txt": "Nothing"})
    assert list_places(site.refuse(*arguments)) == ["a.txt:1"]
