"""Skills and learning outcomes from a page's front matter, each with what the cluster shows of it."""

from collections.abc import Iterator, Mapping

import msgspec

from kubefolio.facts.base import Missing
from kubefolio.measures import Measurement
from kubefolio.measures.audit import is_about_what_runs
from kubefolio.model.applications import Application
from kubefolio.model.software import plain, software_catalogue
from kubefolio.model.stack import KUBERNETES
from kubefolio.model.technologies import Technology, find_technology, is_only_helper, spell_as_id
from kubefolio.rendering.components.encode import printable
from kubefolio.rendering.components.links import ARCHITECTURE, relative
from kubefolio.rendering.components.verdict import render_measure
from kubefolio.rendering.pages.base import PageData, find_kubernetes_version
from kubefolio.rendering.portfolio.projects import UNPUBLISHED, FindPage, PageLink
from kubefolio.rendering.portfolio.track_record import describe_dates
from kubefolio.support.conversion import convert
from kubefolio.support.errors import PageError
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr_known, trn
from kubefolio.support.owner_file import suggest
from kubefolio.support.text import naming

_COUNTED_KINDS = {
    **dict.fromkeys(("applicationset", "applicationsets"), "application_sets.total"),
    **dict.fromkeys(("networkpolicy", "networkpolicies"), "network_policies.total"),
}
"""The measure that counts a kind of object, by the kind's plain spellings."""


class Skill(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A field that the owner knows."""

    domain: str
    technologies: tuple[str, ...]
    level: str = ""
    """Shown as self-assessed."""
    text: str = ""
    pages: tuple[str, ...] = ()
    """Paths in docs/ of pages that show it."""


class Outcome(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Something that the owner learned."""

    title: str
    text: str = ""
    measures: tuple[str, ...] = ()
    pages: tuple[str, ...] = ()
    """Paths in docs/ of pages that show it."""


@frozen
class Evidence:
    """A technology or a measure, and what the cluster shows of it."""

    name: str
    value: str = ""
    """Empty if nothing was seen."""
    link: str = ""
    dates: str = ""
    """When a technology was in Git; empty without a track record."""


@frozen
class SkillEntry:
    """A skill or an outcome, ready to print."""

    title: str
    text: str
    evidence: tuple[Evidence, ...]
    pages: tuple[PageLink, ...]
    level: str = ""


def list_skills(page_data: PageData, written: object, page: str, find_page: FindPage) -> Iterator[SkillEntry]:
    """Yield the `skills` of the page at this URL, with the version in which each technology runs."""
    dates = describe_dates(page_data)
    for skill in _parse(written, "skills", tuple[Skill, ...]):
        evidence = tuple(_find_evidence(page_data, words, page, dates) for words in skill.technologies)
        yield SkillEntry(skill.domain, skill.text, evidence, _link_pages(skill.pages, page, find_page), skill.level)


def list_unmatched(page_data: PageData, written: object) -> Iterator[str]:
    """Yield the technologies in a page's `skills` for which nothing was found; none if the cluster is unread."""
    if isinstance(page_data.applications, Missing):
        return
    dates = describe_dates(page_data)
    for skill in _parse(written, "skills", tuple[Skill, ...]):
        for words in skill.technologies:
            if _find_evidence(page_data, words, "", dates) == Evidence(words) and not _count_objects(page_data, words):
                yield words


def list_outcomes(page_data: PageData, written: object, page: str, find_page: FindPage) -> Iterator[SkillEntry]:
    """Yield the `outcomes` of the page at this URL, with the values of their measures."""
    for outcome in _parse(written, "outcomes", tuple[Outcome, ...]):
        evidence = tuple(_find_measure(page_data, name, page) for name in outcome.measures)
        yield SkillEntry(outcome.title, outcome.text, evidence, _link_pages(outcome.pages, page, find_page))


def _parse[T](written: object, key: str, kind: type[T]) -> T:
    with naming("front matter", PageError):
        return convert(written or (), kind, name=key)


def _find_evidence(page_data: PageData, words: str, page: str, dates: Mapping[str, str]) -> Evidence:
    """Return what the cluster shows of a technology. `dates` says when software was in Git, by its ID."""
    name = plain(spell_as_id(words))
    if name == "helm" and (count := _count_helm_applications(page_data)):
        return Evidence(words, trn("{count} application", "{count} applications", count))
    objects = _count_objects(page_data, words)
    if objects and (page_data.site.shows_audit or is_about_what_runs(objects.measure.id)):
        return Evidence(words, printable(objects))
    technology = find_technology(words, software_catalogue(page_data.facts))
    version, link = _find_version_and_link(page_data, technology, name, page)
    if technology is None:
        return Evidence(words, version, link)
    return Evidence(words, "" if is_only_helper(technology, words) else version, link, dates.get(technology.id, ""))


def _count_helm_applications(page_data: PageData) -> int:
    """Return how many applications have a chart. Hidden ones count, as in every total."""
    running = (application for application in page_data.all_with_apart if not application.runs_nothing)
    return sum(map(_has_chart, running))


def _has_chart(application: Application) -> bool:
    # With an alias for its version, a hidden workload's label no longer parses as a chart.
    return bool(application.charts) or any(workload.tracking.chart for workload in application.workloads)


def _count_objects(page_data: PageData, words: str) -> Measurement | None:
    """Return the number of objects of the kind that words name, even if it's private; None if none is known."""
    measure = _COUNTED_KINDS.get(plain(spell_as_id(words)))
    count = page_data.measured.get(measure) if measure else None
    return count if count and count.value and not isinstance(count.value, Missing) else None


def _find_version_and_link(page_data: PageData, technology: Technology | None, name: str, page: str) -> tuple[str, str]:
    version = _find_version(page_data, technology) if technology else ""
    for application, address in page_data.application_pages.items():
        if _is_meant(application, technology, name):
            return version or application.version, relative(page, address)
    if version and page_data.site.places.has(ARCHITECTURE):
        return version, relative(page, f"{page_data.root}{ARCHITECTURE}")
    return version, ""


def _find_version(page_data: PageData, technology: Technology) -> str:
    if technology.name == KUBERNETES:
        version = find_kubernetes_version(page_data).value
        return version if isinstance(version, str) else ""
    for part in page_data.stack:
        if (part.software.id if part.software else spell_as_id(part.name)) == technology.id:
            return part.version
    return ""


def _is_meant(application: Application, technology: Technology | None, name: str) -> bool:
    """Return whether an application runs a technology. Its name only counts if the catalogue doesn't know the words."""
    software = application.software
    if technology:
        return software is not None and software.id == technology.id
    names = (*application.names, software.name) if software else application.names
    return bool(name) and name in map(plain, names)


def _find_measure(page_data: PageData, name: str, page: str) -> Evidence:
    if name not in page_data.measured:
        raise PageError(f"front matter: {suggest('measure', name, page_data.measured)}")
    measurement = page_data.measured[name]
    return Evidence(tr_known(measurement.measure.title), render_measure(measurement, page))


def _link_pages(paths: tuple[str, ...], page: str, find_page: FindPage) -> tuple[PageLink, ...]:
    links = []
    for path in paths:
        target = find_page(path)
        if target is None:
            raise PageError(f"front matter: there's no page docs/{path}")
        if target is not UNPUBLISHED:
            links.append(PageLink(target.title, relative(page, target.link)))
    return tuple(links)
