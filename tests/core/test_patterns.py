"""Patterns that are compiled on first use."""

import gc
import importlib
import pkgutil
import re
from pathlib import Path

import yaml

import kubefolio
from kubefolio.core._patterns import compile_later
from kubefolio.integrations._shared.entrances import describe_forwarder
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.patterns import IN_FACTS, PATTERNS, Patterns


def test_a_pattern_keeps_its_flags():
    assert compile_later("a(.)", re.IGNORECASE).findall("Ab ac") == ["b", "c"]


def test_every_pattern_of_ours_compiles():
    for module in pkgutil.walk_packages(kubefolio.__path__, "kubefolio."):
        if not module.name.endswith("__main__"):
            importlib.import_module(module.name)
    kind = type(compile_later(""))
    gc.unfreeze()  # the collector doesn't list frozen objects
    patterns = [thing for thing in gc.get_objects() if type(thing) is kind]
    assert len(patterns) > 100
    assert all(pattern.groups >= 0 for pattern in patterns)


def test_released_tables_have_patterns_that_the_functions_of_re_take():
    patterns = [row.form for row in (*PATTERNS, *IN_FACTS)]
    patterns.append(describe_forwarder("Usher", "usher/usher").image)
    text = b"00:1a:2b:3c:4d:5e"
    ((hardware_address, _),) = Patterns(Publisher(Decisions())).find(text, text)
    patterns.append(hardware_address.form)
    assert all(isinstance(pattern, re.Pattern) for pattern in patterns)


def test_no_released_constant_is_compiled_later():
    """The functions of `re` took them, also where their module has an underscore today."""
    kind = type(compile_later(""))
    later = set()
    for record in Path(__file__).parents[1].glob("compat/releases/*/python.yml"):
        for path, names in yaml.load(record.read_text(), yaml.CSafeLoader).items():
            module = importlib.import_module(f"kubefolio.{path}")
            later |= {f"{path}.{name}" for name in names if isinstance(getattr(module, name, None), kind)}
    assert later == set()
