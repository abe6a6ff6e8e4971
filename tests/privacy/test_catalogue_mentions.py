"""Our catalogue names no hidden program. The search here is plain, and shares no code with the product's."""

import csv
import gzip
import re
from functools import cache
from pathlib import Path

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.facts.merge import seen
from kubefolio.facts.snapshot import read_snapshot, write_snapshot
from kubefolio.privacy.decisions import Choice
from kubefolio.privacy.gate import THEME_CODE
from kubefolio.rendering.look import read_assets
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, labels
from tests.privacy import redactor

TABLE = Path(__file__).parents[2] / "plugins/kubefolio/assets/software.tsv"
ROWS = {row["id"]: row for row in csv.DictReader(TABLE.read_text("utf-8").splitlines(), delimiter="\t")}
TEXTS = {name: " | ".join(row[field] for field in ("name", "what", "que", "icon")) for name, row in ROWS.items()}
IN_EACH_RUN = ("qbittorrent", "plex", "immich", "grafana")
"""A description, a name, an icon and an image's account have these."""
IS_ALSO = {"postgresql": ("pgvector",), "olm": ("pangolin-olm",)}
"""These publish the name themselves: one runs that very program, and the image of the other has a common word."""
README = "".join(f"<!-- kubefolio: {table} -->\n<!-- /kubefolio -->\n" for table in ("applications", "platform"))


def compile_search(program):
    spellings = ("[-_. ]?".join(re.findall(r"[^\W_]+", name)) for name in (program, ROWS[program]["name"]))
    return re.compile(rf"(?<![^\W_])(?:{'|'.join(spellings)})(?![^\W_])", re.IGNORECASE)


@cache
def list_neighbours(program):
    """Return the other entries that mention a program.

    To hide `envoy-proxy` isn't to hide the word Envoy, so the image `envoy-gateway` publishes it, and is left out.
    """
    by_id = keep_letters(program)
    by_name = keep_letters(ROWS[program]["name"])
    others = [other for other, letters in list_letters() if by_id in letters or by_name in letters]  # for speed
    others = [other for other in others if other not in (program, *IS_ALSO.get(program, ()))]
    if not others:
        return []
    search = compile_search(program)
    others = [other for other in others if search.search(TEXTS[other])]
    return [other for other in others if program in name_image(other) or not search.search(name_image(other))]


def name_image(program):
    return ROWS[program]["images"].partition(",")[0] or program


def list_mentioned():
    """Return the programs that another entry mentions."""
    return list(filter(list_neighbours, ROWS))


@cache
def list_letters():
    return [(program, keep_letters(text)) for program, text in TEXTS.items()]


def keep_letters(text):
    return re.sub(r"[\W_]", "", text.lower())


def run(place, program):
    return deployment(place, f"{name_image(program)}:1.2.3", labels=labels(name=place.partition("/")[2]))


def decide(site, hide):
    """Hide some names, and publish the discreet programs that run as `lab/qui` or `lab/tool0`."""
    listed = [
        workload.name
        for workload in seen(read_snapshot(site.folder / "private.json").deployments)
        if workload.namespace == "lab"
    ]
    names = {"hide": hide, "publish": [name for name in listed if name not in hide], "others": "publish"}
    site.write("public.yml", yaml.safe_dump({"software": "publish", "names": names, "audit": "hide"}))


def make_site(folder, objects):
    site = SmallSite(folder)
    site.configure(snapshot="private.json", portfolio={"name": "Sam Doe"})
    site.write("docs/index.md", '# Home\n\n{{ portfolio("platform") }}\n')
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["plugins"][1:1] = ["search", "macros"]
    del config["plugins"][0]["kubefolio"]["only"]
    site.write("mkdocs.yml", yaml.safe_dump(config))
    site.write("README.md", README)
    write_snapshot(read_objects(objects), folder / "private.json")
    return site


def publish(folder, objects, hide):
    """Return the text of each public file, from a site that had hidden nothing when its history began."""
    site = make_site(folder, objects)
    for hidden in ([], hide):
        decide(site, hidden)
        site.succeed("snapshot", str(folder / "snapshot.json"), "--from", str(folder / "private.json"))
    site.succeed("build")
    site.succeed("readme", str(folder / "README.md"))
    files = [
        *(folder / "site").rglob("*"),
        *(folder / name for name in ("README.md", "snapshot.json", "history.jsonl")),
    ]
    return {file.relative_to(folder).as_posix(): read(file) for file in files if not file.is_dir()}


def read(file):
    data = gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()
    return "" if b"\0" in data else data.decode()


def find(program, files):
    """Return each piece of text that names a program, with a file that has it. Tags, quotes and cells end a piece."""
    search = compile_search(program)
    pieces = {}
    for name, text in files.items():
        if search.search(f"{name} {text}"):
            pieces |= dict.fromkeys(filter(search.search, (name, *re.split(r'[<>"|\n]', text))), name)
    return pieces


