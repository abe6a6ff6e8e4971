"""Skills and learning outcomes from a page's front matter, each with what the cluster shows of it."""

from collections.abc import Iterator
from dataclasses import replace

import msgspec

from kubefolio.facts.merge import seen
from kubefolio.model.software import our_software, plain
from kubefolio.rendering.components.links import relative
from kubefolio.rendering.components.verdict import render_measure
from kubefolio.rendering.pages.base import PageData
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
        technologies = (_find_technology(page_data, name, page) for name in skill.technologies)
        evidence = tuple(replace(each, dates=dates.get(_identify(each.name), "")) for each in technologies)
        yield SkillEntry(skill.domain, skill.text, evidence, _link_pages(skill.pages, page, find_page), skill.level)


def list_outcomes(page_data: PageData, written: object, page: str, find_page: FindPage) -> Iterator[SkillEntry]:
    """Yield the `outcomes` of the page at this URL, with the values of their measures."""
    for outcome in _parse(written, "outcomes", tuple[Outcome, ...]):
        evidence = tuple(_find_measure(page_data, name, page) for name in outcome.measures)
        yield SkillEntry(outcome.title, outcome.text, evidence, _link_pages(outcome.pages, page, find_page))


def _parse[T](written: object, key: str, kind: type[T]) -> T:
    with naming("front matter", PageError):
        return convert(written or (), kind, name=key)


def _normalise(technology: str) -> str:
    """Return a technology's plain name; a remark in brackets, as in `Cilium (eBPF)`, isn't part of it."""
    return plain(technology.partition("(")[0].strip())


def _identify(technology: str) -> str:
    """Return a technology's ID in the software catalogue; empty if it isn't there."""
    software = our_software().by_name.get(_normalise(technology))
    return software.id if software else ""


def _find_technology(page_data: PageData, name: str, page: str) -> Evidence:
    """Return what runs under this name."""
    wanted = _normalise(name)
    if wanted == "kubernetes":
        return Evidence(name, ", ".join(version.git_version for version in seen(page_data.facts.version)))
    if wanted == "helm" and (count := sum(bool(application.charts) for application in page_data.conditions)):
        return Evidence(name, trn("{count} application", "{count} applications", count))
    versions = {plain(part.name): part.version for part in page_data.stack}
    for application, address in page_data.application_pages.items():
        software = application.software
        if wanted in map(plain, application.names) or (software and wanted == plain(software.name)):
            return Evidence(name, versions.get(wanted) or application.version, relative(page, address))
    return Evidence(name, versions.get(wanted, ""))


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
