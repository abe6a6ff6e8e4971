"""What other people's encoders write is decoded, and found on its line."""

import base64
import gzip
import io
import json
import textwrap
import zlib
from urllib.parse import quote

import pytest
from PIL import Image, PngImagePlugin

from kubefolio.privacy.decoding import read_blocks, read_layers, unescape
from kubefolio.privacy.known import KnownIndex, KnownValue

TEXT = "the nas is at 10.4.7.19 in the attic"


def read(tmp_path, content):
    (tmp_path / "file").write_bytes(content)
    return list(read_blocks(tmp_path / "file"))


def locate(page, wanted=b"10.4.7.19"):
    """Return each form in which a page has a text, with the line."""
    layers = [layer for layer in read_layers(page) if wanted in layer.data]
    return [(layer.form, layer.line(layer.data.index(wanted))) for layer in layers]


@pytest.mark.parametrize("encoding", ["utf-16", "utf-32", "utf-16-le", "utf-16-be"])
def test_wide_text_is_read_with_or_without_its_mark(encoding, tmp_path):
    assert [block.data for block in read(tmp_path, TEXT.encode(encoding)) if block.inside] == [TEXT.encode()]


@pytest.mark.parametrize("content", [TEXT.encode(), bytes(40), b"a\0bb" * 10, b"\0abb" * 10])
def test_some_zeros_make_no_wide_text(content, tmp_path):
    assert [(block.data, block.line, block.inside) for block in read(tmp_path, content)] == [(content, 1, "")]


@pytest.mark.parametrize("is_packed", [True, False])
@pytest.mark.parametrize("add", [PngImagePlugin.PngInfo.add_text, PngImagePlugin.PngInfo.add_itxt])
def test_each_kind_of_text_in_a_png_is_read_once_and_no_pixel(add, is_packed, tmp_path):
    texts = PngImagePlugin.PngInfo()
    add(texts, "first", "other words")
    add(texts, "source", TEXT, zip=is_packed)
    file = io.BytesIO()
    Image.frombytes("L", (20, 1), bytes(range(0, 200, 10))).save(file, "PNG", pnginfo=texts)
    pixels = file.getvalue().partition(b"IDAT")[2][:-16]
    blocks = read(tmp_path, file.getvalue() + b"appended")
    assert {block.inside for block in blocks if TEXT.encode() in block.data} == {"png" if is_packed else ""}
    last = [block.data for block in blocks if not block.inside][-1]
    assert last == file.getvalue().replace(pixels, b"") + b"appended"


def test_every_member_of_a_gzip_file_is_read(tmp_path):
    blocks = read(tmp_path, gzip.compress(b"first\n") + gzip.compress(TEXT.encode()))
    assert [block.data for block in blocks if block.inside == "gzip"][-1] == f"first\n{TEXT}".encode()


@pytest.mark.parametrize(
    ("escaped", "plain"),
    [
        (json.dumps('é😀"\\\t')[1:-1], 'é😀"\\\t'),
        (r"\u{1F600}\x41\/", "😀A/"),
        (r"\2e \00002e", ".."),
        (r"a\nb&#10;c%0Ad", "a b c d"),
        ("&eacute;&#x2e;&#46;", "é.."),
        (quote("é /"), "é /"),
        (r"\u{110000}\110000", "\U0010ffff" * 2),
    ],
)
def test_escapes_are_decoded_without_adding_a_line(escaped, plain):
    assert unescape(escaped.encode()).decode() == plain


@pytest.mark.parametrize(("levels", "is_found"), [(1, True), (4, True), (5, False)])
def test_four_levels_of_escapes_are_decoded(levels, is_found):
    text = "10%2E4.7.19"
    for _ in range(levels - 1):
        text = quote(text)
    assert bool(locate(text.encode())) is is_found


def deflate(text):
    return zlib.compress(quote(text, safe="").encode(), wbits=-zlib.MAX_WBITS)


@pytest.mark.parametrize(
    ("form", "hidden"),
    [
        ("plain", TEXT),
        ("escaped", "10&#46;4.7.19"),
        ("split", "10.4.<b>7</b>.\u200b19"),
        ("base64", base64.b64encode(TEXT.encode()).decode()),
        ("base64", "\n  ".join(textwrap.wrap(base64.b64encode(f"{'-' * 18}{TEXT}".encode()).decode(), 48))),
        ("base64", base64.b64encode(deflate(f"{TEXT} and the cellar, behind the stairs")).decode()),
        ("drawing", json.dumps({"encoded": zlib.compress(TEXT.encode()).decode("latin-1")})),
    ],
)
def test_a_value_has_its_own_line_among_other_encoded_ones(form, hidden):
    other = f"<p>a &amp; b</p>\n<p>{base64.b64encode(b'nothing of interest here').decode()}</p>\n"
    assert locate(f"{other}{other}<p>{hidden}</p>\n{other}".encode())[0] == (form, 4)


@pytest.mark.parametrize(
    ("kind", "value", "text", "found"),
    [
        ("address", "10.4.7.19", "ip-10-4-7-19.ec2", "10-4-7-19"),
        ("address", "10.4.7.19", "19.7.4.10.in-addr.arpa", "19.7.4.10.in-addr"),
        ("address", "10.4.7.19", "110.4.7.19 10.4.7.190", None),
        ("address", "fd12::7", "[fd12:0:0:0:0:0:0:7]", "fd12:0:0:0:0:0:0:7"),
        ("address", "fd12:0:0:0:0:0:0:7", "[fd12::7]", "fd12::7"),
        ("address", "fe80::7%eth0", "[fe80:0:0:0:0:0:0:7]", "fe80:0:0:0:0:0:0:7"),
        ("address", "::ffff:10.4.7.19", "[::ffff:a04:713]", "::ffff:a04:713"),
        ("address", "::ffff:a04:713", "[::ffff:10.4.7.19]", "::ffff:10.4.7.19"),
        ("host", "nas.lan", "nas_lan-tls", "nas_lan"),
        ("host", "n.home", "n-home", None),
        ("node", "nas.attic", "nas-attic", None),
        ("node", "samwise", "agent-samwise", "samwise"),
        ("node", "samwise", "samwise-agent", None),
        ("name", "nova-labs", "nova_labs", "nova_labs"),
        ("value", "smith", "blacksmiths", "smith"),
        ("value", "acme", "acmes macme", None),
        ("value", "ada king", "by ada\n king.", "ada\n king"),
        ("value", "ada king", "ada queen", None),
    ],
)
def test_a_known_value_is_found_in_its_spellings_and_only_as_a_whole(kind, value, text, found):
    spans = KnownIndex([KnownValue(kind, value, "")]).find(text.encode())
    assert {text[start:end] for _, start, end in spans} == ({found} if found else set())


@pytest.mark.parametrize("encode", [base64.b64encode, base64.urlsafe_b64encode])
@pytest.mark.parametrize("before", [b"", b"\xff", b"\xff\xff"])
def test_a_known_value_is_found_at_each_offset_of_base64(encode, before):
    index = KnownIndex([KnownValue("value", "n???a>", "")])
    assert list(index.find_base64(encode(before + b"n???a>\xff\xff")))
    assert not list(index.find_base64(encode(before + b"n?!?a>\xff\xff")))
