"""What follows the user docs of the newest release keeps working, apart from the changelog's upgrade steps."""

import re
import runpy
import shutil
from pathlib import Path

import pytest
import yaml

from kubefolio.cli import load_command
from kubefolio.config.settings import Settings
from kubefolio.rendering.portfolio.profile import Profile
from tests.compat.offered import list_fields, list_keys
from tests.compat.sites import FOLDER, NEWEST, RELEASES, copy_site, find_key, run
from tests.deploy.rendered import CHART, NAME, workloads_of
from tests.real.servers import helm

pytestmark = pytest.mark.xdist_group("newest site")
OFFERED = RELEASES[NEWEST]
KEY = find_key(NEWEST)
REMOVED_OPTIONS = {"redirects", "aliases.key_env"}
"""Each needs an upgrade step."""
WITHOUT_ANSWER = (
    "network\nexposure: network shown by ['Gateway', 'HTTPRoute', 'Service']",
    "unknown\nexposure: not known: the owner hasn't said yet which ways in are public",
)
"""1.9.0 called a private address private, although its snapshot doesn't say whether a port is forwarded."""


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = copy_site(NEWEST, tmp_path_factory.mktemp("released"))
    result = run("build", "-C", folder, key=KEY)
    assert result.exit_code == 0, result.output
    return folder / "site"


def find_files(folder, text):
    return [file for file in folder.rglob("*") if file.is_file() and text in file.read_bytes()]


@pytest.mark.parametrize("command", OFFERED["commands"])
def test_every_command_takes_its_flags(command):
    known = {
        flag for parameter in load_command(command).params for flag in (*parameter.opts, *parameter.secondary_opts)
    }
    assert set(OFFERED["commands"][command]) <= known


def test_every_option_is_known_or_has_an_upgrade_step():
    known = {*list_fields(Settings), *list_fields(Profile, "portfolio.")}
    assert set(OFFERED["options"]) - known == REMOVED_OPTIONS
    notes = (Path(__file__).parents[2] / "guide/docs/reference/upgrade-notes.md").read_text("utf-8")
    assert [option for option in REMOVED_OPTIONS if f"`{option}`" not in notes] == []


def test_every_value_of_the_chart_exists():
    assert set(OFFERED["chart"]) <= set(list_keys(yaml.safe_load((CHART / "values.yaml").read_bytes())))


@pytest.mark.parametrize("file", ["values.yaml", "collector/values.yaml"])
def test_the_chart_takes_the_values_that_init_wrote(file):
    values = yaml.safe_load((FOLDER / NEWEST / "source/deploy" / file).read_bytes())
    manifests = list(filter(None, yaml.safe_load_all(helm.template(CHART, values, name=NAME, namespace=NAME))))
    if values["mode"] == "collector":
        assert "CronJob" in {manifest["kind"] for manifest in manifests}
    else:
        (workload,) = workloads_of(manifests)
        assert workload["spec"]["replicas"] == values["replicaCount"]


def test_every_address_still_answers(site):
    assert [url for url in OFFERED["urls"] if not (site / url).is_file()] == []
    for page in site.rglob("index.html"):
        if redirect := re.search(r'content="0; url=(.*?)"', page.read_text("utf-8")):
            assert (page.parent / redirect[1] / "index.html").is_file()
    assert (site / "measures/index.html").read_text("utf-8").count('id="badges-for-your-readme"') == 1


def test_private_files_stay_out_of_the_public_site(site):
    assert len(find_files(site.parent / "docs", b"ONLYPRIVATE")) == 10
    assert find_files(site, b"ONLYPRIVATE") == []
    assert (site / "household/guests/index.html").is_file()


def test_links_lists_notes_and_the_introduction_are_shown(site):
    reference = (site / "reference/index.html").read_text("utf-8")
    assert "A link to a private page is only text" in reference
    lists = re.split(r'</h2>\s*<div class="kf-refs"', reference)[1:]
    assert len(lists) == 7
    assert sum("<table" in part for part in lists) >= 6
    (jellyfin,) = site.glob("applications/*jellyfin/index.html")
    assert "Films for the whole house" in jellyfin.read_text("utf-8")
    assert "Three machines on a shelf" in (site / "architecture/index.html").read_text("utf-8")


def test_real_names_lead_to_aliases_and_published_files_stay(site):
    page = (site / "names/index.html").read_text("utf-8")
    assert re.search(r'<a href="../applications/[^"]+">an aliased application</a>', page)
    assert "A link to a hidden one is only text" in page
    assert (site / "shelf/front.svg").is_file()
    assert (site / "shelf/parts.csv").is_file()


@pytest.mark.slow
def test_the_lists_in_the_readme_are_up_to_date(tmp_path):
    result = run("readme", "--check", "-C", copy_site(NEWEST, tmp_path), key=KEY)
    assert result.exit_code == 0, result.output
    assert "2 regions up to date" in result.output


def test_its_script_prints_the_same(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(copy_site(NEWEST, tmp_path))
    shutil.copy(FOLDER / NEWEST / "private.json", ".")
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", KEY)  # so that the key which the script sets is undone
    runpy.run_path(str(FOLDER / NEWEST / "use_api.py"))
    printed = (FOLDER / NEWEST / "use_api.txt").read_text("utf-8")
    assert capsys.readouterr().out == printed.replace(*WITHOUT_ANSWER)
