"""The option `exposure` with aliases: what `init` writes, what needs the key, and a change of key."""

import json
import re
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.cli.reviewing.key_change import _Translation
from kubefolio.collect.recording.recall import _describe_exposure, fingerprint_uptime
from kubefolio.collect.stated.concealed_exposure import conceal_exposure
from kubefolio.collect.stated.stated_exposure import add_exposure, resolve_exposure
from kubefolio.config.load import load_settings
from kubefolio.config.settings import Settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.snapshot import read_snapshot, write_snapshot
from kubefolio.model.reach.statements import format_stated
from kubefolio.privacy.aliases import KEY, Aliases, AliasSettings, read_table, table_path
from kubefolio.privacy.names import key_of
from kubefolio.support.errors import SettingsError
from tests.cli.test_init import run as answer
from tests.model.manifests import deployment, service
from tests.model.reach import HOME, HOST, cluster, ingress, shop

OLD, NEW = "5f1c9e07b3a24d68" * 2 + "0a7e41c9d2b8365f" * 2, "c83b61f0e97d245a" * 2 + "19d4f7a0c5e2b863" * 2
PRIVATE = "ledger.quokka.net"
CONFIG = Path("mkdocs.yml")
OBJECTS = (
    ingress(address=HOME),
    deployment("wombat/ledger"),
    service("wombat/ledger"),
    ingress(address=HOME, place="wombat/ledger", hosts={PRIVATE: "ledger"}),
)


@pytest.fixture(autouse=True)
def _site(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    monkeypatch.setenv(KEY, OLD)
    write_snapshot(facts(), Path("private.json"))
    Path("docs").mkdir()
    Path("docs/index.md").write_text("# Home\n")


def facts():
    return cluster(*OBJECTS)


def conceal(stated):
    return conceal_exposure(stated, (facts(),), Settings()).option


def write_config(stated):
    CONFIG.write_text(
        f"site_name: Lab\nplugins:\n  - kubefolio:\n      snapshot: private.json\n      {format_stated(stated)}\n"
    )


def run(*arguments):
    return CliRunner().invoke(main, arguments)


ANSWER = StatedExposure(internet=(f"{HOST}@class/nginx",), network=(f"{PRIVATE}@class/nginx",), others="unknown")


@pytest.mark.parametrize(
    "entry",
    [
        PRIVATE,
        "*.quokka.net",
        f"{PRIVATE}@class/nginx",
        "wombat/ledger@class/nginx",
        "service/wombat/ledger",
        "workload/wombat/ledger",
        "gateway/wombat/ledger",
        "class/wombat",
    ],
)
def test_each_form_of_entry_is_written_without_its_names_and_read_with_them(entry):
    written = conceal(StatedExposure(internet=(entry,)))
    assert not re.search("quokka|wombat", format_stated(written))
    assert resolve_exposure(facts(), Settings(exposure=written)) == StatedExposure(internet=(entry,))


def test_an_answer_without_a_private_name_needs_no_key():
    stated = StatedExposure(internet=("class/nginx",), network=("nodes",))
    assert conceal(stated) == stated


def test_init_saves_aliases_says_what_they_are_and_lets_the_owner_change_the_list():
    CONFIG.write_text("site_name: Lab\nplugins:\n  - kubefolio:\n      snapshot: private.json\n")
    said = answer("init", answers=["2", "ok", "lab.example.org"])
    assert not re.search("quokka|wombat|shop", CONFIG.read_text())
    first = load_settings(CONFIG)
    (entry,) = first.exposure.internet
    alias = entry.partition("@")[0]
    assert f"{alias} is {read_table(AliasSettings())[alias]}" in said
    assert "Kept your answer" in answer("init", answers=["ok"])
    answer("init", answers=["2 3", "ok"])
    assert shop(add_exposure(facts(), first)).zone != shop(add_exposure(facts(), load_settings(CONFIG))).zone


def test_the_line_of_doctor_and_that_of_review_are_safe_to_commit():
    write_config(StatedExposure(network=(PRIVATE,)))
    for command in ("doctor", "review"):
        (line,) = (line for line in run(command).output.splitlines() if "exposure: {" in line)
        assert "quokka" not in line
        assert yaml.safe_load(line)["exposure"]["key"] == Aliases(OLD.encode(), {}).identify_key()


@pytest.mark.parametrize("edition", ["public", "private"])
@pytest.mark.parametrize(("key", "cause"), [("", "there's no alias key here"), (NEW, "another alias key")])
def test_a_missing_or_different_key_stops_the_build(monkeypatch, edition, key, cause):
    write_config(conceal(ANSWER))
    monkeypatch.setenv(KEY, key)
    monkeypatch.setenv("KUBEFOLIO_EDITION", edition)
    result = run("build")
    assert result.exit_code
    assert cause in " ".join(result.output.split())
    assert not Path("data/kubefolio/alias-key").exists()


def test_a_public_snapshot_needs_no_key_and_a_private_one_keeps_real_names(monkeypatch):
    write_config(conceal(ANSWER))
    assert run("snapshot", "public.json").exit_code == 0
    Path("dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": OBJECTS}))
    result = run("snapshot", "--private", "--from", "dump.json", "copy.json")
    assert result.exit_code == 0, result.output
    assert read_snapshot(Path("copy.json")).exposure == ANSWER
    monkeypatch.delenv(KEY)
    assert add_exposure(read_snapshot(Path("public.json")), load_settings(CONFIG)).is_exposure_complete


