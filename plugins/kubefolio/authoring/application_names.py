"""Find the pages of the applications that the owner names, whatever this edition calls them.

Without the alias key, a build from a public snapshot can't find private applications, and only counts their names. A
link becomes plain text, a measure isn't measured, notes and blocks leave the application out, and a project's status
says "others not known" or is left out.
"""

from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from kubefolio.collect.edition import Edition
from kubefolio.collect.stated.name_filter import ALL_NAMES, NameFilter
from kubefolio.facts.problems import find_stand_ins
from kubefolio.model.applications import Application
from kubefolio.model.lookup import Index, find_named, is_short, spell_alone
from kubefolio.privacy.aliases import KEY, if_public, is_hidden
from kubefolio.privacy.applications.spellings import Speller
from kubefolio.rendering.components.links import CLUSTERS
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.problems import Problem, Severity
from kubefolio.support.terminal import is_owners_terminal

_WITHHELD = "hidden-bbbbbbb"
"""An alias that stands for no listed application."""
_LEFT_OUT = (
    "is left out, because its short name may mean a private application. "
    "If you mean one that the site lists, use its full name"
)


class NamedPage(NamedTuple):
    """The page of an application."""

    path: str
    """Below docs/, like `cluster/applications/wiki/index.md`."""
    cluster: str
    """The name of its cluster; empty on a site with only one."""
    application: Application

    @property
    def folder(self) -> str:
        """Return the name of the page's folder, which differs between namesakes."""
        return self.path.split("/")[-2]


