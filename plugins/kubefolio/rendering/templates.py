"""The Jinja environment of our templates: sandboxed, strict, and it encodes everything it prints."""

from __future__ import annotations

from collections.abc import MutableMapping
from functools import cache
from importlib import metadata
from pathlib import Path
from typing import Any

import msgspec
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from jinja2.bccache import Bucket, BytecodeCache
from jinja2.sandbox import ImmutableSandboxedEnvironment

from kubefolio.facts.base import Missing
from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.components.encode import counted, finalize, format_aged, sentence
from kubefolio.rendering.components.icons import icon_for
from kubefolio.rendering.template_compiler import FILE, OPTIONS, JoinedLines, identify
from kubefolio.support.cache import read_cached, write_cached
from kubefolio.support.files import cache_folder
from kubefolio.support.language import tr_known

_SAFE_ATTRIBUTES: dict[tuple[type, str], bool] = {}


class CompiledTemplates(BytecodeCache):
    """Jinja's bytecode cache in our cache folder; without access to it, templates are compiled again."""

    def __init__(self) -> None:
        self._folder = cache_folder() / "templates"

    def get_bucket(self, environment: Environment, name: str, filename: str | None, source: str) -> Bucket:
        """Return what the cache has of a template, or else the wheel."""
        bucket = super().get_bucket(environment, name, filename, source)
        is_missing = bucket.code is None and JoinedLines.identifier in environment.extensions
        if is_missing and (python := _read_installed().get(identify(name, source))):
            bucket.code = compile(python, filename or name, "exec")
            self.set_bucket(bucket)
        return bucket

    def load_bytecode(self, bucket: Bucket) -> None:
        if bytecode := read_cached(self._folder / bucket.key):
            bucket.bytecode_from_string(bytecode)

    def dump_bytecode(self, bucket: Bucket) -> None:
        write_cached(self._folder / bucket.key, bucket.bytecode_to_string())


@cache
def _read_installed() -> dict[str, str]:
    """Return the templates that were compiled for the wheel. An editable install has them outside the checkout."""
    try:
        file = metadata.distribution("kubefolio").locate_file(FILE)
        return msgspec.json.decode(Path(str(file)).read_bytes(), type=dict[str, str])
    except metadata.PackageNotFoundError, OSError, msgspec.MsgspecError:
        return {}


class _Environment(ImmutableSandboxedEnvironment):
    def make_globals(self, d: MutableMapping[str, Any] | None) -> MutableMapping[str, Any]:
        """Return a copy for a template: Jinja's live view is slow to read, and each rendering and import reads it."""
        return {**self.globals, **(d or {})}

    def is_safe_attribute(self, obj: object, attr: str, value: object) -> bool:
        """Give Jinja's answer. It depends only on the type and the name, so each pair is asked about once."""
        key = (type(obj), attr)
        if key not in _SAFE_ATTRIBUTES:
            _SAFE_ATTRIBUTES[key] = super().is_safe_attribute(obj, attr, value)
        return _SAFE_ATTRIBUTES[key]


@cache
def environment(folder: Path) -> ImmutableSandboxedEnvironment:
    """Return the Jinja environment for a folder of templates.

    `is missing` tests for a value that couldn't be read, and `why` returns its reason. `_` and `_n` are `tr` and `trn`
    for sentences of the template, which may have HTML; `say` is `tr_known`; `aged` prints a time and its age.
    """
    sandbox = _Environment(
        loader=FileSystemLoader(folder),
        bytecode_cache=CompiledTemplates(),
        auto_reload=False,  # installed files don't change while it runs
        undefined=StrictUndefined,
        finalize=finalize,
        trim_blocks=True,
        lstrip_blocks=True,
        **OPTIONS,
    )
    sandbox.globals.update(icon_for=icon_for, _=sentence, _n=counted, say=tr_known, aged=format_aged)
    sandbox.globals["why"] = lambda missing: tr_known(missing.missing)
    sandbox.globals["has_alias"] = ALIAS.search
    sandbox.tests["missing"] = lambda value: isinstance(value, Missing)
    return sandbox
