"""What the owner's pages and our templates can use: macros, variables, and links to claims and measures."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any, Protocol

from markupsafe import Markup

from kubefolio.authoring.content_security import render_preview_policy
from kubefolio.authoring.cross_links import CrossLinks
from kubefolio.authoring.macro_mistakes import describe_macro_mistake, locate_in_page, place_macro_mistake
from kubefolio.authoring.page_macros import may_own_macros_read_facts
from kubefolio.authoring.reference_blocks import BLOCKS, ReferenceBlocks
from kubefolio.authoring.site import MeasuredSite
from kubefolio.authoring.stories import OwnPages, SiteFile
from kubefolio.authoring.unpublished.left_out import LeftOut
from kubefolio.claims import Ledger, check_claims
from kubefolio.collect.policy import Policy
from kubefolio.rendering.components.encode import encode
from kubefolio.rendering.components.links import APPLICATIONS, DATA, EVIDENCE, Places
from kubefolio.rendering.components.notice import frame_page
from kubefolio.rendering.components.prose import MeasureInProse
from kubefolio.rendering.look import MONO_MARKS, PAGE_SCRIPTS, list_versions
from kubefolio.rendering.macros.jinja_extension import LANGUAGE_VARIABLE, WITHHELD_VARIABLE
from kubefolio.rendering.macros.pasted_code import DOUBT_MACRO
from kubefolio.rendering.macros.variables import wrap_facts
from kubefolio.rendering.markdown_extension import Prose, find
from kubefolio.rendering.pages.base import File
from kubefolio.rendering.portfolio.blocks import Portfolio
from kubefolio.rendering.portfolio.skills import list_unmatched
from kubefolio.support.errors import KubefolioError, PageError
from kubefolio.support.language import use_language
from kubefolio.support.owner_file import read_duration
from kubefolio.support.problems import Place, Problem, Severity

_EITHER_WAY = (
    "this code may be a macro or another program's template. Put what isn't a macro between {% raw %} and "
    "{% endraw %}. For a macro, set its variables and keep its comments outside the code"
)


class BuildSoFar(Protocol):
    """The results of a build so far. Engines ask for macros before they have the pages, so each looks here later."""

    policy: Policy
    measured: MeasuredSite
    places: Places
    """Where the generated pages are."""
    left_out: LeftOut
    prose: Prose
    """What Markdown can refer to, and the warnings about the owner's pages."""
    portfolio: Portfolio
    """Renders the blocks and layouts of the portfolio."""
    reference: ReferenceBlocks
    links: CrossLinks


def offer_measures(build: BuildSoFar, measured: MeasuredSite, *, keeps_tables: bool) -> Prose:
    """Return the `Prose` through which Markdown reaches measures and macros, before the owner's pages are known.

    Its callbacks look into `build` only when a page is rendered. `offer_claims` adds the claims later.
    """
    return Prose(
        verdicts={},
        measured=measured.measurements,
        language=measured.site.language,
        frame=partial(_frame, build),
        lay_out=partial(_lay_out, build),
        adapt=partial(_adapt, build),
        frames_all=measured.site.look,
        keeps_tables=keeps_tables,
        pasts={cluster.name: cluster.past for cluster in measured.edition.clusters},
        macros=lambda page, path: list_macros(build, lambda: page, lambda: path),
        is_private=measured.site.is_private,
        labels=measured.site.labels,
        locate_mistake=partial(describe_macro_mistake, measured.project),
        has_snapshot=not all(cluster.is_live for cluster in measured.edition.clusters),
    )


def offer_claims(build: BuildSoFar, claims: Ledger, pages: OwnPages, written: Sequence[SiteFile]) -> None:
    """Add what depends on the owner's pages to the build's `Prose`. Plugins hold that object, so it stays the same."""
    prose = build.prose
    prose.verdicts = {verdict.claim.id: verdict for verdict in check_claims(claims, prose.measured)}
    prose.relink = partial(_relink, build)
    prose.private = build.left_out.find_private_pages(written)
    has_data_macros = may_own_macros_read_facts(build.measured.project)
    prose.without_data = pages.list_without_data(build.portfolio, has_data_macros=has_data_macros)


def _frame(build: BuildSoFar, page: str) -> tuple[Markup, Markup]:
    """Return the notices and the footer of a hand-written page."""
    above, below = frame_page(build.measured.edition.clusters, build.measured.site, page)
    return _adapt(build, above, page), _adapt(build, below, page)


def _adapt(build: BuildSoFar, html: str, page: str) -> Markup:
    """Return generated HTML with its links adjusted to where this site has the generated pages.

    `page` is the address of the page that shows the HTML.
    """
    return Markup(build.places.adapt(html, page))  # noqa: S704  # it was HTML before


def _lay_out(build: BuildSoFar, path: str, html: str, page: str) -> str:
    """Return the HTML of a project, an incident or the CV, laid out from its parts."""
    if not build.portfolio.is_laid_out(path):
        return html
    return _adapt(build, build.portfolio.lay_out(path, html, page, build.prose.warnings.extend), page)


def _relink(build: BuildSoFar, markdown: str, path: str, address: str | None) -> str:
    """Return Markdown without links to unpublished files, and with links to applications resolved."""
    return build.links.resolve(build.left_out.unlink(markdown, path), path, address)


