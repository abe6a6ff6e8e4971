"""A released name from when a preview changed the owner's pages again after it had written them."""

from pathlib import Path

from kubefolio.engines.zensical.language import Language
from kubefolio.engines.zensical.preview import choose_stamp
from kubefolio.engines.zensical.workspace import name_docs


def catch_up(project: Path, before: Language, now: Language) -> None:
    """Have all pages rendered again if their data or options have changed."""
    docs = project / name_docs(now.config)
    if stamp := choose_stamp(before, now):
        for page in now.written.values():
            with (docs / page.src_uri).open("a", encoding="utf-8") as file:
                file.write(stamp)
