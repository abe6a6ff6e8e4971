"""The scan reads pictures and PDFs, and says so of each file that it can't read."""

import base64
import gzip
import io
import random
import tarfile
import textwrap
import zipfile
import zlib
from hashlib import sha256
from urllib.parse import quote

import pytest
from PIL import Image
from pypdf import PdfWriter

from kubefolio.privacy.decisions import Choice, Decisions
from kubefolio.privacy.gate import search_site
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.media.origins import Origins
from kubefolio.privacy.media.parts import MAX_BYTES, MAX_MEGAPIXELS, MAX_PAGES
from kubefolio.privacy.shipped import list_theme_folders
from kubefolio.support.files import cache_folder, package_path
from tests.privacy.pictures import draw, encode, pack, screenshot, show, write_pdf

ADDRESS = "192.168.7.42"
LINE = f"Ready {ADDRESS} today"
PNG = screenshot(LINE)
VIDEO = b"\0\0\0\x18ftypmp42" + bytes(400)


def scan(folder, files, known=(), decisions=None, origins=None):
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    return search_site(folder, known, (), (), decisions or Decisions(), origins=origins)[1]


def list_found(hits):
    return [hit.finding.what if hit.finding.kind == "unreadable" else hit.value for hit in hits]


def _zip(files):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return file.getvalue()


def _tar(content):
    file = io.BytesIO()
    with tarfile.open(fileobj=file, mode="w:gz") as archive:
        entry = tarfile.TarInfo("chart/file")
        entry.size = len(content)
        archive.addfile(entry, io.BytesIO(content))
    return file.getvalue()


def _animate(file_format):
    return encode(draw("Nothing yet"), file_format, save_all=True, append_images=[draw(LINE), draw("Gone again")])


def _turn():
    exif = Image.Exif()
    exif[0x0112] = 6
    return encode(draw(LINE).rotate(90, expand=True), "JPEG", exif=exif)


def _put_on_light_page():
    page = draw("A heading in black", size=(700, 400))
    page.paste(draw(LINE, paper="#002b36", ink="#839496", size=(600, 120)), (40, 200))
    return encode(page)


def _encrypt(password):
    writer = PdfWriter(clone_from=io.BytesIO(write_pdf(show(LINE))))
    writer.encrypt(password, "the owner's", algorithm="RC4-128")
    file = io.BytesIO()
    writer.write(file)
    return file.getvalue()


def _scan_sideways(degrees, matrix, page_rotation=0):
    picture = draw(LINE, mode="L").rotate(degrees, expand=True)
    fields = b"/Subtype /Image /Width %d /Height %d /ColorSpace /DeviceGray /BitsPerComponent 8" % picture.size
    return write_pdf(
        b"%b 300 300 cm /I Do" % matrix,
        page=b"/Rotate %d" % page_rotation,
        objects=[pack(picture.tobytes(), fields)],
        resources=b"/XObject << /I 4 0 R >>",
    )


def _save_again():
    writer = PdfWriter(io.BytesIO(write_pdf(show("Hello"))), incremental=True)
    writer.pages[0].rotate(90)
    file = io.BytesIO()
    writer.write(file)
    return file.getvalue()


def _pack_drawing(xml):
    return b"<mxfile><diagram>%b</diagram></mxfile>" % _embed(zlib.compress(quote(xml).encode(), wbits=-15))


def _embed(content, separator=""):
    return separator.join(textwrap.wrap(base64.b64encode(content).decode(), 76)).encode()