@pytest.fixture(scope="module")
def any_site(tmp_path_factory):
    """The files of a site that runs nothing from the catalogue. What they say, all sites say."""
    objects = [deployment("lab/abacus"), deployment("attic/zither")]
    return publish(tmp_path_factory.mktemp("any"), objects, ["zither"])


def find_leaks(program, files, any_site):
    everywhere = find(program, any_site)
    return {piece: file for piece, file in find(program, files).items() if piece not in everywhere}


def mark_by_speed(program):
    return pytest.param(program, marks=pytest.mark.slow if program in IN_EACH_RUN else pytest.mark.nightly)


@pytest.mark.parametrize("program", list(map(mark_by_speed, list_mentioned())))
def test_no_file_names_a_hidden_program_that_a_listed_one_mentions(program, any_site, tmp_path):
    neighbours = [run(f"lab/tool{number}", other) for number, other in enumerate(list_neighbours(program))]
    files = publish(tmp_path, [run(f"attic/{program}", program), *neighbours], [program])
    assert "tool0" in files["README.md"]
    assert find_leaks(program, files, any_site) == {}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("program", "neighbour"), [("qbittorrent", "qui"), ("plex", "kometa"), ("immich", "immichframe")]
)
def test_a_hidden_namespace_changes_no_word_about_its_neighbours(program, neighbour, any_site, tmp_path):
    listed = run(f"lab/{neighbour}", neighbour)
    files = publish(tmp_path / "one", [run(f"attic/{program}", program), listed], ["attic"])
    twin = publish(tmp_path / "two", [run("attic/navidrome", "navidrome"), listed], ["attic"])
    assert find_leaks(program, files, any_site) == {}
    assert files["README.md"] == twin["README.md"]


@pytest.mark.slow
@pytest.mark.parametrize(("others", "hide"), [(["navidrome"], []), (["navidrome", "qbittorrent"], ["navidrome"])])
def test_a_description_stays_if_nothing_is_hidden_or_its_program_is_listed(others, hide, tmp_path):
    files = publish(tmp_path, [run(f"lab/{program}", program) for program in ("qui", *others)], hide)
    assert "A web page for qBittorrent" in files["README.md"]


@pytest.mark.slow
def test_a_build_from_a_snapshot_needs_no_real_name_to_leave_a_description_out(any_site, tmp_path):
    publish(tmp_path, [run("attic/qbittorrent", "qbittorrent"), run("lab/qui", "qui")], ["attic"])
    site = SmallSite(tmp_path)
    (tmp_path / "private.json").unlink()
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("private.json", "snapshot.json"))
    site.succeed("build")
    files = {file.relative_to(tmp_path).as_posix(): read(file) for file in (tmp_path / "site").rglob("*.html")}
    assert "qui" in files["site/index.html"]
    assert find_leaks("qbittorrent", files, any_site) == {}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["qbittorrent", "sonarr", "shopping"], ids=["icon", "code", "description"])
def test_the_scan_finds_a_hidden_name_that_only_our_other_files_have(name, tmp_path):
    site = make_site(tmp_path, [deployment(f"attic/{name}"), run("lab/mealie", "mealie")])
    decide(site, [name])
    site.succeed("build")
    site.write("docs/links.json", f'["{name}"]')
    assert "a name that your site keeps private" in site.run("build").output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "harmless", "telling"),
    [
        ("notes.html", '<style>a { outline: 0 }</style><p class="outline">Notes</p>', "<p>I run Outline.</p>"),
        ("map.svg", '<svg><text id="outline">Notes</text></svg>', "<svg><text>Outline</text></svg>"),
        ("links.json", '{"outline": true}', '{"wiki": "Outline"}'),
    ],
    ids=["html", "svg", "json"],
)
def test_a_word_of_our_templates_is_not_excused_in_the_owners_files(file, harmless, telling, tmp_path):
    site = make_site(tmp_path, [run("attic/outline", "outline"), run("lab/mealie", "mealie")])
    decide(site, ["outline"])
    site.write(f"docs/{file}", harmless)
    site.succeed("build")
    site.write(f"docs/{file}", telling)
    assert "a name that your site keeps private" in site.run("build").output


@pytest.mark.parametrize("has_look", [True, False])
def test_the_scan_knows_each_script_that_all_sites_have(has_look):
    assert [path for path, _ in read_assets(look=has_look) if not THEME_CODE.fullmatch(path)] == []


@pytest.mark.parametrize(
    ("name", "program", "listed", "subject"),
    [
        pytest.param("plex", "plex", "kometa", "restart plex", id="a neighbour's former name"),
        pytest.param("pms", "navidrome", "plex", "restart pms", id="a neighbour's other name"),
        pytest.param("recipes", "navidrome", "plex", "restart recipes", id="a word in a description"),
    ],
)
def test_no_word_of_the_catalogue_keeps_a_hidden_name_in_a_commit_subject(name, program, listed, subject):
    facts = read_objects([run(f"attic/{name}", program), run(f"lab/{listed}", listed)])
    texts = redactor(facts, names=Choice(hide=("attic",), others="publish")).texts
    assert name not in texts.sentences(subject)
    assert texts.sentences(f"restart {listed}") == f"restart {listed}"
