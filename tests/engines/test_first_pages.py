"""What the guide says to write works in a site from `init`, and a public build never names this computer."""

import re

import pytest

from kubefolio.facts.snapshot import write_snapshot
from tests.engines.sites import SmallSite
from tests.model.reach import TRAEFIK, cluster, ingress_route

PAGE = """# Home

{{ portfolio("diagram") }}

!!! note

    {{ portfolio("diagram", view="ways") }}

```
{{ portfolio("diagram") }}
```

Helm writes `{{ .Values.image }}`.
"""
ENGINES = ["mkdocs", "zensical"]


def init(folder, engine, *arguments):
    site = SmallSite(folder, engine)
    write_snapshot(cluster(TRAEFIK, ingress_route()), folder / "home.json")
    site.succeed("init", ".", "--name", "Ann", "--engine", engine, "--from", str(folder / "home.json"), *arguments)
    return site


def join(folder, engine, page):
    SmallSite(folder).write(
        "mkdocs.yml", "site_name: Ann\ntheme: material\nmarkdown_extensions: [admonition, fenced_code]"
    )
    SmallSite(folder).write("docs/index.md", page)
    return init(folder, engine)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
def test_a_block_is_drawn_in_an_existing_site_without_macros(engine, tmp_path):
    site = join(tmp_path, engine, PAGE)
    site.succeed("build")
    page = site.read("site/index.html")
    assert page.count('class="kf-layers') == 2
    assert page.count("{{ portfolio(") == 1
    assert "{{ .Values.image }}" in page
    assert not re.search(r"<p>\s*<(div|figure)", page)


@pytest.mark.slow
@pytest.mark.parametrize(("call", "said"), [('"diagarm"', "Did you mean"), ('"diagram", veiw="ways"', "veiw")])
def test_a_mistake_in_a_block_names_its_page(call, said, tmp_path):
    output = join(tmp_path, "mkdocs", f"# Home\n\n{{{{ portfolio({call}) }}}}\n").run("build").output
    assert re.search(rf"✗ docs/index.md.*{said}", output)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
def test_a_new_site_without_an_address_publishes_none(engine, tmp_path, monkeypatch):
    monkeypatch.delenv("SITE_URL", raising=False)
    site = init(tmp_path, engine)
    assert "no public address in 'site_url'" in site.succeed("build")
    files = [file for file in (tmp_path / "site").rglob("*") if file.is_file()]
    assert [file for file in files if b"127.0.0.1" in file.read_bytes()] == []
