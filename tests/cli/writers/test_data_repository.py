"""Each pipeline fetches one file from the collector's repository, and doctor says what that repository needs."""

import os
import subprocess
from pathlib import Path

import pyrage
import pytest
import yaml

from kubefolio.cli.deploy.data_repository import check_data_repository
from kubefolio.cli.deploy.fetch_data import address_like_origin, refresh_data
from kubefolio.cli.deploy.own_pipeline import check_own_pipeline
from kubefolio.cli.options import CONFIG
from kubefolio.collect.reading.collected import MAX_BYTES, open_newest, read_branch
from kubefolio.config.load import load_settings
from kubefolio.privacy.encryption import derive_identity, encrypt
from kubefolio.support.errors import SnapshotError
from tests.cli.writers.own_site import follow_advice
from tests.cli.writers.test_beside import git, load
from tests.cli.writers.test_collector_files import VALUES, start  # noqa: F401
from tests.cli.writers.test_private_release import init
from tests.engines.sites import SmallSite
from tests.privacy.test_encrypted_snapshot import KEY, OTHER_KEY, VARIABLE
from tests.real.servers.git import running_code_host

pytestmark = pytest.mark.slow

SNAPSHOT = Path("snapshot.age")
DATA = "me/notes-snapshots"


@pytest.fixture
def host(tmp_path):
    """Return the address of a code host, which has no repository yet."""
    with running_code_host(tmp_path / "host", {"to-read": {DATA: "read"}}) as url:
        yield url


@pytest.fixture
def set_up(start, host, monkeypatch):  # noqa: F811
    """Return a function that adds a collector to a site of GitHub or GitLab, with its data on our code host."""
    monkeypatch.setenv(VARIABLE, KEY)
    monkeypatch.delenv("CI", raising=False)

    def set_up_site(way="pages", site_host="github.com", folder="."):
        start(site_host, folder)
        init("--deploy", way, "--collector")
        VALUES.write_text(VALUES.read_text().replace(f"https://{site_host}/{DATA}", f"{host}/{DATA}"))
        return init("--deploy", way)

    return set_up_site


@pytest.fixture
def data(tmp_path):
    """Return the work tree of the data repository, which has no commit yet."""
    git("init", tmp_path / "host" / DATA)
    return tmp_path / "host" / DATA


def push(data, branch="snapshots/site"):
    git("-C", data, "checkout", "-B", branch)
    git("-C", data, "add", "--all")
    git("-C", data, "commit", "--message=facts")


def fetch(command="sh vendor/kubefolio-ci.sh snapshots", **variables):
    """Run a pipeline's step, in the repository's root."""
    root = git("rev-parse", "--show-toplevel")
    environment = os.environ | variables
    return subprocess.run(
        ["sh", "-ec", command], cwd=root, env=environment, capture_output=True, text=True, check=False
    )


def check():
    return list(check_data_repository(load_settings(CONFIG)))


def find_fetch_step(pipeline):
    """Return the command that fetches the data, and the variables that it gets on a host with a private repository."""
    for job in load(pipeline).get("jobs", {}).values():
        for step in job["steps"]:
            if "kubefolio-ci.sh snapshots" in step.get("run", ""):
                assert step["env"] == {"KUBEFOLIO_DATA_TOKEN": "${{ secrets.KUBEFOLIO_DATA_TOKEN }}"}
                return step["run"], {"KUBEFOLIO_DATA_TOKEN": "to-read", "GITHUB_OUTPUT": os.devnull}
    commands = [command for job in load(pipeline).values() for command in job.get("script", ())]
    (command,) = (command for command in commands if "kubefolio-ci.sh snapshots" in command)
    return command, {"CI_JOB_TOKEN": "to-read"}


