"""Look up the names in the `applications` option, before redaction replaces them."""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from kubefolio.collect.stated.name_filter import NO_NAMES, NameFilter
from kubefolio.collect.stated.stated_names import StatedNames, has_real_names
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction, StatedApplications
from kubefolio.facts.image import parse_image
from kubefolio.model.applications import Application, list_units
from kubefolio.privacy.aliases import ALIAS
from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore

_Place = tuple[str, str]


def state_applications(
    facts: FactSet,
    stated: StatedApplications,
    report: ReportProblems = ignore,
    name_filter: NameFilter = NO_NAMES,
    clusters: Sequence[str] = (),
) -> FactSet:
    """Return the facts with the owner's corrections. A public snapshot keeps those whose names have aliases."""
    if stated == StatedApplications():
        return replace(facts, splits=None, corrections=()) if facts.splits or facts.corrections else facts
    bare = replace(facts, splits=stated.splits, corrections=())
    known = attempt(lambda: list_units(bare))
    if isinstance(known, Missing):
        return replace(facts, splits=stated.splits)
    aliased = [correction for correction in facts.corrections if ALIAS.search(repr(correction))]
    if aliased or any(ALIAS.search("/".join(_place(application))) for application in known):
        report = ignore  # an entry may name a workload or an image that has an alias
        name_filter = NO_NAMES
    names = StatedNames(known, name_filter, clusters, is_complete=has_real_names(facts))
    corrector = _Corrector(known, names, report, name_filter)
    for name, parts in stated.split.items():
        corrector.check_split(name, parts)
    for name, new_name in stated.rename.items():
        corrector.rename(name, new_name)
    for name, others in stated.merge.items():
        corrector.merge(name, others)
    for name, image in stated.version.items():
        corrector.choose_image(name, image)
    corrections = corrector.corrections | {correction.application: correction for correction in aliased}
    return replace(bare, corrections=tuple(corrections.values()))


def _place(application: Application) -> _Place:
    return application.namespace, application.name


class _Corrector:
    """Collects corrections, and warns of those that can't apply."""

    def __init__(
        self, known: Sequence[Application], names: StatedNames, report: ReportProblems, name_filter: NameFilter
    ) -> None:
        self.corrections: dict[_Place, Correction] = {}
        self._known = known
        self._report = report
        self._name_filter = name_filter
        self._names = names
        self._taken = set(map(_place, known))
        self._merged_into: dict[Application, Application] = {}

    def _find(self, name: str, option: str, key: str = "") -> Application | None:
        try:
            meant = [each for each in self._names.find(name) if isinstance(each, Application)]
        except SettingsError as error:
            self._skip(option, key, str(error))
            return None
        return self._merged_into.get(meant[0], meant[0]) if meant else None

    def _list_copies(self, application: Application) -> list[Application]:
        """Return an application in each of its environments."""
        return [other for other in self._known if _place(other) == _place(application)]

    def _skip(self, option: str, key: str, problem: str) -> None:
        """Report an entry of the option that can't apply."""
        self._report([Problem(Severity.UPKEEP, f"applications.{self._name_filter.locate(option, key)}: {problem}")])

    def _explain_part(self, whole: Application, kind: str, written: str, known: Iterable[str], source: str) -> str:
        is_public = all(
            self._name_filter.may_say("/".join(_place(part))) for part in (whole, *self._list_merged(whole))
        )
        return self._name_filter.explain_unknown(kind, written, known if is_public else (), source)

    def _change(self, application: Application, **fields: object) -> None:
        place = _place(application)
        self.corrections[place] = replace(self.corrections.get(place) or Correction(place), **fields)

    def _list_merged(self, application: Application) -> list[Application]:
        return [other for other, whole in self._merged_into.items() if whole is application]

    def check_split(self, name: str, parts: Sequence[str]) -> None:
        """Warn of parts that haven't become applications."""
        done = {part.name for part in self._known if name.rpartition("/")[2] in part.former_names}
        lacking = [part for part in parts if part not in done]
        whole = self._find(name, "split") if lacking else None
        if whole and name not in (whole.name, "/".join(_place(whole))):
            # A split decides which applications there are, so it comes before their other names.
            self._skip("split", name, f"this option needs the full name. Write {self._name_filter.mask(whole.name)}")
        elif whole:
            names: list[str] = [workload.name for workload in whole.workloads]
            names = names or [parse_image(image).name for image in whole.images]
            for part in lacking:
                others = (other for other in names if other != part)
                self._skip("split", name, self._explain_part(whole, "workload", part, others, "its manifest"))

    def rename(self, name: str, new_name: str) -> None:
        """Rename an application. Other entries may use either name."""
        application = self._find(name, "rename")
        if application is None or application.name == new_name:
            return
        if (application.namespace, new_name) in self._taken:
            self._skip("rename", name, f"another application is called '{self._name_filter.mask(new_name)}'. Use merge")
            return
        self._change(application, name=new_name)
        self._taken.add((application.namespace, new_name))
        self._names.add(application, new_name)

    def merge(self, name: str, others: Sequence[str]) -> None:
        """Make other applications, with what was merged into them, a part of one."""
        whole = self._find(name, "merge")
        for other_name in others:
            other = self._find(other_name, "merge", name)
            if whole and other and other is not whole:
                self._merged_into |= dict.fromkeys((other, *self._list_merged(other)), whole)
                self.corrections.pop(_place(other), None)
                self._change(whole, merged=tuple(map(_place, self._list_merged(whole))))

    def choose_image(self, name: str, wanted: str) -> None:
        """Let the image whose repository ends like this give the version."""
        application = self._find(name, "version")
        if application is None:
            return
        images: dict[str, str] = {}
        for part in (application, *self._list_merged(application)):
            for copy in self._list_copies(part):
                images |= {parse_image(image).repository: image for image in copy.images}
        for repository, image in images.items():
            if f"/{repository}".endswith(f"/{parse_image(wanted).repository}"):
                self._change(application, image=image)
                return
        self._skip("version", name, self._explain_part(application, "image", wanted, images, "the application's page"))
