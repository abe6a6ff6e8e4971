"""Count the private pages that name something that's gone. A public build doesn't render them, so it reads them."""

from collections.abc import Iterator

from kubefolio.authoring.cross_links import CrossLinks
from kubefolio.authoring.named_measures import find_measures
from kubefolio.authoring.page_files import PAGE_SUFFIXES, name_original, read_leniently
from kubefolio.authoring.page_macros import list_blocks
from kubefolio.authoring.reference_blocks import ReferenceBlocks
from kubefolio.authoring.unpublished.left_out import LeftOut
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.support.page_text import blank_todos
from kubefolio.support.problems import Problem, Severity


def judge_private_pages(left_out: LeftOut, links: CrossLinks, blocks: ReferenceBlocks) -> Iterator[Problem]:
    """Yield advice with the number of private pages that name an application or a namespace that's gone, if any.

    It names no page, because the log may be public.
    """
    stale = set()
    for path in left_out.private & left_out.withheld:  # none on the private site
        if path.endswith(PAGE_SUFFIXES):
            text = blank_todos(read_leniently(left_out.docs / path))
            if any(_check_names(text, path, links, blocks)):
                stale.add(name_original(path))
    if stale:
        pages = "1 private page names" if len(stale) == 1 else f"{len(stale)} private pages name"
        text = f"{pages} an application or a namespace that's gone. To see each line: kubefolio serve"
        yield Problem(Severity.ADVICE, text, is_counted=False)


def _check_names(text: str, path: str, links: CrossLinks, blocks: ReferenceBlocks) -> Iterator[bool]:
    """Yield for each application and namespace in a page's links, measures and blocks whether it's surely wrong."""
    is_wrong = links.names.is_wrong
    yield from map(is_wrong, links.list_names(text, path))
    for measure in map(parse_measure_name, find_measures(text)):
        if measure.application:
            yield is_wrong(measure.application, measure.cluster)
    for _, options in list_blocks(text):
        cluster = "".join(options.get("cluster", ()))
        for option in ("name", "application", "applications"):
            yield from (is_wrong(name, cluster) for name in options.get(option, ()))
        yield from map(blocks.lacks_namespace, options.get("namespace", ()))
