"""`public.yml` lists private names by their aliases. Without the right key they match nothing, so we stop."""

from collections.abc import Collection, Mapping
from functools import partial

from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.privacy.aliases import ALIAS, KEY, Aliases, AliasSettings, explain_key, has_fingerprint
from kubefolio.privacy.decisions import FILE
from kubefolio.privacy.names import Names, as_listed, key_of
from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import Problem, ReportProblems, Severity


def check_key(
    names: Names,
    shown: Collection[FactSet],
    table: Mapping[str, str],
    report: ReportProblems,
    aliases: AliasSettings | None = None,
) -> None:
    """Stop unless each private name can be recognised, or is out of these facts already.

    `table` is the owner's table of aliases, which may be empty. `aliases` says where the key is.

    Raises:
        SettingsError: a name under `alias` or `hide` could be published.
    """
    if not names.private_aliases or _has_right_key(names, table):
        return
    mistake = explain_key(aliases, partial(_fits, names)) if aliases else ""
    if any(facts.edition == "private" for facts in shown):
        not_found = f"{_count_names(len(names.private_aliases))} in {FILE} can't be found"
        raise SettingsError(f"{mistake}.\nUntil then, {not_found}" if mistake else describe_other_key(names))
    for facts in shown or (FactSet(),):
        _check_snapshot(names, facts, report, mistake)


def describe_other_key(names: Names) -> str:
    """Return the message for private names that can't be found with this key."""
    private = _count_names(len(names.private_aliases))
    restore = f"Copy ~/.local/share/kubefolio/alias-key from the one you used before, or set {KEY}."
    if names.decisions.key:
        return (
            f"This computer has another alias key, so {private} in {FILE} can't be found.\n{restore}\n"
            "To use this key instead, name the old one, or its aliases.json: kubefolio review --old-key FILE\n"
            f"If both are lost, delete {FILE} and choose again: kubefolio review"
        )
    return (
        f"This computer may have another alias key: {private} in {FILE} can't be found.\n{restore}\n"
        f"If the key is right and those names are gone, add this line to {FILE}: key: {names.key}"
    )


def _has_right_key(names: Names, table: Mapping[str, str]) -> bool:
    """Compare the key's fingerprint. A file written by hand has none, so its aliases have to be reproduced."""
    if names.decisions.key:
        return names.decisions.key == names.key
    recorded = {name: as_listed(alias) for alias, name in table.items() if as_listed(alias) in names.private_aliases}
    if recorded:
        return all(names.alias_of(name) == alias for name, alias in recorded.items())
    return any(names.alias_of(name) in names.private_aliases for name in _list_real_names(names))


def _fits(names: Names, key: bytes) -> bool:
    """Return whether `public.yml` was written with this key, which needn't be the one that `names` has."""
    if names.decisions.key:
        return has_fingerprint(names.decisions.key, key)
    aliases = Aliases(key, {})
    return any(aliases.code(key_of(name)) in names.private_aliases for name in _list_real_names(names))


def _list_real_names(names: Names) -> list[str]:
    candidates = (*names.own, *names.found["workloads"], *names.found["objects"], *names.found["nodes"])
    return [name for name in candidates if not ALIAS.fullmatch(name)]


def _check_snapshot(names: Names, facts: FactSet, report: ReportProblems, mistake: str) -> None:
    """Stop if a name was taken back after this public snapshot was saved."""
    pending = names.private_aliases.difference(facts.withheld or ())
    if pending:
        pending -= set(map(as_listed, ALIAS.findall(encode_snapshot(facts).decode())))
    if not pending:
        return
    advice = mistake or f"Set {KEY}, or where the key is, run: kubefolio snapshot"
    message = (
        f"{FILE} has {_count_names(len(pending))} that the snapshot or the history may still show, and its alias key "
        f"isn't here. {advice}"
    )
    # An older snapshot doesn't say what it withholds. A name that's no longer listed under `publish` is safe in it.
    choice = names.decisions.names
    has_pattern = any("*" in pattern and "/" not in pattern for pattern in choice.publish)
    if facts.withheld is not None or has_pattern or choice.others == "publish":
        raise SettingsError(message)
    report([Problem(Severity.ADVICE, message)])


def _count_names(number: int) -> str:
    return "1 private name" if number == 1 else f"{number} private names"
