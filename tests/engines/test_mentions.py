"""A claim is checked wherever it's written, or the build names its line."""

from __future__ import annotations

import re

import pytest
import yaml
from bs4 import BeautifulSoup

from kubefolio.rendering.mentions import replace_mentions
from tests.engines.sites import SmallSite

CLAIMS = "- {id: loss, says: survives, measure: failure.critical_nodes, expect: '== 0', severity: warn}\n"
MISSED = r"survives(?: on 3 nodes)? \(not true today: \d nodes? (is|are) critical\)"
PAGE = """# On [9](measure:nodes.total) nodes

## It {{ claim("loss") }}

## With [9](measure:nodes.total) nodes

<div class="card"><span>[<b>survives</b>](claim:loss)</span> {{ claim('loss') }}</div>
<table><tr><td><a href='claim:loss'>survives</a></td></tr></table>
<div><a class="card" href="./">[survives](claim:loss) on {{ measure("nodes.total").text }} nodes</a></div>

| a | b |
|---|---|
| [survives](claim:loss) | It {{ claim("loss") }} |

## Type `[a](claim:example)`

~~~
[b](claim:example) <a href="claim:example">
~~~

<!-- [c](claim:example) -->
"""
LEFT = """---
description: "[It survives](claim:loss)"
title: "[Safe](claim:loss)"
---
It [survives](claim:loss).

It [survives] (claim:loss).

It [survives](claims:loss).

See {{ portfolio("map") }} for more.
"""


def write_site(folder, engine, page, plugins=(), **options):
    site = SmallSite(folder, engine)
    site.configure(look=False, prefix="cluster/", **options)
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["plugins"][:0] = plugins
    config["markdown_extensions"] = ["attr_list", "smarty", "md_in_html"]
    config["theme"]["custom_dir"] = "overrides"
    site.write("mkdocs.yml", yaml.safe_dump(config))
    site.write("overrides/main.html", '{% extends "base.html" %}')
    site.write("claims.yml", CLAIMS)
    site.write("docs/a.md", page)
    return site


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
@pytest.mark.parametrize("plugins", [[], ["macros"]], ids=["plain", "macros"])
def test_claims_are_checked_in_cards_tables_and_headings(tmp_path, engine, plugins):
    site = write_site(tmp_path, engine, PAGE, plugins, snapshot=None)
    assert "claim 'loss' failed" in site.succeed("build", "--strict")
    page = BeautifulSoup(site.read("site/a/index.html"), "html.parser")
    assert len(page.select(".kf-claim--bad > .kf-tip")) == 6
    for tip in page.select(".kf-tip"):
        tip.extract()
    assert len(re.findall(MISSED, page.article.text)) == 7
    assert page.article.text.count("claim:example") == 3
    assert not page.select("a a")
    assert "9 nodes" not in page.text
    assert page.title.text.startswith("On 3 nodes")
    assert page.select("#with-9-nodes")
    site.succeed("check")


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_source_text_stops_the_build_with_its_line(tmp_path, engine):
    site = write_site(tmp_path, engine, LEFT)
    banner = '{% block announce %}<a href="claim:loss">survives</a>{% endblock %}'
    site.write("overrides/main.html", f"{site.read('overrides/main.html')}\n{banner}")
    places = re.findall(r"✗ (\S+): .* isn't checked", site.refuse("build"))
    assert set(places) == {"overrides/main.html:2", *(f"docs/a.md:{line}" for line in (2, 3, 7, 9, 11))}


@pytest.mark.slow
def test_a_notice_stays_out_of_the_owners_layout(tmp_path):
    site = write_site(tmp_path, "mkdocs", '<div class="hero"><h1>Me</h1>[99.9% up](claim:up)</div>', snapshot=None)
    claim = "- {id: up, says: 99.9% up, measure: probes.availability.30d, expect: '>= 99.9 %', severity: warn}"
    site.write("claims.yml", claim)
    site.succeed("build")
    page = BeautifulSoup(site.read("site/a/index.html"), "html.parser")
    assert page.select(".kf-notice")
    page.select_one(".kf-tip").extract()
    assert re.fullmatch(r"Me99.9% up \(not true today: it's 99.\d+%\)", page.select_one(".hero").text)


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("<span>[30+](claim:a) MANAGED</span> more", "<span>30+ MANAGED (!)</span> more"),
        ("<p>[30+](claim:a) run on v1.2 today. More.</p>", "<p>30+ run on v1.2 today (!). More.</p>"),
        ("[30+](claim:a) UP • METAL", "30+ UP (!) • METAL"),
        ("<b>[30+](claim:a)</b> by <a>Argo</a> &amp; me, too", "<b>30+</b> by <a>Argo</a> &amp; me (!), too"),
        ('<h2>[30+](claim:a) run<a class="headerlink">¶</a></h2>', '<h2>30+ run (!)<a class="headerlink">¶</a></h2>'),
        ("[30+](claim:a) on [3](claim:b) nodes.", "30+ (!) on 3 nodes (!)."),
        ('[30+](claim:a) on <a href="claim:b">3</a> nodes.', "30+ (!) on 3 nodes (!)."),
    ],
)
def test_a_remark_follows_the_phrase_unless_another_claim_is_in_it(written, expected):
    assert replace_mentions(written, lambda mention: mention.words, lambda _mention: " (!)") == expected
