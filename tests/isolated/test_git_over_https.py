"""A Git server with a CA of its own is trusted if Git trusts it."""

import pytest

from kubefolio.core.errors import SourceError
from kubefolio.sources.gitops import reader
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
