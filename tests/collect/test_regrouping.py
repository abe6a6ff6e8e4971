"""The `applications` option, and what becomes of old names."""

import html
import json
import re
from datetime import timedelta

import pytest
import yaml
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.collect.recording.states import take_state
from kubefolio.collect.stated.name_filter import ALL_NAMES
from kubefolio.collect.stated.stated_applications import state_applications
from kubefolio.collect.stated.stated_dependencies import state_dependencies
from kubefolio.facts.dependencies import StatedDependencies
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import StatedApplications
from kubefolio.facts.past.history import History
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.pages.base import PageData
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.compat.sites import run
from tests.model.programs import program, summarise
from tests.privacy import public, redactor
from tests.rendering.single_cluster import render
from tests.reports import add_texts, fail_at_problem
from tests.scenarios import SITE
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder
from tests.yaml_text import dump_documents

UNITS = {
    "zoo": [
        *program("git/gitea", "gitea/gitea:1.24", host="git", size=5),
        *program("quokka/quokka", "acme/quokka:0.4", host="blog"),
    ],
    "shop": [
        *program("web/shop", "acme/shop:1.0", host="shop"),
        *program("web/shop-ledger", "acme/books:2.0", host="ledger", size=3),
    ],
    "sessions": program("web/sessions", "redis:8.0", size=1),
}


def list_files(units):
    files = {f"{name}/all.yaml": dump_documents(objects) for name, objects in units.items()}
    return files | {f"argo/{name}.yaml": application(name, in_folder(name)) for name in units}


FILES = list_files(UNITS)
CORRECTIONS = [
    {"split": {"shop": ("ledger",)}},
    {"merge": {"shop": ("sessions",)}},
    {"rename": {"shop": "bazaar"}},
    {"version": {"shop": "books"}},
]


def read_cluster(units=UNITS):
    everything = []
    for name, objects in units.items():
        resources = [{"kind": item["kind"], **item["metadata"]} for item in objects]
        everything += [
            *objects,
            yaml.safe_load(application(name, in_folder(name))) | {"status": {"resources": resources}},
        ]
    return read_objects(everything)


@pytest.fixture(params=["git", "cluster", "both"])
def corrected(request, tmp_path):
    """Return a function that reads the sources with these corrections."""

    def correct(report=fail_at_problem, units=UNITS, **entries):
        stated = StatedApplications(**entries)
        facts = FactSet() if request.param == "git" else read_cluster(units)
        if request.param != "cluster":
            declared = read(
                GitopsSettings(url=str(write(tmp_path, list_files(units)))), None, splits=stated.splits
            ).declared
            facts = replace(facts, declared_applications=found(*declared, source="gitops"))
        return state_applications(facts, stated, report, ALL_NAMES)

    return correct


def list_shown(facts):
    return [application.name for application in PageData(facts).applications]


def test_corrections_apply_in_order(corrected):
    facts = corrected(
        split={"shop": ("ledger",)},
        merge={"ledger": ("web/sessions",)},
        rename={"ledger": "accounts"},
        version={"accounts": "redis"},
    )
    assert summarise(applications(facts)) == {
        "accounts": ("8.0", "ledger", [1, 3]),
        "gitea": ("1.24", "git", [5]),
        "quokka": ("0.4", "blog", []),
        "shop": ("1.0", "shop", []),
    }


@pytest.mark.parametrize(
    ("entries", "ending"),
    [
        ({"rename": {"shopp": "a"}}, "rename: unknown application 'shopp'. Did you mean 'shop'?"),
        ({"merge": {"shop": ("session",)}}, "Did you mean 'sessions'?"),
        ({"split": {"shop": ("shopp",)}}, "split.shop: unknown workload 'shopp'. Did you mean 'shop'?"),
        ({"version": {"shop": "acme/book"}}, "Did you mean 'acme/books'?"),
        ({"rename": {"zoo": "a"}}, "Write git/gitea or quokka/quokka"),
        ({"rename": {"shop": "sessions"}}, "Use merge"),
    ],
)
def test_an_entry_that_cannot_apply_is_a_warning(corrected, entries, ending):
    warnings = []
    assert list_shown(corrected(add_texts(warnings), **entries)) == ["gitea", "quokka", "sessions", "shop"]
    assert [warning[-len(ending) :] for warning in warnings] == [ending]


