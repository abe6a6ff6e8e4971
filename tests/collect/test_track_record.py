"""The track record of real Git repositories: it never overstates, doesn't leak, and reads a commit once."""

import json
import os
import re
import shutil
import subprocess
from datetime import UTC, date, datetime
from html import unescape
from pathlib import Path

import pytest
from click.testing import CliRunner
from msgspec.structs import replace

from kubefolio.cli import main
from kubefolio.cli.advice.obstacles import Obstacles
from kubefolio.cli.site import open_site
from kubefolio.config.load import load_settings
from kubefolio.facts.track_record import Sample, Sighting, TrackRecord
from kubefolio.model.declared import list_unread
from kubefolio.model.layers import LAYER_OF
from kubefolio.model.track_record import find_track_record, list_bars
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.portfolio.track_record import build_chart, describe_dates
from kubefolio.support.files import cache_folder
from tests.editions import make_public, read_site
from tests.reports import add_texts

NOW = datetime(2026, 11, 22, tzinfo=UTC)
CONFIG = Path("mkdocs.yml")
BLOCK = '{{ portfolio("track_record") }}'
PAGE = f"""---
skills: [{{domain: Networking, technologies: [Cilium (eBPF), MetalLB, Python]}}]
---
# Home

{BLOCK}

{{{{ portfolio("skills") }}}}
"""
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]


@pytest.fixture(autouse=True)
def _site(tmp_path, monkeypatch):
    """Make a site with the block, beside an empty repository."""
    (tmp_path / "site/docs").mkdir(parents=True)
    (tmp_path / "repo/apps").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "site")
    Path("docs/index.md").write_text(PAGE)
    configure()
    git("init", "--quiet", "--initial-branch=main")
    git("remote", "add", "origin", "https://git.example.org/lab")


def configure(gitops="../repo", **options):
    options |= {"sources": {"gitops": gitops}, "only": ["applications", "evidence", "data"]}
    plugins = [{"kubefolio": options}, "macros", "kubefolio/gate"]
    CONFIG.write_text(json.dumps({"site_name": "Lab", "theme": "material", "plugins": plugins}))


def git(*arguments, day="2026-01-01", author="Robin"):
    people = {"NAME": author, "EMAIL": f"{author.split()[0]}@example.org", "DATE": f"{day}T12:00:00Z"}
    environment = {f"GIT_{who}_{key}": value for who in ("AUTHOR", "COMMITTER") for key, value in people.items()}
    command = ["git", "-C", "../repo", *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True, env=os.environ | environment).stdout


def application(name, source):
    spec = {"source": source, "destination": {"server": "https://kubernetes.default.svc", "namespace": name}}
    return json.dumps(
        {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": name}, "spec": spec}
    )


def chart(name, version, publisher=None, called=None):
    source = {"repoURL": f"https://{publisher or name}.github.io/charts", "chart": name, "targetRevision": version}
    return application(called or name, source)


def folder(name, revision="HEAD"):
    return application(name, {"repoURL": "https://git.example.org/lab", "path": name, "targetRevision": revision})


def deployment(name, image):
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": name, "image": image}]}}
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
    return json.dumps({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec})


def commit(day, author="Robin", files=(), **applications):
    """Commit applications by file name: a version of the chart of that name, a manifest, or None to remove it."""
    for name, text in applications.items():
        file = Path(f"../repo/apps/{name}.yaml")
        if text is None:
            file.unlink()
        else:
            file.write_text(chart(name, text) if text[0].isdigit() else text)
    for name, text in dict(files).items():
        Path("../repo", name).parent.mkdir(exist_ok=True)
        Path("../repo", name).write_text(text)
    git("add", "--all")
    git("commit", "--quiet", "--allow-empty", "--message=moonshot subject", day=day, author=author)


def read(*, records=False):
    """Return the site's facts, and the warnings."""
    warnings = []
    edition = read_site(load_settings(CONFIG), NOW, report=add_texts(warnings), records=records, with_track_record=True)
    return edition.facts, [line for line in warnings if line.startswith("track record")]


def words(**arguments):
    """Return the heading, and the text of each bar."""
    chart = build_chart(PageData(read(**arguments)[0], PageOptions()))
    rows = {row.name: row.words for rows in chart.layers.values() for row in rows} | {"": chart.heading}
    return {name: text.replace("\N{NO-BREAK SPACE}", " ") for name, text in rows.items()}


def run(*arguments, answers=None):
    result = CliRunner().invoke(main, arguments, input=answers, catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return result.output


def read_text(page):
    return " ".join(unescape(re.sub(r"<[^>]+>", "", Path(page).read_text())).split())


def make_past():
    commit("2026-01-10", metallb="0.13.1", jellyfin="2.0.0")
    commit("2026-03-15", cilium="1.14.0")
    commit("2026-04-15", metallb=None, cilium="1.14.5")
    commit("2026-07-15", cilium="1.20.1")
    commit("2026-09-20")


def empty_cache(monkeypatch, tmp_path):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / f"cache-{len(list(tmp_path.iterdir()))}"))


