"""An application may be called `notes`. The scan stops at the owner's mention of it, and never at our own words."""

import re
from random import Random

import pytest

from kubefolio.cli.setup.writers.team import without_person
from kubefolio.support.mermaid import LIBRARY, read_mermaid
from tests.privacy import KEY
from tests.privacy.releases import DOMAIN, release, run_in_terminal, start_site

pytestmark = pytest.mark.slow
WORDS = """
notes blog projects incidents home actual assets docs manifest plane known answer evidence element outline reader
writing drop ghost glance harbor memos stash shelf tracks search status gateway work education platform photos books
recipes budget music cloud portfolio results summary feed inventory share metrics languages checks
"""


@pytest.fixture(autouse=True)
def _alias_key(monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", KEY.decode())


def invent_scheme(seed):
    """Return the hidden name, and releases whose names, namespaces and hosts are ordinary words."""
    random = Random(seed)  # noqa: S311  # no secret
    words = WORDS.split()
    Random(0).shuffle(words)  # noqa: S311  # so that each seed hides another one
    hidden = words.pop(seed)
    shared, host, *others = random.sample(words, 5)
    if seed % 5 == 4:  # its parts are a neighbour's namespace and host
        hidden = f"{shared}-{host}"
    releases = [release(hidden, random.choice([hidden, shared]), "zinnia"), release(others[0], shared, host)]
    releases += [release(name, name, name, server="grafana/grafana:12.0.0") for name in others[1:]]
    return hidden, [shared, *others], releases


SEEDS = [pytest.param(seed, marks=() if seed < 3 else pytest.mark.nightly) for seed in range(30)]


@pytest.mark.parametrize("seed", SEEDS)
def test_an_unedited_site_builds_whatever_word_is_hidden(seed, tmp_path):
    hidden, published, releases = invent_scheme(seed)
    site = start_site(tmp_path, *releases, hide=[hidden], publish=published)
    site.succeed("build")
    assert len(site.read("site/applications/inventory.csv").splitlines()) == 4


@pytest.mark.parametrize("seed", SEEDS)
def test_each_planted_leak_stops_that_site(seed, tmp_path):
    hidden, published, releases = invent_scheme(seed)
    site = start_site(tmp_path, *releases, hide=[hidden], publish=published)
    planted = (f"I also run {hidden.title()}.", f"Open zinnia.{DOMAIN}.", "Ping 192.168.44.7.")
    site.write("docs/zither.md", "\n\n".join(planted))
    outcome = site.run("build")
    assert outcome.code == 1
    assert [line for line in (1, 3, 5) if f"docs/zither.md:{line}" not in outcome.output] == []


def test_a_word_that_is_no_name_is_settled_by_the_printed_step(tmp_path):
    site = start_site(tmp_path, release("actual"), release("grafana"), hide=["actual"], others="alias")
    site.write("docs/drift.md", "# Drift\n\nArgo CD compares Git with the actual state.\n")
    in_terminal = run_in_terminal(site, "build")
    assert 'docs/drift.md:3: name: a name that your site keeps private, "actual"' in in_terminal
    assert "in a terminal: kubefolio review" in in_terminal
    assert "actual" not in run_in_terminal(site, "build", CI="true")

    site.run("review", "--yes", "--accept-text")
    assert site.run("build").code == 1
    assert "the actual state" in run_in_terminal(site, "review", {"only a word": "yes"})
    assert re.search(r"^text:.*\n  - word-\w{7}\n$", site.read("public.yml"), re.MULTILINE)
    site.succeed("build")
    site.succeed("check")
    assert "the actual state" in site.read("site/drift/index.html")

    site.write("docs/drift.md", f"{site.read('docs/drift.md')}\nMy budget is in Actual.\n")
    site.write("docs/actual.png", "\0")
    site.write("docs/list.md", "---\ndescription: 'Mine, actual: money'\n---\n```yaml\napplications: [actual]\n```\n")
    output = site.run("build").output
    assert all(f"docs/{place}" in output for place in ("drift.md:5", "….png", "list.md:2", "list.md:5"))
    assert "docs/drift.md:3" not in output


def test_the_words_of_a_new_team_site_stop_no_build(tmp_path):
    site = start_site(tmp_path, release("cluster"), release("grafana"), hide=["cluster"])
    site.write("docs/index.md", without_person({"mkdocs.yml": ""})["docs/index.md"])
    assert "found nothing private" in site.succeed("build")


def test_neither_check_nor_review_minds_the_words_of_a_new_site(tmp_path):
    site = start_site(tmp_path, release("notes"), release("grafana"), hide=["notes"], others="alias")
    for command in (["review", "--yes"], ["build"], ["check"]):
        assert "keeps private" not in site.succeed(*command)


def test_a_library_is_searched_for_private_values_and_tokens_only(tmp_path):
    site = start_site(tmp_path, *map(release, ("kanban", "quillfeather", "grafana")), hide=["kanban", "quillfeather"])
    library = read_mermaid()[LIBRARY].decode()
    site.write("docs/assets/external/bundle.js", f"{library}// another release\n")
    site.succeed("build")
    token = "ghp_" + "a1B2c3D4e5F6g7H8i9J0k1L2m3N4o5P6q7R8"
    site.write(
        "docs/assets/external/bundle.js",
        f'{library}var a="quillfeather",b="{token}",c="https://me:Xk29fjq8Lm3z@a.example.org";',
    )
    site.write("docs/assets/data.js", f"var hosts = {['nas.attic.lan'] * 1000};")
    output = site.run("build").output
    assert "found 4 private values" in output
    assert all(f" {kind}: " in output for kind in ("name", "token", "password", "internal-host"))


@pytest.mark.parametrize("reference", ["hide", "publish"])
def test_zensicals_search_joins_no_word_to_the_one_public_host_of_a_domain(reference, tmp_path):
    site = start_site(tmp_path, release("grafana", host="graphs"), release("sonarr", host="shows"))
    site.write("public.yml", f"audit: hide\nreference: {reference}\ndomains: {{publish: [graphs.{DOMAIN}]}}")
    site.succeed("build", "--engine", "zensical")
    assert f"graphs.{DOMAIN}" in site.read("site/search.json")


@pytest.mark.parametrize("command", ["build", "check"])
def test_a_log_does_not_get_a_hidden_name_from_the_path_of_a_page(command, tmp_path):
    site = start_site(tmp_path, release("quill-feather"), release("grafana"), hide=["quill-feather"])
    site.write("docs/Quill_Feather.md", "I run quill-feather.\n")
    output = site.run(command).output
    assert "docs/….md:1" in output
    assert "quill" not in output.lower()