class ApplicationNames:
    """Looks up the spellings of `model.lookup` for one build, and says what's wrong with those that fail."""

    def __init__(self, edition: Edition, prefix: str, subject: str) -> None:
        """Take the facts, the `prefix` option, and the name of the cluster that the portfolio is about."""
        self._edition = edition
        self._prefix = prefix
        self._subject = subject
        self.has_real_names = all(cluster.has_real_names for cluster in edition.clusters)
        """Whether the real names of all clusters were read, so that an unknown name is surely wrong."""
        self.may_quote = not edition.names or edition.facts.example or is_owners_terminal()
        """Whether the log may have the owner's own words, in which nothing can be masked for sure."""
        self._unmatched: set[str] = set()
        """The names that `judge` could neither find nor call wrong."""
        self._has_withheld = False
        """Whether a short name was withheld, because it may mean an unpublished application."""

    @cached_property
    def _data_by_cluster(self) -> dict[str, PageData]:
        """Each cluster's page data, which has the addresses of its applications' pages."""
        return {cluster.name: PageData(cluster.facts) for cluster in self._edition.clusters}

    @cached_property
    def filter(self) -> NameFilter:
        """What keeps private names out of messages."""
        names = self._edition.names
        return NameFilter(lambda: names, refer=self.refer) if names else ALL_NAMES

    def refer(self, name: str, *, withholds_shared: bool = False) -> str:
        """Return what this edition calls the application that the owner names, which may be an alias.

        Outside the portfolio's cluster, that's `CLUSTER/NAME`. A hidden application gets an alias that no page has, and
        an unknown name stays as it is. With `withholds_shared`, a short name that may also mean an unpublished
        application is treated like a hidden one.
        """
        spellings = self._spell(name, withholds_shared=withholds_shared)
        listed = [cluster for cluster, spelling in spellings.items() if spelling in self._get_index(cluster)]
        if self._subject in listed:
            return spellings[self._subject]
        if listed:
            return f"{listed[0]}/{spellings[listed[0]]}"
        if _WITHHELD in spellings.values():
            return _WITHHELD
        # What the owner hides stays hidden once it's deleted, or a page would tell when that happened.
        masked = self._edition.names.show(name) if self._edition.names else name
        return next(filter(is_hidden, (*spellings.values(), masked)), name)

    def _spell(self, written: str, *, withholds_shared: bool) -> dict[str, str]:
        """Return what each cluster's facts call the application that the owner names, by cluster.

        With `withholds_shared`, a short name that may also mean an unpublished application becomes `_WITHHELD`, which
        matches nothing. Otherwise, the owner's words about a private application could land on a public namesake.
        """
        spellers = self._edition.spellers
        spellings = {cluster: speller.refer(written) for cluster, speller in spellers.items()}
        if withholds_shared and any(speller.may_mean_unpublished(written) for speller in spellers.values()):
            for cluster, speller in spellers.items():
                meant = find_named(speller.index, written, cluster)
                if meant and is_short(written, meant[0]) and if_public(spellings[cluster]):
                    spellings[cluster] = _WITHHELD
                    self._has_withheld = True
        return spellings

    def _get_index(self, cluster: str) -> Index:
        """Return a cluster's listed applications, by each name that they go by; empty if they weren't read."""
        return self._edition.spellers[cluster].index

    def mask_path(self, path: str) -> str:
        """Return a page's path for a log. A note is named after its application, whose name may be private."""
        stem, dot, suffix = path.partition(".")
        return f"{self.filter.mask(stem)}{dot}{suffix}"

    def find_all(self, written: str, *, withholds_shared: bool = False) -> list[NamedPage]:
        """Return the pages of all applications with a name, in any cluster.

        With `withholds_shared`, a short name finds nothing if it may also mean an unpublished application.
        """
        pages = []
        for cluster, spelling in self._spell(written, withholds_shared=withholds_shared).items():
            root = self._prefix + (f"{CLUSTERS}{cluster}/" if cluster else "")
            for application in self._get_index(cluster).get(spelling, ()):
                address = self._data_by_cluster[cluster].application_pages[application]
                pages.append(NamedPage(f"{root}{address}index.md", cluster, application))
        return pages

    def find_for_note(self, name: str) -> list[NamedPage]:
        """Return the pages that show a note. A short name doesn't count if it may mean an unpublished application."""
        return self.find_all(name, withholds_shared=True)

    def needs_key(self, written: str) -> bool:
        """Return whether a build without the alias key would show a note with this name on more pages than this one.

        The note may be about a private application, and would then be published on the page of a namesake.
        """
        if len(self._data_by_cluster) == 1:  # a single cluster's snapshot records that it has shared names
            return False
        shown = {page.application for page in self.find_for_note(written)}
        without_key = ApplicationNames(replace(self._edition, names=None), self._prefix, self._subject)
        return not shown.issuperset(page.application for page in without_key.find_for_note(written))

    def find(self, written: str, cluster: str = "") -> list[NamedPage]:
        """Return the pages with a name in this cluster. By default, in the portfolio's, or else in the others."""
        pages = self.find_all(written)
        preferred = [page for page in pages if page.cluster == (cluster or self._subject)]
        return preferred if preferred or cluster else pages

    def find_cluster(self, written: str) -> str:
        """Return the cluster that has the application with a name, or else the portfolio's."""
        return next((page.cluster for page in self.find(written)), self._subject)

    def is_public(self, written: str) -> bool:
        """Return whether a name surely isn't private: it has no alias, and is either listed or known not to exist."""
        return bool(if_public(self.refer(written)) and (self.find_all(written) or self.is_wrong(written)))

    def is_wrong(self, written: str, cluster: str = "") -> bool:
        """Return whether surely no application has a name. Only a build that read all real names can tell.

        The private edition can't judge an alias, since it has no alias key to find out what that stands for.
        """
        has_real_names = all(speller.cluster.has_real_names for speller in self._list_spellers(written, cluster))
        is_foreign_alias = not (self._edition.names or if_public(written))
        return has_real_names and not is_foreign_alias and not self._is_known(written, cluster)

    def is_in_doubt(self, written: str, cluster: str = "") -> bool:
        """Return whether this build can neither find a name nor call it wrong."""
        return not (self._is_known(written, cluster) or self.is_wrong(written, cluster))

    def _is_known(self, written: str, cluster: str) -> bool:
        """Return whether a name means an application in this cluster, or in any if `cluster` is empty.

        A hidden application has no page, but it exists, so the owner made no mistake in naming it.
        """
        # Without a name to go by, a cluster in front of `written` doesn't narrow the search. Only `cluster` does.
        spellers = self._list_spellers(written="", cluster=cluster)
        spellings = (speller.refer(written) for speller in spellers)  # what each cluster's facts call it
        return bool(self.find(written, cluster)) or is_hidden(*spellings)

    def _list_spellers(self, written: str, cluster: str) -> list[Speller]:
        """Return the name lookup (`Speller`) of each cluster in which a name should be.

        That's `cluster`, or else the one that the name begins with, as in `prod/wiki`. If neither is known, it's all.
        """
        spellers = self._edition.spellers
        named = cluster or written.rpartition("/")[0].partition("/")[0]
        return [spellers[named]] if named in spellers else list(spellers.values())

    def judge(self, written: str, cluster: str = "", *, needs_one: bool = False) -> Problem | None:
        """Return what's wrong with an application's name as the owner wrote it, or None.

        With `needs_one`, it's also wrong if several applications have it. A name that this build can neither find nor
        call wrong is kept for `describe_unmatched`.
        """
        if written == _WITHHELD:
            return Problem(Severity.FAULT, f"an entry {_LEFT_OUT}")
        pages = self.find(written, cluster)
        if needs_one and len(pages) > 1:
            return Problem(Severity.FAULT, self.filter.explain_namesakes(written, map(self._spell_alone, pages)))
        if cluster and not pages and self.find_all(written):
            text = f"'{self.filter.mask(written)}' isn't in the cluster {cluster}"
            return Problem(Severity.FAULT, text, remedy="Name one cluster's applications here")
        spellers = self._list_spellers(written, cluster)
        if self.is_wrong(written, cluster):
            return self.filter.explain_unknown_application(written, *(speller.index for speller in spellers))
        is_read = all(speller.index for speller in spellers)  # an unread source has its own warning
        if is_read and not self._is_known(written, cluster):
            self._unmatched.add(written)
        return None

    def _spell_alone(self, page: NamedPage) -> str:
        """Return a name that tells a page's application from its namesakes, after its cluster if that has a name."""
        spelling = spell_alone(self._get_index(page.cluster), page.application)
        return f"{page.cluster}/{spelling}" if page.cluster else spelling

    def describe_unmatched(self) -> Iterable[str]:
        """Yield advice on the names that this build could neither use nor call wrong. They may be private."""
        if self._has_withheld:
            yield f"a note {_LEFT_OUT}"
        if not self._unmatched:
            return
        which = ", ".join(sorted(self._unmatched)) if self.may_quote else len(self._unmatched)
        advice = (
            f"They may be gone. Private ones need {KEY} and a current snapshot. "
            "To check the spelling, build from the cluster"
        )
        if self.has_real_names:
            advice = "An alias only works on the public site. Write the real name"
        elif any(find_stand_ins(cluster.facts) for cluster in self._edition.clusters):
            advice = "They may be newer than the last data. Otherwise, check them against the Applications page"
        elif any(cluster.is_live and not cluster.has_real_names for cluster in self._edition.clusters):
            advice = "They may be among what couldn't be read. To see what that is: kubefolio doctor"
        yield f"this data doesn't list some applications that your files name ({which}), so they're left out. {advice}"
