"""Notice a save at once. A file event only makes MkDocs poll sooner, so a folder without events still works."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from threading import Event, Thread
from typing import TYPE_CHECKING

from watchdog import events
from watchdog.observers import Observer
from watchdog.observers.api import EventEmitter

from kubefolio.engines.mkdocs.internals import run_at_shutdown

if TYPE_CHECKING:
    from mkdocs.livereload import LiveReloadServer

_QUIET_S = 0.002
"""The events of one ordinary save are closer together than this."""
_CHANGES = [events.FileCreatedEvent, events.FileDeletedEvent, events.FileModifiedEvent, events.FileMovedEvent]
"""Reading a file causes other events, and each build reads all files."""


def poll_at_file_events(server: LiveReloadServer) -> None:
    """Have a server look at each of its folders as soon as the system reports a change there."""
    server.build_delay = _QUIET_S
    observer = Observer()
    observer.start()
    run_at_shutdown(server, observer.stop)  # Windows can't remove a folder that's watched
    for poller in server.observer.emitters:
        if Path(poller.watch.path).is_dir():
            with suppress(OSError):  # the system's limit of watches is reached
                observer.schedule(_EarlyPoll(poller), poller.watch.path, recursive=True, event_filter=_CHANGES)


class _EarlyPoll(events.FileSystemEventHandler):
    """Polls one folder after each burst of events."""

    def __init__(self, poller: EventEmitter) -> None:
        self._poller = poller
        self._changed = Event()
        Thread(target=self._poll_after_changes, daemon=True).start()

    def on_any_event(self, _event: events.FileSystemEvent) -> None:
        self._changed.set()

    def _poll_after_changes(self) -> None:
        while self._changed.wait():
            while self._changed.wait(_QUIET_S):
                self._changed.clear()
            if Path(self._poller.watch.path).is_dir():  # a poller that misses its folder stops for good
                self._poller.queue_events(0)
