"""The public and the private edition of the facts."""

from __future__ import annotations

import dataclasses
import secrets
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import Literal

import msgspec

from kubefolio.collect.kind_counts import keep_counts, list_withheld_counts
from kubefolio.collect.options import PrivacyOptions, PublishingOptions
from kubefolio.collect.stated.name_filter import NameFilter
from kubefolio.collect.stated.statements import add_statements
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster, Fleet
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import sum_up_problems
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.facts.software import Software
from kubefolio.measures import Catalogue
from kubefolio.measures.standard.score import Scorer
from kubefolio.privacy.aliases import (
    ALIAS,
    EXAMPLE_KEY,
    has_key,
    is_hidden,
    read_key,
    read_table,
    table_path,
    write_table,
)
from kubefolio.privacy.applications.spellings import Speller
from kubefolio.privacy.decisions import EVERYTHING, Decisions
from kubefolio.privacy.hosts import LISTS, Publisher, url_host
from kubefolio.privacy.key_check import check_key
from kubefolio.privacy.known import KnownIndex, KnownValue, ScanNames
from kubefolio.privacy.names import Names, key_of
from kubefolio.privacy.redact import Redactor
from kubefolio.privacy.text_groups import in_repository
from kubefolio.privacy.unapproved import is_home_of_software, list_unapproved, select_private, select_telling
from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.checkout import normal
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.signing import sign
from kubefolio.support.errors import PublishError, SettingsError
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore
from kubefolio.support.text import read_text

_INVISIBLE = dict.fromkeys(map(ord, "\ufeff\u200b\u200e\u200f\u2060"))
"""The byte order mark, and what comes along with pasted text: with one of these, a private value would never match."""
NO_FILE = "/dev/null"
_WILDCARDS = frozenset("*?[")


