"""How a site is being built or looked at, which decides what may stop that, and what it reads and saves.

    stops the build                               by hand   in a pipeline   in a pod
    a leak, a page that can't be built            yes       yes             yes
    a loss of data                                yes       yes             only that of all clusters
    `old_facts: fail`, an unusable snapshot       yes       yes             no
    a missed claim, a link, a plugin's warning    yes       no              no
    advice                                        no        no              no

Nobody watches a pipeline or a pod, and the site that a stopped build leaves online is less true than the new one.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import field
from pathlib import Path

from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem, Severity


@frozen
class Policy:
    """What the command that builds a site asks for. The defaults are those of a plain `mkdocs build`."""

    is_strict: bool = False
    """A failed claim, a failed source or a mistake on a page stops the build."""
    stays_online: bool = False
    """It's a pod's build, or one with --no-strict: the last data, or no data, stands in for what can't be read."""
    is_pipeline: bool = False
    """CI publishes the site. It has no last data, and may not see the site that it replaces."""
    is_collecting: bool = False
    """The facts are saved for a later build. A collector that stops leaves the site with its old data."""
    is_serving: bool = False
    """It's a preview: facts are reused between builds, and nothing is recorded or signed."""
    shared_host: str = ""
    """The address of a preview that other computers can open; otherwise empty."""
    accepts_loss: bool = False
    """The new site may lack what can't be read any more."""
    readable_before: Mapping[str, Collection[str]] = field(default_factory=dict)
    """The kinds of facts in the site that gets replaced, by cluster."""
    last_data: Path | None = None
    """Folder with the last data of a server, whose clone moves with each commit. By default, the site has one."""
    is_trial: bool = False
    """The site is thrown away once it's scanned. No problem stops it, so that all of them can be listed."""
    is_inspection: bool = False
    """The command looks at the facts and builds no site, so it records nothing and reads no past commits."""
    uses_earlier_data: bool = True
    """The facts are for pages: a snapshot or the last data may stand in for a failed reading, and gives the scan more
    names, and a snapshot is fitted to today's options. If False, the facts stay exactly as they were read."""
    saves_last_data: bool = True
    """False if only some of the site's sources are read, or others than its own."""
    served: Path | None = None
    """The public site that stays online if this build stops."""
    nginx_allows: Mapping[str, Sequence[str]] | None = None
    """What the chart's values add to the Content-Security-Policy; None unless the site is built for nginx."""
    is_first_page: bool = False
    """Visitors have no site until this build ends, so it leaves past commits to the next one."""
    site_dir: str = ""
    """The folder that the command writes the site to, if it names one."""
    is_gh_deploy: bool = False
    """MkDocs pushes the site as soon as it's built."""
    ids_before: Mapping[str, str] = field(default_factory=dict)
    """The ID of each cluster in the site that gets replaced."""
    polls_metrics: bool = False
    """The preview builds again when metrics arrive, so no build waits for them."""

    def stops_at(self, problem: Problem) -> bool:
        """Return whether a problem stops the build."""
        if self.is_trial:
            return False
        if problem.severity is Severity.LEAK:
            return not self.is_serving  # a preview publishes nothing
        if problem.severity is Severity.FAULT:
            return self.is_strict
        return problem.severity is Severity.ERROR

    @property
    def is_unattended(self) -> bool:
        """Return whether nobody watches the build, so that it publishes what's true now in spite of a mistake."""
        return self.stays_online or self.is_pipeline or self.is_collecting

    @property
    def shows_last_data(self) -> bool:
        """Return whether the last data stands in for a source that fails."""
        return self.is_serving or self.stays_online or self.last_data is not None

    @property
    def leaves_traces(self) -> bool:
        """Return whether the build adds to the history, and asks for a signature."""
        return not (self.is_serving or self.is_trial or self.is_inspection)


DEFAULT = Policy()
STRICT = Policy(is_strict=True)
"""For `build` by hand, and in the job of a pull request."""
PIPELINE = Policy(is_pipeline=True)
"""For `build --unattended`."""
POD = Policy(stays_online=True)
"""For `build --every` and `build --no-strict`."""
TRIAL = Policy(is_trial=True)
"""For `check` and `review`."""
INSPECTION = Policy(is_inspection=True)
"""For `doctor`, `readme`, and the facts of `check`."""
SNAPSHOT = Policy(is_collecting=True, uses_earlier_data=False)
"""For `snapshot`, which must only save what was read now."""
COMPARISON = Policy(is_inspection=True, uses_earlier_data=False)
"""For `diff`."""
UNSAVED = Policy(is_inspection=True, uses_earlier_data=False, saves_last_data=False)
"""For a command that asks a source about one thing."""