@pytest.mark.slow
@pytest.mark.parametrize("entries", CORRECTIONS)
def test_a_public_snapshot_keeps_corrections_of_aliased_names(corrected, entries):
    def count_volumes(facts):
        return sorted((one.version, len(one.claims)) for one in applications(facts))

    private = corrected(**entries)
    saved = public(private, names=Choice(alias=("shop", "sessions")))
    assert count_volumes(state_applications(saved, StatedApplications(**entries), fail_at_problem)) == count_volumes(
        private
    )


def test_parts_of_a_hidden_application_are_hidden(corrected):
    facts = public(corrected(), names=Choice(hide=("zoo",), others="publish"))
    assert list_shown(facts) == ["sessions", "shop"]
    assert b"quokka" not in encode_snapshot(facts)


def test_no_list_names_a_part_of_a_hidden_application(corrected):
    objects = program("web/sessions", "redis:8.0")
    (workload,) = (manifest for manifest in objects if manifest["kind"] == "Deployment")
    secrets = [{"secretRef": {"name": f"{name}-token"}} for name in ("gitea", "quokka", "shop")]
    workload["spec"]["template"]["spec"]["containers"][0]["envFrom"] = secrets
    private = corrected(units=UNITS | {"sessions": objects})
    facts = public(private, names=Choice(hide=("zoo",), others="publish"), reference="publish")
    assert set(re.findall(r"[\w-]+-token", str(facts.reference))) == {"shop-token"}


@pytest.mark.slow
@pytest.mark.parametrize("other", ["gitea", "gitea-mirror"])
def test_a_hidden_part_hides_no_namesake(corrected, other):
    private = corrected(units=UNITS | {other: program(f"web/{other}", "gitea/gitea:1.25")})
    facts = public(private, names=Choice(hide=("zoo",), others="publish"))
    assert [(one.name, one.version) for one in PageData(facts).applications if "gitea" in one.name] == [(other, "1.25")]
    assert len(PageData(facts).hidden) == 2
    pages = "".join(str(file.content) for file in render(facts, SITE) if file.path.endswith((".md", ".json")))
    assert set(re.findall(r"\b(?:1\.2[45]|zoo|quokka)\b", html.unescape(pages))) == {"1.25"}


@pytest.mark.parametrize(("other", "recalled"), [("gitea", "gitea"), ("gitea-mirror", "")])
def test_the_history_names_a_hidden_part_only_if_another_application_has_that_name(corrected, other, recalled):
    private = corrected(units=UNITS | {other: program(f"web/{other}", "gitea/gitea:1.25")})
    assert redactor(private, names=Choice(hide=("zoo",), others="publish")).recall("gitea") == recalled


def test_parts_of_an_aliased_application_have_aliases(corrected):
    shown = list_shown(public(corrected(), names=Choice(alias=("zoo",), others="publish")))
    assert [name.partition("-")[0] for name in shown] == ["name", "name", "sessions", "shop"]


@pytest.mark.parametrize("entries", [*CORRECTIONS, {"merge": {"sessions": ("shop",)}}])
@pytest.mark.slow
def test_no_correction_shows_a_hidden_application(corrected, entries):
    facts = public(corrected(**entries), names=Choice(hide=("shop",), others="publish"))
    assert list_shown(facts) == ["gitea", "quokka", *([] if "merge" in entries else ["sessions"])]


def test_an_older_public_snapshot_keeps_a_hidden_application_whole():
    facts = read_cluster()
    units = [replace(unit, name=unit.name.replace("zoo", "hidden-bcdfghj")) for unit in facts.argocd_applications.known]
    saved = replace(facts, edition="public", argocd_applications=found(*units))
    assert list_shown(saved) == list_shown(public(saved, names=Choice(others="publish"))) == ["sessions", "shop"]


def list_changes(*states):
    dated = [replace(state, at=state.at + timedelta(days=day)) for day, state in enumerate(states)]
    return [(change.kind, change.name) for change in History(dated).changes]


@pytest.mark.slow
@pytest.mark.parametrize("entries", CORRECTIONS)
def test_neither_a_correction_nor_its_removal_is_a_change(corrected, entries):
    plain = take_state(corrected())
    assert list_changes(plain, take_state(corrected(**entries)), plain) == []


