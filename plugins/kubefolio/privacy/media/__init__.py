"""What the scan can't read as plain bytes: pictures, PDFs and other binary files.

`formats.read_media` turns such a file into texts, and says which parts of it stay *unread*. An unread file stops a
public build until its owner approves it. `origins` finds the owner's file behind one in the site.

Pillow, pypdf and Tesseract are only imported for a file whose text isn't in the cache.
"""
