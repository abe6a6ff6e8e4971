"""Power, energy and what it costs, by a sensor that the owner names in `measures.yml`.

A claim about energy is still judged if up to 1% of the window lacks data.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from functools import partial

from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Query, digest_of
from kubefolio.measures.availability import SLACK_MIN
from kubefolio.measures.base import DAY_MIN, Currency, Measure, Windowed, describe_minutes
from kubefolio.measures.coverage import qualify_value
from kubefolio.measures.promql import latest, measure_query
from kubefolio.support.language import Message, mark, tr

DAYS = 30


def _sum_up(name: str, function: str, promql: str, scale: str = "") -> Query:
    """Return a query over all days. It takes every second minute: VictoriaMetrics may allow only 30,000 points."""
    earlier = digest_of(f"{function}(({promql})[{DAYS}d:1m]){scale}")
    return Query(name, f"2 * {function}(({promql})[{DAYS}d:2m]){scale}", replaces=(earlier,))


def is_from_sensor(measure: Measure) -> bool:
    """Return whether a measure is power, energy or its cost. The owner's queries can't have these units."""
    return measure.unit in ("watts", "kwh") or measure.unit.isupper()


def build_measures(promql: str, price: float, currency: str) -> tuple[tuple[Measure, ...], tuple[Query, ...]]:
    """Return what is measured of watts, and the queries for it; without a currency there's no cost."""
    now = Query("power.usage", promql)
    used = _sum_up("power.energy", "sum_over_time", promql, " / 60000")
    minutes = _sum_up("power.measured", "count_over_time", promql)

    def add_up(facts: FactSet, each: float) -> Windowed:
        measured = latest(facts, minutes)
        gap = DAYS * DAY_MIN - measured
        note = tr("Without {time} in which it wasn't measured.", time=describe_minutes(gap)) if gap > SLACK_MIN else ""
        energy = qualify_value(latest(facts, used) * each, timedelta(minutes=measured), timedelta(days=DAYS))
        return replace(energy, note=note)

    energy = partial(add_up, each=1)
    cost = partial(add_up, each=price)
    said = Message("Energy of the last 30 days, at {price} for a kilowatt-hour.", price=f"{price:g} {currency}")
    draw = mark("The power that the machines draw, from the owner's sensor.")
    sum_ = mark("Energy used in the last 30 days, from a power reading every two minutes.")
    measures = (
        measure_query("power.usage", mark("Power"), draw, now, "watts"),
        Measure("power.energy.30d", mark("Energy, 30 days"), sum_, energy, "kwh", window="30d"),
        Measure("power.cost.30d", mark("Cost of energy, 30 days"), said, cost, Currency(currency), window="30d"),
    )
    return measures if currency else measures[:2], (now, used, minutes)
