"""Reading a repository: folders, commits, remotes, symlinks, limits, cache and history."""

from __future__ import annotations

import os
import re
import socket
import stat
import time
from pathlib import Path

import msgspec
import pytest

from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.git import explain_fetch
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import GitopsFacts, read
from kubefolio.support.errors import SourceError
from tests.sources.gitops.conftest import GitFolder, World, write
from tests.sources.gitops.manifests import DEPLOYMENT, application, in_folder, of_chart

FILES = {"a.yaml": application("a", in_folder("svc")), "svc/d.yaml": DEPLOYMENT}


def test_facts_survive_json(world: World) -> None:
    facts = world(FILES | {"bad.yaml": "a: [\n"})
    assert msgspec.json.decode(msgspec.json.encode(facts), type=GitopsFacts) == facts


def test_committed_and_uncommitted_files_give_the_same_facts(repository: GitFolder, tmp_path: Path) -> None:
    commit = repository.commit(FILES, "all")
    plain = read(GitopsSettings(url=str(write(tmp_path / "repository2", FILES))), None)
    for settings in (
        GitopsSettings(url=str(repository.root)),
        GitopsSettings(url=str(repository.root), ref="main"),
        GitopsSettings(url=repository.root.as_uri()),
        GitopsSettings(url=repository.root.as_uri(), ref="main"),
    ):
        facts = read(settings, None)
        assert (facts.declared, facts.documents, facts.problems) == (plain.declared, plain.documents, plain.problems)
        assert (facts.repository.commit, facts.repository.url) == (commit, "repository")
    assert (plain.repository.commit, plain.history, plain.repository.files) == ("", None, 2)


def test_uncommitted_changes_are_read_and_ignored_files_are_not(repository: GitFolder) -> None:
    repository.commit(FILES | {".gitignore": "build/\n"}, "all")
    write(repository.root, {"b.yaml": application("b", of_chart("c")), "build/c.yaml": application("c", of_chart("c"))})
    assert [a.name for a in read(GitopsSettings(url=str(repository.root)), None).declared] == ["a", "b"]
    assert [a.name for a in read(GitopsSettings(url=str(repository.root), ref="HEAD"), None).declared] == ["a"]


@pytest.mark.parametrize("settings", [{"ref": "nope"}, {"path": "nowhere"}, {"path": "../.."}, {"ref": "--help"}])
def test_a_missing_path_or_ref_is_one_line(repository: GitFolder, settings: dict[str, str]) -> None:
    repository.commit(FILES, "all")
    with pytest.raises(SourceError, match=r"^gitops: ") as caught:
        read(GitopsSettings(url=str(repository.root), **settings), None)
    assert "\n" not in str(caught.value)


def test_a_missing_folder_is_reported_without_its_path(tmp_path: Path) -> None:
    with pytest.raises(SourceError, match="nowhere") as caught:
        read(GitopsSettings(url=str(tmp_path / "nowhere")), None)
    assert str(tmp_path) not in str(caught.value)


def test_credentials_are_in_no_message_and_no_command_line() -> None:
    settings = GitopsSettings(url="http://me:hunter2@127.0.0.1:1/x.git", timeout_s=20)
    with pytest.raises(SourceError) as caught:
        read(settings, None)
    assert "hunter2" not in str(caught.value)
    remote = git.parse_remote(settings.url)
    assert "hunter2" not in remote.url
    assert any("Authorization" in value for value in git.environment(remote).values())


@pytest.mark.parametrize(
    ("stderr", "reason"),
    [
        ("fatal: unable to access 'https://h/x/': Could not resolve host: h", "its name is not known"),
        ("fatal: Authentication failed for 'https://h/x/'", "access was denied"),
        ("fatal: could not read Username for 'https://h': terminal prompts disabled", "access was denied"),
        ("git@h: Permission denied (publickey).\nfatal: Could not read from remote repository.", "access was denied"),
        ("Host key verification failed.", "its server's key or certificate is not trusted"),
        ("fatal: couldn't find remote ref nope", "it has no such branch, tag or commit"),
        ("fatal: repository 'https://h/x/' not found", "there is none at its address"),
        ("fatal: repository 'https://h/certificates/' not found", "there is none at its address"),
        ("ssh: connect to host h port 22: Connection timed out", "its server did not answer"),
        ("fatal: what nobody foresaw of h", ""),
    ],
)
def test_a_failed_fetch_has_a_public_reason_without_names(stderr: str, reason: str) -> None:
    said = explain_fetch(stderr.encode())
    assert said == f"the repository could not be fetched{reason and ': '}{reason}"


def test_the_public_reason_has_no_host(tmp_path: Path) -> None:
    for url in ("http://127.0.0.1:1/team/x.git", "ssh://git@host.invalid/team/x", str(tmp_path / "team")):
        with pytest.raises(SourceError) as caught:
            read(GitopsSettings(url=url, timeout_s=20), None)
        assert re.fullmatch(r"the repository could not be (fetched|read): [a-z' ]+", caught.value.reason)
        assert "team" not in caught.value.reason
        assert "team" in str(caught.value)