def clone_last_commit():
    git("clone", "--quiet", "--depth=1", Path("../repo").resolve().as_uri(), "../shallow")


def test_a_bar_begins_and_ends_at_samples_that_have_the_component():
    make_past()
    assert list(words())[1:3] == ["Cilium", "MetalLB"], "current tools come first"
    assert words() == {
        "": "Seven months in Git",
        "Argo CD": "Since Jan 2026",
        "MetalLB": "Jan 2026 to Apr 2026",
        "Cilium": "Since Mar 2026, Helm chart 1.14 to 1.20",
    }
    record = find_track_record(read()[0])
    assert next(bar.upgrades for bar in list_bars(record) if bar.software == "cilium") == (date(2026, 8, 1),)
    for sample in record.past:
        then = git("rev-list", "-1", f"--before={sample.day}T00:00:00Z", "HEAD").strip()
        files = set(git("ls-tree", "--name-only", f"{then}:apps").replace(".yaml", "").split())
        assert {sighting.software for sighting in sample.sightings} == {"argo-cd"} | files - {"jellyfin"}


@pytest.mark.parametrize(("first", "step"), [("2025-01-05", 1), ("2022-02-05", 3), ("2016-02-05", 6)])
def test_an_older_repository_has_fewer_samples_in_a_year(first, step):
    commit(first, cilium="1.14.0")
    commit("2026-11-20")
    days = [sample.day for sample in find_track_record(read()[0]).past]
    assert 12 < len(days) < 24
    assert (days[2].month - days[1].month) % 12 == step
    assert (days[0].year, days[-1]) == (int(first[:4]), date(2026, 11, 1))


@pytest.mark.parametrize(
    ("removed", "back", "expected"),
    [
        (None, "2026-04-15", "Since Apr 2026 (first seen in Jan 2026)"),
        ("{broken", "2026-04-15", "Since Jan 2026, with gaps in the data"),
        ("{broken", "2026-06-15", "Since Jun 2026 (first seen in Jan 2026)"),
    ],
)
def test_a_break_is_never_counted(removed, back, expected):
    commit("2026-01-10", cilium="1.14.0", longhorn="1.6.0")
    commit("2026-03-15", cilium=removed)
    commit(back, cilium="1.16.0")
    commit("2026-09-20")
    assert words()["Cilium"] == expected
    bar = next(bar for bar in list_bars(find_track_record(read()[0])) if bar.software == "cilium")
    assert bool(bar.gaps) == bool(removed)


def build_text():
    run("build")
    return read_text("site/index.html")


def test_tools_of_one_sample_share_a_line_unless_they_are_current():
    commit("2026-01-10", metallb="0.13.1", velero="8.0.0")
    commit("2026-02-10", metallb=None, velero=None, longhorn="1.6.0")
    commit("2026-03-10", longhorn=None, velero="8.0.0")
    commit("2026-04-10", velero=None, cilium="1.14.0")
    commit("2026-05-10")
    assert words() == {
        "": "Three months in Git",
        "Argo CD": "Since Jan 2026",
        "Cilium": "Since Apr 2026, Helm chart 1.14",
        "Velero": "Seen in Apr 2026 (first seen in Jan 2026)",
    }
    text = build_text()
    assert "Seen in only one sampled commit: MetalLB (Feb 2026), Longhorn (Mar 2026)." in text
    assert "May 2026. Grey tools are no longer found in Git. A dot is a single sampled commit." in text
    assert "Dashes" not in text


