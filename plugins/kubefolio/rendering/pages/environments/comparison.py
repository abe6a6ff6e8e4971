"""Compare the versions of one application across environments."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from functools import cached_property
from itertools import groupby, product
from typing import Literal

from kubefolio.facts.repository import ApplicationVersions, EnvironmentVersion
from kubefolio.facts.stages import production, promotion
from kubefolio.model.version import COMMIT
from kubefolio.rendering.components.encode import format_day
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, trn
from kubefolio.support.versions import Direction, find_direction

MAX_COLUMNS = 5
"""With more environments, those of a stage share a column."""
_MAX_NAMES_IN_TITLE = 2
_RELEASE = re.compile(r"v?(\d+)")
"""Version numbers that can be counted."""
Progress = Literal["waiting", "ahead", "unordered", "tried", "absent", "same"]
"""Just before production: a newer version, an older one, or neither. Other differences; missing somewhere; none."""


@frozen
class EnvironmentColumns:
    """The environments in the order of promotion."""

    environments: list[list[str]]
    titles: tuple[str, ...]
    production: int | None
    """Index of the column with production, if there is one."""


@frozen
class VersionCell:
    """Neighbouring columns with the same version."""

    span: int
    text: str
    tone: str
    """new, late or absent; else empty."""


def arrange_columns(names: Sequence[str]) -> EnvironmentColumns:
    """Return a column for each environment, or for each stage if there are many."""
    if len(names) > MAX_COLUMNS:
        columns = [list(stage) for _, stage in groupby(names, key=lambda name: promotion(name)[0])]
    else:
        columns = [[name] for name in names]
    final = production(names)
    final_index = next((index for index, column in enumerate(columns) if final in column), None)
    return EnvironmentColumns(columns, tuple(map(_title, columns)), final_index)


def _title(names: Sequence[str]) -> str:
    words = [name.capitalize() if name.isalpha() else name for name in names]
    if len(words) > _MAX_NAMES_IN_TITLE:
        return tr("{name} and {count} more", name=words[0], count=len(words) - 1)
    return ", ".join(words)


class VersionsByColumn:
    """The versions of an application by column. A column's text is empty where it isn't deployed."""

    def __init__(self, application: ApplicationVersions, columns: EnvironmentColumns) -> None:
        self._production = columns.production
        self._versions = [_select_versions(application, names) for names in columns.environments]
        self.texts = [_name_versions(versions) for versions in self._versions]
        self._deployed = [index for index, text in enumerate(self.texts) if text]

    @cached_property
    def progress(self) -> Progress:
        """How the environments differ."""
        if self._production is not None and (in_production := self.texts[self._production]):
            earlier = [index for index in self._deployed if index < self._production]
            if earlier and self.texts[earlier[-1]] != in_production:
                directions = _find_directions(self._versions[self._production], self._versions[earlier[-1]])
                if "upgraded" in directions:
                    return "waiting"
                return "ahead" if directions == {"downgraded"} else "unordered"
        if len({text for text in self.texts if text}) > 1:
            return "tried"
        return "same" if all(self.texts) else "absent"

    def list_cells(self) -> Iterator[VersionCell]:
        """Yield a cell for each run of equal neighbours."""
        for text, run in groupby(range(len(self.texts)), key=lambda index: self.texts[index]):
            indexes = list(run)
            yield VersionCell(len(indexes), text or tr("Not here"), self._choose_tone(text, indexes))

    def _choose_tone(self, text: str, indexes: list[int]) -> str:
        if not text:
            return "absent"
        if self.progress == "waiting" and self._production in indexes:
            return "late"
        if self.progress == "ahead":
            return "new" if self._production in indexes else ""
        reference = self._deployed[-1] if self._production is None else self._production
        if self.progress != "absent" and text != self.texts[reference]:
            return "new"
        return ""

    def explain(self, now: datetime | None) -> str:
        """Return how many versions production is behind, or an earlier environment ahead, and since when."""
        if self.progress not in ("waiting", "unordered", "tried"):
            return ""
        last = self._deployed[-1]
        old = self.texts[last]
        new = next(text for text in reversed(self.texts) if text and text != old)
        if COMMIT.fullmatch(new) and not COMMIT.fullmatch(old):
            return tr("A commit, not a release")
        times = [version.superseded_at for version in self._versions[last] if version.superseded_at]
        day = format_day(min(times), now) if times else ""
        directions = _find_directions(self._versions[last], self._versions[self.texts.index(new)])
        releases = 0 if directions == {"changed"} else _count_releases(old, new)
        if not releases and "upgraded" not in directions:
            return tr("Different since {day}", day=day) if day else ""
        return _describe_distance(releases, day, is_late=self.progress == "waiting")


def _select_versions(application: ApplicationVersions, environments: Sequence[str]) -> list[EnvironmentVersion]:
    by_environment = {str(version.environment): version for version in application.versions}
    return [by_environment[name] for name in environments if name in by_environment]


def _find_directions(versions: Sequence[EnvironmentVersion], others: Sequence[EnvironmentVersion]) -> set[Direction]:
    """Return the directions from each of the versions to each different one among the others."""
    pairs = product(map(_name_version, versions), map(_name_version, others))
    return {find_direction(old, new) for old, new in pairs if old != new}


def _name_versions(versions: Iterable[EnvironmentVersion]) -> str:
    return ", ".join(dict.fromkeys(map(_name_version, versions)))


def _name_version(declared: EnvironmentVersion) -> str:
    if not declared.version:
        return tr("Not named")
    if declared.is_of_chart:
        return tr("Chart {version}", version=declared.version)
    return declared.version[:7] if COMMIT.fullmatch(declared.version) else declared.version


def _count_releases(old: str, new: str) -> int:
    """Return the number of releases from one version to another; 0 if they can't be counted."""
    old_number = _RELEASE.fullmatch(old)
    new_number = _RELEASE.fullmatch(new)
    if not old_number or not new_number:
        return 0
    return int(new_number[1]) - int(old_number[1])


def _describe_distance(releases: int, day: str, *, is_late: bool) -> str:
    if not releases and not day:
        return ""
    if not releases:
        return tr("Behind since {day}", day=day) if is_late else tr("Ahead since {day}", day=day)
    if is_late == (releases > 0):
        distance = trn("{count} version behind", "{count} versions behind", abs(releases))
    else:
        distance = trn("{count} version ahead", "{count} versions ahead", abs(releases))
    return tr("{distance}, since {day}", distance=distance, day=day) if day else distance