IN_HEX = b"<%b>" % f"http://{ADDRESS}/".encode().hex().encode()
READ = {
    **{
        f"a.{name}": lambda name=name: encode(draw(LINE), name)
        for name in ("png", "jpeg", "webp", "avif", "gif", "bmp")
    },
    **{f"frames.{name}": lambda name=name: _animate(name) for name in ("gif", "webp", "png", "tiff", "pdf")},
    "misnamed.txt": lambda: PNG,
    "dark.png": lambda: encode(draw(LINE, paper="#111217", ink="#ccccdc")),
    "panel.png": _put_on_light_page,
    "white-on-nothing.png": lambda: encode(draw(LINE, mode="RGBA", paper=(255, 255, 255, 0), ink="white")),
    "black-on-nothing.png": lambda: encode(draw(LINE, mode="RGBA", paper=(0, 0, 0, 0))),
    "deep.png": lambda: encode(
        draw(LINE, mode="L").convert("I").point(lambda value: value * 200 + 9000).convert("I;16")
    ),
    "sideways.jpg": _turn,
    "between-tiles.png": lambda: encode(draw(LINE, size=(400, 7600), at=(12, 7210))),
    "panorama.png": lambda: encode(draw(LINE, size=(33000, 60), at=(7880, 16))),
    "a.svg": lambda: b'<svg><image href="data:image/png;base64,%b"/></svg>' % _embed(PNG, "&#10;"),
    "a.svgz": lambda: gzip.compress(b'<svg><image href="data:image/png;base64,%b"/></svg>' % _embed(PNG, "\n ")),
    "page.html": lambda: b"<img src=data:image/webp;base64,%b alt>" % _embed(encode(draw(LINE), "WEBP")),
    "a.css": lambda: b"a{background:url(data:image/png;base64,%b)}" % _embed(PNG).replace(b"+", b"%2B"),
    "a.ipynb": lambda: b'{"image/png": "%b"}' % _embed(PNG, "\\n"),
    "a.zip": lambda: _zip({"a.txt": "Hello", "a.png": PNG}),
    "a.tgz": lambda: _tar(PNG),
    "objects.inv": lambda: b"# Sphinx inventory version 2\n#\n#\n#\n" + zlib.compress(LINE.encode() * 9),
    "text.pdf": lambda: write_pdf(show(LINE)),
    "link.pdf": lambda: write_pdf(page=b"/Annots [<< /Subtype /Link /A << /S /URI /URI %b >> >>]" % IN_HEX),
    "xmp.pdf": lambda: write_pdf(catalogue=b"/Metadata 4 0 R", objects=[pack(LINE.encode() * 9, b"/Type /Metadata")]),
    "turned-page.pdf": lambda: _scan_sideways(90, b"60 0 0 520", page_rotation=90),
    "turned-picture.pdf": lambda: _scan_sideways(270, b"0 60 -520 0"),
    "a.drawio": lambda: _pack_drawing(b'<mxCell style="image=data:image/png,%b;"/>' % _embed(PNG)),
    "no-copying.pdf": lambda: _encrypt(""),
    "last-page.pdf": lambda: write_pdf(show(LINE), pages=MAX_PAGES),
}


@pytest.mark.parametrize("name", READ)
def test_an_address_is_found_in_each_kind_of_file(tmp_path, name):
    assert set(list_found(scan(tmp_path, {name: READ[name]()}))) == {ADDRESS}


def _blank_png(width, height):
    return encode(Image.new("1", (width, height)))


def _flicker(frames, size):
    others = [Image.new("1", size, number % 2) for number in range(1, frames)]
    return encode(Image.new("1", size), "TIFF", save_all=True, append_images=others, compression="group4")


UNKNOWN = "a video, or another format that the scan doesn't know"
HUGE_IN_PDF = pack(b"", b"/Subtype /Image /Width 9000 /Height 9000")
UNREAD = {
    "a.mp4": (lambda: VIDEO, UNKNOWN),
    "a.heic": (lambda: b"\0\0\0\x18ftypheic" + bytes(40), UNKNOWN),
    "a.xz": (lambda: b"\xfd7zXZ\0" + bytes(40), UNKNOWN),
    "video.zip": (lambda: _zip({"a.mp4": VIDEO}), UNKNOWN),
    "video.html": (lambda: b'<video src="data:video/mp4;base64,%b">' % _embed(VIDEO), UNKNOWN),
    "a.docx": (lambda: _zip({"[Content_Types].xml": "<Types/>"}), "an Office file"),
    "a.odt": (lambda: _zip({"mimetype": "text"}), "an Office file"),
    "a.drawio": (lambda: _pack_drawing(b"a " * (3 << 20)), "a damaged or huge drawing"),
    "a.rtf": (lambda: rb"{\rtf1 Hello}", "an Office file"),
    "nested.zip": (lambda: _zip({"a.zip": _zip({"a.txt": "Hello"})}), "an archive inside another file"),
    "cut.png": (lambda: PNG[:-900], "a damaged picture"),
    "cut.jpg": (lambda: encode(draw(LINE), "JPEG")[:-900], "a damaged picture"),
    "junk.gif": (lambda: b"GIF89a and nothing", "a damaged picture"),
    "huge.png": (lambda: _blank_png(10_000, MAX_MEGAPIXELS * 100 + 1), "a picture of more than 80 megapixels"),
    "bomb.png": (lambda: _blank_png(14_000, 14_000), "a picture of more than 80 megapixels"),
    "long.tiff": (lambda: _flicker(9, (3000, 3000)), "an animation of more than 80 megapixels in all"),
    "many.tiff": (lambda: _flicker(MAX_PAGES + 1, (8, 8)), "an animation of more than 1,000 frames"),
    "cut.pdf": (lambda: write_pdf(show("Hello"))[:200], "a damaged PDF"),
    "garbled.pdf": (
        lambda: write_pdf(show("Hello")).replace(b"stream\nx\x9c", b"stream\nx\x9c\xff\xff"),
        "a damaged PDF",
    ),
    "edited.pdf": (_save_again, "a PDF that still has its earlier versions"),
    "long.pdf": (lambda: write_pdf(pages=MAX_PAGES + 1), "a PDF of more than 1,000 pages"),
    "pixels.pdf": (lambda: write_pdf(page=b"/Thumb 4 0 R", objects=[HUGE_IN_PDF]), "a PDF with too many pixels"),
    "locked.pdf": (lambda: _encrypt("open sesame"), "a PDF that's encrypted, or has pictures in a rare format"),
    "outlines.pdf": (lambda: write_pdf(b"1 1 m 2 2 l f\n" * 200), "a PDF with a page that only has drawings"),
    "inline.pdf": (lambda: write_pdf(b"BI /W 1 /H 1 /BPC 8 /CS /G ID \0 EI"), "a PDF with an inline picture"),
    "attached.pdf": (lambda: write_pdf(catalogue=b"/AF [<< /EF << >> >>]"), "a PDF with an attachment"),
    "shapes.pdf": (lambda: write_pdf(font=b"/Subtype /Type3"), "a PDF with a font that doesn't tell its letters"),
}


