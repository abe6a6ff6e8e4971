"""The Enter key in a preview."""

from __future__ import annotations

import os
import signal
import sys
import tempfile
import threading
from datetime import datetime
from pathlib import Path
from typing import Protocol


class _Watcher(Protocol):
    def watch(self, path: str) -> None: ...


class EnterKey:
    """Reads the sources again when Enter is pressed in a preview."""

    def __init__(self) -> None:
        self._pressed = threading.Event()
        self._folder: tempfile.TemporaryDirectory[str] | None = None

    def format_cache_notice(self, read_at: datetime, until: datetime) -> str:
        """Return the line that says which data a rebuild shows."""
        words = f"showing data from {read_at:%H:%M} UTC, until {until:%H:%M} UTC"
        return f"{words}. Press Enter to read it again now" if self._folder else words

    def was_pressed(self) -> bool:
        """Return whether Enter was pressed since the last call."""
        pressed = self._pressed.is_set()
        self._pressed.clear()
        return pressed

    def read(self, server: _Watcher) -> None:
        """Wait for Enter in a thread, if there's a terminal, and trigger a rebuild."""
        if self._folder or not sys.stdin or not sys.stdin.isatty():
            return
        if hasattr(signal, "SIGTTIN"):  # in the background, reading then fails instead of stopping the server
            signal.signal(signal.SIGTTIN, signal.SIG_IGN)
        self._folder = tempfile.TemporaryDirectory(prefix="kubefolio-")
        mark = Path(self._folder.name) / "pressed"
        mark.touch()
        server.watch(str(mark))
        threading.Thread(target=self._wait, args=(sys.stdin.fileno(), mark), daemon=True).start()

    def close(self) -> None:
        """Remove the watched file now, for a process that ends without Python's own clean-up."""
        if self._folder:
            self._folder.cleanup()

    def _wait(self, terminal: int, mark: Path) -> None:
        try:
            while b"\n" in os.read(terminal, 1024):
                self._pressed.set()
                mark.touch()
        except OSError:  # the terminal is closed, or another program uses it
            return