def test_the_caption_explains_only_what_is_drawn():
    commit("2026-01-10", cilium="1.14.0", longhorn="1.6.0", metallb="0.13.1")
    commit("2026-02-10", metallb=None)
    commit("2026-04-15", cilium="{broken")
    commit("2026-05-15", cilium="1.14.0", longhorn="1.7.0")
    commit("2026-09-20")
    assert "A notch is a newer version. Dashes mark where the repository couldn't be read fully." in build_text()


def test_a_hidden_tool_of_one_sample_changes_no_byte_of_the_chart():
    Path("public.yml").write_text("names: {hide: [moonshot]}")
    charts = []
    for hidden in ({}, {"moonshot": chart("vault", "0.28.0", called="moonshot")}):
        shutil.rmtree("../repo/.git")
        git("init", "--quiet")
        commit("2025-12-10", cilium="1.14.0", velero="8.0.0", **hidden)
        commit("2026-01-05", velero=None, **dict.fromkeys(hidden))
        commit("2026-09-20")
        assert "Seen in only one sampled commit: Velero (Jan 2026)." in build_text()
        charts.append(re.search(r"<figure.*</figure>", Path("site/index.html").read_text(), re.DOTALL)[0])
    assert charts[0] == charts[1]


@pytest.mark.parametrize(
    ("first", "length"),
    [
        ("2024-09-10", "23 months"),
        ("2024-08-10", "Two years"),
        ("2024-07-10", "2 years and 1 month"),
        ("2023-11-10", "2 years and 9 months"),
    ],
)
def test_the_heading_counts_every_month(first, length):
    commit(first, cilium="1.14.0")
    commit("2026-09-20")
    assert words()[""] == f"{length} in Git"


@pytest.mark.parametrize(
    ("first", "last", "expected"),
    [("0.0.3", "0.0.31", ""), ("0.0.0", "1.5.0", ", now Helm chart 1.5"), ("10.0.0", "10.0.1", ", Helm chart 10.0")],
)
def test_two_zeros_are_no_version(first, last, expected):
    commit("2026-01-10", traefik=first)
    commit("2026-03-15", traefik=last)
    assert words()["Traefik"] == f"Since Jan 2026{expected}"


def test_a_namesake_gets_no_bar_and_an_operators_chart_no_version():
    files = {"vault/app.yaml": deployment("vault", "ghcr.io/robin/photos:7.7.0")}
    commit("2026-01-10", vault=folder("vault"), flux=chart("flux-instance", "0.58.0"), files=files)
    commit("2026-09-20")
    assert words() == {"": "Seven months in Git", "Argo CD": "Since Jan 2026", "Flux": "Since Jan 2026"}


def test_an_empty_block_says_why():
    make_past()
    configure(track_record={"since": "2026-08-15"})
    facts, warnings = read()
    assert build_chart(PageData(facts, PageOptions())) is None
    assert "until a whole calendar month" in warnings[-1]
    clone_last_commit()
    configure("../shallow")
    assert "fetch-depth: 0" in read()[1][-1]


def test_a_commit_that_wasnt_read_fully_proves_no_removal():
    commit("2026-01-10", cilium="1.14.0", longhorn="1.6.0")
    commit("2026-05-15", cilium="{broken")
    assert words()["Cilium"] == "At least Jan 2026 to May 2026"
    assert "until at least May" in describe_dates(PageData(read()[0], PageOptions()))["cilium"]


