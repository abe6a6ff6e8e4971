"""Look up the names in the `applications` option, before redaction replaces them."""

from collections.abc import Iterable, Mapping, Sequence

from msgspec.structs import replace

from kubefolio.collect.stated.name_filter import NO_NAMES, NameFilter
from kubefolio.collect.stated.stated_names import StatedNames, has_real_names
from kubefolio.facts.base import Missing, Untrusted, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction, StatedApplications
from kubefolio.facts.image import parse_image
from kubefolio.model.applications import Application, list_units
from kubefolio.model.ignored import index_ignored, list_ignored, with_ignored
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
    """Return the facts with the `applications` option applied: the owner's splits, renames, merges and versions.

    An entry that can't apply is reported and skipped. A public snapshot keeps its saved corrections whose names have
    aliases, since the real names in the option can't be looked up in it.
    """
    if stated == StatedApplications():  # the option is empty, so drop what a snapshot has saved of it
        return replace(facts, splits=None, corrections=()) if facts.splits or facts.corrections else facts
    bare = replace(facts, splits=stated.splits, corrections=())
    known = attempt(lambda: list_units(bare))
    if isinstance(known, Missing):
        return replace(facts, splits=stated.splits)
    aliased = [correction for correction in facts.corrections if ALIAS.search(repr(correction))]
    if aliased or any(ALIAS.search("/".join(_place(application))) for application in known):
        report = ignore  # an entry may name a workload or an image that has an alias
        name_filter = NO_NAMES
    bare = _rename_ignored(bare, stated.rename)
    names = StatedNames(known, index_ignored(bare), name_filter, clusters, is_complete=has_real_names(facts))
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


def _rename_ignored(facts: FactSet, new_names: Mapping[str, str]) -> FactSet:
    """Return facts that also know the applications which Argo CD or Flux ignores by the owner's names for them."""
    index = index_ignored(facts)
    meant = ((index[name], new_name) for name, new_name in new_names.items() if name in index)
    renamed = (replace(application, name=Untrusted(new_name), is_renamed=True) for application, new_name in meant)
    return with_ignored(facts, sorted({*list_ignored(facts), *renamed}))


def _place(application: Application) -> _Place:
    """Return an application's namespace and name, by which corrections refer to it in all its environments."""
    return application.namespace, application.name


class _Corrector:
    """Collects corrections, and warns of those that can't apply."""

    def __init__(
        self, known: Sequence[Application], names: StatedNames, report: ReportProblems, name_filter: NameFilter
    ) -> None:
        self.corrections: dict[_Place, Correction] = {}
        """The result, by each application's namespace and original name."""
        self._known = known
        self._report = report
        self._name_filter = name_filter
        self._names = names
        self._taken = set(map(_place, known))
        """The namespaces and names in use, which a rename mustn't take."""
        self._merged_into: dict[Application, Application] = {}
        """For each merged application, the one that it's now a part of."""

    def _find(self, name: str, option: str, key: str = "") -> Application | None:
        """Return the application that `name` means, or the one that it was merged into; None if there's none.

        An unknown or ambiguous name is reported as a mistake at `applications.OPTION.KEY`.
        """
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
        """Return the message for a workload or an image (the `kind`) that the application `whole` doesn't have.

        It only suggests one of the `known` names if that application and all that's merged into it are public.
        Otherwise, the suggestion could reveal what a private application runs.
        """
        parts = (whole, *self._list_merged(whole))
        is_public = all(self._name_filter.may_say("/".join(_place(part))) for part in parts)
        return self._name_filter.explain_unknown(kind, written, known if is_public else (), source)

    def _change(self, application: Application, **fields: object) -> None:
        """Set fields of an application's correction, and keep what other entries have set."""
        place = _place(application)
        self.corrections[place] = replace(self.corrections.get(place) or Correction(place), **fields)

    def _list_merged(self, application: Application) -> list[Application]:
        """Return the applications that have been merged into this one so far."""
        return [other for other, whole in self._merged_into.items() if whole is application]

    def check_split(self, name: str, parts: Sequence[str]) -> None:
        """Warn of each of the `parts` that wasn't split off the application `name`.

        This only checks: splits are applied earlier, when objects are grouped into applications.
        """
        done = {part.name for part in self._known if name.rpartition("/")[2] in part.former_names}
        lacking = [part for part in parts if part not in done]
        whole = self._find(name, "split") if lacking else None
        if whole and name not in (whole.name, "/".join(_place(whole))):
            # Short and former names only exist once the applications are grouped, which is too late for a split.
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
        """Take an application's version from its image whose repository ends in `wanted`, and warn if it has none."""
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
