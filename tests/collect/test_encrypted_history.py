"""The history that's committed is the whole history, and only the alias key opens its private part."""

import json
import shutil
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random

import pytest
from click.testing import CliRunner
from msgspec.structs import replace

from kubefolio.cli import main
from kubefolio.cli.reviewing.history_key_change import translate_history
from kubefolio.collect.recording.history import open_history, read_example_history, read_history, skim_history
from kubefolio.collect.recording.history import take_in_ignored_files as take_in
from kubefolio.collect.recording.stored_history import locate_hidden, locate_private, read_lines
from kubefolio.facts.past.history import GROWING_GROUPS, State, subtract_state
from kubefolio.facts.past.history_file import encode_lines
from kubefolio.facts.past.history_parts import select_public, update_private
from kubefolio.measures.audit import is_about_what_runs
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.support.errors import SnapshotError
from tests.collect.clones import HIDDEN, STRONG_KEY, Clone, git
from tests.comparisons import CASES
from tests.compat.sites import FOLDER, RELEASES

KEY = "KUBEFOLIO_ALIAS_KEY"
OTHER_KEY = "fedcba9876543210" * 4
WEAK_KEY = "a key that somebody made up"
START = datetime(2025, 3, 25, 9, tzinfo=UTC)
HISTORY = Path("history.jsonl")
TOTAL = "scorecard.limits"


@pytest.fixture(autouse=True)
def _key(monkeypatch):
    monkeypatch.setenv(KEY, STRONG_KEY)


def day(number):
    return START + timedelta(days=number)


def start_clone(folder, origin=None):
    clone = Clone(folder, origin)
    clone.hides = clone.encrypts = True
    (folder / ".gitattributes").write_text("/history.jsonl merge=union\n")
    return clone


def record(clone, *days):
    for number in days:
        clone.record(day(number), (3, number + 1, "1.0"))


def list_totals(clone):
    return [total for _nodes, total, _version in clone.read().values()]


def test_without_the_key_the_public_part_opens(tmp_path, monkeypatch):
    clone = start_clone(tmp_path / "site")
    record(clone, 0, 1)
    assert HIDDEN not in clone.history.read_text()
    assert not (clone.folder / ".kubefolio").exists()
    for key in ("", "short", WEAK_KEY, OTHER_KEY):
        monkeypatch.setenv(KEY, key)
        assert list(clone.read().values()) == [(3, None, "1.0")] * 2


def test_after_a_lost_key_recording_goes_on_and_keeps_what_it_cannot_read(tmp_path, monkeypatch):
    clone = start_clone(tmp_path / "site")
    record(clone, 0, 1)
    monkeypatch.setenv(KEY, OTHER_KEY)
    record(clone, 2, 40)
    assert list_totals(clone) == [None, None, 3, 41]
    monkeypatch.setenv(KEY, STRONG_KEY)
    assert list_totals(clone) == [1, 2, None, None]


def test_a_recording_only_replaces_the_encrypted_line_of_its_month(tmp_path):
    clone = start_clone(tmp_path / "site")
    record(clone, 0, 10, 40, 41)
    before = set(clone.history.read_text().splitlines())
    record(clone, 42)
    assert len(before - set(clone.history.read_text().splitlines())) == 1


def test_every_encrypted_line_makes_an_earlier_release_refuse_the_file(tmp_path):
    """1.9.0 stops at the first line with a format above 7, before it writes anything."""
    clone = start_clone(tmp_path / "site")
    record(clone, 0, 10)
    lines = [json.loads(line) for line in clone.history.read_text().splitlines()]
    assert [line.get("schema") for line in lines] == [8, 8, 7, None]


def test_each_of_two_laptops_adds_the_file_that_git_ignored(tmp_path):
    one = start_clone(tmp_path / "one")
    one.encrypts = False
    record(one, 0)
    one.commit()
    two = start_clone(tmp_path / "two", one)
    two.encrypts = False
    record(two, 1)
    two.commit()
    one.pull(two)
    ignored = locate_private(one.history).read_bytes()

    one.encrypts = two.encrypts = True
    record(one, 2)
    one.commit()
    two.pull(one)
    record(two, 3)
    two.commit()
    assert list_totals(start_clone(tmp_path / "fresh", two)) == [1, 2, 3, 4]
    assert locate_private(one.history).read_bytes() == ignored
    assert not open_history(one.history, AliasSettings()).has_ignored_files