@pytest.mark.parametrize(
    ("later", "expected", "upgrades"),
    [
        (chart("traefik", "21.0.0"), "Helm chart 20.8 to 21.0", 1),
        (chart("traefik", "20.10.0"), "Helm chart 20.8 to 20.10", 1),
        (chart("traefik", "19.0.0"), "Helm chart 20.8 to 19.0", 0),
        (chart("traefik", "20.9.0", "mirror"), "Helm chart 20.8 to 20.9", 1),
        (chart("traefik", "31.0.0", "other"), "now Helm chart 31.0", 0),
        (folder("traefik"), "now version 30.1", 0),
        (chart("traefik", "21.x"), "", 0),
    ],
)
def test_only_versions_of_one_kind_are_compared(later, expected, upgrades):
    commit("2026-01-10", traefik="20.8.0")
    commit("2026-03-15", traefik=later, files={"traefik/app.yaml": deployment("traefik", "traefik:v30.1.2")})
    assert words()["Traefik"] == f"Since Jan 2026, {expected}".strip(", ")
    assert [len(bar.upgrades) for bar in list_bars(find_track_record(read()[0]))] == [0, upgrades]


def test_a_branch_counts_from_its_merge():
    commit("2026-01-10", longhorn="1.6.0")
    git("switch", "--quiet", "--create", "try")
    commit("2026-02-10", cilium="1.14.0")
    git("switch", "--quiet", "main")
    git("merge", "--quiet", "--no-ff", "--message=Merge", "try", day="2026-06-10")
    commit("2026-09-20")
    assert words()["Cilium"].startswith("Since Jun 2026")


def test_a_pinned_branch_doesnt_date_its_later_commits_back():
    commit("2026-01-10", edge=folder("edge", "stable"), files={"edge/velero.yaml": chart("velero", "8.0.0")})
    git("switch", "--quiet", "--create", "stable")
    commit("2026-08-10", files={"edge/traefik.yaml": chart("traefik", "31.0.0")})
    git("switch", "--quiet", "main")
    commit("2026-08-20")
    commit("2026-09-20")
    assert words()["Traefik"] == "Since Aug 2026, Helm chart 31.0"


@pytest.mark.parametrize("wrong", ["1971-01-01", "2019-01-01", "2040-01-01"])
def test_a_wrong_clock_adds_no_time(wrong):
    commit("2026-01-10", longhorn="1.6.0")
    commit("2026-05-10")
    commit(wrong, cilium="1.14.0")
    commit("2026-05-20")
    commit("2026-09-20")
    assert words()["Cilium"].startswith("Since May 2026")


def test_uncommitted_files_dont_count_and_stay_as_they_are(monkeypatch, tmp_path):
    make_past()
    committed = words()
    empty_cache(monkeypatch, tmp_path)
    Path("../repo/apps/velero.yaml").write_text(chart("velero", "8.0.0"))
    Path("../repo/apps/metallb.yaml").write_text(chart("metallb", "0.15.0"))
    Path("../repo/apps/cilium.yaml").write_text(chart("cilium", "1.99.0"))
    assert words() == committed
    assert git("status", "--short") == " M apps/cilium.yaml\n?? apps/metallb.yaml\n?? apps/velero.yaml\n"


@pytest.mark.parametrize("name", ["Robin", "Somebody Else"])
def test_a_fork_starts_with_its_owner_until_they_say_otherwise(name):
    commit("2023-01-10", "Talbot", cilium="1.14.0")
    commit("2026-03-15")
    commit("2026-04-15")
    commit("2026-09-20", "renovate[bot]")
    configure(portfolio={"name": name})
    assert words()["Cilium"].startswith("Since Mar 2026")
    assert "track_record: {since: 2026-03-15}" in read()[1][0]
    configure(track_record={"since": "2025-06-01"})
    assert words()["Cilium"].startswith("Since Jun 2025")
    assert not read()[1]


def test_a_new_name_a_bot_and_a_guest_make_no_fork():
    commit("2025-01-10", "Flux", cilium="1.14.0")
    commit("2025-03-15", "Robin Old")
    for day in ("2026-01-10", "2026-02-10"):
        commit(day)
    commit("2026-09-20", "Guest")
    assert words()["Cilium"].startswith("Since Jan 2025")
    assert not read()[1]


def test_a_shallow_clone_says_at_least():
    make_past()
    git("clone", "--quiet", "--depth=2", Path("../repo").resolve().as_uri(), "../shallow")
    configure("../shallow")
    assert words() == {
        "": "At least one month in Git",
        "Argo CD": "Since at least Jul 2026",
        "Cilium": "Since at least Jul 2026, Helm chart 1.20",
    }