@frozen
class Edition:
    """The facts of one edition of a site, and the private values that it must not contain."""

    clusters: Fleet
    """At least one; a single cluster has no name. The public edition has redacted facts."""
    known_values: tuple[KnownValue, ...] = ()
    """Private values that the gate looks for; none in the private edition."""
    names: Names | None = dataclasses.field(default=None, compare=False)
    """All names with the owner's decisions; None in the private edition."""
    recall: Callable[[str], str] = dataclasses.field(default=str, compare=False)
    """Returns the public name of something in the history."""
    hidden_software: tuple[KnownValue, ...] = ()
    """What only hidden applications run."""
    stored_unapproved: tuple[str, ...] = ()
    """The unapproved names that came with an encrypted snapshot, or from the last data."""
    names_known: Literal["all", "some", "none"] = "all"
    """How many of the clusters' private names the scan can look for."""
    remembered_ids: frozenset[str] = frozenset()
    """The clusters whose names came from the last data or an encrypted snapshot."""
    reworded: tuple[Software, ...] = ()
    """What this edition says about software instead of the catalogue."""

    @property
    def decisions(self) -> Decisions:
        """Return the owner's decisions, which the gate accepts."""
        return self.names.decisions if self.names else Decisions()

    @property
    def facts(self) -> FactSet:
        """Return the facts of the only cluster."""
        return self.clusters[0].facts

    @property
    def has_pending_metrics(self) -> bool:
        """Return whether a preview is still reading the Prometheus of any cluster."""
        return any(cluster.facts.queries.origin.is_pending for cluster in self.clusters)

    def reword(self, cluster: Cluster) -> Cluster:
        """Return a cluster with this edition's words for software. Pages and the history need them, a snapshot not."""
        added = [row for row in self.reworded if row not in cluster.facts.software]
        facts = msgspec.structs.replace(cluster.facts, software=(*cluster.facts.software, *added))
        return replace(cluster, facts=facts) if added else cluster

    def list_searched(self, written: Iterable[str], prose: Iterable[str] = ()) -> tuple[KnownValue, ...]:
        """Return all that the gate looks for, given all that the owner wrote, and the part that readers see."""
        if not self.names:
            return self.select_telling(self.known_values, prose)
        private = select_private(self.known_values, self.names, prose)
        listed = {known.value for known in private}
        unapproved = list_unapproved(self.names, written, self.stored_unapproved)
        return (*private, *(known for known in unapproved if known.value not in listed))

    def select_telling(self, known: Collection[KnownValue], prose: Iterable[str] = ()) -> tuple[KnownValue, ...]:
        """Return the values that are worth a search in this edition."""
        return select_telling(known, self.names, prose)

    def export_names(self) -> ScanNames:
        """Return what a scan elsewhere has to look for. `private_values` stay here: they can be passwords."""
        if not self.names:
            return ScanNames()
        private = (known for known in self.known_values if known.kind != "value")
        unapproved = list_unapproved(self.names, stored=self.stored_unapproved)
        return ScanNames(
            tuple(known for known in private if not is_home_of_software(known, self.names)),
            tuple(known.value for known in unapproved),
            self.hidden_software,
        )

    def add_names(self, stored: ScanNames) -> Edition:
        """Return the edition that also looks for a snapshot's names, apart from those published since."""
        if not self.names:
            return self
        published = {name.lower() for name in self.decisions.names.publish if not self.names.is_kept_private(name)}
        # A former cluster's node may have had the name of software that this one runs.
        running = self.names.found["applications"].keys() & {known.value for known in stored.private}
        published.update(name for name in running if self.names.show(name) == name)
        skipped = published | {known.value for known in self.known_values}
        return replace(
            self,
            known_values=(*self.known_values, *(known for known in stored.private if known.value not in skipped)),
            hidden_software=(*self.hidden_software, *stored.hidden_software),
            stored_unapproved=(*self.stored_unapproved, *stored.unapproved),
        )

    def sign(self, cluster: KubernetesSettings, content: bytes) -> bytes:
        """Return the cluster's signature of this content."""
        return sign(cluster, content, Publisher(self.decisions))

    @cached_property
    def spellers(self) -> dict[str, Speller]:
        """What looks up the names of applications, by cluster."""
        return {cluster.name: Speller(cluster, self.names) for cluster in self.clusters}

    def adapt(self, catalogue: Catalogue) -> Catalogue:
        """Return the catalogue with this edition's names of applications, and a label that fits its probes."""
        catalogue = catalogue.labelled_for([cluster.facts for cluster in self.clusters])
        catalogue = replace(catalogue, refer=self.spellers[self.clusters[0].name].refer)
        standard = catalogue.scorer.standard
        if not standard.exemptions:
            return catalogue
        exemptions = tuple(
            msgspec.structs.replace(exemption, applications=tuple(self._spell_patterns(exemption.applications)))
            for exemption in standard.exemptions
        )
        return replace(catalogue, scorer=Scorer(replace(standard, exemptions=exemptions)))

    def _spell_patterns(self, patterns: Iterable[str]) -> Iterator[str]:
        """Yield an exemption's entries for this edition. A page lists unused ones, so what may be private goes."""
        has_real_names = all(cluster.has_real_names for cluster in self.clusters)
        for pattern in patterns:
            referred = [(speller.refer(pattern), speller.index) for speller in self.spellers.values()]
            meant = [spelling for spelling, index in referred if spelling in index or is_hidden(spelling)]
            if meant or not self.names:
                yield from dict.fromkeys(meant or [pattern])
            elif has_real_names or _WILDCARDS.intersection(pattern) or pattern in self.names.list_titles():
                yield from self.names.show_patterns([pattern])
            if self.names and is_hidden(*meant):  # it counts in the totals, and may have an alias for only one word
                yield from filter(is_hidden, self.names.show_patterns([pattern]))