@pytest.mark.parametrize("style", ["merge", "diff3"])
def test_a_conflict_keeps_the_totals_of_both_sides(style, tmp_path):
    one = start_clone(tmp_path / "one")
    (one.folder / ".gitattributes").write_text("/history.jsonl merge=text\n")
    git(one.folder, "config", "merge.conflictStyle", style)
    record(one, 0)
    one.commit()
    two = Clone(tmp_path / "two", one)
    two.hides = two.encrypts = True
    for number, clone in enumerate((one, two), start=1):
        record(clone, number)
        clone.commit()
    assert one.pull(two, check=False).returncode
    record(one, 3)
    assert list_totals(one) == [1, 2, 3, 4]
    assert "<<<<<<<" not in one.history.read_text()


@pytest.mark.parametrize(
    "save",
    [
        lambda text: text.replace("\n", "\r\n").encode(),
        lambda text: text.encode("utf-8-sig"),
        lambda text: text.encode("utf-16"),
        lambda text: "\n\n".join(json.dumps(json.loads(line)) for line in text.splitlines()).encode(),
    ],
    ids=["CRLF", "BOM", "UTF-16", "spaces"],
)
def test_a_history_that_an_editor_saved_keeps_its_totals(save, tmp_path):
    clone = start_clone(tmp_path / "site")
    record(clone, 0, 10)
    clone.history.write_bytes(save(clone.history.read_text()))
    record(clone, 11)
    assert list_totals(clone) == [1, 11, 12]


@pytest.mark.parametrize("position", [20, 120, -30])
def test_a_damaged_encrypted_line_is_never_dropped(position, tmp_path):
    """Damage to the header can look like another key. Then the line is kept, and otherwise it's refused."""
    clone = start_clone(tmp_path / "site")
    record(clone, 0)
    first, rest = clone.history.read_text().split("\n", 1)
    damaged = first[:position] + ("A" if first[position] != "A" else "B") + first[position + 1 :]
    clone.history.write_text(f"{damaged}\n{rest}")
    try:
        record(clone, 1)
    except SnapshotError as error:
        assert "Restore the file from Git" in str(error)  # noqa: PT017  # both outcomes are right
    assert damaged in clone.history.read_text()


@pytest.mark.parametrize("release", RELEASES)
def test_the_history_of_a_release_is_the_same_without_the_ignored_folder(release, tmp_path):
    history = shutil.copytree(FOLDER / release / "source", tmp_path / "site") / HISTORY
    before = read_history(history)
    take_in(history, AliasSettings())
    shutil.rmtree(history.with_name(".kubefolio"), ignore_errors=True)
    assert read_history(history) == before


@pytest.mark.parametrize("changes", [True, False], ids=["busy", "quiet"])
def test_three_years_take_at_most_twice_the_bytes_of_two_plain_files(changes, tmp_path):
    random = Random(1)  # noqa: S311  # no secret
    example = replace(read_example_history()[-1], **dict.fromkeys(GROWING_GROUPS))
    lines = []
    last = State(START)
    for number in range(3 * 365):
        state = replace(example, at=day(number))
        if changes:
            measures = {name: round(random.random(), 4) for name in example.measures}
            state = replace(state, measures=measures, backups={f"{day(number).date()}": "1 0"})
        lines.append(subtract_state(state, last))
        last = state

    def is_public(group, key):
        return group == "measures" and is_about_what_runs(key)

    history = tmp_path / HISTORY
    history.write_bytes(encode_lines(select_public(line, is_public) for line in lines))
    locate_private(history).parent.mkdir()
    locate_private(history).write_bytes(encode_lines(update_private([], [], lines, is_public)))
    plain_bytes = history.stat().st_size + locate_private(history).stat().st_size
    take_in(history, AliasSettings())
    assert '"encrypted"' in history.read_text()
    assert history.stat().st_size <= 2 * plain_bytes


