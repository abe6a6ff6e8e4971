"""The blocks that put an application or a reference list into the owner's pages."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property

from markupsafe import Markup

from kubefolio.authoring.application_names import ApplicationNames
from kubefolio.authoring.site import MeasuredSite
from kubefolio.claims import NO_CLAIMS
from kubefolio.facts.base import Missing
from kubefolio.facts.merge import seen
from kubefolio.model.applications import Application
from kubefolio.model.reference import LISTINGS
from kubefolio.privacy.aliases import if_public, is_hidden
from kubefolio.rendering.pages.base import PageData, page_data_of
from kubefolio.rendering.reference.application import frame_tables, render_own_rows, render_place
from kubefolio.rendering.reference.named_kinds import is_unread
from kubefolio.rendering.reference.shown import has_lists, list_listings, list_titles, open_lists
from kubefolio.rendering.reference.table import HtmlTable
from kubefolio.support.errors import PageError
from kubefolio.support.language import tr, use_language
from kubefolio.support.problems import Problem, ReportProblems, Severity
from kubefolio.support.spelling import find_closest, suggest

BLOCKS = ("application", *LISTINGS)
_HOW_TO_PUBLISH = (
    "blocks only show what the public site has elsewhere. For the whole lists, add 'reference: publish' to public.yml"
)
_NEVER_PUBLIC = "only the private site lists the objects of a named kind. Move its block to a private page"


class ReferenceBlocks:
    """Renders those blocks for one build. A name that the cluster lacks is a warning, so a renaming freezes no site."""

    def __init__(self, measured: MeasuredSite, report: ReportProblems, names: ApplicationNames | None = None) -> None:
        """Take the site, where to report advice that's about no single page, and a name lookup to share, if any."""
        self._measured = measured
        self._names = names or measured.open_names()
        self._report = report

    @cached_property
    def _data_by_cluster(self) -> Mapping[str, PageData]:
        """The data of each cluster, beginning with the portfolio's."""
        measured = self._measured
        clusters = {cluster.name: cluster for cluster in (measured.subject, *measured.edition.clusters)}
        return {name: page_data_of(cluster, measured.site, NO_CLAIMS, {}) for name, cluster in clusters.items()}

    def render(self, block: str, options: Mapping[str, object], page: str, report: ReportProblems) -> Markup:
        """Return the HTML of a block for the page at the URL `page`.

        `block` is "application", a reference list, or a kind from the `kinds` option. Names that the cluster lacks go
        to `report`. An option that's wrong whatever the cluster has raises a PageError.
        """
        is_list = block != "application"
        is_kind = block not in BLOCKS
        allowed = ("application", "namespace", "columns", "cluster") if is_list else ("name", "namespace", "cluster")
        _check_known("option", options, allowed)
        columns = _split(options.get("columns"))
        names = _split(options.get("application" if is_list else "name"))
        namespaces = _split(options.get("namespace"))
        if is_kind:
            self._check_kind(block)
        elif is_list:
            _check_known("column", columns, list_titles(block))
        elif not names:
            raise PageError('it needs a name, as in portfolio("application", name="wiki")')
        page_data = self._choose_cluster(str(options.get("cluster") or ""), names, block)
        if is_kind:
            columns = self._choose_columns(page_data, block, columns, report)
        elif not has_lists(page_data):
            self._report([Problem(Severity.ADVICE, _HOW_TO_PUBLISH)])
        with use_language(page_data.site.language):
            if names and isinstance(page_data.applications, Missing):
                return frame_tables((), [tr("The applications couldn't be read.")])
            chosen = self._find_applications(page_data, names, report)
            unknown = list(self._describe_unknown(page_data, names, namespaces)) if page_data.site.is_private else []
            namespaces = [self._find_namespace(page_data, namespace, report) for namespace in namespaces]
            if is_list:
                of = chosen if names else None
                return _render_list(page_data, block, page, of, namespaces=namespaces, columns=columns, unknown=unknown)
            chosen = [each for each in chosen if not namespaces or each.namespace in namespaces]
            return _render_applications(page_data, chosen, page, unknown)

    def _check_kind(self, name: str) -> None:
        """Raise a PageError unless the `kinds` option has this kind, with a similar name if there is one."""
        kinds = self._measured.catalogue.kinds
        if name not in kinds:
            problem = suggest("kind", name, kinds)
            raise PageError(problem if problem.endswith("?") else f"{problem}. Add it to 'kinds' in mkdocs.yml")

    def _choose_columns(
        self, page_data: PageData, key: str, columns: Sequence[str], report: ReportProblems
    ) -> list[str]:
        """Return those of the requested columns that the named kind `key` has, in lower case.

        An unknown column is reported and not raised, since an upgrade of the kind's CRD may have removed it.
        """
        listings = list_listings(page_data)
        if key not in listings:
            if not page_data.site.is_private:
                self._report([Problem(Severity.ADVICE, _NEVER_PUBLIC)])
            return []
        kind = listings[key].named_kind
        known = list_titles(key, listings)
        chosen = [column.lower() for column in columns]
        for column in chosen if kind and kind.columns else ():  # only a live cluster tells which there are
            try:
                _check_known("column", [column], known)
            except PageError as error:
                report([Problem(Severity.FAULT, f"{key}: {error}")])
        return [column for column in chosen if column in known]

    def render_unknown(self, names: Sequence[str]) -> Markup:
        """Return a note on those of a diagram's applications that no cluster has. Only the private site gets one."""
        page_data = self._choose_cluster("", names)
        if not page_data.site.is_private or isinstance(page_data.applications, Missing):
            return Markup()
        unknown = [name for name in names if not self._names.find(name)]
        with use_language(page_data.site.language):
            return frame_tables((), self._describe_unknown(page_data, unknown, ()))

    def _describe_unknown(self, page_data: PageData, names: Sequence[str], namespaces: Sequence[str]) -> Iterator[str]:
        """Yield a sentence for each application and namespace that a cluster lacks.

        The sentences quote names that may be private, so they're only for the private site.
        """
        index = self._measured.edition.spellers[page_data.site.cluster].index
        for name in names:
            if not self._names.find(name, page_data.site.cluster):
                yield tr("The application “{name}” is unknown.", name=name)
                if likely := self._names.filter.guess_application(name, index):
                    yield tr("It may now be called “{name}”.", name=likely)
        for namespace in namespaces:
            if self._is_wrong_namespace(page_data, namespace):
                yield tr("The namespace “{name}” is unknown.", name=namespace)

    def _choose_cluster(self, cluster: str, applications: Sequence[str], block: str = "") -> PageData:
        """Return the data of the cluster that a block is about, or raise a PageError if `cluster` is unknown.

        Without a `cluster`, it's the first that has one of the applications, or else the first that has the block's
        list, or else the portfolio's.
        """
        if cluster and "" in self._data_by_cluster:  # the only cluster of a site has no name
            raise PageError(f"unknown cluster '{cluster}'. Remove it: this site has only one")
        if cluster:
            _check_known("cluster", [cluster], self._data_by_cluster)
            return self._data_by_cluster[cluster]
        homes = {page.cluster for name in applications for page in self._names.find(name)}
        homes = homes or {
            name for name, page_data in self._data_by_cluster.items() if block in list_listings(page_data)
        }
        first = next((name for name in self._data_by_cluster if name in homes), self._measured.subject.name)
        return self._data_by_cluster[first]

    def _find_applications(
        self, page_data: PageData, names: Sequence[str], report: ReportProblems
    ) -> list[Application]:
        """Return a cluster's applications with these names, and warn of each name that's wrong."""
        speller = self._measured.edition.spellers[page_data.site.cluster]
        chosen: list[Application] = []
        for name in names:
            chosen += page_data.by_name.get(speller.refer(name), ())
            if problem := self._names.judge(name, page_data.site.cluster):
                report([problem])
        return chosen

    def _find_namespace(self, page_data: PageData, written: str, report: ReportProblems) -> str:
        """Return a namespace as this edition has it, and warn if it's neither known nor hidden."""
        speller = self._measured.edition.spellers[page_data.site.cluster]
        known = _list_namespaces(page_data)
        if self._is_wrong_namespace(page_data, written):
            masked = self._names.filter.mask(written)
            likely = find_closest(masked, filter(if_public, known))
            remedy = f"Did you mean '{likely}'?" if likely else "Correct it, or remove the block"
            text = f"unknown namespace '{masked[:80]}'"
            report([Problem(Severity.FAULT, text, remedy=remedy, cause="unknown-name", subject=masked)])
        return speller.refer_to_namespace(written, known)

    def _is_wrong_namespace(self, page_data: PageData, written: str) -> bool:
        """Return whether a cluster surely lacks a namespace that the owner wrote.

        That's only sure if its namespaces were read with their real names. A hidden one exists, but isn't listed.
        """
        speller = self._measured.edition.spellers[page_data.site.cluster]
        known = _list_namespaces(page_data)
        namespace = speller.refer_to_namespace(written, known)
        return bool(known) and speller.cluster.has_real_names and namespace not in known and not is_hidden(namespace)

    def lacks_namespace(self, written: str) -> bool:
        """Return whether no cluster has a namespace. Only a build that read all real names can tell."""
        return all(self._is_wrong_namespace(page_data, written) for page_data in self._data_by_cluster.values())


