"""A plugin for mypy that refuses `sum` of floats, whose last digit depends on the version of Python."""

from collections.abc import Callable

from mypy.plugin import FunctionSigContext, Plugin
from mypy.types import FunctionLike


def _refuse_floats(call: FunctionSigContext) -> FunctionLike:
    for numbers in call.args[0]:
        if "float" in str(call.api.get_expression_type(numbers)):
            call.api.fail("Python 3.11 adds floats differently. Use exact_sum from support/arithmetic.py", call.context)
    return call.default_signature


class _FloatSums(Plugin):
    def get_function_signature_hook(self, fullname: str) -> Callable[[FunctionSigContext], FunctionLike] | None:
        return _refuse_floats if fullname == "builtins.sum" else None


def plugin(_version: str) -> type[Plugin]:
    """Return the plugin, as mypy asks."""
    return _FloatSums
