"""What the catalogue of measures shows."""

from __future__ import annotations

from itertools import groupby

from markdown.extensions.toc import slugify

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query, QueryResult
from kubefolio.measures import Measurement, title_of
from kubefolio.measures.promql import answer
from kubefolio.rendering.components.links import CLUSTERS
from kubefolio.rendering.components.links import MEASURES as ADDRESS
from kubefolio.rendering.components.verdict import is_unavailable
from kubefolio.rendering.pages.badges.files import list_for_readme
from kubefolio.rendering.pages.base import Page, PageData
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, tr_known


@frozen
class MeasureRow:
    """A measurement, with its query if Prometheus answered one."""

    taken: Measurement
    promql: str


@frozen
class MeasureGroup:
    """The measures whose names begin alike."""

    title: str
    rows: list[MeasureRow]


@frozen
class MeasuresView:
    """Data of `page.md.j2`."""

    groups: list[MeasureGroup]
    more: int
    """Number of measures that this cluster can't have."""
    badges: list[tuple[str, Measurement]]
    """Label and measurement of each badge."""
    root_url: str
    """Where the pages of this cluster are published; empty if unknown."""
    home_url: str = ""
    """The page that a badge links to."""
    has_advice: bool = True
    """Whether the page tells the owner how to use it."""

    @property
    def badges_anchor(self) -> str:
        """The id of the heading that the badges have on a page with advice."""
        return slugify(tr("Badges for your README"), "-")


def build_pages(page_data: PageData) -> tuple[Page, ...]:
    """Return the catalogue."""
    available = [taken for taken in page_data.measured.values() if not is_unavailable(taken.value)]
    has_advice = page_data.site.shows_audit
    if not has_advice:
        available = [taken for taken in available if _has_result(page_data, taken)]
    groups = []
    for name, measurements in groupby(sorted(available, key=_group), key=_group):
        rows = [MeasureRow(taken, read_promql(page_data, taken.measure.query)) for taken in measurements]
        groups.append(MeasureGroup(tr_known(title_of(name)), rows))
    home_url = page_data.site.address
    root_url = home_url and f"{home_url}{page_data.site.places.folder}"
    if root_url and page_data.site.cluster:
        home_url = root_url = f"{root_url}{CLUSTERS}{page_data.site.cluster}/"
    more = len(page_data.measured) - len(available) if has_advice else 0
    view = MeasuresView(groups, more, list_for_readme(page_data), root_url, home_url, has_advice)
    description = tr(
        "The {count} numbers of this site: what each counts, and where it comes from.", count=len(available)
    )
    return (Page(ADDRESS, "measures/page.md.j2", tr("Measures"), description, view, (), prose=True),)


def _has_result(page_data: PageData, taken: Measurement) -> bool:
    """Return whether a measure has a value, or the owner shows it: then the lack of one is a result too."""
    claimed = (verdict.taken.measure.id for verdict in page_data.verdicts if verdict.taken)
    chosen = {*page_data.site.shown, *(page_data.site.badges or ()), *claimed}
    return not isinstance(taken.value, Missing) or taken.measure.id in chosen


def read_promql(page_data: PageData, query: Query | None) -> str:
    """Return a query as it was asked, in which the public edition has aliases; empty if it wasn't answered."""
    result = answer(page_data.facts, query) if query else None
    return result.promql if isinstance(result, QueryResult) else ""


def _group(taken: Measurement) -> str:
    return taken.measure.id.partition(".")[0].replace("_", " ")