def make_public(
    settings: PublishingOptions, facts: FactSet, report: ReportProblems, used_counts: Collection[str] = ()
) -> Edition:
    """Return the public edition of a single cluster's facts, and write the owner's table of aliases.

    Of the named kinds, it only has what the measures in `used_counts` need.
    """
    facts = add_statements(facts, settings, report=report, name_filter=make_name_filter(settings, facts, report))
    redactor = make_redactor(settings, (facts,), report)
    redacted = redactor.redact(facts)
    public = keep_counts(redacted, used_counts)
    write_aliases(settings, redactor, report)
    for notice in (*redactor.list_notices(), *list_withheld_counts(facts, redacted, used_counts)):
        report([Problem(Severity.ADVICE, notice)])
    refuse_unapproved(public, redactor.names)
    return make_edition((Cluster("", public),), redactor)


def make_edition(clusters: Fleet, redactor: Redactor) -> Edition:
    """Return the public edition of the clusters that a redactor has redacted."""
    return Edition(
        clusters,
        redactor.known_values,
        redactor.names,
        redactor.recall,
        redactor.hidden_software,
        reworded=redactor.catalogue_texts.list_reworded(),
    )


def make_name_filter(settings: PublishingOptions, facts: FactSet, report: ReportProblems) -> NameFilter:
    """Return what keeps the private names of these facts out of messages about the owner's statements."""
    divided = msgspec.structs.replace(facts, splits=settings.applications.splits)

    def find_names() -> Names:
        redactor = make_redactor(settings, (divided,), report)
        redactor.record_spellings(divided)
        return redactor.names

    return NameFilter(find_names)


def refuse_unapproved(public: FactSet, names: Names) -> None:
    """Search redacted facts as the gate searches a site, and raise PublishError if an unapproved name is left."""
    for known, _, _ in KnownIndex(list_unapproved(names)).find(encode_snapshot(public).lower()):
        raise PublishError(
            f"The name behind {names.alias_of(known.value)} isn't approved, but the public data would show it. "
            "Hide or publish it: kubefolio review --all"
        )


def make_redactor(settings: PrivacyOptions, shown: tuple[FactSet, ...], report: ReportProblems) -> Redactor:
    """Return the redactor for these facts. All that's public comes through here, so the key is checked here.

    Raises:
        SettingsError: `private_values` or the key can't be read, or `public.yml` needs another key.
    """
    private_values = _list_private_values(settings)
    if any(facts.example for facts in shown):
        return Redactor(EVERYTHING, EXAMPLE_KEY, shown, private_values)
    decisions = _read_decisions(settings)
    key = _choose_key(settings, decisions, shown, report)
    approved = () if settings.public else list_published(shown)
    redactor = Redactor(decisions, key, shown, private_values, approved)
    check_key(redactor.names, shown, read_table(settings.aliases), report, settings.aliases)
    return redactor


def list_scan_names(settings: PrivacyOptions, facts: FactSet) -> ScanNames:
    """Return the names in private facts that no page shows. This neither needs a key nor creates one."""
    decisions = _read_decisions(settings)
    redactor = Redactor(decisions, _choose_key(settings, decisions, (), ignore), (facts,))
    return Edition((), redactor.known_values, redactor.names, hidden_software=redactor.hidden_software).export_names()


def _read_decisions(settings: PrivacyOptions) -> Decisions:
    """Return the owner's decisions, in which the site's own host is public."""
    decisions = settings.public or settings.presumed or Decisions()
    if not settings.address:
        return decisions
    names = msgspec.structs.replace(decisions.names, publish=(*decisions.names.publish, settings.address))
    return msgspec.structs.replace(decisions, names=names)


def _choose_key(
    settings: PrivacyOptions, decisions: Decisions, shown: tuple[FactSet, ...], report: ReportProblems
) -> bytes:
    """Return the owner's key. If there's none and a new one would be of no use, return one that isn't saved."""
    has_private_facts = any(facts.edition == "private" for facts in shown)
    if has_key(settings.aliases) or (has_private_facts and not _needs_old_key(decisions)):
        return read_key(settings.aliases, report)
    return secrets.token_bytes(32)


