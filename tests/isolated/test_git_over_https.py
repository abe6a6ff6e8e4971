"""A Git server is read over HTTPS, with a CA of its own and with either hash."""

import subprocess

import pytest

from kubefolio.sources.gitops import reader
from kubefolio.support.errors import SourceError
from tests.isolated.manifests import web_application


@pytest.mark.parametrize("section", ["http", 'http "https://git.example.net"'])
def test_the_ca_in_gits_configuration_counts(section, git, monkeypatch, tmp_path):
    commit = git.commit("homelab", {"web.yaml": web_application("web", "nginx:1.29")})
    settings = reader.GitopsSettings(url=git.url("homelab"))
    monkeypatch.delenv("GIT_SSL_CAINFO")
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "config"))
    with pytest.raises(SourceError, match="certificate"):
        reader.read(settings, None)

    (tmp_path / "config").write_text(f"[{section}]\nsslCAInfo = {git.certificate}\n")
    assert commit in str(reader.read(settings, None))


def test_a_sha256_repository_is_fetched(git):
    subprocess.run(["git", "init", "-q", "-b", "main", "--object-format=sha256", git.folder("new")], check=True)
    commit = git.commit("new", {"web.yaml": web_application("web", "nginx:1.29")})
    assert len(commit) == 64
    assert reader.read(reader.GitopsSettings(url=git.url("new")), None).repository.commit == commit
