"""Every released constant, function, class and method is still there, and takes its arguments."""

import re
import subprocess
from enum import EnumType
from importlib import import_module
from operator import attrgetter
from pathlib import Path

import markdown
import pytest
import yaml

import kubefolio
from kubefolio.compat.moves import MOVED_MODULES
from tests.compat.signatures import accepts, describe_parameters

PACKAGE = Path(kubefolio.__file__).parent
REORDERED = {("1.0.0", "sources.kubernetes.kinds.workloads"): ("SecurityWire", "ContainerWire")}
"""1.1.0 released these with their fields in another order, so only calls with keywords fit both."""
RECORDED = ("1.0.0", "1.1.0", "1.2.0", "1.3.0", "1.4.0", "1.5.0", "1.6.0", "1.7.0", "1.8.0")
each_release = pytest.mark.parametrize("release", RECORDED)


def read_names(release):
    return yaml.load((Path(__file__).parent / f"releases/{release}/python.yml").read_bytes(), yaml.CSafeLoader)


def advise(module, name):
    """Return the row that would serve a name."""
    for file in sorted(PACKAGE.rglob("*.py")):
        if re.search(rf"^((def|class) {name}\b|{name}( =|:))", file.read_text("utf-8"), re.MULTILINE):
            home = ".".join(file.relative_to(PACKAGE).with_suffix("").parts).removesuffix(".__init__")
            return f'Unless it is a namesake, add to MOVED_NAMES in compat/moves.py: "{module}": {{"{home}": "{name}"}}'
    return f"{module}.{name} was released, and is nowhere now. Bring it back, in compat"


@each_release
def test_every_released_name_imports(release):
    problems = []
    for module, names in read_names(release).items():
        try:
            imported = import_module(f"kubefolio.{module}")
            problems += [advise(module, name) for name in names if "." not in name and not hasattr(imported, name)]
        except ModuleNotFoundError:
            problems.append(f'Set in MOVED_MODULES in compat/moves.py: "{module}": "<its new path>"')
    assert not problems, "\n".join(problems)


@each_release
def test_every_released_call_still_fits(release):
    problems = []
    for module, names in read_names(release).items():
        imported = import_module(f"kubefolio.{module}")
        for name, released in names.items():
            try:
                found = attrgetter(name)(imported)
            except AttributeError:
                problems.append(f"{module}.{name} is gone")
                continue
            if isinstance(found, EnumType):  # its parameters are Python's, and differ between versions
                continue
            today = describe_parameters(found)
            calls = f"* {released}" if name in REORDERED.get((release, module), ()) else released
            if not accepts(today, calls):
                problems.append(f"{module}.{name} took ({released}), and now takes ({today})")
    assert not problems, "\n".join(problems)


@pytest.mark.parametrize(
    ("today", "fits"),
    [("a b= c= d=", True), ("a= b= * c=", True), ("a b * c=", False), ("a c= b=", False), ("a b=", False)],
)
def test_parameters_may_only_be_added_with_a_default(today, fits):
    assert accepts(today, "a b= * c=") is fits


@pytest.mark.parametrize(
    ("today", "fits"),
    [
        ("a args... * b= keywords...", True),
        ("a args...", False),
        ("a * keywords...", False),
        ("a b= args... * keywords...", False),
    ],
)
def test_a_function_goes_on_taking_any_number_of_arguments(today, fits):
    assert accepts(today, describe_parameters(lambda a, *others, **options: (a, others, options))) is fits


def test_a_subclass_of_the_plugin_can_take_the_steps_of_its_content(tmp_path):
    class Plugin(import_module("kubefolio.mkdocs_plugins.plugin").KubefolioPlugin):
        def mark(self, output):
            return super().mark(output).upper()

    plugin = Plugin()
    plugin.places = import_module("kubefolio.views.links").Places(above="es/")
    plugin.begin(tmp_path / "mkdocs.yml", {"edition": "private"}, "en", None)
    assert plugin.site.places.above == "es/"
    assert "NOINDEX" in plugin.mark("<head>")
    assert list(plugin.variables) == ["facts"]
    for name in ("config_file", "settings", "profile", "catalogue", "site", "subject", "edition", "prose", "policy"):
        assert getattr(plugin, name) is getattr(plugin.content, name)
    plugin.content.added_by_a_hook = 7
    assert plugin.added_by_a_hook == 7


@pytest.mark.parametrize("module", ["kubefolio.gitops.history", "kubefolio.sources.gitops.history"])
def test_a_change_in_git_unpacks_into_commit_and_paths(module, tmp_path):
    (tmp_path / "app.yaml").write_text("kind: Namespace")
    for command in ("init", "add .", "-c user.name=Ada -c user.email=ada@example.org commit -m first"):
        subprocess.run(["git", *command.split()], cwd=tmp_path, check=True, capture_output=True)
    (change,) = import_module(module).read_log(tmp_path / ".git", "HEAD")
    commit, paths = change
    assert (commit.subject, paths, change.has_parent) == ("first", ("app.yaml",), False)
    assert import_module(module).Change(commit, paths) == change


def test_no_old_path_hides_a_module():
    paths = [PACKAGE / module.replace(".", "/") for module in MOVED_MODULES]
    assert [path for path in paths if path.with_suffix(".py").exists() or (path / "__init__.py").exists()] == []


def test_old_and_new_paths_give_the_same_object():
    assert import_module("kubefolio.errors").PageError is import_module("kubefolio.core.errors").PageError
    assert "plain" in import_module("kubefolio.terminal").__all__


def test_a_package_still_has_the_modules_that_moved_out_of_it():
    assert import_module("kubefolio.sources.gitops").kustomize.Kustomize.__module__.endswith(".render.kustomize")


def test_a_star_import_has_the_names_that_left_a_module():
    assert {"read_site", "record_state"} <= set(import_module("kubefolio.pipeline.read").__all__)


def test_an_assignment_to_an_old_path_reaches_the_new_one():
    old = import_module("kubefolio.pipeline.live")
    old.SET_BY_A_HOOK = 7
    assert vars(import_module("kubefolio.pipeline.reading.live")).pop("SET_BY_A_HOOK") == 7


def test_unknown_names_stay_errors():
    assert not hasattr(import_module("kubefolio.settings"), "nothing")
    with pytest.raises(ModuleNotFoundError):
        import_module("kubefolio.views.nothing")


def test_markdown_loads_the_extension_by_its_old_name():
    assert markdown.markdown("Text", extensions=["kubefolio.markdown_extension"]) == "<p>Text</p>"


def test_the_installed_wheel_serves_old_paths_lazily(installed, tmp_path):
    code = (
        "import sys, kubefolio.zensical; assert 'kubefolio.engines' not in sys.modules;"
        "from kubefolio.zensical import define_env, makeExtension; from kubefolio.views.encode import printable"
    )
    result = subprocess.run([installed.with_name("python"), "-c", code], cwd=tmp_path, capture_output=True, check=False)
    assert result.returncode == 0, result.stderr
