"""Every Python that kubefolio accepts gives the same result."""

import ast
import gzip
import math
import re
import subprocess
import sys

import pytest

from kubefolio.collect.read import read_example
from kubefolio.measures.expression import parse_expression
from kubefolio.support.arithmetic import exact_sum
from tests.compat.sites import NEWEST, copy_site, find_key
from tests.installing import ROOT, UV, run
from tests.real.servers.programs import find_program

NOTES = """# Notes

I run three machines.
TODO: move the key from under the flowerpot.

- Nightly backups
- TODO: test a restore
- A battery for thunderstorms

> A quote
TODO: oil the hinges.
"""

POSSESSIVE = r"(?:[*+?]|\{[\d,]+\})\+"
POSSESSIVE_GROUP = re.compile(rf"(?:^|(?<!\()\)){POSSESSIVE}(?![*+?])")
"""A string that begins with such a quantifier follows another, or a variable, which may end with a group."""


def list_sources():
    return [file for folder in ("plugins", "hooks", "tools") for file in sorted((ROOT / folder).rglob("*.py"))]


def find_possessive_groups(source):
    """Yield the lines of the strings that have one."""
    if not re.search(r"[*+?}]\+", source):
        return
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Constant) and isinstance(node.value, str | bytes):
            text = node.value.decode("latin-1") if isinstance(node.value, bytes) else node.value
            without_escapes = re.sub(r"\\.", "x", text)
            if POSSESSIVE_GROUP.search(without_escapes):
                yield node.lineno


@pytest.mark.parametrize(
    ("source", "lines"),
    [
        (r'r"(?:ab)*+"', [1]),
        (r'rb"(a|\\)++"', [1]),
        (r'rf"(?:{a}b){{3,}}+"', [1]),
        (r'f"{GROUP}?+"', [1]),
        (r'GROUP + "*+"', [1]),
        (r'r"(?>(?:ab)*)[ab]*+\)*+"', []),
    ],
)
def test_a_possessive_group_is_found_however_it_is_written(source, lines):
    assert list(find_possessive_groups(source)) == lines


def test_no_pattern_has_a_possessive_group():
    """Before Python 3.11.5, `(?:ab)*+` matches `a`: https://github.com/python/cpython/issues/106052."""
    found = []
    for file in list_sources():
        found += [f"{file}:{line}" for line in find_possessive_groups(file.read_text("utf-8"))]
    assert found == [], "write (?>(?:…)*) instead of (?:…)*+"


@pytest.mark.parametrize(
    ("numbers", "total"),
    [([0.1] * 10, "1.0"), ([1e16, 1, -1e16], "1.0"), ([1, 2], "3"), ([], "0"), ([math.inf, -math.inf], "nan")],
)
def test_a_sum_is_rounded_once_and_keeps_its_type(numbers, total):
    assert repr(exact_sum(iter(numbers))) == total


@pytest.mark.parametrize(("function", "value"), [("sum", 1.0), ("avg", 0.1)])
def test_the_sums_of_an_expression_are_rounded_once(function, value):
    evaluate = parse_expression(f"{function}(not_null(`{[0.1] * 10}`, nodes[].capacity.cpu_cores))")
    assert evaluate(read_example()) == value


def find_other_python():
    """Return Debian's Python, or if that runs the tests, the one on the PATH."""
    describe = "import sys, tomllib; print(sys.version)"
    for python in (find_program("/usr/bin/python3"), find_program("python3")):
        version = subprocess.run([python, "-c", describe], capture_output=True, text=True, check=False).stdout
        if version.strip() not in ("", sys.version):
            return python
    return sys.executable  # the locked installation is still another one


def install_on_other_python(wheel, environment):
    """Return the Python of a new environment, which has another Python with kubefolio."""
    run(*UV, "venv", "--python", find_other_python(), environment)
    run(*UV, "pip", "install", "--python", environment, "--require-hashes", "-r", ROOT / "requirements/site.txt")
    run(*UV, "pip", "install", "--python", environment, "--no-deps", wheel)
    return environment / "bin/python"


def build_site(python, folder):
    """Return the files of a site with aliases and notes, built with an empty cache."""
    source = copy_site(NEWEST, folder)
    (source / "docs/projects/notes.md").write_text(NOTES)
    variables = {
        "KUBEFOLIO_ALIAS_KEY": find_key(NEWEST),
        "XDG_CACHE_HOME": str(folder),
        "SOURCE_DATE_EPOCH": "1795348800",
    }
    run(python, "-m", "kubefolio", "build", "-C", source, **variables)
    site = source / "site"
    return {file.relative_to(site).as_posix(): file.read_bytes() for file in site.rglob("*") if file.is_file()}


@pytest.mark.slow
def test_another_python_builds_the_same_bytes(wheel, tmp_path):
    theirs = build_site(install_on_other_python(wheel, tmp_path / "venv"), tmp_path / "theirs")
    ours = build_site(sys.executable, tmp_path / "ours")
    assert [name for name in sorted(theirs | ours) if theirs.get(name) != ours.get(name)] == []
    assert gzip.decompress(ours["sitemap.xml.gz"]) == ours["sitemap.xml"]
    notes = theirs["projects/notes/index.html"]
    assert b"thunderstorms" in notes
    assert b"TODO" not in notes
    assert b"Private application 1" in theirs["applications/index.html"]
    assert not re.search(rb'href="[^"]*Private application', theirs["applications/index.html"])
