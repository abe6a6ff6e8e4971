"""The resources that the Metrics page shows, and how it words and draws an amount of one."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Literal, NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.workloads import Pod
from kubefolio.measures.base import Unit, format_value
from kubefolio.model.usage.pods import CurrentUsage
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.components.usage import qualify
from kubefolio.rendering.pages.parts import format_size
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.language import format_percent, mark, tr

Source = Literal["Prometheus", "metrics-server", "requests"]
LEAST_SHARE = 0.01
_LEAST_CORES = 0.01


class Resource(NamedTuple):
    """CPU, memory or disk space."""

    name: str
    title: str
    unit: Unit

    def read(self, fact: object) -> float:
        """Return the amount in a capacity or in a usage; 0 if it states none."""
        amount = getattr(fact, f"{self.name}_{self.unit}", 0)
        return 0 if isinstance(amount, Missing) else amount

    def add_requests(self, pods: Iterable[Pod]) -> float:
        """Return what those pods request that hold a place on a node. Requests for disk space aren't read."""
        field = f"{self.name}_request_{self.unit}"
        return exact_sum(getattr(pod, field, 0) for pod in pods if pod.node and not pod.is_finished)

    def format(self, amount: float, *, is_partial: bool = False) -> str:
        """Return an amount with its unit, as a lower bound if it's partial. A little CPU isn't rounded to 0."""
        if self.unit == "cores" and 0 < amount < _LEAST_CORES and not is_partial:
            return f"< {format_value(_LEAST_CORES, self.unit)}"
        text = format_size(amount) if self.unit == "bytes" else format_value(amount, self.unit)
        return qualify(text, is_partial=is_partial)


CPU = Resource("cpu", mark("CPU"), "cores")
MEMORY = Resource("memory", mark("Memory"), "bytes")
DISK = Resource("disk", mark("All disks"), "bytes")
FULLEST_DISK = Resource("fullest_disk", mark("Fullest disk"), "bytes")


class UsedAmount(NamedTuple):
    """Cores or bytes; a lower bound if a part wasn't measured."""

    value: float
    is_partial: bool = False


def read_amount(resource: Resource, usage: CurrentUsage | None) -> UsedAmount | None:
    """Return the CPU or the memory in a usage; None if it wasn't measured."""
    if usage is None or (resource is CPU and usage.cpu_cores is None):
        return None
    return UsedAmount(resource.read(usage), usage.is_partial)


def add_amounts(amounts: Sequence[UsedAmount | None]) -> UsedAmount | None:
    """Return the sum of those amounts that were measured; None if none was."""
    measured = [amount for amount in amounts if amount is not None]
    if not measured:
        return None
    is_partial = len(measured) < len(amounts) or any(amount.is_partial for amount in measured)
    return UsedAmount(exact_sum(amount.value for amount in measured), is_partial)


class ValueBar(NamedTuple):
    """A value with its bar. Length and mark are shares of the full width."""

    text: str
    length: float | None = None
    mark: float = 0
    requested: str = ""
    """The amount that the mark stands for; empty if there's no mark."""


def format_share(share: float, source: Source) -> str:
    """Return a whole percentage. One that kubectl prints too is rounded down, as it is there."""
    if 0 < share < LEAST_SHARE:
        return tr("under {amount}", amount=format_percent(LEAST_SHARE, 0))
    if source != "Prometheus":
        share = int(round(share * 100, 6)) / 100
    return format_percent(max(0, share), 0)


def format_requested_share(requested: float, allocatable: float, site: PageOptions) -> str:
    """Return requests as a share of what a node has allocatable, like kubectl; empty if that isn't known."""
    return format_share(blur_requested(requested / allocatable, site), "requests") if allocatable else ""


def blur_requested(share: float, site: PageOptions) -> float:
    """Return a requested share; where failed checks are private, in whole percent and never 0."""
    if site.shows_gaps:
        return share
    whole_percent = int(round(share * 100, 6))
    return whole_percent / 100 or LEAST_SHARE / 10
