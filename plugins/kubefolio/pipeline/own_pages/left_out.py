"""Decide which of the owner's files a build leaves out: drafts, excluded pages, and on a public site private files."""

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.overrides import read_overrides
from kubefolio.core.errors import PageError
from kubefolio.core.frozen import frozen
from kubefolio.core.page_text import list_todos, remove_todos
from kubefolio.core.terminal import is_owners_terminal, plain
from kubefolio.pipeline.callbacks import Uncounted
from kubefolio.pipeline.own_pages.addresses import list_main_pages, list_post_addresses
from kubefolio.pipeline.own_pages.application_names import ApplicationNames
from kubefolio.pipeline.own_pages.attachments import remove_unused
from kubefolio.pipeline.own_pages.draft_links import unlink_drafts
from kubefolio.pipeline.own_pages.private import PrivateFiles
from kubefolio.pipeline.own_pages.private_moves import MoveFinder
from kubefolio.pipeline.own_pages.private_patterns import OPTION
from kubefolio.pipeline.own_pages.stories import SiteFile, name_source
from kubefolio.pipeline.own_pages.written import list_unpublished
from kubefolio.pipeline.policy import Policy
from kubefolio.pipeline.reading.last_data import find_last_data
from kubefolio.pipeline.rules import Problem, ReportProblems, Severity
from kubefolio.pipeline.steps import MeasuredSite, Setup


@frozen
class LeftOut:
    """The files in docs/ that a build doesn't publish."""

    unpublished: frozenset[str] = frozenset()
    """Their paths."""
    withheld: frozenset[str] = frozenset()
    """The paths and addresses of the private files among them."""
    private: frozenset[str] = frozenset()
    """The paths of the private files, also if this is the private site, which has them."""
    docs: Path = Path("docs")
    site_url: str = ""
    """How an absolute link to a file begins."""
    attachments: frozenset[str] = frozenset()
    """The paths of the files that the engine gets, but that only stay if the built site refers to them."""

    @property
    def unmentioned(self) -> frozenset[str]:
        """Return the attachments whose name is in none of the owner's public files."""
        return self.attachments & self.private

    def unlink(self, markdown: str, path: str) -> str:
        """Return the page at a path in docs/, with its links to these files as plain text."""
        return unlink_drafts(markdown, path, self.unpublished | self.withheld, self.site_url)

    def find_private_pages(self, written: Iterable[SiteFile]) -> frozenset[str]:
        """Return the paths of the pages that are read from a private file."""
        return frozenset(page.src_uri for page in written if name_source(page, self.docs) in self.private)

    def remove_attachments(self, built: Path) -> Iterator[Problem]:
        """Delete the attachments that a built site doesn't need, and yield a line that says so."""
        removed = remove_unused(built, self.docs, self.attachments, self.site_url) if self.attachments else []
        if removed:
            text = (
                f"left out what private pages mention or lie beside: {_name_files(removed)}. "
                f"To publish a file, link to it from a public page, or add !/ITS/PATH to '{OPTION}'"
            )
            yield Problem(Severity.ADVICE, Uncounted(text))


def _name_files(paths: Sequence[str]) -> str:
    """Return paths in docs/ for the owner's terminal, and only their number for a log."""
    if is_owners_terminal():
        return ", ".join(f"docs/{plain(path)}" for path in paths)
    return f"{len(paths)} {'file' if len(paths) == 1 else 'files'} (named only in a terminal)"


def choose_files(setup: Setup, main: Setup | MeasuredSite, policy: Policy, report: ReportProblems) -> LeftOut:
    """Return what a site leaves out. `main` is the site that it translates, or else itself.

    Raises:
        PageError: it's unclear whether a public site may have a file.
    """
    shows_drafts = policy.is_serving and read_overrides().get("edition") != "public"
    unpublished = list_unpublished(setup.config_file, shows_drafts=shows_drafts)
    files = PrivateFiles(setup.config_file, unpublished, main.settings.private_docs)
    advice = list(files.list_advice())
    mistakes = [*sorted(files.mistakes), *_describe_moved(files, main, policy)]
    if mistakes and not main.site.is_private:
        raise PageError("\n".join(mistakes))
    advice += (f"{mistake}. Until then, the public site can't be built" for mistake in mistakes)
    report(Problem(Severity.ADVICE, Uncounted(text)) for text in advice)
    private = frozenset(files.paths)
    withheld = frozenset[str]()
    attachments = frozenset[str]()
    if not main.site.is_private:
        attachments = frozenset(files.attachments)
        if policy.is_serving and main.settings.engine == "zensical":  # its preview is never a finished site
            attachments -= private
        unpublished |= private - attachments
        addresses = files.list_addresses(list_main_pages(setup.site.places.folder, setup.settings.clusters))
        withheld = (private - attachments) | addresses | list_post_addresses(setup.config_file, private)
    main_config = files.config if main is setup else read_config(main.config_file)
    return LeftOut(unpublished, withheld, private, files.docs, str(main_config.get("site_url") or ""), attachments)


def _describe_moved(files: PrivateFiles, site: Setup | MeasuredSite, policy: Policy) -> Iterator[str]:
    """Yield a line for each pattern or folder whose pages seem to have moved."""
    config_file = site.config_file
    folders = filter(None, (find_last_data(config_file.resolve()), policy.last_data))  # a pod only keeps the second
    finder = MoveFinder(config_file.parent, files, [folder / "docs.json" for folder in folders])
    moved = finder.find_moved(with_git=not site.site.is_private)  # a preview shouldn't wait for a long history
    if not moved:
        finder.remember()
    for rule, pages in moved.items():
        yield (
            f"what was private under '{rule}' seems to be public now: {_name_files(pages)}. "
            f"Undo the change, or list the files in '{OPTION}'. "
            "To publish them, write 'private: false' in each page, or in their folder's .meta.yml"
        )


def leave_out_todos(markdown: str, path: str, names: ApplicationNames, report: ReportProblems) -> str:
    """Return the page at a path in docs/ without its `TODO:` paragraphs, and note each in the log."""
    body = f"\n{markdown}"  # a rule in the first line begins no front matter
    for line in list_todos(body):
        quoted = line if names.may_quote else "a TODO: note"
        report([Problem(Severity.NOTE, f"docs/{names.mask_path(path)}: left out: {quoted}")])
    return remove_todos(body)[1:]
