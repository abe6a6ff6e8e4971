"""Keep what our catalogue says about a listed application from naming a hidden one.

If only the texts about hidden programs were missing, the gaps would say which those are. So a site that hides
anything loses each text that names a program which the site doesn't list.
"""

import re
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from kubefolio.facts.image import parse_image
from kubefolio.facts.software import Software
from kubefolio.model.application_type import Application
from kubefolio.model.software import PLAIN_ICON, RewordedSoftware, our_software, plain
from kubefolio.privacy.known import MIN_LENGTH
from kubefolio.privacy.names import WORD, Names, key_of, list_key_runs
from kubefolio.privacy.shipped import is_on_our_pages

_LONGEST = 5
"""The most words that a program's name has in a text."""


class CatalogueTexts:
    """The names, descriptions and icons that a site with hidden applications may take from the catalogue.

    Example: beside a listed qBittorrent, qui is "A web page for qBittorrent". Otherwise, it has no description.
    """

    def __init__(self, names: Names) -> None:
        self._names = names
        self._running: set[str] = set()
        """The IDs of the programs that listed applications run."""
        self._spelled_out: set[str] = set()
        """Each run of words in their names, charts and images. `paperless-ai` doesn't spell out Paperless-ngx."""
        self._shown: dict[str, Software] = {}

    def add_listed(self, applications: Iterable[Application]) -> None:
        """Note what listed applications publish. Their names and images must have their aliases already."""
        catalogue = our_software()
        for application in applications:
            used = [application.software, *map(catalogue.of_image, application.images)]
            self._running.update(software.id for software in used if software)
            texts = [application.name, *application.images]
            texts += [workload.name for workload in application.workloads]
            texts += [str(chart.name) for chart in application.charts]
            self._spelled_out.update(plain(run) for text in texts for run in list_key_runs(text))

            used += [catalogue.by_name.get(plain(parse_image(image).name)) for image in application.images]
            self._shown.update((software.id, software) for software in used if software)
            self._add_icon_by_name(application)

    def _add_icon_by_name(self, application: Application) -> None:
        """Note the icon of an application that only has one because its name begins with a program's."""
        software = application.software or Software(application.name)
        namesake = our_software().of_beginning(application.product)
        if namesake and not software.icon and self._is_withheld_icon(namesake.icon, software):
            self._shown[software.id] = replace(software, icon=namesake.icon)

    def list_reworded(self) -> tuple[RewordedSoftware, ...]:
        """Return the software of listed applications that pages must describe with fewer words."""
        rows = []
        for _, software in sorted(self._shown.items()):
            shown = self._reword(software)
            if shown != software:  # without its other names and images, which the scan would take for the cluster's
                rows.append(RewordedSoftware(shown.id, shown.name, what=shown.what, que=shown.que, icon=shown.icon))
        return tuple(rows)

    def rename(self, recorded: str) -> str:
        """Return what the site calls software today, given a name in the history. Any other name stays."""
        software = our_software().by_name.get(plain(recorded))
        return self._reword(software).name if software and software.name == recorded else recorded

    def _reword(self, software: Software) -> Software:
        if any(self._find_withheld(software.name, software)):
            software = replace(software, name=self._shorten_id(software))
        if any(self._is_withheld_description(text, software) for text in (software.what, software.que)):
            software = replace(software, what="", que="")
        if self._is_withheld_icon(software.icon, software):
            software = replace(software, icon=PLAIN_ICON)
        return software

    def _shorten_id(self, software: Software) -> str:
        """Return an ID without what's withheld: `importer` for `firefly-importer`."""
        shortened = software.id
        for words in sorted(self._find_withheld(software.id, software), key=len, reverse=True):
            shortened = re.sub(rf"\b{re.escape(words)}\b", "", shortened)
        return key_of(shortened) or software.id

    def _is_withheld_icon(self, icon: str, software: Software) -> bool:
        return any(self._find_withheld(icon, software))

    def _is_withheld_description(self, text: str, software: Software) -> bool:
        """Return whether a sentence has a withheld name. "From a vault" has none, unless `vault` is hidden."""
        for words in self._find_withheld(text, software):
            program = our_software().by_name.get(plain(words))
            is_plain_word = program is not None and words.islower() and words != program.name
            if not is_plain_word or self._names.is_hidden(words):
                return True
        return False

    def _find_withheld(self, text: str, software: Software) -> Iterator[str]:
        """Yield the words in a text about software that are a hidden name, or another program that isn't published."""
        words = list(WORD.finditer(text))
        for at, first in enumerate(words):
            for last in words[at : at + _LONGEST]:
                run = text[first.start() : last.end()]
                program = our_software().by_name.get(plain(run))
                if program and program.id == software.id:
                    continue
                is_published = not program or program.id in self._running or plain(run) in self._spelled_out
                if not is_published or self._is_searched_for(run):
                    yield run

    def _is_searched_for(self, words: str) -> bool:
        return len(words) >= MIN_LENGTH and self._names.is_hidden(words) and not is_on_our_pages(key_of(words))