def list_macros(
    build: BuildSoFar, page: Callable[[], str], path: Callable[[], str]
) -> dict[str, Callable[..., object]]:
    """Return the macros by name; `page` returns the address of the current page, `path` its path in docs/."""

    def measure(name: str) -> MeasureInProse:
        """Return a measure by its name, with its link for the current page."""
        with use_language(build.measured.site.language):
            taken = find(build.prose.measured, name, "measure", "The Measures page lists them")
            return MeasureInProse(taken, Markup(build.prose.link_measure(taken, page())))  # noqa: S704  # ours

    def claim(name: str) -> Markup:
        """Return the sentence of the claim with this ID, as a `claim:` link."""
        claimed = find(build.prose.verdicts, name, "claim", "Add it to claims.yml").claim
        with use_language(build.measured.site.language):
            return Markup('<a href="claim:{}">{}</a>').format(claimed.id, encode(claimed.sentence))

    def portfolio(block: str = "", /, **options: Any) -> Markup:  # noqa: ANN401  # each block checks its own
        """Return the HTML of a block. Its name is the first argument, or else the `name` option."""
        name = block or options.pop("name", "")
        try:
            html = _render_block(build, name, options, page(), path())
        except KubefolioError as error:
            raise PageError(f"portfolio({name!r}): {error}") from error
        return _adapt(build, html, page())

    def doubt(source: str, positions: Sequence[int]) -> None:
        """Advise on code that may or may not be a macro, at some positions in the text that Jinja got of the page."""
        first, *others = (locate_in_page(build.left_out.docs / path(), source, position) for position in positions)
        place = Place(f"docs/{build.links.names.mask_path(path())}", first)
        more = f". Likewise at line {', '.join(map(str, others))}" if any(others) else ""
        build.prose.advice.append(Problem(Severity.ADVICE, f"{_EITHER_WAY}{more}", *place, cause="ambiguous-text"))

    return {"measure": measure, "claim": claim, "portfolio": portfolio, DOUBT_MACRO: doubt}


def _render_block(build: BuildSoFar, name: str, options: dict[str, Any], page: str, path: str) -> Markup:
    """Return a block of `portfolio()` for the page with this address and path."""

    def report(mistakes: Iterable[Problem]) -> None:
        """Add each mistake to the build's warnings, with the line of the macro that has it."""
        for mistake in mistakes:
            build.prose.warnings += place_macro_mistake(build.measured.project, path, mistake)

    if name in BLOCKS or "." in str(name):  # only the name of a kind has a dot
        return build.reference.render(name, options, page, report)
    portfolio = replace(build.portfolio, current_file=path)
    view = options.pop("view", "")
    applications = options.pop("applications", ())
    html = _draw(build, portfolio, view, applications, page) if name == "diagram" else portfolio.block(name, page)
    if name == "skills" and build.policy.is_serving:  # a skill such as Python is no mistake, so a build says nothing
        build.prose.advice += _name_unmatched_skills(build, path)
    for option in options:  # any that's left is unknown
        raise PageError(f"it has no option '{option}'. Remove that")
    return html


def _name_unmatched_skills(build: BuildSoFar, path: str) -> Iterator[Problem]:
    """Yield a line that names a page's technologies that get no version or link."""
    written = build.portfolio.find_front(path).get("skills")
    if unmatched := dict.fromkeys(list_unmatched(build.portfolio.page_data, written)):
        text = f"these skills get no version or link, which is fine unless one is misspelt: {', '.join(unmatched)}"
        yield Problem(Severity.ADVICE, text, f"docs/{build.links.names.mask_path(path)}", cause="tidy-up")


def _draw(build: BuildSoFar, portfolio: Portfolio, view: str, applications: str | Iterable[str], page: str) -> Markup:
    """Return a diagram of some applications, which come as a list or as a text with commas.

    An unknown name is only a warning, so that renaming an application doesn't stop the site from being updated.
    """
    names = applications.replace(",", " ").split() if isinstance(applications, str) else list(map(str, applications))
    for problem in filter(None, map(build.links.names.judge, names)):
        build.prose.warnings.append(place_macro_mistake(build.measured.project, portfolio.current_file, problem)[0])
    diagram = portfolio.diagram(view, list(map(build.links.names.refer, names)), page)
    return diagram + build.reference.render_unknown(names) if names else diagram


def list_variables(build: BuildSoFar, page: Callable[[], str], path: Callable[[], str]) -> dict[str, object]:
    """Return the variables of hand-written pages; `page` returns the address of the current one, `path` its path."""

    def note_page() -> None:
        with suppress(AttributeError):  # the owner's code may read the facts before there is a page
            build.prose.with_facts.add(path())

    facts = list_facts(build.measured, page, note_page)
    return facts | {WITHHELD_VARIABLE: lambda file: file in build.left_out.withheld}


def list_facts(
    measured: MeasuredSite, page: Callable[[], str], on_read: Callable[[], object] = lambda: None
) -> dict[str, object]:
    """Return those of the variables that have the clusters' facts, in the site's language."""
    facts = {cluster.name: wrap_facts(cluster, measured.site, page, on_read) for cluster in measured.edition.clusters}
    # The only cluster of a site has no name.
    variables: dict[str, object] = {"facts": facts[""]} if "" in facts else {"clusters": facts}
    return variables | {LANGUAGE_VARIABLE: measured.site.language}


def list_data(measured: MeasuredSite, portfolio: Portfolio, made: Sequence[File], policy: Policy) -> dict[str, Any]:
    """Return the variables of kubefolio's theme templates. `made` has the generated files."""
    return {
        "is_example": measured.subject.facts.example,
        "profile": measured.profile,
        "cv": portfolio.link_cv(""),
        "stale": read_duration(measured.profile.stale_after).days,
        "policy": render_preview_policy(policy, measured.settings.content_security_policy),
        "scripts": PAGE_SCRIPTS,
        "mono": MONO_MARKS,
        "versions": list_versions(made),
        "applications": measured.site.places.find(APPLICATIONS),
        "evidence": measured.site.places.find(EVIDENCE),
        "data": measured.site.places.find(DATA),
    }
