"""One API server and a few builds for each seed."""

import json
from functools import cache

import pytest

from tests.engines.sites import SmallSite
from tests.real.conftest import skip_or_fail_without_server
from tests.real.reference.objects import generate, store, use
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.definitions import build_crds, plural

SEEDS = (1, pytest.param(2, marks=pytest.mark.nightly), pytest.param(3, marks=pytest.mark.nightly))


@pytest.fixture(scope="module", params=SEEDS)
def seed(request):
    """Return the seed of the objects and of the searches."""
    return request.param


@pytest.fixture(scope="module")
def server(seed, tmp_path_factory):
    """Return an API server that has only this seed's objects."""
    folder = tmp_path_factory.mktemp("apiserver")
    with skip_or_fail_without_server(), running_apiserver(folder, audit=False, crds=build_crds()) as running:
        generated = generate(seed)
        store(running, generated)
        use(running, generated)
        yield running


@pytest.fixture(scope="module")
def dump(server, tmp_path_factory):
    """Return a folder with kubectl's output for every kind that can be listed."""
    folder = tmp_path_factory.mktemp("dump")
    resources = server.kubectl("api-resources", "--verbs=list", "-o", "name").split()
    resources.remove("componentstatuses")  # listing them probes controllers, which don't run here
    output = server.kubectl("get", ",".join(resources), "-A", "-o", "json")
    (folder / "all.json").write_text(output)
    # Without an empty list of its own, a kind that has no objects counts as not dumped.
    empty_list = server.kubectl("get", "jobs", "-A", "-o", "json")
    for resource in set(resources).difference(map(_resource, json.loads(output)["items"])):
        (folder / f"{resource}.json").write_text(empty_list)
    return folder


def _resource(item):
    group = item["apiVersion"].rpartition("/")[0]
    return f"{plural(item['kind'])}.{group}".rstrip(".")


@pytest.fixture(scope="module")
def objects(dump):
    """Return the objects as kubectl gives them."""
    return json.loads((dump / "all.json").read_text())["items"]


@pytest.fixture(scope="module")
def build(server, dump, tmp_path_factory):
    """Return a function that builds a variant of the private site once, and returns its folder."""

    @cache
    def build_variant(variant):
        site = SmallSite(tmp_path_factory.mktemp(variant), "zensical" if variant == "zensical" else "mkdocs")
        source = {"dump": str(dump)} if variant == "dump" else {"kubeconfig": str(server.kubeconfig)}
        options = {"engine": site.engine, "look": variant != "material", "sources": {"kubernetes": source}}
        options["exposure"] = {"internet": []}
        config = {
            "site_name": "Untidy",
            "theme": {"name": "material", "font": False},
            "plugins": ["search", {"kubefolio": options}, "kubefolio/gate"],
        }
        site.write("mkdocs.yml", json.dumps(config))
        site.write("docs/index.md", "# Home\n")
        site.succeed("build", "--private")
        return site.folder / "site-private"

    return build_variant
