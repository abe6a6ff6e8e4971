"""Patterns that are compiled on first use."""

import gc
import importlib
import pkgutil
import re

import kubefolio
from kubefolio.core._patterns import compile_later


def test_a_pattern_keeps_its_flags():
    assert compile_later("a(.)", re.IGNORECASE).findall("Ab ac") == ["b", "c"]


def test_every_pattern_of_ours_compiles():
    for module in pkgutil.walk_packages(kubefolio.__path__, "kubefolio."):
        if not module.name.endswith("__main__"):
            importlib.import_module(module.name)
    kind = type(compile_later(""))
    patterns = [thing for thing in gc.get_objects() if type(thing) is kind]
    assert len(patterns) > 100
    assert all(pattern.groups >= 0 for pattern in patterns)
