"""Generated files that other plugins can treat like any other."""

from __future__ import annotations

import shutil
import tempfile
import weakref
from functools import cached_property
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File

from kubefolio.rendering.pages.base import Document


class _GeneratedFile(File):
    """A file in memory, which is only saved if a plugin asks for its path."""

    document: Document

    @cached_property
    def _content(self) -> str | bytes | None:  # type: ignore[override]  # a page's text, if a plugin asks for it
        return self.document.content

    @cached_property
    def abs_src_path(self) -> str:
        folder = tempfile.mkdtemp(prefix="kubefolio-")
        weakref.finalize(self, shutil.rmtree, folder, ignore_errors=True)
        # Not `index.md`: plugins that link by a file's name would find the owner's ambiguous.
        path = Path(folder, self.src_uri.replace("/", "-"))
        path.write_bytes(self.content_bytes)
        return str(path)

    def copy_file(self, dirty: bool = False) -> None:  # noqa: FBT001, FBT002  # as in MkDocs
        """Write the file as bytes: on Windows, MkDocs would give text CRLF. From then on, it's read from there."""
        self._content = self.content_bytes
        super().copy_file(dirty)
        self._content = None
        self.abs_src_path = self.abs_dest_path


def generate_file(config: MkDocsConfig, path: str, content: str | bytes | Document) -> File:
    """Return a new file of the site, for a path below docs/."""
    file = _GeneratedFile.generated(config, path, content="" if isinstance(content, Document) else content)
    if isinstance(content, Document):
        vars(file)["document"] = content
        del vars(file)["_content"]
    del file.abs_src_path  # MkDocs has set it to None
    return file
