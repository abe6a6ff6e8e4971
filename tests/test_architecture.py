"""Registries, pages, docs and options stay in sync."""

from __future__ import annotations

import ast
import importlib
import re
import subprocess
from collections import defaultdict
from graphlib import TopologicalSorter
from pathlib import Path

import grimp
import pytest

from kubefolio import integrations, measures
from kubefolio.facts.base import Reading
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import APPLICATION_FIELDS, ROUTE_FIELDS, WORKLOAD_FIELDS
from kubefolio.measures import MEASURES
from kubefolio.privacy.transform import fields_of_type, unwrap
from kubefolio.rendering import pages
from kubefolio.rendering.pages.clusters.view import build_overview
from kubefolio.sources import kubernetes
from tests.rendering.pages.rendered import seen, tree
from tests.scenarios import scenario
from tests.scenarios.typewalk import struct_types

ROOT = Path(__file__).parents[1]
PACKAGE = ROOT / "plugins" / "kubefolio"


def name_of(path: Path) -> str:
    return str(path.relative_to(ROOT))


def sibling_modules(package: Path) -> list[str]:
    return sorted(path.stem for path in package.glob("*.py") if path.stem != "__init__")


def registered(package: str, row: str) -> dict[str, tuple[object, ...]]:
    """Return the registered rows of every module in a package."""
    modules = {name: importlib.import_module(f"{package}.{name}") for name in sibling_modules(path_of(package))}
    return {name: vars(module)[row] for name, module in modules.items() if row in vars(module)}


def path_of(package: str) -> Path:
    return ROOT / "plugins" / Path(*package.split("."))


def test_every_measure_is_on_the_page_that_documents_them() -> None:
    text = seen(tree("healthy")["measures/index.md"]).text
    absent = ("argocd.version", "flux.version", "traffic.")  # neither runs, and no gateway is scraped
    here = [measure for measure in MEASURES if not measure.id.startswith(absent)]
    assert [measure.id for measure in here if measure.id not in text] == []
    assert [measure.id for measure in here if measure.definition[:200] not in text] == []


def test_every_module_of_measures_is_in_the_catalogue() -> None:
    found = registered("kubefolio.measures", "MEASURES")
    assert set(measures.MEASURES) == {measure for rows in found.values() for measure in rows}


def test_every_integration_is_registered() -> None:
    modules = registered("kubefolio.integrations", "INTEGRATION")
    forgotten = [name for name, integration in modules.items() if integration not in integrations.INTEGRATIONS]
    assert forgotten == [], "add the module to _MODULES in integrations/__init__.py"
    assert len({kind.field for kind in integrations.KINDS}) == len(integrations.KINDS)


def test_no_module_begins_with_an_underscore() -> None:
    paths = [name_of(file) for file in PACKAGE.rglob("*.py")]
    assert [path for path in paths if re.search(r"\b_[a-z]", path)] == []


def test_every_kind_has_its_own_factset_field() -> None:
    origins = {name: reading.origin.source for name, reading in readings(type(scenario("healthy"))())}
    assert {name for name, source in origins.items() if source == "kubernetes"} == set(kubernetes.FIELDS)


def test_merged_fields_have_the_same_type() -> None:
    facts = scenario("healthy")
    for fields in (APPLICATION_FIELDS, ROUTE_FIELDS, WORKLOAD_FIELDS):
        assert len({type(fact) for name in fields for fact in getattr(facts, name).if_installed}) == 1


def test_healthy_scenario_has_every_kind_of_fact() -> None:
    empty = {name for name, reading in readings(scenario("healthy")) if not reading.if_installed}
    assert empty - set(ROUTE_FIELDS) == {
        *("cluster_versions", "experimental_listener_sets"),
        *("rollouts", "flux_helm_repositories", "flux_oci_repositories", "flux_buckets"),
        *("flux_kustomizations", "retired_applications", "application_versions", "eks_target_group_bindings"),
    }
    assert isinstance(scenario("healthy").nodes, Reading)


def test_every_page_folder_is_registered() -> None:
    folders = {path.parent.name for path in (PACKAGE / "rendering/pages").glob("*/view.py")}
    of_several = {build_overview.__module__.split(".")[-2]}
    assert folders == {build.__module__.split(".")[-2] for build in pages.PAGES} | of_several
    assert all((PACKAGE / "rendering/pages" / folder / "page.md.j2").exists() for folder in folders)


def test_every_stylesheet_and_script_is_used() -> None:
    look = (PACKAGE / "rendering/look.py").read_text("utf-8")
    files = [*(PACKAGE / "assets").glob("css/*.css"), *(PACKAGE / "assets").glob("js/*.js")]
    assert {file.stem for file in files if f'"{file.stem}"' not in look} == set(pages.list_stylesheets())


def test_every_field_of_every_fact_has_a_privacy_mark() -> None:
    unmarked = [
        f"{kind.__name__}.{name}"
        for kind in struct_types(FactSet)
        for name, hint in fields_of_type(kind)
        if unwrap(hint, None) == (hint, None)
    ]
    assert unmarked == []


def test_no_tracked_file_has_local_paths() -> None:
    place = f"/{'work'}/"
    listed = subprocess.run(["git", "ls-files", "-z"], cwd=ROOT, capture_output=True, check=False)
    if listed.returncode:
        pytest.skip("not a git checkout")
    files = [ROOT / name for name in listed.stdout.decode().split("\0") if name]
    assert [name_of(file) for file in files if file.is_file() and place.encode() in file.read_bytes()] == []


def test_no_modules_import_each_other_in_a_circle():
    graph = grimp.build_graph("kubefolio", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    assert set(TopologicalSorter(imports).static_order()) == graph.modules  # a circle raises, and is named


def test_rendering_reads_no_tools_field() -> None:
    of_kubernetes = (integrations.kubernetes.INTEGRATION, integrations.metrics_server.INTEGRATION)  # metrics.k8s.io
    tools = [tool for tool in integrations.INTEGRATIONS if tool not in of_kubernetes]
    fields = "|".join(kind.field for tool in tools for kind in tool.kinds)
    reading = re.compile(rf"""(?<!kubefolio\.)facts(?:\.|, \(?["'])({fields})\b""")
    assert reading.findall("seen(world.facts.longhorn_nodes), getattr(facts, 'backups')") == [
        "longhorn_nodes",
        "backups",
    ]
    assert reading.findall("from kubefolio.facts.backups import Store") == []
    files = [file for file in (PACKAGE / "rendering").rglob("*") if file.suffix in (".py", ".j2")]
    read = [(name_of(file), field) for file in files for field in reading.findall(file.read_text("utf-8"))]
    assert read == [], "let the integration yield evidence, and the model make the verdict"


def test_a_class_that_another_package_imports_has_a_unique_name():
    homes = defaultdict(list)
    imported = set()
    for file in PACKAGE.rglob("*.py"):
        package = file.relative_to(PACKAGE).parts[0]
        module = ast.parse(file.read_text("utf-8"))
        for node in module.body:
            if isinstance(node, ast.ClassDef):
                homes[node.name].append(name_of(file))
        for node in ast.walk(module):
            is_ours = isinstance(node, ast.ImportFrom) and node.module.startswith("kubefolio.")
            if is_ours and node.module.split(".")[1] != package:
                imported.update(alias.name for alias in node.names)
    assert {"Build", "Problem", "Project"} <= imported
    assert {name: files for name, files in homes.items() if name in imported and len(files) > 1} == {}
