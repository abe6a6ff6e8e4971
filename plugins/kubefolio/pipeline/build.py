"""Take the steps of a build in order, for any engine. An engine is MkDocs or Zensical.

`pipeline/__init__.py` lists the steps, which are in the modules beside this one.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from kubefolio.authoring import macros, summaries
from kubefolio.authoring.cross_links import CrossLinks
from kubefolio.authoring.page_addresses import Moved
from kubefolio.authoring.published_url import find_published_url
from kubefolio.authoring.reference_blocks import ReferenceBlocks
from kubefolio.authoring.site import MeasuredSite, Setup
from kubefolio.authoring.stories import FindFile, OwnPages, SiteFile
from kubefolio.authoring.unpublished.built_comments import remove_comments
from kubefolio.authoring.unpublished.left_out import LeftOut, choose_files, find_memory, leave_out_todos, show_todos
from kubefolio.authoring.unpublished.public_files import PublicFiles
from kubefolio.authoring.unpublished.stale_pages import judge_private_pages
from kubefolio.claims import NO_CLAIMS
from kubefolio.collect.edition import Edition
from kubefolio.collect.policy import DEFAULT, Policy
from kubefolio.collect.reading.late_metrics import LateMetrics
from kubefolio.config.mkdocs_yml import read_language
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings
from kubefolio.facts.problems import sum_up
from kubefolio.pipeline import placement, rules, scan, steps
from kubefolio.pipeline.inputs import KeptResults, WatchedFiles
from kubefolio.pipeline.rules import ProblemLog
from kubefolio.pipeline.steps import SiteFacts
from kubefolio.pipeline.withholding import withhold_leaks
from kubefolio.privacy.findings import Leak
from kubefolio.privacy.gate import Exempt, Report
from kubefolio.publish.new_site import NewSite
from kubefolio.publish.swap import restore_site_folder
from kubefolio.rendering.components.links import Places
from kubefolio.rendering.components.notice import PageOptions, mark_if_private
from kubefolio.rendering.markdown_extension import Prose
from kubefolio.rendering.pages.base import File
from kubefolio.rendering.pages.moved import list_moved_pages
from kubefolio.rendering.portfolio.blocks import Portfolio
from kubefolio.rendering.portfolio.profile import Profile
from kubefolio.support.problems import Problem, ReportProblems, Severity

ReadFacts = Callable[[Setup, ReportProblems], SiteFacts]
"""Returns a site's facts, for a command that has them already or reads them in its own way."""


