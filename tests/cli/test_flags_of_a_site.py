"""What `-f`, `--kubeconfig` and the flags that override options mean for a command."""

import os

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from tests.engines.sites import SmallSite

pytestmark = pytest.mark.slow


@pytest.fixture
def site(tmp_path):
    site = SmallSite(tmp_path / "site")
    site.configure()
    return site


@pytest.mark.parametrize("flags", [["-f", "{}"], ["--config-file={}"]])
def test_a_configuration_can_have_another_name(site, flags):
    other = (site.folder / "mkdocs.yml").rename(site.folder / "other.yml")
    site.succeed("build", *(flag.format(other) for flag in flags))
    assert (site.folder / "site/evidence/index.html").is_file()


def test_a_missing_configuration_is_named(site):
    assert "there's no file gone.yml" in site.refuse("build", "-f", "gone.yml", code=2)


def test_hooks_and_env_tags_see_the_flags(site):
    site.configure(hooks=["see.py"])
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "site_author: !ENV KUBEFOLIO_EDITION\n")
    site.write(
        "see.py", "import os\ndef on_config(config):\n    print(config.site_author, os.getenv('KUBEFOLIO_ENGINE'))"
    )
    assert "private mkdocs" in site.succeed("build", "--private", "--engine", "mkdocs")
    assert "KUBEFOLIO_EDITION" not in os.environ


def test_a_kubeconfig_alone_means_its_current_context(site):
    site.write("other.conf", "{")
    outcome = site.run("snapshot", "--kubeconfig", str(site.folder / "other.conf"))
    assert outcome.code != 0
    assert "other.conf is damaged" in " ".join(outcome.output.split())


def test_a_mistake_in_a_block_is_named_without_the_hook(site):
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    site.write("docs/index.md", '# Home\n\n{{ portfolio("herro") }}\n')
    outcome = site.run("build")
    assert outcome.code == 1
    assert "docs/index.md" in outcome.output
    assert "Did you mean hero?" in outcome.output


def test_a_plugin_that_does_not_exist_is_named_and_nothing_is_edited(site):
    site.write("mkdocs.yml", "site_name: Lab\nplugins:\n  - kubefolio/facts\n")
    before = site.read_all()
    for arguments in (["build", "-C", str(site.folder)], ["init", "--yes", str(site.folder)]):
        result = CliRunner().invoke(main, arguments)
        assert "unknown plugin 'kubefolio/facts'. Choose one of: kubefolio," in result.output
    assert site.read_all() == before
