"""Every path that the Kubernetes source reads is in the API's schema, with the same type."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any

import kubernetes_validate
import pytest
from msgspec import inspect

from kubefolio.integrations import KINDS, Kind
from tests.comparisons import CASES, read_upstream_crds
from tests.real.servers.definitions import is_custom

Schema = Mapping[str, Any]

NEWEST = "v1.37.0-local"
"""The newest API that `kubernetes-validate` has."""
META = {"$ref": "#/$defs/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"}
WITH_SCHEMA = re.compile(
    r"argoproj\.io|.*fluxcd\.io|gateway\.networking\.k8s\.io|cilium\.io|.*istio\.io|longhorn\.io|cert-manager\.io"
    r"|monitoring\.coreos\.com|traefik\..*|external-secrets\.io|bitnami\.com|postgresql\.cnpg\.io"
)
"""The groups that the archive of definitions has."""
TYPES = {
    "BoolType": {"boolean"},
    "DateTimeType": {"string"},
    "DictType": {"object"},
    "IntType": {"integer", "number"},
    "ListType": {"array"},
    "StrType": {"string"},
    "StructType": {"object"},
}
"""msgspec type → JSON types."""


@cache
def definitions() -> Schema:
    """Return the schemas of Kubernetes' own types."""
    folder = Path(kubernetes_validate.__file__).parent / "kubernetes-json-schema" / NEWEST
    found: Schema = json.loads((folder / "_definitions.json").read_text("utf-8"))["$defs"]
    return found


@cache
def schemas() -> dict[str, Schema]:
    """Return the schema of every kind by its path in the API."""
    found: dict[str, Schema] = {}
    for schema in definitions().values():
        for one in schema.get("x-kubernetes-group-version-kind", ()):
            version, name = f"{one['group']}/{one['version']}".lstrip("/"), one["kind"].lower()
            found |= {f"{version}/{plural}": schema for plural in (f"{name}s", f"{name}es", f"{name[:-1]}ies")}
    if CASES.is_dir():
        for crd in read_upstream_crds():
            for one in crd["spec"]["versions"]:
                path = f"{crd['spec']['group']}/{one['name']}/{crd['spec']['names']['plural']}"
                schema = one["schema"]["openAPIV3Schema"]
                found[path] = schema | {"properties": schema["properties"] | {"metadata": META}}
    return found


def mistakes(kind: inspect.Type, schema: Schema, path: str = "") -> Iterator[str]:
    """Yield the paths of a type that are missing in a schema, or have another type there."""
    schema = definitions()[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema
    if isinstance(kind, inspect.UnionType):
        kind = next(one for one in kind.types if not isinstance(one, inspect.NoneType))
    given, allowed = schema.get("type", []), TYPES.get(type(kind).__name__)
    if given and allowed and not allowed & ({given} if isinstance(given, str) else {*given}):
        yield f"{path}: no {type(kind).__name__}"
    elif isinstance(kind, inspect.ListType):
        yield from mistakes(kind.item_type, schema.get("items", {}), f"{path}[]")
    elif isinstance(kind, inspect.DictType):
        yield from mistakes(kind.value_type, _values(schema) or {}, f"{path}.*")
    elif isinstance(kind, inspect.StructType):
        for field in kind.fields:
            name = f"{path}.{field.encode_name}"
            part = schema.get("properties", {}).get(field.encode_name, _values(schema))
            yield from [name] if part is None else mistakes(field.type, part, name)


def _values(schema: Schema) -> Schema | None:
    """Return the schema of a mapping's values; None if it only allows known keys."""
    values = schema.get("additionalProperties", schema.get("x-kubernetes-preserve-unknown-fields"))
    return {} if values is True else values


def find_mistakes(kind: Kind) -> set[str]:
    """Return the mistakes that all versions of a kind have in common."""
    known = [schemas()[path] for version in kind.versions if (path := f"{version}/{kind.resource}") in schemas()]
    return set.intersection(*({*mistakes(inspect.type_info(kind.shape.wire), schema)} for schema in known))


def has_schema(kind: Kind) -> bool:
    """Return whether a kind can be checked; the archive has Argo CD's part of `argoproj.io` only."""
    if kind.name == "Rollout" or "metrics.k8s.io" in kind.groups:
        return False
    return all(WITH_SCHEMA.fullmatch(group) for group in kind.groups if is_custom(group))


def as_case(kind: Kind):
    """Return a kind as a parameter; the schemas of custom kinds are other people's."""
    marks = [pytest.mark.comparison] if any(map(is_custom, kind.groups)) else []
    return pytest.param(kind, id=kind.field, marks=marks)


@pytest.mark.parametrize("kind", [as_case(kind) for kind in KINDS if has_schema(kind)])
def test_every_path_is_in_the_api_schema(kind: Kind) -> None:
    assert find_mistakes(kind) == set()


def test_a_typo_and_a_wrong_type_are_found() -> None:
    assert find_mistakes(Kind("quotas", "v1 ResourceQuota", hard="spec.hrad")) == {".spec.hrad"}
    assert find_mistakes(Kind("quotas", "v1 ResourceQuota", hard="spec.scopes")) == {".spec.scopes: no DictType"}
