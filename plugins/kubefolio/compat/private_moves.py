"""`MoveFinder`, as released in 1.7.0."""

from collections import defaultdict
from collections.abc import Collection
from pathlib import Path, PurePosixPath

from kubefolio.pipeline.own_pages.once_private import OncePrivate
from kubefolio.pipeline.own_pages.private import PrivateFiles
from kubefolio.pipeline.own_pages.private_patterns import match_patterns


class MoveFinder:
    """Finds the unmarked files that used to be private."""

    def __init__(self, site: Path, files: PrivateFiles, memories: Collection[Path]) -> None:
        """Take the folder of `mkdocs.yml`, its private files, and the files that keep the last build."""
        self._files = files
        self._arguments = (site / "mkdocs.yml", files, list(memories))

    def find_moved(self, *, with_git: bool = True) -> dict[str, list[str]]:
        """Return the files that each pattern or folder has lost."""
        past = OncePrivate(*self._arguments, with_git=with_git)
        moved = defaultdict(list)
        for path in sorted(past.exposed & self._files.unmarked):
            origin = PurePosixPath(past.origins[path])
            marked = (each for each in origin.parents if f"{each}/{self._files.meta_name}" in past.origins)
            patterns = (rule for rule in self._files.patterns.rules if match_patterns([rule], [str(origin)]))
            moved[next(patterns, f"/{next(marked, origin.parent)}/")].append(path)
        return dict(moved)

    def remember(self) -> None:
        """Keep today's files for the next build."""
        OncePrivate(*self._arguments, with_git=False).remember(is_stopped=False)
