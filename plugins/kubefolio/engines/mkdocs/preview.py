"""The builder of a preview: it shows a saved page first, and builds the whole site while that one is served.

A save waits for a whole build if it adds something private to a public preview, or arrives during a build.
"""

from __future__ import annotations

import logging
import shutil
import tempfile
import time
import traceback
from collections.abc import Callable, Sequence
from http import HTTPStatus
from pathlib import Path
from typing import TYPE_CHECKING

from mkdocs.exceptions import Abort, ConfigurationError
from mkdocs.utils import clean_directory

from kubefolio.config.mkdocs_yml import LANGUAGES_PLUGIN
from kubefolio.engines.mkdocs import internals
from kubefolio.engines.mkdocs.file_events import poll_at_file_events
from kubefolio.engines.mkdocs.internals import Built
from kubefolio.engines.mkdocs.log import open_log
from kubefolio.engines.mkdocs.mistakes import MistakeBoxes, find_failure, list_messages
from kubefolio.engines.mkdocs.other_plugins import find_encrypting
from kubefolio.engines.mkdocs.preview_log import PreviewLog
from kubefolio.engines.mkdocs.problems import warn_and_go_on
from kubefolio.engines.mkdocs.saved_pages import Inputs, NeedsBuildError, is_complete, read_inputs, render_saved
from kubefolio.pipeline.build import Build
from kubefolio.pipeline.scan import adds_private_text
from kubefolio.privacy.decoding import list_files
from kubefolio.support.files import read_if_there
from kubefolio.support.garbage import making_lasting_objects

if TYPE_CHECKING:
    from mkdocs.livereload import LiveReloadServer

log = open_log(__name__)

_PAUSE_S = 1.0
"""The whole site is built when nothing was saved for this long."""
_SETTLE_S = 0.2
"""For how long a file may be missing or empty while an editor saves it."""
_STEP_S = 0.01
_NOT_FOUND = "404.html"
_SEARCH_INDEX = "search_index.json"
"""It changes with every saved text, which isn't worth a second reload."""


class _UnsafeError(Exception):
    """No page of this site can be rendered alone."""


