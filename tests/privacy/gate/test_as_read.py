"""The scan judges a page as its readers see it, and names the line that the owner wrote, on both engines."""

import pytest
import yaml

from tests.engines.sites import SmallSite

HARMLESS = """# My API

```python
app = FastAPI(servers=["http://localhost:8000"])

@app.get("/")
def root(): ...

@pytest.mark.slow
def test(): ...
```

Connect to `postgres://app:<password>@db.example.org/app`.
"""
PRIVATE = """# Rack

```text
first line
zoe.brandt@mailbox-of-zoe.org
hash: $6$gnqbMUzHhQzpDEw.$.cCNVVDsDfj5Feebh.5O4VbOmib7ty
```

**Mail**bo@mailbox-of-bo.org

| Setting | Value |
|---|---|
| Database | postgres://app:Hn4kW/T8qWz2Ks@db/app |

The router is at 192.168.**17**.23.
"""


@pytest.fixture(params=["mkdocs", "zensical"])
def site(request, tmp_path):
    site = SmallSite(tmp_path, request.param)
    site.configure()
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["plugins"].insert(0, "search")
    site.write("mkdocs.yml", yaml.safe_dump({**config, "markdown_extensions": ["tables", "pymdownx.superfences"]}))
    return site


@pytest.mark.slow
def test_only_private_text_stops_a_build_and_each_value_once_at_its_line(site):
    site.write("docs/api.md", HARMLESS)
    site.write("docs/rack.md", PRIVATE)
    findings = [line.split(": ")[:2] for line in site.refuse("build").splitlines() if "✗" in line]
    assert [(place.removeprefix("  ✗ "), kind) for place, kind in findings[:-1]] == [
        ("docs/rack.md:5", "email"),
        ("docs/rack.md:6", "token"),
        ("docs/rack.md:9", "email"),
        ("docs/rack.md:13", "password"),
        ("docs/rack.md:15", "private-address"),
    ]
