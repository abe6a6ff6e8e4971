"""Git's own HTTP backend: on loopback, or at `https://git.example.net` inside the tests' network namespace."""

from __future__ import annotations

import os
import ssl
import subprocess
from base64 import b64decode
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import yaml

from tests.real.servers.faults import Answer, Faults, Request
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeclient import KubeObject
from tests.real.servers.network import add_host
from tests.real.servers.ports import LOOPBACK
from tests.real.servers.process import run_tool
from tests.real.servers.programs import find_program

HOST = "git.example.net"


@dataclass(frozen=True)
class GitServer:
    """A running server. Anybody can fetch; tests commit in its folders."""

    root: Path
    certificate: Path
    faults: Faults

    def url(self, repository: str) -> str:
        """Return the address of a repository."""
        return f"https://{HOST}/{repository}.git"

    def folder(self, repository: str) -> Path:
        """Return the work tree of a repository."""
        return self.root / repository

    def commit(self, repository: str, files: Mapping[str, str | KubeObject | list[KubeObject] | None]) -> str:
        """Write files, or delete those that are None, commit the whole work tree to `main`, and return the commit."""
        folder = self.folder(repository)
        for name, content in files.items():
            _write(folder / name, content)
        if not (folder / ".git").exists():
            self.run(repository, "init", "--initial-branch=main")
            self.run(repository, "remote", "add", "origin", self.url(repository))
        self.run(repository, "add", "--all")
        self.run(repository, "commit", "--allow-empty", "--message=Change")
        return self.run(repository, "rev-parse", "HEAD")

    def run(self, repository: str, *arguments: str) -> str:
        """Run Git in a repository, without the user's configuration, and return its output."""
        author = ("-c", "user.name=Ann", "-c", "user.email=ann@example.net")
        git = ("env", f"GIT_CONFIG_GLOBAL={os.devnull}", "git", "-C", self.folder(repository), *author)
        return run_tool([*git, *arguments]).strip()


@contextmanager
def running_git_server(directory: Path) -> Iterator[GitServer]:
    """Serve the repositories that tests will make in `directory`."""
    add_host(HOST, LOOPBACK)
    server = GitServer(directory / "repositories", directory / "certificate.pem", Faults())
    server.root.mkdir(parents=True)
    key = directory / "key.pem"
    new_key = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", key)
    names = ("-subj", f"/CN={HOST}", "-addext", f"subjectAltName=DNS:{HOST}")
    run_tool([find_program("openssl"), "req", "-x509", *new_key, *names, "-out", server.certificate])
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(server.certificate, key)
    with serving(partial(_ask_backend, server.root), server.faults, tls, port=443):
        yield server


@contextmanager
def running_code_host(root: Path, tokens: Mapping[str, Mapping[str, str]]) -> Iterator[str]:
    """Serve the bare repositories in a folder on loopback, and yield the address.

    `tokens` has each token's right by repository: read or write. A repository with a file `private` needs one to read.
    """

    def ask(request: Request) -> Answer:
        account = b64decode(request.headers.get("authorization", "").removeprefix("Basic ")).decode()
        repository = "/".join(request.path.split("/")[1:3]).removesuffix(".git")
        right = tokens.get(account.partition(":")[2], {}).get(repository)
        is_public = (root / repository).exists() and not (root / repository / "private").exists()
        may_go_on = right == "write" if "git-receive-pack" in request.path else right or is_public
        if not may_go_on:
            return Answer(401, b"", (("WWW-Authenticate", 'Basic realm="git"'),))
        return _ask_backend(root, request, REMOTE_USER="ann")

    with serving(ask, Faults()) as url:
        yield url


def _write(file: Path, content: str | KubeObject | list[KubeObject] | None) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    if content is None:
        file.unlink()
    elif isinstance(content, str):
        file.write_text(content)
    elif isinstance(content, list):
        file.write_text(yaml.safe_dump_all(content))
    else:
        file.write_text(yaml.safe_dump(content))


def _ask_backend(root: Path, request: Request, **more: str) -> Answer:
    """Answer a request through CGI, with more variables."""
    path, _, query = request.path.partition("?")
    variables = {
        "GIT_PROJECT_ROOT": str(root),
        "GIT_HTTP_EXPORT_ALL": "1",
        "GIT_PROTOCOL": request.headers.get("git-protocol", ""),
        "REQUEST_METHOD": request.method,
        "PATH_INFO": path.replace(".git/", "/"),
        "QUERY_STRING": query,
        "CONTENT_TYPE": request.headers.get("content-type", ""),
        "HTTP_CONTENT_ENCODING": request.headers.get("content-encoding", ""),
    }
    command = [find_program("git"), "http-backend"]
    output = subprocess.run(command, input=request.body, env=variables | more, capture_output=True, check=False).stdout
    head, _, body = output.partition(b"\r\n\r\n")
    headers = dict(line.split(": ", 1) for line in head.decode().splitlines())
    status = headers.get("Status", "200").split()[0]
    return Answer(int(status), body, (("Content-Type", headers.get("Content-Type", "text/plain")),))
