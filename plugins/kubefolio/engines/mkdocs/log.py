"""The log of our plugins: text from a cluster or a file can't have control characters."""

from __future__ import annotations

from typing import Any

from mkdocs.plugins import PrefixedLogger, get_plugin_logger

from kubefolio.support.terminal import plain


class Log(PrefixedLogger):
    """A logger that writes each message as one line, with control characters replaced."""

    def log(self, level: int, msg: object, *args: object, **kwargs: Any) -> None:  # noqa: ANN401  # logging's own
        """Log a message; its arguments are made safe first, except numbers."""
        shown = (value if isinstance(value, int | float) else plain(str(value)) for value in args)
        super().log(level, plain(str(msg)), *shown, **kwargs)


def open_log(name: str) -> Log:
    """Return the log of a module; its warnings count in a strict build."""
    return Log(name.partition(".")[0], get_plugin_logger(name).logger)