def _split(option: object) -> list[str]:
    """Return the names in an option: a list, or a text with commas."""
    if isinstance(option, Iterable) and not isinstance(option, str):
        return list(map(str, option))
    return str(option or "").replace(",", " ").split()


def _check_known(kind: str, names: Iterable[str], known: Collection[str]) -> None:
    """Raise a PageError for the first name that isn't known. `kind` is what to call it, such as "column"."""
    for name in names:
        if name not in known:
            problem = suggest(kind, name, known)
            raise PageError(problem if problem.endswith("?") else f"{problem}. Choose one of: {', '.join(known)}")


def _list_namespaces(page_data: PageData) -> set[str]:
    """Return every namespace that a cluster's reference lists, Namespace objects or applications mention."""
    namespaces = {row.namespace for table in open_lists(page_data).tables.values() for row in table.rows}
    namespaces.update(namespace.name for namespace in seen(page_data.facts.namespaces))
    namespaces.update(application.namespace for application in page_data.application_pages)
    return namespaces


def _render_applications(
    page_data: PageData, applications: Sequence[Application], page: str, unknown: list[str]
) -> Markup:
    """Return an `application` block: the URLs, namespace and version of each, and its rows of the reference lists.

    `page` is the URL of the page that shows it, and `unknown` has sentences about names that weren't found.
    """
    parts = []
    for application in applications:
        parts += [render_place(page_data, application, linked_from=page), render_own_rows(page_data, application, page)]
    if not parts:
        return frame_tables((), unknown or [tr("There's nothing to list here.")])
    return frame_tables(parts, unknown)


