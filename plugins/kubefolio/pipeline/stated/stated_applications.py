"""Look up the names in the `applications` option, before redaction replaces them."""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction, StatedApplications
from kubefolio.facts.image import parse_image
from kubefolio.model.applications import Application, applications
from kubefolio.pipeline.callbacks import Fault, Warn, ignore
from kubefolio.pipeline.stated.name_filter import NO_NAMES, NameFilter
from kubefolio.privacy.aliases import ALIAS

_Place = tuple[str, str]


def state_applications(
    facts: FactSet, stated: StatedApplications, warn: Warn = ignore, name_filter: NameFilter = NO_NAMES
) -> FactSet:
    """Return the facts with the owner's corrections. A public snapshot keeps those whose names have aliases."""
    if stated == StatedApplications():
        return replace(facts, splits=None, corrections=()) if facts.splits or facts.corrections else facts
    bare = replace(facts, splits=stated.splits, corrections=())
    known = attempt(lambda: applications(bare))
    if isinstance(known, Missing):
        return replace(facts, splits=stated.splits)
    aliased = [correction for correction in facts.corrections if ALIAS.search(repr(correction))]
    may_be_aliased = aliased or any(ALIAS.search("/".join(_place(application))) for application in known)
    corrector = _Corrector(known, ignore, NO_NAMES) if may_be_aliased else _Corrector(known, warn, name_filter)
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

    def __init__(self, known: Sequence[Application], warn: Warn, name_filter: NameFilter) -> None:
        self.corrections: dict[_Place, Correction] = {}
        self._known = known
        self._send = warn
        self._name_filter = name_filter
        self._named = defaultdict[str, list[Application]](list)
        self._successors = defaultdict[str, list[Application]](list)
        self._merged_into: dict[Application, Application] = {}
        self._copies = defaultdict[_Place, list[Application]](list)
        former_names = {name for application in known for name in application.former_names}
        for application in known:
            copies = self._copies[_place(application)]
            is_copy = bool(copies) and copies[0].environments != application.environments
            first = copies[0] if is_copy else application  # it stands for those in other environments
            copies.append(application)
            if not is_copy:
                self._named[application.name].append(application)
                self._named["/".join(_place(application))].append(application)
            placed = [f"{application.namespace}/{name}" for name in application.abbreviations]
            short_names = [name for name in (*application.abbreviations, *placed) if name not in former_names]
            for name in (*application.former_names, *short_names):
                if first not in self._successors[name]:
                    self._successors[name].append(first)

    def _find(self, name: str, option: str, key: str = "") -> Application | None:
        matches = self._named.get(name) or self._successors.get(name, [])
        if len(matches) == 1:
            return self._merged_into.get(matches[0], matches[0])
        self._warn(option, key, self._name_filter.explain_places(name, map(_place, matches), map(_place, self._known)))
        return None

    def _warn(self, option: str, key: str, problem: str) -> None:
        self._send(Fault(f"applications.{self._name_filter.locate(option, key)}: {problem}"))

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
        done = {part.name for part in self._successors.get(name.rpartition("/")[2], ())}
        lacking = [part for part in parts if part not in done]
        if lacking and (whole := self._find(name, "split")):
            names: list[str] = [workload.name for workload in whole.workloads]
            names = names or [parse_image(image).name for image in whole.images]
            for part in lacking:
                others = (other for other in names if other != part)
                self._warn("split", name, self._explain_part(whole, "workload", part, others, "its manifest"))

    def rename(self, name: str, new_name: str) -> None:
        """Rename an application. Other entries may use either name."""
        application = self._find(name, "rename")
        if application is None or application.name == new_name:
            return
        if any(other.namespace == application.namespace for other in self._named.get(new_name, ())):
            self._warn("rename", name, f"another application is called '{self._name_filter.mask(new_name)}'. Use merge")
            return
        self._change(application, name=new_name)
        self._named[new_name].append(application)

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
            for copy in self._copies[_place(part)]:
                images |= {parse_image(image).repository: image for image in copy.images}
        for repository, image in images.items():
            if f"/{repository}".endswith(f"/{parse_image(wanted).repository}"):
                self._change(application, image=image)
                return
        self._warn("version", name, self._explain_part(application, "image", wanted, images, "the application's page"))
