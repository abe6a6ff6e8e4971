"""The declared sync order: Argo CD's sync waves, or the dependencies of Flux."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.base import Missing
from kubefolio.facts.merge import seen
from kubefolio.model.applications import Application
from kubefolio.model.dependencies.rebuild import list_reordered, list_stages
from kubefolio.model.dependencies.waves import NO_PARENT, find_main_parent, index_main_waves, index_waves
from kubefolio.model.status.drift import list_generators
from kubefolio.rendering.components.encode import counted, fill, sentence
from kubefolio.rendering.components.links import DELIVERY, DEPENDENCIES, relative
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.pages.base import PageData, find_kubernetes_version
from kubefolio.rendering.pages.parts import HeadedNote
from kubefolio.rendering.pages.uses import link_some
from kubefolio.support.frozen import frozen
from kubefolio.support.language import format_number, tr, trn

MAX_ON_FLOOR = 24
MAX_ON_LOW_FLOOR = 8
MAX_CHIPS = 150
"""With more applications, each sync wave only shows a few."""


class Chip(NamedTuple):
    """An application in its wave."""

    name: str
    product: str
    link: str
    state: MarkedState | None
    """None unless it's unhealthy or differs from Git."""


@frozen
class Wave:
    """The applications that start together."""

    number: str
    title: str
    chips: list[Chip]
    more: int


@frozen
class StartOrder:
    """The waves, the last one first, above the cluster."""

    waves: list[Wave]
    ground: str
    enforcement: HeadedNote
    rebuild: str = ""
    """How the order of a rebuild differs, as HTML."""


def describe_start_order(page_data: PageData) -> StartOrder | None:
    """Return the order in which applications start; None if there's only one wave."""
    applications = _list_ordered(page_data)
    steps: dict[str, int] = {}
    for step in seen(page_data.facts.delivery_steps):
        steps.update(dict.fromkeys(step.applications, step.position))
    chips = defaultdict(list)
    declared = {application: _find_step(page_data, application, steps) for application in applications}
    for application, number in declared.items():
        chips[number].append(_build_chip(page_data, application))
    if len(chips) <= 1:
        return None
    room = MAX_ON_FLOOR if len(applications) <= MAX_CHIPS else MAX_ON_LOW_FLOOR
    waves = [_build_wave(page_data, number, chips[number], room) for number in sorted(chips, reverse=True)]
    return StartOrder(
        waves,
        _describe_cluster(page_data),
        _explain_order(page_data, applications),
        _compare_with_rebuild(page_data, declared),
    )


def _compare_with_rebuild(page_data: PageData, declared: Mapping[Application, int]) -> str:
    """Return which applications a rebuild starts at another point, or in addition; empty if none."""
    if not page_data.site.places.has(DEPENDENCIES):
        return ""
    staged = (member for stage in list_stages(page_data.facts) for member in stage.applications)
    added = [member for member in staged if member not in declared and member in page_data.application_pages]
    texts = []
    if moved := list_reordered(page_data.facts, declared):
        names = link_some(page_data, moved, DELIVERY, MAX_ON_LOW_FLOOR)
        texts.append(sentence("In an empty cluster, dependencies change the place of {names}.", names=names))
    if added:
        texts.append(
            sentence("This order lacks {names}.", names=link_some(page_data, added, DELIVERY, MAX_ON_LOW_FLOOR))
        )
    link = fill('<a href="{}">{}</a>', relative(DELIVERY, DEPENDENCIES), sentence("See the order for a rebuild."))
    return Markup(" ").join([*texts, link]) if texts else ""


def _list_ordered(page_data: PageData) -> list[Application]:
    """Return the applications of the controller that has the most; there's no order across controllers."""
    by_controller = defaultdict(list)
    for application in page_data.with_apart:
        if application.deployed_by == "Flux" or application in index_main_waves(page_data.facts):
            by_controller[application.deployed_by].append(application)
    return max(by_controller.values(), key=len, default=[])