def test_the_alias_of_a_host_that_has_gone_matches_nothing():
    written = conceal(StatedExposure(internet=(PRIVATE,)))
    remaining = cluster(ingress(address=HOME))
    real = add_exposure(remaining, Settings(exposure=StatedExposure(internet=(PRIVATE,))))
    assert shop(add_exposure(remaining, Settings(exposure=written))).exposure == shop(real).exposure
    assert resolve_exposure(remaining, Settings(exposure=written), [facts()]).internet == (PRIVATE,)


@pytest.mark.parametrize(
    ("entry", "wildcard"), [(PRIVATE, "*.quokka.net"), ("*.quokka.net", "*.net"), (PRIVATE, "*.example.org")]
)
def test_a_wildcard_route_may_serve_a_public_host_that_has_lost_its_own(entry, wildcard):
    remaining = cluster(ingress(address=HOME, hosts={wildcard: "shop"}))
    public = conceal(StatedExposure(internet=(entry,)))
    assert shop(add_exposure(remaining, Settings(exposure=public))).zone == "unknown"
    private = conceal(StatedExposure(internet=(), network=(entry,)))
    assert shop(add_exposure(remaining, Settings(exposure=private))).zone == "network"


def test_an_alias_from_public_yml_works_without_a_fingerprint_but_not_with_another_key(monkeypatch):
    settings = Settings(exposure=StatedExposure(internet=(Aliases(OLD.encode(), {}).code(key_of(HOST)),)))
    assert shop(add_exposure(facts(), settings)).zone == "internet"
    monkeypatch.setenv(KEY, NEW)
    with pytest.raises(SettingsError, match="another alias key"):
        add_exposure(facts(), settings)


FORMS = {
    "own": {"mkdocs.yml": "\ufeffsite_name: Lab\r\nplugins: {kubefolio: {snapshot: private.json, exposure: JSON}}\r\n"},
    "inherited": {
        "mkdocs.yml": "INHERIT: base.yml\nsite_name: Lab\n",
        "base.yml": "plugins: {kubefolio: {snapshot: private.json, exposure: JSON}}\n",
    },
    "clusters": {"mkdocs.yml": "plugins: {kubefolio: {clusters: {lab: {snapshot: private.json, exposure: JSON}}}}\n"},
    "toml": {"zensical.toml": '[project.plugins.kubefolio]\nsnapshot = "private.json"\nexposure = TOML\n'},
}


def fill(form):
    written = conceal(StatedExposure(internet=(PRIVATE,)))
    as_json = json.dumps({"internet": written.internet, "key": written.key})
    as_toml = as_json.replace('":', '" =')
    return {name: text.replace("JSON", as_json).replace("TOML", as_toml).encode() for name, text in form.items()}


@pytest.mark.parametrize("form", FORMS.values(), ids=FORMS)
@pytest.mark.parametrize("has_key", [True, False])
def test_a_change_of_key_rewrites_the_aliases(monkeypatch, form, has_key):
    for name, data in fill(form).items():
        Path(name).write_bytes(data)
    table_path(AliasSettings()).rename("old")
    if has_key:
        Path("old").write_text(OLD)
    monkeypatch.setenv(KEY, NEW)
    result = run("review", "--old-key", "old")
    assert result.exit_code == 0, result.output
    assert {name: Path(name).read_bytes() for name in form} == fill(form)


def test_a_change_of_key_refuses_an_alias_that_it_cannot_translate(monkeypatch):
    write_config(conceal(StatedExposure(internet=(PRIVATE, "gone.quokka.net"))))
    table_path(AliasSettings()).unlink()
    before = CONFIG.read_text()
    Path("old").write_text(OLD)
    monkeypatch.setenv(KEY, NEW)
    assert "can't tell what's behind host-" in run("review", "--old-key", "old").output
    assert CONFIG.read_text() == before


def test_a_change_of_key_translates_the_fingerprint_of_the_option(monkeypatch):
    old = conceal(ANSWER)
    translation = _Translation(OLD.encode(), NEW.encode())
    recorded = translation.fingerprint(_describe_exposure(old))
    translation.add_key(old.key)
    translation.add_names([HOST, PRIVATE])
    translation.add_fingerprints()
    monkeypatch.setenv(KEY, NEW)
    assert translation.apply(recorded) == fingerprint_uptime(NEW.encode(), _describe_exposure(conceal(ANSWER)))


def test_the_fingerprint_of_an_option_with_real_names_stays():
    assert _describe_exposure(StatedExposure(internet=(HOST,))) == f"StatedExposure(internet=('{HOST}',), network=())"