def test_the_history_spares_another_machine_and_a_shallow_clone_the_past(monkeypatch, tmp_path):
    make_past()
    assert "reading past commits, 4 in all" in read()[1][0]
    assert not read()[1]
    expected = words(records=True)
    empty_cache(monkeypatch, tmp_path)
    assert not read()[1]
    clone_last_commit()
    configure("../shallow")
    assert words(records=True) == words() == expected


def test_a_shallow_clone_doesnt_bridge_the_months_that_its_history_lacks():
    make_past()
    read(records=True)
    commit("2026-09-25", cilium=None)
    commit("2026-11-20", cilium="1.21.0")
    clone_last_commit()
    configure("../shallow")
    assert words()["Cilium"] == "Since Nov 2026 (first seen in Mar 2026)"
    assert "fetch-depth: 0" in read()[1][-1]


def test_a_hidden_application_is_in_no_sample_and_an_older_history_doesnt_bring_it_back():
    commit("2025-12-10", moonshot=chart("vault", "0.28.0", called="moonshot"))
    make_past()
    read(records=True)
    Path("public.yml").write_text("names: {hide: [moonshot]}")
    assert "vault" not in repr(find_track_record(read()[0]))
    clone_last_commit()
    configure("../shallow")
    assert "vault" not in repr(find_track_record(read()[0]))


def test_a_hidden_application_doesnt_continue_a_bar():
    make_past()
    commit("2026-09-25", moonshot=chart("metallb", "0.15.0", called="moonshot"))
    Path("public.yml").write_text("names: {hide: [moonshot]}")
    assert "0.15" not in repr(find_track_record(read()[0]))


def test_a_private_site_without_the_alias_key_builds_without_the_track_record():
    make_past()
    configure(edition="private")
    Path("public.yml").write_text("names: {hide: [name-7dk2m9q]}\nkey: key-mcqch2k")
    facts, warnings = read()
    assert find_track_record(facts) is None
    assert "key" in warnings[-1]


def test_a_damaged_sample_and_a_rewritten_commit_are_read_again(monkeypatch, tmp_path):
    make_past()
    expected = words(records=True)
    history = Path("history.jsonl")
    history.write_text(history.read_text().replace(",0.13,", ",secret.example,"))
    empty_cache(monkeypatch, tmp_path)
    assert words(records=True) == expected
    shutil.rmtree("../repo/.git")
    git("init", "--quiet")
    commit("2026-01-10", cilium=None, velero="8.0.0")
    commit("2026-09-20")
    assert set(words()) == {"", "Argo CD", "Velero"}


def test_the_next_run_continues_after_the_time_limit():
    make_past()
    configure(track_record={"timeout_s": 1e-9})
    assert "6 of 8 samples aren't read yet" in read()[1][-1]
    assert words()["Cilium"].startswith("Since at least Apr 2026")
    read()
    assert words()["Cilium"].startswith("Since Mar 2026")


def test_a_url_is_read_like_its_folder():
    make_past()
    expected = words()
    configure(Path("../repo").resolve().as_uri())
    assert words() == expected


@pytest.mark.parametrize(
    ("decisions", "public"),
    [
        ("names: {alias: [metallb]}", {"Argo CD", "Cilium", "HashiCorp Vault"}),
        ("names: {hide: [metallb]}", {"Argo CD", "Cilium", "HashiCorp Vault"}),
        ("names: {hide: [moonshot]}", {"Argo CD", "Cilium", "MetalLB"}),
        ("software: alias", set()),
    ],
)
def test_what_public_yml_keeps_private_is_in_no_file_and_can_return(decisions, public, monkeypatch, tmp_path):
    commit("2025-12-10", moonshot=chart("vault", "0.28.0", called="moonshot"))
    commit("2026-01-05", moonshot=None)
    make_past()
    Path("public.yml").write_text(decisions)
    run("snapshot", "snapshot.json")
    stored = Path("snapshot.json").read_text() + Path("history.jsonl").read_text()
    samples = "".join(re.findall(r'"track_record":.*', stored))
    for name, word in {"MetalLB": "metallb", "HashiCorp Vault": "vault", "Cilium": "cilium"}.items():
        assert (word in samples) == (name in public)
    assert not re.search(r"moonshot|Robin", stored)
    empty_cache(monkeypatch, tmp_path)
    assert not read()[1]
    Path("public.yml").write_text("software: publish")
    assert re.search(r"MetalLB.*Seen in only one sampled commit: HashiCorp Vault", build_text())


