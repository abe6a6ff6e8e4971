"""Every Python that kubefolio accepts gives the same result."""

import gzip
import math
import re
import shutil
import subprocess
import sys

import pytest

from kubefolio.collect.read import read_example
from kubefolio.measures.expression import parse_expression
from kubefolio.support.arithmetic import exact_sum
from tests.compat.sites import NEWEST, copy_site, find_key
from tests.installing import ROOT, UV, run

NOTES = """# Notes

I run three machines.
TODO: move the key from under the flowerpot.

- Nightly backups
- TODO: test a restore
- A battery for thunderstorms

> A quote
TODO: oil the hinges.
"""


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
    """Return the other Python that kubefolio accepts, if it's on the PATH."""
    python = shutil.which("python3.15" if sys.version_info[:2] == (3, 14) else "python3.14")
    # pyenv has a command for each version, but only those that are chosen run.
    if python and subprocess.run([python, "--version"], capture_output=True, check=False).returncode == 0:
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
