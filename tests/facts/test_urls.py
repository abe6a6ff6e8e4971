"""Credentials are removed from URLs, and nothing else. A repository's URL is split as Git splits it."""

import subprocess

import pytest

from kubefolio.facts.urls import split_git_url, strip_credentials, strip_credentials_in
from kubefolio.sources.gitops.files.git import find_error_line


@pytest.mark.parametrize(
    "url",
    [
        "https://git.example.org:8443/me/ops@v1",
        "https://[2001:db8::1]/me/ops@v1",
        "oci://registry.example.org/charts/notes@sha256:abc",
        "git@git.example.org:me/ops.git",
    ],
)
def test_an_at_sign_that_ends_no_password_stays(url):
    assert strip_credentials(url) == url
    assert strip_credentials_in(f"see {url}") == f"see {url}"


@pytest.mark.parametrize("user", ["token", "me:secret", "me:se/cr?e#t", ":se/cret", "me:12%2F3"])
def test_credentials_and_the_query_are_removed(user):
    assert strip_credentials(f"https://{user}@git.example.org/me/ops?ref=a@b") == "https://git.example.org/me/ops"


def test_a_variable_port_is_no_password():
    url = "oci://registry.example.org:${PORT}/charts/notes@sha256:abc"
    assert strip_credentials(url) == url
    assert strip_credentials("https://me:${TOKEN}@git.example.org/me/ops") == "https://git.example.org/me/ops"


@pytest.mark.parametrize("user", ["me:se/cret@", ""])
def test_a_url_that_git_quotes_has_no_password(user):
    told = "fatal: unable to access 'https://{}git.example.org/ops/': URL rejected"
    assert find_error_line(told.format(user).encode()) == told.format("")


@pytest.mark.parametrize(
    "url", ["git@a.org:12/b", "git@a.org:/srv/b", "work:b", "me@c.org@a.org:b", "ssh://me@a.org:22/b", "./a.org:b"]
)
def test_a_repository_has_the_host_and_path_that_git_would_use(url):
    printed = subprocess.check_output(["git", "fetch-pack", "--diag-url", url], encoding="utf-8")  # doesn't connect
    told = dict(line.removeprefix("Diag: ").split("=") for line in printed.splitlines())
    ours = split_git_url(f"{url}.git/")
    assert (ours.hostname or "") == told.get("userandhost", "").rpartition("@")[2]
    assert ours.path.lstrip("/") == told["path"].lstrip("/")