def test_every_platform_component_is_public_by_default():
    make_past()
    facts = read()[0]
    sample = Sample(NOW.date(), sightings=tuple(map(Sighting, LAYER_OF)))
    repository = replace(facts.repository.known[0], track_record=TrackRecord((sample,), sample))
    facts = replace(facts, edition="private", repository=replace(facts.repository, value=(repository,)))
    edition = make_public(load_settings(CONFIG), facts)
    assert find_track_record(edition.facts).past == (sample,)
    assert [edition.recall(software) for software in LAYER_OF] == list(LAYER_OF)


def test_a_name_that_becomes_private_leaves_the_earlier_lines_of_the_history():
    make_past()
    read(records=True)
    Path("public.yml").write_text("names: {alias: [metallb]}")
    read(records=True)
    assert "metallb" not in Path("history.jsonl").read_text()


def test_the_block_and_the_skills_are_built_from_a_snapshot_without_git():
    make_past()
    run("snapshot", "snapshot.json")
    shutil.rmtree("../repo")
    run("build", "--from", "snapshot.json")
    text = read_text("site/index.html")
    assert "Seven months in Git. The tools that the cluster's Git repository declared" in text
    assert "in commits sampled from Jan 2026 to Sep 2026." in text
    assert re.search(r"Cilium \(eBPF\) In Git since Mar 2026 ?MetalLB In Git until Apr 2026 ?Python", text)


def test_a_site_without_the_block_reads_no_past_and_a_later_block_says_what_to_do():
    make_past()
    Path("docs/index.md").write_text(PAGE.replace(BLOCK, ""))
    run("snapshot", "snapshot.json")
    assert "track_record" not in Path("snapshot.json").read_text() + Path("history.jsonl").read_text()
    Path("docs/index.md").write_text(PAGE)
    assert "the snapshot has none. Save it again" in run("build", "--from", "snapshot.json")


def test_a_command_that_reads_no_track_record_leaves_that_of_the_last_data():
    make_past()
    configure(gitops=Path("../repo").resolve().as_uri())
    run("build")
    run("check")
    site = open_site()  # to explain a missed claim, `check` reads the sources a second time
    Obstacles(site, is_private=True).explain(site.measured.measurements["gitops.owned"].measure)
    shutil.rmtree("../repo")
    shutil.rmtree(cache_folder() / "gitops")
    run("build", "--no-strict")
    assert "Seven months in Git" in read_text("site/index.html")


def test_a_pod_publishes_its_first_page_before_it_reads_the_past():
    make_past()
    run("build", "--into", "../served", "--no-strict")
    assert "in Git" not in read_text("../served/current/site/index.html")
    run("build", "--into", "../served", "--no-strict")
    assert "Seven months in Git" in read_text("../served/current/site/index.html")


@pytest.mark.parametrize(
    ("first", "author", "has_block"),
    [("2026-03-01", "Robin", True), ("2026-04-10", "Robin", False), ("2023-01-01", "Upstream", False)],
)
def test_a_new_site_gets_the_block_after_six_months_of_its_owners(first, author, has_block):
    commit(first, author, cilium="1.14.0")
    commit("2026-09-20")
    run("init", "--from", "../repo", "--name", "Robin", "--yes", "../new")
    assert (BLOCK in Path("../new/docs/projects/cluster.md").read_text()) == has_block


@pytest.mark.parametrize(
    ("first", "author", "source", "reason"),
    [
        ("2026-04-10", "Robin", "../repo", "less than six months"),
        ("2023-01-01", "Upstream", "../repo", "others made the commits before 2026-09-20"),
        ("2023-01-01", "Robin", "../shallow", "git fetch --unshallow"),
        ("2023-01-01", "Robin", "../repo/apps", "no commits"),
    ],
)
def test_init_says_why_it_leaves_the_block_out_and_how_to_get_it(first, author, source, reason):
    commit(first, author, cilium="1.14.0")
    commit("2026-09-20")
    clone_last_commit()
    said = " ".join(run("init", "--from", source, "--name", "Robin", "--yes", "../new").split())
    assert reason in said
    assert BLOCK in said
    assert BLOCK not in Path("../new/docs/projects/cluster.md").read_text()


