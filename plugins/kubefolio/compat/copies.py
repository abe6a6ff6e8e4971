"""How the Markdown copies became files of MkDocs until 1.8."""

from typing import Any

from kubefolio.core.cache import Results
from kubefolio.engines.mkdocs.files import generate_file
from kubefolio.engines.mkdocs.generated import GeneratedPage
from kubefolio.engines.mkdocs.other_plugins import find_encrypting
from kubefolio.engines.to_markdown import convert_page
from kubefolio.rendering.portfolio.seo import LLMS


def add_markdown(files: Any, config: Any) -> None:  # noqa: ANN401  # MkDocs' Files and its configuration
    """Add each page as Markdown, and link to those files in `llms.txt`."""
    if find_encrypting(config):
        return
    root = config.site_url or "/"
    listing = files.get_file_from_path(LLMS)
    listed_texts = {}  # by their place in the listing
    index = listing.content_string if listing else ""
    linked_index = index
    for page in [file.page for file in files.documentation_pages() if file.page and file.page.content]:
        path = f"{page.file.dest_uri.removesuffix('html')}md"
        text = convert_page(page.content, Results(), is_generated=isinstance(page, GeneratedPage))
        copy = generate_file(config, f"{path}.txt", text)
        copy.dest_uri = path  # a source of this name would be a page
        files.append(copy)
        link = f"]({root}{page.url})"
        if link in index:
            listed_texts[index.index(link)] = text
            linked_index = linked_index.replace(link, f"]({root}{path})")
    if listing:
        listing.content_string = linked_index
        full_text = "\n".join(text for _, text in sorted(listed_texts.items()))
        files.append(generate_file(config, "llms-full.txt", full_text))
