"""Private pages that name something that's gone: a public build counts them, and their blocks say so."""

import json
import re

import pytest

from tests.engines.sites import ENGINES, SmallSite
from tests.engines.test_private_pages import read_built, select
from tests.pipeline.test_bad_days import describe_deployment

pytestmark = pytest.mark.slow

PRIVATE = "---\nprivate: true\n{}---\n\n# Runbook\n\n{}\n"
WAYS = {
    "link": ("", "[It](app:NAME)"),
    "path": ("", "[It](../applications/NAME/index.md)"),
    "front": ("applications: [NAME]\n", ""),
    "list": ("", '{{ portfolio("images", application="NAME") }}'),
    "block": ("", '{{ portfolio("application", name="grafana, NAME") }}'),
    "diagram": ("", '{{ portfolio("diagram", view="ways", applications=["NAME"]) }}'),
    "namespace": ("", '{{ portfolio("images", namespace="NAME") }}'),
    "measure": ("", '{{ measure("version@NAME") }}'),
}


def make_site(folder, engine="mkdocs"):
    """Return a site with a published, an aliased and a hidden application, each in a namespace of its name."""
    items = []
    for name in ("grafana", "zebrabank", "okapi"):
        deployment = {"apiVersion": "apps/v1", "kind": "Deployment", **describe_deployment(name)}
        items += [deployment, {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}]
    site = SmallSite(folder, engine)
    site.write("dump.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    site.write("public.yml", "names: {hide: [okapi]}\n")
    site.configure(sources={"kubernetes": {"dump": "dump.json"}}, only=["applications"], history="")
    return site


def write_pages(site, name):
    for way, parts in WAYS.items():
        site.write(f"docs/runbooks/{way}-{name[::-1]}.md", PRIVATE.format(*parts).replace("NAME", name))
    site.write(f"docs/apps/{name}.md", PRIVATE.format("", "A note."))


@pytest.mark.parametrize("engine", ENGINES)
def test_a_public_build_counts_them_without_a_name_and_publishes_the_same(tmp_path, engine):
    site = make_site(tmp_path, engine)
    site.succeed("snapshot")  # it creates the alias key, of which only the first build would warn
    site.succeed("snapshot", "--private")
    build = ("build", "--from", str(tmp_path / "private.json"))
    for name in ("grafana", "zebrabank", "okapi"):
        write_pages(site, name)
    site.write("docs/runbooks/example.md", PRIVATE.format("", "`[It](app:wombat)`\n\nTODO: [It](app:wombat)"))
    assert "that's gone" not in " ".join(site.succeed(*build).split())
    before = read_built(site)
    write_pages(site, "wombat")
    output = " ".join(site.succeed(*build).split())
    assert output.count(f"{len(WAYS) + 1} private pages name an application or a namespace that's gone") == 1
    assert not re.search("wombat|tabmow", output)
    assert {path for path, _ in read_built(site).items() ^ before.items()} == set()


def test_a_build_from_a_public_snapshot_cannot_tell(tmp_path):
    site = make_site(tmp_path)
    write_pages(site, "zebrabank")
    write_pages(site, "wombat")
    site.succeed("snapshot", "snapshot.json")
    assert "that's gone" not in " ".join(site.succeed("build", "--from", str(tmp_path / "snapshot.json")).split())


def test_a_block_on_the_private_site_says_what_is_unknown_and_the_likely_name(tmp_path):
    site = make_site(tmp_path)
    ways = ("list", "block", "diagram", "namespace")
    for way in ways:
        site.write(f"docs/{way}.md", PRIVATE.format(*WAYS[way]).replace("NAME", "zebrabank-old"))
    assert "--no-strict" in site.refuse("build", "--private")
    site.succeed("build", "--private", "--no-strict")
    pages = {way: select(site, f"site-private/{way}", "main")[0].text for way in ways}
    for way in ("list", "block", "diagram"):
        assert "The application “zebrabank-old” is unknown. It may now be called “zebrabank”." in pages[way]
    assert "grafana" in pages["block"]
    assert "The namespace “zebrabank-old” is unknown." in pages["namespace"]
    assert not any("nothing to list" in page for page in pages.values())
