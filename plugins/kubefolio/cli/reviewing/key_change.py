"""`kubefolio review --old-key`: give a site's files the aliases of a new key."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import chain
from pathlib import Path

from kubefolio.authoring.mentions import describe_mention, find_mentions
from kubefolio.cli.deploy.writers.snapshot_name import name_snapshot
from kubefolio.cli.options import CONFIG
from kubefolio.cli.reviewing.history_key_change import has_locked_lines, open_with_found_key, translate_history
from kubefolio.cli.terminal.output import ResultLine, working
from kubefolio.collect.name_survey import survey_with_old_key
from kubefolio.collect.policy import UNSAVED
from kubefolio.collect.read import read_clusters
from kubefolio.collect.reading.collected import read_branch
from kubefolio.collect.recording.recall import fingerprint_uptime
from kubefolio.collect.stated.stated_exposure import list_candidates, resolve_exposure
from kubefolio.collect.stated.statements import add_statements
from kubefolio.collect.wanted import Wanted
from kubefolio.config.mkdocs_yml import list_config_files, list_inherited
from kubefolio.config.overrides import override
from kubefolio.config.project import Project, load_project
from kubefolio.config.settings import Settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.facts.problems import refuse_unread
from kubefolio.facts.snapshot import ENCRYPTED_FILE, is_encrypted, read_snapshot
from kubefolio.measures import load_catalogue
from kubefolio.model.zones import state_exposure
from kubefolio.privacy.aliases import (
    ALIAS,
    KEY,
    Aliases,
    AliasSettings,
    has_fingerprint,
    has_key,
    locate_key,
    read_key,
    read_table,
    table_path,
    write_table,
)
from kubefolio.privacy.decisions import FILE
from kubefolio.privacy.encryption import decrypt, encrypt, is_encrypted_with, refuse_weak_key
from kubefolio.privacy.entry_aliases import find_names, list_aliases, take_letters
from kubefolio.privacy.key_mistakes import explain_mishandled_key
from kubefolio.privacy.keyed_codes import replace_codes
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.names import key_of
from kubefolio.support.errors import SettingsError, SnapshotError
from kubefolio.support.files import write_together
from kubefolio.support.git_ignore import keep_line_ends
from kubefolio.support.problems import Problem, ignore
from kubefolio.support.programs import run
from kubefolio.support.text import read_text


class _Translation:
    """What each alias and fingerprint becomes. A hash can't be reversed, so it needs the text behind each."""

    def __init__(self, old_key: bytes, new_key: bytes) -> None:
        self.old_key = old_key
        self.new_key = new_key
        self.new_by_old: dict[str, str] = {}
        self._fingerprinted: dict[str, str] = {}

    def add_alias(self, old_alias: str, name: str) -> None:
        new_alias = Aliases(self.new_key, {}).code(name)
        self.new_by_old[take_letters(old_alias)] = take_letters(new_alias)

    def add_names(self, names: Iterable[str]) -> None:
        for name in names:
            self.add_alias(Aliases(self.old_key, {}).code(name), name)

    def fingerprint(self, text: str) -> str:
        """Return the old fingerprint of a probe or a Service, and note its text."""
        old = fingerprint_uptime(self.old_key, text)
        self._fingerprinted[old] = text
        return old

    def add_fingerprints(self) -> None:
        """Work out the new fingerprints. Their texts may have the aliases in `exposure`, so those come first."""
        for old, text in self._fingerprinted.items():
            self.new_by_old[old] = fingerprint_uptime(self.new_key, self.apply(text))

    def add_key(self, old_fingerprint: str) -> None:
        self.new_by_old[take_letters(old_fingerprint)] = take_letters(Aliases(self.new_key, {}).identify_key())

    def apply(self, text: str) -> str:
        return replace_codes(text, self.new_by_old)


