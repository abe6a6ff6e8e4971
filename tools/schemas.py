"""JSON schemas for the owner's YAML files, generated from our types: editors complete options and mark typos.

Run as a module, it writes them to where `kubefolio init` takes them from: `make schemas`.
"""

from __future__ import annotations

import ast
import inspect
import json
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from textwrap import dedent
from typing import Any

import msgspec

from kubefolio.claims.ledger import KEYS, SOFTWARE_KEYS, TRANSLATED, Claim
from kubefolio.config.environment import SHORT_FORM
from kubefolio.config.mkdocs_yml import PLUGIN
from kubefolio.config.settings import Settings
from kubefolio.measures import MEASURES
from kubefolio.measures.owner import MeasuresFile
from kubefolio.rendering.portfolio.profile import Profile

FOLDER = Path(__file__).parents[1] / "plugins/kubefolio/assets/starter/.schemas"
DIALECT = {"$schema": "http://json-schema.org/draft-07/schema#"}
"""The newest version that all editors support."""
TEXTS = {"type": "object", "additionalProperties": {"type": "string"}, "description": "A text for each language."}
SCALAR = {"type": ["string", "number", "boolean"]}
Schema = dict[str, Any]


def describe(kind: type) -> dict[str, str]:
    """Return the docstring of each field of a class."""
    body = ast.parse(dedent(inspect.getsource(kind))).body[0].body  # type: ignore[attr-defined]  # a class
    return {
        one.target.id: inspect.cleandoc(text.value.value)
        for one, text in pairwise(body)
        if isinstance(one, ast.AnnAssign) and isinstance(one.target, ast.Name)
        if isinstance(text, ast.Expr) and isinstance(text.value, ast.Constant) and isinstance(text.value.value, str)
    }


def find_types(kind: Any) -> Iterator[type]:  # noqa: ANN401  # any of msgspec's
    """Yield the classes inside a type."""
    if isinstance(kind, msgspec.inspect.StructType | msgspec.inspect.DataclassType):
        yield kind.cls
    for value in (getattr(kind, name) for name in getattr(kind, "__struct_fields__", ())):
        for one in value if isinstance(value, tuple) else (value,):
            if isinstance(one, msgspec.inspect.Type | msgspec.inspect.Field):
                yield from find_types(one)


def build(kind: type) -> dict[str, Schema]:
    """Return the schema of each class inside a type, with descriptions of its fields."""
    _, schemas = msgspec.json.schema_components([kind], ref_template="#/definitions/{name}")
    for one in find_types(msgspec.inspect.type_info(kind)):
        for name, text in describe(one).items():
            if name in (known := schemas[one.__name__]["properties"]):
                # What stands beside a reference is ignored.
                known[name] = {"allOf": [known[name]]} if "$ref" in known[name] else known[name]
                known[name]["description"] = text
    return schemas


def allow_texts(schema: Any) -> Any:  # noqa: ANN401  # as JSON
    """Return a schema that also accepts a text per language for each string."""
    if isinstance(schema, list):
        return [allow_texts(one) for one in schema]
    if not isinstance(schema, dict):
        return schema
    if schema.get("type") == "string":
        about = {key: value for key, value in schema.items() if key in ("description", "default")}
        return {
            "anyOf": [
                {key: value for key, value in schema.items() if key not in about},
                {"$ref": "#/definitions/Texts"},
            ],
            **about,
        }
    return {key: allow_texts(value) for key, value in schema.items()}


def build_claims() -> Schema:
    """Return the schema of `claims.yml`: a list, or one under `claims`."""
    known = build(Claim)["Claim"]["properties"]
    fields = {name: {"description": known[name].get("description", ""), **SCALAR} for name in KEYS}
    fields |= {name: {**fields[name], "type": ["string", "object"]} for name in TRANSLATED}
    fields["severity"] = known["severity"]
    names = {"enum": sorted(one.id for one in MEASURES)}
    fields["measure"] = {"description": known["measure"]["description"], "anyOf": [names, SCALAR]}
    claim = {
        "type": "object",
        "properties": fields,
        "anyOf": [
            {"required": ["id", "says", "measure", "expect"]},
            {"required": ["id", "says", "stated"]},
            *({"required": [key]} for key in SOFTWARE_KEYS),
        ],
        "additionalProperties": False,
    }
    claims = {"type": ["array", "null"], "items": {"$ref": "#/definitions/Claim"}}
    several = {"type": "object", "properties": {"claims": claims}, "additionalProperties": False}
    rules = {"if": {"type": "object"}, "then": several, "else": claims}
    return {**DIALECT, "title": "Claims", **rules, "definitions": {"Claim": claim}}


def build_measures() -> Schema:
    """Return the schema of `measures.yml`."""
    return {**DIALECT, "title": "Measures", "$ref": "#/definitions/MeasuresFile", "definitions": build(MeasuresFile)}


def build_options() -> Schema:
    """Return the schema of the `kubefolio` plugin in `mkdocs.yml`."""
    schemas = build(Settings)
    options = schemas["Settings"]["properties"]
    sources = schemas["SourcesSettings"]["properties"]
    del options["public"]  # it's in public.yml
    del options["presumed"]
    del options["site_folder"]
    del options["cluster_names"]
    for name in SHORT_FORM:
        sources[name]["anyOf"].append({"type": "string"})
    for name, kind in (("sources", "SourcesSettings"), ("portfolio", "Profile")):
        where = {"anyOf": [{"$ref": f"#/definitions/{kind}"}, {"type": "null"}]}
        options[name] = {"description": options[name]["description"], **where}
    schemas |= {**allow_texts(build(Profile)), "Texts": TEXTS}
    plugin = {"type": "object", "properties": {PLUGIN: {"$ref": "#/definitions/Settings"}}}
    plugins = {"if": {"type": "array"}, "then": {"items": {"if": {"type": "object"}, "then": plugin}}, "else": plugin}
    return {**DIALECT, "title": "MkDocs", "type": "object", "properties": {"plugins": plugins}, "definitions": schemas}


def build_all() -> dict[str, str]:
    """Return the JSON of each schema by file name."""
    found = {"claims": build_claims(), "measures": build_measures(), "mkdocs": build_options()}
    return {f"{name}.json": json.dumps(schema, indent=1, ensure_ascii=False) + "\n" for name, schema in found.items()}


if __name__ == "__main__":
    FOLDER.mkdir(exist_ok=True)
    for file, content in build_all().items():
        (FOLDER / file).write_text(content, "utf-8")
