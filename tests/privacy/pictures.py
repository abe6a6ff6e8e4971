"""Pictures and PDFs with a given text."""

import zlib
from io import BytesIO

from PIL import Image, ImageDraw

from kubefolio.rendering.portfolio.picture import find_font


def draw(text, *, paper="white", ink="black", size=(520, 60), mode="RGB", at=(12, 16)):
    picture = Image.new(mode, size, paper)
    ImageDraw.Draw(picture).text(at, text, font=find_font("geist-latin", 20, 400), fill=ink)
    return picture


def encode(picture, file_format="PNG", **options):
    file = BytesIO()
    picture.save(file, file_format, **options)
    return file.getvalue()


def screenshot(text):
    return encode(draw(text))


def write_pdf(
    instructions=b"", *, page=b"", catalogue=b"", font=b"/Subtype /Type1", resources=b"", pages=1, objects=()
):
    """Return a PDF whose pages are all alike. Its further `objects` are numbered from 4."""
    font = b"<< /Type /Font %b /BaseFont /Helvetica >>" % font
    resources = b"/Resources << /Font << /F %b >> %b >>" % (font, resources)
    page = b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 3 0 R %b %b >>" % (page, resources)
    kids = b" ".join(b"%d 0 R" % (4 + len(objects) + number) for number in range(pages))
    bodies = [
        b"<< /Type /Catalog /Pages 2 0 R %b >>" % catalogue,
        b"<< /Type /Pages /Kids [%b] /Count %d >>" % (kids, pages),
        pack(instructions),
        *objects,
        *[page] * pages,
    ]
    data = bytearray(b"%PDF-1.7\n")
    table = b"xref\n0 %d\n0000000000 65535 f \n" % (len(bodies) + 1)
    for number, body in enumerate(bodies, 1):
        table += b"%010d 00000 n \n" % len(data)
        data += b"%d 0 obj\n%b\nendobj\n" % (number, body)
    return b"%b%btrailer\n<< /Size %d /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n" % (
        data,
        table,
        len(bodies) + 1,
        len(data),
    )


def pack(content, fields=b""):
    """Return a compressed stream, which a search of the file's bytes can't read."""
    packed = zlib.compress(content)
    return b"<< %b /Filter /FlateDecode /Length %d >>\nstream\n%b\nendstream" % (fields, len(packed), packed)


def show(text):
    return b"BT /F 12 Tf 72 700 Td (%b) Tj ET" % text.encode()