class Site:
    """A site in the current folder that hides its audit, and whose cluster is a dump."""

    def __init__(self):
        """Write its files."""
        Path("docs").mkdir()
        Path("docs/index.md").write_text("# Home\n")
        options = {"sources": {"kubernetes": {"dump": "dump.json"}}, "only": ["evidence", "data"]}
        config = {"site_name": "Lab", "theme": "material", "plugins": [{"kubefolio": options}]}
        Path("mkdocs.yml").write_text(json.dumps(config))
        Path("public.yml").write_text("names: {others: alias}\naudit: hide\n")

    def run(self, *arguments, code=0):
        """Run a command, and return its output in one line."""
        result = CliRunner().invoke(main, arguments, catch_exceptions=False)
        assert result.exit_code == code, result.output
        return " ".join(result.output.split())

    def build(self, number):
        """Build the site on a day."""
        dump = (CASES / "stack.json").read_text().replace("2026-10-01T", f"2026-10-{number + 1:02}T")
        Path("dump.json").write_text(dump)
        return self.run("build", "--no-strict")

    def list_days_with_totals(self):
        """Return whether each recorded state has the audit's total."""
        return [TOTAL in state.measures for state in read_history(HISTORY)]


@pytest.fixture
def site(tmp_path, monkeypatch):
    (tmp_path / "site").mkdir()
    monkeypatch.chdir(tmp_path / "site")
    return Site()


@pytest.mark.slow
@pytest.mark.comparison
def test_a_weak_key_records_outside_git_and_the_advice_leads_to_a_whole_history(site, tmp_path, monkeypatch):
    monkeypatch.setenv(KEY, WEAK_KEY)
    assert "too weak to encrypt with. Move that key to another FILE" in site.build(0)
    assert TOTAL in locate_private(HISTORY).read_text()
    assert "encrypted" not in HISTORY.read_text()

    (tmp_path / "old").write_text(WEAK_KEY)
    monkeypatch.setenv(KEY, STRONG_KEY)
    site.run("review", "--old-key", str(tmp_path / "old"))
    assert "too weak" not in site.build(1)
    shutil.rmtree(".kubefolio")
    assert site.list_days_with_totals() == [True, True]


@pytest.mark.slow
@pytest.mark.comparison
def test_a_change_of_key_keeps_all_and_the_old_key_opens_nothing(site, tmp_path, monkeypatch):
    site.build(0)
    site.run("review", "--yes")
    before = read_history(HISTORY)
    (tmp_path / "old").write_text(STRONG_KEY)
    monkeypatch.setenv(KEY, OTHER_KEY)
    site.run("review", "--old-key", str(tmp_path / "old"))
    assert [state.measures for state in read_history(HISTORY)] == [state.measures for state in before]
    site.build(1)
    assert site.list_days_with_totals() == [True, True]
    monkeypatch.setenv(KEY, STRONG_KEY)
    assert site.list_days_with_totals() == [False, False]


def test_what_another_clone_recorded_with_the_former_key_opens_after_a_merge(tmp_path, monkeypatch):
    one = start_clone(tmp_path / "one")
    record(one, 0, 10)
    one.commit()
    two = start_clone(tmp_path / "two", one)
    record(two, 11)
    two.commit()
    for file, content in translate_history(one.history, STRONG_KEY.encode(), OTHER_KEY.encode(), {}):
        file.write_bytes(content)
    monkeypatch.setenv(KEY, OTHER_KEY)
    one.commit()
    one.pull(two)
    record(one, 12)
    assert list_totals(one) == [1, 11, 12, 13]
    monkeypatch.setenv(KEY, STRONG_KEY)
    assert list_totals(one) == [None] * 4


def test_the_days_of_another_clone_get_the_aliases_of_the_present_key(tmp_path, monkeypatch):
    keys = (STRONG_KEY, OTHER_KEY, "13579bdf02468ace" * 4)
    codes = ("bbbbbbb", "ccccccc", "ddddddd")
    lines = [State(day(0), applications={"name-bbbbbbb": "Healthy"}), State(day(1), measures={"a@name-bbbbbbb": 1})]
    one = start_clone(tmp_path / "one")
    one.history.write_bytes(encode_lines(lines[:1]))
    one.commit()
    two = start_clone(tmp_path / "two", one)
    two.history.write_bytes(encode_lines(lines, two.history.read_bytes()))
    two.commit()
    for old, new in ((0, 1), (1, 2)):
        files = translate_history(one.history, keys[old].encode(), keys[new].encode(), {codes[old]: codes[new]})
        one.history.write_bytes(dict(files)[one.history])
    one.commit()
    one.pull(two)
    monkeypatch.setenv(KEY, keys[-1])
    history = read_history(one.history)
    assert [state.applications for state in history] == [{"name-ddddddd": "Healthy"}] * 2
    assert history[-1].measures == {"a@name-ddddddd": 1}