def _needs_old_key(decisions: Decisions) -> bool:
    return any(map(ALIAS.fullmatch, (*decisions.names.alias, *decisions.names.hide)))


def find_lasting_key(settings: PrivacyOptions, report: ReportProblems) -> bytes | None:
    """Return the key that later collections will have too. Only the public edition creates one."""
    may_create = settings.edition == "public" and not _needs_old_key(_read_decisions(settings))
    if not (may_create or has_key(settings.aliases)):
        return None
    notices: list[Problem] = []
    key = read_key(settings.aliases, notices.extend)
    if not has_key(settings.aliases):  # the redactor says that it can't be saved
        return None
    report(notices)
    return key


def list_published(shown: tuple[FactSet, ...]) -> frozenset[str]:
    """Return the names that are public already: those in a public GitOps repository, or from one in a snapshot."""
    return in_repository(filter(_has_public_repository, shown))


def _has_public_repository(facts: FactSet) -> bool:
    for repository in seen(facts.repository):
        if facts.edition == "public":
            return True
        if url_host(repository.url) in LISTS["git"] and git.is_public(f"https://{normal(repository.url)}"):
            return True
    return False


def _list_private_values(settings: PrivacyOptions) -> tuple[str, ...]:
    """Return the owner's private values: a list, or the lines of a file without comments."""
    if not isinstance(settings.private_values, str):
        return settings.private_values
    if settings.private_values == NO_FILE:
        return ()
    where = f"private_values: {settings.private_values}"
    try:
        text = read_text(Path(settings.private_values))
    except OSError as error:
        elsewhere = "If it isn't in Git, CI and the pod need a copy, or can go without its words"
        option = f"private_values: !ENV [PRIVATE_VALUES, {NO_FILE}]  # and set that variable where the file is"
        raise SettingsError(f"{where}: can't be read. Correct the path. {elsewhere}: {option}") from error
    lines = text.translate(_INVISIBLE).splitlines()
    return tuple(line.strip() for line in lines if line.strip() and not line.startswith("#"))


def write_aliases(settings: PrivacyOptions, redactor: Redactor, report: ReportProblems) -> None:
    """Write the owner's table of aliases; at the default path, a failure is only a warning."""
    try:
        write_table(_list_aliases(redactor), table_path(settings.aliases))
    except SettingsError as error:
        if settings.aliases.table:
            raise
        report([Problem(Severity.ADVICE, str(error))])


def _list_aliases(redactor: Redactor) -> dict[str, str]:
    """Return the aliases of the site with their names, and those that only `public.yml` has, for a change of key."""
    names = redactor.names
    table = redactor.aliases.table()
    shown = set(table.values())
    listed = names.private_aliases.union(names.decisions.domains.alias)
    for name in (*names.own, *names.found["hosts"]) if listed else ():
        if names.alias_of(name) in listed and key_of(name) not in shown and not ALIAS.search(name):
            table[names.alias_of(name)] = key_of(name)
    return table


def list_site_problems(edition: Edition) -> list[Problem]:
    """Return a problem for each cause of a failed reading, as the facts of each cluster record it."""
    problems: list[Problem] = []
    for cluster in edition.clusters:
        failures = sum_up_problems(cluster.facts)
        problems += (Problem(Severity.ADVICE, failure, cluster=cluster.name) for failure in failures)
    return problems


def choose_cluster(clusters: Fleet, name: str | None) -> Cluster:
    """Return the cluster of the portfolio: the one with this name, else the first."""
    if not name:
        return clusters[0]
    for cluster in clusters:
        if cluster.name == name:
            return cluster
    known = ", ".join(cluster.name for cluster in clusters if cluster.name)
    hint = f"Use one of {known}" if known else "Remove it: this site has only one"
    raise SettingsError(f"portfolio: unknown cluster {name[:80]!r}. {hint}")