class PreviewBuilder:
    """What the server calls after a change. It holds back requests until this returns, or lets them in itself."""

    def __init__(
        self,
        server: LiveReloadServer,
        rebuild: Callable[[], None],
        build: Build,
        list_built: Callable[[], Sequence[Built]],
        preview_log: PreviewLog | None = None,
    ) -> None:
        """Take a server after its first build; `list_built` returns the last build of each language, main one first."""
        self._server = server
        self._rebuild = rebuild
        self._build = build
        self._list_built = list_built
        self._log = preview_log or PreviewLog()
        self._site = Path(server.root)
        self._spare = tempfile.TemporaryDirectory(prefix="kubefolio-", ignore_cleanup_errors=True)
        self._last_good = Path(self._spare.name, "site")
        self._shown = self._read_inputs()
        """What the served site was made from."""
        self._shows_pending_metrics = build.edition.has_pending_metrics
        self._told_reasons: set[str] = set()
        self._not_found_page = read_if_there(self._site / _NOT_FOUND)
        # MkDocs would read that page from the folder at any time, also before a running build has scanned it.
        server.error_handler = lambda code: self._not_found_page if code == HTTPStatus.NOT_FOUND else None
        self._boxes = MistakeBoxes(server)
        self._boxes.take_build(self._log.list_records(), list_built())
        poll_at_file_events(server)

    def __call__(self) -> None:
        """Bring the served site up to date."""
        inputs = self._read_inputs()  # first, so that a save from now on counts as another change
        if inputs == self._shown:  # nothing was saved, as when metrics arrive
            internals.let_requests_in(self._server, reloads=False)
            self._build_in_background()
            return
        inputs = self._wait_for_editor(inputs)
        pages = self._try_saved(inputs)
        self._shown = inputs
        if pages is None:
            self._copy_site()
            self._build_all()
        else:
            internals.let_requests_in(self._server, reloads=bool(pages))
            if not internals.wait_for_change(self._server, _PAUSE_S):
                self._build_in_background()

    def _read_inputs(self) -> Inputs:
        return read_inputs({*internals.list_watched(self._server), *self._build.watched.list_paths()})

    def _wait_for_editor(self, inputs: Inputs) -> Inputs:
        """Return the files once a save in several steps is complete, or once they stop changing."""
        deadline = time.monotonic() + _SETTLE_S
        while not is_complete(self._shown, inputs) and time.monotonic() < deadline:
            time.sleep(_STEP_S)
            earlier = inputs
            inputs = self._read_inputs()
            if inputs.keys() != earlier.keys():
                deadline = time.monotonic() + _SETTLE_S
        return inputs

    def _try_saved(self, inputs: Inputs) -> list[Path] | None:
        """Return the files of the saved pages; None if they need the whole build, whose reason is logged once."""
        tell: Callable[[str], None] = warn_and_go_on
        try:
            with self._log.silenced(), making_lasting_objects():
                return self._render_saved(inputs)
        except NeedsBuildError as error:
            reason = str(error)
            tell = log.info
        except _UnsafeError as error:
            reason = str(error)
        except (Exception, SystemExit) as error:  # noqa: BLE001  # if it's a mistake, the build reports it
            culprit = internals.find_failed_plugin(error) or "MkDocs"
            reason = f"{culprit} failed to render the page alone ({type(error).__name__})"
        if reason not in self._told_reasons:
            self._told_reasons.add(reason)
            tell(f"the preview builds the whole site first, because {reason}")
        return None

    def _render_saved(self, inputs: Inputs) -> list[Path]:
        """Write the saved pages into the site, and return their files if they may be served."""
        languages = self._list_built()
        if self._boxes.failure:
            raise NeedsBuildError("the last build stopped")
        if not languages:
            raise NeedsBuildError("--clean or --dirty keeps no pages between builds")
        _refuse_unsafe(languages[0])
        pages = render_saved(self._shown, inputs, languages, self._finish_saved)
        self._boxes.take_saved(self._log.list_records(), pages)
        return pages

    def _finish_saved(self, replaced: dict[Path, bytes]) -> None:
        if failure := find_failure(self._log.list_records()):  # only a build tells whether the owner caused it
            raise NeedsBuildError(f"the page couldn't be rendered alone ({failure})")
        config = self._list_built()[0].config
        if translator := config.plugins.get(LANGUAGES_PLUGIN):
            translator.link_pages(config, list(replaced))
        self._scan(replaced)

    def _scan(self, replaced: dict[Path, bytes]) -> None:
        """Raise NeedsBuildError if a save may have added private data to the pages of a public preview."""
        build = self._build
        if build.site.is_private:
            return
        if not build.kept.has_recent_facts(build.settings):  # newer facts may have other private values
            raise NeedsBuildError("the data is due to be read again")
        for page, html in replaced.items():
            path = page.relative_to(self._site).as_posix()
            # The owner's own preview may go on showing what it showed, and needn't wait for a scan.
            if not build.policy.shared_host and not adds_private_text(build.edition, html, page.read_bytes()):
                continue
            if not build.kept.has_facts_for(build.measured) or build.scan(self._site, (), only=[path]).total:
                raise NeedsBuildError("the saved page may have private data")

    def _copy_site(self) -> None:
        shutil.rmtree(self._last_good, ignore_errors=True)  # not earlier: a request may have been reading it
        shutil.copytree(self._site, self._last_good, symlinks=True, dirs_exist_ok=True)

    def _build_all(self) -> None:
        """Build the whole site. If that stops, put the last good one back, and have its pages say why."""
        if self._shows_pending_metrics:  # `--dirty` would keep the pages that nobody has saved
            clean_directory(str(self._site))
        try:
            with self._log.rebuilding():
                self._rebuild()
        except (Exception, SystemExit) as error:  # noqa: BLE001  # MkDocs would hold back all requests from now on
            texts = list_messages(self._log.list_records(), logging.ERROR)
            if not (texts and isinstance(error, Abort)):
                texts.append(f"{type(error).__name__}: {error}")
            if texts != self._boxes.failure:
                _log_failure(error)
            self._boxes.failure = texts
            log.error("the build stopped, so the preview shows the last good version")  # noqa: TRY400
            shutil.rmtree(self._site, ignore_errors=True)  # also its dotfiles, which weren't scanned
            shutil.copytree(self._last_good, self._site, symlinks=True, dirs_exist_ok=True)
        else:
            self._not_found_page = read_if_there(self._site / _NOT_FOUND)
            self._shows_pending_metrics = self._build.edition.has_pending_metrics
            self._boxes.take_build(self._log.list_records(), self._list_built())

    def _build_in_background(self) -> None:
        """Serve a copy of the site while it's built, and reload the browser if the result differs."""
        copy = self._last_good
        mistakes = self._boxes.list_all()
        self._copy_site()
        with internals.serve_from(self._server, copy):
            self._build_all()
        files = {*list_files(copy), *list_files(self._site)}
        visible = (file for file in files if not file.endswith(_SEARCH_INDEX))
        differs = any(read_if_there(copy / file) != read_if_there(self._site / file) for file in visible)
        has_other_mistakes = bool(self._boxes.failure) or self._boxes.list_all() != mistakes
        internals.let_requests_in(self._server, reloads=differs or has_other_mistakes)


def _refuse_unsafe(built: Built) -> None:
    if name := find_encrypting(built.config):
        raise _UnsafeError(f"{name} may not encrypt a single page")
    if any(module.startswith("mkdocs_static_i18n") for module in internals.list_page_listeners(built.config)):
        raise _UnsafeError("mkdocs_static_i18n only knows the language that it built last")


def _log_failure(error: BaseException) -> None:
    """Log why a build stopped, unless MkDocs has. Only an unexpected exception gets its traceback."""
    if isinstance(error, ConfigurationError | FileNotFoundError | SyntaxError):
        log.error(str(error))
    elif not isinstance(error, Abort):
        traceback.print_exception(error)
        log.error("%s: %s", type(error).__name__, error)
