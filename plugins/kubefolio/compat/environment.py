"""Released functions that pass options as environment variables."""

import shlex
from collections.abc import Callable, Mapping
from typing import Any

import click

from kubefolio.compat.variables import environment
from kubefolio.config.environment import apply_overrides
from kubefolio.config.overrides import read_overrides


def apply_environment(options: Mapping[str, Any], environment: Mapping[str, str]) -> dict[str, Any]:
    """Return a file's options, overridden by those of the environment."""
    return apply_overrides(options, read_overrides(environment))


def put(name: str) -> Callable[[click.Context, click.Parameter, Any], None]:
    """Return a callback that stores an option in the environment, which overrides the site's settings."""

    def callback(ctx: click.Context, _param: click.Parameter, value: Any) -> None:  # noqa: ANN401  # click's
        if value:
            ctx.with_resource(environment(name, value if isinstance(value, str) else shlex.join(value)))

    return callback
