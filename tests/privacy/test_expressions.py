"""The evidence shows the expression behind an owner's measure, unless it has something private."""

import html
import json

import pytest

from tests.claims.test_software import agent, make_site

SHOWN = (
    "length(daemon_sets[?name=='cilium'])",
    "length(pods[?phase=='Failed'])",
    "length(daemon_sets[].containers[] | [?contains(image, '/cilium:')])",
)
WITHHELD = (
    "length(daemon_sets[?contains(name, 'zebra')])",
    "length(daemon_sets[?contains(name, 'sonarr')])",
    "length(daemon_sets[?starts_with(name, 'family')])",
    "length(daemon_sets[?contains(name, 'family-photos')])",
    "length(pods[?node=='thorin'])",
    'length(pods[?contains(`["quagga"]`, node)])',
    "length(pods[?node=='files.home.net'])",
    "length(pods[?node=='10.0.0.7'])",
)


@pytest.mark.slow
@pytest.mark.usefixtures("own_cache")
def test_only_the_private_site_shows_an_expression_with_a_private_word(tmp_path):
    hidden = agent("family-photos", "r.example/x:1", namespace="okapi")
    site = make_site(tmp_path, "names: {alias: [zebra], hide: [okapi]}", *hidden, measures="measures.yml")
    expressions = (*SHOWN, *WITHHELD)
    computed = [
        {"id": f"own.m{number}", "title": "Mine", "definition": "A count.", "value": value}
        for number, value in enumerate(expressions)
    ]
    site.write("measures.yml", json.dumps({"computed": computed}))
    site.write("docs/index.md", " ".join(f"[1](measure:{measure['id']})" for measure in computed))

    def list_shown(folder):
        page = html.unescape(site.read(f"{folder}/evidence/index.html"))
        return tuple(expression for expression in expressions if f"<code>{expression}</code>" in page)

    site.succeed("build")
    assert list_shown("site") == SHOWN
    site.succeed("build", "--private")
    assert list_shown("site-private") == expressions
