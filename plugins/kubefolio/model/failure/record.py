"""Store the results of simulated node failures before redaction, since the public site can't work them out."""

from collections.abc import Iterator

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.failure import RecordedForecast, RecordedToll
from kubefolio.model.failure.advice import advise
from kubefolio.model.failure.fates import record_fates
from kubefolio.model.failure.losses import Forecast, forecast_failures


def record_forecast(facts: FactSet, *, shows_gaps: bool) -> FactSet:
    """Return the facts with the results of simulated node failures; with advice only if weak points are published."""
    if facts.edition == "public":
        return (
            replace(facts, forecast=replace(facts.forecast, advice=None))
            if facts.forecast and not shows_gaps
            else facts
        )
    forecast = attempt(lambda: forecast_failures(facts))
    if isinstance(forecast, Missing):
        return record_fates(facts)
    recorded = RecordedForecast(
        running=len(forecast.running),
        survivors=forecast.survivors,
        tolls=tuple(_list_tolls(forecast)),
        advice=advise(facts) if shows_gaps or facts.example else None,
    )
    return replace(record_fates(facts), forecast=recorded)


def _list_tolls(forecast: Forecast) -> Iterator[RecordedToll]:
    running = len(forecast.running)
    for name, loss in forecast.nodes.items():
        if loss.fates or loss.providers:
            yield RecordedToll(loss.count_toll(running), node=Untrusted(name))
    for name, loss in forecast.zones.items():
        yield RecordedToll(loss.count_toll(running), zone=Untrusted(name))
