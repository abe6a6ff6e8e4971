"""The alias key and table: private permissions, and never in a published folder."""

from __future__ import annotations

import json
import stat
from pathlib import Path

import pytest

from kubefolio.privacy.aliases import AliasSettings, read_key, refuse_published, write_table
from kubefolio.support.errors import SettingsError
from tests.reports import add_texts


def mode(path: Path) -> int:
    return stat.S_IMODE(path.stat().st_mode)


def key_of(settings: AliasSettings) -> tuple[bytes, list[str]]:
    told: list[str] = []
    return read_key(settings, add_texts(told)), told


def test_key_is_created_once_with_private_permissions(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    settings = AliasSettings(key_file=str(tmp_path / "new" / "key"))
    first, told = key_of(settings)
    assert key_of(settings) == (first, [])
    assert mode(tmp_path / "new" / "key") == 0o600
    assert len(first) == 64
    assert told == []
    assert capsys.readouterr().err.count(f"created an alias key in {tmp_path}/new/key\n  Keep a copy") == 1


def test_environment_variable_overrides_the_key_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", "a key from the environment")
    assert key_of(AliasSettings(key_file=str(tmp_path / "key"))) == (b"a key from the environment", [])
    assert not (tmp_path / "key").exists()


def test_environment_variable_may_point_to_a_mounted_secret(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY_FILE", str(tmp_path / "mounted"))
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    made, _ = key_of(AliasSettings())
    (tmp_path / "mounted").write_text("a key from a secret\n")
    assert key_of(AliasSettings()) == (b"a key from a secret", [])
    assert (tmp_path / "data/kubefolio/alias-key").read_text().strip().encode() == made
    assert key_of(AliasSettings(key_file=str(tmp_path / "named")))[0] == b"a key from a secret"
    (tmp_path / "named").write_text("a key of this site alone")
    assert key_of(AliasSettings(key_file=str(tmp_path / "named")))[0] != b"a key from a secret"


def test_short_key_is_refused_without_printing_it(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", "hunter2")
    with pytest.raises(SettingsError, match=r"KUBEFOLIO_ALIAS_KEY: .* must have at least 16 characters") as caught:
        key_of(AliasSettings())
    assert "hunter2" not in str(caught.value)


def test_without_a_writable_folder_the_key_is_temporary(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "file").write_text("")
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "file"))
    first, told = key_of(AliasSettings())
    assert first != key_of(AliasSettings())[0]
    assert "aliases change with each build. Set KUBEFOLIO_ALIAS_KEY" in told[0]


def test_unwritable_key_file_is_an_error(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    with pytest.raises(SettingsError, match=r"file/key: can't read or create the alias key"):
        key_of(AliasSettings(key_file=str(tmp_path / "file" / "key")))


def test_table_has_private_permissions_and_keeps_earlier_aliases(tmp_path: Path) -> None:
    path = tmp_path / "new" / "aliases.json"
    write_table({"node-b": "old"}, path)
    write_table({"host-a": "nas.lan"}, path)
    assert json.loads(path.read_text("utf-8")) == {"host-a": "nas.lan", "node-b": "old"}
    assert (mode(path), mode(path.parent)) == (0o600, 0o700)
    assert [one.name for one in path.parent.iterdir()] == ["aliases.json"]


def test_invalid_table_is_replaced(tmp_path: Path) -> None:
    (tmp_path / "aliases.json").write_text("not JSON")
    write_table({"a": "b"}, tmp_path / "aliases.json")
    assert json.loads((tmp_path / "aliases.json").read_text()) == {"a": "b"}


@pytest.mark.parametrize("name", ["table", "key_file"])
@pytest.mark.parametrize("path", ["site/x/y", "docs/y", "elsewhere/../docs/y"])
def test_key_in_a_published_folder_is_refused(name: str, path: str, tmp_path: Path) -> None:
    settings = AliasSettings(**{name: str(tmp_path / path)})
    with pytest.raises(SettingsError, match=rf"aliases\.{name}: .* which is published. Choose another path"):
        refuse_published(settings, (tmp_path / "site", tmp_path / "docs"))


def test_a_key_of_sixteen_characters_is_enough(monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", "0123456789abcdef")
    assert key_of(AliasSettings()) == (b"0123456789abcdef", [])


def test_the_key_is_in_a_private_folder_of_the_home(tmp_path, monkeypatch):
    monkeypatch.delenv("XDG_DATA_HOME")
    monkeypatch.setenv("HOME", str(tmp_path))
    key, _ = key_of(AliasSettings())
    assert (tmp_path / ".local/share/kubefolio/alias-key").read_bytes().strip() == key
    assert mode(tmp_path / ".local/share/kubefolio") == 0o700


def test_the_table_is_sorted_and_readable(tmp_path):
    path = tmp_path / "a" / "b" / "aliases.json"
    write_table({"node-b": "josé", "host-a": "nas.lan"}, path)
    assert path.read_text("utf-8") == '{\n  "host-a": "nas.lan",\n  "node-b": "josé"\n}\n'
