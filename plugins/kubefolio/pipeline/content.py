"""The content of a site, for any engine: its facts, claims, portfolio and generated pages."""

from __future__ import annotations

import dataclasses
import gc
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

from markupsafe import Markup

from kubefolio.claims import Ledger, check_claims
from kubefolio.compat.addresses import (
    Moved,
    build_redirects,
    give_way_to_own_lists,
    give_way_to_own_metrics,
    redirect_moved,
)
from kubefolio.compat.blocks import render_block
from kubefolio.config.demo import list_demo_files
from kubefolio.config.load import load_settings
from kubefolio.config.mkdocs_yml import read_config, read_language
from kubefolio.config.overrides import read_overrides
from kubefolio.config.settings import Settings
from kubefolio.core.errors import KubefolioError, PageError, SourceError
from kubefolio.core.language import tr, use_language
from kubefolio.core.owner_file import read_duration
from kubefolio.core.page_text import list_todos, remove_todos
from kubefolio.core.terminal import is_owners_terminal
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.problems import SourceProblem
from kubefolio.measures import Catalogue
from kubefolio.pipeline import rules, steps
from kubefolio.pipeline.callbacks import Uncounted
from kubefolio.pipeline.content_security import judge_blocked, render_preview_policy, show_to_scan
from kubefolio.pipeline.edition import Edition
from kubefolio.pipeline.generate import render
from kubefolio.pipeline.inputs import WatchedFiles, describe_inputs, stamp
from kubefolio.pipeline.newcomers import announce_newcomers
from kubefolio.pipeline.own_pages.addresses import list_main_pages, list_post_addresses
from kubefolio.pipeline.own_pages.application_measures import judge_measured_applications
from kubefolio.pipeline.own_pages.cross_links import CrossLinks
from kubefolio.pipeline.own_pages.draft_links import unlink_drafts
from kubefolio.pipeline.own_pages.macro_mistakes import describe_macro_mistake, list_macro_mistakes
from kubefolio.pipeline.own_pages.page_macros import may_own_macros_read_facts
from kubefolio.pipeline.own_pages.private import PrivateFiles
from kubefolio.pipeline.own_pages.reference_blocks import BLOCKS, ReferenceBlocks
from kubefolio.pipeline.own_pages.stories import FindFile, OwnPages, SiteFile
from kubefolio.pipeline.own_pages.todos import drop_todos
from kubefolio.pipeline.own_pages.unchecked import find_unchecked
from kubefolio.pipeline.own_pages.written import list_unpublished, split_front
from kubefolio.pipeline.policy import DEFAULT, Policy
from kubefolio.pipeline.read import read_site
from kubefolio.pipeline.reading.track_record import wants_track_record
from kubefolio.pipeline.rules import Problem, Severity
from kubefolio.pipeline.scan import find_leaks, judge_hidden_software, judge_leaks, render_in_each_language
from kubefolio.pipeline.signing import announce_signature, sign_facts
from kubefolio.pipeline.steps import MeasuredSite, Setup, WrittenSite
from kubefolio.privacy.aliases import key_path
from kubefolio.privacy.findings import Leak, conceal_paths
from kubefolio.privacy.gate import Exempt, Report
from kubefolio.privacy.photos import strip_positions
from kubefolio.privacy.tracing import report_leaks
from kubefolio.rendering.components.encode import encode, fill, sentence
from kubefolio.rendering.components.links import APPLICATIONS, DATA, EVIDENCE, METRICS, Places
from kubefolio.rendering.components.notice import Site, frame_page
from kubefolio.rendering.components.prose import MeasureInProse
from kubefolio.rendering.look import MONO_MARKS, PAGE_SCRIPTS, list_versions
from kubefolio.rendering.macros.jinja_extension import LANGUAGE_VARIABLE, WITHHELD_VARIABLE
from kubefolio.rendering.macros.variables import wrap_facts
from kubefolio.rendering.markdown_extension import Prose, find
from kubefolio.rendering.pages.base import File
from kubefolio.rendering.pages.moved import list_moved_pages
from kubefolio.rendering.portfolio.blocks import Portfolio
from kubefolio.rendering.portfolio.portrait import scale_down
from kubefolio.rendering.portfolio.profile import Profile
from kubefolio.rendering.portfolio.seo import FEED, LLMS, Entry, build_feed, build_llms

