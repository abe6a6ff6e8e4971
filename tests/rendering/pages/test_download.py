"""The inventory as a CSV file."""

import csv
import io
from dataclasses import replace

import pytest

from benchmarks.facts import read_objects
from kubefolio.collect.read import read_example
from kubefolio.rendering.components.links import Places
from kubefolio.rendering.pages.applications.download import build_files
from kubefolio.rendering.pages.base import PageData
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, labels
from tests.scenarios import SITE
from tests.yaml_text import dump_documents


def download(facts):
    (file,) = build_files(PageData(facts, SITE))
    return io.StringIO(file.content.encode().decode("utf-8-sig"))


def test_a_line_has_the_hosts_and_images_of_its_application():
    records = {record["Application"]: record for record in csv.DictReader(download(read_example()))}
    assert len(records) == 33
    assert records["immich"]["Hosts"] == "photos.home.example"
    assert [name for name, record in records.items() if "valkey" in record["Images"]] == ["immich", "paperless-ngx"]


def test_unknown_usage_is_empty_and_text_stays_as_written():
    team = 'Diseño, "web"'
    (record,) = csv.DictReader(download(read_objects([deployment("shop/shop", annotations={"team": team})])))
    assert (record["Team"], record["CPU cores"], record["Memory (MiB)"]) == (team, "", "")


@pytest.mark.parametrize("team", ["=1+1", "+1", "-1", "@SUM(1)", " =1", "\t=1", "a\r=1", "a;=1", 'a;"=1', "a,=1"])
def test_no_cell_is_a_formula_with_any_separator(team):
    facts = read_objects([deployment("shop/shop", annotations={"team": team})])
    for separator in ",;\t":
        _titles, cells = csv.reader(download(facts), delimiter=separator)
        assert not [cell for cell in cells if cell.strip().startswith(tuple("=+-@"))]


def test_a_site_without_the_list_has_no_file():
    assert not build_files(PageData(read_example(), replace(SITE, places=Places(only=("evidence",)))))


@pytest.mark.slow
def test_the_public_file_has_aliases_and_nothing_hidden(tmp_path):
    names = ("gitea", "jellyfin", "zorblat", "hosts", "images", "inventory", "download", "words")  # some are our words
    objects = [deployment(f"{name}/{name}", f"{name}/{name}:1", labels=labels(name=name), uid=name) for name in names]
    site = SmallSite(tmp_path)
    site.configure(sources={"kubernetes": {"dump": "cluster.yaml"}}, only=["applications"])
    site.write("cluster.yaml", dump_documents(objects))
    site.write("public.yml", "names: {hide: [jellyfin]}\n")
    site.succeed("build", "--no-strict")
    _titles, *lines = site.read("site/applications/inventory.csv").splitlines()
    assert len(lines) == len(names) - 1
    assert [name for name in names[:3] if name in "".join(lines)] == ["gitea"]
