"""The owner's pictures, PDFs and other files that aren't plain text."""

from contextlib import suppress

from kubefolio.authoring.page_files import is_hidden, list_docs
from kubefolio.config.mkdocs_yml import list_plugins
from kubefolio.config.project import Project
from kubefolio.privacy.decoding import Unreadable, read_blocks
from kubefolio.privacy.media.formats import may_have_media
from kubefolio.privacy.media.origins import Origins
from kubefolio.rendering.portfolio.seo import CARDS

_MATERIAL_CARDS = "assets/images/social"


def find_origins(project: Project) -> Origins:
    """Return what the scan needs to trace a file of the site, and to tell the cards for link previews."""
    card_folders = [CARDS]
    for name, options in list_plugins(project.config).items():
        if name.removeprefix("material/").partition("/")[0] == "social":  # a second one is called `social/NAME`
            folder = options.get("cards_dir") if isinstance(options, dict) else None
            card_folders.append(f"{str(folder or _MATERIAL_CARDS).strip('/')}/")
    return Origins(project.folder, tuple(project.published_folders), tuple(card_folders))


def has_media(project: Project) -> bool:
    """Return whether the owner has a file that only the scan of a built site can judge."""
    files = (folder / path for folder in project.published_folders for path in list_docs(folder) if not is_hidden(path))
    with suppress(Unreadable):
        return any(may_have_media(block.data) for file in files for block in read_blocks(file))
    return True
