"""Serve the import paths of earlier releases. A module is imported only when one of its names is used."""

import sys
from collections.abc import Sequence
from functools import partial
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType

from kubefolio.compat.moves import MOVED_MODULES, MOVED_NAMES, OLD_METHODS

_PREFIX = "kubefolio."
_WITH_OLD_NAMES = {*MOVED_NAMES, *OLD_METHODS, *(module.rpartition(".")[0] for module in MOVED_MODULES)}
"""Modules that lost names or methods, and packages that lost modules."""


def _find_name(module: str, name: str) -> object:
    """Return what a module used to have under this name, or raise AttributeError."""
    for home, names in MOVED_NAMES.get(module, {}).items():
        if name in names.split():
            return getattr(import_module(_PREFIX + home), name)
    if f"{module}.{name}" in MOVED_MODULES:
        return import_module(f"{_PREFIX}{module}.{name}")
    if name == "__all__" and (module in MOVED_MODULES or module in MOVED_NAMES):
        return _list_names(module)
    if module in MOVED_MODULES and not name.startswith("__"):
        return getattr(import_module(_PREFIX + MOVED_MODULES[module]), name)
    raise AttributeError(f"module {_PREFIX + module!r} has no attribute {name!r}")


def _list_names(module: str) -> list[str]:
    """Return the public names of a module that moved or lost names."""
    names = dir(import_module(_PREFIX + MOVED_MODULES.get(module, module)))
    for moved in MOVED_NAMES.get(module, {}).values():
        names += moved.split()
    return [name for name in names if not name.startswith("_")]


def _lend_methods(borrower: type, lender_path: str) -> None:
    """Give a class those members of another one that it lacks."""
    home, _, name = lender_path.rpartition(".")
    lender = getattr(import_module(_PREFIX + home), name)
    for member in set(dir(lender)) - set(dir(borrower)):
        if member == "__getattr__" or not member.startswith("__"):
            setattr(borrower, member, getattr(lender, member))


class _MovedModule(ModuleType):
    """An old path. What a hook assigns to it reaches the module that the product uses."""

    def __setattr__(self, name: str, value: object) -> None:
        if name.startswith("__") or isinstance(value, ModuleType):  # set by the import system
            super().__setattr__(name, value)
        else:
            home = MOVED_MODULES[self.__name__.removeprefix(_PREFIX)]
            setattr(import_module(_PREFIX + home), name, value)


class _Loader(SourceFileLoader):
    """Loads a module, if it still has a file, and lets it find the names and methods that moved out."""

    def exec_module(self, module: ModuleType) -> None:
        name = self.name.removeprefix(_PREFIX)
        if name in MOVED_MODULES:
            vars(module)["__dir__"] = partial(_list_names, name)
            module.__class__ = _MovedModule
        else:
            super().exec_module(module)
        vars(module).setdefault("__getattr__", partial(_find_name, name))
        for class_name, lender in OLD_METHODS.get(name, {}).items():
            _lend_methods(getattr(module, class_name), lender)


class OldPathFinder:
    """An import finder for the modules in `compat.moves`."""

    @classmethod
    def install(cls) -> None:
        """Let Python ask this finder first."""
        sys.meta_path.insert(0, cls())

    def find_spec(self, name: str, path: Sequence[str] | None, _target: ModuleType | None = None) -> ModuleSpec | None:
        """Return how to load a module that moved or lost names; None for all others."""
        if not name.startswith(_PREFIX):
            return None
        module = name.removeprefix(_PREFIX)
        if module in MOVED_MODULES:
            return ModuleSpec(name, _Loader(name, ""), is_package=True)
        spec = PathFinder.find_spec(name, path) if module in _WITH_OLD_NAMES else None
        if spec and isinstance(spec.loader, SourceFileLoader):
            spec.loader = _Loader(name, spec.loader.path)
        return spec
