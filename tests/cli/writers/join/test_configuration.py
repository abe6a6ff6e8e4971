"""`init` in configuration files as people write them. PyYAML, MkDocs and tomllib read the result."""

from __future__ import annotations

import tomllib

import pytest
from mkdocs.utils.yaml import yaml_load

from kubefolio.config.load import load_settings
from kubefolio.config.mkdocs_yml import list_plugins
from tests.engines.sites import SmallSite

YAML = {
    "no plugins": "site_name: a\nnav:\n  - index.md",
    "not indented": "plugins:\n- search # ours\n# the menu\nnav:\n- index.md\n\n\n",
    "four spaces": "---\nnav:\n    -   Más 🚀:\n        - index.md\nplugins:\n    - search:\n        lang: es\n...\n",
    "flow": "site_name: ñ🚀\nplugins: [search, ] # few\nnav: [\n  {Home: index.md} # one\n]\n",
    "mapping": "plugins:\n  search: {}\nnav: &menu\n  - index.md\n",
    "flow mapping": "plugins: {search: {}}\nnav: [index.md]\n",
    "empty": "plugins: # none yet\n#  - tags\nnav:\n  - index.md\n",
    "block text": "nav:\n  - index.md\nplugins:\n  - search:\n      separator: |\n        #\n",
    "windows": "\ufeffplugins:\r\n  - search\r\nnav:\r\n  - index.md\r\n",
}
TOML = {
    "no plugins": '[project]\nnav = ["index.md"] # menu\n[project.theme]\nlanguage = "de"',
    "list": '[project]\nplugins = ["search"]\nnav = [\n  "index.md" # one\n]\n',
    "inline": '[project]\nplugins = {search = {}}\nnav = ["index.md"]\n',
    "dotted": '[project]\nplugins.search.enabled = true\nnav = ["index.md"]\n',
    "tables": '[project]\n[[project.nav]]\nHome = "index.md"\n[[project.plugins]]\n[project.plugins.search]\n',
    "no project": 'nav = ["index.md"]\r\n',
}


def join(folder, name, text):
    """Run `init`, and make sure that it only inserts."""
    (folder / name).write_bytes(text.encode())
    SmallSite(folder).succeed("init", "--from", "-")
    changed = (folder / name).read_bytes().decode()
    rest = iter(changed)
    assert all(character in rest for character in text)
    assert changed.count("\r\n") in (0, changed.count("\n"))
    return changed


@pytest.mark.parametrize("form", YAML)
def test_yaml_is_extended_in_any_form(tmp_path, form):
    config = yaml_load(join(tmp_path, "mkdocs.yaml", YAML[form]))
    assert list(list_plugins(config)) == ["search", "kubefolio"]
    assert config["nav"][1]["Cluster"][0] == "cluster/architecture/index.md"
    assert load_settings(tmp_path / "mkdocs.yml").sources.kubernetes


@pytest.mark.parametrize("form", TOML)
def test_toml_is_extended_in_any_form(tmp_path, form):
    document = tomllib.loads(join(tmp_path, "zensical.toml", TOML[form]))
    assert document.get("project", document)["nav"][1]["Cluster"][0] == "cluster/architecture/index.md"
    settings = load_settings(tmp_path / "mkdocs.yml")
    assert (settings.engine, settings.prefix, settings.is_example) == ("zensical", "cluster/", False)


def test_inherited_plugins_and_the_owners_folder_stay(tmp_path):
    site = SmallSite(tmp_path)
    site.write("base.yml", "theme: material\nplugins: [tags]\n")
    site.write("docs/cluster/index.md", "# Mine\n")
    join(tmp_path, "mkdocs.yml", "INHERIT: base.yml\nnav:\n  - Cluster: cluster/index.md\n")
    with (tmp_path / "mkdocs.yml").open("rb") as file:
        config = yaml_load(file)
    assert list(list_plugins(config)) == ["tags", "kubefolio"]
    assert config["nav"][1]["Live cluster"][0] == "live/architecture/index.md"
    assert "already has a site" in site.refuse("init", code=2)


def test_a_list_that_cannot_be_extended_changes_nothing(tmp_path):
    site = SmallSite(tmp_path)
    site.write("mkdocs.yml", "nav: [index.md]\nplugins: !ENV [PLUGINS, [search]]\n")
    assert "- kubefolio:" in site.refuse("init", "--from", "-", code=2)


def test_a_mistake_in_toml_has_its_line(tmp_path):
    site = SmallSite(tmp_path)
    site.write("zensical.toml", '[project]\n\n[project.plugins.kubefolio]\nlook = false\nprefx = "a/"\n')
    assert "zensical.toml:5: unknown option 'prefx'. Did you mean 'prefix'?" in site.refuse("build", code=2)