@pytest.mark.parametrize(
    ("address", "start"),
    [
        ("1042+samd@users.noreply.github.com", "Jan 2025"),
        ("SamD@users.noreply.github.com", "Jan 2025"),
        ("1042-samd@users.noreply.gitlab.com", "Jan 2025"),
        ("1042+other@users.noreply.github.com", "Jun 2026"),
    ],
)
def test_an_edit_in_the_browser_links_the_owners_name_to_their_login(address, start):
    commit("2025-01-10", "samd", cilium="1.14.0")
    git("commit", "--allow-empty", "--message=Edit", f"--author=Sam Doe <{address}>", day="2026-06-10")
    commit("2026-09-20", "samd")
    configure(portfolio={"name": "Sam Doe"})
    assert words()["Cilium"].startswith(f"Since {start}")


def flux(group, kind, name, **spec):
    metadata = {"name": name, "namespace": "flux-system"}
    body = {"apiVersion": f"{group}.toolkit.fluxcd.io/v1", "kind": kind, "metadata": metadata, "spec": spec}
    return f"---\n{json.dumps(body)}\n"


@pytest.mark.parametrize(
    ("url", "start"),
    [
        ("oci://ghcr.io/fluxcd/flux-manifests", "Jan"),
        ("oci://mirror.example.org/ghcr/fluxcd/flux-manifests", "Jan"),
        ("oci://ghcr.io/controlplaneio-fluxcd/flux-operator-manifests", "Jan"),
        ("https://github.com/fluxcd/flux2.git", "Jan"),
        ("https://github.com/fluxcd/flux2-kustomize-helm-example", "At least Jan"),
        ("oci://ghcr.io/robin/flux-manifests", "At least Jan"),
    ],
)
def test_only_fluxs_own_manifests_cant_have_taken_over_a_component(url, start):
    kind = "OCIRepository" if url.startswith("oci") else "GitRepository"
    source = flux("source", kind, "upstream", url=url)
    unit = flux("kustomize", "Kustomization", "flux", path="./", sourceRef={"kind": kind, "name": "upstream"})
    commit("2026-01-10", cilium="1.14.0", longhorn="1.6.0", flux=source + unit)
    commit("2026-05-15", cilium=None)
    assert words()["Cilium"] == f"{start} 2026 to May 2026"
    assert list_unread(read()[0]), "the list of applications still lacks Flux"


@pytest.mark.parametrize(("more", "start"), [([], "Jan"), (["github.com/robin/platform//all"], "At least Jan")])
def test_flux_as_a_remote_base_excuses_no_other_base(more, start):
    source = flux("source", "GitRepository", "lab", url="https://git.example.org/lab")
    unit = flux("kustomize", "Kustomization", "all", path="./apps", sourceRef={"kind": "GitRepository", "name": "lab"})
    resources = ["github.com/fluxcd/flux2/manifests/install?ref=v2.6.0", "flux.yaml", *more]
    before = json.dumps({"resources": [*resources, "cilium.yaml"]})
    commit("2026-01-10", cilium="1.14.0", flux=source + unit, kustomization=before)
    commit("2026-05-15", cilium=None, kustomization=json.dumps({"resources": resources}))
    assert words()["Cilium"] == f"{start} 2026 to May 2026"


def test_a_partial_clone_gets_its_whole_track_record_once_its_remote_is_back(monkeypatch, tmp_path):
    make_past()
    expected = words()
    empty_cache(monkeypatch, tmp_path)
    git("config", "uploadpack.allowFilter", "true")
    git("clone", "--quiet", "--filter=blob:none", Path("../repo").resolve().as_uri(), "../partial")
    git("-C", "../partial", "remote", "add", "forge", "https://git.example.org/lab")
    configure("../partial")
    Path("../repo").rename("../away")
    assert "is a partial clone" in read()[1][-1]
    Path("../away").rename("../repo")
    assert words() == expected
