"""Parse YAML files: within limits, without running tags, and without keeping secrets."""

import re
from collections.abc import Iterator
from typing import NamedTuple

import msgspec
import yaml
from yaml.cyaml import CParser  # type: ignore[attr-defined]

from kubefolio.facts.repository import ProblemKind
from kubefolio.facts.values import dotted, string
from kubefolio.sources.gitops.files.budget import (
    spend,
    spend_on_text,
)
from kubefolio.support.bounded_yaml import Size
from kubefolio.support.go_yaml import STARTS, AliasEvent, Builder, Plain, ScalarEvent, YamlError, decode

MARKER = re.compile(r"^(---|\.\.\.)(?=[ \t\n]|$)", re.MULTILINE)
"""A document marker, which ends a document even inside a block scalar."""

CONTENT = re.compile(r"^[ \t]*[^\s#%]|^[ \t]*%\S", re.MULTILINE)


class DocumentText(NamedTuple):
    text: str
    line: int
    """The number of the document's first line that isn't empty or a comment."""
    start: int


def split(text: str) -> Iterator[DocumentText]:
    """Yield the documents of a YAML file that aren't empty."""
    start = 0
    line = 1
    for end, following in [*((marker.start(), marker.end()) for marker in MARKER.finditer(text)), (len(text), 0)]:
        chunk = text[start:end]
        if not chunk.startswith("%") and (content := CONTENT.search(chunk)):
            yield DocumentText(chunk, line + chunk.count("\n", 0, content.end() - 1), line)
        start = following
        line = line + chunk.count("\n")


WORK_PER_VALUE = 3
CHARACTERS_PER_VALUE = 10
"""How many characters each YAML value counts for besides its text, when a file's expanded size is measured."""
FREE_GROWTH = 8
"""YAML aliases may expand a file to this many times its size before that counts against the repository's limit."""


def parse(text: str) -> Plain:
    """Parse one document, or raise YamlError.

    Floats, dates and values with unknown tags stay strings. Of duplicate keys, the last one counts. Aliases share
    the same object, so never change a value.
    """
    value, _ = _parse_with_size(spend_on_text(text), WORK_PER_VALUE)
    return value


def _parse_with_size(text: str, work_per_value: int = 0) -> tuple[Plain, Size]:
    parser = CParser(text.encode(errors="replace"))
    builder = Builder(parser)
    result = None
    try:
        while parser.check_event():
            event = parser.get_event()
            if type(event) in (*STARTS, ScalarEvent, AliasEvent):
                result = builder.build(event)
    except (yaml.MarkedYAMLError, yaml.reader.ReaderError, UnicodeDecodeError) as error:
        mark = getattr(error, "problem_mark", None)
        problem = getattr(error, "problem", None) or "unreadable character"
        raise YamlError(str(problem), mark.line if mark else 0) from None
    finally:
        parser.dispose()
        spend(builder.size.values * work_per_value)
    return result, builder.size


NOT_KEPT = "(not kept)"
SECRET_KEY = re.compile(
    r"(pass(word|wd|phrase)|token|secret_?key|api_?key|private_?key|keyData|client_?secret|credentials?)$",
    re.IGNORECASE,
)
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
"""An annotation in which an exported object has a copy of itself, including a Secret's values."""
MAX_CONFIG_CHARACTERS = 20_000
"""A ConfigMap's values that are longer than this, such as dashboards, are dropped unless they're Helm values."""


def is_encrypted(body: dict[str, Plain]) -> bool:
    return isinstance(body.get("sops"), dict) and bool(body["sops"].keys() & {"mac", "lastmodified"})


def _is_too_long(value: Plain) -> bool:
    """Return whether a ConfigMap's value is too long to keep. The rules of a Cloudflare Tunnel are always kept."""
    return isinstance(value, str) and len(value) > MAX_CONFIG_CHARACTERS and "http_status:" not in value


def cut(body: dict[str, Plain]) -> dict[str, Plain]:
    """Remove secrets, encrypted values and long texts from a document."""
    kind = body.get("kind")
    if kind in ("Secret", "SealedSecret", "CustomResourceDefinition"):
        return _without_contents(body)
    if kind == "ConfigMap":
        data = body["data"] if isinstance(body.get("data"), dict) else {}
        # Long texts such as dashboards aren't needed, but a HelmRelease may take its values from `values.yaml`.
        too_long = {key: "" for key, value in data.items() if _is_too_long(value) and "values" not in key}
        body = body | {"data": data | too_long}
    if is_encrypted(body):
        body = {key: value for key, value in body.items() if key != "sops"}
    masked: dict[str, Plain] = mask(body, {})
    return masked


def _without_contents(body: dict[str, Plain]) -> dict[str, Plain]:
    """Return what identifies a Secret, a SealedSecret or a CRD, without its data or schema."""
    kept: dict[str, Plain] = {key: body[key] for key in ("apiVersion", "kind", "metadata") if key in body}
    if isinstance(body.get("metadata"), dict):  # an exported Secret repeats its values in an annotation
        kept["metadata"] = mask(body["metadata"], {})
    if body["kind"] == "Secret" and is_encrypted(body):
        # SOPS leaves the keys readable, and they tell which of Flux's variables the Secret sets.
        sections = (body.get("data"), body.get("stringData"))
        kept["keys"] = {key: "" for section in sections if isinstance(section, dict) for key in section}
    spec = body.get("spec")
    if body["kind"] == "CustomResourceDefinition":  # for the option `kinds`
        kept["defines"] = {"kind": string(dotted(spec, "names.kind")), "scope": string(dotted(spec, "scope"))}
    if body["kind"] == "SealedSecret" and isinstance(spec, dict) and isinstance(spec.get("template"), dict):
        # The template has the metadata of the unsealed Secret, but may also have data that isn't encrypted.
        metadata = mask(spec["template"].get("metadata", {}), {})
        kept["spec"] = {"template": {"metadata": metadata}}
    return kept