def _render_list(
    page_data: PageData,
    key: str,
    page: str,
    applications: Sequence[Application] | None,
    *,
    namespaces: Sequence[str],
    columns: Sequence[str],
    unknown: list[str],
) -> Markup:
    """Return the reference list `key` as a table for the page at the URL `page`, with notes on what it lacks.

    It only has the rows of the `applications`, unless that's None, and of the `namespaces`, unless that's empty.
    `unknown` has sentences about names that weren't found.
    """
    lists = open_lists(page_data)
    if key not in lists.tables:
        is_private = page_data.site.is_private
        return frame_tables((), [tr("This kind wasn't read here.") if is_private else tr("This list isn't public.")])
    only = applications[0] if applications and len(applications) == 1 else None
    rows = lists.select(key, only) if only else list(lists.tables[key].rows)
    if applications is not None:
        rows = [row for row in rows if set(applications).intersection(lists.find_applications(row.applications))]
    rows = [row for row in rows if not namespaces or row.namespace in namespaces]
    table = HtmlTable(lists, key, rows, page, columns=columns, names_application=not only).render()
    sentences = [*unknown, *lists.describe_gaps([key], only)]
    if page_data.is_partly_read and not only:
        sentences.append(tr("This may be incomplete: a part of the repository wasn't read."))
    if not (table or unknown or is_unread(lists.listings[key])):
        sentences.insert(0, tr("There's nothing to list here."))
    if not page_data.site.is_private:
        sentences.append(tr("What's private is left out."))
    return frame_tables([table], sentences)
