"""Reading the owner's YAML files, and errors in one line."""

from __future__ import annotations

from pathlib import Path

import msgspec
import pytest

from kubefolio.support.errors import SettingsError
from kubefolio.support.owner_file import read_owner_file


class Pet(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An entry."""

    name: str
    legs: int = 4


class Pets(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A file."""

    pets: tuple[Pet, ...] = ()
    homes: dict[str, int] = {}


def written(tmp_path: Path, text: str | bytes) -> Path:
    file = tmp_path / "pets.yml"
    file.write_bytes(text if isinstance(text, bytes) else text.encode())
    return file


@pytest.mark.parametrize("text", ["", "# nothing yet\n", "pets: []\n"])
def test_an_empty_file_is_the_defaults(text: str, tmp_path: Path) -> None:
    assert read_owner_file(written(tmp_path, text), Pets).content == Pets()


def test_content_is_parsed_into_the_type(tmp_path: Path) -> None:
    file = read_owner_file(written(tmp_path, "pets:\n  - {name: Rex}\n  - name: Tweety\n    legs: 2\n"), Pets)
    assert file.content == Pets((Pet("Rex"), Pet("Tweety", 2)))


@pytest.mark.parametrize(
    ("text", "line", "words"),
    [
        ("pets:\n  - name: Rex\n    leg: 3\n", 3, "unknown option 'leg'. Did you mean 'legs'?"),
        ("pets:\n  - name: Rex\n    zzz: 3\n", 3, "unknown option 'zzz'"),
        ("pet:\n  - name: Rex\n", 1, "unknown option 'pet'. Did you mean 'pets'?"),
        ("pets:\n  - name: Rex\n  - legs: 3\n", 3, "'name' is missing"),
        ("pets:\n  - name: Rex\n\n    legs: many\n", 4, "legs: 'many' isn't a number. Write it as in 30"),
        ("homes:\n  a: 1\n  b: x\n", 3, "b: 'x' isn't a number"),
        ("pets: 3\n", 1, "pets: must be a list. Begin each entry with '- name: '"),
        ("just words\n", 1, "must be keys with values, as in 'pets: ...'"),
        ("pets:\n  - name: Rex\n    name: Max\n", 3, "'name' is here twice. Keep one of the two"),
        ("homes: {a: 1}\npets: []\nhomes: {b: 1}\n", 3, "'homes' is here twice. Keep one of the two"),
        ("pets:\n  - name: [Rex\n", 3, "not valid YAML: expected ',' or ']', but got '<stream end>'"),
        ("pets:\n\t- name: Rex\n", 2, "not valid YAML: found character '\\t' that cannot start any token"),
    ],
)
def test_mistakes_have_their_line(text: str, line: int, words: str, tmp_path: Path) -> None:
    file = written(tmp_path, text)
    with pytest.raises(SettingsError) as caught:
        read_owner_file(file, Pets)
    assert str(caught.value).startswith(f"{file}:{line}: {words}")
    assert "\n" not in str(caught.value)


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (b"\xff\xfe\xff", ":1: isn't UTF-8 text"),
        ("a: \x00", ":1: isn't UTF-8 text"),
        ("!!python/object:os.system {}\n", "not valid YAML"),
    ],
)
def test_invalid_yaml_is_one_line(text: str | bytes, words: str, tmp_path: Path) -> None:
    with pytest.raises(SettingsError, match=words):
        read_owner_file(written(tmp_path, text), Pets)


def test_a_file_that_is_not_there_is_one_line(tmp_path: Path) -> None:
    with pytest.raises(SettingsError, match=r"can't be read \(No such file or directory\)"):
        read_owner_file(tmp_path / "none.yml", Pets)


def test_an_error_for_a_path_has_its_line(tmp_path: Path) -> None:
    file = read_owner_file(written(tmp_path, "pets:\n  - name: Rex\n  - name: Max\n    legs: 2\n"), Pets)
    assert str(file.error("$.pets[1].legs", "too few")) == f"{file.path}:4: too few"
    assert str(file.error("$.pets[9].legs", "too few")) == f"{file.path}:2: too few"