def test_a_division_is_no_change_but_the_removal_of_a_part_is():
    state = take_state(read_cluster())
    undivided = replace(state, applications=dict.fromkeys(UNITS, ""), regrouped=None)
    rest = dict.fromkeys(("gitea", "sessions", "shop"), "")
    later = replace(state, applications=rest, regrouped={"gitea (zoo)": "found"})
    assert list_changes(undivided, state, later) == [("removed", "quokka")]


def test_a_stated_dependency_holds_for_every_successor(corrected):
    facts = state_dependencies(corrected(rename={"sessions": "cache"}), StatedDependencies(add={"zoo": ("sessions",)}))
    assert [(edge.user[1], edge.used[1]) for edge in facts.stated_edges] == [("gitea", "cache"), ("quokka", "cache")]


def test_old_addresses_links_and_notes_lead_on(tmp_path):
    write(tmp_path / "repository", FILES)
    options = {"sources": {"gitops": "../repository"}, "applications": {"rename": {"shop": "bazaar", "gitae": "git"}}}
    nav = ["index.md", "applications/shop/index.md"]
    config = {
        "site_name": "Lab",
        "theme": "material",
        "nav": nav,
        "plugins": [{"kubefolio": options}, "kubefolio/gate"],
    }
    files = {
        "mkdocs.yml": json.dumps(config),
        "public.yml": "names: {others: publish}",
        "docs/index.md": "[Old](applications/shop/index.md) [All](applications/zoo/index.md)",
        "docs/apps/zoo.md": "Fed daily.",
        "docs/apps/gitea.md": "Its own note.",
    }
    result = run("build", "-C", write(tmp_path / "lab", files))
    assert result.exit_code == 0, result.output
    assert "Did you mean 'gitea'?" in result.output

    def page(address):
        return (tmp_path / "lab/site" / address / "index.html").read_text("utf-8")

    assert 'url=../bazaar/"' in page("applications/shop")
    assert 'url=../"' in page("applications/zoo")
    assert '<a href="applications/bazaar/">Old</a>' in page("")
    assert "Fed daily." in page("applications/quokka")
    assert "Its own note." in page("applications/gitea")
    assert "part of what Application zoo applies" in page("applications/gitea")


def test_a_hidden_workload_hides_the_application_that_takes_it_in():
    facts = read_objects([*program("default/quokka-web", "acme/a:1"), *program("default/quokka-sync", "acme/b:1")])
    assert list_shown(facts) == ["quokka"]
    assert list_shown(public(facts, names=Choice(hide=("quokka-sync",), others="publish"))) == []


def test_a_new_name_publishes_nothing_else(corrected):
    facts = public(corrected(rename={"shop": "quokka", "sessions": "wombat"}))
    assert b"quokka" not in encode_snapshot(facts)
    assert "wombat" in list_shown(facts)


def test_a_hidden_namespace_does_not_hide_namesakes_elsewhere():
    places = ("zebra/immich", "zebra/jellyfin", "jellyfin/jellyfin")
    facts = read_objects([item for place in places for item in program(place, "nginx:1")])
    assert list_shown(public(facts, names=Choice(hide=("zebra",)))) == ["jellyfin"]


MISTAKES = {
    "applications": {
        "split": {"shop": ["shop-ledgre"]},
        "rename": {"quokak": "a", "zoo": "b", "gitae": "c"},
        "version": {"shop": "acme/bokos", "quokka": "acme/quokak"},
    },
    "dependencies": {"add": {"gitea": ["qoukka"]}},
}


@pytest.mark.parametrize(
    ("command", "names"), [("build", "{}"), ("snapshot snapshot.json", "{hide: [quokka, shop], others: publish}")]
)
def test_mistakes_in_options_bring_no_private_name_into_the_log(tmp_path, caplog, command, names):
    write(tmp_path / "repository", FILES)
    plugins = [{"kubefolio": {"sources": {"gitops": "../repository"}, **MISTAKES}}, "kubefolio/gate"]
    config = json.dumps({"site_name": "Lab", "theme": "material", "plugins": plugins})
    files = {"mkdocs.yml": config, "public.yml": f"names: {names}", "docs/index.md": "Hello"}
    output = " ".join(run(*command.split(), "-C", write(tmp_path / "lab", files)).output.split()) + caplog.text
    assert "unknown application 'qoukka'. Use its name" in output
    assert [name for name in ("quokka", "ledger", "books") if name in output] == []
    assert command != "build" or "Did you mean 'gitea'?" in output
