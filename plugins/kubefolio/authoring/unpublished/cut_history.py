"""Notice a clone that lacks the commits which tell whether a page used to be private."""

from pathlib import Path

from kubefolio.authoring.unpublished.private_commits import read_git
from kubefolio.support.files import read_if_there
from kubefolio.support.git_ignore import is_in_repository

_SHALLOW = (
    "this clone is shallow, so nothing tells whether a page used to be private. Run: git fetch --unshallow. "
    'On GitHub, set fetch-depth: 0, on GitLab GIT_DEPTH: "0", and in the chart\'s values git.depth: 0'
)
_FILTERED = (
    "this clone has a filter, so nothing tells whether a page used to be private. "
    "Clone it again without --filter. On GitHub, remove the options filter and sparse-checkout"
)


def describe_cut_history(docs: Path) -> str:
    """Return why a clone lacks some of the pages' past, and how to get it; empty if it has all, or they have none."""
    if not is_in_repository(docs.resolve()):
        return ""
    if read_git(docs, "config", "--get-regexp", r"^remote\..*\.promisor$", "true"):
        reason = _FILTERED
    elif _is_head_cut(docs):
        reason = _SHALLOW
    else:
        return ""
    return reason if read_git(docs, "ls-files", "--", ".") else ""


def _is_head_cut(docs: Path) -> bool:
    """Return whether the commits before HEAD are cut off. A shallow fetch of another branch doesn't do that."""
    ends = read_if_there(docs / read_git(docs, "rev-parse", "--git-path", "shallow"))
    if not ends:
        return False
    return any(root.encode() in ends for root in read_git(docs, "rev-list", "--max-parents=0", "HEAD").split())
