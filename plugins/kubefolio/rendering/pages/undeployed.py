"""Name the folders that nothing deploys, in few enough words to read. Only private facts have any."""

import posixpath
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.repository import UndeployedFolder
from kubefolio.model.declared import list_undeployed
from kubefolio.rendering.components.encode import fill, sentence
from kubefolio.rendering.components.links import DATA, relative
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import name_first
from kubefolio.support.language import tr, trn

_MAX_NAMED = 10
_MAX_CONTENTS = 4


class FolderGroup(NamedTuple):
    """One folder that nothing deploys, or several below a common one."""

    path: str
    members: list[UndeployedFolder]

    @property
    def label(self) -> str:
        """Return the path, with what's in it."""
        first, *others = self.members
        if others:
            return trn("{path} ({count} folder)", "{path} ({count} folders)", len(self.members), path=self.path)
        return f"{self.path} ({name_first(first.contents, _MAX_CONTENTS)})" if first.contents else self.path


def group_folders(folders: Sequence[UndeployedFolder], most: int) -> list[FolderGroup]:
    """Return at most `most` groups, unless the top level has more. Small groups are opened first, like `bootstrap`."""
    groups = _divide(folders, depth=0)
    while True:
        divided = [(_divide(group.members, group.path.count("/") + 1), group) for group in groups if group.members[1:]]
        parts, whole = min(divided, key=lambda pair: len(pair[0]), default=([], None))
        if whole is None or len(groups) - 1 + len(parts) > most:
            return sorted(groups, key=lambda group: group.path)
        groups.remove(whole)
        groups += parts


def _divide(folders: Sequence[UndeployedFolder], depth: int) -> list[FolderGroup]:
    """Group folders by the part of their path at this depth."""
    by_part = defaultdict[tuple[str, ...], list[UndeployedFolder]](list)
    for folder in folders:
        by_part[tuple(folder.path.split("/")[: depth + 1])].append(folder)
    groups = []
    for members in by_part.values():
        common = posixpath.commonpath([member.path for member in members])
        groups.append(FolderGroup(common or ".", members))
    return groups


def name_undeployed(folders: Sequence[UndeployedFolder]) -> str:
    """Return a short list of folders, with archives and tests last."""
    current = [folder for folder in folders if not folder.is_set_aside]
    groups = group_folders(current, _MAX_NAMED)
    groups += group_folders([folder for folder in folders if folder.is_set_aside], _MAX_NAMED - len(groups))
    return name_first([group.label for group in groups], _MAX_NAMED + _MAX_CONTENTS)


def render_undeployed(page_data: PageData, page: str) -> Markup:
    """Return a notice with the folders that the owner may miss; empty without any.

    Those that Git leaves out on purpose would be a notice forever, so they're only in the whole list that it links to.
    """
    folders = list_undeployed(page_data.facts)
    has_whole_list = page_data.site.places.has(DATA)
    if has_whole_list:
        folders = tuple(folder for folder in folders if not (folder.is_set_aside or folder.is_excluded))
    if not folders:
        return Markup()
    text = sentence(
        "Left out, because nothing was found that deploys them: {folders}.", folders=name_undeployed(folders)
    )
    more = Markup()
    if has_whole_list:
        more = Markup(' <a href="{}">{}</a>').format(relative(page, DATA), tr("Do you apply one by hand?"))
    return fill('<p class="kf-notice kf-unread">{}{}</p>', text, more)
