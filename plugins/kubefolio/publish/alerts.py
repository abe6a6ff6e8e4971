"""Tell the owner of each alert once: in CI's last step, or through the pod's metrics.

`pipeline/alerts.py` finds a build's alerts. This module remembers which are *open*: they were told, and haven't ended.

CI keeps that memory in its cache, which needs no token, but which a fork's pull request may read. So the memory is
encrypted and padded, and looks the same whatever is in it.
"""

from __future__ import annotations

import os
from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal, NamedTuple

import msgspec

from kubefolio.privacy.encryption import decrypt_padded, encrypt_padded
from kubefolio.support.files import read_if_there, write_whole
from kubefolio.support.frozen import frozen
from kubefolio.support.git_ignore import ignore_folder

MEMORY = "memory"
MESSAGE = "message"
"""CI's last step prints this file and fails, unless it's empty."""
_OF_POD = "alerts.json"
"""Lies beside the pod's site, where nginx doesn't serve it."""
_INTRODUCTION = "Your site is published. This step only fails to tell you what's newly wrong:"
_ENDING = "You're told of each once, so the next run will pass. There's no need to run this one again."


class Topic(NamedTuple):
    """What an alert is about. It stays the same from build to build."""

    kind: Literal["claim", "backup", "data"]
    cluster: str = ""
    subject: str = ""
    """Such as a claim's ID, or a volume."""


@frozen
class Alert:
    """Something that's wrong now, and needs the owner."""

    topic: Topic
    message: str
    """What happened, and what to do."""
    public_message: str = ""
    """The same with only what the public site shows; empty if that shows nothing of it."""


@dataclass
class AlertState:
    """What a build knows to be wrong, and what it can't tell. An alert about anything else has ended."""

    alerts: list[Alert] = field(default_factory=list)
    undecided: set[Topic] = field(default_factory=set)
    """One without a subject stands for all of its kind in that cluster."""

    def select_lasting(self, topics: Collection[Topic]) -> set[Topic]:
        """Return those of these topics that aren't known to have ended."""
        possible = self.undecided | {alert.topic for alert in self.alerts}
        return {topic for topic in topics if topic in possible or topic._replace(subject="") in self.undecided}


def write_for_ci(state: AlertState, folder: Path, secret: bytes, *, is_log_private: bool) -> None:
    """Update the memory in a folder, and write the message about the alerts that it didn't have.

    Without a memory that `secret` opens, every alert is new: to tell twice is better than never.
    """
    remembered = _parse_topics(decrypt_padded(read_if_there(folder / MEMORY) or b"", secret))
    told = state.select_lasting(remembered)
    news = []
    for alert in state.alerts:
        message = alert.message if is_log_private else alert.public_message
        if message and alert.topic not in remembered:
            news.append(f"- {message}")
            told.add(alert.topic)
    lines = (_INTRODUCTION, "", *dict.fromkeys(news), "", _ENDING, "") if news else ()
    # The user who saves CI's cache may be another than the one in Docker.
    write_whole(folder / MESSAGE, "\n".join(lines).encode(), mode=0o644)
    write_whole(folder / MEMORY, encrypt_padded(msgspec.json.encode(sorted(told)), secret), mode=0o644)
    ignore_folder(folder)


def is_repository_private() -> bool:
    """Return whether GitLab or GitHub says that the repository, and so CI's log, is private."""
    if visibility := os.environ.get("CI_PROJECT_VISIBILITY"):
        return visibility == "private"
    with suppress(KeyError, TypeError, OSError, msgspec.MsgspecError):  # a scheduled run's event may lack it
        event = msgspec.json.decode(Path(os.environ["GITHUB_EVENT_PATH"]).read_bytes())
        return event["repository"]["private"] is True
    return False


def write_for_pod(state: AlertState, generation: Path, earlier: Path) -> None:
    """Write the open alerts beside a pod's new site. `earlier` is the folder of the generation that it replaces."""
    topics = state.select_lasting(read_of_pod(earlier)) | {alert.topic for alert in state.alerts}
    write_whole(generation / _OF_POD, msgspec.json.encode(sorted(topics)))


def read_of_pod(generation: Path) -> frozenset[Topic]:
    """Return the open alerts of a pod's site."""
    return _parse_topics(read_if_there(generation / _OF_POD) or b"")


def _parse_topics(data: bytes) -> frozenset[Topic]:
    try:
        return msgspec.json.decode(data, type=frozenset[Topic])
    except msgspec.MsgspecError:
        return frozenset()
