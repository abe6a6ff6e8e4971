"""Private repositories, and where their password can come from."""

from __future__ import annotations

import threading
from base64 import b64encode
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from kubefolio.sources.gitops.files.git import is_public
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from kubefolio.support.errors import SettingsError, SourceError
from tests.sources.gitops.conftest import GitFolder
from tests.sources.gitops.manifests import application, of_chart

TOKEN = "glpat-of-the-owner"


class Private(SimpleHTTPRequestHandler):
    """Serves files if the token is right, with any user name."""

    def do_GET(self) -> None:
        """Send a file, or ask for a password."""
        _, _, sent = (self.headers.get("Authorization") or "").partition(" ")
        if sent not in {b64encode(f"{name}:{TOKEN}".encode()).decode() for name in ("git", "me")}:
            self.send_response(401)
            self.send_header("WWW-Authenticate", 'Basic realm="git"')
            self.end_headers()
            return
        super().do_GET()

    def log_message(self, *_: object) -> None:
        """Print nothing."""


@pytest.fixture
def private_url(repository: GitFolder, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Iterator[str]:
    """Return the URL of a repository that needs a token; the user's home has no Git configuration."""
    repository.commit({"a.yaml": application("a", of_chart("c"))}, "all")
    repository.git("update-server-info")
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("XDG_CONFIG_HOME", raising=False)
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(Private, directory=str(repository.root))) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/.git"
        server.shutdown()


def test_a_repository_is_public_if_it_can_be_cloned_anonymously(
    private_url: str, repository: GitFolder, monkeypatch: pytest.MonkeyPatch
) -> None:
    served = partial(SimpleHTTPRequestHandler, directory=str(repository.root))
    with ThreadingHTTPServer(("127.0.0.1", 0), served) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}/.git"
        assert (is_public(url), is_public(private_url)) == (True, False)
        monkeypatch.setenv("PATH", "")
        is_public.cache_clear()
        assert not is_public(url), "who has no Git can't tell"
        server.shutdown()


def names(settings: GitopsSettings) -> list[str]:
    return [str(a.name) for a in read(settings, None).declared]


def test_a_private_repository_is_not_read_without_a_token(private_url: str) -> None:
    with pytest.raises(SourceError) as caught:
        read(GitopsSettings(url=private_url), None)
    assert caught.value.reason == "the repository could not be fetched: access was denied"


def test_a_token_comes_from_a_file_or_the_environment(
    private_url: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    (tmp_path / "token").write_text(f"{TOKEN}\n")
    monkeypatch.setenv("INFRA_TOKEN", TOKEN)
    assert names(GitopsSettings(url=private_url, token_file=str(tmp_path / "token"))) == ["a"]
    assert names(GitopsSettings(url=private_url.replace("://", "://me@"), token_env="INFRA_TOKEN")) == ["a"]
    with pytest.raises(SettingsError, match=r"gitops.token_env: the environment variable NO_TOKEN isn't set"):
        read(GitopsSettings(url=private_url, token_env="NO_TOKEN"), None)


def test_the_users_git_credentials_are_used(private_url: str, tmp_path: Path) -> None:
    (tmp_path / "passwords").write_text(f"{private_url.replace('://', f'://me:{TOKEN}@').removesuffix('/.git')}\n")
    (tmp_path / ".gitconfig").write_text(f"[credential]\n  helper = store --file={tmp_path}/passwords\n")
    assert names(GitopsSettings(url=private_url)) == ["a"]
