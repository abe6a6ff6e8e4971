"""Skills and learning outcomes from a page's front matter, each with what the cluster shows of it."""

from collections.abc import Iterator, Mapping

import msgspec

from kubefolio.facts.base import Missing
from kubefolio.model.applications import Application
from kubefolio.model.software import plain, software_catalogue
from kubefolio.model.stack import KUBERNETES
from kubefolio.model.technologies import Technology, find_technology, spell_as_id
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
    """Yield the technologies in a page's `skills` that get no version, link or dates; none if the cluster is unread."""
    if isinstance(page_data.applications, Missing):
        return
    dates = describe_dates(page_data)
    for skill in _parse(written, "skills", tuple[Skill, ...]):
        for words in skill.technologies:
            if _find_evidence(page_data, words, "", dates) == Evidence(words):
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
    if name == "helm" and (count := sum(bool(application.charts) for application in page_data.conditions)):
        return Evidence(words, trn("{count} application", "{count} applications", count))
    technology = find_technology(words, software_catalogue(page_data.facts))
    version = _find_version(page_data, technology) if technology else ""
    in_git = dates.get(technology.id, "") if technology else ""
    for application, address in page_data.application_pages.items():
        if _is_meant(application, technology, name):
            return Evidence(words, version or application.version, relative(page, address), in_git)
    link = ""
    if version and page_data.site.places.has(ARCHITECTURE):
        link = relative(page, f"{page_data.root}{ARCHITECTURE}")
    return Evidence(words, version, link, in_git)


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
