"""An edition: the facts that a site shows, public or private, with what its scan must look for."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import replace
from functools import cached_property
from typing import Literal

import msgspec

from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster, Fleet
from kubefolio.facts.problems import sum_up_problems
from kubefolio.facts.software import Software
from kubefolio.measures import Catalogue, Measure
from kubefolio.measures.standard.score import Scorer
from kubefolio.privacy.aliases import (
    is_hidden,
)
from kubefolio.privacy.already_public import AlreadyPublic
from kubefolio.privacy.applications.spellings import Speller
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.expressions import PublicExpressions
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.known import KnownValue, ScanNames
from kubefolio.privacy.names import Names
from kubefolio.privacy.unapproved import is_home_of_software, list_unapproved, select_private, select_telling
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.signing import sign
from kubefolio.support.errors import SettingsError
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem, Severity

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
    free_memory: Callable[[], None] = dataclasses.field(default=lambda: None, compare=False)
    """Drops what `recall` has cached. It's built again if needed."""
    save_aliases: Callable[[], None] = dataclasses.field(default=lambda: None, compare=False)
    """Adds the aliases that were given so far, also by `recall`, to the owner's table."""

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

    def list_searched(self, public: AlreadyPublic, prose: Iterable[str] = ()) -> tuple[KnownValue, ...]:
        """Return all that the gate looks for, given what the owner has made public, and wrote for readers."""
        if not self.names:
            return self.select_telling(self.known_values, prose)
        private = select_private(self.known_values, self.names, prose)
        listed = {known.value for known in private}
        unapproved = list_unapproved(self.names, self.stored_unapproved)
        return public.excuse((*private, *(known for known in unapproved if known.value not in listed)), self.names)

    def select_telling(self, known: Collection[KnownValue], prose: Iterable[str] = ()) -> tuple[KnownValue, ...]:
        """Return the values that are worth a search in this edition."""
        return select_telling(known, self.names, prose)

    def export_names(self) -> ScanNames:
        """Return what a scan elsewhere has to look for. A snapshot has `private_values` apart from these."""
        if not self.names:
            return ScanNames()
        private = []
        for known in self.known_values:
            is_owners_value = known.kind == "value"
            if not (is_owners_value or is_home_of_software(known, self.names)):
                private.append(known)
        unapproved = list_unapproved(self.names, stored=self.stored_unapproved)
        unapproved_values = tuple(known.value for known in unapproved)
        return ScanNames(tuple(private), unapproved_values, self.hidden_software)

    def add_names(self, stored: ScanNames) -> Edition:
        """Return the edition that also looks for a snapshot's names, apart from those published since."""
        if not self.names:
            return self
        published = {name.lower() for name in self.decisions.names.publish if not self.names.is_kept_private(name)}
        # A former cluster's node may have had the name of software that this one runs and shows, which is public then.
        running = self.names.found["applications"].keys() & {known.value for known in stored.private}
        published.update(name for name in running if self.names.show(name) == name)
        skipped = published | {known.value for known in self.known_values}
        added = [known for known in stored.private if known.value not in skipped]
        return replace(
            self,
            known_values=(*self.known_values, *added),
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
        catalogue = replace(catalogue, refer=self.spellers[self.clusters[0].name].refer, census=self.clusters[0].census)
        if self.names and any(measure.expression for measure in catalogue.own_measures):
            catalogue = replace(catalogue, own_measures=tuple(self._withhold_expressions(catalogue, self.names)))
        standard = catalogue.scorer.standard
        if not standard.exemptions:
            return catalogue
        exemptions = tuple(
            msgspec.structs.replace(exemption, applications=tuple(self._spell_patterns(exemption.applications)))
            for exemption in standard.exemptions
        )
        return replace(catalogue, scorer=Scorer(replace(standard, exemptions=exemptions)))

    def _withhold_expressions(self, catalogue: Catalogue, names: Names) -> Iterator[Measure]:
        """Yield the owner's measures, without the expressions that have something private."""
        public = PublicExpressions((cluster.facts for cluster in self.clusters), names, self.known_values)
        for measure in catalogue.own_measures:
            yield measure if public.allows(measure.expression) else replace(measure, expression="")

    def _spell_patterns(self, patterns: Iterable[str]) -> Iterator[str]:
        """Yield the applications that an exemption from a check names, as this edition spells them.

        A page lists the entries that match nothing. So one is dropped if it could be a private name that wasn't read.
        """
        has_real_names = all(cluster.has_real_names for cluster in self.clusters)
        for pattern in patterns:
            meant = []  # its spelling in each cluster that has this application, even as a hidden one
            for speller in self.spellers.values():
                spelling = speller.refer(pattern)
                if spelling in speller.index or is_hidden(spelling):
                    meant.append(spelling)
            if meant or not self.names:  # the private edition keeps every entry
                yield from dict.fromkeys(meant or [pattern])
            elif has_real_names or _WILDCARDS.intersection(pattern) or pattern in self.names.list_titles():
                yield from self.names.show_patterns([pattern])
            if self.names and is_hidden(*meant):  # it counts in the totals, and may have an alias for only one word
                yield from filter(is_hidden, self.names.show_patterns([pattern]))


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