@pytest.mark.parametrize(
    ("way", "site_host", "folder", "pipeline"),
    [
        ("pages", "github.com", ".", ".github/workflows/site.yml"),
        ("image", "github.com", "web", "../.github/workflows/kubefolio-web-site-image.yml"),
        ("own", "github.com", ".", ".github/workflows/image.yml"),
        ("pages", "gitlab.com", "web", "../.gitlab/kubefolio-web.yml"),
        ("image", "gitlab.com", ".", ".gitlab-ci.yml"),
    ],
)
def test_each_pipeline_fetches_the_snapshot_and_nothing_else(set_up, data, way, site_host, folder, pipeline):
    follow_advice(Path(), set_up(way, site_host, folder))
    branch = "snapshots/site" if folder == "." else "snapshots/site-web"
    (data / "private").touch()
    (data / SNAPSHOT).write_text("the data, $Id$\n")
    (data / ".gitattributes").write_text("* ident export-ignore\n")
    (data / "history.jsonl").write_text("forged")
    (data / "mkdocs.yml").write_text("hooks: [forged.py]")
    push(data, branch)
    git("-C", data, "tag", "v1")
    before = git("status", "--porcelain", "--ignored", "-uall"), git("count-objects", "-v"), git("for-each-ref")

    command, variables = find_fetch_step(pipeline)
    assert "The collector's repository can't be read" in fetch(command).stderr
    assert fetch(command, **variables).returncode == 0
    assert read_branch(SNAPSHOT) == (branch, b"the data, $Id$\n")
    assert (
        git("status", "--porcelain", "--ignored", "-uall"),
        git("count-objects", "-v"),
        git("for-each-ref"),
    ) == before


def test_a_missing_or_empty_repository_has_a_clear_outcome(set_up, host, tmp_path):
    set_up()
    git("remote", "set-url", "origin", f"{host}/me/notes")
    stopped = fetch()
    assert (stopped.returncode, "Create it, or let CI read it" in stopped.stderr) == (1, True)
    (finding,) = check()
    assert (finding.level, f"{DATA} doesn't exist" in finding.text) == ("error", True)

    git("init", tmp_path / "host" / DATA)
    empty = fetch()
    assert (empty.returncode, empty.stdout) == (0, "The collector hasn't pushed yet\n")
    assert [finding.text for finding in check()] == [f"{DATA} asks for no login, so CI needs no token to read it"]


def test_on_gitlab_doctor_creates_the_repository_and_lets_the_job_token_read_it(set_up, host, tmp_path):
    set_up("pages", "gitlab.com")
    git("remote", "set-url", "origin", f"{host}/me/notes")
    (finding,) = check()
    assert finding.next.startswith(f"glab repo create {DATA} --private --readme\n")
    git("init", tmp_path / "host" / DATA)
    (tmp_path / "host" / DATA / "private").touch()
    git("remote", "set-url", "origin", f"{host.replace('://', '://me:to-read@')}/me/notes")
    (finding,) = check()
    assert finding.text.endswith("Job token permissions, add me/notes")


@pytest.mark.parametrize("kind", ["link", "folder", "submodule", "plain", "empty", "huge"])
def test_what_is_not_a_snapshots_file_is_refused(set_up, data, kind):
    set_up()
    file = data / SNAPSHOT
    if kind == "link":
        file.symlink_to("../../../dump.json")
    elif kind == "folder":
        file.mkdir()
        (file / SNAPSHOT).write_text("data")
    elif kind == "submodule":
        git("init", file)
        git("-C", file, "commit", "--allow-empty", "--message=data")
    elif kind == "plain":
        file.with_suffix(".json").write_text("{}")
    else:
        file.write_bytes(bytes(MAX_BYTES + 1 if kind == "huge" else 0))
    push(data)
    stopped = fetch()
    assert (stopped.returncode, "has no file snapshot.age of up to 100 MiB" in stopped.stderr) == (1, True)
    (finding,) = check()
    assert finding.next.endswith(f"{DATA} --delete snapshots/site")
    assert read_branch(SNAPSHOT) == ("", b"")


def test_the_token_without_the_key_forges_nothing_and_the_laptop_fetches_for_itself(set_up, data):
    set_up()
    SmallSite(Path()).succeed("review", "--yes")
    settings = load_settings(CONFIG)
    SmallSite(Path()).succeed("snapshot", "../real.age")
    real = Path("../real.age").read_bytes()
    (data / SNAPSHOT).write_bytes(real)
    push(data)
    refresh_data()
    assert open_newest(SNAPSHOT, settings.aliases).facts.edition == "public"

    # age only needs the recipient to encrypt, so no file that can be read without the key may have it.
    recipient = str(pyrage.x25519.Identity.from_str(derive_identity(KEY.encode())).to_public()).encode()
    assert not [file for file in Path("..").rglob("*") if file.is_file() and recipient in file.read_bytes()]

    header = real[: real.index(b"\n", real.index(b"\n--- ") + 1) + 1]
    of_other_key = encrypt(b"{}", OTHER_KEY.encode())
    for forged in (b'{"edition": "public"}', of_other_key, header + of_other_key[len(header) :], real[:-1]):
        (data / SNAPSHOT).write_bytes(forged)
        push(data)
        assert fetch().returncode == 0
        with pytest.raises(SnapshotError, match=r"snapshots/site"):
            open_newest(SNAPSHOT, settings.aliases)
        assert [finding.level for finding in check()] == ["error"]

    git("-C", data, "branch", "--move", "main")
    refresh_data()
    assert read_branch(SNAPSHOT) == ("", b""), "else the old key's file would stop builds after a change of the key"