def change_key(old_file: Path) -> list[ResultLine]:
    """Rewrite the choices, the histories and encrypted snapshots, all or none. The file has the old key or table."""
    with override(edition="public"):
        project = load_project(CONFIG)
    settings = project.settings
    table = read_table(AliasSettings(table=str(old_file)))
    old_key = b"" if table else read_text(old_file).strip().encode()
    if opened := open_with_found_key(settings, old_key):
        return [opened]
    notices: list[Problem] = []
    new_key = _choose_new_key(settings, old_file, old_key, notices)

    translation = _Translation(old_key, new_key)
    for stated in _list_exposures(settings):
        translation.add_key(stated.key or settings.decisions.key)
    table |= read_table(settings.aliases)
    for alias, name in table.items():
        translation.add_alias(alias, str(name))
    clusters = settings.list_clusters()
    if old_key:
        for cluster in clusters:
            _learn_names(replace(project, settings=cluster), translation, table.values())

    files = dict(_translate_choices(settings, translation))
    files.update(_translate_exposure(settings, translation))
    translation.add_fingerprints()
    for cluster in clusters:
        files.update(_translate_data(cluster, translation))
    write_table({translation.apply(alias): name for alias, name in table.items()}, table_path(settings.aliases))
    write_together(files)
    for file in filter(is_encrypted, files):
        keep_line_ends(file)

    warnings = [*(notice.text for notice in notices), *_list_losses(clusters, has_old_key=bool(old_key))]
    step = "kubefolio snapshot" if Path(name_snapshot()).exists() else "kubefolio build"
    if not old_key and Path(ENCRYPTED_FILE).exists():
        step += " --accept-loss"
    changed = ", ".join(map(os.path.relpath, files)) or "no file"
    text = f"Changed {changed} to the new key.\nGive that key to CI as {KEY}, and to your pods"
    return [ResultLine("ok", text, next=step), *(ResultLine("warning", warning) for warning in warnings)]


def _list_losses(clusters: list[Settings], *, has_old_key: bool) -> Iterator[str]:
    """Yield what couldn't be translated."""
    is_read = all(cluster.sources.is_live for cluster in clusters)
    if not (has_old_key and is_read):
        lacking = "Prometheus" if has_old_key else "the old key"
        yield f"Without {lacking}, the history's uptime and requests only stay in the totals, and not for each host"
    if not has_old_key and any(map(has_locked_lines, clusters)):
        yield "The history's private part only opens with the old key. It's kept, in case that you find the key"
    if not is_read and any(is_encrypted(cluster.snapshot or "") for cluster in clusters):
        yield "The cluster wasn't read, so a private name that your aliases.json lacks will look like a new one"
    _, collected = read_branch(Path(ENCRYPTED_FILE))
    if not has_old_key and (collected or run("git", "for-each-ref", "refs/remotes/origin/snapshots/")):
        yield "An encrypted branch only opens with the old key, which the collector's Secret kubefolio-aliases has"


def _choose_new_key(settings: Settings, old_file: Path, old_key: bytes, notices: list[Problem]) -> bytes:
    """Return this computer's key, which is created if there's none. Refuse keys that don't fit the site."""
    if has_key(settings.aliases):
        key = read_key(settings.aliases, ignore)
        if key == old_key or has_fingerprint(_find_old_fingerprint(settings), key):
            holder = _name_holder(settings)
            raise SettingsError(
                f"{holder} already has this computer's key. For a new one, move its file, and unset {KEY}.\n"
                "To replace a snapshot of an earlier key: kubefolio snapshot --accept-loss"
            )
    if old_key:
        _refuse_wrong_old_key(settings, old_file, old_key)
    key = read_key(settings.aliases, notices.extend)
    if not has_key(settings.aliases):
        raise SettingsError(notices[-1])
    refuse_weak_key(key, locate_key(settings.aliases))
    return key


def _refuse_wrong_old_key(settings: Settings, old_file: Path, old_key: bytes) -> None:
    """Refuse a key that `public.yml` wasn't reviewed with. If that has no fingerprint, a snapshot may tell."""
    if reviewed_with := _find_old_fingerprint(settings):
        fits = partial(has_fingerprint, reviewed_with)
        if not fits(old_key):
            other_file = (
                f"{old_file} has neither the key of {_name_holder(settings)} nor a table of aliases. Name another file"
            )
            raise SettingsError(explain_mishandled_key(old_key, str(old_file), fits) or other_file)
        return
    for file in filter(Path.is_file, _list_encrypted(settings)):
        if mistake := explain_mishandled_key(old_key, str(old_file), partial(is_encrypted_with, file.read_bytes())):
            raise SettingsError(mistake)


def _list_encrypted(settings: Settings) -> list[Path]:
    return [Path(name) for name in {settings.snapshot or "", name_snapshot()} if is_encrypted(name)]