@pytest.mark.parametrize("error", [3.5, 400, -400], ids=["days ahead", "far ahead", "far behind"])
@pytest.mark.parametrize("position", [1, 3, 6])
@pytest.mark.parametrize("is_migration", [False, True])
def test_a_wrong_clock_on_one_of_two_laptops_loses_no_total(error, position, is_migration, tmp_path, time_machine):
    def record_on(clone, *days):
        for number in days:
            time_machine.move_to(day(number))
            clone.record(day(number), (3, int(number) % 20 + 1, "1.0"))

    one = start_clone(tmp_path / "one")
    one.encrypts = not is_migration
    record_on(one, 0, 1)
    one.commit()
    two = start_clone(tmp_path / "two", one)
    two.encrypts = not is_migration
    record_on(two, 2)
    two.commit()
    if is_migration:  # only the private parts are merged
        one.pull(two)
    days = [3, 4, 5, 6, 7, 8]
    record_on(one, *days[:position], days[position - 1] + error, *days[position:])
    one.commit()
    one.pull(two)
    one.encrypts = two.encrypts = True
    record_on(one, 9)
    one.commit()
    two.pull(one)
    record_on(two, 10)
    two.commit()
    kept = start_clone(tmp_path / "fresh", two).read()
    assert [kept.get(day(number)) for number in range(11)] == [(3, number + 1, "1.0") for number in range(11)]


@pytest.mark.slow
@pytest.mark.comparison
def test_a_lost_key_that_is_found_again_opens_its_days(site, tmp_path, monkeypatch):
    site.build(0)
    site.run("review", "--yes")
    monkeypatch.setenv(KEY, OTHER_KEY)
    assert "needs another alias key" in site.run("build", "--private", "--no-strict")
    Path("public.yml").write_text("names: {others: alias}\naudit: hide\n")
    site.run("review", "--yes")
    assert "needs another alias key" in site.build(1)
    assert "needs another alias key" not in site.build(2)
    assert site.list_days_with_totals() == [False, True, True]

    (tmp_path / "old").write_text(STRONG_KEY)
    assert "now also opens" in site.run("review", "--old-key", str(tmp_path / "old"))
    assert site.list_days_with_totals() == [True, True, True]


@pytest.mark.slow
@pytest.mark.comparison
def test_the_past_of_a_hidden_application_is_committed_and_comes_back(site):
    Path("public.yml").write_text("names: {others: publish}\n")
    site.build(0)
    Path("public.yml").write_text("names: {others: publish, hide: [shop]}\n")
    site.build(1)
    assert '"shop"' not in HISTORY.read_text()
    assert not locate_hidden(HISTORY).exists()
    assert "shop" in skim_history(HISTORY, with_hidden=True)[0].applications

    Path("public.yml").write_text("names: {others: publish}\n")
    site.build(2)
    assert "shop" in read_lines(HISTORY)[0].applications


@pytest.mark.slow
@pytest.mark.comparison
def test_a_build_from_a_snapshot_takes_in_the_ignored_file(site, monkeypatch):
    monkeypatch.setenv(KEY, WEAK_KEY)
    Path("public.yml").write_text("names: {others: publish}\n")
    site.build(0)
    monkeypatch.setenv(KEY, STRONG_KEY)
    site.run("snapshot", "../elsewhere.json")
    HISTORY.write_bytes(encode_lines(read_lines(HISTORY)))
    site.run("build", "--no-strict", "--from", "../elsewhere.json")
    shutil.rmtree(".kubefolio")
    assert site.list_days_with_totals() == [True]


@pytest.mark.slow
@pytest.mark.comparison
def test_a_site_that_was_never_reviewed_records_only_with_the_key_of_its_history(site, monkeypatch):
    site.build(0)
    before = HISTORY.read_bytes()
    monkeypatch.setenv(KEY, OTHER_KEY)
    assert "another alias key than history.jsonl was made with" in site.build(1)
    assert "go on with a new one: kubefolio review" in site.run("snapshot", code=2)
    assert HISTORY.read_bytes() == before

    site.run("review", "--yes")
    site.build(1)
    assert site.list_days_with_totals() == [False, True]


def test_a_month_opens_although_a_merge_has_dropped_the_one_before(tmp_path):
    clone = start_clone(tmp_path / "site")
    for number in (0, 10):
        clone.record(day(number), (3, 5, "1.0"))
    _march, *others = clone.history.read_text().splitlines(keepends=True)
    clone.history.write_text("".join(others))
    assert list_totals(clone) == [None, 5]