def mask(value: Plain, seen: dict[int, Plain]) -> Plain:
    """Return a copy with SOPS ciphertext and the strings under keys like `password` masked. Templates are kept."""
    if isinstance(value, str):
        return NOT_KEPT if value.startswith("ENC[") else value
    if id(value) in seen:
        return seen[id(value)]
    if isinstance(value, list):
        seen[id(value)] = [mask(item, seen) for item in value]
    elif isinstance(value, dict):
        masked = seen[id(value)] = {}
        for key, item in value.items():
            is_text = isinstance(item, str) and item
            is_secret = is_text and SECRET_KEY.search(key) and "{{" not in item
            masked[key] = NOT_KEPT if is_secret or key == _LAST_APPLIED else mask(item, seen)
    return seen.get(id(value), value)


TEMPLATE = re.compile(r"\{\{|\{%|<%|<<\s*(inputs|range|if|end)\b")
HIDDEN = b"+argocd:skip-file-rendering"
COMMENTED_OUT = re.compile(r"^[ \t]*#+[ \t]*-[ \t]*([^\s#:]+)[ \t]*(?:#.*)?$", re.MULTILINE)
MAX_LIST_ITEMS = 5_000
MAX_DOCUMENTS = 20_000


class YamlDocument(msgspec.Struct, array_like=True):
    line: int
    body: Plain
    """The parsed YAML document, without secret values."""


class Flaw(msgspec.Struct, array_like=True):
    line: int
    kind: ProblemKind
    message: str


class ParsedFile(msgspec.Struct, array_like=True):
    """A parsed file, as the cache keeps it."""

    documents: list[YamlDocument]
    flaws: list[Flaw]
    hidden: bool = False
    """Whether the file has the comment `+argocd:skip-file-rendering`."""
    commented_out: list[str] = []
    """Commented-out resources of a kustomization."""
    growth: int = 0
    """How many characters YAML aliases add to the file, beyond `FREE_GROWTH` times its size."""


def parse_file(data: bytes) -> ParsedFile:
    """Parse every document of a file; an error in one doesn't affect the others."""
    content = decode(data)
    parsed = ParsedFile([], [], HIDDEN in data, COMMENTED_OUT.findall(content) if b"resources:" in data else [])
    total = Size(values=0)
    for count, text in enumerate(split(content)):
        if count == MAX_DOCUMENTS:
            return refuse_file(f"more than {MAX_DOCUMENTS} documents")
        try:
            body, size = _parse_with_size(text.text)
        except YamlError as error:
            parsed.flaws.append(_describe_flaw(error, text))
            continue
        total.values += size.values
        total.characters += size.characters
        if excess := total.describe_excess():
            return refuse_file(excess)
        add(parsed, text.line, body)
    expanded = total.characters + CHARACTERS_PER_VALUE * total.values
    parsed.growth = max(0, expanded - FREE_GROWTH * len(data))
    return parsed


def refuse_file(limit: str) -> ParsedFile:
    """Return an empty parse result for a file that's too big, with a flaw that names the limit."""
    return ParsedFile([], [Flaw(0, "limit", f"{limit}, so it wasn't read")])


def _describe_flaw(error: YamlError, text: DocumentText) -> Flaw:
    if error.kind == "limit":
        return Flaw(text.line, "limit", str(error))
    if error.kind == "template" or TEMPLATE.search(text.text):
        return Flaw(text.line, "template", "is a template, and only valid YAML once it's rendered")
    return Flaw(text.start + error.line, "broken", f"not YAML: {error}")


def add(parsed: ParsedFile, line: int, body: Plain) -> None:
    if not isinstance(body, dict):
        parsed.documents.append(YamlDocument(line, body))
        return
    if is_list(body):
        if len(body["items"]) > MAX_LIST_ITEMS:
            parsed.flaws.append(Flaw(line, "limit", f"more than {MAX_LIST_ITEMS} items. The rest is left out"))
        for item in body["items"][:MAX_LIST_ITEMS]:
            add(parsed, line, item)
        return
    if is_encrypted(body):
        parsed.flaws.append(Flaw(line, "encrypted", "values are encrypted with SOPS"))
    parsed.documents.append(YamlDocument(line, cut(body)))


def is_list(body: dict[str, Plain]) -> bool:
    kind = body.get("kind")
    return isinstance(kind, str) and kind.endswith("List") and isinstance(body.get("items"), list)


def is_object(body: Plain) -> bool:
    """Return whether a document has a kind, an API version and a name."""
    if not isinstance(body, dict) or not isinstance(body.get("kind"), str):
        return False
    metadata = body.get("metadata")
    return isinstance(body.get("apiVersion"), str) and isinstance(metadata, dict) and bool(metadata.get("name"))