@pytest.mark.parametrize(
    ("origin", "address"),
    [
        ("git@github.com:me/notes.git", f"git@github.com:{DATA}"),
        ("ssh://git@ssh.github.com:443/me/notes", f"ssh://git@ssh.github.com:443/{DATA}"),
        ("https://github.com/me/notes.git", f"https://github.com/{DATA}"),
        ("git@gitlab.com:me/notes.git", f"https://github.com/{DATA}"),
    ],
)
def test_the_laptop_reaches_the_data_as_it_reaches_the_site(tmp_path, monkeypatch, origin, address):
    monkeypatch.chdir(tmp_path)
    git("init")
    git("remote", "add", "origin", origin)
    assert address_like_origin(f"https://github.com/{DATA}") == address


def test_doctor_notices_a_pipeline_that_does_not_fetch(set_up, data):  # noqa: ARG001
    set_up()
    workflow = Path(".github/workflows/site.yml")
    workflow.write_text(workflow.read_text().replace("sh vendor/kubefolio-ci.sh snapshots", "ls"))
    assert [finding.file for finding in check() if finding.level == "error"] == [str(workflow)]


def test_doctor_prints_the_step_for_an_own_pipeline_that_lacks_it(set_up):
    follow_advice(Path(), set_up("own"))
    assert [finding.level for finding in check_own_pipeline(load_settings(CONFIG))] == ["ok", "skipped"]
    workflow = Path(".github/workflows/image.yml")
    workflow.write_text(workflow.read_text().replace("sh vendor/kubefolio-ci.sh snapshots", "ls"))
    finding, _ = check_own_pipeline(load_settings(CONFIG))
    assert finding.level == "error"
    assert "+       - run: sh vendor/kubefolio-ci.sh snapshots\n" in finding.text


@pytest.mark.parametrize(("way", "name"), [("pages", "site.yml"), ("own", "image.yml")])
def test_a_scheduled_run_keeps_its_schedule_and_deploys_the_same_commit_by_dispatch(set_up, tmp_path, way, name):
    follow_advice(Path(), set_up(way))
    workflow = yaml.safe_load(Path(".github/workflows", name).read_text())
    job = workflow["jobs"].pop("schedule")
    assert (job["if"], job["permissions"]) == ("github.event_name == 'schedule'", {"actions": "write"})
    assert not any("actions" in other.get("permissions", {}) for other in workflow["jobs"].values())
    (step,) = job["steps"]
    (tmp_path / "gh").write_text('#!/bin/sh\necho "$@"\n')
    (tmp_path / "gh").chmod(0o755)
    variables = {"GITHUB_REPOSITORY": "me/notes", "GITHUB_REF_NAME": "main", "PATH": f"{tmp_path}:{os.environ['PATH']}"}
    calls = fetch(step["run"], GITHUB_WORKFLOW_REF=f"me/notes/.github/workflows/{name}@refs/heads/main", **variables)
    api = f"repos/me/notes/actions/workflows/{name}"
    dispatch = [f"api --method POST {api}/dispatches --raw-field ref=main"] if way == "pages" else []
    assert calls.stdout.splitlines() == [*dispatch, f"api --method PUT {api}/enable"]


def test_a_snapshot_of_a_newer_release_is_no_reason_to_delete_the_history(set_up, data):
    set_up()
    SmallSite(Path()).succeed("review", "--yes")
    (data / SNAPSHOT).write_bytes(encrypt(b'{"format": 99}', KEY.encode()))
    push(data)
    (finding,) = check()
    assert finding.text.endswith("Upgrade kubefolio")
    assert not finding.next
    with pytest.raises(SnapshotError, match=r"Upgrade kubefolio$"):
        open_newest(SNAPSHOT, load_settings(CONFIG).aliases)


def test_doctor_keeps_the_dispatched_run_from_cancelling_the_one_that_alerts(set_up):
    follow_advice(Path(), set_up("own"))
    workflow = Path(".github/workflows/image.yml")
    pages = "      - uses: actions/deploy-pages@v4\nconcurrency:\n  group: pages\n  cancel-in-progress: true\n"
    workflow.write_text(workflow.read_text() + pages)
    finding, _ = check_own_pipeline(load_settings(CONFIG))
    assert "+ cancel-in-progress: false" in finding.text
