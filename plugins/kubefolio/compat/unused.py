"""Released functions and methods that the product no longer calls.

Their former modules import this one, so it imports them only for annotations, or late.
"""

from __future__ import annotations

import os
import sys
import time
from collections import Counter, deque
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from kubefolio.facts.exposure import Way
    from kubefolio.facts.factset import FactSet
    from kubefolio.facts.network import Route
    from kubefolio.facts.routing import Branch
    from kubefolio.facts.scheduling import Fate
    from kubefolio.facts.workloads import Pod
    from kubefolio.integrations.shared.entrances import Attachment, Guard
    from kubefolio.integrations.shared.placement import DaemonGroup
    from kubefolio.model.application_type import Application
    from kubefolio.model.reach.ports import Ports
    from kubefolio.model.reach.sharing import SharedPorts
    from kubefolio.model.reach.wiring import Wiring
    from kubefolio.privacy.findings import Finding, Hit
    from kubefolio.privacy.names import Names
    from kubefolio.privacy.review import Group
    from kubefolio.privacy.spans import MarkSpans


def read_cpu_clock() -> float:
    """Return the CPU seconds of this thread and of the processes that have ended; on Windows, a clock's seconds."""
    if sys.platform == "win32":
        return time.monotonic()
    times = os.times()
    return time.thread_time() + times.children_user + times.children_system


def list_branches(route: Route) -> Iterator[Branch]:
    """Yield the rules of a route as they're written."""
    for rule in route.rules:
        yield from rule.branches


def find_wave(application: Application) -> int:
    """Return an application's sync wave; 0 without one."""
    if application.gitops:
        return application.gitops.sync_wave
    if application.declared:
        return application.declared.application.sync_wave or 0
    return 0


def drop_derived(group: Group, names: Names, shown: Collection[FactSet]) -> Group:
    """Return a group without the aliases that no review asks about."""
    from kubefolio.privacy.review import select_asked  # noqa: PLC0415

    return replace(group, new=select_asked(group.new, names, shown)) if group.kind == "names" else group


class DaemonMethods:
    """Lends its method to `StorageDaemons`."""

    groups: list[tuple[DaemonGroup, list[Pod]]]

    def list_pods(self) -> Iterator[Pod]:
        """Yield the pods of the storage daemons that are ready."""
        for _, ready in self.groups:
            yield from ready


class RouteJudgeMethods:
    """Lends its methods to `RouteJudge`."""

    _wiring: Wiring
    _ports: Ports
    _shared: SharedPorts
    list_ways: Callable[[Attachment], Iterator[Way]]
    _list_guards: Callable[[Attachment], list[Guard]]

    def list_restricted_hosts(self) -> set[str]:
        """Return the hosts on which every rule with a backend admits only private addresses."""
        restricted = set[str]()
        unrestricted = set[str]()
        for attachment in self._wiring.attachments:
            if any(guard.clients == "private" for guard in self._list_guards(attachment)):
                restricted.update(attachment.rule.hosts)
            elif attachment.rule.backends:
                unrestricted.update(attachment.rule.hosts)
        return restricted - unrestricted

    @property
    def open_names(self) -> set[str]:
        """Return the gateways and hosts that the internet may reach."""
        from kubefolio.model.reach.sharing import name_entrance  # noqa: PLC0415

        names = set[str]()
        for attachment in self._wiring.attachments:
            public = [way for way in self.list_ways(attachment) if way.zone == "internet"]
            if public or self._ports.of_entrance(attachment.entrance).zone == "internet":
                names.update(name_entrance(attachment.entrance), self._shared.list_names(attachment))
                names.update(self._shared.list_possible_names(attachment))
            names.update(host.lower() for way in public for host in way.hosts)
        return names


class SurveyMethods:
    """Lends its methods to `Survey`."""

    _judge: RouteJudgeMethods

    def list_restricted_hosts(self) -> set[str]:
        """Return the hosts that admit only private addresses."""
        return self._judge.list_restricted_hosts()

    @property
    def open_names(self) -> set[str]:
        """Return the gateways and hosts that the internet may reach."""
        return self._judge.open_names


class LossMethods:
    """Lends its method to `Loss`."""

    fates: dict[Application, Fate]
    judge: Callable[[Application], str]

    def trace_affected(self, users: Mapping[Application, Iterable[Application]]) -> dict[Application, Application]:
        """Map each application that needs a stopped one, even indirectly, to the next application on that chain."""
        pending = deque(application for application in self.fates if self.judge(application) == "down")
        affected: dict[Application, Application] = {}
        while pending:
            used = pending.popleft()
            for user in users.get(used, ()):
                if user not in affected and self.judge(user) != "down":
                    affected[user] = used
                    pending.append(user)
        return affected


class ScannerMethods:
    """Lends its method to `Scanner`."""

    search_file: Callable[[str], tuple[list[Hit], Counter[int]]]

    def scan_file(self, file: str) -> tuple[list[Finding], int, Counter[int]]:
        """Return the findings in a file, their total, and how often each exception matched."""
        from kubefolio.privacy.gate import MAX_IN_FILE  # noqa: PLC0415

        hits, matched = self.search_file(file)
        return [hit.finding for hit in hits[:MAX_IN_FILE]], len(hits), matched


class NodeWordsMethods:
    """Lends its method to `NodeWords`."""

    mark: MarkSpans

    def replace(self, text: str) -> str:
        """Return a text with the node's alias for each short name of a private node."""
        from kubefolio.privacy.spans import replace_spans  # noqa: PLC0415

        return replace_spans(text, self.mark(text))


def is_uvx() -> bool:
    """Return whether uvx runs this, from a temporary environment."""
    from kubefolio.cli.terminal.installation import is_temporary  # noqa: PLC0415

    return is_temporary()


def needs_history(*, has_gitops_url: bool = False) -> bool:  # noqa: ARG001
    """Return whether a build reads its clone's past commits. Each one does, for the files that were private."""
    return True