class Build:
    """Takes the steps of a build in order, and holds their results between an engine's events.

    An engine calls the six methods from `begin` to `end` in turn, and finds and renders the pages in between.
    Any step may report a problem, which raises a PublishError if it stops the build.
    """

    # What an engine sets before `begin`.
    places = Places()
    """Which pages are generated, and in which folder."""
    main: Build | None = None
    """For a translation, the build of the main site, whose facts, policy and log it uses. Otherwise, None."""

    new_site: NewSite | None = None
    """What will replace the site's folder. A preview, a trial and a build for nginx have none."""

    # The results of `begin`.
    setup: Setup | None = None
    """None until the owner's settings and profile have been read without a mistake."""
    left_out = LeftOut()
    """The drafts and private files in docs/ that this site doesn't get."""
    measured: MeasuredSite
    prose: Prose
    """The measures and claims that the owner's Markdown can refer to."""

    # The results of `finish`, which also completes `measured.site`, and adds to `prose`.
    claims = NO_CLAIMS
    portfolio: Portfolio
    reference: ReferenceBlocks
    links: CrossLinks
    made: tuple[File, ...] = ()
    """The generated pages and files."""

    # The results of `check_site`.
    leaks: Sequence[Leak] = ()
    """What the scan has found, also what `public.yml` accepts."""
    public_files: PublicFiles | None = None
    """None unless visitors are to get the site."""

    def __init__(self, policy: Policy = DEFAULT, read_facts: ReadFacts | None = None) -> None:
        """Start with an empty log. A preview uses the same object for all its builds, so that it can reuse results."""
        self.policy = policy
        self.log = ProblemLog()
        self.kept = KeptResults()
        self.watched = WatchedFiles()
        self._read_given_facts = read_facts

    # --- the order of a build

    def begin(
        self,
        project: Project,
        language: str,
        exceptions: tuple[Exempt, ...],
        *published: Path,
        look: bool = True,
    ) -> None:
        """Start a build: read the facts, measure them, and choose the files in docs/ that the engine gets.

        Args:
            project: The owner's site.
            language: The code of the language that this site is built in.
            exceptions: The `exempt` entries for the scan.
            *published: The folders that get published, which must not contain the alias key.
            look: Whether the site has kubefolio's design.
        """
        self.log = ProblemLog(self.log.on_problem)  # each build of a preview starts without problems
        self.claims = NO_CLAIMS
        if self.policy.is_serving:
            self._follow_in_preview(project)
        self.places = replace(self.places, folder=project.settings.prefix, only=project.settings.only)

        for folder in (project.site_dir, project.private_site_dir):  # whichever command follows a killed build
            restore_site_folder(folder)
        if self.new_site:
            published = (*published, self.new_site.target)
        steps.refuse_exposed_secrets(project, published)  # before reading, which may create the alias key
        setup = steps.set_up(project, language=language, places=self.places, exceptions=exceptions, look=look)
        self.setup = setup
        facts = self._find_facts(setup)
        main_site = self.main.measured if self.main else setup  # a translation has the main site's private files
        self.left_out = choose_files(setup, main_site, self.policy, self.report)
        self.measured = self.kept.measure(setup, facts)  # a preview reuses it while settings and facts are the same
        self.prose = macros.offer_measures(self, self.measured, keeps_tables=self.is_guest)

    def check_data(self) -> None:
        """Report failed sources, old facts and undecided names, before the engine spends time on pages."""
        if not self.policy.is_trial:  # which is only about the owner's text: `check` has its own exit code for sources
            self.report(rules.judge_data(self.edition, self.site, self.settings.old_facts, self.policy))

    def finish(self, written: Sequence[SiteFile], find_file: FindFile, name: str, address: str) -> None:
        """Read the owner's pages, check the claims, and generate kubefolio's pages into `self.made`.

        Args:
            written: The owner's Markdown pages, which the engine has listed.
            find_file: Looks up any of the site's files by its path in docs/.
            name: The site's name.
            address: The URL that the engine builds the site for. In a preview, that's on this computer.
        """
        owners_pages = OwnPages(written, find_file, self.refer, self.left_out.unpublished, shows_todos=self.shows_todos)
        main_build = self.main or self  # a translation takes the public URL and the original language from there
        main_config = main_build.project.config
        # A CV that is printed from a preview must link to the published site, and not to this computer.
        configured_url = str(main_config.get("site_url") or "")
        published_url = find_published_url(address, configured_url, is_serving=self.policy.is_serving)
        original_language = read_language(main_config)
        result = steps.read_written(self.measured, owners_pages, name, address, original_language, published_url)
        self.claims = result.claims
        assert self.setup  # noqa: S101  # the build has begun
        self.report(rules.judge_claimed_software(self.edition, self.claims, self.setup.wanted))
        self.portfolio = result.portfolio
        site = placement.choose_places(result.site, self.edition.clusters, written, find_file)
        self.measured = replace(self.measured, site=site)
        macros.offer_claims(self, result.claims, owners_pages, written)
        self.report(rules.judge_front_matter(owners_pages.list_broken(), self.policy))

        # Pages are generated after the owner's are read, since they show the claims and incidents in those.
        site, generated = placement.generate_pages(self.measured, self.claims, self.policy, self.kept, self.report)
        self.measured = replace(self.measured, site=site)  # it now says whether the facts are signed
        generated_paths = {file.path for file in generated}
        self.links = CrossLinks(self.measured, written, generated_paths, self.moved, self.prose)
        self.reference = ReferenceBlocks(self.measured, self.report, self.links.names)
        # A new application's page may get the address of a page of the owner's. That stops other builds, but one
        # that nobody watches goes without the generated page.
        if self.policy.is_unattended:
            generated = placement.give_way(generated, written, self.links.notes.by_page.values(), self.report)
        self.made = placement.add_redirects(generated, written, self.moved)

    def check_pages(self) -> None:
        """Report failed claims, and the mistakes that the engine met while it rendered the owner's pages."""
        problems = rules.judge_written(self.measured, self.portfolio, self.prose, self.links)
        if self.policy.is_serving:  # a preview sums up many problems with the same cause, and a build lists them all
            problems = rules.fold_alike(problems)
        self.report(problems)
        # A public build doesn't render private pages, so this checks whether they name something that is gone.
        self.report(judge_private_pages(self.left_out, self.links, self.reference))

    def check_site(self, site: Path, expected: Sequence[str]) -> None:
        """Scan the built site in the folder `site` for private data, and check that it has the `expected` files.

        Call it after the engine and all its plugins have finished. It first removes comments and unused attachments.
        """
        if self.new_site:
            self.new_site.gather(site, is_pushed=self.policy.is_gh_deploy)
        remove_comments(site, self.left_out.docs)
        self.report(self.left_out.remove_attachments(site))
        self.leaks = scan.check_built(self.measured, self.claims, self.policy, site, expected, self.report)
        if self.policy.shared_host:
            withhold_leaks(site, self.leaks, self.settings.decisions.text)
        is_for_visitors = not (self.site.is_private or self.policy.is_serving)
        if is_for_visitors:  # name the files that the last build didn't publish, since one may be private
            self.public_files = PublicFiles(self.left_out, site, find_memory(self.project, self.policy))
            self.report(self.public_files.describe())

    def end(self) -> None:
        """Record which of the owner's files this build has published, so that the next one can name new files.

        This is a separate step because a strict MkDocs build can still fail on its warnings after `check_site`.
        """
        # A private site and a preview have no public files, and the trial build of `check` publishes nothing.
        if self.public_files and self.policy.leaves_traces:
            self.public_files.remember()

    # --- what those steps take and leave

    def _follow_in_preview(self, project: Project) -> None:
        """Watch the files that the engine doesn't, such as claims.yml, and say what a running preview can't change."""
        self.watched.add(project)
        if self.setup and project.settings.engine != self.setup.project.settings.engine:
            self.report([Problem(Severity.ADVICE, "engine: to use another one, stop this and run: kubefolio serve")])

    def _find_facts(self, setup: Setup) -> SiteFacts:
        """Return the facts for this build. A preview reuses those of its last build while they're current.

        A translation reads nothing. It gets the main site's facts, and takes over the main site's policy.
        """
        if self.main:
            self.policy = self.main.policy
            return SiteFacts(self.main.edition, self.main.site.now)
        if self._read_given_facts:
            return self._read_given_facts(setup, self.report)

        def read_sources(late: LateMetrics | None) -> SiteFacts:
            """Return new facts with their sources' problems, which later builds of a preview report again."""
            facts = steps.read_facts(setup.project, setup.wanted, self.policy, self.report, late)
            of_sources = [problem for problem in self.log.reported if problem.source]
            return replace(facts, problems=tuple(of_sources))

        policy = self.policy
        facts = self.kept.read(setup, read_sources, is_preview=policy.is_serving, polls_metrics=policy.polls_metrics)
        self.report(facts.problems)  # a build that reuses the facts must also say why a source failed
        return facts

    def report(self, problems: Iterable[Problem]) -> None:
        """Add problems to the build's log, and raise a PublishError if any of them stops the build."""
        if self.main:  # a translation uses the main site's log, so that a problem is reported once for all languages
            self.main.report(problems)
        else:
            self.log.add(problems, self.policy)

    # --- what engines ask between the steps

    @property
    def project(self) -> Project:
        """Return the owner's site."""
        return self.measured.project

    @property
    def settings(self) -> Settings:
        """Return the site's settings."""
        return self.measured.settings

    @property
    def profile(self) -> Profile:
        """Return who the site is about."""
        return self.measured.profile

    @property
    def edition(self) -> Edition:
        """Return the facts that the site shows."""
        return self.measured.edition

    @property
    def site(self) -> PageOptions:
        """Return the options of the generated pages."""
        return self.measured.site

    @property
    def is_guest(self) -> bool:
        """Return whether the generated pages are in a subfolder of a site that has a design other than kubefolio's.

        The rest of such a site is the owner's, so we don't change how it looks.
        """
        return bool(self.places.folder) and not self.site.look

    @property
    def moved(self) -> Moved:
        """Return the new paths for each application's page that is gone because applications were regrouped."""
        return list_moved_pages(self.edition.clusters, self.places)

    @property
    def shows_todos(self) -> bool:
        """Return whether pages show their `TODO:` paragraphs, which only the preview of the private site does."""
        return self.policy.is_serving and self.site.is_private

    def refer(self, name: str) -> str:
        """Return this edition's name for the application that the owner calls `name`. It may be an alias."""
        return self.measured.open_names().refer(name)

    def leave_out_unpublished(self, path: str, markdown: str) -> str:
        """Return the Markdown of the page at `path` in docs/, without its `TODO:` paragraphs and links to drafts.

        Each removed paragraph is noted in the log. The private preview shows them as prompts instead.
        """
        if self.shows_todos:
            return self.prose.relink(show_todos(markdown), path, None)
        notes: list[Problem] = []
        text = leave_out_todos(markdown, path, self.links.names, notes.extend)
        if notes and self.policy.is_serving:  # a new site has many notes, so a preview logs one line for each page
            summary = sum_up([note.message for note in notes])
            notes = [replace(notes[0], message=summary)]
        if notes:
            self.report(notes)
        return self.prose.relink(text, path, None)

    def list_macros(self, page: Callable[[], str], path: Callable[[], str] = str) -> dict[str, Callable[..., object]]:
        """Return the macros that the owner's pages can call, by name.

        `page` returns the address of the page that is being rendered, and `path` returns its path in docs/.
        """
        return macros.list_macros(self, page, path)

    def list_variables(self, page: Callable[[], str], path: Callable[[], str]) -> dict[str, object]:
        """Return the variables of the owner's pages, such as `facts`. The arguments are those of `list_macros`."""
        return macros.list_variables(self, page, path)

    def list_data(self) -> dict[str, Any]:
        """Return the variables for the templates of kubefolio's theme. Call it after `finish`."""
        return macros.list_data(self.measured, self.portfolio, self.made, self.policy)

    def build_summaries(self, nav: object, find_file: FindFile, description: str) -> dict[str, str]:
        """Return the text of each file for AI assistants and feed readers, by its path. `nav` is the site's menu."""
        return summaries.build_summaries(self.measured, self.portfolio, nav, find_file, description)

    def mark(self, output: str) -> str:
        """Return a page's HTML with a banner and `noindex` if the site is private, and unchanged if it's public."""
        return mark_if_private(output, self.site)

    def scan(self, site: Path, expected: Sequence[str], *, only: Sequence[str] = ()) -> Report:
        """Scan the built site for private data, and return the report without the values that `public.yml` accepts.

        `expected` are the files that the folder `site` must have, and `only` limits the scan to some files.
        """
        return scan.scan_folder(self.measured, self.claims, site, expected, only)
