"""Have MkDocs write into a folder of ours, scan that after all other plugins, and only then replace the site.

The `kubefolio` plugin adds an `OutputPlugin` to each configuration that's built. It belongs to that configuration,
since MkDocs shares the `kubefolio` plugin among all that a process loads.
"""

from __future__ import annotations

import math
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import event_priority
from mkdocs.structure.files import Files

from kubefolio.config.mkdocs_yml import PLUGIN
from kubefolio.config.project import Project
from kubefolio.engines.mkdocs import internals
from kubefolio.engines.mkdocs.log import open_log
from kubefolio.engines.mkdocs.problems import stop_on_error
from kubefolio.engines.sitemap import repack_sitemap
from kubefolio.pipeline.build import Build
from kubefolio.pipeline.outcome import sum_up
from kubefolio.publish.new_site import FIXED_PATH_ADVICE, FileStates, NewSite, read_file_states
from kubefolio.rendering.components.icons import is_icon

log = open_log(__name__)

_NAME = f"{PLUGIN}/output"
_LAST = -math.inf


class OutputPlugin:
    """The folder of one build, from MkDocs' first event to its last."""

    _build: Build
    _config: MkDocsConfig
    _site_dir: str
    """The folder that MkDocs would write to without us."""
    _written: Path
    """The folder that it does write to."""
    _new_site: NewSite | None = None
    """None in a preview and a translation, and if one of our commands has chosen the folder."""
    _scanned: FileStates | None = None
    """The files as they passed the scan, until the build has ended."""
    expected: set[str]
    """The generated files that the site must have."""

    def open(self, config: MkDocsConfig, build: Build, *, replaces_site: bool) -> None:
        """Begin a build. If it's to replace the site's folder, all other plugins get a new folder instead."""
        self._close()  # a program may build a configuration again after Ctrl-C
        self._build = build
        self._config = config
        self._site_dir = config.site_dir
        self.expected = set()
        if replaces_site:
            self._new_site = build.new_site = NewSite(Path(config.config_file_path or "mkdocs.yml").parent)
            config.site_dir = str(self._new_site.folder)
        self._written = Path(config.site_dir)

    def aim(self, project: Project) -> None:
        """Choose the folder that gets the site, before any source is read, or raise a KubefolioError."""
        self._follow_site_dir()
        if self._new_site:
            is_configured = internals.names_site_dir(self._config) or not project.is_private_copy
            target = Path(self._site_dir) if is_configured else project.private_site_dir
            self._new_site.aim(target, project, is_configured=is_configured)

    @event_priority(_LAST)
    def on_pre_build(self, *, config: MkDocsConfig) -> None:
        """Choose the folder again, if a plugin has changed it after we did."""
        is_repeated = internals.count_running_builds(config) > 1
        if Path(config.site_dir) != self._written and not self._build.main and not is_repeated:
            with stop_on_error():
                self.aim(self._build.project)

    @event_priority(_LAST)
    def on_files(self, files: Files, *, config: MkDocsConfig) -> Files:  # noqa: ARG002
        """Store which generated files the site must have."""
        generated = (file.dest_uri for file in files if file.generated_by == PLUGIN)
        self.expected.update(path for path in generated if not is_icon(path))
        return files

    @event_priority(_LAST)
    def on_post_build(self, *, config: MkDocsConfig) -> None:
        """Scan every file of the site, unless this build is a part of another, which scans all parts."""
        repack_sitemap(Path(config.site_dir, "sitemap.xml"))
        if self._build.main or internals.count_running_builds(config) > 1:
            return
        self._scan()
        if self._build.policy.is_serving or internals.will_abort():
            return
        self._scanned = read_file_states(self._written)
        if self._new_site and not internals.is_run_by_command():
            self.on_shutdown()

    @event_priority(_LAST)
    def on_build_error(self, *, error: Exception) -> None:
        """Throw the new site away. The old one hasn't changed."""
        missing = error.filename if isinstance(error, FileNotFoundError) else None
        if self._new_site and missing and Path(missing).resolve().is_relative_to(self._site_dir):
            log.error("%s only gets the site after the scan. %s", self._site_dir, FIXED_PATH_ADVICE)
        if internals.count_running_builds(self._config) == 1:
            self._close()

    @event_priority(_LAST)
    def on_shutdown(self) -> None:
        """Replace the site's folder if the build has succeeded. What plugins have written since is scanned first."""
        try:
            if self._scanned is not None:
                if read_file_states(self._written) != self._scanned:
                    self._scan()
                self._publish()
                self._build.end()
        finally:
            self._close()

    def _follow_site_dir(self) -> None:
        """If a plugin or a hook has moved the site to another folder, send the scanned site there."""
        if Path(self._config.site_dir) != self._written and not self._build.main:
            self._site_dir = str(self._config.site_dir).replace(str(self._written), self._site_dir)  # as for site/v2
            self._config.site_dir = str(self._written)

    def _scan(self) -> None:
        with stop_on_error():
            self._build.check_site(self._written, sorted(self.expected))

    def _publish(self) -> None:
        if not self._new_site:
            return
        # Where nothing needs the record, MkDocs' own command writes no file that it wouldn't write without us.
        has_record = self._build.policy.is_gh_deploy or self._new_site.needs_record()
        with stop_on_error():
            self._new_site.publish(sum_up(self._build) if has_record else None)
        log.info("moved the %s site to %s", self._build.settings.edition, self._new_site.target)

    def _close(self) -> None:
        """Remove our folder, and give MkDocs its own back: `gh-deploy` pushes that one."""
        self._scanned = None
        if self._new_site:
            self._new_site.discard()
            self._new_site = self._build.new_site = None
            self._config.site_dir = self._site_dir


def find_output(config: MkDocsConfig) -> OutputPlugin:
    """Return the plugin for a configuration's folder, and add it if it's missing."""
    added: dict[str, OutputPlugin] = vars(config.plugins)
    if _NAME not in added:
        added[_NAME] = OutputPlugin()
        internals.add_unlisted(config, _NAME, added[_NAME])
    return added[_NAME]
