"""Decide which of the owner's files a build leaves out: drafts, excluded pages, and on a public site private files."""

from collections.abc import Iterable
from pathlib import Path

from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.overrides import read_overrides
from kubefolio.core.errors import PageError
from kubefolio.core.frozen import frozen
from kubefolio.core.page_text import list_todos, remove_todos
from kubefolio.pipeline.callbacks import Uncounted
from kubefolio.pipeline.own_pages.addresses import list_main_pages, list_post_addresses
from kubefolio.pipeline.own_pages.application_names import ApplicationNames
from kubefolio.pipeline.own_pages.draft_links import unlink_drafts
from kubefolio.pipeline.own_pages.private import PrivateFiles
from kubefolio.pipeline.own_pages.stories import SiteFile, name_source
from kubefolio.pipeline.own_pages.written import list_unpublished
from kubefolio.pipeline.policy import Policy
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

    def unlink(self, markdown: str, path: str) -> str:
        """Return the page at a path in docs/, with its links to these files as plain text."""
        return unlink_drafts(markdown, path, self.unpublished | self.withheld, self.site_url)

    def find_private_pages(self, written: Iterable[SiteFile]) -> frozenset[str]:
        """Return the paths of the pages that are read from a private file."""
        return frozenset(page.src_uri for page in written if name_source(page, self.docs) in self.private)


def choose_files(setup: Setup, main: Setup | MeasuredSite, policy: Policy, report: ReportProblems) -> LeftOut:
    """Return what a site leaves out. `main` is the site that it translates, or else itself.

    Raises:
        PageError: it's unclear whether a file is private.
    """
    shows_drafts = policy.is_serving and read_overrides().get("edition") != "public"
    unpublished = list_unpublished(setup.config_file, shows_drafts=shows_drafts)
    files = PrivateFiles(setup.config_file, unpublished, main.settings.private_docs)
    if files.mistakes:
        raise PageError("\n".join(sorted(files.mistakes)))
    report(Problem(Severity.ADVICE, Uncounted(text)) for text in files.list_advice())
    private = frozenset(files.paths)
    withheld = frozenset[str]()
    if not main.site.is_private:
        unpublished |= private
        addresses = files.list_addresses(list_main_pages(setup.site.places.folder, setup.settings.clusters))
        withheld = private | addresses | list_post_addresses(setup.config_file, private)
    main_config = files.config if main is setup else read_config(main.config_file)
    return LeftOut(unpublished, withheld, private, files.docs, str(main_config.get("site_url") or ""))


def leave_out_todos(markdown: str, path: str, names: ApplicationNames, report: ReportProblems) -> str:
    """Return the page at a path in docs/ without its `TODO:` paragraphs, and note each in the log."""
    body = f"\n{markdown}"  # a rule in the first line begins no front matter
    for line in list_todos(body):
        quoted = line if names.may_quote else "a TODO: note"
        report([Problem(Severity.NOTE, f"docs/{names.mask_path(path)}: left out: {quoted}")])
    return remove_todos(body)[1:]
