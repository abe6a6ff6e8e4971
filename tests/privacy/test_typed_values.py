"""`private_values` protects a name however people type it, in the file and in a page."""

import unicodedata

import pytest

from kubefolio.config.private_values import read_private_values
from kubefolio.privacy.gate import Search
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.known import KnownValue


def search(folder, line, page):
    """Return whether a line of the file protects a page's text, and the numbers of the lines with a message."""
    file = folder / "values.txt"
    file.write_text(f"# Clients\n{line}\n", "utf-8")
    problems = []
    known = [KnownValue("value", value.lower(), "") for value in read_private_values(str(file), problems.extend)]
    assert not any(line.strip() in problem.text for problem in problems)
    is_found = any(Search(known, Publisher()).find(f"<p>I moved {page} to the cloud.</p>".encode()))
    return is_found, [problem.line for problem in problems]


@pytest.mark.parametrize(
    ("line", "page"),
    [
        ("O'Quillan Freight", "O\u2019Quillan Freight"),
        ("O\u2019Quillan Freight", "O'Quillan Freight"),
        ("O'Quillan", "O&rsquo;Quillan"),
        ("D'Éon", "D\u2019Éon"),
        ("José Núñez", "Jose Nunez"),
        ("José Núñez", "Jose Nuñez"),
        (unicodedata.normalize("NFD", "Bäckerei Søren"), "Baeckerei Soren"),
        ("Vandermolen Mining  # until 2025, I think", "Vandermolen Mining"),
        ('"Vandermolen Mining"', "Vandermolen Mining"),
        ("  - 'Vandermolen Mining' # a client", "Vandermolen Mining"),
        ("- “Vandermolen, Quill”", "Vandermolen, Quill"),
        ('"Vandermolen" #landlord', "Vandermolen"),
        ("-Vandermolen", "Vandermolen"),
        ('-"Vandermolen"', "Vandermolen"),
        ("\u2013 Vandermolen", "Vandermolen"),
        ("'D''Arcy Foods'", "D'Arcy Foods"),
        ("Unit #4711", "Unit #4711"),
        ("- pass # word", "- pass # word"),
    ],
)
def test_a_line_protects_what_it_means(tmp_path, line, page):
    assert search(tmp_path, line, page) == (True, [])


@pytest.mark.parametrize(
    ("line", "page", "is_found"),
    [
        ("Vandermolen, Quillan", "Quillan", True),
        ('"Vandermolen", "Quillan"', "Vandermolen", True),
        ('"Ann Quill", Robert', "Ann Quill", True),
        ("Vandermolen #until 2025", "Vandermolen", True),
        ("Vandermolen, Inc.", "Vandermolen, Inc.", True),
        ("Vandermolen, Inc.", "Quillan, Inc.", False),
    ],
)
def test_an_ambiguous_line_gets_a_message_and_protects_each_reading(tmp_path, line, page, is_found):
    assert search(tmp_path, line, page) == (is_found, [2])


@pytest.mark.parametrize(
    ("line", "page"), [("Tomás", "customAssets"), ("Unit #4711", "a unit"), ("  # old", "old"), ("---", "it -- all")]
)
def test_a_line_protects_no_other_word(tmp_path, line, page):
    assert search(tmp_path, line, page) == (False, [])
