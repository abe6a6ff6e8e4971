"""Recognise and parse what `kubectl get -o yaml` and `-o json` print."""

import os
import re
from collections.abc import Iterator
from itertools import islice
from pathlib import Path

import msgspec
import yaml
from yaml.cyaml import CParser  # type: ignore[attr-defined]

from kubefolio.core.errors import SourceError
from kubefolio.core.go_yaml import Builder, Plain, YamlError, decode

SUFFIXES = (".yaml", ".yml", ".json")
MAX_FILE_BYTES = 500_000_000
SAMPLED_FILES = 50
SAMPLED_BYTES = 200_000
API_VERSION = re.compile(r'\bapiVersion"?:')
FROM_SERVER = re.compile(r"""\bresourceVersion"?: *["'\d]""")
MAY_BE_FROM_SERVER = re.compile(r'\b(uid|status)"?:')
BUILD_FILES = ("kustomization.yaml", "kustomization.yml", "Chart.yaml")
UNREADABLE = "the output of kubectl can't be read"


def is_dump(path: Path) -> bool:
    """Return whether a path is a file of Kubernetes objects, or a folder whose objects mostly came from a server."""
    if not path.is_dir():
        return bool(API_VERSION.search(_read_beginning(path)))
    if (path / ".git").exists():
        return False
    beginnings = {file: _read_beginning(file) for file in islice(list_files(path), SAMPLED_FILES)}
    manifests = [file for file, text in beginnings.items() if API_VERSION.search(text)]
    half = len(manifests) / 2
    versioned = [file for file in manifests if FROM_SERVER.search(beginnings[file])]
    if len(versioned) > half:
        return True
    if any(file.name in BUILD_FILES for file in beginnings):
        return False
    candidates = [file for file in manifests if file not in versioned and MAY_BE_FROM_SERVER.search(beginnings[file])]
    if len(versioned) + len(candidates) < half:  # spares a repository the parsing
        return False
    live = versioned + [file for file in candidates if _are_live(_try_reading(file))]
    if len(live) == half:
        return any(_has_live_node(_try_reading(file)) for file in live)
    return len(live) > half


def _try_reading(file: Path) -> list[dict[str, Plain]]:
    try:
        return list(read_objects(file))
    except SourceError:
        return []


def _are_live(objects: list[dict[str, Plain]]) -> bool:
    """Return whether a server wrote a Node among these objects, or most of them."""
    return _has_live_node(objects) or sum(map(_is_live, objects)) > len(objects) / 2


def _has_live_node(objects: list[dict[str, Plain]]) -> bool:
    return any(body.get("kind") == "Node" and _is_live(body) for body in objects)


def _is_live(body: dict[str, Plain]) -> bool:
    metadata = body.get("metadata")
    if isinstance(metadata, dict) and metadata.get("uid"):
        return True
    if body.get("kind") == "CustomResourceDefinition":  # some are published with their stored versions
        return False
    return _is_filled(body.get("status"))


def _is_filled(value: Plain) -> bool:
    """Return whether a status has more than the empty values that generators leave in manifests."""
    if isinstance(value, dict):
        return any(map(_is_filled, value.values()))
    return bool(value)


def _read_beginning(file: Path) -> str:
    if not file.is_file():
        return ""
    try:
        with file.open("rb") as stream:
            return decode(stream.read(SAMPLED_BYTES))
    except OSError:
        return ""


def list_files(path: Path) -> Iterator[Path]:
    """Yield a file itself, or the YAML and JSON files below a folder, except hidden ones."""
    if not path.is_dir():
        yield path
        return
    for folder, folders, names in os.walk(path):
        folders[:] = sorted(name for name in folders if not name.startswith("."))
        yield from (Path(folder, name) for name in sorted(names) if name.endswith(SUFFIXES) and name[0] != ".")


def read_objects(file: Path) -> Iterator[dict[str, Plain]]:
    """Yield a file's documents, and in place of a list its items. A SourceError never quotes the file."""
    for document in _parse(file):
        if not isinstance(document, dict):
            continue
        if not isinstance(document.get("items"), list):
            yield document
            continue
        if "kind" not in document:  # kubectl prints it after the items
            raise _refuse(file.name, "the list is cut off")
        shared = {"apiVersion": document.get("apiVersion"), "kind": str(document["kind"]).removesuffix("List")}
        yield from (shared | item for item in document["items"] if isinstance(item, dict))


def _parse(file: Path) -> list[Plain]:
    try:
        if file.stat().st_size > MAX_FILE_BYTES:
            raise _refuse(file.name, f"it's larger than {MAX_FILE_BYTES} bytes", "Save each kind in its own file")
        text = decode(file.read_bytes())
        if text.lstrip().startswith("{"):
            return msgspec.json.Decoder().decode_lines(text)  # also several outputs, one after another
        return list(_parse_yaml(text))
    except OSError as error:
        raise _refuse(file.name, str(error.strerror), "Correct the path") from None
    except (msgspec.DecodeError, RecursionError):
        raise _refuse(file.name, "it isn't valid JSON") from None
    except YamlError as error:
        raise _refuse(file.name, str(error)) from None
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        raise _refuse(f"{file.name}:{mark.line + 1}" if mark else file.name, "it isn't valid YAML") from None


def _refuse(place: str, problem: str, step: str = "Save it again with kubectl get") -> SourceError:
    return SourceError(f"kubernetes: {place}: {problem}. {step}", UNREADABLE)


def _parse_yaml(text: str) -> Iterator[Plain]:
    parser = CParser(text)
    try:
        while parser.check_event():
            event = parser.get_event()
            if isinstance(event, yaml.MappingStartEvent):
                yield from _parse_top_level(parser)
    finally:
        parser.dispose()


def _parse_top_level(parser: Plain) -> Iterator[Plain]:
    """Yield the document that has just begun. After `>>`, a repeated key begins the next one."""
    document: dict[str, Plain] = {}
    while not isinstance(event := parser.get_event(), yaml.MappingEndEvent):
        key = str(_build(parser, event))
        if key in document:
            yield document
            document = {}
        event = parser.get_event()
        if key == "items" and isinstance(event, yaml.SequenceStartEvent):
            document[key] = []
            while not isinstance(event := parser.get_event(), yaml.SequenceEndEvent):
                document[key].append(_build(parser, event))
        else:
            document[key] = _build(parser, event)
    yield document


def _build(parser: Plain, event: Plain) -> Plain:
    """Build one value. The limits on size apply to each object, so aliases could multiply them."""
    builder = Builder(parser)
    value = builder.build(event)
    if builder.anchors:
        raise YamlError("it has YAML anchors, which kubectl doesn't print")
    return value