@pytest.mark.parametrize("name", UNREAD)
def test_a_file_that_cannot_be_read_is_unread_and_can_be_approved(tmp_path, name, capfd):
    write, reason = UNREAD[name]
    content = write()
    hits = scan(tmp_path, {name: content})
    assert list_found(hits) == [reason]
    assert hits[0].value == sha256(VIDEO if name == "video.html" else content).hexdigest()
    assert capfd.readouterr() == ("", "")


def test_damage_anywhere_in_a_file_raises_nothing(tmp_path):
    chance = random.Random(1)  # noqa: S311
    tiny = draw("", size=(5, 5))
    samples = [
        _zip({"ä.txt": LINE}),
        _tar(b"a"),
        write_pdf(show("a")),
        *(encode(tiny, name) for name in ("GIF", "PDF")),
    ]
    files = {}
    for number in range(300):
        sample = samples[number % len(samples)]
        at = chance.randrange(8, len(sample))
        files[str(number)] = sample[:at] + chance.randbytes(chance.randrange(4)) + sample[at + chance.randrange(7) :]
    assert "unreadable" in {hit.finding.kind for hit in scan(tmp_path, files)}


def test_a_photo_inside_another_file_may_not_say_where_it_was_taken(tmp_path):
    exif = Image.Exif()
    exif[0x8825] = {1: "N", 2: (10.0, 20.0, 30.0)}
    photo = encode(draw(""), "JPEG", exif=exif)
    in_pdf = b"<< /Length %d >>\nstream\n%b\nendstream" % (len(photo), photo)
    files = {"a.svg": b"base64," + _embed(photo), "a.zip": _zip({"a": photo}), "a.pdf": write_pdf(objects=[in_pdf])}
    assert {hit.finding.file: hit.finding.kind for hit in scan(tmp_path, files)} == dict.fromkeys(files, "position")


def test_a_huge_video_is_unread_without_a_search_of_its_bytes(tmp_path):
    with (tmp_path / "a.mp4").open("wb") as video:
        video.seek(MAX_BYTES)
        video.write(LINE.encode())
    assert list_found(scan(tmp_path, {})) == ["a file of more than 256 MiB"]


def test_what_can_be_read_of_an_unread_file_is_still_searched(tmp_path):
    files = {
        "a.docx": _zip({"[Content_Types].xml": LINE}),
        "b.pdf": write_pdf(show(LINE), catalogue=b"/AF << /EF 1 >>"),
    }
    assert list_found(scan(tmp_path, files)) == [ADDRESS, "an Office file", ADDRESS, "a PDF with an attachment"]


def test_fonts_texts_and_harmless_pictures_pass(tmp_path):
    files = {
        "a.woff2": package_path("theme/assets/fonts/geist-latin.woff2").read_bytes(),
        "a.ttf": b"\0\1\0\0\0\x12\1\0\0\4\0\x20GDEF" + bytes(40),
        "wide.txt": "Hello".encode("utf-16"),
        "latin.txt": "Olá".encode("latin-1"),
        "empty.png": b"",
        "how-to.html": b"<code>data:image/png;base64,iVBORw0KGgoAAAANSUhEUg...</code>",
        "chart.tgz": _tar(b"name: web"),
        "a.ico": encode(Image.new("RGBA", (32, 32)), "ICO"),
        "a.png": screenshot("Grafana 10.4.1 is healthy"),
        "cv.pdf": write_pdf(show("I know Power BI / Tableau")),
    }
    assert scan(tmp_path, files) == []


