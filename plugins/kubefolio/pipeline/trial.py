"""A build that publishes nothing, to learn what the gate would find."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path

from kubefolio.authoring.content_security import show_to_scan
from kubefolio.collect.policy import Policy
from kubefolio.pipeline.content import Content
from kubefolio.privacy.findings import Leak
from kubefolio.support.problems import Problem


class Trial(Content):
    """Content that no rule stops, and that neither records history nor asks for a signature."""

    leaks: Sequence[Leak] = ()
    """What the gate found, accepted or not."""

    def __init__(self) -> None:
        """Begin without findings."""
        super().__init__(Policy(is_trial=True))

    def report(self, problems: Iterable[Problem]) -> None:
        """Leave all problems to the real build."""

    def check_site(self, site: Path, expected: Sequence[str]) -> None:
        """Keep what the gate finds."""
        self.report(list(self.left_out.remove_attachments(site)))
        with show_to_scan(site, self.settings.content_security_policy):
            _, self.leaks = self.find_leaks(site, expected)
