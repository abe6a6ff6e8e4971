"""What the READMEs of the released sites promise still holds."""

import re

import pytest
import yaml

from tests.compat.sites import FOLDER, copy_site, find_key, run
from tests.deploy.rendered import CHART, NAME, workloads_of
from tests.real.servers import helm

pytestmark = pytest.mark.xdist_group("promises")
PRIVATE_FILES = {"1.6.0": 6, "1.7.0": 10, "1.8.0": 10, "1.9.0": 10}


@pytest.fixture(scope="module", params=PRIVATE_FILES)
def release(request):
    return request.param


@pytest.fixture(scope="module")
def site(release, tmp_path_factory):
    folder = copy_site(release, tmp_path_factory.mktemp("released"))
    result = run("build", "-C", folder, key=find_key(release))
    assert result.exit_code == 0, result.output
    return folder / "site"


def find_files(folder, text):
    return [file for file in folder.rglob("*") if file.is_file() and text in file.read_bytes()]


@pytest.mark.slow
def test_private_files_stay_out_of_the_public_site(release, site):
    assert len(find_files(site.parent / "docs", b"ONLYPRIVATE")) == PRIVATE_FILES[release]
    assert find_files(site, b"ONLYPRIVATE") == []
    assert (site / "household/guests/index.html").is_file()


@pytest.mark.slow
@pytest.mark.parametrize("release", ["1.6.0"], indirect=True)
def test_links_lists_notes_and_the_introduction_are_shown(site):
    reference = (site / "reference/index.html").read_text("utf-8")
    links = re.findall(r'<a href="../applications/homelab-jellyfin/">([a-z ]+)</a>', reference)
    assert links[:3] == ["short name", "full name", "namespace"]
    assert "A link to a private page is only text" in reference
    lists = re.findall(r'</h2>\s*<div class="kf-refs"', reference)
    assert len(lists) == 7
    assert sum("<table" in part for part in re.split(r'</h2>\s*<div class="kf-refs"', reference)[1:]) >= 6
    assert "Films for the whole house" in (site / "applications/homelab-jellyfin/index.html").read_text("utf-8")
    assert "Three machines on a shelf" in (site / "architecture/index.html").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("release", ["1.7.0", "1.8.0", "1.9.0"], indirect=True)
def test_real_names_lead_to_aliases_and_published_files_stay(site):
    page = (site / "names/index.html").read_text("utf-8")
    assert re.search(r'<a href="../applications/[^"]+">an aliased application</a>', page)
    assert "A link to a hidden one is only text" in page
    assert (site / "shelf/front.svg").is_file()
    assert (site / "shelf/parts.csv").is_file()


@pytest.mark.slow
def test_the_lists_in_the_readme_are_up_to_date(release, tmp_path):
    result = run("readme", "--check", "-C", copy_site(release, tmp_path), key=find_key(release))
    assert result.exit_code == 0, result.output
    assert "2 regions up to date" in result.output


@pytest.mark.parametrize("release", ["1.6.0", "1.7.0"], indirect=True)
@pytest.mark.parametrize("file", ["values.yaml", "private/values.yaml"])
def test_the_chart_takes_the_released_values(release, file):
    values = yaml.safe_load((FOLDER / release / "source/deploy" / file).read_bytes())
    manifests = yaml.safe_load_all(helm.template(CHART, values, name=NAME, namespace=NAME))
    (workload,) = workloads_of(list(filter(None, manifests)))
    assert workload["spec"]["replicas"] == values["replicaCount"]
