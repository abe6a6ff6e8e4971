"""The released members of `Content`, `CrossLinks` and `FileUses` that the product no longer calls.

Loading their modules loads this one, which therefore can't import them.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any


def _forward_to_left_out(name: str) -> property:
    def replace_paths(content: Any, paths: Any) -> None:
        content.left_out = replace(content.left_out, **{name: paths})

    return property(lambda content: getattr(content.left_out, name), replace_paths)


class _ResultMethods:
    """Lends its members to `Content`."""

    unpublished = _forward_to_left_out("unpublished")
    withheld = _forward_to_left_out("withheld")

    @property
    def reported(self: Any) -> Any:
        """Return the problems of this build so far, with those of its translations."""
        return self.log.reported

    @reported.setter
    def reported(self: Any, problems: tuple[Any, ...]) -> None:
        self.log.reported = problems

    def listen(self: Any, on_problem: Callable[[Any], None]) -> None:
        """Have each problem passed to a function as soon as it's known."""
        self.log.on_problem = on_problem

    def list_warnings(self: Any) -> Any:
        """Return what the owner should know about a build that succeeded."""
        return self.log.list_warnings()

    @property
    def has_recent_facts(self: Any) -> Any:
        """Return whether the facts were read within the `refresh` time."""
        return bool(self.results) and (self.given or self).kept.has_recent_facts(self.settings)

    def expire(self: Any) -> None:
        """Let the next build of a preview read the sources again."""
        self.kept.expire()

    def may_serve(self: Any, site: Path, pages: Sequence[str]) -> bool:
        """Return whether a preview's next scan will find nothing in some hand-written pages of a built site."""
        if self.site.is_private:
            return True
        if not self.kept.has_facts_for(self.measured):
            return False
        return not (pages and self.scan(site, (), only=pages).total)

    @property
    def variables(self: Any) -> dict[str, object]:
        """Return the variables of the home page."""
        return {name: value for name, value in self.list_variables(str).items() if name in ("facts", "clusters")}


class _LinkMethods:
    """Lends its method to `CrossLinks`."""

    def find_read_from(self: Any, files: Collection[str]) -> frozenset[str]:
        """Return the paths of the pages that are read from one of these files in docs/."""
        return frozenset(path for path in self._written if self._name_source(path) in files)


class _UseMethods:
    """Lends its methods to `FileUses`. A mention of a file's name now counts as a link to it."""

    def list_linked(self: Any, sources: Iterable[str], among: Collection[str], *, are_private: bool = False) -> Any:  # noqa: ARG002
        """Return the files among some that the sources name, directly or through each other."""
        return self.list_mentioned(sources, among)

    def find_links(self: Any, text: str, source: str, names: Iterable[str]) -> Iterator[str]:  # noqa: ARG002
        """Yield the files with one of these names that a text refers to."""
        wanted = set(names)
        return (path for path in self._find_names(text) if path.rpartition("/")[2] in wanted)
