"""The gate reads all of a file, and a finding says where to look."""

import base64
import gzip
import io
import zipfile

import brotli
import pytest

from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.decoding import BLOCK, OVERLAP, Unreadable, is_unencoded, read_blocks, read_layers
from kubefolio.privacy.findings import Hit, ScanMatch
from kubefolio.privacy.gate import Report, Search, search_site
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.known import KnownValue, base64_forms, is_distinctive
from kubefolio.privacy.scripts import find_scripts
from kubefolio.privacy.tracing import report_leaks
from kubefolio.support.problems import Place
from tests.privacy.gate.test_tracing import follow, hit
from tests.privacy.pictures import draw, encode

ADDRESS = "192.168.17.23"


def scan(folder, files, expected=()):
    for name, content in files.items():
        (folder / name).write_bytes(content)
    report, _ = search_site(folder, (), (), expected, Decisions())
    return [(finding.file, finding.line, finding.kind, finding.form) for finding in report.findings]


def zipped(name, content):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr(name, content)
    return file.getvalue()


TEXT = f"one\ntwo\nat {ADDRESS}, again and again and again and again\n".encode()


@pytest.mark.parametrize(
    ("name", "content", "line", "kind", "form"),
    [
        ("a.txt.gz", gzip.compress(TEXT), 3, "private-address", "in gzip"),
        ("a.txt.br", brotli.compress(TEXT), 3, "private-address", "in brotli"),
        ("a.zip", zipped("a.txt", TEXT), 3, "private-address", "in zip"),
        (f"{ADDRESS}-notes.txt", b"", 0, "private-address", "in name"),
        ("cut.txt.br", brotli.compress(b"harmless words " * 9)[:-1], 0, "unreadable", "plain"),
        ("cut.txt.gz", gzip.compress(b"harmless words")[:-4], 0, "unreadable", "plain"),
        ("a.jpg", encode(draw(""), "JPEG", xmp=b'\n<a exif:GPSLatitude="52,31.2N"/>'), 0, "position", "plain"),
    ],
    ids=range(7),
)
def test_a_finding_has_the_line_inside_or_none(name, content, line, kind, form, tmp_path):
    assert scan(tmp_path, {name: content}) == [(name, line, kind, form)]


def test_a_page_that_is_missing_has_no_line(tmp_path):
    assert scan(tmp_path, {"a.txt": b""}, ["b.html"]) == [("b.html", 0, "missing-page", "plain")]


def test_a_file_that_is_gone_says_why(tmp_path):
    with pytest.raises(Unreadable, match="No such file"):
        list(read_blocks(tmp_path / "gone"))


def test_blocks_overlap_and_know_their_first_line(tmp_path):
    (tmp_path / "long").write_bytes(b"\n" * BLOCK + b"end")
    first, second = read_blocks(tmp_path / "long")
    assert (first.line, len(first.data)) == (1, BLOCK)
    assert (second.line, second.data) == (BLOCK - OVERLAP + 1, b"\n" * OVERLAP + b"end")


@pytest.mark.parametrize(
    "page", [b"<p>a&amp;b&amp;c</p>", b"<p\n>a&amp;b&amp;c", b"1 < 2 >a&amp;b&amp;c<", b">a<a&amp;b&amp;c>"]
)
def test_an_escape_is_decoded_up_to_the_nearest_angle_brackets(page):
    assert [layer.data for layer in read_layers(page) if layer.form == "escaped"] == [b"a&b&c"]


@pytest.mark.parametrize("value", ["a<b c", "a>b c"])
def test_a_value_with_an_angle_bracket_is_found_around_an_escape(value):
    search = Search([KnownValue("value", value, ""), KnownValue("value", "other", "")], Publisher())
    assert [private.form for private in search.find(value.replace(" ", "&#32;").encode())] == ["escaped"]


@pytest.mark.parametrize(
    ("text", "is_plain"),
    [
        (b"web-0", True),
        (b"prometheus-kube-prometheus-stack-operator", True),
        (b"a%20b", False),
        (base64.b64encode(b"eighteen letters!!"), False),
    ],
)
def test_a_name_needs_no_decoding(text, is_plain):
    assert is_unencoded(text) is is_plain


def test_base64_has_three_forms_of_a_value_without_the_letters_that_neighbours_change():
    assert set(base64_forms(b"nas.lan")) == {b"bmFzLmxhb", b"5hcy5sYW", b"uYXMubGFu"}
    assert set(base64_forms(b"a.lan")) == set()
    assert len(set(base64_forms(b"ab.lan"))) == 3


def test_only_an_unusual_value_is_searched_for_everywhere():
    assert list(filter(is_distinctive, ["pi4", "pi-4", "metal", "a-b", "nas.lan"])) == ["pi-4", "nas.lan"]


def test_a_host_in_another_script_is_found_as_people_write_it():
    search = Search([KnownValue("domain", "xn--mller-kva.de", "")], Publisher())
    assert {private.value for private in search.find("at müller.de".encode())} == {"xn--mller-kva.de"}


PLACES = tuple(Place("a.md", line) for line in range(1, 7))


@pytest.mark.parametrize(
    ("options", "end"),
    [
        ({}, ""),
        ({"lines": 2}, ", and on 1 more"),
        ({"lines": 2, "files": 2}, ", in 2 files"),
        ({"sources": PLACES[:1], "files": 2}, ""),
        ({"sources": PLACES[:4]}, ", also at a.md:2, a.md:3, a.md:4"),
        ({"sources": PLACES}, ", also at a.md:2, a.md:3, a.md:4 and 2 more"),
    ],
)
def test_a_finding_says_where_else_it_is(options, end):
    assert ScanMatch("a.html", 1, "email", "", **options).elsewhere == end


def test_the_report_has_what_is_not_accepted_with_the_owners_lines_first():
    hits = [hit(name) for name in ("a.lan", "b.lan", "c.lan")]
    hits.append(Hit(ScanMatch("a.jpg", 0, "position", ""), ""))
    leaks = follow(*hits, texts={"docs/z.md": "c.lan\nb.lan\na.lan"}).values()
    report = report_leaks(Report(1, 0, (), 9), leaks, ["B.lan"])
    assert [str(finding.place) for finding in report.findings] == ["docs/z.md:1", "docs/z.md:3", "a.jpg"]


@pytest.mark.parametrize(
    ("page", "lines"),
    [
        (b'\n<script src="//cdn.example/a.js"></script>', [2]),
        (b'<script src="a.js"></script>', []),
        (b'<p title="a onclick=b">', []),
        (b'<script>// Current page data\nvar mkdocs_page_name = "a";</script>', []),
        (b'<script async>// Current page data\nvar mkdocs_page_name = "a";</script>', [1]),
    ],
)
def test_only_what_runs_and_is_not_the_themes_is_a_script(page, lines):
    assert [script.line for script in find_scripts(page)] == lines