def _find_step(page_data: PageData, application: Application, steps: Mapping[str, int]) -> int:
    """Return an application's sync wave, or its position in Flux's dependencies."""
    if application.deployed_by == "Flux":
        return steps.get(application.name, 0)
    return index_main_waves(page_data.facts)[application]


def _build_wave(page_data: PageData, number: int, chips: list[Chip], room: int) -> Wave:
    if len(chips) > room:  # keep those that need attention
        chips = sorted(chips, key=lambda chip: chip.state is None)
    return Wave(
        number=format_number(number).replace("-", "\N{MINUS SIGN}"),
        title=dict(page_data.site.waves).get(number, ""),
        chips=chips[:room],
        more=len(chips[room:]),
    )


def _build_chip(page_data: PageData, application: Application) -> Chip:
    condition = page_data.conditions[application]
    state = None
    if condition.state.is_trouble:
        state = condition.state
    elif condition.git == "other":
        state = MarkedState(tr("Differs"), "warn")
    return Chip(
        application.short_name, application.product, relative(DELIVERY, page_data.application_pages[application]), state
    )


def _describe_cluster(page_data: PageData) -> str:
    version = find_kubernetes_version(page_data)
    nodes = len(seen(page_data.facts.nodes))
    if isinstance(version.value, Missing) or not nodes:
        return "Kubernetes"
    return trn(
        "Kubernetes {version} on {count} node", "Kubernetes {version} on {count} nodes", nodes, version=version.text
    )


def _explain_order(page_data: PageData, applications: Sequence[Application]) -> HeadedNote:
    if applications[0].deployed_by == "Flux":
        text = sentence("It waits until everything that an application depends on is ready.")
        return HeadedNote(sentence("Flux enforces this order."), text)
    generators = [name for name in map(_name_generator, applications) if name]
    parent = find_main_parent(page_data.facts)
    if not generators and parent == NO_PARENT:
        text = sentence("A sync wave only orders what one Application syncs, and none syncs these together.")
        return HeadedNote(sentence("Argo CD doesn't enforce this order."), text)
    if not generators:
        text = sentence(
            "Whether it waits until each one is healthy depends on the health check for Applications in argocd-cm, "
            "which isn't read."
        )
        if outside := [each for each in applications if parent not in index_waves(page_data.facts)[each]]:
            names = link_some(page_data, outside, DELIVERY, MAX_ON_LOW_FLOOR)
            text += " " + sentence(
                "That doesn't hold for {names}, which the same Application doesn't sync.", names=names
            )
        return HeadedNote(sentence("Argo CD creates them in this order."), text)
    is_progressive = {str(generator.name): generator.rolling_sync for generator in list_generators(page_data.facts)}
    if all(is_progressive.get(name) for name in generators):
        text = sentence(
            "Progressive syncs are on, so it follows the steps of its ApplicationSets and ignores sync waves."
        )
        return HeadedNote(sentence("Argo CD has an order of its own."), text)
    # The waves also have the folders that run nothing, which no other count of applications includes.
    running = [application for application in applications if not application.runs_nothing]
    text = counted(
        "It ignores sync waves between applications that an ApplicationSet generates, and {count} of {whole} is.",
        "It ignores sync waves between applications that an ApplicationSet generates, and {count} of {whole} are.",
        sum(bool(_name_generator(application)) for application in running),
        whole=len(running),
    )
    if page_data.site.is_private:
        text += " " + sentence("Progressive syncs can enforce an order.")
    return HeadedNote(sentence("Argo CD doesn't enforce this order."), text)


def _name_generator(application: Application) -> str:
    """Return the ApplicationSet that generates an application; empty if there's none."""
    if application.gitops:
        return application.gitops.owner
    parent = str(application.declared.application.parent) if application.declared else ""
    return parent.removeprefix("ApplicationSet/") if parent.startswith("ApplicationSet/") else ""