def test_hooks_filters_and_submodules_are_not_run(repository: GitFolder, tmp_path: Path) -> None:
    repository.commit(FILES | {".gitattributes": "*.yaml filter=evil\n"}, "all")
    mark = tmp_path / "ran"
    for key in ("filter.evil.smudge", "filter.evil.clean", "core.fsmonitor", "uploadpack.packObjectsHook"):
        repository.git("config", key, f"touch {mark}; cat")
    for name in ("post-checkout", "post-index-change", "reference-transaction"):
        hook = repository.root / ".git" / "hooks" / name
        hook.parent.mkdir(exist_ok=True)
        hook.write_text(f"#!/bin/sh\ntouch {mark}\n")
        hook.chmod(0o755)
    for settings in (
        GitopsSettings(url=str(repository.root)),
        GitopsSettings(url=str(repository.root), ref="main"),
        GitopsSettings(url=repository.root.as_uri()),
    ):
        assert read(settings, tmp_path / "cache").declared
    assert not mark.exists()


def test_symlinks_out_of_the_repository_are_refused(repository: GitFolder, tmp_path: Path) -> None:
    (tmp_path / "outside.yaml").write_text(application("outside", of_chart("c")))
    repository.commit(FILES, "all")
    for name, target in (
        ("evil.yaml", "../outside.yaml"),
        ("abs.yaml", str(tmp_path / "outside.yaml")),
        ("in.yaml", "a.yaml"),
    ):
        (repository.root / name).symlink_to(target)
    (repository.root / "folder").symlink_to(tmp_path)
    repository.commit({}, "links")
    for ref in (None, "main"):
        facts = read(GitopsSettings(url=str(repository.root), ref=ref), None)
        assert [a.name for a in facts.declared] == ["a"]
        assert {p.file for p in facts.problems if p.kind_of_problem == "refused"} == {"abs.yaml", "evil.yaml", "folder"}


def test_a_huge_file_is_reported_and_not_parsed(world: World) -> None:
    facts = world(FILES | {"big.yaml": "a: " + "x" * 4_000_001})
    assert [(p.file, p.kind_of_problem) for p in facts.problems] == [("big.yaml", "limit")]


def test_a_slow_fetch_times_out(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        remote = git.Remote(f"https://127.0.0.1:{silent.getsockname()[1]}/x", "")
        with pytest.raises(SourceError, match="longer than"):
            git.fetch(remote, None, tmp_path / "x.git", timeout_s=0.5, max_bytes=10**6)


@pytest.mark.slow
def test_a_fetch_has_a_size_limit(repository: GitFolder, tmp_path: Path) -> None:
    repository.commit({"x.bin": os.urandom(30_000_000)}, "big")
    with pytest.raises(SourceError, match="would take more than"):
        git.fetch(git.Remote(repository.root.as_uri(), ""), None, tmp_path / "x.git", timeout_s=60, max_bytes=1_000)


def test_only_the_owner_can_open_a_fetched_repository(repository: GitFolder, tmp_path: Path) -> None:
    repository.commit(FILES, "all")
    git.fetch(git.Remote(repository.root.as_uri(), ""), None, tmp_path / "x.git", timeout_s=60, max_bytes=10**6)
    assert (tmp_path / "x.git").stat().st_mode & 0o777 == 0o700


def test_the_cache_may_be_deleted_or_damaged_at_any_time(repository: GitFolder, tmp_path: Path) -> None:
    repository.commit(FILES | {"bad.yaml": "a: [\n"}, "all")
    settings = GitopsSettings(url=str(repository.root))
    cold = read(settings, tmp_path / "cache")
    assert read(settings, tmp_path / "cache") == cold
    for suffix in ("documents", "applications"):
        (kept,) = (tmp_path / "cache" / "gitops").glob(f"*.{suffix}")
        assert stat.S_IMODE(kept.stat().st_mode) == 0o600
        whole = kept.read_bytes()
        assert b"nginx" in whole
        for damage in (b"", b"\x93\x01\x80", whole[:-9], whole.replace(b"nginx", b"httpd")):
            kept.write_bytes(damage)
            assert read(settings, tmp_path / "cache") == cold
        kept.unlink()
        assert read(settings, tmp_path / "cache") == cold


def test_a_commit_changes_the_same_with_and_without_the_cache(repository: GitFolder, tmp_path: Path) -> None:
    def settings_of(host: str) -> str:
        metadata = "metadata: {name: settings, namespace: a}"
        return f"apiVersion: v1\nkind: ConfigMap\n{metadata}\ndata: {{API_URL: 'http://{host}.a.svc'}}\n"

    service = "apiVersion: v1\nkind: Service\nmetadata: {name: one, namespace: a}\n"
    user = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: user, namespace: a}
