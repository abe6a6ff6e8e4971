"""Links that name files. Python's `urljoin` and `HTMLParser` are the judges."""

from __future__ import annotations

from html.parser import HTMLParser
from urllib.parse import unquote, urljoin

import pytest

from kubefolio.publish.file_links import FileLinks

FILES = ("index.html", "a/index.html", "a/b c/index.html", "a/café/index.html", "a/100%/index.html", "img/rack.png")
PAGE = "a/b c/index.html"


def rewrite(text: str, root: str = "/") -> str:
    return FileLinks(FILES, f"https://lab.example.org{root}").rewrite_document(PAGE, text)


def follow(text: str) -> str:
    """Return where the one address in a page on disk leads."""
    addresses = []

    class Reader(HTMLParser):
        def handle_starttag(self, _tag, attrs):
            addresses.extend(value for name, value in attrs if name in ("href", "xlink:href", "src"))

    Reader().feed(text)
    (address,) = addresses
    return unquote(urljoin(f"file:///stick/{PAGE}", address)).removeprefix("file:///stick/")


@pytest.mark.parametrize(
    "form",
    [
        '<a href="{}">x</a>',
        "<a class=x href={}>x</a>",
        "<A title='a > href=\"b\"'\n HREF='{}'>x</A>",
        '<svg><a xlink:href="{}"/></svg>',
        '<iframe src="{}"></iframe>',
        '<script defer src="{}"></script>',
    ],
)
@pytest.mark.parametrize(
    ("address", "file"),
    [
        ("../..", "index.html"),
        ("./", PAGE),
        (".", PAGE),
        ("/", "index.html"),
        ("/a", "a/index.html"),
        ("/a/b%20c/#top", f"{PAGE}#top"),
        ("../caf%C3%A9/", "a/café/index.html"),
        ("../café", "a/café/index.html"),
        ("../100%25/", "a/100%/index.html"),
        ("&#46;&#46;&#47;&#63;node&#61;a&amp;sort&#61;b&#35;c", "a/index.html?node=a&sort=b#c"),
        ("/img/rack.png?v=1", "img/rack.png?v=1"),
        ("https://lab.example.org", "index.html"),
        ("https://lab.example.org/a/#top", "a/index.html#top"),
        ("http://LAB.example.org/img/rack.png", "img/rack.png"),
        ("//lab.example.org/a", "a/index.html"),
    ],
)
def test_an_address_in_the_site_leads_to_a_file(form, address, file):
    assert follow(rewrite(form.format(address))) == file


@pytest.mark.parametrize(
    "text",
    [
        '<a href="https://example.org/a/">x</a> <a href="//example.org/a/">x</a> <a href="mailto:a">x</a>',
        '<a href="https://lab.example.org/grafana/">x</a> <a href="https://lab.example.org:8443/a/">x</a>',
        '<a href="#top">x</a> <a href="?sort=a">x</a> <a href="">x</a> <img src=../../img/rack.png>',
        '<a href="/grafana/">x</a> <a href="../gone/">x</a> <a href="../../../a/">x</a>',
        '<code>&lt;a href="../"&gt;</code> <!-- <a href="../"> --> <textarea><a href="../"></textarea>',
        """<script>write('<a href="../">'); location.href="../"</script>""",
        '<link rel="canonical" href="/a/"> <meta name="description" content="0; url=../">',
    ],
)
def test_other_addresses_and_text_stay_as_they_are(text):
    assert rewrite(text) == text


def test_a_site_below_a_path_only_has_the_addresses_below_that():
    assert follow(rewrite('<a href="/docs/a/">x</a>', "/docs/")) == "a/index.html"
    assert follow(rewrite('<a href="/docs">x</a>', "/docs/")) == "index.html"
    assert follow(rewrite('<a href="https://lab.example.org/docs/a/">x</a>', "/docs/")) == "a/index.html"
    for outside in ('<a href="/a/">x</a>', '<a href="https://lab.example.org">x</a>'):
        assert rewrite(outside, "/docs/") == outside