NO_INDEX = '<head>\n<meta name="robots" content="noindex, nofollow">'
BANNER = '<aside class="kf-demo"><div class="kf-in"><p><strong>{}</strong> {}</p></div></aside>'


class Content:
    """Keeps the results of `steps` between an engine's events, and the facts between the builds of a preview.

    An engine calls `begin` for settings and facts, `check_data`, `finish` with the hand-written pages, `check_pages`
    once they're rendered, and `check_site` on the result. Each check raises a PublishError if a rule stops the build.
    """

    results: tuple[Setup | MeasuredSite | WrittenSite, ...] = ()
    """Of the steps that this build has taken."""
    config_file: Path = Path("mkdocs.yml")
    settings: Settings
    profile: Profile
    catalogue: Catalogue
    site: Site
    """As the last step left it."""
    subject: Cluster
    """The cluster that the portfolio is about; set by `begin`."""
    portfolio: Portfolio
    """Set by `finish`."""
    edition: Edition
    prose: Prose
    made: tuple[File, ...] = ()
    """The generated pages and files."""
    places = Places()
    unpublished = frozenset[str]()
    """Paths of the owner's files that this build leaves out; set by `begin`."""
    withheld = frozenset[str]()
    """Paths and addresses of the private files among them."""
    links: CrossLinks
    """Set by `finish`."""
    _site_url = ""
    given: Content | None = None
    """The main site, whose facts a translation uses."""
    _read_at: datetime | None = None
    _read_from: object = None
    _source_problems: tuple[Problem, ...] = ()
    _measured_from: object = None
    _made_from: object = None
    policy = DEFAULT
    reported: tuple[Problem, ...] = ()
    """The problems of this build so far, with those of its translations."""
    _on_problem: Callable[[Problem], None] | None = None

    def __init__(self, policy: Policy = DEFAULT) -> None:
        """Take how the site is being built."""
        self.policy = policy
        self.watched = WatchedFiles()

    def begin(
        self,
        file: Path,
        options: Mapping[str, Any] | None,
        language: str,
        exceptions: tuple[Exempt, ...] | None,
        *folders: Path,
        site_url: str | None = None,
        look: bool = True,
    ) -> MeasuredSite:
        """Read the settings and the facts; `folders` are published, so no secret may be there."""
        self.reported = ()
        settings = load_settings(file, options, site_url)
        if self.policy.is_serving:
            self.watched.add(file, settings)
        steps.refuse_exposed_secrets(file, settings, folders)
        self.places = dataclasses.replace(self.places, folder=settings.prefix, only=settings.only)
        setup = steps.set_up(file, settings, language=language, places=self.places, exceptions=exceptions, look=look)
        if self.results and settings.engine != self.settings.engine:
            self.report([Problem(Severity.ADVICE, "engine: to use another one, stop this and run: kubefolio serve")])
        self._keep(setup)
        if self.given:
            self.policy = self.given.policy
            self.edition = self.given.edition
            self._read_at = self.given.site.now
        elif self.policy.is_serving:
            self._read_if_changed()
        else:
            self.read()
        self._choose_files()
        measured_from = (setup, self.edition, self._read_at)
        if self._measured_from != measured_from:
            self._measured = steps.measure_site(*measured_from)
            self._measured_from = measured_from
        measured = self._measured
        self._keep(measured)
        self.subject = measured.subject
        self.prose = Prose(
            {}, measured.measurements, language, self._frame, self._lay_out, self._adapt, frames_all=self.site.look
        )
        self.prose.keeps_tables = self.is_guest
        self.prose.is_private = self.site.is_private
        self.prose.labels = self.site.labels
        self.prose.locate_mistake = partial(describe_macro_mistake, file)
        self.prose.macros = lambda page, path: self.list_macros(lambda: page, lambda: path)
        self.prose.pasts = {cluster.name: cluster.past for cluster in self.edition.clusters}
        return measured

    def _choose_files(self) -> None:
        """Decide which of the owner's files this build leaves out; raise a PageError if that's unclear."""
        main = self.given or self
        shows_drafts = self.policy.is_serving and read_overrides().get("edition") != "public"
        self.unpublished = list_unpublished(self.config_file, shows_drafts=shows_drafts)
        self._private = PrivateFiles(self.config_file, self.unpublished, main.settings.private_docs)
        if self._private.mistakes:
            raise PageError("\n".join(sorted(self._private.mistakes)))
        self.report(Problem(Severity.ADVICE, Uncounted(text)) for text in self._private.list_advice())
        self.withheld = frozenset()
        if not main.site.is_private:
            self.unpublished |= self._private.paths
            posts = list_post_addresses(self.config_file, self._private.paths)
            addresses = self._private.list_addresses(list_main_pages(self.places.folder, self.settings.clusters))
            self.withheld = frozenset(self._private.paths | addresses | posts)
        self._site_url = str(read_config(main.config_file).get("site_url") or "")

    def _keep(self, result: Setup | MeasuredSite) -> None:
        self.results = (result,)
        self.config_file = result.config_file
        self.settings = result.settings
        self.profile = result.profile
        self.catalogue = result.catalogue
        self.site = result.site

    @property
    def is_guest(self) -> bool:
        """Return whether our pages are one part of the owner's site, whose other files aren't ours to change."""
        return bool(self.places.folder) and not self.site.look

    @property
    def measured(self) -> MeasuredSite:
        """Return the result of `begin`, with what later steps and hooks have changed since."""
        for result in self.results:
            if isinstance(result, MeasuredSite):
                return dataclasses.replace(
                    result,
                    config_file=self.config_file,
                    settings=self.settings,
                    profile=self.profile,
                    catalogue=self.catalogue,
                    site=self.site,
                    subject=self.subject,
                )
        raise AttributeError("the facts aren't known at this step of the build")

    def read(self) -> None:
        """Read the facts."""
        if self.made and self.policy.is_serving:
            gc.collect()  # a preview runs for hours, and nothing else frees the facts of earlier builds
        now = datetime.now(UTC)
        self.edition = read_site(
            self.settings,
            now,
            catalogue=self.catalogue,
            warn=lambda text: self.report([rules.judge_warning(text, self.policy)]),
            records=self.policy.leaves_traces,
            policy=self.policy,
            config_file=self.config_file,
            with_track_record=wants_track_record(self.settings, self.config_file),
        )
        self._read_at = now

    def _read_if_changed(self) -> None:
        """Read the facts, unless a preview can show those of its last build again."""
        inputs = self._describe_inputs()
        if not self._has_facts_for(inputs):
            self.read()  # it may create the key
            self._read_from = (inputs, stamp(key_path(self.settings.aliases)))
            self._source_problems = tuple(each for each in self.reported if isinstance(each.text, SourceProblem))
        self.report(self._source_problems)

    def _describe_inputs(self) -> object:
        return describe_inputs(self.settings, self.catalogue), wants_track_record(self.settings, self.config_file)

    def _has_facts_for(self, inputs: object) -> bool:
        """Return whether the facts were read with these inputs and today's alias key, within the `refresh` time."""
        return self.has_recent_facts and self._read_from == (inputs, stamp(key_path(self.settings.aliases)))

    @property
    def has_recent_facts(self) -> bool:
        """Return whether the facts were read within the `refresh` time."""
        return bool(self._read_at and datetime.now(UTC) < self._read_at + read_duration(self.settings.refresh))

    def expire(self) -> None:
        """Let the next build of a preview read the sources again."""
        self._read_at = None

    @property
    def moved(self) -> Moved:
        """Return where the pages of regrouped applications went."""
        return list_moved_pages(self.edition.clusters, self.places)

    @property
    def has_metrics(self) -> bool:
        """Return whether the options allow the Metrics page."""
        return self.places.has(METRICS)

    def refer(self, name: str) -> str:
        """Return the name or alias of an application in this edition."""
        return steps.refer(self.edition, name)

    def _frame(self, page: str) -> tuple[Markup, Markup]:
        """Return the notices and the footer of a hand-written page."""
        above, below = frame_page(self.edition.clusters, self.site, page)
        return self._adapt(above, page), self._adapt(below, page)

    def _adapt(self, html: str, page: str) -> Markup:
        return Markup(self.places.adapt(html, page))  # noqa: S704  # it was HTML before

    def _lay_out(self, path: str, html: str, page: str) -> str:
        """Return the HTML of a project, an incident or the CV, laid out from its parts."""
        if not self.portfolio.is_laid_out(path):
            return html
        return self._adapt(self.portfolio.lay_out(path, html, page, self.prose.warnings.append), page)

    def finish(self, written: Sequence[SiteFile], find_file: FindFile, name: str, address: str) -> WrittenSite:
        """Check the claims, read the projects, and render what is generated, for a site of this name and address."""
        pages = OwnPages(written, find_file, self.refer, self.unpublished)
        original = read_language(read_config((self.given or self).config_file))
        result = steps.read_written(self.measured, pages, name, address, original)
        self.results = (self.measured, result)
        self.site = dataclasses.replace(result.site, places=self._choose_places(written, find_file))
        self.portfolio = result.portfolio
        verdicts = check_claims(result.claims, self.measured.measurements)
        self.prose.verdicts = {verdict.claim.id: verdict for verdict in verdicts}
        severity = Severity.FAULT if self.policy.is_serving else Severity.ADVICE  # a preview shows faults on the page
        self.report(Problem(severity, text) for text in pages.list_broken())
        self._generate(result.claims)
        self.links = CrossLinks(self.measured, written, {file.path for file in self.made}, self.moved, self.prose)
        self._reference = ReferenceBlocks(
            self.measured, lambda text: self.report([Problem(Severity.ADVICE, text)]), self.links.names
        )
        self.prose.relink = self._relink
        self.prose.private = self.links.find_read_from(self._private.paths)
        has_data_macros = may_own_macros_read_facts(self.config_file)
        self.prose.without_data = pages.list_without_data(self.portfolio, has_data_macros=has_data_macros)
        if self.policy.stays_online:
            self._give_way([page for page in written if page.src_uri not in self.links.notes.by_page.values()])
        self._add_redirects(written)
        return result

    def leave_out_unpublished(self, path: str, markdown: str) -> str:
        """Return a page's text without its `TODO:` paragraphs, which the log lists, and without links to drafts."""
        body = f"\n{markdown}"  # a rule in the first line begins no front matter
        for line in list_todos(body):
            self._note(f"docs/{path}: left out: {line}")
        return self.prose.relink(remove_todos(body)[1:], path, None)

    def _relink(self, markdown: str, path: str, address: str | None) -> str:
        markdown = unlink_drafts(markdown, path, self.unpublished | self.withheld, self._site_url)
        return self.links.resolve(markdown, path, address)

    def _choose_places(self, written: Sequence[SiteFile], find_file: FindFile) -> Places:
        """Return the pages to generate. A translation, such as `metrics.es.md`, is known by its URL."""
        paths = {page.src_uri for page in written}
        paths |= {f"{page.url.removeprefix(self.places.above)}index.md" for page in written}

        def is_owners(path: str) -> bool:
            return path in paths or (path.endswith(".html") and find_file(path) is not None)

        places = give_way_to_own_lists(self.site.places, self.edition.clusters, is_owners)
        return give_way_to_own_metrics(places, self.edition.clusters, is_owners)

    def _give_way(self, written: Sequence[SiteFile]) -> None:
        """Leave out generated pages at the addresses of the owner's: a new application can have any name."""
        taken = {re.sub(r"(/index|/README)?\.md$", "/index.md", page.src_uri): page.src_uri for page in written}
        for page in (taken[file.path] for file in self.made if file.path in taken):
            self.report([Problem(Severity.ERROR, f"docs/{page} is in the place of a generated page. Rename yours")])
        self.made = tuple(file for file in self.made if file.path not in taken)

    def _add_redirects(self, written: Sequence[SiteFile]) -> None:
        generated = [file for file in self.made if not file.path.endswith("/index.html")]  # a rebuild has them already
        paths = {file.path for file in generated} | {page.src_uri for page in written}
        redirects = list(redirect_moved(self.moved, paths))
        if self.settings.redirects:
            redirects += build_redirects(self.edition.clusters, paths, self.places.folder)
        self.made = (*generated, *{file.path: file for file in redirects}.values())

    def _generate(self, claims: Ledger) -> None:
        """Render the generated files, signed if the owner wants that. Without a signature, no page promises one."""
        signer = self.settings.sources.kubernetes
        has_gate = self.site.exceptions is not None
        if signer and signer.signed_by and has_gate and self.policy.leaves_traces:
            signed_site = announce_signature(self.site)
            files = render(self.edition.clusters, signed_site, claims, self.measured.measurements_by_cluster)
            try:
                signature = sign_facts(files, self.places.folder, self.edition, signer)
            except SourceError as error:
                if not self.policy.stays_online:
                    raise
                self.report([Problem(Severity.ERROR, str(error))])
            else:
                self.site = signed_site
                self.made = (*files, signature)
                self._made_from = None
                return
        made_from = (self.edition, self.site, claims)
        if self._made_from != made_from:
            self.made = render(self.edition.clusters, self.site, claims, self.measured.measurements_by_cluster)
            self._made_from = made_from

    # --- the rules

    def listen(self, on_problem: Callable[[Problem], None]) -> None:
        """Have each problem passed to a function as soon as it's known."""
        self._on_problem = on_problem

    def report(self, problems: Iterable[Problem]) -> None:
        """Take note of problems, and raise a PublishError if one of them stops this build."""
        if self.given:
            self.given.report(problems)
            return
        new = [problem for problem in dict.fromkeys(problems) if problem not in self.reported]
        self.reported = (*self.reported, *new)
        if self._on_problem:
            for problem in new:
                self._on_problem(problem)
        rules.enforce(self.reported, self.policy)

    def _note(self, text: str) -> None:
        self.report([Problem(Severity.NOTE, text)])

    def list_warnings(self) -> tuple[str, ...]:
        """Return what the owner should know about a build that succeeded."""
        return tuple(dict.fromkeys(problem.text for problem in self.reported if problem.severity > Severity.NOTE))

    def check_data(self) -> None:
        """Report failed sources, old facts and undecided names."""
        self.report(
            [
                *rules.judge_sources(self.edition),
                *rules.judge_names(self.edition),
                *rules.judge_audit(self.edition),
                *rules.judge_age(self.edition.clusters, self.site, self.settings.old_facts),
            ]
        )

    def check_pages(self) -> None:
        """Report failed claims, and mistakes in the hand-written pages."""
        unknown = judge_measured_applications(
            self.config_file, self.settings.claims, self.prose.measured, self.links.names
        )
        outdated = self.profile.problems(self.portfolio.today)
        mistakes = (*outdated, *self.prose.warnings, *(f"{place}: {text}" for place, text in unknown))
        verdicts = list(self.prose.verdicts.values())
        problems = [*rules.judge_pages(mistakes), *rules.judge_claims(verdicts, is_demo=self.edition.facts.example)]
        problems += [Problem(Severity.FAULT if mistakes else Severity.ADVICE, text) for text in self.links.doubts]
        problems += [Problem(Severity.ADVICE, text) for text in self.links.names.describe_unmatched()]
        if not self.edition.facts.example and (demo := list_demo_files(self.config_file.parent)):
            problems = rules.fold_demo(problems, demo)
        self.report([*problems, *(Problem(Severity.ADVICE, text) for text in self.prose.advice)])

    def check_site(self, site: Path, expected: Sequence[str]) -> None:
        """Remove the positions from a built site's photos; report private data, missing files and unchecked claims."""
        for photo in strip_positions(site):
            self._note(f"{photo}: removed the GPS position")
        for portrait in self._list_portraits(site):
            if scale_down(portrait):
                self._note(f"{portrait.relative_to(site)}: scaled down to the size in which pages show it")
        if self.site.is_private:
            self._note("the private site isn't scanned")
        else:
            with show_to_scan(site, self.settings.content_security_policy):
                report, leaks = self.find_leaks(site, expected)
            if is_owners_terminal() and not self.policy.stays_online:
                leaks = [leak.reveal() for leak in leaks]
            else:
                leaks = conceal_paths(leaks)
            self.report(judge_leaks(self.measured, report, leaks, expected, self.policy.served))
        self.report(rules.judge_pages(find_unchecked(site, self.config_file)))
        self.report(judge_blocked(self.measured, self.policy, site, expected))
        if self.policy.leaves_traces and not self.site.is_private:
            self.report(judge_hidden_software(self.measured))
            for cluster in self.edition.clusters:
                self.report(Problem(Severity.ADVICE, text) for text in announce_newcomers(cluster, self.config_file))

    def may_serve(self, site: Path, pages: Sequence[str]) -> bool:
        """Return whether a preview's next scan will find nothing in some hand-written pages of a built site."""
        if self.site.is_private:
            return True
        if not self._has_facts_for(self._describe_inputs()):  # newer facts may have other private values
            return False
        return not (pages and self.scan(site, (), only=pages).total)

    def _list_portraits(self, site: Path) -> list[Path]:
        """Return the owner's photo in a built site, and its copy in the folder of each language."""
        photo = self.profile.photo
        copies = [folder / photo.file for folder in (site, *site.glob("*/"))] if photo else []
        return [copy for copy in copies if copy.is_file() and copy.resolve().is_relative_to(site.resolve())]

    def scan(self, site: Path, expected: Sequence[str], *, only: Sequence[str] = ()) -> Report:
        """Scan this site for private data once it's built, except for what the owner publishes on purpose."""
        report, leaks = self.find_leaks(site, expected, only=only)
        return report_leaks(report, conceal_paths(leaks), self.settings.public.text if self.settings.public else ())

    def find_leaks(self, site: Path, expected: Sequence[str], *, only: Sequence[str] = ()) -> tuple[Report, list[Leak]]:
        """Scan the built site, and trace each value to the owner's files, also those that `public.yml` accepts."""
        pages = render_in_each_language(self.measured, self.site, self._list_claims())
        return find_leaks(self.measured, site, expected, pages, only)

    def _list_claims(self) -> Ledger:
        return next((result.claims for result in self.results if isinstance(result, WrittenSite)), Ledger())

    # --- for templates

    def list_data(self) -> dict[str, Any]:
        """Return the variables of our templates."""
        return {
            "is_example": self.subject.facts.example,
            "profile": self.profile,
            "cv": self.portfolio.link_cv(""),
            "stale": read_duration(self.profile.stale_after).days,
            "policy": render_preview_policy(self.policy, self.settings.content_security_policy),
            "scripts": PAGE_SCRIPTS,
            "mono": MONO_MARKS,
            "versions": list_versions(self.made),
            "applications": self.places.find(APPLICATIONS),
            "evidence": self.places.find(EVIDENCE),
            "data": self.places.find(DATA),
        }

    def mark(self, output: str) -> str:
        """Add a banner and `noindex` to a page of the private edition."""
        if not self.site.is_private:
            return output
        with use_language(self.site.language):
            preview = sentence("To see what visitors get: <code>kubefolio serve --public</code>")
            notice = str(fill(BANNER, tr("This site has private data. Don't publish it."), preview))
        output = output.replace("<head>", NO_INDEX, 1)
        return re.sub(r"<body[^>]*>", lambda body: body[0] + notice, output)

    def build_summaries(self, nav: object, find_file: FindFile, description: str) -> dict[str, str]:
        """Return the files for AI assistants, with each page of the navigation, and for feed readers, by path."""
        entries = list[Entry]()
        for section, title, path in walk_nav(nav):
            if file := find_file(path):
                front = drop_todos(split_front(file.content_string)[0])
                name = title or str(front.get("title") or Path(path).stem)
                text = str(front.get("description") or "")
                url = f"{self.portfolio.site_url or '/'}{file.url.removeprefix('./')}"
                entries.append(Entry(section, name, text, url))
        feed_root = self.portfolio.site_url or ("/" if self.settings.address else "")  # an address that's left out
        with use_language(self.site.language):
            feed = build_feed(dataclasses.replace(self.portfolio, site_url=feed_root))
            return {LLMS: build_llms(self.portfolio, description, entries), FEED: feed}

    # --- for the macros of either engine

    @property
    def variables(self) -> dict[str, object]:
        """Return the variables of the home page."""
        return self._wrap_facts(str)

    def list_variables(self, page: Callable[[], str]) -> dict[str, object]:
        """Return the facts and the site's language; `page` returns the address of the current page."""
        ours = {LANGUAGE_VARIABLE: self.site.language, WITHHELD_VARIABLE: lambda path: path in self.withheld}
        return self._wrap_facts(page) | ours

    def _wrap_facts(self, page: Callable[[], str]) -> dict[str, object]:
        """Return the facts of the only cluster, or those of each."""
        facts = {cluster.name: wrap_facts(cluster, self.site, page) for cluster in self.edition.clusters}
        return {"facts": facts[""]} if "" in facts else {"clusters": facts}

    def list_macros(self, page: Callable[[], str], path: Callable[[], str] = str) -> dict[str, Callable[..., object]]:
        """Return the macros by name; `page` returns the address of the current page, `path` its path in docs/."""

        def measure(name: str) -> MeasureInProse:
            with use_language(self.site.language):
                taken = find(self.prose.measured, name, "measure", "The Measures page lists them")
                return MeasureInProse(taken, Markup(self.prose.link_measure(taken, page())))  # noqa: S704  # ours

        def claim(name: str) -> Markup:
            claimed = find(self.prose.verdicts, name, "claim", "Add it to claims.yml").claim
            with use_language(self.site.language):
                return Markup('<a href="claim:{}">{}</a>').format(claimed.id, encode(claimed.sentence))

        def warn(problem: str) -> None:
            self.prose.warnings.extend(list_macro_mistakes(self.config_file, path(), problem))

        def portfolio(block: str = "", /, **options: Any) -> Markup:  # noqa: ANN401  # each block checks its own
            name = block or options.pop("name", "")
            on_page = dataclasses.replace(self.portfolio, current_file=path())
            try:
                if name in BLOCKS:
                    return self._adapt(self._reference.render(name, options, page(), warn), page())
                view = options.pop("view", "")
                applications = options.pop("applications", ())
                if name == "diagram":
                    html = self._draw(on_page, view, applications, page())
                else:
                    html = render_block(on_page, name, page(), self.config_file)
            except KubefolioError as error:
                raise PageError(f"portfolio({name!r}): {error}") from error
            for option in options:
                raise PageError(f"portfolio({name!r}): it has no option '{option}'. Remove that")
            return self._adapt(html, page())

        return {"measure": measure, "claim": claim, "portfolio": portfolio}

    def _draw(self, portfolio: Portfolio, view: str, applications: str | Iterable[str], page: str) -> Markup:
        """Return a diagram. An unknown name is a warning, so that a renamed application freezes no site."""
        names = (
            applications.replace(",", " ").split() if isinstance(applications, str) else list(map(str, applications))
        )
        for problem in filter(None, map(self.links.names.judge, names)):
            self.prose.warnings.append(describe_macro_mistake(self.config_file, portfolio.current_file, problem))
        return portfolio.diagram(view, list(map(self.refer, names)), page)


def walk_nav(nav: object, section: str = "") -> Iterator[tuple[str, str, str]]:
    """Yield section, title and path of each page of a navigation, as YAML gives it."""
    if not isinstance(nav, list):
        return
    for item in nav:
        entries = item if isinstance(item, dict) else {"": item}
        for title, target in entries.items():
            if isinstance(target, list):
                yield from walk_nav(target, section or title)
            else:
                yield section, title, str(target)


def translate_titles(nav: object, titles: Mapping[str, str]) -> Any:  # noqa: ANN401  # as YAML gives it
    """Return a navigation with its titles translated, where `titles` has a translation."""
    if isinstance(nav, list):
        return [translate_titles(item, titles) for item in nav]
    if isinstance(nav, dict):
        return {titles.get(title, title): translate_titles(item, titles) for title, item in nav.items()}
    return nav
