"""Masks and labels keep their rules for seeded texts."""

import string
from html import escape

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from kubefolio.rendering.components.encode import encode
from kubefolio.rendering.components.masking import hide_tags, show_tags
from tests.rendering.components.text_rules import (
    ALIASES,
    LABELS,
    SPOKEN,
    Reader,
    check_labelled,
    check_masked_methods,
    check_masked_page,
    make_visible,
)

MARKUP = "** __ [a](b) <b> &amp; {{ http :// www. a@b.io :smile: 1/2 (tm) a b Z 1 é ß Σ \ufdd0 \u202e \U000e003c"
WORDS = st.sampled_from([*MARKUP.split(), *string.punctuation, *" \t\n\r", "\n\n", "    "])
TEXTS = st.lists(WORDS | st.characters(), max_size=8).map("".join)
NAME_PARTS = st.tuples(st.sampled_from([*ALIASES, "db", ""]), st.sampled_from(" -./:\"'<>&=")).map("".join)
NAMES = st.lists(NAME_PARTS, max_size=4).map("".join)


def spell_attribute(name, value, quote):
    """Owners write either quote, and may leave `>` and the other quote as they are."""
    encoded = value.replace("&", "&amp;").replace(quote, escape(quote))
    return f" {name}={quote}{encoded}{quote}"


def spell_element(tag, attributes, content):
    return f"<{tag}{''.join(attributes)}>{content}</{tag}>"


ATTRIBUTES = st.builds(spell_attribute, st.sampled_from([*SPOKEN, "href", "id"]), NAMES, st.sampled_from("\"'"))
PROSE = NAMES.map(escape) | NAMES.map(encode).map(str) | NAMES.map(lambda text: text.replace("<", "&lt;"))
SCRIPTS = st.builds(spell_element, st.sampled_from(["script", "style"]), st.just([]), NAMES)
PAGES = st.recursive(
    PROSE | SCRIPTS,
    lambda inner: st.builds(
        spell_element,
        st.sampled_from(["p", "a", "code"]),
        st.lists(ATTRIBUTES, max_size=2),
        st.lists(inner, max_size=3).map(" ".join),
    ),
    max_leaves=5,
)


@pytest.mark.slow
@settings(max_examples=300)
@given(TEXTS)
def test_masked_text_is_never_markup(text):
    check_masked_page(text)


@settings(max_examples=300)
@given(TEXTS, WORDS | st.just(""))
def test_masked_text_answers_like_a_string(text, other):
    check_masked_methods(text, other)


@given(TEXTS, TEXTS)
def test_hidden_tags_come_back_as_they_were(title, words):
    html = f'<a title="{encode(make_visible(title))}">{encode(make_visible(words))}</a>'
    assert "<" not in hide_tags(html)
    shown, before = Reader(show_tags(hide_tags(html))), Reader(html)
    assert (shown.read, shown.rest) == (before.read, before.rest)


@pytest.mark.slow
@settings(max_examples=300)
@given(PAGES)
def test_labels_change_only_the_aliases_that_people_read(html):
    check_labelled(html)
    assert LABELS.in_html(LABELS.in_html(html)) == LABELS.in_html(html)