def _learn_names(project: Project, translation: _Translation, in_table: Iterable[str]) -> None:
    """Redact the cluster with the old key, to see what each alias stood for."""
    settings = project.settings
    facts = _read_cluster(project, translation)
    in_exposure = find_names(list_aliases(settings.exposure), translation.old_key, list_candidates(facts))
    translation.add_names(chain(in_exposure.values(), map(key_of, in_exposure.values())))
    facts = state_exposure(facts, resolve_exposure(facts, settings, key=translation.old_key))
    without_exposure = project.with_settings(exposure=None).settings
    facts = add_statements(facts, without_exposure, may_be_old=True, is_unattended=True)
    names, name_by_alias = survey_with_old_key(settings.decisions, translation.old_key, facts)
    translation.add_names(name_by_alias.values())
    translation.add_names(map(key_of, chain(names.own, *names.found.values())))
    # With a collector, only the table has real names.
    private = [KnownValue("name", name, FILE) for name in in_table if names.is_kept_private(name)]
    for mention in find_mentions(project, {*private, *names.list_private()}, names):
        translation.add_names([key_of(describe_mention(mention.name, mention.place.file, mention.text))])


def _read_cluster(project: Project, translation: _Translation) -> FactSet:
    """Return a cluster's facts. Reading Prometheus asks for the fingerprint of each probe and Service."""
    settings = project.settings
    if not settings.sources.is_live:
        is_plain = settings.snapshot and not is_encrypted(settings.snapshot)
        return read_snapshot(Path(str(settings.snapshot))) if is_plain else FactSet()

    wanted = Wanted(
        load_catalogue(settings.measures, settings.standard),
        fingerprint=translation.fingerprint,
        old_key=translation.old_key,
    )
    problems: list[Problem] = []
    with working("Reading"):
        (reading,) = read_clusters(project, wanted, UNSAVED, problems.extend)
    facts = reading.cluster.facts
    refuse_unread(facts, "the site keeps its old key", problems)
    return facts


def _translate_choices(settings: Settings, translation: _Translation) -> Iterator[tuple[Path, bytes]]:
    """Yield the new `public.yml`. An entry that kept its old alias would match nothing, and so hide nothing."""
    decisions = settings.decisions
    listed = (*decisions.names.alias, *decisions.names.hide)
    if unknown := [entry for entry in listed if ALIAS.fullmatch(entry) and translation.apply(entry) == entry]:
        advice = "Replace each by its real name, or delete it if that's gone. Then run this again"
        raise SettingsError(f"{FILE}: can't tell what's behind {', '.join(unknown)}. {advice}")
    file = CONFIG.parent / FILE
    if file.exists():
        text = translation.apply(read_text(file))
        if decisions.key:
            text = text.replace(decisions.key, Aliases(translation.new_key, {}).identify_key())
        yield file, text.encode()


def _list_exposures(settings: Settings) -> list[StatedExposure]:
    """Return the site's `exposure` and those of its clusters, if they have aliases."""
    written = (settings.exposure, *(cluster.exposure for cluster in settings.clusters.values()))
    return [stated for stated in written if stated and list_aliases(stated)]


def _find_old_fingerprint(settings: Settings) -> str:
    """Return what identifies the key that the site's files have; empty if none says."""
    return settings.decisions.key or settings.exposure_key


def _name_holder(settings: Settings) -> str:
    """Return where that fingerprint is, for a message."""
    return "exposure" if settings.exposure_key and not settings.decisions.key else FILE


def _translate_exposure(settings: Settings, translation: _Translation) -> Iterator[tuple[Path, bytes]]:
    """Yield each file of the configuration that has aliases. One that stayed would make an exposed host private."""
    aliases = dict.fromkeys(chain.from_iterable(map(list_aliases, _list_exposures(settings))))
    if unknown := [alias for alias in aliases if translation.apply(alias) == alias]:
        advice = "Replace each by its real name, or delete its entry if that's gone. Then run this again"
        raise SettingsError(f"exposure: can't tell what's behind {', '.join(unknown)}. {advice}")
    for config in list_config_files(CONFIG.parent) if aliases else ():
        for file in (config, *list_inherited(config)):
            text = file.read_bytes().decode(errors="surrogateescape")  # keeps its line ends and byte order mark
            if (translated := translation.apply(text)) != text:
                yield file, translated.encode(errors="surrogateescape")


def _translate_data(settings: Settings, translation: _Translation) -> Iterator[tuple[Path, bytes]]:
    """Yield all files of a cluster's history, and its encrypted snapshot, which may have a collector's history."""
    history = Path(settings.history)
    yield from translate_history(history, translation.old_key, translation.new_key, translation.new_by_old)
    for file in _list_encrypted(settings):
        with suppress(FileNotFoundError, SnapshotError):  # the next `kubefolio snapshot` says what to do
            text = decrypt(file.read_bytes(), translation.old_key, str(file)).decode()
            yield file.resolve(), encrypt(translation.apply(text).encode(), translation.new_key)