def test_packed_bytes_spell_no_mailbox_or_short_name_by_chance(tmp_path):
    noise = random.Random(1).randbytes(3 << 20)  # noqa: S311
    video = VIDEO + noise + b"\0\xe9k@vq.de\0acme\0"
    assert list_found(scan(tmp_path, {"a.mp4": video}, [KnownValue("name", "acme", "")])) == [UNKNOWN]


KNOWN = (
    KnownValue("address", ADDRESS, ""),
    KnownValue("address", "10.0.4.21", ""),
    KnownValue("host", "graphs.wrenfield.net", ""),
    KnownValue("domain", "wrenfield.net", ""),
    KnownValue("name", "tax-return", ""),
)


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("Ready 192168742 today", {ADDRESS}),
        ("http://192168.742:9100/metrics", {ADDRESS}),
        ("Ready 192,168.7. 42 today", {ADDRESS}),
        ("Open graphswrenfieldnet now", {"graphs.wrenfield.net", "wrenfield.net"}),
        ("Sent 1921687421 bytes", set()),
        ("Sent 100421 bytes", set()),
        ("Load: 10.15, 10.20, 10.30", set()),
        ("Welcome to the lab. Home Assistant is up", set()),
        ("Open graphs. wrenfield. net now", {"graphs.wrenfield.net", "wrenfield.net"}),
        ("Sent 10,244,100.25 bytes", set()),
        ("Sent 192 168 7 42 bytes", set()),
        ("Open www.wrenfieldnet now", set()),
    ],
)
def test_only_ocr_matches_a_known_value_without_its_punctuation(tmp_path, text, found):
    decisions = Decisions(domains=Choice(publish=("www.wrenfield.net",)))
    files = {"a.png": screenshot(text), "a.html": text.encode(), "a.pdf": write_pdf(show(text))}
    hits = scan(tmp_path, files, KNOWN, decisions)
    assert {(hit.finding.file, hit.value) for hit in hits} == {("a.png", value) for value in found}


@pytest.mark.usefixtures("own_cache")
def test_the_cache_keeps_the_text_and_not_the_verdict(tmp_path):
    assert scan(tmp_path, {"a.png": screenshot("Open graphs.wrenfield.net now")}) == []
    [cached] = (cache_folder() / "media-texts").iterdir()
    written = cached.stat().st_mtime_ns
    assert "graphs.wrenfield.net" in list_found(scan(tmp_path, {}, KNOWN))
    assert cached.stat().st_mtime_ns == written


@pytest.mark.usefixtures("own_cache")
def test_cards_and_the_themes_pictures_are_not_read_but_the_owners_in_their_place_are(tmp_path):
    favicon = (next(list_theme_folders()) / "assets/images/favicon.png").read_bytes()
    origins = Origins(tmp_path, (tmp_path / "docs",), ("assets/cards/",))
    files = {"assets/images/favicon.png": favicon, "assets/cards/home.png": PNG, "es/assets/cards/home.png": PNG}
    assert scan(tmp_path / "site", files, origins=origins) == []
    assert not (cache_folder() / "media-texts").exists()

    own = {"assets/images/favicon.png": PNG, "assets/cards/mine.png": PNG}
    scan(tmp_path / "docs", own)
    hits = scan(tmp_path / "site", own, origins=origins)
    assert sorted(str(hit.finding.place) for hit in hits) == sorted(f"docs/{name}" for name in own)


def test_an_unread_file_has_the_hash_of_its_source_wherever_the_site_puts_it(tmp_path):
    sources = {"blog/posts/a/talk.mp4": b"1", "other/talk.mp4": b"2", "intro.mp4": b"3", "intro.es.mp4": b"4"}
    scan(tmp_path / "docs", {name: VIDEO + end for name, end in sources.items()})
    built = {"blog/a/talk.mp4": b"1", "intro.mp4": b"shrunk", "es/intro.mp4": b"4", "plugin/talk.mp4": b"5"}
    built |= {"fr/intro.mp4": b"shrunk", "img/intro.mp4": b"6", "intro.mp4.gz": b"7"}
    files = {name: VIDEO + end for name, end in built.items()}
    hits = scan(tmp_path / "site", files, origins=Origins(tmp_path, (tmp_path / "docs",)))
    expected = {"docs/blog/posts/a/talk.mp4": b"1", "docs/intro.es.mp4": b"4", "docs/intro.mp4": b"3"}
    expected |= {"plugin/talk.mp4": b"5", "img/intro.mp4": b"6", "intro.mp4.gz": b"7"}
    assert {str(hit.finding.place): hit.value for hit in hits} == {
        place: sha256(VIDEO + end).hexdigest() for place, end in expected.items()
    }
