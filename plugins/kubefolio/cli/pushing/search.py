"""Use the gate's scan on single files, without what the owner has accepted for the gate."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from pathlib import Path

from msgspec import structs

from kubefolio.authoring.mentions import find_media_mentions, find_mentions_in, split_by_mention
from kubefolio.authoring.own_texts import read_already_public
from kubefolio.cli.pushing.contents import read_clear_part
from kubefolio.cli.pushing.names import PrivateNames
from kubefolio.cli.pushing.published import PublishedText
from kubefolio.collect.reading.listed_values import find_private_values
from kubefolio.config.mkdocs_yml import GATE_PLUGIN
from kubefolio.config.project import Project
from kubefolio.config.settings import choose_texts
from kubefolio.privacy.aliases import has_key, is_key_empty, read_key
from kubefolio.privacy.findings import CREDENTIALS, UNREAD, Hit, Leak
from kubefolio.privacy.gate import OWN, SIGNATURE, Exempt, Scanner, Search, parse_exempt
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.tracing import OwnFiles, is_accepted, trace
from kubefolio.rendering.portfolio.profile import parse_profile
from kubefolio.support.problems import ignore

_SECRETS = ("value", "private-key", "position", *CREDENTIALS)
_NOT_NAMES = (*_SECRETS, "script", UNREAD)
_CODE = (".css", ".js", ".json", ".svg")
"""A class or a key in these can be any word, such as `outline`."""


class LeakSearch:
    """Finds the secrets in any file, and the names in published text. Only a search for names asks the cluster."""

    def __init__(self, project: Project, folder: Path) -> None:
        """Take the site on disk, and a temporary folder for the files that the scan reads."""
        self._project = project
        self._folder = folder
        self._decisions = project.settings.decisions
        self._exempt = tuple(_list_exemptions(project))
        self._no_files = OwnFiles((), Search((), Publisher(self._decisions)))
        """A secret is found in the owner's own file, so there's nothing to trace it to."""
        self._searched: tuple[KnownValue, ...] = ()
        self.names: PrivateNames | None = None
        """None until some text has been searched for names."""

    @cached_property
    def _key(self) -> str:
        aliases = self._project.settings.aliases
        return read_key(aliases, ignore).decode().lower() if has_key(aliases) and not is_key_empty(aliases) else ""

    @cached_property
    def _secrets(self) -> tuple[KnownValue, ...]:
        values = {value.strip().lower() for value in find_private_values(self._project.settings)}
        return tuple(KnownValue("value", value, "private_values") for value in {*values, self._key} if value)

    @cached_property
    def _secret_scanner(self) -> Scanner:
        return Scanner(self._folder, self._secrets, self._exempt, self._decisions)

    def find_secrets(self, path: str, data: bytes) -> list[Leak]:
        """Return the secrets in a file and in its path, which for a published file is that in docs/."""
        hits = self._scan(self._secret_scanner, path, read_clear_part(data))
        leaks = []
        for leak in trace([hit for hit in hits if hit.finding.kind in _SECRETS], self._no_files, ()):
            if leak.value and leak.value == self._key:
                leaks.append(Leak(structs.replace(leak.finding, what="your alias key"), leak.value, leak.kinds))
            elif not is_accepted(leak, self._decisions.text):
                leaks.append(leak)
        return leaks

    def find_names(self, texts: Sequence[PublishedText]) -> Iterator[tuple[PublishedText, Leak]]:
        """Yield the private names, hosts and addresses in published texts."""
        if not texts:
            return
        self.names = self.names or PrivateNames(self._project)
        edition = self.names.edition
        prose = [f"{text.path_words}\n{text.shown}" for text in texts if not text.file.endswith(_CODE)]
        searched = edition.list_searched(read_already_public(self._project), prose)
        self._searched = searched
        scanner = Scanner(self._folder, searched, self._exempt, edition.decisions)
        search = Search(searched, Publisher(edition.decisions))
        for text in texts:
            if not edition.names or (text.application and edition.names.is_hidden(text.application)):
                continue
            hits = self._scan(scanner, text.address, text.media or text.shown.encode(errors="replace"))
            hits = [hit for hit in hits if hit.finding.kind not in _NOT_NAMES]
            leaks = trace(hits, OwnFiles([(text.file, text.words)], search), ())
            values = {leak.value for leak in leaks}
            names = [known for known in searched if known.kind == "name" and known.value in values]
            mentions = find_mentions_in([(text.file, text.path_words, text.words)], names, edition.names)
            mentions += find_media_mentions(leaks, names, edition.names)
            for leak in split_by_mention(leaks, mentions):
                if not is_accepted(leak, edition.decisions.text):
                    yield text, leak

    def list_values(self, texts: Iterable[bytes]) -> set[str]:
        """Return all that may be private in some texts, as the `value` of a leak spells it."""
        scanner = Scanner(self._folder, (*self._secrets, *self._searched), (), self._decisions)
        return {hit.value for text in texts for hit in self._scan(scanner, "", text)}

    def _scan(self, scanner: Scanner, path: str, data: bytes) -> list[Hit]:
        """Return what a scanner finds in a file and in its path, which is empty for a mere text."""
        path = path or "_"
        file = self._folder / path
        file.parent.mkdir(parents=True)
        file.write_bytes(data)
        hits, _ = scanner.search_file(path)
        shutil.rmtree(self._folder)  # another commit may have a file where this one has a folder
        return hits


def _list_exemptions(project: Project) -> Iterator[Exempt]:
    """Yield the gate's exemptions, for the files that its pages are built from."""
    yield SIGNATURE
    if email := parse_profile(choose_texts(project.settings.portfolio, "")).email:
        yield Exempt("**", "email", email, OWN)
    for exempt in parse_exempt(project.options_of(GATE_PLUGIN).get("exempt"), GATE_PLUGIN):
        yield exempt
        yield structs.replace(exempt, file=exempt.file.replace("/index.html", ".html"))
        yield structs.replace(exempt, file=re.sub(r"/\*+$", ".html", exempt.file))
        if "*" not in exempt.value:  # the site publishes this very value, perhaps at an address that a plugin chose
            yield structs.replace(exempt, file="**")
