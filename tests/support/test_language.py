"""Translations, and numbers by locale."""

from __future__ import annotations

import re
from dataclasses import replace

import msgspec
import pytest

from kubefolio.facts.base import Missing
from kubefolio.measures import measure_all
from kubefolio.support.language import (
    Message,
    current_language,
    find_language,
    format_number,
    format_percent,
    read_catalogue,
    tr,
    trn,
    use_language,
)
from tests.rendering.pages.rendered import edition
from tests.rendering.single_cluster import render
from tests.scenarios import LEDGER, SITE, scenario
from tools.messages import encode, find_messages, list_translations, make_catalogue, path_of

PARTS_AND_TAGS = re.compile(r"\{\w*\}|</?\w+[^>]*>")


def forms_of(text: object) -> tuple[str, ...]:
    return tuple(map(str, text)) if isinstance(text, tuple | list) else (str(text),)


@pytest.mark.parametrize("code", list_translations())
def test_translations_keep_placeholders_and_tags(code: str) -> None:
    for message in read_catalogue(path_of(code)):
        english = [set(PARTS_AND_TAGS.findall(form)) for form in forms_of(message.id)]
        for translation in filter(None, forms_of(message.string) if message.id else ()):
            assert set(PARTS_AND_TAGS.findall(translation)) in english, translation


@pytest.mark.slow
def test_adding_a_message_keeps_other_translations() -> None:
    known = read_catalogue(path_of("es"))
    known.delete("Nodes")
    made = make_catalogue("es", known)
    assert {message for _, message, _ in find_messages() if message} <= {message.id for message in made}
    assert (made.get("Nodes").string, made.get("Storage").string) == (None, "Almacenamiento")
    assert b"nplurals=2" in encode(made)  # Babel has three plural forms for Spanish


def test_message_without_a_translation_stays_english() -> None:
    with use_language("es"):
        assert tr("{count} things that nobody has translated", count=3) == "3 things that nobody has translated"


def test_two_languages_can_be_used_in_parallel() -> None:
    with use_language("es"):
        assert tr("not measured") == "sin medir"
        with use_language("en"):
            assert tr("not measured") == "not measured"
        assert current_language().code == "es"
    assert current_language().code == "en"


@pytest.mark.slow
def test_same_facts_give_the_same_bytes_whatever_was_rendered_before() -> None:
    english, spanish = SITE, replace(SITE, language="es")
    first = render(edition("healthy"), spanish, LEDGER)
    assert render(edition("healthy"), english, LEDGER) != first
    assert render(edition("healthy"), spanish, LEDGER) == first


@pytest.mark.parametrize(
    ("asked", "found"), [("es", "es"), ("es-MX", "es"), ("es_ES", "es"), ("en", "en"), ("en-GB", "en"), ("xx", "en")]
)
def test_closest_language_is_used(asked: str, found: str) -> None:
    assert find_language(asked).code == found


def test_plural_forms_depend_on_the_number() -> None:
    assert trn("{count} node", "{count} nodes", 18_390) == "18,390 nodes"
    with use_language("es"):
        assert [trn("{count} node", "{count} nodes", count) for count in (0, 1, 2)] == ["0 nodos", "1 nodo", "2 nodos"]


def test_numbers_are_localised() -> None:
    assert (format_number(18_390.25, 1), format_percent(0.998, 2)) == ("18,390.2", "99.80%")
    with use_language("es"):
        assert (format_number(18_390.25, 1), format_percent(0.998, 2)) == ("18.390,2", "99,80\u00a0%")


def test_reasons_are_translated_with_their_values_even_from_a_snapshot() -> None:
    refused = Message("the connection was refused or the name is not known")
    why = Missing(Message("kubernetes: {kind}: {reason}", kind="pods", reason=refused))
    late = Missing(
        Message(
            "Prometheus can't be reached: {reason}",
            reason=Message("no complete answer within {seconds} s", seconds=60),
        )
    )
    assert why.missing == "kubernetes: pods: the connection was refused or the name is not known"
    for missing in (why, late):
        assert msgspec.json.decode(msgspec.json.encode(missing), type=Missing) == missing
    with use_language("es"):
        assert tr(why.missing) == "kubernetes: pods: se rechazó la conexión o no se conoce el nombre"
        assert tr(late.missing) == ("no se puede acceder a Prometheus: no hubo una respuesta completa en 60 s")


def test_titles_are_translated_with_their_values() -> None:
    title = measure_all(scenario("healthy"))["api.availability.30d"].measure.title
    assert title == "Kubernetes API: availability, 30 days"
    with use_language("es"):
        assert tr(title) == "API de Kubernetes: disponibilidad, 30 días"


@pytest.mark.parametrize("hostile", ["{secret.__class__}", "{name}", "{0}", "{:>99999999}"])
def test_placeholder_values_are_never_parsed_as_templates(hostile: str) -> None:
    assert tr("How {name} is put together", name=hostile) == f"How {hostile} is put together"
    assert Missing(hostile).missing == hostile
    assert Missing(Message("{what} and {name}", what=hostile, name="x")).missing == f"{hostile} and x"
