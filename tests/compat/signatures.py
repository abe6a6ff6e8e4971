"""Describe what a module offers, and tell whether a released way to call it still works."""

import inspect
from inspect import Parameter

_POSITIONAL = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)


def describe_module(module):
    """Return the parameters of each public function, class and method; None for a property."""
    offered = {}
    for name, value in vars(module).items():
        if name.startswith("_") or not callable(value) or getattr(value, "__module__", "") != module.__name__:
            continue
        offered[name] = describe_parameters(value)
        if inspect.isclass(value):
            for method in _list_methods(value):
                offered[f"{name}.{method}"] = describe_parameters(getattr(value, method))
    return offered


def _list_methods(cls):
    for base in cls.__mro__:
        if not base.__module__.startswith("kubefolio"):
            continue
        for name, member in vars(base).items():
            if not name.startswith("_") and (inspect.isroutine(member) or isinstance(member, property)):
                yield name


def describe_parameters(function):
    """Return parameters as in `facts name= * strict=`: `=` marks a default, and those after `*` are keywords."""
    try:
        parameters = inspect.signature(function).parameters.values()
    except (TypeError, ValueError):
        return None
    positional, keywords = [], []
    for parameter in parameters:
        word = parameter.name if parameter.default is Parameter.empty else f"{parameter.name}="
        if parameter.kind in _POSITIONAL:
            positional.append(word)
        elif parameter.kind is Parameter.KEYWORD_ONLY:
            keywords.append(word)
    return " ".join([*positional, "*", *keywords] if keywords else positional)


def accepts(today, released):
    """Return whether every call that fitted the released parameters fits today's."""
    if released is None or today is None:
        return released is None
    released_order = _list_names(released.partition("*")[0])
    keeps_order = _list_names(today.partition("*")[0])[: len(released_order)] == released_order
    keeps_names = set(_list_names(released)) <= set(_list_names(today))
    return keeps_order and keeps_names and _list_required(today) <= _list_required(released)


def _list_names(parameters):
    return [word.removesuffix("=") for word in parameters.split() if word != "*"]


def _list_required(parameters):
    return {word for word in parameters.split() if not word.endswith(("=", "*"))}
