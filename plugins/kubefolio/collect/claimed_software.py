"""The software that the owner's claims and pages name. A public snapshot only has the counts of that."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from kubefolio.collect.edition import Edition
from kubefolio.collect.wanted import Wanted
from kubefolio.config.settings import Settings
from kubefolio.facts.census import Census, Instances
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures.software import find_counted_technology
from kubefolio.model.census import read_census
from kubefolio.model.technologies import Technology
from kubefolio.privacy.names import Names, key_of
from kubefolio.support.errors import PublishError

NAMES_HIDDEN_SOFTWARE = "names software that only a hidden application runs or is named after"
REMEDY = "Remove that, or publish the application: kubefolio review"


def list_software_measures(settings: Settings, wanted: Wanted) -> tuple[str, ...]:
    """Return the IDs of one cluster's measures of software that a claim, a target, a badge or a public page names."""
    clusters = ("", *settings.cluster_names[:1])
    names = map(parse_measure_name, wanted.list_named_measures())
    return tuple(sorted({name.id for name in names if name.cluster in clusters and name.id.startswith("software.")}))


def is_only_hidden(edition: Edition, cluster: Cluster, measure: str) -> bool:
    """Return whether a measure counts software that only hidden applications run, as far as this build knows."""
    technology = find_counted_technology(measure, cluster.facts)
    if technology is None or cluster.census is None:
        return False
    instances = cluster.census.find(technology.id) or read_census(cluster.facts).find(technology.id)
    if instances and not instances.is_in_doubt:
        return instances.is_hidden
    return not cluster.has_real_names and _is_known_as_hidden(edition, technology)


def _is_known_as_hidden(edition: Edition, technology: Technology) -> bool:
    """Return whether `public.yml`, the last data or an encrypted snapshot tells what a public snapshot lacks."""
    names = edition.names
    if names is None:
        return False
    if key_of(technology.id) in {known.value for known in edition.hidden_software}:
        return True
    # That list leaves out the hidden names themselves. Those that `public.yml` doesn't cover are discreet software.
    private = {known.value for known in edition.known_values if known.kind == "name"}
    aliases = technology.software.aliases if technology.software else ()
    keys = map(key_of, (technology.id, technology.name, *aliases))
    return any(names.is_hidden(key) or (key in private and not names.is_kept_private(key)) for key in keys)


def keep_claimed(edition: Edition, cluster: Cluster, measures: Collection[str]) -> Census | None:
    """Return the part of a cluster's census that its public snapshot gets.

    Raises:
        PublishError: a measure counts what only a hidden application runs. Even leaving it out would tell that.
    """
    assert edition.names  # noqa: S101  # it's public
    if cluster.census is None:
        return None
    if any(is_only_hidden(edition, cluster, measure) for measure in measures):
        raise PublishError(f"A claim or a measure {NAMES_HIDDEN_SOFTWARE}. {REMEDY}. To see which: kubefolio check")
    entries = dict.fromkeys(_list_claimed(cluster.census, cluster.facts, measures, edition.names))
    is_complete = (
        cluster.census.is_complete and not edition.names.hides_any and _shows_all(cluster.census, cluster.facts)
    )
    return Census(tuple(entries), is_complete)


def _list_claimed(census: Census, public: FactSet, measures: Collection[str], names: Names) -> Iterator[Instances]:
    for measure in measures:
        technology = find_counted_technology(measure, public)
        if technology is None or names.is_kept_private(technology.id):
            continue
        if instances := census.find(technology.id):
            yield instances
        elif census.is_complete:
            yield Instances(technology.id)


def _shows_all(census: Census, public: FactSet) -> bool:
    """Return whether public facts show all software and namesakes, so that they can answer a later claim."""
    shown = read_census(public)
    return all(shown.find(entry.software) for entry in census.entries if entry.total or entry.is_in_doubt)
