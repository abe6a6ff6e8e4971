"""The contributors' pages and the packages' guides name what exists, and their code works."""

import ast
import os
import pkgutil
import re
import shutil
import subprocess
import sys
from functools import cache
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]
PACKAGE = ROOT / "plugins/kubefolio"
PAGES = ROOT / "guide/docs/contributing"
GUIDES = [PACKAGE / "__init__.py", *sorted(PACKAGE.glob("*/__init__.py"))]
MAX_GUIDE_LINES = 30


def read_guide(file):
    return ast.get_docstring(ast.parse(file.read_text("utf-8")))


@cache
def list_words_of_the_code():
    """Return the words outside the guides, which would otherwise vouch for themselves."""
    words = set()
    for file in PACKAGE.rglob("*.py"):
        code = file.read_text("utf-8")
        if file in GUIDES:
            code = code.split('"""', 2)[2]
        words.update(re.findall(r"\w+", code), file.relative_to(PACKAGE).with_suffix("").parts)
    return words


def can_import(name):
    try:
        pkgutil.resolve_name(name)
    except ImportError, AttributeError:
        return False
    return True


def exists(name, folder):
    """Return whether a path or a Python name is in this folder, the package or the repository. Other text passes."""
    if name.startswith("pytest "):
        return all((ROOT / path).exists() for path in name.split()[1:])
    if re.fullmatch(r"[\w/.-]+(/|\.(py|md|css|js|tsv|j2))", name):
        is_anywhere = "/" not in name and any(folder.rglob(name))
        return is_anywhere or any((base / name).exists() for base in (folder, PACKAGE, ROOT))
    if re.fullmatch(r"\w+(\.\w+)+", name) and not name.endswith((".yml", ".json", ".jsonl", ".toml")):
        package = ".".join(folder.relative_to(PACKAGE.parent).parts)
        return any(can_import(f"{prefix}.{name.removeprefix('kubefolio.')}") for prefix in (package, "kubefolio"))
    return not name.isidentifier() or name in list_words_of_the_code()


def list_unknown_names(text, folder=PACKAGE):
    return [name for name in re.findall(r"`([^`]+)`", text) if not exists(name, folder)]


def test_a_wrong_name_is_noticed():
    wrong = ["pytest tests/model tests/gone", "model/gone.py", "gone/", "model.verdict.Gone", "NoSuchClass"]
    right = ["pytest tests/model", "model/verdict.py", "model.verdict.Shown", "NotKnown"]
    assert list_unknown_names(" ".join(f"`{name}`" for name in wrong + right)) == wrong


def test_the_packages_page_names_what_exists():
    assert list_unknown_names((PAGES / "packages.md").read_text("utf-8")) == []


@pytest.mark.parametrize("file", GUIDES, ids=lambda file: file.parent.name)
def test_a_packages_guide_is_short_and_names_what_exists(file):
    guide = read_guide(file)
    assert len(guide.splitlines()) <= MAX_GUIDE_LINES
    assert list_unknown_names(guide, file.parent) == []


def insert_before(file, anchor, text):
    code = file.read_text("utf-8")
    assert anchor in code
    file.write_text(code.replace(anchor, text + anchor, 1), "utf-8")


def add_example(package, path, code):
    """Do with a block of "Add a tool" what the page tells its reader to do."""
    file = package / path
    if path == "facts/factset.py":
        for line in filter(None, code.splitlines()):
            if line.startswith("from "):
                insert_before(file, "from kubefolio.facts.base ", f"{line}\n")
            else:
                insert_before(file, "    repository: ", f"    {line}\n")
        return
    file.write_text(code, "utf-8")
    if path.startswith("integrations/"):
        insert_before(file.with_name("__init__.py"), '    "other_charts",', f'    "{file.stem}",\n')


@pytest.mark.slow
def test_the_tools_of_add_a_tool_pass_their_tests(tmp_path):
    package = shutil.copytree(PACKAGE, tmp_path / "plugins/kubefolio")
    page = (PAGES / "add-a-tool.md").read_text("utf-8")
    examples = re.findall(r"```python\n# (\S+)\n(.*?)```", page, re.DOTALL)
    assert len(examples) == page.count("```python")
    for path, code in examples:
        if path.startswith("tests/"):
            (tmp_path / Path(path).name).write_text(code, "utf-8")
        else:
            add_example(package, path, code)
    environment = os.environ | {"PYTHONPATH": os.pathsep.join([str(package.parent), str(ROOT)])}
    command = [sys.executable, "-m", "pytest", "--quiet", *map(str, tmp_path.glob("test_*.py"))]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