spec:
  selector: {matchLabels: {}}
  template: {spec: {containers: [{name: main, image: "user:1", envFrom: [{configMapRef: {name: settings}}]}]}}
"""
    other = {"b.yaml": application("b", in_folder("b")), "b/service.yaml": service, "b/d.yaml": DEPLOYMENT}
    commits = (
        FILES | other | {"svc/d.yaml": user, "b/settings.yaml": settings_of("one")},
        {"b/settings.yaml": settings_of("two")},
        {"svc/d.yaml": user.replace("user:1", "user:2")},
        {"svc/e.yaml": DEPLOYMENT},
    )
    settings = GitopsSettings(url=str(repository.root))
    results = set()
    for files in commits:
        repository.commit(files, "change")
        facts = read(settings, None)
        assert read(settings, tmp_path) == read(settings, tmp_path) == facts
        results.add(facts.declared)
    assert len(results) == len(commits)


def test_no_secret_value_reaches_the_cache(repository: GitFolder, tmp_path: Path) -> None:
    secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {key: hunter2}\n"
    repository.commit(FILES | {"s.yaml": secret, "values.yaml": "db: {password: hunter2}\n"}, "all")
    read(GitopsSettings(url=str(repository.root)), tmp_path)
    kept = [file.read_bytes() for file in (tmp_path / "gitops").rglob("*") if file.is_file()]
    assert len(kept) == 3  # the parsed files, the applications, and their history
    assert b"hunter2" not in b"".join(kept)


def test_history_has_the_last_changes(repository: GitFolder) -> None:
    repository.commit(FILES | {"b.yaml": application("b", of_chart("c"))}, "start", "2026-01-05T10:00:00Z")
    repository.commit({"svc/d.yaml": DEPLOYMENT + "# 1\n"}, "one", "2026-01-20T10:00:00Z")
    repository.commit({"svc/d.yaml": DEPLOYMENT + "# 2\n"}, "two\n\nbody", "2026-03-02T10:00:00+02:00")
    repository.commit({"README.md": "x"}, "other", "2026-04-01T00:00:00Z")
    history = read(GitopsSettings(url=str(repository.root)), None).history
    assert history is not None
    first, second = history.applications
    assert (first.name, [commit.subject for commit in first.last[:2]]) == ("a", ["two", "one"])
    assert str(first.last_changed_at) == "2026-03-02 08:00:00+00:00"
    assert (second.name, [commit.subject for commit in second.last]) == ("b", ["start"])


def test_file_names_with_special_characters_are_read(repository: GitFolder) -> None:
    repository.commit({'ü "q"\n.yaml': application("a", of_chart("c"))}, "odd")
    for ref in (None, "main"):
        assert [a.name for a in read(GitopsSettings(url=str(repository.root), ref=ref), None).declared] == ["a"]


def test_a_folder_that_became_a_link_to_a_neighbour_with_a_longer_name_is_not_read(repository: GitFolder) -> None:
    repository.commit({"a.yaml": application("a", of_chart("c")), "more/b.yaml": application("b", of_chart("c"))}, "a")
    neighbour = (repository.root / "more").rename(f"{repository.root}-private")
    (repository.root / "more").symlink_to(neighbour)
    assert [one.name for one in read(GitopsSettings(url=str(repository.root)), None).declared] == ["a"]


def test_a_pause_between_two_files_is_no_time_out(repository: GitFolder, monkeypatch: pytest.MonkeyPatch) -> None:
    repository.commit({"a": "text"}, "a")
    with monkeypatch.context() as patch:
        patch.setattr(git, "TIMEOUT_S", 0.05)
        blobs = git.Blobs(repository.root)
        time.sleep(0.1)
    assert blobs.read(repository.git("rev-parse", "HEAD:a")) == b"text"
    blobs.close()


@pytest.mark.parametrize(
    ("depth", "expected"), [(1, {"notes": [], "wiki": []}), (2, {"notes": [], "wiki": ["Update"]})]
)
def test_a_shallow_clone_does_not_know_what_its_oldest_commit_changed(repository, tmp_path, depth, expected):
    repository.commit({"apps/notes.yaml": application("notes", of_chart("notes"))}, "Add notes")
    repository.commit({"apps/wiki.yaml": application("wiki", of_chart("wiki"))}, "Add wiki")
    repository.commit({"apps/wiki.yaml": application("wiki", of_chart("wiki", "1.1.0"))}, "Update")
    repository.git("clone", "--quiet", f"--depth={depth}", repository.root.as_uri(), str(tmp_path / "shallow"))
    histories = read(GitopsSettings(url=str(tmp_path / "shallow")), None).history.applications
    assert {history.name: [commit.subject for commit in history.last] for history in histories} == expected
